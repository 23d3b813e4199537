"""Remove misleading characters from user text, and mark people, emphasis and links in a way users can't imitate."""

import html
import re
import unicodedata
from collections.abc import Iterator, Mapping
from datetime import datetime
from functools import lru_cache
from typing import Any, Literal

from bot.rules.parsing.text import LINK, MotionTitle, beginning, seen, strip_credentials
from bot.rules.terms.titles import each
from bot.text.welsh import PERSON

_LINE_ENDS = re.compile(r"\r\n|[\r\x0b\x0c\x85\u2028\u2029]")
_MANY_LINES = re.compile(r"\n{3,}")
_UNASSIGNED = frozenset({"Cn"})
_MAX_COMBINING_MARKS = 4
_WORD_JOINER = "\u2060"

_PERSON, _BOLD, _END, _LINK = PERSON, "\ue001", "\ue002", "\ue003"
_STRONG, _DATE = "\ue004", "\ue005"
_LIVE_DATE = re.compile(f"{_DATE}([^|{_DATE}]*)\\|([^{_DATE}]*){_DATE}")
_LOOKALIKES = {"*": "\N{ASTERISK OPERATOR}", "_": "\N{FULLWIDTH LOW LINE}", "~": "\N{TILDE OPERATOR}", "`": "\u02cb"}
_EMOJI_CODE = re.compile(r":(?=[a-z+][\w+-]*:)")
_MARKED = re.compile(f"([{_PERSON}{_BOLD}{_LINK}])([^{_PERSON}{_BOLD}{_END}{_LINK}]*){_END}")
_TRAILING_PUNCTUATION = ".,;:!?)]}'’”»"
"""Punctuation that belongs to the sentence when it follows a URL."""
Mark = Literal["", "person", "bold", "link"]
_KINDS: Mapping[str, Mark] = {_PERSON: "person", _BOLD: "bold", _LINK: "link"}
_PERSON_ID = re.compile(r"[UW][A-Z0-9]{1,30}|X[A-Z0-9]{10}")
_NO_NAMES: Mapping[str, str] = {}
MAX_TEXT_LENGTH = 2900
"""The limit on one piece of user text in a message."""
MAX_LINK_LENGTH = 80
"""The limit on a link's visible text. The host comes first, so it survives truncation."""

Element = dict[str, Any]


@lru_cache(maxsize=512)
def clean(text: str) -> str:
    """Normalise text to NFC and remove control, bidi, zero-width and private characters. Line breaks are kept."""
    lines = _LINE_ENDS.sub("\n", text).replace("\t", " ")
    visible = seen(unicodedata.normalize("NFC", lines), _UNASSIGNED)
    return _MANY_LINES.sub("\n\n", _limit_combining_marks(visible)).strip()


def one_line(text: str) -> str:
    """Clean text and collapse it to one line, for a title, a name or a label."""
    return " ".join(clean(text).split())


def width(text: str) -> int:
    """Return the length of text as Slack counts it, in UTF-16 code units."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def cut(text: str, most: int, ending: str = "…") -> str:
    """Truncate text to `most` characters, including `ending`. The cut is at a space if there is one nearby."""
    if width(text) <= most:
        return text
    limit = max(most - width(ending), 0)
    prefix = beginning(text, limit)
    while width(prefix) > limit:
        prefix = beginning(text, len(prefix) - (width(prefix) - limit + 1) // 2)
    space = prefix.rfind(" ")
    if space > limit * 3 // 4:
        prefix = prefix[:space]
    return (prefix.rstrip() + ending)[:most]


def escape(text: str) -> str:
    """Escape text so that Slack reads none of it as a mention or link, as in a message's top-level text.

    `&`, `<` and `>` become entities, and a URL gets an invisible joiner so that Slack does not link it.
    """
    return html.escape(text, quote=False).replace("://", f":{_WORD_JOINER}//")


def _limit_combining_marks(text: str) -> str:
    """Limit runs of combining marks, which would otherwise overlap the lines above and below."""
    out: list[str] = []
    run = 0
    for c in text:
        run = run + 1 if unicodedata.category(c) == "Mn" else 0
        if run <= _MAX_COMBINING_MARKS:
            out.append(c)
    return "".join(out)


# Marks people, emphasis and links inside a plain-text sentence, in a way that users cannot imitate.
# The marks are private-use characters, which `clean` removes from all user text. They are rendered as rich-text
# elements in blocks, and as escaped text elsewhere.


def person(person_id: str | None, otherwise: str = "") -> str:
    """Mark a person's ID to be shown as a mention. If it is not one, return `otherwise` or the ID as text."""
    if person_id and _PERSON_ID.fullmatch(person_id):
        return f"{_PERSON}{person_id}{_END}"
    return own(otherwise or person_id or "", 100)


def stress(words: str) -> str:
    """Mark words to be shown in bold. The sentence must read as well without the emphasis."""
    return each(words, lambda text: f"{_BOLD}{text}{_END}") if words else ""


def strong(sentence: str) -> str:
    """Mark one whole line of a `section` as bold. Unlike `stress`, it may contain people and dates."""
    return f"{_STRONG}{sentence.replace(_STRONG, '').strip()}{_STRONG}" if sentence else ""


def live_date(moment: datetime, pattern: str, written: str) -> str:
    """Mark a time for Slack to format by `pattern` in a `section`. Anywhere else, it is shown as `written`."""
    return f"{_DATE}{int(moment.timestamp())}^{pattern}|{written}{_DATE}" if pattern else written


def _drop_section_marks(sentence: str) -> str:
    return _LIVE_DATE.sub(r"\2", sentence).replace(_STRONG, "")


def as_markup(sentence: str) -> str:
    """Convert a marked sentence to mrkdwn in which nothing that people wrote can become markup.

    Slack has no escape for its formatting characters, so any that could form a pair are replaced by lookalikes.
    """
    for character, lookalike in _LOOKALIKES.items():
        if character == "*" or _LIVE_DATE.sub("", sentence).count(character) > 1:
            parts = re.split(f"({_DATE}[^{_DATE}]*{_DATE})", sentence)
            sentence = "".join(part if _DATE in part else part.replace(character, lookalike) for part in parts)
    shapes = {"": "{}", "link": "{}", "person": "<@{}>", "bold": "{}" if _STRONG in sentence else "*{}*"}
    markup = "".join(shapes[kind].format(escape(text)) for kind, text in _split(sentence))
    return _LIVE_DATE.sub(r"<!date^\1|\2>", _EMOJI_CODE.sub(":\u2060", markup)).replace(_STRONG, "*")


def name_as_markup(name: str) -> str:
    """Convert a name to mrkdwn that is safe inside other mrkdwn, where even one formatting character could pair up."""
    return as_markup("".join(_LOOKALIKES.get(character, character) for character in name))


def own(text: str, most: int = MAX_TEXT_LENGTH) -> str:
    """Make user text safe to use in a sentence: clean it, put it on one line and truncate it.

    A motion's wording is never truncated. If it doesn't fit, its reference takes its place.
    """
    if isinstance(text, MotionTitle):
        wording = one_line(text.wording)
        text = text.ref if text.ref and width(wording) > most else wording
    return each(text, lambda part: cut(one_line(part), most))


def own_lines(text: str, most: int = MAX_TEXT_LENGTH, ending: str = "…") -> str:
    """Clean and truncate user text, keeping its line breaks."""
    return cut(clean(text), most, ending)


def linked(text: str) -> str:
    """Mark each URL in cleaned text as a link, unless it was truncated. A link's text is its URL, less credentials."""
    return each(text, lambda part: LINK.sub(_mark_link, part))


def _mark_link(match: re.Match[str]) -> str:
    address = match[0] if "(" in match[0] else match[0].rstrip(_TRAILING_PUNCTUATION)
    return match[0] if "…" in address else f"{_LINK}{address}{_END}{match[0][len(address) :]}"


def pieces(sentence: str) -> Iterator[tuple[Mark, str]]:
    """Split a marked sentence into `(mark, text)` pairs. The text is plain words, a user ID or a URL."""
    return _split(_drop_section_marks(sentence))


def _split(sentence: str) -> Iterator[tuple[Mark, str]]:
    at = 0
    for match in _MARKED.finditer(sentence):
        if at < match.start():
            yield "", sentence[at : match.start()]
        if match[2]:
            yield _KINDS[match[1]], match[2]
        at = match.end()
    if at < len(sentence):
        yield "", sentence[at:]


def elements(sentence: str, *, bold: bool = False) -> list[Element]:
    """Convert a marked sentence to Slack rich-text elements."""
    out: list[Element] = []
    for kind, text in pieces(sentence):
        if kind == "person":
            out.append({"type": "user", "user_id": text})
        elif kind == "link":
            out.append({"type": "link", "url": text, "text": cut(strip_credentials(text), MAX_LINK_LENGTH)})
        else:
            element: Element = {"type": "text", "text": text}
            out.append({**element, "style": {"bold": True}} if bold or kind else element)
    return out


def plainly(sentence: str, somebody: str = "", names: Mapping[str, str] = _NO_NAMES) -> str:
    """Convert a marked sentence to plain text. A person becomes their name, or else `somebody`, or their ID."""

    def unmark(match: re.Match[str]) -> str:
        return own(names.get(match[2], ""), 100) or somebody or match[2] if match[1] == _PERSON else match[2]

    return _MARKED.sub(unmark, _drop_section_marks(sentence))


def as_text(sentence: str) -> str:
    """Convert a marked sentence to a message's top-level text, with mentions kept and everything else escaped."""
    return "".join(f"<@{text}>" if kind == "person" else escape(text) for kind, text in pieces(sentence))
