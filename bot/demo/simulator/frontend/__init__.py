"""The user's side of the simulator: pressing buttons, submitting forms, reading messages and moving the clock.

`routes` serves the browser page, and `users` offers the same actions to tests and scripts.
"""
