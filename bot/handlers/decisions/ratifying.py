"""What the next meeting said of a decision taken between meetings: ratified, or not."""

from __future__ import annotations

from functools import partial

from bot.handlers.core.answers import open_decision_modal, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import read_meeting_brief, refresh_parent_modal
from bot.rules.facts.record import Choice
from bot.services.meetings.ratification import AskedToRatify, Ratified, Ratify, find_ratifying_meeting, ratify
from bot.services.people import meeting_facts
from bot.services.read_models import meeting as meetings
from bot.views.votes import decision_forms
from storage.facts import SittingState


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    asked = await desk.read(find_ratifying_meeting, AskedToRatify(act=tap.act, decision=tap.value))
    about = meeting_facts.MeetingQuery(act=tap.act, meeting=asked.meeting.id, reader=tap.act.person) if asked else None
    at = await desk.read(meetings.meeting_brief, about) if about else None
    await open_decision_modal(
        desk, tap, partial(decision_forms.ratify, ratified=tap.name == "ratification.ratified", asked=asked, at=at)
    )
    return None


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    command = Ratify(
        act=tap.act,
        decision=tap.value,
        ratified=tap.name == "ratification.ratified",
        note=tap.entered("note"),
        present=_seats(tap, "present"),
        against=_seats(tap, "against"),
        abstained=_seats(tap, "abstained"),
        declared=tap.entered("declared"),
        proxy_votes=_read_proxy_votes(tap),
    )
    result = await desk.run(ratify, command)
    if not isinstance(result, Ratified):
        return await respond_to_form(desk, tap, result, "")
    key, answer = f"ratification-{'waits' if result.waits else 'recorded'}-done", "yes" if result.ratified else "no"
    if await _run_from_here(desk, tap, result.meeting, (await desk.words(tap)).say(key, ratified=answer)):
        return None
    return await respond_to_form(desk, tap, result, key, ratified=answer)


def _read_proxy_votes(tap: Interaction) -> tuple[tuple[str, Choice], ...]:
    names = (str(block.get("block_id", "")) for block in tap.view.get("blocks", ()))
    answered = (name for name in names if name.startswith(decision_forms.PROXY_FIELD) and tap.entered(name))
    return tuple((name.removeprefix(decision_forms.PROXY_FIELD), Choice(tap.entered(name))) for name in answered)


async def _run_from_here(desk: HandlerContext, tap: Interaction, meeting: str, text: str) -> bool:
    """Back to the page from which a meeting is run, while it is held. False: the form was opened elsewhere."""
    about = await read_meeting_brief(desk, tap, meeting)
    return (
        about is not None
        and about.sitting.state is SittingState.SITTING
        and await refresh_parent_modal(desk, tap, text, meeting)
    )


def _seats(tap: Interaction, field: str) -> tuple[str, ...]:
    return tuple(seat for seat in tap.entered(field).split(",") if seat)


ACTIONS = {"ratification.ratified": ask, "ratification.refused": ask}
VIEWS = {"ratification.ratified": record, "ratification.refused": record}
