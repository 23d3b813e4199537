## A person's receipt for a meeting

receipt-check = Gwiriwch sut y cawsoch eich cofnodi yn y cyfarfod ({ $date }).
receipt-minutes = Yn ôl y cofnod, roeddech yn bresennol pan gymeradwywyd y cofnodion ({ $date }).
receipt-removed = Cofnododd { $who } gynnig a oedd yn cynnwys eich pleidlais brocsi. Mae cywiriad wedi dileu’r cynnig hwnnw ers hynny.
receipt-deputy = Pleidleisiodd { $who } ar eich rhan: { $choice }
receipt-disavowed = { $reader ->
    [member] Heb ei gyfrif, gan na wnaethoch anfon y person hwn i bleidleisio.
   *[deputy] Heb ei gyfrif, gan na wnaeth yr aelod eich anfon i bleidleisio.
 }
waits-receipts = derbynebau’r aelodau
step-receipts = Caiff yr aelodau eu derbynebau pan ddaw’r cyfarfod i ben, neu o fewn dwy awr
