"""The notes and motion that someone is typing in "Run meeting"."""

from sqlalchemy import Text
from sqlmodel import Field

from storage.facts.base import Fact, column


class NoteDraft(Fact):
    """`shown` is the field's text when it was rendered, and `typed` is its text at the Slack timestamp `stamp`."""

    team: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    meeting: str = Field(primary_key=True)
    item: str = Field(primary_key=True)
    """Empty for notes typed before the meeting starts, which belong to its first item."""
    stamp: str
    shown: str = column(Text())
    typed: str = column(Text())
    saved: str | None = column(Text(), default=None)
    """What `typed` was when someone else's action last saved it. The author's screen still starts from `shown`."""
    motion_text: str | None = column(Text(), default=None)
    """The motion that is being typed under the item, or None if there is none."""
    motion_cost: str | None = column(Text(), default=None)
    hands: str | None = column(Text(), default=None)
    """The numbers or names that are being entered for a show of hands, as JSON."""

    order_by = ("meeting", "item")

    @property
    def base(self) -> str:
        """The text that `typed` replaces in the item's notes."""
        return self.shown if self.saved is None else self.saved

    @property
    def has_notes(self) -> bool:
        return self.typed != self.shown or self.saved is not None


class NoteDrafts(NoteDraft, table=True):
    """One draft for each person and agenda item."""
