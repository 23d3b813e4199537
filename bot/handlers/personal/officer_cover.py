"""An officer records a member's absence, or ends their cover."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.alternates.overview import ActingQuery, read_cover_list
from bot.services.meetings.absences import AbsenceRecorded
from bot.services.meetings.officer_cover import EndCoverAsOfficer, RecordAbsence, end_cover_as_officer, record_absence
from bot.services.read_models.typed_cover import TypedCover
from bot.text import body_words
from bot.views.components import home_pages, pages
from bot.views.people.officer_cover import (
    END,
    RECORD,
    render_absence_confirmation,
    render_absence_form,
    render_ending_form,
)


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    brief, words = await desk.read(read_cover_list, ActingQuery(act=tap.act, body=tap.value)), await desk.words(tap)
    if brief is not None and tap.name == RECORD and brief.can_record:
        view = render_absence_form(brief, words)
    elif brief is not None and tap.name == END and brief.endable:
        view = render_ending_form(brief, words)
    else:
        view = pages.page(words, "refusal", [words.say("ending-nothing" if tap.name == END else "absence-not-yours")])
    await desk.open_modal(tap, view)
    return None


async def open_for_typed_member(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Open Record absence if an officer with no vote to give away has named a member. Return whether it opened."""
    brief = await desk.read(read_cover_list, ActingQuery(act=tap.act, channel=tap.channel, key=typed.key))
    if brief is None or brief.seats or not brief.can_record:
        return False
    await desk.open_modal(tap, render_absence_form(brief, await desk.words(tap), typed))
    return True


async def explain_adding_deputy(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Tell an officer who is not a member how to record a member's deputy. Return whether they were told."""
    query = ActingQuery(act=tap.act, body=tap.value, channel=tap.channel, key=typed.key)
    brief = await desk.read(read_cover_list, query)
    if brief is None or brief.seats or not brief.can_record or brief.terms.alternates is None:
        return False
    words = await desk.words(tap)
    advice = home_pages.sentence(words.say("naming-by-officer", **body_words(brief.terms)))
    await desk.open_modal(tap, home_pages.page("acting", advice, words))
    return True


async def submit_absence(desk: HandlerContext, tap: Interaction) -> Answer:
    fields = {name: tap.entered(name) for name in ("member", "reason", "first", "last")}
    result = await desk.run(record_absence, RecordAbsence(act=tap.act, body=tap.value, **fields))
    if isinstance(result, AbsenceRecorded):
        return await desk.confirm(tap, render_absence_confirmation(result, await desk.words(tap)))
    return await respond_to_form(desk, tap, result, "")


async def submit_ending(desk: HandlerContext, tap: Interaction) -> Answer:
    command = EndCoverAsOfficer(act=tap.act, cover=tap.entered("cover"), reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(end_cover_as_officer, command), "ending-done")


ACTIONS = {"absence.record": open_form, "cover.end": open_form}
VIEWS = {"absence.record": submit_absence, "cover.end": submit_ending}
