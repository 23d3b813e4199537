"""Parse tables that people paste or upload: text, CSV and Excel files, with their headings, names and dates.

Nothing here reads the database. Matching the rows to people and seats belongs in `bot.services.imports`. Start with
`tables`.
"""
