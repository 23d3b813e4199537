"""Build a person's daily digest from the duties that are still outstanding, and refresh it as they are done."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY
from bot.rules.days.reminders import RungKind, is_quiet, next_morning
from bot.rules.schema.calendar import CALENDAR_DUTIES, OWN
from bot.services.agenda.adding_items import agenda_waits_for
from bot.services.agenda.yearly_business import is_agreed
from bot.services.duties.duty import Duty, once_owed
from bot.services.duties.lists import load_names
from bot.services.duties.meeting_duties import ACCURACY, CALL_FOR_ITEMS, MINUTES, PAPERS
from bot.services.duties.task_cache import load_all_tasks
from bot.services.duties.tasks import horizon, missed_alike
from bot.services.matters.interests import awaits_answer, find_entry
from bot.services.meetings.apologies import chair_is_covered, has_arranged_cover
from bot.services.participants.contacts import clocks_of
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off, load_meeting
from bot.services.participants.recusals import list_declared_at
from bot.services.reminders.reminders import digest_key, has_weekly_list, list_readers, not_gone, owed_now
from bot.services.reminders.repeated_requests import asked_since
from bot.services.results.denials import ratified_since
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import list_uncast_proxies
from storage.facts import Act, ActionPoint, Body, DecisionState, MinutesState, OfferState, SittingState
from storage.facts.around_meetings import NothingDeclared
from storage.facts.digests import Reminder, Shown, Standing, ToldLine
from storage.facts.duties import DutyDone
from storage.transaction import Transaction

_ORDER = tuple(RungKind)
MAX_NAMES = 6

KEPT = 31 * DAY
"""For this long, a digest is updated whenever a task is completed or reopened."""
OWED_KEPT = 366 * DAY
"""For this long, rows still shown as outstanding are updated, so that no one acts on a finished task."""


class Became(StrEnum):
    DONE = "done"
    CLOSED = "closed"
    """The duty has ended, and the record doesn't show that anyone did it."""
    MISSED = "missed"
    MEETING_PASSED = "meeting-passed"
    NOT_NEEDED = "not-needed"
    NOT_RATIFIED = "not-ratified"
    WITH_OTHERS = "with-others"
    """The duty is still outstanding, but no longer concerns the reader."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ended:
    """How a duty ended. `by` is who completed it, marked it or now owns it, and is empty if that is unknown."""

    became: Became
    by: tuple[str, ...] = ()


DONE, MISSED, NOT_NEEDED = (Ended(became=outcome) for outcome in (Became.DONE, Became.MISSED, Became.NOT_NEEDED))
CLOSED = Ended(became=Became.CLOSED)


def what_became(tx: Transaction, line: ToldLine, said: Mapping[str, DutyDone], still: Duty | None) -> Ended:
    """Return the outcome of a digest line whose duty the reader no longer has.

    `said` holds completion records by duty key. `still` is the duty, if it is now outstanding for other people.
    """
    if still is not None:
        return Ended(became=Became.WITH_OTHERS, by=still.owners)
    record = said.get(line.duty) or said.get(f"{line.duty}:{line.person}")
    if record is not None:
        return Ended(became=Became.DONE if record.needed else Became.NOT_NEEDED, by=(record.person,))
    if is_agreed(tx, line.body, line.duty):
        return DONE
    name, about, *rest = line.duty.split(":")
    if name in _OWN_OUTCOMES:
        return _OWN_OUTCOMES[name](tx, about)
    if line.ref:
        return _find_decision_outcome(tx, line, about, rest)
    if line.held_at is not None:
        ended = _find_meeting_outcome(tx, line, about)
        return Ended(became=Became.MEETING_PASSED) if ended == MISSED and line.held_at <= tx.now() else ended
    if line.name in CALENDAR_DUTIES or line.name == OWN:
        return MISSED if line.due <= tx.now() else NOT_NEEDED
    return CLOSED


def _find_action_outcome(tx: Transaction, ident: str) -> Ended:
    action = tx.get(ActionPoint, ident)
    if action is not None and action.removed_at is not None:
        return NOT_NEEDED
    return _done_if(action and action.done_at, CLOSED)


def _find_cover_outcome(tx: Transaction, ident: str) -> Ended:
    mandate = tx.mandate(ident)
    return _done_if(mandate and mandate.answered_at and not mandate.presumed, CLOSED)


def _find_ruling_outcome(tx: Transaction, ident: str) -> Ended:
    interest = find_entry(tx, ident)
    return _done_if(interest and not awaits_answer(interest), CLOSED)


_OWN_OUTCOMES: Mapping[str, Callable[[Transaction, str], Ended]] = {
    "action": _find_action_outcome,
    "answer-mandate": _find_cover_outcome,
    "answer-mandate-proxy": _find_cover_outcome,
    "rule-on-item": _find_ruling_outcome,
}
"""For each duty whose key names a record of its own, a function that reads its outcome from that record."""


def _find_decision_outcome(tx: Transaction, line: ToldLine, about: str, key_parts: Iterable[str]) -> Ended:
    decision = tx.decision(about)
    if decision is None or decision.current_state is DecisionState.WITHDRAWN:
        return NOT_NEEDED
    if line.name == "ratification":
        answer = ratified_since(tx, decision)
        return MISSED if answer is None else DONE if answer.ratified else Ended(became=Became.NOT_RATIFIED)
    facts = load_facts(tx, decision)
    if line.name == "signature":
        signed = facts.signature is not None and facts.signature.signed
        return Ended(became=Became.DONE, by=(facts.signature.person,)) if signed and facts.signature else NOT_NEEDED
    if line.name == "casting-vote":
        return _done_if(facts.casting, CLOSED)
    if line.name not in _UNANSWERED:
        return CLOSED
    subject = next(iter(key_parts), "")
    if not _UNANSWERED[line.name](facts, subject):
        is_uncast = line.name == "vote-proxy" and all(vote.proxy != subject for vote in facts.proxy_votes)
        return CLOSED if is_uncast else DONE
    return CLOSED if decision.state is DecisionState.OPEN else MISSED


_UNANSWERED: Mapping[str, Callable[[DecisionFacts, str], bool]] = {
    "vote": lambda facts, seat: seat not in facts.answered,
    "consent": lambda facts, seat: seat not in facts.consensus,
    "move-to-vote": lambda facts, _: facts.consenting,
    "rule-on-conflict": lambda facts, ident: any(c.id == ident and c.ruling is None for c in facts.conflicts),
    "answer-nomination": lambda facts, ident: any(n.id == ident and _is_unanswered(n.state) for n in facts.nominations),
    "answer-proxy": lambda facts, ident: any(p.id == ident and _is_unanswered(p.state) for p in facts.proxies),
    "vote-proxy": lambda facts, ident: any(p.id == ident for p in list_uncast_proxies(facts)),
}
"""For each duty that ends when its decision closes, a check for whether it was left undone."""


def _is_unanswered(state: OfferState) -> bool:
    return state not in {OfferState.ACCEPTED, OfferState.DECLINED}


def _find_meeting_outcome(tx: Transaction, line: ToldLine, about: str) -> Ended:
    facts = load_meeting(tx, about, lock=False)
    if facts is None:
        return CLOSED
    if facts.sitting.state is SittingState.STOOD_DOWN:
        return NOT_NEEDED
    name = line.duty.partition(":")[0]
    if name in _MEETING_OUTCOMES:
        return _MEETING_OUTCOMES[name](tx, facts, line.person)
    return MISSED if line.name == OWN else CLOSED


def _done_if(done: object, otherwise: Ended = MISSED) -> Ended:
    return DONE if done else otherwise


def _has_declared(tx: Transaction, facts: MeetingFacts, person: str) -> bool:
    nil_returns = {entry.person for entry in tx.all(NothingDeclared, meeting=facts.meeting.id)}
    return person in nil_returns | {entry.declared_by for entry in list_declared_at(tx, facts.meeting.id)}


def _find_item_outcome(tx: Transaction, facts: MeetingFacts, person: str) -> Ended:
    """Return done if the person proposed an item, or else not needed, because items are optional."""
    return _done_if(any(item.proposed_by == person for item in tx.items(facts.meeting.id)), NOT_NEEDED)


def _find_accuracy_outcome(tx: Transaction, facts: MeetingFacts, person: str) -> Ended:
    """Return done if the person corrected the draft, not needed if it is approved, and otherwise missed."""
    corrected = any(correction.person == person for correction in tx.corrections(facts.meeting.id))
    return _done_if(corrected, NOT_NEEDED if facts.sitting.minutes is MinutesState.APPROVED else MISSED)


_MEETING_OUTCOMES: Mapping[str, Callable[[Transaction, MeetingFacts, str], Ended]] = {
    "agenda-items": _find_item_outcome,
    "items-asked": _find_item_outcome,
    CALL_FOR_ITEMS: lambda _tx, facts, _: NOT_NEEDED if facts.sitting.agenda_agreed_at else MISSED,
    PAPERS: lambda _tx, facts, _: _done_if(facts.sitting.papers_sent_at),
    "agenda": lambda tx, facts, _: _done_if(facts.sitting.agenda_agreed_at or not agenda_waits_for(tx, facts)),
    "declarations": lambda tx, facts, person: _done_if(_has_declared(tx, facts, person)),
    "apologies-cover": lambda tx, facts, person: _done_if(
        all(has_arranged_cover(tx, facts, seat) for seat in facts.seats_of(person))
    ),
    "chair-cover": lambda tx, facts, _: _done_if(chair_is_covered(tx, facts)),
    "begin": lambda _tx, facts, _: _done_if(facts.sitting.began_at, CLOSED),
    "run": lambda _tx, facts, _: _done_if(facts.sitting.closed_at, CLOSED),
    "stand-down": lambda _tx, _facts, _: NOT_NEEDED,
    MINUTES: lambda _tx, facts, _: _done_if(facts.sitting.minutes is not MinutesState.NONE, NOT_NEEDED),
    ACCURACY: _find_accuracy_outcome,
    "minutes-approval": lambda _tx, facts, _: _done_if(facts.sitting.has_approved_minutes),
}
"""For each duty that ends with a meeting whether or not it was done, a function that gives its outcome."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestQuery:
    """A query for the acting person's digest on their local `day`.

    It covers reminders from the day `first`, which is usually the same day.
    """

    act: Act
    day: date
    first: date


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestLine:
    """One duty in a digest. `kind` is the role in which the reader is reminded, and `yours` whether they own it."""

    owed: Duty
    body: Body
    zone: str
    kind: RungKind
    yours: bool
    late: bool
    earlier: tuple[Duty, ...] = ()
    """Earlier missed occurrences of the same duty, which share this line."""
    entered: Duty | None = None
    """The occurrence that the reminder was queued for, if the line stands for a missed series."""
    asked_apart: bool = False
    """Whether a separate message has since asked for this duty, so that an unsent digest should omit it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SettledLine:
    """A duty that a sent digest listed, and that needs nothing more from the reader."""

    owed: Duty
    body: Body
    ended: Ended = DONE


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestBrief:
    """A person's reminders for one day, ordered by deadline.

    `settled` lists the duties that have ended since the digest was sent, as they were worded then. `overtaken` means
    that it is too late in the person's time zone to send it, so its contents move to a later digest.
    """

    person: str
    day: date
    lines: tuple[DigestLine, ...]
    overtaken: bool = False
    settled: tuple[SettledLine, ...] = ()
    is_weekly: bool = False
    """Whether it is an officer's list for the week."""
    names: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class CarryOver:
    """Command to move the acting person's unsent digest into a later one. The days are as in `DigestQuery`."""

    act: Act
    day: date
    first: date


def digest_query(act: Act, data: Mapping[str, object]) -> DigestQuery:
    """Build the query for the digest that an outbox message's data describes."""
    day = date.fromisoformat(str(data["day"]))
    return DigestQuery(act=act, day=day, first=date.fromisoformat(str(data.get("first", day))))


def digest(tx: Transaction, query: DigestQuery) -> DigestBrief:
    """Return a person's digest, without duties that have since been done, closed, withdrawn or reassigned."""
    person = query.act.person
    by_body: dict[str, list[Reminder]] = {}
    for reminder in tx.reminders(person, query.first, query.day):
        if reminder.body not in query.act.paused:
            by_body.setdefault(reminder.body, []).append(reminder)
    tx.together("bodies", by_body)
    owed = _owed_in(tx, [body for ident in by_body if (body := tx.body(ident)) is not None])
    lines = [line for body, duties in owed for line in _build_lines(tx, body, duties, by_body[body.id])]
    covered = {(duty.body, duty.key) for line in lines for duty in line.earlier}
    asked_apart = {(line.owed.body, line.owed.key) for line in lines if line.asked_apart}
    if asked_apart and not ((message := tx.standing(digest_key(person, query.day))) and message.sent):
        covered |= asked_apart
    lines = [line for line in lines if (line.owed.body, line.owed.key) not in covered]
    lines = list({(line.owed.body, line.owed.key): line for line in lines}.values())
    lines.sort(key=lambda line: (line.owed.due, line.owed.key))
    now, zone = tx.now(), _find_zone(tx, person, tuple(by_body))
    late = zone is not None and (now.astimezone(zone).date() > query.day or is_quiet(now, zone))
    settled = _list_settled(tx, query, covered | {(line.body.id, line.owed.key) for line in lines})
    duties = [*(line.owed for line in lines), *(line.owed for line in settled)]
    people = [named for duty in duties for named in (*duty.owners[:MAX_NAMES], duty.declarer) if named]
    bodies = [body for ident in by_body if (body := tx.body(ident)) is not None]
    return DigestBrief(
        person=person,
        day=query.day,
        lines=tuple(lines),
        overtaken=late,
        settled=settled,
        is_weekly=has_weekly_list(tx, bodies, person, query.day),
        names=load_names(tx, people),
    )


def _list_settled(tx: Transaction, query: DigestQuery, still: Collection[tuple[str, str]]) -> tuple[SettledLine, ...]:
    """Return the distinct duties that ended after this digest was sent, with their outcomes."""
    stored = tx.settled_lines(query.act.person, query.first, query.day)
    gone = {(entry.body, entry.duty): entry for entry in stored if (entry.body, entry.duty) not in still}
    bodies = [body for ident in dict.fromkeys(ident for ident, _ in gone) if (body := tx.body(ident)) is not None]
    settled: dict[tuple[str, str], SettledLine] = {}
    for body, owed in _owed_in(tx, bodies):
        lines = [entry for entry in gone.values() if entry.body == body.id]
        current, terms = {duty.key: duty for duty in owed}, tx.terms(body.terms)
        completed = {entry.key: entry for entry in tx.duties_done(body.id, min(entry.due_on for entry in lines))}
        for entry in lines:
            ended = what_became(tx, entry, completed, current.get(entry.duty))
            settled[entry.body, entry.duty] = SettledLine(owed=once_owed(entry, terms), body=body, ended=ended)
    return tuple(settled[key] for key in gone if key in settled)


def carry_over(tx: Transaction, command: CarryOver) -> date | None:
    """Move a digest's reminders into the next digest that can be sent, and return that digest's date.

    Return None if there were no reminders. Several missed digests merge into one.
    """
    person = command.act.person
    bodies = tuple(dict.fromkeys(entry.body for entry in tx.reminders(person, command.first, command.day)))
    zone, now = _find_zone(tx, person, bodies), tx.now()
    body = tx.body(bodies[0]) if bodies else None
    if zone is None or body is None:
        return None
    off = days_off(tx.terms(body.terms), now)
    day, at = not_gone(tx, person, next_morning(now, zone, off), zone, off)
    key = digest_key(person, day)
    _, data = tx.waiting_message(key)
    first = min(command.first.isoformat(), str(data.get("first", command.first)))
    payload = {"day": day.isoformat(), "first": first}
    tx.post("digest", body="", to=person, key=key, data=payload, reminder=True, not_before=at, share=True)
    return day


def _find_zone(tx: Transaction, person: str, bodies: tuple[str, ...]) -> ZoneInfo | None:
    """Return the person's time zone, using the first body's terms for the default."""
    body = tx.body(bodies[0]) if bodies else None
    return None if body is None else clocks_of(tx.person(person), tx.terms(body.terms))


def _owed_in(tx: Transaction, bodies: Collection[Body]) -> Iterator[tuple[Body, tuple[Duty, ...]]]:
    """Yield each body with its outstanding duties that are near enough to need a reminder."""
    duties = load_all_tasks(tx, bodies)
    for body in bodies:
        until = horizon(tx.terms(body.terms), tx.now())
        yield body, tuple(duty for duty in duties[body.id] if duty.due <= until)


def _build_lines(
    tx: Transaction, body: Body, duties: Iterable[Duty], entered: Iterable[Reminder]
) -> Iterator[DigestLine]:
    """Yield a person's digest lines for one body. A duty queued twice appears at its higher escalation step."""
    now, terms = tx.now(), tx.terms(body.terms)
    owed = {duty.key: duty for duty in duties}
    last = {entry.duty: entry for entry in sorted(entered, key=lambda entry: _ORDER.index(entry.kind))}
    for key, entry in last.items():
        duty = owed.get(key)
        if duty is not None and entry.person in list_readers(tx, body, duty, entry.kind):
            yours, late = entry.person in duty.owners, duty.due <= now
            series = missed_alike(duty, owed.values(), now) if entry.rung_on > duty.on else ()
            missed = tuple(earlier for earlier in series if earlier.on < entry.day)  # A sent digest does not grow.
            apart = asked_since(duty, entry.rung_on, now)
            line = DigestLine(
                owed=duty, body=body, zone=terms.time_zone, kind=entry.kind, yours=yours, late=late, asked_apart=apart
            )
            yield replace(line, owed=missed[-1], earlier=missed[:-1], entered=duty) if missed else line


@dataclass(frozen=True, slots=True, kw_only=True)
class RedrawDigests:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """Digest lines whose displayed state is out of date. `busy` means that some are being sent and must wait."""

    lines: tuple[tuple[ToldLine, str, Shown, bool], ...]
    """Each entry is a line, its digest's key, its new state and whether it is overdue."""
    busy: bool


def told_changes(tx: Transaction, body: Body, owed: Sequence[Duty], now: datetime) -> Changes:
    """Return the body's digest lines whose state no longer matches the outstanding duties. Read-only."""
    stored = tx.told_in(body.id, now.date() - KEPT, now.date() - OWED_KEPT)
    by_key = {duty.key: duty for duty in owed} if stored else {}
    audience: dict[tuple[str, RungKind], tuple[str, ...]] = {}
    lines, busy = [], False
    for line in stored:
        duty = by_key.get(line.duty)
        if duty is not None and (line.duty, line.kind) not in audience:
            audience[line.duty, line.kind] = list_readers(tx, body, duty, line.kind)
        still = line.person in audience.get((line.duty, line.kind), ())
        if still is (line.shown is Shown.OWED):
            continue
        key, status = _find_digest(tx, line, now)
        if status is not None and status.busy:
            busy = True
            continue
        gone = Shown.SETTLED if status is not None and status.sent else Shown.DROPPED
        lines.append((line, key, Shown.OWED if still else gone, line.late))
    return Changes(lines=tuple(lines), busy=busy)


def redraw_digests(tx: Transaction, command: RedrawDigests) -> int:
    """Refresh each digest in which a task was finished or reopened, and return how many rows changed.

    A line that was settled before its digest was sent never appeared in it. No new message is sent.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    changes = told_changes(tx, body, owed_now(tx, body, now), now)
    stale = set()
    for line, key, shown, _ in changes.lines:
        tx.show_line(line.number or 0, shown)
        if Shown.SETTLED in {line.shown, shown}:
            stale.add(key)
    for key in sorted(stale):
        tx.redraw(key=key)
    return len(changes.lines)


def _find_digest(tx: Transaction, line: ToldLine, now: datetime) -> tuple[str, Standing | None]:
    """Return the key and status of the digest that holds a line: its own day's, or later if that was not sent."""
    day, key, status = line.day, "", None
    while day <= max(line.day, now.date() + DAY):
        key = digest_key(line.person, day)
        status = tx.standing(key)
        if status is not None and (status.sent or status.busy):
            break
        day += DAY
    return key, status
