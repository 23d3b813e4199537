## Lines of the ledger, and the question of how much was already spent

budgets-older = Mae cyllidebau a ddaeth i ben dros flwyddyn yn ôl yng nghofnod ariannol eu blwyddyn.
signature-replaces = Mae hyn yn disodli { $ref }, ac yn rhoi’r gost gyfan, gan gynnwys unrhyw beth a dalwyd eisoes.
result-replaces = Mae hyn yn disodli { $ref }.
card-again-ended = Nid yw’r penderfyniad hwnnw mewn grym mwyach.
balances-restated = Mae’r balansau’n ystyried cywiriadau diweddarach i’r cofnod.
budget-used = { $state ->
    [not-ratified] { $title }: { $amount }, heb ei gadarnhau ond yn cyfrif fel gwariant ({ $ref })
    [replaced] { $title }: { $amount }, wedi’i ddisodli ond yn cyfrif fel gwariant ({ $ref })
    [rescinded] { $title }: { $amount }, wedi’i ddiddymu ond yn cyfrif fel gwariant ({ $ref })
    [withdrawn] { $title }: { $amount }, wedi’i dynnu’n ôl ond yn cyfrif fel gwariant ({ $ref })
    [declined] { $title }: { $amount }, llofnod wedi’i wrthod ond yn cyfrif fel gwariant ({ $ref })
    [fallen] { $title }: { $amount }, heb ei dderbyn mwyach ond yn cyfrif fel gwariant ({ $ref })
   *[other] { $title }: { $amount } ({ $ref })
 }
budget-used-reduced = { $title }: { $amount } yn cyfrif fel gwariant, er mai { $cost } yw’r gost bellach ({ $ref })
committed-because = { $ended ->
    [not-ratified] Ni chafodd hyn ei gadarnhau.
    [replaced] Cafodd hyn ei ddisodli gan benderfyniad sy’n costio llai.
    [rescinded] Cafodd hyn ei ddiddymu.
    [withdrawn] Cafodd hyn ei dynnu’n ôl.
    [declined] Gwrthododd y llofnodwr lofnodi hyn.
    [fallen] Nid yw hyn wedi’i dderbyn mwyach.
   *[other] Gostyngodd cywiriad y gost hon.
 }
committed-why = Mae angen y swm ar y cofnod ariannol.
committed-why-amount = Mae’r { $amount } cyfan yn cyfrif fel gwariant nes i chi ateb. Bydd y gweddill wedyn yn dychwelyd i’r gyllideb.
committed-why-replaced = Disodlodd { $ref }, ac mae { $amount } hwnnw’n cyfrif fel gwariant nes i chi ateb. Bydd y gweddill wedyn yn dychwelyd i’r gyllideb.
committed-again = Cofnodwyd { $amount } ar { MEDDAL($date) }, ond efallai fod mwy wedi’i ymrwymo ers hynny.
committed-so-far = Cofnodwyd { $amount } o dan { $ref }. Bydd eich ateb yn disodli’r ffigur hwnnw.
    .hint = Rhowch y cyfanswm ar gyfer pob fersiwn o’r cynnig hwn. Peidiwch â rhoi llai oni bai bod { $amount } yn anghywir.
committed-answer = Cofnodwyd bod { $amount } wedi’i ymrwymo eisoes o dan { $ref }.
    .replaced = Cofnodwyd bod { $amount } wedi’i ymrwymo eisoes o dan { $ref }. Cafodd ei ddisodli gan ffigur diweddarach.
outcome-is-unauthorised = Derbyniwyd, ond nid oes gwariant wedi’i awdurdodi
next-unauthorised = Enwodd aelod gost ar ôl i’r bleidlais hon gau. Mae angen pleidlais o dan y rheolau gwario cyn gwario.
cost-not-stated = Cost heb ei nodi
next-cost-not-stated = Ni nodwyd y gost. Cyn gwario, mae angen cywiriad sy’n ei rhoi, cyn cymeradwyo’r cofnodion, neu benderfyniad newydd.
finding-cost-not-stated = Ni nodwyd y gost, felly nid oes gwariant wedi’i awdurdodi
motion-cost-hint = Cynhwyswch unrhyw { $currency_code ->
        [GBP] TAW
       *[other] dreth
    } na allwch ei hadennill. Os cytunwyd i wario heb swm, teipiwch “heb ei nodi”.
money-unauthorised = Nid yw’r penderfyniad hwn yn awdurdodi unrhyw wariant.
action-vote-lost = Ni dderbyniodd yr aelodau y gwariant hwn
action-vote-lost-what = Penderfynwyd ar hyn tra oedd yr aelodau’n pleidleisio arno yn { $ref }. Mae’n dal i sefyll, oni bai ei fod yn cael ei dynnu’n ôl neu heb ei gadarnhau.
same-spending-yes = Ydy, yr un gwariant â { $ref }
    .gloss = Mae’n cyfrif unwaith. Os derbynnir y bleidlais, mae’n disodli hyn.
same-spending-extra = Ydy, ond gwariant ychwanegol
    .gloss = Os derbynnir y bleidlais, mae’r ddwy gost yn cyfrif.

## Balances that changed at an upgrade

balances-changed = Ers uwchraddio, mae’r penderfyniadau hyn gan { $body } yn cyfrif yn wahanol. Nid oes canlyniad wedi newid.
balance-changed-in = { $ref } ({ $budget })
balance-changed = { $cause ->
    [declined] Nid yw { $ref } yn cyfrif mwyach, am i’r llofnodwr ei wrthod. Mae unrhyw benderfyniad y byddai’n ei ddisodli mewn grym.
    [unsigned] Nid yw { $ref } yn cyfrif yn llawn mwyach, am na chafodd ei lofnodi na’i gadarnhau.
    [included] Ni chafodd { $ref } ei gadarnhau. Mae’r hyn a wariwyd bellach yn rhan o gost y penderfyniad nesaf.
    [unanswered] Cafodd { $ref } ei leihau neu ei atal ar ôl i’r gwario gael dechrau. Mae’r gost yn cyfrif nes i rywun gofnodi faint a wariwyd.
    [unauthorised] Nid yw { $ref } yn cyfrif mwyach, am i’r gost gael ei henwi ar ôl ei dderbyn fel penderfyniad cyffredin.
   *[redated] Mae { $ref } bellach wedi’i ddyddio yn ei gyfarfod, sydd mewn blwyddyn ariannol neu gyllideb arall.
 }
