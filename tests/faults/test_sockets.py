"""Socket Mode: a line that is refreshed, cut or silent is replaced, with a new ticket, and no tap is lost twice."""

import asyncio
import logging
import time

import pytest
from slack_bolt.async_app import AsyncAck, AsyncApp
from slack_sdk.web.async_client import AsyncWebClient

from bot.demo.simulator import SlackSimulator
from bot.demo.simulator import sockets as simulated_sockets
from bot.demo.simulator.sockets import Sockets
from bot.runtime.logs import _is_error_or_ours
from bot.web import slack_socket
from bot.web.slack_socket import SocketConnection
from tests.support.waiting import until

EVENT = {"type": "event_callback", "team_id": "T1", "event_id": "Ev1", "event": {"type": "user_change", "user": {}}}


class Switchboard:
    """A workspace, an app that counts what it hears, and its line."""

    def __init__(self):
        self.slack = SlackSimulator(deadline_seconds=5.0)
        self.heard = 0

    async def start(self, **line):
        await self.slack.start()
        world = self.slack.world
        client = AsyncWebClient(token=world.app.bot_token, base_url=self.slack.api_url, retry_handlers=[])
        app = AsyncApp(client=client, request_verification_enabled=False, process_before_response=True)

        @app.event("user_change")
        async def heard(ack: AsyncAck) -> None:
            self.heard += 1
            await ack()

        self.line = SocketConnection(app, world.app.app_token, check_seconds=0.05, **line)
        await self.line.open()

    async def ring(self):
        return await self.slack.deliver("events_api", EVENT)

    async def until_it_answers(self):
        async def answers():
            return (await self.ring()).good

        await until(answers, "an answer on the line")


class Lines(list):
    """The open lines; `least`: how few there were left when one closed."""

    least = 10

    def remove(self, one):
        super().remove(one)
        self.least = min(self.least, len(self))


@pytest.fixture
async def board():
    made = Switchboard()
    yield made
    await made.line.close()
    await made.slack.stop()


async def test_a_tap_comes_through(board):
    await board.start()
    assert (await board.ring()).good
    assert board.heard == 1


async def test_neither_what_comes_nor_the_ticket_of_the_line_is_in_the_log(board, caplog, capfd):
    caplog.set_level(logging.DEBUG)
    await board.start()
    canary = "c4nary"
    assert (await board.slack.deliver("events_api", EVENT | {"token": canary})).good
    shown = [record.getMessage() for record in caplog.records if _is_error_or_ours(record)]
    logged = "".join([*shown, *capfd.readouterr()])
    assert canary not in logged
    assert "ticket=" not in logged


@pytest.mark.parametrize("reason", ["refresh_requested", "warning", "too_many_websockets"])
async def test_sent_away_by_slack_it_comes_back(board, reason):
    await board.start()
    assert await board.slack.sockets.disconnect(reason) == 1
    await board.until_it_answers()


@pytest.mark.parametrize("reason", ["warning", "refresh_requested"])
async def test_no_tap_fails_while_slack_refreshes_the_connection(board, reason):
    await board.start()
    sockets = board.slack.sockets
    board.slack.weather.add(kind="latency", method="apps.connections.open", seconds=0.3)
    (old,) = sockets.open
    await old.wire.send_json({"type": "disconnect", "reason": reason})

    async def has_new_connection():
        assert (await board.ring()).good
        return set(sockets.open) - {old}

    await until(has_new_connection, "a new connection")
    await asyncio.sleep(0.2)
    assert old in sockets.open, "Slack may still send on the old connection, so it is for Slack to close it"
    assert [(await board.ring()).good for _ in range(4)] == [True] * 4
    await old.wire.close()
    assert (await board.ring()).good
    assert len(board.slack.ledger.find("apps.connections.open")) == 2


async def test_a_request_that_outlasts_its_connection_is_acknowledged_on_the_next(board):
    await board.start()

    @board.line.app.event("app_home_opened")
    async def slow(ack: AsyncAck) -> None:
        board.slack.weather.add(kind="latency", method="apps.connections.open", seconds=0.3)
        await board.slack.sockets.disconnect()
        await asyncio.sleep(0.1)
        await ack()

    assert (
        await board.slack.deliver("events_api", EVENT | {"event": {"type": "app_home_opened", "user": "U0GP"}})
    ).good


@pytest.mark.parametrize("fault", ["no ticket", "too many connections", "closed after hello"])
async def test_while_slack_gives_no_lasting_connection_the_pauses_grow(board, monkeypatch, fault):
    await board.start()
    board.line.check_seconds = 1000  # far longer than any of these connections lasts
    pauses = []

    async def pause(seconds):
        pauses.append(seconds)
        await asyncio.sleep(0.01)

    async def close_each():
        if fault == "closed after hello":
            await board.slack.sockets.disconnect("link_disabled")
        return len(pauses) >= 4

    monkeypatch.setattr(slack_socket, "MAX_PAUSE_SECONDS", 4000)
    with monkeypatch.context() as patch:
        patch.setattr(slack_socket, "_pause", pause)
        if fault == "no ticket":
            board.slack.weather.add(kind="error", method="apps.connections.open", code="invalid_auth")
        elif fault == "too many connections":
            patch.setattr(simulated_sockets, "SOCKETS", 0)
        await board.slack.sockets.disconnect("link_disabled")
        await until(close_each, "four pauses")
        assert pauses[:4] == [1000, 2000, 4000, 4000]
        board.slack.weather.clear()
        patch.setattr(simulated_sockets, "SOCKETS", 10)
        await board.until_it_answers()


async def test_cut_without_a_word_it_comes_back(board):
    await board.start()
    assert board.slack.sockets.drop() == 1
    await board.until_it_answers()


async def test_a_line_on_which_nothing_is_heard_is_replaced_before_the_old_one_closes(board):
    await board.start(quiet_seconds=0.6)
    board.slack.sockets.open = lines = Lines(board.slack.sockets.open)
    await until(lambda: board.line.replaced >= 2, "two new lines")
    assert lines.least >= 1, "there was a moment without a line"
    await board.until_it_answers()


async def test_a_line_that_went_silent_is_replaced_and_the_next_tap_comes_through(board):
    await board.start(quiet_seconds=0.6)
    board.slack.deliveries.deadline_seconds = 0.5
    board.slack.weather.add(on="delivery", kind="silent", count=1)
    assert not (await board.ring()).good
    await until(lambda: board.line.replaced, "a new line: the silent one was believed")
    await board.until_it_answers()


async def test_after_a_failed_handshake_it_asks_for_a_new_ticket(board, monkeypatch):
    await board.start(connect_seconds=1)
    tickets = len(board.slack.ledger.find("apps.connections.open"))
    real = Sockets.ticket
    spoilt = iter([True, True])
    monkeypatch.setattr(Sockets, "ticket", lambda sockets: "worn-out" if next(spoilt, False) else real(sockets))
    board.slack.sockets.drop()
    await board.until_it_answers()
    assert len(board.slack.ledger.find("apps.connections.open")) >= tickets + 2


async def test_what_is_in_flight_when_it_hangs_up_is_finished_and_acknowledged(board):
    await board.start()
    app = board.line.app
    inside = asyncio.Event()

    @app.event("app_home_opened")
    async def slow(ack: AsyncAck) -> None:
        inside.set()
        await asyncio.sleep(0.2)
        await ack()

    event = EVENT | {"event": {"type": "app_home_opened", "user": "U0GP"}}
    ringing = asyncio.create_task(board.slack.deliver("events_api", event))
    await inside.wait()
    await board.line.close()
    assert (await ringing).good


async def test_told_to_wait_for_a_line_it_waits(board):
    def last_asked():
        return board.slack.ledger.find("apps.connections.open")[-1].at

    board.slack.weather.add(kind="rate_limited", method="apps.connections.open", seconds=1, count=1)
    began = time.time()
    await board.start(connect_seconds=0.5)
    assert last_asked() - began >= 1
    board.slack.weather.add(kind="rate_limited", method="apps.connections.open", seconds=1, count=1)
    began = time.time()
    board.slack.sockets.drop()
    await board.until_it_answers()
    assert last_asked() - began >= 1


LONG = [{"type": "section", "text": {"type": "mrkdwn", "text": str(number) + "ŵ" * 2_900}} for number in range(4)]
"""Slack takes so many letters in a message; in a frame each Welsh one counts six times."""


async def test_words_too_long_for_the_line_come_to_where_they_were_asked_for(board, caplog):
    await board.start()

    @board.line.app.command("/quorate")
    async def said(ack: AsyncAck) -> None:
        await ack(response_type="ephemeral", text="All of it", blocks=LONG)

    await board.slack.command("U0GP", "C0CLUSTER", "/quorate help")
    whole = await until(lambda: [m for m in board.slack.messages("C0CLUSTER", "U0GP") if m["blocks"]], "the words")
    assert [len(message["blocks"]) for message in whole] == [len(LONG)]
    assert board.line.replaced == 0


async def test_a_page_too_long_for_the_line_begins_at_once_and_is_whole_soon(board):
    await board.start()
    page = {"type": "modal", "title": {"type": "plain_text", "text": "All"}, "blocks": LONG}

    @board.line.app.view("long")
    async def sent(ack: AsyncAck) -> None:
        await ack(response_action="update", view=page)

    form = {**page, "callback_id": "long", "submit": page["title"], "blocks": LONG[:1]}
    board.slack.stage.modals.open("U0GP", form)
    outcome = await board.slack.submit("U0GP", {})
    assert 1 <= len(outcome.view.blocks) < len(LONG)
    await until(lambda: len(board.slack.view("U0GP")["blocks"]) == len(LONG), "the whole page")
    assert board.line.replaced == 0
