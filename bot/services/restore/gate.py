"""Decide whether a request or a message has to wait, because its committee is on hold after a restore.

A restored record may lack a bar or a confidential marking, so only those who can accept the loss may read it.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.references import decision_typed
from bot.services.common.looking import get_viewer_roles
from bot.services.duties.lists import list_task_bodies
from bot.services.record.restored import check_may_accept
from storage.facts import Act
from storage.message_kinds import has_trait
from storage.message_traits import Restore

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator
    from datetime import datetime

    from storage.facts import Body
    from storage.store import Store
    from storage.transaction import Transaction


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
