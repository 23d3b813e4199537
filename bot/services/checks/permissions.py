"""Who may do what, and when. Services check the `PERMISSIONS` table before they write anything."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Said
from bot.rules.terms.parts import Terms
from storage.facts import Decision, DecisionState


class Role(StrEnum):
    """A person's relationship to a decision, a meeting, or an offer made on one."""

    HOLDER = "holder"
    ALTERNATE = "alternate"
    CHAIR = "chair"
    VICE_CHAIR = "vice-chair"
    CHAIRS_ALTERNATE = "chair's alternate"
    """Named to act at the meeting for someone who may take the chair."""
    PRESIDING = "presiding"
    SECRETARIAT = "secretariat"
    SIGNATORY = "signatory"
    OPENER = "opener"
    NOMINEE = "nominee"
    PROXY_HOLDER = "proxy-holder"
    GRANTOR = "grantor"
    RECORDED_FOR = "recorded-for"
    """The member on whose behalf the secretariat recorded a vote."""
    ATTENDEE = "attendee"
    DECLARANT = "declarant"
    AGENDA_SETTER = "agenda-setter"
    """Someone who must agree the agenda under the terms."""
    INVITED = "invited"
    """A guest invited for one agenda item, who has no seat and is not a regular attendee."""
    OWING = "owing"
    """The person responsible for a duty, or the one who marked it as done."""
    OFFICER = "officer"
    """The holder of any office in the body, including one that only receives copies."""
    INVOLVED = "involved"
    """Someone who has, or had, a part in this particular decision."""
    IN_CHANNEL = "in the channel"
    """Anyone who makes a request in the body's own channel, including its guests."""


class State(StrEnum):
    """The lifecycle state of a decision or a meeting."""

    OPEN = "open"
    CLOSED = "closed"
    WITHDRAWN = "withdrawn"
    CALLED = "called"
    SITTING = "sitting"
    HELD = "held"
    STOOD_DOWN = "stood down"


class When(StrEnum):
    """The stage of a decision at which an act is allowed."""

    RUNNING = "running"
    """Open, and before the deadline."""
    CLOSED = "closed"
    NOT_WITHDRAWN = "not-withdrawn"
    """Open or closed."""
    ALWAYS = "always"
    """The act concerns the body, not one of its decisions."""

    @property
    def states(self) -> frozenset[State]:
        """The decision states in which the act is allowed."""
        match self:
            case When.RUNNING:
                return frozenset({State.OPEN})
            case When.CLOSED:
                return frozenset({State.CLOSED})
            case When.NOT_WITHDRAWN:
                return frozenset({State.OPEN, State.CLOSED})
            case When.ALWAYS:
                return frozenset({State.OPEN, State.CLOSED, State.WITHDRAWN})


class Phase(StrEnum):
    """The stage of a meeting at which an act is allowed."""

    AHEAD = "ahead"
    """Called, and neither started nor cancelled."""
    DURING = "during"
    OPEN = "open"
    """Ahead or during."""
    AFTER = "after"
    WHENEVER = "whenever"
    """Ahead, during or after, unless the meeting was cancelled."""

    @property
    def states(self) -> frozenset[State]:
        """The meeting states in which the act is allowed."""
        match self:
            case Phase.AHEAD:
                return frozenset({State.CALLED})
            case Phase.DURING:
                return frozenset({State.SITTING})
            case Phase.OPEN:
                return frozenset({State.CALLED, State.SITTING})
            case Phase.AFTER:
                return frozenset({State.HELD})
            case Phase.WHENEVER:
                return frozenset({State.CALLED, State.SITTING, State.HELD})


class Matter(StrEnum):
    """The target of an act. Each value is the refusal code for a target that is not in the person's workspace."""

    DECISION = "no-such-decision"
    OFFER = "no-such-offer"
    BODY = "no-such-body"
    INTEREST = "no-such-interest"
    MEETING = "no-such-meeting-here"
    DUTY = "no-such-duty"
    MARK = "no-such-matter"


@dataclass(frozen=True, slots=True, kw_only=True)
class Authority:
    """A row of the permission table: which roles may perform an act, and when.

    Anyone else is refused with the code `otherwise`, citing the section of the terms named by `rule`. The roles are
    those held in the body that the act concerns. Roles in another body or workspace never count.
    """

    roles: frozenset[Role]
    when: When | Phase
    otherwise: str
    rule: str
    matter: Matter


def _permit(when: When, otherwise: str, rule: str, *roles: Role, matter: Matter | None = None) -> Authority:
    """Build the permission for an act on a decision or a body."""
    target = matter or (Matter.BODY if when is When.ALWAYS else Matter.DECISION)
    return Authority(roles=frozenset(roles), when=when, otherwise=otherwise, rule=rule, matter=target)


def _permit_at_meeting(
    phase: Phase, otherwise: str, *roles: Role, rule: str = "meeting", matter: Matter = Matter.MEETING
) -> Authority:
    return Authority(roles=frozenset(roles), when=phase, otherwise=otherwise, rule=rule, matter=matter)


TERMS_SECTIONS: Mapping[str, Callable[[Terms], Said | None]] = {
    "membership": lambda terms: terms.membership,
    "opening": lambda terms: terms.channels.get(Channel.REMOTE),
    "urgent": lambda terms: terms.channels.get(Channel.URGENT),
    "conflicts": lambda terms: terms.conflicts,
    "consensus": lambda terms: terms.consensus,
    "deferral": lambda terms: terms.deferral,
    "approval": lambda terms: terms.approval,
    "absence": lambda terms: terms.absence,
    "tie": lambda terms: terms.tie,
    "confirmation": lambda terms: terms.confirmation,
    "alternates": lambda terms: terms.alternates,
    "proxies": lambda terms: terms.proxies,
    "stand-in": lambda terms: terms.stand_in,
    "signature": lambda terms: terms.signature,
    "ratification": lambda terms: terms.ratification,
    "going-on": lambda terms: next((duty for duty in terms.duties if duty.name == "membership-confirmation"), None),
    "attendance": lambda terms: terms.attendance,
    "invitation": lambda terms: terms.invitation or terms.attendance,
    "declaring": lambda terms: next((duty for duty in terms.duties if duty.name == "declarations"), terms.conflicts),
    "minutes": lambda terms: next((duty for duty in terms.duties if duty.name == "minutes"), None),
    "meeting": lambda terms: next(iter(terms.meetings.kinds.values()), None),
    "chair-absent": lambda terms: terms.meetings.chair_absent,
    "closing": lambda terms: terms.meetings.closing if terms.meetings.closing.clause else None,
}
"""Look up, by name, the section of the terms that a service's refusal cites."""

_MEETING_RUNNERS = (Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT)
_AGENDA_SETTERS = (Role.CHAIR, Role.VICE_CHAIR, Role.AGENDA_SETTER)
INVITERS = (Role.PRESIDING, *_AGENDA_SETTERS)
"""Those who invite guests in their own right. A secretary records that the Chair did."""
_PARTICIPANTS = (*_MEETING_RUNNERS, Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE)
_STANDING_PARTICIPANTS = tuple(role for role in _PARTICIPANTS if role is not Role.PRESIDING)
PERMISSIONS: Mapping[str, Authority] = {
    "withdrawal": _permit(When.RUNNING, "not-the-opener", "opening", Role.OPENER, Role.CHAIR),
    "mistake": _permit(When.RUNNING, "not-the-opener", "opening", Role.OPENER, Role.CHAIR),
    "title": _permit(When.NOT_WITHDRAWN, "not-editing-title", "opening", Role.OPENER, Role.CHAIR, Role.SECRETARIAT),
    "vote-paper": _permit(When.RUNNING, "not-adding-papers", "opening", Role.OPENER, Role.CHAIR, Role.SECRETARIAT),
    "reminding": _permit(When.RUNNING, "not-reminding", "opening", Role.PRESIDING, Role.OPENER, Role.SECRETARIAT),
    "extension": _permit(When.RUNNING, "not-extending", "opening", Role.PRESIDING),
    "marking": _permit(When.ALWAYS, "not-your-vote", "opening", *_MEETING_RUNNERS, Role.OPENER, matter=Matter.DECISION),
    "disclosure": _permit(When.ALWAYS, "not-the-opener", "opening", Role.OPENER, Role.CHAIR, matter=Matter.DECISION),
    "consensus": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "vote-opening": _permit(When.RUNNING, "not-moving-on", "consensus", Role.PRESIDING),
    "vote-calling": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "authority": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "approval": _permit(When.NOT_WITHDRAWN, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "position": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "view": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "comment": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "money": _permit(When.RUNNING, "money-by-members", "membership", Role.HOLDER, Role.ALTERNATE),
    "money-end": _permit(When.RUNNING, "not-your-word", "membership", Role.DECLARANT, Role.PRESIDING),
    "recording": _permit(When.RUNNING, "not-the-secretariat", "membership", Role.SECRETARIAT),
    "objection": _permit(When.NOT_WITHDRAWN, "no-recorded-vote", "membership", Role.RECORDED_FOR),
    "objection-end": _permit(When.NOT_WITHDRAWN, "no-recorded-vote", "membership", Role.RECORDED_FOR),
    "casting": _permit(When.CLOSED, "not-the-casting-voter", "tie", Role.PRESIDING),
    "confirmation": _permit(When.CLOSED, "not-the-confirmer", "confirmation", Role.PRESIDING),
    "ballot": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "conflict": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER, Role.ALTERNATE),
    "ruling": _permit(When.NOT_WITHDRAWN, "not-presiding", "conflicts", Role.PRESIDING, matter=Matter.OFFER),
    "nomination": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER),
    "vote-stand-in": _permit(When.RUNNING, "not-naming-a-vote-stand-in", "stand-in", Role.CHAIR),
    "nomination-answer": _permit(When.RUNNING, "not-the-nominee", "alternates", Role.NOMINEE, matter=Matter.OFFER),
    "proxy": _permit(When.RUNNING, "not-a-voting-member", "membership", Role.HOLDER),
    "proxy-answer": _permit(When.RUNNING, "not-the-proxy-holder", "proxies", Role.PROXY_HOLDER, matter=Matter.OFFER),
    "proxy-revocation": _permit(When.RUNNING, "not-the-grantor", "proxies", Role.GRANTOR, matter=Matter.OFFER),
    "proxy-vote": _permit(When.RUNNING, "not-the-proxy-holder", "proxies", Role.PROXY_HOLDER, matter=Matter.OFFER),
    "alternate-naming": _permit(When.ALWAYS, "not-a-voting-member", "membership", Role.HOLDER),
    "proxy-for-a-time": _permit(When.ALWAYS, "not-a-voting-member", "membership", Role.HOLDER),
    "mandate-answer": _permit(When.ALWAYS, "not-the-nominee", "alternates", Role.NOMINEE, matter=Matter.OFFER),
    "mandate-end": _permit(
        When.ALWAYS, "not-the-mandate", "alternates", Role.GRANTOR, Role.NOMINEE, matter=Matter.OFFER
    ),
    "absence-recording": _permit(When.ALWAYS, "not-recording-absence", "alternates", Role.CHAIR, Role.SECRETARIAT),
    "deputy-proposal": _permit(When.ALWAYS, "not-proposing-a-deputy", "alternates", Role.SECRETARIAT),
    "deputy-agreement": _permit(When.ALWAYS, "not-a-member-here", "membership", Role.HOLDER),
    "cover-ending": _permit(
        When.ALWAYS,
        "not-ending-cover",
        "alternates",
        Role.CHAIR,
        Role.VICE_CHAIR,
        Role.SECRETARIAT,
        matter=Matter.OFFER,
    ),
    "alternate-confirmation": _permit(When.ALWAYS, "not-the-member", "alternates", Role.GRANTOR, matter=Matter.OFFER),
    "return": _permit(When.ALWAYS, "not-a-voting-member", "membership", Role.HOLDER, matter=Matter.OFFER),
    "return-answer": _permit(When.ALWAYS, "not-the-leave", "alternates", Role.PRESIDING, matter=Matter.OFFER),
    "signature": _permit(When.CLOSED, "not-the-signatory", "signature", Role.SIGNATORY),
    "ratification": _permit(
        When.CLOSED, "not-the-recorder", "ratification", Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT
    ),
    "interest": _permit(
        When.ALWAYS,
        "not-of-this-body",
        "conflicts",
        *(Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY),
    ),
    "interest-change": _permit(When.ALWAYS, "not-your-interest", "conflicts", Role.DECLARANT, matter=Matter.INTEREST),
    "item-conflict": _permit_at_meeting(
        Phase.OPEN, "no-seat-to-declare-for", Role.HOLDER, Role.ALTERNATE, rule="conflicts"
    ),
    "item-ruling": _permit_at_meeting(
        Phase.OPEN, "not-presiding", Role.PRESIDING, rule="conflicts", matter=Matter.OFFER
    ),
    "membership-confirmation": _permit(When.ALWAYS, "not-a-member-here", "going-on", Role.HOLDER),
    "guidance": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "erasure": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "proposal": _permit(When.ALWAYS, "not-a-member-here", "membership", Role.HOLDER, Role.SECRETARIAT),
    "petition": _permit(When.ALWAYS, "not-a-member-here", "membership", Role.HOLDER),
    "petition-joining": _permit(When.ALWAYS, "not-a-member-here", "membership", Role.HOLDER, matter=Matter.OFFER),
    "agenda-after-vote": _permit(When.CLOSED, "not-with-this-body", "meeting", *_PARTICIPANTS),
    "appointment": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "address": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "contact": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "budget": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "earlier": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "letterhead": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "terms-change": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "channel-move": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "publishing": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "channel-language": _permit(
        When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT
    ),
    "calendar-address": _permit(
        When.ALWAYS,
        "no-calendar-here",
        "membership",
        *(Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY),
    ),
    "report-up": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "parent-naming": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "matter-marking": _permit(When.ALWAYS, "not-with-this-body", "membership", *_STANDING_PARTICIPANTS),
    "matter-closing": _permit(
        When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT, matter=Matter.MARK
    ),
    "sub-group": _permit(When.ALWAYS, "not-in-charge", "membership", Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT),
    "duty-done": _permit(When.ALWAYS, "not-your-duty", "membership", Role.OWING, Role.CHAIR, Role.SECRETARIAT),
    "duty-undone": _permit(
        When.ALWAYS, "not-your-duty", "membership", Role.OWING, Role.CHAIR, Role.SECRETARIAT, matter=Matter.DUTY
    ),
    "agenda-item": _permit_at_meeting(Phase.OPEN, "not-with-this-body", *_PARTICIPANTS),
    "agenda-edit": _permit_at_meeting(Phase.AHEAD, "not-editing-agenda", *_MEETING_RUNNERS, Role.AGENDA_SETTER),
    "presence": _permit_at_meeting(Phase.OPEN, "not-with-this-body", *_PARTICIPANTS, Role.INVITED),
    "apologies": _permit_at_meeting(Phase.AHEAD, "not-recording-apologies", Role.SECRETARIAT),
    "invitation": _permit_at_meeting(Phase.OPEN, "not-inviting", *INVITERS, Role.SECRETARIAT, rule="invitation"),
    "invitation-end": _permit_at_meeting(Phase.OPEN, "not-inviting", *INVITERS, Role.SECRETARIAT, rule="invitation"),
    "nothing-declared": _permit_at_meeting(
        Phase.OPEN, "no-seat-to-declare-for", Role.HOLDER, Role.ALTERNATE, rule="declaring"
    ),
    "view-shared": _permit_at_meeting(Phase.OPEN, "no-seat-here", Role.HOLDER, rule="alternates"),
    "proxy-recording": _permit_at_meeting(Phase.WHENEVER, "not-running-it", *_MEETING_RUNNERS),
    "short-notice": _permit_at_meeting(Phase.AHEAD, "no-seat-here", Role.HOLDER),
    "venue": _permit_at_meeting(Phase.AHEAD, "not-running-it", *_MEETING_RUNNERS),
    "standing-in": _permit_at_meeting(Phase.OPEN, "not-naming-a-stand-in", Role.CHAIR, rule="stand-in"),
    "beginning": _permit_at_meeting(Phase.AHEAD, "not-running-it", *_MEETING_RUNNERS, Role.CHAIRS_ALTERNATE),
    "presiding": _permit_at_meeting(Phase.DURING, "not-running-it", *_MEETING_RUNNERS),
    "attendance": _permit_at_meeting(Phase.DURING, "not-running-it", *_MEETING_RUNNERS),
    "item": _permit_at_meeting(Phase.DURING, "not-running-it", *_MEETING_RUNNERS),
    "tabling": _permit_at_meeting(Phase.DURING, "not-running-it", *_MEETING_RUNNERS),
    "show-of-hands": _permit_at_meeting(
        Phase.DURING, "hands-recorder", Role.PRESIDING, Role.SECRETARIAT, matter=Matter.DECISION
    ),
    "vote-closing": _permit_at_meeting(
        Phase.DURING, "not-the-presider", Role.PRESIDING, Role.SECRETARIAT, matter=Matter.DECISION
    ),
    "confidence": _permit_at_meeting(Phase.WHENEVER, "not-your-item", *_MEETING_RUNNERS, Role.OPENER),
    "minutes-noting": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS),
    "witnessing": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS),
    "minutes-sending": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS),
    "minutes-copying": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS, rule="minutes"),
    "minutes-release": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS, rule="minutes"),
    "correction": _permit_at_meeting(Phase.AFTER, "not-with-this-body", *_PARTICIPANTS),
    "minutes-approval": _permit_at_meeting(Phase.AFTER, "not-running-it", *_MEETING_RUNNERS),
    "action": _permit_at_meeting(Phase.WHENEVER, "not-running-it", *_MEETING_RUNNERS),
}
"""The permission for each act.

Some acts have no row because the terms alone say who may perform them (see `may_open`, `may_call` and so on): opening a
decision, setting an agenda, and calling, moving, cancelling or closing a meeting. Closing a decision has no row because
its deadline closes it.
"""


def check_permission(
    act: str, roles: frozenset[Role], *, decision: Decision, terms: Terms, now: datetime, **facts: Fact
) -> Finding | None:
    """Return the reason why someone with these roles may not perform the act on this decision now, or None.

    `facts` are attached to the finding if the person lacks the role.
    """
    permission = PERMISSIONS[act]
    if roles.isdisjoint(permission.roles):
        return not_met(terms, permission.otherwise, permission.rule, **facts)
    return check_timing(act, decision, now)


def check_role(act: str, roles: frozenset[Role], terms: Terms, **facts: Fact) -> Finding | None:
    """Return the reason why someone with these roles may not perform an act that concerns the body, or None."""
    permission = PERMISSIONS[act]
    return (
        not_met(terms, permission.otherwise, permission.rule, **facts) if roles.isdisjoint(permission.roles) else None
    )


def check_timing(act: str, decision: Decision, now: datetime) -> Finding | None:
    """Return the reason why the act is not allowed at the decision's current stage, or None.

    A decision counts as closed from the instant of its deadline, even if the close has not been recorded yet.
    """
    when = PERMISSIONS[act].when
    closes_at = decision.closes_at
    is_past_deadline = closes_at is not None and now >= closes_at
    match decision.current_state:
        case DecisionState.WITHDRAWN:
            return Finding(code="decision-withdrawn", met=False, facts={"ref": decision.ref}, reading="state")
        case DecisionState.CLOSED if when is When.RUNNING:
            return _explain_closed(decision, decision.closed_at)
        case DecisionState.OPEN if when is When.RUNNING and is_past_deadline:
            return _explain_closed(decision, closes_at)
        case DecisionState.OPEN if when is When.CLOSED:
            facts = {"ref": decision.ref, "closes_at": closes_at.isoformat() if closes_at else ""}
            return Finding(code="decision-still-open", met=False, facts=facts, reading="state")
        case DecisionState.OPEN | DecisionState.CLOSED:
            return None


def not_met(terms: Terms, code: str, rule: str, **facts: Fact) -> Finding:
    """Build a failed finding that cites the clause and reading of the section of the terms named by `rule`.

    If the terms have no such section, it has no clause. `find_basis` decides whether the refusal gives the clause.
    """
    section = TERMS_SECTIONS[rule](terms)
    if section is None:
        return Finding(code=code, met=False, facts=facts, reading="state")
    return Finding(code=code, clause=section.clause, met=False, facts=facts, reading=section.reading)


def _explain_closed(decision: Decision, closed_at: datetime | None) -> Finding:
    facts = {"ref": decision.ref, "closed_at": closed_at.isoformat() if closed_at else ""}
    return Finding(code="decision-closed", met=False, facts=facts, reading="state")
