## Results

result-check = Geiriau gwirio: { $check }. Ysgrifennwch nhw, ac ni all neb newid y cofnod hwn heb i chi sylwi.
result-carried = Derbyniwyd
result-carried-waiting = Derbyniwyd, ond nid yw’n derfynol. Mae angen hyn o hyd: { $waits }
result-carried-heading = Derbyniwyd, nid yw’n derfynol eto
result-alone = Penderfynwyd ar frys
result-tied-heading = Cyfartal, yn aros am y bleidlais fwrw
result-lost = Gwrthodwyd
result-lost-waiting = Gwrthodwyd
result-inquorate = Dim penderfyniad, gan nad oedd cworwm
result-inquorate-waiting = Dim penderfyniad, gan nad oedd cworwm
result-tied = Gwrthodwyd, gan fod y bleidlais yn gyfartal
result-tied-ended = { $why ->
    [declined] Gwrthodwyd, gan fod y bleidlais yn gyfartal a dewiswyd peidio â rhoi’r bleidlais fwrw
    [lapsed] Gwrthodwyd, gan fod y bleidlais yn gyfartal a daeth y bleidlais fwrw i ben
   *[other] Gwrthodwyd, gan fod y bleidlais yn gyfartal ac ni allai neb roi’r bleidlais fwrw
 }
result-tied-waiting = Pleidlais gyfartal. Mae angen hyn nawr: { $waits }
result-no-consensus = Heb gytundeb pawb, felly mae angen pleidlais
result-no-consensus-waiting = Heb gytundeb pawb, felly mae angen pleidlais
result-referred = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-referred-waiting = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-disputed = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-disputed-waiting = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-deferred = Gohiriwyd tan y cyfarfod nesaf
result-deferred-waiting = Gohiriwyd tan y cyfarfod nesaf
result-not-ratified = Heb ei gadarnhau, felly mae’r penderfyniad wedi dod i ben
result-not-ratified-waiting = Heb ei gadarnhau, felly mae’r penderfyniad wedi dod i ben
result-undetermined = Heb ei dderbyn, gan fod gwybodaeth ar goll
result-undetermined-waiting = Heb ei benderfynu eto. Mae angen hyn o hyd: { $waits }
result-undetermined-heading-member = Heb ei benderfynu eto, yn aros am ateb aelod
result-undetermined-heading-signature = Heb ei benderfynu eto, yn aros am lofnod
result-undetermined-heading = Heb ei benderfynu eto, yn aros am ddyfarniad
result-withdrawn = Tynnwyd yn ôl
result-in-dispute = Dan anghydfod (cyhoeddwyd: “{ $result }”)
result-overtaken = Agorwyd eto ers hynny (cyhoeddwyd: “{ $result }”)

## Buttons

button-for = O blaid
button-against = Yn erbyn
button-abstain = Ymatal
button-for-long = Pleidleisio o blaid { $ref }
button-against-long = Pleidleisio yn erbyn { $ref }
button-abstain-long = Ymatal ar { $ref }
button-conflict = Datgan buddiant
button-alternate = Anfon { $alternate }
button-proxy = Rhoi procsi
button-needed = Beth sydd ei angen?
button-about = { $label } ({ $ref })
button-take-part = Cymryd rhan a phleidleisio
button-speak = Siarad, ond nid pleidleisio
button-withdraw-member = Gadael, heb bleidleisio
button-count-in = Cyfrif yr aelod
button-count-out = Gadael yr aelod allan
button-send-alternate = Gadael, a chaiff { $alternate } bleidleisio
button-may-vote = Caiff bleidleisio
button-may-speak = Caiff siarad, nid pleidleisio
button-must-take-no-part = Ni chaiff gymryd rhan
button-let-alternate-vote = Caiff { $alternate } bleidleisio yn lle’r aelod
button-alternate-accept = Derbyn
button-alternate-decline = Gwrthod
button-proxy-accept = Derbyn
button-proxy-decline = Gwrthod
button-proxy-revoke = Cymryd y procsi yn ôl
button-sign = Llofnodi
button-decline-signature = Gwrthod llofnodi
button-ratified = Cadarnhawyd
button-not-ratified = Heb ei gadarnhau
button-explain = Esbonio
button-open = Agor penderfyniad
button-withdraw-decision = Tynnu’r penderfyniad yn ôl

## A decision in few words

named-money = “{ $title }” ({ $amount })
the-chair = { Y($chair) }
lines-and-more = a { $count } arall
names-and-more = { $names } a { $count } arall

## The card in the channel

card-vote-by-text = Pleidleisiwch erbyn { $moment }.
card-no-deadline = Nid oes dyddiad cau wedi’i bennu.
must-number = { $unit ->
    [organisation] Angen { $needed } o’r { $base } sefydliad o blaid.
   *[other] Angen { $needed } o’r { $base } aelod o blaid.
 }
must-all = { $unit ->
    [organisation] { $base ->
        [2] Rhaid i’r ddau bartner bleidleisio o blaid.
       *[other] Rhaid i bob un o’r { $base } partner bleidleisio o blaid.
     }
   *[other] Rhaid i bob un o’r { $base } aelod bleidleisio o blaid.
 }
must-share = Angen o blaid: { $share }.
must-plan = Mae hyn yn y cynllun y cytunwyd arno, felly bydd yn mynd i’r cyfarfod nesaf i’w gadarnhau heb bleidlais.
card-call-vote-by = Gall unrhyw aelod alw pleidlais cyn { $moment }.
receipt-no-vote = Dim ond os bydd aelod yn galw pleidlais y bydd eich pleidlais yn cyfrif.
card-voted = { $unit ->
    [organisation] Mae { $voted } o { $all } sefydliad wedi pleidleisio.
   *[other] Mae { $voted } o { $all } wedi pleidleisio.
 }
card-answered = { $unit ->
    [organisation] Mae { $voted } o { $all } sefydliad wedi ateb.
   *[other] Mae { $voted } o { $all } wedi ateb.
 }
card-proxies-outstanding = I’w bwrw o hyd drwy brocsi: { $seats }.
card-votes-outstanding = Heb bleidleisio eto: { $seats }.
card-there = { $unit ->
    [organisation] Mae { $voted } o’r { $all } sefydliad sydd yma wedi pleidleisio.
   *[other] Mae { $voted } o’r { $all } aelod sydd yma wedi pleidleisio.
 }
quorum-reached = Mae cworwm.
quorum-not-yet = Nid oes cworwm eto.
quorum-short = Nid oes cworwm eto. Angen: { $missing }.
quorum-short-heads = { $heads ->
    [one] un aelod arall
   *[other] { $heads } aelod arall
 }
quorum-short-heads-there = { $heads ->
    [one] un aelod arall yma
   *[other] { $heads } aelod arall yma
 }
quorum-short-among = { $heads }, gan gynnwys { $offices }
quorum-short-office = { $offices } (neu { MEDDAL($alternate) })
quorum-short-office-sent = { $alternate } yn lle { $offices }
quorum-short-office-out = Ni ellir penderfynu hyn eto. Rhaid cael pleidlais gan yr aelod hwn, sydd heb bleidlais oherwydd gwrthdaro buddiannau: { $offices }. Gall dyfarniad newydd adael i rywun arall bleidleisio yn lle’r aelod ({ $alternate }).
card-conflict = Gwrthdaro buddiannau, yn aros am ddyfarniad: { $who }.
card-recused = Dim pleidlais, oherwydd gwrthdaro buddiannau: { $who }.
card-recused-sent = Caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn lle { $who }.
card-money = Mae { $who } yn dweud bod hyn yn gwario arian.
card-extended = Roedd rhy ychydig wedi pleidleisio erbyn y dyddiad cau cyntaf i gael cworwm, felly mae’r bleidlais ar agor yn hirach.
card-cast-label = Pleidleisiau hyd yma:
card-about = { $ref }. Penderfyniad: { $class }. Agorwyd gan { $who }.
card-about-none = { $ref }. Penderfyniad: { $class }. Agorwyd gan { $who }, sy’n dweud nad yw’n gwario arian.
card-alone = { $ref }. Penderfyniad brys gan un person: { $who }.
card-how = I bleidleisio, agorwch y neges hon a thapio botwm.
card-again = Mae hwn yn penderfynu { $ref }, “{ $title }”, eto.
card-ends-dispute = Mae’r bleidlais hon yn dod â’r anghydfod ynghylch { $ref }, “{ $title }”, i ben.
card-again-in-force = Mae’r penderfyniad hwnnw’n aros mewn grym oni bai bod hwn yn cael ei dderbyn.
card-again-unchanged = Ni newidiodd y bleidlais hon y penderfyniad hwnnw.
card-again-committed = Mae arian a ymrwymwyd cyn gwrthod cadarnhau yn dal i gyfrif. Mae unrhyw swm yma yn ychwanegol.
card-again-halted = Nid yw’r penderfyniad hwnnw’n mynd ymhellach tra bydd hwn yn cyfrif.
card-signed = Mae { $who } wedi llofnodi. Dyddiad: { $date }.
card-not-signed = Mae { $who } wedi gwrthod llofnodi. Dyddiad: { $date }.
card-ratified = Cadarnhawyd { MEDDAL($date) }.
card-not-ratified = Heb ei gadarnhau: { $date }.
card-withdrawn = Tynnwyd yn ôl cyn ei benderfynu. Nid oes yr un bleidlais yn cyfrif.

## What else is known of a decision, on the pages about it

card-kind = Penderfyniad ({ $class }), { $channel }
card-kind-none = Penderfyniad ({ $class }), { $channel }. Nid yw’n gwario arian, yn ôl { $who }
card-kind-money = Penderfyniad ({ $class }), { $channel }: { $amount }
card-opened-by = Mae { $who } wedi ei agor. Dyddiad: { $date }.
card-plan = Llinell yn y cynllun: { $plan }
card-reason = Pam nawr: { $reason }
vote-may-change = Gallwch newid eich pleidlais cyn hynny.
vote-stands = Ni allwch newid eich pleidlais ar ôl ei bwrw.
shown-after-the-close = Ni fydd dewis neb yn cael ei ddangos cyn hynny.
shown-as-cast = Mae pob dewis yn cael ei ddangos wrth ei fwrw.
shown-never = Ni fydd dewis neb yn cael ei ddangos, bryd hynny nac wedyn.
card-closed = Caeodd y bleidlais { MEDDAL($moment) }.
card-closed-early = Caeodd y bleidlais yn gynnar, { MEDDAL($moment) }: { $why ->
    [all-answered] roedd pawb sydd â phleidlais wedi ateb
   *[outcome-certain] ni allai dim newid y canlyniad mwyach
 }{ $cited }.
card-votes = O blaid { $for }, yn erbyn { $against }, ymatal { $abstain }.
card-votes-needed = { $tally } Roedd angen { $needed } o { $base }.

declared-label = Buddiannau a ddatganwyd:
declared = { $seat } ({ $ruling })
declared-alternate = { $seat }, drwy rywun arall: { $alternate } ({ $ruling })
declared-take-part = caiff bleidleisio
declared-speak = caiff siarad, ond nid pleidleisio
declared-withdraw = ddim yn cymryd rhan
declared-send-alternate = ddim yn cymryd rhan; caiff { $alternate } bleidleisio yn lle’r aelod
declared-asked = heb ddatgan dim; gofynnwyd am ymatal, a cheir siarad
declared-asked-no-more = gofynnwyd am ymatal, a cheir pleidleisio wedi’r cyfan
declared-unruled = yn aros am ddyfarniad
ruled-late-in = wedi’i gyfrif, gydag unrhyw bleidlais
ruled-late-out = wedi’i adael allan, gydag unrhyw bleidlais

card-carries-label = Beth sydd ei angen i’w dderbyn:
carries-number = o leiaf { $needed } o { $base }: { $share }
carries-in-the-plan = cytunwyd arno yn y cynllun eisoes, felly bydd y cyfarfod nesaf yn ei gadarnhau yn lle pleidlais; os bydd aelod yn galw pleidlais, { $rule }
carries-otherwise = rheol y cylch gorchwyl ar gyfer y math hwn o benderfyniad
carries-then = { CAP($rule) }{ $cited }. Yna mae angen hyn: { $then }.
carries-alone = { CAP($rule) }{ $cited }.
share-at-least = { $share } { $base }
share-more-than = mwy na { LLAES($share) } { $base }
share-all-of = pob un o blith { $base }
share-together = { $sets } gyda’i gilydd: { $share }
share-number = o leiaf { $number } o bleidleisiau o blaid
base-eligible-seat = yr aelodau
base-eligible-seat-fewer = yr aelodau sy’n cael pleidleisio
base-eligible-organisation = y sefydliadau sy’n cael pleidleisio
base-entitled-seat = y rhai sydd â phleidlais
base-entitled-organisation = y partneriaid sydd â phleidlais
base-votes_cast-seat = y pleidleisiau a fwriwyd
base-votes_cast-organisation = pleidleisiau’r sefydliadau
base-in_post-seat = yr aelodau
base-in_post-organisation = yr aelodau
base-other = y rhai sy’n cyfrif
class-in-the-plan = ei gadarnhau yn y cyfarfod nesaf
class-with-signature = { $share }, a llofnodwr

## The result in the channel

result-heading = { $result }: { $title }, { $amount }
result-not-yet = Nid oes canlyniad ar gyfer { $decision }: mae’n dal ar agor, neu wedi’i dynnu’n ôl.
result-why = Pam
result-votes = Sut pleidleisiodd pawb
result-declared = Buddiannau a ddatganwyd
result-money = Dywedwyd ei fod yn gwario arian
result-uncounted = Heb eu cyfrif
result-silent = Heb ateb
result-not-there = Ddim yn y cyfarfod
result-next = Beth sy’n digwydd nesaf
not-met = Heb ei fodloni: { $said }
before-tie-break = Ar sail y pleidleisiau cyffredin yn unig: { $said }
result-office-out = Roedd rhaid i’r aelod hwn gymryd rhan, neu anfon { $alternate }: { $seats }. Nid oedd hynny’n bosibl, oherwydd gwrthdaro buddiannau{ $cited }.
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } ({ $alternate })
result-line-proxy = { $seat }: { $choice } (drwy brocsi)
result-line-since = (Daeth i’r sedd ar ôl i’r bleidlais agor.)
result-line-reason = { $said }: “{ $reason }”
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, drwy brocsi): { $choice }
result-recused = { $seat }: gwrthdaro buddiannau, yn ôl y dyfarniad
result-vacant = { $seat }: gwag
result-doubled = { $seat }: mae’r aelod yn cyfrif mewn sedd arall
result-uncounted-line = { $seat }: { $why }
next-signature = Rhaid i lofnodwr awdurdodedig ei lofnodi. Tan hynny nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-signature-of = Yn aros am lofnod: { $who }. Tan hynny nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-earlier-stands = Nid yw hyn yn newid y penderfyniad cynharach, { $ref }.
next-signature-declined = Mae { $who } wedi gwrthod llofnodi. Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
nobody-signs = Nid oes neb mewn swydd a all ei lofnodi. { $count ->
    [0] Rhaid i’r corff hwn enwi llofnodwr: { $body }.
   *[other] Gall y rhain enwi llofnodwr ar ran { $body }: { $who }.
 } Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-ratification = Rhaid i’r cyfarfod nesaf ei gadarnhau, neu bydd y penderfyniad yn dod i ben.
next-ratification-when = Rhaid i’r cyfarfod { MEDDAL($date) } ei gadarnhau, neu bydd y penderfyniad yn dod i ben.
next-ratification-asked = Mae’r cyfarfod { MEDDAL($date) } i benderfynu a yw’n ei gadarnhau. Os na, daw’r penderfyniad i ben.
next-ratification-ruling = Mae ateb y cyfarfod { MEDDAL($date) } yn dibynnu ar ddyfarniad ar wrthdaro buddiannau ({ $seats }). Yn dyfarnu: { $who }. Tan hynny nid yw wedi’i gadarnhau.
next-ratification-ruling-nobody = Mae ateb y cyfarfod { MEDDAL($date) } yn dibynnu ar ddyfarniad ar wrthdaro buddiannau ({ $seats }), ac nid oes neb ar ôl a all ddyfarnu. Bydd y cyfarfod nesaf yn cael cais eto.
next-provisional = Tan hynny mae mewn grym dros dro.
next-casting-vote = Yn aros am y bleidlais fwrw: { $who }.
next-casting-vote-over = Ni ellir rhoi’r bleidlais fwrw mwyach, felly ni chaiff y cynnig ei dderbyn.
next-presence = Roedd aelod wedi rhoi procsi, ond nododd rhywun arall fod yr aelod yno. Mae’r aelod wedi cael cais i ateb: dim ond os nad oedd yno y mae’r procsi’n cyfrif. Nid oes dim i’w roi ar waith cyn cael ateb.
next-member = Gweithredodd rhywun dros aelod nad oedd wedi’i enwi. Mae’r aelod wedi cael cais i ddweud a anfonodd y person hwnnw. Nid oes dim i’w roi ar waith cyn cael ateb.
next-ruling = Mae’r canlyniad yn dibynnu ar ddyfarniad ar wrthdaro buddiannau. Yn dyfarnu: { $who }. Nid oes dim i’w roi ar waith tan hynny.
next-ruling-nobody = Nid oes neb ar ôl a all ddyfarnu ar y gwrthdaro buddiannau, felly nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-nothing-carried = Nid oes angen dim arall. Gallwch ei roi ar waith.
next-lost = Nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-inquorate = Nid oes dim i’w roi ar waith. Gall fynd i’r cyfarfod nesaf, neu gallwch ei agor eto.
next-tied = Nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-no-consensus = Gallwch gynnal pleidlais ar y mater nawr.
next-referred = Bydd ar agenda’r cyfarfod nesaf.
next-disputed = Mae’n dilyn gweithdrefn anghydfod y cytundeb nawr.
next-deferred = Bydd ar agenda’r cyfarfod nesaf, ar ôl cael yr awdurdod sydd ar goll.
next-not-ratified = Nid oes dim mwy i’w roi ar waith. Mae’r hyn sydd wedi’i wneud yn aros ar gofnod.
next-undetermined = Nid oes dim i’w roi ar waith nes cael yr wybodaeth sydd ar goll.
votes-objected = { $count ->
    [one] Mae { $seats } wedi gwrthwynebu’r bleidlais a gofnodwyd ar ran yr aelod.
   *[other] Mae { $seats } wedi gwrthwynebu’r pleidleisiau a gofnodwyd ar eu rhan.
}
votes-objected-stands = { $count ->
    [one] Byddai’r canlyniad yr un fath heb y bleidlais honno, felly mae’n dal i gyfrif.
   *[other] Byddai’r canlyniad yr un fath heb y pleidleisiau hynny, felly mae’n dal i gyfrif.
}
votes-objected-disputed = { $count ->
    [one] Heb y bleidlais honno
   *[other] Heb y pleidleisiau hynny
} byddai’r canlyniad yn wahanol, felly mae dan anghydfod: ni ddylai neb weithredu arno, ei lofnodi na’i gadarnhau.
counts-denied = { $count ->
    [one] Mae { $seats } yn dweud bod cofnod y cyfarfod o’r aelod yn anghywir.
   *[other] Mae { $seats } yn dweud bod cofnod y cyfarfod ohonynt yn anghywir.
}
ratification-fallen = Hebddynt ni allai’r cyfarfod hwnnw fod wedi cadarnhau hyn, felly bydd y cyfarfod nesaf yn cael cais.
counts-denied-stands = Byddai’r canlyniad yr un fath hebddynt, felly mae’n dal i gyfrif.
counts-denied-disputed = Byddai’r canlyniad yn wahanol hebddynt, felly mae dan anghydfod: ni ddylai neb weithredu arno, ei lofnodi na’i gadarnhau.
dispute-ends = { $count ->
    [one] Daw hyn i ben os bydd y gwrthwynebiad yn cael ei dynnu’n ôl, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
   *[other] Daw hyn i ben os bydd digon o’r gwrthwynebiadau yn cael eu tynnu’n ôl, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
}
dispute-ends-meeting = { $count ->
    [one] Daw hyn i ben os bydd y gwrthwynebiad yn cael ei dynnu’n ôl, cyfarfod yn gwrthod ei gadarnhau, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
   *[other] Daw hyn i ben os bydd digon o’r gwrthwynebiadau yn cael eu tynnu’n ôl, cyfarfod yn gwrthod ei gadarnhau, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
}
dispute-again = Mae’r mater wedi’i agor eto: { $ref }.
overtaken-by = Mae’r mater wedi’i agor eto ers hynny. { $ref } sy’n cyfrif, ac nid oes dim mwy yn dilyn o’r penderfyniad hwn.

uncounted-recused = gwrthdaro buddiannau, yn ôl y dyfarniad
uncounted-not-entitled = dim hawl i bleidleisio yma
uncounted-no-seat = nid oedd neb yn y sedd
uncounted-lapsed = roedd yr aelod wedi colli gormod i bleidleisio
uncounted-not-notified = nid oedd rhybudd wedi’i roi ({ $alternate })
uncounted-not-sent = mae’r aelod yn dweud na chafodd y person hwn ei anfon ({ $alternate })
uncounted-alternate-acting = mae rhywun arall yn pleidleisio yn y sedd hon ({ $alternate })
uncounted-proxy-over-limit = roedd gan yr aelod a’i daliodd gynifer o brocsïau ag a ganiateir eisoes
uncounted-organisation-split = mae pleidleisiau’r sefydliad yn anghytuno
uncounted-not-the-lead = aelod arall sy’n bwrw pleidlais y sefydliad
uncounted-without-reason = dim ond gyda rheswm y mae pleidlais yn erbyn yn cyfrif, ac ni roddwyd un
uncounted-attending = cymerodd yr aelod ran, felly nid oedd angen procsi
uncounted-too-late = daeth ar ôl i’r bleidlais gau
uncounted-other = nid yw’r cylch gorchwyl yn ei chyfrif
