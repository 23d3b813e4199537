"""Services that request, issue and store documents: downloads, letterheads and the stored copies of minutes.

Start with `downloads`. A document's data is loaded in `bot.services.briefs`, and it is laid out in `bot.views.papers`.
"""
