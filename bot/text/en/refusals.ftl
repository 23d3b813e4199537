## What a rule found, and why an act was refused.
##
## The value is one sentence without its full stop: the clause follows it. `.next` is what the person can do instead.
## Refusals end with "Nothing was recorded.", which is added to them.
## A fact that is a seat (`seat`, `seats`, `by`, `holder`, `missing` …) is said as the name of whoever sits there, or as the
## title of the seat: each sentence must work with both. `…-yours` is said instead where the seat is the reader's own,
## `…-presided` where it is known who presides.

finding-unknown = A rule of the terms applies here
otherwise-next = If you think that this is wrong, please tell the secretariat.
refusal-about-open = This is about { $decision }, open until { $moment }.

finding-no-such-decision = There is no such decision in this workspace
    .next = It may have been opened in another workspace. Type /quorate decisions to see those of this one.
finding-no-such-reference = “{ $typed }” is not a decision here
    .next = { $near ->
    [none] A reference looks like cluster-2026-1. Type /quorate decisions to see them all.
   *[other] Did you mean { $near }? Type /quorate decisions to see them all.
 }
finding-nothing-closed-here = No decision has closed here yet
    .next = { $refs_count ->
    [one] This one is still open. Tap it to see what is still needed.
   *[other] These are still open. Tap one to see what is still needed.
 }
finding-decision-elsewhere = This is not the channel of a body, so please say which decision you mean
    .next = Choose it here, or type its reference after the command.
finding-no-such-body = There is no such body in this workspace
finding-no-such-offer = That request is no longer there
finding-decision-closed = Voting on { $ref } closed on { $closed_at }
    .next = The result is in the channel. To decide the matter again, somebody has to open a new decision.
finding-decision-withdrawn = The decision { $ref } was withdrawn, so nobody votes on it
    .next = If it still has to be decided, whoever opened it can open it again as a new decision.
finding-decision-still-open = Voting on { $ref } is still open, until { $closes_at }
    .next = You can do this once voting has closed.
finding-not-your-seat = This vote belongs to { $seat }, and you are not asked to act for them
    .next = If you should be voting for them, ask them to choose “Send { A($alternate) }” on the card.
finding-several-seats = You hold more than one seat here ({ $seats }), and have one vote: in the first of them
    .next = You can vote with the buttons on the card.
finding-not-a-voting-member = You have no vote on this decision: only members in voting seats do
    .next = If you should be voting for a member, ask them to choose “Send { A($alternate) }” on the card.
finding-nobody-to-stand-in-for = You are not a member of this body, so nobody can stand in for you
    .next = If you are a member, please tell the secretariat.
finding-not-presiding = Only the person who was asked to rule can rule on this conflict
    .next = You need do nothing.
finding-not-presiding-presided = Only { $presiding } can rule on this conflict
finding-not-the-nominee = Only the person who was asked can answer this
    .next = If you should have been asked, please speak to the member.
finding-not-the-proxy-holder = Only the member who was asked to carry this proxy can answer
    .next = If you should have been asked, please speak to the member who gives it.
finding-not-the-grantor = Only the member who gave this proxy can take it back
    .next = If it should end, please speak to them.
finding-not-the-signatory = Only an authorised signatory can sign this decision
    .next = The signatories have been asked already. If you are one of them, please tell the secretariat: the register does not say so.
finding-not-the-recorder = Only the person running the meeting, or the secretariat, can record what it decided
    .next = Please ask one of them.
finding-not-the-opener = Only the person who opened this decision, or the { $chair }, can withdraw it
    .next = Please ask one of them.

finding-alternate-has-voted = The { $alternate } for { $seat } has voted already, and that vote counts
    .next = Only they can change it, until voting closes.
finding-alternate-has-voted-yours = Your { $alternate } has voted already, and that vote counts
    .next = Please speak to them: they can change it until voting closes.
finding-principal-has-voted = { $seat } has voted already, and that vote counts
    .next = Only they can change it, until voting closes.
finding-one-person-one-vote = You have voted already, in the seat of { $seat }, and nobody votes twice
    .next = That vote counts.
finding-proxy-is-instructed = { $seat } has already said how this proxy votes, so you add no choice of your own
    .next = You need do nothing: it is counted when voting closes.

finding-ruled-to-leave = You take no part in this decision: it was ruled that you have a conflict
    .next = If you think that the ruling is wrong, speak to the person who made it before voting closes.
finding-ruling-needs-reason = This ruling has already applied to a vote or meeting
    .next = Use Change ruling, and give a reason.
finding-ruling-unchanged = This ruling already applies
    .next = Choose a different ruling.
finding-nothing-to-rule-on = No vote or agenda item on this is open
    .next = You can change the ruling when it comes back.
finding-ruling-own-conflict = Nobody rules on a conflict of their own
    .next = Somebody else has been asked to rule.

finding-not-in-workspace = The person you chose is not a full member of this workspace
    .next = Please choose somebody who is, or ask the secretariat to invite them.
finding-already-voted = { $seat } has voted already, and that vote counts
    .next = Only they can change it, until voting closes.
finding-already-voted-yours = You have voted already, so nobody else can vote for you
    .next = { $may_change ->
    [yes] You can still change your vote until voting closes.
   *[other] Your vote counts, and cannot be changed.
 }
finding-already-answered = This request has been answered already
    .next = If the answer was a mistake, please speak to the person who asked.
finding-offer-ended = This request has ended: it was taken back, replaced, or is no longer needed
    .next = You need do nothing.
finding-alternate-acts = { CAP(A($alternate)) } acts for { $seat }, so no proxy is needed
    .next = The { $alternate } votes instead.
finding-alternate-acts-yours = { CAP(A($alternate)) } acts for you, so you need no proxy
    .next = Your { $alternate } votes for you.
finding-holder-has-no-seat = The person you chose has no vote here, so cannot carry a proxy
    .next = Please choose another member.
finding-proxy-to-oneself = You cannot give a proxy to yourself
    .next = Please choose another member, or vote yourself.
finding-proxy-chain = { $seat } has given a proxy or carries one, and nobody can do both
    .next = Please choose another member, or vote yourself.
finding-proxy-chain-yours = You have given a proxy or carry one, and nobody can do both
    .next = You can still vote yourself.

finding-no-signature-wanted = The decision { $ref } is not waiting for a signature
    .next = You need do nothing.
finding-count-disputed = { $count ->
    [one] A member who was counted at the meeting says that this is wrong, and without them { $ref } would have ended differently: it is disputed
   *[other] { $count } members who were counted at the meeting say that this is wrong, and without them { $ref } would have ended differently: it is disputed
}
    .next = It has to be decided again. Whoever opened it, or the { $chair }, can open it as a new decision.
finding-votes-disputed = { $count ->
    [one] A member has objected to the vote taken down for them, and without it { $ref } would have ended differently: it is disputed
   *[other] { $count } members have objected to the votes taken down for them, and without those { $ref } would have ended differently: it is disputed
}
    .next = If a meeting refuses it, that can be recorded. Otherwise whoever opened it, or the { $chair }, can open it again as a new decision.
finding-signatory-named-elsewhere = The authorised signatories are named by { $body }, not by the body whose money they sign for
    .next = These people can do it now, with /quorate appoint: { $people }.
finding-not-the-seconder = Somebody else has to agree to this change of office
    .next = These people can do it now: { $people }.
finding-own-signatory = You cannot name yourself as an authorised signatory
    .next = These people can do it now, with /quorate appoint: { $people }.
finding-opener-names-signatory = You opened a decision that is still to be signed, so you do not choose who signs it
    .next = These people can do it now, with /quorate appoint: { $people }.
finding-already-signed = This decision has been signed already
    .next = You need do nothing.
finding-denied-before = These members say that the meeting’s earlier answer was recorded wrongly, and this answer does not hold without them either: { $seats }
    .next = Whoever agrees now can change what they said. Or record that they were against, or leave it to the next meeting.
finding-vote-unclear = Please look again at { $seats }: either not there, or named under both answers
    .next = Please say again who was there, and how they voted.
finding-no-ratification-wanted = The decision { $ref } is not waiting to be ratified
    .next = You need do nothing.
finding-no-meeting-yet = This has not been to a meeting yet
    .next = Please record the answer when a meeting has been held.

finding-calls-everybody = Please leave out “{ $mention }”: it calls everybody or a whole group
finding-title-empty = Please give it a title
finding-title-too-long = The title is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-text-empty = Please write what is to be decided
finding-text-too-long = The text is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-reason-empty = Please give a reason
finding-reason-too-long = The reason is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-nobody-to-abstain = Please choose a member who has a vote
    .next = Nobody else needs to abstain.
finding-abstains-already = { $seat } already has no vote on this
    .next = You need do nothing.
title-abstain = Ask to abstain
submit-abstain = Ask them
abstain-intro = The member you choose may speak on “{ $title }”, but not vote. This counts as a ruling{ $cited }.
abstain-seat = Who should abstain?
abstain-reason = Why?
    .hint = The member reads it, and it stays on record.
abstain-why = The reason: { $reason }
abstain-asked = { CAP($who) } asks you to abstain from “{ $title }”: you may speak, but not vote{ $cited }.
abstain-noted = You have asked { $member } to abstain from “{ $title }”{ $cited }.
abstain-over = You may vote on “{ $title }” after all.
abstain-over-noted = { CAP($member) } may vote on “{ $title }” after all.
abstain-done = Recorded: { $who } has been asked to abstain.
button-ask-to-abstain = Ask somebody to abstain
button-abstain-no-more = They may vote after all
conflict-asked-to-abstain = Asked to abstain
finding-nature-empty = Please say what the interest is
finding-nature-too-long = This is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-note-too-long = The note is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-matter-too-long = “{ $title } …” is too long for the agenda: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }, or put the rest on the item
finding-matters-too-many = A notice can name { $most } matters at most
    .next = Please add the others to the agenda afterwards.
finding-kind-unknown = Please choose one of the four kinds of interest
finding-plan-line-empty = Please name the line of the agreed plan
finding-plan-line-too-long = The line of the plan is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-class-unknown = Please choose what kind of decision it is
finding-class-has-no-money = What you entered commits money, and this kind of decision is for matters without money. Please choose a financial kind, or correct what you entered
finding-class-names-money = Your words name “{ $named }”. You decide alone, so nobody else could say that this commits money. Please choose a financial kind
finding-class-earlier-money = An earlier decision on this matter was about “{ $named }”. You decide alone, so no one else could say that this commits money. Choose a financial kind
    .next = If it commits no money, put it to a vote.
finding-class-replaces-spending = This would replace { $ref }, which commits money. Choose a financial kind and enter the full amount, even if it hasn’t changed. The amount you enter replaces the earlier amount
    .next = To leave that decision as it is, make a separate proposal.
finding-class-said-money = A member said that { $ref } commits money. You decide alone, so nobody else could say so here. Please choose a financial kind
finding-class-agreed-names-money = Your words name “{ $named }”, and where all agree at once nobody can say afterwards that it commits money. Please choose a financial kind, or put it to the vote
finding-class-agreed-said-money = A member said that { $ref } commits money, and where all agree at once nobody can say so afterwards. Please choose a financial kind, or put it to the vote
finding-money-unsaid = Please say whether this commits money
finding-amount-zero = A decision of this kind commits money, so the amount cannot be 0. If nobody knows it yet, give the most that it may be
finding-amount-not-in-words = Your words say “{ $named }”, but the amount is “{ $typed }”. Please correct one of them. If the amount is a total, write it into the words as well
finding-amount-not-the-largest = Your words also name “{ $named }”, but the amount is “{ $typed }”. The signature covers the largest sum in the words: give that, or leave out what is not spent
finding-amount-garbled = “{ $named }” cannot be read as a sum. Please write it like £50,000 or £1,234.50
finding-amount-missing = Please give the amount: this kind of decision needs one
finding-amount-unclear = “{ $named }” can mean { $less } or { $more }. Please write the sum in figures
finding-amount-not-a-number = “{ $typed }” cannot be read as an amount. Please give the amount in pounds and pence, such as 12,500 or 1,234.50
finding-amount-negative = The amount cannot be below zero
finding-amount-too-large = The amount is too large. Please check it: it can have { $digits } digits at most, pence included
finding-zone-unknown = There is no such time zone
finding-deadline-missing = Please choose the last day for votes, and the time
finding-deadline-unreadable = This date or time cannot be read. Please choose them again
finding-deadline-does-not-exist = Clocks go forward that night, so that time does not exist. The nearest are { $first } and { $second }
finding-deadline-happens-twice = Clocks go back that night, so that time comes twice: { $first } and { $second }. Please say which of the two you mean
finding-deadline-at-midnight = 00:00 is the very beginning of { $day }. For the end of that day choose 23:59; for the end of the day before choose { $before }, 23:59
finding-erase-nothing = These words do not stand in this body’s record. Copy them exactly as they are shown
finding-erase-too-short = These words are too short: they may stand in others. Copy at least four letters
finding-erase-repeated = The reason repeats the words that are to go
finding-erase-still-here = This person still belongs to a group here. Record first that they have left
finding-deadline-past = This deadline has passed. Please choose a later one
finding-deadline-too-far = That is too far ahead: please choose a day within { $days } days

finding-key-unreadable = A key has 2 to 20 small letters, digits and hyphens, and starts with a letter
finding-key-taken = The key { $key } is taken; { $free } is free
finding-channel-taken = Another body meets in that channel. Please choose another one
finding-name-empty = Please give the body a name
finding-name-too-long = The name is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-terms-unreadable = The terms cannot be read: { $path }: { $problem } ({ $problems ->
    [one] one problem
   *[other] { $problems } problems
 } in all)
finding-blank-open-asked = The terms still have a blank to fill ({ $blank }): { $question }
finding-seat-unknown = The terms have no seat called { $name }
finding-attendee-unknown = The terms have no place in attendance called { $name }
finding-office-unknown = There is no office called { $name }
finding-meeting-kind-unknown = The terms have no meeting of the kind “{ $name }”. They have: { $names }
finding-meeting-unreadable = The date of meeting { $number } in the list cannot be read
finding-not-in-charge = Only the { $chair }, the vice-chair or the secretariat can do this for the body
    .next = Please ask one of them.
finding-no-such-draft = This draft is not in this workspace
    .next = Type /quorate setup to see the drafts that are open.
finding-not-your-draft = { $person } started this draft, and only they can change it
    .next = Please ask them, or start a draft of your own with /quorate setup.
finding-draft-submitted = { $person } has sent this to a second person, who has to agree before it is used
    .next = To change it, type /quorate setup and take it back, if you sent it. Or ask the second person to send it back.
finding-draft-ended = This draft is already in use, or was sent back or given up
    .next = Type /quorate setup to see what is open.
finding-not-chair-or-secretariat = Only the { $chair } or the secretariat of the body can send it off
    .next = The draft is kept. If you are one of the two, name yourself there. Otherwise ask one of them to set the body up.
finding-not-the-second-person = Only the other of the two, { $chair } or secretariat, can put this to use
    .next = They have been asked already.
finding-terms-missing = Please choose terms of reference
finding-terms-text-unreadable = The terms cannot be read ({ $problems ->
    [one] one problem
   *[other] { $problems } problems
 } in all)
finding-terms-line-unreadable = { $problem }
finding-terms-faults-unreadable = The terms have { $count ->
    [one] one error that has to be corrected
   *[other] { $count } errors that have to be corrected
 } first
finding-chair-missing = Please name somebody who can act as { $chair }: { $seats }
finding-secretariat-missing = Please name somebody as the secretariat
finding-second-person-missing = The { $chair } and the secretariat must be two people: no body starts on one person’s word
finding-blank-unfit = This { $problem }
finding-holder-unknown = { $person } is not an active member of this workspace
finding-row-place-unknown = Row { $row }: there is no place “{ $name }”{ $near ->
    [none] { "" }
   *[other] ; perhaps “{ $near }” is meant
 }
finding-row-place-missing = Row { $row }: it names a person, but no place
finding-row-place-several = Row { $row }: several places are called “{ $name }”
finding-row-places-full = Row { $row }: all { $count } places called “{ $name }” are filled by earlier rows
finding-row-place-taken = Row { $row }: an earlier row gives this place to { $name }
finding-row-person-unknown = Row { $row }: nobody here is called “{ $name }”{ $near ->
    [none] { "" }
   *[other] ; perhaps one of these is meant: { $near }
 }
finding-row-person-several = Row { $row }: { $count } people are called “{ $name }”
finding-row-person-outside = Row { $row }: “{ $name }” is not in this Slack, and only people here can take a seat{ $near ->
    [none] { "" }
   *[other] ; perhaps one of these is meant: { $near }
 }
finding-row-two-people = Row { $row }: a seat has one holder, but two people stand there ({ $name }). Choose one; the other can be their { $alternate }
finding-row-day-unreadable = Row { $row }: “{ $name }” is no date that I can read; write it like 1 April 2025
finding-row-day-ahead = Row { $row }: { $day } is still to come; whoever starts later can be appointed once the body has started
finding-email-unreadable = “{ $line }” has no e-mail address: write Name <name@example.org>, one on each line
finding-channel-missing = Please choose a channel
finding-channel-not-joined = Quorate is not in that channel yet: type /invite @Quorate there, then send this again
finding-channel-archived = That channel is archived: choose another, or have it restored first
finding-channel-same = The body meets in that channel already
finding-day-missing = Please choose a day
finding-day-unreadable = That day cannot be read
finding-day-past = That day has passed ({ $day }): choose today or a later day
finding-day-order = The last day must not come before the first
finding-agreed-empty = Please say who agreed it, and when
finding-agreed-too-long = This is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-place-unknown = The body has no place called { $name }
finding-place-empty = Nobody holds that place
finding-place-taken = { $person } holds that place already

sum-at-least = { $share } of { $base } is { $exact }
sum-rounded = { $share } of { $base } is { $exact }, rounded up
sum-more-than = { $share } of { $base } is { $exact }, and it takes more than that
sum-plus = { $base } plus { $count }
sum-minus = { $base } minus { $count }
sum-all = all { $base }
mixed = { $whole } { $rest }

finding-record-incomplete = { $what ->
    [open-for] Write under `decision` when the vote was `opened` and `closed`: without that there is no result yet
    [decided-by] Write under `decision` who decided, as `by`: without that there is no result yet
   *[other] A fact is missing, or contradicts another ({ $what }: { $names }), so there is no result yet
 }
finding-blank-open = The terms still have a blank to fill ({ $blank }), so there is no result yet
finding-still-open = Voting is still open, until { $closes_at }
finding-quorum-heads = { $present ->
    [0] Nobody took part
    [one] One took part
   *[other] { $present } took part
 }, and the terms set a quorum of { $needed }
finding-quorum-heads-sum = { $present ->
    [0] Nobody took part
    [one] One took part
   *[other] { $present } took part
 }, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed for a quorum: { $sum }
finding-quorum-some = Of the members whom the quorum names, { $present } took part, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed
finding-quorum-some-sum = Of the members whom the quorum names, { $present } took part, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed: { $sum }
finding-quorum-weighed = Those who took part come to { $present } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed for a quorum
finding-quorum-weighed-sum = Those who took part come to { $present } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed for a quorum: { $sum }
finding-quorum-office = { $seats } (or { A($alternate) }) must take part, and { $met ->
    [yes] has
   *[other] has not
 }
finding-quorum-stand-in = { $seats } (or { A($alternate) }) must take part, and { $standing_in } stood in for them
finding-quorum-organisations = Each organisation needs { $each ->
    [one] one voting member
   *[other] { $each } voting members
 } taking part, and { $missing_count ->
    [0] each has
    [one] one has not: { $missing }
   *[other] these have not: { $missing }
 }
finding-inquorate = There was no quorum, so nothing could be decided
finding-recusals = Ruled to have a conflict, and so { $recused_in ->
    [both] without a vote
    [quorum] without a vote, though counted towards the quorum
    [majority] without a vote, and not counted towards the quorum
   *[neither] not counted towards the quorum or the majority
 }: { $seats }
finding-ruling-missing = Declared a conflict that nobody ruled on, which changes nothing in the result: { $seats }
finding-ruling-needed = Declared a conflict that nobody has ruled on, and the result depends on the ruling: { $seats }
finding-many-recused = More than a third of the members are ruled to have a conflict: { $recused } of { $in_post }
finding-doubled = { $vacant_in ->
    [yes] One vote less
   *[no] Left out
 }, because the person there holds another seat too and counts once: { $seats }
finding-vacancies = Vacant, and so { $vacant_in ->
    [yes] without a vote
   *[no] not counted among the members
 }: { $seats }
finding-alternates-unconfirmed = Somebody was noted as acting for these members, who have not confirmed it, which changes nothing in the result: { $seats }
finding-confirmation-needed = Somebody was noted as acting for these members, who have not confirmed it, and the result depends on it: { $seats }
finding-alternates-acting = { CAP(A($alternate)) } took part for: { $seats }
finding-presence-unconfirmed = Noted by somebody else as being there, after giving a proxy, which changes nothing in the result: { $seats }
finding-presence-needed = Noted by somebody else as being there, after giving a proxy, and the result depends on whether they were: { $seats }
finding-proxies-counted = Voted by proxy, which { $lodged_in ->
    [yes] counts towards the quorum too
   *[no] does not count towards the quorum
 }: { $seats }
finding-proxies-replaced = Voted after all, so their proxy was not needed: { $seats }
finding-not-counted = Not counted ({ $why ->
    [not-sent] the member says that they did not send this { $alternate }
    [not-entitled] no right to vote here
    [no-seat] nobody held the seat
    [lapsed] the member had missed too much to vote
    [not-notified] nobody was told of the { $alternate } beforehand
    [casting-only] the person presiding votes only to break a tie
    [alternate-over-limit] more were sent in place of members than the terms allow
    [alternate-acting] the { $alternate } acts in the seat
    [attending] the member took part, so no proxy was needed
    [proxy-over-limit] the holder carried as many proxies as allowed
    [organisation-split] the organisation’s votes disagree
    [not-the-lead] another seat casts the organisation’s vote
    [without-reason] a vote against counts only with a reason, and none was given
    [too-late] it came after voting had closed
   *[other] the terms do not count it
 }): { $seats }
finding-position-noted = { $organisation } wrote beforehand that it is { $position ->
    [for] for
    [against] against
   *[other] neither for nor against
 }; that is noted, and is not a vote
finding-organisation-absent = Nobody with a vote took part for { $organisation }, so nothing decided here commits it
finding-lacks-authority = Without authority of their own for this: { $seats }. It is deferred to the next meeting
finding-channel-not-allowed = The terms give no power to decide { $channel ->
    [remote] outside a meeting
    [urgent] urgently and alone
   *[other] in this way
 }
    .next = Please bring it to the next meeting.
finding-decided-remotely = Decided { $channel ->
    [urgent] urgently
   *[other] outside a meeting
 }, as the terms allow
finding-urgent-authority = { $why ->
    [not-the-office] The power to decide alone in urgent need is not with { $by }
    [vacant] Nobody held the office that may decide alone in urgent need
    [recused] { $by } was ruled to have a conflict, and so may not decide alone
    [not-in-person] Only { $by } in person may decide alone, and not { A($alternate) }
   *[other] { $by } may decide alone in urgent need
 }
finding-planned = It was agreed in the plan already, so it needs no vote: the next meeting ratifies it
finding-planned-asked = It was agreed in the plan already, and was put to the members
finding-commits-money = A member said that it commits money, so it counts as “{ $class }”; it was opened as “{ $opened_as }”
finding-consensus = { $count ->
    [0] Nobody objected
   *[other] Objected: { $objectors }
 }
finding-vote-follows = It can now be put to the vote
finding-failed-again = { $then ->
    [disputed] Not agreed by all a second time, so it goes to the dispute procedure
    [lost] Not carried this time either, and there it ends
    [deferred] Not carried, so it is put off
   *[other] Not agreed by all, so it goes to the next meeting
 }
finding-refused-unanimously = Refused unanimously, so there is no disagreement to refer to another meeting
finding-may-escalate = It may also be raised between the organisations themselves
finding-ratification = { $met ->
    [yes] The next meeting has ratified it
    [no] The next meeting did not ratify it, so the decision has ended
   *[other] The next meeting has to ratify it
 }
finding-signature = { $met ->
    [yes] An authorised signatory has signed it
   *[other] An authorised signatory has to sign it
 }
finding-signature-declined = The signatory has declined to sign it
finding-share = { $unit ->
    [organisation] { $for ->
        [one] One organisation voted for
       *[other] { $for } organisations voted for
     }
   *[other] { $for } voted for
 }, and { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
finding-majority = { $unit ->
    [organisation] { $for ->
        [one] One organisation voted for
       *[other] { $for } organisations voted for
     }
   *[other] { $for } voted for
 }, and { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
finding-unanimity = { $unit ->
    [organisation] { $for ->
        [one] One organisation voted for
       *[other] { $for } organisations voted for
     }
   *[other] { $for } voted for
 }, and { $needed ->
    [one] the only one
   *[other] all { $needed }
 } with a vote had to
finding-votes = { $unit ->
    [organisation] { $for ->
        [one] One organisation voted for
       *[other] { $for } organisations voted for
     }
   *[other] { $for } voted for
 }, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
finding-ceiling = { $of ->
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
 }: { $count }; the most allowed is { $needed }
finding-no-vote-for = Nobody voted for it, so it is not carried
finding-tie = There were as many votes for as against, { $for } each{ $tie_is ->
    [lost] , and a tie is not carried
    [carried] , and the terms say that this carries it
    [referred] , so the terms put it to somebody else
   *[other] { "" }
 }
finding-tie-of-some = As the rule for this vote counts them, there were as many votes for as against, { $for } each{ $tie_is ->
    [carried] , and the terms say that this carries it
    [referred] , so the terms put it to somebody else
   *[other] { "" }
 }
finding-casting-vote = { $met ->
    [unknown] { $presiding } presided and abstained. An abstention is not a casting vote, so it did not break the tie
   *[other] { $presiding } presided, and gave the casting vote: { $choice }
 }
finding-casting-not-given = { $why ->
    [declined] The casting vote was declined
    [lapsed] The casting vote was not given in time, and lapsed
   *[other] No one could give the casting vote, which needs someone who presides, is present and is not ruled out
 }
finding-casting-not-counted = A casting vote was given, and does not count: { $why ->
    [nobody-presides] nobody presided
    [vacant] nobody holds that seat
    [recused] the person who gave it was ruled to have a conflict
    [not-notified] nobody was told of the { $alternate } beforehand
    [alternate-over-limit] more were sent in place of members than the terms allow
    [no-tie] there was no tie that it could settle
   *[other] the terms give nobody one
 }

actor-chair = the { $chair }
actor-vice-chair = the vice-chair
actor-alternate-chair = an alternate chair
actor-member = a member
actor-voting-member = a member with a vote
actor-secretariat = the secretariat

finding-in-order = This is in order
finding-not-entitled = You have no vote on this decision: people in attendance may speak, but not vote
    .next = If you should be voting for a member, ask them to choose “Send { A($alternate) }” on the card.
finding-not-entitled-seated = { $seat } may speak, and has no vote of their own
finding-not-entitled-yours = You may speak on this, and have no vote: your seat has none
    .next = If you should be voting for another member, ask them to choose “Send { A($alternate) }” on the card.
finding-no-seat = You are not a member of this body, so you have no vote on this decision
    .next = If you should be voting for a member, ask them to choose “Send { A($alternate) }” on the card. If you are a member, please tell the secretariat.
finding-recused = You have no vote on this decision: it was ruled that there is a conflict
    .next = If you think that the ruling is wrong, speak to the person who made it before voting closes.
finding-closed = Voting has closed
    .next = The result is in the channel. To decide the matter again, somebody has to open a new decision.
finding-not-notified = Nobody was told beforehand who acts for { $seat }
    .next = Please tell the secretariat before the next decision.
finding-alternate-acting = { CAP(A($alternate)) } acts for { $seat } on this decision
    .next = Please speak to them: they can change their vote until voting closes.
finding-alternate-acting-yours = Your { $alternate } acts for you on this decision
    .next = Please speak to them: they can change their vote until voting closes.
finding-no-alternates = The terms of this body do not let you send { A($alternate) }
    .next = Please vote yourself.
finding-alone-no-ballots = One person decides this alone, so nobody votes on it
    .next = You need do nothing: the members are told the result.
finding-may-not-open = Only { $who } can open { $channel ->
    [remote] a decision outside a meeting
    [urgent] an urgent decision
   *[other] a decision
 }
    .next = Please ask them to open it.
finding-not-in-person = { CAP(A($alternate)) } cannot use this power
    .next = Please ask the member in person.
finding-plan-not-alone = The next meeting ratifies what was agreed in the plan, so nobody decides it alone
    .next = Please open it to the members instead.
finding-reason-needed = Please say why it cannot wait for a meeting
finding-consensus-first = You must try to agree before you hold a vote
    .next = Please look for agreement in discussion first.
finding-closes-in-the-past = That deadline has passed already
    .next = Please choose a later one.
finding-open-too-short = Votes must stay open for { $days ->
    [one] at least one day
   *[other] at least { $days } days
 }: the earliest deadline is { $earliest }
    .next = Please choose a later one.
finding-no-proxies = The terms of this body do not allow proxy votes
    .next = Please vote yourself, or send { A($alternate) }.
finding-proxy-over-limit = { $holder } already carries as many proxies as the terms allow ({ $most })
    .next = Please choose another member, or vote yourself.
finding-holder-not-entitled = { $holder } has no vote here, so cannot carry a proxy
    .next = Please choose another member.
finding-holder-recused = { $holder } was ruled to have a conflict, so cannot carry a proxy
    .next = Please choose another member.
finding-person-needed = Please choose a person
finding-already-a-member = { $person } is a member of this body already
    .next = { $has_proxies ->
        [yes] Please choose somebody who is not a member, or give that member a proxy.
       *[no] Choose someone who isn’t a member. A non-voting member can deputise only for their own organisation’s voting member.
     }
finding-acts-for-another = { $person } already acts for another member: { $seats }
    .next = Please choose somebody else.
finding-rules-on-the-seat = { $person } has been asked to rule on a conflict of { $seat }, and so cannot act for them
    .next = Please choose somebody else.
finding-rules-on-the-seat-yours = { $person } has been asked to rule on your conflict, and so cannot act for you
    .next = Please choose somebody else.
finding-alternate-of-an-alternate = { CAP(A($alternate)) } cannot send { A($alternate) } in turn
    .next = Please tell the member, who can ask somebody else.
finding-no-casting-vote = The terms of this body give nobody a casting vote
    .next = You need do nothing.
finding-no-tie = The vote is not tied, so no casting vote is needed
    .next = You need do nothing.
finding-own-conflict = Nobody rules on a conflict of their own
    .next = Somebody else has been asked to rule.
finding-no-signature = The terms of this body ask for no signature
    .next = You need do nothing.
finding-not-signatory = Only an authorised signatory can sign this decision
    .next = The signatories have been asked already. If you are one of them, please tell the secretariat: the register does not say so.
finding-signed-by-decider = You decided this alone, so you cannot sign it as well
    .next = Another signatory has to sign it.
finding-signatory-voted = You had a part in this decision, so you cannot sign it as well
    .next = Another signatory has to sign it.
finding-signatory-recused = It was ruled that you have a conflict in this decision, so you cannot sign it
    .next = Another signatory has to sign it.
finding-no-such-meeting = The terms have no meeting of the kind “{ $kind }”
    .next = Please choose another kind.
finding-may-not-call = Only { $who } can call such a meeting
    .next = Please ask them to call it.
finding-matters-needed = The notice must say what is to be discussed
    .next = Please name the matters.
finding-not-agreed = These have to agree first: { $missing }
    .next = Please ask them.
finding-may-not-close = Only { $who } can close the meeting
    .next = Please ask them.
finding-financial-log = The financial log has to be completed first, even if there is nothing to record
    .next = Please complete it, then close the meeting.
finding-no-ratification = The terms of this body do not ask for this to be ratified
    .next = You need do nothing.
finding-may-not-ratify = Only { $who } can record what the meeting decided
    .next = Please ask them.
finding-notice = { $met ->
    [yes] The notice is long enough
   *[other] The notice is too short
 }: { $clear_days ->
    [one] one { $count ->
        [days] day
        [working-days] working day
       *[other] clear day
     } is
   *[other] { $clear_days } { $count ->
        [days] days
        [working-days] working days
       *[other] clear days
     } are
 } needed, { $met ->
    [yes] and the earliest day was { $earliest }
   *[other] so the earliest day is { $earliest }
 }
    .next = Please choose a later day.
finding-no-notice-named = The terms do not say how long the notice for such a meeting must be
finding-held-before-notice = The meeting would be held before its notice goes out
    .next = Please choose a later day.
finding-notice-hours = { $met ->
    [yes] The notice is long enough: { $hours ->
        [one] one hour is
       *[other] { $hours } hours are
     } needed, and the earliest time was { $earliest }
   *[other] The notice is too short: { $hours ->
        [one] one hour is
       *[other] { $hours } hours are
     } needed, so the earliest time is { $earliest }
 }
    .next = Please choose a later time.
finding-open-few-hours = Votes must stay open for at least { $hours ->
    [one] one hour
   *[other] { $hours } hours
 }: the earliest deadline is { $earliest }
    .next = Please choose a later one.
finding-open-many-hours = Votes may stay open for { $hours ->
    [one] one hour
   *[other] { $hours } hours
 } at the most, until { $latest }
    .next = Please choose an earlier deadline.
finding-lapsed = Not counted among the members, for they missed too many meetings or votes: { $seats }
finding-vote-lost = You have no vote on this: you missed { $what ->
    [votes] { $number ->
        [one] a vote
       *[other] { $number } votes running
     }
   *[other] { $number ->
        [one] a meeting
       *[other] { $number } meetings running
     }
 }
    .next = You can vote again once you come to a meeting.
finding-alternate-too-late = For this meeting, members had to say by { $until } who comes in their place
    .next = Please come yourself, or send apologies.
finding-alternate-too-often = Nobody can come in this member’s place again this year: the terms allow it for { $number ->
    [one] one meeting
   *[other] { $number } meetings
 } a year
    .next = Please come yourself, or send apologies.
finding-members-decide = By these terms members decide themselves whether a conflict keeps them from voting: { $seat }
    .next = Please ask them to declare it.
