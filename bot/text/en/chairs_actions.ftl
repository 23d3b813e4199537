### Checking, correcting and withdrawing a chair's action.

title-action-check = Check decision
action-check = Decide this without a vote?
action-check-told = All members are told now.
action-check-held = Someone else must agree before members are told.
action-check-signs = { $who } must sign.
action-check-withdraws = This withdraws and replaces { $ref }.
action-mistake = What was wrong?
    .hint = All members will see this.
action-corrects = This replaces { $ref }, which was withdrawn.
button-correct-action = Correct and resend
button-withdraw-action = Withdraw decision
action-withdraw-intro = Members and any signatory are told. You can’t undo this.
action-withdrawn-done = Decision withdrawn. Members have been told, with your reason.
action-withdrawn-stop = Stop: decision withdrawn
action-withdrawn-on = Withdrawn on { $date }.
action-withdrawn-unsigned = Withdrawn unsigned on { $date }.
action-replaced-by = Replaced by { $ref }.
action-withdrawn-why = { $who } gave this reason:
same-matter-corrects = Yes, and it replaces { $ref }
    .gloss = The earlier decision is withdrawn.
    .money = The earlier decision, for { $amount }, is withdrawn.
item-noting-withdrawn = Withdrawn, for noting: { $title } ({ $ref })
money-withdrawn-action = Withdrawn: { $decision }.
minute-action-withdrawn = { CAP($who) } withdrew it on { $day }. Reason: { $reason }.
minute-action-replaced = It was replaced by { $ref }.
signatory-can-still-sign = The signatory can still sign.
ratification-declined = The signatory declined to sign. Ratifying does not replace the signature.

finding-not-a-chairs-action = Only a new vote can change { $ref }, because the committee decided it
    .next = Start a new vote.
finding-not-the-decider = Only the person who made this decision, or who now has that power, can withdraw or correct it
    .next = Ask them, or add it to the next agenda.
finding-action-received = A meeting has already considered this decision
    .next = To change it, start a new vote or add it to the next agenda.
finding-action-ended = { $ref } has already been withdrawn or has fallen
    .next = If it still needs a decision, make a new one.
