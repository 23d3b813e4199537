"""The read model of "Run meeting": the step, and what one reader needs in order to take it."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.rules.forecast.ratification import RULING_NEEDED
from bot.services.agenda.order import looks_like_appointment
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, add_motion_facts, brief_of_house, meeting_known_to
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import parse_amount
from bot.services.checks.permissions import PERMISSIONS
from bot.services.conflicts.declaring_and_ruling import list_changeable_rulings
from bot.services.console.notes import TypedHands, find_draft, find_hands_draft, find_motion_draft
from bot.services.console.ratifying_several import list_ratifiable
from bot.services.console.starting import Expected, list_expected, list_once
from bot.services.console.steps import (
    STOPS_MOTION,
    Incoming,
    MeetingStep,
    Stage,
    find_current_item,
    find_step,
    find_unrecorded_election,
    list_incoming,
    may_carry,
)
from bot.services.corrections.confirming import list_waiting
from bot.services.corrections.doubts import check_settler, count_doubts
from bot.services.decisions.costs import gives_cost
from bot.services.documents.own_minutes import can_upload
from bot.services.interests.suggestions import RegisterMatch, map_undeclared_on_items
from bot.services.ledger.budgets import Balance, OverspendingQuery, read_overspending
from bot.services.meetings.attendance import count_hands
from bot.services.meetings.chairing import can_hand_over, find_possible_nominee
from bot.services.meetings.closing_votes import Unheard, check_may_close, find_voter_to_record, still_to_ask
from bot.services.meetings.quorum import count_uncounted_proxies
from bot.services.meetings.ratification import AskedToRatify, find_ratifying_meeting
from bot.services.meetings.running import (
    Unfinished,
    list_closing_parts,
    list_moving,
    list_untouched_parts,
    sort_for_closing,
)
from bot.services.meetings.same_matter import ask_if_replacing, find_returning_motion, list_undoable_joins
from bot.services.meetings.write_up_attendance import has_gone_back
from bot.services.minutes.actions import Arising, list_arising, load_arising
from bot.services.minutes.minutes import will_approval_wait
from bot.services.participants.body_roles import get_officer_roles
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import ItemQuery, MeetingFacts, MeetingQuery, before_its_time
from bot.services.participants.presiding import find_late_officer
from bot.services.results.meeting_records import has_minutes_file
from bot.services.results.ratification_votes import MeetingAsked, judged_there
from bot.services.results.roll import cast_free_proxies
from bot.services.results.rules_input import load_facts
from bot.services.results.status import with_cost
from bot.services.results.ties import is_tie_in_doubt
from bot.services.results.voters import list_outstanding_votes
from bot.services.votes.ballots import check_ballot
from bot.services.votes.show_of_hands import CountForm, HandsQuery, ShowOfHands, find_count_form, find_show_of_hands
from storage.facts import ActionPoint, AgendaItem, Decision, StandingItem
from storage.transaction import Transaction

_SHOWS_DECISION = frozenset({Stage.VOTE, Stage.TIE, Stage.CONFIRMATION, Stage.RESULT})


@dataclass(frozen=True, slots=True, kw_only=True)
class Console:
    meeting: MeetingBrief
    step: MeetingStep
    reader: str
    actor_name: str = ""
    item: ItemBrief | None = None
    is_hidden: bool = False
    """The reader may not read the item or its motion, because it is confidential and they must withdraw."""
    is_early: bool = False
    """The meeting has started before its time, so nothing can be decided yet."""
    decision: DecisionBrief | None = None
    expected: tuple[Expected, ...] = ()
    """The people to tick at the start."""
    outstanding: tuple[str, ...] = ()
    """The seats whose vote on the open motion can still be cast or recorded."""
    unheard: Unheard | None = None
    ratification: MeetingAsked | None = None
    rulings_to_change: tuple[str, ...] = ()
    """The IDs of the interests in the item whose ruling the reader may change."""
    is_out_of_reach: bool = False
    """The meeting is quorate, but can't ratify the decision even if everyone present agrees."""
    hands: ShowOfHands | None = None
    """The list for a show of hands, if the reader can record one on the open motion."""
    count_form: CountForm | None = None
    """The same show of hands as three numbers, if it can be entered without names."""
    open_actions: tuple[ActionPoint, ...] = ()
    """The earlier actions that anyone may read, to tick off under matters arising."""
    arising: Arising = field(default_factory=Arising)
    has_actions: bool = False
    has_waiting_corrections: bool = False
    """Corrections to this meeting's record are still to be confirmed."""
    has_arising: bool = False
    """There are earlier actions to tick off. It is set only for a write-up, whose agenda offers them."""
    corrections_made: int = 0
    """How many corrections to the minutes that are up for approval were accepted."""
    has_minutes_file: bool = False
    """Those minutes are the secretary's own file."""
    can_upload_minutes: bool = False
    doubts: int = 0
    """How many questions about their record this meeting can settle."""
    can_settle: bool = True
    """The reader may record the answers to them."""
    has_dispersed: bool = False
    """The meeting is being entered afterwards, so members can no longer vote online."""
    not_awaited: frozenset[str] = frozenset()
    """The outstanding seats in which no one can vote for themselves, because the meeting has ended."""
    can_hand_over: bool = True
    late_officer: str = ""
    """The seat of a Chair or Vice Chair who arrived after someone else took the chair."""
    possible_nominee: str = ""
    """The seat of the member in the chair, if it can be recorded that the Chair nominated them."""
    uncounted_proxies: int = 0
    """Without a quorum, how many absent members have a proxy that the terms do not count towards it."""
    can_separate: bool = False
    """The motion was stopped after the reader linked it to other business, and they can take that back."""
    has_gone_back: bool = False
    """A write-up has had to say who was there for an item. It is read only for the closing form."""
    can_appoint: bool = False
    can_close_vote: bool = False
    counted: Counter[Choice] | None = None
    """The show of hands that was recorded on the open motion, if the reader can enter it again."""
    records_casting: bool = False
    """The casting vote is someone else's, and the reader can record it."""
    is_tie_in_doubt: bool = False
    """A vote that made the tie may not stand, so a casting vote can't carry the motion."""
    welcome_draft: str = ""
    """The notes that the reader has typed before the start."""
    motion_draft: tuple[str, str] | None = None
    """The wording and cost of a motion that was being typed under the item, or else that was referred to it."""
    replacing: Mapping[str, Finding] = field(default_factory=dict)
    """The question of what the waiting motion replaces, by its field, if it must be answered."""
    hands_draft: TypedHands | None = None
    """The votes that were being entered on the open motion."""
    unput_motions: frozenset[str] = frozenset()
    """The items under which a motion was typed and has not been put."""
    approval_waits: bool = False
    """If the reader records that the minutes were approved, they can be amended until that is confirmed."""
    incoming: tuple[Incoming, ...] = ()
    """The changes of office that are outstanding at the start."""
    unrecorded_election: Decision | None = None
    """A likely election without an appointment, which may make this tie's casting vote someone else's."""
    ratifiable: tuple[str, ...] = ()
    """The IDs of the items that can be ratified together."""
    moving: frozenset[str] = frozenset()
    """The items that move to the next agenda. Only filled in for closing the meeting."""
    untouched_parts: tuple[str, ...] = ()
    """The parts that are finished with the item or, on a closing form, with their headings."""
    unfinished: Unfinished = field(default_factory=Unfinished)
    """The other open items. Only filled in for closing the meeting from an item's screen."""
    overspending: Balance | None = None
    """The budget that the result on the screen takes below zero."""
    register_matches: Mapping[str, tuple[RegisterMatch, ...]] = field(default_factory=dict)
    """The undeclared matches in the register of interests, for this item or, in a write-up, for each item."""

    @property
    def is_confidential(self) -> bool:
        """Whether the item is minuted in Part II. A public heading is, once its motion covers a confidential part."""
        return self.item is not None and self.item.confidential is not None

    @property
    def is_waiting(self) -> bool:
        """Whether the step is someone else's to take."""
        return self.step.actor not in ("", self.reader) and not (self.can_close_vote or self.records_casting)

    @property
    def offers_appointment(self) -> bool:
        """Whether the result on the screen may have elected or co-opted someone, and the reader can record that."""
        brief, item = self.decision, self.item
        if brief is None or brief.outcome is None or item is None or not self.can_appoint:
            return False
        return may_carry(brief.outcome) and looks_like_appointment(
            self.meeting.terms, brief.decision.text, item.item.title
        )


def read_console(tx: Transaction, query: MeetingQuery) -> Console | None:
    """Return the data for the "Run meeting" screen, or None if the meeting is not visible to the reader."""
    reader = query.act.person
    meeting = meeting_known_to(tx, query.meeting, reader, query.channel)
    if meeting is None:
        return None
    shown, step = brief_of_house(tx, meeting, reader, query.channel), find_step(tx, meeting)
    actor = tx.person(step.actor) if step.actor else None
    item = next((entry for entry in shown.items if entry.item.id == step.item), None)
    console = Console(
        meeting=shown,
        step=step,
        reader=reader,
        actor_name=actor.name if actor else "",
        item=item,
        is_hidden=is_item_hidden(tx, step.item, reader) or _is_motion_hidden(tx, step, item, reader),
        has_dispersed=shown.has_dispersed,
        can_hand_over=can_hand_over(tx, meeting, query.act),
        late_officer=find_late_officer(tx, meeting),
        possible_nominee=find_possible_nominee(tx, meeting) if step.stage not in (Stage.START, Stage.OVER) else "",
        can_appoint=_is_in_charge(tx, meeting, reader),
        is_early=before_its_time(meeting, tx.now()) is not None,
    )
    if shown.reader is None or not shown.reader.may_run:
        return console
    console = replace(console, unput_motions=_find_unput_motions(tx, shown, reader))
    on_screen = [entry.item for entry in shown.items if shown.is_recorded_afterwards or entry is item]
    costed = {listed.id for listed in on_screen if gives_cost(listed, meeting.terms.currency)}
    console = replace(console, register_matches=map_undeclared_on_items(tx, meeting, on_screen, reader, costed))
    has_arising = shown.is_recorded_afterwards and bool(list_arising(tx, meeting.meeting, reader))
    has_actions = has_arising or bool(shown.actions or tx.actions_open(meeting.body.id))
    console = replace(console, has_actions=has_actions, has_arising=has_arising)
    console = replace(console, has_waiting_corrections=bool(list_waiting(tx, query.meeting)))
    if shown.is_recorded_afterwards or step.stage is Stage.RATIFICATION:
        console = replace(console, ratifiable=list_ratifiable(tx, meeting))
    if step.stage is Stage.END:
        return replace(console, moving=list_moving(tx, query.meeting))
    if console.is_hidden:
        return console
    ruled = (conflict.id for conflict in (item.declared if item else ()) if conflict.ruling)
    console = replace(console, rulings_to_change=list_changeable_rulings(tx, ruled))
    if any(entry.item.heading for entry in shown.items) and (heading := find_current_item(tx, meeting)):
        console = replace(console, untouched_parts=list_untouched_parts(tx, meeting, heading))
    if step.stage is Stage.NOT_QUORATE and console.item is not None:
        console = replace(console, uncounted_proxies=count_uncounted_proxies(tx, meeting, console.item.item))
    if step.stage in STOPS_MOTION and (stopped := tx.item(step.item)) is not None:
        console = replace(console, can_separate=bool(list_undoable_joins(tx, meeting, stopped)))
    return _add_details(tx, query, meeting, console)


def count_entries(tx: Transaction, query: MeetingQuery) -> int:
    """Return the length of the log of a meeting's committee. It grows with anything that could change the screen."""
    meeting = tx.meeting(query.meeting)
    return tx.audit_head(meeting.body)[0] if meeting else 0


def _is_motion_hidden(tx: Transaction, step: MeetingStep, entry: ItemBrief | None, reader: str) -> bool:
    """A motion that covers a confidential part is confidential, although its heading may be public."""
    if entry is None:
        return False
    covers = (entry.item.motion_covers or "").split() if step.stage is Stage.MOTION else []
    if (entry.put and entry.is_withheld) or any(is_item_hidden(tx, part, reader) for part in covers):
        return True
    motion = tx.decision(step.decision) if any(put.decision.id == step.decision for put in entry.put) else None
    return motion is not None and not can_read_decision(tx, motion, reader)


def read_early_closing(tx: Transaction, query: MeetingQuery) -> Console | None:
    """Return the data for the form that closes a meeting from any step."""
    console = read_console(tx, query)
    meeting = meeting_known_to(tx, query.meeting, query.act.person, query.channel)
    if console is None or meeting is None:
        return None
    parts = list_closing_parts(tx, meeting, with_current=True)
    unfinished = sort_for_closing(tx, meeting, parts, is_item_by_item=True)
    moving = list_moving(tx, query.meeting, (meeting.sitting.item, *unfinished.untouched, *unfinished.entered))
    return replace(console, moving=moving, untouched_parts=parts, unfinished=unfinished)


def read_closing(tx: Transaction, query: MeetingQuery) -> tuple[Console, Unfinished] | None:
    """Return the data for the form that closes a write-up, or None if the reader has no such meeting to close now."""
    console, meeting = read_console(tx, query), meeting_known_to(tx, query.meeting, query.act.person)
    if console is None or meeting is None or console.step.stage in (Stage.START, Stage.OVER):
        return None
    brief = console.meeting
    if brief.open_votes or brief.reader is None or not brief.reader.may_run:
        return None
    console = replace(
        console, untouched_parts=list_closing_parts(tx, meeting), has_gone_back=has_gone_back(tx, meeting)
    )
    return console, sort_for_closing(tx, meeting, console.untouched_parts, is_item_by_item=False)


def _find_unput_motions(tx: Transaction, meeting: MeetingBrief, reader: str) -> frozenset[str]:
    """Leave out the items that were deferred, and those that the reader may not read."""
    typed = {draft.item for draft in tx.note_drafts_at(meeting.meeting.id) if (draft.motion_text or "").strip()}
    items = (entry.item for entry in meeting.items if entry.item.id in typed or entry.item.motion_text)
    return frozenset(item.id for item in items if item.state != "deferred" and not is_item_hidden(tx, item.id, reader))


def _add_details(tx: Transaction, query: MeetingQuery, meeting: MeetingFacts, console: Console) -> Console:
    step, reader, entry = console.step, console.reader, console.item
    if step.stage is Stage.START:
        draft = find_draft(tx, reader, meeting.meeting.id, "")
        console = replace(console, incoming=list_incoming(tx, meeting))
        expected = list_once(meeting, list_expected(tx, meeting, reader))
        return replace(console, expected=expected, welcome_draft=draft.typed if draft else "")
    if entry is not None and (entry.item.kind == "minutes" or entry.item.standing == StandingItem.MATTERS_ARISING):
        waits = step.stage is Stage.MINUTES and will_approval_wait(tx, meeting, reader)
        return _add_matters_arising(tx, replace(console, approval_waits=waits), meeting, entry.item)
    if step.stage is Stage.RATIFICATION:
        asked = find_ratifying_meeting(tx, AskedToRatify(act=query.act, decision=step.decision))
        return replace(console, ratification=asked, is_out_of_reach=_is_out_of_reach(tx, step.decision, asked))
    if step.stage is Stage.DISCUSSION and entry is not None:
        return replace(console, motion_draft=_find_wording(tx, entry, reader))
    if step.stage is Stage.MOTION and entry is not None:
        return _add_motion(tx, meeting, console, entry)
    return _add_vote_details(tx, query, meeting, console)


def _find_wording(tx: Transaction, entry: ItemBrief, reader: str) -> tuple[str, str] | None:
    item = entry.item
    if (draft := find_motion_draft(tx, reader, item.meeting, item.id)) is not None:
        return draft.motion_text or "", draft.motion_cost or ""
    referred = None if entry.put or item.motion_text else find_returning_motion(tx, item)
    if referred is None or not can_read_decision(tx, referred, reader if item.confidential else ""):
        return None
    pence = with_cost(tx, referred).amount_pence
    return referred.text, f"{pence // 100}.{pence % 100:02}" if pence else ""


def _add_motion(tx: Transaction, meeting: MeetingFacts, console: Console, entry: ItemBrief) -> Console:
    item = entry.item
    has_cost = parse_amount(item.motion_cost or "0", meeting.terms.currency) != 0
    question = ask_if_replacing(tx, meeting, item, item.motion_text or "", {}, has_cost=has_cost)
    entry = add_motion_facts(tx, meeting, entry, console.reader)
    return replace(console, item=entry, replacing=question.errors if question else {})


def _add_vote_details(tx: Transaction, query: MeetingQuery, meeting: MeetingFacts, console: Console) -> Console:
    step, reader = console.step, console.reader
    if step.stage in _SHOWS_DECISION or (step.stage is Stage.NOTING and step.decision):
        about = BriefQuery(act=query.act, decision=step.decision, reader=reader, outlook=False, names=True)
        console = replace(console, decision=brief(tx, about))
    if step.stage in (Stage.CONFIRMATION, Stage.RESULT):
        spending = OverspendingQuery(act=query.act, decision=step.decision)
        console = replace(console, overspending=read_overspending(tx, spending))
    if step.stage is Stage.TIE and (tie := tx.decision(step.decision)) is not None:
        return _add_tie(tx, meeting, console, tie)
    if step.stage in (Stage.HANDS, Stage.VOTE):
        listed = find_show_of_hands(tx, HandsQuery(act=query.act, decision=step.decision))
        console = replace(console, hands=listed if isinstance(listed, ShowOfHands) and listed.hands else None)
    if step.stage is Stage.HANDS and console.hands is not None:
        draft = find_hands_draft(tx, reader, meeting.meeting.id, step.decision)
        return replace(console, count_form=find_count_form(tx, console.hands), hands_draft=draft)
    if step.stage is Stage.VOTE and (vote := tx.decision(step.decision)) is not None:
        outstanding = list_outstanding_votes(tx.terms_on(vote), load_facts(tx, vote))
        return replace(
            console,
            outstanding=outstanding,
            counted=count_hands(tx, meeting, vote),
            can_close_vote=check_may_close(tx, meeting, vote, reader) is None,
            not_awaited=frozenset(
                seat for seat in outstanding if console.has_dispersed and not _can_vote(tx, meeting, vote, seat)
            ),
            unheard=still_to_ask(tx, ItemQuery(act=query.act, about=vote.id)),
        )
    return console


def _add_tie(tx: Transaction, meeting: MeetingFacts, console: Console, tie: Decision) -> Console:
    facts = load_facts(tx, tie)
    can_record = not isinstance(find_voter_to_record(tx, meeting, facts, console.reader), Finding)
    console = replace(console, unrecorded_election=find_unrecorded_election(console.meeting, tie, console.step.actor))
    return replace(console, records_casting=can_record, is_tie_in_doubt=is_tie_in_doubt(tx, facts))


def _is_out_of_reach(tx: Transaction, decision_id: str, asked: MeetingAsked | None) -> bool:
    decision = tx.decision(decision_id)
    if decision is None or asked is None or asked.short is not None:
        return False
    finding = judged_there(tx, decision, cast_free_proxies(asked.vote, {}), ratified=True)
    return not finding.met and finding.code != RULING_NEEDED


def _can_vote(tx: Transaction, meeting: MeetingFacts, vote: Decision, seat: str) -> bool:
    person = meeting.there.get(seat)
    return person is not None and not isinstance(check_ballot(tx, vote, tx.terms_on(vote), person, seat), Finding)


def _add_matters_arising(tx: Transaction, console: Console, meeting: MeetingFacts, item: AgendaItem) -> Console:
    arising = load_arising(tx, console.meeting.meeting, console.reader)
    corrections = tx.corrections(item.decision) if item.decision else ()
    # The screen may be shared with the room during Part I, so it shows only the actions that anyone may read.
    return replace(
        console,
        open_actions=arising.public,
        arising=arising,
        corrections_made=sum(bool(entry.answers and entry.taken) for entry in corrections),
        has_minutes_file=has_minutes_file(tx, item.body, item.decision),
        can_upload_minutes=can_upload(tx, item.decision),
        doubts=count_doubts(tx, item.decision, tx.act.person),
        can_settle=check_settler(tx, meeting, tx.act.person) is None,
    )


def _is_in_charge(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    return not get_officer_roles(tx, meeting.body.id, meeting.terms, person).isdisjoint(
        PERMISSIONS["appointment"].roles
    )
