"""A committee's page and the decision log's search, in Slack."""

from __future__ import annotations

from playwright.async_api import expect

from bot.services.read_models import decision_log
from tests.stories.acts import HOME, OPEN, Step, play
from tests.stories.deciding.talks import MATTER, opens
from tests.stories.workspace import CHANNEL
from tests.views.reading import read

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
}


async def test_each_screen_is_limited_to_the_committee(demo):
    slack = demo.slack
    row = next(block for block in (await slack.home(SECRETARY))["blocks"] if read([block])[:1] == ["Rhydfelin Cluster"])
    await slack.press_view(SECRETARY, "committee.open", block_id=row["block_id"], home=True)
    for place in SCREENS:
        await slack.press_view(SECRETARY, f"committee.{place}")
        view = slack.view(SECRETARY)
        assert "Back" in str(view["close"]), place
        assert place == "rules" or not any(name in str(view["blocks"]) for name in OTHERS), place
        await slack.close(SECRETARY)
        assert slack.view(SECRETARY)["title"] == "Committee"


async def test_a_committees_page_leads_to_each_of_its_screens_and_back(visit):
    window = await visit(SECRETARY)
    await play(window, [Step(who=MAIR, at=HOME, row="Rhydfelin Cluster", taps="committee.open", keeps=True)])
    for place, text in SCREENS.items():
        await play(window, [Step(who=MAIR, at=OPEN, taps=f"committee.{place}", shows=(text,), keeps=True)])
        await window.dialog.get_by_role("button", name="Back").last.click()
        await expect(window.dialog).to_contain_text("1 open vote")


async def test_the_decision_log_is_searched_and_paged(visit, demo, monkeypatch):
    monkeypatch.setattr(decision_log, "PAGE", 1)
    await opens(demo, CHANNEL)
    steps = (
        Step(who=MAIR, types="/quorate decisions", on=(MATTER["title"],), taps="decisions.search", keeps=True),
        Step(who=MAIR, at=OPEN, taps="decisions.older", shows=("Wound-care clinic",), keeps=True),
        Step(who=MAIR, at=OPEN, taps="decisions.newest", shows=(MATTER["title"],), keeps=True),
        Step(who=MAIR, at=OPEN, fills={"words": "wound 12.5k"}, shows=("Wound-care clinic",)),
    )
    await play(await visit(SECRETARY), steps)
