### Urgent decisions. A `delegated-` message replaces its namesake if the terms let the secretary take them.

no-power-to-decide = No decision: no power to decide
delegated-title-urgent = Urgent decision
delegated-how-alone = Urgent decision
delegated-channel-urgent = as an urgent decision
delegated-case-decided-by = Urgent decision by: { $seat }
delegated-urgent-proposed = ⏳ Urgent decision proposed
delegated-urgent-fallen = ❌ Urgent decision not made
delegated-outcome-is-chairs-action = Urgent decision made
delegated-outcome-is-chairs-action-not-final = Urgent decision made, not yet final
delegated-signature-chairs-action = Urgent decision by { $who }
delegated-ratification-chairs-action = Urgent decision on { $date }
delegated-minute-chairs-action = On { $day }, { $who } made this urgent decision:
delegated-minute-item-chairs-action = Urgent decision: { $title }
delegated-finding-urgent-authority = { $why ->
    [not-the-office] In that role, { $by } has no power to make an urgent decision
    [vacant] The role that can make an urgent decision was vacant
    [recused] { $by } could not make an urgent decision, because of a ruling on an interest
    [not-in-person] Only { $by } can make an urgent decision, not { A($alternate) }
   *[other] { $by } can make a decision that is urgent
 }
delegated-item-noting = Urgent decision, for noting: { $title } ({ $ref })
delegated-money-urgent = Urgent decision: { $decision }.
delegated-rule-urgent = Urgent decision
delegated-rule-in-channel = { $channel ->
    [meeting] At a meeting
    [urgent] For an urgent decision
   *[remote] Between meetings
 }: { $rule }
delegated-unsigned-yet = Your urgent decision is not signed yet.
delegated-same-matter-ask-held = Are these the same matter? { $who } wants to make an urgent decision, but has an interest in the earlier one. The decision waits for your answer.
delegated-same-matter-taken = The urgent decision has been made, and members have been told.
delegated-same-matter-refused = The urgent decision was not made.
delegated-same-matter-held = The urgent decision now waits for an answer about another matter.
delegated-same-matter-failed = The urgent decision was not made, because it’s no longer in order. It must be entered again.
delegated-finding-alone-no-ballots = This is an urgent decision, so there is no vote
delegated-finding-recused-on-matter = You can’t make an urgent decision on this, because of the ruling on your interest in { $ref }
    .next = Members can decide it by a vote or at a meeting.
delegated-finding-recused-on-agenda-item = You can’t make an urgent decision on this, because you were ruled out when it was on an agenda
    .next = Members can decide it by a vote or at a meeting.
delegated-finding-may-not-open = Only { $who } can { $channel ->
    [remote] start a vote between meetings
    [urgent] make an urgent decision
   *[other] put a motion
 }
delegated-finding-plan-not-alone = Items in the agreed plan are ratified at a meeting, not decided urgently by one person
    .next = Put it to the members instead.
delegated-finding-signed-by-decider = You can’t sign for your own urgent decision
    .next = Another signatory must sign.
delegated-finding-decided-remotely = Decided { $channel ->
    [urgent] urgently by one person
   *[other] between meetings
 }, as the rules allow
lint-urgent-by-members = “{ $role }” is listed for urgent decisions, but only someone with an office, or the secretary, can make one.
    .why = Such a member’s urgent decision would never take effect.
    .mend = List only offices or secretariat in opened_by.

## Urgent votes

open-hours = When does voting close?
    .in = { $count ->
        [one] In 1 hour
       *[other] In { $count } hours
    }
    .chosen = Choose a time
unsigned-vote = Your urgent vote was carried, but is not signed yet.
