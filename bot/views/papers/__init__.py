"""Build the content of downloadable documents: agendas, minutes, notices, reports and registers.

The results are `bot.papers` objects, which `bot.writers` turns into files. Start with `documents`, which lists them
all.
"""
