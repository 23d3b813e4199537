"""The real bot in a simulated workspace, where a test can tap, type, read messages and move the clock."""

from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from datetime import datetime, timedelta
from email.message import EmailMessage
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import AsyncMock, patch

import aiohttp

from bot.delivery import outbox as delivery
from bot.demo import controls
from bot.demo.app import Demo
from bot.demo.controls import CLOCK_PATH
from bot.demo.simulator import SlackSimulator
from bot.demo.simulator.frontend.guide import Step
from bot.demo.simulator.workspace import triggers
from bot.handlers.bodies import earlier, records, setup
from bot.handlers.core import context
from bot.runtime.clock import Clock
from bot.views.components.message_parts import OPEN_MESSAGE
from bot.views.decisions.card import CARD_BLOCK
from tests.support.databases import copy_of, run_folder, sqlite_url
from tests.support.simulated import list_dms, remove_message
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.stories.first_messages import FirstMessages
from tests.support.stories.years import START
from tests.support.views.reading import read
from tests.support.waiting import TIMEOUT_SECONDS, until

CHANNEL = "C0CLUSTER"


def shown(message: dict[str, Any]) -> str:
    """Return a message's notification text and the text of its blocks."""
    return "\n".join([message["text"], *read(message.get("blocks") or ())])


def text_of(letter: EmailMessage) -> str:
    return letter.get_body(("plain",)).get_content()


def delete_messages(slack: SlackSimulator, *people: str) -> None:
    """Delete these people's direct messages. With no request to replace, their next receipt is a new message."""
    for person in people:
        for message in list_dms(slack, person):
            remove_message(slack, slack.dm_channel(person), message["ts"])


def is_card(message: dict[str, Any]) -> bool:
    return any(block.get("block_id") == CARD_BLOCK for block in message.get("blocks") or ())


class Workspace:
    """What a person can do and see. Methods that look for a message wait until it arrives."""

    def __init__(self, demo: Demo) -> None:
        self.demo = demo
        self.slack = demo.rehearsal

    async def until(self, look: Callable[[], Any], what: str) -> Any:
        """Wait until `look` returns something. On timeout, fail with `what` in the message."""
        return await until(look, what)

    def cards(self, user: str = "U0LEAD") -> list[dict[str, Any]]:
        """Return the vote cards in the channel, of any year, since a test can move the clock into the next one."""
        return [m for m in self.slack.messages(CHANNEL, user) if is_card(m)]

    def card(self, user: str = "U0LEAD") -> dict[str, Any]:
        return self.cards(user)[0]

    async def card_says(self, words: str) -> dict[str, Any]:
        await self.until(
            lambda: words in shown(self.card()), f"a card that says {words!r}; it says {shown(self.card())!r}"
        )
        return self.card()

    async def tap(self, user: str, action: str) -> None:
        """Tap a button of the card in the channel."""
        await self.slack.press(user, CHANNEL, self.card(user)["ts"], action)

    async def check_vote(self, user: str, channel: str, ts: str) -> None:
        """Press Check my vote, as a card that an earlier release posted has it."""
        card = self.slack.world.channels[channel].messages[ts]
        buttons = (element for block in card.blocks if block["type"] == "actions" for element in block["elements"])
        details = next(button for button in buttons if button["action_id"] == "decision.needed")
        old = {"type": "actions", "block_id": "old", "elements": [{**details, "action_id": "vote.check"}]}
        card.blocks = [*(block for block in card.blocks if block.get("block_id") != "old"), old]
        await self.slack.press(user, channel, ts, "vote.check")

    async def told(self, user: str, words: str) -> dict[str, Any]:
        """Wait for a direct message to `user` that contains these words."""

        def found() -> dict[str, Any] | None:
            return next((m for m in reversed(list_dms(self.slack, user)) if words in shown(m)), None)

        return await self.until(found, f"{words!r} to {user}; got {[m['text'] for m in list_dms(self.slack, user)]}")

    async def open_message(self, user: str, message: dict[str, Any]) -> str:
        """Press Read in confidence on a direct message, and return the text of its window."""
        await self.slack.press(user, self.slack.dm_channel(user), message["ts"], OPEN_MESSAGE)
        return self.window(user)

    async def told_in_confidence(self, user: str, words: str, action: str = "") -> str:
        """Open the newest confidential message whose window has these words and any `action`, and leave it open."""

        async def find() -> str:
            for message in reversed(list_dms(self.slack, user)):
                if OPEN_MESSAGE in self.slack.actions(message):
                    text = await self.open_message(user, message)
                    if words in text and (not action or action in self.slack.actions(self.slack.view(user))):
                        return text
                    await self.slack.dismiss(user)
            return ""

        while True:
            seen = list_dms(self.slack, user)
            if text := await find():
                return text
            await self.until(lambda seen=seen: list_dms(self.slack, user) != seen, f"{words!r} to {user} in confidence")

    async def answer_in_confidence(self, user: str, words: str, action: str) -> None:
        """Tap a button in the window of the confidential message that says `words`."""
        await self.told_in_confidence(user, words, action)
        await self.slack.press_view(user, action)

    def window(self, user: str) -> str:
        """Return the text of the user's open modal, or an empty string if there is none."""
        view = self.slack.view(user)
        return "\n".join(read(view["blocks"])) if view else ""

    async def said(self, words: str) -> dict[str, Any]:
        """Wait for a channel message that contains these words."""

        def found() -> dict[str, Any] | None:
            return next((m for m in reversed(self.slack.messages(CHANNEL, "U0LEAD")) if words in m["text"]), None)

        return await self.until(found, f"{words!r} in the channel")

    async def emailed(self, address: str, words: str) -> EmailMessage:
        """Wait for an email to `address` with these words in its subject or text, and return the newest."""

        def find() -> EmailMessage | None:
            letters = (letter for letter in reversed(self.demo.mailbox.letters) if address in letter["To"])
            return next((letter for letter in letters if words in f"{letter['Subject']}\n{text_of(letter)}"), None)

        return await self.until(find, f"an email to {address} that says {words!r}")

    async def shown_privately(self, user: str, words: str, channel: str = CHANNEL) -> dict[str, Any]:
        """Wait for an ephemeral message to `user` that contains these words."""

        def find() -> dict[str, Any] | None:
            messages = reversed(self.slack.messages(channel, user))
            return next((message for message in messages if message["ephemeral"] and words in shown(message)), None)

        return await self.until(find, f"{words!r} shown only to {user}")

    async def answer(self, user: str, words: str, action: str) -> None:
        """Tap a button in the direct message that says `words`."""
        message = await self.told(user, words)
        await self.slack.press(user, self.slack.dm_channel(user), message["ts"], action)

    async def fill_in(self, user: str, **values: Any) -> Any:
        return await submit_and_accept(self.slack, user, values)

    async def ask_proxy(self, user: str, holder: str, instruction: str) -> None:
        """In the open I’m away form, choose a proxy and send the request."""

        def find_block(name: str) -> str:
            ids = (block["block_id"] for block in self.slack.view(user)["blocks"])
            return next(block_id for block_id in ids if block_id.partition("~")[0] == name)

        await self.slack.press_view(user, "away.change", "proxy", block_id=find_block("cover"))
        outcome = await self.slack.submit(user, {find_block("holder"): holder, find_block("instruction"): instruction})
        assert not outcome.errors, outcome.errors

    async def whispered(self, user: str, words: str, channel: str = CHANNEL) -> dict[str, Any]:
        """Wait for a message with these words that `user` sees in a channel, such as a form's confirmation."""

        def find() -> dict[str, Any] | None:
            return next((m for m in reversed(self.slack.messages(channel, user)) if words in shown(m)), None)

        return await self.until(find, f"{words!r} for {user} in {channel}")

    async def move(self, **by: Any) -> dict[str, Any]:
        """Move the clock as the page does: `moment=`, `seconds=` or `to=`."""
        async with aiohttp.ClientSession() as session, session.post(self.demo.bot.url + CLOCK_PATH, json=by) as answer:
            assert answer.status == 200, await answer.text()
            return await answer.json()

    async def moments(self, by: str = "id") -> dict[str, str]:
        """Return the times that the clock can jump to, keyed by `id` or by `label`."""
        async with aiohttp.ClientSession() as session, session.get(self.demo.bot.url + CLOCK_PATH) as answer:
            return {moment[by]: moment["at"] for moment in (await answer.json())["moments"]}

    async def advance(self, step: timedelta) -> None:
        await self.move(seconds=int(step.total_seconds()))


@asynccontextmanager
async def open_workspace(
    database: str,
    *,
    socket: bool = False,
    story: bool = True,
    begins: datetime = START,
    with_email: bool = False,
    with_history: bool = False,
) -> AsyncIterator[Workspace]:
    """Start the demo on free ports and a migrated database. With `story`, wait until its messages are in the channel.

    The command sets both `with_email` (the dentist has no Slack account, and there is a mailbox) and `with_history`.
    """
    demo = _make_demo(database, begins, socket=socket, story=story)
    demo.with_email, demo.with_history = with_email, with_history
    async with AsyncExitStack() as stack:
        yield await _start(demo, stack)


@asynccontextmanager
async def open_prepared_workspace(folder: Path, *, with_email: bool = False) -> AsyncIterator[Workspace]:
    """Like `open_workspace`, on a copy of a SQLite database that already holds the demo's committees and votes."""
    if with_email not in _prepared:
        _prepared[with_email] = await (_prepare_demo(with_email=True) if with_email else _prepare_delivered_demo())
    prepared = _prepared[with_email]
    database = copy_of(prepared.database, folder)
    async with AsyncExitStack() as stack:
        with prepared.messages.copy_to_next_simulator() if prepared.messages else nullcontext():
            opening = open_workspace(database, begins=prepared.stopped_at, with_email=with_email)
            workspace = await stack.enter_async_context(opening)
        workspace.demo.opened = prepared.opened
        workspace.slack.guide.steps = prepared.guide_steps
        yield workspace


class _PreparedDemo(NamedTuple):
    database: str
    stopped_at: datetime
    opened: str
    guide_steps: tuple[Step, ...]
    messages: FirstMessages | None = None


_prepared: dict[bool, _PreparedDemo] = {}


async def _prepare_delivered_demo() -> _PreparedDemo:
    with patch.object(delivery, "CHANNEL_PACE_SECONDS", 0.0):
        async with open_workspace(sqlite_url(run_folder())) as workspace:
            await workspace.move(seconds=0, settle=True)
    demo = workspace.demo
    stopped_at = demo.clock.now() + timedelta(seconds=1)
    return _PreparedDemo(
        demo.database, stopped_at, demo.opened, demo.rehearsal.guide.steps, FirstMessages(demo.rehearsal)
    )


async def _prepare_demo(*, with_email: bool = False) -> _PreparedDemo:
    """Build the demo without delivering anything, so that each copy sends its own messages, and emails that link to it."""
    demo = _make_demo(sqlite_url(run_folder()), START)
    demo.with_email = with_email
    with patch.object(delivery.Delivery, "run", AsyncMock()):
        async with AsyncExitStack() as stack:
            await demo.start(stack)
            await demo.bot.sweep()  # Otherwise each copy would add the year's business in the middle of its test.
            now = demo.clock.now()
    return _PreparedDemo(demo.database, now + timedelta(seconds=1), demo.opened, demo.rehearsal.guide.steps)


def _make_demo(database: str, begins: datetime, *, socket: bool = False, story: bool = True) -> Demo:
    clock = Clock(begins - Clock().now())
    return Demo(port=0, bot_port=0, socket=socket, database=database, story=story, clock=clock)


async def _start(demo: Demo, stack: AsyncExitStack) -> Workspace:
    """Lift the channel rate limit until the demo's first messages have arrived."""
    with patch.object(delivery, "CHANNEL_PACE_SECONDS", 0.0):
        await demo.start(stack)
        _extend_timeouts(demo.rehearsal, stack)
        workspace = Workspace(demo)
        if demo.story:
            await workspace.until(workspace.cards, "the card")
            await workspace.card_says("5 of 12 have voted")
            await workspace.said("Quorate runs its votes")
    return workspace


def _extend_timeouts(slack: SlackSimulator, stack: AsyncExitStack) -> None:
    """Stories do not test Slack's three-second deadline, which a busy machine can miss."""
    slack.deliveries.deadline_seconds = TIMEOUT_SECONDS
    stack.enter_context(patch.object(context, "ANSWER_SECONDS", TIMEOUT_SECONDS))
    for handlers in (earlier, setup, records):
        stack.enter_context(patch.object(handlers, "WAIT_SECONDS", TIMEOUT_SECONDS))
    stack.enter_context(patch.object(triggers, "TRIGGER_SECONDS", TIMEOUT_SECONDS))
    stack.enter_context(patch.object(controls, "SETTLE_SECONDS", TIMEOUT_SECONDS))
