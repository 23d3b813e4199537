"""Work out a viewer's roles in a body, and which of its decisions and members they may know of."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta

from bot.rules.parsing.commands import Argument, decision_typed, split_argument
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Shown, can_see
from bot.services.participants.cover import is_current
from storage.facts import Act, Body, Decision, OfferState
from storage.transaction import Transaction

LIVE_OFFER_STATES = frozenset({OfferState.OFFERED, OfferState.ACCEPTED})


def get_viewer_roles(tx: Transaction, body: str, person: str, channel: str = "") -> frozenset[Role]:
    """Return the roles in a body of a person making a request in `channel`. A stranger has none.

    Being asked to act on a single decision gives no role in the body. That person can see only the one decision.
    """
    stored_body = tx.body(body)
    has_role = {
        Role.HOLDER: any(body_id == body for body_id, _ in tx.seats_of(person)),
        Role.OFFICER: any(body_id == body for body_id, _ in tx.offices_of(person)),
        Role.ALTERNATE: any(
            (mandate.body, mandate.person) == (body, person) and is_current(tx, mandate)
            for mandate in tx.mandates_of(person)
        ),
        Role.ATTENDEE: person in tx.attendees(body).values(),
        Role.IN_CHANNEL: stored_body is not None and bool(channel) and stored_body.channel == channel,
    }
    return frozenset(role for role, held in has_role.items() if held)


def can_see_in_body(tx: Transaction, shown: Shown, body: str, person: str, channel: str = "") -> bool:
    """Return whether a person making a request in `channel` may see this kind of information in the body."""
    return can_see(shown, get_viewer_roles(tx, body, person, channel))


def drop_one_off_alternate_role(tx: Transaction, body: str, person: str, roles: frozenset[Role]) -> frozenset[Role]:
    """Remove the alternate role from someone who acts on a single decision only, and so sees no more of the body."""
    return roles if Role.ALTERNATE in get_viewer_roles(tx, body, person) else roles - {Role.ALTERNATE}


def list_visible_bodies(tx: Transaction, shown: Shown, person: str, channel: str = "") -> tuple[Body, ...]:
    """Return the bodies in which the person may see `shown`. In a body's own channel, only that body is considered."""
    channel_body = tx.body_in_channel(channel) if channel else None
    candidates = (channel_body,) if channel_body else tx.bodies()
    return tuple(body for body in candidates if can_see_in_body(tx, shown, body.id, person, channel))


def find_visible_decision(tx: Transaction, named: str, person: str, channel: str = "") -> Decision | None:
    """Find a decision by ID, reference or card link. Return None unless the person may know that it exists.

    An empty `person` means the application itself, which sees everything. A guest invited for an agenda item sees only
    the decisions under that item. The same queries run in every case, so that response time does not tell an outsider
    whether the decision exists.
    """
    decision = tx.decision(named) or _find_by_typed_reference(tx, named)
    if not person:
        return decision
    decision_id, body = (decision.id, decision.body) if decision else ("", "")
    tabled = tx.tabled(decision_id)
    participants = {
        decision.opened_by if decision else "",
        *(
            nomination.person
            for nomination in tx.nominations(decision=decision_id)
            if nomination.state in LIVE_OFFER_STATES
        ),
        *(proxy.holder_person for proxy in tx.proxies(decision_id) if proxy.state in LIVE_OFFER_STATES),
        person if tx.has_ballot(decision_id, person) else "",
    }
    invitations = tx.invitations(tabled.meeting if tabled else "")
    item = tabled.item if tabled else ""
    invited = (
        {Role.INVITED}
        if any((invitation.item, invitation.person) == (item, person) for invitation in invitations)
        else set()
    )
    involved = {Role.INVOLVED} if tx.elector_seats(decision_id, person) or person in participants else set()
    visible = (
        can_see(Shown.DECISION, get_viewer_roles(tx, body, person, channel) | involved),
        can_see(Shown.ITEM, frozenset(invited)),
    )
    return decision if any(visible) or _has_deputised_on_ratification(tx, decision_id, person) else None


def _has_deputised_on_ratification(tx: Transaction, decision: str, person: str) -> bool:
    """A deputy's cover may end with the meeting, but they can still object to how it recorded them."""
    answer = tx.ratification(decision)
    if answer is None or answer.vote is None or not answer.vote.acting:
        return False
    given_at = tx.answer_given_at(answer)
    # Attendance that is reported with an answer can be stored just after it.
    lists = (tx.present_seats(answer.meeting, until=moment) for moment in (given_at, given_at + timedelta(seconds=1)))
    return any(present.get(seat) == person for present in lists for seat in answer.vote.acting)


def _find_by_typed_reference(tx: Transaction, text: str) -> Decision | None:
    parsed = decision_typed(text)
    if parsed.card is not None:
        return tx.decision(tx.decision_of_card(*parsed.card) or "")
    return tx.decision_by_ref(next(iter(parsed.refs), parsed.other))


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatedQuery:
    """A request for a body's members. `body` is the ID of the body or of one of its meetings.

    It defaults to the body in `channel`, or else the user's only body.
    """

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Seated:
    """A body's terms, its members' names by seat (`held`) and by user ID (`names`), and the user's seats."""

    terms: Terms
    held: Mapping[str, str] = field(default_factory=dict)
    mine: frozenset[str] = frozenset()
    names: Mapping[str, str] = field(default_factory=dict)


def seated(tx: Transaction, query: SeatedQuery) -> Seated | None:
    """Return a body's terms, with its members if the user may see them. None if no single body matches."""
    meeting = tx.meeting(query.body) if query.body else None
    named = tx.body(meeting.body if meeting is not None else query.body) if query.body else None
    person, bodies = query.act.person, [named] if named is not None else []
    bodies = bodies or list(list_visible_bodies(tx, Shown.PEOPLE, person, query.channel))
    if len(bodies) != 1:
        return None
    (body,) = bodies
    terms = tx.terms(body.terms)
    if not can_see_in_body(tx, Shown.PEOPLE, body.id, person, query.channel):
        return Seated(terms=terms)
    holders = {seat: holder for seat, holder in tx.holders(body.id).items() if holder}
    names = {profile.id: profile.name for profile in tx.people(holders.values()).values()}
    return Seated(
        terms=terms,
        held={seat: names[holder] for seat, holder in holders.items() if holder in names},
        mine=frozenset(seat for seat, holder in holders.items() if holder == person),
        names=names,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ArgumentQuery:
    act: Act
    text: str
    channel: str = ""


def read_argument(tx: Transaction, query: ArgumentQuery) -> tuple[Argument, str]:
    """Return the split text, and the ID of the committee that it names or "".

    In a committee's channel, words that only start with another's name are still about the channel's committee.
    """
    bodies = [
        body for body in tx.bodies() if can_see_in_body(tx, Shown.DECISION, body.id, query.act.person, query.channel)
    ]
    argument = split_argument(query.text, {body.key: body.name for body in bodies})
    if argument.words and any(body.channel == query.channel for body in bodies):
        argument = replace(argument, committee="")
    return argument, next((body.id for body in bodies if body.key == argument.committee), "")
