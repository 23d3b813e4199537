## A case explained, a decision changed in thought, past decisions under other terms

case-heading = { $name } (case { $number })
case-of = { $body }: { $source }
case-facts = The facts
case-found = Why
case-result = Result: { $result }.
case-agrees = The case expects this.
case-differs = The case expects something else: { $told }.
case-difference = { $key }: expected { $expected }, found { $got }
case-missing = { $file }: there is no case “{ $case }”; the file has { $count }, by name or by number.
case-missing-near = { $file }: there is no case “{ $case }”. Did you mean “{ $near }”?
case-several = { $file }: “{ $case }” could be several cases: { $cases }.
case-open = Open for votes from { $opened } to { $closed }
case-attempt = Times that the matter has been decided, this time included: { $attempt }
case-decided-by = Decided alone by: { $seat }
case-vacant = Vacant: { $seats }
case-doubled = Held by somebody who is counted in another seat: { $seats }
case-present = In the room: { $seats }
case-acting = Represented by { A($alternate) }: { $seats }
case-not-notified = Represented by { A($alternate) } who had not been notified: { $seats }
case-presiding = Who takes the chair: { $seats }
case-stands-in = Who takes the chair in place of the { $chair }: { $seats }
case-recused = Ruled to have a conflict: { $seats }
case-unruled = Declared a conflict on which nobody has ruled: { $seats }
case-lacks-authority = Needs authority before agreeing: { $seats }
case-position = { $organisation } wrote beforehand: { $choice }
case-objected = { $count ->
    [0] Members were asked whether they agree, and nobody objected
   *[other] Members were asked whether they agree, and these objected: { $seats }
 }
case-proxy = { $seat } gave a proxy to { $holder }: { $choice }
case-proxy-free = { $seat } gave a proxy to { $holder }, who is free to choose
case-voted = { $choice } ({ $count }): { $seats }
case-casting = Casting vote: { $choice }
case-casting-ended = { $why ->
    [declined] Casting vote: declined
    [lapsed] Casting vote: lapsed
   *[other] Casting vote: no one could give it
 }
case-signed = { $answer ->
    [yes] The signatory has signed
   *[other] The signatory has declined to sign
 }
case-ratified = { $answer ->
    [yes] The next meeting has ratified it
   *[other] The next meeting has refused to ratify it
 }
case-act = Act: { $act }, by { $by }
case-meeting-kind = Kind of meeting: { $kind }
case-given = Notice given: { $moment }
case-held = Held: { $moment }
case-notice-sum = Counted from { $counted_from }: { $count ->
    [days] { $days ->
        [one] one day
       *[other] { $days } days
     }, the day of the meeting included
    [working-days] { $days ->
        [one] one working day
       *[other] { $days } working days
     }, the day of the meeting included
    [working] { $days ->
        [one] one clear day
       *[other] { $days } clear days
     } of working days with neither end counted
   *[other] { $days ->
        [one] one clear day
       *[other] { $days } clear days
     } with neither end counted
 }, so { $earliest } is the earliest day.
case-span = From { $first } to { $last }
case-adopted = The terms were adopted on { $day }
case-chair-since = The { $chair } has been in office since { $day }
case-due = { $duty }: by the end of { $day }{ $cited }
whatif-heading = What if: { $ref }
whatif-as-it-is = As it is: { $result }.
whatif-if = If it were so:
whatif-alone = If these were the only votes:
whatif-no-ballot = no vote
whatif-recused = ruled to have a conflict: { $seats }
whatif-secret = How people voted on { $ref } is secret until it closes, or for good where its terms say so, and so is what follows from it. Add --alone to count only the votes that you give.
whatif-no-decision = “{ $name }” is not about a decision, so nobody votes there.
whatif-unclear = “{ $word }” cannot be read: please write a seat, =, and { $choices }, such as lead=for.
whatif-unclear-near = “{ $word }” cannot be read: please write a seat, =, and { $choices }. Did you mean “{ $near }”?
whatif-twice = “{ $seat }” has two votes here: please give one.
whatif-no-seat = “{ $seat }” is not a seat of: { $body }.
whatif-no-seat-near = “{ $seat }” is not a seat of: { $body }. Did you mean “{ $near }”?
erased = Erased from the record of { $body }, in { $places ->
    [one] one place
   *[other] { $places } places
}. The reason stays on record.
exported = { $file } is written. It names people and how they voted: give it to an auditor only.
no-such-folder = There is no folder { $folder }.
replay-no-body = There is no body “{ $body }” in this database.
replay-heading = Past decisions under the draft: { $title } ({ $source })
replay-blanks = Blanks that the draft leaves open: { $blanks }
replay-cannot = It was: { $result }. The draft cannot decide it: { $why }
replay-result = It was: { $then }. It would be: { $now }.
replay-quorum = Quorum: { $then }; it would be { $now }.
replay-present = Counted to the quorum: { $then }; it would be { $now }.
replay-needed = Votes for needed: { $then }; it would be { $now }.
replay-base = Share taken of: { $then }; it would be { $now }.
replay-for = Votes for: { $then }; it would be { $now }.
replay-against = Votes against: { $then }; it would be { $now }.
replay-none = no number
replay-secret = { $count ->
    [one] One more is left out: its terms never show how anybody voted.
   *[other] { $count } more are left out: their terms never show how anybody voted.
}
replay-summary = { $count ->
    [0] The body has decided nothing yet.
    [one] One past decision, and { $differ ->
        [0] it would be the same.
       *[other] it would differ.
     }
   *[other] { $count } past decisions: { $differ ->
        [0] each would be the same.
        [one] one would differ.
       *[other] { $differ } would differ.
     }
 }

## What other bodies' terms add (quorums that give way, weights, limits, lazy consensus, early close)
finding-quorum-fallback = { $met ->
    [yes] There was no quorum, but the terms accept fewer here
   *[other] There was no quorum, and not even the smaller number that the terms accept instead
 }
finding-quorum-missed = { $then ->
    [extended] Without a quorum a vote is given more time, once
    [above] Without a quorum the body above decides instead
    [again] Without a quorum a vote is held again, once
   *[other] Without a quorum it is neither accepted nor rejected, and can be put again
 }
finding-too-many-recused = { $recused } of { $in_post } may not vote because of a conflict, and the terms allow no decision if there are more than { $most }
finding-votes-of-some = { $count } of those whose votes this clause counts voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
finding-votes-of-some-sum = { $count } of those whose votes this clause counts voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
group-classes = the { $classes } members
group-classes-of = the { $classes } members from { $organisations }
group-quorum-some = From { $group }, { $present } took part, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed for a quorum
group-votes-of-some = From { $group }, { $count } voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
group-only = { $sentence }, counting only { $group }
vetoed-by = Vetoed by { $blocked_by }. One vote against is enough to defeat it
vetoed-by-group = Vetoed by { $blocked_by }. One vote against from { $group } is enough to defeat it
not-unanimous = { $sentence }. No vote in favour came from { $blocked_by }
finding-votes-weighed = The votes for come to { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
finding-votes-weighed-sum = The votes for come to { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
finding-floor = { $of ->
    [for] Votes for
    [against] Votes against
    [abstain] Abstentions
    [silent] Members who did not vote
    [absent] Members who were away
    [recused] Members with a conflict
    [vacant] Vacant seats
    [present] Members who took part
    [responded] Members who voted
    [votes_cast] Votes for and against
   *[other] Members
 }: { $count }; the fewest allowed is { $needed }
finding-floor-together = { CAP($sets) } together: { $count }; the fewest allowed is { $needed }
finding-ceiling-together = { CAP($sets) } together: { $count }; the most allowed is { $needed }
set-for = votes for
set-against = votes against
set-abstain = abstentions
set-votes_cast = votes for and against
set-responded = members who voted
set-silent = members who did not vote
set-eligible = members who may vote
set-entitled = members with a vote
set-seats = seats
set-in_post = members in post
set-present = members who took part
set-absent = members who were away
set-recused = members with a conflict
set-vacant = vacant seats
finding-open-too-long = { $days ->
    [one] It may stay open for a day at the most, until { $latest }
   *[other] It may stay open for { $days } days at the most, until { $latest }
 }
finding-ballot-stands = A vote cannot be changed once it is cast
finding-not-ratified-yet = A later meeting may confirm this only on the days that the terms name, from { $earliest }
finding-early-close = { $why ->
    [all-answered] Everybody who may vote has answered, so it can close
    [outcome-certain] Nothing can change the result any more, so it can close
    [too-soon] It has not been open for as long as the terms ask
    [ruling-pending] Nobody has ruled yet on a declared conflict
    [money] A decision about money stays open until its deadline
    [not-in-terms] The terms do not let it close early
   *[other] It stays open until its deadline
 }
case-lapsed = Left out, having missed too much: { $seats }

## Rules that are no share of the members

votes-to-against = { $for } voted for and { $against } against. With so many against, it takes { $needed } for
votes-of-all-there = { $for } voted for, and it takes everybody who took part: { $needed }
finding-votes-in-each = { $met ->
    [yes] Enough voted for in each organisation
   *[other] Each organisation must have enough votes for. Too few came from: { $lacking }
 }
finding-class-not-here = A decision of the kind “{ $class }” cannot be taken in this way
    .next = Type /quorate clauses to see how it is taken.
not-to-be-taken-so = No decision, as it cannot be taken in this way
referred-on-a-tie = Tied, so it is referred
needed-in-each = { $share } in each organisation
ratio-at-least = at least { $top } for to every { $bottom } against
ratio-more-than = more than { $top } for to every { $bottom } against
it-takes = It takes { $share }.
