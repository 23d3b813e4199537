"""Papers that were uploaded for agenda items and votes. The bytes are stored apart, so that a list never reads them."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Upload:
    """An uploaded paper. `item` and `meeting` say where it was first added; `AgendaItem.uploads` says where it is.

    `ending` is its file extension. `pages` is 0 unless it is a PDF that a pack can include. `mark` is the log's
    commitment to its title. A paper for a vote has no `item` or `meeting`, and a file of minutes has only a `meeting`.
    """

    team: str
    id: str
    body: str
    meeting: str
    item: str
    title: str
    mark: str
    ending: str
    size: int
    pages: int
    added_at: datetime
    decision: str | None = None
    """The latest vote that it was attached to, which decides who may read it. None until that vote starts."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadFile:
    team: str
    id: str
    data: bytes
