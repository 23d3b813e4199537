"""Slack handlers that record whether a meeting ratified a decision made between meetings."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from bot.handlers.core.answers import open_decision_modal, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import read_meeting_brief, refresh_parent_modal
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs import meeting as meetings
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.ratification import AskedToRatify, Ratified, Ratify, find_ratifying_meeting, ratify
from bot.services.meetings.ratification_outcomes import Answer as OutcomeAnswer
from bot.services.meetings.ratification_outcomes import (
    ItemOutcome,
    OutcomesRecorded,
    PendingQuery,
    PendingRatifications,
    RecordOutcomes,
    find_pending,
    name_field,
    record_outcomes,
)
from bot.services.participants import meeting_facts
from bot.services.results.ties import CASTING_FIELD
from bot.services.votes.show_of_hands import CONSENSUS_FIELD
from bot.views.components import pages
from bot.views.components.fields import render_undeclared
from bot.views.meetings.show_of_hands import add_to_ratification_form, read_casting_reply, read_reply
from bot.views.votes import forms, ratification
from storage.facts import SittingState


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    request = await context.read(find_ratifying_meeting, AskedToRatify(act=interaction.act, decision=interaction.value))
    query = (
        meeting_facts.MeetingQuery(act=interaction.act, meeting=request.meeting.id, reader=interaction.act.person)
        if request
        else None
    )
    meeting = await context.read(meetings.meeting_brief, query) if query else None
    await open_decision_modal(
        context,
        interaction,
        partial(forms.ratify, ratified=interaction.name == "ratification.ratified", asked=request, at=meeting),
    )
    return None


async def record(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record whether a meeting ratified a decision, from a form that does not say whether it voted."""
    is_ratified = interaction.name == "ratification.ratified"
    command = Ratify(
        act=interaction.act,
        decision=interaction.value,
        ratified=is_ratified,
        note=interaction.entered("note"),
        present=read_seats(interaction, "present"),
        against=read_seats(interaction, "against"),
        abstained=read_seats(interaction, "abstained"),
        declared=interaction.entered("declared"),
        proxy_votes=read_proxy_votes(interaction),
        consensus=read_reply(interaction.entered(CONSENSUS_FIELD)) if is_ratified else None,
        casting=read_casting_reply(interaction.entered(CASTING_FIELD)),
    )
    result = await context.run(ratify, command)
    if isinstance(result, FieldErrors):
        asking = add_to_ratification_form(interaction.view, result.errors, await context.words(interaction))
        if asking is not None:
            return {"response_action": "update", "view": asking}
    if not isinstance(result, Ratified):
        return await respond_to_form(context, interaction, result, "")
    key, answer = f"ratification-{'waits' if result.waits else 'recorded'}-done", "yes" if result.ratified else "no"
    key = "write-up-unconfirmed-done" if result.is_unconfirmed else key
    key = "deputy-held" if result.awaits_deputy else key
    key = "nomination-held" if result.awaits_nomination else key
    if await _return_to_meeting(
        context, interaction, result.meeting, (await context.words(interaction)).say(key, ratified=answer)
    ):
        return None
    return await respond_to_form(context, interaction, result, key, ratified=answer)


def read_proxy_votes(interaction: Interaction) -> tuple[tuple[str, Choice], ...]:
    names = (str(block.get("block_id", "")) for block in interaction.view.get("blocks", ()))
    answered = (name for name in names if name.startswith(forms.PROXY_FIELD) and interaction.entered(name))
    return tuple((name.removeprefix(forms.PROXY_FIELD), Choice(interaction.entered(name))) for name in answered)


async def _return_to_meeting(context: HandlerContext, interaction: Interaction, meeting: str, text: str) -> bool:
    """Refresh "Run meeting" beneath the form. Return False unless the meeting is in progress and it was refreshed."""
    brief = await read_meeting_brief(context, interaction, meeting)
    return (
        brief is not None
        and brief.sitting.state is SittingState.SITTING
        and await refresh_parent_modal(context, interaction, text, meeting)
    )


def read_seats(interaction: Interaction, field: str) -> tuple[str, ...]:
    return tuple(seat for seat in interaction.entered(field).split(",") if seat)


async def open_outcome_form(context: HandlerContext, interaction: Interaction) -> Answer:
    pending = await context.read(find_pending, PendingQuery(act=interaction.act, about=interaction.value))
    await context.open_modal(interaction, await _render_outcome_form(context, interaction, pending))
    return None


async def save_outcomes(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the form's outcomes. If one needs fields that are not shown yet (votes, proxies), add those first."""
    entered, words = interaction.all_entered, await context.words(interaction)
    deputies = ratification.read_deputies(entered)
    present, beside = ratification.read_present(entered), ratification.read_beside(entered)
    query = PendingQuery(
        act=interaction.act, about=interaction.value, deputies=deputies, present=present, beside=beside
    )
    pending = await context.read(find_pending, query)
    view = await _render_outcome_form(context, interaction, pending, entered)
    fields = [block["block_id"] for block in view["blocks"] if block["type"] == "input"]
    if pending is None:
        # If Slack has resent a form that was recorded, this empty command returns that submission's result.
        earlier = await context.run(
            record_outcomes, RecordOutcomes(act=interaction.act, meeting=interaction.value, present=(), outcomes=())
        )
        if isinstance(earlier, OutcomesRecorded) and earlier.outcomes:
            return await context.confirm(interaction, ratification.render_confirmation(earlier, words))
    if not isinstance(pending, PendingRatifications) or not entered.keys() >= set(fields):
        return {"response_action": "update", "view": view}
    command = RecordOutcomes(
        act=interaction.act,
        meeting=interaction.value,
        present=present,
        outcomes=tuple(_read_outcome(interaction, item.decision.id, fields) for item in pending.items),
        declared=interaction.entered("declared"),
        deputies=deputies if present else None,
        beside=beside,
    )
    result = await context.run(record_outcomes, command)
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, pending.terms, words)}
    if isinstance(result, FieldErrors):
        if (asking := add_to_ratification_form(interaction.view, result.errors, words)) is not None:
            return {"response_action": "update", "view": asking}
        errors = ratification.describe_errors(result.errors, pending, fields, words)
        return {"response_action": "errors", "errors": errors}
    return await context.confirm(interaction, ratification.render_confirmation(result, words))


async def _render_outcome_form(
    context: HandlerContext,
    interaction: Interaction,
    pending: PendingRatifications | Finding | None,
    entered: Mapping[str, str] | None = None,
) -> Mapping[str, Any]:
    words = await context.words(interaction)
    if pending is None:
        return pages.page(words, "record-outcome", [words.say("outcome-nothing")])
    if isinstance(pending, Finding):
        return await render_refusal_page(context, interaction, pending)
    meeting = await read_meeting_brief(context, interaction, pending.meeting.id) if pending.was_run else None
    return ratification.render_form(pending, words, entered, render_undeclared(meeting, words) if meeting else ())


def _read_outcome(interaction: Interaction, decision: str, fields: Sequence[str]) -> ItemOutcome:
    prefix, suffix = forms.PROXY_FIELD, name_field("", decision)
    proxies = (name for name in fields if name.startswith(prefix) and name.endswith(suffix))
    return ItemOutcome(
        decision=decision,
        answer=OutcomeAnswer(interaction.entered(name_field("outcome", decision))),
        against=read_seats(interaction, name_field("against", decision)),
        abstained=read_seats(interaction, name_field("abstained", decision)),
        proxy_votes=tuple((name[len(prefix) : -len(suffix)], Choice(interaction.entered(name))) for name in proxies),
        consensus=read_reply(interaction.entered(name_field(CONSENSUS_FIELD, decision))),
        casting=read_casting_reply(interaction.entered(name_field(CASTING_FIELD, decision))),
    )


ACTIONS = {"ratification.ratified": ask, "ratification.refused": ask, "ratification.record": open_outcome_form}
VIEWS = {"ratification.ratified": record, "ratification.refused": record, "ratification.record": save_outcomes}
