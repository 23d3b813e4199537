"""Services that import a list of members, or a body's records from before it used Quorate.

They match rows to people and seats, and report anything ambiguous. Parsing the file belongs in `bot.imports`. Start
with `member_lists` for members and `record_imports` for earlier records.
"""
