"""Read what a request, reminder or receipt shows now, for the person who has it.

Words that a message stored about some business are read again, because it may have become confidential since.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from bot.rules.facts.record import Choice
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.rules.terms.parts import Terms
from bot.services.agenda.confidentiality import RETURNED, is_any_hidden
from bot.services.agenda.items import lies_ahead
from bot.services.agenda.order import is_listed
from bot.services.agenda.sub_items import Extent, find_extent, list_coverable
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.decision_for_reader import describe_conflict
from bot.services.briefs.interest_notes import list_interest_notes, list_ratification_notes
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import (
    ContractorMatch,
    MeetingBrief,
    OtherEntry,
    OwnEntry,
    OwnProxyCover,
    OwnProxyVote,
    meeting_brief,
)
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.visibility import WITHHELD, Shown, can_see, redact
from bot.services.conflicts.declaring_and_ruling import find_pending_entry
from bot.services.conflicts.subjects import load_item, load_subject
from bot.services.decisions.costs import gives_cost
from bot.services.decisions.proposals import openers
from bot.services.decisions.recorded_attendance import (
    UNUSED,
    list_counted_at,
    list_ratifying_deputies,
    list_unexplained_absences,
    list_unused,
)
from bot.services.interests.suggestions import (
    choose_contractor_reason,
    find_item_contractors,
    match_entries,
    select_in_roles,
)
from bot.services.matters.headings import list_parts
from bot.services.matters.interests import find_entry, find_recorder, is_mistaken_entry
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.minutes.actions import is_owner
from bot.services.minutes.minutes import find_draft_to_approve
from bot.services.participants.attendance import latest
from bot.services.participants.batch_reads import read_decisions, read_votes
from bot.services.participants.confidentiality import (
    can_read_decision,
    can_read_form,
    can_read_item,
    decision_told,
    find_report_confidentiality,
    is_form_kept_from,
    is_item_hidden,
    item_told,
    marks_told,
    privy,
)
from bot.services.participants.cover import list_meeting_cover
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import list_rulers, seen_at
from bot.services.participants.proxy_instructions import (
    Instructions,
    find_instructions,
    get_voted_title,
    load_instructions,
    map_instructions,
)
from bot.services.participants.recusals import find_interested
from bot.services.results.denials import read_endings
from bot.services.results.doubts import map_unconfirmed
from bot.services.results.earlier_matters import Occasion, can_read, find_occasion, show_occasion
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_entry_givers
from bot.services.results.status import with_cost
from bot.services.results.voters import find_member_covered
from bot.services.results.write_ups import list_batches
from bot.services.shared_writes.confirmations import (
    OwnProxy,
    find_shared_motions,
    has_waiting_correction,
    list_partners_present,
    list_requests,
    map_other_entries,
)
from bot.services.shared_writes.matter_questions import describe_question
from bot.services.shared_writes.proxy_messages import has_apologies_message
from bot.services.shared_writes.ruling_requests import describe_item_request
from storage.facts import (
    Act,
    ActionPoint,
    AgendaItem,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    MandateKind,
    Meeting,
    OutboxMessage,
)
from storage.facts.acting import ASSUMED
from storage.facts.between import SentUp
from storage.facts.matter_questions import MatterQuestion
from storage.facts.matters import Marked
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.petitions import Petition
from storage.facts.proposals import PUBLIC_LINES, Proposal
from storage.message_keys import get_subject
from storage.transaction import Transaction

MAX_OTHER_ENTRIES = 12
"""The most that fit in a message beside its motions. The rest are requested once these are answered."""

Data = Mapping[str, object]
_Reader = Callable[[Transaction, OutboxMessage, str], Data]
"""Returns a message's data as a person may read it now. An empty person stands for anyone."""
_PUBLIC_IN_PROPOSAL = frozenset(
    {"proposal", "body", "person", "by", "ref", "urgent", "withdrawn", "moved", "asked", "away", "is_repeated"}
)


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestQuery:
    """A request is `owed` to the person who was sent it, even if they can no longer see its subject."""

    act: Act
    conflict: str
    owed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemRequest:
    """A request about an agenda item. `data` has the shape of the message's own data, but is current."""

    data: Mapping[str, object]
    terms: Terms
    reader: str
    rulers: tuple[str, ...]
    is_open: bool
    extent: Extent | None
    """What the ruling would cover, if the reader has yet to give it."""


def read_ruling_request(tx: Transaction, query: RequestQuery) -> DecisionBrief | ItemRequest | None:
    """Return the vote or item that an interest is in, with who can rule on it. None if the reader may not see it."""
    entry, reader = find_entry(tx, query.conflict), query.act.person
    if entry is None:
        return None
    if isinstance(entry, ItemConflict):
        return _read_item_request(tx, entry, query)
    vote = brief(tx, BriefQuery(act=query.act, decision=entry.decision, reader=reader, owed=query.owed))
    if vote is None:
        return None
    if is_mistaken_entry(tx, entry) and (decision := tx.decision(entry.decision)) is not None:
        # The vote no longer lists it, but its request must still say how it ended.
        removed = describe_conflict(tx, decision, vote.terms, replace(entry, nature=NOT_DESCRIBED), pending=False)
        return replace(vote, conflicts=(*vote.conflicts, removed))
    # A ruling on a closed vote can only be changed for the matter's next occasion.
    current = (find_pending_entry(tx, entry.id) if entry.ruling else None) or entry
    occasion = load_subject(tx, current, lock=False).load_occasion()
    rulers = () if current.in_error is InError.AGREED else list_rulers(tx, occasion, current)
    recorder = find_recorder(tx, entry)
    conflicts = tuple(
        replace(row, rulers=rulers, entered_by=recorder) if row.declaration.id == entry.id else row
        for row in vote.conflicts
    )
    return replace(vote, conflicts=conflicts)


def _read_item_request(tx: Transaction, entry: ItemConflict, query: RequestQuery) -> ItemRequest | None:
    item, reader = load_item(tx, entry.item, lock=False), query.act.person
    if item is None:
        return None
    rulers = list_rulers(tx, item.load_occasion(), entry)
    if not (query.owed or reader in rulers or can_see(Shown.AGENDA, seen_at(tx, item.meeting, reader, ""))):
        return None
    data = describe_item_request(tx, item.meeting, item.record, entry, reader)
    data["entered_by"] = find_recorder(tx, entry, item.record.matter) or ""
    heading = tx.item(item.record.heading) if item.record.heading else None
    if heading is not None and can_read_item(tx, heading, reader):
        data["heading"] = heading.title
        data["confidential"] = data["confidential"] or heading.confidential is not None
    is_open = item.check_open(entry) is None
    is_asked = is_open and entry.ruling is None and reader in rulers and can_read_item(tx, item.record, reader)
    extent = _read_extent(tx, item.record, reader) if is_asked else None
    return ItemRequest(data=data, terms=item.terms, reader=reader, rulers=rulers, is_open=is_open, extent=extent)


def _read_extent(tx: Transaction, item: AgendaItem, reader: str) -> Extent:
    """A request about a public item is not confidential, so it names only what anyone may read."""
    audience = "" if item.confidential is None else reader
    extent = find_extent(tx.items(item.meeting), item.id)
    return replace(
        extent,
        parts=tuple(item_told(tx, part, audience) for part in extent.parts),
        stops_before=extent.stops_before and item_told(tx, extent.stops_before, audience),
        further=tuple(item_told(tx, line, audience) for line in list_coverable(tx, item)),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class PromptQuery:
    """`decision` is the one under which the message is stored. `owed` is as in `BriefQuery`."""

    act: Act
    decision: str
    meeting: str
    owed: bool


def read_prompt(tx: Transaction, query: PromptQuery) -> DecisionBrief | None:
    """Return the message's own decision, with the meeting's others that the reader may read."""
    asked = BriefQuery(act=query.act, decision=query.decision, reader=query.act.person, certainty=False)
    first = brief(tx, replace(asked, owed=query.owed))
    if first is None:
        return None
    listed = [
        item.decision for item in tx.items(query.meeting) if item.kind is ItemKind.RATIFICATION and is_listed(item)
    ]
    pending = find_pending_ratifications(tx, first.body.id, tx.now())
    listed += [decision.id for decision, meeting in pending if meeting.id == query.meeting]
    others = (
        brief(tx, replace(asked, decision=ident)) for ident in dict.fromkeys(listed) if ident != first.decision.id
    )
    return replace(first, also_to_ratify=tuple(other for other in others if other and not other.withheld))


def read_write_up_request(tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with what they are asked to confirm."""
    brief = meeting_brief(tx, query)
    if brief is None or query.reader is None:
        return brief
    entries = map_other_entries(tx, query.meeting).get(query.reader, [])[:MAX_OTHER_ENTRIES]
    motions = find_shared_motions(list_requests(tx, query.meeting).get(query.reader, ()))
    notes = {motion.decision.id: list_interest_notes(tx, motion.decision) for motion in motions}
    for entry in entries:
        decision = tx.decision(entry.about) if entry.is_ratification else None
        if decision is not None and can_read(tx, decision, query.reader):
            notes[entry.id] = list_ratification_notes(tx, decision, entry)
    return replace(
        brief,
        interest_notes=notes,
        entries_to_confirm=tuple(_describe(tx, brief, entry, query.reader) for entry in entries),
        motions_to_confirm=tuple(motions),
    )


def _describe(tx: Transaction, brief: MeetingBrief, entry: MeetingEntry, reader: str) -> OtherEntry:
    if entry.is_ratification and (decision := tx.decision(entry.about)) is not None:
        other = OtherEntry(entry=entry, decision=with_cost(tx, decision))
        if decision.confidential is not None:
            other = OtherEntry(entry=redact(entry), decision=redact(decision))
        other = replace(other, present=list_partners_present(brief.terms, _map_present(tx, entry)))
        other = replace(other, is_being_corrected=has_waiting_correction(tx, entry.meeting, decision.id))
        givers = list_entry_givers(tx, entry)
        own = (proxy for proxy in (entry.vote.proxies if entry.vote else ()) if givers.get(proxy.grantor) == reader)
        if (proxy := next(own, None)) is None:
            is_withdrawn = reader in givers.values()
            return replace(other, own_proxy=OwnProxy(choice=None, is_withdrawn=True)) if is_withdrawn else other
        doubts = {mandate.seat: was for mandate, was in map_unconfirmed(tx, decision, brief.meeting).items()}
        return replace(other, own_proxy=OwnProxy(choice=proxy.instruction, is_assumed=doubts[proxy.grantor] == ASSUMED))
    minutes_of = tx.meeting(entry.about) if entry.is_approval else None
    return OtherEntry(entry=entry, minutes_of=minutes_of, draft=find_draft_to_approve(tx, entry))


def _map_present(tx: Transaction, entry: MeetingEntry) -> dict[str, str]:
    there = tx.present_seats(entry.meeting, until=entry.at)
    return {seat: person for seat, person in there.items() if entry.vote and seat in entry.vote.present}


@dataclass(frozen=True, slots=True, kw_only=True)
class GivenActionQuery(MeetingQuery):
    action: str


def read_given_action(tx: Transaction, query: GivenActionQuery) -> MeetingBrief | None:
    """An action's owner can always read the message about it, even if they may see nothing else of its meeting."""
    is_own = is_owner(tx, query.action, query.act.person)
    return meeting_brief(tx, replace(query, owed=query.owed or is_own))


def read_meeting_reminder(tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    brief = meeting_brief(tx, query)
    if brief is None or not (query.reader and brief.terms.contractors):
        return brief
    meeting = load_meeting(tx, query.meeting, lock=False)
    return replace(brief, contractor_matches=tuple(_list_matches(tx, meeting, query.reader)) if meeting else ())


def _list_matches(tx: Transaction, meeting: MeetingFacts, reader: str) -> Iterator[ContractorMatch]:
    """Yield the items that spend on the reader's kind of business, unless they have declared an interest in them."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    cover = list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)
    seats = [seat for seat, holder in meeting.holders.items() if holder == reader]
    seats += [mandate.seat for mandate in cover if mandate.person == reader]
    for item in filter(lies_ahead, tx.items(meeting.meeting.id) if seats else ()):
        roles = find_item_contractors(tx, meeting, item, reader, has_cost=gives_cost(item, terms.currency))
        if not roles or reader in find_interested(tx, item):
            continue
        entries = match_entries(tx.interests(meeting.body.id), terms, (), held_at, held_at, contractors=roles)
        registered = {entry.person for entry in entries}
        representatives = select_in_roles(terms, roles, ((seat, reader) for seat in seats))
        for seat in seats:
            if reason := choose_contractor_reason(reader, meeting.holders.get(seat), registered, representatives):
                yield ContractorMatch(item=item.id, reason=reason, seat=seat)
                break


@dataclass(frozen=True, slots=True, kw_only=True)
class LodgedVotesQuery(MeetingQuery):
    mandate: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LodgedVotes:
    """The reader's votes for one meeting. `general` is their instruction on everything else, if they gave one."""

    meeting: MeetingBrief
    votes: tuple[OwnProxyVote, ...]
    general: Choice | None


def list_lodged_votes(tx: Transaction, meetings: Iterable[Meeting]) -> tuple[LodgedVotes, ...]:
    """Return the actor's votes for each of these meetings for which they have lodged any."""
    reader, lodged = tx.act.person, []
    for meeting in meetings:
        instructions = find_instructions(tx, meeting, reader)
        if instructions is None or not instructions.has_votes:
            continue
        if (brief := meeting_brief(tx, MeetingQuery(act=tx.act, meeting=meeting.id, reader=reader))) is not None:
            votes = tuple(vote for vote in list_own_votes(tx, brief, instructions) if not vote.is_removed)
            lodged.append(LodgedVotes(meeting=brief, votes=votes, general=instructions.mandate.instruction))
    return tuple(lodged)


def read_lodged_votes(tx: Transaction, query: LodgedVotesQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with the votes on their proxy."""
    brief = meeting_brief(tx, query)
    mandate = tx.mandate(query.mandate)
    if brief is None or mandate is None or mandate.given_by != query.reader:
        return brief
    absent = (seat for seat in brief.around.absent if brief.holders.get(seat) == query.reader)
    current = find_instructions(tx, brief.meeting, mandate.given_by)
    instructions = current or load_instructions(tx, mandate, query.meeting)
    cover = OwnProxyCover(mandate=instructions.mandate, rest=instructions.rest, has_votes=instructions.has_votes)
    return replace(
        brief,
        own_proxy=None if current is None else cover,
        own_proxy_votes=tuple(list_own_votes(tx, brief, instructions)),
        apologies_seat="" if has_apologies_message(tx, query.meeting, mandate.given_by) else next(absent, ""),
    )


def list_own_votes(tx: Transaction, brief: MeetingBrief, instructions: Instructions) -> Iterator[OwnProxyVote]:
    """Yield each vote in the order of the agenda. A part that has its heading's vote is listed only if it changed."""
    if Shown.AGENDA not in brief.shown:
        return
    shown = {entry.item.id: entry for entry in brief.items}
    for item in instructions.agenda.values():
        row = instructions.find_row(item.id)
        title = (row.titles or {}).get(item.id) if row else None
        if row is None or title is None:
            continue
        entry = shown.get(item.id) or _describe_moved(tx, item, instructions.mandate.given_by)
        is_renamed = title != get_voted_title(item) and not entry.is_withheld
        parts = list_parts(instructions.agenda.values(), item.id)
        vote = OwnProxyVote(
            entry=entry,
            answer=row.answer,
            former_title=title if is_renamed else "",
            covers_parts=any(instructions.find_row(part.id) is row for part in parts),
        )
        if row.item == item.id or vote.is_changed:
            yield vote


def _describe_moved(tx: Transaction, item: AgendaItem, reader: str) -> ItemBrief:
    """Describe an item that Quorate took off the agenda, which the meeting's brief leaves out."""
    about = tx.decision(item.decision) if item.kind is ItemKind.RATIFICATION else None
    return ItemBrief(item=item_told(tx, item, reader), put=(), about=about and decision_told(tx, about, reader))


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptQuery(MeetingQuery):
    batch: str
    entries: tuple[str, ...] = ()
    """As in `Batch`. A receipt from an earlier release has none."""


def read_receipt(tx: Transaction, query: ReceiptQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with what was recorded for them in one batch."""
    brief = meeting_brief(tx, query)
    if brief is None or query.reader is None:
        return brief
    listed = query.entries or _list_released_entries(tx, query)
    unused = {entry.removeprefix(UNUSED) for entry in listed if entry.startswith(UNUSED)}
    listed = tuple(entry for entry in listed if not entry.startswith(UNUSED))
    decisions = {ident: decision for ident in listed if (decision := tx.decision(ident)) is not None}
    read_decisions(tx, list(decisions.values()), [query.meeting])
    read_votes(tx, decisions.values())
    entries: list[OwnEntry] = []
    for ident in listed:
        if ident in decisions:
            entries += _list_entries(tx, load_facts(tx, decisions[ident]), query.meeting, query.reader)
        else:
            entries += _list_approval(tx, brief, ident, query.reader)
    entries = _mark_disavowed(tx, brief, entries, query.reader)
    return replace(brief, own_entries=tuple(entries), own_proxy_votes=_list_unused(tx, brief, unused, query.reader))


def _mark_disavowed(tx: Transaction, brief: MeetingBrief, entries: list[OwnEntry], reader: str) -> list[OwnEntry]:
    """Mark what was recorded for a deputy whom the member did not send to vote, for both of them."""
    answers = latest(tx.sendings(brief.meeting.id)).values()
    denied = [row for row in answers if not row.stand_in and (row.sent is False or row.attends)]
    is_member = reader in brief.holders.values()

    def is_disavowed(entry: OwnEntry) -> bool:
        if entry.deputy:
            return any((row.member, row.person) == (reader, entry.deputy) for row in denied)
        seats = {row.seat for row in denied if row.person == reader}
        return entry.for_seat in seats if entry.for_seat or is_member else bool(seats)

    return [replace(entry, is_disavowed=is_disavowed(entry)) for entry in entries]


def _list_unused(tx: Transaction, brief: MeetingBrief, items: Collection[str], person: str) -> tuple[OwnProxyVote, ...]:
    """Return the votes that were unused at the close. A reopened or corrected meeting may have used one since."""
    instructions = map_instructions(tx, brief.meeting.id).get(person) if items else None
    if instructions is None:
        return ()
    unused = list_unused(tx, brief.meeting, instructions)
    votes = (vote for vote in list_own_votes(tx, brief, instructions) if vote.entry.item.id in items)
    return tuple(replace(vote, is_unused=vote.entry.item.id in unused) for vote in votes)


def _list_released_entries(tx: Transaction, query: ReceiptQuery) -> tuple[str, ...]:
    batches = (batch for batch in list_batches(tx, query.meeting) if batch.id == query.batch)
    return tuple(motion.id for batch in batches for motion in batch.motions)


def _list_approval(tx: Transaction, brief: MeetingBrief, minutes: str, person: str) -> Iterator[OwnEntry]:
    for item in (item for item in brief.items if item.minutes_of is not None and item.minutes_of.id == minutes):
        present = tx.present_seats(brief.meeting.id, until=item.item.settled_at)
        if (item.minutes_approved or item.unconfirmed_entry is not None) and person in present.values():
            yield OwnEntry(decision=minutes, by="", how="minutes")


def _list_entries(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    """Add to the first entry the outcome of an objection that was settled."""
    entries, endings = list(_list_recorded(tx, facts, meeting, person)), read_endings(tx, facts)
    ending = "upheld" if person in endings.upheld else "overruled" if person in endings.overruled else ""
    if entries and not any(entry.objection for entry in entries):
        entries[0] = replace(entries[0], objection=ending)
    yield from entries


def _list_recorded(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    decision = facts.decision
    if decision.state is DecisionState.WITHDRAWN and decision.is_corrected and _has_voted_by_proxy(facts, person):
        yield OwnEntry(decision=decision.id, by=decision.opened_by, how="removed")
        return
    is_motion = facts.room is not None and facts.room.meeting == meeting
    if is_motion:
        yield from _list_votes(tx, facts, person)
        yield from _list_deputy_votes(tx, facts, person)
    else:
        yield from _list_deputy_ratification(tx, facts, meeting, person)
    records = list_counted_at(tx, facts, meeting, person)
    if is_motion and not records and facts.room is not None and person not in facts.room.there.values():
        absent = tx.derive_once(list_unexplained_absences, decision.id, facts)
        records = [member for member in absent if member.person == person]
    # A member who left early can have a proxy vote too.
    for counted in (*records[:1], *(later for later in records[1:] if later.how.is_of_proxy)):
        if counted.by != person and not (is_motion and counted.seat in facts.recused):
            denials = (
                denial for denial in tx.denials(decision.id) if (denial.person, denial.meeting) == (person, meeting)
            )
            objection = next((denial.kind for denial in denials), "nothing")
            yield OwnEntry(
                decision=decision.id,
                by=counted.by,
                how=counted.how.value,
                objection="" if objection == "nothing" else objection,
                answer=counted.answer,
                ratified=None if is_motion else decision_told(tx, decision, person),
            )


def _has_voted_by_proxy(facts: DecisionFacts, person: str) -> bool:
    if facts.room is None or person in facts.room.there.values():
        return False
    return any(proxy.is_binding and proxy.lodged_by == person for proxy in facts.proxies_in_force)


def _list_deputy_ratification(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    vote = facts.ratification.vote if facts.ratification else None
    if vote is None or not vote.acting:
        return
    for deputy in list_ratifying_deputies(tx, facts, meeting, person):
        yield OwnEntry(
            decision=facts.decision.id,
            by=deputy.by,
            how="deputy",
            choice=str(deputy.choice),
            deputy=deputy.person,
            answer="" if vote.is_counted else deputy.answer,
            ratified=decision_told(tx, facts.decision, person),
        )


def _list_deputy_votes(tx: Transaction, facts: DecisionFacts, person: str) -> Iterator[OwnEntry]:
    decision = facts.decision
    recorders = {vote.ballot: vote.recorded_by for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands}
    for ballot in facts.ballots:
        if ballot.id in recorders and find_member_covered(tx, decision, ballot) == person:
            by, choice = recorders[ballot.id], ballot.choice.value
            yield OwnEntry(decision=decision.id, by=by, how="deputy", choice=choice, deputy=ballot.cast_by)


def _list_votes(tx: Transaction, facts: DecisionFacts, person: str) -> Iterator[OwnEntry]:
    decision, choices = facts.decision.id, facts.live_votes
    is_corrected = facts.decision.is_corrected
    for vote in sorted(tx.recorded_votes(decision), key=lambda vote: (vote.proxy is not None, vote.seat)):
        if (
            vote.by_show_of_hands
            and vote.can_be_disputed_by(person)
            and (vote.ballot in choices or (vote.disowned and not is_corrected))
        ):
            ending = "overruled" if vote.overruled_by else "withdrawn"
            said = {denial.kind for denial in tx.denials(decision) if denial.person == person} if vote.disowned else ()
            standing = "absent" if "absent" in said else "vote"
            yield OwnEntry(
                decision=decision,
                by=vote.recorded_by,
                how="voted",
                choice=choices[vote.ballot].value if vote.ballot in choices else "",
                for_seat="" if facts.holders.get(vote.seat) == person else vote.seat,
                objection="" if vote.objected_at is None else standing if vote.disowned else ending,
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredWordsQuery:
    act: Act
    message: OutboxMessage


@dataclass(frozen=True, slots=True, kw_only=True)
class CurrentData:
    """A message's data as its recipient may read it now, and as anyone may. They differ only if it is confidential."""

    data: Data
    public: Data


def has_stored_words(message: OutboxMessage) -> bool:
    """Return whether a message is rendered from its own data, and that quotes business which can be confidential."""
    return not message.decision and (message.kind in _READERS or "item_title" in message.data)


def read_current_data(tx: Transaction, query: StoredWordsQuery) -> CurrentData:
    message = query.message
    read = _READERS.get(message.kind, _read_cover)
    data, public = read(tx, message, query.act.person), read(tx, message, "")
    flag = {"confidential": True} if data != public else {}
    return CurrentData(data={**data, **flag}, public={**public, **flag})


def _get_text(data: Data, name: str) -> str:
    return str(data.get(name) or "")


def _find_subject(tx: Transaction, entry_id: str) -> Occasion | None:
    """Return the vote or agenda item that an interest is in."""
    entry = find_entry(tx, entry_id)
    if entry is None:
        return None
    return tx.item(entry.item) if isinstance(entry, ItemConflict) else tx.decision(entry.decision)


def _read_interest(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subject = message.data, _find_subject(tx, _get_text(message.data, "conflict"))
    if subject is None:
        return data
    current = {**data, "title": show_occasion(tx, subject, person).title}
    current["confidential"] = subject.confidential is not None
    if isinstance(items := data.get("items"), list):
        current["items"] = [_read_listed_item(tx, item, person) for item in items]
    return current if can_read(tx, subject, person) else {**current, "nature": "", "reason": ""}


def _read_listed_item(tx: Transaction, listed: Data, person: str) -> Data:
    item = _find_subject(tx, _get_text(listed, "conflict"))
    return listed if item is None else {**listed, "title": show_occasion(tx, item, person).title}


def _read_abstention(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subject = _read_interest(tx, message, person), _find_subject(tx, _get_text(message.data, "conflict"))
    return {**data, "title": f"{data['title']} ({subject.ref})"} if isinstance(subject, Decision) else data


def _read_question(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    question = tx.get(MatterQuestion, _get_text(message.data, "question"))
    current = describe_question(tx, question, person) if question else {}
    if question is None or not current:
        return message.data
    data = {**message.data, **{name: current[name] for name in ("earlier", "later", "items", "text")}}
    if (later := find_occasion(tx, question.later)) is not None:
        return data if can_read(tx, later, person) else {**data, "text": ""}
    if (question.form or {}).get("confidential") and not can_read_form(tx, question.body, question.form, person):
        return {**data, "later": {"title": WITHHELD}, "text": ""}
    return data


def _read_proposal(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    proposal, body = tx.get(Proposal, _get_text(message.data, "proposal")), tx.body(message.body)
    if proposal is None or body is None:
        return message.data
    vote = tx.decision(proposal.decision) if proposal.decision else None
    if vote is not None and vote.confidential is not None:
        is_readable = can_read_decision(tx, vote, person)
    elif proposal.get_answer("confidential"):
        is_proposer = person == proposal.proposed_by and not is_form_kept_from(tx, body.id, proposal.form, person)
        is_party = is_proposer or person in openers(tx, body, proposal.form)
        is_readable = is_party or can_read_form(tx, body.id, proposal.form, person)
    else:
        return message.data
    public = {name: value for name, value in message.data.items() if name in _PUBLIC_IN_PROPOSAL}
    return message.data if is_readable else {**public, "title": WITHHELD, "confidential": True}


def _read_petition(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    petition = tx.get(Petition, _get_text(message.data, "petition"))
    if petition is None:
        return _read_meeting_draft(tx, message, person)
    form = petition.form or {}
    vote = tx.decision(petition.decision or _get_text(form, "after"))
    is_readable = vote is None or can_read_decision(tx, vote, person)
    if form.get("confidential"):
        is_readable = is_readable and can_read_form(tx, petition.body, form, person)
    elif not petition.decision:
        return message.data
    return message.data if is_readable else {**message.data, "title": WITHHELD, "text": "", "confidential": True}


def _read_meeting_draft(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """A message stays in Slack, so it has no confidential line. A draft from before 0.9.0 shows no line."""
    draft = tx.get(Proposal, _get_text(message.data, "request"))
    if draft is None or not draft.has_confidential_lines:
        return message.data
    return {**message.data, "matters": draft.get_answer(PUBLIC_LINES), "has_part_two": True}


def _read_mark(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    mark = tx.get(Marked, get_subject(message.key))
    return message.data if mark is None else {**message.data, "title": marks_told(tx, [mark], person)[0].title}


def _read_report(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    """The parent's officers can still read a report that has become confidential, unless its item is kept from them."""
    sent = tx.get(SentUp, get_subject(message.key))
    if sent is None:
        return message.data
    is_shut_out = not (person and privy(tx, sent.parent, person)) and find_report_confidentiality(tx, sent) is not None
    is_hidden = is_shut_out or is_item_hidden(tx, sent.item, person)
    return {**message.data, "title": WITHHELD, "text": ""} if is_hidden else message.data


def _read_report_answer(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """No sub-committee is told what its parent said in confidence."""
    data, sent = message.data, tx.get(SentUp, get_subject(message.key))
    if sent is not None and find_report_confidentiality(tx, sent) is not None:
        data = {**data, "title": WITHHELD}
    return {**data, "note": "", "decided": ""} if sent is not None and is_item_hidden(tx, sent.item, "") else data


def _read_task(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """No one's task has a confidential title. Its key has the ID of what it is about."""
    is_confidential = any(_is_confidential(tx, ident) for ident in _get_text(message.data, "task").split(":")[2:])
    return {**message.data, "title": WITHHELD} if is_confidential else message.data


def _is_confidential(tx: Transaction, ident: str) -> bool:
    if (action := tx.get(ActionPoint, ident)) is not None:
        return is_item_hidden(tx, action.item, "")
    question = tx.get(MatterQuestion, ident)
    subject = find_occasion(tx, question.later if question else ident) or _find_subject(tx, ident)
    return subject is not None and subject.confidential is not None


def _read_cover(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """No message about cover for one item names that item if it is confidential."""
    is_confidential = is_item_hidden(tx, _get_text(message.data, "item"), "")
    return {**message.data, "item_title": ""} if is_confidential else message.data


def _read_returned(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subjects = message.data, message.data.get("subjects")
    if not isinstance(subjects, list) or (person and data.get("is_typed")):
        return data
    is_hidden = data.get("is_marked") or is_any_hidden(tx, subjects, person)
    return {**data, "text": data["lead"], "blocks": []} if is_hidden else data


_READERS: Mapping[str, _Reader] = {
    "item-ruled": _read_interest,
    "earlier-ruling": _read_interest,
    "abstention-asked": _read_abstention,
    "matter-question": _read_question,
    **dict.fromkeys(("proposal-made", "proposal-sent", "proposal-answered"), _read_proposal),
    **dict.fromkeys(("petition", "petition-due"), _read_petition),
    "meeting-draft-sent": _read_meeting_draft,
    "matter-marked": _read_mark,
    "report-came": _read_report,
    "report-answered": _read_report_answer,
    **dict.fromkeys(("task-reminder", "task-waits"), _read_task),
    RETURNED: _read_returned,
}
