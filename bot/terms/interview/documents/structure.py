"""Turn paragraphs into sentences, each with its clause number, heading and lead-in."""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace

from bot.terms.interview.documents.paragraphs import (
    BULLET,
    MAX_CHARACTERS,
    MAX_SENTENCES,
    ROMAN,
    Paragraph,
    UnreadableDocumentError,
    ends_sentence,
    ends_with_colon,
    has_tick_box,
    has_verb,
    has_words,
    is_title,
    split_marker,
    squeeze,
    take_markers,
)
from bot.terms.interview.state import Caveat, Document, Sentence

MAX_CLAUSE_LENGTH = 20
_MAX_DEPTH = 12
_NAMED = re.compile(r"([A-Za-z ]{4,}) (\w[\w.]*)")
_ROMAN = re.compile(ROMAN, re.IGNORECASE)
_UNNUMBERED_SECTION = re.compile(r"(?:appendix|annexe?|schedule|atodiad)\b", re.IGNORECASE)
_ANNEX = re.compile(r"(?i:appendix|annexe?|schedule(?! of)|atodiad)\b(?: (?:\d+|[A-Z]|[IVX]+)\b)?")

_TITLE = re.compile(r"(?:(?:table|list) of )?contents(?: page)?|index|cynnwys", re.IGNORECASE)
_PAGE = re.compile(r"(?<=[\s.…_|])(\d{1,3})(?: ?[-–] ?\d{1,3})?$")
_MIN_ENTRIES, _MAX_ENTRY_LENGTH = 3, 300

NUMBERED_LEVEL, PLAIN_LEVEL, RUN_IN_LEVEL = 10, 20, 30
"""The levels given to headings that the format does not declare. They rank below declared ones."""
_MAX_DECLARED_WORDS, _MAX_PLAIN_WORDS, _MAX_WORDS_WITH_STOP = 20, 8, 4
_MAX_DECLARED_LENGTH = 200
_TOPIC = re.compile(
    r"\b(?:purpose|membership|quor\w+|meetings|voting|decision[s -]|decisions|frequency|review|reporting|minutes|notice"
    r"|attendance|responsibilities|duties|authority|accountability|administration|interests?|appendix|annex|history)\b",
    re.IGNORECASE,
)
_VALUE = re.compile(r"^(?!appendix|annex|schedule|part|section).*?\w ?(?::| [–-]) +\S", re.IGNORECASE)
_QUANTITY = re.compile(r"\b(?:\d{1,2}|one|two|three|four|five|six|half|monthly|quarterly|annually)\b", re.IGNORECASE)
_SECTION = re.compile(r"(?:appendix|annexe?|schedule|part|section|article)\b", re.IGNORECASE)

_END = re.compile(r"""[.!?]["'’”)\]]{0,3}(?: (?=["'‘“(\[]?[^\W_])|(?<=[a-z]{3}\.)(?=(?:The|A|In|If|Any|All) ))""")
_BEFORE_A_NAME = re.compile(
    r"(?:mrs?|ms|mx|dr|prof|cllrs?|revd?|hon|rt|st|messrs|e\.?g|i\.?e|viz|cf|vs?|incl?|excl)", re.IGNORECASE
)
_BEFORE_A_NUMBER = re.compile(
    r"nos?|paras?|arts?|ss?|secs?|sch|regs?|cl|ch|pp?|pt|vol|min|max|approx|ca?|ref|fig|app|tel"
    r"|jan|feb|mar|apr|jun|jul|aug|sept?|oct|nov|dec",
    re.IGNORECASE,
)
_MAY_END = re.compile(r"(?:[A-Za-z]{1,2}\.)+[A-Za-z]|[A-Z]|etc|Ltd|Co|Corp|Dept|dept|Govt|Jr|Sr")
_OPENER = re.compile(
    r"(?:The|This|These|That|There|They|It|Its|An?|In|If|At|Any|All|Each|Every|No|Where|When|For|Such|Should"
    r"|Members|Meetings|Minutes|Papers|Decisions|Notice)\b(?!\.)"
)

_POINTS_AHEAD = re.compile(r"\b(?:the following|as follows|below)\b", re.IGNORECASE)
_PART = r"(?:annex(?:es?)?|appendix|appendices|schedules?|sections?|clauses?|paragraphs?|parts?)"
_POINTS_ELSEWHERE = re.compile(
    rf"\b(?:{_PART}(?: [\w.()]{{1,6}})?,? \(?below|below,? (?:in|at) (?:the )?{_PART}|(?:falls?|drops?|fallen) below"
    rf"|the following (?:{_PART}|day|week|month|year|meeting))\b|\bbelow (?=[£$€\d])",
    re.IGNORECASE,
)
_OPEN_ENDING = re.compile(r"\b(?:will|shall|must|may|be|is|are|includes?|comprises?|of|to|for|if|that)$")
_MAX_BARE_ITEM_WORDS = 15
_MAX_CONTEXT_LENGTH = 1_000
"""A lead-in is repeated in each item, so a longer one is not used as one. It is still a sentence of the document."""


@dataclass(frozen=True, slots=True)
class Place:
    """One numbered paragraph. Another may have the same number, but not the same position."""

    number: str = ""
    position: int = 0
    section: str = ""
    """The name of its annex, or else the nearest unnumbered heading above it."""
    is_annexed: bool = False


def cite_places(places: Iterable[Place]) -> dict[Place, str]:
    """Return a citation that identifies each place: its number, or else its section and number, or else nothing.

    By convention a bare number refers to the main text, so an annex that repeats it does not make it ambiguous.
    """
    unique = set(places)
    everywhere = Counter(place.number for place in unique)
    in_main_text = Counter(place.number for place in unique if not place.is_annexed)
    in_section = Counter((place.section, place.number) for place in unique)

    def cite(place: Place) -> str:
        if not place.number or (everywhere if place.is_annexed else in_main_text)[place.number] == 1:
            return place.number
        qualified = f"{place.section} {place.number}"
        is_unique = place.section and in_section[place.section, place.number] == 1
        return qualified if is_unique and len(qualified) <= MAX_CLAUSE_LENGTH else ""

    return {place: cite(place) for place in unique}


@dataclass(frozen=True, slots=True)
class _Level:
    style: str
    label: str
    indent: int
    heading_level: int


class Clauses:
    """The numbered paragraphs that enclose the current one, outermost first."""

    def __init__(self) -> None:
        self._levels: list[_Level] = []
        self._places: list[Place] = []
        """The place at which each level was entered."""
        self._count = 0
        self._section = self._annex = ""

    def __str__(self) -> str:
        clause = ""
        for level in self._levels:
            if level.style == "dotted" or not (clause or level.style in {"letter", "roman letter", "bracketed"}):
                clause = level.label
            else:
                clause += f".{level.label}" if level.style == "section" else f"({level.label})"
        return clause[:MAX_CLAUSE_LENGTH]

    @property
    def depth(self) -> int:
        return len(self._levels)

    @property
    def place(self) -> Place:
        return self._places[self.depth - 1] if self._levels else Place()

    def enter(self, marker: str, indent: int, heading_level: int) -> str:
        """Start a numbered paragraph, and return the style of its number. Items of one list share a style."""
        style, label = self._classify(marker)
        depth = self._find_depth(style, label, indent, is_heading=heading_level > 0)
        self._levels[min(depth, _MAX_DEPTH) :] = [_Level(style, label, indent, heading_level)]
        self._count += 1
        place = Place(str(self), self._count, self._annex or self._section, is_annexed=bool(self._annex))
        self._places[self.depth - 1 :] = [place]
        return f"{style} {label.count('.')} {depth}"

    def leave(self, depth: int) -> None:
        del self._levels[depth:]

    def enter_unnumbered_heading(self, text: str, heading_level: int) -> None:
        """Keep only the numbered headings that this one may be a subheading of."""
        while self._levels and not 0 < self._levels[-1].heading_level < heading_level:
            self._levels.pop()
        if _UNNUMBERED_SECTION.match(text):
            self._levels.clear()
        self._section = text.rstrip(" .:-–")
        if annex := _ANNEX.match(text):
            self._annex = annex[0]

    def _classify(self, marker: str) -> tuple[str, str]:
        label = marker.rstrip(" .:–—-")
        if named := _NAMED.fullmatch(label):
            if _UNNUMBERED_SECTION.match(label):
                return "part", label
            return "dotted" if "." in named[2] else named[1].lower(), named[2]
        if re.match(r"\w+[.(]\w|[A-Z]\d", label):
            return "dotted", label if "(" in label else label.rstrip(")")
        is_bracketed, label = label.endswith(")"), label.strip("()")
        if label[:1].isdigit():
            return "bracketed" if is_bracketed else "number", label.rstrip(".")
        letters = "capital" if label.isupper() else "letter"
        follows = len(label) == 1 and any(
            level.style == letters and level.label == chr(ord(label) - 1) for level in self._levels
        )
        return f"roman {letters}" if _ROMAN.fullmatch(label) and not follows else letters, label

    def _find_depth(self, style: str, label: str, indent: int, *, is_heading: bool) -> int:
        levels = self._levels
        if style == "dotted":
            enclosing = [
                at for at, level in enumerate(levels) if label.startswith(f"{level.label.removesuffix('.0')}.")
            ]
            return enclosing[-1] + 1 if enclosing else 0
        same = [at for at, level in enumerate(levels) if level.style == style]
        if style == "number" and label.isdecimal():
            return self._find_number_depth(int(label), same, indent, is_heading=is_heading)
        if same:
            is_nested = label in {"1", "a", "i"} and indent > levels[same[-1]].indent
            return len(levels) if is_nested else same[-1]
        if style in {"article", "rule", "part", "chapter"} or (
            is_heading and style.endswith("capital") and label in {"A", "I"}
        ):
            return 0
        return len(levels)

    def _find_number_depth(self, number: int, same: list[int], indent: int, *, is_heading: bool) -> int:
        """A plain number is either the next main clause, or an item of a list that starts again at 1."""
        levels = self._levels
        if number == 1:
            is_inside = not is_heading or (
                levels and (levels[0].style not in {"number", "dotted"} or indent > levels[-1].indent)
            )
            return len(levels) if is_inside else 0
        continued = [at for at in same if levels[at].label == str(number - 1)]
        alike = [at for at in continued if bool(levels[at].heading_level) == is_heading and levels[at].indent <= indent]
        if is_heading and not alike:
            return 0
        if continued:
            return (alike or continued)[-1]
        # Out of sequence, so only the indent can tell.
        is_inside = (
            bool(same)
            and indent > levels[same[0]].indent + 1
            and number < int(re.sub(r"\D", "", levels[same[0]].label))
        )
        return next((at for at in same if levels[at].indent >= indent), len(levels)) if is_inside else 0


def remove_contents(paragraphs: list[Paragraph]) -> list[Paragraph]:
    """An entry is only removed as one of a run, most of whose titles appear again later."""
    keys = [_make_key(paragraph.text) for paragraph in paragraphs]
    last_seen = {key: index for index, key in enumerate(keys) if key}
    kept, index = [], 0
    while index < len(paragraphs):
        is_titled = _TITLE.fullmatch(paragraphs[index].text.strip(": ")) is not None
        start = index + is_titled
        end = _find_end(paragraphs, keys, start, last_seen if is_titled else {})
        repeated = [at for at in range(start, end) if last_seen.get(keys[at], 0) >= end]
        if len(repeated) >= _MIN_ENTRIES - is_titled and len(repeated) * 2 >= end - start:
            index = end
        else:
            end = index + 1 if is_titled else max(end, index + 1)
            kept += paragraphs[index:end]
            index = end
    return kept


def _find_end(paragraphs: list[Paragraph], keys: list[str], start: int, last_seen: dict[str, int]) -> int:
    """Entries end in rising page numbers. Under the title "Contents" they may have none, if they appear again."""
    page, seen = 0, set[str]()
    for index in range(start, len(paragraphs)):
        key, number = keys[index], _PAGE.search(paragraphs[index].text[-20:])
        if key and key in seen and not number:
            return index
        if number and key and int(number[1]) >= page:
            page = int(number[1])
        elif last_seen.get(key, 0) <= index and not (last_seen and key in {"page", "sectionpage", "sectiontitlepage"}):
            return index
        seen.add(key)
    return len(paragraphs)


def _make_key(text: str) -> str:
    if len(text) > _MAX_ENTRY_LENGTH:
        return ""
    return "".join(filter(str.isalpha, split_marker(text)[1].lower()))


def find_heading_levels(paragraphs: list[Paragraph]) -> list[int]:
    """Return each paragraph's level as a heading, or 0 if it is not one."""
    levels: list[int] = []
    padded = [Paragraph(""), *paragraphs, Paragraph("")]
    for before, paragraph, after in zip(padded, paragraphs, padded[2:], strict=False):
        follows_heading = not levels or levels[-1] > 0
        levels.append(_find_level(before, paragraph, after, follows_heading=follows_heading))
    return levels


def is_run_in_heading(sentence: str) -> bool:
    """Tell whether the first sentence of a longer, numbered paragraph is its heading, as in "4. Quorum. Three…"."""
    return _is_title_with_stop(sentence) and not _QUANTITY.search(sentence)


def _is_title_with_stop(text: str) -> bool:
    """A few words with a full stop may be a heading. More words must be in capitals, or each start with one."""
    is_capitalised = all(word[0].isupper() for word in text.split() if len(word) > _MAX_WORDS_WITH_STOP)
    return is_title(text, _MAX_WORDS_WITH_STOP) or (is_capitalised and is_title(text, _MAX_PLAIN_WORDS))


def _find_level(before: Paragraph, paragraph: Paragraph, after: Paragraph, *, follows_heading: bool) -> int:
    text = paragraph.text
    if paragraph.is_row or paragraph.marker == BULLET:
        return 0
    if paragraph.heading_level and _can_be_declared(paragraph):
        return paragraph.heading_level
    if not is_title(text) or (ends_sentence(text) and not _is_title_with_stop(text) and text[-1] != "?"):
        return 0
    is_emphasised = paragraph.is_bold or (text.isupper() and (len(text) > 5 or bool(_TOPIC.search(text))))  # noqa: PLR2004 - not an acronym
    if not _SECTION.match(text) and (_VALUE.match(text) or _QUANTITY.search(text)):
        is_label = is_emphasised or paragraph.marker.rstrip(".").isdigit()
        if not is_label or _QUANTITY.search(text):
            return 0
    if paragraph.marker:
        is_heading = _is_numbered_heading(before, paragraph, after, follows_heading=follows_heading)
        is_heading = is_heading or (is_emphasised and not ends_with_colon(before.text))
        return NUMBERED_LEVEL + paragraph.marker.rstrip(".0").count(".") if is_heading else 0
    is_heading = is_emphasised or _is_plain_heading(before, paragraph, after, follows_heading=follows_heading)
    return PLAIN_LEVEL if is_heading else 0


def _can_be_declared(paragraph: Paragraph) -> bool:
    """Legal templates number ordinary paragraphs with heading styles."""
    text = paragraph.text
    if len(text) > _MAX_DECLARED_LENGTH or not text:
        return False
    if has_verb(text):
        return text.endswith("?") or (text.startswith(("How ", "Who ", "What ", "When ")) and not ends_sentence(text))
    is_fragment = bool(paragraph.marker) and (text[:1].islower() or text.endswith((";", ",", " and", " or")))
    is_sentence = ends_sentence(text) and not _is_title_with_stop(text)
    is_value = _VALUE.match(text) and _QUANTITY.search(text)
    return len(text.split()) <= _MAX_DECLARED_WORDS and not (is_fragment or is_sentence or is_value)


def _is_numbered_heading(before: Paragraph, paragraph: Paragraph, after: Paragraph, *, follows_heading: bool) -> bool:
    marker, shape = paragraph.marker, _shape(paragraph)
    if _SECTION.match(marker) or after.marker.startswith(f"{marker.removesuffix('.0').rstrip('.')}.1"):
        return not ends_with_colon(paragraph.text) or is_title(paragraph.text, _MAX_WORDS_WITH_STOP)
    if marker[0] == "(" or marker[0].islower() or not after.text:
        return False
    if _shape(after) == shape and not (after.marker == "1." and marker != "1."):
        return False
    if ends_with_colon(paragraph.text) and not is_title(paragraph.text, _MAX_WORDS_WITH_STOP):
        return False
    if follows_heading:
        return True
    if _shape(before) == shape or ends_with_colon(before.text):
        return (
            bool(_TOPIC.search(paragraph.text)) and not after.marker and is_title(paragraph.text, _MAX_WORDS_WITH_STOP)
        )
    return True


def _is_plain_heading(before: Paragraph, paragraph: Paragraph, after: Paragraph, *, follows_heading: bool) -> bool:
    text = paragraph.text
    if not after.text or not is_title(text, _MAX_PLAIN_WORDS) or text.endswith((".", " of", " to", " by", " for")):
        return False
    has_topic = _TOPIC.search(text) is not None
    if ends_with_colon(text):
        return has_topic and is_title(text, 3) and not text.startswith("The ")
    if ends_with_colon(before.text) and not follows_heading:
        return False
    if _is_bare_item(after):
        return has_topic and is_title(text, _MAX_WORDS_WITH_STOP)
    if _is_bare_item(before) and not follows_heading:
        return has_topic or (paragraph.follows_gap and not before.follows_gap)
    return has_topic or not follows_heading or not before.text or not after.marker


def _is_bare_item(paragraph: Paragraph) -> bool:
    text = paragraph.text
    return not (paragraph.marker or paragraph.is_row or ends_sentence(text) or ends_with_colon(text)) and is_title(text)


def _shape(paragraph: Paragraph) -> tuple[str, int]:
    return re.sub(r"\w+", "0", paragraph.marker), paragraph.indent


def split_sentences(text: str) -> list[str]:
    """Split text whose spaces are already single. Joining the sentences gives every word back."""
    sentences, start = [], 0
    for end in _END.finditer(text):
        before = text[max(start, end.start() - 20) : end.start()]
        if _is_boundary(before, text[end.end() : end.end() + 20]):
            sentences.append(text[start : end.end()].strip())
            start = end.end()
    return [*sentences, text[start:]]


def _is_boundary(before: str, after: str) -> bool:
    word, first = before.rpartition(" ")[2].lstrip("([‘“\"'"), after.lstrip("([‘“\"'")[:1]
    if _BEFORE_A_NAME.fullmatch(word) or not word:
        return False
    if _MAY_END.fullmatch(word):
        return _OPENER.match(after) is not None
    if _BEFORE_A_NUMBER.fullmatch(word) and not _OPENER.match(after):
        return False
    if word.isdigit() and before.removesuffix(word).rstrip()[-1:] in {"", ":", ";"}:  # a list within the sentence
        return False
    return not first.islower() or re.match(r"\(\w{1,3}\) [A-Z]", after) is not None


def build_document(name: str, paragraphs: list[Paragraph], caveats: Iterable[Caveat] = (), pages: int = 0) -> Document:
    if sum(len(text) for paragraph in paragraphs for text in (paragraph.text, *paragraph.notes)) > MAX_CHARACTERS:
        raise UnreadableDocumentError("characters")
    if len(paragraphs) > MAX_SENTENCES * 2:
        raise UnreadableDocumentError("sentences")
    body = remove_contents(paragraphs)
    if len(body) < len(paragraphs):
        caveats = (*caveats, Caveat(code="contents"))
    if any(has_tick_box(paragraph.text) for paragraph in body):
        caveats = (*caveats, Caveat(code="tick-boxes"))
    body = _tidy(take_markers(body))
    reader = _Reader()
    for paragraph, heading_level in zip(body, find_heading_levels(body), strict=True):
        reader.add(paragraph, heading_level)
    if not reader.sentences:
        raise UnreadableDocumentError("empty")
    unique = {caveat.code: caveat for caveat in caveats}
    citations = cite_places(reader.places)
    sentences = tuple(
        sentence.model_copy(update={"clause": citations[place]})
        for sentence, place in zip(reader.sentences, reader.places, strict=True)
    )
    return Document(name=name, sentences=sentences, pages=pages, caveats=tuple(unique.values()))


def _tidy(paragraphs: list[Paragraph]) -> list[Paragraph]:
    """Give a marker that stands alone to the next paragraph, and drop rules and other paragraphs without words."""
    result: list[Paragraph] = []
    for paragraph in paragraphs:
        text = squeeze(paragraph.text)
        if result and not (result[-1].text or result[-1].notes) and not paragraph.marker and has_words(text):
            result[-1] = replace(paragraph, text=text, marker=result[-1].marker)
        elif has_words(text):
            result.append(replace(paragraph, text=text))
        elif paragraph.notes or paragraph.marker not in {"", BULLET}:
            result.append(replace(paragraph, text=""))
    return result


@dataclass(frozen=True, slots=True)
class _List:
    style: str
    indent: int
    lead_in: str
    clause_depth: int
    """How many levels of the clause number belong to the paragraph that the list is part of."""


class _Reader:
    def __init__(self) -> None:
        self.sentences: list[Sentence] = []
        self.places: list[Place] = []
        """The numbered paragraph that each sentence is in. How to cite it depends on the whole document."""
        self._clauses = Clauses()
        self._lists: list[_List] = []
        self._heading = self._run_in_heading = ""
        self._run_in_depth = 0
        self._marker: str | None = None
        """The marker of a paragraph whose first sentence is still to come."""
        self._previous = Paragraph("")
        self._last = Sentence(text="")
        """The last sentence that was not in a footnote."""

    def add(self, paragraph: Paragraph, heading_level: int) -> None:
        style, depth = self._enter(paragraph, heading_level)
        inner_marker, inner_text = split_marker(paragraph.text)
        if paragraph.marker not in {"", BULLET} and inner_marker.startswith("(") and inner_text:  # "4. (a) The…"
            paragraph = replace(paragraph, marker=inner_marker, text=inner_text)
            style, depth = self._enter(paragraph, heading_level)
        self._marker = BULLET if paragraph.is_row else paragraph.marker
        if heading_level:
            self._heading, self._run_in_heading, self._lists = paragraph.text.rstrip(" .:-–"), "", []
            self._append(paragraph.text, heading_level=heading_level)
        elif paragraph.text:
            self._add_sentences(paragraph, self._find_lead_in(paragraph, style, depth))
        self._previous = paragraph
        self._last = self.sentences[-1] if self.sentences else self._last
        for note in filter(has_words, paragraph.notes):
            for text in split_sentences(squeeze(note)):
                self._append(text)

    def _enter(self, paragraph: Paragraph, heading_level: int) -> tuple[str, int]:
        """Update the clause number. Return the paragraph's style as an item, and the depth of its enclosing clause."""
        if paragraph.marker not in {"", BULLET}:
            style = self._clauses.enter(paragraph.marker, paragraph.indent, heading_level)
            return style, self._clauses.depth - 1
        if heading_level:
            self._clauses.enter_unnumbered_heading(paragraph.text, heading_level)
        return "row" if paragraph.is_row else paragraph.marker, self._clauses.depth

    def _add_sentences(self, paragraph: Paragraph, lead_in: str) -> None:
        texts = [paragraph.text] if paragraph.is_row else split_sentences(paragraph.text)
        if paragraph.marker not in {"", BULLET}:
            if self._clauses.depth <= self._run_in_depth:
                self._run_in_heading = ""
            if not lead_in and len(texts) > 1 and is_run_in_heading(texts[0]):
                self._run_in_heading, self._run_in_depth = texts[0].rstrip("."), self._clauses.depth
                self._append(texts.pop(0), heading_level=RUN_IN_LEVEL)
                marker, rest = split_marker(texts[0])
                if marker.startswith("(") and rest:  # "(j) Quorum. (1) The…"
                    self._clauses.enter(marker, paragraph.indent, 0)
                    texts[0], self._marker = rest, marker
        for text in texts:
            self._append(text, lead_in)

    def _append(self, text: str, lead_in: str = "", *, heading_level: int = 0) -> None:
        if len(self.sentences) >= MAX_SENTENCES:
            raise UnreadableDocumentError("sentences")
        sentence = Sentence(
            text=text,
            heading=self._run_in_heading or self._heading,
            lead_in=lead_in,
            is_heading=heading_level > 0,
            heading_level=heading_level,
            starts_paragraph=self._marker is not None,
            marker=self._marker or "",
        )
        self.sentences.append(sentence)
        self._marker = None
        self.places.append(self._clauses.place)

    def _find_lead_in(self, paragraph: Paragraph, style: str, depth: int) -> str:
        last = self._last
        is_introduced = ends_with_colon(last.text)
        if not style and not self._is_bare_item(paragraph, is_introduced=is_introduced):
            if introduced := [each for each in self._lists if each.lead_in]:
                self._clauses.leave(introduced[0].clause_depth)
            self._lists.clear()
            return ""
        for index, open_list in enumerate(self._lists):
            if open_list.style == style and (style != BULLET or paragraph.indent <= open_list.indent):
                del self._lists[index + 1 :]
                return open_list.lead_in
        self._lists = [each for each in self._lists[-9:] if each.clause_depth <= depth]
        lead_in = _introduce(paragraph, last)
        self._lists.append(_List(style, paragraph.indent, lead_in, depth))
        return lead_in

    def _is_bare_item(self, paragraph: Paragraph, *, is_introduced: bool) -> bool:
        """Pasted lists often lose their bullets."""
        text = paragraph.text
        if not is_introduced and not (self._lists and self._lists[-1].style == ""):
            return False
        is_short = len(text.split()) <= _MAX_BARE_ITEM_WORDS and not has_verb(text) and not ends_with_colon(text)
        is_open = is_introduced or not ends_sentence(self._previous.text)
        return text[0].islower() or text.endswith((";", "; and", "; or")) or (is_short and is_open)


def _introduce(paragraph: Paragraph, last: Sentence) -> str:
    """Return the lead-in of a list that starts at this paragraph."""
    is_first = not re.search(r"(?:[2-9]|\d\d)\W*$", paragraph.marker)
    if not is_first or last.is_heading or len(last.text) > _MAX_CONTEXT_LENGTH:
        return ""
    if ends_with_colon(last.text):
        return last.text
    if paragraph.marker[:1].isdigit() and not paragraph.text[0].islower():  # more likely a clause than an item
        points_ahead = "." not in paragraph.marker.rstrip(".") and _points_at_list(last.text)
        return last.text if points_ahead or _OPEN_ENDING.search(last.text) else ""
    return last.text if not ends_sentence(last.text) or _points_at_list(last.text) else ""


def _points_at_list(text: str) -> bool:
    """Tell "are listed below" from "are in the Annex below" and "falls below five"."""
    return _POINTS_AHEAD.search(_POINTS_ELSEWHERE.sub("", text)) is not None
