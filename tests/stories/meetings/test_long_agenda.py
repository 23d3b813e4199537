"""Every screen takes an agenda of 100 items with the longest titles. The simulator refuses what Slack would."""

from bot.services.checks.fields import ITEM_TITLE_LIMIT
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.outside.rendering import show
from tests.support.stories.console import Console
from tests.support.stories.meetings.running import CHANNEL, GP, LEAD, MANAGER, SECRETARY, THERE, day, workspace
from tests.support.stories.workspace import shown

__all__ = ["workspace"]

PHARMACIST = "U0PHARMACY"
LINES = [
    f"{number}/2627 " + f"Plot {number} {'and its hedge ' * 40}"[: ITEM_TITLE_LIMIT - 1] + "."
    for number in range(1, 101)
]
LAST = "100/2627 Plot 100"


async def paste(screen, name, lines):
    """Paste five lines into each box, as another appears after one that is nearly full."""
    for box, start in enumerate(range(0, len(lines), 5), 1):
        await screen.choose(f"{name}+{box}" if start else name, "\n".join(lines[start : start + 5]))


def offers_last_item(screen, field):
    """Return whether a menu has the last item, in Slack and on the web page."""
    return any(LAST in option for option in screen.options(field)) and LAST in show(screen.view).text


async def prepare_agenda(workspace):
    form = await open_screen(workspace, LEAD, "/quorate meeting new")
    await form.choose("kind", "additional")
    await paste(form, "matters", LINES[:40])
    await form.submit(date=day(workspace, 10), time="14:00")
    notice = shown(await workspace.said("Additional meeting on "))
    assert LINES[0] in notice
    assert "The rest doesn’t fit here." in notice

    editor = await open_screen(workspace, SECRETARY, "/quorate agenda")
    for part in (LINES[40:70], LINES[70:]):
        await editor.press("agenda.add-items")
        await paste(editor, "titles", part)
        await editor.submit()
    page = await open_screen(workspace, SECRETARY, "/quorate agenda")
    pages = [page.text, await page.press("agenda.later-items"), await page.press("agenda.later-items")]
    assert all(sum(line in text for text in pages) == 1 for line in LINES)
    assert LINES[-1] in show(page.view).text
    await page.press("agenda.paper")
    fields = []
    for _ in range(5):
        fields += [block["label"]["text"] for block in page.view["blocks"] if block["type"] == "input"]
        await page.press("agenda.papers-page~later")
    fields += [block["label"]["text"] for block in page.view["blocks"] if block["type"] == "input"]
    assert all(sum(field.startswith(line[:30]) for field in fields) == 1 for line in LINES)
    await page.press("agenda.paper-link")
    assert offers_last_item(page, "item")
    await page.submit(item=LAST, title="Plan", link="https://files.example/plan")

    editor = await open_screen(workspace, SECRETARY, "/quorate agenda")
    for action in ("agenda.later-items", "agenda.later-items"):
        await editor.press(action)
    row = next(block for block in editor.view["blocks"] if LAST in block.get("text", {}).get("text", ""))
    await workspace.slack.press_view(
        SECRETARY, "menu", row["accessory"]["options"][0]["value"], block_id=row["block_id"]
    )
    assert f"{LINES[-1]}\n5 min\nPapers: Plan" in await editor.submit(minutes="5")
    await editor.press("agenda.send")
    for person in (LEAD, MANAGER):
        await workspace.answer(person, "Agree the agenda", "agenda.agree")
    assert LINES[0] in shown(await workspace.said("Agenda and papers"))


async def test_every_screen_takes_the_longest_agenda(workspace):
    await prepare_agenda(workspace)
    away = await open_screen(workspace, PHARMACIST, "/quorate agenda")
    await away.press("away.open")
    await away.choose("cover", "A proxy")
    assert offers_last_item(away, "later-items")
    twice = {"holder": GP, "later-items": [f"For: {LAST}", f"Against: {LAST}"]}
    assert await away.try_submit(**twice) == "Choose only one vote for each item."
    await away.submit(**{"later-items": [f"Against: {LAST}"]})
    receipt = await workspace.told(PHARMACIST, "Your proxy votes are lodged")
    assert f"{LAST} and" in shown(receipt)
    assert "Against" in shown(receipt)

    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")
    run = Console(workspace.slack, LEAD, CHANNEL)
    await run.start("lead", *THERE)
    await run.open_business()
    await run.press("console.agenda")
    assert offers_last_item(run, "go_to")
    assert LAST in await run.submit(go_to=LAST)
    await run.put("That the hedge is cut.", "hands")
    await run.submit(most="For")
    await run.close_meeting(confirmed="yes")

    minutes = await open_screen(workspace, SECRETARY, "/quorate minutes")
    await minutes.press("correct.open")
    await minutes.press("minutes.notes")
    assert offers_last_item(minutes, "other-item")
    minutes = await open_screen(workspace, SECRETARY, "/quorate minutes")
    await minutes.press("correct.open")
    await minutes.press_row("chair")
    assert offers_last_item(minutes, "items")


async def test_an_agenda_starts_from_the_last_one(workspace):
    agenda = "1. Apologies\n2. Hall\n2.1 Roof"
    form = await open_screen(workspace, LEAD, "/quorate meeting new")
    assert "call.use-last" not in str(form.view)
    await form.choose("kind", "additional")
    await form.submit(date=day(workspace, 10), time="14:00", matters=agenda)
    await workspace.move(to=f"{day(workspace, 11)}T14:00:00+00:00")

    form = await open_screen(workspace, LEAD, "/quorate meeting new")
    await form.choose("kind", "additional")
    await form.choose("matters", "3. Parking")
    await form.press("call.use-last")
    assert form.field("matters")["element"]["initial_value"] == f"{agenda}\n3. Parking"
    await form.submit(date=day(workspace, 30), time="14:00", matters="")

    editor = await open_screen(workspace, SECRETARY, "/quorate agenda")
    assert "Heading saved" in await editor.fill_in("agenda.heading", name="Annual meeting")
    await editor.press("agenda.add-items")
    await editor.press("agenda.use-last")
    text = await editor.submit()
    assert [text.count(line) for line in ("Annual meeting", "1. Apologies", "2. Hall", "Roof")] == [1, 1, 1, 1]
