RECORDS = frozenset({"agree", "authority", "authorised", "move-on", "here", "coming", "leaving", "nothing", "move"})
"""Sub-verbs that record something at once, of which others may hear; all others answer, or open a form."""
