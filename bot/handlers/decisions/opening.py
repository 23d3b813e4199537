"""Choose how to decide, and start, correct, reopen, withdraw or rescind a vote, or take chair's action."""

from __future__ import annotations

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
from bot.handlers.core.meeting_answers import open_meeting_modal
from bot.handlers.core.uploaded_files import list_uploaded_files
from bot.handlers.decisions.proposals import Files, list_dropped, read_paper_options, submit_with_files
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.briefs.available_actions import list_openings, read_routes
from bot.services.briefs.register import BodiesQuery, BriefQuery, FollowedBrief, bodies_to_open_in, brief, read_followed
from bot.services.checks.fields import FieldErrors, pick_details
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.confidentiality import Disclose, disclose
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
from bot.services.meetings.calling import CallingQuery, call_drafted_meeting, calling, get_drafted_values
from bot.services.petitions.meeting_requests import (
    AskForMeeting,
    DeclineRequest,
    RequestQuery,
    ask_chair_for_meeting,
    decline_request,
    find_request,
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


async def open_chooser(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the chooser. The button's value is a committee's ID, or `any`."""
    await desk.open_modal(tap, await _render(desk, tap, tap.value))
    return None


async def change_committee(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render(desk, tap, tap.entered("body") or tap.value.removesuffix(URGENT_SUFFIX)))
    return None


async def open_meeting_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that calls a meeting, with the committee, the kind and the earliest date filled in.

    The button's value is the ID of a committee, or of a member's request, whose subject is filled in too.
    """
    found, words = await desk.read(find_request, RequestQuery(act=tap.act, proposal=tap.value)), await desk.words(tap)
    request = ""
    if not isinstance(found, Finding) and found.form is not None:
        await desk.open_modal(tap, await _render_draft(desk, tap, found))
        return None
    if not isinstance(found, Finding):
        request, tap = found.id, replace(tap, value=found.body, typed=found.title)
    elif found.code != "no-such-offer":
        await desk.open_modal(tap, pages.refusal(found, None, words))
        return None
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=tap.value, channel=tap.channel))
    if routes is None or routes.calling is None:
        return await open_chooser(desk, tap)
    entered = {"date": routes.earliest.isoformat()} if routes.earliest else {}
    await desk.open_modal(tap, meeting_forms.calling(routes.calling, words, entered, request))
    return None


async def _render_draft(desk: HandlerContext, tap: Interaction, draft: Proposal, *problems: Finding) -> Block:
    """Render the form that calls a drafted meeting. `problems` say why it could not be called as it is."""
    values, words = get_drafted_values(draft), await desk.words(tap)
    query = CallingQuery(
        act=tap.act, body=draft.body, kind=values["kind"], date=values["date"], time=values["time"], settled=True
    )
    brief = await desk.read(calling, query)
    if brief is not None and brief.past is not None:  # The form would otherwise enter it as having been held.
        brief, values = await desk.read(calling, replace(query, date="", time="")), values | {"date": ""}
    if brief is None:
        return pages.not_found(words)
    view = meeting_forms.calling(brief, words, values, draft.id)
    reasons = [words.field_error(problem, brief.terms) for problem in problems if problem != brief.notice]
    return add_lead(view, words.say("meeting-draft.not-called"), *reasons) if problems else view


async def call_draft(desk: HandlerContext, tap: Interaction) -> Answer:
    """Call a meeting as it was drafted or, if that is no longer possible, open its form and say why."""
    query = RequestQuery(act=replace(tap.act, on_page=True), proposal=tap.value)
    result = await desk.run(call_drafted_meeting, query)
    if isinstance(result, FieldErrors):
        draft = await desk.read(find_request, query)
        if not isinstance(draft, Finding):
            await desk.open_modal(tap, await _render_draft(desk, tap, draft, *result.errors.values()))
            return None
        result = Refusal(finding=draft)
    await show_outcome(desk, tap, result, "meeting-called-done")
    return None


async def withdraw_draft(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(withdraw_request, RequestQuery(act=tap.act, proposal=tap.value))
    return None


async def open_request_form(desk: HandlerContext, tap: Interaction) -> Answer:
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=tap.value))
    if routes is None or not routes.is_member or not routes.callers:
        return await open_chooser(desk, tap)
    words = await desk.words(tap)
    await desk.open_modal(tap, render_request_form(routes.vote.body, routes.vote.terms, words, routes.callers))
    return None


async def send_request(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AskForMeeting(act=tap.act, body=tap.value, title=tap.entered("title"))
    return await respond_to_form(desk, tap, await desk.run(ask_chair_for_meeting, command), "meeting-requested-done")


async def open_decline_form(desk: HandlerContext, tap: Interaction) -> Answer:
    request, words = await desk.read(find_request, RequestQuery(act=tap.act, proposal=tap.value)), await desk.words(tap)
    if isinstance(request, Finding):
        await desk.open_modal(tap, pages.refusal(request, None, words))
    else:
        await desk.open_modal(tap, render_decline_form(request.id, request.title, words))
    return None


async def send_decline(desk: HandlerContext, tap: Interaction) -> Answer:
    command = DeclineRequest(act=tap.act, proposal=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(decline_request, command), "request-declined-done")


async def _render(desk: HandlerContext, tap: Interaction, body: str) -> Block:
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=body, channel=tap.channel))
    words = await desk.words(tap)
    is_urgent = tap.name == "urgent" or tap.value.endswith(URGENT_SUFFIX)
    return pages.nothing_to_open(words) if routes is None else render_chooser(routes, words, is_urgent=is_urgent)


def _read_metadata(tap: Interaction) -> tuple[str, str, str, str]:
    """Return the IDs of the form's committee, earlier decision and proposal being taken up, and its `PRESET`."""
    body, earlier, proposal, preset, *_ = [*str(tap.view.get("private_metadata", "")).split(" "), "", "", ""]
    return body, earlier, proposal, preset


def _find_other_language(tap: Interaction) -> str:
    """Return the code of the second language for which the form has fields, or "" if there is none."""
    return next((name.removeprefix("text_") for name in tap.all_entered if name.startswith("text_")), "")


async def _read_command(desk: HandlerContext, tap: Interaction) -> OpenDecision:
    """Read the form. If no type was chosen, the cost decides it. A closing time that is hidden is the preset one."""
    command, is_time_hidden = _parse_form(tap), "date" in tap.all_entered and "time" not in tap.all_entered
    if tap.entered(RELATION) == SEPARATE and (followed := await _read_followed(desk, tap, command.after)):
        command = replace(command, after="", matter=followed.matter, copied_from=followed.id)
    for opening in await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=command.body)):
        kind = command.decision_class or infer_type(opening.terms, command.channel, command.amount, command.money)
        kind = fit_type_to_cost(opening.terms, command.channel, kind, command.amount, command.money)
        time = opening_views.get_usual_time(opening) if is_time_hidden else command.time
        return replace(command, decision_class=kind, time=time, zone=opening.zone)
    return command


async def _read_followed(desk: HandlerContext, tap: Interaction, decision: str) -> FollowedBrief | None:
    query = BriefQuery(act=tap.act, decision=decision, channel=tap.channel)
    return await desk.read(read_followed, query) if decision else None


def _parse_form(tap: Interaction) -> OpenDecision:
    body, earlier, proposal, preset = _read_metadata(tap)
    urgent, language = tap.view.get("callback_id") == "decision.urgent", _find_other_language(tap)
    return OpenDecision(
        act=tap.act,
        body=tap.entered("body") or body,
        title=tap.entered("title"),
        text=tap.entered("text"),
        elsewhere=language,
        title_there=tap.entered(f"title_{language}"),
        text_there=tap.entered(f"text_{language}"),
        decision_class=tap.entered("class"),
        channel=Channel.URGENT if urgent else Channel.REMOTE,
        amount=tap.entered("amount"),
        date=tap.entered("date"),
        time=tap.entered("time"),
        hours=read_hours(tap.entered(HOURS)),
        which=tap.entered("which"),
        reason=tap.entered("reason"),
        budget=tap.entered("budget"),
        project=tap.entered("project"),
        **pick_details(tap.all_entered),
        dropped=list_dropped(tap),
        confidential=tap.entered("confidential"),
        is_reason_preset=bool(preset),
        money=tap.entered("money"),
        after="" if tap.view.get("callback_id") in _CORRECTIONS else earlier,
        withdraws=earlier if urgent else "",
        proposal=proposal,
        same_matter=read_matter_answers(tap),
        can_ask=True,
        rescinds=tap.entered(RELATION) == RESCINDS,
    )


async def start(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for a vote or chair's action, or the proposal form for a member who cannot start a vote.

    Open the chooser instead if the committee decides only at meetings, or if the form depends on which one is meant.
    """
    is_action = tap.name in {"urgent", "decision.urgent"}
    channel = Channel.URGENT if is_action else Channel.REMOTE
    query = BodiesQuery(act=tap.act, body=tap.value, channel=tap.channel, way=channel)
    openings = await desk.read(list_openings, query)
    if not openings or openings[0].may_open.code == "channel-not-allowed":
        return await open_chooser(desk, tap)
    first, words = openings[0], await desk.words(tap)
    usable = [opening for opening in openings if opening.may_open.met or opening.proposes]
    if tap.view.get("callback_id") == CHOOSER or tap.name == URGENT_VOTE or not (first.may_open.met or first.proposes):
        usable = [first]
    if len(usable) > 1 and any(opening.proposes for opening in usable):
        if not _is_named(tap, first):
            return await open_chooser(desk, tap)
        usable = [opening for opening in usable if not opening.proposes]
    is_urgent_vote = tap.name == URGENT_VOTE
    is_instead = is_urgent_vote and tap.view.get("callback_id") in {"decision.urgent", "page.refusal"}
    entered = {name: value for name, value in tap.all_entered.items() if is_instead and name != "class"}
    papers = await read_paper_options(desk, tap)
    if is_instead and list_uploaded_files(tap):
        entered[FILE] = "yes"
    if first.proposes:
        form = proposals.proposing(first, words, entered, is_urgent=is_urgent_vote, papers=papers)
    else:
        entered |= opening_views.preset_urgent_close(first) if is_urgent_vote else {}
        form = opening_views.opening(
            usable, words, entered, form_of="urgent" if is_action else "opening", papers=papers
        )
    await (desk.update_modal if is_instead else desk.open_modal)(tap, form)
    return None


def _is_named(tap: Interaction, opening: OpeningBrief) -> bool:
    """Return whether this committee is certainly meant. A title that starts with its name is only a hint."""
    is_hint = bool(tap.text and tap.typed)
    return tap.channel == opening.body.channel or (tap.value == opening.body.id and not is_hint)


async def on_urgent_command(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open chair's action for a bare `/quorate urgent`. It is not a vote, so with any text, offer a vote first."""
    if not tap.text:
        return await start(desk, tap)
    openings = await desk.read(list_openings, BodiesQuery(act=tap.act, body=tap.value, channel=tap.channel))
    named = [opening for opening in openings if tap.value == opening.body.id or tap.channel == opening.body.channel]
    first = next(iter(named or [opening for opening in openings if opening.may_open.met or opening.proposes]), None)
    if first is None:
        return await open_chooser(desk, tap)
    (action,) = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=first.body.id, way=Channel.URGENT))
    if first.proposes and not action.may_open.met and (len(openings) == 1 or _is_named(tap, first)):
        return await start(desk, replace(tap, name=URGENT_VOTE, value=first.body.id))
    return await open_chooser(desk, replace(tap, value=first.body.id))


async def again(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for a new vote, filled in with the text and amount of a decision that has ended."""
    await open_following_form(desk, tap)
    return None


async def open_following_form(desk: HandlerContext, tap: Interaction, relation: str = "") -> None:
    """Open the form for a vote that follows the decision in the button's value."""
    await desk.open_modal(tap, await _render_following(desk, tap, tap.value, relation))


async def _render_following(
    desk: HandlerContext, tap: Interaction, after: str, relation: str, kept: Mapping[str, str] | None = None
) -> Block:
    """Render the form with the wording for a relation. By default, a failed rescission is put again."""
    followed, words = await _read_followed(desk, tap, after), await desk.words(tap)
    if followed is None:
        return pages.not_found(words)
    is_rescinding = bool(followed.in_force) and (relation == RESCINDS or (followed.is_rescission and not relation))
    source = followed.in_force if is_rescinding else followed.original
    decision = await desk.read(brief, BriefQuery(act=tap.act, decision=source, channel=tap.channel, outlook=False))
    if decision is None:
        return pages.not_found(words)
    entered = to_rescind(decision, words) if is_rescinding else editing.to_open_again(decision)
    entered |= {RELATION: relation} if relation and not is_rescinding and followed.in_force else {}
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=decision.body.id, after=followed.id))
    entered |= editing.keep_deadline(decision, bodies[0]) if decision.was_urgent and not is_rescinding else {}
    papers = await read_paper_options(desk, tap, followed.id)
    return opening_views.opening(
        bodies, words, entered | dict(kept or {}), form_of="again", after=followed.id, followed=followed, papers=papers
    )


def _has_other_wording(tap: Interaction) -> bool:
    """Return whether the form's wording and fields are still those of another relation than the one chosen."""
    return RELATION in tap.all_entered and (tap.entered(RELATION) == RESCINDS) is ("amount" in tap.all_entered)


async def _switch_wording(desk: HandlerContext, tap: Interaction) -> Block:
    kept = {name: value for name, value in tap.all_entered.items() if name in (HOURS, "date", "time", "confidential")}
    kept |= {FILE: "yes"} if list_uploaded_files(tap) else {}
    _, earlier, _, preset = _read_metadata(tap)
    return await _render_following(desk, tap, earlier, tap.entered(RELATION), kept | {PRESET: preset})


async def put_right(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that corrects a mistake in an open vote, filled in with its current values."""
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    words = await desk.words(tap)
    if about is None:
        await desk.open_modal(tap, pages.not_found(words))
        return None
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=about.body.id, after=about.decision.id))
    entered = editing.to_correct(about, bodies[0]) | ({RELATION: RESCINDS} if about.decision.rescinds else {})
    followed = await _read_followed(desk, tap, about.decision.id)
    options = await desk.read(
        read_change_options, ChangeQuery(act=tap.act, decision=about.decision.id, channel=tap.channel)
    )
    kind, papers = (
        "restart" if options and options.restarts else "mistake",
        await read_paper_options(desk, tap, about.decision.id),
    )
    form = opening_views.opening(
        bodies, words, entered, form_of=kind, after=about.decision.id, followed=followed, papers=papers
    )
    await desk.open_modal(tap, form)
    return None


async def correct_action(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for chair's action, filled in from the one that it is to correct."""
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    finding = await desk.read(check_can_withdraw, WithdrawalQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    words = await desk.words(tap)
    if about is None or finding is not None:
        await desk.open_modal(tap, await render_refusal_page(desk, tap, finding) if finding else pages.not_found(words))
        return None
    query = BodiesQuery(act=tap.act, body=about.body.id, way=Channel.URGENT, after=about.decision.id)
    bodies = await desk.read(bodies_to_open_in, query)
    entered, papers = editing.to_correct(about, bodies[0]), await read_paper_options(desk, tap, about.decision.id)
    form = opening_views.opening(bodies, words, entered, form_of="urgent", after=about.decision.id, papers=papers)
    await desk.open_modal(tap, form)
    return None


async def correct(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save a correction to an open vote. If someone has voted meanwhile, offer to withdraw the vote instead."""
    return await submit_with_files(desk, tap, _correct)


async def _correct(desk: HandlerContext, tap: Interaction, files: Files) -> Answer:
    earlier, form = _read_metadata(tap)[1], replace(await _read_command(desk, tap), files=files)
    command = CorrectDecision(act=tap.act, decision=earlier, form=form, restarts=tap.name == "decision.restart")
    result = await desk.run(correct_decision, command)
    words = await desk.words(tap)
    if isinstance(result, Refusal):
        decision = await desk.read(
            brief, BriefQuery(act=tap.act, decision=earlier, reader=tap.act.person, outlook=False)
        )
        return {"response_action": "update", "view": editing.too_late(result.finding, decision, words)}
    if isinstance(result, MistakeCorrected):
        done = "corrected-vote-again" if result.had_voted else "corrected-done"
        return await confirm_spending(desk, tap, result.decision, words.say(done, ref=result.ref, was=result.was))
    return await _ask_further(desk, tap, result) or await respond_to_form(desk, tap, result, "")


async def redraw(desk: HandlerContext, tap: Interaction) -> Answer:
    """Render the form again after a selection changes, with any errors that the rules find."""
    if _has_other_wording(tap):
        await desk.update_modal(tap, await _switch_wording(desk, tap))
        return None
    problems = await desk.read(check_opening, replace(await _read_command(desk, tap), which="", money=""))
    errors = {
        field: finding
        for field, finding in (problems.errors if problems is not None else {}).items()
        if (field in ("date", "time", "class") and tap.entered(field))
        or (field == "money" and (tap.entered("class") or field in tap.all_entered))
    }
    await desk.update_modal(tap, await _render_again(desk, tap, errors))
    return None


async def _render_again(desk: HandlerContext, tap: Interaction, errors: Mapping[str, Finding]) -> Block:
    kind = _FORMS[str(tap.view.get("callback_id", "decision.open"))]
    body, earlier, proposal, preset = _read_metadata(tap)
    entered = {"body": body, PRESET: preset} | tap.all_entered
    if tap.name == "open.more" or "confidential" in entered:
        entered[MORE] = "yes"
    if list_uploaded_files(tap):
        entered[FILE] = "yes"  # If the field were hidden, Slack would forget its files.
    if tap.name == "open.date" and not earlier and not proposal and is_budget_preset(tap.view, tap.entered("budget")):
        del entered["budget"]  # The preset follows the closing date.
    replaced = "" if tap.entered(RELATION) == SEPARATE else earlier
    query = BodiesQuery(act=tap.act, body=entered["body"], way=opening_views.FORMS[kind][1], after=replaced)
    openings = await desk.read(list_openings if "body" in tap.all_entered else bodies_to_open_in, query)
    bodies = [opening for opening in openings if opening.may_open.met or opening.body.id == entered["body"]]
    words = await desk.words(tap)
    if not bodies:
        return pages.nothing_to_open(words)
    followed = await _read_followed(desk, tap, earlier)
    if kind in ("mistake", "restart") and followed is not None and followed.is_rescission:
        entered[RELATION] = RESCINDS
    papers = await read_paper_options(desk, tap, earlier or proposal)
    form = opening_views.opening(
        bodies, words, entered, errors, form_of=kind, after=earlier, proposal=proposal, followed=followed, papers=papers
    )
    return keep_questions(tap.view, form)


async def _ask_further(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """Add any field or question that the submitted form turned out to need. Return None if there is none."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    if (errors.keys() & _FIELDS_SHOWN_ON_DEMAND) - tap.all_entered.keys():
        return {"response_action": "update", "view": await _render_again(desk, tap, errors)}
    return await ask_about_spending(desk, tap, result) or await ask_about_matters(desk, tap, result)


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start a vote from the submitted form, or ask its author to check a chair's action."""
    if _has_other_wording(tap):  # It was submitted before it could be rendered again.
        return {"response_action": "update", "view": await _switch_wording(desk, tap)}
    return await submit_with_files(desk, tap, _send)


async def _send(desk: HandlerContext, tap: Interaction, files: Files) -> Answer:
    command = replace(await _read_command(desk, tap), files=files)
    result = await desk.run(check_action if command.channel is Channel.URGENT else open_decision, command)
    if isinstance(result, ActionChecked):
        about = json.dumps([result.request, tap.view.get("external_id")])
        view = chairs_action.render_check(result, await desk.words(tap), about=about, has_back=can_push(tap))
        return {"response_action": "push", "view": view}
    return await _ask_further(desk, tap, result) or await _respond(desk, tap, result)


async def take(desk: HandlerContext, tap: Interaction) -> Answer:
    """Take a chair's action. If its form is no longer valid, say why: closing that page leads back to the form."""
    checked, origin = json.loads(tap.value)
    tap = replace(tap, value="", view={**tap.view, "external_id": origin})  # Confirm where the form was opened.
    result = await desk.run(
        take_action, TakeAction(act=tap.act, checked=checked, reason=tap.entered("withdrawal_reason"))
    )
    if isinstance(result, FieldErrors) and "withdrawal_reason" not in result.errors:
        result = Refusal(finding=next(iter(result.errors.values())))
    return await _respond(desk, tap, result)


async def _respond(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    if isinstance(result, ActionHeld):
        return await respond_to_form(desk, tap, result, "same-matter-held-done", who=person(result.asked))
    done = "decision-opened-done" if tap.all_entered.keys() & {HOURS, "date"} else "urgent-decided-done"
    if isinstance(result, Opened):
        return await confirm_spending(desk, tap, result.decision, (await desk.words(tap)).say(done))
    return await respond_to_form(desk, tap, result, "petition-vote-done")


async def ask_withdrawal(desk: HandlerContext, tap: Interaction) -> Answer:
    finding = await desk.read(check_can_withdraw, WithdrawalQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    if finding is None:
        await open_decision_modal(desk, tap, forms.withdraw)
    else:
        await desk.open_modal(tap, await render_refusal_page(desk, tap, finding))
    return None


async def withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    command = WithdrawDecision(act=tap.act, decision=tap.value, reason=tap.entered("reason"))
    result = await desk.run(withdraw_decision, command)
    if isinstance(result, Withdrawn) and result.can_restart:
        return await desk.confirm(tap, confirm_withdrawal(result.decision, await desk.words(tap)))
    is_action = isinstance(result, Withdrawn) and result.is_chairs_action
    return await respond_to_form(desk, tap, result, "action-withdrawn-done" if is_action else "decision-withdrawn-done")


async def open_up(desk: HandlerContext, tap: Interaction) -> Answer:
    """End a decision's confidentiality, once the person has confirmed it."""
    result = await desk.run(disclose, Disclose(act=tap.act, decision=tap.value))
    return await respond_to_form(desk, tap, result, "disclosed-done")


async def answer_about_matter(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerMatterQuestion(act=tap.act, question=tap.value, same=tap.name == "matter.same")
    await desk.run(answer_matter_question, command)
    return None


async def move_to_rescind(desk: HandlerContext, tap: Interaction) -> Answer:
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False)
    about, followed = await desk.read(brief, query), await desk.read(read_followed, query)
    words = await desk.words(tap)
    if about is None or followed is None:
        await desk.open_modal(tap, pages.not_found(words))
    elif followed.in_force != about.decision.id:
        refusal = Finding(code="nothing-to-rescind", met=False, reading="state")
        await desk.open_modal(tap, pages.refusal(refusal, about.terms, words))
    elif followed.can_vote:
        await open_following_form(desk, tap, RESCINDS)
    elif about.next_meeting is None:
        await desk.open_modal(tap, pages.page(words, "refusal", [words.say("rescind-no-meeting")]))
    else:
        render = partial(add_item, entered=to_rescind(about, words), rescinds=about.decision.id)
        await open_meeting_modal(desk, replace(tap, value=about.next_meeting.id), render, "agenda-item")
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
    "decision.disclose": open_up,
    "decision.take-action": take,
}
VERBS = {
    "open": start,
    "urgent": on_urgent_command,
    "withdraw": make_decision_command(ask_withdrawal, to="withdrawal"),
    "again": make_decision_command(again, ended=True, withdrawn=True, offered_for="opening"),
}
