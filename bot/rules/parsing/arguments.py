"""Split what follows a subcommand into the decision or committee that it names, and the person's own words."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from difflib import ndiff

from bot.rules.parsing.letters import plainly, seen
from bot.rules.parsing.references import body_typed, decision_typed, telling

_MARKUP = re.compile(r"<([@#!]|(?=https?://|mailto:|tel:))([^<>|\s]+)(?:\|([^<>]*))?>")
_MISTYPED = re.compile(r"([a-z-]*)[\d/_-]*\d[a-z\d/_-]*")
_IDENTIFIER = re.compile(r"(?=.*\d)[0-9A-Z]{10}|#?[\d/-]*\d")
_LINKING_WORDS = frozenset({"and", "or", "re", "ref", "proposal", "motion", "interest", "conflict", "neu", "buddiant"})
_SEPARATORS = " \n\t,:;-\N{EN DASH}\N{EM DASH}"
_MAX_REFERENCE_WORDS = 5
"""The longest way to type a reference is `cluster - 2026 - 1`."""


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
