"""An erasure changes what its preview showed and nothing else, and what it removes does not return."""

import json
import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.bodies import erasure
from bot.services.bodies.appointments import Appoint, EndAppointment
from bot.services.bodies.erasure import Erase, preview_erasure
from bot.services.bodies.handovers import change_places
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.meetings.attendance import InviteGuest, invite_guest
from bot.text import words
from bot.views.bodies.erasure import describe_place, describe_remains
from storage.database import journal
from storage.proof.erasing import OF_TEAM, TYPED
from tests.services.proof.helpers.erasing import GONE, SAID, erased, told
from tests.support.services.logged import find_free_text
from tests.support.services.meeting_world import LEAD, called
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, TEAM
from tests.support.traces import find_traces

LEAVER, NAME = PEOPLE["dental"], "Huw Bevan"


async def preview(world, by=SECRETARY, **changes):
    facts = {"body": world.body, "words": SAID, "person": "", "reason": "It named a patient", "instead": GONE}
    return await world.ask(preview_erasure, Erase, by, **{**facts, **changes})


async def traces(world, *texts):
    return await find_traces(world.store, TEAM, str(world.store._engine.database.url), *texts)


async def name_in_slack(world, person, name):
    known = await world.look(lambda tx: tx.person(person))
    await world.do(remember_person, RememberPerson, "", person=replace(known, name=name))
    return (await world.look(lambda tx: tx.person(person))).name


async def leave(world, why="By letter"):
    world.now = DEADLINE
    left = {"body": world.body, "place": "seat:dental", "person": LEAVER, "since": "2026-12-01", "agreed": why}
    assert hasattr(await world.do(change_places, EndAppointment, SECRETARY, **left), "appointment")


async def test_only_whole_words_go_whatever_their_capitals_and_near_matches_are_reported(either):
    decision = await either.opened(
        title="Hire of the Annexe", text="That ANNE books it for Anne’s group and Anne-Marie."
    )
    shown = await preview(either, words="Anne")
    assert [(place.kind, place.count, place.ref) for place in shown.places] == [("decision", 1, "cluster-2026-1")]
    assert shown.places[0].excerpt.startswith("That ANNE books it")
    assert shown.remains.similar == 1
    assert "ANNE" in (await either.brief(decision)).decision.text, "a preview erases nothing"

    await erased(either, words="Anne", token=shown.token)
    brief = await either.brief(decision)
    assert (brief.decision.title, brief.decision.text) == (
        "Hire of the Annexe",
        f"That {GONE} books it for {GONE}’s group and Anne-Marie.",
    )


async def test_another_committee_keeps_the_words(world):
    await world.opened(title=f"Care of {SAID}")
    other = await world.adopt(key="other", channel="C0OTHER")
    theirs = await world.opened(body=other.body, title=f"Visit to {SAID}")
    await erased(world)
    title = (await world.look(lambda tx: tx.decision(theirs))).title
    assert (title, await traces(world, f"Care of {SAID}")) == (f"Visit to {SAID}", [])
    assert "texts.words" in await traces(world, f"Visit to {SAID}")


async def test_nothing_is_erased_if_there_are_more_places_than_were_previewed(world):
    await world.opened(title=f"Care of {SAID}")
    shown = await preview(world)
    await world.opened(title="Taxis", text=f"That we drive {SAID}.")
    assert (await erased(world, token=shown.token)).errors["words"].code == "erase-changed"
    assert (await erased(world, words="Taxis", token=shown.token)).errors["words"].code == "erase-changed"
    assert "decisions.title" in await traces(world, SAID)


async def test_a_preview_quotes_only_what_its_reader_may_read(world):
    decision = await world.opened(title=f"Dismissal of {SAID}", confidential="It names staff")
    nature = {"decision": decision, "kind": "financial", "nature": f"I am divorcing {SAID}"}
    await world.do(declare_conflict, DeclareConflict, LEAVER, **nature)
    assert "Dismissal" in repr(await preview(world))
    assert "divorcing" not in repr(await preview(world))
    on_terminal = await preview(world, by="")
    assert [(place.kind, place.ref, place.excerpt) for place in on_terminal.places] == [("confidential", "", "")]
    assert isinstance(await preview(world, by=LEAVER), Refusal)


@pytest.mark.parametrize("word", ["against", "pharmacy", "succeeded"])
async def test_a_word_that_is_also_a_code_leaves_votes_and_roles_alone(world, word):
    decision = await world.opened(title=f"The {word} case")
    await world.votes(decision, SEATS[:9], Choice.AGAINST)
    await world.close(decision)
    receipts = [message["data"] for message in await world.parcels("receipt")]
    await erased(world, words=word)
    assert [message["data"] for message in await world.parcels("receipt")] == receipts
    events = [json.loads(event.bytes) for event in await world.look(lambda tx: tuple(tx.audit(world.body)))]
    choices = [event["data"]["choice"] for event in events if event["type"] == "slack:ballot:cast"]
    assert await world.look(lambda tx: [tx.text_of(mark) for mark in choices]) == ["against"] * 9
    assert (await world.ask(verify, VerifyQuery)).problems == ()


async def test_the_reason_for_a_vote_and_text_that_looks_like_json_are_erased(either, monkeypatch):
    monkeypatch.setattr("bot.services.votes.ballots.needs_reason", lambda *_: True)
    decision = await either.opened(text=f'{{"note": "{SAID}"}}')
    await either.vote(decision, "gp", Choice.AGAINST, reason=f"I treat {SAID}")
    assert "ballots.reason" in await traces(either, SAID)
    await erased(either)
    assert await traces(either, SAID) == []
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_a_guests_name_and_why_someone_left_stay_out_of_the_log_and_can_be_erased(either):
    await either.do(invite_guest, InviteGuest, LEAD, meeting=await called(either), name="Gwyn Quagga")
    await leave(either, "Her letter about the yak")
    assert not (await erased(either, words="gwyn quagga")).remains.log_entries
    assert not (await erased(either, words="letter about the yak")).remains.log_entries
    assert await traces(either, "quagga", "about the yak") == []
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_what_an_earlier_version_wrote_in_the_log_is_reported_and_left(world):
    def log_as_before(tx, _):
        tx.log(world.body, "slack:appointment:ended", {"person": LEAVER, "why": f"A letter from {SAID}"})
        tx.log(world.body, "slack:appointment:ended", {"person": LEAVER, "why": "resigned"})

    await told(world)
    await world.do(log_as_before, VerifyQuery, SECRETARY)
    result = await erased(world)
    _unsearched, line = describe_remains(result.remains, result.zone, words())
    assert line.startswith("The text stays in 1 audit log entry (Tuesday 1 December 2026)")
    assert [name for name in await traces(world, SAID) if ".db" not in name] == ["events.bytes"]
    for text in (SAID, "resigned"):
        assert (await erased(world, words=text)).errors["words"].code == "erase-only-in-log"
    assert (await world.ask(verify, VerifyQuery)).problems == ()


async def test_a_person_goes_under_every_name_and_slack_does_not_bring_them_back(either):
    await name_in_slack(either, LEAVER, "Huw Quagga")
    await name_in_slack(either, LEAVER, f"Dr {NAME}")
    decision = await either.opened(title="Thanks to HUW BEVAN", text="That Huw Quagga’s plan stands.")
    await either.do(
        declare_conflict, DeclareConflict, LEAVER, decision=decision, kind="financial", nature="My yak farm"
    )
    await leave(either)
    assert (await erased(either, words="", person=LEAVER, reason=f"{NAME} asked")).errors["reason"]
    await erased(either, by="", words="", person=LEAVER, reason=f"{NAME} asked", instead=f"[Erased: {NAME} asked]")
    assert await name_in_slack(either, LEAVER, NAME) == "[Erased: … asked]"
    assert await traces(either, "bevan", "quagga", "yak farm") == []
    assert (await either.ask(verify, VerifyQuery)).problems == ()

    back = {"body": either.body, "place": "seat:dental", "person": LEAVER, "since": "2026-12-01", "agreed": "Minute 4"}
    assert hasattr(await either.do(change_places, Appoint, SECRETARY, **back), "appointment")
    assert await name_in_slack(either, LEAVER, NAME) == NAME


async def test_erasing_a_person_again_removes_what_an_earlier_version_left(world):
    def erase_as_before(tx, _):
        tx.put_person(replace(tx.person(LEAVER), name=GONE))
        tx.log(world.body, "slack:record:erased", {"person": LEAVER, "places": 1})

    await name_in_slack(world, LEAVER, NAME)
    await leave(world)
    await world.do(erase_as_before, VerifyQuery, SECRETARY)
    assert "texts.words" in await traces(world, NAME)
    await erased(world, words="", person=LEAVER)
    assert await traces(world, NAME) == []


@pytest.mark.parametrize(("name", "namesake"), [("April", "Ann Other"), (NAME, NAME)])
async def test_a_name_that_may_mean_something_else_is_left_in_typed_text_and_reported(world, name, namesake):
    await name_in_slack(world, LEAVER, name)
    await name_in_slack(world, PEOPLE["gp"], namesake)
    decision = await world.opened(title=f"Plans for {name}")
    await leave(world)
    assert (await erased(world, words="", person=LEAVER)).remains.similar == 1
    assert (await world.brief(decision)).decision.title == f"Plans for {name}"
    people = await world.look(lambda tx: tx.people([LEAVER, PEOPLE["gp"]]))
    assert [person.name for person in people.values()] == [GONE, namesake]


async def test_text_that_sqlite_had_already_deleted_goes_from_the_file_too(world):
    await told(world)
    with closing(sqlite3.connect(world.store._engine.database.url.database, isolation_level=None)) as connection:
        connection.execute("PRAGMA secure_delete = OFF")
        connection.execute("CREATE TABLE earlier AS SELECT ? AS words", [f"{SAID} " * 20_000])
        connection.execute("DROP TABLE earlier")
    await erased(world)
    assert (await traces(world, SAID), world.store.keeps_erased_text) == ([], False)


@pytest.mark.parametrize("obstacle", ["size", "reader"])
async def test_the_store_says_when_the_file_could_not_be_cleared(world, monkeypatch, obstacle):
    await told(world)
    monkeypatch.setattr(journal, "_READER_PAUSES", (0.0, 0.0))
    monkeypatch.setattr(journal, "MAX_REWRITE_BYTES", 1 if obstacle == "size" else 10**9)
    with closing(sqlite3.connect(world.store._engine.database.url.database, isolation_level=None)) as reader:
        if obstacle == "reader":
            reader.execute("BEGIN")
            reader.execute("SELECT count(*) FROM decisions")
        assert (await erased(world)).places
    assert world.store.keeps_erased_text


def test_every_type_of_place_has_a_name_in_both_languages():
    assert {table for tables in erasure.KINDS.values() for table in tables} <= {*TYPED, *OF_TEAM}
    for kind in (*erasure.KINDS, "name", "other", "confidential", "elsewhere", "minutes", "document", "copy"):
        place = erasure.Place(kind=kind)
        assert describe_place(place, "UTC", words("en")) != describe_place(place, "UTC", words("cy"))


def test_the_check_on_every_logged_event_notices_free_text():
    data = {"why": "He moved", "guests": [{"name": "Gwyn"}], "seat": "gp", "at": "2026-12-01T17:00:00+00:00"}
    assert find_free_text(data) == ["why", "name"]
