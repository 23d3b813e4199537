"""A secretary adds business with its own majority and a role to the quorum, and every form then asks for the type."""

from datetime import datetime

from tests.support.stories.body_set_up import workspace
from tests.support.stories.forms import choose, list_fields, read_page
from tests.support.stories.meetings.running import begun, console
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.your_rules import CHAIR, USER, open_rule, save_rule, send_change

__all__ = ["workspace"]


async def test_the_new_rules_reach_the_approver_the_members_and_the_forms(workspace):
    slack = workspace.slack
    await slack.command(USER, CHANNEL, "/quorate terms")
    await open_rule(workspace, "quorum")
    assert "quorum.also-needs" in list_fields(workspace, USER)  # The cluster has a smaller quorum to meet.
    await choose(workspace, USER, "quorum.share", "Another share")
    assert "quorum.share-typed" in list_fields(workspace, USER)
    assert "such as 80%" in (await save_rule(workspace, "quorum", {"share-typed": "55"})).errors["quorum.share-typed"]
    answers = {"share-typed": "55%", "needs": ["chair", "role:gp"], "needed": "1"}
    assert not (await save_rule(workspace, "quorum", answers)).errors
    await open_rule(workspace, "business")
    assert "business.share-typed" not in list_fields(workspace, USER)
    await choose(workspace, USER, "business.share", "Another share")
    answers = {"name": "Changing the charter", "share-typed": "80%", "base": "roles"}
    assert not (await save_rule(workspace, "business", answers)).errors
    pages = [read_page(workspace, USER), await send_change(workspace)]
    pages.append(shown(await workspace.told(CHAIR, "Approve the new rules")))
    await workspace.answer(CHAIR, "Approve the new rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    await slack.command("U0GP", CHANNEL, "/quorate terms")
    for page in (*pages, read_page(workspace, "U0GP")):
        assert "10 of 12" in page.partition("Changing the charter")[2], page
        assert "including Cluster Lead or General Practice Collaborative Lead" in page, page

    await slack.command(CHAIR, CHANNEL, "/quorate urgent")
    assert "These need a vote instead: Changing the charter" in read_page(workspace, CHAIR)
    await slack.command("U0DENTAL", CHANNEL, "/quorate propose")
    await slack.command(CHAIR, CHANNEL, "/quorate open")
    for user in ("U0DENTAL", CHAIR):
        assert not list_fields(workspace, user)["class"]["optional"]

    workspace.now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    await begun(workspace)
    chair = console(workspace)
    await chair.next_item()
    await chair.discuss()
    asked = await chair.submit(next="agreed", text="That the charter be reprinted.", amount="300")
    assert "initial_option" not in chair.field("class")["element"]
    assert "by consensus, except for these types: Changing the charter" in asked
    assert "7 present; 10 needed in favour" in await chair.submit(**{"class": "Changing the charter"})


async def test_a_second_group_is_under_more_options(workspace):
    await workspace.slack.command(USER, "C0PCPG", "/quorate terms")
    await open_rule(workspace, "quorum")
    assert "quorum.also-needs" not in list_fields(workspace, USER)
    await workspace.slack.press_view(USER, "rules.redraw", block_id="more")
    assert not (await save_rule(workspace, "quorum", {"also-needs": ["chair"]})).errors
    assert "including the Chair" in read_page(workspace, USER)
