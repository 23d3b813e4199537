"""Prepare decisions, meetings and minutes for each kind of reader, with what that reader may not see removed.

Minutes are written from the meeting as it was recorded, before any second person has confirmed it.
"""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from operator import itemgetter
from zoneinfo import ZoneInfo

from bot.documents.model import Paper
from bot.documents.model.kept import unpacked
from bot.rules.facts.findings import Waiting
from bot.rules.parsing.text import LINK
from bot.services.briefs.decision import DecisionBrief, SeatBrief, Via
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief, told_to
from bot.services.briefs.redacted import decision_shown
from bot.services.checks.visibility import Readers, Shown, redact, reveal
from bot.services.interests.publication import is_publishable
from bot.services.ledger.budgets import funding_of
from bot.services.matters.interests import get_interest_id
from bot.services.minutes.stored import Source
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden, list_kept_from, privy
from bot.services.participants.meeting_roles import list_current_deputies, load_meeting, map_meeting_deputies
from bot.services.registers.scope import Asked, names_told
from bot.services.results.how_reached import is_recorded_vote
from bot.services.results.meeting_records import read_held_answer
from storage.facts import ActionPoint, Decision
from storage.facts.issued import Issued
from storage.transaction import Transaction

LOOKED_THROUGH = 50
_JOINING_DETAILS = re.compile(
    rf"{LINK.pattern}|\b(?:[\w.-]+\.[a-z]{{2,}}/|meeting id\b|pass ?(?:code|word)|cyfrinair|\d(?: ?\d){{8}})",
    re.IGNORECASE,
)
_PUBLISHED_COLUMNS = ("title", "text", "reason", "plan_line", "papers")
"""The columns that a notice for outsiders adds to the public ones, unless the decision is confidential."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoticeBrief:
    """The data for the notice of a decision. `interests` means its readers may see the nature of interests."""

    decision: DecisionBrief
    asked: Asked
    interests: bool

    @property
    def is_confidential(self) -> bool:
        return self.decision.decision.confidential is not None and not self.decision.withheld


def notice(tx: Transaction, asked: Asked, decision: Decision) -> NoticeBrief:
    """Return the data for the notice of a decision, without anything that its readers may not know."""
    brief = brief_of(tx, decision, asked.reader or None, asked.now, reckon=False, names=True)
    if not asked.reader:
        brief = decision_shown(tx, brief, decision, "")
    if decision.confidential is None:
        # The notice of an open decision is not marked confidential, so its balance is the one that anyone may see.
        brief = replace(brief, funding=funding_of(tx, decision))
    if asked.within:
        return NoticeBrief(decision=brief, asked=asked, interests=not asked.reader or asked.sees(Shown.INTERESTS))
    published = _for_outsiders(tx, asked, brief)
    if _is_open_recorded_vote(tx, decision):
        published = replace(published, seats=tuple(map(_name_voter, published.seats, brief.seats, strict=False)))
    return NoticeBrief(decision=published, asked=asked, interests=False)


def _is_open_recorded_vote(tx: Transaction, decision: Decision) -> bool:
    tabled = tx.tabled(decision.id) if decision.confidential is None else None
    item = tx.item(tabled.item) if tabled else None
    return item is not None and item.confidential is None and is_recorded_vote(tx, decision)


def _name_voter(published: SeatBrief, whole: SeatBrief) -> SeatBrief:
    """Add a seat's vote under its member's name. Outsiders may not know who a deputy or a proxy holder is."""
    voter = whole.cast_by if whole.via is Via.SELF else whole.person or ""
    return replace(published, voted=whole.voted, via=whole.via, cast_by=voter)


def _for_outsiders(tx: Transaction, asked: Asked, brief: DecisionBrief) -> DecisionBrief:
    """Keep the proposal and the totals, but not how anyone voted or what they said. Only a parent body sees rulings.

    This starts from the redacted brief, so a new field stays inside the committee until it is added here.
    """
    redacted = redact(brief)
    published = {entry.id for entry in tx.conflicts(brief.decision.id) if is_publishable(tx, get_interest_id(entry))}
    conflicts = tuple(
        replace(entry, declaration=reveal(entry.declaration, whole.declaration, "nature"))
        if entry.declaration.id in published
        else entry
        for entry, whole in zip(redacted.conflicts, brief.conflicts, strict=True)
    )
    return replace(
        reveal(redacted, brief, "amount_pence", "money", "in_place_of"),
        decision=reveal(redacted.decision, brief.decision, *_PUBLISHED_COLUMNS),
        names=names_told(tx, asked, brief.names),
        # A seat whose proxy was counted has voted, although the notice does not say how.
        seats=tuple(replace(seat, via=None, cast_by="", proxied=seat.via is Via.PROXY) for seat in redacted.seats),
        conflicts=conflicts if asked.readers is Readers.OUTSIDE else (),
        steps=tuple(step for step in redacted.steps if step.choice is None),
        proxies=(),
        recording=replace(redacted.recording, votes=()),
    )


def last_closed(tx: Transaction, body: str) -> str:
    """Return the ID of the body's most recently closed decision (the newest, in a tie), or "" if there is none."""
    closed = [(row.closed_at, row.id) for row in tx.decisions(body=body, limit=LOOKED_THROUGH) if row.closed_at]
    return max(closed, key=itemgetter(0))[1] if closed else ""


def _hide_voters(item: ItemBrief) -> ItemBrief:
    is_open = item.confidential is None
    return replace(
        item,
        put=tuple(
            put if put.is_recorded and is_open else replace(put, hands=(), organisation_hands=()) for put in item.put
        ),
    )


def _drop_joining_details(venue: str) -> str:
    """Cut a venue off at its link or meeting code, which would let an outsider into a meeting that is still to come."""
    details = _JOINING_DETAILS.search(venue)
    return venue[: details.start()].rstrip(" ,;:(–-") if details else venue


def told_outside(tx: Transaction, asked: Asked, brief: MeetingBrief) -> MeetingBrief:
    """Redact a meeting's brief for outsiders or the public.

    It keeps only the names that they may read, and says how anyone voted only in a recorded vote. Corrections are
    dropped, because the minutes already include them.
    """
    brief = told_to(tx, brief, "")
    around = replace(brief.around, views=(), sendings=(), marks=())
    names = names_told(tx, asked, brief.names)
    items = map(_hide_voters, brief.items)
    return replace(
        brief,
        items=tuple(item.withhold_natures(partial(is_publishable, tx)) for item in items),
        minuted=replace(brief.minuted, next_venue=_drop_joining_details(brief.minuted.next_venue)),
        names=names,
        corrections=(),
        around=around,
        reader=None,
        file=None,
        readers=asked.readers,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionBrief:
    """`items` and `decisions` are the IDs of everything whose content the edition gives."""

    readers: Readers
    part_two: bool
    brief: MeetingBrief
    source: MeetingBrief
    """The same business as the members see it. It has the nature of each interest, even if `brief` withholds it."""
    items: tuple[str, ...]
    decisions: tuple[str, ...]


def list_editions(tx: Transaction, whole: MeetingBrief) -> list[EditionBrief]:
    """List Part I for members, outsiders and the public, then each combination of confidential matters in use."""
    items, decisions = list_items(whole), list_decisions(whole)
    part_one = _narrow(tx, whole, "", decisions)
    editions = [part_one]
    for readers in (Readers.OUTSIDE, Readers.PUBLIC):
        asked = Asked(body=whole.body, terms=whole.terms, now=whole.now, readers=readers)
        editions.append(replace(part_one, readers=readers, brief=told_outside(tx, asked, whole)))
    if (part_one.items, part_one.decisions) == (items, _list_ids(decisions)):
        return editions
    # An earlier release's Part II has balances, which count the confidential decisions of other meetings too.
    if counted := {decision.id for budget in whole.budgets for decision in budget.left_out}:
        decisions += filter(None, map(tx.decision, counted))
    everything = replace(
        part_one, part_two=True, brief=whole, source=whole, items=items, decisions=_list_ids(decisions)
    )
    people = _list_special_readers(tx, whole.meeting.id, items, decisions)
    narrowed = (_narrow(tx, whole, person, decisions) for person in people)
    for edition in (everything, *narrowed):
        is_new = all((edition.items, edition.decisions) != (listed.items, listed.decisions) for listed in editions)
        if is_new and (edition is everything or edition.brief.has_part_two_minutes):
            editions.append(edition)
    return editions


def _list_ids(decisions: Iterable[Decision]) -> tuple[str, ...]:
    return tuple(sorted({decision.id for decision in decisions}))


def _narrow(tx: Transaction, whole: MeetingBrief, person: str, decisions: list[Decision]) -> EditionBrief:
    """Build the edition for everyone with the same access as `person`, without anything that is theirs alone."""
    items = tuple(item for item in list_items(whole) if not is_item_hidden(tx, item, person))
    visible = _list_ids(decision for decision in decisions if can_read_decision(tx, decision, person))

    def keep(actions: Iterable[ActionPoint]) -> tuple[ActionPoint, ...]:
        return tuple(action for action in actions if not action.item or action.item in items)

    brief = told_to(tx, whole, person)
    views = tuple(view for view in brief.around.views if not view.item or view.item in items)
    brief = replace(
        brief,
        actions=keep(brief.actions),
        minuted=replace(brief.minuted, earlier=keep(brief.minuted.earlier)),
        around=replace(brief.around, views=views),
    )
    return EditionBrief(
        readers=Readers.MEMBERS, part_two=bool(person), brief=brief, source=brief, items=items, decisions=visible
    )


def list_items(whole: MeetingBrief) -> tuple[str, ...]:
    """List the meeting's items, and those at earlier meetings whose actions it reports."""
    earlier = {action.item for action in (*whole.actions, *whole.minuted.earlier) if action.item}
    return tuple(sorted({*earlier, *(entry.item.id for entry in whole.items)}))


def list_decisions(whole: MeetingBrief) -> list[Decision]:
    """List the decisions that a meeting's minutes describe, each once."""
    decisions = (*list_agenda_decisions(whole), *(entry.decision for entry in whole.minuted.stopped))
    return list({decision.id: decision for decision in decisions}.values())


def list_agenda_decisions(whole: MeetingBrief) -> list[Decision]:
    """List the decisions that a meeting's agenda put, ratified or noted."""
    put = [put.decision for entry in whole.items for put in entry.put]
    return [*put, *(entry.about for entry in whole.items if entry.about is not None)]


def _list_special_readers(
    tx: Transaction, meeting: str, items: Iterable[str], decisions: Iterable[Decision]
) -> list[str]:
    """List who may read only part of Part II: deputies, and those who brought, declared in or are kept from some."""
    facts = load_meeting(tx, meeting, lock=False)
    people = {*list_current_deputies(tx, facts.body.id), *map_meeting_deputies(tx, facts)} if facts else set()
    for item in filter(None, map(tx.item, items)):
        if item.confidential is not None:
            people |= {item.proposed_by, *(entry.declared_by for entry in tx.matter_conflicts(item.matter))}
            people |= list_kept_from(tx, item)
    for decision in decisions:
        if decision.confidential is not None:
            people |= {decision.opened_by, *(entry.declared_by for entry in tx.matter_conflicts(decision.matter))}
            people |= list_kept_from(tx, decision)
    return sorted(people - {""})


def without_later_disputes(whole: MeetingBrief) -> MeetingBrief:
    """Remove the disputes that began after the minutes were approved. They are noted beneath the stored text."""
    approved_at = whole.sitting.minutes_approved_at

    def is_later(disputed_at: datetime | None) -> bool:
        return approved_at is not None and disputed_at is not None and disputed_at > approved_at

    items = []
    for entry in whole.items:
        motions = tuple(replace(put, dispute=None) if is_later(put.disputed_at) else put for put in entry.put)
        items.append(replace(entry, put=motions, dispute=None if is_later(entry.disputed_at) else entry.dispute))
    return replace(whole, items=tuple(items))


# A meeting as it was recorded, before any second person has confirmed it. Minutes are written from this.
# Nothing else may use it, because what is still to be confirmed has no effect and authorises no spending.


def list_awaited(brief: MeetingBrief) -> tuple[str, ...]:
    """Return the IDs of the results, deputies, nominations and appointments that await a second person."""
    return (
        *(name for item in brief.items for name in list_awaited_under(item)),
        *(request.id for request in brief.around.unconfirmed),
        *(entry.id for entry in brief.appointments if entry.is_correct is None),
    )


def list_awaited_under(item: ItemBrief) -> list[str]:
    """Return the IDs of the motions that await a second person, and the item's if a ratification or approval does."""
    motions = [put.decision.id for put in item.put if put.recorded_outcome is not None]
    is_awaited = item.unconfirmed_entry is not None or item.recorded_outcome is not None
    return [*motions, item.item.id] if is_awaited else motions


def as_recorded(brief: MeetingBrief, awaited: Collection[str] | None = None) -> MeetingBrief:
    """Return the meeting as it will be once everything is confirmed, or else only what has the IDs in `awaited`."""
    awaited = list_awaited(brief) if awaited is None else awaited
    if not awaited:
        return brief
    sendings = tuple(replace(row, sent=True) if row.id in awaited else row for row in brief.around.sendings)
    return replace(
        brief,
        items=tuple(_confirm_item(item, awaited) for item in brief.items),
        around=replace(brief.around, sendings=sendings),
        appointments=tuple(entry for entry in brief.appointments if entry.id not in awaited),
    )


def _confirm_item(item: ItemBrief, awaited: Collection[str]) -> ItemBrief:
    item = replace(item, put=tuple(_confirm_motion(put) if put.decision.id in awaited else put for put in item.put))
    if item.item.id not in awaited:
        return item
    entry, outcome = item.unconfirmed_entry, item.recorded_outcome or item.outcome
    item = replace(item, outcome=outcome, recorded_outcome=None, unconfirmed_entry=None)
    if entry is None:
        return item
    if entry.is_approval:
        return replace(item, minutes_approved=True)
    return replace(
        item,
        ratification=read_held_answer(entry),
        outcome=outcome and replace(outcome, waiting_for=outcome.waiting_for - {Waiting.RATIFICATION}),
        conditions=replace(item.conditions, has_waiting_refusal=False),
    )


def _confirm_motion(put: PutBrief) -> PutBrief:
    outcome = put.recorded_outcome
    return put if outcome is None else replace(put, outcome=outcome, later_outcome=None)


# Find the issued file that holds the approved text of minutes from before drafts were stored.
# Such a file holds whatever its recipient could read, with nothing marked as confidential. It is therefore only used
# for an edition whose readers may see the whole of the meeting's business.


def find_issued_minutes(
    tx: Transaction, whole: MeetingBrief, edition: EditionBrief, language: str
) -> tuple[Paper, Source] | None:
    """Return the last copy of the final draft, or else the first approved copy, if the edition may use it."""
    has_decisions = all(decision.id in edition.decisions for decision in list_decisions(whole))
    is_complete = has_decisions and edition.items == list_items(whole)
    approved_at = whole.sitting.minutes_approved_at
    if edition.readers is not Readers.MEMBERS or not is_complete or approved_at is None:
        return None
    accepted = [correction.at for correction in whole.corrections if correction.taken]
    drafted_at = accepted[-1] if accepted else whole.sitting.minutes_sent_at
    day = whole.meeting.held_at.astimezone(ZoneInfo(whole.terms.time_zone)).date().isoformat()
    disputes = [item.disputed_at for item in whole.items if item.disputed_at]
    disputes += [put.disputed_at for item in whole.items for put in item.put if put.disputed_at]
    draft = approved = None
    for file in tx.all(Issued, body=whole.body.id, document="minutes", about=day):
        # The file must report the disputes that the meeting knew of when it approved the minutes, and no others.
        if file.language != language or any((at <= file.at) != (at <= approved_at) for at in disputes):
            continue
        tree = tx.verified_text(file.tree) if _is_whole_copy(tx, whole, edition, file.person) else None
        paper = None if tree is None else unpacked(tree)
        if isinstance(paper, Paper) and paper.at == drafted_at and file.at <= approved_at:
            draft = paper, Source.DRAFT
        elif isinstance(paper, Paper) and paper.at == approved_at:
            approved = approved or (paper, Source.ISSUED)
    return draft or approved


def _is_whole_copy(tx: Transaction, whole: MeetingBrief, edition: EditionBrief, person: str) -> bool:
    """Return whether a file for this person had all of the edition's business and no more. "" is the command line."""
    had_access = privy(tx, whole.body.id, person) or person in list_current_deputies(tx, whole.body.id)
    if person and (not had_access or _could_show_confidential_cost(tx, whole, edition)):
        return False
    return not any(is_item_hidden(tx, item, person) for item in edition.items) and all(
        can_read_decision(tx, decision, person) for decision in list_decisions(whole)
    )


def _could_show_confidential_cost(tx: Transaction, whole: MeetingBrief, edition: EditionBrief) -> bool:
    """A member's file gave each budget's balance, from which the cost of other confidential business follows."""
    approved_at = whole.sitting.minutes_approved_at or whole.now
    others = (tx.decision(key) for key in tx.decision_ids(whole.body.id) if key not in edition.decisions)
    return bool(whole.budgets) and any(
        decision.confidential is not None and decision.amount_pence and decision.opened_at <= approved_at
        for decision in filter(None, others)
    )
