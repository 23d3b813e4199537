### Apologies, deputies and proxies.

only-attends-title = Are you sure?
only-attends-sure = You say that you sent this person to attend, not to vote. A vote that they cast for you then does not count. This cannot be undone.
only-attends-yes = Not to vote
not-sent-title = Are you sure?
not-sent-sure = You say that you did not send this person. A vote that they cast for you then does not count. This cannot be undone.
not-sent-yes = I did not
acting-given-alternate = { $who }, your { $alternate }, { $span }: { $state }
acting-given-proxy = { $who }, who carries your vote, { $span }: { $state }
acting-held-alternate = { $who } ({ $seat }), as their { $alternate }, { $span }: { $state }
acting-held-proxy = { $who } ({ $seat }), by proxy, { $span }: { $state }

## Acting

mandate-given-done = Sent. You will be told when they answer. Until they accept, only you can vote.
acting-nobody = You belong to no body here. If that is wrong, please tell the secretariat.
stand-in-named-done = Recorded. { $who } takes the chair at that meeting, and has been told. They count once, and vote in their own seat.

## Alternates

alternate-nominated-done = Sent. You will be told when they answer. Until they accept, only you can vote.
alternate-nominated-signatory-done = Sent. You will be told when they answer. Until they accept, only you can vote. They are an authorised signatory: if they vote on this, another one has to sign it.
alternate-nominated-conflict-done = Sent. You will be told when they answer. Until they accept, nobody votes for your seat.

## Proxies

proxy-given-done = Sent. Your choice: { $choice }. You will be told when they answer. It counts only if they accept. If you vote yourself, your own vote counts instead.

## Fields

proxy-holder-named = { $name }, { $seat }
alternate-authority = May they vote for you?
    .hint = Your terms ask whether you give them authority to vote{ $cited }. Without it, your { $alternate } can attend and speak.
alternate-authority-yes = Yes: they act and vote for me
alternate-authority-no = No: they attend and speak only
proxy-instruction = How should your vote be cast?
    .hint = Nobody sees your choice until voting closes, not even the member who carries it.
own-ruling = Will you vote on it?
own-ruling-no = No, I take no part
own-ruling-yes = Yes, I vote all the same
declared-how = How were declarations asked for{ $cited }?
    .hint = Not answered: { $seats }. What you write goes into the minutes and settles that item.

## Alternate confirmations

alternate-noted-why = Did you send them? Until you answer, nothing is decided that depends on it.
alternate-noted-authority = If you say that you sent them, they vote for you. Say so only if you gave them that authority.
alternate-noted-yes = You have said that you sent them.
alternate-noted-attends = You have said that you sent them to attend, not to vote. They count as present, and do not vote for you.
alternate-noted-no = You have said that you did not send them. They do not count, and do not vote for you.
alternate-denied = { $by } ({ $seat }) did not send { $who } to the meeting of { $moment }. { $who } does not count there, and neither does a vote that they cast in that seat.
alternate-attends = { $by } ({ $seat }) sent { $who } to the meeting of { $moment } to attend, not to vote. { $who } counts as present; a vote that they cast in that seat does not count.
alternate-hangs-attends = If you sent them only to attend, “{ $attends }”.
alternate-hangs = { $decision }: if you sent them, “{ $yes }”; if not, “{ $no }”.

## Apologies

absent-ways = You can send { A($alternate) }, or say what you think beforehand{ $cited }.
button-come = I can come after all
absent-comes = You have taken your apologies back.
button-absent-alternate = Send { A($alternate) }
button-absent-proxy = Give a proxy
absent-alternate-comes = Acts for you: { $names }.
absent-alternate-asked = Asked to act for you: { $names }.
absent-stand-in = Named to take the chair for you: { $names }.
absent-proxy-given = You have given a proxy.
absent-view-shared = You have shared your views.
chair-absent-yours = Nobody is named yet to take the chair{ $cited }: please name { A($alternate) }.
chair-absent-name-member = Nobody is named yet to take the chair{ $cited }: please name { A($alternate) }, or a member, who keeps their own vote.
chair-absent-others = Please agree with the { $chair } who takes it. Without that the meeting may be unable to decide.
chair-covered = Somebody is named now.
stand-in-named-what = You begin the meeting. You keep your own seat and your own vote. If you cannot be there, send apologies: the { $chair } is told.
stand-in-named-no-more = You do not need to take the chair at the meeting of { $body } on { $moment } after all.
view-intro = Whoever takes the chair gets it now, and sees it again when the item is taken. It is no vote.
view-item = On which item?
view-words = What should be said?
    .hint = Leave the item empty if it is about the whole agenda.
view-on-all = the whole agenda
view-line = Shared beforehand by { $who } ({ $seat }), on: { $item }

## Partners away

partner-away = { $organisation } is not here, and has sent no position. Please note nothing that commits it{ $cited }.
partner-away-sent = { $organisation } is not here, and has sent its position. Only what keeps to that may be noted as its commitment{ $cited }.
partner-away-wrote = { $organisation } is not here, and wrote: “{ $position }” Only what keeps to that may be noted as its commitment{ $cited }.

## Mandates

span-meeting = at the meeting on { $moment }
span-period = from { $first } to { $last }
span-until = until { $last }
span-standing = until one of you ends it
somebody-new = somebody
mandate-offer-alternate = { $who } ({ $seat }) asks you to act as their { $alternate } in { $body }, { $span }{ $cited }.
mandate-offer-alternate-what = If you accept, you can vote for them in that time, also on what is open already. Once one of you has voted on something, that vote counts.
mandate-offer-with-authority = They give you authority to act and to vote.
mandate-offer-without-authority = They give you no authority to vote: you can attend and speak.
mandate-offer-proxy = { $who } asks you to carry their vote in { $body }, { $span }{ $cited }.
mandate-offer-proxy-free = If you accept, you decide how it is cast; I will ask you each time. If they vote themselves, that counts instead. It does not count towards the quorum.
mandate-offer-proxy-set = They have already decided how it is cast. If you accept, it is counted when voting closes, unless they vote themselves. It does not count towards the quorum.
mandate-alternate-accepted = { $who } will act as your { $alternate } in { $body }, { $span }. In that time they can also vote on what is open already, unless you have voted on it.
mandate-alternate-declined = { $who } cannot act as your { $alternate } in { $body }. You can ask somebody else.
mandate-proxy-accepted = { $who } will carry your vote in { $body }, { $span }. If you vote yourself, that counts instead. A vote that they cast for you does not count towards the quorum.
mandate-proxy-declined = { $who } cannot carry your vote in { $body }. You can ask another member.
mandate-alternate-ended = { $who } no longer acts for { $member } in { $body }. Votes already cast still count.
mandate-alternate-ended-given = { $who } no longer acts for you in { $body }. Votes already cast still count.
mandate-alternate-ended-held = You no longer act for { $member } in { $body }. Votes that you have cast still count.
mandate-proxy-ended = { $who } no longer carries the vote of { $member } in { $body }.
mandate-proxy-ended-given = { $who } no longer carries your vote in { $body }.
mandate-proxy-ended-held = You no longer carry the vote of { $member } in { $body }.
mandate-ended-replaced = Another member has been asked instead.
mandate-how-to-end = You can end this at any time.
button-mandate-accept-alternate = Accept
button-mandate-accept-proxy = Accept
button-mandate-decline = Decline
button-mandate-another-alternate = Ask somebody else
button-mandate-another-proxy = Ask another member
button-mandate-end = End this
button-mandate-end-alternate-given = Stop { $who } acting for me
button-mandate-end-alternate-held = Stop acting for { $who }
button-mandate-end-proxy-given = Take my vote back from { $who }
button-mandate-end-proxy-held = Stop carrying the vote of { $who }
button-mandate-end-sure = End this?
button-mandate-end-sure-text = It ends at once, and the other person is told. Votes already cast still count.
button-mandate-end-yes = End it
return-asked-between = This can be done between items, not during a vote.
return-asked-yes = You have agreed. { $back } has the seat again.
return-asked-no = You have not agreed for now. { $who } goes on acting for { $back }.
return-answered-yes = { $by } has agreed: { $back } has the seat again ({ $seat }). Votes that { $who } has cast still count.
return-answered-no = { $by } has not agreed for now, so { $who } goes on acting for you. You can ask again after this item.
button-return-agree = Agree
button-return-refuse = Not now
proxy-ballot-until = Choose by { $moment }, or no vote is cast for them. If they vote themselves, that counts instead. It does not count towards the quorum.
proxy-ballot-chosen = You have chosen: { $choice }. Your receipt is { $ballot }.
proxy-ballot-ended = You no longer carry this vote, and it does not count.
proxy-ballot-over = Voting has closed.
proxy-receipt-notified = Your choice on { $decision }, by proxy ({ $seat }), is recorded.
button-proxy-for = { $seat }, by proxy: For
button-proxy-against = { $seat }, by proxy: Against
button-proxy-abstain = { $seat }, by proxy: Abstain
button-by-proxy-for = By proxy: For
button-by-proxy-against = By proxy: Against
button-by-proxy-abstain = By proxy: Abstain
button-by-proxy-long = { $label } on { $ref }
offer-answered-ended = This request has ended.

## Missed

missed-meetings = You have missed { $count ->
    [one] a meeting
   *[other] { $count } meetings running
 } of { $body }{ $cited }.
missed-votes = You have not answered { $count ->
    [one] a vote
   *[other] { $count } votes running
 } of { $body } between meetings{ $cited }.
missed-then-not-counted = Where you neither vote nor come, you are no longer counted among its members: others can decide without you.
missed-then-no-vote = You have no vote between meetings until you come to a meeting. If you cannot come, please send apologies.
missed-then-taken-up = Its next meeting is to talk about your place. If there is something that the members should know, please tell them before it.

## Overview

button-return-ask = I am back: ask for my seat
stand-in-person = A colleague acts in your seat. For one meeting you can also choose another member, who takes the chair and keeps their own vote.
name-alternate-intro = Once they accept, they can vote for you in { $body } on everything that is open in that time, unless you have voted on it{ $cited }. You can name several people: the first vote counts.
proxy-for-a-time-intro = Which member will carry your vote in { $body }{ $cited }? It holds once they accept, also for what is open already. If you vote yourself, that counts instead. A proxy does not count towards the quorum.
span-seat = For which of your seats?
span-scope = For how long?
span-scope-standing = Until I end it
span-scope-period = Between two dates
span-scope-meeting = For one meeting
span-meeting-which = Which meeting?
span-meeting-none = No meeting is planned yet.
span-first = First day
    .hint = Today, if you leave it empty.
span-last = Last day
    .hint = This day is included.
alternate-place = Where in the order does this { $alternate } come?
alternate-place-last = After the others
alternate-place-at = As number { $place }
acting-title = Who acts for whom: { $body }
acting-none = Nobody has named { A($alternate) } for a time.
acting-line = { $who } ({ $seat }): { $alternates }
acting-one = { $who }, { $span }
acting-one-without = { $who }, { $span }, without authority to vote
acting-given = Who acts or votes for you
acting-held = For whom you act or vote
acting-state-offered = not answered yet
acting-state-accepted = accepted
button-acting-name = Name { A($alternate) }
button-acting-proxy = Give a proxy
alternate-person = Who will be your { $alternate }?
    .hint = Somebody in this workspace who is no member of this body. Once one of you has voted, the other cannot.
proxy-holder = Which member will carry your vote?
proxy-nobody = No member can carry a proxy for you now: each already carries as many as the terms allow, or cannot vote. You can vote yourself, or send { A($alternate) }.
acting-instructed = Your choice: { $choice } (reference { $proxy }).

## Decision forms

ratify-everybody = Everybody who sent no apologies
form-about = About { $ref }. Nothing is recorded until you send this form.
field-see-below = Please change this first: why stands below.
field-change = Please change this first.
conflict-intro = You are declaring a conflict on { $decision }. { $asked } Until then you may still vote.
conflict-asked = { $who } is asked to rule.
conflict-asked-another = Somebody else is asked to rule.
conflict-kind = What kind of interest is it?
conflict-nature = What is it?
    .hint = In a sentence or two. Everybody in this body can read it at once, in its register.
alternate-intro = Somebody else can vote in your place on { $decision }, for this decision only. They can vote once they accept.
proxy-intro = Another member can carry your vote on { $decision }{ $cited }. It holds once they accept. If you vote yourself, your own vote counts instead.
decline-reason = Why?
    .hint = The members will see this.
ratify-intro-ratified = You are recording that the meeting ratified { $decision }. This cannot be undone.
ratify-intro-refused = You are recording that the meeting did not ratify { $decision }. The decision then ends. This cannot be undone.
ratify-noted = { $there } of { $members } members are recorded as being there.
ratify-too-few = Too few members are recorded as being there to ratify { $decision }. { $why } If more have come, record who is here first. If not, you need do nothing: the next meeting is asked.
ratify-proxy-against = It needs a vote, because a proxy is against.
ratify-free-proxy = How did { $holder } vote as proxy for { $member }?
ratify-recused = Not counted, because of a conflict: { $seats }.
ratify-short = That is not enough to ratify it. If the meeting refused it, cancel and choose “{ $refused }”. If it was put off, cancel: the next meeting is asked.
ratify-present = Who was at the meeting?
    .hint = Tick a member too whose { $alternate } was there instead. If there was no quorum, cancel: the next meeting is asked.
ratify-against = Who voted against?
    .hint = Leave both empty if everybody who was there agreed.
ratify-abstained = Who abstained?
ratify-note = Note or minute reference
    .hint = For example: minutes of 12 January, item 4. The members will see this.
withdraw-intro = You are withdrawing { $decision }. No vote on it will count. It can be opened again as a new decision.
withdraw-reason = Why?
    .hint = The members will see this.
conflict-intro-own = You are declaring a conflict on { $decision }. You decide yourself whether you vote.
interest-of = Organisation: { $organisation }.
