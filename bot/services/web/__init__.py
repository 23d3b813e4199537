"""Services for the members' web page: signing in, changing an email address, and finding a person's own messages.

Start with `sign_in` and `pages`.
"""
