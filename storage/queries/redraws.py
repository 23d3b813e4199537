"""Messages follow their subject: a transaction marks the sent messages about whatever it has changed.

Marking is cheap and generous. Delivery renders each marked message again, and edits it only if it is now different.

The marks extend to the other decisions on the same matter, the meetings that list them, and a meeting's unsettled
decisions. A change to who takes part, the register or a budget marks all the committee's unfinished business. A change
to a closed decision also marks the committee's unsigned requests, which show a balance. The kinds with `Edits.HISTORY`
are never marked.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import Boolean, and_, bindparam, case, func, literal_column, or_, select, text, union, union_all, update

from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Sql
from storage.facts.acts import OutboxMessage, Redraw, Turn
from storage.message_kinds import list_kinds
from storage.message_traits import Edits, Privacy, Sending
from storage.queries.outbox import IS_SENT_OR_WAITING, IS_UNCLAIMED, TABLE, build_redraw_values

SUMMARY = "write-up-summary"
"""A meeting's results so far. Spending waits for it, so what said so is redrawn once it is sent."""
MAX_RECEIPTS = 300
"""If more people than this have receipts for a vote, a change to the whole vote leaves their receipts alone."""
COMMITTEE_TABLES = frozenset({"absences", "appointments", "bodies", "budgets", "interests", "mandates"})
"""The tables of a committee's people, register and budgets. A change to one reaches all its unfinished business."""
MATTER_TABLES = frozenset(
    t.table_of(model).name for model in (t.AgendaItems, t.ItemConflicts, t.MatterQuestions, t.MatterRulings)
)
"""A request to sign or confirm can mention a bar on other business, so a change to one of these reaches them all."""
PARTY_COLUMNS = ("person", "given_by", "holder_person", "lodged_by", "nominated_by", "declared_by", "member", "owner")
"""The columns that name the people whom a row is about."""
_REFERENCES = frozenset({"decision", "meeting", *PARTY_COLUMNS})

_o = TABLE.c
_team: Any = bindparam("by_team")
_decisions, _items, _tabled, _answers = (
    t.table_of(table).c for table in (t.Decisions, t.AgendaItems, t.TabledDecisions, t.Ratifications)
)


def _prepare_related() -> Sql:
    """Build the query for the decisions and meetings whose messages show something of these ones."""
    is_decision: Any = literal_column("'decision'")
    is_meeting: Any = literal_column("'meeting'")
    changed = t.table_of(t.Decisions).alias("changed").c
    matters = select(changed.matter).where(changed.team == _team, among(changed.id, "decisions"))
    business = union_all(
        select(_tabled.decision).where(_tabled.team == _team, among(_tabled.meeting, "meetings")),
        select(_items.decision).where(_items.team == _team, among(_items.meeting, "meetings")),
    )
    is_closed: Any = literal_column("'closed'")
    label = case((_decisions.closed_at.is_(None), is_decision), else_=is_closed)
    decisions = select(label, _decisions.id).where(_decisions.team == _team)
    return union(
        decisions.where(among(_decisions.id, "decisions")),
        decisions.where(_decisions.matter.in_(matters)),
        decisions.where(_decisions.id.in_(business), _decisions.unsettled.is_(True)),
        select(is_meeting, _items.meeting).where(_items.team == _team, _items.matter.in_(matters)),
        select(is_meeting, _tabled.meeting).where(_tabled.team == _team, among(_tabled.decision, "decisions")),
        select(is_meeting, _answers.meeting).where(_answers.team == _team, among(_answers.decision, "decisions")),
    )


_SELECT_RELATED = _prepare_related()
_follows = text(" AND ".join(f"kind != {kind!r}" for kind in list_kinds(Edits.HISTORY)))
"""This avoids NOT IN, for which SQLite builds a temporary table on every ballot."""
_RECEIPT: Any = literal_column("'receipt'")
_is_receipt = _o.kind == _RECEIPT
_to_party = among(_o.to, "by_people")
_OWN: Any = literal_column(str(Redraw.OWN.value))


def _select_changed_bodies() -> Any:
    """Select each committee in which a result or a matter has changed, and so perhaps a balance or a bar."""
    changed, bodies = t.table_of(t.Decisions).alias("changed").c, t.table_of(t.Bodies).c
    return union_all(
        select(changed.body).where(
            changed.team == _team, among(changed.id, "by_decisions"), changed.closed_at.is_not(None)
        ),
        select(bodies.id).where(bodies.team == _team, among(bodies.id, "by_bodies")),
    )


def _select_unconfirmed_meetings() -> Any:
    """Select those committees' meetings that have an entry to be confirmed."""
    meetings, entries = t.table_of(t.Meetings).c, t.table_of(t.MeetingEntries).c
    waiting = select(entries.id).where(
        entries.team == _team, entries.meeting == meetings.id, entries.answered_at.is_(None)
    )
    return select(meetings.id).where(
        meetings.team == _team, meetings.body.in_(_select_changed_bodies()), waiting.exists()
    )


def _select_meetings_being_corrected() -> Any:
    """Select those committees' meetings that have a correction to be confirmed."""
    meetings, corrections = t.table_of(t.Meetings).c, t.table_of(t.RecordCorrections).c
    waiting = select(corrections.id).where(
        corrections.team == _team, corrections.meeting == meetings.id, corrections.state == literal_column("'waiting'")
    )
    return select(meetings.id).where(
        meetings.team == _team, meetings.body.in_(_select_changed_bodies()), waiting.exists()
    )


def _select_unsigned() -> Any:
    """Select those committees' unsigned decisions."""
    bodies, signatures = _select_changed_bodies(), t.table_of(t.Signatures).c
    signed = select(signatures.decision).where(
        signatures.team == _team, signatures.decision == _decisions.id, signatures.signed.is_(True)
    )
    return select(_decisions.id).where(
        _decisions.team == _team, _decisions.body.in_(bodies), text("unsettled"), ~signed.exists()
    )


def _prepare_mark_all() -> Sql:
    numbers = select(_o.number).where(_o.team == _team).correlate(None)
    crowded = (
        select(_o.decision)
        .where(_o.team == _team, among(_o.decision, "by_decisions"), _is_receipt)
        .group_by(_o.decision)
        .having(func.count(_o.to.distinct()) > literal_column(str(MAX_RECEIPTS)))
        .correlate(None)
    )
    of_decisions = numbers.where(among(_o.decision, "by_decisions"), _follows)
    marked = union_all(  # A union, because each part has its own index.
        of_decisions.where(or_(~_is_receipt, _to_party, _o.decision.not_in(crowded))),
        numbers.where(among(_o.meeting, "by_meetings"), _follows),
        numbers.where(among(_o.key, "by_keys")),
        numbers.where(
            _o.decision.in_(_select_unsigned()), text("kind IN ('signature-request', 'confirmation-request')")
        ),
        numbers.where(_o.meeting.in_(_select_unconfirmed_meetings()), text("kind = 'write-up-request'")),
        numbers.where(_o.meeting.in_(_select_meetings_being_corrected()), text("kind = 'correction-request'")),
    )
    to_channel = text("""substr("to", 1, 1) IN ('C', 'G')""")
    others: Any = literal_column(str(Redraw.OTHERS.value))
    redraw = case((or_(_to_party, to_channel, among(_o.key, "by_keys")), _OWN), else_=others)
    return update(TABLE).where(_o.number.in_(marked), IS_SENT_OR_WAITING).values(build_redraw_values(redraw))


_MARK_ALL = _prepare_mark_all()
_MARK_OWN = {
    name: (
        update(TABLE)
        .where(_o.team == _team, _o[name] == bindparam("by_subject"), _to_party, _follows, IS_SENT_OR_WAITING)
        .values(build_redraw_values(_OWN))
    )
    for name in ("decision", "meeting")
}


def _prepare_mark_changed_vote(is_recipient: Any) -> Sql:
    """Leave out earlier receipts by the index alone, so that a ballot costs the same however many came before it."""
    numbers = select(_o.number).where(_o.team == _team).correlate(None)
    theirs = numbers.where(_o.decision == bindparam("by_subject"), is_recipient, _follows)
    marked = union_all(
        theirs.where(_o.kind < _RECEIPT),
        theirs.where(_o.kind > _RECEIPT),
        numbers.where(_o.key == bindparam("by_receipt")),
    )
    # Where transactions overlap, the row's lock is what stops a sender from rendering it before this vote commits.
    needs_mark = or_(bindparam("locks_rows", type_=Boolean), ~IS_UNCLAIMED, _o.redraw > _OWN)
    return update(TABLE).where(_o.number.in_(marked), IS_SENT_OR_WAITING, needs_mark).values(build_redraw_values(_OWN))


_MARK_CHANGED_VOTE = _prepare_mark_changed_vote(_to_party)
_MARK_CHANGED_OWN_VOTE = _prepare_mark_changed_vote(_o.to == bindparam("by_voter"))


def _prepare_mark_after_sending(*conditions: Any) -> Sql:
    """Skip locked rows. The sender already holds its message's row, so waiting could deadlock with a ballot."""
    linked = select(_o.number).where(_o.team == _team, *conditions)
    was_claimed = _o.taken > literal_column("0")
    numbers = linked.where(was_claimed, IS_SENT_OR_WAITING).with_for_update(skip_locked=True).correlate(None)
    others: Any = literal_column(str(Redraw.OTHERS.value))
    return update(TABLE).where(_o.number.in_(numbers)).values(build_redraw_values(others))


_MARK_LINKED = _prepare_mark_after_sending(
    _o.decision == bindparam("by_subject"),
    text(f"kind IN ({', '.join(map(repr, list_kinds(Sending.LINKS_TO_CARD)))})"),
)
_MARK_OFFERS = _prepare_mark_after_sending(
    _o.decision == bindparam("by_subject"), _o.to == bindparam("by_to"), among(_o.kind, "by_kinds")
)
_unsettled = select(_decisions.id).where(
    _decisions.team == _team, _decisions.body == bindparam("by_subject"), _decisions.unsettled.is_(True)
)
_MARK_TO_CONFIRM = _prepare_mark_after_sending(
    _o.decision.in_(_unsettled),
    _o.to == bindparam("by_to"),
    _o.kind == literal_column("'confirmation-request'"),
    _o.key != bindparam("by_key"),
)
_MARK_ANNOUNCED = (
    _prepare_mark_after_sending(among(_o.decision, "by_subjects"), _follows),
    _prepare_mark_after_sending(among(_o.meeting, "by_subjects"), _follows, _o.kind != literal_column(repr(SUMMARY))),
)


_FROM_OUTSIDER: Any = literal_column(str(Turn.HIDES_FROM_OUTSIDER.value))
_FROM_READER: Any = literal_column(str(Turn.HIDES_FROM_READER.value))
_hides_from_reader = case((_o.turn == _FROM_OUTSIDER, _o.turn), else_=_FROM_READER)
_sent_about = {
    name: (_o.team == _team, _o[name] == bindparam("by_subject"), IS_SENT_OR_WAITING)
    for name in ("decision", "meeting")
}
_SELECT_RECIPIENTS = {name: select(_o.to).where(*about).distinct() for name, about in _sent_about.items()}
_HIDE_FIRST = {
    name: update(TABLE).where(*about).values(turn=case((_to_party, _hides_from_reader), else_=_FROM_OUTSIDER))
    for name, about in _sent_about.items()
}


def _prepare_mark_quoting() -> Sql:
    decisions = (_decisions.team == _team, among(_decisions.id, "by_subjects"))
    of_decisions = select(_decisions.body).where(*decisions)
    of_items = select(_items.body).where(_items.team == _team, among(_items.id, "by_subjects"))
    reports = t.table_of(t.SentUps).c  # A report quotes its sender's decisions, and its answer the parent's item.
    bodies = union_all(
        of_decisions,
        of_items,
        select(reports.parent).where(reports.team == _team, reports.body.in_(of_decisions)),
        select(reports.body).where(reports.team == _team, reports.parent.in_(of_items)),
    )
    made_confidential = select(_decisions.id).where(*decisions, _decisions.confidential.is_not(None))
    is_quoting = or_(
        and_(_o.body.in_(bodies), _is_one_of(list_kinds(Privacy.STORES_WORDS))),
        and_(_o.decision.in_(made_confidential), ~_is_one_of(list_kinds(Edits.IMPOSSIBLE))),
    )
    is_private = text("""substr("to", 1, 1) NOT IN ('C', 'G')""")
    others: Any = literal_column(str(Redraw.OTHERS.value))
    marked = update(TABLE).where(_o.team == _team, is_quoting, is_private, IS_SENT_OR_WAITING)
    return marked.values({**build_redraw_values(others), "turn": _hides_from_reader})


def _is_one_of(kinds: tuple[str, ...]) -> Any:
    return _o.kind.in_([literal_column(repr(kind)) for kind in kinds])


_MARK_QUOTING = _prepare_mark_quoting()


@dataclass(slots=True)
class Changes:
    """The subjects that a transaction has changed, the people whom the change is about, and single messages by key."""

    decisions: set[str] = field(default_factory=set)
    meetings: set[str] = field(default_factory=set)
    bodies: set[str] = field(default_factory=set)
    people: set[str] = field(default_factory=set)
    keys: set[str] = field(default_factory=set)
    matter_bodies: set[str] = field(default_factory=set)
    """The committees with a change in `MATTER_TABLES`."""
    confidences: set[str] = field(default_factory=set)
    """The decisions and agenda items that were made confidential or open."""
    hidden: list[tuple[str, str, Callable[[str], bool]]] = field(default_factory=list)
    """For newly confidential business: "decision" or "meeting", its ID, and a test of whether a person may read it."""

    def add(self, facts: Mapping[str, Any]) -> None:
        """Note the decision, meeting and people that an audit event's data or a row refers to."""
        for name in _REFERENCES.intersection(facts):
            if (value := facts[name]) and isinstance(value, str):
                subjects = {"decision": self.decisions, "meeting": self.meetings}
                subjects.get(name, self.people).add(value)

    def add_row(self, table: str, row: Mapping[str, Any]) -> None:
        own_column = {"decisions": "decision", "meetings": "meeting", "bodies": "body"}.get(table)
        facts = {**row, own_column: row["id"]} if own_column else row
        self.add(facts)
        if table in COMMITTEE_TABLES:
            self.bodies.add(facts["body"])
        elif table in MATTER_TABLES:
            self.matter_bodies.add(facts["body"])


def mark_all(link: DbConnection, team: str, changes: Changes) -> list[str]:
    """Mark every message about the changed subjects, and about the other business that shows something of them.

    Return the closed decisions among them.
    """
    subjects = {"decision": set(changes.decisions), "closed": set(), "meeting": set(changes.meetings)}
    if changes.decisions or changes.meetings:
        wanted = {"decisions": listed(changes.decisions), "meetings": listed(changes.meetings)}
        for name, ident in link.rows(_SELECT_RELATED, by_team=team, **wanted):
            subjects[name].add(ident)
    elif not (changes.keys or changes.matter_bodies):
        return []
    decisions = subjects["decision"] | subjects["closed"]
    values = {"by_decisions": decisions, "by_meetings": subjects["meeting"], "by_keys": changes.keys}
    values |= {"by_bodies": changes.matter_bodies, "by_people": changes.people}
    _mark(link, _MARK_ALL, team, **{name: listed(sorted(ids)) for name, ids in values.items()})
    return sorted(subjects["closed"])


def mark_quoting(link: DbConnection, team: str, changes: Changes) -> None:
    """Mark every direct message that may quote business whose confidentiality has changed, even if it is history."""
    if changes.confidences:
        _mark(link, _MARK_QUOTING, team, by_subjects=listed(sorted(changes.confidences)))


def hide_first(link: DbConnection, team: str, changes: Changes) -> None:
    """Put first the redraws that hide business: those that outsiders can see, and then the rest."""
    for name, subject, can_read in changes.hidden:
        recipients = [row[0] for row in link.rows(_SELECT_RECIPIENTS[name], by_team=team, by_subject=subject)]
        values = {
            "by_subject": subject,
            "by_people": listed(sorted(to for to in recipients if to[0] not in "CG" and can_read(to))),
        }
        link.at_the_end(("turn", team, repr(values)), _HIDE_FIRST[name], by_team=team, **values)


def mark_own(link: DbConnection, team: str, changes: Changes, last_receipt: str = "") -> None:
    """Mark only the messages that `changes.people` have about the changed subjects.

    If `last_receipt` gives a key, no other receipt is marked, because earlier ones already say that they were replaced.
    """
    for name, subjects in (("decision", changes.decisions), ("meeting", changes.meetings)):
        for subject in sorted(subjects):
            if last_receipt and name == "decision":
                _mark_changed_vote(link, team, changes, subject, last_receipt)
            else:
                _mark(link, _MARK_OWN[name], team, by_subject=subject, by_people=listed(sorted(changes.people)))


def _mark_changed_vote(link: DbConnection, team: str, changes: Changes, decision: str, receipt: str) -> None:
    """Usually the vote concerns only the voter, and a statement without a list of people is quicker."""
    vote = {"by_subject": decision, "by_receipt": receipt, "locks_rows": link.locks_rows}
    if len(changes.people) == 1:
        (voter,) = changes.people
        _mark(link, _MARK_CHANGED_OWN_VOTE, team, **vote, by_voter=voter)
    else:
        _mark(link, _MARK_CHANGED_VOTE, team, **vote, by_people=listed(sorted(changes.people)))


def mark_linked(link: DbConnection, team: str, decision: str) -> None:
    """Mark the messages that link to a card which has just been posted. They may have been rendered without it."""
    if link.change(_MARK_LINKED, by_team=team, by_subject=decision):
        link.posted = True


def mark_offers_to_vote(link: DbConnection, posted: OutboxMessage, kinds: tuple[str, ...]) -> None:
    """Mark the reader's messages of these kinds about the vote that they have just been asked for."""
    about = {"by_subject": posted.decision, "by_to": posted.to, "by_kinds": listed(kinds)}
    if link.change(_MARK_OFFERS, by_team=posted.team, **about):
        link.posted = True


def mark_requests_to_confirm(link: DbConnection, posted: OutboxMessage) -> None:
    """Mark the reader's other requests to confirm a result, since the one just posted may list it too."""
    if link.change(_MARK_TO_CONFIRM, by_team=posted.team, by_subject=posted.body, by_to=posted.to, by_key=posted.key):
        link.posted = True


def mark_announced(link: DbConnection, team: str, data: Mapping[str, object]) -> None:
    """Mark the messages about a meeting, and about the decisions in the summary of it that has just been posted."""
    subjects = listed([str(data.get("meeting", "")), *str(data.get("entries", "")).split()])
    for statement in _MARK_ANNOUNCED:
        if link.change(statement, by_team=team, by_subjects=subjects):
            link.posted = True


def _mark(link: DbConnection, statement: Sql, team: str, **values: object) -> None:
    """On PostgreSQL this is written after the audit log's head is locked, so two transactions cannot deadlock."""
    link.at_the_end(("mark", team, repr(values)), statement, by_team=team, **values)
    link.posted = True
