"""Opening a decision in a form that checks class, amount and deadline while it is filled in; and withdrawing one."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import (
    ask_about_matters,
    ask_about_spending,
    make_modal_handler,
    read_matter_answers,
    respond_to_form,
)
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import show_result_page
from bot.handlers.core.naming import make_decision_command, no_extension
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.decision_corrections import CorrectDecision, MistakeCorrected, correct_decision
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.disclosure import Disclose, disclose
from bot.services.decisions.matter_answers import AnswerMatterQuestion, answer_matter_question
from bot.services.decisions.opening import WithdrawDecision, check_opening, open_decision, withdraw_decision
from bot.services.decisions.proposal import OpenDecision
from bot.services.read_models.register import BodiesQuery, BriefQuery, bodies_to_open_in, brief
from bot.services.votes.seconding import ToBeSeconded
from bot.text import person
from bot.views.components import pages
from bot.views.decisions import opening_form
from bot.views.decisions.same_matter import keep_questions
from bot.views.votes import decision_forms, filling, proposals

_FORMS = {
    "decision.open": "opening",
    "decision.again": "again",
    "decision.urgent": "urgent",
    "decision.correct": "mistake",
}
_DONE = {"decision.urgent": "urgent-decided-done"}


def _about(tap: Interaction) -> tuple[str, str, str]:
    """The body that the form is about, the ended decision that is opened again, and the proposal that is taken up."""
    body, earlier, proposal, *_ = [*str(tap.view.get("private_metadata", "")).split(" "), "", ""]
    return body, earlier, proposal


def _elsewhere(tap: Interaction) -> str:
    """The other language for which the form has fields; "": none."""
    return next((name.removeprefix("text_") for name in tap.all_entered if name.startswith("text_")), "")


def _command(tap: Interaction) -> OpenDecision:
    body, earlier, proposal = _about(tap)
    urgent, other = tap.view.get("callback_id") == "decision.urgent", _elsewhere(tap)
    return OpenDecision(
        act=tap.act,
        body=tap.entered("body") or body,
        title=tap.entered("title"),
        text=tap.entered("text"),
        elsewhere=other,
        title_there=tap.entered(f"title_{other}"),
        text_there=tap.entered(f"text_{other}"),
        decision_class=tap.entered("class"),
        channel=Channel.URGENT if urgent else Channel.REMOTE,
        amount=tap.entered("amount"),
        date=tap.entered("date"),
        time=tap.entered("time"),
        which=tap.entered("which"),
        reason=tap.entered("reason"),
        plan_line=tap.entered("plan_line"),
        budget=tap.entered("budget"),
        project=tap.entered("project"),
        consulted=tap.entered("consulted"),
        papers=tap.entered("papers"),
        confidential=tap.entered("confidential"),
        money=tap.entered("money"),
        after="" if tap.view.get("callback_id") == "decision.correct" else earlier,
        proposal=proposal,
        same_matter=read_matter_answers(tap),
        can_ask=True,
    )


async def start(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate open`, or the button on the home page; `/quorate urgent` for what the terms let one decide alone.

    A member who may open none can propose one.
    """
    urgent = tap.name in {"urgent", "decision.urgent"}
    way = Channel.URGENT if urgent else Channel.REMOTE
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, channel=tap.channel, way=way))
    said = await desk.words(tap)
    if len(bodies) == 1 and bodies[0].proposes:
        await desk.open_modal(tap, proposals.proposing(bodies[0], said))
        return None
    form = opening_form.opening(bodies, said, form_of="urgent" if urgent else "opening") if bodies else None
    await desk.open_modal(tap, form or pages.nothing_to_open(said))
    return None


async def again(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form of a new decision, with the words and the amount of one that has ended."""
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    said = await desk.words(tap)
    if about is None:
        await desk.open_modal(tap, pages.not_found(said))
        return None
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=about.body.id))
    form = opening_form.opening(bodies, said, entered=filling.to_open_again(about), form_of="again", after=about.id)
    await desk.open_modal(tap, form)
    return None


async def put_right(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form of an open decision as it was sent, to put a mistake in it right."""
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    said = await desk.words(tap)
    if about is None:
        await desk.open_modal(tap, pages.not_found(said))
        return None
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=about.body.id))
    entered = filling.to_correct(about, bodies[0])
    await desk.open_modal(tap, opening_form.opening(bodies, said, entered=entered, form_of="mistake", after=about.id))
    return None


async def correct(desk: HandlerContext, tap: Interaction) -> Answer:
    """Somebody may have voted meanwhile: then withdrawing it is the way on."""
    _, earlier, _ = _about(tap)
    command = CorrectDecision(act=tap.act, decision=earlier, form=_command(tap))
    result = await desk.run(correct_decision, command)
    said = await desk.words(tap)
    if isinstance(result, Refusal):
        about = await desk.read(brief, BriefQuery(act=tap.act, decision=earlier, reader=tap.act.person, outlook=False))
        return {"response_action": "update", "view": filling.too_late(result.finding, about, said)}
    facts = {"ref": result.ref, "was": result.was} if isinstance(result, MistakeCorrected) else {}
    asked = await ask_about_spending(desk, tap, result) or await ask_about_matters(desk, tap, result)
    return asked or await respond_to_form(desk, tap, result, "corrected-done", **facts)


async def redraw(desk: HandlerContext, tap: Interaction) -> Answer:
    """Another body, class, date or time was chosen: say at once what the terms make of it."""
    kind = _FORMS[str(tap.view.get("callback_id", "decision.open"))]
    body, earlier, proposal = _about(tap)
    way = Channel.URGENT if kind == "urgent" else Channel.REMOTE
    query = BodiesQuery(act=tap.act, body="" if "body" in tap.all_entered else body, way=way)
    bodies = await desk.read(bodies_to_open_in, query)
    wrong = await desk.read(check_opening, replace(_command(tap), which="", money=""))
    errors = wrong.errors if wrong is not None else {}
    chosen = {
        field: finding
        for field, finding in errors.items()
        if field == "money" or (field in ("date", "time", "class") and tap.entered(field))
    }
    said = await desk.words(tap)
    entered = {"body": body} | tap.all_entered
    form = opening_form.opening(
        bodies, said, entered=entered, errors=chosen, form_of=kind, after=earlier, proposal=proposal
    )
    await desk.update_modal(tap, keep_questions(tap.view, form))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(open_decision, _command(tap))
    if isinstance(result, ActionHeld):
        return await respond_to_form(desk, tap, result, "same-matter-held-done", who=person(result.asked))
    asked = await ask_about_spending(desk, tap, result) or await ask_about_matters(desk, tap, result)
    done = "petition-vote-done" if isinstance(result, ToBeSeconded) else _DONE.get(tap.name, "decision-opened-done")
    return asked or await respond_to_form(desk, tap, result, done)


async def withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    command = WithdrawDecision(act=tap.act, decision=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(withdraw_decision, command), "decision-withdrawn-done")


async def open_up(desk: HandlerContext, tap: Interaction) -> Answer:
    """A decision is not confidential any more; the page says so."""
    result = await desk.run(disclose, Disclose(act=tap.act_on_page, decision=tap.value))
    await show_result_page(desk, tap, result, "disclosed-done")
    return None


async def answer_about_matter(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerMatterQuestion(act=tap.act, question=tap.value, same=tap.name == "matter.same")
    await desk.run(answer_matter_question, command)
    return None


ask_withdrawal = make_modal_handler(decision_forms.withdraw)

ACTIONS = {
    "decision.open": start,
    "decision.urgent": start,
    "decision.again": again,
    "decision.withdraw": ask_withdrawal,
    "decision.correct": put_right,
    "decision.disclose": open_up,
    "matter.same": answer_about_matter,
    "matter.different": answer_about_matter,
    **dict.fromkeys(("open.body", "open.class", "open.date", "open.time"), redraw),
}
VIEWS = {**dict.fromkeys(_FORMS, send), "decision.withdraw": withdraw, "decision.correct": correct}
VERBS = {
    "open": start,
    "urgent": start,
    "withdraw": make_decision_command(ask_withdrawal, to="withdrawal"),
    "again": make_decision_command(again, ended=True, withdrawn=True),
    "extend": no_extension,
}
