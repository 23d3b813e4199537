"""Generate a body's first terms of reference and test cases from its answers to ten questions.

Both `quorate new-terms` and set-up in Slack use it. Start with `questions`.
"""
