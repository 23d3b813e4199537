"""A declared conflict that somebody is to rule on, as it is shown to them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.rules.facts.record import Channel
    from bot.rules.terms.parts import Terms
    from storage.facts import Conflict


@dataclass(frozen=True, slots=True, kw_only=True)
class ToRule:
    """A declared conflict. `final`: voting has closed, so the ruling is given once."""

    conflict: Conflict
    name: str
    """Of whoever declared it, where nobody can be mentioned."""
    seat: str
    channel: Channel
    terms: Terms
    final: bool
