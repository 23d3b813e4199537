"""What is owed while a matter is with the dispute procedure: notice of the dispute, then the word that it has ended."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.services.duties.body_that_day import DUTY_DONE, on_decision
from bot.services.record.dispute_stage import END, NOTICE, goes_to_dispute
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty


def on_disputes(here: BodyThatDay) -> Iterator[Duty]:
    """For each matter that was not agreed on its last occasion, the next of the two."""
    for decision in here.tx.unsettled(here.body.id):
        failure = here.tx.terms_on(decision).failure
        if failure is None or decision.state is not DecisionState.CLOSED or not goes_to_dispute(here.tx, decision):
            continue
        since = decision.closed_at or here.now
        said = {**on_decision(decision), "subject": decision.id, "clause": failure.clause, "since": since}
        owners = here.who(failure.notice_by)
        if f"{NOTICE}:{decision.id}" not in here.done:
            yield here.owed(NOTICE, decision.id, here.within(since), owners, DUTY_DONE, **said)
        elif f"{END}:{decision.id}" not in here.done:
            yield here.owed(END, decision.id, date.max, owners, DUTY_DONE, **said)
