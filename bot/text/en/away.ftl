### Apologies, deputies and proxies.

## The "I’m away" form

away-committee = Committee
away-miss = What will you miss?
away-vote = Vote: { $title }
    .closes = Closes { $moment }
    .cast = Your vote has already been cast
away-meeting = Meeting on { $day }
    .gloss = Sends your apologies
    .sent = You’ve already sent apologies
away-period = A longer period
    .gloss = All votes and meetings between two dates
away-from = From
    .hint = Leave blank to start now.
away-to = To
    .hint = The last day you’re away.
    .standing = The last day you’re away. Leave blank if you don’t know yet.
away-cover = Who will cover for you?
away-cover-deputy = { CAP(A($alternate)) }
    .gloss = A colleague takes your place and decides how to vote
    .no-vote = A colleague takes your place but can’t vote
away-cover-proxy = A proxy
    .gloss = Another member casts your vote for you
away-cover-none = No one
    .until-named = If you name { A($alternate) } later, they will cover this
away-holder-away = They will be away too.
away-holder-full = They have already been asked to hold as many as your rules allow.
away-holder-no-vote = Only another member with a vote can.
away-holder-recused = They can’t take part in this vote.
away-holder-unavailable = { $who } can’t hold this proxy.
away-no-holder = No member can hold your proxy at the moment.
away-no-open-proxy = A proxy needs your instruction, so choose a single vote or meeting{ $cited }.
away-role = Role
away-deputy = { CAP($alternate) }
    .hint = Choose a colleague who isn’t a voting member.
alternate-authority = Can your { $alternate } vote for you?
    .hint = Your rules require you to give this authority.
alternate-authority-yes = Yes, with my authority
alternate-authority-no = No, attend and speak only
away-order = Order of preference
    .last = After those already named
    .at = Number { $place }
away-proxy = Proxy
    .no-quorum = A proxy does not count towards the quorum.
proxy-holder-named = { $name }, { $seat }
proxy-instruction = How should they vote?
    .hint = Your proxy will not see this.
    .free = Let them decide
away-chair = Who will chair?
    .hint = A member who chairs keeps their own vote.
away-views = Your views for the { CAP($chair) }
    .own = Your views
    .vote = These don’t count as a vote. All members can read them.
    .meeting = These don’t count as a vote. They go in the minutes.
away-item = Which item are your views on?
    .hint = Leave blank for the whole agenda.
away-submit-deputy = Ask { $alternate }
away-submit-proxy = Ask proxy
away-submit-apologies = Send apologies
away-submit-views = Send views
away-not-found = That vote or meeting was not found.
acting-nobody = You’re not on a committee yet. To join one, ask its secretary to add you.

## After the form

away-requested = Request sent to { $who }.
away-not-covered = You’re not covered until { $first } accepts.
away-request-accepted = { $first } accepted.
away-request-declined = { $first } declined.
away-request-ended = This request has ended.
away-covered = { $who } is already covering for you.
away-standing = This is a standing arrangement, with no end date.
away-signatory = If { $first } votes, another signatory must sign.
away-apologies-sent = Apologies sent for { $days }.
away-chair-named = { $who } will chair the meeting.
away-views-sent = Views sent.
away-nothing-to-miss = No apologies were sent, because no meeting is planned in that period.
button-cancel-request = Cancel request
away-back-done = You’re recorded as back.
away-cancelled = Request cancelled.

## Requests to a deputy or proxy

cover-ask-alternate = Can you deputise for { $member }?
cover-ask-proxy = Will you be { $member }’s proxy?
cover-closes = Voting closes { $moment }
cover-effect-deputy = You would take { $first }’s place and decide how to vote.
cover-effect-attend = You would attend and speak for { $first }, but not vote.
cover-effect-set = { $first } has chosen the vote, and it is cast automatically. You still have your own vote.
cover-effect-free = You would decide how to cast { $first }’s vote.
cover-member-barred = { $first } has declared an interest. Accept only if you don’t share it.
cover-signatory = If you vote, you can’t also sign.
button-cover-accept = Accept
button-mandate-decline = Decline
cover-accepted-alternate = You’re deputising for { $member }.
cover-accepted-proxy = You’re { $member }’s proxy.
cover-declined = You declined { $member }’s request.
cover-ended = { $member }’s request has ended.
cover-own-ended = Your request to { $who } has ended.
cover-closed = Voting has closed.

## Cover for a meeting or a period

span-meeting = Meeting on { $moment }
span-item = { $meeting }, one item only
span-period = All votes and meetings, { $first } to { $last }
span-until = All votes and meetings until { $last }
span-open = All votes and meetings, from { $first } until further notice
span-named = Only when the member is away
span-named-member = Only when { $member } is away
span-named-own = Only when you’re away
button-keep-proxy = Keep proxy
span-standing = All votes and meetings, with no end date
somebody-new = another member
mandate-alternate-accepted = { $who } will deputise for you.
    .note = You’ll be told of each vote cast on your behalf.
mandate-deputy-limit = Only { $count } can deputise at once. If others were named first, yours can’t vote, and you’ll be asked to vote between meetings.
mandate-proxy-accepted = { $who } will hold your proxy.
    .note = If you vote yourself, your own vote counts instead.
    .deputy = If { A($alternate) } also covers you, they come before your proxy.
    .overlap = Where your proxies overlap, the one for the shorter time applies.
mandate-no-vote = The { $alternate } can attend and speak, but not vote.
mandate-declined = { $who } can’t cover for you.
button-ask-another = Ask someone else
mandate-alternate-ended = { $who } is no longer deputising for { $member }.
mandate-alternate-ended-given = { $who } is no longer deputising for you.
mandate-alternate-ended-held = You’re no longer deputising for { $member }.
mandate-proxy-ended = { $who } no longer holds { $member }’s proxy.
mandate-proxy-ended-given = { $who } no longer holds your proxy.
mandate-proxy-ended-held = You no longer hold { $member }’s proxy.
mandate-votes-count = Any votes already cast still count.
mandate-still-away = This doesn’t end your absence. When you’re back, say so on Home.
mandate-ended-member-left = { $member } has left.
mandate-ended-holder-left = { $who } has left. Ask someone else if you still need cover.
mandate-deputy-stands = Votes cast before they left still count.
mandate-proxy-stands = On votes that were open when they left, an earlier instruction or vote still counts.
mandate-ended-replaced = Another member holds it instead.
mandate-renewed = A later proxy to the same person has replaced this one.
mandate-ended-gap = A new proxy has replaced it, but covers only part of the time. The rest of this period is no longer covered.
button-mandate-end = End cover
end-alternate-given = End cover by { $who }
end-alternate-held = End cover for { $who }
end-proxy-given = End cover: proxy held by { $who }
end-proxy-held = End cover: proxy for { $who }
mandate-end-sure = End this cover?
    .text = It ends now and the other person is told. Free proxies on open votes will not count. Votes that have been cast in person still count.
button-proxy-withdraw = Withdraw proxy and votes
proxy-withdraw-sure = Withdraw your proxy and votes?
    .text = Your proxy ends now, and the other person is told. The votes that you lodged for this meeting will not be cast.

## Naming a deputy

naming-title = Name your { $alternate }
naming-deputy = { CAP($alternate) }
    .hint = They deputise whenever you’re away, unless you choose otherwise.
naming-will-cover = Once they accept, they’ll cover your absence. { $absences }
naming-takes-over = Should they cover the absence already recorded?
    .yes = Yes, once they accept
    .no = No, leave it as it is
naming-absence-covered = { $period }: covered by { $who }
naming-absence-uncovered = { $period }: no cover
naming-votes = { $count ->
    [one] Also cover the open vote
   *[other] Also cover these open votes
 }
naming-votes-hint = If ticked, they’re asked to vote instead of you.
named-ask = Will you be { $member }’s { $alternate }?
named-effect = You’ll be told each time { $first } is away, and can decline.
named-will-cover = { $first } has an absence recorded. If you accept, you’ll cover it.
named-held = You’re { $member }’s named { $alternate }.
named-given = { $who } is your named { $alternate }.
    .note = They’re called whenever you’re away or send apologies.
button-named-end = End arrangement
named-end-sure = End this arrangement?
    .text = Cover for votes, meetings and periods ends with it, and the other person is told. Votes already cast still count.
standing-ask = Should { $who } act only when you’re away?
standing-now = { $who } can vote for you at any time, even if you’re not away.
button-standing-change = Only when I’m away
button-standing-keep = Keep as it is

## While a member is away

cover-presumed = You’re already named, so you don’t need to accept.
cover-for-item = Only for this item and any sub-items: { $title }
    .confidential = Only for one confidential item and any sub-items.
cover-leaves-out = { $count ->
    [one] This leaves out the meeting on { $days }.
   *[other] This leaves out the meetings on { $days }.
 }
cover-not-needed = You’re not needed for { $member } at this meeting.
cover-needed = You’re now deputising for { $member } at this meeting.
cover-rest-stays = The rest of your cover stays in place.
cover-part-over = This part of the cover is over.
cover-held = Do you want { $who } to deputise for you?
    .why = Their own entry can’t give them your place, so no one is covering yet.
    .answered = You asked { $who } to deputise.
button-start-cover = Start cover
deputy-voted = { $choice ->
    [for] { $who } voted For on your behalf.
    [against] { $who } voted Against on your behalf.
    [agree] { $who } agreed on your behalf.
    [concern] { $who } raised a concern on your behalf.
    [block] { $who } blocked this on your behalf.
   *[abstain] { $who } abstained on your behalf.
 }
deputy-responded = { $who } has responded on your behalf.
deputy-vote-replace = You can replace this vote until { $moment }.
button-vote-myself = Vote myself
void-member-voted = The member’s own vote has replaced it.
alternate-ended-ruling-changed = The ruling on the member’s interest has changed.
button-back-again = I’m back

## An officer records an absence or ends cover

button-record-absence = Record absence
absence-member = Who is away?
    .hint = If they have named someone, that person covers for them.
absence-to = To
    .hint = Leave blank if you don’t know yet.
officer-reason = Reason
    .hint = The member will see this, and so will a second officer if there is one. It stays on record, so leave out medical details.
absence-not-yours = You can’t record an absence in this committee. Ask its secretary.
absence-done = Absence recorded.
absence-planned = You’ll be away, with no cover
absence-cancelled = Absence cancelled.
button-cancel-absence = Cancel absence
absence-covered = { $who } will deputise.
absence-cover-ended = The cover has since ended.
absence-ended = You’ve since said that you’re back.
absence-left = This ended with your membership.
absence-passed = This absence is over.
absence-over = { $member } is no longer recorded as away.
absence-uncovered = No one will deputise.
deputy-can-be-proposed = So that business can continue, you can ask the members to name a deputy.
    .by-secretary = The secretary can ask the members to name a deputy.
button-propose-deputy = Ask the members
title-deputy-proposal = Ask the members
submit-deputy-proposal = Send
deputy-proposal-intro = { $member } is away. Someone can deputise once { $needed } members agree.
deputy-proposal-person = Who should deputise?
deputy-proposal-sent = You’ve asked the members.
    .count = Agreed so far: { $count } of the { $needed } needed.
deputy-proposed = Do you agree to this deputy?
    .subject = { $who } to deputise for { $member }
    .effect = { $member } is away. Until their return, { $who } would vote in their place, start votes and arrange meetings.
    .needed = Members needed: { $needed }. If you don’t agree, do nothing.
    .agreed = You’ve agreed.
    .named = The members have agreed, and { $who } has been asked to accept.
    .closed = This request is closed, and named no one.
    .declined = { $who } has declined.
button-deputy-disagree = Withdraw agreement
cover-by-members = More than half of the members agreed to this.
cover-powers = Meanwhile, you also have { $first }’s powers to start votes, arrange meetings and agree agendas.
absence-recorded = { $by } has recorded that { $member } is away.
    .own = { $by } has recorded that you’re away.
button-officer-end = End a member’s cover
ending-cover = Which cover?
    .hint = Any votes already cast still count.
    .option = { $who } for { $member }
ending-nothing = There is no cover here that you can end.
ending-done = Cover ended. The member has been told.
officer-ended = { $by } has ended { $who }’s cover for { $member }.
    .own = { $by } has ended { $who }’s cover for you.

## Casting a free proxy

reserve-vote = { $deputy } votes for you. If { $deputy } doesn’t vote, { $holder } holds your proxy.
    .held = { $deputy } votes for { $member }. Your proxy vote counts only if neither of them votes.
reserve-meeting = { $deputy } votes for you. If { $deputy } isn’t there, { $holder } holds your proxy.
    .rest = { $deputy } decides on anything that you left open. If { $deputy } isn’t there, { $holder } holds your proxy.
    .held = { $deputy } is at the meeting for { $member }, so a proxy vote would not count.
proxy-vote-for = Proxy vote for { $member }
proxy-not-cast = Proxy for { $member }: not cast
proxy-vote-note = If { $first } votes, that vote counts instead.
button-by-proxy-for = For by proxy
button-by-proxy-against = Against by proxy
button-by-proxy-abstain = Abstain by proxy
proxy-vote-cast = You voted { $choice } as { $member }’s proxy.
proxy-vote-replaced = This replaces your earlier choice, { $choice }.
proxy-vote-overtaken = A later choice of yours counts instead.
proxy-vote-receipt = Receipt { $receipt }
proxy-receipt-notified = Proxy vote recorded
receipt-proxy-held = You also hold { $member }’s proxy, which is a separate vote.
button-cast-proxy = Cast proxy vote
button-change-proxy-vote = Change proxy vote
receipt-proxy-uncast = You also hold { $member }’s proxy, and haven’t cast it.
proxy-ballot-absent = You can cast this proxy only while you’re recorded as present at the meeting. If you join, it will be in your tasks.
proxy-ballot-left = You can change this vote only while you’re at the meeting.
proxy-ballot-meeting-over = The meeting has ended, so you can’t vote here.
proxy-ballot-ended = You no longer hold this proxy, and it does not count.

## The list of deputies and proxies

acting-title = Cover for members
acting-other-committee = Another committee
acting-none = No one has { A($alternate) } for a meeting or period.
acting-given-alternate = Your { $alternate }: { $who }
acting-given-named = Named { $alternate }: { $who }
acting-given-proxy = Your proxy: { $who }
acting-not-accepted = { $line } (not accepted yet)
acting-held-alternate = { CAP($alternate) } for { $who }
acting-held-proxy = Proxy for { $who }
acting-state-offered = Not accepted yet
acting-instructed = Your instruction: { $choice }
acting-line = { $who }, { $alternate } for { $member } · { $span }
acting-no-vote = { $span } (no vote)

## A member who returns during a meeting

button-return-ask = Ask to rejoin
return-request = Can { $back } take over from { $who }?
return-asked-between = This can happen between items, but not during a vote.
button-return-agree = Agree
button-return-refuse = Not now
return-pending = { $who } deputises for you until it’s agreed.
return-asked-yes = You agreed that { $back } can take over.
return-asked-no = You did not agree, so { $who } is still deputising for { $back }.
return-answered-yes = { $by } agreed that { $back } can take over.
    .note = Votes cast by { $who } still count.
return-answered-no = { $by } did not agree, so { $who } is still deputising.
    .note = You can ask again after this item.

## Apologies

absent-sent = You’ve sent apologies.
absent-comes = You’ve withdrawn your apologies.
absent-removed = These apologies no longer apply.
absent-role-ended = Your apologies no longer apply, because you’ve left that role.
absent-cover-remains = Your cover stays in place until you end it.
absent-uncovered = No one is covering for you.
absent-deputy-busy = { $who } is covering for another member at this meeting.
absent-deputy-by = Name any { $alternate } by { $moment }.
absent-deputy-too-late = The deadline for naming { A($alternate) } was { $moment }.
absent-proxy-given = { $who } has sent apologies, so can’t cast your proxy.
absent-proxy-held = You hold { $who }’s proxy, and can’t cast it if you’re away. Any votes that they lodged still count.
proxy-holder-away = Your proxy, { $who }, has sent apologies.
proxy-holder-back = Your proxy, { $who }, has withdrawn their apologies.
proxy-holder-absent = Your proxy, { $who }, is not at the meeting.
proxy-holder-present = Your proxy, { $who }, has come to the meeting.
proxy-holder-covered = You no longer need { $who } to cast your proxy at this meeting.
proxy-holder-ended = This proxy has ended or been replaced.
proxy-holder-needed = Your vote will not be cast on anything that you left to them, unless you attend or choose someone else.
proxy-holder-not-needed = Your instructed vote counts even if they are away.
proxy-at-risk = Your proxy, { $who }, will be away and may not cast your vote.
away-givers-warned = Members whose proxy may not be cast have been told.
deputy-away = { $who } has sent apologies, so can’t deputise for you.
deputy-away-back = { $who } can deputise for you after all.
deputy-away-over = { $who } is no longer expected to deputise for you at this meeting.
absent-view-shared = You’ve sent your views.
button-arrange-cover = Arrange cover
chair-absent-yours = No one is named to chair. Name { A($alternate) }.
chair-absent-name-member = No one is named to chair. Name { A($alternate) } or another member.
chair-needed = No one is named to chair.
chair-apologised = { $who } has sent apologies.
chair-absent-others = Agree a replacement with the { CAP($chair) }, or the meeting may not be able to take decisions.
chair-covered = The meeting now has someone in the chair.
stand-in-asked = The { CAP($chair) } has named you to chair this meeting.
stand-in-named-what = You keep your own vote. If you can’t attend, send apologies and the { CAP($chair) } will be told.
stand-in-named-no-more = You no longer need to chair this meeting.
view-from = { $who } has sent views.
view-about = About: { $item }
view-on-all = the whole agenda
view-line = { $who }’s views on { $item }:

## Confirming a deputy who was not named beforehand

alternate-noted-question = Did you send { $who } as your { $alternate }?
alternate-noted-why = { $by } recorded this. Any result that depends on it waits for your answer.
alternate-noted-authority = Confirm only if you gave { $who } authority to vote.
alternate-hangs = If yes: { $yes }. If no: { $no }.
alternate-hangs-attends = If only to attend: { $attends }.
only-attends-title = Sent only to attend?
only-attends-sure = Any vote this person cast for you will not count. You can’t undo this.
only-attends-yes = Only to attend
not-sent-title = Not sent by you?
not-sent-sure = Any vote this person cast for you will not count. You can’t undo this.
not-sent-yes = Not sent by me
alternate-noted-yes = You confirmed that you sent { $who }.
alternate-noted-attends = You sent { $who } to attend, not to vote.
alternate-noted-no = You did not send { $who }.
alternate-answer-yes = { $by } confirmed sending { $who }.
alternate-answer-attends = { $by } sent { $who } to attend, not to vote.
    .effect = Their attendance counts, but their votes do not.
alternate-answer-no = { $by } did not send { $who }.
    .effect = Their attendance and their votes do not count.

## Absent partners

partner-away = { $organisation } is absent and has sent no position. Do not record any commitment on its behalf.
partner-away-sent = { $organisation } is absent and has sent its position to the person in the chair. Ask them before you record any commitment on its behalf.
partner-away-wrote = { $organisation } is absent. Record only commitments that match its position: “{ $position }”

## Missed meetings and votes

missed-meetings = { $count ->
    [one] You’ve missed a meeting.
   *[other] You’ve missed { $count } meetings in a row.
 }
missed-votes = { $count ->
    [one] You’ve missed a vote between meetings.
   *[other] You’ve missed { $count } votes between meetings in a row.
 }
missed-then-not-counted = Unless you vote or attend, you no longer count as a member, so others can decide without you{ $cited }.
missed-then-no-vote = You can’t vote between meetings until you attend a meeting{ $cited }. If you can’t attend, send apologies.
missed-then-taken-up = The next meeting will discuss your membership{ $cited }. Tell the members beforehand if there’s anything they should know.

## Other forms about a vote

form-about = { $ref }
field-see-below = Change this first. The reason is below.
field-not-sent = Check this answer and submit again. Slack didn’t send it, so nothing was recorded.
field-change = Change this first.
declarations-first = Take declarations of interest first, in Run meeting{ $cited }. No declaration from: { $seats }.
own-ruling = Will you vote?
own-ruling-no = No, take no part
own-ruling-yes = Yes, vote anyway
withdraw-intro = No votes on { $decision } will count. It can be proposed again.
ratify-intro-ratified = Record that the meeting ratified { $decision }. You can’t undo this.
ratify-intro-refused = Record that the meeting did not ratify { $decision }. You can’t undo this.
ratify-too-few = Too few members are recorded as present to ratify { $decision }. { $why } Update the attendance, or leave it for the next meeting.
ratify-proxy-votes = If a proxy vote is against, the rule for a vote decides.
ratify-free-proxy = How did { $holder } vote as proxy for { $member }?
ratify-recused = Not counted because of an interest: { $seats }.
ratify-short = That is not enough to ratify. If the meeting refused, choose “{ $refused }”.
ratify-cancel = If it was deferred, cancel.
ratify-defer = If it was deferred, choose “{ $defer }” from the menu.
ratify-everybody = Everyone who did not send apologies
ratify-present = Who was present?
    .hint = Include members whose { $alternate } attended. If the meeting was not quorate, cancel.
ratify-against = Who voted against?
    .hint = Leave both blank if everyone agreed.
ratify-abstained = Who abstained?
ratify-note = Note or minute reference
    .hint = Members will see this.
