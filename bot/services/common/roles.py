"""The types behind the permission tables: a person's roles, and the stages at which an act is allowed."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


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
