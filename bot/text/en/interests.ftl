### Declaring interests, rulings on agenda items, and the register of interests.

## The "Declare an interest" form

title-interest = Declare an interest
submit-interest = Declare
interest-about = What is it about?
interest-about-vote = Vote: { $title }
    .chair = The { CAP($chair) } will rule on whether you can vote
    .other = Someone else will rule on whether you can vote
    .own = You decide whether you vote
interest-about-meeting = An agenda item on { $day }
    .chair = The { CAP($chair) } will rule on whether you can take part
    .other = Someone else will rule on whether you can take part
    .own = You decide whether you take part
interest-about-register = The register only
    .gloss = Not about a current vote or agenda item
interest-no-items = There’s no agenda item to declare an interest in.
item-which = Which item?
item-ratification = For ratification: { $decision }
interest-kind = Type of interest
interest-nature = What is your interest?
    .hint = The committee can read this. It may appear in published minutes or the public register.
    .minutes = This goes in the minutes, which may be published.
    .confidential = Only people who can see this confidential business can read this.
interest-register-too = Add this to the register too
interest-organisation = Organisation
    .hint = You’ll be reminded if a proposal uses this name.
    .named = Organisation: { $organisation }.
interest-starts_on = Start date
interest-within = { $days ->
    [one] Declare an interest within 1 day of it starting or changing.
   *[other] Declare an interest within { $days } days of it starting or changing.
 }
interest-ends_on = End date
open-votes-need-interest = Choose the type of interest that you have.
interests-no-committee = You’re not on a committee yet. To join one, ask its secretary to add you.

## After declaring

interest-done = Interest declared.
    .vote = { $who } will rule on whether you can vote.
    .item = { $who } will rule on whether you can take part.
    .no-one = No one is available to rule on it, so tell the secretary.
own-ruling-done-withdraw = You’re taking no part, and any vote you cast does not count. To change this, declare again.
own-ruling-done-take-part = You can still vote. To change this, declare again.
interest-declared-done = Added to the register.
interest-nothing-done = You have nothing to declare.
interest-changed-done = Register updated.
interest-ending-done = Saved. The interest stays in the register until its last day.
interest-ended-done = Removed from the register.
interest-late-done = The register shows that you declared this { $days } days after it started.
interest-change-late-done = The register shows that you declared this { $days } days after it changed.
interest-not-covered = { $count ->
    [one] This doesn’t cover the open vote.
   *[other] This doesn’t cover these open votes.
 }
    .button = Declare for this vote
    .other = { $count ->
        [one] This doesn’t cover the other open vote.
       *[other] This doesn’t cover these other open votes.
    }
open-vote-confidential = Your interest was not added to the register, because the business is confidential.
open-vote-not-declared = Your interest was not declared on the vote or item. { $reason } If it could affect the result, tell the secretary.
interest-not-registered = The register was not updated.

## Before a meeting

meeting-heading = { $body }, { $date }
tomorrow-conflict = Do you have an interest in anything on the agenda?
declare-answered = You’ve answered. If anything changes, declare an interest.

## Rulings on an agenda item

item-ruling-asked = { $kind ->
    [unstated] { $who } has declared an interest:
    [financial] { $who } has declared a financial interest:
    [professional] { $who } has declared a professional interest:
    [personal] { $who } has declared a personal interest:
   *[indirect] { $who } has declared an indirect interest:
 }
item-ruling-effect = { $who } can vote until you rule. Your ruling also applies if the item comes back.
    .no-vote = { $who } has no vote, but can take part until you rule. Your ruling also applies if the item comes back.
item-ruled-take-part = { CAP($who) } ruled that you can vote on this item.
    .no-vote = { CAP($who) } ruled that you can take part in this item.
item-ruled-speak = { CAP($who) } ruled that you can speak on this item but not vote.
item-ruled-withdraw = { CAP($who) } ruled that you must withdraw from this item.
item-ruled-send-alternate = { CAP($who) } ruled that you cannot vote, but { A($alternate) } without this interest can.
item-not-counted = You don’t count towards the quorum or the majority.
    .yet = Until someone votes for you, you don’t count towards the quorum or the majority.
title-record-interest = Record interest
submit-record-interest = Record
record-interest-intro = Record what a member declared by email or phone. Someone else rules on it.
record-interest-done = Interest recorded. The member has a receipt, and { $who } will rule on it.
record-interest-by = { $who } recorded this for the member.
record-interest-wrong = If this is wrong, use Declared in error.
interest-recorded = { $who } recorded that you declared an interest.
    .ruling = { $who } recorded this. It has the effect of a ruling by you.
    .happened = { $ruling ->
        [take-part] You are recorded as taking part in this item.
        [speak] You are recorded as staying for this item but not voting.
        [none] No ruling was recorded with it.
       *[withdraw] You are recorded as leaving the room for this item.
    }
    .changed = { $ruling ->
        [take-part] The ruling is now that you can vote on this item.
        [speak] The ruling is now that you can speak on this item but not vote.
        [send-alternate] The ruling is now that you cannot vote, but { A($alternate) } without this interest can.
        [none] There is now no ruling on it.
       *[withdraw] The ruling is now that you must withdraw from this item.
    }
    .wrong = If this is wrong and the item is over, request a correction to the draft minutes.
interest-account = { CAP($who) } recorded that { $name } { $ruling ->
    [in-error] did not declare this interest
    [late-in] took part
    [late-out] did not vote
    [take-part] took part
    [speak] stayed but did not vote
   *[withdraw] left the room
 }.
    .on-decision = { $member }: { $kind }. { $account }
    .earlier-own = { CAP($who) } recorded that you stood back from this because of your interest. That still applies.
    .earlier-member = { CAP($member) } has an interest and can’t vote. { CAP($who) } recorded this.
title-change-ruling = Change ruling
submit-change-ruling = Change ruling
change-ruling-choose = Choose the new ruling.
change-ruling-done = Ruling changed. It applies from now on.
run-ruling-done = Ruling recorded.
abstain-done = { $who } has been asked to abstain.

## An interest that was declared in error

button-in-error = Declared in error
in-error-agree = Withdraw interest
    .sure = The interest and any ruling on it stop applying. You can’t change this afterwards.
in-error-refuse = Keep interest
    .sure = The interest still applies, and the member can’t ask again.
in-error-sent = { $who } has been asked to agree that you declared this in error. Until then, your interest still applies.
in-error-title = Withdraw this interest?
in-error-asked = { $name } says this was declared in error.
in-error-agreed = Your interest is withdrawn.
    .detail = The record shows that you declared it in error.
in-error-refused = Your interest is not withdrawn.
    .detail = { $who } did not agree that you declared it in error.

## The register

title-interests = Interests
interests-open = Members, attendees and the secretary can read this register of interests.
interests-yours = Your interests
interests-everybody = Everyone
interests-nothing = Nothing to declare (recorded on { $date }).
interests-none-yet = No declaration yet.
interests-none-standing = No interest in the register yet.
interests-confirmed = Last confirmed on { $date }.
interests-stops = Is not continuing as a member.
interests-inherited = The member’s interest also applies: { $entry }
interests-alternate = { $person } ({ $alternate } for the { $seats })
interest-since = Since { $date }.
interest-until = Until { $date }.
interest-declared = Declared on { $date }.
interest-declared-late = Declared on { $date }, { $days } days after it started.
interest-changed-late = Updated on { $date }, { $days } days after it changed.
button-interests = Register of interests
button-interests-of = { $body }
button-nothing = Nothing to declare
button-interest-change = Change
button-interest-end = Mark as ended
interest-change-which = Change: { $which }
interest-end-which = Mark as ended: { $which }
title-interest-change = Change an interest
interest-change-intro = Your earlier declaration stays on record.
interest-changed_on = Date of change
title-interest-end = End an interest
submit-interest-end = Mark as ended
interest-end-intro = This interest will leave the register but stay on record.

## A proposal that names a registered organisation

suggested-question = Do you have an interest in this proposal?
suggested-own = It names { $organisation }, where you have registered an interest.
suggested-with-the-seat = It names { $organisation }. The { $seat } has an interest there, which also applies to you.
suggested-contractor-entry = This spending may concern a type of business that is in your entry in the register of interests.
suggested-contractor-role = This spending may concern the contractors that you represent.
suggested-contractor-member = This spending may concern a type of business in which the { $seat } has an interest. That also applies to you.
suggested-yours = If it’s relevant, declare it before voting closes.
suggested-declared = You’ve declared an interest in this proposal.
suggested-closed = Voting has ended.

## The annual declaration

title-confirm = Annual declaration
submit-confirm = Confirm
button-confirm = Annual declaration
button-confirm-again = Change answer
button-go-on = Continue as a member
confirm-due = Answer by { $date }.
confirm-asked-membership = Will you continue as a member for another year?
confirm-asked-declarations = Are your declared interests correct and complete?
confirm-how-membership = If you don’t answer, you stay a member and the person in the chair is told.
confirm-how-declarations = Answer even if you have nothing to declare.
confirm-yes = Yes
confirm-no = No
    .gloss = The person in the chair is told. You stay until replaced
confirm-right = Yes
confirm-changed = No, something has changed
    .gloss = Opens the register. Confirm once you’ve updated it
confirm-done-membership = You’re continuing as a member.
confirm-done-declarations = You confirmed that your interests are correct and complete.
confirm-done-stops = You’re not continuing as a member. The person in the chair has been told.
confirm-done-nothing = You confirmed that you have nothing to declare.
confirm-done-neither = Nothing was recorded, because you didn’t answer.
confirm-silent-membership = Membership not confirmed (due { $date }): { $people }.
confirm-silent-declarations = Interests not confirmed (due { $date }): { $people }.
confirm-missing-next = They are still members.
confirm-stops = { $who } is not continuing as a member of { $body }. They stay until they’re replaced.
