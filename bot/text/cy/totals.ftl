## What a total or a balance leaves out

balance-partial = Nid yw hyn yn cynnwys unrhyw wariant cyfrinachol.
balance-confidential = Mae hyn yn cynnwys gwariant cyfrinachol.
balances-partial = Nid yw’r ffigurau hyn yn cynnwys unrhyw wariant cyfrinachol.
balances-confidential = Mae’r ffigurau hyn yn cynnwys gwariant cyfrinachol.
budget-unconfirmed = { $budget }: mae hyd at { $amount } o’r cyfarfod hwn yn aros i gael ei gadarnhau, ac nid yw wedi’i ddidynnu.
balances-no-budget = Nid yw gwariant o { $amount } mewn unrhyw gyllideb, ac nid yw yn y ffigurau hyn.
balance-then = { $balance } Dyna oedd y balans adeg y penderfyniad.
balance-left = { $budget }: { $left } ar ôl wedi hyn a phob gwariant arall hyd yma.
balance-overspent = { $budget }: { $over } dros y gyllideb wedi hyn a phob gwariant arall hyd yma.
balance-no-budget = Nid yw’r gwariant hwn mewn unrhyw gyllideb.
