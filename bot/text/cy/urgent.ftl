### Urgent decisions. A `delegated-` message replaces its namesake if the terms let the secretary take them.

no-power-to-decide = Dim penderfyniad: dim pŵer i benderfynu
delegated-title-urgent = Penderfyniad brys
delegated-how-alone = Penderfyniad brys
delegated-channel-urgent = fel penderfyniad brys
delegated-case-decided-by = Penderfyniad brys: { $seat }
delegated-urgent-proposed = ⏳ Penderfyniad brys wedi’i gynnig
delegated-urgent-fallen = ❌ Nid yw’r penderfyniad brys wedi dod i rym
delegated-outcome-is-chairs-action = Penderfyniad brys wedi’i wneud
delegated-outcome-is-chairs-action-not-final = Penderfyniad brys, ddim yn derfynol eto
delegated-signature-chairs-action = Penderfyniad brys: { $who }
delegated-ratification-chairs-action = Penderfyniad brys, { $date }
delegated-minute-chairs-action = Penderfyniad brys ({ $who }), { $day }, oedd:
delegated-minute-item-chairs-action = Penderfyniad brys: { $title }
delegated-finding-urgent-authority = { $why ->
    [not-the-office] Yn y rôl honno, nid { $by } sydd â’r pŵer i wneud penderfyniad brys
    [vacant] Roedd y rôl sy’n cael gwneud penderfyniad brys yn wag
    [recused] Ni allai { $by } wneud penderfyniad brys, oherwydd dyfarniad ar fuddiant
    [not-in-person] Dim ond { $by } all wneud penderfyniad brys, nid { $alternate }
   *[other] Mae { $by } yn cael gwneud penderfyniad brys
 }
delegated-item-noting = Penderfyniad brys, i’w nodi: { $title } ({ $ref })
delegated-money-urgent = Penderfyniad brys: { $decision }.
delegated-rule-urgent = Penderfyniad brys
delegated-rule-in-channel = { $channel ->
    [meeting] Mewn cyfarfod
    [urgent] Ar gyfer penderfyniad brys
   *[remote] Rhwng cyfarfodydd
 }: { $rule }
delegated-unsigned-yet = Nid yw eich penderfyniad brys wedi’i lofnodi eto.
delegated-same-matter-ask-held = Ai’r un mater yw’r rhain? Mae { $who } am wneud penderfyniad brys, ond mae buddiant yn y mater cynharach. Mae’r penderfyniad yn aros am eich ateb.
delegated-same-matter-taken = Mae’r penderfyniad brys wedi’i wneud, ac mae’r aelodau wedi cael gwybod.
delegated-same-matter-refused = Ni wnaed y penderfyniad brys.
delegated-same-matter-held = Mae’r penderfyniad brys nawr yn aros am ateb ynghylch mater arall.
delegated-same-matter-failed = Ni wnaed y penderfyniad brys, am nad yw mewn trefn mwyach. Rhaid ei gyflwyno eto.
delegated-finding-alone-no-ballots = Penderfyniad brys yw hwn, felly nid oes pleidlais
delegated-finding-recused-on-matter = Ni allwch wneud penderfyniad brys ar hyn, oherwydd y dyfarniad ar eich buddiant ({ $ref })
    .next = Gall yr aelodau benderfynu drwy bleidlais neu mewn cyfarfod.
delegated-finding-recused-on-agenda-item = Ni allwch wneud penderfyniad brys ar hyn, am i chi gael eich eithrio pan oedd ar agenda
    .next = Gall yr aelodau benderfynu drwy bleidlais neu mewn cyfarfod.
delegated-finding-may-not-open = Dim ond { $who } all { $channel ->
    [remote] ddechrau pleidlais rhwng cyfarfodydd
    [urgent] wneud penderfyniad brys
   *[other] roi cynnig gerbron
 }
delegated-finding-plan-not-alone = Cyfarfod sy’n cadarnhau eitemau yn y cynllun, nid penderfyniad brys
    .next = Rhowch ef gerbron yr aelodau yn lle hynny.
delegated-finding-signed-by-decider = Ni allwch lofnodi eich penderfyniad brys eich hun
    .next = Rhaid i lofnodwr arall lofnodi.
delegated-finding-decided-remotely = Penderfynwyd { $channel ->
    [urgent] ar frys gan un person
   *[other] rhwng cyfarfodydd
 }, fel y mae’r rheolau’n caniatáu
lint-urgent-by-members = Mae “{ $role }” wedi’i restru ar gyfer penderfyniadau brys, ond dim ond deiliad swydd neu’r ysgrifennydd sy’n cael eu gwneud.
    .why = Ni fyddai penderfyniad brys aelod o’r fath byth yn dod i rym.
    .mend = Rhestrwch swyddi neu secretariat yn unig o dan opened_by.

## Urgent votes

open-hours = Pryd mae’r bleidlais yn cau?
    .in = { $count ->
        [one] Ymhen awr
       *[other] Ymhen { $count } awr
    }
    .chosen = Dewis amser
unsigned-vote = Derbyniwyd eich cynnig brys, ond nid yw wedi’i lofnodi eto.
