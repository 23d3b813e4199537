"""Building blocks that all views share: Block Kit helpers, form fields, simple pages and bilingual messages.

This is the lowest layer of the views. Start with `blocks` and `form`, which keep text within Slack's limits.
"""
