"""Stand in for the sender in tests that run none, because silence counts only once a request is delivered."""

from sqlalchemy import or_, select, update

from bot.services.deadlines.decisions import close_due, end_veto
from bot.services.decisions.closing import close_decision
from storage import tables as t
from storage.queries.deliveries import REQUEST_KINDS
from tests.support.neighbour import NEIGHBOUR

AT_DEADLINE = (close_decision, close_due, end_veto)
"""The services that ask whether requests were delivered."""

_outbox, _decisions = map(t.table_of, (t.Outbox, t.Decisions))
_opened_at = select(_decisions.c.opened_at).where(
    _decisions.c.team == _outbox.c.team, _decisions.c.id == _outbox.c.decision
)
_DELIVER = (
    update(_outbox)
    .where(_outbox.c.team != NEIGHBOUR, _outbox.c.asked_at.is_(None))
    .where(or_(*(_outbox.c.kind == kind for kind in sorted(REQUEST_KINDS))))
    .values(asked_at=_opened_at.scalar_subquery())
)


def assume_delivered(link):
    """Date each undelivered request at the opening of its decision."""
    link.change(_DELIVER)
