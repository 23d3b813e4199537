### Why an action was refused, what is wrong with a form, and what each rule found.
###
### finding-CODE has no final full stop, because its clause follows. If it only ever appears on a field, it starts with
### the fix. Otherwise it gives the reason, and .next gives the fix: last in a refusal, first on a field.
### .vote replaces the reason when the refused action was a vote, and .field replaces both on a field.

## What did not happen. One of these starts every refusal.

refused = Nothing was recorded.
refused-own-vote = Your vote was not recorded.
refused-vote-change = Your vote was not changed.
refused-vote-for-member = The member’s vote was not recorded.
refused-response = Your response was not recorded.
refused-declaration = Your declaration was not recorded.
refused-ruling = Your ruling was not recorded.
refused-request = Your request was not sent.
refused-reminder = No reminder was sent.
refusal-reading = How this is read: { $said }{ $cited }.
day-at-time = { $day } at { $time }
finding-unknown = A rule in the terms of reference applies here
sentence-missing = The reason can’t be shown, because of a fault in Quorate
finding-in-order = This is in order

## Finding a decision

finding-no-such-decision = That decision isn’t in this workspace
    .next = Type /quorate decisions to see the decision log.
    .next-away = On Home, open your committee and choose Decisions.
finding-no-such-reference = No decision here has the reference “{ $typed }”
    .next = { $near ->
        [none] A reference looks like cluster-2026-1. Type /quorate decisions to see them all.
       *[other] Did you mean { $near }? Type /quorate decisions to see them all.
     }
    .next-away = On Home, open your committee and choose Decisions.
finding-no-such-body = That committee isn’t in this workspace
finding-no-such-offer = That request no longer exists
finding-which-decision = More than one decision matches: { $refs }
    .next = Choose one, or type its reference after the command.
finding-decision-elsewhere = This isn’t a committee’s channel
    .next = Choose a decision, or type its reference after the command.
finding-no-decision-here = No vote is open here
    .next = For a past decision, type its reference after the command.
finding-none-closed-here = No vote has closed here yet
    .next = For another committee’s decision, type its reference after the command.
finding-nothing-closed-here = No vote has closed here yet
    .next = { $refs_count ->
        [one] Choose the open vote to see its details.
       *[other] Choose an open vote to see its details.
     }

## Voting

finding-no-seat = You’re not a member of this committee
    .next = If you should be a member, tell the secretary.
    .vote = Only members can vote
finding-not-entitled = Only voting members can do this
    .next = To deputise for a member, ask them to choose “I’m away”.
    .vote = Only members can vote
finding-not-entitled-seated = { $seat } can speak but not vote
finding-not-entitled-yours = In your role you can speak but not vote
finding-not-a-voting-member = Only voting members can do this
    .next = To deputise for a member, ask them to choose “I’m away”.
    .vote = Only members can vote
finding-not-your-seat = You’re not deputising for { $seat }
    .next = If you should be, ask them to choose “I’m away”.
finding-seat-left = You’re no longer { $seat }
    .next = If you voted before you left the role, that vote still counts.
finding-member-not-away = You can vote for { $seat } only when you’re covering for them
    .next = You’ll get a message when you’re needed.
finding-vote-not-covered = Your cover for { $seat } doesn’t include this vote
    .next = They may have voted already or given a proxy, or a ruling may apply. The rest of your cover is unchanged.
finding-already-your-deputy = You’ve already named { $person }
    .next = To ask for cover, choose I’m away.
finding-cover-over = This cover has already ended
finding-not-recording-absence = Only the { CAP($chair) } or the secretary can record another member’s absence
finding-not-ending-cover = Only an officer can end another member’s cover
    .next = Ask the secretary.
finding-cover-in-own-vote = You can’t end this cover while { $ref } is open, because you have a vote in it
    .next = Ask an officer who has no vote, or wait until voting closes.
finding-cover-in-own-meeting = You can’t end this cover during a meeting at which you have a vote
    .next = Ask an officer who has no vote, or wait until the meeting ends.
finding-absent-not-a-member = Choose another member of this committee
finding-absence-over = This absence has already ended
finding-cover-not-started = You don’t start deputising for { $seat } until { $day }
    .next = Until then, the member votes.
finding-cover-period-over = Your cover for { $seat } ended on { $day }
    .next = Any vote you cast by then still counts. Otherwise the member can vote.
finding-predecessor-has-voted = The previous { $seat } has already voted, and that vote counts
    .next = You can take part in any vote that starts from now on.
finding-several-seats = You have one vote, in the first of your roles: { $seats }
    .next = Use the vote buttons.
finding-one-person-one-vote = You’ve already voted as { $seat }, and no one can vote twice
    .next = That vote counts.
finding-already-voted = { $seat } has already voted, and that vote counts
finding-already-voted-yours = You’ve already voted, so no one else can vote for you
    .next = { $may_change ->
        [yes] You can change your vote until voting closes.
       *[other] Your vote counts, and can’t be changed.
     }
finding-principal-has-voted = { $seat } has already voted, and that vote counts
finding-alternate-has-voted = The { $alternate } for { $seat } has already voted, and that vote counts
finding-alternate-has-voted-yours = Your { $alternate } has already voted, and that vote counts
    .next = { $may_change ->
        [yes] They can change it until voting closes, but only while they’re covering for you.
       *[other] It can’t be changed.
     }
finding-other-alternate-has-voted = Another { $alternate } has already voted for { $seat }, and that vote counts
    .next = { $may_change ->
        [yes] They can change it until voting closes, but only while they’re covering for you.
       *[other] It can’t be changed.
     }
finding-alternate-acting = { CAP(A($alternate)) } is acting for { $seat } in this vote
    .next = Give the { $alternate } your views before voting closes.
finding-alternate-acting-yours = Your { $alternate } is acting for you in this vote
    .next = Give them your views before voting closes.
finding-ballot-stands = Votes can’t be changed once cast
finding-vote-lost = You can’t vote, because { $what ->
    [votes] you didn’t take part in { $number ->
        [one] a vote
       *[other] { $number } votes in a row
     }
   *[other] you were absent from { $number ->
        [one] a meeting
       *[other] { $number } meetings in a row
     }
 }
    .next = You can vote again once you attend a meeting.
finding-alone-no-ballots = This is chair’s action, so there is no vote
finding-still-discussed = Voting doesn’t open until { $earliest }
    .next = You’ll be asked to vote then.
finding-closed = Voting has closed
finding-decision-closed = Voting closed on { $closed_at }
finding-decision-withdrawn = This proposal has been withdrawn
    .next = If it still needs a decision, start a new vote.
finding-decision-still-open = Voting is still open
    .next = Try again after it closes.
finding-not-the-opener = Only the { $chair } or the person who started the vote can do this
    .next = That right ends when they leave their role.
finding-not-acting-for-chair = Only the { $chair }, someone acting for the { $chair } on this vote or the person who started it can do this
    .next = Ask { $people }.
finding-ruled-out-of-withdrawing = You can’t withdraw, change or restart this, because you are ruled out and others have voted
    .next = Ask another officer to withdraw it.
finding-ruling-before-withdrawing = Others have voted, so you can’t withdraw, change or restart this until your interest is ruled on
    .next = Wait for the ruling.
finding-answers-are-in = The proposal can’t be corrected, because someone has already voted, responded or seconded it
    .next = Withdraw it, then start a new vote.
finding-mistake-at-meeting = A motion can’t be corrected once it has been put
    .next = Withdraw it, then put the corrected motion.
finding-not-extending = Only the { $chair } can extend a vote, or the next officer if the { $chair } is away or has an interest
finding-extended-already = This vote has already been extended once
    .next = If it needs longer, withdraw it and start a new vote.
finding-no-vote-outstanding = No one has yet to vote, so there is no need for more time
    .next = Wait for voting to close.
finding-no-deadline-to-extend = A motion at a meeting has no deadline to extend
    .next = Close the vote at the meeting when everyone has voted.
finding-open-for-the-maximum = This vote is already open for as long as the rules allow
finding-extension-out-of-range = Choose a time after { $closes_at }, and no later than { $latest }
finding-not-reminding = Only the { $chair }, the secretary or the person who started the vote can send reminders
finding-nobody-to-remind = Everyone else has already voted or responded
finding-early-close = { $why ->
    [all-answered] Everyone who can vote has voted, so voting can close early
    [outcome-certain] Nothing can change the result, so voting can close early
    [too-soon] The vote has not been open for the minimum time
    [ruling-pending] A declared interest is awaiting a ruling
    [money] A vote on spending stays open until its deadline
    [not-in-terms] The rules do not allow voting to close early
   *[other] Voting stays open until the deadline
 }
finding-practice-elsewhere = Practice votes are held in a committee’s channel
    .next = Type /quorate practice there.
finding-practice-held = A practice vote is already open in this channel
    .away = A practice vote is already open
finding-practice-over = This practice vote has ended
    .next = Type /quorate practice to start another.
    .next-away = Ask the secretary if you’d like another.
finding-not-your-practice = Only { $by } can end this practice vote early
    .next = It closes on { $ends_at }.

## Consensus, spending and members' statements

finding-no-consensus-sought = This proposal isn’t at the consensus stage
    .next = If voting is open, use the vote buttons.
finding-vote-already-open = This proposal has already been put to members
    .next = Use the buttons on its card.
    .next-away = Go to Home to vote.
finding-vote-comes-later = There’s no vote yet, because members are first asked whether they agree
    .next = Choose “Agree” or “Raise a concern”.
finding-no-block = Your rules don’t allow a block
    .next = Choose “Raise a concern” instead.
finding-seat-has-answered = Someone else has already responded for { $seat }, and that response counts
    .next = If it’s wrong, speak to them.
finding-not-moving-on = Only the person in the chair can move to a vote
    .next = If you don’t agree, choose “Raise a concern”.
finding-too-late-to-vote = There isn’t enough time for a vote before { $closes_at }
    .next = Let the proposal close, then start a new vote.
finding-consensus-first = Members must try to reach consensus before a vote
    .next = Discuss the proposal first.
finding-no-deferral = Your rules don’t defer a proposal when a member needs authority
    .next = You can abstain, or tell the { $chair } what you need.
finding-nothing-to-take-back = { $seat } isn’t recorded as needing authority
    .next = You can vote.
finding-no-position-wanted = Your rules don’t provide for written positions
    .next = You can share your views instead.
finding-no-organisation = You don’t represent an organisation on this committee
    .next = You can share your views instead.
finding-organisation-unknown = Choose an organisation that you represent
finding-no-approval-wanted = Your rules don’t require an organisation to approve its member’s vote
    .next = Raise it in the discussion, or vote against.
finding-approval-too-late = The time for asking for your organisation’s approval has passed
    .next = Raise it at the next meeting.
finding-money-by-members = Only members who can vote on this can report that it involves spending
    .next = Tell the { $chair } or another member.
finding-not-your-word = Only the member who reported the spending can withdraw that report
    .next = Speak to them or the { $chair }.
finding-no-money-said = No one has reported that this involves spending
finding-money-said-before = You’ve already reported spending here, and the report was withdrawn
    .next = Another member can still report it.
finding-money-taken-back = { $planned ->
    [yes] { $by } now says this is in the agreed plan, so the usual spending rule no longer applies
   *[no] { $by } now says this involves no spending, so the spending rule no longer applies
 }
    .next = Check with everyone present. Anyone who disagrees can say so on the card.
    .next-away = Check with everyone present. Anyone who disagrees can say so in the vote’s Details.
finding-money-just-taken-back = You’ve just said the spending rule doesn’t apply, and members have { $minutes } minutes to disagree
    .next = Check with everyone present, then close the vote.
finding-money-stands = You can overrule a spending report only if it caused a new vote, comes from one member and names no amount
    .next = Ask the member to withdraw it, or continue under the spending rule.
finding-judged-as-money = The spending rule already applies, because the type of decision is “{ $class }”
finding-no-money-class = Your committee has no separate rule for spending, so nothing would change
    .next = You can vote against, or share your views.
finding-no-stop = Your rules don’t let members stop a vote
    .next = Ask the person who started it to withdraw the proposal.
finding-no-meeting-on-request = Your rules don’t let members require a meeting
    .next = Ask the { $chair } to call one.
finding-enough-ask = This has the support that the rules require
finding-too-few-ask = { $needed ->
    [0] This does not have the support that the rules require
   *[other] This has the support of { $count } of the { $needed } members needed
 }
    .next = Ask more members to support it.
finding-petition-over = This request has already been met or withdrawn
finding-joined-already = You already support this request

## Votes recorded by the secretary

finding-not-the-secretariat = Only the secretary can record a vote for a member
    .next = Pass it to the secretary, or ask the member to vote in Slack.
    .next-away = Pass it to the secretary, or ask the member to vote online.
finding-own-vote-recorded = You can’t record your own vote this way
    .next = Use the vote buttons.
finding-nobody-in-seat = That role was vacant when the vote started
    .next = Choose someone who was a member then.
finding-no-recorded-vote = No one has recorded a vote for you on this proposal
finding-votes-themselves = { $seat } has objected to a vote recorded for them, so you can’t record another
    .next = Ask them to vote in Slack before voting closes.
    .next-away = Ask them to vote online before voting closes.
finding-already-objected = You’ve already objected to this vote
    .next = To withdraw your objection, open this form again.
finding-no-objection = You have no objection to withdraw
finding-opened-again = Your objection can’t be withdrawn, because the proposal has already been put again as { $ref }
finding-counted-in-minutes = The record is final, because the meeting’s minutes have been approved
    .next = The proposal can go to a new vote.

## Deputies and proxies

finding-no-alternates = Your rules don’t allow { A($alternate) }
    .next = Vote yourself if you can.
finding-no-proxies = Your rules don’t allow proxy votes
    .next = Vote yourself, or ask { A($alternate) } if your rules allow one.
finding-nobody-to-stand-in-for = Only members can ask someone to cover for them
    .next = If you should be a member, tell the secretary.
finding-person-needed = Choose a person
finding-not-in-workspace = That person has no active account in this workspace
    .next = Choose someone else, or add them by email.
finding-already-a-member = { $person } is already a member of this committee
    .next = { $has_proxies ->
        [yes] Choose someone who isn’t a member, or ask for a proxy instead.
       *[no] Choose someone who isn’t a member. A non-voting member can deputise only for their own organisation’s voting member.
     }
finding-acts-for-another = { $person } is already deputising for { $seats }
    .next = Choose someone else.
finding-already-named = { $person } has already been asked to cover that time
    .next = Type /quorate acting to see or end the arrangement.
    .next-away = To see or end the arrangement, open Settings, then Deputies and proxies.
finding-rules-on-the-seat = { $person } has been asked to rule on an interest declared by { $seat }, so can’t deputise for them
    .next = Choose someone else.
finding-rules-on-the-seat-yours = { $person } has been asked to rule on your interest, so can’t deputise for you
    .next = Choose someone else.
finding-alternate-of-an-alternate = { CAP(A($alternate)) } can’t appoint another { $alternate }
    .next = Tell the member, who can ask someone else.
finding-alternate-too-late = The deadline for naming { A($alternate) } for this meeting was { $until }
    .next = Attend yourself, or send apologies.
finding-alternate-too-often = A member can send { A($alternate) } to only { $number ->
    [one] 1 meeting
   *[other] { $number } meetings
 } a year
    .next = Attend yourself, or send apologies.
finding-not-notified = No { $alternate } was named in advance for { $seat }
    .next = Tell the secretary before the next vote.
finding-not-named-before = { $person } wasn’t named as { $alternate } for { $seat } before the meeting started
    .next = Only someone named in advance can deputise.
finding-alternates-have-no-vote = Your rules don’t let { A($alternate) } vote
    .next = The member can still vote, or give a proxy if your rules allow one.
finding-too-many-deputies = You can’t vote, because only { $number } can deputise at once and others were named first
    .next = The member can vote instead, but at a meeting only if present.
finding-without-authority = You’re deputising for { $seat } without authority to vote
    .next = You can still attend and speak. To vote, ask them for authority.
finding-not-in-person = { CAP(A($alternate)) } can’t use this power
    .next = Ask the member to do it.
finding-not-confirmed = Until { $seat } confirms that you’re deputising, you can only vote
    .next = Ask them to check their messages from Quorate.
finding-not-sent = { $seat } says they did not send { $person }
    .next = If that was a mistake, the member can correct it with /quorate away.
    .next-away = If that was a mistake, the member can correct it by pressing I’m away.
finding-not-the-member = Only the member can confirm who deputised for them
finding-not-the-nominee = Only the person who was asked can accept or decline
finding-not-the-mandate = Only the member or the person covering for them can end this
finding-already-answered = This request has already been answered
    .next = If that was a mistake, speak to the person who asked.
finding-offer-ended = This request was cancelled, replaced or is no longer needed
finding-authority-missing = Choose whether they can vote for you
finding-scope-unknown = Choose what you’ll miss
finding-meeting-unknown = Choose an upcoming meeting
finding-last-day-missing = Choose the last day
finding-proxy-must-be-instructed = Your rules require you to tell your proxy how to vote
    .next = Choose For, Against or Abstain.
finding-proxy-to-oneself = You can’t be your own proxy
    .next = Choose another member.
finding-proxy-over-limit = { $holder } already holds { $most ->
    [one] 1 proxy
   *[other] { $most } proxies
 }, the most allowed
    .next = Choose another member.
finding-holder-not-entitled = { $holder } has no vote, so can’t hold a proxy
    .next = Choose another member.
finding-holder-has-no-seat = Only a voting member can hold a proxy
    .next = Choose another member.
finding-holder-recused = { $holder } can’t hold a proxy on this, because of an interest
    .next = Choose another member.
finding-proxy-chain = { $seat } has given their own proxy, so can’t take on someone else’s
    .next = Choose another member, or vote yourself.
finding-proxy-chain-yours = You’ve given your own proxy, so can’t take on someone else’s
    .next = You can still vote yourself.
finding-alternate-acts = { $seat } already has { A($alternate) }, so needs no proxy
finding-alternate-acts-yours = Your { $alternate } is voting for you, so you don’t need a proxy
finding-proxy-not-accepted = You haven’t accepted this proxy yet
    .next = Accept the request in your messages from Quorate, then vote.
finding-proxy-is-instructed = { $seat } has already chosen how this proxy votes
    .next = It will be counted when voting closes.
finding-carrier-left = You’re no longer a member, so you can’t hold a proxy for { $seat }
    .next = Tell them, so they can vote or ask another member.
finding-not-the-proxy-holder = Only the member who was asked to hold this proxy can do this
finding-not-the-grantor = Only the member who gave this proxy can cancel it
finding-no-meeting-now = No meeting is in progress
    .next = Between meetings, just vote. If you and your { $alternate } both vote, the first vote counts.
finding-nobody-in-your-seat = This { $alternate } isn’t recorded as present for { $seat }
    .next = Ask the secretary to check the attendance.
finding-item-still-open = A member can’t take over from their { $alternate } during a vote
    .next = Try again once the vote on { $ref } has closed.
finding-not-the-leave = Only the person in the chair can agree to this
finding-no-seat-here = Only members can send views in advance
    .next = If you attend, you can give yours at the meeting.
finding-not-naming-a-stand-in = Only the { $chair } can ask a member to take the chair
finding-no-stand-in = Your rules don’t let another member stand in for the { $chair }
    .next = Choose someone who isn’t a member.
finding-stand-in-is-a-member = { $person } isn’t another member, so can’t take the chair
    .next = Choose another member.
finding-stand-in-is-away = { $person } will be away for that meeting
    .next = Choose another member.
finding-stand-in-for-a-meeting = A member can stand in as { $chair } for only one meeting or vote at a time
    .next = Choose a meeting or an open vote.

## Interests and rulings

finding-recused = You can’t vote on this, because of a ruling on an interest
    .next = If you think the ruling is wrong, speak to the person who made it.
finding-ruled-to-leave = You must withdraw from this, because of a ruling on an interest
    .next = If you think the ruling is wrong, speak to the person who made it.
finding-not-presiding = Only the person who was asked to rule on this can do so
finding-not-presiding-presided = Only { $presiding } can rule on this
finding-own-conflict = You can’t rule on your own interest
    .next = Someone else has been asked to rule.
finding-ruling-own-conflict = You can’t rule on your own interest
    .next = Someone else has been asked to rule.
finding-members-decide = Under your rules, { $seat } decides whether their own interest stops them voting
    .next = Ask them to declare it.
finding-ruling-needs-reason = This ruling has already applied to a vote or meeting
    .next = Use Change ruling, and give a reason.
finding-ruling-unchanged = This ruling already applies
    .next = Choose a different ruling.
finding-interest-withdrawn = This interest has already been withdrawn
finding-interest-stands = The request to withdraw this interest has already been refused
finding-interest-business-over = The vote or agenda item is over
    .next = You can ask if it comes back.
finding-nothing-to-rule-on = No vote or agenda item on this is open
    .next = You can change the ruling when it comes back.
finding-nobody-to-abstain = Choose a member who has a vote
finding-abstains-already = Choose another member. { $seat } already has no vote on this
finding-item-unruled = A ruling is still needed on an interest declared by { $seats }
    .next = The person in the chair must rule first, from their messages.
finding-declared-something = An interest has already been declared for { $seat } at this meeting
    .next = If that was a mistake, use Declared in error on your receipt or ruling.
finding-declarations-unasked = { $count ->
    [one] 1 member present has
   *[other] { $count } members present have
 } not said whether they have an interest
    .next = Take declarations of interest first, in Run meeting.
finding-not-of-this-body = Only people on this committee can declare or read interests
    .next = If you should be on it, tell the secretary.
finding-no-seat-to-declare-for = Only members and those deputising for them declare interests at a meeting
    .next = To add to the register of interests, type /quorate declare.
    .next-away = To add to the register of interests, press Declare an interest on Home.
finding-not-your-interest = Only the person who declared an interest can change or end it
finding-no-such-interest = That interest is no longer in the register
    .next = Type /quorate interests to see the register.
    .next-away = On Home, open your committee and choose Interests.
finding-interest-ended = That interest has already been ended or changed
    .next = Type /quorate interests to see the register.
    .next-away = On Home, open your committee and choose Interests.
finding-interests-stand = You still have { $count ->
    [one] 1 interest
   *[other] { $count } interests
 } in the register
    .next = Type /quorate interests and end any that no longer apply.
    .next-away = Open the Register of interests and end any that no longer apply.
finding-kind-unknown = Choose the type of interest
finding-nature-empty = Describe your interest
finding-interest-declared-already = You’ve already declared this interest in this matter
    .next = That declaration still stands.
finding-last-day-before-first = Choose { $first } or later. The end can’t be before the start
finding-last-day-passed = Choose today or later. A period that is over can’t be entered
finding-change-before-first = Choose { $first } or later, or leave this blank. The change can’t be before the interest started
finding-same-matter-unanswered = Choose whether this continues the earlier proposal
finding-recused-on-matter = You can’t take chair’s action on this, because of the ruling on your interest in { $ref }
    .next = Members can decide it by a vote or at a meeting.
finding-recused-on-agenda-item = You can’t take chair’s action on this, because you were ruled out when it was on an agenda
    .next = Members can decide it by a vote or at a meeting.
finding-no-one-to-confirm = You have an interest in earlier business, and no one else can confirm that this is a different matter
    .next = Members can decide it by a vote or at a meeting.
finding-not-the-reviewer = Only someone who rules on interests, and has none in either proposal, can answer
    .next = Tell the secretary what you know.
finding-matter-answered = This question has already been answered

## Starting a vote or taking chair's action

finding-may-not-open = Only { $who } can { $channel ->
    [remote] start a vote between meetings
    [urgent] take chair’s action
   *[other] put a motion
 }
    .proposal = { $who } will decide whether to start this vote.
finding-deputy-may-not-open = Only { $who } can { $channel ->
    [remote] start a vote between meetings
    [urgent] take chair’s action
   *[other] put a motion
 }
    .next = Deputising doesn’t include this. Ask { $who } to do it, or ask the secretary to put it to a meeting.
finding-deputy-may-not-act-alone = Only { $who } can take chair’s action
    .next = Start an urgent vote instead.
finding-not-proposing-a-deputy = Only the secretary can ask the members to name a deputy
    .next = Ask the secretary.
finding-no-deputy-needed = The members can’t name a deputy now
    .next = They can only if your rules allow it, and the { CAP($chair) } is recorded as away and has none.
finding-request-closed = This request is closed
    .next = You don’t need to do anything.
finding-channel-not-allowed = The rules do not allow { $channel ->
    [remote] votes between meetings
    [urgent] chair’s action
   *[other] a decision to be made this way
 }
    .next = Take it to the next meeting.
finding-nobody-to-open = No one currently in post can start a vote between meetings
    .next = Take your proposal to the next meeting.
finding-not-asked-for-meeting = Only someone who can call the meeting can answer this request
finding-draft-hidden = You can’t open this draft, because it lists an item that you can’t read
    .next = Decline it, and ask the secretary to leave that line out. The item will still be on the agenda.
finding-proposal-answered = This proposal has already been accepted, declined or withdrawn
finding-not-a-member-here = Only members of this committee can do this
finding-class-not-here = A decision of the type “{ $class }” cannot be made this way
    .next = Choose another type or way of deciding, or type /quorate clauses to see the rule.
    .next-away = Choose another type or way of deciding, or open Terms of reference to see the rule.
finding-class-not-at-this-meeting = A decision of the type “{ $class }” needs a different type of meeting
finding-plan-not-alone = Items in the agreed plan are ratified at a meeting, not decided by chair’s action
    .next = Put it to the members instead.
finding-first-round-missing = This type is for a second vote
    .next = Put the proposal as “{ $class }” first.
finding-lost-too-lately = This proposal was not carried, and can’t be put again before { $earliest }
finding-still-in-dispute = This is in the dispute procedure, because { $ref } was not agreed a second time
    .next = When the procedure ends, mark it as done in /quorate todo. A new vote can then start.
    .next-away = When the procedure ends, mark it as done under Tasks. A new vote can then start.
finding-reason-needed = Say why this can’t wait for a meeting
finding-consultation-needed = Say who was consulted. You must consult { $whom } first
finding-title-empty = Enter a title
finding-text-empty = Enter the proposal
finding-reason-empty = Give a reason
finding-note-empty = Fill this in. It’s needed for the record
finding-matter-empty = Enter a title for each item
finding-words-empty = Enter some text
finding-plan-line-empty = Enter the line of the agreed plan
finding-sum-not-in-both = Use the same amounts in both languages. { $named } appears in only one
finding-class-unknown = Choose the type of decision
finding-class-has-no-money = Choose a type for spending, or remove the cost. This type is for decisions with no spending
finding-class-replaces-spending = Enter the whole cost as spending, even if it hasn’t changed. To stop the spending on { $ref }, choose to rescind it instead
finding-replaced-not-in-force = Choose another decision, or leave this blank. That one isn’t in force on this item
finding-money-unsaid = Choose whether this involves spending
finding-cost-not-here = Check the cost{ $way ->
    [urgent] , or start a vote instead. Chair’s action
    [urgent-or-meeting] , or take this to a meeting. Chair’s action
    [remote] , or take this to a meeting. A vote between meetings
   *[other] { "." } A meeting
 } can’t spend { $line ->
    [over] more than { $pounds }
   *[other] { $pounds } or more
 }
finding-budget-unnamed = Choose a budget
finding-budget-ends-first = Choose a last day that isn’t before the first
finding-amount-missing = Enter the cost. This type of decision needs one
finding-amount-zero = Enter an amount above 0. If it isn’t known yet, enter the most it could be
finding-amount-negative = Enter an amount that isn’t negative
finding-amount-too-large = Enter a smaller amount, with up to { $digits } digits including decimals
finding-amount-not-a-number = Enter an amount like 12,500 or 1,234.50, in { $currency }. Quorate can’t read “{ $typed }”
finding-amount-or-not-stated = Enter the cost. If no sum was agreed, type “not stated”
finding-amount-before-online-vote = Enter the cost. A vote online needs one
finding-amount-unclear = Write the amount in figures. “{ $named }” could mean { $less } or { $more }

## Deadlines and dates

finding-open-too-short = Votes must stay open for at least { $days ->
    [one] 1 day
   *[other] { $days } days
 }
    .next = Choose { $earliest } or later.
finding-open-few-hours = Votes must stay open for at least { $hours ->
    [one] 1 hour
   *[other] { $hours } hours
 }
    .next = Choose { $earliest } or later.
finding-open-too-long = Votes can stay open for { $days ->
    [one] 1 day
   *[other] { $days } days
 } at most
    .next = Choose { $latest } or earlier.
finding-open-many-hours = Votes can stay open for { $hours ->
    [one] 1 hour
   *[other] { $hours } hours
 } at most
    .next = Choose { $latest } or earlier.
finding-closes-in-discussion = Choose a later deadline. The discussion period lasts until { $earliest }
finding-closes-in-the-past = Choose a deadline in the future
finding-deadline-past = Choose a deadline in the future
finding-deadline-missing = Choose the date and time that voting closes
finding-deadline-too-far = Choose a date within { $days } days
finding-deadline-unreadable = Choose the date and time again
finding-deadline-does-not-exist = Choose { $first } or { $second }. The clocks go forward that night, so the time you chose doesn’t exist
finding-deadline-happens-twice = Choose { $first } or { $second }. The clocks go back that night, so that time comes twice
finding-deadline-at-midnight = Choose 23:59 on { $before } or on { $day }. 00:00 is the start of the day, not the end
finding-zone-unknown = Choose a time zone such as Europe/London
finding-time-unreadable = Choose the time again
finding-ends-before-start = Choose a time after the meeting started
finding-day-missing = Choose a date
finding-day-unreadable = Choose the date again
finding-due-unreadable = Choose the date again
finding-day-past = Choose a later date. { $day } has passed
finding-day-order = Choose a last day that isn’t before the first
finding-leaving-days-differ = Choose the day after their last day, or leave this blank
finding-leaver-cannot-join = Remove this tick. Someone who is leaving can’t join the meeting

## Text that is too long

finding-title-too-long = Shorten the title by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-text-too-long = Shorten the text by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-reason-too-long = Shorten the reason by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-name-too-long = Shorten the name by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-note-too-long = Shorten the note by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-words-too-long = Shorten this by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-nature-too-long = Shorten this by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-organisation-too-long = Shorten this by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-plan-line-too-long = Shorten this by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-agreed-too-long = Shorten this by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }
finding-matter-too-long = Shorten “{ $title } …” by { $over ->
    [one] 1 character
   *[other] { $over } characters
 }

## Casting votes, signatures and ratification

finding-not-the-casting-voter = Only the person in the chair has the casting vote
finding-no-casting-vote = Your rules don’t give anyone a casting vote
finding-no-tie = The vote isn’t tied, so no casting vote is needed
finding-no-tie-to-break = This proposal isn’t waiting for a casting vote
finding-casting-given = The casting vote has already been given: { $choice }
    .next = It can’t be changed, but the proposal can go to a new vote.
finding-casting-ended = { $why ->
    [declined] The casting vote was declined
    [lapsed] The casting vote can no longer be used
   *[other] No one is left who can give the casting vote
 }
    .next = The proposal is not carried. It can go to a new vote.
finding-matter-being-voted-on = A vote on the same business, { $ref }, has no result yet
    .next = Wait for the result, which someone may have to confirm. A vote that is still open can be withdrawn instead.
finding-casting-vote-first = An earlier vote on this, { $ref }, is tied and waiting for a casting vote
    .next = That must be given or declined first. Or put the tied proposal again, unchanged.
finding-casting-awaits-ruling = Your casting vote waits for the ruling on an interest in this item
    .next = If the ruling lets you vote, give or decline the casting vote then.
finding-tie-in-doubt = A casting vote can’t carry this, because someone whose vote was counted is now ruled out or awaits a ruling
    .next = Wait for any ruling. If they are ruled out, put it to the vote again.
finding-not-the-confirmer = Only the person in the chair can confirm the result
    .next = If something is wrong, tell them or the secretary.
finding-no-confirmation-wanted = This result doesn’t need confirming
finding-already-confirmed = This result has already been confirmed
finding-overtaken = This decision has been replaced by a new vote, { $ref }
    .next = If that was a mistake, withdraw the new vote while it is open, or say that its record is incorrect.
finding-count-disputed = This result is disputed. { $count ->
    [one] 1 member may have been
   *[other] { $count } members may have been
 } wrongly counted at the meeting, which would change it
    .next = The { $chair } or the proposer can start a new vote.
finding-votes-disputed = This result is disputed. { $count ->
    [one] 1 member has objected to the vote
   *[other] { $count } members have objected to the votes
 } recorded for them, which would change it
    .next = The { $chair } or the proposer can start a new vote. A meeting can still refuse to ratify it.
finding-not-signatory = Only an authorised signatory can sign
    .next = If you should be listed as one, tell the secretary.
finding-not-the-signatory = Only an authorised signatory can sign
    .next = If you should be listed as one, tell the secretary.
finding-no-signature = Your rules don’t require a signature
finding-no-signature-wanted = This decision isn’t waiting for a signature
finding-already-signed = This decision has already been signed
finding-signed-by-decider = You can’t sign for your own chair’s action
    .next = Another signatory must sign.
finding-signatory-voted = You can’t sign a decision that you took part in
    .next = Another signatory must sign.
finding-signatory-recused = You can’t sign this, because of the ruling on your interest
    .next = Another signatory must sign.
finding-veto-too-late = The time for a veto has passed
    .next = If you have concerns, speak to the { $chair }.
finding-no-ratification = Your rules don’t require this to be ratified
finding-no-ratification-wanted = This decision isn’t waiting for ratification
finding-no-meeting-yet = This decision hasn’t been to a meeting yet
    .next = Record the outcome once the meeting has been held.
finding-not-ratified-yet = This meeting is outside the period allowed for ratification, which starts on { $earliest }
finding-may-not-ratify = Only { $who } can record what the meeting decided
finding-not-the-recorder = Only the { $chair }, a vice-chair, the secretary or the member who was in the chair can record the meeting’s decision
finding-denied-before = Check how these members voted: { $seats }. They say the earlier record was wrong, and this outcome depends on them. They can withdraw that, or you can leave it to the next meeting
finding-vote-ratifies = Check the votes or the outcome. These votes are enough to ratify
finding-vote-unclear = Check the votes of { $seats }. Each voter must be present and listed only once
finding-committed-above-cost = Enter { $named } or less. That is the most that was approved
finding-spending-not-refused = This amount is needed only when spending is stopped or reduced
    .next = Check the result on the decision’s card.
    .next-away = Check the result in the Decision log.

## Calling a meeting

finding-notice = { $met ->
    [yes] This meets
   *[other] This is short of
 } the { $clear_days ->
    [one] 1 { $count ->
        [days] day’s
        [working-days] working day’s
        [working] clear working day’s
       *[other] clear day’s
     }
   *[other] { $clear_days } { $count ->
        [days] days’
        [working-days] working days’
        [working] clear working days’
       *[other] clear days’
     }
 } notice required. The earliest date { $met ->
    [yes] was
   *[other] is
 } { $earliest }
    .next = Choose a later date.
    .field = Choose { $earliest } or later. { $kind ->
        [ordinary] Ordinary meetings need
        [additional] Additional meetings need
        [extraordinary] Extraordinary meetings need
       *[other] This type of meeting needs
     } { $clear_days ->
        [one] 1 { $count ->
            [days] day’s
            [working-days] working day’s
            [working] clear working day’s
           *[other] clear day’s
         }
       *[other] { $clear_days } { $count ->
            [days] days’
            [working-days] working days’
            [working] clear working days’
           *[other] clear days’
         }
     } notice{ $count ->
        [no-sundays] , without Sundays or public holidays
       *[other] {""}
     }
finding-notice-hours = { $met ->
    [yes] This meets
   *[other] This is short of
 } the { $hours ->
    [one] 1 hour’s
   *[other] { $hours } hours’
 } notice required. The earliest time { $met ->
    [yes] was
   *[other] is
 } { $earliest }
    .next = Choose a later time.
    .field = Choose { $earliest } or later. { $kind ->
        [ordinary] Ordinary meetings need
        [additional] Additional meetings need
        [extraordinary] Extraordinary meetings need
       *[other] This type of meeting needs
     } { $hours ->
        [one] 1 hour’s
       *[other] { $hours } hours’
     } notice
finding-no-notice-named = The rules set no notice period for this type of meeting
finding-held-before-notice = Choose a date and time in the future
finding-notice-too-early = Choose an earlier date, or wait until { $earliest }. Notice can’t be given more than { $days ->
    [one] 1 day
   *[other] { $days } days
 } ahead
finding-meeting-date-missing = Choose a date and time
finding-length-unknown = Choose a length from the list, or leave this blank
finding-no-such-meeting = Your rules have no meeting of the type “{ $kind }”
    .next = Choose another type.
finding-may-not-call = Only { $who } can call this type of meeting
    .date = Only { $who } can change the date.
finding-matters-needed = List the items to be discussed. The notice must include them
finding-matters-too-many = Remove { $over ->
    [one] 1 line
   *[other] { $over } lines
}. An agenda can have up to { $most } items
finding-not-agreed = This first needs the agreement of { $missing }
finding-moved-nowhere = The meeting is already at that date and time
    .next = Choose another date, time or venue.
finding-venue-unchanged = Enter a different venue or joining link
finding-not-the-caller = Only the member who called this meeting can move it
finding-meeting-has-answered = The meeting on { $held_at } went ahead, because a ratification outcome is recorded for it
    .next = If it didn’t, anyone recorded as present can choose “This is incorrect”.
finding-no-such-meeting-here = That meeting isn’t in this workspace
    .next = Type /quorate meetings to see yours.
    .next-away = On Home, open your committee and choose Meetings.

## Agendas, papers and guests

finding-not-with-this-body = Only this committee’s members, officers and regular attendees can do this
    .next = If you should be one, tell the secretary.
finding-agenda-still-empty = The agenda is empty
    .next = Add an item first.
finding-agenda-already-set = The agenda has already been agreed, and nothing has been added since
finding-not-your-papers = Only the secretary or the person who added “{ $title }” can add papers, until the item is taken
    .next = Send yours to the secretary.
finding-not-your-papers-untitled = Only the secretary or the person who added this item can add papers, until it is taken
    .next = Send yours to the secretary.
finding-link-unreadable = Enter a link that starts with https://
finding-papers-too-many = This item has no room for more papers
    .next = Link to a folder instead.
finding-not-your-item = Only the person who added the item, or someone running the meeting, can change whether it’s confidential
finding-not-your-vote = Only the person who started it, the secretary or someone who may take the chair can mark this confidential
finding-not-inviting = Only those who take the chair or set the agenda can invite guests
finding-needs-no-invitation = { $person } is already on this committee or invited for this item
finding-invitee-unknown = That person isn’t an active member or guest of this workspace
    .next = Choose someone else, or ask the secretary to add them to Slack.
finding-not-invited-now = The invitation to { $person } has already been cancelled

## During a meeting

finding-not-running-it = Only the { $chair }, a vice-chair or the secretary can do this
finding-meeting-not-begun = The meeting hasn’t started
    .next = The { $chair } or secretary can start it on the day, with /quorate run.
    .next-away = The { $chair } or secretary can start it on the day, with Run meeting.
finding-meeting-begun = The meeting has already started
finding-meeting-not-yet = This meeting isn’t until { $held_at }
    .next = You can start it from { $begins_at }.
finding-before-its-time = No business can be taken before { $held_at }
    .next = Until then, you can record attendance.
finding-meeting-over = The meeting on { $held_at } { $state ->
    [stood-down] was cancelled
   *[closed] has ended
 }
    .next = Type /quorate meetings to see the next one.
    .next-away = On Home, open your committee and choose Meetings.
finding-meeting-dispersed = The meeting on { $held_at } is over
    .next = Votes already cast still count. The person in the chair can close the vote, and remaining items move to the next agenda.
finding-another-meeting = The meeting on { $held_at } is still in progress
    .next = Close that meeting first.
finding-not-at-the-meeting = Only members recorded as present can vote at the meeting
    .next = Choose “I’m here” on the meeting’s message, then vote again. If someone is attending in your place, ask the secretary to update the attendance between items instead.
finding-seat-vacant = The role of { $seat } is vacant
    .next = Choose another member.
finding-alternate-at-the-meeting = { CAP(A($alternate)) } is attending as { $seat }
    .next = Ask the secretary to update the attendance between items, or type /quorate acting to say you’re back.
    .next-away = Ask the secretary to update the attendance between items. Or say you’re back in Settings, under Deputies and proxies.
finding-alternate-is-there = { $person } is already deputising for { $seat } at this meeting
    .next = If they have left, update the attendance first.
finding-member-is-there = { $seat } is recorded as present, so no one can deputise
    .next = If they have left, update the attendance first.
finding-presider-not-there = The person in the chair must be present, and this role is not recorded as present: { $seat }
    .next = Update the attendance, then choose who is in the chair.
finding-not-to-preside = { $seat } can’t take the chair when the { $chair } is absent
    .next = Choose another member who is present.
finding-chair-presides = { $seat } is present and in the chair
    .next = Ask them to hand over the chair. If they have left, update the attendance first.
finding-presides-over-a-vote = { $seat } is in the chair for the open vote
    .next = Ask them to close it or record that they’ve left. If they do nothing, you can record it from { $begins_at }.
finding-item-attendance-unknown = People came or went during this meeting
    .next = Open this item in Run meeting, and say who was present for it.
finding-item-chair-unknown = More than one person was in the chair at this meeting
    .next = Open this item in Run meeting, and say who was in the chair.
finding-chair-ruled-out = { $seat } is in the chair but is ruled out of this item
    .next = Hand over the chair for this item first.
finding-new-chair-ruled-out = { $seat } is ruled out of this item, so can’t take the chair
    .next = Choose another member who is present.
finding-others-chair-first = Others come first in line to take the chair for this item
    .next = Choose from { $seats }.
finding-recorder-ruled-out = You’re ruled out of this item, so you can’t put a motion on it or record its ratification
    .next = Ask the secretary or the person in the chair for this item.
finding-step-changed = The meeting moved on while this screen was open
    .next = Check the current step below.
finding-item-settled = “{ $title }” has already been dealt with, or takes no motions
    .next = Choose another item, or add a new one.
finding-item-settled-untitled = This item has already been dealt with, or takes no motions
    .next = Choose another item, or add a new one.
finding-not-in-the-notice = “{ $title }” can’t be decided, because it wasn’t in the notice of this meeting
    .next = You can discuss it now and decide it at the next meeting.
finding-not-in-the-notice-untitled = This item can’t be decided, because it wasn’t in the notice of this meeting
    .next = You can discuss it now and decide it at the next meeting.
finding-matter-not-notified = This needs notice, and wasn’t in the meeting notice or on the agenda that was sent
finding-matter-notice-short = Members haven’t had enough notice, so this can’t be decided before { $earliest }
finding-inquorate-on-item = The meeting is not quorate for this item without { $seats }: { $present } present, { $needed } needed
    .next = Defer the item, or update the attendance and try again.
finding-supporter-not-there = Choose a member who is present and can take part in this item
finding-what-happened-unsaid = Choose what the member did
finding-no-one-votes-instead = Choose another answer. No one can vote instead of this person
finding-interest-recorded-already = This member already has an interest in this item. Say what happened, or leave its ruling to the person who rules
finding-supporter-twice = Choose a seconder who is not the proposer
finding-interest-needs-member = You can record an interest only if someone else can rule on it
    .next = Ask the member to declare it.
finding-interest-in-vote-already = Ask the member to declare anything further. They already have a declaration on this vote
finding-declares-in-person = Ask the member to declare this. You can’t record it if they’ve already voted, or if you have an interest too
finding-consensus-unsaid = Choose whether the meeting reached consensus
finding-proxy-against = There is no consensus, because a proxy vote is against
    .next = Take a vote instead.
finding-write-up-awaited = You can’t close the meeting yet, because an item that is hidden from you has no outcome
    .next = Quorate has asked { $people } to write it up or defer it. Then you can close the meeting.
finding-vote-still-open = The vote on { $ref } is still open
    .next = The person in the chair must close it first.
finding-not-the-presider = Only the person in the chair or the secretary can close the vote
finding-entry-unconfirmed = One person recorded this result, and a second has yet to confirm it
finding-entry-refused = The record of this result was marked as incorrect, so nothing was decided
finding-nothing-to-confirm = This result is not waiting to be confirmed
    .next = Open the result to see how it stands.
finding-not-asked-to-confirm = Someone else must confirm this result
    .next = The result says who.
finding-casting-to-confirm = Your casting vote has been recorded for you
    .next = Confirm it from your tasks, or say that it is incorrect.
finding-casting-not-recordable = There is no casting vote that you can record on this motion
    .next = Ask the person who has it to give it.
finding-chair-must-close = The person in the chair must close this vote
    .next = Ask them to open Run meeting.
finding-not-all-voted = Present but yet to vote: { $seats }
    .next = Ask them now. If you close the vote without them, the result will name them.
finding-proxy-not-cast = Proxy vote not cast yet for: { $seats }
    .next = Ask the member who holds the proxy now. Then you can close the vote without it.
finding-partner-absent = { $organisation } is absent and sent no written position, so can’t be given an action
    .next = Ask them after the meeting, or defer the item.
finding-partner-wrote = { $organisation } is absent, so any action must be within its written position
    .next = Confirm that this action is within that position.
finding-may-not-close = Only { $who } can close the meeting
finding-financial-log = The financial log must be completed, even if there is nothing to record
    .next = Complete it, then close the meeting.

## Minutes, documents and tasks

finding-minutes-not-due = This meeting has no minutes to send, correct or approve now
    .next = Minutes are drafted when a meeting closes, and approved at the next one.
finding-minutes-not-sent = These minutes haven’t been sent to members yet
    .next = Open the minutes and send them first.
finding-minutes-sent-already = The draft minutes have already been sent to members
    .next = If something is wrong, ask for a correction.
finding-minutes-next-meeting = Minutes are approved during the next meeting
    .next = Type /quorate run at that meeting.
    .next-away = Press Run meeting at that meeting.
finding-minutes-not-approved = The minutes haven’t been approved yet
    .next = Try again once a meeting has approved them.
finding-minutes-released-already = The minutes have already been released to members
finding-correction-answered = This correction has already been dealt with
finding-no-copies-wanted = Under your rules, the minutes go only to members
    .next = You can send them the draft.
finding-nobody-to-copy-to = No one has been named to receive copies of the minutes
    .next = Type /quorate appoint to add them.
    .next-away = To add them, open Members and press Change members.
finding-copied-already = Everyone who needs a copy already has the minutes
finding-recipient-missing = Choose at least one recipient
finding-copy-way-missing = Choose how the copies were sent
finding-copy-address-unknown = Choose only people outside Slack. Quorate has no email address for the others, so send their copies yourself
finding-file-not-closed = The minutes aren’t ready until the meeting has closed
    .next = Try again after the meeting.
finding-file-not-for-you = Only people on the committee can download this, and only those who run its meetings get a first draft
    .next = Ask the secretary.
finding-file-kept-from-you = The full record includes a confidential item that you can’t see
    .next = Ask another officer or your Quorate administrator.
finding-no-calendar-here = Only people on this committee can use its calendar
    .next = Type /quorate calendar to see yours.
    .next-away = To see yours, open Settings, then Calendar.
finding-not-of-any-body = You’re not on a committee yet, so you have no calendar
    .next = To join a committee, ask its secretary to add you.
finding-action-done = This action has already been marked as done
finding-not-your-action = Only the action’s owner, or someone who runs the meetings, can mark it as done
finding-not-your-duty = Only the task’s owner, the { $chair } or the secretary can update it
finding-duty-not-owed = This task is already done, no longer needed, or more than a year away
    .next = Type /quorate todo to see your tasks.
    .next-away = On Home, open your committee and choose Tasks.
finding-duty-is-needed = This task can’t be skipped, because the next step depends on it
    .next = Mark it as done when it’s finished.
finding-duty-taken-back = This has already been undone
finding-no-such-duty = There’s nothing to undo for that task
    .next = Type /quorate todo to see your tasks.
    .next-away = On Home, open your committee and choose Tasks.

## Running a committee

finding-not-in-charge = Only the { $chair }, a vice-chair or the secretary can do this
finding-signatory-named-elsewhere = Your signatories are appointed by { $body }
    .next = Ask one of these people to use /quorate appoint: { $people }.
    .next-away = Ask one of these people to make the appointment: { $people }.
finding-own-signatory = You can’t appoint yourself as a signatory
    .next = Ask one of these people to use /quorate appoint: { $people }.
    .next-away = Ask one of these people to make the appointment: { $people }.
finding-opener-names-signatory = You can’t appoint a signatory while your own proposal still needs a signature
    .next = Ask one of these people to use /quorate appoint: { $people }.
    .next-away = Ask one of these people to make the appointment: { $people }.
finding-not-the-seconder = Someone else must approve this change of role
    .next = Ask one of these people: { $people }.
finding-place-unknown = Choose another role. This committee has none called { $name }
finding-no-free-place = Every place in this role is filled or promised
    .next = Record who is leaving first, or add a place. Use /quorate terms, and change the roles with a vote.
    .next-away = Record who is leaving first, or add a place under Admin, in Terms of reference.
finding-already-member = Choose someone else. This person is already a member, or has been appointed
finding-not-in-role = Choose another role or person. They don’t hold this role. To put a last day right, appoint the person again from the next day
finding-no-place-to-stay = Choose another answer, or record who is leaving first. There’s no free place for the outgoing officer
finding-office-not-role = Choose the office itself under Role to elect an officer. To replace this member, choose that they leave
finding-office-needs-member = Choose a member, or give this person a role first
finding-office-not-allowed = Choose someone else. Your rules don’t let this member’s role hold the office
finding-office-has-no-end = Choose no last day. The office lasts until someone else is elected
finding-office-needs-successor = Choose the next officer instead. If the person is leaving the committee, choose their own role
finding-office-shared = Choose “Someone is leaving” to say who goes, and appoint separately. More than one person has this role
finding-outgoing-needed = Choose what happens to the outgoing officer, who has no other role
finding-election-fell = The motion that made this appointment does not stand
    .next = Put it to a new vote, or correct the record.
finding-members-in-meeting = Members can’t be changed during a meeting
    .next = Try again once it’s closed.
finding-place-empty = Choose another role. That one is already vacant. To put a last day right, appoint the person again from the next day
finding-place-taken = Choose someone else. That role is already filled by { $person }
finding-holder-unknown = { $person } isn’t an active member of this workspace
    .next = Choose someone else. A Slack Connect partner needs a guest account first.
finding-agreed-empty = Say who agreed this, and when
finding-contact-missing = Choose the person again. Their details may have changed
finding-office-missing = Choose a role
finding-contact-taken = Enter another email address. { $email } is already listed for that role
finding-email-unreadable = Write each person as Name <name@example.org>, one per line. “{ $line }” has no email address
finding-parent-missing = Choose a parent committee that doesn’t report to yours
finding-no-parent = This committee has no parent committee yet
    .next = An officer can choose one with /quorate parent.
    .next-away = An officer can choose one under Admin.
finding-asks-missing = Choose what you’re asking the parent committee to do
finding-calls-missing = Choose whether this is a risk or an issue
finding-no-such-matter = That risk or issue wasn’t found
    .next = Type /quorate risks to see what’s open.
    .next-away = On Home, open your committee and choose Risks from its menu.
finding-matter-closed = This has already been closed
finding-no-such-sub-group = That sub-group wasn’t found
    .next = Type /quorate groups to see the list.
    .next-away = On Home, open your committee and choose Sub-groups from its menu.
finding-sub-group-ended = This sub-group has already ended
finding-no-letterhead = This committee has no letterhead to remove
finding-erase-nothing = { $is_limited ->
    [yes] Copy the text exactly as it’s shown. It wasn’t found in this committee’s record. { erase-unsearched }
   *[no] Copy the text exactly as it’s shown. It wasn’t found in this committee’s record
 }
finding-erase-too-short = Enter at least 4 letters, or a name with its capital, such as Ann
finding-erase-repeated = Give a reason that doesn’t repeat the text to be erased
finding-erase-still-here = End this person’s roles first. They’re still on a committee, or due to take part in one

## Setting up a committee

finding-no-such-draft = That draft isn’t in this workspace
    .next = Type /quorate setup to see the open drafts.
    .next-away = Ask the secretary about the open drafts.
finding-not-your-draft = Only { $person }, who started this draft, can change it
    .next = To start your own, type /quorate setup.
    .next-away = Ask the secretary about the open drafts.
finding-draft-submitted = { $person } has already sent this draft for approval
    .next = If you sent it, type /quorate setup to take it back. Otherwise the approver can ask for changes.
    .next-away = The approver can ask for changes.
finding-draft-ended = This draft has already been approved, sent back or discarded
    .next = Type /quorate setup to see the open drafts.
    .next-away = Ask the secretary about the open drafts.
finding-not-chair-or-secretariat = Only the committee’s { $chair } or secretary can send this for approval
    .next = Your draft is saved. If you have one of those roles, add your name to it.
finding-not-the-second-person = Only the { $chair } or secretary can approve this, and not the one who sent it
finding-name-empty = Enter a name
finding-key-unreadable = Use 2 to 20 lower-case letters, digits or hyphens, starting with a letter
finding-key-taken = Choose another short name, such as { $free }. Another committee uses { $key }
finding-channel-pending = { $person } has already sent a committee for approval in this channel
    .next = Choose Change basics to use another channel, or have that draft taken back first.
finding-key-pending = { $person } has already sent a committee for approval with this short name
    .next = Choose Change basics to use another short name.
finding-channel-missing = Choose a channel
finding-channel-taken = Choose another channel. That one belongs to another committee
finding-channel-same = Choose another channel. The committee already uses that one
finding-channel-not-joined = Type /invite @Quorate in that channel, then try again. Quorate isn’t in it yet
finding-channel-archived = Choose another channel, or restore that one. It has been archived
finding-terms-missing = Choose the terms of reference
finding-terms-unreadable = Correct { $problems ->
    [one] 1 problem
   *[other] { $problems } problems
 } in the terms of reference, starting with { $path }: { $problem }
finding-terms-text-unreadable = Correct { $problems ->
    [one] 1 problem
   *[other] { $problems } problems
 } in the terms of reference
finding-terms-line-unreadable = { $problem }
finding-terms-faults-unreadable = Correct { $count ->
    [one] 1 error
   *[other] { $count } errors
 } in the terms of reference first
finding-blank-open-asked = Complete this detail of the terms of reference: { $question }
finding-blank-overruled = This answer conflicts with a rule that you have changed
    .next = Keep the earlier answer, and make this change on Your rules.
finding-blank-unfit = Change this answer. It { $problem }
finding-seat-unknown = The terms of reference have no member role called { $name }
finding-attendee-unknown = The terms of reference have no attendee role called { $name }
finding-office-unknown = There is no officer role called { $name }
finding-meeting-kind-unknown = Choose from these types of meeting: { $names }. Your rules have none called “{ $name }”
finding-meeting-unreadable = Check the date of meeting { $number } in the list
finding-chair-missing = Choose who will be { CAP($chair) }
finding-secretariat-missing = Choose a secretary
finding-second-person-missing = Choose different people as { $chair } and secretary. One approves what the other sets up
finding-day-ahead = Choose a date that isn’t in the future. Anyone starting on { $day } can be appointed after set-up
finding-row-place-unknown = Row { $row }: there’s no role called “{ $name }”{ $near ->
    [none] { "" }
   *[other] . The closest is “{ $near }”
 }
finding-row-place-missing = Row { $row }: { $name } has no role
finding-row-place-several = Row { $row }: more than one role is called “{ $name }”
finding-row-namesake = Row { $row }: { $name } is listed with different addresses
finding-list-chair-unclear = The list doesn’t name one person who chairs
    .next = Choose who chairs.
finding-list-votes-unclear = The list doesn’t say whether some people have a vote
    .next = Tick everyone who has a vote.
finding-list-vacancies-unclear = The list doesn’t say how many vacancies there are
    .next = Choose the number of vacancies.
finding-list-roles-unfit = Your rules would not work with these members
    .next = Change the list, the vacancies or the rules.
finding-row-places-full = Row { $row }: earlier rows fill all { $count } roles called “{ $name }”
finding-row-place-taken = Row { $row }: an earlier row gives this role to { $name }
finding-row-person-unknown = Row { $row }: no one in this workspace is called “{ $name }”{ $near ->
    [none] { "" }
   *[other] . Similar names: { $near }
 }
finding-row-person-several = Row { $row }: { $count } people are called “{ $name }”
finding-row-person-outside = Row { $row }: give a name beside the email address. No one here is called “{ $name }”{ $near ->
    [none] { "" }
   *[other] . Similar names: { $near }
 }
finding-row-two-people = Row { $row }: choose one person for this role ({ $name }). The other can be their { $alternate }
finding-row-day-unreadable = Row { $row }: write “{ $name }” as a date like 1 April 2025
finding-row-day-ahead = Row { $row }: { $day } is in the future. You can appoint this person after set-up

## Importing earlier records

finding-earlier-no-sheet = Use the blank workbook. This one has no sheet called Decisions, Minutes, Actions, Interests or Budgets
finding-earlier-sheet-long = Split this sheet across several workbooks. The limit is { $most } rows
finding-earlier-column-missing = Add the column “{ $column }”, using the heading from the blank workbook
finding-earlier-cell-missing = Fill in the column “{ $column }”
finding-earlier-overspent = Check both amounts. The spending is more than the budget
finding-earlier-day-unreadable = Write “{ $name }” as a date like 1 April 2026
finding-earlier-day-ahead = Check the date. { $day } is in the future, and only past records can be imported
finding-earlier-person-unknown = { $near ->
    [none] Correct the name or remove the row. No one in this workspace is called “{ $name }”
   *[other] Correct the name. No one in this workspace is called “{ $name }”. Similar names: { $near }
 }
finding-earlier-person-several = Use a Slack member ID, such as U0123ABCD. More than one person is called “{ $name }”
finding-earlier-kind-unknown = Replace “{ $name }” with financial, professional, personal or indirect

## How a decision was made. From here on, sentences also appear in minutes, so they take no contractions.

finding-record-incomplete = { $what ->
    [open-for] There is no result until `decision` says when the vote was `opened` and `closed`
    [decided-by] There is no result until `decision` says who decided, as `by`
   *[other] There is no result yet, because a fact is missing or contradicts another ({ $what }: { $names })
 }
finding-blank-open = There is no result yet, because the terms of reference have a detail to complete ({ $blank })
finding-still-open = Voting is open until { $closes_at }
finding-decided-remotely = Decided { $channel ->
    [urgent] by chair’s action
   *[other] between meetings
 }, as the rules allow
finding-urgent-authority = { $why ->
    [not-the-office] { $by } has no power to take chair’s action
    [vacant] The role that can take chair’s action was vacant
    [rescinds] Chair’s action cannot rescind a decision
    [recused] { $by } could not take chair’s action, because of a ruling on an interest
    [not-in-person] Only { $by } can take chair’s action, not { A($alternate) }
   *[other] { $by } can take chair’s action when a decision is urgent
 }
finding-planned = This is in the agreed plan, so it goes to the next meeting for ratification without a vote
finding-planned-asked = This is in the agreed plan, and was put to the members
finding-commits-money = A member reported that this involves spending, so it counts as “{ $class }”. It was proposed as “{ $opened_as }”

## Who was counted

finding-recusals = { $seats } could not vote because of an interest{ $recused_in ->
    [both] { "" }
    [quorum] , but counted towards the quorum
    [majority] , and did not count towards the quorum
   *[neither] , and did not count towards the quorum or the majority
 }
finding-ruling-missing = { $seats } declared an interest. There was no ruling, but it would not change the result
finding-ruling-needed = { $seats } declared an interest. There is no ruling yet, and the result depends on it
finding-many-recused = More than a third of members could not vote because of an interest: { $recused } of { $in_post }
finding-too-many-recused = { $recused } of { $in_post } could not vote because of an interest. No decision can be made if the number is above { $most }
finding-doubled = { $vacant_in ->
    [yes] No separate vote
   *[no] Not counted
 }, because a person with more than one role counts once: { $seats }
finding-vacancies = Vacant, so { $vacant_in ->
    [yes] without a vote
   *[no] not counted among the members
 }: { $seats }
finding-lapsed = Not counted among the members, after too many absences from meetings or votes: { $seats }
finding-alternates-acting = Represented by { A($alternate) }: { $seats }
finding-alternates-unconfirmed = { $seats } { $seats_count ->
    [one] has
   *[other] have
 } not confirmed who deputised for them. This does not change the result
finding-confirmation-needed = { $seats } { $seats_count ->
    [one] has
   *[other] have
 } not confirmed who deputised for them. The result depends on it
finding-presence-unconfirmed = { $seats } gave a proxy, but someone else recorded them as present. This does not change the result
finding-presence-needed = { $seats } gave a proxy, but someone else recorded them as present. The result depends on whether they were
finding-proxies-counted = { $seats } voted by proxy, which { $lodged_in ->
    [yes] counts
   *[no] does not count
 } towards the quorum
finding-proxies-replaced = Proxy not used, because the member or their { $alternate } voted: { $seats }
finding-not-counted = Vote not counted for { $seats }: { $why ->
    [not-sent] the member says they did not send this { $alternate }
    [not-entitled] they have no right to vote
    [no-seat] no one held the role
    [lapsed] the member had too many absences
    [not-notified] the { $alternate } was not named in advance
    [casting-only] the person in the chair votes only to break a tie
    [alternate-over-limit] more people deputised than the rules allow
    [alternate-acting] their { $alternate } was acting for them
    [attending] the member took part, so the proxy was not needed
    [proxy-over-limit] their proxy already held the most proxies allowed
    [organisation-split] the organisation’s votes differ
    [not-the-lead] another member casts the organisation’s vote
    [without-reason] a vote against needs a reason, and none was given
    [too-late] it arrived after voting closed
   *[other] the rules do not allow it
 }
finding-position-noted = { $organisation } sent a written position { $position ->
    [for] in favour
    [against] against
   *[other] neither for nor against
 }. It is noted, but is not a vote
finding-organisation-absent = No voting member took part for { $organisation }, so this decision does not commit it
finding-lacks-authority = Deferred to the next meeting, because { $seats } did not have authority to decide

## Quorum. $sum is the arithmetic, such as "75% of 11 is 8.25".

finding-quorum-heads = { $present ->
    [0] No one
   *[other] { $present }
 } took part. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-heads-sum = { $present ->
    [0] No one
   *[other] { $present }
 } took part. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-some = Of the members whom the quorum names, { $present } took part. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-quorum-some-sum = Of the members whom the quorum names, { $present } took part. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
group-quorum-some = From { $group }, { $present } took part. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
group-quorum-role = { $group } must be present for a quorum, and did not take part
group-quorum-some-sum = From { $group }, { $present } took part. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-weighed = Those taking part totalled { $present } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-weighed-sum = Those taking part totalled { $present } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-weighed-once = { $present ->
    [one] 1 organisation
   *[other] { $present } organisations
 } took part. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed for a quorum
finding-quorum-office = { $met ->
    [yes] The quorum needs { $seats } or their { $alternate }, who has taken part
   *[other] The quorum needs { $seats } or their { $alternate }, who has not taken part
 }
finding-quorum-stand-in = The quorum needs { $seats } or their { $alternate }. { $standing_in } stood in for them
finding-quorum-stand-in-anywhere = The quorum needs { $seats } or their { $alternate }. { $standing_in } stood in for them
finding-quorum-organisations = The quorum needs { $each ->
    [one] 1 voting member
   *[other] { $each } voting members
 } from each organisation. { $missing_count ->
    [0] This is met for each
   *[other] This is not met for { $missing }
 }
finding-quorum-votes = { $counted ->
    [possible] { $present } of those present can vote. A quorum needs { $needed } to vote for or against
    [consensus] { $present } took part without abstaining. { $needed } must do so for a quorum
    [hidden] { $present } responded so far. A quorum needs { $needed } to vote for or against, and abstentions are not shown yet
    [at-most] At most { $present } voted for or against and counted towards the quorum, which needs { $needed }
    [at-least] At least { $present } voted for or against and counted towards the quorum, which needs { $needed }
   *[cast] { $present ->
        [0] No one
       *[other] { $present }
     } voted for or against and counted towards the quorum, which needs { $needed }
 }
finding-inquorate = Not quorate, so no decision could be made
finding-quorum-fallback = { $met ->
    [yes] The usual quorum was not met, but the rules allow a smaller one here
   *[other] Neither the usual quorum nor the smaller one allowed here was met
 }
finding-quorum-missed = { $then ->
    [extended] A vote that is not quorate is extended once
    [above] If a vote is not quorate, the parent committee decides
    [again] A vote that is not quorate is held once more
   *[other] If a vote is not quorate, there is no decision and the proposal can be put again
 }

## Majority

finding-share = { $for } of { $unit ->
    [organisation] { $base ->
        [one] 1 organisation
       *[other] { $base } organisations
     }
   *[other] { $base }
 } in favour. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-majority = { $for } of { $unit ->
    [organisation] { $base ->
        [one] 1 organisation
       *[other] { $base } organisations
     }
   *[other] { $base }
 } in favour. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-unanimity = { $for } of { $unit ->
    [organisation] { $base ->
        [one] 1 organisation
       *[other] { $base } organisations
     }
   *[other] { $base }
 } in favour. { $needed ->
    [1] 1 was needed
    [2] Both were needed
   *[other] All { $needed } were needed
 }
finding-votes = { $unit ->
    [organisation] { $for ->
        [one] 1 organisation
       *[other] { $for } organisations
     }
   *[other] { $for }
 } in favour. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-votes-sum = { $unit ->
    [organisation] { $for ->
        [one] 1 organisation
       *[other] { $for } organisations
     }
   *[other] { $for }
 } in favour. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
votes-to-against = { $for } in favour and { $against } against. With that many against, { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
votes-of-all-there = { $unit ->
    [organisation] { $for ->
        [one] 1 organisation
       *[other] { $for } organisations
     }
   *[other] { $for }
 } in favour. { $of ->
    [votes_cast] No vote could be against
    [responded] Everyone who voted had to be in favour
   *[present] Everyone who took part had to be in favour
 }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
votes-of-all-who-could = { $unit ->
    [organisation] { $for ->
        [one] 1 organisation
       *[other] { $for } organisations
     }
   *[other] { $for }
 } in favour. Everyone who took part and could vote had to be in favour, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
not-unanimous = { $sentence }. No vote in favour came from { $blocked_by }
finding-votes-of-some = Of the members this clause counts, { $count } voted in favour. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-votes-of-some-sum = Of the members this clause counts, { $count } voted in favour. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
group-votes-of-some = From { $group }, { $count } voted in favour. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
group-votes-of-some-sum = From { $group }, { $count } voted in favour. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
group-only = { $sentence }, counting only { $group }
finding-votes-weighed = Votes in favour totalled { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }. { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-votes-weighed-sum = Votes in favour totalled { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }. { CAP($sum) }, so { $needed ->
    [one] 1 was
   *[other] { $needed } were
 } needed
finding-votes-in-each = { $met ->
    [yes] Each organisation had enough votes in favour
   *[other] Each organisation needs enough votes in favour. Too few came from { $lacking }
 }
finding-floor = { CAP($sets) }: { $count }. The minimum is { $needed }
finding-floor-together = { CAP($sets) } together: { $count }. The minimum is { $needed }
finding-ceiling = { CAP($sets) }: { $count }. The maximum is { $needed }
finding-ceiling-together = { CAP($sets) } together: { $count }. The maximum is { $needed }
vetoed-by = Vetoed by { $blocked_by }. One vote against is enough to defeat it
vetoed-by-group = Vetoed by { $blocked_by }. One vote against from { $group } is enough to defeat it
finding-no-vote-for = No one voted in favour, so it is not carried
finding-consensus = { $count ->
    [0] No one objected
   *[other] { $objectors } objected
 }
finding-vote-follows = The proposal can now go to a vote
set-for = votes in favour
set-against = votes against
set-abstain = abstentions
set-votes_cast = votes for and against
set-responded = members who voted
set-votes_present = members who took part and could vote
set-silent = members who did not vote
set-eligible = members who can vote
set-entitled = voting members
set-seats = members, including vacancies
set-in_post = members in post
set-present = members who took part
set-absent = absent members
set-recused = members barred by an interest
set-vacant = vacancies

## Ties

finding-tie = The vote was tied: { $for } for, { $for } against{ $tie_is ->
    [lost] . A tied proposal falls
    [carried] . Under the rules, a tied proposal is carried
    [referred] . Under the rules, a tied proposal is referred
   *[other] { "" }
 }
finding-tie-of-some = As this rule counts votes, the vote was tied: { $for } for, { $for } against{ $tie_is ->
    [carried] . Under the rules, a tied proposal is carried
    [referred] . Under the rules, a tied proposal is referred
   *[other] { "" }
 }
finding-casting-vote = { $met ->
    [unknown] { $presiding }, in the chair, abstained. An abstention is not a casting vote, so it did not break the tie
   *[other] { $presiding }, in the chair, gave the casting vote: { $choice }
 }
# "lapsed" is also stored when the secretary records that there was no casting vote.
finding-casting-not-given = { $why ->
    [declined] The casting vote was declined
    [lapsed] The casting vote was not used
   *[other] No one could give the casting vote, which needs someone in the chair who is present, is not ruled out and has a vote left
 }
finding-casting-not-counted = A casting vote was given but does not count, because { $why ->
    [nobody-presides] no one was in the chair
    [vacant] that role is vacant
    [recused] the person who gave it was ruled out by an interest
    [not-notified] the { $alternate } was not named in advance
    [alternate-over-limit] more people deputised than the rules allow
    [no-tie] there was no tie that it could break
   *[other] the rules do not allow one
 }

## After the vote

finding-failed-again = { $then ->
    [disputed] Not carried a second time, so it goes to the dispute procedure
    [lost] Not carried this time either, so the proposal falls
    [deferred] Not carried, so it is deferred
   *[other] Not carried, so it goes to the next meeting
 }
finding-refused-unanimously = Rejected unanimously, so there is no disagreement to refer to another meeting
finding-may-escalate = The organisations can also raise it with each other directly
finding-ratification = { $met ->
    [yes] Ratified at a meeting
    [no] Not ratified, so the decision falls
   *[other] Subject to ratification at the next meeting
 }
finding-signature = { $met ->
    [yes] Signed by an authorised signatory
   *[other] An authorised signatory must sign
 }
finding-signature-declined = The signatory declined to sign
finding-veto = { $met ->
    [yes] No veto was used in the time allowed
    [no] The decision was vetoed
   *[other] The decision can still be vetoed
 }
waits-veto = the time for a veto to pass
not-open-as-it-must = Not carried, as voting was not open for the time required
not-to-be-taken-so = No decision, as it cannot be made this way
referred-on-a-tie = Tied, so referred
result-tied = Tied, so not carried
result-tied-ended = { $why ->
    [declined] Not carried, as the vote was tied and the casting vote was declined
    [lapsed] Not carried, as the vote was tied and the casting vote lapsed
   *[other] Not carried, as the vote was tied and no one could give the casting vote
 }
