"""The "Run meeting" screen: which step a meeting is at, and the commands that move it on.

The commands combine the services for meetings, votes and rulings, which still decide who may do what. Start with
`steps`.
"""
