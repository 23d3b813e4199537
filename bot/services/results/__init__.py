"""Load the stored facts of a decision, and derive its outcome, its status and what it still waits for.

It only reads. Start with `rules_input`, which turns stored rows into the input of the rules engine.
"""
