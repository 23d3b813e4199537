"""The data that "Correct minutes" and its messages are rendered from. It is already redacted for its reader."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.rules.facts.findings import Finding
from bot.services.corrections.doubts import Doubt
from bot.services.corrections.options import Attender, Business, Objection
from bot.services.ledger.budgets import Balance
from storage.facts.record_corrections import Change, Preview


@dataclass(frozen=True, slots=True, kw_only=True)
class ShownCorrection:
    """`change` is None if it is about something that the reader may not see."""

    id: str
    author: str
    change: Change | None
    reason: str = ""
    is_applied: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionSet:
    """Drafts, or the corrections that are waiting. In its preview, `later` has references in place of IDs."""

    corrections: tuple[ShownCorrection, ...] = ()
    preview: Preview = field(default_factory=Preview)
    fingerprint: str = ""
    confirmers: tuple[str, ...] = ()
    agreed_by: tuple[str, ...] = ()
    rulers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """Who can agree to each correction that would lift a bar, by its ID."""

    def is_ruler(self, person: str) -> bool:
        return any(person in group for group in self.rulers.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """What the forms offer. `items`, `order` and `open_items` have the IDs of agenda items."""

    attendance: tuple[Attender, ...]
    items: tuple[str, ...]
    order: tuple[str, ...]
    open_items: tuple[str, ...]
    business: tuple[Business, ...]
    budgets: tuple[tuple[str, str], ...]
    preset_budget: str = ""
    objections: tuple[Objection, ...]
    doubts: tuple[Doubt, ...]
    can_reopen: bool
    settling_problem: Finding | None = None
    """Why the reader can't record the answers to `doubts`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Correcting:
    problem: Finding | None
    """Why the reader can't correct these minutes. They may still be asked to confirm corrections."""
    hidden: frozenset[str]
    decisions: Mapping[str, tuple[str, str]]
    """The reference and title of each of the meeting's decisions, by ID. A hidden one has no title."""
    drafts: CorrectionSet
    waiting: CorrectionSet
    named: tuple[ShownCorrection, ...] = ()
    options: Options | None = None
    overspent: tuple[Balance, ...] = ()
    """The budgets that the drafts would take below zero."""
    unconfirmed: frozenset[str] = frozenset()
    """The decisions whose own entry is still to be confirmed. A preview gives their results as if it had been."""
