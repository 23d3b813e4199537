"""A committee can have its open papers and minutes attached to its emails."""

import pytest

from bot.delivery import mailing
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.web.sign_in import SetAttaching, set_attaching
from tests.services.minutes.helpers import own_minutes
from tests.services.minutes.stored_world import hold_meeting, send
from tests.support.outside.post_room import NIA, open_post_room, text_of
from tests.support.services.agenda.uploads import upload
from tests.support.services.meeting_world import LEAD, add, agree, called, matters
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.writers.uploaded import make_word

PLAN, ROTA, COMPLAINT = (make_word(text) for text in ("The plan", "The rota, which is longer", "The complaint"))


@pytest.fixture
async def room(tmp_path):
    async with open_post_room(tmp_path) as opened:
        await opened.move_outside(NIA)
        await opened.welcome()
        yield opened


async def choose(world, by=SECRETARY, *, is_on=True):
    return await world.do(set_attaching, SetAttaching, by, body=world.body, attaches_files=is_on)


async def agree_agenda(room):
    """Agree an agenda with two open papers and a confidential one, and return the open item. It is not yet sent."""
    world, meeting = room.world, await called(room.world)
    item, closed = [(await add(world, meeting, **facts)).item for facts in ({}, {"confidential": "Personal"})]
    for target, title, data in ((item, "Plan", PLAN), (item, "Rota", ROTA), (closed, "Complaint", COMPLAINT)):
        await upload(world, target, title, data, ending="docx", pages=0)
    await room.deliver()
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    return item


def list_uploads(email):
    return [part.get_content() for part in email.iter_attachments() if part.get_filename().endswith(".docx")]


@pytest.mark.parametrize("is_on", [False, True])
async def test_only_open_papers_are_attached_and_only_if_an_officer_has_asked(room, is_on):
    assert (await choose(room.world, PEOPLE["gp"])).finding
    if is_on:
        await choose(room.world)
    await agree_agenda(room)
    (email,) = await room.deliver()
    assert list_uploads(email) == ([PLAN, ROTA] if is_on else [])
    assert "Complaint" not in email.as_string()


async def test_an_item_that_is_marked_while_the_email_waits_has_nothing_attached(room):
    await choose(room.world)
    item = await agree_agenda(room)
    await room.world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Legal")
    assert [list_uploads(email) for email in await room.deliver()] == [[]]


@pytest.mark.parametrize(("spare", "attached"), [(-1, [PLAN]), (0, [PLAN, ROTA])], ids=["over", "at"])
async def test_a_paper_past_the_limit_is_named_instead(room, monkeypatch, spare, attached):
    monkeypatch.setattr(mailing, "MAX_ATTACHED_BYTES", len(PLAN) + len(ROTA) + spare)
    await choose(room.world)
    await agree_agenda(room)
    (email,) = await room.deliver()
    assert (list_uploads(email), "from Quorate: Rota" in text_of(email)) == (attached, spare < 0)


async def test_an_email_that_is_refused_for_its_size_goes_again_without_them(room):
    await choose(room.world)
    await agree_agenda(room)
    room.box.answers.append("552 5.3.4 Message size exceeds fixed maximum message size")
    (email,) = await room.deliver()
    assert (list_uploads(email), "Plan; Rota" in text_of(email), await room.alerts()) == ([], True, [])


async def test_her_minutes_are_attached_alone(room):
    await choose(room.world)
    held = await hold_meeting(room.world)
    await room.deliver()
    await own_minutes.upload(room.world, held)
    (email,) = (email for email in await room.deliver() if "draft minutes" in email["Subject"])
    assert [part.get_content() for part in email.iter_attachments()] == [own_minutes.WORD.data]

    await own_minutes.upload(room.world, held, own_minutes.PDF)
    (email,) = await room.deliver()
    assert "Draft 2 replaces the earlier minutes" in email["Subject"]
    assert [part.get_content() for part in email.iter_attachments()] == [own_minutes.PDF.data]


async def test_quorates_minutes_are_attached_in_each_language_of_the_email(tmp_path):
    async with open_post_room(tmp_path) as room:
        await room.move_outside(NIA, both_languages=True)
        await choose(room.world)
        await send(room.world, await hold_meeting(room.world))
        (email,) = (email for email in await room.deliver() if "draft minutes" in email["Subject"])
        names = [part.get_filename() for part in email.iter_attachments()]
        assert [("cofnodion" in name, "minutes" in name) for name in names] == [(True, False), (False, True)]


async def test_the_emailed_notice_has_neither_title_of_a_closed_item(room):
    meeting = await called(room.world, matters="1. Roof\n2. Grievance")
    closed = (await matters(room.world, meeting))[1].id
    await room.world.do(keep_confidential, KeepConfidential, LEAD, item=closed, reason="Staffing")
    (notice,) = map(text_of, await room.deliver())
    assert [word for word in ("Roof", "Grievance", "Staffing") if word in notice] == ["Roof"]
