"""The example that the guides follow: the demo's vote, the meeting that ratifies it, and that meeting's minutes."""

from typing import TYPE_CHECKING

from tests.screenshots.camera import Camera
from tests.support.databases import sqlite_url
from tests.support.outside.phone import Phone
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, open_workspace
from tests.support.views.reading import read
from tests.write_ups.models import open_write_up, start

if TYPE_CHECKING:
    from pathlib import Path

    from playwright.async_api import Browser, Page

    from tests.support.stories.workspace import Workspace

CARYS, MAIR, ANITA, HUW, SIAN = "U0LEAD", "U0SECRETARY", "U0PHARMACY", "U0DENTAL", "U0OPTOMETRY"
FFION, BETHAN, ALUN = "U0ALTERNATE1", "U0DEVELOPMENTMANAGER", "U0SIGNATORY"
INTEREST = "My practice would rent the room out."
NEXT_MEETING = "To the next meeting (cluster)"
COUNCIL_AGENDA = ("Application for six houses", "Play area repairs", "Correspondence")
BOARD_TERMS = "4. Meetings\n4.1 The Board meets every two months.\n4.2 The quorum is four members, including the Chair."


async def photograph_the_page(browser: Browser, folder: Path) -> None:
    """Photograph the vote on the phone of the member who has no Slack."""
    async with open_workspace(sqlite_url(folder), with_email=True) as workspace:
        await workspace.emailed("huw", "£12,500")
        phone, page = Phone(workspace), await browser.new_page(viewport={"width": 390, "height": 760})
        await phone.sign_in(f"decision/{workspace.demo.opened}")
        await page.set_content((await phone.press("English")).html)
        await page.screenshot(path=folder / "web-vote.png")


async def photograph_a_write_up(page: Page, folder: Path) -> None:
    """Photograph a parish council's meeting, part of the way through its write-up."""
    (folder / "council").mkdir()
    async with open_write_up(folder / "council", COUNCIL_AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Declarations", "None declared")
        await screen.add_decision("Application", "That the council objects to the application.")
        await screen.add_deferral("Play area", until="2027-05-07")
        await Camera(council.workspace, page, folder, has_delivery=False).form("write-up.png", screen.user)


class Story:
    def __init__(self, workspace: Workspace, camera: Camera) -> None:
        self.workspace, self.slack, self.camera = workspace, workspace.slack, camera
        self.console = Console(self.slack, CARYS, CHANNEL)

    async def run(self) -> None:
        await self.vote()
        await self.show_forms()
        await self.close_vote()
        await self.agree_agenda()
        await self.run_meeting()
        await self.approve_minutes()
        await self.find_decision()

    async def vote(self) -> None:
        await self.camera.message("vote.png", ANITA, "5 of 12 have voted", CHANNEL)
        await self.workspace.tap(ANITA, "vote.for")
        await self.camera.message("receipt.png", ANITA, "You voted For")

        await self.workspace.tap(HUW, "conflict.declare")
        await self.camera.form("declare.png", HUW, kind="Financial", nature=INTEREST)
        await self.camera.window.send()
        await self.camera.message("ruling.png", CARYS, "Ruling needed")
        await self.workspace.answer(CARYS, INTEREST, "conflict.rule.speak")

        await self.workspace.tap(SIAN, "away.open")
        await self.camera.form("away.png", SIAN, person="Dr Ffion Morris")
        await self.camera.window.send()
        await self.workspace.answer(FFION, "Can you deputise", "alternate.accept")
        for voter in (FFION, BETHAN, "U0THIRDSECTOR", "U0MENTALHEALTH"):
            await self.workspace.tap(voter, "vote.for")

    async def show_forms(self) -> None:
        await self.type(CARYS, "new")
        await self.camera.form("new-decision.png", CARYS)
        await self.type(CARYS, "open")
        await self.camera.form(
            "start-vote.png",
            CARYS,
            title="Diabetes foot clinic",
            text="Spend up to £8,400 on a weekly foot clinic for people with diabetes, February to July.",
            amount="8,400",
        )
        await self.type(CARYS, "urgent")
        await self.camera.form(
            "chairs-action.png",
            CARYS,
            title="Replacement vaccine fridge",
            text="Spend £1,800 on a new vaccine fridge for the health centre.",
            amount="1,800",
            reason="The old fridge has failed, and a delivery is due tomorrow.",
        )
        await self.type(CARYS, "extraordinary")
        await self.camera.form("call-meeting.png", CARYS, time="14:00", place="Town hall", matters="Pharmacy closure")
        await self.close_forms(CARYS)
        await self.type(MAIR, "setup", "C0BOARD")
        await self.camera.form("setup.png", MAIR, source="Charity trustees", name="Board")
        world = self.slack.stage.world
        world.join(world.channels["C0BOARD"], world.app.bot_user)
        await self.camera.window.send()
        answers = {"fill.casting_vote": "chair", "fill.written": "majority"}
        assert not (await self.slack.submit(MAIR, answers)).errors
        await self.camera.form("your-rules.png", MAIR)

    async def close_vote(self) -> None:
        await self.move("To the deadline")
        await self.camera.message("result.png", ANITA, "Do not spend until", CHANNEL)
        await self.workspace.answer(ALUN, "Signature needed", "signature.sign")

    async def agree_agenda(self) -> None:
        await self.type(MAIR, "agenda")
        await self.slack.press_view(MAIR, "agenda.add-items")
        await submit_and_accept(self.slack, MAIR, {"titles": "Saturday flu clinics"})
        await self.camera.form("edit-agenda.png", MAIR)
        await self.slack.press_view(MAIR, "agenda.send")
        for user in (CARYS, BETHAN):
            await self.workspace.answer(user, "Agree the agenda", "agenda.agree")
        await self.close_forms(MAIR)

    async def run_meeting(self) -> None:
        await self.move(NEXT_MEETING)
        await self.console.start()
        await self.console.open_business()
        await self.camera.form("ratify.png", CARYS, ratification="Ratified without a count")
        await self.console.submit(ratification="Ratified without a count")
        await self.console.put("That the cluster runs flu clinics on Saturdays in January.", "Show of hands")
        await self.console.choose("most", "For")
        await self.console.choose("against", ["Peter Whitcombe"])
        await self.camera.form("show-of-hands.png", CARYS)
        await self.console.submit()
        await self.console.next_item()
        await self.console.next_item()
        await self.console.close_meeting(confirmed="yes")
        await self.close_forms(CARYS)

    async def approve_minutes(self) -> None:
        await self.camera.message("draft-minutes.png", MAIR, "Check and send the draft minutes")
        await self.workspace.answer(MAIR, "Check and send the draft minutes", "correct.open")
        secretary = Console(self.slack, MAIR, CHANNEL)
        await secretary.press_row("How something was decided")
        await secretary.choose("subject", "flu clinics")
        await secretary.choose("how", "numbers")
        await secretary.submit(**{"for": "5", "against": "7"})
        await self.camera.form("correct-minutes.png", MAIR, reason="I entered the wrong figures.")
        await self.close_forms(MAIR)
        await self.workspace.answer(MAIR, "Check and send the draft minutes", "minutes.send")
        await self.move(NEXT_MEETING)
        await self.console.start()
        await self.console.open_business()
        await self.camera.form("approve-minutes.png", CARYS, minutes="Approved as an accurate record")

    async def find_decision(self) -> None:
        await self.close_forms(MAIR)
        rows = (await self.slack.home(MAIR))["blocks"]
        row = next(block for block in rows if read([block])[:1] == ["Rhydfelin Cluster"])
        await self.slack.press_view(MAIR, "committee.open", block_id=row["block_id"], home=True)
        await self.camera.form("committee.png", MAIR)
        await self.slack.press_view(MAIR, "committee.decisions")
        await self.slack.submit(MAIR, {"words": "12500"})
        await self.camera.form("search.png", MAIR)

    async def type(self, user: str, command: str, channel: str = CHANNEL) -> None:
        await self.close_forms(user)
        await self.slack.command(user, channel, f"/quorate {command}")

    async def close_forms(self, user: str) -> None:
        while self.slack.view(user):
            await self.slack.close(user)

    async def move(self, label: str) -> None:
        await self.workspace.move(to=(await self.workspace.moments("label"))[label], settle=True)
