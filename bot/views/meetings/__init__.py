"""Views for meetings: the notice, agenda, attendance, motions and the page from which a meeting is run.

Start with `notice` for the channel's messages and `pages` for the modals.
"""
