"""Handles the submit button of "Run meeting" at each step."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from bot.handlers.core.answers import read_matter_answers, read_warning
from bot.handlers.core.context import Answer, HandlerContext, mark_origin
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    approve_and_store,
    choose_service,
    explain_partial_save,
    read_entered,
    render_current,
    send_and_store,
)
from bot.handlers.core.people import describe_typed_address, read_typed_person, run_for_person
from bot.rules.facts.findings import Refusal, Result
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.bodies.profiles import check_new_person
from bot.services.briefs.meeting import meeting_brief
from bot.services.checks.fields import FieldErrors, clean_text, pick_details
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    ConflictRuled,
    InterestWithdrawal,
    ItemConflictRuled,
    RuleOnConflict,
    RuleOnItem,
    answer_withdrawal,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.console import commands
from bot.services.console.commands import (
    FinishItem,
    MotionNoted,
    ProgressSet,
    PutOrNote,
    SetProgress,
    TakeStep,
    finish_item,
    put_or_note,
    set_progress,
    take_step,
)
from bot.services.console.screen import Console, read_console
from bot.services.console.starting import CHAIR_FIELD, StartMeeting, Ticks, start_meeting
from bot.services.console.steps import Stage
from bot.services.decisions.casting_vote import (
    Confirmed,
    DeclineCastingVote,
    GiveCastingVote,
    decline_casting_vote,
    give_casting_vote,
)
from bot.services.decisions.costs import SOME, fit_type_to_cost, infer_type
from bot.services.meetings.attendance import NAME_LIMIT, NO_ONE, InviteGuest, NoteActing, invite_guest, note_acting
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.closing_votes import CloseVote, RecordCastingVote, close_vote, record_casting_vote
from bot.services.meetings.motions import COVERS, DecisionPut, PutDecision
from bot.services.meetings.ratification import Ratified, Ratify, add_hands, list_hands, ratify
from bot.services.meetings.running import (
    LACKS_AUTHORITY,
    CloseMeeting,
    MeetingClosed,
    NobodyDeclares,
    close_meeting,
    nobody_declares,
)
from bot.services.meetings.write_up_attendance import ChooseList, choose_list
from bot.services.minutes.minutes import ApproveMinutes, MinutesApproved, MinutesSent, SendMinutes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.results.ratification_votes import needs_secret_vote
from bot.services.results.ties import CASTING_FIELD
from bot.services.shared_writes.refusals import refuse_stale
from bot.services.votes.show_of_hands import (
    CONSENSUS_FIELD,
    MISSING_FIELD,
    RecordCount,
    RecordHands,
    check_answers,
    resolve_answers,
)
from bot.text import Words, body_words, own, plainly
from bot.views.components import form
from bot.views.components.blocks import Block
from bot.views.components.form import read_boxes
from bot.views.console import motions, steps
from bot.views.console.forms import render_declarer
from bot.views.console.motions import write_overtaken_note
from bot.views.console.parts import Entered, Mode, Position, get_item, get_motion
from bot.views.console.screen import (
    NOTES,
    NOTICE,
    is_only_saving,
    is_readers_step,
    read_position,
    read_step,
    render_console,
)
from bot.views.console.steps import APOLOGIES, PRESENT, WELCOME, list_apologies, list_ticked, read_start_ticks
from bot.views.decisions.spending_flags import MONEY
from bot.views.meetings.attendance import COVER
from bot.views.meetings.closing import PARTS, read_times
from bot.views.meetings.forms import read_replaces
from bot.views.meetings.show_of_hands import (
    ask_about_missing,
    has_count_fields,
    read_casting_reply,
    read_reply,
    render_questions,
)
from bot.views.minutes import minutes
from bot.views.votes.answers import knowing
from bot.views.votes.forms import field_errors
from storage.facts import Act, Conflict, InError, ItemState
from storage.store import Command
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Call:
    """The service that takes a step."""

    service: Callable[[Transaction, Any], object]
    command: Command


@dataclass(frozen=True, slots=True)
class Mistake:
    """An error in a field that is found before any service runs."""

    field: str
    text: str


_NOTICES: Mapping[type, str] = {
    ConflictRuled: "run-ruling-done",
    InterestWithdrawal: "run-ruling-done",
    ItemConflictRuled: "run-ruling-done",
    MinutesApproved: "minutes-approved-done",
    MinutesSent: "minutes-sent-done",
    Confirmed: "confirmation-settled",
}
"""The message key that confirms a result, where the next step does not show it."""

Plan = Call | Mistake | None
"""None means that there is nothing to record, and the screen is only redrawn."""


async def submit_step(context: HandlerContext, interaction: Interaction, *, has_saved_notes: bool) -> Answer:
    """Take the step that the screen showed, if it is still the current one, and show the next."""
    console, words = (
        await context.read(read_console, MeetingQuery(act=interaction.act, meeting=interaction.value)),
        await context.words(interaction),
    )
    shown = read_step(interaction.view)[0]
    if console is None or is_only_saving(interaction.view):
        return _update(
            await render_current(context, interaction, done=words.say("console-notes-saved") if has_saved_notes else "")
        )
    plan: Plan = Call(refuse_stale, _build_query(interaction))
    if console.step.key == shown and is_readers_step(console) and console.step.stage in _PLANNERS:
        if interaction.entered("interests") == "yes":
            return {
                "response_action": "push",
                "view": mark_origin(interaction, render_declarer(console.meeting, words)),
            }
        plan = _PLANNERS[console.step.stage](console, interaction, words)
    if plan is None:
        return _update(await render_current(context, interaction))
    if isinstance(plan, Mistake):
        return await _show_mistake(context, interaction, plan, has_saved_notes=has_saved_notes)
    typed = read_typed_person(interaction, "deputy", note_acting, _read_deputy(interaction))
    if typed is not None and (errors := await context.read(check_new_person, typed)) is not None:
        return _show_field_errors(interaction, console, errors, words, has_saved_notes=has_saved_notes)
    step = TakeStep(
        act=interaction.act,
        meeting=interaction.value,
        shown=shown,
        service=plan.service,
        command=plan.command,
        parts=interaction.entered(PARTS),
    )
    result = await context.run(take_step, step)
    if isinstance(result, FieldErrors):
        return _show_field_errors(interaction, console, result, words, has_saved_notes=has_saved_notes)
    if plan.service is start_meeting:
        return _update(await _finish_start(context, interaction, result))
    if isinstance(result, ProgressSet) and interaction.entered("next") in (motions.AGREED_CHOICE, motions.HANDS):
        return await _put_at_once(context, interaction, result.item)
    return _update(await _render_next(context, interaction, result))


async def _show_mistake(
    context: HandlerContext, interaction: Interaction, mistake: Mistake, *, has_saved_notes: bool
) -> Answer:
    """Show the error on its field. A question about cover depends on the ticks, so the form is redrawn to ask it."""
    if mistake.field.startswith(COVER):
        return _update(await render_current(context, interaction, done=mistake.text, entered=read_entered(interaction)))
    return _show_errors(interaction, {mistake.field: mistake.text}, has_saved_notes=has_saved_notes)


async def _finish_start(context: HandlerContext, interaction: Interaction, result: object) -> Block:
    """Add those who were typed in, and render the next step. A meeting starts even if a deputy is refused."""
    if isinstance(result, Refusal):
        console = await context.read(read_console, _build_query(interaction))
        if console is None or console.step.stage is Stage.START or result.finding.code == "step-changed":
            return await _render_next(context, interaction, result)
    added = await _add_others(context, interaction)
    refusal = result if isinstance(result, Refusal) else added
    if not isinstance(refusal, Refusal):
        return await _render_next(context, interaction, None)
    return await render_current(
        context, interaction, done=await explain_partial_save(context, interaction, refusal, "console-started-partly")
    )


async def _put_at_once(context: HandlerContext, interaction: Interaction, item: str) -> Answer:
    """Put the motion that was just entered, or show its step if the rules need more answers."""
    console, words = (
        await context.read(read_console, MeetingQuery(act=interaction.act, meeting=interaction.value)),
        await context.words(interaction),
    )
    if console is None or (console.step.stage, console.step.item) != (Stage.MOTION, item):
        position = replace(read_position(interaction.view), item=item, how=interaction.entered("next"))
        return _update(await render_current(context, interaction, position=position))
    saved, result = get_item(console).item, None
    typed = (clean_text(interaction.entered("text"), lines=True), clean_text(interaction.entered("amount")))
    if typed != (saved.motion_text, saved.motion_cost or ""):  # Someone else has changed it since.
        return _update(await render_current(context, interaction))
    if (answers := motions.find_default_answers(console, interaction.entered("next"), words)) is not None:
        act = replace(interaction.act, request=f"{interaction.act.request}:put")
        plan = _plan_put(console, act, answers, words)
        if isinstance(plan, Call):
            step = TakeStep(
                act=act, meeting=interaction.value, shown=console.step.key, service=plan.service, command=plan.command
            )
            result = await context.run(take_step, step)
    if result is None or isinstance(result, FieldErrors):
        request = interaction.act.request[:8]
        entered = Entered(
            values={"how": interaction.entered("next")},
            nonce=request,
            request=request,
            boxes=read_boxes(interaction.view),
            position=read_position(interaction.view),
        )
        view, errors = (
            render_console(console, words, entered),
            result.errors if result else motions.foresee_errors(console),
        )
        shown = {block["block_id"] for block in view["blocks"] if block["type"] == "input"}
        lacking = {name: finding for name, finding in errors.items() if name not in shown}
        return _update(_add_above_notes(view, view["blocks"], list(motions.ask_further(console, lacking, words))))
    return _update(await _render_next(context, interaction, result))


def _build_query(interaction: Interaction) -> MeetingQuery:
    return MeetingQuery(act=interaction.act, meeting=interaction.value, reader=interaction.act.person)


def _update(view: Block) -> Answer:
    return {"response_action": "update", "view": view}


async def _render_next(context: HandlerContext, interaction: Interaction, result: object) -> Block:
    words = await context.words(interaction)
    if (
        isinstance(result, MeetingClosed)
        and (closed := await context.read(meeting_brief, _build_query(interaction))) is not None
    ):
        return minutes.minutes(closed, words, words.say("meeting-closed-done"))
    if isinstance(result, Ratified | MinutesApproved) and result.is_unconfirmed:
        key = "deputy-held" if result.awaits_deputy else "write-up-unconfirmed-done"
        return await render_current(
            context, interaction, done=words.say("nomination-held" if result.awaits_nomination else key)
        )
    if isinstance(result, Ratified):
        key = "ratification-waits-done" if result.waits else "ratification-recorded-done"
        return await render_current(
            context, interaction, done=words.say(key, ratified="yes" if result.ratified else "no")
        )
    if isinstance(result, DecisionPut) and result.result and (row := await _find_finished_row(context, interaction)):
        recorded = f"{words.say('write-up-recorded')} {await read_warning(context, interaction, result.decision)}"
        return await render_current(context, interaction, done=recorded.strip(), position=row)
    if isinstance(result, MotionNoted):
        return await render_current(context, interaction, done=words.say("overtaken-done", ref=result.replaced_by))
    done = _NOTICES.get(type(result))
    address = "" if isinstance(result, Refusal) else describe_typed_address(interaction, words, "deputy")
    return await render_current(context, interaction, result, done=words.say(done) if done else address)


async def _find_finished_row(context: HandlerContext, interaction: Interaction) -> Position | None:
    """Return the agenda row that an agreed motion came from, unless its result has more to ask of the reader."""
    position = read_position(interaction.view)
    console = await context.read(read_console, _build_query(interaction)) if position.mode is Mode.ITEM else None
    if console is None or console.item is None or not console.item.decided:
        return None
    outcome, stage = console.decision.outcome if console.decision else None, console.step.stage
    if outcome is None or outcome.unchecked_rules or console.offers_appointment:
        return None
    if console.decision is not None and console.decision.reached.was_agreed and outcome.result is Result.LOST:
        return None  # The room believes that it passed.
    is_finished = stage is Stage.RESULT or (stage is Stage.CONFIRMATION and console.is_waiting)
    return replace(position, mode=Mode.AGENDA) if is_finished else None


def _show_errors(interaction: Interaction, errors: Mapping[str, str], *, has_saved_notes: bool) -> Answer:
    """Show errors on their fields.

    If the notes were saved, replace the view so that it starts from the stored notes.
    """
    return (
        _update(form.amend(interaction.view, errors))
        if has_saved_notes
        else {"response_action": "errors", "errors": errors}
    )


def _show_field_errors(
    interaction: Interaction, console: Console, result: FieldErrors, words: Words, *, has_saved_notes: bool
) -> Answer:
    """Show each error on its field. The step gains the fields that it lacks, above the notes."""
    words, terms = knowing(words, console.meeting), console.meeting.terms
    lacking = {name: finding for name, finding in result.errors.items() if name not in interaction.all_entered}
    added = list(motions.ask_further(console, lacking, words)) if console.step.stage is Stage.MOTION else []
    added += render_questions(lacking, words, is_ratification=console.step.stage is Stage.RATIFICATION)
    added += ask_about_missing(lacking, words)
    added = [block for block in added if block.get("block_id") not in interaction.all_entered]
    names = {block.get("block_id") for block in added}
    others = {name: finding for name, finding in result.errors.items() if name not in names}
    errors = field_errors(others, interaction.view, words, terms, can_defer=True)
    if not added:
        return _show_errors(interaction, errors, has_saved_notes=has_saved_notes)
    view = form.amend(interaction.view, errors)
    blocks = [block for block in view["blocks"] if not block.get("block_id", "").startswith((NOTICE, MISSING_FIELD))]
    return _update(_add_above_notes(view, blocks, added))


def _add_above_notes(view: Block, blocks: list[Block], added: list[Block]) -> Block:
    at = next(at for at, block in enumerate(blocks) if block.get("block_id", "").startswith(NOTES))
    return {**view, "blocks": [*blocks[:at], *added, *blocks[at:]]}


def _plan_start(console: Console, interaction: Interaction, words: Words) -> Plan:
    ticked, own_words = list_ticked(read_entered(interaction)), body_words(console.meeting.terms)
    secretaries = {entry.key for entry in console.expected if entry.is_secretary}
    if secretaries.issuperset(ticked):
        return Mistake(f"{PRESENT}.0", words.say("console-tick-someone"))
    if bool(interaction.entered("deputy")) != bool(interaction.entered("absent")):
        field = "absent" if interaction.entered("deputy") else "deputy"
        return Mistake(field, words.say("console-deputy-and-member", **own_words))
    if any(len(guest) > NAME_LIMIT for guest in _read_guests(interaction)):
        return Mistake("guest", words.say("console-guest.long", limit=NAME_LIMIT))
    came = [entry for entry in console.expected if entry.key in ticked]
    ticks = read_start_ticks(console, read_entered(interaction))
    if (mistake := _check_deputies(console, interaction, ticks, words)) is not None:
        return mistake
    apologies = tuple(list_apologies(read_entered(interaction)))
    if names := [own(entry.name) for entry in came if entry.key in apologies]:
        return Mistake(APOLOGIES, plainly(words.say("attendance-both", names=words.listing(names))))
    offered = {
        row["value"] for block in interaction.view["blocks"] for row in block.get("element", {}).get("options", ())
    }
    command = StartMeeting(
        act=interaction.act,
        meeting=interaction.value,
        present=tuple(ticked),
        apologies=apologies,
        notes=interaction.entered(WELCOME),
        covers={entry.person: NO_ONE for entry in came if entry.covers} | ticks.seats,
        lists_secretaries=secretaries <= offered,
        chair=interaction.entered(CHAIR_FIELD),
        can_ask=any(block.get("block_id") == CHAIR_FIELD for block in interaction.view.get("blocks", ())),
    )
    return Call(start_meeting, command)


def _check_deputies(console: Console, interaction: Interaction, ticks: Ticks, words: Words) -> Mistake | None:
    """Check that the absent member is not ticked, that no one covers two, and that each question is answered."""
    groups = {name: value for name, value in interaction.all_entered.items() if name.startswith(f"{PRESENT}.")}
    fields = {key: name for name, value in groups.items() for key in value.split(",") if key}
    for entry in console.expected:
        facts = {"name": own(entry.name), **body_words(console.meeting.terms)}
        if entry.key in fields and entry.key == interaction.entered("absent"):
            return Mistake(fields[entry.key], plainly(words.say("console-member-and-deputy", **facts)))
        stated = [fields[cover.key] for cover in entry.covers if cover.key in fields]
        if len(stated) > 1 or (stated and entry.person == interaction.entered("deputy")):
            return Mistake(stated[0], plainly(words.say("console-deputy-twice", name=own(entry.name))))
    for deputy in ticks.questions:
        if deputy not in ticks.seats and interaction.entered(COVER + deputy) != NO_ONE:
            return Mistake(COVER + deputy, words.say("attendance-cover.needed"))
    return None


def _read_guests(interaction: Interaction) -> list[str]:
    return list(dict.fromkeys(filter(None, map(str.strip, interaction.entered("guest").splitlines()))))


def _read_deputy(interaction: Interaction) -> NoteActing:
    act = replace(interaction.act, request=f"{interaction.act.request}:deputy")
    return NoteActing(
        act=act, meeting=interaction.value, seat=interaction.entered("absent"), person=interaction.entered("deputy")
    )


async def _add_others(context: HandlerContext, interaction: Interaction) -> object:
    """Add the deputy and the guests who were not on the list, now that the meeting has started. Return any refusal."""
    results: list[object] = []
    if interaction.entered("deputy"):
        added = await run_for_person(context, interaction, note_acting, _read_deputy(interaction), "deputy")
        results.append(Refusal(finding=next(iter(added.errors.values()))) if isinstance(added, FieldErrors) else added)
    for number, guest in enumerate(_read_guests(interaction)):
        act = replace(interaction.act, request=f"{interaction.act.request}:guest:{number}")
        results.append(await context.run(invite_guest, InviteGuest(act=act, meeting=interaction.value, name=guest)))
    return next((result for result in results if isinstance(result, Refusal)), None)


def _plan_chair(console: Console, interaction: Interaction, _words: Words) -> Plan:
    seat, is_earlier = interaction.entered("chair"), console.step.is_earlier_item
    return Call(
        preside, Preside(act=interaction.act, meeting=interaction.value, seat=seat, is_for_earlier_item=is_earlier)
    )


def _plan_list(console: Console, interaction: Interaction, _words: Words) -> Plan:
    return Call(
        choose_list, ChooseList(act=interaction.act, item=console.step.item, key=interaction.entered(steps.FIELD))
    )


def _plan_declarations(_console: Console, interaction: Interaction, _words: Words) -> Plan:
    is_answered = interaction.entered("interests") == "none"
    return (
        Call(nobody_declares, NobodyDeclares(act=interaction.act, meeting=interaction.value)) if is_answered else None
    )


def _plan_ruling(console: Console, interaction: Interaction, _words: Words) -> Plan:
    conflict, choice = console.step.conflict, interaction.entered("ruling")
    if conflict is not None and choice in (InError.AGREED, InError.REFUSED):
        answer = AnswerWithdrawal(act=interaction.act, conflict=conflict.id, agree=choice == InError.AGREED)
        return Call(answer_withdrawal, answer)
    if conflict is None or choice not in tuple(Ruling):
        return None
    if isinstance(conflict, Conflict):
        command = RuleOnConflict(act=interaction.act, conflict=conflict.id, ruling=Ruling(choice))
        return Call(rule_on_conflict, command)
    return Call(rule_on_item, RuleOnItem(act=interaction.act, conflict=conflict.id, ruling=Ruling(choice)))


def _finish(console: Console, interaction: Interaction, *, is_deferred: bool = False) -> Plan:
    outcome = _choose_outcome(console, is_deferred=is_deferred)
    return Call(finish_item, FinishItem(act=interaction.act, item=console.step.item, outcome=outcome))


def _choose_outcome(console: Console, *, is_deferred: bool) -> ItemState:
    state = get_item(console).item.state
    return ItemState.DEFERRED if is_deferred else ItemState.DONE if state is ItemState.ACCEPTED else state


def _was_inquorate(console: Console) -> bool:
    outcome = get_motion(console).outcome
    return outcome is not None and outcome.result is Result.INQUORATE


def _plan_noting(console: Console, interaction: Interaction, _words: Words) -> Plan:
    return _finish(console, interaction, is_deferred=interaction.entered("unfinished") == "deferred")


def _plan_not_quorate(console: Console, interaction: Interaction, _words: Words) -> Plan:
    return _finish(console, interaction, is_deferred=interaction.entered("unfinished") != "done")


def _plan_result(console: Console, interaction: Interaction, _words: Words) -> Plan:
    return _finish(console, interaction, is_deferred=_was_inquorate(console))


def _plan_minutes(console: Console, interaction: Interaction, _words: Words) -> Plan:
    earlier = get_item(console).item.decision
    return {
        "approved": Call(approve_and_store, ApproveMinutes(act=interaction.act, meeting=earlier)),
        "outside": Call(approve_and_store, ApproveMinutes(act=interaction.act, meeting=earlier, is_outside=True)),
        "send": Call(send_and_store, SendMinutes(act=interaction.act, meeting=earlier)),
        "deferred": _finish(console, interaction, is_deferred=True),
    }.get(interaction.entered("minutes"))


def _plan_ratification(console: Console, interaction: Interaction, words: Words) -> Plan:
    answer, asked = interaction.entered("ratification"), console.ratification
    if answer not in ("consensus", "vote", "refused") or asked is None:
        return None
    if answer == "consensus" and needs_secret_vote(asked):
        return Mistake("ratification", words.say("ratify-proxy-secret"))
    decision, entered = console.step.decision, read_entered(interaction).hands
    command = Ratify(act=interaction.act, decision=decision, ratified=answer != "refused")
    if answer == "consensus" or (answer == "refused" and not entered.most):
        return Call(ratify, command)
    listed = list_hands(decision, asked)
    if entered.fingerprint != listed.fingerprint or not entered.names_shown:
        return None  # It was submitted before the names on each side could be rendered.
    for field, finding in check_answers(listed, entered, resolve_answers(listed.hands, entered)).items():
        return Mistake(field, words.field_error(finding, asked.terms))
    command = replace(command, consensus=read_reply(interaction.entered(CONSENSUS_FIELD)))
    command = replace(command, casting=read_casting_reply(interaction.entered(CASTING_FIELD)))
    return Call(ratify, add_hands(command, asked, entered))


def _plan_discussion(console: Console, interaction: Interaction, _words: Words) -> Plan:
    if interaction.entered("next") == motions.NOTE:
        return _finish(console, interaction)
    if interaction.entered("next") == motions.DEFER:
        deferral = FinishItem(
            act=interaction.act,
            item=console.step.item,
            outcome=ItemState.DEFERRED,
            until=interaction.entered("until"),
            lacks_authority=interaction.entered(LACKS_AUTHORITY),
        )
        return Call(finish_item, deferral)
    if "text" not in interaction.all_entered:
        return None  # It was submitted before the motion's fields could be rendered.
    text, cost = interaction.entered("text"), interaction.entered("amount")
    return Call(
        set_progress, SetProgress(act=interaction.act, item=console.step.item, stage=Stage.MOTION, text=text, cost=cost)
    )


def _plan_motion(console: Console, interaction: Interaction, words: Words) -> Plan:
    return _plan_put(console, interaction.act, interaction.all_entered, words, read_matter_answers(interaction))


def _plan_put(
    console: Console, act: Act, values: Mapping[str, str], words: Words, same_matter: Mapping[str, str] | None = None
) -> Plan:
    entry, terms, how = get_item(console), console.meeting.terms, values.get("how", "")
    amount = values.get("amount", entry.item.motion_cost or "")
    implied = infer_type(terms, Channel.MEETING, amount, values.get(MONEY, "")) or next(iter(terms.classes))
    decision_class = fit_type_to_cost(
        terms, Channel.MEETING, values.get("class", implied), amount, values.get(MONEY, "")
    )
    is_found_to_spend = values.get(MONEY) == SOME and not entry.item.motion_cost
    if is_found_to_spend and decision_class == motions.suggest_class(terms, has_cost=False):
        # The type was filled in before the motion had a cost.
        decision_class = motions.suggest_class(terms, has_cost=True) or decision_class
    if how not in (motions.AGREED_CHOICE, motions.HANDS, motions.SLACK) or decision_class not in terms.classes:
        return None
    replaces, rescinds = read_replaces(values.get("replaces", ""))
    command = PutDecision(
        act=act,
        item=entry.item.id,
        title=values.get("title", ""),
        text=values.get("text", entry.item.motion_text or ""),
        amount=amount,
        decision_class=decision_class,
        **pick_details({"papers": entry.item.papers, **values}),
        project=values.get("project", ""),
        looked_at=values.get("looked_at", ""),
        supported_by=(values.get("proposed_by", ""), *filter(None, values.get("seconded_by", "").split(","))),
        budget=values.get("budget", ""),
        money=values.get(MONEY, ""),
        replaces=replaces,
        rescinds=rescinds,
        is_different_question=bool(values.get("different")),
        same_matter=same_matter or {},
        covers=tuple(values[COVERS].split(",")) if COVERS in values else None,
    )
    chosen = choose_service(terms, command, how)
    if chosen is None:
        return Mistake("how", words.say("console-how-not-allowed"))
    service, motion = chosen
    write_note = partial(write_overtaken_note, motion, how, terms.currency, words)
    return Call(put_or_note, PutOrNote(act=act, service=service, motion=motion, write_note=write_note))


def _plan_hands(console: Console, interaction: Interaction, _words: Words) -> Plan:
    entered = read_entered(interaction).hands
    if entered.most and not entered.names_shown:
        return None  # It was submitted before the names on each side could be rendered.
    reply, decision = read_reply(interaction.entered(CONSENSUS_FIELD)), console.step.decision
    if has_count_fields(values := interaction.all_entered):
        count = RecordCount(
            act=interaction.act, decision=decision, entered=values, consensus=reply, closes_for_chair=True
        )
        return Call(commands.record_hands, count)
    command = RecordHands(
        act=interaction.act, decision=decision, entered=entered, consensus=reply, closes_for_chair=True
    )
    return Call(commands.record_hands, command)


def _plan_vote(console: Console, interaction: Interaction, _words: Words) -> Plan:
    asked = any(block.get("block_id") == motions.WAITING_FOR for block in interaction.view["blocks"])
    return Call(
        close_vote,
        CloseVote(act=interaction.act, decision=console.step.decision, asked=asked, money=interaction.entered(MONEY)),
    )


def _plan_tie(console: Console, interaction: Interaction, _words: Words) -> Plan:
    choice, decision = interaction.entered("casting"), console.step.decision
    if choice not in (Choice.FOR, Choice.AGAINST, motions.NO_CASTING_VOTE):
        return None
    vote = None if choice == motions.NO_CASTING_VOTE else Choice(choice)
    if console.records_casting:
        return Call(record_casting_vote, RecordCastingVote(act=interaction.act, decision=decision, choice=vote))
    if vote is None:
        return Call(decline_casting_vote, DeclineCastingVote(act=interaction.act, decision=decision))
    return Call(give_casting_vote, GiveCastingVote(act=interaction.act, decision=decision, choice=vote))


def _plan_confirmation(console: Console, interaction: Interaction, _words: Words) -> Plan:
    step, outcome = console.step, _choose_outcome(console, is_deferred=_was_inquorate(console))
    command = commands.ConfirmAndFinish(act=interaction.act, decision=step.decision, item=step.item, outcome=outcome)
    return Call(commands.confirm_and_finish, command)


def _plan_end(_console: Console, interaction: Interaction, _words: Words) -> Plan:
    confirmed, times = interaction.entered("confirmed") == "yes", read_times(interaction.all_entered)
    command = CloseMeeting(
        act=interaction.act, meeting=interaction.value, confirmed=confirmed, log=interaction.entered("log"), times=times
    )
    return Call(close_meeting, command)


_PLANNERS: Mapping[Stage, Callable[[Console, Interaction, Words], Plan]] = {
    Stage.START: _plan_start,
    Stage.CHAIR: _plan_chair,
    Stage.LIST: _plan_list,
    Stage.DECLARATIONS: _plan_declarations,
    Stage.RULING: _plan_ruling,
    Stage.MINUTES: _plan_minutes,
    Stage.RATIFICATION: _plan_ratification,
    Stage.NOTING: _plan_noting,
    Stage.NOT_QUORATE: _plan_not_quorate,
    Stage.DISCUSSION: _plan_discussion,
    Stage.MOTION: _plan_motion,
    Stage.HANDS: _plan_hands,
    Stage.VOTE: _plan_vote,
    Stage.TIE: _plan_tie,
    Stage.CONFIRMATION: _plan_confirmation,
    Stage.RESULT: _plan_result,
    Stage.END: _plan_end,
}
