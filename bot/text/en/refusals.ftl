### What a rule found, and why an action was refused.

finding-without-authority = You act for { $seat } without authority to vote, so you can attend and speak, but not vote
    .next = They can give you that authority: they type /quorate alternate.
finding-proxy-must-be-instructed = Your terms ask you to say how your vote is cast
    .next = Please choose for, against or abstain.
finding-proxy-not-accepted = You have not accepted this proxy yet
    .next = Please accept it first: the request is in your messages from me.
finding-carrier-left = You are no longer a member of this body, so you cannot cast the vote of { $seat }
    .next = Please tell them: until voting closes they can vote themselves, or ask another member.
finding-already-named = { $person } has already been asked or named for that time
    .next = Type /quorate acting to see who acts for whom, and to end it.
finding-not-the-mandate = Only the two people concerned can end this
    .next = Please ask one of them.
finding-other-alternate-has-voted = Another { $alternate } has already voted for { $seat }, and that vote counts
    .next = If it is wrong, please speak to them: they can change it until voting closes.
finding-predecessor-has-voted = Whoever was { $seat } before you has already voted, and that vote counts
    .next = You can vote on decisions that are opened from now on.
finding-seat-left = You no longer hold this seat ({ $seat }), so you cannot vote on this
    .next = Whoever holds it now can vote. If you have voted already, your vote counts.
finding-no-meeting-now = No meeting is being held
    .next = Outside a meeting you can simply vote: the first vote counts for the seat.
finding-nobody-in-your-seat = Nobody is noted at the meeting as acting for { $seat }
    .next = If you are there for them, please ask at the meeting to be noted.
finding-item-still-open = { $ref } is being voted on, and seats change hands only between items
    .next = You can agree once that vote has closed.
finding-not-the-leave = Only whoever runs the meeting can agree to this
    .next = They have been asked already.
finding-authority-missing = Please say whether they may vote for you
finding-scope-unknown = Please choose for how long
finding-meeting-unknown = Please choose one of the coming meetings
finding-last-day-missing = Please choose the last day
finding-not-inviting = Only those who preside or set the agenda invite somebody for an item
    .next = Please ask them.
finding-needs-no-invitation = { $person } belongs to this body, or was invited for this item already
    .next = You need do nothing; or choose somebody else.
finding-invitee-unknown = The person you chose is no active member or guest of this workspace
    .next = Please choose somebody who is, or ask the secretariat to invite them to the workspace.
finding-moved-nowhere = The meeting is on that day and at that time already
    .next = Please choose another day or another time.
finding-not-invited-now = The invitation of { $person } was taken back already
    .next = You need do nothing.
finding-inquorate-on-item = There is no quorum to decide this item without those who have a conflict ({ $seats }): { $present } here, { $needed } needed
    .next = Please put the item off, or note who else is here, then put it again.
finding-item-unruled = A conflict was declared on this item, and nobody has ruled on it yet: { $seats }
    .next = Please rule on it first: the buttons are in the messages of whoever takes the chair.
finding-declared-something = A conflict has been declared at this meeting for: { $seat }
    .next = It stands, and is ruled on by whoever takes the chair. If it was a mistake, please tell them.
finding-declared-nothing-already = It is recorded already that there is nothing to declare for: { $seat }
    .next = You need do nothing; if something comes up, declare it on the item.
finding-not-naming-a-stand-in = Only the { $chair } names the member who takes the chair instead
    .next = Please ask them to.
finding-no-stand-in = The terms do not let another member stand in for the { $chair }
    .next = Please name somebody who holds no seat.
finding-stand-in-is-a-member = Only another member can take the chair at the meeting, and { $person } is none
    .next = Please choose a member who holds a seat of their own.
finding-stand-in-is-away = { $person } has sent apologies for that meeting
    .next = Please choose another member.
finding-not-named-before = { $person } was not named as { $alternate } before the meeting began, for: { $seat }
    .next = By these terms only whoever was named before it can act there.
finding-stand-in-for-a-meeting = A member takes the chair for one meeting at a time
    .next = Please choose “For one meeting”, and which.
finding-no-seat-here = Only somebody who holds a seat shares views for it
    .next = If you attend, please say them at the meeting.
finding-no-copies-wanted = The terms ask for no copies of the minutes: they go to the members only
    .next = You can send the draft to the members.
finding-nobody-to-copy-to = Nobody is named to whom the minutes could be sent
    .next = Please name them first: type /quorate appoint.
finding-copied-already = Everybody whom the terms name has the minutes
    .next = You need do nothing.
finding-recipient-missing = Please choose who has them
finding-copy-way-missing = Please say how they went
finding-minutes-not-approved = The minutes are not approved yet
    .next = Minutes are released to the members once a meeting has approved them.
finding-minutes-released-already = The minutes were released to the members already
    .next = You need do nothing.
finding-not-your-item = Only whoever brought the item, or runs the meeting, can say whether it is confidential
    .next = Please ask them.
finding-still-discussed = { $ref } is still being discussed. Voting begins on { $earliest }
    .next = You will be asked then.
finding-closes-in-discussion = It must be discussed until { $earliest }, and voting begins only then
    .next = Please choose a later deadline.
finding-consultation-needed = You must first consult { $whom }. Please say who was consulted
finding-veto = { $met ->
    [yes] Nobody vetoed it in time
    [no] It was vetoed
   *[other] It can still be vetoed
 }
finding-veto-too-late = The time for a veto on { $ref } has passed, so it stands
    .next = If you have concerns, please speak to whoever opened it.
finding-supporter-not-there = Please name members who are here and take part in this item
    .next = If they have come, please note them as present first.
finding-class-not-at-this-meeting = A decision of the kind “{ $class }” needs another kind of meeting
finding-matter-not-notified = This needs notice, and was neither in the notice of the meeting nor on the agenda that went out
finding-matter-notice-short = Members were told of this too late. It cannot be decided before { $earliest }
finding-first-round-missing = This is for a second vote. The matter must first be put as “{ $class }”
finding-lost-too-lately = This was put before and not carried. It can be put again from { $earliest }
finding-notice-too-early = It is too early to give notice. For that day, please give it on { $earliest } or later
finding-day-ahead = This first day in post ({ $day }) is still to come. Whoever begins later is appointed once the body has started
finding-budget-unnamed = Please choose the budget
finding-budget-ends-first = The last day comes before the first
finding-same-matter-unanswered = Say whether this is the same matter
    .next = Choose an answer at the top of the form.
finding-recused-on-agenda-item = You were ruled out of this matter when it was on an agenda, so you can’t decide it alone
    .next = The members can decide it by a vote or at a meeting.
finding-no-one-to-confirm = This was not decided. You have a conflict in a similar matter, and no one else can confirm that this one is different
    .next = The members can decide it by a vote or at a meeting.
finding-not-the-reviewer = Your answer was not recorded. Only someone who rules on interests, and has no conflict in either matter, can answer
    .next = Tell the secretary what you know.
finding-matter-answered = Your answer was not recorded. This question has already been answered
    .next = The message with the question shows the answer.
finding-no-consensus-sought = Members are not being asked whether they agree on { $ref }
    .next = If it is open, please vote with the buttons on its card.
finding-vote-already-open = Members are already being asked about { $ref }
    .next = Use the buttons on its card.
finding-no-block = The terms know no block: a concern is enough
    .next = Please choose “I have a concern”.
finding-vote-comes-later = There is no vote on { $ref } yet: members first say whether they agree
    .next = Please answer with the buttons on its card. If it comes to a vote, you will be asked.
finding-seat-has-answered = Somebody else has already answered for { $seat }, and that answer stands
    .next = Please speak to them: they can change it until voting closes.
finding-not-moving-on = Only whoever takes the chair can move on to the vote
    .next = If you do not agree, please choose “I have a concern”.
finding-too-late-to-vote = Too little time is left for a vote on { $ref }, which closes on { $closes_at }
    .next = Let it close. Then choose “Open it again” in its explanation: the new decision begins with the vote.
finding-words-empty = Please write a few words
finding-words-too-long = This is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-no-deferral = The terms do not put a matter off because a member needs authority
    .next = You can abstain, or tell the { $chair } what you need.
finding-money-by-members = Only members who may vote on this can say that it commits money
    .next = Please tell the { $chair } or any member: each of them can say it.
finding-not-your-word = Only whoever said that it commits money can take that back
    .next = Please ask them, or the { $chair }.
finding-no-money-said = Nobody says that this decision commits money
    .next = You need do nothing.
finding-money-said-before = You have said so before, and it was taken back
    .next = Any other member can say that it commits money.
finding-money-taken-back = { $planned ->
    [yes] { $by } says that this was agreed in the plan after all, so it is no longer decided like any other money
   *[no] { $by } says that this commits no money after all, so the rule for money no longer applies
 }
    .next = Please ask everybody here whether that is so. Whoever disagrees can say so on the card.
finding-money-just-taken-back = You have just said that the rule for money does not apply, so others have { $minutes } minutes to disagree
    .next = Please ask everybody here, and then close the vote.
finding-money-stands = You can overrule this only if the matter was opened again because of it, one member alone says so, and no sum was named
    .next = Please ask whoever said so to take it back, or let the vote go on as one about money.
finding-judged-as-money = It is already decided as “{ $class }”, which is for money
    .next = You need do nothing.
finding-no-money-class = The terms have no separate rule for money, so nothing would change
    .next = You can vote against it, or choose “Share your views”.
finding-nothing-to-take-back = The record does not say that { $seat } needs authority
    .next = You can vote.
finding-no-position-wanted = The terms give no weight to a position in writing
    .next = You can choose “Share your views” instead.
finding-no-organisation = Your seat speaks for no organisation
    .next = You can choose “Share your views” instead.
finding-organisation-unknown = Your seat does not speak for that organisation
    .next = Please choose one for which it does.
finding-not-the-secretariat = Only the secretariat can record a vote that came by phone, e-mail or letter
    .next = Please pass it on to the secretariat, or ask the member to vote here.
finding-own-vote-recorded = You cannot record your own vote this way
    .next = Please vote with the buttons on the card.
finding-nobody-in-seat = Nobody held that seat when the decision was opened
    .next = Only those who held a seat then can vote on it.
finding-no-recorded-vote = The secretariat has recorded no vote for you on this decision
    .next = You need do nothing.
finding-votes-themselves = { $seat } has objected to a vote that was recorded for them, so no other can be recorded
    .next = Please ask them to vote themselves before voting closes.
finding-already-objected = You have already objected to the vote { $ballot }
    .next = You need do nothing. If it was a mistake and voting has closed, you can withdraw the objection in the message with your receipt.
finding-no-objection = You have no objection here that you could withdraw
    .next = You need do nothing.
finding-opened-again = The matter has been opened again as { $ref }, so the objection can no longer be withdrawn
    .next = What counts is { $ref }.
finding-counted-in-minutes = The minutes of that meeting are approved, and they say who was there for { $ref }
    .next = To decide the matter afresh, it can be opened again.
finding-still-in-dispute = { $ref } was not agreed a second time, so the dispute procedure deals with this matter
    .next = Once that has ended, say so: it is under /quorate done. Then it can be voted on again.
finding-overtaken = The matter has been opened again as { $ref }, so nothing more follows from this decision
    .next = What counts is { $ref }. If that was opened by mistake, it can be withdrawn while it is open.
finding-not-the-casting-voter = Only whoever takes the chair can give the casting vote
    .next = They have already been asked.
finding-casting-given = The casting vote has already been given: { $choice }
    .next = It cannot be changed. The matter can be opened again as a new decision.
finding-casting-ended = { $why ->
    [declined] The casting vote was declined
    [lapsed] The casting vote has lapsed
   *[other] No one is left who can give the casting vote
 }
    .next = The proposal is not carried. It can be put again as a new proposal.
finding-casting-vote-first = { $ref } is on the same matter, and is tied and waiting for a casting vote
    .next = The person who has the casting vote must give or decline it first. Or put the tied proposal again in the same words.
finding-casting-awaits-ruling = You have declared an interest in this item, and it has no ruling yet
    .next = If the ruling lets you vote, give or decline the casting vote then.
finding-no-tie-to-break = { $ref } is not tied and waiting for a casting vote
    .next = You need do nothing.
finding-not-the-confirmer = Only whoever takes the chair can confirm that a vote was in order
    .next = They have already been asked. If something is wrong, please tell them, or the secretariat.
finding-no-confirmation-wanted = Nobody needs to confirm the vote on { $ref }
    .next = You need do nothing.
finding-already-confirmed = This has already been confirmed
    .next = You need do nothing.
finding-never-extended = A deadline cannot be moved once a decision is open, so { $ref } keeps the one on its card
    .next = After it has closed or been withdrawn, choose “Open it again”: the form comes filled in, except for the deadline.
finding-which-decision = Several decisions could be meant: { $refs }
    .next = Please choose one here, or type its reference after the command.
finding-no-decision-here = No decision is open here
    .next = Please type its reference after the command; /quorate decisions lists them.
finding-none-closed-here = No decision has closed here yet
    .next = Please type its reference after the command; /quorate decisions lists them.
finding-no-approval-wanted = The terms do not ask organisations to agree to what their members have agreed
    .next = Please say it in the discussion, or vote against.
finding-approval-too-late = It is too late to say so of { $ref }
    .next = Please bring the matter to the next meeting.
finding-nobody-to-open = Nobody is in office who may open a decision outside a meeting
    .next = Please bring the matter to the next meeting.
finding-proposal-answered = This proposal has already been answered
    .next = Please ask whoever answered it.
finding-parent-missing = Please choose the body above; one that reports to yours cannot be above it
finding-no-parent = Nobody has said yet to which body yours reports
    .next = Whoever runs it can say so: type `/quorate parent`.
finding-asks-missing = Please choose what they should do with it
finding-not-reminding = Only the { $chair }, whoever opened this vote and the secretariat can send reminders
    .next = Please ask one of them.
finding-reminded-already = Everyone who has not answered was reminded on { $reminded_at }
    .next = You can remind them again from { $again_at }.
finding-nobody-to-remind = Everyone else has answered already, so there is nobody to remind
    .next = You need do nothing.
finding-answers-are-in = Somebody has already voted on { $ref }, answered it or seconded it, so it can no longer be corrected
    .next = You can withdraw it. Then choose “Open it again”: everybody votes on the corrected words.
finding-mistake-at-meeting = { $ref } is being voted on at a meeting, so it cannot be corrected here
    .next = You can withdraw it. The { $chair } then puts the corrected words to the meeting.
finding-practice-elsewhere = A practice vote is held in the channel where your group meets
    .next = Type `/quorate practice` there.
finding-practice-held = A practice vote is open in this channel already
    .next = Please use that one.
finding-practice-over = This practice vote is over
    .next = Type `/quorate practice` to hold another one.
finding-not-your-practice = Only { $by } can end this practice vote early
    .next = It ends by itself on { $ends_at }.
finding-sum-not-in-both = The words in the other language do not say { $named }: please name the same sums in both
finding-no-calendar-here = Only those with a part in this body have its calendar
    .next = /quorate calendar shows the bodies to which you belong.
finding-not-of-any-body = You belong to no body here, so there is no calendar to subscribe to
    .next = The secretariat of a body can appoint you.
finding-not-your-duty = Only those who have to do it, the { $chair } and the secretariat can say what became of it
    .next = Please ask them.
finding-duty-not-owed = There is nothing to say about that now: somebody has said what became of it, or it is not due within a year
    .next = `/quorate duties` shows what is to be done.
finding-duty-is-needed = This has to be done: what comes next depends on it
    .next = Say so once it is done.
finding-duty-taken-back = This was taken back already
    .next = You need do nothing.
finding-no-such-duty = Nobody has said anything of that kind here
    .next = `/quorate duties` shows what is to be done.
finding-earlier-no-sheet = No sheet here is called Decisions, Minutes, Actions, Interests or Budgets. Please use the empty workbook
finding-earlier-sheet-long = This sheet has more than { $most } rows. Please share them out among several workbooks
finding-earlier-column-missing = I cannot find the column “{ $column }”. Please keep the headings of the empty workbook
finding-earlier-cell-missing = The column “{ $column }” must be filled in
finding-earlier-overspent = More was decided than was given. Please check both sums
finding-earlier-day-unreadable = “{ $name }” is no date that I can read. Write it like 1 April 2026
finding-earlier-day-ahead = { $day } is still to come, and only what happened before Quorate stands here. Please check the date
finding-earlier-person-unknown = Nobody here is called “{ $name }”{ $near ->
    [none] . Leave the row out, or name somebody who is in this Slack
   *[other] ; perhaps one of these is meant: { $near }
 }
finding-earlier-person-several = Several people here are called “{ $name }”. Write the member id instead, such as U0123ABCD
finding-earlier-kind-unknown = “{ $name }” is no kind of interest. Write financial, professional, personal or indirect
finding-quorum-fallback = { $met ->
    [yes] There was no quorum, but the terms accept fewer here
   *[other] There was no quorum, and not even the smaller number that the terms accept instead
 }
finding-quorum-missed = { $then ->
    [extended] Without a quorum a vote is given more time, once
    [above] Without a quorum the body above decides instead
    [again] Without a quorum a vote is held again, once
   *[other] Without a quorum it is neither accepted nor rejected, and can be put again
 }
finding-too-many-recused = { $recused } of { $in_post } may not vote because of a conflict, and the terms allow no decision if there are more than { $most }
finding-votes-of-some = { $count } of those whose votes this clause counts voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
finding-votes-of-some-sum = { $count } of those whose votes this clause counts voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
finding-votes-weighed = The votes for come to { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
finding-votes-weighed-sum = The votes for come to { $count } { $by ->
    [organisation] within the limit for each organisation
   *[other] by { $by }
 }, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed: { $sum }
finding-floor = { $of ->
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
 }: { $count }; the fewest allowed is { $needed }
finding-floor-together = { CAP($sets) } together: { $count }; the fewest allowed is { $needed }
finding-ceiling-together = { CAP($sets) } together: { $count }; the most allowed is { $needed }
finding-open-too-long = { $days ->
    [one] It may stay open for a day at the most, until { $latest }
   *[other] It may stay open for { $days } days at the most, until { $latest }
 }
finding-ballot-stands = A vote cannot be changed once it is cast
finding-not-ratified-yet = A later meeting may confirm this only on the days that the terms name, from { $earliest }
finding-early-close = { $why ->
    [all-answered] Everybody who may vote has answered, so it can close
    [outcome-certain] Nothing can change the result any more, so it can close
    [too-soon] It has not been open for as long as the terms ask
    [ruling-pending] Nobody has ruled yet on a declared conflict
    [money] A decision about money stays open until its deadline
    [not-in-terms] The terms do not let it close early
   *[other] It stays open until its deadline
 }
finding-votes-in-each = { $met ->
    [yes] Enough voted for in each organisation
   *[other] Each organisation must have enough votes for. Too few came from: { $lacking }
 }
finding-class-not-here = A decision of the kind “{ $class }” cannot be taken in this way
    .next = Type /quorate clauses to see how it is taken.
finding-not-of-this-body = Only people who belong to this body declare interests here and read what is declared
    .next = If you should belong to it, please ask its secretariat.
finding-not-a-member-here = Only members are asked whether they will stay, and you hold no seat here
    .next = You need do nothing.
finding-no-seat-to-declare-for = You hold no seat here and act for nobody, so you need not declare anything
    .next = To enter the interest in the register all the same, type /quorate declare.
finding-not-your-interest = Only the person who declared an interest can change or end it
    .next = Please ask them to do it.
finding-no-such-interest = That interest is no longer in the register
    .next = Type /quorate interests to see what is declared.
finding-interest-ended = That interest has ended, or has been changed since
    .next = Type /quorate interests to see what is declared now.
finding-interests-stand = You have declared { $count ->
    [one] an interest
   *[other] { $count } interests
 }, so you cannot say that you have nothing to declare
    .next = Type /quorate interests, and end what no longer holds.
finding-organisation-too-long = This is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-last-day-before-first = That is before it began, on { $first }
    .next = Please choose a later day.
finding-change-before-first = That is before it began, on { $first }
    .next = Please choose a later day, or leave it empty.
finding-last-day-ahead = An interest that has ended had its last day by today, { $today }
    .next = If it will end later, choose “Change this declaration” and enter its last day there.
finding-copy-address-unknown = Quorate has e-mail addresses only of people outside Slack
    .next = Please send the text below to the others yourself, and choose them separately.
finding-no-letterhead = This body has no Word file of its own
    .next = You need do nothing.
finding-length-unknown = That is no length from the list
    .next = Please choose one, or leave it empty.
finding-minutes-not-sent = The members do not have these minutes yet
    .next = You can send them now: open the minutes.
finding-minutes-next-meeting = The next meeting approves these minutes, while it is being held
    .next = “Minutes approved” is then under that item: “Run the meeting”.
finding-correction-answered = This correction has been answered already
    .next = You need do nothing.
finding-committed-above-cost = The decision was for { $named }
    .next = Enter that amount or less.
finding-spending-not-refused = The amount is only needed when a meeting refuses to ratify spending
    .next = Check the result on the decision’s card.
finding-replaced-not-in-force = That decision is not in force on this item
    .next = Choose another decision, or leave this empty.
finding-no-such-meeting-here = There is no such meeting in this workspace
    .next = To see yours, type /quorate meeting.
finding-not-at-the-meeting = Only those who are noted as being at the meeting vote there, and you are not
    .next = If you are here, tap “I am here” on the meeting’s message in the channel, then vote again. Or ask whoever runs the meeting to note it.
finding-meeting-over = The meeting of { $held_at } { $state ->
    [stood-down] has been called off
   *[closed] is over
 }
    .next = For the next meeting, type /quorate meeting.
finding-meeting-not-begun = The meeting has not begun
    .next = Whoever runs it can begin it on its day: “Run the meeting”.
finding-meeting-begun = The meeting has begun already
    .next = Its message is in the channel.
finding-meeting-not-yet = This meeting was called for { $held_at }, and can begin from { $begins_at }
    .next = Please begin it then: people come at the time that they were told.
finding-before-its-time = The meeting starts at { $held_at }, and deals with nothing before that
    .next = Until then you can note who is here.
finding-meeting-long-past = This meeting was called for { $held_at }, and that is too long ago to decide anything at it
    .next = If it is still to be held, move it to another day: notice is then given again. If not, call it off, or close it if it was begun.
finding-meeting-dispersed = This meeting was on { $held_at }, and nobody is in the room now
    .next = Votes that were cast there count. Whoever takes the chair can close the vote; what is left goes on the next agenda.
finding-not-in-the-notice = “{ $title }” was not in the notice of this meeting, and the notice has to name what is decided
    .next = You can discuss it here, and decide it at the next meeting.
finding-not-the-caller = Only the member who called this meeting can move it
    .next = Please ask them; or call another meeting.
finding-meeting-has-answered = It is on record what the meeting of { $held_at } said when it was asked to ratify, so it was held
    .next = If more happened there, begin it and enter that. If it was not held, whoever was counted there can say so (“That is not so”).
finding-another-meeting = The meeting of { $held_at } is still being held
    .next = Please close that one first.
finding-not-running-it = Only the { $chair }, a vice-chair or the secretariat can do that
    .next = Please ask them.
finding-not-the-presider = Only whoever takes the chair at the meeting closes a vote
    .next = Please ask them; or note who presides now.
finding-not-with-this-body = Only members, those in attendance and officers of this body can do that
    .next = If you should belong to it, please tell the secretariat.
finding-presider-not-there = Whoever takes the chair must be here, and this seat is not noted as being here: { $seat }
    .next = Please note who is here, then who presides.
finding-not-to-preside = When the { $chair } is away, this member may not preside: { $seat }
    .next = Please choose another member who is here.
finding-seat-vacant = Nobody holds this seat: { $seat }
    .next = Please choose another seat.
finding-alternate-at-the-meeting = { CAP(A($alternate)) } acts in this seat at the meeting: { $seat }
    .next = Type /quorate acting and tap “I am back”, to ask for your seat; or whoever runs the meeting hands it back between two items (“Who is here”).
finding-alternate-is-there = { $person } is here for { $seat }, who sent them
    .next = If they have left, please note that first (“Who is here”).
finding-member-is-there = { $seat } is noted as being here, and keeps the seat
    .next = If they have left, please note that first (“Who is here”).
finding-presides-over-a-vote = { $seat } presides over the vote that is open
    .next = They can say themselves that they leave, or close the vote first. If nothing more is heard of them, you can note it from { $begins_at } on.
finding-chair-presides = { $seat } is here and presides
    .next = They can hand over themselves: “Run the meeting”. If they have left, please note that first.
finding-not-confirmed = { $seat } has not said yet that they sent you: you can vote, and this waits until they have
    .next = The question is in their messages. Any member can say it too.
finding-not-sent = { $seat } says that they did not send { $person }
    .next = The member can name them with /quorate alternate, if that was a mistake.
finding-not-the-member = Only the member for whom somebody acted says whether they sent them
    .next = If somebody acts in your seat, you get a message of your own.
finding-vote-still-open = The vote on { $ref } is still open
    .next = Whoever takes the chair can close it: “Run the meeting”.
finding-item-settled = “{ $title }” has been dealt with, or nothing can be put under it
    .next = Please take another item, or bring a new one.
finding-agenda-still-empty = Nothing is on the agenda yet, so there is nothing to agree to
    .next = Please add an item, or wait until somebody does.
finding-not-your-papers = Papers for “{ $title }” are added by whoever brought it, and by the secretariat, until it is taken
    .next = Please send yours to the secretariat.
finding-link-unreadable = Please give a link that begins with https://
    .next = Copy it from where the paper is kept.
finding-papers-too-many = There is no room for more papers on this item
    .next = Please put them in a folder, and give the link to that.
finding-agenda-not-agreed = The agenda is not set yet, so it cannot be out
    .next = Please ask those who set it to agree to it first.
finding-papers-sent-already = It has been said already that agenda and papers are out
    .next = You need do nothing.
finding-agenda-already-set = The agenda has been set, and nothing was added since
    .next = You need do nothing.
finding-minutes-sent-already = The members have the draft of these minutes already
    .next = If something is wrong, ask for a correction. It is kept below the minutes.
finding-minutes-not-due = There are no minutes of this meeting to send, correct or approve now
    .next = They are drafted when the meeting is closed, sent to the members, and approved at the next meeting.
finding-action-done = This is done already
    .next = You need do nothing.
finding-not-your-action = Only whoever is to do it, and those who run the meetings, can say that it is done
    .next = Please ask them.
finding-meeting-date-missing = Please choose a day and a time
finding-declarations-unasked = Please take declarations of interest first, or write here how they were asked for: { $count ->
    [one] one member who is here has
   *[other] { $count } members who are here have
 } not answered
    .next = The agenda has an item for them, which can be taken now.
finding-recused-on-matter = You were ruled to have a conflict on this matter, in { $ref }, so you do not decide it alone
    .next = Please let the members vote on it: type /quorate open.
finding-not-all-voted = Here, and not voted yet: { $seats }
    .next = Please ask them now. Then you can close the vote without them; the result names them.
finding-proxy-not-cast = Proxy vote not cast yet for: { $seats }
    .next = Ask the member who holds the proxy now. Then you can close the vote without it.
finding-chair-ruled-out = The person in the chair is ruled out of this item: { $seat }
    .next = Open “Run the meeting” and hand over the chair for this item first.
finding-recorder-ruled-out = You are ruled out of this matter, so you can’t put a motion on it or record its ratification
    .next = Ask the person in the chair for this item, or the secretary, to do it.
finding-new-chair-ruled-out = Someone who is ruled out of this item can’t take the chair for it: { $seat }
    .next = Choose another member who is present.
finding-others-chair-first = One of these members must take the chair for this item: { $seats }
    .next = Choose from those named.
finding-proxy-against = Not all agree. Somebody who is not here votes against by proxy
    .next = Please choose that it goes to a vote: the proxy counts there.
finding-consensus-unsaid = Please say whether consensus was sought, and found
finding-due-unreadable = This day cannot be read. Please choose it again
finding-partner-absent = { $organisation } is not here and has sent no position, so nobody of theirs is given an action
    .next = Please ask them after the meeting, or take the matter again when they are there.
finding-partner-wrote = { $organisation } is not here: an action for them has to keep to what they wrote
    .next = If it does, please say so below.
finding-owner-missing = Please choose who is to do it
finding-file-not-closed = The minutes are written once the meeting has been closed
    .next = Please ask for them again after it.
finding-file-not-for-you = This document is for those who belong to the body, and a first draft for those who run its meetings
    .next = Please ask the secretariat.
finding-file-kept-from-you = It holds all of the record, also something confidential that is kept from you
    .next = Please ask somebody else in charge of the body, or whoever runs Quorate.
finding-contact-missing = Please choose who it is; that entry may have changed since
finding-office-missing = Please choose the office
finding-contact-taken = Somebody with the address { $email } holds that office already
finding-calls-missing = Please choose what it is
finding-no-such-matter = There is no such risk or matter here
    .next = Type `/quorate risks` to see what is open.
finding-matter-closed = This was closed already
    .next = You need do nothing.
finding-no-such-sub-group = There is no such sub-group here
    .next = Type `/quorate groups` to see those that there are.
finding-sub-group-ended = This sub-group has ended already
    .next = You need do nothing.
finding-unknown = A rule of the terms applies here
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
finding-no-meeting-on-request = The terms do not let members have a meeting called
    .next = Please ask the { $chair }.
finding-no-stop = The terms do not let members stop a vote
    .next = Please ask whoever opened it to withdraw it.
finding-too-few-ask = { $needed ->
    [0] This does not have the support that the terms ask for
   *[other] More members have to support this: it has { $count } of the { $needed } needed
 }
    .next = Please ask them.
finding-petition-over = This has been done already, or nobody wants it any more
    .next = You need do nothing.
finding-joined-already = You support this already
    .next = You need do nothing.

## Words

waits-veto = the time for a veto to pass
not-open-as-it-must = Not carried, as it was not open for the time that the terms set
result-tied = Not carried, as the votes were tied
result-tied-ended = { $why ->
    [declined] Not carried, as the votes were tied and the casting vote was declined
    [lapsed] Not carried, as the votes were tied and the casting vote lapsed
   *[other] Not carried, as the votes were tied and no one could give the casting vote
 }
group-quorum-some = From { $group }, { $present } took part, and { $needed } { $needed ->
    [one] is
   *[other] are
 } needed for a quorum
group-votes-of-some = From { $group }, { $count } voted for, and { $needed } { $needed ->
    [one] was
   *[other] were
 } needed
group-only = { $sentence }, counting only { $group }
vetoed-by = Vetoed by { $blocked_by }. One vote against is enough to defeat it
vetoed-by-group = Vetoed by { $blocked_by }. One vote against from { $group } is enough to defeat it
not-unanimous = { $sentence }. No vote in favour came from { $blocked_by }
set-for = votes for
set-against = votes against
set-abstain = abstentions
set-votes_cast = votes for and against
set-responded = members who voted
set-silent = members who did not vote
set-eligible = members who may vote
set-entitled = members with a vote
set-seats = seats
set-in_post = members in post
set-present = members who took part
set-absent = members who were away
set-recused = members with a conflict
set-vacant = vacant seats
votes-to-against = { $for } voted for and { $against } against. With so many against, it takes { $needed } for
votes-of-all-there = { $for } voted for, and it takes everybody who took part: { $needed }
not-to-be-taken-so = No decision, as it cannot be taken in this way
referred-on-a-tie = Tied, so it is referred
refusal-reading = { $refusal } How this is read: { $said }{ $cited }.
otherwise-next = If you think that this is wrong, please tell the secretariat.
