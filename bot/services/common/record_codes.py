"""Refusals of documents that are asked for, and of erasing what the record holds; see `codes`."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

OUT_OF_THE_RECORD: Mapping[str, str] = {
    "file-not-closed": "A document was asked for that there is only once its meeting has been closed.",
    "file-not-for-you": "A document was asked for by somebody who may not read it, or not yet.",
    "file-kept-from-you": "The evidence of a record holds something confidential that whoever asked may not read.",
    "erase-nothing": "The words to be erased stand nowhere in the body's record.",
    "erase-too-short": "So few letters stand in other words too.",
    "erase-repeated": "The reason for erasing words repeats them.",
    "erase-still-here": "Only of somebody who belongs to no body any more the data are erased.",
}
