"""The "Run meeting" screen, and the forms that only it opens.

Start with `screen`.
"""
