"""Parse the text after /quorate into a subcommand and its arguments."""

from __future__ import annotations

from bot.rules.parsing.letters import plainly
from bot.rules.parsing.references import telling

_PUNCTUATION = " .,;:!?'\"`/*_~"
_MIN_MISSPELT_LENGTH = 3
_MIN_LENGTH_WITH_WRONG_LETTER = 5
_PHRASES = {
    "dates": ("next dates", "dyddiadau nesaf"),
    "acting": ("who acts for whom", "pwy sy’n gweithredu dros bwy", "i'm back", "rwy'n ôl", "record absence"),
    "away": ("i'm away",),
    "votes": ("my votes", "fy mhleidleisiau"),
    "interests": ("declared interests",),
    "alternate": ("name an alternate", "enwi dirprwy"),
    "proxy": ("give a proxy", "rhoi procsi am gyfnod"),
    "duties": ("show everything to do", "dangos popeth i’w wneud"),
    "decisions": ("cofrestr",),
}
COMMAND_BY_PHRASE = {phrase: command for command, phrases in _PHRASES.items() for phrase in phrases}
"""Button labels that can also be typed, including those that Home had in earlier releases."""
_COMMAND_BY_CANCELLED = {
    **dict.fromkeys(("proxy", "deputy", "alternate", "cover", "procsi", "dirprwy"), "acting"),
    **dict.fromkeys(("away", "absence", "leave"), "away"),
    **dict.fromkeys(("meeting", "apologies", "cyfarfod", "ymddiheuriadau"), "meetings"),
    **dict.fromkeys(("invitation", "invite", "guest"), "uninvite"),
    **dict.fromkeys(("interest", "conflict", "declaration", "buddiant"), "interests"),
}


def find_cancelling_command(verb: str, rest: str) -> str:
    """Return the command meant by `cancel proxy` and the like, or "" if a proposal is being withdrawn.

    After `withdraw`, a longer text is a reason, as in "withdraw the meeting will decide".
    """
    named = [word for word in telling(rest) if word != "next"]
    if verb == "cancel":
        named = [word for word in named if not word.endswith("'s")]  # As in "tomorrow's meeting".
    is_meant = named and (verb == "cancel" or (verb == "withdraw" and len(named) == 1))
    return _COMMAND_BY_CANCELLED.get(named[0], "") if is_meant else ""


def command_typed(text: str, command: str = "/quorate") -> tuple[str, str]:
    """Split slash command text into a lower-case subcommand, without punctuation, and the rest as typed.

    If the text repeats the slash command itself, that is skipped.
    """
    verb, rest = [*text.split(maxsplit=1), "", ""][:2]
    bare = plainly(verb).strip(_PUNCTUATION).casefold()
    return command_typed(rest, command) if bare == command.strip(_PUNCTUATION) else (bare, rest.strip())


def is_misspelling(typed: str, command: str) -> bool:
    """Return whether a word is a command with one letter missing, added or wrong, or two neighbours swapped.

    Changing the first letter, or any letter of a short word, usually makes another word: "where", "note" or "more".
    """
    if len(typed) < _MIN_MISSPELT_LENGTH or typed == command:
        return False
    pairs = enumerate(zip(typed, command, strict=False))
    start = next((index for index, (left, right) in pairs if left != right), min(len(typed), len(command)))
    rest, expected = typed[start:], command[start:]
    is_swapped = rest[:2][::-1] + rest[2:] == expected
    is_replaced = len(typed) >= _MIN_LENGTH_WITH_WRONG_LETTER and rest[1:] == expected[1:]
    return is_swapped or (start > 0 and (is_replaced or rest[1:] == expected or rest == expected[1:]))
