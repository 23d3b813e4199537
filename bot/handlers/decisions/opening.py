"""Choose how to decide, and start, correct, reopen, withdraw or rescind a vote, or take chair's action."""

import json
from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.handlers.core.answers import (
    ask_about_matters,
    ask_about_spending,
    confirm_spending,
    make_modal_handler,
    open_decision_modal,
    read_matter_answers,
    render_refusal_page,
    respond_to_form,
    show_outcome,
)
from bot.handlers.core.commands import make_decision_command
from bot.handlers.core.context import Answer, HandlerContext, can_push
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.kept_out import offer_kept_out, read_kept_from, read_kept_out_change
from bot.handlers.core.meeting_answers import open_meeting_modal
from bot.handlers.core.uploaded_files import list_uploaded_files
from bot.handlers.decisions.proposals import Files, list_dropped, read_paper_options, submit_with_files
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.briefs.available_actions import list_openings, read_routes
from bot.services.briefs.register import BriefQuery, FollowedBrief, brief, read_followed
from bot.services.checks.fields import FieldErrors, pick_details
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.confidentiality import (
    ChangeKeptOut,
    Disclose,
    MarkDecision,
    change_kept_out,
    disclose,
    mark_decision,
)
from bot.services.decisions.costs import fit_type_to_cost, infer_type
from bot.services.decisions.editing import (
    ChangeQuery,
    CorrectDecision,
    MistakeCorrected,
    correct_decision,
    read_change_options,
)
from bot.services.decisions.form_data import OpenDecision, OpeningBrief
from bot.services.decisions.opening import (
    ActionChecked,
    AnswerMatterQuestion,
    Opened,
    TakeAction,
    WithdrawDecision,
    Withdrawn,
    answer_matter_question,
    check_action,
    check_opening,
    open_decision,
    take_action,
    withdraw_decision,
)
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in
from bot.services.meetings.calling import CallingQuery, call_drafted_meeting, calling, get_drafted_values
from bot.services.participants.kept_out import (
    KEPT_FROM,
)
from bot.services.petitions.meeting_requests import (
    AskForMeeting,
    DeclineRequest,
    RequestQuery,
    ask_chair_for_meeting,
    decline_request,
    find_request,
    find_request_to_decline,
    withdraw_request,
)
from bot.services.results.earlier_matters import RESCINDS
from bot.services.results.withdrawals import WithdrawalQuery, check_can_withdraw
from bot.text import person
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.components.form import MORE
from bot.views.decisions import opening as opening_views
from bot.views.decisions.funding import is_budget_preset
from bot.views.decisions.opening import CHOOSER, FILE, HOURS, URGENT_SUFFIX, URGENT_VOTE, read_hours, render_chooser
from bot.views.decisions.same_matter import PRESET, RELATION, SEPARATE, keep_questions, to_rescind
from bot.views.meetings import forms as meeting_forms
from bot.views.meetings.confidentiality import describe_marking
from bot.views.meetings.forms import add_item
from bot.views.votes import chairs_action, editing, forms, proposals
from bot.views.votes.editing import confirm_withdrawal
from bot.views.votes.petitions import render_decline_form, render_request_form
from bot.views.votes.proposals import add_lead
from storage.facts.proposals import Proposal

_FORMS = {
    "decision.open": "opening",
    "decision.again": "again",
    "decision.urgent": "urgent",
    "decision.correct": "mistake",
    "decision.restart": "restart",
}
_CORRECTIONS = frozenset({"decision.correct", "decision.restart"})
_FIELDS_SHOWN_ON_DEMAND = frozenset({"class", "budget", "plan_line", "consulted", "date", "time"})


async def open_chooser(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the chooser. The button's value is a committee's ID, or `any`."""
    await context.open_modal(interaction, await _render(context, interaction, interaction.value))
    return None


async def change_committee(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(
        interaction,
        await _render(
            context, interaction, interaction.entered("body") or interaction.value.removesuffix(URGENT_SUFFIX)
        ),
    )
    return None


async def open_meeting_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that calls a meeting, with the committee, the kind and the earliest date filled in.

    The button's value is the ID of a committee, or of a member's request, whose subject is filled in too.
    """
    found, words = (
        await context.read(find_request, RequestQuery(act=interaction.act, proposal=interaction.value)),
        await context.words(interaction),
    )
    request = ""
    if not isinstance(found, Finding) and found.form is not None:
        await context.open_modal(interaction, await _render_draft(context, interaction, found))
        return None
    if not isinstance(found, Finding):
        request, interaction = found.id, replace(interaction, value=found.body, typed=found.title)
    elif found.code != "no-such-offer":
        await context.open_modal(interaction, pages.refusal(found, None, words))
        return None
    routes = await context.read(
        read_routes, BodiesQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    )
    if routes is None or routes.calling is None:
        return await open_chooser(context, interaction)
    entered = {"date": routes.earliest.isoformat()} if routes.earliest else {}
    await context.open_modal(interaction, meeting_forms.calling(routes.calling, words, entered, request))
    return None


async def _render_draft(
    context: HandlerContext, interaction: Interaction, draft: Proposal, *problems: Finding
) -> Block:
    """Render the form that calls a drafted meeting. `problems` say why it could not be called as it is."""
    values, words = get_drafted_values(draft), await context.words(interaction)
    query = CallingQuery(
        act=interaction.act,
        body=draft.body,
        kind=values["kind"],
        date=values["date"],
        time=values["time"],
        settled=True,
    )
    brief = await context.read(calling, query)
    if brief is not None and brief.past is not None:  # The form would otherwise enter it as having been held.
        brief, values = await context.read(calling, replace(query, date="", time="")), values | {"date": ""}
    if brief is None:
        return pages.not_found(words)
    view = meeting_forms.calling(brief, words, values, draft.id)
    reasons = [words.field_error(problem, brief.terms) for problem in problems if problem != brief.notice]
    return add_lead(view, words.say("meeting-draft.not-called"), *reasons) if problems else view


async def call_draft(context: HandlerContext, interaction: Interaction) -> Answer:
    """Call a meeting as it was drafted or, if that is no longer possible, open its form and say why."""
    query = RequestQuery(act=replace(interaction.act, on_page=True), proposal=interaction.value)
    result = await context.run(call_drafted_meeting, query)
    if isinstance(result, FieldErrors):
        draft = await context.read(find_request, query)
        if not isinstance(draft, Finding):
            await context.open_modal(
                interaction, await _render_draft(context, interaction, draft, *result.errors.values())
            )
            return None
        result = Refusal(finding=draft)
    await show_outcome(context, interaction, result, "meeting-called-done")
    return None


async def withdraw_draft(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(withdraw_request, RequestQuery(act=interaction.act, proposal=interaction.value))
    return None


async def open_request_form(context: HandlerContext, interaction: Interaction) -> Answer:
    routes = await context.read(read_routes, BodiesQuery(act=interaction.act, body=interaction.value))
    if routes is None or not routes.is_member or not routes.callers:
        return await open_chooser(context, interaction)
    words = await context.words(interaction)
    await context.open_modal(
        interaction, render_request_form(routes.vote.body, routes.vote.terms, words, routes.callers)
    )
    return None


async def send_request(context: HandlerContext, interaction: Interaction) -> Answer:
    command = AskForMeeting(act=interaction.act, body=interaction.value, title=interaction.entered("title"))
    return await respond_to_form(
        context, interaction, await context.run(ask_chair_for_meeting, command), "meeting-requested-done"
    )


async def open_decline_form(context: HandlerContext, interaction: Interaction) -> Answer:
    request, words = (
        await context.read(find_request_to_decline, RequestQuery(act=interaction.act, proposal=interaction.value)),
        await context.words(interaction),
    )
    if isinstance(request, Finding):
        await context.open_modal(interaction, pages.refusal(request, None, words))
    else:
        await context.open_modal(interaction, render_decline_form(request.id, request.title, words))
    return None


async def send_decline(context: HandlerContext, interaction: Interaction) -> Answer:
    command = DeclineRequest(act=interaction.act, proposal=interaction.value, reason=interaction.entered("reason"))
    return await respond_to_form(
        context, interaction, await context.run(decline_request, command), "request-declined-done"
    )


async def _render(context: HandlerContext, interaction: Interaction, body: str) -> Block:
    routes = await context.read(read_routes, BodiesQuery(act=interaction.act, body=body, channel=interaction.channel))
    words = await context.words(interaction)
    is_urgent = interaction.name == "urgent" or interaction.value.endswith(URGENT_SUFFIX)
    return pages.nothing_to_open(words) if routes is None else render_chooser(routes, words, is_urgent=is_urgent)


def _read_metadata(interaction: Interaction) -> tuple[str, str, str, str]:
    """Return the IDs of the form's committee, earlier decision and proposal being taken up, and its `PRESET`."""
    body, earlier, proposal, preset, *_ = [*str(interaction.view.get("private_metadata", "")).split(" "), "", "", ""]
    return body, earlier, proposal, preset


def _find_other_language(interaction: Interaction) -> str:
    """Return the code of the second language for which the form has fields, or "" if there is none."""
    return next((name.removeprefix("text_") for name in interaction.all_entered if name.startswith("text_")), "")


async def _read_command(context: HandlerContext, interaction: Interaction) -> OpenDecision:
    """Read the form. If no type was chosen, the cost decides it. A closing time that is hidden is the preset one."""
    command, is_time_hidden = (
        _parse_form(interaction),
        "date" in interaction.all_entered and "time" not in interaction.all_entered,
    )
    if interaction.entered(RELATION) == SEPARATE and (
        followed := await _read_followed(context, interaction, command.after)
    ):
        command = replace(command, after="", matter=followed.matter, copied_from=followed.id)
    for opening in await context.read(bodies_to_open_in, BodiesQuery(act=interaction.act, body=command.body)):
        kind = command.decision_class or infer_type(opening.terms, command.channel, command.amount, command.money)
        kind = fit_type_to_cost(opening.terms, command.channel, kind, command.amount, command.money)
        time = opening_views.get_usual_time(opening) if is_time_hidden else command.time
        return replace(command, decision_class=kind, time=time, zone=opening.zone)
    return command


async def _read_followed(context: HandlerContext, interaction: Interaction, decision: str) -> FollowedBrief | None:
    query = BriefQuery(act=interaction.act, decision=decision, channel=interaction.channel)
    return await context.read(read_followed, query) if decision else None


def _parse_form(interaction: Interaction) -> OpenDecision:
    body, earlier, proposal, preset = _read_metadata(interaction)
    urgent, language = interaction.view.get("callback_id") == "decision.urgent", _find_other_language(interaction)
    return OpenDecision(
        act=interaction.act,
        body=interaction.entered("body") or body,
        title=interaction.entered("title"),
        text=interaction.entered("text"),
        elsewhere=language,
        title_there=interaction.entered(f"title_{language}"),
        text_there=interaction.entered(f"text_{language}"),
        decision_class=interaction.entered("class"),
        channel=Channel.URGENT if urgent else Channel.REMOTE,
        amount=interaction.entered("amount"),
        date=interaction.entered("date"),
        time=interaction.entered("time"),
        hours=read_hours(interaction.entered(HOURS)),
        which=interaction.entered("which"),
        reason=interaction.entered("reason"),
        budget=interaction.entered("budget"),
        project=interaction.entered("project"),
        **pick_details(interaction.all_entered),
        dropped=list_dropped(interaction),
        confidential=interaction.entered("confidential"),
        kept_from=read_kept_from(interaction),
        is_reason_preset=bool(preset),
        money=interaction.entered("money"),
        after="" if interaction.view.get("callback_id") in _CORRECTIONS else earlier,
        withdraws=earlier if urgent else "",
        proposal=proposal,
        same_matter=read_matter_answers(interaction),
        can_ask=True,
        rescinds=interaction.entered(RELATION) == RESCINDS,
    )


async def start(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for a vote or chair's action, or the proposal form for a member who cannot start a vote.

    Open the chooser instead if the committee decides only at meetings, or if the form depends on which one is meant.
    """
    is_action = interaction.name in {"urgent", "decision.urgent"}
    channel = Channel.URGENT if is_action else Channel.REMOTE
    query = BodiesQuery(act=interaction.act, body=interaction.value, channel=interaction.channel, way=channel)
    openings = await context.read(list_openings, query)
    if not openings or openings[0].may_open.code == "channel-not-allowed":
        return await open_chooser(context, interaction)
    first, words = openings[0], await context.words(interaction)
    usable = [opening for opening in openings if opening.may_open.met or opening.proposes]
    if (
        interaction.view.get("callback_id") == CHOOSER
        or interaction.name == URGENT_VOTE
        or not (first.may_open.met or first.proposes)
    ):
        usable = [first]
    if len(usable) > 1 and any(opening.proposes for opening in usable):
        if not _is_named(interaction, first):
            return await open_chooser(context, interaction)
        usable = [opening for opening in usable if not opening.proposes]
    is_urgent_vote = interaction.name == URGENT_VOTE
    is_instead = is_urgent_vote and interaction.view.get("callback_id") in {"decision.urgent", "page.refusal"}
    entered = {name: value for name, value in interaction.all_entered.items() if is_instead and name != "class"}
    papers = await read_paper_options(context, interaction)
    if is_instead and list_uploaded_files(interaction):
        entered[FILE] = "yes"
    if first.proposes:
        form = proposals.proposing(first, words, entered, is_urgent=is_urgent_vote, papers=papers)
    else:
        entered |= opening_views.preset_urgent_close(first) if is_urgent_vote else {}
        form = opening_views.opening(
            usable, words, entered, form_of="urgent" if is_action else "opening", papers=papers
        )
    await (context.update_modal if is_instead else context.open_modal)(interaction, form)
    return None


def _is_named(interaction: Interaction, opening: OpeningBrief) -> bool:
    """Return whether this committee is certainly meant. A title that starts with its name is only a hint."""
    is_hint = bool(interaction.text and interaction.typed)
    return interaction.channel == opening.body.channel or (interaction.value == opening.body.id and not is_hint)


async def on_urgent_command(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open chair's action for a bare `/quorate urgent`. It is not a vote, so with any text, offer a vote first."""
    if not interaction.text:
        return await start(context, interaction)
    openings = await context.read(
        list_openings, BodiesQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    )
    named = [
        opening
        for opening in openings
        if interaction.value == opening.body.id or interaction.channel == opening.body.channel
    ]
    first = next(iter(named or [opening for opening in openings if opening.may_open.met or opening.proposes]), None)
    if first is None:
        return await open_chooser(context, interaction)
    (action,) = await context.read(
        bodies_to_open_in, BodiesQuery(act=interaction.act, body=first.body.id, way=Channel.URGENT)
    )
    if first.proposes and not action.may_open.met and (len(openings) == 1 or _is_named(interaction, first)):
        return await start(context, replace(interaction, name=URGENT_VOTE, value=first.body.id))
    return await open_chooser(context, replace(interaction, value=first.body.id))


async def again(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for a new vote, filled in with the text and amount of a decision that has ended."""
    await open_following_form(context, interaction)
    return None


async def open_following_form(context: HandlerContext, interaction: Interaction, relation: str = "") -> None:
    """Open the form for a vote that follows the decision in the button's value."""
    await context.open_modal(interaction, await _render_following(context, interaction, interaction.value, relation))


async def _render_following(
    context: HandlerContext, interaction: Interaction, after: str, relation: str, kept: Mapping[str, str] | None = None
) -> Block:
    """Render the form with the wording for a relation. By default, a failed rescission is put again."""
    followed, words = await _read_followed(context, interaction, after), await context.words(interaction)
    if followed is None:
        return pages.not_found(words)
    is_rescinding = bool(followed.in_force) and (relation == RESCINDS or (followed.is_rescission and not relation))
    source = followed.in_force if is_rescinding else followed.original
    decision = await context.read(
        brief, BriefQuery(act=interaction.act, decision=source, channel=interaction.channel, outlook=False)
    )
    if decision is None:
        return pages.not_found(words)
    entered = to_rescind(decision, words) if is_rescinding else editing.to_open_again(decision)
    entered |= {RELATION: relation} if relation and not is_rescinding and followed.in_force else {}
    bodies = await context.read(
        bodies_to_open_in, BodiesQuery(act=interaction.act, body=decision.body.id, after=followed.id)
    )
    entered |= editing.keep_deadline(decision, bodies[0]) if decision.was_urgent and not is_rescinding else {}
    papers = await read_paper_options(context, interaction, followed.id)
    return opening_views.opening(
        bodies, words, entered | dict(kept or {}), form_of="again", after=followed.id, followed=followed, papers=papers
    )


def _has_other_wording(interaction: Interaction) -> bool:
    """Return whether the form's wording and fields are still those of another relation than the one chosen."""
    return RELATION in interaction.all_entered and (interaction.entered(RELATION) == RESCINDS) is (
        "amount" in interaction.all_entered
    )


async def _switch_wording(context: HandlerContext, interaction: Interaction) -> Block:
    kept = {
        name: value
        for name, value in interaction.all_entered.items()
        if name in (HOURS, "date", "time", "confidential", KEPT_FROM)
    }
    kept |= {FILE: "yes"} if list_uploaded_files(interaction) else {}
    _, earlier, _, preset = _read_metadata(interaction)
    return await _render_following(
        context, interaction, earlier, interaction.entered(RELATION), kept | {PRESET: preset}
    )


async def put_right(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that corrects a mistake in an open vote, filled in with its current values."""
    about = await context.read(
        brief, BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    )
    words = await context.words(interaction)
    if about is None:
        await context.open_modal(interaction, pages.not_found(words))
        return None
    bodies = await context.read(
        bodies_to_open_in, BodiesQuery(act=interaction.act, body=about.body.id, after=about.decision.id)
    )
    entered = editing.to_correct(about, bodies[0]) | ({RELATION: RESCINDS} if about.decision.rescinds else {})
    followed = await _read_followed(context, interaction, about.decision.id)
    options = await context.read(
        read_change_options, ChangeQuery(act=interaction.act, decision=about.decision.id, channel=interaction.channel)
    )
    kind, papers = (
        "restart" if options and options.restarts else "mistake",
        await read_paper_options(context, interaction, about.decision.id),
    )
    form = opening_views.opening(
        bodies, words, entered, form_of=kind, after=about.decision.id, followed=followed, papers=papers
    )
    await context.open_modal(interaction, form)
    return None


async def correct_action(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for chair's action, filled in from the one that it is to correct."""
    about = await context.read(
        brief, BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    )
    finding = await context.read(
        check_can_withdraw,
        WithdrawalQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel),
    )
    words = await context.words(interaction)
    if about is None or finding is not None:
        await context.open_modal(
            interaction, await render_refusal_page(context, interaction, finding) if finding else pages.not_found(words)
        )
        return None
    query = BodiesQuery(act=interaction.act, body=about.body.id, way=Channel.URGENT, after=about.decision.id)
    bodies = await context.read(bodies_to_open_in, query)
    entered, papers = (
        editing.to_correct(about, bodies[0]),
        await read_paper_options(context, interaction, about.decision.id),
    )
    form = opening_views.opening(bodies, words, entered, form_of="urgent", after=about.decision.id, papers=papers)
    await context.open_modal(interaction, form)
    return None


async def correct(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save a correction to an open vote. If someone has voted meanwhile, offer to withdraw the vote instead."""
    return await submit_with_files(context, interaction, _correct)


async def _correct(context: HandlerContext, interaction: Interaction, files: Files) -> Answer:
    earlier, form = _read_metadata(interaction)[1], replace(await _read_command(context, interaction), files=files)
    command = CorrectDecision(
        act=interaction.act, decision=earlier, form=form, restarts=interaction.name == "decision.restart"
    )
    result = await context.run(correct_decision, command)
    words = await context.words(interaction)
    if isinstance(result, Refusal):
        decision = await context.read(
            brief, BriefQuery(act=interaction.act, decision=earlier, reader=interaction.act.person, outlook=False)
        )
        return {"response_action": "update", "view": editing.too_late(result.finding, decision, words)}
    if isinstance(result, MistakeCorrected):
        done = "corrected-vote-again" if result.had_voted else "corrected-done"
        return await confirm_spending(
            context, interaction, result.decision, words.say(done, ref=result.ref, was=result.was)
        )
    return await _ask_further(context, interaction, result) or await respond_to_form(context, interaction, result, "")


async def redraw(context: HandlerContext, interaction: Interaction) -> Answer:
    """Render the form again after a selection changes, with any errors that the rules find."""
    if _has_other_wording(interaction):
        await context.update_modal(interaction, await _switch_wording(context, interaction))
        return None
    problems = await context.read(check_opening, replace(await _read_command(context, interaction), which="", money=""))
    errors = {
        field: finding
        for field, finding in (problems.errors if problems is not None else {}).items()
        if (field in ("date", "time", "class") and interaction.entered(field))
        or (field == "money" and (interaction.entered("class") or field in interaction.all_entered))
    }
    await context.update_modal(interaction, await _render_again(context, interaction, errors))
    return None


async def _render_again(context: HandlerContext, interaction: Interaction, errors: Mapping[str, Finding]) -> Block:
    kind = _FORMS[str(interaction.view.get("callback_id", "decision.open"))]
    body, earlier, proposal, preset = _read_metadata(interaction)
    entered = {"body": body, PRESET: preset} | interaction.all_entered
    if interaction.name == "open.more" or "confidential" in entered:
        entered[MORE] = "yes"
    if list_uploaded_files(interaction):
        entered[FILE] = "yes"  # If the field were hidden, Slack would forget its files.
    if (
        interaction.name == "open.date"
        and not earlier
        and not proposal
        and is_budget_preset(interaction.view, interaction.entered("budget"))
    ):
        del entered["budget"]  # The preset follows the closing date.
    replaced = "" if interaction.entered(RELATION) == SEPARATE else earlier
    query = BodiesQuery(act=interaction.act, body=entered["body"], way=opening_views.FORMS[kind][1], after=replaced)
    openings = await context.read(list_openings if "body" in interaction.all_entered else bodies_to_open_in, query)
    bodies = [opening for opening in openings if opening.may_open.met or opening.body.id == entered["body"]]
    words = await context.words(interaction)
    if not bodies:
        return pages.nothing_to_open(words)
    followed = await _read_followed(context, interaction, earlier)
    if kind in ("mistake", "restart") and followed is not None and followed.is_rescission:
        entered[RELATION] = RESCINDS
    papers = await read_paper_options(context, interaction, earlier or proposal)
    form = opening_views.opening(
        bodies, words, entered, errors, form_of=kind, after=earlier, proposal=proposal, followed=followed, papers=papers
    )
    return keep_questions(interaction.view, form)


async def _ask_further(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    """Add any field or question that the submitted form turned out to need. Return None if there is none."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    if (errors.keys() & _FIELDS_SHOWN_ON_DEMAND) - interaction.all_entered.keys():
        return {"response_action": "update", "view": await _render_again(context, interaction, errors)}
    return await ask_about_spending(context, interaction, result) or await ask_about_matters(
        context, interaction, result
    )


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start a vote from the submitted form, or ask its author to check a chair's action."""
    if _has_other_wording(interaction):  # It was submitted before it could be rendered again.
        return {"response_action": "update", "view": await _switch_wording(context, interaction)}
    return await submit_with_files(context, interaction, _send)


async def _send(context: HandlerContext, interaction: Interaction, files: Files) -> Answer:
    command = replace(await _read_command(context, interaction), files=files)
    result = await context.run(check_action if command.channel is Channel.URGENT else open_decision, command)
    if isinstance(result, ActionChecked):
        about = json.dumps([result.request, interaction.view.get("external_id")])
        view = chairs_action.render_check(
            result, await context.words(interaction), about=about, has_back=can_push(interaction)
        )
        return {"response_action": "push", "view": view}
    return await _ask_further(context, interaction, result) or await _respond(context, interaction, result)


async def take(context: HandlerContext, interaction: Interaction) -> Answer:
    """Take a chair's action. If its form is no longer valid, say why: closing that page leads back to the form."""
    checked, origin = json.loads(interaction.value)
    interaction = replace(
        interaction, value="", view={**interaction.view, "external_id": origin}
    )  # Confirm where the form was opened.
    result = await context.run(
        take_action, TakeAction(act=interaction.act, checked=checked, reason=interaction.entered("withdrawal_reason"))
    )
    if isinstance(result, FieldErrors) and "withdrawal_reason" not in result.errors:
        result = Refusal(finding=next(iter(result.errors.values())))
    return await _respond(context, interaction, result)


async def _respond(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    if isinstance(result, ActionHeld):
        return await respond_to_form(context, interaction, result, "same-matter-held-done", who=person(result.asked))
    done = "decision-opened-done" if interaction.all_entered.keys() & {HOURS, "date"} else "urgent-decided-done"
    if isinstance(result, Opened):
        return await confirm_spending(
            context, interaction, result.decision, (await context.words(interaction)).say(done)
        )
    return await respond_to_form(context, interaction, result, "petition-vote-done")


async def ask_withdrawal(context: HandlerContext, interaction: Interaction) -> Answer:
    finding = await context.read(
        check_can_withdraw,
        WithdrawalQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel),
    )
    if finding is None:
        await open_decision_modal(context, interaction, forms.withdraw)
    else:
        await context.open_modal(interaction, await render_refusal_page(context, interaction, finding))
    return None


async def withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    command = WithdrawDecision(act=interaction.act, decision=interaction.value, reason=interaction.entered("reason"))
    result = await context.run(withdraw_decision, command)
    if isinstance(result, Withdrawn) and result.can_restart:
        return await context.confirm(interaction, confirm_withdrawal(result.decision, await context.words(interaction)))
    is_action = isinstance(result, Withdrawn) and result.is_chairs_action
    return await respond_to_form(
        context, interaction, result, "action-withdrawn-done" if is_action else "decision-withdrawn-done"
    )


async def ask_why_confidential(context: HandlerContext, interaction: Interaction) -> Answer:
    choices = await offer_kept_out(context, interaction, interaction.value)
    await open_decision_modal(context, interaction, partial(forms.mark_confidential, choices))
    return None


async def mark_confidential(context: HandlerContext, interaction: Interaction) -> Answer:
    command = MarkDecision(
        act=interaction.act,
        decision=interaction.value,
        reason=interaction.entered("reason"),
        kept_out=read_kept_out_change(interaction),
    )
    result = await context.run(mark_decision, command)
    key, facts = describe_marking(result, await context.words(interaction))
    return await respond_to_form(context, interaction, result, key, **facts)


async def ask_who_is_kept_out(context: HandlerContext, interaction: Interaction) -> Answer:
    choices = await offer_kept_out(context, interaction, interaction.value)
    await open_decision_modal(context, interaction, partial(forms.change_kept_out, choices))
    return None


async def save_who_is_kept_out(context: HandlerContext, interaction: Interaction) -> Answer:
    command = ChangeKeptOut(act=interaction.act, decision=interaction.value, kept_out=read_kept_out_change(interaction))
    return await respond_to_form(context, interaction, await context.run(change_kept_out, command), "kept-from-done")


async def open_up(context: HandlerContext, interaction: Interaction) -> Answer:
    """End a decision's confidentiality, once the person has confirmed it."""
    result = await context.run(disclose, Disclose(act=interaction.act, decision=interaction.value))
    return await respond_to_form(context, interaction, result, "disclosed-done")


async def answer_about_matter(context: HandlerContext, interaction: Interaction) -> Answer:
    command = AnswerMatterQuestion(
        act=interaction.act, question=interaction.value, same=interaction.name == "matter.same"
    )
    await context.run(answer_matter_question, command)
    return None


async def move_to_rescind(context: HandlerContext, interaction: Interaction) -> Answer:
    query = BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    about, followed = await context.read(brief, query), await context.read(read_followed, query)
    words = await context.words(interaction)
    if about is None or followed is None:
        await context.open_modal(interaction, pages.not_found(words))
    elif followed.in_force != about.decision.id:
        refusal = Finding(code="nothing-to-rescind", met=False, reading="state")
        await context.open_modal(interaction, pages.refusal(refusal, about.terms, words))
    elif followed.can_vote:
        await open_following_form(context, interaction, RESCINDS)
    elif about.next_meeting is None:
        await context.open_modal(interaction, pages.page(words, "refusal", [words.say("rescind-no-meeting")]))
    else:
        kept_out = await offer_kept_out(context, interaction, about.body.id)
        render = partial(add_item, kept_out=kept_out, entered=to_rescind(about, words), rescinds=about.decision.id)
        await open_meeting_modal(context, replace(interaction, value=about.next_meeting.id), render, "agenda-item")
    return None


ACTIONS = {
    "decision.new": open_chooser,
    "new.body": change_committee,
    "meeting.call-extra": open_meeting_form,
    "meeting.call-draft": call_draft,
    "meeting.withdraw-draft": withdraw_draft,
    "meeting.request": open_request_form,
    "meeting.decline-request": open_decline_form,
    "decision.open": start,
    "decision.urgent": start,
    "decision.urgent-vote": start,
    "decision.again": again,
    "decision.withdraw": ask_withdrawal,
    "decision.correct": put_right,
    "decision.confidential": ask_why_confidential,
    "decision.kept-from": ask_who_is_kept_out,
    "decision.disclose": make_modal_handler(forms.disclose),
    "decision.correct-action": correct_action,
    "matter.same": answer_about_matter,
    "matter.different": answer_about_matter,
    "open.body": redraw,
    "open.class": redraw,
    "open.date": redraw,
    "open.hours": redraw,
    "open.time": redraw,
    "open.more": redraw,
    "open.relation": redraw,
    "decision.rescind": move_to_rescind,
}
VIEWS = {
    "meeting.request": send_request,
    "meeting.decline-request": send_decline,
    "decision.open": send,
    "decision.again": send,
    "decision.urgent": send,
    "decision.correct": correct,
    "decision.withdraw": withdraw,
    "decision.restart": correct,
    "decision.confidential": mark_confidential,
    "decision.kept-from": save_who_is_kept_out,
    "decision.disclose": open_up,
    "decision.take-action": take,
}
VERBS = {
    "open": start,
    "urgent": on_urgent_command,
    "withdraw": make_decision_command(ask_withdrawal, to="withdrawal"),
    "again": make_decision_command(again, ended=True, withdrawn=True, offered_for="opening"),
}
