"""Sample data for each state of a result, the ratification prompts and the "Record outcome" form."""

from dataclasses import replace
from types import SimpleNamespace

from bot.rules.facts.findings import Result
from bot.services.briefs.decision import RatifyingBrief
from bot.services.meetings.ratification_outcomes import Pending, PendingRatifications
from bot.text import words
from bot.views.messages import RENDER
from bot.views.votes.ratification import render_form
from tests.support.views import briefs as b

SAY = words()


def messages(own: str):
    for ending in Result:
        brief = b.closed(title=own, outcome=replace(b.CARRIED, result=ending, waiting_for=frozenset(), findings=()))
        yield f"result ({ending})", RENDER["result"](brief, {}, SAY)
    waiting = b.closed(title=own, text=own, body=b.body(name=own), ratifying=RatifyingBrief(asked_meeting=b.MEETING))
    yield "result (not yet final)", RENDER["result"](waiting, {}, SAY)
    yield "signature-request (asked)", RENDER["signature-request"](waiting, {}, SAY)
    refused = replace(waiting, ratification=b.ratification(ratified=False))
    yield "not-ratified (refused)", RENDER["not-ratified"](refused, {"chair": "U0LEAD"}, SAY)
    for stage, is_starting in (("start", True), ("after", False)):
        data = {"meeting": b.MEETING.id, "starting": is_starting}
        yield f"ratification-prompt ({stage})", RENDER["ratification-prompt"](waiting, data, SAY)


def views(own: str):
    item = Pending(
        decision=SimpleNamespace(id="D1", title=own, rescinds=None), asked=b.asked(noted=False), can_ratify=True
    )
    members = {seat.id: own for seat in b.terms().seats}
    pending = PendingRatifications(
        meeting=b.MEETING, body=own, terms=b.terms(), was_run=False, members=members, present=(), items=(item,)
    )
    yield "record outcome", render_form(pending, SAY)
    yield "record outcome (votes)", render_form(pending, SAY, {"outcome.D1": "votes"})
