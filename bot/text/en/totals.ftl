## What a total or a balance leaves out

balance-partial = This leaves out any confidential spending.
balance-confidential = This includes confidential spending.
balances-partial = These figures leave out any confidential spending.
balances-confidential = These figures include confidential spending.
balances-no-budget = Spending of { $amount } is in no budget, and is left out of these figures.
