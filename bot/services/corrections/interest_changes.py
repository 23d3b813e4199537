"""Change or remove a recorded interest, from the form in which it was entered."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.common.refusals import refuse_unknown
from bot.services.corrections.checks import check_change
from bot.services.corrections.drafts import Drafted, load_for_correction, store_draft, store_drafts
from bot.services.corrections.interests import list_declared
from bot.services.people.confidence import is_item_hidden
from storage.facts import ItemConflict
from storage.facts.record_corrections import InterestChange

if TYPE_CHECKING:
    from bot.rules.facts.record import Ruling
    from storage.facts import Act
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRecordedInterest:
    """The interest whose ID is `conflict` should have been this one. With no `ruling`, none was declared."""

    act: Act
    conflict: str
    item: str
    person: str
    kind: str
    nature: str
    ruling: Ruling | None


def change_recorded_interest(tx: Transaction, command: ChangeRecordedInterest) -> Drafted | Refusal | FieldErrors:
    """Draft the correction. For another member or item that is two changes, which are counted together."""
    entry, item = tx.get(ItemConflict, command.conflict), tx.item(command.item)
    if entry is None or item is None or is_item_hidden(tx, entry.item, tx.act.person):
        return refuse_unknown("step-changed")
    meeting = load_for_correction(tx, entry.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    nature = clean_text(command.nature, lines=True) or NOT_DESCRIBED
    old = InterestChange(item=entry.item, person=entry.declared_by, ruling=None)
    new = InterestChange(
        item=item.id, person=command.person, ruling=command.ruling, interest_kind=command.kind, nature=nature
    )
    is_moved = (new.item, new.person) != (old.item, old.person)
    if new.ruling is None or (not is_moved and (command.kind, nature) == (entry.kind, entry.nature)):
        new = replace(old, ruling=new.ruling)
    elif is_moved:
        if errors := check_change(tx, meeting, old) or check_change(tx, meeting, new):
            return FieldErrors(errors=errors)
        if any(other.interest != entry.id for other in list_declared(tx, item, new.person)):
            return FieldErrors(errors={"member": Finding(code="interest-recorded-already", met=False, reading="entry")})
        return store_drafts(tx, meeting, (old, new))
    return store_draft(tx, meeting, new, check_change(tx, meeting, new))
