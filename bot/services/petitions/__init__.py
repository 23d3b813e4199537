"""Services for requests that need several members' support: to call a meeting, or to open or stop a vote.

`supporting` adds a supporter and carries out a petition that has enough. Recording and counting support is in
`bot.services.votes.petitions`, a lower layer, because opening a decision needs it.
"""
