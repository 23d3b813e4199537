"""What stands after /quorate: the sub-verb, and the rest as it was typed."""

from __future__ import annotations

from bot.rules.parsing.letters import plainly

_AROUND = " .,;:!?'\"`/*_~"
_PHRASES = {
    "dates": ("next dates", "dyddiadau nesaf"),
    "acting": ("who acts for whom", "pwy sy’n gweithredu dros bwy"),
    "votes": ("my votes", "fy mhleidleisiau"),
    "interests": ("declared interests",),
    "alternate": ("name an alternate", "enwi dirprwy"),
    "proxy": ("give a proxy", "rhoi procsi am gyfnod"),
    "duties": ("show everything to do", "dangos popeth i’w wneud"),
    "decisions": ("cofrestr",),
}
COMMAND_BY_PHRASE = {phrase: command for command, phrases in _PHRASES.items() for phrase in phrases}
"""The labels that Home's buttons had in earlier releases, which could also be typed."""


def command_typed(text: str, command: str = "/quorate") -> tuple[str, str]:
    """The sub-verb in small letters without the marks around it, and what follows; also where the command is twice."""
    verb, rest = [*text.split(maxsplit=1), "", ""][:2]
    bare = plainly(verb).strip(_AROUND).casefold()
    return command_typed(rest, command) if bare == command.strip(_AROUND) else (bare, rest.strip())
