"""Build the content of downloadable documents: agendas, minutes, notices, reports and registers.

The results are `bot.documents.model` objects, which `bot.documents.writers` turns into files. Start with `downloads`,
which lists them all.
"""
