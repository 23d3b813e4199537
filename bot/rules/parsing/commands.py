"""What stands after /quorate: the sub-verb, and the rest as it was typed."""

from __future__ import annotations

from bot.rules.parsing.letters import plainly

_AROUND = " .,;:!?'\"`/*_~"


def command_typed(text: str, command: str = "/quorate") -> tuple[str, str]:
    """The sub-verb in small letters without the marks around it, and what follows; also where the command is twice."""
    verb, rest = [*text.split(maxsplit=1), "", ""][:2]
    bare = plainly(verb).strip(_AROUND).casefold()
    return command_typed(rest, command) if bare == command.strip(_AROUND) else (bare, rest.strip())
