"""Record an interest that a member declared aloud at a meeting, with the ruling that was given in the room."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import FieldErrors
from bot.services.common.messages import notify_about_body
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.declaring import read_entry, store_for_ruling
from bot.services.conflicts.subjects import ItemSubject, load_item
from bot.services.decisions.matter_interests import record_ruling
from bot.services.matters.interests import has_interest
from bot.services.people.at_meeting import unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.presiding import Presiding, choose_ruler
from bot.services.people.ruling_requests import describe_item_request
from storage.facts import Act, DecisionState, ItemConflict
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordInterest:
    """`person` declared the interest. `ruling` is None if it has still to be ruled on."""

    act: Act
    item: str
    person: str
    kind: str
    nature: str
    ruling: Ruling | None = None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestRecorded:
    """If `ruling` is None, `asked` has been asked to rule, and is None if no one can."""

    conflict: str
    ruling: Ruling | None
    asked: str | None = None


def record_interest(tx: Transaction, command: RecordInterest) -> InterestRecorded | Refusal | FieldErrors:
    """Record the interest in the member's name, and the ruling in the name of the person who rules. Both are told."""
    subject = load_item(tx, command.item)
    if subject is None or is_item_hidden(tx, command.item, tx.act.person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", subject.meeting, tx.act.person)) is not None:
        return subject.refuse("conflict", finding)
    if errors := _check_fields(subject, command):
        return FieldErrors(errors=errors)
    entry = read_entry(subject, command.person, command.kind, command.nature)
    if not isinstance(entry, ItemConflict):
        return entry
    is_own_choice = subject.terms.conflicts.members_decide
    member = Presiding(person=command.person, as_what="member")
    ruler = member if is_own_choice else choose_ruler(subject.load_occasion(), entry)
    if command.ruling is not None and ruler.person and _can_record_ruling(tx, subject, entry, command.ruling, ruler):
        _store_with_ruling(tx, subject, entry, command.ruling, ruler.person)
        return InterestRecorded(conflict=entry.id, ruling=command.ruling)
    if is_own_choice:
        return FieldErrors(errors={"member": Finding(code="declares-in-person", met=False, reading="entry")})
    store_for_ruling(tx, subject, entry)
    subject.tell_recorded(entry)
    return InterestRecorded(conflict=entry.id, ruling=None, asked=ruler.person)


def _check_fields(subject: ItemSubject, command: RecordInterest) -> dict[str, Finding]:
    meeting = subject.meeting
    if all(meeting.there.get(seat) != command.person for seat in subject.terms.seat_ids):
        return {"member": Finding(code="supporter-not-there", met=False, reading="entry")}
    if command.ruling is None and subject.terms.conflicts.members_decide:
        return {"ruling": Finding(code="what-happened-unsaid", met=False, reading="entry")}
    return {}


def _can_record_ruling(
    tx: Transaction, subject: ItemSubject, entry: ItemConflict, ruling: Ruling, ruler: Presiding
) -> bool:
    """Return False if the ruling must come from the ruler: the actor has an interest too, or it would void a vote."""
    person, matter = tx.act.person, subject.record.matter
    if person == ruler.person:
        return True
    if person == entry.declared_by or has_interest(tx, matter, person):
        return False
    open_votes = (vote.id for vote in tx.matter_decisions(matter) if vote.state is DecisionState.OPEN)
    return not ruling.recuses or not any(_has_voted(tx, vote, entry) for vote in open_votes)


def _has_voted(tx: Transaction, vote: str, entry: ItemConflict) -> bool:
    ballots = ((ballot.seat, ballot.cast_by) for ballot in tx.ballots(vote))
    proxies = ((proxy.grantor, proxy.holder_person) for proxy in tx.proxies(vote))
    return any(seat == entry.seat or person == entry.declared_by for seat, person in (*ballots, *proxies))


def _store_with_ruling(tx: Transaction, subject: ItemSubject, entry: ItemConflict, ruling: Ruling, ruler: str) -> None:
    subject.store(entry, Presiding(person=ruler))
    subject.apply_ruling(entry, ruling, ruler)
    record_ruling(tx, subject.record, entry, ruling, by=ruler)
    entry = replace(entry, ruling=ruling, ruled_by=ruler)
    subject.tell_recorded(entry)
    if ruler not in (tx.act.person, entry.declared_by):
        data = describe_item_request(tx, subject.meeting, subject.record, entry, ruler) | {"recorded_by": tx.act.person}
        notify_about_body(tx, "item-ruling", subject.meeting.body, ruler, entry.id, data=data)
