"""Services that administer a body: its appointments, versions of its terms, channel, languages and parent body.

Start with `adoption`, which creates a body, and `appointments`. The guided set-up that comes before adoption belongs in
`bot.services.setup`.
"""
