"""An installation of the app in a workspace, or in all the workspaces of an organisation."""

from datetime import datetime

from sqlalchemy import Index, Text
from sqlmodel import Field

from storage.columns import Instant
from storage.facts.base import Fact, Row, column


class Installed(Fact):
    """An installation and its tokens.

    `sealed` holds the encrypted tokens, or is empty if the workspace shares its organisation's. `renewed_until` is the
    end of the lease held by a process that is refreshing them.
    """

    team: str = Field(primary_key=True)
    organisation: str
    name: str = column(Text())
    sealed: str = column(Text())
    bot: str
    scopes: str = column(Text())
    installed_by: str
    installed_at: datetime = column(Instant())
    expires_at: datetime | None = column(Instant(), default=None)
    renewed_until: datetime | None = column(Instant(), default=None)
    ended_at: datetime | None = column(Instant(), default=None)

    id_field = "team"


class Installations(Installed, table=True):
    """Installations of the app. `team` is a workspace, or an organisation whose workspaces share one."""

    __table_args__ = (Index(None, "organisation"),)


class InstallStates(Row, table=True):
    state: str = Field(primary_key=True)
    until: datetime = column(Instant())


class PendingUpgrades(Row, table=True):
    """A migration adds each row, and its step deletes it. `subject` is an ID, or "" for the whole workspace."""

    team: str = Field(primary_key=True)
    step: str = Field(primary_key=True)
    subject: str = Field(primary_key=True)
