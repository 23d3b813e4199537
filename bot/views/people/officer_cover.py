"""An officer's forms for recording an absence and ending cover, and the messages that report them."""

from __future__ import annotations

from datetime import datetime

from bot.services.alternates.overview import ActingBrief, MandateLine, VoteCoverLine
from bot.services.common.fields import REASON_LIMIT
from bot.services.meetings.absences import AbsenceRecorded
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.typed_cover import TypedCover
from bot.text import HOME_ZONE, Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context, message, note, quote, rich, section
from bot.views.components.cover import back_button, describe_left_out, describe_scope, identify_absence, span
from bot.views.components.form import question
from bot.views.components.message_data import Data, renders, text_of
from bot.views.people.cover_requests import describe_apologies
from bot.views.people.members_choice import render_ask_button
from bot.views.people.names import name_both_ways

RECORD, END = "absence.record", "cover.end"
MAX_COMMITTEE, MAX_NAME, MAX_RADIO_BUTTONS = 100, 25, 10


def render_absence_form(brief: ActingBrief, words: Words, typed: TypedCover | None = None) -> Block:
    typed = typed or TypedCover()
    blocks = [
        form.one_of(question("member", "absence-member", words), brief.members, entered=typed.person),
        form.day(question("first", "away-from", words, optional=True), entered=typed.first),
        form.day(question("last", "absence-to", words, optional=True), entered=typed.last),
    ]
    return _render_form(RECORD, words.say("button-record-absence"), blocks, brief, words)


def render_ending_form(brief: ActingBrief, words: Words) -> Block:
    field, choices = question("cover", "ending-cover", words), [_describe(line, brief, words) for line in brief.endable]
    if len(choices) <= MAX_RADIO_BUTTONS:
        block = form.picked(field, choices)
    else:
        block = form.chosen(field, [(value, f"{who} · {scope.rpartition(', ')[2]}") for value, who, scope in choices])
    return _render_form(END, words.say("button-mandate-end"), [block], brief, words)


def _render_form(callback_id: str, title: str, fields: list[Block], brief: ActingBrief, words: Words) -> Block:
    reason = form.typed(question("reason", "officer-reason", words), lines=True, most=REASON_LIMIT)
    blocks = [context(words.called(own(brief.body.name, MAX_COMMITTEE))), *fields, reason]
    return form.modal(callback_id, title, blocks, submit=title, close=words.say("close-form"), about=brief.body.id)


def _describe(line: MandateLine | VoteCoverLine, brief: ActingBrief, words: Words) -> tuple[str, str, str]:
    if isinstance(line, VoteCoverLine):
        value, people, scope = line.id, (line.person, line.member), words.say("away-vote", title=line.ref)
    else:
        value, people = line.mandate.id, (line.mandate.person, line.mandate.given_by)
        name = own(brief.names.get(line.mandate.given_by, ""), MAX_NAME)
        scope = describe_scope(line.mandate, line.held_at, brief.terms.time_zone, words, name)
    who, member = (own(brief.names.get(ident, ident), MAX_NAME) for ident in people)
    return value, words.say("ending-cover.option", who=who, member=member), scope


def render_absence_confirmation(outcome: AbsenceRecorded, words: Words) -> Message:
    lines = [words.say("absence-done"), _describe_deputy(person(outcome.asked) if outcome.asked else "", words)]
    if outcome.asked and not outcome.is_covered:
        lines[1] = words.say("away-requested", who=person(outcome.asked))
    lines += describe_left_out(outcome.left_out, outcome.zone, words)
    if outcome.apologies:
        days = words.listing(words.due(held_at, outcome.zone) for held_at in outcome.apologies)
        lines.append(words.say("away-apologies-sent", days=days))
    lines += [words.say("away-givers-warned")] if outcome.has_warned_givers else []
    if outcome.needs_deputy:
        lines.append(words.say("deputy-can-be-proposed"))
        return message(lines, [section(*lines), actions("cover", render_ask_button(outcome.needs_deputy, words))])
    return note(lines)


def _describe_deputy(who: str, words: Words) -> str:
    return words.say("absence-covered", who=who) if who else words.say("absence-uncovered")


def _describe_cover(data: Data, words: Words) -> str:
    who = _read_names(data)["who"]
    if data.get("person") and data.get("is_covered") is False:
        return words.say("away-requested", who=who)
    return _describe_deputy(who if data.get("mandate") or data.get("is_covered") else "", words)


@renders("absence-recorded")
def absence_recorded(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Confirm a member's own absence, or tell them or a second officer that an officer has recorded it."""
    begins, ends = (
        datetime.fromisoformat(at) if (at := text_of(data, key)) else None for key in ("begins_at", "ends_at")
    )
    mandate, zone = text_of(data, "mandate"), text_of(data, "zone") or HOME_ZONE
    notes = [
        span(words, zone, None, begins, ends),
        *([] if data.get("has_other_deputy") else [_describe_cover(data, words)]),
        *describe_left_out(map(datetime.fromisoformat, text_of(data, "left_out").split()), zone, words),
        *describe_apologies(data, words),
    ]
    if data.get("has_ended"):
        key = "absence-left" if data.get("has_left") else "absence-cover-ended" if mandate else "absence-ended"
        ended = words.say("absence-passed" if data.get("has_passed") else key)
        return _render_report("absence-recorded", data, words, [notes[0], ended], None)
    body, report, meetings = (text_of(data, key) for key in ("body_id", "report", "meetings"))
    absence = mandate or (identify_absence(body, report, meetings) if body and report else "")
    return _render_report("absence-recorded", data, words, notes, back_button(absence, words) if absence else None)


@renders("absence-ended")
def absence_ended(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officer who recorded an absence, or someone whose proxy the member holds, that it is over."""
    lead = words.say("absence-over", member=_read_names(data)["member"])
    committee = own(text_of(data, "body"), MAX_COMMITTEE)
    return message([lead, committee], [section(strong(lead), committee)])


@renders("cover-ended-by-officer")
def cover_ended(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell a member, or a second officer, that an officer has ended the member's cover."""
    again = button("away.open", words.say("button-arrange-cover"), text_of(data, "body_id") or "any")
    return _render_report("officer-ended", data, words, [words.say("mandate-votes-count")], again)


def _render_report(key: str, data: Data, words: Words, notes: list[str], for_member: Block | None) -> Message:
    """Render what an officer did. The reason may be personal, so it is left out of notifications and emails."""
    is_member = text_of(data, "to") == text_of(data, "given_by")
    lead = words.say(f"{key}.own" if is_member else key, **_read_names(data))
    if data.get("is_self_reported"):
        lead = words.say("absence-done")
    notes, reason = (
        [own(text_of(data, "body"), MAX_COMMITTEE), *notes],
        own_lines(text_of(data, "reason"), REASON_LIMIT),
    )
    blocks = [section(strong(lead), *notes), *([rich(quote(reason))] if reason else [])]
    return message([lead, *notes], [*blocks, *([actions("cover", for_member)] if is_member and for_member else [])])


def _read_names(data: Data) -> dict[str, str]:
    keys = {"who": ("person", "name"), "member": ("given_by", "member"), "by": ("by", "officer")}
    return {fact: name_both_ways(text_of(data, ident), text_of(data, name))[0] for fact, (ident, name) in keys.items()}
