"""Finds the text to be erased as whole words, in plain text and in the string values of JSON."""

import json
import re
import unicodedata
from collections.abc import Callable, Iterable
from functools import cached_property

from storage.proof.text_columns import SEARCHED

MIN_FRAGMENT = 12
"""Part of the erased text is only erased if it is this long. Anything shorter may belong to another sentence."""
MAX_CUT = 500
"""The greatest length at which a title or a document cuts a text short."""
ELLIPSIS = "…"

_ACCENT = "[\u0300-\u036f]"
_LETTER = r"[^\W\d_]"
_CAPITAL = "[A-ZÀ-ÖØ-ÞŴŶ]"
_APOSTROPHE = "['\u2018\u2019\u02bc]"
_QUOTE = '["\u201c\u201d]'
_HYPHEN = "[-\u2010\u2011]"
_GAP = r"[-\s\u2010-\u2014]+"
_SEPARATOR = rf"(?:{_GAP}|[._]|%20)"
"""What may come between two words. The last three appear in email addresses, file names and links."""
_START = rf"(?<![^\W_])(?<!{_ACCENT})"
_END = rf"(?![^\W_]|{_ACCENT})"
_NOT_AFTER_NAME = f"(?<!{_CAPITAL}{_APOSTROPHE})" + "".join(
    f"(?<!{_CAPITAL}{_LETTER}{{{length}}}{_HYPHEN})" for length in range(1, 16)
)
"""Leaves Brien in O'Brien, and Jones in Smith-Jones."""
_NOT_BEFORE_NAME = rf"(?!{_HYPHEN}{_CAPITAL}|{_APOSTROPHE}[tT]\b)"
"""Leaves Anne in Anne-Marie, and Shan in shan't."""
_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"(\s*:)?')
_CODE = re.compile(r"[a-z0-9:_.+-]*|[A-Z0-9:.+-]*[0-9][A-Z0-9:.+-]*")
_SLACK_ID = re.compile("[UWX](?=.*[0-9]|.{8})[A-Z0-9]+")
_TEXT_KEYS = frozenset(
    {"$title", "earlier_text", "agreed", "email", "member", "name", "nature", "note", "organisation", "person"}
    | {"project", "purpose", "secrecy", "text_there", "title_there", "words", "cy", "en"}
    # A stored form has a decision's text under the names of its columns.
    | {*SEARCHED["decisions"]} - {"title_history", "translated", "withdrawn_reason"}
)
"""JSON fields whose value is typed text even if it looks like a code, such as one word in lower case."""
_FIXED_KEYS = frozenset({"body", "body_name", "clause", "forms", "zone"})
"""JSON fields that are never erased, although their values do not look like codes."""


class Phrase:
    """One or more texts, matched as whole words whatever their capitals, spacing, hyphens and style of quotes.

    Accents count, because they distinguish words. A possessive ending is not part of the word.
    """

    def __init__(self, *texts: str) -> None:
        flat = {" ".join(unicodedata.normalize("NFC", text).split()) for text in texts}
        self.texts = sorted((text for text in flat if _split(text)), key=lambda text: (-len(text), text))
        self._anchors = {max(re.split(r"[\W_]+", _fold(text[:MIN_FRAGMENT])), key=len) for text in self.texts}

    def __bool__(self) -> bool:
        return bool(self.texts)

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        """The regular expression. It sets no global flags and has no groups, so it can be part of another."""
        return _compile(pattern for text in self.texts for pattern in (_match_whole(text), *_match_cut_short(text)))

    @cached_property
    def _loose_pattern(self) -> re.Pattern[str]:
        return _compile(f"{_START}{_match_words(_fold(text))}{_END}" for text in self.texts)

    def may_be_in(self, text: str) -> bool:
        """Return whether the text might contain the phrase. This quick test never misses a match or near match.

        It also works on JSON.
        """
        folded = _fold(text)
        return bool(self) and ("\\u" in folded or any(anchor in folded for anchor in self._anchors))

    def is_in(self, text: str) -> bool:
        return self.may_be_in(text) and self.pattern.search(text) is not None

    def replace(self, text: str, instead: str) -> str:
        return self.pattern.sub(lambda _: instead, text) if self.may_be_in(text) else text

    def is_nearly_in(self, text: str) -> bool:
        """Return whether the words would still appear after `replace`, with other accents or in a longer name."""
        return self.may_be_in(text) and self._loose_pattern.search(_fold(self.replace(text, "\0"))) is not None


def _compile(patterns: Iterable[str]) -> re.Pattern[str]:
    return re.compile("|".join(patterns) or "(?!)")


def _fold(text: str) -> str:
    """Remove capitals and accents."""
    if text.isascii():
        return text.lower()
    return re.sub(_ACCENT, "", unicodedata.normalize("NFD", text.casefold())).replace("\u0131", "i")


def _split(text: str) -> list[str]:
    return [word for word in re.split(_GAP, text) if word]


def _match_whole(text: str) -> str:
    words = _split(text)
    last = words[-1][-1]
    end = _END + (r"(?![.,][0-9])" if last.isdigit() else _NOT_BEFORE_NAME) if last.isalnum() else ""
    return f"{_match_start(words[0][0])}(?i:{_match_words(text)}){end}"


def _match_start(first: str) -> str:
    if not first.isalnum():
        return ""
    return f"(?=(?i:{_match_piece(first)})|\u00df){_START}" + (
        r"(?<![0-9][.,])" if first.isdigit() else _NOT_AFTER_NAME
    )


def _match_cut_short(text: str) -> list[str]:
    """Match a beginning of the text that is followed by an ellipsis, and any later words that a motion's title kept."""
    lengths = range(min(len(text) - 1, MAX_CUT), MIN_FRAGMENT - 1, -1)
    beginnings = "|".join(re.escape(text[:length].rstrip()) for length in lengths)
    later = {re.escape(form) for word in text.split() for form in (word, word.removesuffix(".")) if form}
    kept = f"(?: (?:{'|'.join(sorted(later, key=len, reverse=True))}|{ELLIPSIS}){_END})*"
    return [f"{_match_start(text[0])}(?i:{beginnings})(?:{ELLIPSIS}| {ELLIPSIS}{kept})"] if beginnings else []


def _match_words(text: str) -> str:
    return _SEPARATOR.join("".join(map(_match_piece, re.findall("[sS]{2}|.", word))) for word in _split(text))


def _match_piece(piece: str) -> str:
    if piece.casefold() == "ss":
        return "(?:ss|\u00df)"
    for group in (_APOSTROPHE, _QUOTE):
        if piece in group[1:-1]:
            return group
    decomposed = unicodedata.normalize("NFD", piece)
    return re.escape(piece) if decomposed == piece else f"(?:{re.escape(piece)}|{re.escape(decomposed)})"


def is_slack_id(value: str) -> bool:
    return _SLACK_ID.fullmatch(value) is not None


def map_json_text(document: str, change: Callable[[str], str], text_keys: Iterable[str] = ()) -> str:
    """Apply `change` to each piece of typed text in JSON. Keys, IDs, dates and codes keep their exact bytes."""
    key, keys = "", _TEXT_KEYS.union(text_keys)
    if '"due_on"' in document:
        keys -= {"name"}  # The name of a task is a code.

    def rewrite(token: re.Match[str]) -> str:
        nonlocal key
        if token[1]:
            key = token[0][1 : token[0].rindex('"')]
            return token[0]
        value = json.loads(token[0])
        is_code = is_slack_id(value) and key == "person" if key in keys else _CODE.fullmatch(value) is not None
        if is_code or key in _FIXED_KEYS or (changed := change(value)) == value:
            return token[0]
        return json.dumps(changed, ensure_ascii=False)

    return _TOKEN.sub(rewrite, document)


def list_json_text(document: str, text_keys: Iterable[str] = ()) -> list[str]:
    """Return each piece of typed text in JSON."""
    texts: list[str] = []

    def collect(text: str) -> str:
        texts.append(text)
        return text

    map_json_text(document, collect, text_keys)
    return texts
