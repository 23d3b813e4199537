"""The limits on a document, and the error for one that is past a limit or cannot be read."""

from __future__ import annotations

from bot.imports.limits import MAX_UNPACKED_BYTES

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


class UnreadableDocumentError(Exception):
    """A document is refused. `code` is one of `REFUSALS`, and `facts` fill in its message."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code
        self.facts: dict[str, str | int] = {"limit": LIMITS[code]} if code in LIMITS else {}

    @property
    def message_key(self) -> str:
        return f"document-refused-{self.code}"
