"""Lets a sentence carry a person or a stressed word to the screen without any markup that a stranger could imitate.

A sentence is plain text. Inside it, private characters that `clean` takes out of everybody's words mark a person, a
stressed word or a link; they become rich-text elements on the screen, and safe text where Slack shows no blocks.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any, Literal

from bot.rules.parsing.links import LINK
from bot.rules.terms.titles import each
from bot.text.clean import clean, cut, escape, one_line
from bot.text.welsh import PERSON

_PERSON, _BOLD, _END, _LINK = PERSON, "\ue001", "\ue002", "\ue003"
_STRONG, _DATE = "\ue004", "\ue005"
_LIVE_DATE = re.compile(f"{_DATE}([^|{_DATE}]*)\\|([^{_DATE}]*){_DATE}")
_LOOKALIKES = {"*": "\N{ASTERISK OPERATOR}", "_": "\N{FULLWIDTH LOW LINE}", "~": "\N{TILDE OPERATOR}", "`": "\u02cb"}
_EMOJI_CODE = re.compile(r":(?=[a-z+][\w+-]*:)")
_MARKED = re.compile(f"([{_PERSON}{_BOLD}{_LINK}])([^{_PERSON}{_BOLD}{_END}{_LINK}]*){_END}")
_AFTER_IT = ".,;:!?)]}'’”»"
"""What follows a web address in a sentence, and belongs to the sentence."""
Mark = Literal["", "person", "bold", "link"]
_KINDS: Mapping[str, Mark] = {_PERSON: "person", _BOLD: "bold", _LINK: "link"}
_PERSON_ID = re.compile(r"[UW][A-Z0-9]{1,30}")
_NAMELESS: Mapping[str, str] = {}
MAX_TEXT_LENGTH = 2900
"""Of what people wrote, in one place of a message."""
MAX_LINK_LENGTH = 80
"""Of a link: the place to which it leads stands at its beginning."""

Element = dict[str, Any]


def person(person_id: str | None, otherwise: str = "") -> str:
    """A mark for a person, whom Slack shows by the name they have there; what is no person's id stays plain words."""
    if person_id and _PERSON_ID.fullmatch(person_id):
        return f"{_PERSON}{person_id}{_END}"
    return own(otherwise or person_id or "", 100)


def stress(words: str) -> str:
    """A mark for a word to stress; it reads as well without."""
    return each(words, lambda said: f"{_BOLD}{said}{_END}") if words else ""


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


def own(text: str, most: int = MAX_TEXT_LENGTH) -> str:
    """What a person wrote, made safe to stand in a sentence: cleaned, on one line, cut."""
    return each(text, lambda said: cut(one_line(said), most))


def own_lines(text: str, most: int = MAX_TEXT_LENGTH, ending: str = "…") -> str:
    """What a person wrote, cleaned and cut, with its line breaks."""
    return cut(clean(text), most, ending)


def linked(text: str) -> str:
    """Cleaned words in which each web address can be followed, unless it was cut; it stands there as where it leads."""
    return each(text, lambda said: LINK.sub(_followed, said))


def _followed(found: re.Match[str]) -> str:
    address = found[0] if "(" in found[0] else found[0].rstrip(_AFTER_IT)
    return found[0] if "…" in address else f"{_LINK}{address}{_END}{found[0][len(address) :]}"


def pieces(sentence: str) -> Iterator[tuple[Mark, str]]:
    """A sentence with marks, a piece at a time: what it is, and its words, the person's id, or the address."""
    return _split(_drop_section_marks(sentence))


def _split(sentence: str) -> Iterator[tuple[Mark, str]]:
    at = 0
    for found in _MARKED.finditer(sentence):
        if at < found.start():
            yield "", sentence[at : found.start()]
        if found[2]:
            yield _KINDS[found[1]], found[2]
        at = found.end()
    if at < len(sentence):
        yield "", sentence[at:]


def elements(sentence: str, *, bold: bool = False) -> list[Element]:
    """Rich-text elements of a sentence with marks."""
    out: list[Element] = []
    for kind, said in pieces(sentence):
        if kind == "person":
            out.append({"type": "user", "user_id": said})
        elif kind == "link":
            out.append({"type": "link", "url": said, "text": cut(said, MAX_LINK_LENGTH)})
        else:
            element: Element = {"type": "text", "text": said}
            out.append({**element, "style": {"bold": True}} if bold or kind else element)
    return out


def plainly(sentence: str, somebody: str = "", names: Mapping[str, str] = _NAMELESS) -> str:
    """The sentence as words alone, for places that show nothing else; a person by name, or `somebody`, or the id."""

    def said(found: re.Match[str]) -> str:
        return own(names.get(found[2], ""), 100) or somebody or found[2] if found[1] == _PERSON else found[2]

    return _MARKED.sub(said, _drop_section_marks(sentence))


def as_text(sentence: str) -> str:
    """The sentence for a message's top-level text, in which nothing of what people wrote can become markup."""
    return "".join(f"<@{text}>" if kind == "person" else escape(text) for kind, text in pieces(sentence))
