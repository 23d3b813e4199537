"""Parse the text after /quorate: the subcommand, the decision or committee that it names, and the person's words."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from difflib import ndiff

from bot.rules.parsing.text import plainly, seen

_REFERENCE = re.compile(r"(?<![a-z0-9/-])([a-z][a-z0-9-]*?)[-/ ]+(\d{4})[-/ ]+0*(\d+)(?![a-z0-9])")
_JOINED = re.compile(r"(?<=[a-z0-9])_(?=[a-z0-9])")
_CARD = re.compile(r"https?://[\w.-]+/archives/(\w+)/p(\d+)(\d{6})(?:\?[^\s|>]*?thread_ts=(\d+\.\d+))?", re.ASCII)
_AROUND_REFERENCE = " .,;:!?#'\"()[]<>"
_FILLER_WORDS = frozenset(
    {
        *(
            "a",
            "an",
            "about",
            "against",
            "decision",
            "for",
            "here",
            "in",
            "it",
            "my",
            "now",
            "of",
            "on",
            "one",
            "please",
        ),
        *("that", "the", "this", "to", "vote", "with"),
        *("ar", "am", "hon", "hwn", "hyn", "i", "o", "penderfyniad", "plîs", "y", "yma", "yn", "yr"),
    }
)
"""Filler words, in English and Welsh, that people put around the word that matters."""

_MARKUP = re.compile(r"<([@#!]|(?=https?://|mailto:|tel:))([^<>|\s]+)(?:\|([^<>]*))?>")
_MISTYPED = re.compile(r"([a-z-]*)[\d/_-]*\d[a-z\d/_-]*")
_IDENTIFIER = re.compile(r"(?=.*\d)[0-9A-Z]{10}|#?[\d/-]*\d")
_LINKING_WORDS = frozenset({"and", "or", "re", "ref", "proposal", "motion", "interest", "conflict", "neu", "buddiant"})
_SEPARATORS = " \n\t,:;-\N{EN DASH}\N{EM DASH}"
_MAX_REFERENCE_WORDS = 5
"""The longest way to type a reference is `cluster - 2026 - 1`."""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class Named:
    """The ways in which some text names a decision.

    `refs` holds the distinct references, `card` a linked message's channel and timestamp, and `other` the first word if
    there is neither.
    """

    refs: tuple[str, ...] = ()
    card: tuple[str, str] | None = None
    other: str = ""


def decision_typed(text: str) -> Named:
    """Parse which decision the text names. The result is empty if it names none, as in "about this"."""
    if (card := _CARD.search(text)) is not None:
        return Named(card=(card[1], card[4] or f"{card[2]}.{card[3]}"))
    cleaned = _JOINED.sub("-", plainly(text).casefold())
    refs = tuple(dict.fromkeys("-".join(groups) for groups in _REFERENCE.findall(cleaned)))
    return Named(refs=refs) if refs else Named(other=next(iter(telling(cleaned)), ""))


def telling(text: str) -> tuple[str, ...]:
    """Return the words of the text in lower case, without punctuation around them and without filler words."""
    words = (word.strip(_AROUND_REFERENCE) for word in plainly(text).casefold().split())
    return tuple(word for word in words if word and word not in _FILLER_WORDS)


def body_typed(text: str) -> str:
    """Normalise a typed body name to the form of its stored short name."""
    return "-".join(telling(text))


@dataclass(frozen=True, slots=True, kw_only=True)
class Argument:
    """The text after a subcommand, with Slack's escaping undone."""

    text: str
    reference: str = ""
    """The part that names a decision, or is a mistyped attempt to."""
    committee: str = ""
    """The short name of the committee that the text consists of, or starts with."""
    words: str = ""
    """The text without a leading reference. It is empty if the text only names something.

    A leading committee stays in, because "Cluster plan for 2027" is a whole title.
    """


def unescape(text: str) -> str:
    """Turn Slack's entities, mentions and links back into what the person typed."""
    return _MARKUP.sub(_read_markup, text).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def _read_markup(match: re.Match[str]) -> str:
    sign, target, label = match.groups()
    if sign:
        return f"{sign.replace('!', '@')}{(label or target).removeprefix('@')}"
    return f"{label} ({target})" if label and label not in target else label or target


def split_argument(typed: str, committees: Mapping[str, str]) -> Argument:
    """Split the text after a subcommand. `committees` maps the short names that the person knows to full names."""
    text = seen(unescape(typed)).strip()
    committee, is_only_name = _find_committee(text, committees)
    if is_only_name or not telling(text):
        return Argument(text=text, committee=committee)
    before, reference, after = _partition(text, committees)
    if not reference or _has_words(before):
        return Argument(text=text, reference=reference, committee=committee, words=text)
    between, _, rest = _partition(after, committees)
    if not _has_words(f"{between} {rest}"):
        return Argument(text=text, reference=text)
    return Argument(text=text, reference=reference, words=after.lstrip(_SEPARATORS))


def _has_words(text: str) -> bool:
    return not _LINKING_WORDS.issuperset(telling(text))


def _find_committee(text: str, committees: Mapping[str, str]) -> tuple[str, bool]:
    """Return the committee with the longest name that starts the text, and whether nothing follows that name."""
    typed = body_typed(text)
    names = {body_typed(name): key for key, name in committees.items()} | {key: key for key in committees}
    name = max((name for name in names if name and f"{typed}-".startswith(f"{name}-")), key=len, default="")
    return (names[name], name == typed) if name else ("", False)


def _partition(text: str, keys: Collection[str]) -> tuple[str, str, str]:
    """Split the text around its first reference, like `str.partition`."""
    tokens = list(re.finditer(r"\S+", text))
    for last, token in enumerate(tokens):
        if not any(character.isdigit() for character in token[0]):
            continue
        for first in reversed(tokens[max(last + 1 - _MAX_REFERENCE_WORDS, 0) : last + 1]):
            candidate = text[first.start() : token.end()]
            if _is_reference(candidate, keys, is_whole=candidate == text):
                return text[: first.start()], candidate, text[token.end() :]
        if _is_mistyped(token[0], keys) and not _has_words(text[: token.start()]):
            return text[: token.start()], token[0], text[token.end() :]
    return text, "", ""


def _is_reference(text: str, keys: Collection[str], *, is_whole: bool) -> bool:
    """Tell a reference from words such as "contract 2026/27": it has its hyphens, or names a known committee."""
    named = decision_typed(text)
    if named.card is not None or (is_whole and (named.refs or _IDENTIFIER.fullmatch(text))):
        return True
    return any(ref in plainly(text).casefold() or _is_near(ref.rsplit("-", 2)[0], keys) for ref in named.refs)


def _is_mistyped(word: str, keys: Collection[str]) -> bool:
    """Return whether a word is a committee's short name with a number, such as `cluster-26-1`, but not `covid-19`."""
    match = _MISTYPED.fullmatch(body_typed(word))
    return match is not None and _is_near(match[1].strip("-"), keys)


def _is_near(name: str, keys: Collection[str]) -> bool:
    """Return whether a name is one of the keys, but for at most two letters that were added or left out."""
    return any(sum(step[0] in "+-" for step in ndiff(list(name), list(key))) <= min(2, len(key) - 1) for key in keys)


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
