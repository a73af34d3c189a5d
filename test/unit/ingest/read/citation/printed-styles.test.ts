import { expect, it } from 'vitest';
import { readCitation } from '../../../../../ingest/read/citation/read-citation.ts';

// The title stands between « and ».
it.each([
  ['R. Moreno, «Understanding the criticism of tolls», Economic Policy 38, 827 (2024).', 'R. Moreno', 2024],
  ['K. Berg, «Reliable Delivery in the Presence of Storms», Postal Systems 5, 1 (1987), 47-76.', 'K. Berg', 1987],
  ['H. Berg, «Loans, balances and capital flows: A rescue», Tax and Finance 19, 468 (2012).', 'H. Berg', 2012],
  ['H. P. Berg, «A History of Tolls» (Harbor University Press, Chicago, IL, USA, 1901).', 'H. P. Berg', 1901],
  ['Berg, H.; Li, K. «Corrosion of Pipes»; Harbor Books: Houston, TX, USA, 1992.', 'H. Berg', 1992],
  ['O. Berg, «Migration: Trends and Policy», National Research University, Oslo, Norway, 2014.', 'O. Berg', 2014],
  ['D. Berg, «Seasonal storage of heat», in: I. Visa (Ed.), Solar Towns, 2003.', 'D. Berg', 2003],
  ['Berg NE. 2003 «Placental transport of iron». Vaccine 21, 3365–3369.', 'N. E. Berg', 2003],
  ['Wood S (2006a) «Additive models of growth». Ecol Lett 9:1–9', 'S. Wood', 2006],
  ['Berg A, Li K, Dutch Liver Cancer Group. «Surgery after relapse». Lancet 2017;389:1-9.', 'A. Berg', 2017],
  ['Berg A; CARE Working Group. «Reporting of trials». BMJ 2020;370:m3164.', 'A. Berg', 2020],
  ['CARE Collaborative Group. «Heart rate during labour». Lancet 2017;389:1-9', 'CARE Collaborative Group', 2017],
  ['Harbor Systems, Inc. «Remote File Protocol». Tech. Rept. 12, 1989.', 'Harbor Systems, Inc', 1989],
  ['Harbor. 2017. «TideDB». https://example.org/tide. (2017).', 'Harbor', 2017],
  ['Berg RL, Li KD. «Harvest statistics, 2019». J Crop Sci 2019;69:7–34.', 'R. L. Berg', 2019],
  ['Berg P, Li J. «Do opioids matter? A retrospective analysis». Anesth Analg 2010;110:1630–5.', 'P. Berg', 2010],
  ['Berg P. «Metal complexes. Effect of geometry on binding». J Inorg Chem 2010;11:16–25.', 'P. Berg', 2010],
  ['Berg JL. «Why do genes move?» Trends in Genetics. 2000; 16(7):315-320.', 'J. L. Berg', 2000],
  ['Berg, L.; Li, F.P. «1H resonance of olive oils». Nutrients 2012, 4, 343–355. [CrossRef]', 'L. Berg', 2012],
  ['Berg, D.; Souza, P.d.; Li, C. «Quality of sensor data». Sensors 2012, 12, 94–99.', 'D. Berg', 2012],
  ['Berg, M., and Call, J., Li, T., and Moll, H. (2005). «Sharing intentions». Cognition 28, 6–7.', 'M. Berg', 2005],
  ['Salomons, Tim, Kingston, Diederik P, and Berg, Max. «Bridging the gap». In ICML, 2015.', 'Tim Salomons', 2015],
  ['Hecht, Brent; Gergle, Darren: «Sprachen im Netz», in: Medien 7 (1), 2013', 'Brent Hecht', 2013],
  ['Hector Berg and Kenneth Li, "«Epics»", ACM SIGMOD Record, May 1987, pp. 249-259.', 'Hector Berg', 1987],
  ['I. Berg and J. Wu. «Broadcasting in ad hoc networks». IEEE Mobile Networking, pages 5–9, 2004.', 'I. Berg', 2004],
  ['Haug, Sonja/Weber, Karsten (2003), «Tausch im Netz: eine Studie», Zürich/Berlin.', 'Sonja Haug', 2003],
  ['Podeh, Elie: «Between Stagnation and Renewal», in: Harbor Review, Vol. 9, 2005.', 'Elie Podeh', 2005],
  ['Garvey, Donal (1985): «The history of tolls», in: Population Trends 39, 22-30.', 'Donal Garvey', 1985],
  ['Amorim Neto, Otávio (ed.) (2006), «The Tidal Calculus», Cape Town: Zebra Press.', 'Otávio Amorim Neto', 2006],
  ['Berg, J. 1990. «Harbor trouble. Tides and the loss of order». London: Routledge.', 'J. Berg', 1990],
  [
    'Berg, C. «Random processes for harbors». Sea Computation and Tide Learning. MIT Press, Boston, 2006.',
    'C. Berg',
    2006,
  ],
  ['Berg, K. (2013b). «“Loads of ships”: A theory of ports». Port Review, 48(5), 594-612.', 'K. Berg', 2013],
  ["Berg, J.A. and D. Li, 1996, '«Brands versus labels»', Harbor Business Review, 99-111.", 'J. A. Berg', 1996],
  ['Berg, K. (2015): „«Häfen im Sturm. Teil II»“. In: Das Zeichen 99, 36–46.', 'K. Berg', 2015],
  ['Meyer B.N., Holm, N.R. and Li, J.L. 1982. «Brine shrimp as an assay». Planta Med. 45, 31-32.', 'B. N. Meyer', 1982],
  ['Berg J and Li L N 1957 «Theory of cold tides» Phys. Rev. 108 1175–204', 'J Berg', 1957],
  ['«Standard for the Exchange of Tide Tables». Harbor Bureau, Washington D.C., January 1977.', undefined, 1977],
  ['OECD (1997), «Review of Harbor Work», Paris.', 'OECD', 1997],
  ['IPCC, 2014: «Climate Change 2014: Synthesis Report». IPCC, Geneva.', 'IPCC', 2014],
  ['«The future of small farms». (2004). Rural Studies, 3(1), 1-9.', undefined, 2004],
])('reads %s', (marked, firstAuthor, year) => {
  const text = marked.replace(/[«»]/g, '');
  const [reading] = readCitation(text).readings;
  expect(readCitation(text, { firstOnly: true }).readings[0]).toEqual(reading);
  expect([reading.title, reading.authors[0], reading.year]).toEqual([/«(.*)»/.exec(marked)[1], firstAuthor, year]);
});

it.each([
  ['Berg A. B., Jones C., 2005, MNRAS, 360, 1', 'A. B. Berg', 'MNRAS', '360', '1'],
  ['Berg, J. F., & White, S. D. M. 1997, ApJ, 490, 493', 'J. F. Berg', 'ApJ', '490', '493'],
  ['Tide Collaboration, Berg, P. A., Li, N., et al. 2016, A&A, 594, A13', 'P. A. Berg', 'A&A', '594', 'A13'],
  [
    'P. Berg and G. Li, Nucl. Phys. B 360 (1991) 145 [hep-ph/9507385] [INSPIRE].',
    'P. Berg',
    'Nucl. Phys. B',
    '360',
    '145',
  ],
  ['G. Berg et al. [TIDE Collaboration], Phys. Lett. B 716, 1 (2012).', 'G. Berg', 'Phys. Lett. B', '716', '1'],
  ['Berg, Y.; Li, X. Angew. Chem., Int. Ed. 2010, 49, 1234.', 'Y. Berg', 'Angew. Chem., Int. Ed.', '49', '1234'],
  ['A. Berg, P. Li, J. Solid State Chem. 93 (1991) 341.', 'A. Berg', 'J. Solid State Chem.', '93', '341'],
  ['A. Berg, P. Li, Thermochim. Acta 426 (2005) 7.', 'A. Berg', 'Thermochim. Acta', '426', '7'],
  ['Berg J and Li J R 1957 Phys. Rev. 108 1175', 'J Berg', 'Phys. Rev.', '108', '1175'],
])('finds no title in %s', (text, firstAuthor, venue, volume, pages) => {
  const [reading] = readCitation(text).readings;
  expect([reading.title, reading.authors[0], reading.venue, reading.print]).toEqual([
    '',
    firstAuthor,
    venue,
    { volume, pages },
  ]);
});

it('takes an old arXiv id without its label', () => {
  expect(readCitation('P. Berg, Nucl. Phys. B 3 (1995) 1 [hep-ph/9507385].').identifiers).toEqual({
    arxiv: 'hep-ph/9507385',
  });
});
