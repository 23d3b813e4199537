"""Put on hold each committee that lost something, tell its people, and make its requests and messages wait.

`pass_gate` is asked before every handler, Home, web page, calendar and new message. It finds the committee from the
request's IDs, reference or channel. A request that it lets through carries `Act.paused`, so that no list of committees
has a held one. The audit log also refuses writes, and `require_no_hold` refuses documents.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.rules.parsing.commands import decision_typed
from bot.rules.terms.parts import Terms
from bot.services.duties.lists import list_task_bodies
from bot.services.participants.body_roles import in_charge
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import signing_under
from bot.services.participants.viewers import get_viewer_roles
from bot.services.restore.acceptance import can_take_effect, doubt_decisions
from bot.services.restore.lost_changes import Change, History, count_votes, list_redo_lines
from bot.services.restore.protections import Erasures, close_public_access
from bot.services.restore.rulings import LostRuling, describe_rulings
from bot.services.shared_writes.messages import copy_outside, list_members
from bot.services.shared_writes.restored_bodies import BACKUP_RESTORED, Freeze, check_may_accept, freeze
from storage.facts import Act, Body, PersonKind
from storage.facts.addresses import OUTSIDE_PREFIX
from storage.message_keys import make_key
from storage.message_kinds import has_trait
from storage.message_traits import Restore
from storage.store import Store
from storage.transaction import Transaction

Entry = dict[str, str]
"""A decision in a notice: its `id`, its `ref`, its `title` unless that is confidential, and its `state`."""
_RESULT_STATES = frozenset({"result", "changed", "stopped"})
"""The states of an entry in which a signatory may have been told something that is no longer on record."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Loss:
    """What one body lost."""

    act: Act
    body: str
    history: History
    decisions: tuple[Entry, ...] = ()
    erasures: Erasures | None = None
    membership: tuple[Change, ...] = ()
    changes: Mapping[str, list[str]] = field(default_factory=dict)
    """The types of lost change that each person made or was the subject of."""
    rulings: tuple[LostRuling, ...] = ()
    stops: frozenset[str] = frozenset()
    """The decisions whose withdrawal or refusal the restore repeats, so that it is not lost."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Held:
    team: str
    name: str
    is_complete: bool
    decisions: tuple[Entry, ...]
    votes: int
    to_redo: tuple[str, ...]
    membership: tuple[Change, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LostBody:
    """A body that was set up after the backup."""

    act: Act
    body: str
    name: str
    channel: str
    since: str
    decisions: tuple[Entry, ...]
    people: tuple[str, ...] = ()
    """Everyone who made a change in it, or was the subject of one."""


def hold_and_notify(tx: Transaction, loss: Loss) -> Held:
    """Put a body on hold after a restore, and tell its channel, signatories, voters and officers what was lost."""
    body, history = tx.lock_body(loss.body), loss.history
    if body is None:
        raise LookupError(loss.body)
    missing = len(history.events) if history.is_complete else None
    without_link = set() if history.is_complete else close_public_access(tx, body)
    freeze(tx, Freeze(act=loss.act, body=body.id, missing=missing, since=history.since))
    facts = {"until": history.since.isoformat(), "complete": history.is_complete, "events": len(history.events)}
    tx.log(body.id, BACKUP_RESTORED, {**facts, "applied": True})
    doubt_decisions(tx, body.id, (entry["id"] for entry in loss.decisions if entry["state"] == "changed"))
    decisions = tuple(_mark_if_stopped(tx, entry) for entry in loss.decisions)

    terms = tx.terms(body.terms)
    data = {"body_name": body.name, "since": facts["until"], "zone": terms.time_zone, "complete": history.is_complete}
    notice = {**data, "decisions": list(decisions)}
    _post(tx, "restore-notice", body.id, body.channel, notice)
    if not history.is_complete or any(entry["state"] in _RESULT_STATES for entry in decisions):
        # A signatory need not be in the channel, and Slack does not notify them when an earlier message is corrected.
        for person in signing_under(tx, body.id, terms):
            _post(tx, "restore-notice", body.id, person, notice)
    own = {person: lines for person, lines in loss.changes.items() if _can_reach(tx, person)}
    titles = {row.id: str(row.shown_title) for row in terms.seats} | {row.id: str(row.title) for row in terms.attendees}
    membership = tuple({**change, "title": titles.get(change["place"], "")} for change in loss.membership)
    if to_redo := _list_to_redo(tx, loss):
        # A name is stored only if the backup lacks the person, so that erasing them later leaves none behind.
        changes = [{**change, "name": ""} if tx.person(change["person"]) else change for change in membership]
        chairs, secretariat = in_charge(tx, body.id, terms)
        for person in chairs | secretariat:
            redo = {"redo": list(to_redo), "membership": changes, "changes": own.pop(person, [])}
            if loss.rulings and not _had_left_office(tx, terms, loss, person):
                redo["rulings"] = describe_rulings(tx, loss.rulings, person)
            _post(tx, "restore-redo", body.id, person, {**notice, **redo})
    for person in sorted({*own, *without_link, *(() if history.is_complete else list_members(tx, body.id))}):
        _post(tx, "restore-votes", body.id, person, {**data, "changes": own.get(person, [])})
    return Held(
        team=tx.team,
        name=body.name,
        is_complete=history.is_complete,
        decisions=tuple(entry for entry in decisions if entry["state"] != "stopped" or entry["id"] not in loss.stops),
        votes=count_votes(history.events),
        to_redo=to_redo,
        membership=membership,
    )


def _mark_if_stopped(tx: Transaction, entry: Entry) -> Entry:
    """A changed decision needs no check if it is withdrawn, was refused or never passed."""
    decision = tx.decision(entry["id"]) if entry["state"] == "changed" else None
    return entry if decision is None or can_take_effect(tx, decision) else {**entry, "state": "stopped"}


def _had_left_office(tx: Transaction, terms: Terms, loss: Loss, person: str) -> bool:
    """Return whether someone is an officer again only because the restore lost their leaving."""
    places = {seat for seat, holder in tx.holders(loss.body).items() if holder == person and seat in terms.may_preside}
    if person in tx.officers(loss.body, SECRETARIAT):
        places.add(SECRETARIAT)
    own = [change for change in loss.membership if change["person"] == person]
    ended, made = ({change["place"] for change in own if change["state"] == state} for state in ("ended", "made"))
    return places <= ended and made.isdisjoint({*terms.may_preside, SECRETARIAT})


def notify_lost_body(tx: Transaction, lost: LostBody) -> LostBody:
    data = {"body_name": lost.name, "since": lost.since, "complete": True, "gone": True}
    _post(tx, "restore-notice", "", lost.channel, {**data, "decisions": list(lost.decisions)}, about=lost.body)
    for person in lost.people:
        if _can_reach(tx, person):
            _post(tx, "restore-notice", "", person, {**data, "decisions": []}, about=lost.body)
    return lost


def _can_reach(tx: Transaction, person: str) -> bool:
    """Someone outside Slack can't be told if their address was lost too. The officers are told of that instead."""
    known = tx.person(person)
    is_outside = known.kind is PersonKind.OUTSIDE if known else person.startswith(OUTSIDE_PREFIX)
    return not is_outside or tx.address_of(person) is not None


def _post(tx: Transaction, kind: str, body: str, to: str, data: Mapping[str, object], *, about: str = "") -> None:
    """Queue a restore notice. Restoring the same backup again updates the message instead of repeating it."""
    key = make_key(kind, f"{about or body}:{data['since']}", to)
    tx.post(kind, body=body, to=to, key=key, data=data, share=True)
    if body:
        copy_outside(tx, kind, body, f"{body}:{data['since']}", data, share=True)


def _list_to_redo(tx: Transaction, loss: Loss) -> tuple[str, ...]:
    to_redo = list_redo_lines(loss.history.events)
    erasures = loss.erasures
    if erasures and (erasures.has_unmatched or any(tx.text_of(text) is not None for text in erasures.texts)):
        to_redo.insert(0, "erasure")
    if not loss.history.is_complete and any(get_viewer_roles(tx, loss.body, a.person) for a in tx.addresses()):
        to_redo.append("old-addresses")
    return tuple(to_redo if loss.history.is_complete else ("unknown", *to_redo))


# Decide whether a request or a message has to wait, because its committee is on hold after a restore.
# A restored record may lack a bar or a confidential marking, so only those who can accept the loss may read it.


@dataclass(frozen=True, slots=True, kw_only=True)
class GateQuery:
    """A request, with whatever shows which committee it is about. If nothing does, it is about all the person's."""

    act: Act
    ids: Collection[str] = ()
    """The IDs of committees, or of anything that belongs to one."""
    text: str = ""
    channel: str = ""
    is_personal: bool = False
    """It is about the person's own settings, unless one of its IDs says otherwise."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pause:
    """The answer to a request that has to wait, with what the person can still do to protect themselves."""

    since: datetime
    zone: str
    own_body: str = ""
    """The committee's ID, if the person belongs to it and so may have interests to withhold."""
    feeds: tuple[str, ...] = ()
    """The committee of each calendar link that they can stop, or "" for the link to all their committees."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Passage:
    act: Act
    """The act to continue with. Its `paused` keeps the held committees out of every list."""
    pause: Pause | None = None


async def pass_gate(store: Store, query: GateQuery) -> Passage:
    """Check a request against the holds in its workspace. If there are none, that needs no query."""
    return await store.read(_check, query) if await store.has_hold(query.act.team) else Passage(act=query.act)


def _check(tx: Transaction, query: GateQuery) -> Passage:
    person, holds = query.act.person, tx.holds()
    paused = {body.id: body for body in tx.bodies() if body.id in holds and check_may_accept(tx, body, person)}
    if not paused:
        return Passage(act=query.act)
    about = set(_list_named(tx, query))
    if not (about or query.is_personal) and (own := {body.id for body in list_task_bodies(tx, person)}) <= set(paused):
        about = own
    waiting = next((body for body in paused.values() if body.id in about), None)
    pause = None if waiting is None else _describe_pause(tx, waiting, holds[waiting.id])
    return Passage(act=replace(query.act, paused=frozenset(paused)), pause=pause)


def _list_named(tx: Transaction, query: GateQuery) -> Iterator[str]:
    """Yield the committees that a request names. A reference counts by its key, so the answer reveals no decision."""
    for ident in query.ids:
        if (message := tx.message_to(query.act.person, ident)) is None:
            yield from tx.bodies_owning(ident)
        elif not has_trait(message.kind, Restore.NEVER_PAUSED) or message.decision:
            yield message.body
        else:
            yield ""  # It can be read, even by someone whose committees are all on hold.
    if query.is_personal:
        return
    typed = decision_typed(query.text)
    keys = {ref.rsplit("-", 2)[0] for ref in typed.refs} | {typed.other}
    channels = {query.channel, typed.card[0] if typed.card else ""}
    yield from (body.id for body in tx.bodies() if body.key in keys or body.channel in channels)


def _describe_pause(tx: Transaction, body: Body, since: datetime) -> Pause:
    person = tx.act.person
    return Pause(
        since=since,
        zone=tx.terms(body.terms).time_zone,
        own_body=body.id if get_viewer_roles(tx, body.id, person) else "",
        feeds=tuple(feed.body or "" for feed in tx.feeds_of(person) if feed.body in (None, body.id)),
    )
