"""Who belongs to a body: the seats of its core membership, and places in attendance."""

from __future__ import annotations

from dataclasses import dataclass

from bot.rules.schema.basics import Office


@dataclass(frozen=True, slots=True, kw_only=True)
class Seat:
    """A seat of the core membership. `votes` is its own entitlement; `leads`: it casts this organisation's vote."""

    id: str
    title: str
    organisations: tuple[str, ...] = ()
    votes: bool = True
    office: Office | None = None
    classes: tuple[str, ...] = ()
    leads: str | None = None
    chair_of: str | None = None
    """It belongs to whoever chairs a body with these terms."""
    named: bool = False
    """One of several that the body has named under one title."""
    kind: str = ""
    """What every one of so many seats is called that the terms do not tell apart ("Member")."""

    def is_one_of(self, seat: str) -> bool:
        """Whether this seat is one of those that another has become."""
        return self.named and self.id.startswith(f"{seat}-")

    @property
    def organisation(self) -> str | None:
        """The one organisation that it speaks for; None for a joint post, or where there are no organisations."""
        return self.organisations[0] if len(self.organisations) == 1 else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Attendee:
    """A place in attendance: counts to nothing, votes on nothing."""

    id: str
    title: str
    organisation: str = ""
