## quorate verify

verified-since-upgrade = { $count ->
    [one] Mae un cofnod yn hŷn na’r uwchraddiad a ychwanegodd y gwiriadau hyn. Dim ond newidiadau ers hynny y gellir eu canfod.
   *[other] Mae { $count } o gofnodion yn hŷn na’r uwchraddiad a ychwanegodd y gwiriadau hyn. Dim ond newidiadau ers hynny y gellir eu canfod.
 }
verified-not-yet = { $count ->
    [one] Mae un cofnod yn hŷn na’r uwchraddiad ac ni chafodd ei wirio. Cychwynnwch Quorate, yna rhedwch hwn eto.
   *[other] Mae { $count } o gofnodion yn hŷn na’r uwchraddiad ac ni chawsant eu gwirio. Cychwynnwch Quorate, yna rhedwch hwn eto.
 }
verified-no-problems = Ni chanfuwyd unrhyw broblemau.
