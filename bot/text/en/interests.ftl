### Declarations and the register of interests.

## Confirming

confirm-done-membership = Recorded: you will stay a member.
confirm-done-declarations = Recorded: what you declared is right and complete.
confirm-done-stops = Recorded: you will not stay a member. Those who run the body have been told.
confirm-done-nothing = Recorded: you have nothing to declare.
confirm-done-neither = You answered neither question, so nothing was recorded.

## Interests

open-votes-need-interest = Choose the type of interest that you have in the vote.
open-vote-confidential = Your interest was not added to the register, because the vote is confidential.
interest-late-done = The register says that you declared this { $days } days after it began{ $cited }.
interest-change-late-done = The register says that you declared this { $days } days after it changed{ $cited }.
interest-declared-done = Your interest is in the register.
interest-declared-suggested = Your interest is in the register. { $count ->
    [one] An open decision names this organisation: I have sent you a message about it.
   *[other] { $count } open decisions name this organisation: I have sent you a message about each.
 }
interest-nothing-done = Recorded: you have nothing to declare.
interest-changed-done = Recorded. The register shows the new words.
interest-ended-done = Recorded. The interest is no longer in the register.

## Conflicts

own-ruling-done-withdraw = Recorded: you take no part in this, and any vote you had cast no longer counts. If you change your mind, declare it again.
own-ruling-done-take-part = Recorded: you vote on this all the same. If you change your mind, declare it again.
change-ruling-choose = Choose the new ruling.
change-ruling-done = Ruling changed. It applies from now on.
item-declared-done = Recorded. { $who } has been asked to rule, and you will be told the ruling.
item-declared-nobody = Recorded. Nobody can rule on it at present: please tell the secretariat.
run-ruling-done = Ruling recorded.
abstain-done = Recorded: { $who } has been asked to abstain.

## Open votes

open-vote-not-declared = Your interest was not declared on the vote. { $reason } If it could affect the result, tell the secretary.

## Declarations

declare-answered = You have answered. If something comes up, declare it on the item.
declare-silent = Have not said yet whether they have anything to declare{ $cited }: { $people }.
declare-agenda = On it: { $items }.
tomorrow-conflict = Do you have a conflict of interest with anything on it{ $cited }?

## Item conflicts

item-ruling-asked = { $who } ({ $seat }) has declared a conflict of interest on “{ $title }”, on the agenda for { $date }.
item-ruling-please = Please rule on it. Until you do, the member may vote. Your ruling also applies if this comes back later.
item-ruling-done = You have ruled: { $ruling }. You can change your ruling until the item is over.
item-ruled-take-part = You may take part in “{ $title }” on { $date }, and vote. That is the ruling of { $who }{ $cited }.
item-ruled-speak = You may speak on “{ $title }” on { $date }, but not vote. That is the ruling of { $who }{ $cited }.
item-ruled-withdraw = Please take no part in “{ $title }” on { $date }: you may not vote. That is the ruling of { $who }{ $cited }.
item-ruled-send-alternate = You may not vote on “{ $title }” on { $date }, but { A($alternate) } without the conflict may act for you. That is the ruling of { $who }{ $cited }.
item-conflict-intro = Everybody in the body can read what you declare here. You will be told whether you may vote on this item.
item-conflict-intro-own = Everybody in the body can read what you declare here. You decide yourself whether you vote on this item.
item-which = Which agenda item?
item-none = There is no agenda item on which you can declare a conflict now. You can declare one on a decision, from its card, or enter an interest in the register: type /quorate declare.
item-option = { $title } ({ $date })
meeting-heading = { $body }, { $date }
item-ratification = To ratify: { $decision }

## Interests

home-no-body = You belong to no body here yet. If that is wrong, please tell the secretariat.
title-interests = Declared interests
interest-intro = The committee can read what you declare here. You’ll be reminded if a later proposal names the organisation.
interest-change-intro = The register will show what you enter now. What you declared before stays on record.
interest-end-intro = This interest will leave the register and stay on record:
interest-body = In which body?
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
interest-since = Since { $date }.
interest-until = Until { $date }.
interest-declared = Declared on { $date }.
interest-declared-late = Declared on { $date }, { $days } days after it began{ $cited }.
interest-changed-late = Changed in the register on { $date }, { $days } days after the change{ $cited }.
interest-changed_on = When did it change?
    .hint = Leave it empty if you do not know.
interest-within = Please declare an interest within { $days } days after it begins or changes.
interest-change-which = Change the declaration: { $which }
interest-end-which = This has ended: { $which }
button-nothing = I have nothing to register
button-interests-of = Declared interests: { $body }
button-interest-change = Change this declaration
button-interest-end = This interest has ended
button-confirm = Confirm for the year
interests-open = Members, those in attendance and the secretariat can read what is declared here{ $cited }.
interests-yours = Your own
interests-everybody = Everybody
interests-nothing = Nothing to declare; recorded on { $date }.
interests-none-yet = No declaration yet.
interests-none-standing = No interest in the register yet.
interests-confirmed = Last confirmed on { $date }.
interests-stops = Will not stay a member.
interests-inherited = Goes with the seat: { $entry }
interests-alternate = { $person } ({ $alternate } for the { $seats })
confirm-silent-membership = Have not yet said whether they will stay, and were asked to by { $date }{ $cited }: { $people }.
confirm-silent-declarations = Have not yet checked what they declared, and were asked to by { $date }{ $cited }: { $people }.

## Yearly

button-interests = Declared interests
button-use-interest = Declare it on this decision
button-confirm-again = Change my answer
button-go-on = I will stay a member
suggested-own = { $decision } names { $organisation }. You have declared an interest there ({ $kind }).
suggested-with-the-seat = { $decision } names { $organisation }. The member for whom you act ({ $seat }) has declared an interest there ({ $kind }), and it applies to you as well.
suggested-yours = Does it matter for this decision? If so, declare it by { $moment }; you will be told whether you may vote. If not, you need do nothing.
suggested-declared = You have declared on this decision.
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
confirm-missing-membership = { $body }: these members have not said whether they will stay. They were asked to by { $date }{ $cited }: { $people }.
confirm-missing-declarations = { $body }: these members have not checked what they declared. They were asked to by { $date }{ $cited }: { $people }.
confirm-missing-next = They are still members. You may want to ask them.
confirm-stops = { $who } will not stay a member of { $body }. The seat is theirs until somebody else takes it.
