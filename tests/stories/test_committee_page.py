"""A committee's page and the decision log's search, in Slack."""

import re

import pytest

from bot.services.briefs import search
from bot.services.imports.record_imports import TakeEarlier, take_earlier
from storage.facts import Act
from tests.stories.acts import HOME, OPEN, Step, play
from tests.stories.deciding.talks import MATTER, opens
from tests.support.stories.text_window import expect
from tests.support.stories.workspace import CHANNEL
from tests.support.views.reading import read

SECRETARY, MAIR = "U0SECRETARY", "Mair Hopkin"
OTHERS = ("Partnership Management Group", "pmg")
SCREENS = {
    "decisions": "Wound-care clinic",
    "meetings": "Cluster meeting",
    "members": "Huw Bevan",
    "duties": "Your tasks",
    "rules": "Clause 3.2.4",
    "budgets": "budget",
    "documents": "Financial log",
    "actions": "There are no open actions",
    "interests": "Huw Bevan",
}
IN_MENU = {"attendance": "no meetings since", "risks": "no open risks", "groups": "no sub-groups"}


async def open_committee(slack, user, name):
    rows = (block for block in (await slack.home(user))["blocks"] if "committee.open" in str(block))
    row = next(block for block in rows if name in read([block])[0])
    await slack.press_view(user, "committee.open", block_id=row["block_id"], home=True)


async def test_each_screen_is_limited_to_the_committee(demo):
    slack = demo.slack
    await open_committee(slack, SECRETARY, "Rhydfelin Cluster")
    for place in SCREENS | IN_MENU:
        await slack.press_view(SECRETARY, f"committee.{place}")
        view = slack.view(SECRETARY)
        assert "Back" in str(view["close"]), place
        assert place == "rules" or not any(name in str(view["blocks"]) for name in OTHERS), place
        await slack.close(SECRETARY)
        assert slack.view(SECRETARY)["title"] == "Committee"


@pytest.mark.parametrize("place", ["interests", *IN_MENU])
async def test_a_screen_is_that_of_the_committee_that_was_opened_and_not_the_first(demo, place):
    await open_committee(demo.slack, SECRETARY, OTHERS[0])
    await demo.slack.press_view(SECRETARY, f"committee.{place}")
    assert OTHERS[0] in read(demo.slack.view(SECRETARY)["blocks"])[0]


async def test_the_action_log_keeps_to_its_committee_as_it_is_used(demo):
    slack = demo.slack
    for body in await demo.demo.bot.store.bodies():
        act = Act(team=body.team, person=SECRETARY, request=body.id, via="test")
        sheets = {"Actions": [["Action", "Who"], [f"Book a hall for {body.key}", SECRETARY]]}
        await demo.demo.bot.store.run(take_earlier, TakeEarlier(act=act, body=body.id, sheets=sheets))
    await open_committee(slack, SECRETARY, OTHERS[0])
    for action, shown in (
        ("committee.actions", ["pmg"]),
        ("action.done", []),
        ("action.log", ["pmg"]),
        ("action.log", []),
    ):
        await slack.press_view(SECRETARY, action)
        assert re.findall(r"hall for (\w+)", " ".join(read(slack.view(SECRETARY)["blocks"]))) == shown, action


async def test_someone_with_no_attendance_record_is_not_offered_one(demo):
    for user, is_offered in (("U0SIGNATORY", False), ("U0DENTAL", True)):
        await open_committee(demo.slack, user, "Rhydfelin Cluster")
        assert ("committee.attendance" in str(demo.slack.view(user))) is is_offered


async def test_a_committees_page_leads_to_each_of_its_screens_and_back(visit):
    window = await visit(SECRETARY)
    await play(window, [Step(who=MAIR, at=HOME, row="Rhydfelin Cluster", taps="committee.open", keeps=True)])
    for place, text in (SCREENS | IN_MENU).items():
        await play(window, [Step(who=MAIR, at=OPEN, taps=f"committee.{place}", shows=(text,), keeps=True)])
        await expect(window.dialog).to_contain_text("Back")
        await window.back()
        await expect(window.dialog).to_contain_text("1 open vote")


async def test_the_secretary_brings_yearly_business_forward(visit, demo):
    await demo.demo.bot.sweep()
    steps = (
        Step(who=MAIR, at=HOME, row="Rhydfelin Cluster", taps="committee.open", shows=("The year ahead",), keeps=True),
        Step(
            who=MAIR,
            at=OPEN,
            row="Annual spending plan",
            taps="committee.bring-forward",
            shows=("Moved to the earlier",),
        ),
    )
    await play(await visit(SECRETARY), steps)


async def test_the_decision_log_is_searched_and_paged(visit, demo, monkeypatch):
    monkeypatch.setattr(search, "PAGE", 1)
    await opens(demo, CHANNEL)
    steps = (
        Step(who=MAIR, types="/quorate decisions", on=(MATTER["title"],), taps="decisions.search", keeps=True),
        Step(who=MAIR, at=OPEN, taps="decisions.older", shows=("Wound-care clinic",), keeps=True),
        Step(who=MAIR, at=OPEN, taps="decisions.newest", shows=(MATTER["title"],), keeps=True),
        Step(who=MAIR, at=OPEN, fills={"words": "wound 12.5k"}, shows=("Wound-care clinic",)),
    )
    await play(await visit(SECRETARY), steps)
