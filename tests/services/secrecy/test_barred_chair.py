"""A Chair who must withdraw gets the same of everything, whether or not she has guessed the confidential words."""

import pytest

from bot.documents.model.kept import packed, said_in
from bot.rules.facts.record import Choice
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.papers import UploadPaper, upload_paper
from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.erasure import Erase, ErasePaper, erase, list_erasable, preview_erasure
from bot.services.bodies.handovers import change_places
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.editing import ChangeVote, change_vote
from bot.services.decisions.proposals import Propose, propose
from bot.services.documents.downloads import IssueFile, issue_file
from bot.services.documents.minutes import read_contents
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.bodies.erasure import describe_remains
from bot.views.minutes.own_minutes import render_upload_form
from bot.views.papers.downloads import drawn
from tests.services.proof.helpers.erasing import everything
from tests.support.services.agenda.uploads import list_titles
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import LEAD, called
from tests.support.services.secrecy.barred_chair import (
    GP,
    SHARED,
    VOTERS,
    call_meeting,
    carry_vote,
    hold_meeting,
    start_vote,
)
from tests.support.services.secrecy.months import do
from tests.support.services.secrecy.outsiders import ENGLISH, Outsiders, as_text
from tests.support.services.secrecy.played_twice import ZEBRA, check_alike, play_twice
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SECRETARY, Query, refused

GONE = "[Erased]"
GUESSES = ("Zebra", "Zebra settlement", "Zébra", "Zebra letter", SHARED, f"Zebra of {SHARED}")
"""These are right in one play, and wrong in the other."""


def erasing(world, text):
    return {"body": world.body, "words": text, "person": "", "reason": "Asked for", "instead": GONE}


async def issue_documents(world, meeting):
    """Keep a copy of each document, as if the secretary had downloaded it."""
    for kind in (Document.MINUTES, Document.AGENDA, Document.DECISIONS, Document.LOG):
        about = meeting if kind in (Document.MINUTES, Document.AGENDA) else ""
        query = {"document": kind, "body": world.body, "about": about, "part_two": True}
        tree = packed(drawn(await world.ask(document, DocumentQuery, SECRETARY, **query), ENGLISH))
        facts = {"document": kind.value, "about": "", "language": "en", "form": "pdf", "sha256": "0" * 64}
        await world.do(issue_file, IssueFile, SECRETARY, body=world.body, tree=tree, person=SECRETARY, **facts)


async def guess(outsiders, stage):
    world, replies = outsiders.world, {}
    for text in GUESSES:
        replies[f"previews {text}"] = await world.ask(preview_erasure, Erase, LEAD, **erasing(world, text))
    replies["erases"] = await world.do(erase, Erase, LEAD, **erasing(world, "Zebra"))
    replies["erases a paper"] = await world.ask(list_erasable, ErasePaper, LEAD, body=world.body)
    for text in ("Zebra", "Zebra surgery", "£17,350", "Zebra carried"):
        replies[f"seeks {text}"] = await world.ask(search_log, LogQuery, LEAD, search=Search(words=text))
    for name, reply in replies.items():
        outsiders.seen[f"{stage}: {name}"] = as_text(reply)


async def play(world, secrets):
    outsiders = Outsiders(world, CHANNEL, (LEAD,))
    meeting, item = await call_meeting(world, secrets)
    await carry_vote(world, secrets)
    await outsiders.read_messages("before the meeting")
    await guess(outsiders, "before the meeting")
    await hold_meeting(world, secrets, meeting, item)
    await issue_documents(world, meeting)
    vote = await start_vote(world, secrets, "appeal", date="2026-12-09", if_asked="different")
    await guess(outsiders, "after the meeting")
    replies = {
        "retitles": await world.do(change_vote, ChangeVote, LEAD, decision=vote, title="Zebra appeal"),
        "registers": await world.do(
            declare_interest,
            DeclareInterest,
            LEAD,
            body=world.body,
            kind="personal",
            nature="Kin",
            organisation="Zebra",
        ),
    }
    await outsiders.look_everywhere("at the end")
    later = await called(world, kind="ordinary", date="2027-02-04", matters="")
    replies["adds"] = await world.do(add_item, AddItem, LEAD, meeting=later, title="Zebra settlement", can_ask=True)
    replies["acts"] = await world.open(**ZEBRA.proposal("settlement"), **URGENT, can_ask=True)
    outsiders.seen |= {name: as_text(reply) for name, reply in replies.items()}
    return outsiders


async def test_nothing_that_she_can_reach_depends_on_the_confidential_words(tmp_path, monkeypatch):
    plays = await play_twice(play, tmp_path, monkeypatch)
    seen = check_alike(*plays)
    assert "Okapis" not in "".join(plays[1].seen.values())
    for reached in ("erase-nothing", "Flu clinics at Pant Glas", "A confidential matter", "same-matter-unanswered"):
        assert reached in seen


@pytest.fixture
async def meeting(world):
    meeting, item = await call_meeting(world, ZEBRA)
    await carry_vote(world, ZEBRA)
    await hold_meeting(world, ZEBRA, meeting, item)
    await issue_documents(world, meeting)
    return meeting


async def read_minutes(world, meeting, person, *, part_two):
    query = {"document": Document.MINUTES, "about": meeting, "part_two": part_two}
    return said_in(drawn(await world.ask(document, DocumentQuery, person, **query), ENGLISH))


async def test_she_can_neither_add_nor_list_the_complaints_papers(world):
    meeting, item = await call_meeting(world, ZEBRA)
    paper = {"item": item, "title": "My side", "ending": "pdf", "data": b"PDF"}
    assert "Zebra" not in as_text(refused(await world.do(upload_paper, UploadPaper, LEAD, **paper), "not-your-papers"))
    assert [await list_titles(world, reader, meeting) for reader in (LEAD, GP)] == [[], ["Zebra letter"]]


async def test_her_word_copy_and_her_form_for_uploading_it_have_nothing_of_the_complaint(world, meeting):
    query = {"document": Document.MINUTES, "about": meeting, "part_two": True, "is_for_editing": True}
    copy = said_in(drawn(await world.ask(document, DocumentQuery, LEAD, **query), ENGLISH))
    contents = await world.ask(read_contents, MeetingQuery, LEAD, meeting=meeting, reader=LEAD)
    form = str(render_upload_form(*contents, ENGLISH))
    assert (f"{SHARED} is ready." in copy, "Zebra" in copy + form, "222" in copy) == (True, False, False)


async def count_in_tables(world, text):
    """The inbox only repeats the answers to earlier requests."""
    tables = await everything(world)
    return {name: rows.count(text) for name, rows in tables.items() if text in rows and name != "inbox"}


async def test_she_erases_the_public_words_and_leaves_the_same_words_in_the_complaint(world, meeting):
    secret = await count_in_tables(world, "Zebra")
    kept = await world.look(lambda tx: [tx.text_of(tree) for tree in tx.papers_kept(world.body)])

    erased = await do(world, erase, Erase, LEAD, **erasing(world, SHARED))

    assert SHARED not in await read_minutes(world, meeting, LEAD, part_two=False)
    assert f"Zebra of {SHARED} wrote." in await read_minutes(world, meeting, GP, part_two=True)
    assert await world.look(lambda tx: tx.sitting(meeting).matters) == (
        f"Flu clinics at {GONE}\nZebra complaint at {SHARED}"
    )
    assert await count_in_tables(world, "Zebra") == secret
    assert await count_in_tables(world, f"Zebra of {GONE}") == {}
    assert await world.look(lambda tx: [tx.text_of(tree) for tree in tx.papers_kept(world.body)]) == kept
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    (line, *_) = describe_remains(erased.remains, erased.zone, ENGLISH)
    secretary = await world.look(lambda tx: tx.person(SECRETARY).name)
    assert line == (
        "Any business that you can’t read was not searched, nor were its Part II minutes. "
        f"{secretary} can search it, and so can your administrator."
    )
    no_match = await world.do(erase, Erase, LEAD, **erasing(world, SHARED))
    assert ENGLISH.field_error(no_match.errors["words"], None).endswith(line)
    assert secretary in words("cy").field_error(no_match.errors["words"], None)


@pytest.mark.parametrize("by", [SECRETARY, ""])
async def test_the_secretary_and_the_administrator_erase_it_everywhere(world, meeting, by):
    await do(world, erase, Erase, LEAD, **erasing(world, SHARED))
    for text in (SHARED, "Zebra"):
        erased = await do(world, erase, Erase, by, **erasing(world, text))
        assert (erased.remains.searchers is None) is (by == "")
        assert text not in await read_minutes(world, meeting, GP, part_two=True)
        assert await count_in_tables(world, text) == {}


async def test_she_erases_a_person_from_public_business_only(world):
    leaver, name = PEOPLE["pharmacy"], await world.look(lambda tx: tx.person(PEOPLE["pharmacy"]).name)
    public = await world.opened(text=f"That {name} is thanked.")
    hidden = await start_vote(world, ZEBRA, text=f"That {name} is believed.")
    await do(world, declare_conflict, DeclareConflict, leaver, decision=hidden, kind="personal", nature="I saw it")
    for vote in (public, hidden):
        await world.close(vote)
    left = {"body": world.body, "place": "seat:pharmacy", "person": leaver, "since": "2026-12-01", "agreed": "Moved"}
    await do(world, change_places, EndAppointment, SECRETARY, **left)

    await do(world, erase, Erase, LEAD, **erasing(world, "") | {"person": leaver})

    texts = await world.look(lambda tx: [tx.decision(vote).text for vote in (public, hidden)])
    assert texts == [f"That {GONE} is thanked.", f"That {name} is believed."]
    assert await world.look(lambda tx: tx.conflicts(hidden)[-1].nature) == "I saw it"


async def test_a_secretary_who_is_kept_out_cannot_erase_from_the_vote(world):
    vote = await world.opened(**ZEBRA.proposal("pay rise"), confidential="Staff")
    await world.do(lambda tx, _: tx.update_decision(vote, kept_from=SECRETARY), Query, LEAD)
    right, wrong = [await world.do(erase, Erase, SECRETARY, **erasing(world, text)) for text in ("Zebra", "Okapi")]
    assert right == wrong
    assert right.errors["words"].facts["searchers"] == (await world.look(lambda tx: tx.person(LEAD).name),)
    assert (await do(world, erase, Erase, LEAD, **erasing(world, "Zebra"))).places


async def test_nor_can_she_erase_from_a_proposal_that_is_kept_from_her(world):
    answers = {"confidential": "Staff", "kept_from": SECRETARY}
    await do(
        world, propose, Propose, GP, body=world.body, title="Zebra pay", text="That Zebra is paid.", answers=answers
    )
    right, wrong = [await world.do(erase, Erase, SECRETARY, **erasing(world, text)) for text in ("Zebra", "Okapi")]
    assert right == wrong
    assert (await do(world, erase, Erase, LEAD, **erasing(world, "Zebra"))).places


async def test_no_question_confirms_her_guess_at_a_matter_that_is_over(world):
    await naming.answer(world, await naming.name(world, by="lead", scope="named"))
    vote = await start_vote(world, ZEBRA)
    await world.votes(vote, (COLLEAGUE, *VOTERS), Choice.AGAINST)
    await world.close(vote)
    held = await world.open(**ZEBRA.proposal("settlement"), **URGENT, can_ask=True)
    assert isinstance(held, ActionHeld)
    assert held.asked == SECRETARY


async def test_a_guessed_title_does_not_change_what_is_offered_for_rescinding(world):
    await naming.answer(world, await naming.name(world, by="lead", scope="named"))
    votes = [await start_vote(world, ZEBRA, title="Zebra"), await world.opened(if_asked="different")]
    for vote in votes:
        await world.votes(vote, [*VOTERS, COLLEAGUE if vote == votes[0] else LEAD])
    for vote in votes:
        await world.close(vote)
    right, wrong = [
        await world.open(title="Stop", text=f"That we rescind {text}.", date="2026-12-09", can_ask=True)
        for text in ("Zebra", "Okapi")
    ]
    assert set(right.errors["same.rescinds"].facts["ids"]) == set(votes)
    assert right == wrong
