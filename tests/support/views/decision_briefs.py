"""Sample data for the "New decision" chooser."""

import dataclasses
from types import SimpleNamespace

from bot.rules.facts.findings import Finding
from bot.services.briefs.available_actions import DecisionRoutes
from bot.services.decisions.form_data import OpeningBrief
from bot.services.petitions.meeting_requests import find_extra_meeting_kind
from bot.text import words
from bot.views.decisions.opening import render_chooser
from bot.views.votes import petitions
from bot.views.votes.petitions import render_decline_form
from tests.support.views import briefs as b

SAY = words().at(b.OPENED)
IN_ORDER = Finding(code="in-order", met=True)


def opening(**changes) -> OpeningBrief:
    default = OpeningBrief(body=b.body(), terms=b.terms(), may_open=IN_ORDER, earliest=b.CLOSES, zone="Europe/London")
    return dataclasses.replace(default, **changes)


def routes(vote: OpeningBrief, **changes) -> DecisionRoutes:
    """Return the Chair's routes."""
    default = DecisionRoutes(
        committees=(vote.body,),
        vote=vote,
        can_act_urgently=True,
        meeting_kind=find_extra_meeting_kind(vote.terms),
        calling=SimpleNamespace(earliest=b.CLOSES.date(), asks=()),
        can_petition=False,
        is_member=True,
        callers=("Carys Llewellyn",),
        next_meeting=SimpleNamespace(id="M1", held_at=b.CLOSES, zone="Europe/London"),
    )
    return dataclasses.replace(default, **changes)


def views(vote: OpeningBrief, own: str):
    """Yield (name, view) for each state of the chooser, with `own` as the name of a second committee."""
    yield "new decision", render_chooser(routes(vote), SAY)
    member = routes(dataclasses.replace(vote, proposes=True), can_act_urgently=False, calling=None)
    yield "new decision, member", render_chooser(member, SAY)
    yield "new decision, no one can call a meeting", render_chooser(dataclasses.replace(member, callers=()), SAY)
    yield "request a meeting from many", petitions.render_request_form(vote.body, vote.terms, SAY, (own,) * 30)
    partnership = dataclasses.replace(vote, terms=b.terms("pmg"))
    several = routes(partnership, can_act_urgently=False, committees=(vote.body, b.body(id="B1", name=own)))
    yield "new decision, only at meetings", render_chooser(several, SAY)
    yield "decline a request for a meeting", render_decline_form("P1", own, SAY)
    yield "request a meeting", petitions.render_request_form(vote.body, vote.terms, SAY)
