## Why a committee's document was not read

document-refused-bytes = Dewiswch ffeil hyd at { $limit } MB. Cadwch gopi heb luniau, neu gludwch y testun.
document-refused-unpacked = Cadwch y cylch gorchwyl mewn ffeil newydd, neu gludwch y testun. Mae’r ffeil hon yn fwy na { $limit } MB ar ôl ei dadbacio.
document-refused-pages = Dewiswch ffeil hyd at { $limit } o dudalennau. Cadwch y tudalennau sydd â rheolau’r pwyllgor yn unig, neu gludwch nhw.
document-refused-sentences = Defnyddiwch y rhan sydd â rheolau’r pwyllgor yn unig. Mae Quorate yn darllen hyd at { $limit } o frawddegau.
document-refused-characters = Defnyddiwch y rhan sydd â rheolau’r pwyllgor yn unig. Mae Quorate yn darllen hyd at { $limit } o nodau.
document-refused-scan = Dewiswch y ffeil Word wreiddiol, neu gludwch y testun. Sgan neu lun yw hwn, heb destun y gall Quorate ei ddarllen.
document-refused-garbled = Dewiswch y ffeil Word wreiddiol, neu gludwch y testun. Nid oes modd darllen y llythrennau yn y PDF hwn fel geiriau.
document-refused-old-word = Agorwch y ffeil yn Word a’i chadw fel Dogfen Word (.docx), neu gludwch y testun. Ni all Quorate ddarllen yr hen fformat .doc.
document-refused-encrypted = Cadwch gopi heb gyfrinair, neu gludwch y testun. Mae’r ffeil hon wedi’i hamgryptio.
document-refused-damaged = Cadwch y ffeil eto fel Word (.docx) neu PDF, neu gludwch y testun. Mae’r copi hwn wedi’i ddifrodi.
document-refused-empty = Dewiswch ffeil arall, neu gludwch y testun. Nid oes testun i’w ddarllen.
document-refused-encoding = Cadwch y ddogfen fel Word (.docx), PDF neu destun plaen gyda’r amgodiad UTF-8, neu gludwch y testun. Nid testun UTF-8 yw’r ffeil hon.
document-refused-type = Cadwch y ddogfen fel Word (.docx), PDF neu destun plaen, neu gludwch y testun. Ni all Quorate ddarllen y math hwn o ffeil.
document-refused-complex = Cadwch y cylch gorchwyl mewn ffeil newydd, neu gludwch y testun. Mae angen gormod o amser neu gof i ddarllen y ffeil hon.

## What to know about how it was read

document-caveat-tracked = Mae newidiadau wedi’u tracio yn y ddogfen. Cafodd ei darllen fel pe bai pob un wedi’i dderbyn.
document-caveat-struck = Mae testun sydd wedi’i groesi allan wedi’i hepgor.
document-caveat-hidden = Mae testun cudd wedi’i hepgor.
document-caveat-comments = Nid yw’r sylwadau wedi’u darllen.
document-caveat-contents = Mae’r tabl cynnwys wedi’i hepgor.
document-caveat-margins = Mae penynnau a throedynnau wedi’u hepgor, fel “{ $text }”.
document-caveat-pictures = Nid yw lluniau na ffeiliau wedi’u mewnosod wedi’u darllen. Gwiriwch a oes rheolau ynddynt.
document-caveat-notes = Mae troednodiadau ac ôl-nodiadau yn ymddangos ar ôl y paragraffau y maent yn perthyn iddynt.
document-caveat-garbled = Nid oedd modd darllen rhai llythrennau ar y tudalennau hyn: { $pages }. Cymharwch nhw â’r gwreiddiol.
document-caveat-blank-pages = Nid oes fawr ddim testun ar y tudalennau hyn, ac efallai mai sganiau ydynt: { $pages }. Gwiriwch a oes rheolau arnynt.
document-caveat-rotated = Mae testun sydd ar ei ochr neu ar ongl wedi’i hepgor ar y tudalennau hyn: { $pages }. Gwiriwch a oes rheolau ynddo.
document-caveat-columns = Mae tablau neu golofnau ar y tudalennau hyn: { $pages }. Gwiriwch fod y brawddegau yn y drefn gywir.
document-caveat-struck-pages = Mae testun sydd wedi’i groesi allan wedi’i hepgor ar y tudalennau hyn: { $pages }. Cymharwch nhw â’r gwreiddiol.
document-caveat-maybe-struck = Mae llinell drwy destun ar y tudalennau hyn: { $pages }. Cadwyd y testun hwnnw, felly gwiriwch a yw wedi’i groesi allan.
document-caveat-balloons = Mae newidiadau neu sylwadau ar ymyl y tudalennau hyn: { $pages }. Gall y nodiadau hynny fod wedi’u cymysgu â’r testun.
document-caveat-tick-boxes = Mae blychau ticio yn y ddogfen. Gwiriwch y blwch wrth ymyl rheol cyn defnyddio’r rheol.
document-caveat-drawn-boxes = Efallai fod blychau ticio nad oedd modd eu darllen ar y tudalennau hyn: { $pages }. Gwiriwch pa reolau sydd wedi’u ticio yn y gwreiddiol.
document-caveat-fields = Mae ffurflen ar y tudalennau hyn: { $pages }. Gwiriwch fod yr atebion wrth ymyl y cwestiynau cywir.
document-caveat-symbols = Efallai fod rhai symbolau neu hafaliadau wedi’u camddarllen. Cymharwch nhw â’r gwreiddiol.
