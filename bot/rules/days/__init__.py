"""Date and time arithmetic: clear days, working days, clock changes and the times at which reminders are sent.

This is the lowest layer of the rules, and imports none of the others.
"""
