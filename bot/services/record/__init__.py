"""Load the stored record of a decision and derive its state: outcome, missing votes, pending rulings, disputes.

Start with `rules_input`, which turns stored rows into the input of the rules engine. Budget balances, log checkpoints
and the hold on a restored backup are also here.
"""
