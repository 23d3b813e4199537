"""Rules for whether an act is in order, such as opening a vote, giving a proxy, signing or calling a meeting.

They check one act before it happens. Counting the votes belongs in `bot.rules.decision`. Start with `votes` and
`meetings`.
"""
