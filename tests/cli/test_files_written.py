"""`quorate file` as whoever runs the program types it: a document of a body, in a folder."""

import asyncio
import hashlib
import json
import re
from datetime import UTC, date, datetime, timedelta
from itertools import count
from pathlib import Path

import docx
import pytest

from bot.cli.command import main
from bot.cli.documents import OF_DAYS
from bot.delivery.files import command_for
from bot.services.briefs.documents import OF_A_MEETING, OF_REGISTERS, Document, DocumentQuery, document
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AnswerCorrection, Correct, answer_correction, correct
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.views.papers.downloads import DOCUMENTS
from tests.cli.helpers.files_written import _world, closed
from tests.support.databases import sqlite_url
from tests.support.services.meeting_world import LEAD, gathered, look
from tests.support.services.world import DEADLINE, PEOPLE, SECRETARY, World

__all__ = ["closed"]


def _run(capsys, *words):
    status = main(["file", *words])
    said = capsys.readouterr()
    return status, said.out, said.err


@pytest.mark.parametrize(
    ("words", "name"),
    [
        (("minutes",), "cluster-2026-12-03-minutes.docx"),
        (("minutes", "--form", "pdf"), "cluster-2026-12-03-minutes.pdf"),
        (("minutes", "--language", "cy"), "cluster-2026-12-03-cofnodion.docx"),
        (("note", "--meeting", "2026-12-03"), "cluster-2026-12-03-note-of-decisions.docx"),
        (("agenda", "--meeting", "2026-12-10"), "cluster-2026-12-10-agenda.docx"),
        (("agenda", "--meeting", "10/12/2026"), "cluster-2026-12-10-agenda.docx"),
    ],
)
def test_a_document_is_written_into_the_folder_and_named(closed, tmp_path, capsys, words, name):
    folder = tmp_path / "new" / "folder"
    status, out, err = _run(capsys, *words, "--body", "cluster", "--database", closed, "--out", str(folder))
    assert (status, err, out.strip()) == (0, "", str(folder / name))
    assert [one.name for one in folder.iterdir()] == [name]
    assert (folder / name).read_bytes().startswith(b"%PDF" if "pdf" in words else b"PK")


@pytest.mark.parametrize("what", ["minutes", "agenda"])
def test_the_same_document_is_the_same_file_again_and_the_log_knows_it(closed, tmp_path, capsys, what):
    """Also an agenda, which says when it was drawn up."""
    made = []
    for folder in ("first", "second"):
        there = ("--meeting", "2026-12-03", "--database", closed, "--out", str(tmp_path / folder))
        assert _run(capsys, what, "--body", "cluster", *there)[0] == 0
        (file,) = (tmp_path / folder).iterdir()
        made.append(file.read_bytes())
    assert made[0] == made[1]
    issued = _issued(closed)
    assert [(one["document"], one["version"], one["form"], one["person"]) for one in issued] == [
        (what, 1, "word", "")
    ] * 2
    assert {one["sha256"] for one in issued} == {hashlib.sha256(made[0]).hexdigest()}
    assert len({one["tree"] for one in issued}) == 1


def _issued(url):
    """What the log says of the files that went out."""

    async def read():
        world = await World.start(url)
        (body,) = await world.store.bodies()
        events = await world.look(lambda tx: tuple(tx.audit(body.id)))
        await world.store.stop()
        return [json.loads(one.bytes)["data"] for one in events if one.type == "terminal:paper:issued"]

    return asyncio.run(read())


def test_what_is_not_there_is_said_plainly_and_nothing_is_written(closed, tmp_path, capsys):
    there = ("--database", closed, "--out", str(tmp_path / "out"))
    assert _run(capsys, "minutes", "--body", "pcpg", *there)[::2] == (
        2,
        "There is no committee “pcpg” in this database.\n",
    )
    status, _, err = _run(capsys, "minutes", "--body", "cluster", "--meeting", "2026-12-10", *there)
    assert (status, err) == (1, "The minutes aren’t ready until the meeting has closed.\n")
    assert _run(capsys, "minutes", "--body", "cluster", "--meeting", "2026-12-04", *there)[0] == 1
    status, _, err = _run(capsys, "minutes", "--body", "cluster", "--meeting", "12/13/2026", *there)
    assert (status, err) == (2, "12/13/2026 is not a date such as 2027-01-14\n")
    status, _, err = _run(capsys, "minutes", "--body", "cluster", "--form", "csv", *there)
    assert (status, err) == (2, "--form csv: this document is available as word, pdf\n")
    assert not (tmp_path / "out").exists()


@pytest.fixture
async def decided(tmp_path):
    """A database with two decisions that were closed, the first one first, and one that is open."""
    url = sqlite_url(tmp_path)
    async with _world(url) as world:
        opened = [
            await world.opened(title=title, if_asked="different")
            for title in ("Flu clinics", "Winter pressures", "Wound clinic")
        ]
        for number, one in enumerate(opened[:2]):
            await world.close(one, at=DEADLINE + timedelta(hours=number))
        refs = [(await world.brief(one)).decision.ref for one in opened]
    return url, refs


def test_a_notice_is_of_the_decision_that_is_named_and_else_of_the_last_one(decided, tmp_path, capsys):
    url, refs = decided
    there = ("notice", "--body", "cluster", "--database", url, "--out", str(tmp_path))
    for words, number in (((), 1), (("--decision", refs[0]), 0), (("--decision", refs[1].upper()), 1)):
        status, out, err = _run(capsys, *there, *words)
        assert (status, err) == (0, "")
        assert f"{refs[number]}-notice" in out
    status, _, err = _run(capsys, *there, "--decision", refs[2])
    assert (status, "still open" in err) == (1, True)
    status, _, err = _run(capsys, *there, "--decision", "cluster-2026-99")
    assert (status, "cluster-2026-99" in err) == (1, True)


@pytest.mark.parametrize(
    ("words", "goes_with"),
    [
        (("notice", "--meeting", "2026-12-03"), "--meeting goes with agenda, minutes, note, pack"),
        (("registers", "--meeting", "2026-12-03"), "--meeting goes with agenda, minutes, note, pack"),
        (("minutes", "--decision", "cluster-2026-1"), "--decision goes with notice"),
        (("report", "--until", "2026-12-03"), "--until goes with acting, "),
    ],
)
def test_a_flag_of_another_document_is_refused_with_those_it_goes_with(capsys, words, goes_with):
    status, out, err = _run(capsys, *words, "--body", "cluster")
    assert (status, out) == (2, "")
    assert err.startswith(goes_with)


WHOLE = {
    **dict.fromkeys(OF_A_MEETING, "--meeting 2026-12-03"),
    **dict.fromkeys(OF_REGISTERS, "--from 2026-04-01 --until 2026-12-31"),
    Document.NOTICE: "--decision cluster-2026-1",
    Document.LOG: "--from 2026-04-01",
}
"""What names each document, as the command takes it."""


async def test_where_slack_takes_no_files_the_command_that_is_told_writes_the_same_document(tmp_path, capsys):
    told, url = {}, sqlite_url(tmp_path)
    async with _world(url) as world:
        opened = await world.opened()
        meeting = await gathered(world)
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
        await world.close(opened, at=world.now)
        for what in WHOLE:
            days = {"since": date(2026, 4, 1), "until": date(2026, 12, 31)} if what in OF_DAYS else {}
            days |= {"on": date(2026, 12, 3)} if what in OF_A_MEETING else {}
            brief = await world.ask(document, DocumentQuery, LEAD, document=what, body=world.body, owed=True, **days)
            told[what] = command_for(brief, "en", DOCUMENTS[what].forms[0])
    assert told == {what: f"quorate file {what} --body cluster {whole}" for what, whole in WHOLE.items()}
    there = ("--database", url, "--out", str(tmp_path / "out"))
    for command in told.values():
        assert await asyncio.to_thread(main, [*command.split()[1:], *there]) == 0, command
    assert capsys.readouterr().err == ""


def test_another_word_is_answered_with_the_documents_that_there_are(capsys):
    status, _, err = _run(capsys, "minuets", "--body", "cluster")
    assert status == 2
    assert err.startswith("minuets: no such document; choose from ")
    assert "agenda, " in err


def test_what_is_no_day_is_answered_with_one(capsys):
    with pytest.raises(SystemExit) as ended:
        main(["file", "minutes", "--body", "cluster", "--meeting", "3 December"])
    assert ended.value.code == 2
    assert "such as 2027-01-14" in capsys.readouterr().err


async def _corrected(url, *, taken):
    """The draft goes to the members; one asks for a correction, which is put right or not."""
    world = await World.start(url)
    (body,) = await world.store.bodies()
    world.body, world.now, world.requests = (
        body.id,
        datetime(2026, 12, 4, 9 + taken, tzinfo=UTC),
        count(1000 + taken * 99),
    )
    meeting = next(one.id for one in await world.look(lambda tx: tx.meetings(body.id)) if one.held_at.day == 3)
    if (await look(world, meeting)).sitting.minutes == "none":
        await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    await world.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words="I was there from the start.")
    asked = next(one.id for one in reversed((await look(world, meeting)).corrections) if not one.answers)
    facts = {"meeting": meeting, "correction": asked, "taken": taken, "words": "Noted.", "notes": {}}
    await world.do(answer_correction, AnswerCorrection, SECRETARY, **facts)
    await world.store.stop()


def test_a_correction_that_is_accepted_makes_the_next_draft_whose_head_says_so(closed, tmp_path, capsys):
    seen = []
    for taken in (False, True):
        asyncio.run(_corrected(closed, taken=taken))
        status, out, _ = _run(capsys, "minutes", "--body", "cluster", "--database", closed, "--out", str(tmp_path))
        assert status == 0
        file = Path(out.strip())
        seen.append((file.name, " ".join(one.text for one in docx.Document(str(file)).paragraphs[:6])))
    (first, one), (second, two) = seen
    assert (first, second) == ("cluster-2026-12-03-minutes-draft-1.docx", "cluster-2026-12-03-minutes-draft-2.docx")
    assert "Draft 1, sent to members on Friday 4 December 2026" in one
    assert "Draft 2 of Friday 4 December 2026, with 1 correction to draft 1" in two
    assert [one["version"] for one in _issued(closed)] == [1, 2]


def test_a_document_ends_with_the_words_by_which_it_is_held_against_the_record(closed, tmp_path, capsys):
    assert _run(capsys, "minutes", "--body", "cluster", "--database", closed, "--out", str(tmp_path / "out"))[0] == 0
    text = "\n".join(one.text for one in docx.Document(tmp_path / "out" / "cluster-2026-12-03-minutes.docx").paragraphs)
    assert re.search(
        r"\nVerification code: [a-z]+(-[a-z]+){3}\.",
        text,
    )


def test_an_auditor_learns_whether_a_file_went_out_so(closed, tmp_path, capsys):
    """From the evidence alone, which was written after it."""
    there = ("--body", "cluster", "--database", closed, "--out", str(tmp_path))
    assert _run(capsys, "minutes", *there)[0] == 0
    assert main(["export", *there]) == 0
    (evidence,) = tmp_path.glob("*-evidence.zip")
    minutes, other = tmp_path / "cluster-2026-12-03-minutes.docx", tmp_path / "other.docx"
    other.write_bytes(minutes.read_bytes() + b" ")
    capsys.readouterr()
    assert main(["verify", str(evidence), "--file", str(minutes)]) == 0
    assert "went out" in capsys.readouterr().out
    assert main(["verify", str(evidence), "--file", str(other)]) == 2
    output = capsys.readouterr().out
    assert "UNKNOWN FILE: other.docx" in output
    assert "DOES NOT AGREE" not in output
