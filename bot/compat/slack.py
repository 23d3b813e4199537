"""Old calls into delivery and the handlers."""

from __future__ import annotations

import asyncio

from slack_sdk.errors import SlackApiError

from bot.clock import Clock
from bot.compat.calls import old_constructor_of, old_form_of
from bot.compat.constants import UNCERTAIN_ERRORS
from bot.compat.current_meeting import current_meeting
from bot.delivery.gate import Gate, Hold
from bot.delivery.retries import RetryPolicy
from bot.delivery.slack_answers import SERVER_ERROR, code_of, status_of
from bot.handlers.bodies.founding_steps import remarks_in_time as current_remarks_in_time
from bot.handlers.core import meeting_answers
from bot.handlers.core.context import ANSWER_SECONDS, Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.lint.remarks import Remark
from bot.services.read_models.drafts import remarks_on
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.meetings import MeetingsQuery
from storage.facts import Draft
from storage.store import Store


def is_faint(error: SlackApiError) -> bool:
    """Check whether an error leaves it uncertain what Slack did."""
    return code_of(error) in UNCERTAIN_ERRORS | {""} or status_of(error) >= SERVER_ERROR


def _has_hold(*args: object, **_kwargs: object) -> bool:
    return any(isinstance(argument, Hold) for argument in args)


@old_constructor_of(RetryPolicy, when=_has_hold)
def Unsent(store: Store, clock: Clock, hold: Hold | None = None) -> RetryPolicy:
    return RetryPolicy(store, clock, Gate(_holds={"": hold or Hold()}))


@old_form_of(current_remarks_in_time)
async def remarks_in_time(draft: Draft) -> tuple[Remark, ...] | None:
    """Lint a draft's terms. Return None if that takes longer than Slack waits."""
    try:
        return await asyncio.wait_for(asyncio.to_thread(remarks_on, draft), ANSWER_SECONDS)
    except TimeoutError:
        return None


def make_meeting_command(draw: meeting_answers.Draw, button: str, *, ahead: bool = False) -> Handler:
    """Return a subcommand handler that opens a modal for the current or next meeting.

    `button` is the action ID that does the same for a given meeting. `ahead` prefers a future meeting.
    """

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        result = await meeting_answers.resolve_meeting(desk, tap, button, ahead=ahead)
        if isinstance(result, MeetingBrief):
            await desk.open_modal(tap, draw(result, await desk.words(tap)))
            return None
        return result

    return handle


@old_form_of(make_meeting_command)
def opens_next(draw: meeting_answers.Draw) -> Handler:
    """Return a command that opens a modal for the meeting that is in progress or comes next, without asking which."""

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        meeting = await desk.read(current_meeting, MeetingsQuery(act=tap.act, channel=tap.channel))
        words = await desk.words(tap)
        if meeting is None:
            return words.say("meetings-none")
        await desk.open_modal(tap, draw(meeting, words))
        return None

    return verb
