## Minutes that are read from their stored copy.

stored-minutes-since = Cofnodwyd ers hynny (nid yw’n rhan o’r cofnodion)
stored-minutes-erased = Cafodd geiriau neu enw eu dileu o’r cofnodion hyn { MEDDAL($day) }. Mae’r testun yn dangos ble.
stored-minutes-inquorate = Daeth i’r amlwg nad oedd cworwm yn y cyfarfod a gymeradwyodd y cofnodion hyn, felly rhaid eu cymeradwyo eto.
    .approved = Daeth i’r amlwg nad oedd cworwm mewn cyfarfod a gymeradwyodd y cofnodion hyn. Fe’u cymeradwywyd yn ddilys { MEDDAL($day) }.
stored-minutes-not-approved = Heb eu cymeradwyo’n ddilys
stored-minutes-item = { CAP($item) } ({ $ref })
    .motion = { CAP($item) }, cynnig { $number } ({ $ref })
stored-minutes-stands = Mae ateb y cyfarfod yn sefyll.
stored-minutes-unavailable = Ddim ar gael
stored-minutes-confidential = CYFRINACHOL · AELODAU YN UNIG
stored-minutes-draft = Dyma’r drafft a anfonwyd cyn i’r cofnodion hyn gael eu cymeradwyo.
stored-minutes-issued = Dyma’r copi cyntaf a anfonwyd ar ôl i’r cofnodion hyn gael eu cymeradwyo.
stored-minutes-reconstructed = Ail-luniwyd y cofnodion hyn o’r cofnod, am na chadwyd copi pan gawsant eu cymeradwyo. Gall manylion fod yn wahanol i’r drafft a gymeradwywyd.
finding-minutes-altered = Mae’r copi o’r cofnodion hyn a gadwyd ar goll neu wedi’i newid, felly ni all Quorate ei ddangos
    .next = Gofynnwch i’ch gweinyddwr Quorate ddilysu’r cofnod a’i adfer o gopi wrth gefn.
finding-minutes-now-confidential = Mae’r cofnodion hyn yn disgrifio eitem a wnaed yn gyfrinachol ar ôl eu cymeradwyo
    .next = Gall aelodau sy’n cael darllen yr eitem honno agor y cofnodion yn Slack. Fel arall, gofynnwch i’r ysgrifennydd.
    .next-away = Gall aelodau sy’n cael darllen yr eitem honno agor y cofnodion o dan Cyfarfodydd a chofnodion. Fel arall, gofynnwch i’r ysgrifennydd.

# Frozen with the first layout of the minutes.
papers-none = Dim papur eto: { $items }
