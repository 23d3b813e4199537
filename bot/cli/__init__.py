"""The `quorate` command line.

`command` builds the parser and dispatches to the sub-commands in the other modules. Logic that Slack also needs belongs
in `bot.services`.
"""
