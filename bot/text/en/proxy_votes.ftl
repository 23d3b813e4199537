# Proxy votes on the items of a meeting.

title-proxy-votes = Lodge proxy vote
submit-proxy-votes = Lodge
button-proxy-votes-change = Change proxy votes
proxy-votes-intro = Give your vote on any item. It counts on each motion under that item, and your proxy won’t see it beforehand.
proxy-votes-typed = Choose { $choice } on each item that you mean. Your proxy won’t see it beforehand.
proxy-votes-free = My proxy decides
proxy-votes-as-above = As above
proxy-votes-none = No vote
proxy-votes-unchanged = As the member left it
proxy-votes-taken-back = They withdrew their vote
proxy-votes-no-agenda = Your proxy decides how to vote. Once the agenda has items, you can give your vote on each here.
proxy-votes-too-late = The meeting has started, so your proxy decides. To vote on an item, ask the secretary to lodge it.
proxy-votes-later = Votes on the remaining items
    .twice = Choose only one vote for each item.
proxy-votes-too-many = Only the next { $count } items are shown.
proxy-votes-decided = This item is already decided. If you change the vote, it is counted again.
proxy-votes-no-items = The agenda has no item left to vote on. Add the item first.
proxy-votes-no-one = Every member is recorded as present.
proxy-votes-holder = Who holds the proxy?
    .hint = Choose the member they named. Ask them if they named no one.
proxy-votes-held-by = { $who } holds their proxy.
proxy-votes-day = When did it arrive?
proxy-votes-rest = Other business
    .free = They said that their proxy can decide
proxy-votes-recorded-done = Proxy vote lodged. The member has a receipt, and can object.
proxy-votes-lodged = Your proxy votes are lodged.
proxy-votes-all-free = You have given no vote on any item.
proxy-votes-recorded = Check the proxy that { $who } lodged for you.
proxy-votes-received = Received { $how } on { $day }.
proxy-votes-rest-free = { $who } holds your proxy, and decides on anything else.
proxy-votes-rest-none = { $who } holds your proxy. It has no vote on anything else.
    .unheld = No one holds your proxy, so it has no vote on anything else. A deputy who attends can vote on the rest.
proxy-votes-rest-set = { $who } holds your proxy. Your general instruction applies to anything else.
    .unheld = No one holds your proxy. Your general instruction applies to anything else.
proxy-votes-listed = Your lodged votes for { $day } count, whichever cover you choose:
proxy-votes-stay = The votes that you lodged still count.
proxy-votes-unless-present = The votes that you lodged count unless you’re in the room.
proxy-votes-withdrawn = The votes that you lodged are withdrawn.
button-votes-withdraw = Withdraw votes
votes-withdraw-sure = Withdraw your votes?
    .text = The votes that you lodged for this meeting will not be cast. Anyone who covers for you can then decide.
finding-proxy-withdrawal-late = It is too late to withdraw your votes, because the meeting has started
    .next = If a vote is wrong, tell the secretary.
finding-member-has-instructed = { $seat } has already given a vote on this, so their { $alternate } has none
you-only-respond = { $seat } has already given a vote, so you have none. Your response counts towards the quorum. It is a vote only if theirs is withdrawn or set aside.
you-responded-as-deputy = You responded: { $choice }.
deputy-after-instruction = { $who } is covering for you, but the vote that you gave counts instead.
proxy-votes-replaced = A later message has your proxy votes.
proxy-votes-ended = Your proxy has ended, so it will not vote again.
proxy-votes-disowned = You said that the proxy votes lodged for you were incorrect.
proxy-votes-disown-sure = These votes will not be cast. Any result that already depends on them will be disputed.
proxy-votes-objected = { $who } says that the proxy votes you lodged are incorrect.
    .effect = They will not be cast. Any result that already depends on them is disputed.
proxy-votes-label = Proxy votes
proxy-votes-apply = { $count ->
    [one] { CAP($who) } has a proxy vote on this item. It counts on this motion unless you tick this.
   *[other] { CAP($who) } have proxy votes on this item. They count on this motion unless you tick this.
}
proxy-votes-different = This motion asks a different question from the item
    .gloss = Those proxy votes are not cast, and the members are told
cover-presumed-proxy = You don’t need to accept. Any votes that { $first } has given are cast automatically. You’ll be asked if anything is left to you.
ratify-proxy-secret = A vote is needed, because voting is secret and a member is voting by proxy.
record-by-proxy = A member who is not at the meeting votes by proxy.
record-only-present = Only members who are at the meeting can vote.
record-nobody-present = Everyone at the meeting has voted.
counted-by-proxy = { $answer ->
    [heading] Your proxy vote on this item’s heading was counted on this.
    [parts] Your proxy votes on the sub-items that this covers were counted as one vote. It was Against if any of them was.
   *[other] Your proxy vote was counted on this.
}
counted-set-aside = Your proxy vote was not cast, because this was recorded as a different question from the agenda item.
counted-said-proxy = You objected to how your proxy vote was used. The committee has been told.
count-denied-proxy = { $who } objects to how their proxy vote was used.
correct-objects-proxy = { $who } objects to how their proxy vote was used.
proxy-objection-counted = That is not the vote I gave on this question
proxy-objection-set-aside = My proxy vote should have counted
entry-proxy-set-aside = Your proxy vote ({ $choice }) was not cast, because this was recorded as a different question from the agenda item. That changed the result. Confirm only if you accept that.
entry-proxy-lodged = The result depends on the proxy vote that was lodged for you: { $choice }. Confirm only if you gave that vote.
entry-proxy-assumed = The result depends on your proxy vote: { $choice }. It covers an item that you gave no vote on, or that was added or renamed afterwards. Confirm only if your vote applies.
entry-proxy-withdrawn = The result depends on a record that you withdrew your proxy vote. Confirm only if you did.
entry-proxy-free = The result depends on a proxy that was lodged for you. Confirm only if you gave it.
minute-proxy-set-aside = The proxy vote of { $member } was not cast, because the motion asked a different question from the agenda item.
finding-proxy-needs-vote = There can be no consensus, because voting is secret and a member is voting by proxy
    .next = Take a vote instead.
finding-proxy-item-taken = It is too late to change the vote on this item
    .next = Put it back as it was.
finding-proxy-member-present = Choose a member who is absent. This member is recorded as present
finding-proxy-received-late = Choose the day it arrived. That can’t be in the future, or after the meeting
finding-proxy-no-votes = Choose how they voted on at least one item
finding-proxy-vote-stays = The meeting has started, so only the member can take this proxy vote back
    .next = If a motion asks a different question, say so when you put it.
finding-proxy-in-minutes = The minutes of this meeting have been approved
    .next = Ask for a new decision.
finding-absent-needs-proxy = That member is not recorded as present at the meeting
    .next = Choose Lodge proxy vote instead, or correct the attendance.
finding-absent-without-vote = That member is not recorded as present, and your rules have no proxy votes
    .next = If they are at the meeting, correct the attendance.
proxy-votes-removing = If this was lodged by mistake, clear every vote to remove it.
proxy-votes-removed-done = Proxy removed. The member and their proxy have been told.
proxy-votes-blank = Nothing received
minute-proxy-lodged = The proxy vote of { $member } was received { $how } on { $day }, and lodged by { $who }.
proxy-votes-reason = A proxy vote was lodged after its item had been decided.
proxy-votes-recounted-done = Proxy vote saved and counted. No result changes. The member has been told.
proxy-votes-waiting-done = Proxy vote saved. The new count waits to be confirmed, and the member has been asked.
correct-what-proxy = A proxy vote that was left out or wrong
correct-proxy = { $count ->
    [0] The proxy vote of { $who } is counted as it is now lodged.
    [one] The proxy vote of { $who } on { $items } is counted as it is now lodged.
   *[other] The proxy votes of { $who } on { $items } are counted as they are now lodged.
}
correct-needs-giver = A result depends on the proxy vote of { $who }, who must agree. Otherwise the next meeting decides.
    .results = Depends on a proxy vote: { $titles }
correct-wait-together = These changes take effect together, so they all wait.
correct-your-proxy = This depends on how your proxy vote was recorded. Check your receipt, and agree only if that is what you wanted. Otherwise the next meeting decides.
proxy-votes-no-quorum = Proxies don’t count towards the quorum.
proxy-votes-over = The meeting is over. If an item was deferred to another meeting, your vote does not go with it.
proxy-votes-heading = This vote also counts on each sub-item that has no vote of its own.
proxy-votes-as-heading = Same as its heading
proxy-votes-agenda-changed = Check your proxy votes. An item has been renamed or removed.
proxy-votes-item-removed = This item is no longer on the agenda. Your vote does not move to another item or meeting.
proxy-votes-item-renamed = New title: { $title }
proxy-votes-still-counts = { $choice ->
    [for] If a result depends on this vote, you’ll be asked to confirm it.
   *[other] Your vote still counts.
}
proxy-votes-remove-warning = This item has a proxy vote, which will not move to another item. The member will be told.
proxy-votes-unused-lead = { $count ->
    [one] A proxy vote of yours was not used at the meeting on { $date }.
   *[other] { $count } of your proxy votes were not used at the meeting on { $date }.
}
proxy-votes-unused = { $count ->
    [one] This proxy vote was not used. If it should have counted, tell the secretary.
   *[other] These proxy votes were not used. If any should have counted, tell the secretary.
}
proxy-votes-used-since = { $count ->
    [one] The record has changed, and now includes this proxy vote.
   *[other] The record has changed, and now includes these proxy votes.
}
proxy-votes-more = And { $count } more
