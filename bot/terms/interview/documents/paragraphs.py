"""The paragraph that every format is read into, its bullets, numbers and symbols, and the limits on a document."""

import re
import unicodedata
from dataclasses import dataclass, replace

from bot.imports.tables import MAX_UNPACKED_BYTES

BULLET = "•"
MAX_TITLE_WORDS = 12
_MAX_TITLE_LENGTH = 200
_INVISIBLE = re.compile("[\x00-\x08\x0e-\x1f\x7f-\x9f\xad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff\ud800-\udfff]")
_LIGATURES = {code: unicodedata.normalize("NFKC", chr(code)) for code in range(0xFB00, 0xFB07)}
_CHARACTERS = _LIGATURES | {0x2010: "-", 0x2011: "-", 0xA0: " ", 0x202F: " "}
_VERB = re.compile(
    r"\b(?:shall|will|must|may(?! \d)|should|can|cannot|is|are|has|have|meets|be"
    r"|consists?|comprises?|includes|requires)\b",
    re.IGNORECASE,
)
_CLOSERS = "\"'’”)] "

EMPTY_BOX, CROSSED_BOX = "☐", "☒"
BOXES = "☐☑☒□❏❐❑❒✗✘❌✅"
TICKS = "✓✔"
"""A tick with no box or cross in the document is only a bullet."""
_HAS_BOX = re.compile(rf"[{BOXES}]|(?<!\S)\[[ xX]\](?!\S)")
_FONTS = {
    "wingdings2": {0x2A: "☐", 0xA3: "☐", 0x52: "☑", 0x51: "☒", 0x53: "☒", 0x54: "☒", 0x50: "✓", 0x4F: "✗"},
    "wingdings3": {},
    "wingdings": {0x6F: "☐", 0x70: "☐", 0x71: "☐", 0x72: "☐", 0xA8: "☐", 0xFE: "☑", 0x78: "☒", 0xFD: "☒"}
    | {0xFC: "✓", 0xFB: "✗"},
}
PDF_ENCODINGS = {
    "WinAnsiEncoding": {0x7F: "•", 0xAD: "\xad"},
    "Symbol": {0xA3: "≤", 0xB3: "≥"},
    "ZapfDingbats": {code: chr(0x26E0 + code) for code in range(0x21, 0x7F)}
    | {0x25: "☎", 0x2A: "☛", 0x2B: "☞", 0x48: "★", 0x6C: "●", 0x6E: "■", 0x73: "▲", 0x74: "▼", 0x75: "◆", 0x77: "◗"},
}
"""The codes of PDF's own encodings that pdfminer misreads. It would take a tick in ZapfDingbats for a 4."""
_PRIVATE_USE = 0xF000
_RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")

ROMAN = r"(?=[ivx])x{0,3}(?:ix|iv|v?i{0,3})"
_BULLET = re.compile(r"(?:[•◦▪▫■●○‣⁃·∙➢➤►▶❖◆♦\uf000-\uf8ff]\s*|[-–—*+]\s+|o\s+(?=[A-Z])|o(?:\t|  )\s*)")
_UNIT = r"(?:%|per ?cent|[ap]\.?m\b|million|hours?\b|days?\b|weeks?\b|months?\b|years?\b|[wf]te\b)"
_NUMBER = re.compile(
    rf"""(?:
        (?i:article|section|rule|clause|standing\ order)\ (?:\d{{1,3}}(?:\.\d{{1,3}})*|{ROMAN.upper()})
            (?:\s*[.:–—-](?=\s|$)|(?=\s+[A-Z])|$)
      | (?:[A-Z]\.?)?\d{{1,3}}(?:\.\d{{1,3}}){{1,5}}(?![\d,])(?!\s*(?i:{_UNIT}))[a-z]?(?:\(\w{{1,4}}\))*[.):]?
            (?=\s|$|[A-Z][a-z])
      | \d{{1,3}}(?:\([a-z]{{1,4}}\)|\(\d\d?\))+(?=\s|$)
      | (?:[A-Z]\.?)?\d{{1,3}}[A-Za-z]?[.)](?=\s|$|[A-Z][a-z])
      | \((?:\d{{1,2}}|[A-Za-z]|{ROMAN}|{ROMAN.upper()})\)(?=\s|$|[A-Za-z]{{2}})
      | (?:[A-Za-z]|{ROMAN}|{ROMAN.upper()})[.)](?=\s|$)
      | (?:[a-z]|{ROMAN}|[A-Z]\.?\d{{1,2}})(?=\t|\ {{3}})
    )""",
    re.VERBOSE,
)
_BARE_NUMBER = re.compile(
    r"(\d{1,3})(\s+)(?=[A-Z(])(?!(?:Jan|Febr)uary|March|April|May|June|July|August|\w+[mo]ber \d)"
)
_INITIAL = re.compile(r"[A-Z]\.")

MAX_BYTES = 10 * 1024 * 1024
MAX_PAGES = 100
MAX_SENTENCES = 5_000
MAX_CHARACTERS = 500_000
MAX_SECONDS = 60
MAX_MEMORY_BYTES = 1024 * 1024 * 1024

LIMITS = {
    "bytes": MAX_BYTES // 2**20,
    "unpacked": MAX_UNPACKED_BYTES // 1_000_000,
    "pages": MAX_PAGES,
    "sentences": MAX_SENTENCES,
    "characters": MAX_CHARACTERS,
}
"""The limit that each refusal names. Sizes are in megabytes."""
REFUSALS = (*LIMITS, "scan", "garbled", "old-word", "encrypted", "damaged", "empty", "encoding", "type", "complex")


@dataclass(frozen=True, slots=True)
class Paragraph:
    text: str
    marker: str = ""
    """`BULLET`, or the number as it is printed, such as "3.2" or "(b)"."""
    indent: int = 0
    """Only the order matters: a larger indent is nested more deeply."""
    heading_level: int = 0
    """The level that the format declares, starting at 1."""
    is_bold: bool = False
    is_row: bool = False
    follows_gap: bool = True
    """False for a line of text that has no blank line above it."""
    notes: tuple[str, ...] = ()
    """The text of its footnotes and endnotes."""


def clean_characters(text: str) -> str:
    """Remove invisible characters, and replace ligatures and special hyphens. Tabs and line breaks stay."""
    return unicodedata.normalize("NFC", _INVISIBLE.sub("", text).translate(_CHARACTERS))


def squeeze(text: str) -> str:
    return " ".join(text.split())


def has_words(text: str) -> bool:
    return any(character.isalnum() for character in text)


def has_verb(text: str) -> bool:
    """Tell whether the text has one of the verbs that rules are usually stated with."""
    return _VERB.search(text) is not None


def ends_sentence(text: str) -> bool:
    return text.rstrip(_CLOSERS).endswith((".", "!", "?"))


def ends_with_colon(text: str) -> bool:
    return text.endswith((":", ":-", ": -", ":–", " -", "–", "—"))


def is_title(text: str, max_words: int = MAX_TITLE_WORDS) -> bool:
    """Tell whether the text could be a heading: short, capitalised, and neither a statement nor part of one."""
    return (
        len(text) <= _MAX_TITLE_LENGTH
        and len(text.split()) <= max_words
        and text.lstrip("[{(“\"'‘")[:1].isupper()
        and not text.endswith((",", ";", " and", " or"))
        and not has_verb(text)
    )


def has_tick_box(text: str) -> bool:
    return _HAS_BOX.search(text) is not None


def read_symbols(text: str, font: str) -> str:
    """Replace the letters that a symbol font shows as boxes, ticks and crosses."""
    name = font.lower().replace(" ", "").replace("-", "")
    symbols = next((symbols for family, symbols in _FONTS.items() if family in name), None)
    return text.translate(symbols | {_PRIVATE_USE + code: each for code, each in symbols.items()}) if symbols else text


def raise_digits(text: str) -> str:
    """Write digits as superscripts, so that a quorum of 4 with footnote 1 is not read as 41."""
    return text.translate(_RAISED)


def split_marker(text: str) -> tuple[str, str]:
    """Return the bullet or number that starts the text, if any, and the rest. A number replaces a bullet before it.

    A tick box starts an item as a bullet does, but stays in the text, because it says whether the item applies.
    """
    marker, text = "", text.strip()
    if bullet := _BULLET.match(text):
        marker, text = BULLET, text[bullet.end() :]
    if number := _NUMBER.match(text):
        marker, text = number[0], text[number.end() :].lstrip()
    return marker or (BULLET if text.startswith((*BOXES, *TICKS)) else ""), text


def starts_with_bare_number(text: str) -> bool:
    return _BARE_NUMBER.match(text) is not None


def take_markers(paragraphs: list[Paragraph]) -> list[Paragraph]:
    """Move typed markers out of the text. What may be a quantity or a person's initial stays."""
    parts = [
        (paragraph.marker, paragraph.text)
        if paragraph.is_row or paragraph.marker not in {"", BULLET}
        else split_marker(paragraph.text)
        for paragraph in paragraphs
    ]
    markers = {marker for marker, _ in parts}
    result: list[Paragraph] = []
    for paragraph, (marker, text) in zip(paragraphs, parts, strict=True):
        if not marker or (not paragraph.marker and _is_initial(marker, markers)):
            result.append(paragraph)
        else:
            result.append(replace(paragraph, marker=marker, text=text))
    return _take_bare_numbers(result)


def _is_initial(marker: str, markers: set[str]) -> bool:
    if not _INITIAL.fullmatch(marker):
        return False
    neighbours = {f"{chr(ord(marker[0]) + step)}." for step in (-1, 1)}
    return not markers & (neighbours | ({"II."} if marker[0] in "IVX" else set()))


def _take_bare_numbers(paragraphs: list[Paragraph]) -> list[Paragraph]:
    """Tell "3 Quorum" from "3 Lay members": a clause number belongs to a sequence, and is not an item of a list."""
    result = list(paragraphs)
    matches = [None if each.marker or each.is_row else _BARE_NUMBER.match(each.text) for each in paragraphs]
    numbers = [int(match[1]) if match else 0 for match in matches]
    last = 0
    for index, (paragraph, match) in enumerate(zip(paragraphs, matches, strict=True)):
        if leading := re.match(r"(\d+)\.\d", paragraph.marker):
            last = int(leading[1])
        if not match:
            continue
        number, text, following = numbers[index], paragraph.text[match.end() :], paragraphs[index + 1 : index + 4]
        is_short = is_title(text) and not text.endswith(".")
        is_listed = index > 0 and (
            ends_with_colon(result[index - 1].text) or starts_with_bare_number(result[index - 1].text)
        )
        is_listed = is_short and (is_listed or any(numbers[index + 1 : index + 2]))
        is_next = number == last + 1 and (last > 0 or 2 in numbers[index:])  # noqa: PLR2004 - the second clause
        is_styled = paragraph.heading_level or (paragraph.is_bold and is_short)
        if is_styled or any(each.marker.startswith(f"{number}.1") for each in following) or (is_next and not is_listed):
            result[index], last = replace(paragraph, marker=match[1], text=text), number
    return result


class UnreadableDocumentError(Exception):
    """A document is refused. `code` is one of `REFUSALS`, and `facts` fill in its message."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code
        self.facts: dict[str, str | int] = {"limit": LIMITS[code]} if code in LIMITS else {}

    @property
    def message_key(self) -> str:
        return f"document-refused-{self.code}"
