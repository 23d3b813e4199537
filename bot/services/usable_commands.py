"""Which commands a person can use, for help and for the buttons on a committee's page.

This depends on their roles and the committee's rules, and not on what business is open. It grants nothing: each
service still checks its own permission.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import sets_agenda
from bot.rules.facts.record import Channel
from bot.services.bodies.practice import check_may_practise
from bot.services.common.looking import get_viewer_roles
from bot.services.common.permissions import PERMISSIONS
from bot.services.common.roles import Role
from bot.services.common.visibility import Shown, can_see
from bot.services.meetings.calling import list_draft_recipients, may_call
from bot.services.people.chairs_deputy import list_arranging_actors
from bot.services.people.in_body import roles_in
from bot.services.petitions.meeting_requests import find_extra_meeting_kind
from bot.services.read_models.register import may_open_in
from bot.services.record.signatories import names_for

if TYPE_CHECKING:
    from bot.services.people.in_body import TermsQuery
    from storage.facts import Body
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
