"""The rules engine: pure functions that apply a body's terms of reference to facts.

Nothing here does I/O, reads the clock or imports Slack or SQL. Callers pass the time in, and get back findings that
cite their clauses. Start with `engine.decide`.
"""
