"""Papers that were uploaded for agenda items and votes. The bytes are stored apart, so that a list never reads them."""

from datetime import datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Instant
from storage.facts.base import Fact, column, owned


class Upload(Fact):
    """An uploaded paper. `item` and `meeting` say where it was first added; `AgendaItem.uploads` says where it is.

    `ending` is its file extension. `pages` is 0 unless it is a PDF that a pack can include. `mark` is the log's
    commitment to its title. A paper for a vote has no `item` or `meeting`, and a file of minutes has only a `meeting`.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    item: str
    title: str = column(Text())
    mark: str
    ending: str
    size: int
    pages: int
    added_at: datetime = column(Instant())
    decision: str | None = None
    """The latest vote that it was attached to, which decides who may read it. None until that vote starts."""

    has_own_methods = True


class Uploads(Upload, table=True):
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body"))


class UploadFile(Fact):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    data: bytes


class UploadFiles(UploadFile, table=True):
    """The bytes of uploaded papers."""
