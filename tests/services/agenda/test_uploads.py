"""Uploaded papers: who may have them, the pack, the record, and erasure."""

import io
import re
import sqlite3
from contextlib import closing
from datetime import timedelta
from zipfile import ZipFile

import pytest
from pypdf import PdfReader

from bot.documents.model.kept import said_in, unpacked
from bot.documents.writers import uploads as pdf_checks
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from bot.rules.facts.record import Ruling
from bot.services.agenda import papers
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.guests import Invite, invite
from bot.services.agenda.papers import MAX_UPLOADS, RemovePaper, UploadPaper, remove_paper, upload_paper
from bot.services.bodies.erasure import Erase, ErasePaper, erase_paper, list_erasable, preview_erasure
from bot.services.briefs.documents import Document
from bot.services.briefs.papers import meeting_uploads
from bot.services.checks.visibility import Readers
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.meetings.papers import render_papers
from tests.support.services.agenda.uploads import ROTA, download, list_titles, read_pages, upload
from tests.support.services.meeting_world import HELD, LEAD, add, called, gathered, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, GUEST, PEOPLE, SECRETARY, refused
from tests.support.writers.uploaded import make_filled_form, make_pdf, make_word

pytestmark = pytest.mark.e2e
GP, DENTIST = PEOPLE["gp"], PEOPLE["dental"]


def find_page(pages, text):
    (number,) = (number for number, page in enumerate(pages) if text in page)
    return number


@pytest.fixture
async def item(world):
    return (await add(world, await called(world), title="Staffing")).item


async def test_a_paper_comes_back_as_it_was_uploaded_under_a_safe_name_until_it_is_removed(either):
    item = (await add(either, await called(either))).item
    paper = await upload(either, item, 'Tŷ "Gwyn";\r\n../rota.html', by=GP)
    file = await download(either, DENTIST, paper)
    assert (file.name, file.data) == ("cluster-2026-12-03-paper-ty-gwyn-rota-html.pdf", ROTA)
    assert (await either.look(lambda tx: tx.compare_with_log())).problems == ()
    removal = {"item": item, "paper": paper.split()[2]}
    refused(await either.do(remove_paper, RemovePaper, DENTIST, **removal), "not-your-papers")
    accepted(await either.do(remove_paper, RemovePaper, GP, **removal))
    assert await download(either, DENTIST, paper) is None


async def test_only_the_proposer_and_the_secretary_upload_and_an_item_has_a_limit(world, item):
    facts = {"item": item, "title": "Rota", "ending": "pdf", "data": ROTA}
    refused(await world.do(upload_paper, UploadPaper, DENTIST, **facts), "not-your-papers")
    for _ in range(MAX_UPLOADS):
        await upload(world, item)
    assert (await world.do(upload_paper, UploadPaper, GP, **facts)).errors["file"].code == "papers-too-many"


async def test_a_guest_gets_only_the_papers_of_their_item(world, item):
    theirs = await upload(world, item)
    meeting = theirs.split()[0]
    other = await upload(world, (await add(world, meeting, title="Parking")).item, "Car park")
    assert await download(world, GUEST, theirs) is None
    accepted(await world.do(invite, Invite, LEAD, item=item, person=GUEST))
    assert await list_titles(world, GUEST, meeting) == ["Winter rota"]
    assert (await download(world, GUEST, theirs)).data == ROTA
    for about in (other, f"{meeting} {item} {other.split()[2]}"):
        assert await download(world, GUEST, about) is None
    assert await download(world, GUEST, meeting, Document.PACK) is None


async def test_an_item_that_becomes_confidential_takes_its_papers_and_their_names_with_it(world, item):
    paper, attendee = await upload(world, item), next(iter(ATTENDING.values()))
    meeting = paper.split()[0]
    assert await download(world, attendee, paper)
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Names staff"))
    declared = await world.do(declare_on_item, DeclareOnItem, DENTIST, item=item, kind="personal", nature="My son")
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW))
    for person in (attendee, DENTIST):
        assert await download(world, person, paper) is None
        assert await list_titles(world, person, meeting) == []
        assert "ota" not in str(read_pages(await download(world, person, meeting, Document.PACK, part_two=True)))
    name = (await download(world, LEAD, paper)).name
    assert (name.endswith("-confidential.pdf"), "rota" in name) == (True, False)
    assert "Winter rota" not in said_in((await download(world, LEAD, meeting, Document.PACK)).document)
    pages = read_pages(await download(world, LEAD, meeting, Document.PACK, part_two=True))
    rota = find_page(pages, "Rota one")
    assert all("CONFIDENTIAL" in page for page in pages[rota - 1 : rota + 2])


async def test_a_paper_follows_its_item_to_the_next_meeting_and_is_hidden_at_both_once_confidential(world):
    meeting, attendee = await gathered(world), next(iter(ATTENDING.values()))
    item = (await matters(world, meeting))[0]
    paper = await upload(world, item.id)
    await world.meets(HELD + timedelta(days=30))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    later = (await world.look(lambda tx: tx.matter_items(item.matter)))[-1]
    assert later.meeting != meeting
    assert await list_titles(world, attendee, later.meeting) == ["Winter rota"]
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=later.id, reason="Names staff"))
    assert await download(world, attendee, paper) is None
    assert await download(world, GP, paper)


async def test_the_pack_has_each_pdf_under_its_item_and_links_to_the_rest(world, item):
    meeting = (await upload(world, item)).split()[0]
    await upload(world, item, "Survey", make_word(), ending="docx", pages=0)
    await upload(world, item, "Unreadable", b"%PDF-1.7 broken", pages=3)
    await upload(world, (await add(world, meeting, title="Parking")).item, "Map", make_pdf("Car park"), pages=1)
    file = await download(world, DENTIST, meeting, Document.PACK)
    reader, pages = PdfReader(io.BytesIO(file.data)), read_pages(file)
    rota, parking = find_page(pages, "Rota one"), find_page(pages, "Car park")
    assert (find_page(pages, "Rota two"), parking) == (rota + 1, rota + 3)
    assert all(f"Page {number} of {len(pages)}" in page for number, page in enumerate(pages, 1))
    for title, number in (("Winter rota", rota), ("Map", parking)):  # Counting from 1, these are the title pages.
        assert re.search(rf"{title} \(in this pack\)[^P]* Page {number} of", " ".join(pages))
        assert re.search(rf"Paper for item \d: {title}[ .]+{number}\b", " ".join(pages[: rota - 1]))
    assert file.pdfs_left_out == 1
    *_, staffing, (rota_mark,), _, (map_mark,) = reader.outline
    assert staffing.title.endswith("Staffing")
    assert rota_mark.title.endswith("Winter rota")
    assert [reader.get_destination_page_number(mark) for mark in (rota_mark, map_mark)] == [rota - 1, parking - 1]
    for listed in ("Winter rota (in this pack). Added", "Survey (Word, download", "Unreadable (PDF, download"):
        assert listed in " ".join(pages)
    assert f"https://quorate.example/me/{world.act(GP).team}/meeting/{meeting}".encode() in b" ".join(
        note.get_object().get("/A", {}).get("/URI", "").encode()
        for page in reader.pages
        for note in page.annotations or ()
    )


async def test_a_form_that_an_earlier_version_accepted_is_listed_and_not_blanked(world, item):
    meeting = (await upload(world, item, "Grant form", make_filled_form(), pages=1)).split()[0]
    await upload(world, item)
    file = await download(world, DENTIST, meeting, Document.PACK)
    text = " ".join(read_pages(file))
    assert "Grant form (PDF, download" in text
    assert ("Amount requested" in text, "Rota one" in text, file.pdfs_left_out) == (False, True, 1)
    await download(world, GP, meeting, Document.PACK)
    assert await read_gaps(world, meeting) == (["Grant form"], ["not-copied"])
    assert not (await world.look(lambda tx: tx.compare_with_log())).problems


async def read_gaps(world, meeting):
    """Return the titles that Papers marks as not in the pack, and the reasons that the secretary was given."""
    found = await world.ask(meeting_uploads, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    texts = [block["text"]["text"] for block in render_papers(*found, words())["blocks"] if block["type"] == "section"]
    marked = [text.partition("\n")[0] for text in texts if "Not in the pack" in text]
    return marked, [message["data"]["left_out"] for message in await world.parcels("paper-not-in-pack")]


@pytest.mark.parametrize("is_full_at_upload", [True, False])
async def test_a_pdf_that_the_pack_has_no_room_for_is_marked_and_reported_once(
    world, item, monkeypatch, is_full_at_upload
):
    meeting = (await world.look(lambda tx: tx.item(item))).meeting
    await upload(world, (await add(world, meeting, title="Parking")).item, "First")
    world.now += timedelta(minutes=1)
    monkeypatch.setattr(papers, "MAX_JOINED_BYTES", 2 * len(ROTA) - is_full_at_upload)
    await upload(world, item, "Second", by=GP)
    expected = (["Second"], ["no-room"])
    assert await read_gaps(world, meeting) == (expected if is_full_at_upload else ([], []))
    monkeypatch.setattr(papers, "MAX_JOINED_BYTES", len(ROTA))
    text = " ".join(read_pages(await download(world, DENTIST, meeting, Document.PACK)))
    assert ("First (in this pack)" in text, "Second (PDF, download" in text) == (True, True)
    assert await read_gaps(world, meeting) == expected


async def test_a_busy_host_is_reported_but_marks_no_pdf_as_unfit(world, item, monkeypatch):
    meeting = (await upload(world, item)).split()[0]
    for name in ("CHECK_SECONDS", "JOIN_SECONDS"):
        monkeypatch.setattr(pdf_checks, name, 0)
    assert (await download(world, DENTIST, meeting, Document.PACK)).pdfs_left_out == 1
    assert await read_gaps(world, meeting) == ([], ["not-joined"])


async def test_the_secretary_is_told_when_someone_else_adds_a_pdf_that_stays_out_of_the_pack(world, item):
    await upload(world, item, by=GP)
    await upload(world, item, data=make_word(), ending="docx", pages=0, by=GP)
    await upload(world, item, pages=0)
    assert await world.parcels("paper-not-in-pack") == []
    await upload(world, item, pages=0, by=GP)
    assert [message["to"] for message in await world.parcels("paper-not-in-pack")] == [SECRETARY]


async def test_no_paper_is_mailed_or_named_outside_the_committee(world, item):
    paper = await upload(world, item)
    meeting = paper.split()[0]
    assert "Rota one" not in str(read_pages(await download(world, GP, meeting, Document.PACK, via="mail")))
    with pytest.raises(ValueError, match="emailed only if"):
        await download(world, GP, paper, via="mail")
    outside = await download(world, GP, meeting, Document.PACK, readers=Readers.OUTSIDE)
    assert "ota" not in str(read_pages(outside))


async def test_an_altered_paper_is_found_in_the_database_and_in_the_export(world, item, tmp_path):
    await upload(world, item)
    path = await world.ask(export, Export, body=world.body, folder=tmp_path / "out")
    assert verify(str(path), [], None, [], io.StringIO()) == 0
    with ZipFile(path) as original, ZipFile(altered := tmp_path / "altered.zip", "w") as copy:
        assert [original.read(name) for name in original.namelist() if name.startswith("uploads/")] == [ROTA]
        for name in original.namelist():
            copy.writestr(name, original.read(name).replace(b"Rota two", b"Rota 2"))
    assert verify(str(altered), [], None, [], report := io.StringIO()) == 2
    assert "is not the paper that was uploaded" in report.getvalue()
    for data, count in ((b"other", 1), (ROTA, 0)):
        with closing(sqlite3.connect(next(tmp_path.glob("*.db")))) as database, database:
            database.execute("UPDATE uploadfiles SET data = ?", [data])
        assert len((await world.look(lambda tx: tx.compare_with_log())).problems) == count


async def test_erasure_removes_the_file_its_title_and_the_packs_that_listed_it(either, tmp_path):
    world = either
    paper = await upload(world, (await add(world, await called(world), title="Staffing")).item)
    meeting, _, ident = paper.split()
    await download(world, GP, paper)
    await download(world, GP, meeting, Document.PACK, "word")
    words = {"body": world.body, "words": "Staffing", "person": "", "reason": "Asked", "instead": "[]"}
    assert "papers" in (await world.ask(preview_erasure, Erase, LEAD, **words)).remains.fixed
    erasure = {"body": world.body, "paper": ident, "reason": "It names a patient"}
    refused(await world.do(erase_paper, ErasePaper, GP, **erasure), "not-in-charge")
    repeated = await world.do(erase_paper, ErasePaper, LEAD, **{**erasure, "reason": "The winter rota is wrong"})
    assert repeated.errors["reason"].code == "erase-repeated"
    accepted(await world.do(erase_paper, ErasePaper, LEAD, **erasure))

    assert await download(world, GP, paper) is None
    assert await world.ask(list_erasable, ErasePaper, LEAD, body=world.body) == ()
    assert await world.look(lambda tx: tx.upload_data(ident)) is None
    trees = await world.look(lambda tx: [tx.text_of(tree) for tree in tx.papers_kept(world.body)])
    assert [said_in(unpacked(tree)).count("Winter rota") for tree in trees if tree] == [0]
    assert not [path for path in tmp_path.glob("*.db*") if re.search(b"Winter rota|Rota one", path.read_bytes())]
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()
    path = await world.ask(export, Export, body=world.body, folder=tmp_path / "out")
    assert verify(str(path), [], None, [], io.StringIO()) == 0
