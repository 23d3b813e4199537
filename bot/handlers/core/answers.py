"""How a form is answered: opened with what it is about, closed with a receipt or the clause in the way."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.people.seated import Seated, SeatedQuery, seated
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.register import BriefQuery, brief
from bot.text import Words
from bot.views.components import pages
from bot.views.decisions.money import MONEY, asking
from bot.views.decisions.translation import read_in
from bot.views.votes import decision_forms, refused
from bot.views.votes.refused import knowing

CHOSEN = dict.fromkeys(("already-a-member", "acts-for-another", "not-in-workspace", "person-needed"), "person")
CHOSEN |= dict.fromkeys(("alternate-too-late", "alternate-too-often"), "scope")
CHOSEN |= dict.fromkeys(("stand-in-is-a-member", "stand-in-is-away"), "person")
CHOSEN |= dict.fromkeys(("proxy-over-limit", "proxy-to-oneself", "holder-not-entitled", "holder-recused"), "holder")
"""Refusals of the person who was chosen, with the field in which somebody else can be chosen."""
Draw = Callable[[DecisionBrief, Words], Mapping[str, Any]]


async def modal_for(desk: HandlerContext, tap: Interaction, draw: Draw) -> None:
    """Open the modal that `draw` makes of the decision, for this reader."""
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person, names=True)
    about = await desk.read(brief, query)
    said = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(said) if about is None else draw(read_in(about, said), said))


def opens(draw: Draw) -> Handler:
    """What a button does that opens the modal which `draw` makes of its decision."""

    async def show(desk: HandlerContext, tap: Interaction) -> Answer:
        await modal_for(desk, tap, draw)
        return None

    return show


async def asking_money(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """The form with the question whether this commits money, where that is in doubt; what else is wrong comes first.

    None: nothing of the kind, or the form has asked.
    """
    errors = dict(result.errors) if isinstance(result, FieldErrors) else {}
    asked = errors.pop(MONEY, None)
    if asked is None or MONEY in tap.all_entered:
        return None
    said = await desk.words(tap)
    if errors:
        return {"response_action": "errors", "errors": decision_forms.field_errors(errors, tap.view, said)}
    return {"response_action": "update", "view": asking(tap.view, asked, said)}


async def place_of(desk: HandlerContext, tap: Interaction) -> DecisionBrief | Seated | None:
    """What an act was about that was refused: its terms, who sits where, and where the reader does."""
    about = BriefQuery(
        act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person, outlook=False, names=True
    )
    in_body = SeatedQuery(act=tap.act, body=tap.value, channel=tap.channel)
    return await desk.read(brief, about) or await desk.read(seated, in_body)


async def refusal_page(desk: HandlerContext, tap: Interaction, finding: Finding) -> Mapping[str, Any]:
    """Why an act was refused, as a page; people by name, and with the vote where that can be given instead."""
    return refused.page(finding, await place_of(desk, tap), await desk.words(tap))


async def after(desk: HandlerContext, tap: Interaction, result: object, done: str, **facts: str) -> Answer:
    """The form's last page: what was recorded, or why nothing was; a wrong entry is answered at its field."""
    said = await desk.words(tap)
    if not isinstance(result, FieldErrors | Refusal):
        return {"response_action": "update", "view": pages.receipt(said.say(done, **facts), said)}
    place = await place_of(desk, tap)
    terms, named = place.terms if place else None, knowing(said, place)
    if isinstance(result, FieldErrors):
        errors = decision_forms.field_errors(result.errors, tap.view, named, terms)
        return {"response_action": "errors", "errors": errors}
    field = CHOSEN.get(result.finding.code, "")
    if field in tap.all_entered:
        return {"response_action": "errors", "errors": {field: named.finding(result.finding, terms)}}
    return {"response_action": "update", "view": await refusal_page(desk, tap, result.finding)}
