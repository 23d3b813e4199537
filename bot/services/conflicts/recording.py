"""Record an interest for a member, who declared it aloud at a meeting or sent it by email or phone."""

import json
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import NOT_DESCRIBED, UNSTATED
from bot.rules.terms.parts import Terms
from bot.services.agenda.declarations import DECLARED_OPENLY, find_open_interests
from bot.services.alternates.at_meetings import follow_rulings
from bot.services.checks.fields import FieldErrors, clean_text
from bot.services.checks.permissions import check_permission
from bot.services.conflicts.declaring_and_ruling import (
    ConflictDeclared,
    describe_declaration,
    read_entry,
    store_for_ruling,
)
from bot.services.conflicts.subjects import ItemSubject, VoteSubject, load_item, load_vote
from bot.services.decisions.interests import hold_warnings, record_ruling, release_warnings
from bot.services.matters.headings import list_governed_motions
from bot.services.matters.interests import (
    MatterInterest,
    find_entry,
    find_interest,
    find_recorder,
    get_interest_id,
    has_interest,
    list_ruled_matters,
)
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.decision_roles import SECRETARIAT, offices
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.presiding import (
    Presiding,
    choose_ruler,
    find_bar,
    find_heading_entry,
    is_lifting,
    list_lifters,
    list_part_entries,
)
from bot.services.results.write_ups import MAX_HOLD, has_card, list_held_batches
from bot.services.shared_writes.messages import discard_receipts, is_unsent, notify
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.shared_writes.ruling_requests import describe_item_request
from bot.services.votes.show_of_hands import map_count_voters
from storage.facts import Act, Conflict, DecisionState, InError, ItemConflict
from storage.message_keys import make_key, name_repeat
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordInterest:
    """`person` declared the interest. `ruling` is None if it has still to be ruled on.

    `nature` may be empty if the interest is someone else's.
    """

    act: Act
    item: str
    person: str
    kind: str
    nature: str
    ruling: Ruling | None = None
    is_open: bool = False
    """It was declared in open session, so Part I may say so even though the item is confidential."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmLateInterest:
    """`person` stood back only after the item's decision."""

    act: Act
    item: str
    person: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestRecorded:
    """If `ruling` is None, `asked` has been asked to rule, and is None if no one can."""

    conflict: str
    seat: str
    ruling: Ruling | None
    asked: str | None = None
    was_declared: bool = False
    """The member already had an interest in the item, so only its ruling was recorded."""
    is_after_decision: bool = False
    """The ruling bars the member, but a motion under the item had been decided and keeps its count."""


def record_interest(tx: Transaction, command: RecordInterest) -> InterestRecorded | Refusal | FieldErrors:
    """Record the interest in the member's name, and the ruling in the name of the person who rules. Both are told.

    If the member already has an interest in the item, this adds its ruling, or corrects one that was recorded.
    """
    subject = load_item(tx, command.item)
    if subject is None or is_item_hidden(tx, command.item, tx.act.person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", subject.meeting, tx.act.person)) is not None:
        return subject.refuse("conflict", finding)
    if errors := _check_fields(subject, command):
        return FieldErrors(errors=errors)
    is_described = bool(clean_text(command.nature)) or command.person == tx.act.person
    new = read_entry(
        subject, command.person, command.kind or UNSTATED, command.nature if is_described else NOT_DESCRIBED
    )
    if not isinstance(new, ItemConflict):
        return new
    earlier, ruling = _find_earlier(subject, command.person), command.ruling
    entry = earlier or new
    ruler = choose_recorded_ruler(subject, entry, ruling)
    if ruling is None or ruler is None or not _can_record_ruling(tx, subject, entry, ruling, ruler):
        left = _leave_for_ruling(tx, subject, new, has_earlier=earlier is not None)
        if isinstance(left, InterestRecorded):
            _record_whether_open(tx, subject, new, is_open=command.is_open)
        return left
    if earlier is None:
        subject.store(entry, Presiding(person=ruler))
    can_wait = earlier is None or is_unsent(tx, earlier)
    _record_whether_open(tx, subject, entry, is_open=command.is_open)
    lifted = _map_lifted(tx, subject, entry, ruling) if earlier else {}
    subject.apply_ruling(entry, ruling, ruler)
    record_ruling(tx, subject.record, entry, ruling, by=ruler, lifted=lifted)
    if Ruling.SEND_ALTERNATE in (ruling, entry.ruling):
        follow_rulings(tx, subject.record.body)
    discard_receipts(tx, entry)
    queue_interest_receipts(tx, subject, replace(entry, ruling=ruling, ruled_by=ruler), can_wait=can_wait)
    is_late = ruling.recuses and any(motion.outcome for motion in list_governed_motions(tx, subject.record))
    if is_late:
        hold_warnings(tx, subject.record)
    return InterestRecorded(
        conflict=entry.id, seat=entry.seat, ruling=ruling, was_declared=earlier is not None, is_after_decision=is_late
    )


def _record_whether_open(tx: Transaction, subject: ItemSubject, entry: ItemConflict, *, is_open: bool) -> None:
    """The latest answer stands, so that a tick that was made by mistake can be taken out of Part I."""
    interest = get_interest_id(entry)
    if is_open != (interest in find_open_interests(tx, subject.meeting)):
        tx.log(entry.body, DECLARED_OPENLY, {"meeting": entry.meeting, "conflict": interest, "open": is_open})


def confirm_late_interest(tx: Transaction, command: ConfirmLateInterest) -> None:
    """Send the warnings that were waiting to hear when the member stood back. Closing the meeting sends them too."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is not None and meeting is not None and unfit_at(tx, "item", meeting, tx.act.person) is None:
        release_warnings(tx, item, command.person)


def _map_lifted(tx: Transaction, subject: ItemSubject, entry: ItemConflict, ruling: Ruling) -> dict[str, Ruling]:
    """Return, by matter, the bars that recording this would lift although the actor may not rule on them."""
    matters = list_ruled_matters(tx, subject.record.matter, get_interest_id(entry))
    lifted = {}
    for matter in matters:
        interest = find_interest(tx, matter, entry)
        bar = find_bar(tx, interest, matter)
        if bar and is_lifting(subject.terms, bar, ruling) and not _is_slip(tx, interest, matter):
            lifted[matter] = bar
    if lifted and tx.act.person in list_lifters(tx, subject.load_occasion(), entry, subject.record.matter):
        return {}
    return lifted


def _is_slip(tx: Transaction, interest: MatterInterest, matter: str) -> bool:
    """Return whether a ruling is the actor's own entry, on this item or its heading, and no one has been sent it."""
    source = find_entry(tx, interest.id)
    is_own = find_recorder(tx, interest, matter) == tx.act.person
    return is_own and isinstance(source, ItemConflict) and source.ruling is interest.ruling and is_unsent(tx, source)


def _find_earlier(subject: ItemSubject, person: str) -> ItemConflict | None:
    own = (entry for entry in subject.list_entries() if entry.declared_by == person and entry.raised_by is None)
    return next((entry for entry in own if entry.in_error is not InError.AGREED), None)


def choose_recorded_ruler(subject: ItemSubject, entry: Conflict | ItemConflict, ruling: Ruling | None) -> str | None:
    """Return in whose name to record the ruling. If no officer could rule, a member who stood back chose to."""
    if subject.terms.conflicts.members_decide:
        return entry.declared_by
    ruler = choose_ruler(subject.load_occasion(), entry)
    stood_back = ruler.as_what == SECRETARIAT and ruling is not None and ruling.recuses
    return entry.declared_by if stood_back else ruler.person


def _leave_for_ruling(
    tx: Transaction, subject: ItemSubject, entry: ItemConflict, *, has_earlier: bool
) -> InterestRecorded | FieldErrors:
    if has_earlier or subject.terms.conflicts.members_decide:
        code = "interest-recorded-already" if has_earlier else "declares-in-person"
        return FieldErrors(errors={"member": Finding(code=code, met=False, reading="entry")})
    declaration = store_for_ruling(tx, subject, entry)
    subject.tell_recorded(entry)
    return InterestRecorded(conflict=entry.id, seat=entry.seat, ruling=None, asked=declaration.ruler.person)


def _check_fields(subject: ItemSubject, command: RecordInterest) -> dict[str, Finding]:
    meeting = subject.meeting
    if all(meeting.there.get(seat) != command.person for seat in subject.terms.seat_ids):
        return {"member": Finding(code="supporter-not-there", met=False, reading="entry")}
    if command.ruling is None and subject.terms.conflicts.members_decide:
        return {"ruling": Finding(code="what-happened-unsaid", met=False, reading="entry")}
    return check_recorded_ruling(meeting, command.person, command.ruling)


def list_recordable_rulings(terms: Terms) -> tuple[Ruling, ...]:
    """Return the answers to "What happened?" about an interest that was declared in the room."""
    rulings = (Ruling.TAKE_PART, Ruling.SPEAK, Ruling.WITHDRAW)
    return (*rulings, Ruling.SEND_ALTERNATE) if can_deputies_vote(terms) else rulings


def check_recorded_ruling(meeting: MeetingFacts, person: str, ruling: Ruling | None) -> dict[str, Finding]:
    """Return the errors by form field. A deputy can vote only instead of a member, and not of another deputy."""
    if ruling is Ruling.SEND_ALTERNATE and not (can_deputies_vote(meeting.terms) and meeting.seats_of(person)):
        return {"ruling": Finding(code="no-one-votes-instead", met=False, reading="entry")}
    return {}


def _can_record_ruling(tx: Transaction, subject: ItemSubject, entry: ItemConflict, ruling: Ruling, ruler: str) -> bool:
    """Return whether the actor's word is enough for a ruling.

    It is not if they have an interest too or entered this one between meetings, or if it would void a vote or replace
    a ruling that was given in Quorate.
    """
    person, matter = tx.act.person, subject.record.matter
    if entry.in_error is InError.ASKED:
        return False
    rules_on_part = person == ruler and find_heading_entry(tx, subject.record, entry) is not None
    if not rules_on_part and _replaces_given_ruling(tx, subject, entry, ruling):
        return False
    if person == ruler:  # This can be a member who chose to stand back.
        return not _map_lifted(tx, subject, entry, ruling)
    if person in (entry.declared_by, entry.recorded_by) or has_interest(tx, matter, person):
        return False
    votes = (*tx.matter_decisions(matter), *list_governed_motions(tx, subject.record))
    open_votes = (vote.id for vote in votes if vote.state is DecisionState.OPEN)
    return not ruling.recuses or not any(_has_voted(tx, vote, entry) for vote in open_votes)


def _replaces_given_ruling(tx: Transaction, subject: ItemSubject, entry: ItemConflict, ruling: Ruling) -> bool:
    """Return whether the item, or one of its parts, has a ruling that was given in Quorate and not just recorded."""
    replaced = [own for _, own in list_part_entries(tx, entry) if own.ruling not in (entry.ruling, ruling)]
    heading = find_heading_entry(tx, subject.record, entry)
    replaced.append(heading if heading is not None and heading.ruling is entry.ruling else entry)
    return any(other.ruling is not None and not _was_ruling_recorded(tx, other) for other in replaced)


def _was_ruling_recorded(tx: Transaction, entry: ItemConflict) -> bool:
    """Return whether an entry's latest ruling came from this form. Once it is sent, only the audit log keeps that."""
    if is_unsent(tx, entry):
        return True
    events = (json.loads(event.bytes)["data"] for event in tx.entries_of(entry.body, "slack:item-conflict:ruled"))
    rulings = [data for data in events if data["conflict"] == entry.id]
    return bool(rulings) and "by" in rulings[-1]


def _has_voted(tx: Transaction, vote: str, entry: ItemConflict) -> bool:
    ballots = ((ballot.seat, ballot.cast_by) for ballot in tx.ballots(vote))
    proxies = ((proxy.grantor, proxy.holder_person) for proxy in tx.proxies(vote))
    voters = (*ballots, *proxies, *map_count_voters(tx, vote).items())
    return any(seat == entry.seat or person == entry.declared_by for seat, person in voters)


def queue_interest_receipts(tx: Transaction, subject: ItemSubject, entry: ItemConflict, *, can_wait: bool) -> None:
    """Tell the member and the person who ruled what was recorded in their names."""
    due_at = _find_release_time(tx, subject) if can_wait else None
    subject.tell_recorded(entry, due_at)
    ruler = entry.ruled_by
    if ruler and ruler not in (tx.act.person, entry.declared_by):
        data = describe_item_request(tx, subject.meeting, subject.record, entry, ruler) | {"recorded_by": tx.act.person}
        key = make_key("item-ruling", name_repeat(entry.id, tx.new_id()), ruler)
        tx.post("item-ruling", body=entry.body, to=ruler, key=key, data=data, not_before=due_at)


def _find_release_time(tx: Transaction, subject: ItemSubject) -> datetime | None:
    """Return None if members are voting in Slack, because they then need to know at once who may vote."""
    item = subject.record
    votes = (*tx.matter_decisions(item.matter), *list_governed_motions(tx, item))
    if any(vote.state is DecisionState.OPEN and has_card(tx, vote) for vote in votes):
        return None
    batches = list_held_batches(tx, item.body, item.meeting)
    return batches[-1].due_at if batches else tx.now() + MAX_HOLD


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordVoteInterest:
    """`person` declared the interest. `kind` and `nature` are empty if they did not say."""

    act: Act
    decision: str
    person: str
    kind: str = ""
    nature: str = ""


def record_vote_interest(tx: Transaction, command: RecordVoteInterest) -> ConflictDeclared | Refusal | FieldErrors:
    """Record only the declaration, tell the member, and ask someone else to rule. It bars nothing until they do."""
    vote = load_vote(tx, command.decision)
    if vote is None or tx.tabled(command.decision) or not can_read_decision(tx, vote.record):
        return refuse_unknown("no-such-decision")
    decision = vote.record
    roles = offices(tx, decision, vote.terms, tx.act.person)
    if (finding := check_permission("recording", roles, decision=decision, terms=vote.terms, now=tx.now())) is not None:
        return vote.refuse("conflict", finding)
    nature = clean_text(command.nature, lines=True) or NOT_DESCRIBED
    entry = read_entry(vote, command.person, command.kind or UNSTATED, nature)
    if not isinstance(entry, Conflict):
        return entry
    entry = replace(entry, recorded_by=tx.act.person)
    if (finding := _check_recordable(vote, entry)) is not None:
        return FieldErrors(errors={"member": finding})
    declaration = store_for_ruling(tx, vote, entry)
    data = {"conflict": entry.id, "is_receipt": True}
    notify(tx, "conflict-ruled", decision, entry.declared_by, f"{entry.id}:recorded", data=data)
    return describe_declaration(decision, declaration)


def _check_recordable(vote: VoteSubject, entry: Conflict) -> Finding | None:
    """Return why the member must declare it. A second entry would reopen a ruling, or undo their objection."""
    if any(other.declared_by == entry.declared_by and other.raised_by is None for other in vote.list_entries()):
        return Finding(code="interest-in-vote-already", met=False, reading="entry")
    if vote.terms.conflicts.members_decide or choose_ruler(vote.load_occasion(), entry).person is None:
        return Finding(code="interest-needs-member", met=False, reading="entry")
    return None
