"""Keep the meaning of tick boxes, symbol fonts and raised digits in plain text."""

from __future__ import annotations

import re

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
