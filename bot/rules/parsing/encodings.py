"""Decode a text file. Other encodings than UTF-8 can't be told apart, and a wrong guess garbles people's names."""

from __future__ import annotations


def decode_text(raw: bytes) -> str:
    """Decode UTF-8, with or without a byte order mark. Raise UnicodeDecodeError for anything else."""
    text = raw.decode("utf-8-sig")
    if (zero := raw.find(0)) >= 0:  # English in UTF-16 is valid UTF-8, with a zero after each letter.
        raise UnicodeDecodeError("utf-8", raw, zero, zero + 1, "text has no zero bytes")
    return text
