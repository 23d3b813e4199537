"""Decode a text file in any encoding that an editor or a spreadsheet is likely to have used."""

from __future__ import annotations

import codecs

_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)


def decode_text(raw: bytes) -> str:
    """Decode UTF-8, UTF-16 or Windows-1252, with or without a byte order mark.

    Raise UnicodeDecodeError if the bytes are none of these.
    """
    for mark, encoding in _BYTE_ORDER_MARKS:
        if raw.startswith(mark):
            return raw.removeprefix(mark).decode(encoding)
    # Without a mark, UTF-16 shows itself by the zero byte in each Latin character.
    odd_bytes = raw[1:100:2]
    if odd_bytes[:1] == b"\0" or odd_bytes.count(0) > len(odd_bytes) // 2:
        return raw.decode("utf-16-le")
    if raw[:1] == b"\0":
        return raw.decode("utf-16-be")
    try:
        return raw.decode("utf-8")
    except UnicodeDecodeError:
        return raw.decode("cp1252")
