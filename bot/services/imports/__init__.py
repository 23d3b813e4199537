"""Services that import a list of members, or a body's records from before it used Quorate.

They match rows to people and seats, and report anything ambiguous. Parsing the file belongs in `bot.imports`. Start
with `reading` for members and `taking_in` for earlier records.
"""
