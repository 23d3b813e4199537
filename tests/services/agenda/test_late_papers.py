"""A paper that is added or withdrawn after the agenda went out is dated and offered to members, but not minuted.

The cluster's papers are due five clear days before 3 December, which is 27 November.
"""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.items import list_links
from bot.services.agenda.papers import RemovePaper, remove_paper
from bot.services.bodies.erasure import ErasePaper, erase_paper
from bot.services.briefs.papers import meeting_uploads
from bot.services.meetings.agenda_editing import EditItem, SendAgenda, Sent, edit_item, send_agenda
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.emails import write_text
from bot.views.meetings import pages
from bot.views.meetings.papers import render_papers
from bot.views.messages import AT_MEETINGS
from bot.views.papers import agenda, minutes
from tests.support.services.agenda.papers import adds, sends
from tests.support.services.agenda.uploads import upload
from tests.support.services.meeting_world import HELD, LEAD, add, agree, attended, called, look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.views.reading import buttons, read

SAY, GP = words().at(HELD), PEOPLE["gp"]
LATE = HELD - timedelta(hours=3)
ROTA, MAP = "Rota: https://files.example/rota", "Map: https://files.example/map"


async def send_on_time(world):
    """Send an agenda and its papers on 24 November. The GP's item has one link."""
    meeting = await called(world)
    item = (await add(world, meeting, "gp", title="Parking", papers=MAP)).item
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    papers = (await look(world, meeting)).around.papers
    assert (papers.sent_at, papers.late) == (world.now, 0)
    return meeting, item


def show(view) -> str:
    return " ".join(read(view["blocks"]))


def list_actions(blocks) -> list[str]:
    return [button["action_id"] for button in buttons(blocks)]


async def hold(world, meeting):
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))


async def read_minutes(world, meeting, reader=SECRETARY):
    return said_in(minutes.minutes(await look(world, meeting, reader), SAY))


@pytest.mark.parametrize("route", ["link", "upload", "editor"])
async def test_a_late_paper_changes_the_agenda_and_is_offered_and_dated(world, route):
    meeting, item = await send_on_time(world)
    world.now = LATE
    if route == "editor":
        await world.do(edit_item, EditItem, SECRETARY, item=item, papers=f"{ROTA}\n{MAP}")
    else:
        await (adds(world, item, SECRETARY) if route == "link" else upload(world, item))
    brief = await look(world, meeting, SECRETARY)
    assert "Changed since it was sent" in show(pages.agenda(brief, SAY))
    page = pages.agenda(brief, SAY)
    assert "agenda.send" in list_actions(page["blocks"])
    assert "Added 24 Nov" in show(page)
    assert "agenda.send" not in list_actions(pages.agenda(await look(world, meeting, GP), SAY)["blocks"])
    assert [offer["to"] for offer in await world.parcels("papers-changed")] == [SECRETARY]
    assert "agenda.send" in list_actions(AT_MEETINGS["papers-changed"](brief, {}, SAY).blocks)

    assert (await world.do(send_agenda, SendAgenda, SECRETARY, meeting=meeting)).sent is Sent.UPDATE
    brief = await look(world, meeting, SECRETARY)
    assert (await world.parcels("papers-changed"))[0]["version"] > 0
    assert "agenda.send" not in list_actions(AT_MEETINGS["papers-changed"](brief, {}, SAY).blocks)
    assert "1 paper was added late, on 3 Dec." in write_text("agenda", brief, {"update": True}, SAY)
    brief, uploads = await world.ask(meeting_uploads, MeetingQuery, GP, meeting=meeting, reader=GP)
    assert ("Added late, on 3 Dec" in show(render_papers(brief, uploads, SAY))) is (route == "upload")
    document = said_in(agenda.agenda(brief, SAY, agenda.Uploaded(uploads)))
    assert ("Added 24 Nov" in document, document.count("Added late, on 3 Dec")) == (True, 1)
    await hold(world, meeting)
    assert "added late" not in await read_minutes(world, meeting)


@pytest.mark.parametrize(
    ("added_at", "is_late"),
    [
        (datetime(2026, 11, 27, 23, 59, tzinfo=UTC), False),
        (datetime(2026, 11, 28, tzinfo=UTC), True),
        (HELD + timedelta(days=2), False),
    ],
)
async def test_a_paper_is_late_from_the_deadline_until_the_meeting_is_over(world, added_at, is_late):
    meeting, item = await send_on_time(world)
    world.now = added_at
    await adds(world, item, SECRETARY)
    assert ("added late" in show(pages.agenda(await look(world, meeting, GP), SAY))) is is_late


async def test_with_no_deadline_a_paper_is_late_once_the_agenda_has_gone_out(world):
    meeting, _ = await send_on_time(world)
    papers = replace((await look(world, meeting)).around.papers, due=None, due_at=None)
    assert (papers.is_late(world.now), papers.is_late(world.now + timedelta(minutes=1))) == (False, True)


async def test_papers_that_follow_the_agenda_are_late_together(world):
    meeting = await called(world)
    item = (await add(world, meeting, "gp", papers=MAP)).item
    await world.do(edit_item, EditItem, SECRETARY, item=item, papers="")
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    world.now = LATE
    await adds(world, item, SECRETARY)
    await sends(world, meeting)
    page = show(pages.agenda(await look(world, meeting, GP), SAY))
    assert ("sent 6 days late" in page, "added late" in page, "withdrawn" in page) == (True, False, False)
    assert [offer["to"] for offer in await world.parcels("papers-changed")] == [SECRETARY]


async def test_the_secretary_is_asked_once_when_an_author_changes_papers(world):
    _, item = await send_on_time(world)
    for title in ("Rota", "Second rota"):
        world.now += timedelta(hours=1)
        await upload(world, item, title, by=GP)
    assert [offer["to"] for offer in await world.parcels("papers-changed")] == [SECRETARY]


@pytest.mark.parametrize("route", ["link", "upload", "erasure"])
async def test_a_withdrawn_paper_changes_the_agenda_but_not_the_minutes(world, route):
    meeting, item = await send_on_time(world)
    world.now += timedelta(minutes=1)
    paper = (await upload(world, item)).split()[-1]
    world.now += timedelta(hours=1)
    await world.do(send_agenda, SendAgenda, SECRETARY, meeting=meeting)
    world.now = LATE
    if route == "link":
        await world.do(edit_item, EditItem, SECRETARY, item=item, papers="")
    elif route == "upload":
        await world.do(remove_paper, RemovePaper, SECRETARY, item=item, paper=paper)
    else:
        await world.do(erase_paper, ErasePaper, SECRETARY, body=world.body, paper=paper, reason="Wrong file")
    brief = await look(world, meeting, SECRETARY)
    assert "Changed since it was sent" in show(pages.agenda(brief, SAY))
    assert len(await world.parcels("papers-changed")) == 2
    assert "1 paper was withdrawn on 3 Dec." in write_text("agenda", brief, {}, SAY)
    assert "1 paper was withdrawn on 3 Dec." in said_in(agenda.agenda(brief, SAY))
    await hold(world, meeting)
    assert "withdrawn" not in await read_minutes(world, meeting)


async def test_a_new_title_for_a_link_is_neither_late_nor_a_withdrawal(world):
    meeting, item = await send_on_time(world)
    world.now = LATE
    await world.do(edit_item, EditItem, SECRETARY, item=item, papers=MAP.replace("Map:", "Site plan:"))
    page = show(pages.agenda(await look(world, meeting, GP), SAY))
    assert ("Added 24 Nov" in page, "added late" in page, "withdrawn" in page) == (True, False, False)


async def test_a_link_from_before_the_upgrade_stays_undated(world):
    _, item = await send_on_time(world)
    await world.do(lambda tx, _: tx.update_item(item, link_dates=None), MeetingQuery, SECRETARY, meeting="")
    world.now = LATE
    await adds(world, item, SECRETARY)
    links = list_links(await world.look(lambda tx: tx.item(item)))
    assert [(line, at and at.date()) for line, at in links] == [(MAP, None), (ROTA, LATE.date())]


async def test_a_deferred_item_keeps_the_dates_of_its_links(world):
    meeting, item = await send_on_time(world)
    world.now = LATE
    await adds(world, item, SECRETARY)
    await hold(world, meeting)
    _, carried = await world.look(lambda tx: tx.matter_items(tx.item(item).matter))
    assert carried.meeting != meeting
    assert [at.day for _, at in list_links(carried)] == [24, 3]


async def test_changes_to_a_confidential_items_papers_stay_in_part_two(world):
    meeting, item = await send_on_time(world)
    await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    world.now = LATE
    await upload(world, item)
    await world.do(edit_item, EditItem, SECRETARY, item=item, papers=ROTA)
    member, channel = await look(world, meeting, GP), await look(world, meeting)
    private = AT_MEETINGS["agenda"](member, {}, SAY)
    assert "2 papers were added late" in " ".join(read(private.blocks))
    public = [private.text, write_text("agenda", member, {}, SAY), str(AT_MEETINGS["agenda"](channel, {}, SAY).blocks)]
    public.append(said_in(agenda.agenda(channel, SAY)))
    assert [text for text in public if "added late" in text.lower() or "withdrawn" in text] == []
