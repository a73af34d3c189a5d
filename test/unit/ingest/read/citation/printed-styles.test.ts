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
  ['«The future of small farms». (2004). Rural Studies, 3(1), 1-9.', undefined, 2004],
])('reads %s', (marked, firstAuthor, year) => {
  const [reading] = readCitation(marked.replace(/[«»]/g, '')).readings;
  expect([reading.title, reading.authors[0], reading.year]).toEqual([/«(.*)»/.exec(marked)[1], firstAuthor, year]);
});
