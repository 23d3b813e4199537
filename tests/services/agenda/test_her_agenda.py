"""A pasted agenda keeps its order and its titles, and is asked only what matters."""

from datetime import timedelta

from bot.documents.model.kept import said_in
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import plainly
from bot.views.meetings.items import numbered_title
from bot.views.papers.agenda import agenda
from storage.facts import ItemState
from tests.services.agenda.helpers.agenda_check import FINAL, Check, list_codes, show
from tests.services.agenda.helpers.pasted import EN, titles
from tests.services.agenda.helpers.sub_items import read_headings
from tests.services.duties.conftest import PMG_FILL
from tests.support.services import past_meeting_world as past
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD, called, gathered, look, matters
from tests.support.services.world import SECRETARY, terms_data

CLOSED = ("3. Complaint about a nurse", "4. Award of the boiler contract")
AGENDA = (*FINAL[:2], *CLOSED, "5. Winter plan")


async def test_each_closed_item_keeps_its_place_under_its_own_public_title(world):
    meeting = await called(world, matters="")
    check = await show(world, meeting, *AGENDA)
    blank = await check.answer(confidential=CLOSED, public_titles={CLOSED[0]: "A staffing matter", CLOSED[1]: " "})
    assert (list_codes(blank), await matters(world, meeting)) == (["public-title-empty"], [])
    await check.answer(public_titles={CLOSED[0]: "A staffing matter", CLOSED[1]: "A contract"})
    assert await titles(world, meeting) == list(AGENDA)
    public = await look(world, meeting)
    shown = [plainly(numbered_title(entry, public, EN)) for _, entry in public.agenda]
    assert shown[2:] == ["3. A staffing matter (Part II)", "4. A contract (Part II)", "5. Winter plan"]
    text = said_in(agenda(public, EN))
    assert text.index("A staffing matter (Part II)") < text.index("A contract (Part II)") < text.index("Winter plan")
    assert ("nurse" in text, "boiler" in text) == (False, False)


async def test_plain_additions_and_a_one_line_notice_have_no_menus(world):
    assert (await show(world, await called(world, matters=""), "Flu clinic plan", "Blood pressure checks")).rows == {}
    seats = {"chief-operating-officer": LEAD, "council-chief-executive": "U03"}
    await adopt(world, terms_data("pmg"), key="pmg", fill=PMG_FILL, seats=seats, attendees={}, meetings=())
    form = {"body": world.body, "kind": "extraordinary", "date": "2026-12-04", "time": "10:00", "matters": "The lease"}
    assert (await Check(world, "U03", call_meeting, CallMeeting, **form).show()).rows == {}


async def test_the_items_after_a_timed_agendas_last_sub_item_are_items(world):
    timed = (
        "9:30 – Opening",
        "1.1 Thanks",
        "9:40 – Grants",
        "2.1 Choir",
        "2.2 Scouts",
        "10:15 – Rotas",
        "10:45 – Vans",
    )
    meeting = await called(world, matters="")
    await (await show(world, meeting, *timed)).answer()
    assert sorted(await read_headings(world, meeting)) == ["Choir", "Scouts", "Thanks"]


async def test_a_past_meeting_leaves_deferred_business_due_unless_she_lists_it(world):
    first = await gathered(world, matters="Car park")
    (item,) = await matters(world, first)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DEFERRED)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    world.now += timedelta(days=7)
    meeting = (await past.enter(world, date="2026-12-08", matters="")).meeting
    check = await show(world, meeting, *FINAL[:2], "3. Roof")
    assert [preset for row, preset in check.presets.items() if "Car park" in row] == ["Not taken: it stays due"]
    await check.answer()
    await past.start(world, meeting)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    assert "Car park" not in await past.read_minutes(world, meeting)
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    assert "Car park" in [item.title for item in await matters(world, following)]
