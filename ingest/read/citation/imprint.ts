/** The imprint of a book, as it follows the title: "Cambridge, MA: MIT Press", "London, Routledge", "Frankfurt a. M. 1992". */

/** Towns with many publishers, in English and in their own language. */
const towns = `Abingdon Aldershot Amsterdam Ann_Arbor Baden-Baden Baltimore Barcelona Basel Basingstoke Beijing Berkeley Berlin Bern
  Beverly_Hills Bielefeld Bloomington Bologna Bonn Boston Boulder Bras[ií]lia Brussels Bruxelles Budapest Buenos_Aires Cambridge
  Cape_Town Cham Cheltenham Chicago Chichester Copenhagen Darmstadt Dordrecht Dublin Durham Edinburgh Englewood_Cliffs
  Frankfurt(?:_a(?:m|\\.)_?|/)M(?:ain|\\.)? Frankfurt Freiburg Gen[eè]v[ae] Göttingen The_Hague Hamburg Hann?over Harlow
  Harmondsworth Heidelberg Helsinki Hoboken Ithaca Johannesburg Köln Konstanz Lanham Leiden Leipzig Lisboa London Los_Angeles
  Luxembourg Madrid Manchester Melbourne M[eé]xico Milano? Minneapolis Montr[eé]al Moscow München Munich Münster New_Brunswick
  New_Delhi New_Haven New_York Newbury_Park Opladen Oslo Ottawa Oxford Paris Philadelphia Princeton Rio_de_Janeiro Rom[ae]
  San_Diego San_Francisco São_Paulo Singapore Stanford Stockholm Stuttgart Sydney Thousand_Oaks T[oô]kyo Toronto Tübingen Vienna
  Warsaw Washington Weinheim Wien Wiesbaden Z[uü]rich`;
const town = `(?:${towns.split(/\s+/).join('|').replaceAll('_', ' ')})`;
const place = String.raw`${town}(?:(?: ?/ ?|, | and | & )${town})*(?:,? (?:[A-Z]\.?[A-Z]\.?|Mass\.?|u\. ?a\.?))?`;

const publisher = String.raw`[^,.:]{0,50}\b(?:Press|Publish|Verlag|[EÉ]di[tc]|Books|Institut|Universi|Secretariat)[^,.:]{0,50}`;
const forms = [
  String.raw`${place}(?:: \p{L}[^:]{1,90}|, \p{Lu}[^.:]{2,60}|,? \d{4}(?:, [^:]{3,20})?|)`,
  String.raw`(?:\p{Lu}\p{Ll}+ ?){1,2}(?:, [A-Z]{2}: [^:]{2,90}|: ${publisher}(?:[,;] \d{4})?)`,
  String.raw`(?=\p{Lu})(?:${publisher}, ${place}|[^,.:]{2,40}, ${place}, \d{4})`,
];

/** Source of a pattern. No further sentence may follow: a title can end with a town too. */
export const imprint = String.raw`(?:${forms.join('|')})\.?$`;
