"""Lodge a member's proxy votes on a meeting's items, and let them dispute any that an officer lodged for them."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import may_be_free
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.services.agenda.order import is_listed
from bot.services.alternates.applied_mandates import renew_proxy
from bot.services.alternates.cover import settle_cover
from bot.services.alternates.lodged_votes import build_instruction, can_instruct, has_begun, store_instruction
from bot.services.alternates.mandate_answers import presume_accepted
from bot.services.alternates.mandate_periods import Span
from bot.services.alternates.mandates import cannot_carry, end, offer_mandate, record_choice
from bot.services.alternates.messages import update_own_message
from bot.services.checks.fields import FieldErrors, entry_error, read_day
from bot.services.checks.permissions import not_met
from bot.services.decisions.objections import Deny, deny
from bot.services.decisions.recorded_attendance import list_business_ids, list_counted_at
from bot.services.matters.headings import Scope, find_motion_scope, find_scope
from bot.services.matters.interests import list_ruled_out
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import has_attended, note, noted
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.cover import ENDED_ON_REQUEST
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, open_at, unfit_at
from bot.services.participants.proxy_instructions import (
    REST,
    Instructions,
    find_instructions,
    is_votable,
    list_set_aside,
    list_with_headings,
    load_instructions,
    map_titles,
)
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.proxy_messages import mark_disowned, send_receipt
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import (
    Act,
    AgendaItem,
    DecisionState,
    ItemKind,
    ItemState,
    Mandate,
    MandateKind,
    OfferState,
    PresenceState,
    ReceivedBy,
    SittingState,
)
from storage.facts.absences import CoverAnswer
from storage.facts.acting import FREE, NO_VOTE, ProxyInstruction
from storage.facts.around_meetings import Denies
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ITEM_FIELD = "item."
"""Followed by an item's ID, this names the field for the vote on it."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesLodged:
    """`count` is how many items now have a vote."""

    count: int
    is_removed: bool = False
    """An officer took back all that they had lodged, so the proxy has ended."""
    mandate: str = ""
    is_recounted: bool = False
    """Something had been decided without these votes."""
    is_waiting: bool = False
    """They would change its result, so the new count waits to be confirmed."""


def list_open_items(tx: Transaction, meeting: MeetingFacts, member: str) -> list[AgendaItem]:
    """Return the items on which the actor can lodge the member's vote. An officer can, even once it is decided."""
    is_own = member == tx.act.person
    if is_own and not can_instruct(tx, meeting):
        return []
    decided = set() if is_own else list_decided_items(tx, meeting)
    taken = list_scopes_put(tx, meeting, DecisionState.OPEN, DecisionState.CLOSED) if is_own else []
    closed = {item.id for scope in taken for item in (scope.item, *scope.headings)}
    return [
        item
        for item in tx.items(meeting.meeting.id)
        if is_votable(item) and item.id not in closed
        if item.state in (ItemState.PROPOSED, ItemState.ACCEPTED) or item.id in decided
        if not is_item_hidden(tx, item.id, tx.act.person) and member not in list_ruled_out(tx, item.matter)
    ]


def list_scopes_put(tx: Transaction, meeting: MeetingFacts, *states: DecisionState) -> list[Scope]:
    """Return the scope of each ratification that was answered, and of each motion in one of these states."""
    ratifications = (item for item in tx.items(meeting.meeting.id) if item.kind is ItemKind.RATIFICATION)
    scopes = [find_scope(tx, item) for item in ratifications if item.state is ItemState.DONE]
    for tabled in tx.tabled_at(meeting.meeting.id):
        motion = tx.decision(tabled.decision)
        if motion is not None and motion.state in states:
            scopes.append(find_motion_scope(tx, tabled))
    return scopes


def list_decided_items(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the items whose proxy votes apply to something that has been decided."""
    scopes = list_scopes_put(tx, meeting, DecisionState.CLOSED)
    return {item.id for scope in scopes for item in (scope.item, *scope.headings, *scope.parts)}


def check_items(
    tx: Transaction, meeting: MeetingFacts, member: str, answers: Mapping[str, str], current: Mapping[str, str]
) -> FieldErrors | None:
    """Return an error for each answer that would change a vote on an item that is no longer open to it."""
    allowed = {item.id for item in list_open_items(tx, meeting, member)}
    valid = {"", *Choice, NO_VOTE}
    changed = (item for item, answer in answers.items() if answer != current.get(item, ""))
    closed = (item for item in changed if item not in allowed or answers[item] not in valid)
    errors = {f"{ITEM_FIELD}{item}": Finding(code="proxy-item-taken", met=False, reading="entry") for item in closed}
    return FieldErrors(errors=errors) if errors else None


def lodge_own_votes(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, answers: Mapping[str, str]
) -> ProxyVotesLodged:
    """Store a member's checked answers."""
    current = load_instructions(tx, mandate, meeting.meeting.id)
    if mandate.recorded_by and may_be_free(meeting.terms, by=mandate.seat).met:
        answers = {**answers, REST: FREE}
    # Giving the same vote again confirms it for an item that has changed.
    outdated = {item for item, row in current.current.items() if row.titles != map_titles(current.agenda, item)}
    if outdated:
        outdated &= {item.id for item in list_open_items(tx, meeting, mandate.given_by)}
    for item, answer in answers.items():
        if answer != current.own.get(item, "") or item in current.recorded or item in outdated:
            store_instruction(tx, meeting, build_instruction(tx, meeting, mandate, item, answer))
    stored = load_instructions(tx, mandate, meeting.meeting.id)
    is_instructed = bool(stored.answers) or (stored.has_votes and can_instruct(tx, meeting))
    if is_instructed and mandate.state is OfferState.OFFERED:
        stored = replace(stored, mandate=presume_accepted(tx, meeting.body, mandate))
    elif stored.has_votes != current.has_votes:
        update_own_message(tx, meeting.body, mandate)
    if stored.rows or is_instructed:
        send_receipt(tx, meeting, stored)
    return ProxyVotesLodged(count=len(stored.answers.keys() - {REST}))


def update_open_motions(tx: Transaction, meeting: MeetingFacts, before: Instructions, after: Instructions) -> None:
    """Apply a member's proxy again to each open motion on which its vote has changed, unless it was set aside there."""
    for listed in open_at(tx, meeting.meeting.id):
        motion, tabled = tx.lock_decision(listed.id, exclusive=True), tx.tabled(listed.id)
        proxies = tx.proxies(listed.id)
        if motion is None or tabled is None or after.mandate.seat in list_set_aside(proxies):
            continue
        is_applied, scope = any(proxy.mandate == after.mandate.id for proxy in proxies), find_motion_scope(tx, tabled)
        if not is_applied or before.find_vote(scope).answer != after.find_vote(scope).answer:
            renew_proxy(tx, motion, after.mandate)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordProxyVotes:
    """Proxy votes that `member` sent to an officer.

    `answers` has a `Choice` by item, `NO_VOTE` if the member withdrew their own, or "" to take an entry back.
    `holder` is ignored if the member has chosen their own, and can be empty if they already have lodged votes. With
    `is_rest_free`, the holder decides on other business.
    """

    act: Act
    meeting: str
    member: str
    received: ReceivedBy
    received_on: str
    holder: str = ""
    answers: Mapping[str, str] = field(default_factory=dict)
    is_rest_free: bool = False
    shown: str | None = None
    """The ID of the proxy whose votes the form showed, or "" for none. It must still be the member's."""
    reason: str = ""
    """The reason for the correction, if an item is already decided."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DisownProxyVotes:
    act: Act
    meeting: str


def record_proxy_votes(tx: Transaction, command: RecordProxyVotes) -> ProxyVotesLodged | Refusal | FieldErrors:
    """Lodge a member's proxy votes for them, send their apologies, and give them a receipt that they can dispute."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := check_may_record(tx, meeting, command.act.person)) is not None:
        return refuse_at(tx, "proxy-recording", finding, meeting)
    tx.lock_mandates(meeting.body.id)
    seat = _find_absent_seat(meeting, command)
    if isinstance(seat, Finding):
        return FieldErrors(errors={"member": seat})
    day = _read_day_received(tx, meeting, command.received_on)
    if isinstance(day, Finding):
        return FieldErrors(errors={"received_on": day})
    earlier = find_instructions(tx, meeting.meeting, command.member)
    existing = earlier.mandate if earlier else None
    if command.shown not in (None, existing.id if existing else ""):
        return refuse_unknown("step-changed")
    errors = _check_answers(tx, meeting, command, earlier)
    mandate = errors or _choose_mandate(tx, meeting, command, seat, existing)
    if isinstance(mandate, FieldErrors):
        return mandate
    return _lodge(tx, meeting, mandate, earlier, command, day)


def _lodge(  # noqa: PLR0917 - the parts of one checked form
    tx: Transaction,
    meeting: MeetingFacts,
    mandate: Mandate,
    earlier: Instructions | None,
    command: RecordProxyVotes,
    day: date,
) -> ProxyVotesLodged:
    answers = {**command.answers, REST: FREE if command.is_rest_free else ""}
    if earlier is None or earlier.mandate.id != mandate.id:
        offer_mandate(tx, meeting.body, mandate, "slack:proxy:given")
    if mandate.state is OfferState.OFFERED:
        mandate = presume_accepted(tx, meeting.body, mandate)
    template = replace(
        build_instruction(tx, meeting, mandate, REST, ""), received=command.received.value, received_on=day
    )
    stored = _store_recorded(tx, meeting, mandate, answers, template)
    if stored.is_removed:
        _remove_proxy(tx, meeting, mandate)
        return ProxyVotesLodged(count=0, is_removed=True, mandate=mandate.id)
    is_listed_already = sent_apologies(tx, meeting, command.member) or has_attended(tx, meeting, command.member)
    if not is_listed_already and mandate.seat not in meeting.there:
        meeting = meeting if meeting.stored else change(tx, meeting, called_at=tx.now())
        note(tx, meeting, mandate.seat, command.member, PresenceState.APOLOGIES, _date_reply(tx, meeting))
    if not has_begun(tx, meeting):
        record_choice(tx, meeting.body.id, command.member, meeting.meeting.id, CoverAnswer.AWAY)
        settle_cover(tx, meeting.body.id)  # Attendance is reviewed next, and depends on the cover.
    noted(tx, meeting)
    send_receipt(tx, meeting, stored)
    return ProxyVotesLodged(count=len(stored.answers.keys() - {REST}), mandate=mandate.id)


def _date_reply(tx: Transaction, meeting: MeetingFacts) -> datetime:
    """A closed meeting's attendance is as it stood at the close."""
    return meeting.sitting.closed_at or tx.now()


def _remove_proxy(tx: Transaction, meeting: MeetingFacts, mandate: Mandate) -> None:
    """End a proxy that an officer lodged and that has no vote left, with any apologies that came with it."""
    end(tx, meeting.body, mandate, ENDED_ON_REQUEST)
    last = load_attendance_list(tx, meeting.meeting.id).get_entry(mandate.seat)
    is_with_proxy = last is not None and last.recorded_by == mandate.recorded_by
    is_with_proxy = is_with_proxy and last is not None and last.at >= min(mandate.given_at, _date_reply(tx, meeting))
    if is_with_proxy and sent_apologies(tx, meeting, mandate.given_by):
        note(tx, meeting, mandate.seat, mandate.given_by, PresenceState.EXPECTED, _date_reply(tx, meeting))
        noted(tx, meeting)


def check_may_record(tx: Transaction, meeting: MeetingFacts, person: str) -> Finding | None:
    """Return why a person can't lodge proxy votes for others at this meeting, or None if they can."""
    if meeting.terms.proxies is None:
        return not_met(meeting.terms, "no-proxies", "membership")
    finding = unfit_at(tx, "proxy-recording", meeting, person)
    if finding is None and meeting.sitting.has_approved_minutes:
        return entry_error("proxy-in-minutes")
    return finding


def _find_absent_seat(meeting: MeetingFacts, command: RecordProxyVotes) -> str | Finding:
    seat = _find_voting_seat(meeting, command.member)
    if seat is None or command.member == command.act.person:
        return entry_error("absent-not-a-member")
    return entry_error("proxy-member-present") if command.member in meeting.there.values() else seat


def _find_voting_seat(meeting: MeetingFacts, person: str) -> str | None:
    return next((seat for seat in meeting.seats_of(person) if seat in meeting.terms.voters), None)


def _read_day_received(tx: Transaction, meeting: MeetingFacts, typed: str) -> date | Finding:
    day, last = read_day(typed), find_last_day(tx, meeting)
    return entry_error("proxy-received-late") if not isinstance(day, Finding) and day > last else day


def find_last_day(tx: Transaction, meeting: MeetingFacts) -> date:
    """Return the last day on which a proxy vote for this meeting can have arrived."""
    return min(tx.now(), meeting.meeting.held_at).astimezone(ZoneInfo(meeting.terms.time_zone)).date()


def _check_answers(
    tx: Transaction, meeting: MeetingFacts, command: RecordProxyVotes, earlier: Instructions | None
) -> FieldErrors | None:
    recorded = {item: row.answer for item, row in earlier.recorded.items()} if earlier else {}
    if command.is_rest_free and not (free := may_be_free(meeting.terms, by="")).met:
        return FieldErrors(errors={"rest": free})
    if not (recorded or command.is_rest_free or any(command.answers.values())):
        field = next((f"{ITEM_FIELD}{item}" for item in command.answers), "member")
        return FieldErrors(errors={field: entry_error("proxy-no-votes")})
    standing = earlier.confirmed.recorded if earlier and not _can_remove(tx, meeting, command.member) else {}
    if removed := [item for item, answer in command.answers.items() if not answer and item in standing]:
        return FieldErrors(errors={f"{ITEM_FIELD}{item}": entry_error("proxy-vote-stays") for item in removed})
    return check_items(tx, meeting, command.member, command.answers, recorded)


def _can_remove(tx: Transaction, meeting: MeetingFacts, member: str) -> bool:
    """While a meeting is open, removing a vote that its member stands by would get round setting it aside."""
    if not has_begun(tx, meeting) or meeting.sitting.state is SittingState.CLOSED:
        return True
    answers = {row.decision: row for row in tx.denials_at(meeting.meeting.id) if row.of_proxy and row.person == member}
    return any(answer.said is not Denies.NOTHING for answer in answers.values())


def _choose_mandate(
    tx: Transaction, meeting: MeetingFacts, command: RecordProxyVotes, seat: str, existing: Mandate | None
) -> Mandate | FieldErrors:
    """Return the proxy that takes the votes: the member's own if they gave one, or else one that is not yet stored."""
    if existing is not None and existing.holder is None:
        if not command.holder:
            return existing
        existing = None
    is_kept = existing is not None and (existing.recorded_by is None or command.holder in ("", existing.person))
    person = existing.person if existing and is_kept else command.holder
    if (holder := _find_voting_seat(meeting, person)) is None:
        return FieldErrors(errors={"holder": not_met(meeting.terms, "holder-has-no-seat", "proxies", person=person)})
    if existing is not None and is_kept and existing.state is OfferState.ACCEPTED:
        return existing
    span = Span(meeting=meeting.meeting.id)
    if (finding := cannot_carry(tx, meeting.body, seat, holder, span, but=existing.id if existing else "")) is not None:
        return FieldErrors(errors={"holder": finding})
    if existing is not None and is_kept:
        return existing
    return Mandate(
        team=tx.team,
        id=tx.new_id(),
        body=meeting.body.id,
        kind=MandateKind.PROXY,
        seat=seat,
        person=person,
        given_by=command.member,
        given_at=tx.now(),
        holder=holder,
        meeting=meeting.meeting.id,
        recorded_by=tx.act.person,
    )


def _store_recorded(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, answers: Mapping[str, str], template: ProxyInstruction
) -> Instructions:
    """Store an officer's changes, and apply them to the open motion if it is under one of those items.

    A result can rest on the officer's word only if they entered it before the meeting, don't hold the proxy themselves,
    and aren't replacing the member's own answer.
    """
    before = load_instructions(tx, mandate, meeting.meeting.id)
    is_doubtful = has_begun(tx, meeting) or mandate.person == tx.act.person
    recorded = {item: row.answer for item, row in before.recorded.items()}
    for item, answer in answers.items():
        if answer != recorded.get(item, ""):
            row = replace(template, id=tx.new_id(), item=item, answer=answer, recorded_by=tx.act.person)
            has_own = any(ident in before.own for ident in list_with_headings(before.agenda, item))
            has_own = has_own or before.mandate.instruction is not None
            store_instruction(tx, meeting, replace(row, needs_confirmation=bool(answer) and (is_doubtful or has_own)))
    after = load_instructions(tx, mandate, meeting.meeting.id)
    update_open_motions(tx, meeting, before, after)
    return after


def disown_proxy_votes(tx: Transaction, command: DisownProxyVotes) -> ProxyVotesLodged | Refusal:
    """Take back what an officer lodged for the actor, and object to each decision on which it was counted."""
    meeting, member = load_meeting(tx, command.meeting), command.act.person
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    tx.lock_mandates(meeting.body.id)
    before = find_instructions(tx, meeting.meeting, member)
    if before is None or not before.recorded:
        return refuse_at(tx, "objection", not_met(meeting.terms, "no-recorded-vote", "membership"), meeting)
    if meeting.sitting.has_approved_minutes:
        return refuse_at(tx, "objection", entry_error("proxy-in-minutes"), meeting)
    is_used = _object_where_counted(tx, meeting, before)
    _take_back(tx, meeting, before, list_decided_items(tx, meeting) if is_used else set())
    after = load_instructions(tx, before.mandate, command.meeting)
    update_open_motions(tx, meeting, before, after)
    for officer in sorted({row.recorded_by or "" for row in before.recorded.values()}):
        tell_at(tx, "proxy-votes-disowned", meeting, officer, tx.new_id(), member=member)
    if after.is_removed:
        _remove_proxy(tx, meeting, before.mandate)
    mark_disowned(tx, meeting, member)
    return ProxyVotesLodged(count=len(after.own.keys() - {REST}))


def _take_back(tx: Transaction, meeting: MeetingFacts, instructions: Instructions, decided: Collection[str]) -> None:
    """Restore the member's own answers. Those on `decided` items are part of the record, and are disputed instead."""
    own = instructions.keep(lambda row: row.recorded_by is None)

    def restore(item: str, row: ProxyInstruction | None, default: str) -> None:
        restored = build_instruction(tx, meeting, instructions.mandate, item, row.answer if row else default)
        store_instruction(tx, meeting, replace(restored, titles=row.titles if row else None))

    for item in instructions.recorded:
        if item not in decided:
            restore(item, own.current.get(item), "")
    # A disputed vote on a heading must not reach the parts that are still to be taken.
    left = load_instructions(tx, instructions.mandate, meeting.meeting.id)
    for part in filter(is_votable, left.agenda.values()):
        if part.id not in decided and (row := left.find_row(part.id)) is not None and row.recorded_by:
            restore(part.id, own.find_row(part.id), instructions.mandate.instruction or NO_VOTE)


def _object_where_counted(tx: Transaction, meeting: MeetingFacts, instructions: Instructions) -> bool:
    """Object to each closed decision that counted what an officer lodged. Return whether there are any."""
    ident, is_used = meeting.meeting.id, False
    scopes = {item.decision: find_scope(tx, item) for item in tx.items(ident) if item.decision and is_listed(item)}
    scopes |= {tabled.decision: find_motion_scope(tx, tabled) for tabled in tx.tabled_at(ident)}
    for decision in filter(None, map(tx.decision, list_business_ids(tx, ident))):
        counted = list_counted_at(tx, load_facts(tx, decision), ident, tx.act.person)
        is_lodged = any(row.recorded_by for row in instructions.find_vote(scopes.get(decision.id)).rows)
        if (REST in instructions.recorded or is_lodged) and any(row.how.is_of_proxy for row in counted):
            deny(tx, Deny(act=tx.act, decision=decision.id, said=Denies.AGREEING))
            is_used = True
    return is_used
