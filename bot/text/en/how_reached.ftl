## How a decision was reached

reached-count = { $for } of { $base } { $of ->
    [organisations] organisations
    [votes_cast] votes cast
    [votes_present] present and able to vote
    [present] present
   *[other] members
 } in favour ({ $needed } needed){ $against ->
    [0] { "" }
   *[other] , { $against } against
 }{ $abstain ->
    [0] { "" }
    [one] , 1 abstention
   *[other] , { $abstain } abstentions
 }.
reached-agreed = No vote was taken. It was agreed by consensus, with { $present } of { $members } voting members present.
reached-consensus = By consensus, without a vote: { $figures }.
reached-casting-vote = { $figures }. The casting vote decided it.
reached-planned = No vote was taken, because this was entered as already agreed in the plan.
    .line = No vote was taken, because this was entered as already agreed in the plan: “{ $plan }”.
reached-set-aside-interest = { $count ->
    [one] The vote of { $who } was set aside because of an interest.
   *[other] The votes of { $who } were set aside because of an interest.
 }
reached-set-aside-other = { $count ->
    [one] 1 vote was
   *[other] { $count } votes were
 } set aside under the rules.
reached-by-organisation = Votes were counted by organisation.
reached-organisation-split = Some were not counted, because members of the same organisation voted differently.
reached-barred = { $who } could not vote because of an interest.
reached-allowed = { $who } declared an interest and { $count ->
    [one] was
   *[other] were
 } not ruled out.
    .ruled = { $who } declared an interest, and { $count ->
        [one] was
       *[other] were
    } allowed to vote.
reached-recorded = { $count ->
    [one] { $who } recorded 1 vote on behalf of a member.
   *[other] { $who } recorded { $count } votes on behalf of members.
 }
reached-counted = { $who } recorded the count, without names.
reached-lodged = { $count ->
    [one] { $who } lodged 1 proxy vote on behalf of a member.
   *[other] { $who } lodged { $count } proxy votes on behalf of members.
 }
reached-paper-added = { $who } added a paper after { $count } had voted.
    .named = { $who } added a paper after { $count } had voted: { $title }
reached-paper-removed = { $who } removed a paper after { $count } had voted.
    .named = { $who } removed a paper after { $count } had voted: { $title }

## Who took part despite a sign of an interest

took-part-through-deputy = { $who } (through a deputy)
took-part-barred = { $who } took part, and { $count ->
    [one] is
   *[other] are
 } now ruled out of this matter.
    .also = They are now ruled out of this matter.
took-part-different-matter = { $who } took part, and { $count ->
    [one] is
   *[other] are
 } ruled out of business that was said to be a different matter: { $business }.
    .also = They are ruled out of business that was said to be a different matter: { $business }.
took-part-lifted = { $who } took part, although first recorded as unable to vote on this.
    .also = They were first recorded as unable to vote on this.
took-part-settled = { $who } took part. A meeting cleared them to do so, as recorded by someone with an interest in this matter.
    .also = A meeting cleared them to do so, as recorded by someone with an interest in this matter.
took-part-withdrawn = { $who } took part. Their declaration of an interest in this matter was withdrawn.
    .also = Their declaration of an interest in this matter was withdrawn.
took-part-register = { $who } took part and declared no interest. Their { $count ->
    [one] entry
   *[other] entries
 } in the register of interests may relate to this.
    .also = Their entry in the register of interests may relate to this.
took-part-other-item = { $who } took part, and { $count ->
    [one] is
   *[other] are
 } ruled out of { $items ->
    [one] another item
   *[other] other items
 }, under which nothing was carried: { $business }.
    .also = They are ruled out of { $items ->
        [one] another item
       *[other] other items
     }, under which nothing was carried: { $business }.
took-part-role = { $who } took part and declared no interest. This spending may concern the contractors that they represent.
    .also = This spending may concern the contractors that they represent.
