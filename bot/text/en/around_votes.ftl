## A time for discussion before the vote

discussion-until = Open for discussion until { $moment }{ $cited }.
discussion-then = Voting begins then, and ends on { $moment }.
discussion-asked = Please read { $decision }.
discussion-you = You will be asked when voting begins.
discussion-over = { $decision }: the discussion has ended, and voting has begun.
finding-still-discussed = { $ref } is still being discussed. Voting begins on { $earliest }
    .next = You will be asked then.
finding-closes-in-discussion = It must be discussed until { $earliest }, and voting begins only then
    .next = Please choose a later deadline.

## The words of an open vote are changed

button-amend = Change the wording
title-amend = Change the wording
submit-amend = Start again
amend-intro = The time starts again, and everybody votes on the new wording{ $cited }. Declared conflicts and rulings stay.
amended = { $who } has changed the wording of { $decision }. It starts again as { $ref }.
amended-lapses = Votes on the earlier wording no longer count. If you asked somebody to vote for you on it, please ask again.

## Somebody is consulted first

consult-label = Who was consulted, and what did they say?
consult-hint = You must first consult: { $whom }.
consult-hint-some = For some kinds of decision you must first consult: { $whom }.
consulted = Consulted: { $who }.
finding-consultation-needed = You must first consult { $whom }. Please say who was consulted

## Another body can veto it

veto-asked = You can veto { $decision } until { $moment }. It was carried.
veto-why = If you do nothing, it stands{ $cited }. If you sign, it need not wait.
veto-open = { $who } can veto it until { $moment }. It takes no effect before then, unless it is signed.
button-veto = Veto it
title-veto = Veto this decision
submit-veto = Veto it
veto-intro = You are vetoing { $decision }. That ends the decision, and cannot be taken back.
veto-given = { $who } has vetoed { $decision }.
veto-yours = You have vetoed { $decision }.
veto-lapsed = { $decision } stands: nobody vetoed it in time.
card-vetoed = Vetoed by { $who } on { $date }.
card-unopposed = Nobody vetoed it in time.
result-vetoed = Vetoed
result-vetoed-waiting = Vetoed
ended-vetoed = Vetoed
next-vetoed = Nothing is to be carried out. It can be opened again as a new decision.
waits-veto = the time for a veto to pass
finding-veto = { $met ->
    [yes] Nobody vetoed it in time
    [no] It was vetoed
   *[other] It can still be vetoed
 }
finding-veto-too-late = The time for a veto on { $ref } has passed, so it stands
    .next = If you have concerns, please speak to whoever opened it.

## The body above decides instead

above-has-it = It has gone to the body above, which decides instead.
above-to-send = The body above decides instead. The secretariat sends it there with /quorate report.
