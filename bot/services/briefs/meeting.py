"""Build the read model of a meeting: notice, agenda, attendance, quorum, votes, minutes and actions."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cache, cached_property, partial

from bot.rules.calendar.notice import check_notice
from bot.rules.conduct.meetings import stands_down
from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.services.agenda.adding_items import agenda_waits_for
from bot.services.agenda.order import is_listed
from bot.services.briefs.interest_notes import InterestNote
from bot.services.briefs.items import ItemBrief, PutBrief, correct_items, items_of, list_applied
from bot.services.briefs.meeting_details import (
    Around,
    MeetingForecast,
    Minuted,
    add_readers_details,
    find_shortfall,
    forecast_meeting,
    load_details,
    minuted,
    record_attendance,
)
from bot.services.briefs.readers import MeetingReader, reader_of
from bot.services.briefs.redacted import Parts, actions_shown, as_seen, items_shown, redact_around
from bot.services.briefs.stored_minutes import (
    FileBrief,
    Reader,
    ReadersCopy,
    describe_file,
    find_last_stored,
    find_readers_copy,
)
from bot.services.checks.fields import with_own_currency
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Readers, Shown, can_see
from bot.services.corrections.screen import Correcting
from bot.services.ledger.budgets import BudgetBrief, budgets_of, offer_motion_budgets
from bot.services.ledger.stopped_spending import list_stopped_spending
from bot.services.matters.headings import Label, find_followed_heading, label_items
from bot.services.meetings.quorum import out_of_reach, quorum_at
from bot.services.meetings.rescheduling import agreed_to_stand_down
from bot.services.meetings.same_matter import list_replaceable
from bot.services.minutes.minutes import DraftToApprove
from bot.services.participants.attendance import Attendance, Business, build_attendance, load_attendance_list, not_sent
from bot.services.participants.batch_reads import read_meeting
from bot.services.participants.confidentiality import can_read_decision, decision_told
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import THERE
from bot.services.participants.meeting_facts import (
    EARLY,
    Elected,
    ItemQuery,
    MeetingFacts,
    MeetingQuery,
    dispersed,
    has_day_passed,
    is_agenda_past,
    map_officers,
    map_opening_officers,
    was_observed,
)
from bot.services.participants.meeting_roles import days_off, find_covered_officer, list_officers_cover, load_meeting
from bot.services.participants.presiding import seen_at
from bot.services.participants.proxy_instructions import list_live_instructions
from bot.services.participants.seats import find_left_out, find_minuted_members, judged_as_of, list_elected, terms_on
from bot.services.participants.short_notice import ShortNotice, read_short_notice
from bot.services.results.disputes import can_rescind
from bot.services.results.meeting_records import find_first_reopening, list_entries
from bot.services.results.roll import take_roll
from bot.services.shared_writes.confirmations import OwnProxy, WaitingEntry
from storage.facts import (
    ActionPoint,
    Body,
    Correction,
    Decision,
    ItemKind,
    ItemState,
    Mandate,
    Meeting,
    Presence,
    PresenceState,
    Sitting,
    SittingState,
)
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnEntry:
    """One fact that someone else, `by`, recorded about the reader on a motion, a ratification or earlier minutes."""

    decision: str
    by: str
    how: str
    """`voted`, `deputy` for their deputy's vote, `minutes` for an approval of minutes, or a value of `Counts`.

    It is `removed` if their proxy vote was on a motion that a correction has since removed.
    """
    choice: str = ""
    """Empty unless it is a vote that still counts."""
    for_seat: str = ""
    """The seat for which they voted as a deputy or proxy holder."""
    objection: str = ""
    """`vote` or `withdrawn` for a vote, and otherwise what they denied. Empty if they have not objected."""
    answer: str = ""
    """As in `Counted`."""
    deputy: str = ""
    is_disavowed: bool = False
    """It is a deputy's, and does not count because the member did not send them to vote."""
    ratified: Decision | None = None
    """The decision that the meeting was asked to ratify, as the reader may see it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnProxyVote:
    """The reader's proxy vote on one item. `answer` is a `Choice` or `NO_VOTE`."""

    entry: ItemBrief
    answer: str
    former_title: str = ""
    """The title on which it was given, if the item has been renamed since."""
    covers_parts: bool = False
    is_unused: bool = False

    @property
    def is_removed(self) -> bool:
        return self.entry.item.state is ItemState.NOT_TAKEN

    @property
    def is_changed(self) -> bool:
        return self.is_removed or bool(self.former_title)


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnProxyCover:
    """The reader's proxy for a meeting, which may have no holder, and its answer on business without a lodged vote."""

    mandate: Mandate
    rest: str
    has_votes: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OtherEntry:
    """A ratification, approval of minutes or appointment, with what its confirmer needs to know about it."""

    entry: MeetingEntry
    decision: Decision | None = None
    """The decision to ratify. It is redacted if it is confidential, because the request can be emailed."""
    minutes_of: Meeting | None = None
    own_proxy: OwnProxy | None = None
    present: tuple[str, ...] = ()
    """As in `WaitingEntry`."""
    draft: DraftToApprove | None = None
    is_being_corrected: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ContractorMatch:
    """An item whose spending may concern the reader, who votes in `seat`. `reason` is "entry", "role" or "member"."""

    item: str
    reason: str
    seat: str


@dataclass(frozen=True, kw_only=True)
class MeetingBrief:
    """Everything that a notice, a panel, an agenda or minutes show."""

    meeting: Meeting
    body: Body
    terms: Terms
    sitting: Sitting
    items: tuple[ItemBrief, ...]
    presences: tuple[Presence, ...]
    holders: Mapping[str, str | None]
    attendees: Mapping[str, str]
    quorum: Quorum
    notice: Finding | None
    """Whether the notice was long enough; None where it was never called."""
    agenda_waits: tuple[str, ...]
    """Seats whose agreement to the agenda is still needed."""
    stand_down_waits: tuple[str, ...]
    actions: tuple[ActionPoint, ...]
    corrections: tuple[Correction, ...]
    reader: MeetingReader | None
    now: datetime
    around: Around = field(default_factory=Around)
    stand_in: str = ""
    """The seat of the member who takes, or will take, the Chair's place."""
    shown: frozenset[Shown] = frozenset(Shown)
    """The parts of the meeting that the reader may see. The rest is left out."""
    budgets: tuple[BudgetBrief, ...] = ()
    """The budgets at the close, or now. They count nothing confidential, so are the same for every reader."""
    reader_budgets: tuple[BudgetBrief, ...] = ()
    """The same with the confidential spending that the reader may read, if there is any and the meeting is open."""
    officers_deputies: Mapping[str, str] = field(default_factory=dict)
    """Who can agree the agenda or a cancellation for an absent officer, by the officer's seat."""
    called_for: str = ""
    """The name of the absent officer whose deputy called the meeting."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of those in the seats, of those who came and of those on the agenda, by person."""
    minuted: Minuted = field(default_factory=Minuted)
    """The details that appear only in the minutes of a closed meeting."""
    named_until: datetime | None = None
    """The deadline for members to name a deputy, or None if the terms set none."""
    readers: Readers = Readers.MEMBERS
    """For anyone but members, `names` has only the names that they may know."""
    stored: ReadersCopy | None = None
    """The minutes as they were sent or approved, in the reader's edition. None if they are not stored."""
    has_outdated_draft: bool = False
    """The record has changed since the draft was stored, so the minutes are rendered afresh."""
    file: FileBrief | None = None
    """The secretary's own file, if that is the minutes. `stored` is then Quorate's note."""
    to_confirm: frozenset[str] = frozenset()
    """What `list_awaited` gave, for minutes that are to be edited. They can't be updated, so each result says so."""
    short_notice: ShortNotice | None = None
    """Who consents, if the meeting was called at short notice."""
    is_corrected: bool = False
    """A correction has changed its record."""
    correcting: Correcting | None = None
    """Loaded only for "Correct minutes" and its messages."""
    own_entries: tuple[OwnEntry, ...] = ()
    """How the reader was recorded by others. It is loaded only for their receipt."""
    apologies_seat: str = ""
    """The reader's seat, if the receipt for their proxy votes is also to confirm any apologies."""
    own_proxy: OwnProxyCover | None = None
    own_proxy_votes: tuple[OwnProxyVote, ...] = ()
    """Loaded only for the reader's receipts."""
    proxy_voted: frozenset[str] = frozenset()
    """The items that have a proxy vote. Empty for the channel, and once the meeting is closed."""
    appointments: tuple[MeetingEntry, ...] = ()
    """The members who were present under an appointment that was entered afterwards."""
    first_reopened_at: datetime | None = None
    entries_to_confirm: tuple[OtherEntry, ...] = ()
    interest_notes: Mapping[str, tuple[InterestNote, ...]] = field(default_factory=dict)
    """By the ID of each motion, and of each entry for a ratification, that the reader is asked to confirm."""
    motions_to_confirm: tuple[WaitingEntry, ...] = ()
    """These two are what the reader is asked to confirm. They are loaded only for that request."""
    elected: tuple[Elected, ...] = ()
    forecast: MeetingForecast | None = None
    """Only for those who may run the meeting, before it starts."""
    shortfall: Quorum | None = None
    """The forecast for a reader who has sent apologies, if the meeting will not be quorate."""
    contractor_matches: tuple[ContractorMatch, ...] = ()
    """Loaded only for the reminder before the meeting."""

    @property
    def officers(self) -> tuple[str, ...]:
        """The seats in which the presiding officers sit after any elections, starting with the Chair."""
        return tuple(map_officers(self.terms, self.holders, self.elected).values())

    @property
    def opening_officers(self) -> Mapping[str, str | None]:
        """The person who held each presiding office when the meeting opened, by the office's own seat."""
        return map_opening_officers(self.terms, self.holders, self.elected)

    @property
    def held(self) -> Mapping[str, str]:
        """The members' names, by seat."""
        return {seat: name for seat, person in self.holders.items() if person and (name := self.names.get(person))}

    @property
    def mine(self) -> frozenset[str]:
        """The seats in which the reader sits."""
        return frozenset(self.reader.seats if self.reader else ())

    @property
    def missed(self) -> bool:
        """Whether its day has passed without it being started in Quorate. It may still have been held."""
        is_unknown = self.sitting.state is SittingState.CALLED and self.sitting.outside_notice is None
        return has_day_passed(self.terms, self.meeting, self.now) and is_unknown

    @property
    def has_dispersed(self) -> bool:
        """Whether it must have ended, so that no one can join it or vote online."""
        return dispersed(self.terms, self.meeting, self.now) is not None

    @property
    def is_recorded_afterwards(self) -> bool:
        """Whether a meeting that has started is being recorded afterwards, rather than as it happens.

        This follows `PROMPT` and `LONGEST`, so it can be true while members can still vote. See `has_dispersed`.
        """
        return not was_observed(self.meeting, self.sitting, self.now)

    @property
    def is_agenda_past(self) -> bool:
        """Whether its agenda is being entered after the meeting."""
        return is_agenda_past(self.meeting, self.sitting, self.now)

    @property
    def was_reported(self) -> bool:
        """Whether it was not run in Quorate, but its attendance was recorded afterwards."""
        has_attendance = any(presence.state is PresenceState.PRESENT for presence in self.presences)
        return has_attendance and self.sitting.state is SittingState.CALLED

    @property
    def begins_at(self) -> datetime | None:
        """The earliest time at which it can be started. None once that time has come or it has started."""
        begins = self.meeting.held_at - EARLY
        return begins if self.sitting.state is SittingState.CALLED and self.now < begins else None

    @property
    def current(self) -> ItemBrief | None:
        """The item that is being taken."""
        return next((entry for entry in self.items if entry.item.id == self.sitting.item), None)

    @property
    def agenda(self) -> list[tuple[int, ItemBrief]]:
        """The items that are on the agenda, each with its position from 1. People are shown its `label` instead."""
        listed = (entry for entry in self.items if is_listed(entry.item))
        return list(enumerate(listed, 1))

    @cached_property
    def labels(self) -> Mapping[str, Label]:
        """The label of each item that is on the agenda, by ID."""
        return label_items(entry.item for entry in self.items)

    @property
    def has_typed_numbers(self) -> bool:
        return any(entry.item.label for _, entry in self.agenda)

    @property
    def menu_numbers(self) -> dict[str, str]:
        """What goes before each title in a menu, by ID. It is empty unless the agenda's numbers were typed."""
        return {item: label.alone for item, label in self.labels.items()} if self.has_typed_numbers else {}

    def follows_heading(self, entry: ItemBrief) -> bool:
        """Return whether an item is a part with no number and no outcome of its own."""
        if entry.put or not entry.item.heading:
            return False
        return find_followed_heading(entry.item, [other.item for other in self.items]) is not None

    def label(self, position: int) -> Label:
        """Return the label of the item that has this position in `agenda`."""
        return list(self.labels.values())[position - 1]

    @property
    def left_off(self) -> list[ItemBrief]:
        """The items that were removed after an agenda was sent with them in Part I. No other removed item is shown."""
        removed = (entry for entry in self.items if entry.item.state == "not-taken" and entry.item.left_off_by)
        return [entry for entry in removed if entry.item.notified_at is not None and entry.confidential is None]

    @property
    def part_one(self) -> list[tuple[int, ItemBrief]]:
        return [(number, entry) for number, entry in self.agenda if entry.confidential is None]

    @property
    def part_two(self) -> list[tuple[int, ItemBrief]]:
        """The confidential items, including any that are withheld from the reader."""
        return [(number, entry) for number, entry in self.agenda if entry.confidential is not None]

    @property
    def has_part_two(self) -> bool:
        """Whether the agenda has a confidential item that the reader may read."""
        return any(not entry.is_withheld for _, entry in self.part_two)

    @property
    def has_part_two_minutes(self) -> bool:
        """Whether the reader's minutes have a Part II, which confidential spending needs even without an item."""
        return self.has_part_two or any(entry.decision.confidential is not None for entry in self.minuted.stopped)

    @property
    def has_financial_log(self) -> bool:
        return _keeps_financial_log(self.terms, self.sitting, self.minuted.budget_count)

    @property
    def attendance(self) -> Attendance:
        """Who attended. If the full account was not loaded, it goes by the latest entry for each seat."""
        return self.minuted.attendance or build_attendance(self.presences, Business())

    @property
    def open_votes(self) -> tuple[PutBrief, ...]:
        return tuple(put for entry in self.items for put in entry.put if put.is_open)

    @property
    def money(self) -> tuple[PutBrief, ...]:
        """Decisions about money, for the financial log."""
        put_here = (put for entry in self.items for put in entry.put)
        return tuple(put for put in put_here if put.decision.names_spending)


def meeting_brief(tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    """Return a meeting as the reader may see it, or None if it doesn't exist or the user may not see it."""
    person = "" if query.owed else query.act.person
    facts = meeting_known_to(tx, query.meeting, person, query.channel)
    if facts is None:
        return None
    whole = told_to(tx, _whole(tx, facts, query.reader, with_hands=query.with_hands), person or query.reader or "")
    brief = _limit_to_roles(whole, person, seen_at(tx, facts, person, query.channel)) if person else whole
    return with_stored_minutes(tx, brief, person or query.reader or "")


def brief_of_house(tx: Transaction, house: MeetingFacts, reader: str, channel: str = "") -> MeetingBrief:
    """Build the brief of an already loaded meeting, as `reader` may see it from `channel`."""
    whole = told_to(tx, _whole(tx, house, reader), reader)
    return with_stored_minutes(tx, _limit_to_roles(whole, reader, seen_at(tx, house, reader, channel)), reader)


def unredacted_brief(tx: Transaction, house: MeetingFacts) -> MeetingBrief:
    """Return the meeting with all its confidential matters. Pass it through `told_to` before showing it."""
    return _whole(tx, house, None)


def with_stored_minutes(
    tx: Transaction, brief: MeetingBrief, person: str, readers: Readers = Readers.MEMBERS
) -> MeetingBrief:
    """Attach the fullest edition of the stored minutes that `person` may read."""
    if Shown.MINUTES not in brief.shown:
        return brief
    sees_interests = readers is Readers.MEMBERS and Shown.INTERESTS in brief.shown
    reader = Reader(person=person, readers=readers, sees_interests=sees_interests)
    stored = find_last_stored(tx, brief.sitting)
    copy = find_readers_copy(tx, brief.sitting, reader, stored) if stored else None
    is_outdated = stored is not None and copy is None
    return replace(brief, stored=copy, has_outdated_draft=is_outdated, file=describe_file(tx, stored, reader))


def told_to(tx: Transaction, brief: MeetingBrief, person: str) -> MeetingBrief:
    """Redact the confidential matters that `person` may not read. An empty `person` may read none of them."""
    is_partial = bool(person) and not brief.sitting.closed_at and any(budget.left_out for budget in brief.budgets)
    stopped = tuple(entry for entry in brief.minuted.stopped if can_read_decision(tx, entry.decision, person))
    return replace(
        brief if brief.stored is None and brief.file is None else with_stored_minutes(tx, brief, person),
        minuted=replace(brief.minuted, earlier=actions_shown(tx, brief.minuted.earlier, person), stopped=stopped),
        around=redact_around(tx, brief.around, person),
        reader_budgets=budgets_of(tx, brief.body, reader=person) if is_partial else (),
        **items_shown(tx, brief.items, brief.sitting, brief.actions, person),
    )


def _limit_to_roles(brief: MeetingBrief, person: str, roles: frozenset[Role]) -> MeetingBrief:
    parts = Parts(items=brief.items, sitting=brief.sitting, presences=brief.presences, around=brief.around)
    return replace(brief, **as_seen(parts, person, frozenset(part for part in Shown if can_see(part, roles))))


def _whole(tx: Transaction, house: MeetingFacts, reader: str | None, *, with_hands: bool = True) -> MeetingBrief:
    """Add what depends on the reader to what every reader's brief starts from."""
    read_meeting(tx, house.meeting.id)
    common = tx.derive_once(_get_loader(has_reader=reader is not None, with_hands=with_hands), house.meeting.id, house)
    details = add_readers_details(tx, house, common.around, reader)
    rights = reader_of(tx, house, reader, common.agenda_waits, agreed_to_stand_down(tx, house)) if reader else None
    return replace(
        common,
        reader=rights,
        around=details,
        forecast=forecast_meeting(tx, house, common.items) if rights and rights.may_run else None,
        shortfall=find_shortfall(tx, house, details.absent, reader),
        names={**common.names, **_map_names(tx, (mark.person for mark in details.marks if mark.person))},
    )


@cache
def _get_loader(*, has_reader: bool, with_hands: bool) -> Callable[[Transaction, MeetingFacts], MeetingBrief]:
    """Return the same function each time, because `derive_once` remembers its answers by function."""
    return partial(_load_common, has_reader=has_reader, with_hands=with_hands)


def _map_names(tx: Transaction, people: Iterable[str]) -> dict[str, str]:
    return {ident: profile.name for ident, profile in tx.people(people).items()}


def _load_common(tx: Transaction, house: MeetingFacts, *, has_reader: bool, with_hands: bool) -> MeetingBrief:
    """Load the meeting with nothing redacted and no reader, so that several readers can share it."""
    waits = () if house.sitting.state is SittingState.CLOSED else agenda_waits_for(tx, house)
    agreed, then = agreed_to_stand_down(tx, house), as_held(tx, house)
    details = load_details(tx, house, then)
    applied = list_applied(tx, house.sitting)
    presences, items = presences_held(tx, house), correct_items(items_of(tx, then, with_hands=with_hands), applied)
    actions = tuple(action for action in tx.actions(house.body.id) if action.meeting == house.meeting.id)
    corrections, account = tx.corrections(house.meeting.id), _load_minuted(tx, then, has_reader=has_reader)
    named = {*named_there(then, presences, items, details), *named_after(corrections, (*actions, *account.earlier))}
    short_notice = read_short_notice(tx, then)
    named |= {*account.people, *_list_named_in_items(items), *(short_notice.consenting if short_notice else ())}
    budgets, closed_at = _load_budgets(tx, house, has_reader=has_reader), house.sitting.closed_at
    covered = () if closed_at else list_officers_cover(tx, house.body.id, house.terms)
    deputies = {seat: cover.person for seat, cover in covered}
    named |= set(deputies.values())
    return MeetingBrief(
        meeting=house.meeting,
        body=house.body,
        terms=with_own_currency(tx, house.body.id, then.terms),
        sitting=house.sitting,
        items=items,
        presences=presences,
        holders=then.holders,
        attendees=tx.attendees(house.body.id),
        quorum=quorum_at(then.terms, then, record=take_roll(tx, then).to_record()),
        notice=_check_meeting_notice(then),
        agenda_waits=waits,
        stand_down_waits=tuple(seat for seat in stands_down(house.terms) if seat not in agreed),
        actions=actions,
        corrections=corrections,
        is_corrected=any(not correction.is_slip for correction in applied),
        reader=None,
        now=tx.now(),
        around=details,
        stand_in=then.stand_in,
        elected=then.elected,
        budgets=budgets,
        names=_map_names(tx, named),
        officers_deputies=deputies,
        called_for=_name_covered_officer(tx, house),
        minuted=account,
        named_until=house.named_until,
        short_notice=short_notice,
        proxy_voted=frozenset(_list_proxy_voted(tx, house) if has_reader else ()),
        first_reopened_at=find_first_reopening(tx, house.sitting),
        appointments=tuple(entry for entry in list_entries(tx, house.meeting) if entry.kind is EntryKind.APPOINTMENT),
    )


def _list_proxy_voted(tx: Transaction, meeting: MeetingFacts) -> Iterator[str]:
    if meeting.terms.proxies is None or meeting.sitting.state is SittingState.CLOSED:
        return
    for instructions in list_live_instructions(tx, meeting.meeting):
        yield from filter(instructions.has_vote_on, instructions.agenda)


def _load_minuted(tx: Transaction, meeting: MeetingFacts, *, has_reader: bool) -> Minuted:
    """The channel's panel is rendered again after each vote, and does not need the account of attendance."""
    if meeting.sitting.state is SittingState.SITTING and has_reader:
        return _add_financial_log(tx, meeting, record_attendance(tx, meeting))
    return _add_financial_log(tx, meeting, minuted(tx, meeting)) if meeting.sitting.closed_at else Minuted()


def _add_financial_log(tx: Transaction, meeting: MeetingFacts, details: Minuted) -> Minuted:
    until = meeting.sitting.closed_at or tx.now()
    count = sum(entry.adds_to is None and entry.entered_at <= until for entry in tx.budgets(meeting.body.id))
    has_log = _keeps_financial_log(meeting.terms, meeting.sitting, count)
    return replace(details, budget_count=count, stopped=list_stopped_spending(tx, meeting.meeting) if has_log else ())


def _keeps_financial_log(terms: Terms, sitting: Sitting, budget_count: int) -> bool:
    """Without a budget, a log would only repeat the items, so there is none unless the terms ask for it."""
    return bool(terms.meetings.closing.financial_log or budget_count or sitting.financial_log)


def _name_covered_officer(tx: Transaction, meeting: MeetingFacts) -> str:
    caller = meeting.sitting.called_by
    if not caller or caller in meeting.holders.values():
        return ""
    officer = find_covered_officer(tx, meeting.body.id, meeting.terms, caller, meeting.sitting.called_at)
    return user.name if officer and (user := tx.person(officer)) else ""


def _list_named_in_items(items: Iterable[ItemBrief]) -> Iterator[str]:
    for item in items:
        for entry in item.interests:
            yield from filter(None, (entry.declared_by, entry.ruled_by, entry.raised_by))
        for put in item.put:
            yield from (*filter(None, put.supported_by), *put.proxies.values())
        if item.about is not None:
            yield item.about.opened_by


def _load_budgets(tx: Transaction, facts: MeetingFacts, *, has_reader: bool) -> tuple[BudgetBrief, ...]:
    """Return the balances that go with a confirmed log. The channel's panel renders too often to load them."""
    sitting = facts.sitting
    logged = facts.terms.meetings.closing.financial_log and sitting.state in (SittingState.SITTING, SittingState.CLOSED)
    if not logged or (not has_reader and sitting.state is SittingState.SITTING):
        return ()
    return budgets_of(tx, facts.body, sitting.closed_at)


def _check_meeting_notice(facts: MeetingFacts) -> Finding | None:
    sitting = facts.sitting
    if not (facts.stored and sitting.called_by):
        return None
    off = days_off(facts.terms, sitting.called_at)
    kind, held = facts.meeting.kind, facts.meeting.held_at
    return check_notice(facts.terms, kind=kind, given=sitting.called_at, held=held, holidays=off)


def meeting_of_item(tx: Transaction, query: ItemQuery) -> tuple[MeetingBrief, ItemBrief] | None:
    """Return the briefs of an agenda item's meeting and of the item, or None if the user may not see them."""
    item = tx.item(query.about)
    facts = meeting_known_to(tx, item.meeting, query.act.person) if item else None
    if facts is None:
        return None
    brief = brief_of_house(tx, facts, query.act.person)
    entry = next((entry for entry in brief.items if entry.item.id == query.about), None)
    if entry is None:
        return None
    held = facts.sitting.state is SittingState.SITTING and entry.item.kind is ItemKind.MATTER
    return brief, add_motion_facts(tx, facts, entry, query.act.person) if held else entry


def add_motion_facts(tx: Transaction, meeting: MeetingFacts, entry: ItemBrief, reader: str) -> ItemBrief:
    """Add what is needed to put a motion under an item."""
    replaceable = list_replaceable(tx, entry.item)
    budgets, preset = offer_motion_budgets(tx, meeting.body, meeting.meeting, replaceable)
    return replace(
        entry,
        out_of_reach=out_of_reach(tx, meeting, entry.item),
        instructed=take_roll(tx, meeting, entry.item).instructed_seats if meeting.terms.proxies else (),
        budgets=budgets,
        preset_budget=preset,
        replaceable=tuple(decision_told(tx, earlier, reader) for earlier in replaceable),
        not_rescindable=frozenset(earlier.id for earlier in replaceable if not can_rescind(tx, earlier)),
    )


def meeting_of_decision(tx: Transaction, query: ItemQuery) -> str | None:
    """Return the ID of the meeting to which a decision was put, if any."""
    tabled = tx.tabled(query.about)
    return tabled.meeting if tabled else None


def as_held(tx: Transaction, house: MeetingFacts) -> MeetingFacts:
    """Return a closed meeting with the terms, members and attendance of the time. Others are unchanged."""
    closed = house.sitting.closed_at
    if closed is None:
        return house
    at = judged_as_of(house.meeting, closed)
    terms = tx.terms(terms_on(tx, house.body.id, at))
    present = {presence.seat: presence.person for presence in presences_held(tx, house) if presence.state in THERE}
    holders = find_minuted_members(tx, house.meeting)
    elected = house.elected and list_elected(tx, terms, house.meeting)  # An office may since be in another seat.
    return replace(house, terms=terms, holders=holders, there=present, elected=elected)


def _drop_void_replies(tx: Transaction, meeting: MeetingFacts, entries: tuple[Presence, ...]) -> tuple[Presence, ...]:
    """Before a meeting, a member is expected only on their own word, and not once they are recorded as away."""
    coming = [entry for entry in entries if entry.state is PresenceState.EXPECTED and entry.seat in meeting.holders]
    if not coming or meeting.sitting.state is not SittingState.CALLED:
        return entries
    away = find_away(tx, meeting.body.id, meeting.meeting)
    void = [entry for entry in coming if entry.person in away or entry.recorded_by != entry.person]
    return tuple(entry for entry in entries if entry not in void)


def presences_held(tx: Transaction, house: MeetingFacts) -> tuple[Presence, ...]:
    """Return each seat's attendance at the close, using the latest entry if the member denied sending a deputy."""
    if house.sitting.closed_at is None:
        return _drop_void_replies(tx, house, load_attendance_list(tx, house.meeting.id, house.holders).entries)
    then, now = tx.presences(house.meeting.id, until=house.sitting.closed_at), tx.presences(house.meeting.id)
    strangers = not_sent(tx.sendings(house.meeting.id))
    latest, left_out = {row.seat: row for row in now}, find_left_out(tx, house.meeting.id, then)
    then = tuple(row for row in then if row.id not in left_out)
    return tuple(latest[row.seat] if (row.seat, row.person) in strangers else row for row in then)


def meeting_known_to(tx: Transaction, meeting: str, person: str, channel: str = "") -> MeetingFacts | None:
    """Load a meeting if this person may know of it from `channel`. People who were invited may too."""
    facts = tx.derive_once(_load_unlocked, meeting, meeting)
    if facts is None or not person:
        return facts
    return facts if can_see(Shown.MEETING, seen_at(tx, facts, person, channel)) else None


def _load_unlocked(tx: Transaction, meeting: str) -> MeetingFacts | None:
    return load_meeting(tx, meeting, lock=False)


def named_there(
    house: MeetingFacts, presences: Iterable[Presence], items: Iterable[ItemBrief], beside: Around
) -> Iterator[str]:
    """Yield the user IDs of a meeting's members, its attendees and the people named on its agenda."""
    yield from (person for person in (*house.holders.values(), house.sitting.called_by) if person)
    yield from [*(row.person for row in presences), *(row.person for row in beside.sendings)]
    yield from [*(row.person for row in beside.marks if row.person), *(row.person for row in beside.views)]
    yield from (who for row in items for who in (*row.invited, row.item.proposed_by, row.item.left_off_by) if who)
    yield from (entry.report.sent_by for entry in items if entry.report and entry.report.sent_by)
    yield from (entry.item.presenter for entry in items if entry.item.presenter)
    yield from (change.moved_by for change in beside.venue_changes)
    yield from (interest.declared_by for item in items for interest in item.declared)
    yield from (mandate.person for absent in beside.absent.values() for mandate in absent.mandates)


def named_after(corrections: Iterable[Correction], actions: Iterable[ActionPoint]) -> Iterator[str]:
    """Yield the user IDs of those who requested or answered a correction, and of the actions' owners."""
    yield from (correction.person for correction in corrections)
    yield from (action.owner for action in actions if action.owner)
