"""The ways in which a person can have a committee decide something."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.calendar.notice import earliest
from bot.rules.facts.record import Channel
from bot.services.alternates.members_choice import can_propose_deputy
from bot.services.common.roles import Phase, Role
from bot.services.meetings.calling import CallingBrief, CallingQuery, calling
from bot.services.people.at_meeting import days_off, load_meeting, out_of_phase
from bot.services.people.in_body import bodies_of, roles_in
from bot.services.people.meeting_refusals import MayQuery, why_not
from bot.services.people.presets import rank_committees
from bot.services.petitions.meeting_requests import AskingQuery, find_extra_meeting_kind, list_callers, where_to_ask
from bot.services.read_models.register import BodiesQuery, bodies_to_open_in, may_open_in

if TYPE_CHECKING:
    from datetime import date

    from bot.services.decisions.proposal import OpeningBrief
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionRoutes:
    """What one committee's rules allow the reader to do. `committees` are all of the reader's."""

    committees: tuple[Body, ...]
    vote: OpeningBrief
    can_act_urgently: bool
    meeting_kind: str
    """The kind of meeting that is called outside the schedule, or "" if the rules have none."""
    calling: CallingBrief | None
    """None if the reader can neither call nor draft that kind of meeting."""
    can_petition: bool
    """The rules oblige a meeting if enough members request it."""
    is_member: bool
    next_meeting: Meeting | None
    """The next meeting to whose agenda the reader can add an item."""
    callers: tuple[str, ...] = ()
    """The names of the people who may call a meeting of `meeting_kind`."""
    earliest: date | None = None
    """The first date for such a meeting, if it were called now."""
    can_propose_deputy: bool = False
    """The Chair is away with no deputy, and the reader can ask the members to name one."""


def list_openings(tx: Transaction, query: BodiesQuery) -> tuple[OpeningBrief, ...]:
    """List the person's committees, starting with the one that the query or its channel names."""
    return tuple(
        opening
        for body in _list_committees(tx, query, can_open_first=True)
        for opening in bodies_to_open_in(tx, BodiesQuery(act=query.act, body=body.id, way=query.way, after=query.after))
    )


def read_routes(tx: Transaction, query: BodiesQuery) -> DecisionRoutes | None:
    """Return the routes in the committee that the query names, or else in the likeliest one. None if there is none."""
    act, committees = query.act, _list_committees(tx, query)
    if not committees:
        return None
    body = committees[0]
    (vote,) = bodies_to_open_in(tx, BodiesQuery(act=act, body=body.id))
    kind = find_extra_meeting_kind(vote.terms)
    call = calling(tx, CallingQuery(act=act, body=body.id, kind=kind, settled=True))
    callers = list_callers(tx, body, vote.terms, kind)
    people, now = tx.people(callers), tx.now()
    return DecisionRoutes(
        committees=tuple(sorted(committees, key=lambda committee: committee.key)),
        vote=vote,
        can_act_urgently=bool(may_open_in(tx, body, act.person, Channel.URGENT).met),
        meeting_kind=kind,
        calling=call if call is not None and kind in call.kinds and call.only_past is None else None,
        is_member=Role.HOLDER in roles_in(tx, body, act.person),
        can_petition=where_to_ask(tx, AskingQuery(act=act, body=body.id)) is not None,
        next_meeting=_find_next_meeting(tx, body, query),
        callers=tuple(sorted(people[person].name if person in people else person for person in callers)),
        earliest=earliest(vote.terms, kind=kind, given=now, holidays=days_off(vote.terms, now)) if kind else None,
        can_propose_deputy=can_propose_deputy(tx, body),
    )


def _list_committees(tx: Transaction, query: BodiesQuery, *, can_open_first: bool = False) -> list[Body]:
    """Put the named committee first, and then the others in the order in which forms preset them."""
    person = query.act.person
    named = tx.body(query.body) or (tx.body_in_channel(query.channel) if query.channel else None)
    others = [body for body in bodies_of(tx, person) if named is None or body.id != named.id]
    others = rank_committees(tx, person, others)
    if can_open_first:
        others.sort(key=lambda body: not may_open_in(tx, body, person, query.way).met)
    return [named, *others] if named else others


def _find_next_meeting(tx: Transaction, body: Body, query: BodiesQuery) -> Meeting | None:
    for meeting in tx.meetings(body.id, after=tx.now()):
        facts = load_meeting(tx, meeting.id, lock=False)
        if facts is not None and out_of_phase(facts, Phase.OPEN) is None:
            refusal = why_not(tx, MayQuery(act=query.act, meeting=meeting.id, to="agenda-item"))
            return meeting if refusal is None else None
    return None
