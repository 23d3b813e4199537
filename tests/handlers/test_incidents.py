"""Our own fault: whoever acted is told the log's number by the way that they came, and whether it is recorded."""

import json
import re

import aiohttp
import pytest
import structlog
from aiohttp import web

from bot import handlers
from bot.demo.simulator.errors import SimulatedUserError
from bot.handlers.core.incidents import describe_for_log, report_incident
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.record import Choice
from bot.runtime.logs import set_up_logs
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.web.server import listen, log_incidents
from storage.facts import Act
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import CHANNEL, open_workspace

pytestmark = pytest.mark.provokes("incident")

DENTAL = "U0DENTAL"
NUMBER = re.compile(r"number: ([0-9a-f]{8})")


class StumbleError(Exception):
    pass


async def stumble(_context, _interaction):
    raise StumbleError


@pytest.fixture
async def workspace(tmp_path):
    async with open_workspace(sqlite_url(tmp_path)) as made:
        yield made


def _numbers(capfd):
    """Of every incident in the log, and nothing in it of what Bolt would have said once more."""
    written = "".join(capfd.readouterr())
    assert "Failed to run listener" not in written
    return re.findall(r"incident=([0-9a-f]{8})", written)


async def test_each_way_in_leads_to_the_number_that_the_log_has(workspace, monkeypatch, capfd):
    told = {}
    for name, action in (("button", "vote.for"), ("home", "home.go")):
        monkeypatch.setitem(handlers.ACTIONS, action, stumble)
        if name == "home":
            await workspace.slack.home(DENTAL)
            with pytest.raises(SimulatedUserError):  # Slack shows that it did not go through
                await workspace.slack.press_view(DENTAL, action, home=True)
            told[name] = str(workspace.slack.view(DENTAL)["blocks"])
        else:
            with pytest.raises(SimulatedUserError):
                await workspace.tap(DENTAL, action)
            told[name] = workspace.slack.messages(CHANNEL, DENTAL)[-1]["text"]
    monkeypatch.setitem(handlers.VERBS, "decisions", stumble)
    said = await workspace.slack.command(DENTAL, CHANNEL, "/quorate decisions")
    told["command"] = json.loads(said.body)["text"] if said.body.startswith("{") else said.body
    monkeypatch.setitem(handlers.EVENTS, "app_home_opened", stumble)
    told["event"] = str((await workspace.slack.home(DENTAL))["blocks"])
    monkeypatch.setitem(handlers.VIEWS, "interest.submit", stumble)
    await workspace.tap(DENTAL, "conflict.declare")
    outcome = await workspace.slack.submit(
        DENTAL, {"kind": "financial", "nature": "My practice would rent the room out."}
    )
    told["form"] = str(outcome.errors)
    numbers = {name: NUMBER.search(text)[1] for name, text in told.items()}
    assert list(numbers.values()) == [*dict.fromkeys(_numbers(capfd))]
    assert all("Nothing was recorded" in text for text in told.values())


@pytest.mark.parametrize(("via", "name"), [*(("button", one) for one in handlers.ACTIONS), ("command", "against")])
def test_the_log_never_says_which_of_several_buttons_it_was(via, name):
    """Whoever looks up the number that a voter was told reads no choice there."""
    act = Act(team="T", person="U", request="r", via=via)
    alike = {one.partition(".")[2] for one in handlers.ACTIONS if one.partition(".")[0] == name.partition(".")[0]}
    assert describe_for_log(Interaction(act=act, name=name)) not in {name, *alike} - {name.partition(".")[0]}


def test_a_row_that_the_database_did_not_take_is_left_out_of_the_log(capfd):
    set_up_logs()
    error = StumbleError("no\nDETAIL:  Failing row contains (gp, against).\nCONTEXT: a check")
    structlog.get_logger().error("incident", exc_info=error)
    structlog.reset_defaults()
    written = "".join(capfd.readouterr())
    assert "CONTEXT: a check" in written
    assert "against" not in written


async def test_a_form_without_a_field_is_answered_with_a_page(workspace, monkeypatch, capfd):
    tap = type("T", (), {"act": type("A", (), {"via": "form", "team": "T", "person": "U"}), "name": "x", "view": {}})

    class Context:
        def recorded(self):
            return False

        async def words(self, _tap):
            raise OSError("the database is away")

    answer = await report_incident(Context(), tap, StumbleError())
    assert answer["response_action"] == "update"
    assert NUMBER.search(str(answer["view"]))[1] in _numbers(capfd)


async def test_where_the_act_is_stored_and_the_answer_fails_nobody_is_told_that_nothing_was_recorded(
    workspace, monkeypatch, capfd
):
    real = handlers.ACTIONS["vote.for"]

    async def after(context, tap):
        await real(context, tap)
        raise StumbleError

    monkeypatch.setitem(handlers.ACTIONS, "vote.for", after)
    answer = await workspace.slack.press(DENTAL, CHANNEL, workspace.card(DENTAL)["ts"], "vote.for")
    assert answer.good
    said = next(m["text"] for m in reversed(workspace.slack.messages(CHANNEL, DENTAL)) if NUMBER.search(m["text"]))
    assert "Your change was recorded" in said
    assert "Nothing was recorded" not in said
    assert _numbers(capfd) == [NUMBER.search(said)[1]]
    await workspace.told(DENTAL, "Vote recorded")


async def test_where_the_act_is_stored_and_ones_own_page_cannot_be_drawn_the_person_learns_both(
    workspace, monkeypatch, capfd
):
    async def bare(context, tap):
        await context.run(cast_ballot, CastBallot(act=tap.act, decision=tap.value, choice=Choice.FOR))

    monkeypatch.setitem(handlers.ACTIONS, "vote.for", bare)
    monkeypatch.setattr(handlers.looking_up, "redraw_home", stumble)
    await workspace.slack.home(DENTAL)
    answer = await workspace.slack.press_view(DENTAL, "vote.for", home=True)
    assert answer.good
    shown = await workspace.until(lambda: workspace.slack.view(DENTAL), "a page over one's own")
    said = str(shown["blocks"])
    assert "Your change was recorded" in said
    assert _numbers(capfd) == [NUMBER.search(said)[1]]


async def test_when_slack_will_not_show_it_where_it_was_tapped_it_comes_as_a_direct_message(
    workspace, monkeypatch, capfd
):
    monkeypatch.setitem(handlers.ACTIONS, "vote.for", stumble)
    workspace.slack.weather.add(method="chat.postEphemeral", kind="error", code="internal_error")
    workspace.slack.weather.add(method="response_url", kind="server_error")
    with pytest.raises(SimulatedUserError):
        await workspace.tap(DENTAL, "vote.for")
    said = await workspace.told(DENTAL, "Nothing was recorded")
    assert _numbers(capfd) == [NUMBER.search(said["text"])[1]]


async def test_what_no_handler_could_read_is_logged_under_a_number_too(workspace, capfd):
    payload = {"type": "block_actions", "team": {"id": "T1"}, "actions": [{"action_id": "vote.for"}]}
    answer = await workspace.slack.deliver("interactive", payload)
    assert not answer.good
    assert len(_numbers(capfd)) == 1


async def test_a_fault_behind_a_door_of_the_site_is_answered_with_the_number_that_the_log_has(capfd):
    set_up_logs()

    async def behind(_request):
        raise StumbleError

    site = web.Application(middlewares=[log_incidents])
    site.router.add_get("/private/{secret}", behind)
    runner, url = await listen(site, "127.0.0.1", 0, 1.0)
    async with aiohttp.ClientSession() as session, session.get(f"{url}/private/canary") as answer:
        said = await answer.text()
        assert answer.status == 500
    async with aiohttp.ClientSession() as session, session.get(f"{url}/nowhere") as answer:
        assert answer.status == 404
    await runner.cleanup()
    structlog.reset_defaults()
    written = "".join(capfd.readouterr())
    assert re.findall(r"incident=([0-9a-f]{8})", written) == re.findall(r"number: ([0-9a-f]{8})", said)
    assert "canary" not in written + said
