"""Shared handler code that opens a decision's modal, and responds to a form with its outcome or a refusal."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from bot.handlers.core.context import Answer, Handler, HandlerContext, find_origin
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.people.seated import Seated, SeatedQuery, seated
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.register import BriefQuery, brief
from bot.services.record.matter_links import FIELD_PREFIX
from bot.text import Words
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.decisions.money import MONEY, asking
from bot.views.decisions.same_matter import add_questions
from bot.views.decisions.translation import read_in
from bot.views.votes import decision_forms, refused
from bot.views.votes.refused import knowing

FIELD_BY_REFUSAL = dict.fromkeys(
    ("already-a-member", "acts-for-another", "not-in-workspace", "person-needed"), "person"
)
FIELD_BY_REFUSAL |= dict.fromkeys(("alternate-too-late", "alternate-too-often"), "scope")
FIELD_BY_REFUSAL |= dict.fromkeys(("stand-in-is-a-member", "stand-in-is-away"), "person")
FIELD_BY_REFUSAL |= {"stand-in-not-free": "member", "member-can-stand-in": "person"}
FIELD_BY_REFUSAL |= dict.fromkeys(
    ("proxy-over-limit", "proxy-to-oneself", "holder-not-entitled", "holder-recused"), "holder"
)
"""Maps each refusal about a selected person to the form field in which the user can correct it."""
Draw = Callable[[DecisionBrief, Words], Mapping[str, Any]]


async def open_decision_modal(desk: HandlerContext, tap: Interaction, draw: Draw) -> None:
    """Open the modal that `draw` renders for the decision, as this user may see it."""
    await desk.open_modal(tap, await render_decision_modal(desk, tap, tap.value, draw))


async def render_decision_modal(desk: HandlerContext, tap: Interaction, ident: str, draw: Draw) -> Mapping[str, Any]:
    query = BriefQuery(act=tap.act, decision=ident, channel=tap.channel, reader=tap.act.person, names=True)
    decision = await desk.read(brief, query)
    words = await desk.words(tap)
    return pages.not_found(words) if decision is None else draw(read_in(decision, words), words)


def make_modal_handler(draw: Draw) -> Handler:
    """Return a button handler that opens the modal that `draw` renders for the button's decision."""

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        await open_decision_modal(desk, tap, draw)
        return None

    return handle


async def ask_about_spending(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """Add the question "does this involve spending?" to the form, if the service found that in doubt.

    Other field errors are shown first. Returns None if there is no doubt, or if the form already has the question.
    """
    errors = dict(result.errors) if isinstance(result, FieldErrors) else {}
    question = errors.pop(MONEY, None)
    if question is None or MONEY in tap.all_entered:
        return None
    words = await desk.words(tap)
    if errors:
        return {"response_action": "errors", "errors": decision_forms.field_errors(errors, tap.view, words)}
    return {"response_action": "update", "view": asking(tap.view, question, words)}


def read_matter_answers(tap: Interaction) -> dict[str, str]:
    """Return the form's answers to "is this the same matter?", by the ID of the earlier matter."""
    entered = tap.all_entered.items()
    return {
        name.removeprefix(FIELD_PREFIX): value for name, value in entered if name.startswith(FIELD_PREFIX) and value
    }


async def ask_about_matters(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """Add the service's questions about earlier matters to the form. Returns None if it has them all already."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    questions = {name: errors[name] for name in errors if name.startswith(FIELD_PREFIX) and name not in tap.all_entered}
    if not questions:
        return None
    return {"response_action": "update", "view": add_questions(tap.view, questions, await desk.words(tap))}


async def read_refusal_context(desk: HandlerContext, tap: Interaction) -> DecisionBrief | Seated | None:
    """Read what is needed to explain a refusal: the terms, the members and the user's own seat.

    They come from the decision or, if there is none, from the committee.
    """
    decision_query = BriefQuery(
        act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person, outlook=False, names=True
    )
    body_query = SeatedQuery(act=tap.act, body=tap.value, channel=tap.channel)
    return await desk.read(brief, decision_query) or await desk.read(seated, body_query)


async def render_refusal_page(desk: HandlerContext, tap: Interaction, finding: Finding) -> Mapping[str, Any]:
    """Render a refusal as a modal that names the people involved, and offers a vote if the user can vote instead."""
    return refused.page(finding, await read_refusal_context(desk, tap), await desk.words(tap))


async def respond_to_form(desk: HandlerContext, tap: Interaction, result: object, done: str, **facts: str) -> Answer:
    """Respond to a form with its outcome, a refusal, or errors on its fields. `done` is the outcome's message key."""
    words = await desk.words(tap)
    if not isinstance(result, FieldErrors | Refusal):
        return await desk.confirm(tap, note([words.say(done, **facts)]))
    subject = await read_refusal_context(desk, tap)
    terms, words_with_names = subject.terms if subject else None, knowing(words, subject)
    if isinstance(result, FieldErrors):
        errors = decision_forms.field_errors(result.errors, tap.view, words_with_names, terms)
        return {"response_action": "errors", "errors": errors}
    field = FIELD_BY_REFUSAL.get(result.finding.code, "")
    if field in tap.all_entered:
        return {"response_action": "errors", "errors": {field: words_with_names.field_error(result.finding, terms)}}
    return {"response_action": "update", "view": await render_refusal_page(desk, tap, result.finding)}


async def keep_refused_form(desk: HandlerContext, tap: Interaction, refusal: Refusal) -> Answer:
    """Show a refusal on the form's first field, so that what was typed is not lost."""
    return await respond_to_form(desk, tap, FieldErrors(errors={"": refusal.finding}), "")


async def confirm_sent(desk: HandlerContext, tap: Interaction, result: object, done: str) -> Answer:
    """Close a form whose sender gets a receipt. A confirmation by direct message would only repeat that."""
    return await respond_to_form(desk, tap, result, done) if find_origin(tap) else {"response_action": "clear"}


async def show_outcome(desk: HandlerContext, tap: Interaction, result: object, done: str) -> None:
    """Answer a button that acts at once. A message shows the outcome by itself, but a page must be replaced."""
    if isinstance(result, Refusal):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, result.finding))
    elif tap.view.get("type") == "modal":
        words = await desk.words(tap)
        await desk.update_modal(tap, pages.page(words, "draft-answered", [words.say(done)]))
