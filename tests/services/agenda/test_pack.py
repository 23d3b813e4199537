"""What the agenda and the pack contain."""

from bot.documents.model import Heading, Table
from bot.documents.model.kept import said_in
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.services.between.helpers import sending_up as sending
from tests.services.between.helpers.sending_up import two
from tests.services.minutes import stored_world as minutes
from tests.support.services.agenda.editing import FLU, agenda, edit
from tests.support.services.meeting_world import LEAD, add, called
from tests.support.services.planning import CHAIR
from tests.support.services.world import SECRETARY
from tests.support.views.papers.reading import lines

__all__ = ["two"]


async def download(world, meeting, kind=Document.PACK, person=SECRETARY, **more):
    return drawn(await world.ask(document, DocumentQuery, person, document=kind, about=meeting, **more), words("en"))


async def find_next_meeting(world):
    return (await world.look(lambda tx: tx.meetings(world.body)))[-1].id


async def test_the_agenda_gives_presenters_and_times(world):
    meeting = await called(world, matters=FLU)
    ids = await agenda(world, meeting)
    for item, allowed in zip(ids.values(), ("2", "3", "20"), strict=False):
        await edit(world, item, minutes=allowed)
    await edit(world, ids[FLU], presenter=LEAD)
    table = next(part for part in (await download(world, meeting, Document.AGENDA)).parts if isinstance(part, Table))
    assert [["".join(run.words for run in cell) for cell in row] for row in table.rows[2:]] == [
        ["3", FLU, f"Person {LEAD}", "2:05pm (20 min)"],
        ["4", "Any other business", "", "2:25pm"],
    ]


async def test_part_two_is_left_out_unless_asked_for_and_is_then_on_marked_pages(world):
    meeting = await called(world)
    secret = {"words": "Settle for less.", "papers": "Advice: https://example.org/advice"}
    await add(world, meeting, title="Contract dispute", confidential="Commercial", **secret)
    for kind in (Document.AGENDA, Document.PACK):
        public = await download(world, meeting, kind)
        assert "Commercial (Part II)" in said_in(public)
        assert not any(text in repr(public) for text in ("Contract dispute", "Settle for", "example.org/advice"))
        both = await download(world, meeting, kind, part_two=True)
        start = next(at for at, part in enumerate(both.parts) if isinstance(part, Heading) and part.marking)
        assert both.marking
        assert "Contract dispute" not in repr(both.parts[:start])
        assert "Contract dispute" in repr(both.parts[start:])


async def test_the_pack_has_part_one_of_the_minutes_as_they_were_sent_and_the_open_actions(world):
    held = await minutes.hold_meeting(world)
    following = await find_next_meeting(world)
    unsent = said_in(await download(world, following))
    assert "once the draft has been sent" in unsent
    assert minutes.OPEN_NOTE not in unsent
    assert "Book the hall" in said_in(await download(world, following, Document.AGENDA))

    await minutes.send(world, held)
    await minutes.approve(world, held)
    await minutes.change(world, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    pack = said_in(await download(world, following))
    assert minutes.OPEN_NOTE in pack
    assert "Approved on" in pack
    assert "Signed" not in pack
    assert not any(text in pack for text in ("objected strongly", minutes.DISPUTE_NOTE, "Ring the solicitor"))


async def test_the_pack_has_a_report_with_its_labels(two):
    await sending.send(two, attention="District nursing cover.", concern="None so far.")
    pack = list(lines(await download(two, two.meeting, person=CHAIR)))
    attention = next(at for at, line in enumerate(pack) if "Matters for attention" in line)
    assert pack[attention + 1] == "District nursing cover."
    assert not any("Submitted by" in line for line in pack)
