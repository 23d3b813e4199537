## Lines of the ledger, and the question of how much was already spent

budgets-older = Budgets that ended over a year ago are in the financial log for their year.
signature-replaces = This replaces { $ref }, and gives the whole cost, including anything already paid.
result-replaces = This replaces { $ref }.
card-again-ended = That decision is no longer in force.
balances-restated = The balances allow for later corrections to the record.
budget-used = { $state ->
    [not-ratified] { $title }: { $amount }, not ratified but counted as committed ({ $ref })
    [replaced] { $title }: { $amount }, replaced but counted as committed ({ $ref })
    [rescinded] { $title }: { $amount }, rescinded but counted as committed ({ $ref })
    [withdrawn] { $title }: { $amount }, withdrawn but counted as committed ({ $ref })
    [declined] { $title }: { $amount }, signature declined but counted as committed ({ $ref })
    [fallen] { $title }: { $amount }, no longer carried but counted as committed ({ $ref })
   *[other] { $title }: { $amount } ({ $ref })
 }
budget-used-reduced = { $title }: { $amount } counted as committed, although its cost is now { $cost } ({ $ref })
committed-because = { $ended ->
    [not-ratified] This was not ratified.
    [replaced] This was replaced by a decision that costs less.
    [rescinded] This was rescinded.
    [withdrawn] This was withdrawn.
    [declined] The signatory declined to sign this.
    [fallen] This is no longer carried.
   *[other] A correction reduced this cost.
 }
committed-why = The financial log needs the amount.
committed-why-amount = All { $amount } counts as spent until you answer. The rest then returns to the budget.
committed-why-replaced = It replaced { $ref }, whose { $amount } counts as spent until you answer. The rest then returns to the budget.
committed-again = { $amount } was recorded on { $date }, but more may have been committed since.
committed-so-far = { $amount } was recorded under { $ref }. Your answer replaces that figure.
    .hint = Enter the total for every version of this proposal. Enter less only if { $amount } was wrong.
committed-answer = { $amount } was recorded as already committed under { $ref }.
    .replaced = { $amount } was recorded as already committed under { $ref }. A later figure replaced it.
outcome-is-unauthorised = Carried, but no spending is authorised
next-unauthorised = A member named a cost after this vote closed. Spending needs a vote under the rules for spending.
cost-not-stated = Cost not stated
next-cost-not-stated = The cost was not stated. Spending needs a correction that gives it, before the minutes are approved, or a new decision.
finding-cost-not-stated = The cost was not stated, so no spending is authorised
motion-cost-hint = Include any { $currency_code ->
        [GBP] VAT
       *[other] tax
    } you can’t reclaim. If spending was agreed with no sum, type “not stated”.
money-unauthorised = No spending is authorised by this decision.
action-vote-lost = Members did not carry this spending
action-vote-lost-what = This was decided while members were voting on it in { $ref }. It still stands, unless it’s withdrawn or not ratified.
same-spending-yes = Yes, it’s the same spending as { $ref }
    .gloss = It counts once. If that vote is carried, it replaces this.
same-spending-extra = Yes, but it’s extra spending
    .gloss = If that vote is carried, both costs count.

## Balances that changed at an upgrade

balances-changed = Since an upgrade, these decisions of { $body } count differently. No result has changed.
balance-changed-in = { $ref } ({ $budget })
balance-changed = { $cause ->
    [declined] { $ref } no longer counts, because the signatory declined it. Any decision that it would replace is in force.
    [unsigned] { $ref } no longer counts in full, because it was neither signed nor ratified.
    [included] { $ref } was not ratified. What was spent under it is now part of the next decision’s cost.
    [unanswered] { $ref } was reduced or stopped after spending could start. Its cost counts until someone records how much was spent.
    [unauthorised] { $ref } no longer counts, because its cost was named after it passed as an ordinary decision.
   *[redated] { $ref } is now dated at its meeting, which is in another financial year or budget.
 }
