"""Services for a meeting's agenda: its items, papers, invited guests and advance declarations.

Items that are added automatically or carried over from an earlier meeting belong here too. Start with `adding_items`.
"""
