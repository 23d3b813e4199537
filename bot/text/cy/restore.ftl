### After a backup is restored.

## The channel

restore-happened = Cafodd { $body } ei adfer o gopi wrth gefn. Mae’r newidiadau ar ôl { $when } ar goll.
restore-paused = Bydd pleidleisio’n aros nes i un o swyddogion y pwyllgor dderbyn hyn.
restore-gone = Nid yw’r pwyllgor yn y copi wrth gefn. Teipiwch /quorate setup i’w sefydlu eto.
    .away = Nid yw’r pwyllgor yn y copi wrth gefn. Rhaid i rywun sy’n defnyddio Slack ei sefydlu eto.
restore-results-unknown = Nid oes cofnod o unrhyw bleidlais na chanlyniad a gyhoeddwyd yma ers hynny. Peidiwch â gweithredu arnynt.
restore-decision = { $state ->
    [result] Nid oes cofnod o ganlyniad { $ref }. Peidiwch â gweithredu arno. Mae angen pleidlais newydd.
    [reopened] Nid oes cofnod o ganlyniad { $ref }. Peidiwch â gweithredu arno. Caiff ei gyfrif eto.
    [approval] Nid oes cofnod o’r ateb diweddaraf ar lofnodi neu gadarnhau { $ref }. Peidiwch â gweithredu arno nes ei gofnodi eto.
    [changed] Nid oes cofnod o newid diweddarach i { $ref }, megis ei dynnu’n ôl, ei gywiro neu ei lofnodi. Peidiwch â gweithredu arno nes i swyddog ei wirio.
    [unwithdrawn] Nid oes cofnod bod { $ref } wedi’i dynnu’n ôl. Tynnwch ef yn ôl eto.
   *[gone] Nid oes cofnod o { $ref } na’i bleidleisiau. Dechreuwch ef eto os oes ei angen o hyd.
    }
restore-more = Mae rhagor. Teipiwch /quorate decisions i weld beth sydd wedi’i gofnodi.
    .away = Mae rhagor. Mae’r log penderfyniadau yn dangos beth sydd wedi’i gofnodi.

## Members

restore-votes-lost = Gwiriwch eich pleidleisiau: nid oes cofnod o bob un.
restore-votes-unknown = Gwiriwch eich pleidleisiau: efallai nad oes cofnod o rai diweddar, hyd yn oed os oes gennych dderbynneb.
restore-vote = { $state ->
    [gone] Nid oes cofnod o { $ref }, nac o’ch pleidlais. Cewch gais os caiff ei ddechrau eto.
    [earlier] Nid oes cofnod o’ch pleidlais ddiweddaraf ar { $ref }, felly eich un gynharach sy’n cyfrif. Teipiwch /quorate votes i’w gwirio.
    [recorded] Mae cofnod o’ch pleidlais ar { $ref }. Os gwnaethoch ei newid yn ddiweddar, teipiwch /quorate votes i’w gwirio.
    [none] Nid oes cofnod o bleidlais gennych ar { $ref }. Pleidleisiwch pan fydd y pwyllgor yn parhau, os yw’r bleidlais ar agor o hyd.
   *[lost] Nid oes cofnod o’ch pleidlais ar { $ref }. Pleidleisiwch eto pan fydd y pwyllgor yn parhau, os yw’r bleidlais ar agor o hyd.
    }
    .away = { $state ->
        [gone] Nid oes cofnod o { $ref }, nac o’ch pleidlais. Cewch gais os caiff ei ddechrau eto.
        [earlier] Nid oes cofnod o’ch pleidlais ddiweddaraf ar { $ref }, felly eich un gynharach sy’n cyfrif. Gwiriwch hi ar eich tudalen.
        [recorded] Mae cofnod o’ch pleidlais ar { $ref }. Os gwnaethoch ei newid yn ddiweddar, gwiriwch hi ar eich tudalen.
        [none] Nid oes cofnod o bleidlais gennych ar { $ref }. Pleidleisiwch pan fydd y pwyllgor yn parhau, os yw’r bleidlais ar agor o hyd.
       *[lost] Nid oes cofnod o’ch pleidlais ar { $ref }. Pleidleisiwch eto pan fydd y pwyllgor yn parhau, os yw’r bleidlais ar agor o hyd.
        }
restore-own-lost = Collwyd newid a wnaethoch, neu sy’n ymwneud â chi.
restore-own-check = Gwiriwch y rhain am newidiadau gennych chi neu amdanoch chi. Ail-wnewch yr hyn sydd ar goll, neu dywedwch wrth yr ysgrifennydd.
restore-own-change = { $what ->
    [votes] Pleidleisiau a gofnodwyd a phleidleisiau drwy brocsi.
    [membership] Penodiadau ac aelodaeth.
    [addresses] Cyfeiriadau e-bost.
    [interests] Buddiannau a dyfarniadau. Cadwch at unrhyw ddyfarniad a gawsoch.
    [cover] Absenoldebau, dirprwyon a phleidleisiau drwy brocsi. Gall pleidlais gynharach drwy brocsi gyfrif eto.
    [decisions] Cynigion, penderfyniadau a’u papurau.
    [corrections] Cywiriadau a gwrthwynebiadau.
    [approvals] Llofnodion a chadarnhadau.
    [money] Cyllidebau a gwariant.
    [meetings] Cyfarfodydd, presenoldeb, agendâu, papurau, cofnodion a chamau gweithredu. Gall ffeil a dynnwyd fod ar gael eto.
    [settings] Rheolau a gosodiadau.
   *[other] Sylwadau, tasgau, adroddiadau a chofnodion eraill.
    }
restore-own-protections = Os gwnaethoch ddatgan buddiant, ei gadw’n ôl neu atal dolen calendr ers hynny, gwnewch hynny eto.
restore-message-lost = { $what ->
    [vote] Nid oes cofnod o’r bleidlais hon. Cafodd ei cholli pan adferwyd Quorate o gopi wrth gefn.
    [result] Nid oes cofnod o’r canlyniad hwn. Peidiwch â gweithredu arno. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    [decision] Nid oes cofnod o’r cynnig hwn. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    [notice] Nid yw’r hysbysiad hwn yn berthnasol mwyach. Ers hynny, adferwyd Quorate o gopi wrth gefn mwy newydd.
   *[other] Nid oes cofnod o’r newid yn y neges hon. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    }
restore-button-lost = Ni chofnodwyd dim. Cafodd testun y neges hon ei golli pan adferwyd Quorate o gopi wrth gefn. Gofynnwch i’r ysgrifennydd a gaiff ei ddechrau eto.

## New deadlines

restore-new-deadline = { $what ->
    [casting_until] Rhowch eich pleidlais fwrw erbyn { $moment }.
    [veto_until] Gallwch nawr lofnodi neu roi feto tan { $moment }.
   *[closes_at] Y dyddiad cau newydd yw { $moment }.
    }
restore-more-time = { $what ->
    [closes_at] Cafodd Quorate ei adfer o gopi wrth gefn, felly mae amser i aelodau bleidleisio neu ymateb eto.
   *[other] Cafodd Quorate ei adfer o gopi wrth gefn ac nid oes ateb gennych chi. Atebwch y cais cynharach, hyd yn oed os gwnaethoch o’r blaen.
    }
restore-answer-again = Symudwyd y dyddiad cau ar ôl adfer. Os collwyd eich ymateb, rhowch ef eto.
restore-check-vote = Symudwyd y dyddiad cau ar ôl adfer. Gwiriwch eich pleidlais: gall newid diweddar fod ar goll.

## Officers

restore-deadlines = Caiff pleidleisiau hwyr, a rhai sydd ar fin cau, fwy o amser.
restore-redo = Ail-wnewch yr hyn a gollodd { $body } wrth adfer
restore-membership = Newid i’r aelodaeth
    .made = Nid yw { $who } wedi’i benodi mwyach ({ $role }). Penodwch y person eto.
    .ended = Roedd { $who } wedi gadael ({ $role }), ac mae mynediad ganddo eto. Cofnodwch ei fod wedi gadael.
    .limited = Roedd { $who } i fod i adael ({ $role }). Rhowch y diwrnod olaf eto.
restore-office = swyddog
    .secretariat = ysgrifennydd
    .signatory = llofnodwr
restore-rulings = Cofnodwch y rhain eto ar gyfer { $business }:
restore-item-at = { $item } yn y cyfarfod ar { $when }
restore-unlisted-item = eitem
restore-ruling = { $state ->
    [take-part] Y dyfarniad y caiff { $who } bleidleisio.
    [speak] Y dyfarniad y caiff { $who } siarad ond nid pleidleisio.
    [send-alternate] Y dyfarniad bod rhaid i { $who } ymneilltuo, ac y caiff rhywun bleidleisio yn lle’r aelod.
    [unruled] Y buddiant a ddatganwyd gan { $who }. Nid oedd dyfarniad arno eto.
    [in-error] Tynnu’n ôl fuddiant a gofnodwyd ar gam ar gyfer { $who }.
   *[withdraw] Y dyfarniad bod rhaid i { $who } ymneilltuo.
    }
restore-ruling-undeclared = Rhaid datgan y buddiant eto yn gyntaf.
restore-redo-item = { $what ->
    [unknown] Efallai fod dileadau diweddar, dolenni calendr a ataliwyd, buddiannau a gadwyd yn ôl a marciau cyfrinachol wedi’u dadwneud. Ail-wnewch nhw cyn parhau. Yna gwiriwch y dyfarniadau, yr aelodaeth a’r cyhoeddi.
    [erasure] Nid oedd modd ailadrodd dilead yn llawn. Dilëwch y geiriau hynny eto cyn parhau.
    [membership] Collwyd newidiadau i’r aelodaeth. Mae gan unrhyw un a dynnwyd fynediad eto.
    [addresses] Collwyd newidiadau i gyfeiriadau e-bost neu symudiadau i Slack. Rhowch gyfeiriad i’r bobl hynny eto, o’r rhestr aelodau.
    [old-addresses] Efallai fod cyfeiriad e-bost a newidiwyd yn ddiweddar yn gweithio eto. Gwiriwch bob un, o’r rhestr aelodau.
    [interests] Collwyd datganiadau o fuddiant neu ddyfarniadau.
    [cover] Collwyd newidiadau i absenoldebau, dirprwyon neu bleidleisiau drwy brocsi.
    [decisions] Collwyd achosion o dynnu’n ôl neu newidiadau eraill i gynigion a phenderfyniadau.
    [corrections] Collwyd cywiriadau i gofnod cyfarfod, neu wrthwynebiadau iddo.
    [approvals] Collwyd llofnodion neu gadarnhad, neu wrthodiad ohonynt.
    [money] Collwyd newidiadau i gyllidebau neu wariant.
    [meetings] Collwyd newidiadau i gyfarfodydd, agendâu, cofnodion neu gamau gweithredu.
    [settings] Collwyd newidiadau i reolau, cysylltiadau, dolenni calendr neu osodiadau’r pwyllgor.
   *[other] Collwyd cofnodion eraill, megis tasgau a gwblhawyd, adroddiadau, mewnforion neu ddogfennau a gyhoeddwyd.
    }
