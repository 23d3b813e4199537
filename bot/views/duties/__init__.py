"""Views of a person's tasks and dates: the Home tab, task lists, the daily digest and calendars.

Start with `home`.
"""
