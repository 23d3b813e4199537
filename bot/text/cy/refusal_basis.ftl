### What a refusal rests on, if it is not simply a clause.

cited-reading = { " " }(dehongliad Quorate o { $kind ->
    [named] { $clause }
    [several] gymalau { $clause }
   *[one] gymal { $clause }
 })
basis-default = Rhagosodiad yw hwn, a gall { Y($chair) } neu’r ysgrifennydd ei newid.
basis-safeguard = Rheol Quorate ei hun yw hon, ac ni ellir ei newid.
