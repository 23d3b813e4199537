"""Views for setting up and administering a body: the set-up forms, terms, budgets and notices of changes.

Start with `setup`.
"""
