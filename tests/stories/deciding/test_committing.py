"""A form asks whether a decision commits money once its words name a sum, and keeps what was filled in."""

from datetime import datetime

import pytest

from tests.support.stories.forms import list_fields, wait_for_confirmation
from tests.support.stories.meetings.running import THERE, begun, console
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

NAMED = "You mentioned “£3,000”. Does this involve spending?"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


def page(workspace):
    return str(workspace.slack.view("U0LEAD"))


async def test_twelve_chairs_are_no_ordinary_matter_until_somebody_says_so_and_then_all_can_read_who(workspace):
    moments = await workspace.moments()
    day = next(at for one, at in moments.items() if one.endswith(":close"))[:10]
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate open")
    matter = {"title": "Chairs", "text": "That we buy twelve chairs for £3,000.", "class": "ordinary", "amount": "0"}
    late = await workspace.fill_in("U0LEAD", **matter, date="2020-01-01", time="17:00")
    assert set(late.errors) == {"date"}
    assert (await workspace.fill_in("U0LEAD", **matter, date=day, time="17:00")).result == "update"
    assert NAMED in page(workspace)
    assert (await workspace.fill_in("U0LEAD")).errors == {"money": "Choose whether this involves spending."}
    assert "for decisions with no spending" in (await workspace.fill_in("U0LEAD", money="some")).errors["class"]
    await workspace.fill_in("U0LEAD", money="none")
    await wait_for_confirmation(workspace, "U0LEAD", "Vote started.")
    card = await workspace.said("twelve chairs")
    assert "who says it involves no spending" in shown(card)


async def test_who_chooses_a_financial_kind_instead_need_not_answer_whether_it_commits_money(workspace):
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate open")
    day = next(at for one, at in (await workspace.moments()).items() if one.endswith(":close"))[:10]
    matter = {"title": "Chairs", "text": "That we buy twelve chairs for £3,000.", "class": "ordinary"}
    await workspace.fill_in("U0LEAD", **matter, date=day, time="17:00")
    assert NAMED in page(workspace)
    await workspace.fill_in("U0LEAD", **{"class": "financial", "amount": "3000"})
    await wait_for_confirmation(workspace, "U0LEAD", "Vote started.")


async def test_a_chairs_action_without_a_cost_is_not_taken_until_the_chair_says_that_there_is_no_spending(workspace):
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate urgent")
    assert "money" not in list_fields(workspace, "U0LEAD")
    outcome = await workspace.fill_in("U0LEAD", title="Close early", text="That we close early.", reason="Snow.")
    assert outcome.result == "update"
    assert set((await workspace.fill_in("U0LEAD")).errors) == {"money"}
    assert (await workspace.fill_in("U0LEAD", money="none")).result == "push"
    assert (await workspace.fill_in("U0LEAD")).result == "clear"


async def test_at_a_meeting_whoever_closes_the_vote_reads_who_took_back_that_it_commits_money(workspace):
    workspace.now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    await begun(workspace)
    await console(workspace).next_item()
    hub = {"title": "The hub", "text": "That we take the hub on.", "class": "ordinary", "consensus": "vote"}
    await console(workspace).put_in_full(**hub)
    card = await workspace.until(
        lambda: next((m for m in workspace.cards() if "The hub" in m["text"]), None), "the card"
    )
    for seat in ("lead", *THERE):
        await workspace.slack.press(f"U0{seat.upper()}", CHANNEL, card["ts"], "vote.for")
    await workspace.slack.press("U0DENTAL", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0DENTAL", "money.say")
    await workspace.fill_in("U0DENTAL", reason="It charges rent.")
    await workspace.said("says this involves spending.")
    await workspace.slack.command("U0DENTAL", CHANNEL, "/quorate money")
    await workspace.fill_in("U0DENTAL")
    await workspace.said("involves no spending")
    await console(workspace).open()
    assert "now says this involves no spending" in page(workspace)
    (asked,) = [one for one in workspace.slack.view("U0LEAD")["blocks"] if one.get("block_id") == "money"]
    await workspace.fill_in("U0LEAD", money=asked["element"]["options"][0]["value"])
    result = await workspace.said("Carried and final: The hub, 7 for")
    await workspace.slack.press("U0GP", CHANNEL, result["ts"], "decision.explain")
    assert "now says this involves no spending" in str(workspace.slack.view("U0GP"))
