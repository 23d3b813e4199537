"""Work out which earlier business a motion continues or replaces, and join or separate the two matters.

A motion that replaces nothing is a proposal of its own. One that is entered after its meeting came before whatever was
decided in the meantime.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.bands import at_cost
from bot.rules.terms.parts import Terms
from bot.services.agenda.automatic_items import update_agendas
from bot.services.agenda.confidentiality import set_confidentiality
from bot.services.agenda.items import is_automatic, is_withdrawn
from bot.services.agenda.order import is_listed, place_item
from bot.services.agenda.pasting import resume_matter
from bot.services.agenda.unfinished_business import take_off
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import not_met
from bot.services.decisions.form_data import Draft
from bot.services.decisions.opening import join_linked
from bot.services.decisions.rescinding import ask_whole_cost, check_spending_kept
from bot.services.matters.headings import list_parts
from bot.services.matters.interests import get_interest_id, has_interest, list_heading_matters, list_part_matters
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.meeting_facts import MeetingFacts, date_decision, dispersed
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.disputes import is_disputed
from bot.services.results.earlier_matters import (
    FIELD_PREFIX,
    SAME,
    Links,
    build_question,
    can_motion_replace,
    can_read,
    describe_with_number,
    find_occasion,
    is_awaiting_answer,
    list_answers,
    needs_answer,
)
from bot.services.results.facts import is_spending
from bot.services.results.outcomes import ended, find_rescinded, list_motions, list_versions
from bot.services.results.referrals import is_referred, list_referrals, list_related_referrals
from bot.services.results.status import bare
from bot.services.results.ties import needs_casting_vote
from bot.services.shared_writes.restored_bodies import was_restored_since
from storage.facts import (
    AgendaItem,
    AuditEvent,
    Conflict,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    ItemState,
    MatterRuling,
)
from storage.facts.matter_questions import MatterQuestion
from storage.transaction import Transaction

JOINED = "slack:matter:joined"
SEPARATED = "slack:matter:separated"
_INHERITED = ("decision", "papers", "uploads", "confidential")
"""The fields that an item takes from the business that it continues, if its own are empty."""
_EDITS = (
    *("item-edited", "item-renamed", "item-confidential"),
    *("paper-added", "paper-uploaded", "paper-removed"),
)


def is_live(tx: Transaction, decision: Decision) -> bool:
    """Return whether replacing a decision would end something: its effect, its wait or its referral."""
    return can_motion_replace(tx, decision) or is_awaiting_answer(tx, decision) or is_referred(tx, decision)


def was_decided_since(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> bool:
    """Return whether a decision was taken after a meeting. A live meeting knows of a vote that closes during it."""
    held_at = meeting.meeting.held_at
    tabled = tx.tabled(decision.id)
    if (tabled is not None and tabled.meeting == meeting.meeting.id) or date_decision(tx, decision) <= held_at:
        return False
    has_dispersed = dispersed(meeting.terms, meeting.meeting, tx.now()) is not None
    return has_dispersed or meeting.sitting.outside_notice is not None or decision.opened_at > held_at


def check_not_decided_since(tx: Transaction, meeting: MeetingFacts, earlier: Decision | None) -> Finding | None:
    """Return a finding if putting a motion in place of `earlier` would end a version that came after its meeting."""
    for version in list_versions(tx, earlier) if earlier else ():
        if was_decided_since(tx, meeting, version) and is_live(tx, version):
            return not_met(meeting.terms, "decided-since", "meeting", ref=version.ref)
    return None


def mark_later_business(tx: Transaction, meeting: MeetingFacts, questions: FieldErrors) -> FieldErrors:
    """Add to each question about another matter which of the decisions that it names came after the meeting."""
    marked = {}
    for name, question in questions.errors.items():
        ref = question.facts.get("carried") or question.facts.get("ref")
        decisions = tx.matter_decisions(name.removeprefix(FIELD_PREFIX))
        later = {decision.id: decision.ref for decision in decisions if was_decided_since(tx, meeting, decision)}
        if not ref and "held_at" in question.facts:
            marked[name] = _place_item(tx, meeting, name.removeprefix(FIELD_PREFIX), question)
            continue
        marked[name] = replace(
            question, facts={**question.facts, "is_later": ref in later.values(), "later": tuple(later)}
        )
    return FieldErrors(errors=marked)


def _place_item(tx: Transaction, meeting: MeetingFacts, matter: str, question: Finding) -> Finding:
    """Name a matter by its item on this agenda if it has one, and not by a copy that was carried forward."""
    for item in tx.matter_items(matter):
        if item.meeting == meeting.meeting.id and is_listed(item) and can_read(tx, item, tx.act.person):
            facts = describe_with_number(tx, item, tx.act.person)
            return replace(question, facts={**question.facts, **facts, "is_beside": True})
    is_later = datetime.fromisoformat(str(question.facts["held_at"])) > meeting.meeting.held_at
    return replace(question, facts={**question.facts, "is_later": is_later})


def list_replaceable(tx: Transaction, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the decisions on an item's matter that are in force, or will be once they are confirmed."""
    return tuple(decision for decision in tx.matter_decisions(item.matter) if can_motion_replace(tx, decision))


def list_offered(tx: Transaction, item: AgendaItem, text: str) -> list[Decision]:
    """Return every decision that a motion in these words can be put in place of."""
    own = [decision for decision in tx.matter_decisions(item.matter) if _can_put_again(tx, decision, text)]
    return [*own, *list_related_referrals(tx, item)]


def _can_put_again(tx: Transaction, decision: Decision, text: str) -> bool:
    """A tie can only be put again unchanged. So can a proposal that came to nothing, in place of its last version."""
    if is_live(tx, decision):
        return not needs_casting_vote(tx, decision, ended(tx, decision)) or _repeats(tx, decision, text)
    if not _repeats(tx, decision, text):
        return False
    closed = [version for version in list_versions(tx, decision) if version.state is DecisionState.CLOSED]
    return bool(closed) and closed[-1].id == decision.id and not any(is_live(tx, version) for version in closed)


def _repeats(tx: Transaction, decision: Decision, text: str) -> bool:
    return any(bare(version.text) == bare(text) for version in list_versions(tx, decision))


def check_replaces(
    tx: Transaction, item: AgendaItem, replaces: str, text: str, *, rescinds: bool = False
) -> FieldErrors | None:
    """Return a form error if the motion is put in place of a decision that it cannot replace."""
    if not replaces:
        return None
    candidates = _list_rescindable(tx, item) if rescinds else list_offered(tx, item, text)
    if any(decision.id == replaces for decision in candidates):
        return None
    return FieldErrors(errors={"replaces": Finding(code="replaced-not-in-force", met=False, reading="entry")})


def _list_rescindable(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the decisions on an item's matter, and those whose referred rescission it can continue."""
    own = tx.matter_decisions(item.matter)
    named = (find_rescinded(tx, decision) for decision in (*own, *list_related_referrals(tx, item)))
    return [*own, *filter(None, named)]


def ask_if_replacing(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem,
    text: str,
    answers: Mapping[str, str],
    *,
    has_cost: bool,
) -> FieldErrors | None:
    """Return the question of what a motion replaces, if it needs an answer and has none."""
    offered = list_offered(tx, item, text)
    later = [decision for decision in offered if was_decided_since(tx, meeting, decision)]
    about = [decision for decision in offered if _is_in_question(tx, decision, text, has_cost=has_cost)]
    if SAME in answers.values():
        standing = _list_said_to_stand(tx, item, later)
        about = [decision for decision in about if decision not in standing]
    return build_question(tx, about, offered, later) if needs_answer(answers, about) else None


def find_returning_motion(tx: Transaction, item: AgendaItem) -> Decision | None:
    """Return the only referred motion on an item's matter, or on one that no one has yet said is a different matter."""
    doubts = (
        row for row in tx.all(MatterQuestion, body=item.body, later=item.id) if not row.denied and row.same is None
    )
    similar = filter(None, (find_occasion(tx, doubt.earlier) for doubt in doubts))
    matters = {item.matter, *(occasion.matter for occasion in similar)}
    referrals = [referral for matter in matters for referral in list_referrals(tx, matter)]
    return referrals[0] if len(referrals) == 1 else None


def ask_about_referral_first(
    tx: Transaction, meeting: MeetingFacts, questions: FieldErrors, answers: Mapping[str, str]
) -> FieldErrors:
    """Ask whether a motion continues a referred one, in place of whether it is the same matter. Yes answers both."""
    (name, question), *others = questions.errors.items()
    if others or question.facts.get("preset") != SAME or list_answers(answers):
        return questions
    referrals = list_referrals(tx, name.removeprefix(FIELD_PREFIX))
    can_continue = all(can_read_decision(tx, row) and not was_decided_since(tx, meeting, row) for row in referrals)
    return build_question(tx, referrals, referrals) if referrals and can_continue else questions


def add_continued_matter(tx: Transaction, item: AgendaItem, answers: Mapping[str, str]) -> Mapping[str, str]:
    """Return a form's answers, with the one that choosing another matter's referred motion implies."""
    chosen = (tx.decision(answer) for answer in list_answers(answers))
    elsewhere = [row for row in chosen if row and row.body == item.body and row.matter != item.matter]
    related = list_related_referrals(tx, item) if elsewhere else ()  # Those of a heading or part stay separate matters.
    return {**{row.matter: SAME for row in elsewhere if is_referred(tx, row) and row not in related}, **answers}


def _is_in_question(tx: Transaction, decision: Decision, text: str, *, has_cost: bool) -> bool:
    if (has_cost and is_spending(tx, decision)) or _repeats(tx, decision, text):
        return True
    return is_awaiting_answer(tx, decision) or is_disputed(tx, decision) or is_referred(tx, decision)


def _list_said_to_stand(tx: Transaction, item: AgendaItem, later: list[Decision]) -> list[Decision]:
    """Return what "Yes, and it still stands" covers: the decision that it names, and others from before the meeting."""
    own = {motion.id for motion in list_motions(tx, item)}
    others = [decision for decision in list_replaceable(tx, item) if decision.id not in own]
    return [decision for decision in others if decision not in later or decision is others[-1]]


def check_motion_keeps_spending(
    tx: Transaction, terms: Terms, draft: Draft, earlier: Decision | None
) -> FieldErrors | None:
    """Return a form error if a motion without a cost would replace spending in force."""
    if draft.rescinds:
        return None
    if draft.lacks_cost and (problem := ask_whole_cost(tx, Channel.MEETING, earlier)) is not None:
        return FieldErrors(errors={"amount": problem})
    problem = check_spending_kept(
        tx, at_cost(terms, draft.amount_pence), draft.decision_class, Channel.MEETING, earlier
    )
    return None if problem is None else FieldErrors(errors={"class": problem})


@dataclass(frozen=True, slots=True, kw_only=True)
class Join:
    """What one answer changed, as the audit log keeps it."""

    id: str
    item: str
    by: str
    at: str
    was_in: dict[str, str]
    """The matter that each item, decision, ruling and entry for an interest had before, by its ID."""
    brought: list[str]
    """The entries for interests that it copied to agenda items."""
    pending: list[str]
    """The items that were still to be taken."""
    inherited: list[str]
    is_final: bool
    """It sent a message, reached an open vote, or changed a ruling or a heading."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Contents:
    """Everything in some matters, and in their parts and headings."""

    items: list[AgendaItem]
    decisions: list[Decision]
    rulings: list[MatterRuling]
    entries: dict[Conflict | ItemConflict, str]
    """Each with its matter."""

    @property
    def rows(self) -> list[AgendaItem | Decision | MatterRuling]:
        return [*self.items, *self.decisions, *self.rulings]

    def map_matters(self) -> dict[str, str]:
        return {row.id: row.matter for row in self.rows} | {entry.id: matter for entry, matter in self.entries.items()}


def _read_contents(tx: Transaction, matters: Iterable[str]) -> _Contents:
    families = ((matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)) for matter in matters)
    related = sorted({matter for family in families for matter in family})
    entries = {entry: matter for matter in related for entry in tx.matter_conflicts(matter)}
    interests = set(map(get_interest_id, entries))
    return _Contents(
        items=[item for matter in related for item in tx.matter_items(matter)],
        decisions=[decision for matter in related for decision in tx.matter_decisions(matter)],
        rulings=[ruling for matter in related for ruling in tx.matter_rulings(matter) if ruling.interest in interests],
        entries=entries,
    )


def join_item(tx: Transaction, item: AgendaItem, links: Links) -> str:
    """Join an item to the linked matters, log what that changed, and return the ID of the joint matter."""
    before = _read_contents(tx, [item.matter, *(earlier.id for earlier in links.same)])
    posted = tx.posted_keys()
    for earlier in links.same:
        resume_matter(tx, item, earlier.occasion)
    matter = join_linked(tx, links, item.matter)
    if item.proposed_by:  # It takes the place of any item that was carried over, with the proxy votes on that.
        update_agendas(tx, item.body)
    after = _read_contents(tx, [matter])
    was_in = before.map_matters()
    changed = [entry for entry in after.entries if entry not in before.entries]
    is_sent = any(tx.posted_at(key) is None for key in tx.posted_keys() - posted)
    has_moved = not {(row.id, row.heading) for row in before.items} <= {(row.id, row.heading) for row in after.items}
    joined = tx.item(item.id)
    join = Join(
        id=tx.new_id(),
        item=item.id,
        by=tx.act.person,
        at=tx.now().isoformat(),
        was_in=was_in,
        brought=[entry.id for entry in changed],
        pending=[row.id for row in before.items if row.state is ItemState.ACCEPTED],
        inherited=[name for name in _INHERITED if getattr(joined, name) != getattr(item, name)],
        is_final=is_sent or has_moved or any(isinstance(entry, Conflict) or entry.id in was_in for entry in changed),
    )
    tx.log(item.body, JOINED, asdict(join))
    return matter


def list_joins(tx: Transaction, item: AgendaItem, motion: str = "") -> list[Join]:
    """Return the actor's joins after which `motion`, or none, was the first under the item. The newest comes first.

    A join that was made on a form that was then refused therefore belongs to the next motion that is put.
    """
    motions = [row.id for row in list_motions(tx, item)]
    if len(tx.matter_items(item.matter)) == 1 and len(tx.matter_decisions(item.matter)) == len(motions):
        return []
    undone = {_read_data(event)["join"] for event in tx.entries_of(item.body, SEPARATED)}
    joins = (Join(**_read_data(event)) for event in reversed(tx.entries_of(item.body, JOINED)))
    return [
        join
        for join in joins
        if join.item == item.id and join.by == tx.act.person and join.id not in undone
        if next((ident for ident in motions if ident not in join.was_in), "") == motion
    ]


def list_safeguarded_matters(tx: Transaction, item: AgendaItem, motion: str) -> list[str]:
    """Return the matters that a motion's form joined to its item, where that shared an interest or confidentiality."""
    matters: set[str] = set()
    for join in list_joins(tx, item, motion):
        if join.brought or "confidential" in join.inherited:
            rows: list[AgendaItem | Decision] = [*tx.matter_items(item.matter), *tx.matter_decisions(item.matter)]
            matters |= {join.was_in[row.id] for row in rows if row.id in join.was_in} - {join.was_in[item.id]}
    return sorted(matters)


def can_separate(tx: Transaction, item: AgendaItem, joins: Sequence[Join], motion: str = "") -> bool:
    """Return whether no one has been told of these joins, and nothing but `motion` could have relied on them."""
    since = datetime.fromisoformat(joins[-1].at)
    if any(join.is_final for join in joins) or has_interest(tx, item.matter, tx.act.person):
        return False
    contents = _read_contents(tx, [item.matter])
    return not (
        was_restored_since(tx, item.body, since)
        or _has_new_business(item, contents, joins, motion)
        or _has_response(tx, item, contents, since)
        or any(_needs_inherited(tx, item, join) for join in joins if join.inherited)
    )


def _has_new_business(item: AgendaItem, contents: _Contents, joins: Sequence[Join], motion: str) -> bool:
    """Return whether the joint matter has gained an item, a decision, an interest or a ruling."""
    own = {motion, *(copy.id for copy in _list_copies(item, contents, joins[-1]))}
    known = set(own)
    for entry in contents.entries:
        occasion = entry.decision if isinstance(entry, Conflict) else entry.item
        if entry.interest and occasion in own:
            known.add(entry.id)
    for join in joins:
        # A later join vouches only for the matters that it added.
        joint = "" if join is joins[-1] else join.was_in[item.id]
        known.update(join.brought, (ident for ident, matter in join.was_in.items() if matter != joint))
    return not known.issuperset(contents.map_matters())


def _has_response(tx: Transaction, item: AgendaItem, contents: _Contents, since: datetime) -> bool:
    """Return whether someone has reviewed the link, handed over the chair, or asked to withdraw an interest."""
    questions = (question for row in contents.rows for question in tx.all(MatterQuestion, body=item.body, later=row.id))
    hand_overs = (row for row in tx.chairings(item.meeting) if row.item == item.id and row.at >= since)
    return (
        any(question.answered_at and question.answered_at >= since for question in questions)
        or any(row.said_by != tx.act.person for row in hand_overs)
        or any(entry.in_error is InError.ASKED for entry in contents.entries)
    )


def _needs_inherited(tx: Transaction, item: AgendaItem, join: Join) -> bool:
    """Return whether taking back what an item inherited could lose an edit, or publish what was said in confidence."""
    family = {row.id: row for row in (item, *list_parts(tx.items(item.meeting), item.id))}
    if "confidential" in join.inherited:
        has_actions = any(action.item in family for action in tx.actions(item.body))
        if has_actions or any(row.note for row in family.values()):
            return True
    logged = next(event for event in tx.entries_of(item.body, JOINED) if _read_data(event)["id"] == join.id)
    edits = (event for name in _EDITS for event in tx.entries_of(item.body, f"slack:agenda:{name}"))
    return any(event.seq > logged.seq and _read_data(event)["item"] in family for event in edits)


def _read_data(event: AuditEvent) -> dict[str, Any]:
    return dict(json.loads(event.bytes)["data"])


def _list_copies(item: AgendaItem, contents: _Contents, join: Join) -> list[AgendaItem]:
    """Return the items with which Quorate has carried the joint matter forward."""
    new = (row for row in contents.items if row.matter == item.matter and row.id not in join.was_in)
    return [row for row in new if is_automatic(row) and row.kind is ItemKind.MATTER]


def list_undoable_joins(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, removed: str = "") -> list[Join]:
    """Return the joins that `separate_item` would undo."""
    joins = [join for join in list_joins(tx, item) if removed not in join.was_in]
    return joins if joins and meeting.sitting.reopened_at is None and can_separate(tx, item, joins, removed) else []


def separate_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, removed: str = "") -> bool:
    """Undo the actor's joins that no motion now follows, if that is a slip. `removed` is the motion that did."""
    joins = list_undoable_joins(tx, meeting, item, removed)
    if not joins:
        return False
    for join in joins:
        _undo(tx, meeting, tx.item(item.id) or item, join)
    if removed:
        tx.update_decision(removed, matter=joins[-1].was_in[item.id])
    update_agendas(tx, item.body)  # The motion may be put again in this act, and must find the agenda as it was.
    return True


def _undo(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, join: Join) -> None:
    contents = _read_contents(tx, [item.matter])
    for entry in contents.entries:
        if entry.id in join.brought:
            tx.mark_in_error(entry, InError.SLIP)
    for copy in _list_copies(item, contents, join):
        _remove_copy(tx, copy, join.was_in[item.id] if copy.title == item.title else copy.matter)
    for row in contents.rows:
        if join.was_in.get(row.id, row.matter) != row.matter:
            tx.move_to_matter(row, join.was_in[row.id])
    for other in contents.items:
        if other.id in join.pending and is_withdrawn(other):
            tx.update_item(other.id, state=ItemState.ACCEPTED, settled_at=None)
            place_item(tx, other)
    _clear_inherited(tx, meeting, tx.item(item.id) or item, join)
    tx.log(item.body, SEPARATED, {"join": join.id, "item": item.id})


def _clear_inherited(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, join: Join) -> None:
    """Call this once the matters are apart, or it would make the other matter's later items public too."""
    for name in join.inherited:
        if name == "confidential":
            set_confidentiality(tx, meeting, item, "")
        elif name == "papers":
            tx.update_item(item.id, papers="", link_dates=None)
        else:
            tx.update_item(item.id, **{name: ""})


def _remove_copy(tx: Transaction, copy: AgendaItem, matter: str) -> None:
    for entry in tx.item_conflicts(copy.meeting, copy.id):
        tx.mark_in_error(entry, InError.SLIP)
    if not is_withdrawn(copy) and (meeting := load_meeting(tx, copy.meeting)) is not None:
        take_off(tx, meeting, copy)
    tx.move_to_matter(copy, matter)
