"""The approval of an organisation is owed by whoever sits for it, until somebody says that it is there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.duties.body_that_day import DUTY_DONE, on_decision
from bot.services.record.approvals import APPROVAL, approvals_missing

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty


def on_approvals(here: BodyThatDay) -> Iterator[Duty]:
    """For what was deferred because a member lacked the authority, and for what may not be carried out yet."""
    for decision in here.tx.unsettled(here.body.id):
        for one in approvals_missing(here.tx, decision):
            terms = here.tx.terms_on(decision)
            rule = terms.deferral or terms.approval
            since = max(one.at, decision.closed_at or one.at)
            said = {**on_decision(decision), "subject": decision.id, "clause": rule.clause if rule else ""}
            owner = here.holders.get(one.seat) or one.person
            about = f"{decision.id}:{one.seat}"
            yield here.owed(APPROVAL, about, here.within(since), (owner,), DUTY_DONE, **said, since=since)
