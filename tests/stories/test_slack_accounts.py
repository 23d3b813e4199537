"""People who join the workspace, Slack Connect partners, and the app's Messages tab."""

from dataclasses import replace

import pytest

from bot.demo.simulator.errors import SimulatedUserError
from bot.demo.simulator.workspace.manifest import read_manifest
from bot.demo.simulator.workspace.world import Person
from tests.stories.helpers.setup_pages import DATES, USER
from tests.support.imports.ticks import tick
from tests.support.simulated import add_account
from tests.support.stories.body_set_up import set_up, shown, start_setup, workspace
from tests.support.stories.forms import read_store

__all__ = ["workspace"]


def add_silently(workspace, user, **details):
    """Add an account of which Slack has sent no event."""
    world = workspace.slack.world
    world.people[user] = Person(id=user, name=user.lower(), real_name="Pat Rees", **{"team": world.team_id, **details})


async def test_a_newcomer_is_known_as_soon_as_they_join(workspace):
    add_account(workspace.slack.world, Person(id="U0NEW", name="nia", real_name="Nia Puw", kind="guest"))
    await workspace.slack.settled()
    person = await read_store(workspace, lambda tx: tx.person("U0NEW"))
    assert (person.name, person.kind) == ("Nia Puw", "guest")


async def test_set_up_refuses_partners_of_whom_slack_has_said_nothing_and_takes_guests(workspace):
    slack = workspace.slack
    for partner in ("U0PARTNER1", "U0PARTNER2", "U0PARTNER3"):
        add_silently(workspace, partner, kind="stranger", team="T0PARTNER")
    add_silently(workspace, "U0NEWGUEST", kind="guest")
    await start_setup(workspace, "cluster")
    await slack.submit(USER, DATES)
    await workspace.slack.submit(USER, {})
    assert shown(workspace, USER)[0] == "setup.people"
    refused = await slack.submit(USER, {"seats.lead": "U0PARTNER1"})
    assert "A Slack Connect partner needs a guest account first." in refused.errors["seats.lead"]
    slack.weather.add(method="users.info", kind="error", code="user_not_visible", count=1)
    assert "seats.lead" in (await slack.submit(USER, {"seats.lead": "U0PARTNER2"})).errors
    assert not (await slack.submit(USER, {"seats.lead": "U0NEWGUEST"})).errors
    assert "officers.secretariat" in (await slack.submit(USER, {"officers.secretariat": ["U0PARTNER3"]})).errors


async def test_a_command_can_be_typed_where_the_receipts_are(workspace):
    slack = workspace.slack
    await workspace.told("U0GP", "Vote recorded")
    assert (await slack.command("U0GP", slack.dm_channel("U0GP"), "/quorate votes")).good
    read_only = read_manifest({"features": {"app_home": {"messages_tab_read_only_enabled": True}}})
    slack.stage.manifest = replace(slack.stage.manifest, messages_read_only=read_only.messages_read_only)
    with pytest.raises(SimulatedUserError, match="turned off"):
        await slack.command("U0GP", slack.dm_channel("U0GP"), "/quorate votes")


def test_the_simulator_refuses_a_manifest_that_names_an_event_twice():
    with pytest.raises(ValueError, match="duplicate"):
        read_manifest({"settings": {"event_subscriptions": {"bot_events": ["team_join", "team_join"]}}})


async def test_someone_picked_for_an_unclear_row_of_a_list_is_looked_up_too(workspace):
    slack = workspace.slack
    add_silently(workspace, "U0PARTNER", kind="stranger", team="T0PARTNER")
    add_silently(workspace, "U0NEWGUEST", kind="guest")
    await set_up(workspace)
    await slack.submit(USER, {"roster": "lead,Carys Llewellyn\nsecretariat,U0SECRETARY\ndental,Pat Rees"})
    await tick(workspace, USER, attends=["secretariat"])
    refused = await slack.submit(USER, {"person.3": "U0PARTNER"})
    assert "A Slack Connect partner needs a guest account first." in refused.errors["person.3"]
    await slack.submit(USER, {"person.3": "U0NEWGUEST"})
    assert shown(workspace, USER)[0] == "setup.officers"
    assert (await read_store(workspace, lambda tx: tx.person("U0NEWGUEST"))).name == "Pat Rees"
