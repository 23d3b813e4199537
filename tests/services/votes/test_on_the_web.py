"""The record says that a vote was cast on the web, wherever it may say how the member voted."""

import io
from dataclasses import replace
from zipfile import ZipFile

import pytest

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier.main import verify as verify_bundle
from bot.rules.facts.record import Choice
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.visibility import Readers
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.text import words
from bot.views.decisions.result import choices
from bot.views.papers.downloads import drawn
from bot.views.votes.explanation import render_modal
from tests.services.decisions.helpers.settings_of_the_vote import governed
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, terms_data

ENGLISH = words("en")


async def vote_on_web(world, decision, person):
    act = replace(world.act(person), browser="B1")
    await world.store.run(cast_ballot, CastBallot(act=act, decision=decision, choice=Choice.FOR))


async def hold_vote(world):
    """Close a vote in which only the dentist, who has no Slack, last voted on the web. Return it and his ID."""
    seats = PEOPLE | {"dental": "Huw Bevan <huw@dental.example>"}
    world.body = (await world.adopt(key="north", channel="C0NORTH", terms=terms_data(), seats=seats)).body
    (address,) = await world.look(lambda tx: tx.addresses())
    decision = await world.opened()
    await vote_on_web(world, decision, address.person)
    await vote_on_web(world, decision, PEOPLE["gp"])
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    assert not any(seat.on_web for seat in (await world.brief(decision, SECRETARY)).seats), "votes are still hidden"
    await world.close(decision)
    return decision, address.person


async def read_notice(world, decision, readers):
    query = {"document": Document.NOTICE, "body": world.body, "about": decision, "readers": readers}
    return await world.ask(document, DocumentQuery, owed=True, **query)


async def test_only_the_vote_that_counts_is_said_to_be_on_the_web(world):
    decision, huw = await hold_vote(world)
    brief = await world.brief(decision, SECRETARY)
    assert [line for line in choices(brief, ENGLISH) if "web" in line] == [
        "Huw Bevan (Dental Collaborative Lead): For (on the web)"
    ]
    assert "Huw Bevan (on the web)" in str(render_modal(brief, ENGLISH))
    assert str(drawn(await read_notice(world, decision, Readers.MEMBERS), ENGLISH)).count("For (on the web)") == 1
    assert "on_web=True" not in repr(await read_notice(world, decision, Readers.OUTSIDE))
    assert [vote.on_web for vote in await world.ask(my_votes, VotesQuery, huw)] == [True]


async def test_a_secret_ballot_does_not_say_who_voted_on_the_web(world):
    decision = await (await governed(world, {"shown": "never"})).opened()
    await vote_on_web(world, decision, PEOPLE["gp"])
    await world.close(decision)
    assert not any(seat.on_web for seat in (await world.brief(decision, SECRETARY)).seats)


@pytest.mark.e2e
async def test_the_record_and_the_auditors_file_verify_and_the_file_has_no_address(world, tmp_path):
    await hold_vote(world)
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    bundle, report = tmp_path / "evidence.zip", io.StringIO()
    bundle.write_bytes(await world.ask(bundled, BundleQuery, body=world.body))
    assert verify_bundle(str(bundle), (), None, (), report) == 0, report.getvalue()
    with ZipFile(bundle) as files:
        assert b'"door":"web"' in files.read("events.jsonl")
        assert b"Huw Bevan" in files.read("people.jsonl")
        assert [name for name in files.namelist() if b"dental.example" in files.read(name)] == []
