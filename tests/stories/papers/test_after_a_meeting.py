"""What the secretary and the public can read after a meeting with a deputy, spending and a Part II."""

import io
import re
from datetime import timedelta

import docx
import pytest

from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.text import words
from bot.views.papers.downloads import drawn
from storage.facts import Act
from tests.clauses.room import Room
from tests.stories.meetings.helpers.edit_agenda import choose, open_editor
from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import GUEST, SECRETARY, called, console, workspace
from tests.support.stories.workspace import CHANNEL
from tests.support.views.papers.reading import lines

__all__ = ["workspace"]


@pytest.fixture
async def secretary(workspace):
    """The secretary's screen, after the Lead has run the meeting and the draft minutes have been sent."""
    await called(workspace)
    await open_editor(workspace)
    await choose(workspace, "Flu clinics", "Move to Part II", {"reason": "Staffing"})
    while workspace.slack.view(SECRETARY):
        await workspace.slack.close(SECRETARY)
    await workspace.move(to=(workspace.now + timedelta(days=10)).replace(hour=14, minute=0).isoformat())
    chair = console(workspace)
    await chair.start(
        "lead", "gp", "pharmacy", "dental", "nursing", "ahp", "medicines", "third-sector", "mental-health"
    )
    workspace.meeting = chair.view["private_metadata"]
    await chair.press("meeting.attendance")
    await chair.fill_in("meeting.acting", seat="optometry", person=GUEST)
    await chair.open()
    await chair.open_business()
    await chair.go_to("Winter pressures")
    await chair.put("That the cluster buys a fridge.", "agreed", "2400")
    await chair.go_to("Flu clinics")
    await chair.next_item("The locum has resigned.")
    await chair.close_meeting(confirmed="yes")
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.send")
    screen = console(workspace, SECRETARY)
    while screen.view:
        await workspace.slack.close(SECRETARY)
    return screen


async def preview(screen, title):
    block = next(block for block in screen.view["blocks"] if block["block_id"].startswith("preview"))
    value = next(option["value"] for option in block["elements"][0]["options"] if title in option["text"]["text"])
    await screen.slack.press_view(SECRETARY, "menu", value, block_id=block["block_id"])
    return screen.text.replace("\u00a0", " ")


async def test_the_preview_has_the_words_of_the_site_and_says_what_each_figure_is(workspace, secretary):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate publish")
    await secretary.press("publish.preview")
    page = await preview(secretary, "Decisions in 2026")
    assert secretary.title == "Rhydfelin Cluster: Decisions in 2026"
    assert "Decision: That the cluster buys a fridge – Amount: £2,400 – Result: Carried" in page
    assert ".html" not in str(secretary.view)

    assert "An authorised signatory to sign by" in await preview(secretary, "buys a fridge")
    assert secretary.title == "Rhydfelin Cluster: That the cluster buys a fridge"


async def test_part_two_of_past_minutes_can_be_downloaded_and_the_list_keeps_to_the_committee(workspace, secretary):
    await workspace.advance(timedelta(days=20))
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate file")
    offered = secretary.options("what")
    assert offered[-1] == "Minutes and actions, 4 Dec"
    await secretary.choose("what", offered[-1])
    assert secretary.options("what") == offered
    await secretary.submit(parts="Parts I and II")

    def find_file():
        files = (file for message in list_dms(workspace.slack, SECRETARY) for file in message.get("files") or ())
        return next((file for file in files if "confidential" in file["name"]), None)

    data = workspace.slack.stage.files[(await workspace.until(find_file, "Part II"))["id"]].data
    assert "The locum has resigned." in [paragraph.text for paragraph in docx.Document(io.BytesIO(data)).paragraphs]


async def test_part_one_of_the_decision_log_is_fit_to_forward(workspace, secretary):
    room = Room(workspace, CHANNEL, workspace.demo.clock.now())
    await room.types("LEAD", "/quorate open")
    await room.taps("LEAD", "open.more")
    await room.console("LEAD").submit(title="Zebra", text="That Zebra is paid.", amount="7,777", confidential="Staff")
    files = {}
    for ending, answer in (
        ("decisions-confidential.json", {}),
        ("decisions-part-1.json", {"log-parts": "Part I only"}),
    ):
        await workspace.slack.command(SECRETARY, CHANNEL, "/quorate file decisions")
        await secretary.submit(form="json", **answer)

        def find_file(ending=ending):
            sent = (file for message in list_dms(workspace.slack, SECRETARY) for file in message.get("files") or ())
            return next((file for file in sent if file["name"].endswith(ending)), None)

        files[bool(answer)] = workspace.slack.stage.files[
            (await workspace.until(find_file, ending))["id"]
        ].data.decode()
    for secret in ("Zebra", "7777"):
        assert secret in files[False]
        assert secret not in files[True]
    assert "A confidential matter" in files[True]


async def test_the_minutes_do_not_mistake_who_deputised_or_who_took_them(workspace, secretary):
    store = workspace.demo.bot.store
    body = next(body for body in await store.bodies() if body.channel == CHANNEL)
    act = Act(team=body.team, person=SECRETARY, request="", via="test")
    query = DocumentQuery(
        act=act, document=Document.MINUTES, body=body.key, about=workspace.meeting, readers=Readers.OUTSIDE
    )
    brief = await store.read(document, query)
    english, welsh = ("\n".join(lines(drawn(brief, words(language)))) for language in ("en", "cy"))
    assert re.search("(?s)Huw Bevan.*\\n[Aa]n unnamed deputy for Siân Maddocks\\n", english)
    assert re.search("(?s)Huw Bevan.*\\n[Dd]irprwy nas enwir ar ran Siân Maddocks\\n", welsh)
    assert "Minutes taken by" not in english

    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate minutes")
    assert "Actions" not in secretary.text.splitlines(), "There are none"
    assert "Approval" not in secretary.text.splitlines(), "Slack has no lines to sign on"
