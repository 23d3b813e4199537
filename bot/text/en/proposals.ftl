### Starting a decision.

## Opening

disclosed-done = Recorded. Everybody who sees the channel reads it now.
same-matter-held-done = This is not decided yet. { $who } must first confirm that it’s a different matter. You’ll get a message with the answer.
urgent-decided-done = Recorded. All members have been told, with your reason.
corrected-done = Corrected. { $ref } takes the place of { $was }. Its card is on its way to the channel.
decision-opened-done = Opened. It is on its way to the channel. Its text and who may vote can no longer be changed.
decision-withdrawn-done = Withdrawn. The channel has been told, with your reason.
petition-vote-done = The other members can see it now. The vote opens by itself once enough of them support it.

## Proposing

proposed-done = Sent to those who can open it. You get a message when they have answered.
proposal-declined-done = Recorded. Whoever proposed it has been told why.
proposal-over = Somebody has already answered this proposal, or you can no longer open it.

## Petitions

petition-stop-done = Recorded. The channel shows who asks for it, and the vote stops once they are enough.
petition-asked-done = The others can now see in the body’s channel that you ask for a meeting. You get a message if you have to do anything more.
petition-joined = Recorded: you support it too.
petition-over = This has been done already, or there is nothing left to do here.

## Clock fields

clock-which = That night the clocks go back, so this time comes twice. Which one do you mean?
clock-first = The first: { $time }, { $season }
clock-second = The second: { $time }, { $season }
clock-summer = summer time
clock-winter = winter time
bank-holiday = { $day } is a bank holiday.
length-hours = { $count ->
    [one] 1 hour
   *[other] { $count } hours
 }
length-minutes = { $count ->
    [one] 1 minute
   *[other] { $count } minutes
 }
call-lasts = How long?
    .hint = If you leave it empty, calendars show one hour.

## Funding

budget-below = minus { $amount }
budget-left = Left of “{ $budget }”: { $left }.
budget-choice = { $budget } ({ $left } left)
open-budget = Out of which budget?
open-budget-none = None of these
open-project = If it is a project: how will it be evaluated, and who looks after its money?
card-budget = Paid from “{ $budget }”, which had { $left } left.
card-budget-over = Paid from “{ $budget }”, which had { $left } left: this is { $over } more than there is.
card-project = For this project: { $project }
result-budget = Left of “{ $budget }” after this: { $left }.
money-declined = The signatory has declined to sign.
committed-known = Already committed: { $amount }.
committed-unknown = The amount already committed has not been recorded.

## Opening form

title-name-alternate = Name { A($alternate) }
title-proxy-for-a-time = Give a proxy
submit-name-alternate = Ask
submit-proxy-for-a-time = Ask
title-invite = Invite a guest
submit-invite = Invite
title-move-meeting = Move the meeting
submit-move-meeting = Move it
title-share-view = Share my views
submit-share-view = Send
title-copy-minutes = Send the minutes on
submit-copy-minutes = Yes, I have sent them
title-confidential = Confidential
submit-confidential = Save
open-confidential = If it is confidential: why?
    .hint = Only members then read it whole. Everybody reads this reason.
title-amend = Change the wording
submit-amend = Start again
amend-intro = The time starts again, and everybody votes on the new wording{ $cited }. Declared conflicts and rulings stay.
title-veto = Veto this decision
submit-veto = Veto it
submit-erase = Erase for good
title-guidance = Guidance
submit-guidance = Record
title-budget = A budget
submit-budget = Record
title-budget-change = More or less
submit-budget-change = Record
open-falls-under = Which line of the plan, or which instruction, covers this money?
    .hint = As it is written there, with its number.
title-concern = Your concern
title-against = Vote against
title-block = Block
title-position = Written position
title-views = Share your views
title-record = Record a vote
title-object = Not your vote
title-confirm-result = Confirm the vote
title-urgent = Decide urgently
title-again = Open it again
title-nobody-to-record = Record a vote
submit-concern = Send
submit-against = Vote against
submit-block = Block
submit-position = Send
submit-views = Share
submit-record = Record
submit-object = Object
submit-confirm-result = Confirm
submit-urgent = Decide now
title-money-plan = Not in the plan
submit-money-plan = Say so
title-money-back = It commits no money
submit-money-back = Say so
title-money = This commits money
submit-money = Say so
urgent-intro = You are deciding this alone, for the whole group{ $cited }. There is no vote. All members are told as soon as you send this form.
urgent-text-hint = The exact words of the decision. They cannot be changed later.
urgent-reason = Why can this not wait?
    .hint = Say why there is no time for a meeting, or for a vote between meetings. All members will read this.
title-propose = Propose a decision
submit-propose = Propose
title-proposal-decline = Decline the proposal
submit-proposal-decline = Decline
title-not-so = That is not so
submit-not-so = Send
title-report = To the body above
submit-report = Send
submit-parent = Save
title-mistake = Correct a mistake
submit-mistake = Save
submit-duty-done = Save
submit-earlier = Take it in
submit-conflict = Declare
submit-alternate = Ask
submit-proxy = Ask
submit-decline = Decline to sign
submit-ratify-ratified = Record as ratified
submit-ratify-refused = Record as not ratified
submit-withdraw = Withdraw
submit-opening = Open
title-conflict = Declare a conflict
title-alternate = Send { A($alternate) }
title-proxy = Give a proxy
title-decline = Decline to sign
title-ratify-ratified = Ratified
title-ratify-refused = Not ratified
title-withdraw = Withdraw the decision
title-opening = Open a decision
title-receipt = Done
title-refusal = Not recorded
title-not-found = Not found
title-nothing-to-open = Open a decision
open-body = Which body decides?
open-text = What is to be decided?
    .hint = The exact words that people vote on. They cannot be changed once it is open.
open-class = What kind of decision is it?
    .hint = If it could cost money, choose a financial kind.
open-class-clause = The terms say: “{ $said }” (clause { $clause })
open-amount = Amount in pounds
    .hint = For example: 12,500 or £1,234.50. Leave it empty if no money is committed.
    .needed = For example: 12,500 or £1,234.50.
open-plan_line = Which line of the agreed plan is this?
    .hint = As it stands in the plan, with its number.
open-reason = Why can this not wait for a meeting?
    .hint = The members will see this.
open-date = Last day for votes
open-time = Time on that day
    .hint = Voting closes then, by local time.
open-earliest = The earliest you can choose now: { $moment }{ $cited }.
title-interest = Declare an interest
title-interest-change = Change a declaration
title-interest-end = An interest has ended
title-confirm = Confirm for the year
submit-interest = Declare
submit-interest-change = Record the change
submit-interest-end = Record
submit-confirm = Record my answers
title-change-ruling = Change ruling
submit-change-ruling = Change ruling
title-item-conflict = Declare on an item
submit-item-conflict = Declare
title-item-none = Declare on an item
title-copy-by-mail = Send the minutes on
submit-copy-by-mail = Confirm
submit-letterhead = Save
title-answer-correction = Answer a correction
submit-answer-correction = Send
title-committed = Already committed
submit-committed = Record amount
title-notes = Notes for the minutes
submit-notes = Save
title-call = Call a meeting
title-stand-down = Call the meeting off
title-item = Add an agenda item
title-attendance = Who is here
title-acting = Acting for a member
title-preside = Who presides
title-put = Put a decision
title-settle = Finish this item
title-close-vote = Close the vote
title-action = Note an action
title-closing = Close the meeting
title-correct = Ask for a correction
submit-call = Call the meeting
submit-stand-down = Call it off
submit-item = Add it
submit-attendance = Save
submit-acting = Save
submit-preside = Save
submit-put = Put it to the meeting
submit-settle = Save
submit-close-vote = Asked: close the vote
submit-action = Save
submit-closing = Close the meeting
submit-correct = Send
item-papers-field = Papers
    .hint = Links, one a line.
title-paper = Add a paper
submit-paper = Add
title-file = Get a file
submit-file = Send it to me
submit-appoint = Record
submit-contact = Record
title-matter = Risk, or attention
submit-matter = Add
title-matter-close = Close this matter
submit-matter-close = Close it
title-group = Sub-group
submit-group = Save
title-abstain = Ask to abstain
submit-abstain = Ask them
title-petition-ask = Ask for a meeting
submit-petition-ask = Ask

## Same matter

same-matter-earlier = Earlier business:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda of { $date })
same-matter-question = Is this the same matter?
same-matter-yes = Yes, it’s the same matter
    .gloss = Its declared interests and rulings apply.
same-matter-no = No, it’s a different matter
    .gloss = Your answer is recorded and shown to the person who rules.
same-matter-reviewed-same = { $who } says it’s the same matter.
same-matter-reviewed-different = { $who } confirmed that it’s a different matter.
same-matter-denied = { $who } says this is a different matter from one in which they have a conflict: { $earlier }.
same-matter-conflict = { $who } has a conflict in a similar matter: { $earlier }.

## Petitions

duty-people-more = { $count } more
petition-meeting = { $who } asks for a meeting about “{ $title }”{ $cited }.
petition-so-far = { $needed ->
    [0] Members who ask for it: { $people }.
   *[other] { $count } of the { $needed } members needed ask for it: { $people }.
 }
petition-stop = { $who } asks to stop the vote on “{ $title }”{ $cited }.
petition-stopped = The vote has stopped, and no vote on it counts.
petition-to-meeting = It goes to the meeting on { $moment } instead.
petition-no-meeting = It goes to a meeting instead, and none is called yet. Please put it on the next agenda.
petition-vote = { $who } proposes a decision: “{ $title }”{ $cited }.
petition-vote-so-far = { $needed ->
    [0] The vote opens once enough members support it. So far: { $people }.
   *[other] The vote opens once { $needed } members support it. So far: { $people }.
 }
petition-vote-opened = Enough members support it: { $people }. The vote is open: { $ref }.
petition-vote-not-opened = Enough members support it: { $people }. It could not be opened as it was written, because something has changed since. Please open it again, { $who }.
petition-enough = Enough members ask for it: { $people }.
petition-meeting-until = If nobody has called it by the end of { $day }, those who asked can call it themselves.
petition-meeting-by = It must be called by the end of { $day }.
petition-meeting-called = It has been called, for { $moment }.
petition-please-call = Please call it.
button-petition-join = I ask for it too
button-petition-second = I second it
button-petition-call = Call this meeting
petition-ask-intro = { $needed ->
    [0] If enough members ask for a meeting, one must be called{ $cited }.
   *[other] If { $needed } members ask for a meeting, you among them, one must be called{ $cited }.
 } The others can join you with one tap.
petition-ask-days = { $days ->
    [0] You can then call it yourselves at once.
    [one] If that is not done within a day, you can call it yourselves.
   *[other] If that is not done within { $days } days, you can call it yourselves.
 }
petition-ask-title = What should the meeting be about?

## Proposals

propose-intro = { $why } You can propose one here. It goes at once to those who can open it, and you are told what they decide.
proposal-made = { $who } proposes a decision for { $body }, outside a meeting: “{ $title }”.{ $amount } Will you open it?
proposal-amount = { " " }Amount: { $amount }.
proposal-taken-up = { $by } has opened it as { $ref }.
proposal-declined = { $by } has declined it: { $reason }
button-proposal-take = Open it as a decision
button-proposal-decline = Decline it
proposal-reason = Why do you not open it?
    .hint = Whoever proposed it reads this.
open-title = Title
    .hint = A few words by which people will know it. Do not name a person in it.

## Urgent

urgent-proposed = { $who } wants to decide urgently: { $decision }
urgent-fallen = Not decided: { $decision }. { $who } wanted to decide it urgently
urgent-why = Why it could not wait: { $reason }
urgent-no-vote = An urgent decision needs no vote{ $cited }.
urgent-while = The members are still voting on the same matter: { $ref }.
urgent-before = The same matter was decided before, as { $ref }: { $result }.
