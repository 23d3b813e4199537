## Declarations of interest, and yearly confirmations

title-interest = Declare an interest
title-interest-change = Change a declaration
title-interest-end = An interest has ended
title-interests = Declared interests
title-confirm = Confirm for the year
submit-interest = Declare
submit-interest-change = Record the change
submit-interest-end = Record
submit-confirm = Record my answers
interest-intro = The committee can read what you declare here. You’ll be reminded if a later proposal names the organisation.
interest-change-intro = The register will show what you enter now. What you declared before stays on record.
interest-end-intro = This interest will leave the register and stay on record:
interest-body = In which body?
open-votes = { $count ->
    [one] Is this about the open vote?
   *[other] Which open votes is this about?
 }
    .hint = Your interest is declared on each vote that you choose.
open-votes-none = { $count ->
    [one] No, it’s about something else
   *[other] None of them
 }
open-votes-need-interest = Choose the type of interest that you have in the vote.
open-vote-not-covered = This doesn’t cover the open vote { $vote }
open-vote-not-declared = Your interest was not declared on the vote. { $reason } If it could affect the result, tell the secretary.
open-vote-confidential = Your interest was not added to the register, because the vote is confidential.
button-declare-for-vote = Declare for this vote
interest-kind = What kind of interest is it?
interest-kind-nothing = Nothing to declare
    .gloss = This is recorded too. Leave the rest empty
interest-nature = What is it?
    .hint = In a sentence or two: your post, your share, or who is close to you. Leave it empty if you have nothing to declare.
interest-organisation = Which organisation, if any?
    .hint = By the name that papers and decisions would use.
interest-starts_on = Since when?
    .hint = Leave it empty if you do not know.
interest-ends_on = Until when?
    .hint = Leave it empty if it goes on.
interest-last-day = What was its last day?
interest-entry = { $kind }: “{ $nature }”.
interest-of = Organisation: { $organisation }.
interest-since = Since { $date }.
interest-until = Until { $date }.
interest-declared = Declared on { $date }.
interest-declared-late = Declared on { $date }, { $days } days after it began{ $cited }.
interest-changed-late = Changed in the register on { $date }, { $days } days after the change{ $cited }.
interest-changed_on = When did it change?
    .hint = Leave it empty if you do not know.
interest-late-done = The register says that you declared this { $days } days after it began{ $cited }.
interest-change-late-done = The register says that you declared this { $days } days after it changed{ $cited }.
interest-within = Please declare an interest within { $days } days after it begins or changes.
interest-change-which = Change the declaration: { $which }
interest-end-which = This has ended: { $which }
button-declare = Declare an interest
button-nothing = I have nothing to register
button-interests = Declared interests
button-interests-of = Declared interests: { $body }
button-interest-change = Change this declaration
button-interest-end = This interest has ended
button-use-interest = Declare it on this decision
button-confirm = Confirm for the year
button-confirm-again = Change my answer
button-confirm-membership = Give another answer
button-confirm-declarations = Check what I declared
button-go-on = I will stay a member
interests-open = Members, those in attendance and the secretariat can read what is declared here{ $cited }.
interests-yours = Your own
interests-everybody = Everybody
interests-nothing = Nothing to declare; recorded on { $date }.
interests-none-yet = No declaration yet.
interests-none-standing = No interest in the register yet.
interests-on-matter = { $entry } Declared on { $date } for { $about }: { $ruling }.
interests-item = the agenda item “{ $title }” of { $date }
interests-confirmed = Last confirmed on { $date }.
interests-stops = Will not stay a member.
interests-inherited = Goes with the seat: { $entry }
interests-alternate = { $person } ({ $alternate } for the { $seats })
interests-cut = There is more than fits here. The secretariat has the whole register.
interest-declared-done = Your interest is in the register.
interest-declared-suggested = Your interest is in the register. { $count ->
    [one] An open decision names this organisation: I have sent you a message about it.
   *[other] { $count } open decisions name this organisation: I have sent you a message about each.
 }
interest-nothing-done = Recorded: you have nothing to declare.
interest-changed-done = Recorded. The register shows the new words.
interest-ended-done = Recorded. The interest is no longer in the register.
suggested-own = { $decision } names { $organisation }. You have declared an interest there ({ $kind }).
suggested-with-the-seat = { $decision } names { $organisation }. The member for whom you act ({ $seat }) has declared an interest there ({ $kind }), and it applies to you as well.
suggested-yours = Does it matter for this decision? If so, declare it by { $moment }; you will be told whether you may vote. If not, you need do nothing.
suggested-declared = You have declared on this decision.
item-ruling-asked = { $who } ({ $seat }) has declared a conflict of interest on “{ $title }”, on the agenda for { $date }.
item-ruling-please = Please rule on it. Until you do, the member may vote. Your ruling also applies if this comes back later.
item-ruling-done = You have ruled: { $ruling }. You can change your ruling until the item is over.
item-ruled-take-part = You may take part in “{ $title }” on { $date }, and vote. That is the ruling of { $who }{ $cited }.
item-ruled-speak = You may speak on “{ $title }” on { $date }, but not vote. That is the ruling of { $who }{ $cited }.
item-ruled-withdraw = Please take no part in “{ $title }” on { $date }: you may not vote. That is the ruling of { $who }{ $cited }.
item-ruled-send-alternate = You may not vote on “{ $title }” on { $date }, but { A($alternate) } without the conflict may act for you. That is the ruling of { $who }{ $cited }.
ruled-still-barred = You still can’t vote on { $decision }. { CAP($who) } has cleared one of your interests, but the ruling on another still applies.
earlier-ruling-own = { CAP($who) } ruled on your interest on { $date }. That ruling still applies.
    .heading = You can’t vote on this
earlier-ruling-member = { CAP($member) } has an interest and can’t vote. { CAP($who) } ruled this on { $date }.
    .heading = An earlier ruling still applies
earlier-ruling-successor = { CAP($member) } was ruled out of this on { $date }. { CAP($successor) } now has that role and can vote.
    .heading = A successor can vote
earlier-ruling-alternate = { CAP(A($alternate)) } without the interest can vote instead.
button-change-ruling = Change ruling
title-change-ruling = Change ruling
submit-change-ruling = Change ruling
change-ruling-intro = Current ruling on { $member }: { $ruling }.
change-ruling-which = New ruling
change-ruling-choose = Choose the new ruling.
change-ruling-reason = Why has it changed?
    .hint = This goes in the register of interests.
change-ruling-none = You can’t change this ruling now. Only the person who rules on an open vote or agenda item can.
change-ruling-because = Reason for changing the ruling: { $reason }
change-ruling-done = Ruling changed. It applies from now on.
item-conflict-intro = Everybody in the body can read what you declare here. You will be told whether you may vote on this item.
item-conflict-intro-own = Everybody in the body can read what you declare here. You decide yourself whether you vote on this item.
item-which = Which agenda item?
item-none = There is no agenda item on which you can declare a conflict now. You can declare one on a decision, from its card, or enter an interest in the register: type /quorate declare.
item-declared-done = Recorded. { $who } has been asked to rule, and you will be told the ruling.
item-declared-nobody = Recorded. Nobody can rule on it at present: please tell the secretariat.
item-option = { $title } ({ $date })
title-item-conflict = Declare on an item
submit-item-conflict = Declare
title-item-none = Declare on an item
button-item-conflict = Declare a conflict on an item

confirm-membership = Will you stay a member?
confirm-yes = I will stay a member
    .gloss = For another year
confirm-no = I will not stay
    .gloss = Those who run the body are told. You keep the seat until somebody takes it
confirm-declarations = Is this right and complete?
confirm-right = It is right and complete
    .gloss = If nothing is listed, you have nothing to declare
confirm-changed = Something has changed
    .gloss = Nothing is confirmed yet, and you are shown where to change it
confirm-yours = What you have declared
confirm-wanted-membership = Each year members say whether they will stay{ $cited }. Please answer by { $date }.
confirm-wanted-declarations = Once a year members check what they have declared{ $cited }. Please answer by { $date }.
confirm-asked-membership = { $body } asks whether you will stay a member for another year{ $cited }. Please answer by { $date }.
confirm-asked-declarations = { $body } asks whether what you have declared is still right and complete{ $cited }. Please answer by { $date }.
confirm-how-membership = You keep your seat if you do not answer, but those who run the body see that you have not.
confirm-how-declarations = If you have nothing to declare, that is recorded too.
confirm-done-membership = Recorded: you will stay a member.
confirm-done-declarations = Recorded: what you declared is right and complete.
confirm-done-stops = Recorded: you will not stay a member. Those who run the body have been told.
confirm-done-nothing = Recorded: you have nothing to declare.
confirm-done-neither = You answered neither question, so nothing was recorded.
confirm-silent-membership = Have not yet said whether they will stay, and were asked to by { $date }{ $cited }: { $people }.
confirm-silent-declarations = Have not yet checked what they declared, and were asked to by { $date }{ $cited }: { $people }.
confirm-missing-membership = { $body }: these members have not said whether they will stay. They were asked to by { $date }{ $cited }: { $people }.
confirm-missing-declarations = { $body }: these members have not checked what they declared. They were asked to by { $date }{ $cited }: { $people }.
confirm-missing-next = They are still members. You may want to ask them.
confirm-stops = { $who } will not stay a member of { $body }. The seat is theirs until somebody else takes it.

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

## A new member's first declaration; an answer that may be a block


## Readings on which a refusal stands (slice: people)

refusal-reading = { $refusal } How this is read: { $said }{ $cited }.
