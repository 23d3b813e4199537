"""Three people follow the self-test's checklist from an empty workspace, by the labels that it quotes."""

from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.cli.doctor.live.run import list_manual_checks
from bot.delivery import outbox
from bot.handlers.decisions import proposals
from bot.handlers.meetings import papers
from bot.runtime.settings import Settings
from tests.support.databases import sqlite_url
from tests.support.imports.workbooks import save
from tests.support.simulated import hand_in, list_dms
from tests.support.stories.body_set_up import GENERAL, send_for_activation, start_setup
from tests.support.stories.console import Console
from tests.support.stories.workspace import is_card, open_workspace, shown
from tests.support.stories.your_rules import open_rule
from tests.support.waiting import TIMEOUT_SECONDS, LoopLimit
from tests.support.writers.uploaded import make_pdf, make_word

LEAD, SECRETARY, SIGNATORY = "U0LEAD", "U0SECRETARY", "U0SIGNATORY"
CHECKLIST = " ".join(list_manual_checks(Settings(smtp_url=None)))


def quoted(words):
    assert words in CHECKLIST
    return words


def find_control(surface, label):
    """Return the action ID, menu value and block ID of the button or menu option with this label, or None."""
    for block in surface.get("blocks") or ():
        for element in (*block.get("elements", ()), block.get("accessory", {})):
            if element.get("type") == "button" and element["text"]["text"] == label:
                return element["action_id"], None, block["block_id"]
            for option in element.get("options", ()):
                if option["text"]["text"] == label:
                    return element["action_id"], option["value"], block["block_id"]
    return None


class Person(Console):
    uses_agenda = True
    accepts_agenda_check = False

    def __init__(self, workspace, user):
        super().__init__(workspace.slack, user, GENERAL)
        self.workspace = workspace

    async def type(self, command):
        while self.view:
            await self.slack.close(self.user)
        await self.slack.command(self.user, GENERAL, quoted(command))

    async def tap(self, label):
        control = find_control(self.view, quoted(label))
        assert control, self.text
        action, value, block = control
        await self.slack.press_view(self.user, action, value, block_id=block)

    async def tap_message(self, label, channel=""):
        """Tap a control on the newest message that has it, by default among the direct messages."""
        await self.workspace.move(seconds=1, settle=True)
        channel = channel or self.slack.dm_channel(self.user)
        messages = self.slack.messages(channel, self.user)
        matches = [message for message in messages if find_control(message, label)]
        assert matches, "\n".join(map(shown, messages))
        action, value, _ = find_control(matches[-1], label)
        await self.slack.press(self.user, channel, matches[-1]["ts"], value.partition("|")[0] if value else action)

    async def tap_in_confidence(self, label):
        """Open the newest confidential message that has this control, and tap it."""
        await self.workspace.move(seconds=1, settle=True)
        for message in reversed(list_dms(self.slack, self.user)):
            if any(find_control(message, quoted(way)) for way in ("Read in confidence", "Read and vote")):
                await self.workspace.open_message(self.user, message)
                if control := find_control(self.view, label):
                    await self.slack.press_view(self.user, control[0], control[1], block_id=control[2])
                    return
                await self.slack.dismiss(self.user)
        raise AssertionError(label)

    async def send(self, label, **values):
        assert self.submit_label == quoted(label), self.text
        return await self.submit(**values)

    async def read_card(self):
        await self.workspace.move(seconds=1, settle=True)
        return shown(next(filter(is_card, self.slack.messages(GENERAL, self.user))))

    async def open_papers(self):
        await self.tap_in_confidence("Papers (1)")
        await self.workspace.until(lambda: "Quote" in self.text, "the paper")
        await self.slack.dismiss(self.user)


async def set_up(workspace, lead, secretary):
    await start_setup(workspace, "cluster")
    await secretary.submit()
    await open_rule(workspace, "members")
    roles = secretary.field("members.voters")["element"]["initial_value"].splitlines()
    await secretary.submit(**{"members.voters": "\n".join(roles[:2])})
    people = {
        "seats.lead": LEAD,
        "seats.gp": SECRETARY,
        "officers.secretariat": [SECRETARY],
        "officers.signatory": [SIGNATORY],
    }
    limit = LoopLimit()
    while secretary.view["callback_id"] != "setup.review":
        limit.count_turn()
        await secretary.submit(**{name: who for name, who in people.items() if secretary.field(name)})
    await send_for_activation(workspace, SECRETARY)
    await lead.tap_message(quoted("Approve"))


async def start_vote(lead):
    await lead.type("/quorate new")
    await lead.press_row("Vote between meetings")
    await lead.choose("text", quoted("That we spend £100 on paint."))
    await lead.choose("file", [hand_in(lead.slack, "Quote.pdf", make_pdf("Paint"))])
    await lead.tap("More options")
    await lead.send("Start vote", title="Paint", confidential="A test")
    assert "£100" in lead.text
    assert not await lead.send("Start vote", amount="100")


async def decide(workspace, lead, secretary, signatory):
    await secretary.open_papers()
    await workspace.told(SECRETARY, quoted("View the card and its thread"))
    await lead.tap_message(quoted("Read and vote"), GENERAL)
    await lead.tap(quoted("Declare an interest"))
    await lead.submit(kind="personal", nature="My cousin sells paint.")
    await secretary.tap_in_confidence(quoted("Can vote"))
    await secretary.slack.dismiss(SECRETARY)
    for voter in (lead, secretary):
        await voter.tap_in_confidence(quoted("For"))
        await workspace.until(lambda voter=voter: "You voted For" in voter.text, "the vote in its window")
        await voter.slack.dismiss(voter.user)
    await workspace.move(seconds=5 * 60, settle=True)
    assert quoted("Carried, not yet final") in await lead.read_card()
    await signatory.open_papers()
    await signatory.tap_in_confidence(quoted("Sign"))
    await workspace.told_in_confidence(LEAD, "Signed by")
    await lead.slack.dismiss(LEAD)


async def add_papers(secretary, lead):
    await secretary.type("/quorate agenda")
    await secretary.tap("Add papers")
    fields = [block["block_id"] for block in secretary.view["blocks"] if block["type"] == "input"]
    files = {"Plan.pdf": make_pdf("Plan"), "Report.docx": make_word(), "Costs.xlsx": save({"Costs": [["Door", 90]]})}
    *first, last = (hand_in(secretary.slack, name, data) for name, data in files.items())
    await secretary.slack.submit(SECRETARY, {fields[0]: first, fields[1]: [last]})
    assert "3 papers added." in secretary.text
    await lead.type("/quorate agenda")
    await lead.tap("Papers")
    await lead.tap("Download all: Part I")
    await lead.workspace.until(lambda: "costs" in str(list_dms(lead.slack, LEAD)[-3:]).lower(), "the Excel file")


async def start_meeting(workspace, lead, secretary):
    await workspace.advance(timedelta(minutes=2))
    at = workspace.demo.clock.now().astimezone(ZoneInfo("Europe/London")) - timedelta(minutes=1)
    await lead.type("/quorate meetings")
    await lead.tap_message(quoted("Call a meeting"), GENERAL)
    notice = {"notice_time": "09:00", "notice_date": f"{at - timedelta(weeks=2):%Y-%m-%d}"}
    await lead.submit(date=f"{at:%Y-%m-%d}", time=f"{at:%H:%M}", matters="Doors", **notice)
    ratification = next(block["block_id"] for block in lead.view["blocks"] if block["block_id"].startswith("line."))
    await lead.send("Save meeting", part_two=[quoted("None")], **{ratification: quoted("Not in my list: keep it")})
    await add_papers(secretary, lead)
    await lead.type("/quorate run")
    await lead.tap("Everyone is here")
    assert "2 present" in await lead.send("Start meeting")


async def run_meeting(lead, secretary):
    await lead.slack.close(LEAD)
    action, _, block = find_control(await lead.slack.home(LEAD), quoted("Run meeting"))
    await lead.slack.press_view(LEAD, action, block_id=block, home=True)
    await lead.open_business()
    assert lead.title.endswith("Doors")
    await lead.choose("text", "That the door be repaired.")
    await lead.choose("notes", "It sticks.")
    assert lead.view["close"] == quoted("Hide")
    await lead.type("/quorate run")
    assert "door be repaired" in str(lead.field("text"))
    assert "It sticks." in str(lead.field("notes"))
    await lead.tap("Go to another item")
    await lead.submit(go_to="For ratification")
    await lead.send("Record outcome", ratification=quoted("Ratified without a count"))
    await lead.tap("Close meeting")
    await lead.send("Close meeting", confirmed="yes")
    await secretary.workspace.answer(SECRETARY, "Confirm this result", "entry.confirm")
    assert quoted("Carried and final") in await lead.read_card()


async def erase_a_word(workspace, lead):
    await lead.type("/quorate new")
    await lead.press_row("Vote between meetings")
    await lead.send("Start vote", title="Door", text=quoted("That the door be turquoise."))
    await workspace.move(seconds=1, settle=True)
    assert "turquoise" in str(list_dms(lead.slack, SECRETARY))
    await lead.type("/quorate erase")
    await lead.submit(words="turquoise", reason="A test")
    await lead.submit()
    await workspace.move(seconds=1, settle=True)
    assert "turquoise" not in f"{list_dms(lead.slack, SECRETARY)} {lead.slack.messages(GENERAL, SECRETARY)}"


async def test_the_checklist_leads_from_an_empty_workspace_to_a_ratified_decision(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    for handlers in (proposals, papers):
        monkeypatch.setattr(handlers, "WAIT_SECONDS", TIMEOUT_SECONDS)
    async with open_workspace(sqlite_url(tmp_path), story=False) as workspace:
        lead, secretary, signatory = (Person(workspace, user) for user in (LEAD, SECRETARY, SIGNATORY))
        await set_up(workspace, lead, secretary)
        await start_vote(lead)
        await decide(workspace, lead, secretary, signatory)
        await start_meeting(workspace, lead, secretary)
        await run_meeting(lead, secretary)
        await erase_a_word(workspace, lead)
