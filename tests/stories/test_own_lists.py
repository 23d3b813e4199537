"""A planning group and a partnership are each set up from their own list, and their minutes use its titles."""

from datetime import timedelta

import pytest

from bot.demo.simulator.workspace.world import Person
from bot.services.setup.terms_updates import list_unadopted_changes
from tests.support.databases import sqlite_url
from tests.support.imports import member_lists as lists
from tests.support.imports.ticks import answer_list, tick
from tests.support.simulated import add_account
from tests.support.stories.body_set_up import GENERAL, send_for_activation, start_setup, workspace
from tests.support.stories.console import Console
from tests.support.stories.forms import list_fields, read_page, read_store, submit, submit_pages
from tests.support.stories.workspace import open_workspace
from tests.support.stories.your_rules import USER, get_form
from tests.support.tiers import in_long_tier

__all__ = ["workspace"]

MAX_FORMS = 10
GROUPS = {
    "pcpg": (
        {"fill.quorum": "6", "roster": lists.PLANNING_TABLE},
        "Nia Rees",
        {lists.strip_name(name): title for _, title, name, _ in lists.PLANNING_GROUP}
        | {"Hana Ito": "Senior Community Nurse (HB / LA)"},
        "Llais: cast by Regional Director",
    ),
    "pmg": (
        {"roster": lists.PARTNERSHIP_LINES},
        "Priya Nair",
        {name: title for name, title, *_ in lists.PARTNERSHIP}
        | {"Sam Okoro": "Better Care Programme Director (ICB/Council)"},
        "NHS Wessex ICB: cast by Chief Finance Officer",
    ),
}


def make_id(name):
    return f"U1{name.replace(' ', '').upper()}"


@pytest.mark.parametrize("model", ["pcpg", *in_long_tier(["pmg"])])
async def test_a_group_is_set_up_from_its_own_list_and_minuted_in_its_own_words(tmp_path, model):
    answers, chair_name, titles, vote = GROUPS[model]
    answers = {"source": model, "name": "Joint Group", **answers}
    async with open_workspace(sqlite_url(tmp_path), story=False) as workspace:
        world = workspace.slack.stage.world
        world.join(world.channels[GENERAL], world.app.bot_user)
        for name in lists.NAMES:
            add_account(world, Person(id=make_id(name), name=name.lower().replace(" ", "."), real_name=name))
            world.join(world.channels[GENERAL], make_id(name))
        await workspace.slack.command(USER, GENERAL, "/quorate setup")
        for _ in range(MAX_FORMS):
            assert not {"fill.chair", "fill.executive_sponsor_organisation"} & list_fields(workspace, USER).keys()
            if get_form(workspace) == "setup.list":
                await tick(workspace, USER, **lists.TICKS[model])
                await answer_list(workspace, USER, lists.choose_answer)
            given = {name: answers[name] for name in list_fields(workspace, USER) if name in answers}
            assert not (await submit(workspace, USER, **given)).errors, read_page(workspace, USER)
            if get_form(workspace) == "setup.review":
                break
        assert vote in read_page(workspace, USER)
        await send_for_activation(workspace, USER)
        assert vote in str(await workspace.told(make_id(chair_name), "Approve the rules"))
        await workspace.answer(make_id(chair_name), "Approve the rules", "setup.activate")
        await workspace.told(USER, "approved the rules")
        assert await read_store(workspace, lambda tx: [list_unadopted_changes(tx, b) for b in tx.bodies()]) == [[]]

        chair = Console(workspace.slack, make_id(chair_name), GENERAL)
        day = (workspace.demo.clock.now() + timedelta(days=21)).date().isoformat()
        await workspace.slack.command(chair.user, GENERAL, "/quorate meeting new")
        await chair.submit(date=day, time="14:00", place="Town hall", matters="Falls service")
        await workspace.move(to=f"{day}T14:00:00+00:00")
        await chair.start(chair=chair_name)
        await chair.open_business()
        await chair.close_meeting()
        await workspace.slack.command(USER, GENERAL, "/quorate minutes")
        minutes = read_page(workspace, USER)
        assert [name for name, title in titles.items() if f"{make_id(name)} ({title};" not in minutes] == []


async def test_a_planning_group_without_a_list_is_asked_what_the_list_would_have_said(workspace):
    await start_setup(workspace, "pcpg")
    await submit_pages(workspace, USER, {"fill.quorum": "6"})
    await submit(workspace, USER)
    await submit(workspace, USER, **{"seats.county-director": "U0LEAD"})
    details = {"fill.executive_sponsor_organisation": "none", "fill.chair": "county-director"}
    details |= {"fill.vice_chair": "director-of-planning", "fill.cluster_leads": "North\nSouth"}
    assert not (await submit(workspace, USER, **details)).errors
    assert "Cluster Lead (South)" in read_page(workspace, USER), "the new roles need people"
    await submit(workspace, USER)
    assert get_form(workspace) == "setup.officers"
