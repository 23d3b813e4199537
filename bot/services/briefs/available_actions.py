"""Work out which commands a person can use, and the ways in which they can have a committee decide something."""

from dataclasses import dataclass
from datetime import date

from bot.rules.calendar.notice import earliest
from bot.rules.conduct.meetings import sets_agenda
from bot.rules.facts.record import Channel
from bot.services.alternates.chairs_deputy import can_propose_deputy
from bot.services.bodies.practice import check_may_practise
from bot.services.checks.permissions import PERMISSIONS, Phase, Role
from bot.services.checks.visibility import Shown, can_see
from bot.services.decisions.form_data import OpeningBrief
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in, may_open_in
from bot.services.meetings.calling import CallingBrief, CallingQuery, calling, list_draft_recipients, may_call
from bot.services.participants.body_roles import TermsQuery, bodies_of, rank_committees, roles_in
from bot.services.participants.meeting_roles import days_off, list_arranging_actors, load_meeting, out_of_phase
from bot.services.participants.viewers import get_viewer_roles
from bot.services.petitions.meeting_requests import AskingQuery, find_extra_meeting_kind, list_callers, where_to_ask
from bot.services.results.signatories import names_for
from bot.services.shared_writes.refusals import MayQuery, why_not
from storage.facts import Body, Meeting
from storage.transaction import Transaction

_FOR_ANYONE = frozenset({"todo", "setup", "language", "notify", "link"})
_BY_VISIBILITY = {
    Shown.DECISION: ("vote", "status", "decisions", "explain", "clauses", "file"),
    Shown.AGENDA: ("meeting", "meetings", "agenda"),
    Shown.PEOPLE: ("members", "acting"),
    Shown.MINUTES: ("minutes", "actions", "web"),
    Shown.BUDGETS: ("budgets",),
}
_BY_PERMISSION = {
    "ballot": ("votes",),
    "interest": ("declare", "interests", "risks", "groups"),
    "presence": ("away",),
    "calendar-address": ("calendar",),
    "proposal": ("new", "attendance"),
    "recording": ("record",),
    "venue": ("reschedule",),
    "beginning": ("run",),
    "appointment": ("admin", "appoint"),
    "terms-change": ("terms",),
    "contact": ("outside",),
    "letterhead": ("letterhead",),
    "earlier": ("earlier",),
    "parent-naming": ("parent",),
    "report-up": ("report",),
    "publishing": ("publish",),
    "erasure": ("erase",),
    "channel-move": ("move",),
}


# Which commands a person can use, for help and for the buttons on a committee's page.
# This depends on their roles and the committee's rules, and not on what business is open. It grants nothing: each
# service still checks its own permission.


def list_usable_commands(tx: Transaction, query: TermsQuery) -> frozenset[str]:
    """Return the commands for the channel's committee if the person is on it, and otherwise for all of theirs."""
    person, here = query.act.person, tx.body_in_channel(query.channel) if query.channel else None
    own = [body for body in tx.bodies() if roles_in(tx, body, person) or get_viewer_roles(tx, body.id, person)]
    bodies = [body for body in own if body == here] or [*own, *filter(None, [here])]
    return _FOR_ANYONE.union(*(list_commands_in(tx, body, query.channel) for body in bodies))


def list_commands_in(tx: Transaction, body: Body, channel: str = "") -> frozenset[str]:
    """Return the commands that the acting user can use in one committee."""
    roles = roles_in(tx, body, tx.act.person)
    viewer = get_viewer_roles(tx, body.id, tx.act.person, channel)
    return frozenset().union(
        *(commands for shown, commands in _BY_VISIBILITY.items() if can_see(shown, viewer)),
        *(commands for act, commands in _BY_PERMISSION.items() if roles & PERMISSIONS[act].roles),
        _list_allowed_by_terms(tx, body, roles),
    )


def _list_allowed_by_terms(tx: Transaction, body: Body, roles: frozenset[Role]) -> list[str]:
    terms, person = tx.terms(body.terms), tx.act.person
    can_start = may_open_in(tx, body, person, Channel.REMOTE).met
    can_act_urgently = may_open_in(tx, body, person, Channel.URGENT).met
    can_chair = bool(roles & {Role.CHAIR, Role.VICE_CHAIR})
    is_ratified = any(rule.allowed and rule.needs_ratification for rule in terms.channels.values())
    is_agenda_setter = not set(sets_agenda(terms)).isdisjoint(list_arranging_actors(tx, body.id, terms, person))
    meeting_kinds = [
        kind
        for kind in terms.meetings.kinds
        if may_call(tx, body, terms, kind, "?").met or list_draft_recipients(tx, body, kind)
    ]
    allowed = {
        "vote": Role.ALTERNATE in roles,  # A deputy for one vote sees that vote, but nothing else of the committee's.
        "open": can_start,
        "again": can_start,
        "urgent": can_act_urgently,
        "withdraw": can_start or can_act_urgently or Role.CHAIR in roles,
        "extend": can_chair and terms.channels[Channel.REMOTE].allowed,
        "ratify": is_ratified and roles & PERMISSIONS["ratification"].roles,
        "practice": check_may_practise(tx, body, person) is None,
        "extraordinary": find_extra_meeting_kind(terms) in meeting_kinds,
        "dates": meeting_kinds,
        "reschedule": meeting_kinds,
        "invite": is_agenda_setter or roles & PERMISSIONS["invitation"].roles,
        "appoint": names_for(tx, body, person),
    }
    return [command for command, is_allowed in allowed.items() if is_allowed]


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
