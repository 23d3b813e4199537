## What a total or a balance leaves out

balance-partial = This leaves out any confidential spending.
balance-confidential = This includes confidential spending.
balances-partial = These figures leave out any confidential spending.
balances-confidential = These figures include confidential spending.
budget-unconfirmed = { $budget }: up to { $amount } from this meeting is waiting to be confirmed, and has not been deducted.
balances-no-budget = Spending of { $amount } is in no budget, and is left out of these figures.
balance-then = { $balance } That was the balance at the time of the decision.
balance-left = { $budget }: { $left } left after this and all other spending so far.
balance-overspent = { $budget }: { $over } over budget after this and all other spending so far.
balance-no-budget = This spending is in no budget.
