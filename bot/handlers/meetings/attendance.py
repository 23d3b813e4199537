"""Handlers for a meeting's attendance, its deputies, who is in the chair, and having nothing to declare."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.guards import answer_out_of_date
from bot.handlers.core.interactions import Interaction, Payload
from bot.handlers.core.meeting_answers import (
    append_meeting_name,
    explain_partial_save,
    refresh_parent_modal,
    refresh_run_modal,
    refuse_if_forbidden,
    resolve_meeting,
    respond_to_meeting_form,
    show_result_page,
)
from bot.handlers.core.people import describe_typed_address, run_for_person
from bot.handlers.meetings.corrections import open_entry, respond_to_draft
from bot.rules.facts.findings import Refusal
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import NamedMeeting, named_meeting
from bot.services.console.screen import read_console
from bot.services.console.steps import Stage
from bot.services.corrections.drafts import CorrectTicks, correct_ticks, save_attendance
from bot.services.meetings.attendance import (
    NO_ONE,
    NoteActing,
    Noted,
    NoteOthers,
    find_plain_cover,
    guest_key,
    note_acting,
)
from bot.services.meetings.chairing import Preside, RecordNomination, preside, record_nomination
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.shared_writes.refusals import refuse_unknown
from bot.text import Words
from bot.views.components import pages
from bot.views.console.parts import name_person
from bot.views.meetings import attendance
from bot.views.meetings.attendance import APOLOGIES, ARRIVING, COVER, DEPARTURE, DEPUTY, FROM_START, HERE, NEVER_THERE
from storage.facts import PresenceState


def _make_people_form_opener(render: Callable[[NamedMeeting, Words], Mapping[str, Any]], to: str) -> Handler:
    """Return a button handler that opens a form for choosing people by name.

    `to` names the action that the user needs permission for.
    """

    async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
        meeting = await context.read(
            named_meeting, MeetingQuery(act=interaction.act, meeting=interaction.value, reader=interaction.act.person)
        )
        words = await context.words(interaction)
        if meeting is None:
            await context.open_modal(interaction, pages.not_found(words))
        elif not await refuse_if_forbidden(context, interaction, meeting.brief, to):
            await context.open_modal(interaction, render(meeting, words))
        return None

    return ask


def _add_other_capacities(meeting: NamedMeeting, interaction: Interaction, removed: set[str]) -> set[str]:
    """Return the unticked options, with each capacity of the same people that has no line of its own."""
    attenders = attendance.map_attenders(meeting)
    people = {attenders[value][1] for value in removed if value in attenders}
    there = {(row.seat, row.person) for row in meeting.brief.presences if row.state in attendance.THERE}
    shown = {option["value"] for option in _find_element(interaction, HERE).get("options", ())}
    return removed | (
        {value for value, (seat, who) in attenders.items() if who in people and (seat, who) in there} - shown
    )


def _add_cover(meeting: NamedMeeting, interaction: Interaction, added: set[str]) -> tuple[set[str], list[str]]:
    """Return the new ticks with the seat that each deputy covers, and the fields that still need an answer."""
    attenders, ticks, unanswered = attendance.map_attenders(meeting), set(added), []
    for value in sorted(added & attenders.keys()):
        who, has_own_role = attenders[value][1], not value.startswith(ARRIVING)
        taken = {attenders[other][0] for other in ticks - {value} if other in attenders}
        covers = [cover for cover in meeting.covers if cover.person == who and cover.seat not in taken]
        plain = find_plain_cover(covers, has_own_role=has_own_role)
        seat = interaction.entered(COVER + who) or (plain.seat if plain else "")
        if covers and not seat and _find_element(interaction, COVER + who):
            unanswered.append(COVER + who)
        if not (covers or has_own_role) and attenders[value][0] in ticks:  # Their member has come too.
            ticks = (ticks - {value}) | {guest_key(who)}
        if covers and seat and not has_own_role:
            ticks.remove(value)
            ticks |= {guest_key(who)} if seat == NO_ONE else set()
        ticks |= {ARRIVING + cover.key for cover in covers if cover.seat == seat}
    return ticks, unanswered


def _map_staying_deputies(meeting: NamedMeeting, present: set[str], added: set[str]) -> dict[str, str]:
    """Map each seat whose member was just ticked to its deputy, if they are still ticked and have no other line."""
    attenders = attendance.map_attenders(meeting)
    acting = {seat: attenders[DEPUTY + seat][1] for seat in added if DEPUTY + seat in present & attenders.keys()}
    others = {row.person for row in meeting.brief.presences if row.state in ("present", "attending")}
    return {seat: who for seat, who in acting.items() if who not in others}


async def note_attendance(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save only the attendance that was changed in the form, because someone else may have changed the rest."""
    if any(block["block_id"].startswith(DEPARTURE) for block in interaction.view["blocks"]):
        return await _settle_departures(context, interaction)
    if _find_element(interaction, FROM_START) or _find_element(interaction, NEVER_THERE):  # Their ticks would be lost.
        return await answer_out_of_date(context, interaction)
    (was_present, present), (was_away, away) = (_read_ticked(interaction, name) for name in (HERE, APOLOGIES))
    present -= was_present & (away - was_away)
    gone = was_present - present
    if errors := _check_changes(
        interaction, (present - was_present) & (away - was_away), gone, await context.words(interaction)
    ):
        return {"response_action": "errors", "errors": errors}
    meeting = await context.read(
        named_meeting, MeetingQuery(act=interaction.act, meeting=interaction.value, reader=interaction.act.person)
    )
    if meeting is None:
        return await respond_to_meeting_form(
            context, interaction, refuse_unknown("no-such-meeting-here"), "attendance-done"
        )
    added, unanswered = _add_cover(meeting, interaction, present - was_present)
    if unanswered:
        text = (await context.words(interaction)).say("attendance-cover.needed")
        return {"response_action": "errors", "errors": dict.fromkeys(unanswered, text)}
    present = (present & was_present) | added
    gone = _add_other_capacities(meeting, interaction, gone)
    was_present |= gone
    staying = _map_staying_deputies(meeting, present, added)
    if interaction.entered(attendance.WHY) == attendance.WAS_WRONG:
        states = dict.fromkeys((was_present - present) | (was_away - away), PresenceState.EXPECTED)
        states |= dict.fromkeys(away - was_away, PresenceState.APOLOGIES)
        states |= dict.fromkeys(present - was_present, PresenceState.PRESENT)
        return await _correct_lists(context, interaction, meeting, states, staying.values())
    members_left = gone.intersection(meeting.displaced)
    gone -= members_left
    seats = {seat.removeprefix(DEPUTY): "left" for seat in was_present - present - members_left}
    still_away = {row.seat or guest_key(row.person) for row in meeting.brief.presences if row.state == "apologies"}
    seats |= dict.fromkeys((was_away - away) & still_away, "expected") | dict.fromkeys(away - was_away, "apologies")
    arriving = {value for value in present if value.startswith(ARRIVING)}
    seats |= dict.fromkeys(present - was_present - arriving, "present")
    seats |= {guest_key(who): "present" for seat, who in staying.items() if (seat, who) in meeting.ruled_deputies}
    has_moved = interaction.entered(attendance.WHY) == attendance.HAS_MOVED
    departed = tuple(seat.removeprefix(DEPUTY) for seat in sorted(gone) if has_moved)
    changes = NoteOthers(
        act=interaction.act,
        meeting=interaction.value,
        seats=seats,
        departed=departed,
        members_left=tuple(sorted(members_left)),
        is_late=has_moved,
    )
    return await _save_lists(context, interaction, changes, arriving)


async def _save_lists(
    context: HandlerContext, interaction: Interaction, changes: NoteOthers, arriving: set[str]
) -> Answer:
    """Save the changes, seat the deputies who are `arriving`, and ask about any departure that is unclear."""
    present = _read_ticked(interaction, HERE)[1]
    result = await context.run(save_attendance, changes)
    doubts = result.doubts if isinstance(result, Noted) and not changes.departed else ()
    for number, value in enumerate(sorted(arriving)):
        if not isinstance(result, Noted):
            break
        seat, _, person = value.removeprefix(ARRIVING).partition(":")
        act = replace(interaction.act, request=f"{interaction.act.request}:{seat}")
        arrival = NoteActing(act=act, meeting=interaction.value, seat=seat, person=person, is_late=changes.is_late)
        result = await context.run(note_acting, arrival)
        if isinstance(result, Refusal) and (changes.seats or changes.members_left or number):
            text = await explain_partial_save(context, interaction, result, "attendance-done.partly")
            await refresh_parent_modal(context, interaction, text)
            return {
                "response_action": "update",
                "view": pages.page(await context.words(interaction), "attendance", [text]),
            }
    removed = (
        row for row in _find_element(interaction, HERE).get("initial_options", ()) if row["value"] not in present
    )
    unclear = {row["value"]: row["text"]["text"] for row in removed if row["value"].removeprefix(DEPUTY) in doubts}
    if unclear and isinstance(result, Noted):
        words = await context.words(interaction)
        await refresh_parent_modal(context, interaction, words.say("attendance-done"))
        return {"response_action": "update", "view": attendance.ask_departures(interaction.value, unclear, words)}
    return await respond_to_meeting_form(context, interaction, result, "attendance-done")


def _check_changes(interaction: Interaction, both: set[str], gone: set[str], words: Words) -> dict[str, str]:
    """Return the form's errors. `both` were added to both lists, and `gone` were removed from Present."""
    if both:
        names = [
            option["text"]["text"] for option in _find_element(interaction, HERE)["options"] if option["value"] in both
        ]
        return {APOLOGIES: words.say("attendance-both", names=words.listing(names))}
    if gone and _find_element(interaction, attendance.WHY) and not interaction.entered(attendance.WHY):
        return {attendance.WHY: words.say("attendance-why-needed")}
    return {}


async def _correct_lists(
    context: HandlerContext,
    interaction: Interaction,
    meeting: NamedMeeting,
    states: Mapping[str, PresenceState],
    staying: Collection[str],
) -> Answer:
    """`staying` has the deputies who were in attendance after all, because their member was there."""
    attenders = attendance.map_attenders(meeting)
    deputies = {guest_key(who): ("", who) for who in (*staying, *(who for _, who in meeting.awaited_deputies))}
    attenders = deputies | attenders
    states = {**states, **dict.fromkeys(map(guest_key, staying), PresenceState.PRESENT)}
    if not states.keys() <= attenders.keys():
        return await respond_to_draft(context, interaction, refuse_unknown("step-changed"), interaction.value)
    ticks = tuple((*attenders[value], state) for value, state in sorted(states.items()))
    result = await context.run(correct_ticks, CorrectTicks(act=interaction.act, meeting=interaction.value, ticks=ticks))
    return await respond_to_draft(context, interaction, result, interaction.value)


async def open_correction(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the correction of the attendance of the person who was just chosen."""
    return (
        await open_entry(context, replace(interaction, value=interaction.entered("mistake")))
        if interaction.entered("mistake")
        else None
    )


async def _settle_departures(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save who really left. A deputy who was never there is already left out, and their member's entry must stay."""
    fields = (block["block_id"] for block in interaction.view["blocks"] if block["block_id"].startswith(DEPARTURE))
    answers = {name.removeprefix(DEPARTURE): interaction.entered(name) for name in fields}
    departed = tuple(value.removeprefix(DEPUTY) for value, answer in answers.items() if answer == "left")
    never_there = (value for value, answer in answers.items() if answer == NEVER_THERE)
    seats = {value: "expected" for value in never_there if not value.startswith(DEPUTY)}
    result = await context.run(
        save_attendance, NoteOthers(act=interaction.act, meeting=interaction.value, seats=seats, departed=departed)
    )
    return await respond_to_meeting_form(context, interaction, result, "attendance-done")


def _read_ticked(interaction: Interaction, name: str) -> tuple[set[str], set[str]]:
    """Return the options that were ticked in a checkbox field when the form opened, and those ticked now."""
    first = {option["value"] for option in _find_element(interaction, name).get("initial_options", ())}
    return first, {value for value in interaction.entered(name).split(",") if value}


def _find_element(interaction: Interaction, name: str) -> Payload:
    return next((block["element"] for block in interaction.view["blocks"] if block["block_id"] == name), {})


async def acting(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that someone is deputising for a member at a meeting."""
    command = NoteActing(
        act=interaction.act,
        meeting=interaction.value,
        seat=interaction.entered("seat"),
        person=interaction.entered("person"),
    )
    result = await run_for_person(context, interaction, note_acting, command)
    if address := describe_typed_address(interaction, await context.words(interaction)):
        return await respond_to_meeting_form(context, interaction, result, "acting-done.by-email", address=address)
    return await respond_to_meeting_form(context, interaction, result, "acting-done")


async def chair(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record who is in the chair at a meeting."""
    result = await context.run(
        preside, Preside(act=interaction.act, meeting=interaction.value, seat=interaction.entered("seat"))
    )
    query = MeetingQuery(act=interaction.act, meeting=interaction.value, channel=interaction.channel)
    console = await context.read(read_console, query) if isinstance(result, Noted) else None
    seated = {entry.seat: entry.person for entry in console.meeting.presences} if console else {}
    if console and console.step.stage is Stage.TIE and seated.get(interaction.entered("seat")) != console.step.actor:
        who = name_person(console, console.step.actor, await context.words(interaction))
        return await respond_to_meeting_form(context, interaction, result, "preside-done.tied", who=who)
    return await respond_to_meeting_form(context, interaction, result, "preside-done")


async def on_nomination(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the Chair nominated the member who is in the chair."""
    meeting, _, seat = interaction.value.partition(" ")
    result = await context.run(
        record_nomination, RecordNomination(act=interaction.act_on_page, meeting=meeting, seat=seat)
    )
    await refresh_run_modal(context, replace(interaction, value=meeting), result, "nomination-done")
    return None


async def nothing(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the user has no interest to declare for a meeting, and confirm it privately."""
    result = await context.run(declare_nothing, DeclareNothing(act=interaction.act_on_page, meeting=interaction.value))
    if not isinstance(result, Refusal):
        await context.send_ephemeral(interaction, (await context.words(interaction)).say("nothing-to-declare-done"))
    await show_result_page(context, interaction, result, "nothing-to-declare-done")
    return None


async def type_nothing(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the user has nothing to declare for the current or next meeting (`/quorate nothing`)."""
    brief = await resolve_meeting(context, interaction, "meeting.nothing-to-declare")
    if not isinstance(brief, MeetingBrief):
        return brief
    words = await context.words(interaction)
    result = await context.run(declare_nothing, DeclareNothing(act=interaction.act, meeting=brief.meeting.id))
    return (
        None if isinstance(result, Refusal) else append_meeting_name(brief, words.say("nothing-to-declare-done"), words)
    )


ACTIONS = {
    "meeting.nomination": on_nomination,
    "meeting.mistake": open_correction,
    "meeting.attendance": _make_people_form_opener(attendance.attendance, "attendance"),
    "meeting.acting": _make_people_form_opener(attendance.acting, "attendance"),
    "meeting.preside": _make_people_form_opener(attendance.preside, "presiding"),
    "meeting.nothing-to-declare": nothing,
}
VIEWS = {"meeting.attendance": note_attendance, "meeting.acting": acting, "meeting.preside": chair}
VERBS = {"nothing": type_nothing}
