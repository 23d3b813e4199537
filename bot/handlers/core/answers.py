"""Open a decision's modal, and respond to a form with a check step, its outcome or a refusal."""

import hashlib
import json
import re
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from bot.handlers.core.context import Answer, Handler, HandlerContext, can_push, find_origin, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.private_answers import PrivateAnswer
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.confidentiality import ReturnWords, return_words
from bot.services.agenda.notes import list_added_lines
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import FieldErrors
from bot.services.ledger.budgets import OverspendingQuery, read_overspending
from bot.services.participants.viewers import Seated, SeatedQuery, seated
from bot.services.results.earlier_matters import FIELD_PREFIX
from bot.services.shared_writes.rehearsal import make_rehearsal
from bot.text import Words, plainly
from bot.views.components import pages
from bot.views.components.blocks import Message, note
from bot.views.components.form import CHECK, Check, join_boxes, read_boxes, render_check
from bot.views.console.forms import list_unsaved_messages
from bot.views.decisions.funding import describe_balance
from bot.views.decisions.same_matter import add_questions
from bot.views.decisions.spending_flags import MONEY, asking
from bot.views.decisions.wording import read_in
from bot.views.votes import answers, forms
from bot.views.votes.answers import knowing
from storage.transaction import Transaction

FIELD_BY_REFUSAL = dict.fromkeys(
    ("already-a-member", "acts-for-another", "not-in-workspace", "person-needed"), "person"
)


Describe = Callable[[HandlerContext, Interaction], Awaitable[Check | None]]
"""Says what a submitted form will do. It returns None if the form needs no check, or will be refused."""


FIELD_BY_REFUSAL |= dict.fromkeys(("alternate-too-late", "alternate-too-often"), "scope")
FIELD_BY_REFUSAL |= dict.fromkeys(("stand-in-is-a-member", "stand-in-is-away"), "person")
FIELD_BY_REFUSAL |= {"stand-in-not-free": "member", "member-can-stand-in": "person"}
FIELD_BY_REFUSAL |= dict.fromkeys(
    ("proxy-over-limit", "proxy-to-oneself", "holder-not-entitled", "holder-recused"), "holder"
)
"""Maps each refusal about a selected person to the form field in which the user can correct it."""
Draw = Callable[[DecisionBrief, Words], Mapping[str, Any]]


async def open_decision_modal(context: HandlerContext, interaction: Interaction, draw: Draw) -> None:
    """Open the modal that `draw` renders for the decision, as this user may see it."""
    await context.open_modal(interaction, await render_decision_modal(context, interaction, interaction.value, draw))


async def render_decision_modal(
    context: HandlerContext, interaction: Interaction, ident: str, draw: Draw
) -> Mapping[str, Any]:
    query = BriefQuery(
        act=interaction.act, decision=ident, channel=interaction.channel, reader=interaction.act.person, names=True
    )
    decision = await context.read(brief, query)
    words = await context.words(interaction)
    return pages.not_found(words) if decision is None else draw(read_in(decision, words), words)


def make_modal_handler(draw: Draw) -> Handler:
    """Return a button handler that opens the modal that `draw` renders for the button's decision."""

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        await open_decision_modal(context, interaction, draw)
        return None

    return handle


def reject_file(message: str) -> Answer:
    """Keep a form open, with the message under its file field."""
    return {"response_action": "errors", "errors": {"file": plainly(message)}}


async def ask_about_spending(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    """Add the question "does this involve spending?" to the form, if the service found that in doubt.

    Other field errors are shown first. Returns None if there is no doubt, or if the form already has the question.
    """
    errors = dict(result.errors) if isinstance(result, FieldErrors) else {}
    question = errors.pop(MONEY, None)
    if question is None or MONEY in interaction.all_entered:
        return None
    words = await context.words(interaction)
    if errors:
        return {"response_action": "errors", "errors": forms.field_errors(errors, interaction.view, words)}
    return {"response_action": "update", "view": asking(interaction.view, question, words)}


def read_matter_answers(interaction: Interaction) -> dict[str, str]:
    """Return the form's answers to "is this the same matter?", by the ID of the earlier matter."""
    entered = interaction.all_entered.items()
    return {
        name.removeprefix(FIELD_PREFIX): value for name, value in entered if name.startswith(FIELD_PREFIX) and value
    }


async def ask_about_matters(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    """Add the service's questions about earlier matters to the form. Returns None if it has them all already."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    questions = {
        name: errors[name] for name in errors if name.startswith(FIELD_PREFIX) and name not in interaction.all_entered
    }
    if not questions:
        return None
    return {
        "response_action": "update",
        "view": add_questions(interaction.view, questions, await context.words(interaction)),
    }


async def read_refusal_context(context: HandlerContext, interaction: Interaction) -> DecisionBrief | Seated | None:
    """Read what is needed to explain a refusal: the terms, the members and the user's own seat.

    They come from the decision or, if there is none, from the committee.
    """
    decision_query = BriefQuery(
        act=interaction.act,
        decision=interaction.value,
        channel=interaction.channel,
        reader=interaction.act.person,
        outlook=False,
        names=True,
    )
    body_query = SeatedQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    return await context.read(brief, decision_query) or await context.read(seated, body_query)


async def render_refusal_page(context: HandlerContext, interaction: Interaction, finding: Finding) -> Mapping[str, Any]:
    """Render a refusal as a modal that names the people involved, and offers a vote if the user can vote instead."""
    return answers.page(finding, await read_refusal_context(context, interaction), await context.words(interaction))


async def respond_to_form(
    context: HandlerContext, interaction: Interaction, result: object, done: str, **facts: str
) -> Answer:
    """Respond to a form with its outcome, a refusal, or errors on its fields. `done` is the outcome's message key."""
    words = await context.words(interaction)
    if not isinstance(result, FieldErrors | Refusal):
        return await context.confirm(interaction, note([words.say(done, **facts)]))
    subject = await read_refusal_context(context, interaction)
    terms, words_with_names = subject.terms if subject else None, knowing(words, subject)
    if isinstance(result, FieldErrors):
        errors = forms.field_errors(result.errors, interaction.view, words_with_names, terms)
        return {"response_action": "errors", "errors": errors}
    field = FIELD_BY_REFUSAL.get(result.finding.code, "")
    if field in interaction.all_entered:
        return {"response_action": "errors", "errors": {field: words_with_names.field_error(result.finding, terms)}}
    return {"response_action": "update", "view": await render_refusal_page(context, interaction, result.finding)}


async def keep_refused_form(context: HandlerContext, interaction: Interaction, refusal: Refusal) -> Answer:
    """Show a refusal on the form's first field, so that what was typed is not lost."""
    return await respond_to_form(context, interaction, FieldErrors(errors={"": refusal.finding}), "")


async def confirm_sent(context: HandlerContext, interaction: Interaction, result: object, done: str) -> Answer:
    """Close a form whose sender gets a receipt. A confirmation by direct message would only repeat that."""
    return (
        await respond_to_form(context, interaction, result, done)
        if find_origin(interaction)
        else {"response_action": "clear"}
    )


async def show_outcome(context: HandlerContext, interaction: Interaction, result: object, done: str) -> None:
    """Answer a button that acts at once. A message shows the outcome by itself, but a page must be replaced."""
    if isinstance(result, Refusal):
        await context.open_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    elif interaction.view.get("type") == "modal":
        words = await context.words(interaction)
        await context.update_modal(interaction, pages.page(words, "draft-answered", [words.say(done)]))


# Put a check step between a form and its handler. It works in Slack and on the web page.
# The step opens on top of the form, so Back keeps what was entered. It carries the form's values, and nothing is
# stored.


def check_first(handler: Handler, describe: Describe) -> Handler:
    """Return a form's handler that runs `handler` only once the person has confirmed what `describe` says.

    If the effect has changed while the step was open, they are asked again.
    """

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        is_step = any(block.get("block_id") == CHECK for block in interaction.view.get("blocks", ()))
        carried = json.loads(interaction.value) if is_step else {}
        form = _restore_form(interaction, carried) if is_step else interaction
        check = await describe(context, form)
        if check is not None and _hash(check) != carried.get("shown"):
            has_back = carried["has_back"] if is_step else can_push(interaction)
            return await _ask(context, form, check, has_back=has_back, is_new=not is_step)
        answer = await handler(context, form)
        if is_step and isinstance(answer, Mapping) and "errors" in answer:  # The step has no field to show them on.
            page = pages.page(await context.words(interaction), "refusal", list(answer["errors"].values()))
            return {"response_action": "update", "view": page}
        return answer

    return handle


async def rehearse[R](context: HandlerContext, service: Callable[[Transaction, Any], R], command: Any) -> R:
    """Return the result that a service would give now, and record nothing."""
    return await context.store.run(make_rehearsal(service), replace(command, act=replace(command.act, request="")))


async def _ask(context: HandlerContext, form: Interaction, check: Check, *, has_back: bool, is_new: bool) -> Answer:
    carried = {
        "about": form.value,
        "values": form.all_entered,
        "origin": form.view.get("external_id"),
        "shown": _hash(check),
        "has_back": has_back,
    }
    about = json.dumps(carried, ensure_ascii=False)
    view = render_check(form.name, check, await context.words(form), about=about, has_back=has_back)
    return {"response_action": "push" if is_new and has_back else "update", "view": view}


def _restore_form(interaction: Interaction, carried: Mapping[str, Any]) -> Interaction:
    """Return the confirmed step as a submission of its form."""
    values = {name: {name: {"value": value}} for name, value in carried["values"].items()}
    view = {**interaction.view, "private_metadata": carried["about"], "blocks": [], "state": {"values": values}}
    view["external_id"] = carried["origin"]
    if carried["has_back"]:
        view["previous_view_id"] = None  # That is the form itself, which must be closed and not redrawn.
    return replace(interaction, value=carried["about"], view=view)


def _hash(check: Check) -> str:
    return hashlib.sha256("\n".join(check.lines).encode()).hexdigest()[:16]


async def return_typed_notes(context: HandlerContext, interaction: Interaction) -> None:
    """Send back what the person added to the notes in this form."""
    fields = read_boxes(interaction.view).values()
    added = (list_added_lines(join_boxes(field.shown), join_boxes(field.typed)) for field in fields)
    await return_notes(context, interaction, ["\n".join(lines) for lines in added if lines])


async def return_notes(context: HandlerContext, interaction: Interaction, notes: Iterable[str]) -> None:
    words = await context.words(interaction)
    for text in filter(None, notes):
        await send_back(context, interaction, list_unsaved_messages(text, words))


async def send_back(context: HandlerContext, interaction: Interaction, messages: Sequence[Message]) -> None:
    """Send lasting messages that repeat a form. Their notifications must be fixed wording."""
    subjects, is_marked = list_form_subjects(interaction), bool(interaction.entered("confidential"))
    direct = []
    for message in messages:
        command = replace(
            _build_command(interaction, message, subjects, message.text), is_typed=True, is_marked=is_marked
        )
        if interaction.act.browser or not await context.store.run(
            return_words, command
        ):  # The web page sends nothing to Slack.
            direct.append(message)
    context.send_in_order(interaction, direct, is_direct=True)


async def confirm_about(
    context: HandlerContext, interaction: Interaction, outcome: Message, subjects: Sequence[str], lead: str
) -> Answer:
    """Close a form whose outcome quotes these subjects. If that has to be a direct message, the outbox sends it."""
    if interaction.act.browser or not subjects:
        return await context.confirm(interaction, outcome)
    queue = partial(context.store.run, return_words, _build_command(interaction, outcome, subjects, lead))
    answer = PrivateAnswer(context.store, context.client, interaction, outcome.text, outcome.blocks, send_direct=queue)
    context.run_in_background(answer.send(find_origin(interaction), or_direct=True))
    return {"response_action": "clear"}


def list_form_subjects(interaction: Interaction) -> list[str]:
    """Return whatever a form carries that may be the ID of some business."""
    return re.findall(r"\w+", f"{interaction.view.get('private_metadata', '')} {get_meeting_below(interaction)}")


def _build_command(interaction: Interaction, message: Message, subjects: Sequence[str], lead: str) -> ReturnWords:
    act = replace(interaction.act, request="")
    return ReturnWords(act=act, subjects=tuple(subjects), lead=lead, text=message.text, blocks=tuple(message.blocks))


async def read_warning(
    context: HandlerContext, interaction: Interaction, decision: str, *, is_moved: bool = False
) -> str:
    """Return the warning for a decision, or "" if it needs none."""
    balance = await context.read(
        read_overspending, OverspendingQuery(act=interaction.act, decision=decision, is_moved=is_moved)
    )
    return describe_balance(balance, await context.words(interaction)) if balance else ""


async def confirm_spending(
    context: HandlerContext, interaction: Interaction, decision: str, outcome: str, *, is_moved: bool = False
) -> Answer:
    """Close a form with its outcome and any warning."""
    warning = await read_warning(context, interaction, decision, is_moved=is_moved)
    return await confirm_with_warning(context, interaction, decision, outcome, warning)


async def confirm_with_warning(
    context: HandlerContext, interaction: Interaction, decision: str, outcome: str, warning: str
) -> Answer:
    """The notification leaves out the warning, which may count confidential spending."""
    answer = Message(note([outcome]).text, note([f"{outcome} {warning}".strip()]).blocks)
    return await confirm_about(context, interaction, answer, [decision] if warning else [], answer.text)
