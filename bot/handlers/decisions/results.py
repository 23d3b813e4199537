"""Handlers for what a closed vote can wait for: a casting vote, a confirmation, a signature or a checked rule."""

from bot.handlers.core.answers import make_modal_handler, read_refusal_context, render_decision_modal, respond_to_form
from bot.handlers.core.commands import make_decision_command, make_message_handler
from bot.handlers.core.context import RUN_MEETING, Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import confirm_and_store, render_current
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Choice
from bot.services.briefs.register import BriefQuery, brief
from bot.services.decisions.casting_vote import (
    ConfirmResult,
    DeclineCastingVote,
    GiveCastingVote,
    PresiderQuery,
    confirm_result,
    decline_casting_vote,
    give_casting_vote,
    not_asked,
)
from bot.services.decisions.confirming import AnswerEntries, AnswerRules, answer_rules
from bot.services.decisions.signature import Sign, sign
from bot.services.shared_writes.confirmations import select_part
from bot.services.shared_writes.refusals import refuse_unknown
from bot.views.components import pages
from bot.views.decisions import confirming
from bot.views.votes import forms
from bot.views.votes.answers import knowing
from bot.views.votes.explanation import explanation
from storage.facts import StepKind
from storage.facts.stating import Verdict

_CHOICES = {f"casting.{choice.value}": choice for choice in (Choice.FOR, Choice.AGAINST)}


async def give_casting(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the casting vote, for or against."""
    command = GiveCastingVote(act=interaction.act, decision=interaction.value, choice=_CHOICES[interaction.name])
    await context.run(give_casting_vote, command)
    return None


async def decline_casting(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(decline_casting_vote, DeclineCastingVote(act=interaction.act, decision=interaction.value))
    return None


async def confirm_vote(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the Chair's confirmation that a vote was properly taken."""
    command = ConfirmResult(act=interaction.act, decision=interaction.value, note=interaction.entered("note"))
    return await respond_to_form(
        context, interaction, await context.run(confirm_result, command), "confirmation-settled"
    )


async def answer_entry(context: HandlerContext, interaction: Interaction) -> Answer:
    """Confirm the results that a request showed, or refuse or withdraw one."""
    command = AnswerEntries(
        act=interaction.act, decisions=tuple(interaction.value.split()), is_correct=interaction.name == "entry.confirm"
    )
    result = await context.run(confirm_and_store, command)
    if interaction.view.get("callback_id") == RUN_MEETING:
        await context.update_modal(interaction, await render_current(context, interaction, result))
    elif interaction.view.get("callback_id") == "page.explanation":  # Only messages follow a decision by themselves.
        shown = await render_decision_modal(
            context, interaction, str(interaction.view["private_metadata"]), explanation
        )
        await context.update_modal(interaction, shown)
    return None


def _make_chair_command(kind: StepKind, handler: Handler) -> Handler:
    """Return a subcommand that runs `handler` if the user has been asked to take this step in the chair.

    Anyone else is told why they cannot take it, or that it is not needed.
    """

    async def verb(context: HandlerContext, interaction: Interaction) -> Answer:
        refusal = await context.read(
            not_asked, PresiderQuery(act=interaction.act, decision=interaction.value, kind=kind)
        )
        if refusal is None:
            return await handler(context, interaction)
        subject = await read_refusal_context(context, interaction)
        return knowing(await context.words(interaction), subject).reason(
            refusal.finding, subject.terms if subject else None
        )

    return make_decision_command(verb, ended=True, waits=Waiting.CASTING_VOTE if kind is StepKind.CASTING else None)


ask_confirmation = make_modal_handler(forms.confirm_result)


async def give_signature(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the signatory's signature on a decision."""
    await context.run(sign, Sign(act=interaction.act, decision=interaction.value, signed=True))
    return None


async def refuse_signature(context: HandlerContext, interaction: Interaction) -> Answer:
    command = Sign(act=interaction.act, decision=interaction.value, signed=False, reason=interaction.entered("reason"))
    return await respond_to_form(context, interaction, await context.run(sign, command), "signature-declined-done")


async def confirm_rule(context: HandlerContext, interaction: Interaction) -> Answer:
    verdict = Verdict.MET if interaction.name == confirming.MET else Verdict.NOT_APPLICABLE
    about, part = confirming.read_part(interaction.value)
    await context.run(
        answer_rules, AnswerRules(act=interaction.act, decisions=tuple(about.split()), verdict=verdict, part=part)
    )
    return None


async def ask_reason(context: HandlerContext, interaction: Interaction) -> Answer:
    about, part = confirming.read_part(interaction.value)
    query = BriefQuery(act=interaction.act, decision=about, reader=interaction.act.person, outlook=False)
    vote, words = await context.read(brief, query), await context.words(interaction)
    held = [row for row in vote.unchecked.to_confirm if row.decision.id == vote.decision.id] if vote else []
    if vote is not None and held and select_part(held[0].rules, part):
        await context.open_modal(interaction, confirming.render_reason_form(vote, held[0].rules, words, part))
    else:
        await context.open_modal(interaction, pages.refusal(refuse_unknown("nothing-to-confirm").finding, None, words))
    return None


async def refuse(context: HandlerContext, interaction: Interaction) -> Answer:
    about, part = confirming.read_part(interaction.value)
    answer = {"part": part, "rule": interaction.entered("rule"), "reason": interaction.entered("reason")}
    command = AnswerRules(act=interaction.act, decisions=(about,), verdict=Verdict.NOT_MET, **answer)
    return await respond_to_form(context, interaction, await context.run(answer_rules, command), "rule-not-met-done")


ACTIONS = {
    "casting.for": give_casting,
    "casting.against": give_casting,
    "casting.decline": decline_casting,
    "result.confirm": ask_confirmation,
    "entry.confirm": answer_entry,
    "entry.refuse": answer_entry,
    "signature.sign": give_signature,
    "signature.decline": make_modal_handler(forms.decline_signature),
    "rule.met": confirm_rule,
    "rule.not-applicable": confirm_rule,
    "rule.not-met": ask_reason,
}
VIEWS = {"result.confirm": confirm_vote, "signature.decline": refuse_signature, "rule.not-met": refuse}
VERBS = {
    "casting": _make_chair_command(StepKind.CASTING, make_message_handler("casting-request")),
    "attest": _make_chair_command(StepKind.CONFIRMED, ask_confirmation),
}
