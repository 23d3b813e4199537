## The cost chooses the rule

problem-band-not-spending = is allowed only on a spending class that does not rely on the plan
problem-band-twice = is the same as the cost of an earlier class
problem-band-alone = needs a spending class without a cost, for smaller amounts
problem-band-amount = must say one of: over, at_least

lint-cost-in-title = This amount is only in the title.
    .why = Quorate doesn’t compare a decision’s cost with it, so the wrong majority could apply.
    .mend = Give this class a cost, with { $word }: { $pounds }.
lint-band-overlapped = “{ $class }” applies to only one exact cost.
    .why = Another class applies to everything over the same amount, and the highest band is used.
    .mend = Change one of the two amounts, or remove one of the classes.
lint-band-easier = “{ $class }” needs less than “{ $other }”.
    .why = Only the highest band applies, so a larger cost would need fewer votes, or no signature or ratification.
    .mend = Give the higher band everything that smaller spending needs.

finding-amount-same-rule = Enter a larger cost, or leave this blank if it is not known. This amount needs the same rule as now
must-band = { $needed } of { $base } must vote For, because { $why }
    .other = { $needs }, because { $why }
band-line = { $word ->
    [over] over { $amount }
   *[at_least] { $amount } or more
 }
band-why = it is { $line }
    .replaces = it replaces spending that is { $line }
    .reported = a member says it is { $line }
    .unknown = a member says its cost is not known
class-by-cost = the cost chooses the rule
rule-band = Applies if the cost is { $line }
    .below = Applies to smaller costs
    .planned = A vote follows the rule for its cost, if that is { $line }
option-spending-cost = This costs more
title-money-cost = Report higher cost
submit-money-cost = Confirm
money-intro-cost = A higher cost can need { $needs }{ $cited }.
money-reason-cost = Why is the cost higher?
    .hint = Everyone sees this, with your name. Votes already cast still count.
commits-money-label-cost = Higher cost:
money-told-cost = { $who } says { $decision } costs more than stated:
money-back-cost = { $who } now accepts the stated cost of { $decision }:
money-ruled-cost = { $who } has ruled that the stated cost of { $decision } is right:
money-intro-bands = The cost chooses the rule. If it is not known, this needs { $needs }{ $cited }.

## The text names another amount

finding-cost-unconfirmed = Choose whether the cost is right, or change it. The proposal mentions “{ $named }”
open-cost-named = You mentioned “{ $named }”. Is the cost you entered right?
open-cost-some = Yes, that is the whole cost
    .gloss = Everyone will see that you confirmed it.
open-cost-none = No spending
    .gloss = Leave the cost blank.
correct-cost-right = The cost entered is right
cost-confirmed = Cost confirmed by { $who }
    .none = { $who } says it involves no spending
cost-entry = Cost entered: { $cost }
    .none = Entered as no spending
    .named = { $stated }, though { $named } is mentioned
    .earlier = { $stated }, though { $named } was mentioned earlier
action-check-cost = Someone else must confirm the cost.
cost-entry-asked = Confirm the cost
cost-entry-reason = Why it is urgent: { $reason }
cost-entry-intro = Larger spending has a stricter rule. { $who }’s decision has no effect until you confirm.
button-cost-confirm = Confirm cost
cost-refuse-sure = The decision will have no effect. It can be taken again with the right cost.
cost-refused = { $who } says that the cost you entered is incorrect.
next-cost-refused = The cost was not confirmed, so this has no effect. It can be decided again with the right cost.
step-confirm-cost = { $who } to confirm the cost that { $author } entered
step-confirm-cost-any = Another member to confirm the cost that { $author } entered

## A threshold that is only a title

terms-offer-costs = In { $body }, a spending threshold is only a title, so a proposer can choose the wrong majority. Quorate can apply these rules by the cost:
setup-source-costs = Our current rules, with the cost choosing the majority
