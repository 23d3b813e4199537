"""A running committee renames its roles and organisations through the forms."""

import pytest

from bot.rules.editing.members import LISTS
from bot.services.setup.activation import terms_of
from tests.support.rules.editing.renaming import describe, rename_everything
from tests.support.stories.body_set_up import workspace
from tests.support.stories.forms import list_fields, read_page
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import USER, get_form, open_rule, read_draft, read_terms, save_rule, send_change

__all__ = ["workspace"]


def read_lists(workspace):
    fields = list_fields(workspace, USER)
    return {name: fields[f"members.{name}"]["element"].get("initial_value", "") for name in LISTS}


async def open_members(workspace, channel):
    await workspace.slack.command(USER, channel, "/quorate terms")
    await open_rule(workspace, "members")
    return read_lists(workspace)


@pytest.mark.parametrize("channel", [CHANNEL, "C0PCPG", "C0PMG"])
async def test_everyone_stays_when_everything_is_renamed_and_reordered(workspace, channel):
    before = await read_terms(workspace, channel)
    lists, truth = rename_everything(await open_members(workspace, channel), before, 0)
    await save_rule(workspace, "members", lists)
    assert read_lists(workspace) == lists
    answers = {}
    for name, field in list_fields(workspace, USER).items():
        if about := field["label"]["text"].partition("“")[2].partition("”")[0]:
            options = {row["text"]["text"]: row["value"] for row in field["element"]["options"]}
            answers[name] = options[truth[about]]
    assert not (await workspace.slack.submit(USER, answers)).errors
    assert get_form(workspace) == "setup.rules"
    assert describe(terms_of(await read_draft(workspace))) == describe(before)
    assert (await send_change(workspace)).count("the same person keeps it") == len(before.seats)


async def test_a_new_lead_is_asked_for_and_shown_for_approval(workspace):
    voters = (await open_members(workspace, "C0PCPG"))["voters"]
    await save_rule(
        workspace, "members", {"voters": voters.replace("Chief Officer CVC", "Warden / Third Sector\nBursar")}
    )
    await save_rule(workspace, "members", {"became.cvc-chief-officer": "no"})
    assert "Who casts the vote of Third Sector?" in read_page(workspace, USER)
    await save_rule(workspace, "members", {"lead.third-sector": "bursar"})
    assert "Third Sector: cast by Bursar" in await send_change(workspace)
