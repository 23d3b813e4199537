action-kept = (In line with the absent partner’s written position.)
actor-secretariat = the secretary
answer-fell-short = The outcome no longer stood after a ruling on a declared interest.
answer-waits-short = The outcome awaits a ruling on a declared interest.
attendance-absent = Absent
attendance-present = Present
balance-confidential = This includes confidential spending.
balance-partial = This leaves out any confidential spending.
before-tie-break = Before the casting vote: { $said }
budget-below = minus { $amount }
budget-left = { $budget }: { $left } left.
card-votes = For { $for }, against { $against }, abstained { $abstain }.
card-votes-needed =
    { $tally } { $needed } of { $base } { $needed ->
        [one] was
       *[other] were
    } needed.
casting-totals = With the casting vote, there were { $for } for and { $against } against.
choice-abstain = Abstain
choice-against = Against
choice-for = For
cited = { " " }(clause { $clause })
cited-by-name = { " " }({ $clause })
colon = { $label }: { $said }
column-abstained = Abstained
column-action = Action
column-against = Against
column-amount = Amount
column-apologies = Apologies
column-attendance = Attendance
column-budget = Budget
column-decided = Decided
column-decision = Decision
column-due-by = Due
column-for = For
column-item = Item
column-left = Remaining
column-member = Member
column-number = No.
column-organisation = Organisation
column-owner = Owner
column-reference = Reference
column-result = Result
column-ruling = Ruling
column-seat = Role
column-status = Status
column-who = Name
committed-known = Already committed: { $amount }.
committed-replaced = This replaced { $ref }, which authorised more.
committed-unknown = The amount already committed has not been recorded.
confidential-why = Confidential: { $reason }
consulted = Consulted: { $who }.
correction-left = Not changed.
correction-line = { $who }: { $words }
correction-open = Not yet answered.
correction-taken = Corrected.
counts-denied =
    { $count ->
        [one] { $seats } says the meeting’s record of them is incorrect.
       *[other] { $seats } say the meeting’s record of them is incorrect.
    }
day-and-time = { $day }, { $time }
day-at-time = { $day } at { $time }
declared = { $seat } ({ $ruling })
declared-alternate = { CAP($alternate) } for { $seat } ({ $ruling })
declared-asked = asked to abstain; can speak only
declared-asked-no-more = asked to abstain, then allowed to vote
declared-at-item = { $item }. { $declared }
declared-label = Interests declared:
declared-send-alternate = must withdraw; { A($alternate) } can vote instead
declared-speak = can speak only
declared-take-part = can vote
declared-unruled = ruling awaited
declared-withdraw = must withdraw
delegated-how-alone = Urgent decision
delegated-item-noting = Urgent decision, for noting: { $title } ({ $ref })
digest-became-done = Done
dispute-again = Reopened as { $ref }.
dispute-ends =
    { $count ->
        [one] The dispute ends if the objection is withdrawn or a new vote is held.
       *[other] The dispute ends if enough objections are withdrawn or a new vote is held.
    }
dispute-ends-meeting =
    { $count ->
        [one] The dispute ends if the objection is withdrawn, ratification is refused or a new vote is held.
       *[other] The dispute ends if enough objections are withdrawn, ratification is refused or a new vote is held.
    }
document-minutes = Minutes and actions
due-late = Overdue
ended-not-ratified = Not ratified
finding-blank-open = There is no result yet, because the terms of reference have a detail to complete ({ $blank })
finding-casting-vote =
    { $met ->
        [unknown] { $presiding }, in the chair, abstained. An abstention is not a casting vote, so it did not break the tie
       *[other] { $presiding }, in the chair, gave the casting vote: { $choice }
    }
finding-ceiling = { CAP($sets) }: { $count }. The maximum is { $needed }
finding-ceiling-together = { CAP($sets) } together: { $count }. The maximum is { $needed }
finding-floor = { CAP($sets) }: { $count }. The minimum is { $needed }
finding-floor-together = { CAP($sets) } together: { $count }. The minimum is { $needed }
finding-inquorate = Not quorate, so no decision could be made
finding-majority =
    { $for } of { $unit ->
        [organisation]
            { $base ->
                [one] 1 organisation
               *[other] { $base } organisations
            }
       *[other] { $base }
    } in favour. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-no-vote-for = No one voted in favour, so it is not carried
finding-quorum-fallback =
    { $met ->
        [yes] The usual quorum was not met, but the rules allow a smaller one here
       *[other] Neither the usual quorum nor the smaller one allowed here was met
    }
finding-quorum-heads =
    { $present ->
        [0] No one
       *[other] { $present }
    } took part. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
finding-quorum-heads-sum =
    { $present ->
        [0] No one
       *[other] { $present }
    } took part. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
finding-quorum-office =
    { $met ->
        [yes] The quorum needs { $seats } or their { $alternate }, who has taken part
       *[other] The quorum needs { $seats } or their { $alternate }, who has not taken part
    }
finding-quorum-organisations =
    The quorum needs { $each ->
        [one] 1 voting member
       *[other] { $each } voting members
    } from each organisation. { $missing_count ->
        [0] This is met for each
       *[other] This is not met for { $missing }
    }
finding-quorum-some =
    Of the members whom the quorum names, { $present } took part. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-quorum-some-sum =
    Of the members whom the quorum names, { $present } took part. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-quorum-stand-in = The quorum needs { $seats } or their { $alternate }. { $standing_in } stood in for them
finding-quorum-weighed =
    Those taking part totalled { $present } { $by ->
        [organisation] within the limit for each organisation
       *[other] by { $by }
    }. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
finding-quorum-weighed-sum =
    Those taking part totalled { $present } { $by ->
        [organisation] within the limit for each organisation
       *[other] by { $by }
    }. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
finding-share =
    { $for } of { $unit ->
        [organisation]
            { $base ->
                [one] 1 organisation
               *[other] { $base } organisations
            }
       *[other] { $base }
    } in favour. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-tie =
    The vote was tied: { $for } for, { $for } against{ $tie_is ->
        [lost] . A tied proposal falls
        [carried] . Under the rules, a tied proposal is carried
        [referred] . Under the rules, a tied proposal is referred
       *[other] { "" }
    }
finding-tie-of-some =
    As this rule counts votes, the vote was tied: { $for } for, { $for } against{ $tie_is ->
        [carried] . Under the rules, a tied proposal is carried
        [referred] . Under the rules, a tied proposal is referred
       *[other] { "" }
    }
finding-unanimity =
    { $for } of { $unit ->
        [organisation]
            { $base ->
                [one] 1 organisation
               *[other] { $base } organisations
            }
       *[other] { $base }
    } in favour. { $needed ->
        [1] 1 was needed
        [2] Both were needed
       *[other] All { $needed } were needed
    }
finding-unknown = A rule in the terms of reference applies here
finding-votes =
    { $unit ->
        [organisation]
            { $for ->
                [one] 1 organisation
               *[other] { $for } organisations
            }
       *[other] { $for }
    } in favour. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-votes-in-each =
    { $met ->
        [yes] Each organisation had enough votes in favour
       *[other] Each organisation needs enough votes in favour. Too few came from { $lacking }
    }
finding-votes-of-some =
    Of the members this clause counts, { $count } voted in favour. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-votes-of-some-sum =
    Of the members this clause counts, { $count } voted in favour. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-votes-sum =
    { $unit ->
        [organisation]
            { $for ->
                [one] 1 organisation
               *[other] { $for } organisations
            }
       *[other] { $for }
    } in favour. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-votes-weighed =
    Votes in favour totalled { $count } { $by ->
        [organisation] within the limit for each organisation
       *[other] by { $by }
    }. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
finding-votes-weighed-sum =
    Votes in favour totalled { $count } { $by ->
        [organisation] within the limit for each organisation
       *[other] by { $by }
    }. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
full-stop = { $sentence }.
group-classes = the { $classes } members
group-classes-of = the { $classes } members from { $organisations }
group-only = { $sentence }, counting only { $group }
group-quorum-some =
    From { $group }, { $present } took part. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
group-quorum-some-sum =
    From { $group }, { $present } took part. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed for a quorum
group-votes-of-some =
    From { $group }, { $count } voted in favour. { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
group-votes-of-some-sum =
    From { $group }, { $count } voted in favour. { CAP($sum) }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
how-alone = Chair’s action
in-person-office =
    { $met ->
        [yes] The quorum needs { $seats } in person, who has taken part
       *[other] The quorum needs { $seats } in person, who has not taken part
    }
in-person-only = { $sentence }. Deputies and proxies do not count for this
item-became-deferred = Deferred to the next meeting.
item-became-not-taken = Not reached at this meeting.
item-became-referred = Referred.
item-chaired-by = In the chair for this item: { $who }
item-declarations = Declarations of interest
item-invited = Invited for this item: { $names }
item-left-off-by = left off the agenda by { $who }
item-minutes = Minutes of the meeting on { $date } and matters arising
item-noting = Chair’s action, for noting: { $title } ({ $ref })
item-numbered = { $number }. { $title }
item-recused = Not voting on this item because of an interest: { $seats }
item-standing-matters-arising = Minutes and matters arising
item-standing-other-business = Any other business
item-standing-welcome = Welcome and apologies
item-state-accepted = on the agenda
item-state-deferred = deferred to the next meeting
item-state-done = completed
item-state-not-ratified = not ratified
item-state-not-taken = left off the agenda
item-state-now = now
item-state-proposed = late, awaiting agreement
item-state-ratified = ratified
item-state-referred = referred
item-to-ratify = For ratification: { $title } ({ $ref })
item-was = This item was { $state }.
meeting-inquorate = You can discuss items but not decide them{ $cited }.
meeting-kind-additional = Additional meeting
meeting-kind-extraordinary = Extraordinary meeting
meeting-kind-ordinary = Ordinary meeting
meeting-not-sent = Not counted: { $person }. { $member } says they did not send this person as their { $alternate }.
meeting-quorum =
    { $met ->
        [yes] Quorate: { $counted } present, { $needed } needed.
        [no] Not quorate: { $counted } present, { $needed } needed.
        [was-yes] The meeting was quorate when it closed ({ $counted } present, { $needed } required).
        [was-no] The meeting was not quorate when it closed ({ $counted } present, { $needed } required).
       *[unknown] The quorum is not known, because a detail in the terms of reference is incomplete.
    }
meeting-unconfirmed = Not yet confirmed by the member: { $names }.
midday = midday
minute-correction-unanswered = Not answered before the minutes were approved.
minute-quorum =
    { $met ->
        [yes] The meeting was quorate ({ $counted } present, { $needed } required).
       *[no] The meeting was not quorate ({ $counted } present, { $needed } required).
    }
minutes-amount = Amount: { $amount }.
minutes-decided-on = Text of the motion:
minutes-disputed = Members have since disputed this record. No action may be taken until the dispute is settled. { $way }
minutes-item-approved = Approved.
minutes-item-not-approved = Not approved at this meeting.
minutes-looked-at = Evidence considered: { $said }
minutes-since = Since then: { $said }
mixed = { $whole } { $rest }
money-back = { $who } now says { $decision } involves no spending:
money-back-label = Spending queried:
money-back-plan = { $who } now says { $decision } is in the agreed plan:
money-declined = The signatory declined to sign.
money-quoted = { $said } “{ $reason }”
money-ruled = { $who } has ruled that { $decision } involves no spending:
money-ruled-plan = { $who } has ruled that { $decision } is in the agreed plan:
money-this = this
money-told = { $who } says { $decision } involves spending:
money-told-plan = { $who } says { $decision } is not in the agreed plan:
motion-proposed = Proposed by { $who }.
motion-seconded = Proposed by { $who }, seconded by { $others }.
no-power-to-decide = No decision: no power to decide
nobody = no one
not-open-as-it-must = Not carried, as voting was not open for the time required
not-to-be-taken-so = No decision, as it cannot be made this way
not-unanimous = { $sentence }. No vote in favour came from { $blocked_by }
nothing-declared = Nothing to declare: { $seats }
overtaken-by = This decision has been replaced by { $ref }.
pair = { $first } { $second }
paper-actions = Actions
paper-actions-about = Actions agreed at this meeting, and open actions from earlier meetings
paper-actions-none = No actions were agreed, and none remain open.
paper-also-here = This document is also available in English.
paper-alternate = { A($alternate) }
paper-approval = Approval
paper-approved-on = These minutes were approved on { $day }.
paper-attending = In attendance:
paper-attending-item = { $who } (for item { $number })
paper-chair = In the chair:
paper-contents = Contents
paper-corrections = Corrections
paper-discussed = Business
paper-foot = { $body }, { $title }, { $day }
paper-from-until = { $from } to { $until }
paper-guest = a guest
paper-items = Agenda
paper-link = Link
paper-meeting = { $kind }, { $day }
paper-money = Financial log
paper-money-about = Spending decisions reported to this meeting
paper-money-added = Added when the meeting closed:
paper-money-none = There were no spending decisions.
paper-money-unnamed = not stated
paper-more = and { $count } more
paper-next = Date of next meeting
paper-next-none = To be confirmed.
paper-no-items = There were no items on the agenda.
paper-page = Page { $page } of { $pages }
paper-papers-none = There are no papers for this meeting.
paper-proof = Produced from the record of { $body }, { $moment }.
paper-proof-words = Produced from the record of { $body } at entry { $entry }. Verification code: { $words }.
paper-quorum = Quorum:
paper-ratified = Ratified
paper-reference = Reference: { $ref }.
paper-result = { $result }:
paper-short = Summary
paper-short-actions = Actions:
paper-short-actions-count = { $count } agreed
paper-short-carried = Carried:
paper-short-declined = { $title }, signature declined
paper-short-deferred = Deferred:
paper-short-disputed = Disputed:
paper-short-item = { $title } (item { $number })
paper-short-lost = Not carried:
paper-short-none = No decisions were made.
paper-short-ratified = Ratified:
paper-short-refused = Not ratified:
paper-short-reopened = Reopened:
paper-short-undecided = No decision:
paper-short-unsigned = Ratified, awaiting signature:
paper-short-vetoed = Vetoed:
paper-short-waiting = Carried, not yet final:
paper-status-approved = Approved on { $day }
paper-stood-down = This meeting was cancelled for the following reason:
paper-there = Attendance
paper-there-about = Attendance of each member, in the order of the terms of reference
paper-vacant = –
paper-vote-open = The vote is still open
paper-was-acting = Represented by { $who } ({ $alternate })
paper-was-chair = Present, in the chair
paper-was-from = Present from item { $number }
paper-was-left = Left at { $time }, after item { $number }
paper-was-left-first = Left at { $time }, during the first item
paper-was-vacant = Vacant
paper-when = Date:
paper-where = Venue:
papers-late =
    The agenda and papers were sent { $days ->
        [one] 1 day
       *[other] { $days } days
    } late{ $cited }.
papers-none = No paper yet: { $items }
pattern-date = EEEE d MMMM y
pattern-due = EEE d MMM
pattern-moment = EEEE d MMMM y 'at' HH:mm z
pattern-past = d MMM
pattern-time = HH:mm z
quorum-counted =
    { $of ->
        [partners]
            { $count ->
                [one] 1 partner
               *[other] { $count } partners
            }
       *[members] { $count }
    }
quoted = “{ $text }”
ratification-fallen = Without them that meeting could not have ratified this, so it goes to the next meeting.
ratified-note = Note: { $note }
ratified-proxies = Counted by proxy: { $for } for, { $against } against, { $abstain } abstaining.
ratified-vote =
    { $there } of { $members } members were present; { $against ->
        [0] no one
       *[other] { $against }
    } voted against{ $abstained ->
        [0] { "" }
       *[other] , and { $abstained } abstained
    }.
recorded-before = { $said } (recorded before Quorate)
referred-on-a-tie = Tied, so referred
result-budget = { $budget }: { $left } left after this.
result-carried = Carried
result-carried-waiting = Carried, subject to { $waits }
result-declared = Interests
result-deferred = Deferred to the next meeting
result-disputed = Not agreed a second time, so referred to the dispute procedure
result-doubled = { $seat }: the member counts in another role
result-in-dispute = Disputed (announced as “{ $result }”)
result-inquorate = No decision: not quorate
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } (through { A($alternate) })
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-by = { $who } ({ $seat }): { $choice }
result-line-proxy = { $seat }: { $choice } (by proxy)
result-line-proxy-by = { $who } ({ $seat }, by proxy): { $choice }
result-line-reason = { $said }: “{ $reason }”
result-line-since = (Joined after the vote opened.)
result-lost = Not carried
result-next = Next steps
result-no-consensus = No consensus, so it goes to a vote
result-not-ratified = Not ratified
result-not-yet = There is no result.
result-office-out = { $seats } (or { A($alternate) }) had to take part, but was barred by an interest{ $cited }.
result-on-casting-vote = Decided on the { CAP($chair) }’s casting vote.
result-overtaken = Reopened (announced as “{ $result }”)
result-recused = { $seat }: barred by an interest
result-referred = Not unanimous, so referred to the next meeting
result-tied = Tied, so not carried
result-tied-ended =
    { $why ->
        [declined] Not carried, as the vote was tied and the casting vote was declined
        [lapsed] Not carried, as the vote was tied and the casting vote lapsed
       *[other] Not carried, as the vote was tied and no one could give the casting vote
    }
result-tied-waiting = Tied, awaiting { $waits }
result-uncounted = Not counted
result-uncounted-line = { $seat }: { $why }
result-undetermined = Not carried: information is missing
result-undetermined-waiting = Result awaiting { $waits }
result-vacant = { $seat }: vacant
result-vetoed = Vetoed
result-why = Reasons
result-withdrawn = Withdrawn
ruled-late-in = counted, with any vote
ruled-late-out = left out, with any vote
seat-of = { $person } ({ $seat })
set-absent = absent members
set-abstain = abstentions
set-against = votes against
set-eligible = members who can vote
set-entitled = voting members
set-for = votes in favour
set-in_post = members in post
set-present = members who took part
set-recused = members barred by an interest
set-responded = members who voted
set-seats = members, including vacancies
set-silent = members who did not vote
set-vacant = vacancies
set-votes_cast = votes for and against
share-1-1 = all
share-1-2 = half
share-1-3 = one third
share-1-4 = one quarter
share-2-3 = two thirds
share-3-4 = three quarters
share-all-of = all of { $base }
share-at-least = { $share } of { $base }
share-more-than = more than { $share } of { $base }
share-number = at least { $number } votes
share-other = { $top }/{ $bottom }
share-together = { $sets } together: { $share }
somebody = that person
status-before = Recorded before Quorate
status-open = Open
stored-minutes-confidential = CONFIDENTIAL · MEMBERS ONLY
stored-minutes-draft = This is the draft that was issued before these minutes were approved.
stored-minutes-issued = This is the first copy that was issued after these minutes were approved.
stored-minutes-reconstructed = These minutes were reconstructed from the record, because no copy was kept when they were approved. Details may differ from the approved draft.
sum-at-least = { $share } of { $base } is { $exact }
sum-minus = { $base } minus { $count }
sum-more-than = the rule is more than { $share } of { $base }
sum-plus = { $base } plus { $count }
tally-agreed-denied = { $said } That record has since been disputed by { $seats }.
tally-agreed-there =
    Consensus: { $there ->
        [one] 1 member took part, and did not object.
       *[other] { $there } members took part, and no one objected.
    }
unanswered = No declaration received from: { $seats }
vetoed-by = Vetoed by { $blocked_by }. One vote against is enough to defeat it
vetoed-by-group = Vetoed by { $blocked_by }. One vote against from { $group } is enough to defeat it
view-minuted = { CAP($who) } ({ $seat }) was absent and sent these views on { $item }:
view-on-all = the whole agenda
votes-of-all-there =
    { $unit ->
        [organisation]
            { $for ->
                [one] 1 organisation
               *[other] { $for } organisations
            }
       *[other] { $for }
    } in favour. { $of ->
        [votes_cast] No vote could be against
        [responded] Everyone who voted had to be in favour
       *[present] Everyone who took part had to be in favour
    }, so { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
votes-to-against =
    { $for } in favour and { $against } against. With that many against, { $needed ->
        [one] 1 was
       *[other] { $needed } were
    } needed
waits-casting-vote = a casting vote
waits-member = a member’s answer about attendance
waits-ratification = ratification at the next meeting
waits-ruling = a ruling on an interest
waits-signature = a signature
waits-veto = the time for a veto to pass
with-clauses = { $sentence } (clauses { $clause }).
word-alternate = alternate
word-chair = chair
word-chairperson = chairperson
word-convener = convener
word-convenor = convenor
word-delegate = delegate
word-deputy = deputy
word-lead = lead
word-leader = leader
word-president = president
word-representative = representative
word-substitute = substitute
