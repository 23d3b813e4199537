"""Views for meetings: the notice, agenda, attendance, motions and the page from which a meeting is run.

Start with `meeting` for the channel's messages and `pages` for the modals.
"""
