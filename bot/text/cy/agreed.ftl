### A motion that the room agreed without a count, and that the rule for a vote decided.

uncounted-figures = Cytunwyd heb gyfrif pleidleisiau; { $present } yn bresennol{ $against ->
    [0] { "" }
   *[other] ; pleidleisiau drwy brocsi yn erbyn: { $against }
 }
uncounted-needed = { $figures }; angen { $needed } o blaid
uncounted-method = Cymerir bod pawb a oedd yn bresennol ac yn cael pleidleisio o blaid, ynghyd ag unrhyw brocsi rhydd.
uncounted-enough = Roedd digon o blaid{ $cited }.
uncounted-for-member = Yn ôl y cofnod, roeddech yn cytuno ar ran { $member }.
uncounted-by-deputy = Yn ôl y cofnod, cytunodd { $who } ar eich rhan.
uncounted-choice = Cytunwyd heb gyfrif pleidleisiau
