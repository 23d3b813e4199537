### Correct minutes: its screens, messages and errors.

## The overview

title-correct-minutes = Correct minutes
button-correct-minutes = Correct minutes
button-correct = Correct
button-reopen = Reopen
button-correct-accept = Accept
button-correct-discard = Discard
button-correct-chair = Who was in the chair
button-correct-confirm = Confirm corrections
button-correct-agree = I agree
button-correct-oppose = I do not agree
button-correct-withdraw = Withdraw
button-correct-review = Review corrections
button-correct-back = Back
correct-what-notes = Notes, times and venue
correct-what-attendance = Attendance
correct-what-chair = Who was in the chair
correct-what-interest = An interest or a ruling
correct-what-result = How something was decided
correct-what-wording = A motion’s wording or cost
correct-what-support = A proposer or seconder
correct-what-recorded = Whether it was a recorded vote
correct-what-item = Whether an item was deferred
correct-what-order = The order of items
correct-what-reopen = The meeting was closed too early
correct-add = Add another change
correct-drafts = Your changes, not saved yet
correct-waiting = Corrections to be confirmed
correct-objections = Objections
correct-objections-left = The next meeting settles a disputed result if you do not accept the objection.
correct-unchaired = No one would be in the chair for these items.
correct-reason = Reason
    .hint = Say what changed, and why. If the draft has been sent, the minutes list these words.
correct-reason-is = Reason: { $reason }
correct-stale = Nothing was saved, because the results have changed. Check them again.
correct-saved = Minutes corrected.
correct-saved-waiting = Corrections saved. They take effect once they are confirmed.
correct-answered = Your answer is recorded.
correct-dropped = That correction will not be made.
correct-drop-title = Drop this correction?
correct-drop-sure = The earlier record is kept on this point. Any other corrections are counted again without it.
correct-your-vote = This sets aside your own vote or your objection. If you do not agree, the next meeting decides.

## The forms

correct-preview = Preview
correct-title-attendance = Attendance
correct-title-chair = In the chair
correct-title-interest = Interest
correct-title-result = How it was decided
correct-title-wording = Wording and cost
correct-title-support = Proposer and seconder
correct-title-recorded = Recorded vote
correct-recorded = Was it a recorded vote?
correct-recorded-yes = Yes
    .gloss = Anyone who can read this item, even the public, sees the names.
correct-recorded-no = No
    .gloss = Only the committee sees the names.
correct-proposer = Proposed by
correct-seconders = Seconded by
correct-no-support = No proposer or seconder is named.
correct-title-item = Item’s outcome
correct-title-order = Order of items
correct-title-votes = Missing votes
correct-title-reopen = Reopen meeting
correct-who = Whose attendance is wrong?
correct-new-guest = A guest who is not listed
correct-guest = Guest’s name
correct-state = What is true?
correct-own-line = An absence here also means that they didn’t deputise. To change only their deputising, choose their other entry above.
correct-deputy-line = This entry is only about deputising. If they weren’t at the meeting, choose their other entry above.
correct-state-present = Present
correct-state-apologies = Never there, and sent apologies
correct-state-expected = Never there
correct-missed = Items missed
    .hint = For someone who came late, stepped out or left early.
correct-not-covered = Items on which they didn’t deputise
    .hint = Include items that they only sat in on. On all others, they replace the member. If you add an item, check the member’s entry too.
correct-chair = Who was in the chair?
correct-chair-items = Only for these items
    .hint = Leave this empty for the whole meeting.
correct-no-interest = No interest was declared
correct-nature = What is the interest?
    .hint = A new interest needs this and a type. Leave both empty to change only what happened.
correct-which = Which decision?
correct-how = What happened?
correct-how-agreed = Agreed without a vote
correct-how-counted = A vote, with names
correct-how-numbers = A vote, with numbers only
correct-how-not-put = The motion was never put
correct-answer-agreed = Ratified without a count
correct-answer-counted = A vote was taken
correct-answer-refused = Not ratified
correct-answer-not-put = Not reached
correct-answer-deferred = Deferred
correct-which-answer = { $title } (answer { $number })
correct-side-for = For
correct-side-against = Against
correct-side-abstain = Abstained
correct-side-none = Did not vote
correct-others-for = The rest of the { $count } listed count as in favour.
correct-own-votes = Votes that members cast themselves are not listed, and can’t be changed.
correct-title = Title
correct-text = Wording
correct-cost = Cost
    .hint = Include any { $currency_code ->
        [GBP] VAT
       *[other] tax
    } you can’t reclaim. If spending was agreed with no sum, type “not stated”.
correct-class = Type of decision
correct-budget = Budget
correct-no-budget = None of these
correct-money = If the motion names another amount
correct-no-money = This is not spending
correct-item-done = Dealt with at this meeting
correct-item-deferred = Deferred
correct-after-item = It was taken straight after
correct-first = The opening business
correct-votes-intro = With your change, these people could vote. How did they?
correct-reopen-reason = Reason
correct-reopen-intro = Add what is missing, then close it again.
correct-reopen-sent = The sent draft is withdrawn.

## What a correction says

correct-confidential = Confidential item { $ref }
correct-hidden = A change to a confidential item.
correct-deputy-for = { $who } ({ $alternate } for { $member })
correct-proxy-for = { $who }, by proxy for { $member }
correct-was-present = { $count ->
    [0] { $who } was present throughout.
   *[other] { $who } was present, except for { $items }.
}
correct-was-present-then-left = { $count ->
    [0] { $who } was present, and then left.
   *[other] { $who } missed { $items }, and left early.
}
correct-deputised = { $count ->
    [0] { $who } deputised on every item.
   *[other] { $who } deputised, except on { $items }.
} { $member } is recorded as not taking part while replaced.
correct-deputy-put-back = This also puts { $who } back as deputising for { $member }. If that is wrong, correct that entry too.
    .ruled = This also records { $who } as deputising for { $member }. If that is wrong, correct that entry too.
correct-member-put-back = This also puts { $who } back as present. If that is wrong, correct that entry too.
correct-cover-ended = That cover has ended.
correct-was-apologies = { $who } sent apologies, and was never there.
correct-was-expected = { $who } was never there.
correct-chaired = { $count ->
    [0] { $who } was in the chair.
   *[other] { $who } was in the chair for { $items }.
}
correct-departed = { $who } had left before the meeting.
correct-not-departed = { $who } had not left before the meeting.
correct-declared-take-part = { $who } declared an interest, and took part.
correct-declared-speak = { $who } declared an interest, and stayed but did not vote.
correct-declared-withdraw = { $who } declared an interest, and left the room.
correct-declared-send-alternate = { $who } declared an interest and left the room, and their { $alternate } could vote instead.
correct-declared-none = { $who } declared no interest.
correct-was-agreed = This was agreed without a vote.
correct-was-recorded = This was a recorded vote. Anyone who can read the item will see how each member voted.
correct-was-not-recorded = This was not a recorded vote. Only the committee will see how each member voted.
correct-was-refused = This was not ratified.
correct-was-not-put = This was not put to the meeting.
correct-more-votes = Their votes on { $count } more are also given.
correct-wording-is = Wording: { $text }
correct-wording-was = It was: { $text }
correct-cost-is = Cost: { $cost }
correct-item-was-done = This was dealt with at the meeting.
correct-item-was-deferred = This was deferred.
correct-item-no-authority = No one is recorded as lacking authority.
correct-item-authority-hint = Either answer removes any record that a member lacked authority for the item.
correct-taken = { $count ->
    [0] This was taken first.
   *[other] This was taken after { $items }.
}

## What it would do

correct-no-result-changes = No result changes.
correct-approval-void = The meeting was not quorate when it approved the minutes of { $day }. Unless another meeting has approved them, they go to the next.
correct-approval-stands = The meeting was quorate when it approved the minutes of { $day }, so that approval stands.
correct-recounted = { $count ->
    [one] The figures change for 1 decision, with the same result.
   *[other] The figures change for { $count } decisions, with the same results.
}
correct-others-recounted = { $count ->
    [one] The figures change for 1 other decision, with the same result.
   *[other] The figures change for { $count } other decisions, with the same results.
}
correct-later = { $count ->
    [one] A later decision followed from this: { $refs }. Any spending on it stops until a meeting confirms it.
   *[other] Later decisions followed from this: { $refs }. Any spending on them stops until a meeting confirms them.
}
correct-count-too = Add another change to correct this count too.
correct-secret = The vote was secret, so the new totals appear only once this takes effect. They will show how anyone whose vote is removed voted.
correct-same-result = Reworded. The result is unchanged: { $result }
correct-before = On record: { $result }
correct-after = If corrected: { $result }
correct-standing-none = No decision
correct-standing-disputed = Disputed
correct-needs = { $who } must confirm this. Until then, nothing may be spent on a result that it changes.
correct-needs-any = { $who } or another member who was present must confirm this. Until then, nothing may be spent on a result that it changes.
correct-needs-ruler = { $who } must confirm this. Until then, the earlier record still applies.
    .you = You’re asked because you rule on this interest. The interest and any ruling apply until you confirm.
correct-needs-each = { $count ->
    [2] Both confirmations are needed.
   *[other] All these confirmations are needed.
}
    .you = Your answer is needed, but is not enough on its own.
correct-needs-meeting = No one can confirm this, so it waits for the next meeting.
correct-needs-member = This sets aside a vote or an objection by { $who }, who must agree. Otherwise the next meeting decides.

## Objections

correct-objects-absent = { $who } is said to have been absent.
correct-objects-present = { $who } says that they were present.
correct-objects-disagreed = { $who } says that they did not agree.
correct-objects-for = { $who } says that they voted for.
correct-objects-against = { $who } says that they voted against.
correct-objects-abstain = { $who } says that they abstained.
correct-objects-none = { $who } says that they did not vote.
correct-objects-unsaid = { $who } says that their vote is recorded incorrectly.
correct-objects-words = They wrote: “{ $words }”
object-claim = What is true?
object-claim-for = I voted for
object-claim-against = I voted against
object-claim-abstain = I abstained
object-claim-none = I was present but did not vote
recorded-overruled = A later meeting considered your objection, and kept the record.

## Messages

correct-request = Confirm corrections to the minutes
correct-request-given = You have confirmed these corrections
correct-request-made = These corrections have been made
correct-receipt-over = The minutes were corrected, and no longer count you in any vote
correct-request-over = These corrections no longer need your answer
correct-request-intro = { $who } corrected the record of the meeting on { $date }.
correct-answer-confirmed-by = { $who } confirmed your corrections.
correct-answer-refused-by = { $who } says that your correction is incorrect, so the earlier record stands.
correct-answer-opposed-by = { $who } does not agree to your correction. The next meeting decides, unless you withdraw it.
correct-about-you = { $who } corrected what the minutes say about you.
correct-reopened = Meeting reopened
correct-reopened-by = { $who } reopened this meeting, because it was closed too early.
corrected-held = Result to be confirmed
corrected-held-why = A correction to the minutes is waiting, and would change this decision.
corrected-relied = An earlier result has changed
corrected-relied-why = This decision followed from one whose result has been corrected. Any spending needs a meeting’s confirmation.
corrected-relied-followed = This decision followed from one whose result has been corrected.
corrected-released = The correction has been settled
corrected-released-why = A later message gives the result.
corrected-cost-was = The cost was recorded as { $cost } before.
corrected-refused = Decision not confirmed
corrected-refused-why = A meeting did not confirm this decision, after an earlier result was corrected.
corrected-ratified = The meeting ratified it.
corrected-unchanged = The record is unchanged
corrected-stands = The result stands
corrected-corrected = Decision corrected
step-confirm-correction = A correction to the minutes is to be confirmed or refused
step-confirm-relied = A meeting is to confirm this, because an earlier result was corrected

## The next meeting

title-settle-doubt = Settle the record
console-doubts = { $count ->
    [one] Settle 1 question about these minutes before approving them.
   *[other] Settle { $count } questions about these minutes before approving them.
}
console-doubts-other-officer = { $count ->
    [one] Ask another officer to settle 1 question about these minutes, as you recorded attendance.
   *[other] Ask another officer to settle { $count } questions about these minutes, as you recorded attendance.
}
settle-answer = What did the meeting decide?
settle-accept = Correct the record
settle-keep = Keep the record as it is
settle-relied-accept = Confirm this decision
settle-relied-keep = Do not confirm it
settle-recounts = Correcting the record counts every decision at that meeting again.
settle-unconfirmed = No one has confirmed that this is what the meeting decided.
settle-partners = Partners must be unanimous, so this meeting can’t set aside another partner’s vote or objection.
settle-votes = How many voted for that?
    .hint = It needs { $needed } of the { $voters } voters present who have no part in it.
settle-doubt-note = Note for the minutes
    .hint = It is added to this item, where anyone who reads the minutes can see it.
settle-doubt-done = The meeting’s answer is recorded.
settle-nothing = There is nothing for this meeting to settle.

## Refusals and errors

finding-correction-unchanged = The record already says this
    .next = Change an answer, or go back.
finding-correction-not-listed = That can’t be chosen for this meeting
    .next = Choose another answer.
finding-correction-missed = Someone who stood in for a member must have done so on at least one item
    .next = Remove an item, or choose Never there.
finding-correction-earlier-interest = This interest was declared on an earlier occasion
    .next = You can correct only the ruling that was given here.
finding-correction-nature = A new interest needs a description
    .next = Say what it is.
finding-correction-kind = A new interest needs a type
    .next = Choose one.
finding-correction-numbers = The count needs whole numbers, and at least one vote
    .next = Enter each number in digits.
finding-correction-own-votes = Members cast their own votes on this wording and cost
    .next = Only a new decision can change them.
finding-corrections-too-many = Too many changes are drafted or waiting
    .next = Save these and have them confirmed, then add the rest.
finding-corrections-changed = The corrections have changed since you saw them
    .next = Answer the newest request instead.
finding-approval-in-doubt = A correction says that the meeting which approved these minutes was not quorate
    .next = Have it confirmed, settled or withdrawn first.
finding-corrections-waiting = Corrections to these minutes are waiting to be confirmed
    .next = Have them confirmed, settled or withdrawn first.
finding-record-unsettled = This meeting has questions to settle about these minutes
    .next = An officer must first choose Settle the record.
finding-settling-own-interest = You have an interest in this business, so someone else must record this answer
    .next = Ask another officer to record it, or the person who rules to confirm the correction.
finding-settling-second-person = You recorded this meeting’s attendance, so someone else must record these answers
    .next = Ask another officer to open Run meeting and choose Settle the record, or defer these minutes.
finding-correction-not-made = Nothing in the minutes has changed since this request
    .next = Change a note here, or use Correct minutes first.
finding-reopening-overtaken = Another meeting has been started, on { $held_at }
    .next = Add what is missing to the notes, or put it to a later meeting.
finding-settling-votes = This needs { $needed } of the { $voters } other voters present
    .next = Enter a number in that range, or leave the question unsettled.
finding-objection-overruled = A later meeting has already settled this
    .next = Ask for a new vote if you still disagree.
finding-objection-same = That is how your vote is recorded
    .next = Choose what is true, or cancel.
finding-tie-revealed = The corrected count is a tie, and no casting vote was given on it
finding-tie-revealed-presided = The vote was tied. The casting vote came from someone who was not entitled to give it, so it does not count
