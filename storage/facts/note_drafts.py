"""The notes and motion that someone is typing in "Run meeting"."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteDraft:
    """`shown` is the field's text when it was rendered, and `typed` is its text at the Slack timestamp `stamp`."""

    team: str
    person: str
    meeting: str
    item: str
    """Empty for notes typed before the meeting starts, which belong to its first item."""
    stamp: str
    shown: str
    typed: str
    saved: str | None = None
    """What `typed` was when someone else's action last saved it. The author's screen still starts from `shown`."""
    motion_text: str | None = None
    """The motion that is being typed under the item, or None if there is none."""
    motion_cost: str | None = None
    hands: str | None = None
    """The numbers or names that are being entered for a show of hands, as JSON."""

    @property
    def base(self) -> str:
        """The text that `typed` replaces in the item's notes."""
        return self.shown if self.saved is None else self.saved

    @property
    def has_notes(self) -> bool:
        return self.typed != self.shown or self.saved is not None
