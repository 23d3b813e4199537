"""Records of issued files, with enough detail to reproduce a file or to recognise it later."""

from datetime import datetime

from sqlalchemy import Index
from sqlmodel import Field

from storage.columns import Instant, Number
from storage.facts.base import Fact, column, owned


class Issued(Fact):
    """A file that was issued to someone.

    `about` is a meeting's date, a decision's reference, or empty. `version` counts the distinct versions of the
    document in this language, including this one. `tree` refers to its text, which can be erased, and `sha256` is the
    hash of its bytes in hex. `person` is the recipient, or empty if the file was written from the command line.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    document: str
    about: str
    language: str
    version: int = column(Number)
    tree: str
    form: str
    sha256: str
    person: str
    at: datetime = column(Instant())

    order_by = ("at", "id")


class IssuedFiles(Issued, table=True):
    __tablename__ = "issued"
    __table_args__ = (owned("bodies", "body"), Index("ix_issued_document", "team", "body", "document", "about"))


class Letterhead(Fact):
    """A body's own Word template for its papers.

    `name` is the uploaded file's name. `given_by` is empty if it was added from the command line, and `ended_at` is
    when it was replaced or removed.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    name: str
    data: bytes
    given_by: str
    given_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), default=None)


class Letterheads(Letterhead, table=True):
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body"))
