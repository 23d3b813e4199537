## The frame

console-hide = Hide
console-continue = Continue
console-next-item = Next item
console-save-notes = Save notes
console-record-outcome = Record outcome
console-final = You can’t change this afterwards.
console-quorum = { $met ->
    [yes] Quorate, { $counted } present
   *[no] Not quorate, { $counted } present
 }
console-quorum-for-item = Quorate, { $present } present, { $count ->
    [one] 1 counts
   *[other] { $count } count
 } for this item
console-part-two = Part II (confidential)
console-following = Next: { $item }
console-left = Quorate does not check { $count } of your rules.
console-left-menu = Choose Left to people in the menu.
console-late-items = Late items to agree: { $count }
console-defer = Defer this item
console-go-to-item = Go to item
console-undefer = Undo deferral: { $item }
console-reopen = Reopen: { $item }
console-disputed = Disputed: { $items }
console-disputed-how = To put the motion again, choose Go to another item.
console-notes-saved = Notes saved.
notes-joined = Someone else edited the same notes. Both versions were kept, so check them for the minutes.
console-notes-unsaved = Your notes for the minutes were not saved. Copy them from here.
console-withdrawn = You can’t take part in this confidential item.
console-handed-over = You’ve handed over the chair for this item.
console-waiting = { $step ->
    [tie] Waiting for { $who }’s casting vote.
    [ruling] Waiting for { $who }’s ruling on an interest.
   *[confirmation] Waiting for { $who } to confirm the result.
 }

## Start

console-present = Who is present?
console-present-more = Who else is present?
console-deputy-for = { CAP($alternate) } for { $member }
console-away = Sent apologies or arranged cover
console-on-leave = Recorded as away
console-guest = Also attending
    .hint = One per line: a guest’s name and organisation, or “11 residents”.
    .long = Keep each line to { $limit } characters.
console-tick-someone = Tick everyone who is present.
console-member-and-deputy = Choose either { $name } or their { $alternate }.
console-deputy-twice = Choose 1 member for { $name } to cover.
console-started-partly = The meeting has started, but not everyone was recorded as present. Check Attendance.
console-deputy-and-member = Choose both the { $alternate } and the absent member.

## The chair, declarations and rulings

console-chair = Who will take the chair?
console-who-chaired = Who was in the chair?
console-chairs-equal = Needed if more than one of them is present.
finding-choose-chair = Choose the person in the chair from those ticked as present
console-officer-arrived = { $who } has arrived, but someone else is still in the chair.
console-chair-changed = More than one person was in the chair at this meeting.
console-chaired = Who was in the chair for this item?
    .hint = If they have since been marked as having left, add them in Attendance first.
console-list-changed = People came or went during this meeting.
console-list = Who was present for this item?
    .hint = If none is right, choose the closest and then change Attendance.
console-list-item = As for { $item }: { $count } present
console-list-start = As at the start: { $count } present
console-list-after = As after { $item }: { $count } present
console-list-now = As listed now: { $count } present
console-list-with = With { $names }
console-list-without = Only those present throughout
console-chair-ruled-out = The person in the chair is ruled out of this item.
console-interests = Any interests to declare?
console-interests-more = Any other interests to declare?
console-interests-none = None
console-interests-yes = Yes
console-declarer = Member
    .hint = They get a receipt.
console-nature = What is the interest?
    .hint = Leave this empty if they didn’t say. It goes in the minutes, which may be published.
console-happened = What happened?
    .hint = Leave this empty if the { CAP($chair) } has not ruled yet.
    .write-up = This is needed if the item had a decision.
console-openly = If the item is in Part II
    .yes = It was declared in open session
    .gloss = Part I then says who declared it and if they stayed, but not what it is.
console-happened-take-part = Took part
console-happened-speak = Stayed but did not vote
console-happened-withdraw = Left the room
console-happened-send-alternate = Left the room, and their { $alternate } voted instead
console-when-intro = Interest recorded. This item already has a decision.
console-when = When did they stand back?
console-when-before = Before the decision
    .hint = Each motion under this item is counted again without them.
    .reason = An interest was entered out of turn.
console-when-after = After the decision
    .hint = The count does not change.
console-interest-done = Interest recorded.
    .waiting = Interest recorded. { $who } has been asked to give the ruling.
    .late = Interest recorded. It does not change the decision already taken.
    .recounted = Interest recorded. The item has been counted again without { $who }.
    .to-confirm = Interest recorded. The new count without { $who } is to be confirmed. If you entered only numbers, change them too.
    .again = { $who } already had an interest in this item. Only what happened has been changed.
console-declare-request = { $who } has asked you to declare your interest.
console-ruling = Your ruling

## Minutes and ratification

console-read-minutes = Read minutes
console-minutes-corrected = { $count ->
    [0] No corrections have been made to the draft.
    [one] 1 correction has been made to the draft.
   *[other] { $count } corrections have been made to the draft.
 }
console-minutes-unsent = The draft has not been sent to the members, so it can’t be approved yet.
console-minutes-again = The meeting that approved these minutes had no quorum. Their text can no longer change.
console-minutes-approved = Approved as an accurate record
    .gloss = You can’t undo this
console-minutes-send = Send the draft to the members now
    .gloss = Later edits are listed as corrections
console-minutes-deferred = Deferred
    .gloss = Moves to the next meeting
console-ratify-consensus = Ratified without a count
    .gloss = Everyone present was in favour.
console-ratify-vote = Take a vote
console-ratify-refused = Not ratified
    .gloss = Everyone is told to stop.
console-ratify-too-few = Too few here can vote to ratify this, even if they all agree. You can defer it from the menu.
console-not-quorate = Not quorate for this item.
console-address-unconfirmed = { $who } does not count until an officer confirms their email address.
console-add-to-decide = To decide something, add it as an item. That records that the person in the chair allowed it.
console-moves-on = This item will move to the next meeting.

## Motions

console-next = Next step
console-next-put = Put a motion
    .again = It can replace or rescind an earlier decision
console-next-agreed = Record as agreed
    .gloss = Everyone was in favour, without a count
console-next-hands = Record a show of hands
console-next-note = Note the item and move on
    .gloss = Your notes replace “Noted” in the minutes
console-next-deferred = Defer the item
console-until = Bring back from
    .hint = Leave this empty for the next meeting.
console-cost = Cost: { $amount }
console-change-motion = Change motion
console-add-proposer = Add proposer
console-another-motion = Put another motion
console-how-agreed = Agreed by consensus
console-how-all-for = Agreed
    .gloss = Everyone present was in favour, without a count
console-counted = Recorded: { $figures }
console-not-same-matter = Not the same matter
console-recount = Enter count again
console-how-hands = Show of hands
console-how-vote = Vote in Slack
    .away = Vote online
console-how-consensus = Choosing a vote records that consensus was sought first.
console-how-not-allowed = Choose another way. Your rules don’t allow this one for this type of decision.
console-votes-so-far = Votes so far
console-record-votes = Record votes
console-waiting-hands = Waiting for the show of hands to be recorded.
console-no-vote = No vote recorded: { $names }
console-waiting-for = Waiting for { $names }
console-proxy-of = { $member }’s proxy
console-others = { $count } others
console-waiting-vote = { $who } closes the vote.
console-close-request = { $who } has recorded the show of hands. Close the vote to get the result.
console-vote-closed = The vote is closed
console-close-anyway = Close vote anyway
    .hint = Closing now records that everyone was asked to vote.
console-as-of = { $turnout } as of { $time }
console-moved-on = The vote has closed, or attendance has changed. Tap Refresh.
console-tied = Tied { $ayes }–{ $noes }. You have the casting vote.
console-casting = How do you vote?
console-tied-of = Tied { $ayes }–{ $noes }. { $who } has the casting vote.
console-casting-of = How was it used?
console-casting-confirmed = They will be asked to confirm a vote for or against.
console-tie-in-doubt = It can’t carry the motion, because someone who voted is ruled out or awaits a ruling. You can put the motion again.
console-back-to-tie = Back to the tie
console-falls = The motion falls
console-appoint = Make appointment
console-appointed-at = Meeting of { $day }, { $item }
    .no-item = Meeting of { $day }
console-confirm = Confirm
console-confirm-result = Confirm and move on
console-confirm-and-stay = Confirm and stay
console-put-again = Put motion again

## End

console-all-taken = All items taken
console-items-left = Some items have not been taken
console-counts = { $decisions ->
    [0] No decisions
    [one] 1 decision
   *[other] { $decisions } decisions
 }{ $actions ->
    [0] { "" }
    [one] , 1 action
   *[other] , { $actions } actions
 }
closing-elections = If a motion below elected a new officer, they won’t hold the office until the appointment is made:
closing-unput = A motion was typed but not put. It won’t be in the minutes unless you go back and put it:

## A write-up's agenda

write-up-footer = Add only what you need to record. Closing the meeting asks about the rest.
write-up-steps = Go item by item
write-up-earlier = Earlier items
write-up-later = Later items
write-up-decision = Decision
write-up-action = Action
write-up-defer = Defer
write-up-open = Open
write-up-interest = Record interest
write-up-happened = Record what happened
write-up-undefer = Undo deferral
write-up-approval = Record approval
    .change = Change date
title-minutes-date = Previous minutes
submit-minutes-date = Continue
write-up-minutes-date = Date of the meeting that the minutes record
write-up-sub-item = Add sub-item
write-up-no-interests = No other interests
    .none = None declared
write-up-recorded = Decision recorded.
write-up-after = After which item?
write-up-done = Done
write-up-back = Back to agenda
write-up-notes = Notes
write-up-unput = A motion was typed, but has no result yet.
write-up-earlier-entries = { $count } earlier, and:
write-up-state-done = Dealt with
write-up-deferred-until = Deferred until { $day }
write-up-lacks-authority = Deferred, because { $who } lacks authority
write-up-approval-waits = Approved, to be confirmed
write-up-approval-void = Not approved: not quorate
console-parts = Sub-items with nothing entered
    .finish = Finish these with their heading
    .leave = Take each one separately
    .following = After its sub-items: { $item }
closing-entered = These will be minuted as dealt with, unless you go back and defer them:
closing-parts = What happened to these sub-items?
    .finish = The same as their heading
    .leave = Not reached: move them to the next meeting
write-up-untouched = { $count ->
    [one] What happened to the item with nothing entered?
   *[other] What happened to the { $count } items with nothing entered?
 }
write-up-untouched-done = Dealt with
    .gloss = Minuted with no decision
write-up-untouched-some = Only the earlier ones were reached
    .gloss = Not reached from { $item }
write-up-untouched-later = Not reached
    .gloss = Business moves to the next meeting
write-up-untouched-list = Nothing entered:
hidden-item-request = Write up confidential business
    .how = { $who } can’t close the meeting, because an item that is hidden from them has no outcome. Record what happened, with any spending, or defer it. The meeting can then be closed.
    .closed = The meeting is closed
write-up-formal = These will be minuted as not reached, unless you go back and record them:
write-up-no-declarations = The minutes will say that no declarations were recorded, unless you go back and record them.
write-up-order = In which order did the meeting take the items?
write-up-order-agenda = As on the agenda
write-up-order-entered = As they were entered here
write-up-changed = The meeting was not closed, because its items have changed. Check them and answer again.
