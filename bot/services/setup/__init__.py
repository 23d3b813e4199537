"""Services for the guided set-up of a body, or a change to its terms, as a draft that can be resumed.

Start with `drafts`. In `activation`, a second person approves the draft and it takes effect.
"""
