"""An auditor's file shows how someone voted only in a closed vote that isn't secret."""

import io
import json

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from bot.rules.facts.record import Choice
from bot.services.bodies.erasure import Erase, erase
from bot.services.votes.statements import StatePosition, state_position
from tests.storage.released.kept import get_bundle
from tests.support.evidence import tampering
from tests.support.services.corrections.correcting import correct, voted
from tests.support.services.deciding import PARTNERS, adopt, partners
from tests.support.services.meeting_world import LEAD, close, put
from tests.support.services.meetings.proxy_world import (
    NURSE,
    OTHERS,
    ask_to_ratify,
    instruct,
    lodge,
    plan,
    plan_ratification,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.settled import settled
from tests.support.services.world import SECRETARY, Query, terms_data
from tests.support.services.write_up_world import audit, finish_meeting

CHAIR = next(iter(PARTNERS.values()))
EITHER_RULE = pytest.mark.parametrize("shown", ["after-the-close", "never"])


@pytest.fixture
async def world(tmp_path):
    async with settled("sqlite", tmp_path) as world:
        yield world


async def adopt_rule(world, shown):
    terms = terms_data()
    terms["ballots"]["shown"] = shown
    await adopt(world, terms, meetings=())


async def read_file(world, folder):
    """Check that both verifiers pass, and return the file's entries and texts."""
    assert not await audit(world, folder)
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=folder))
    return log, [text["words"] for text in tampering.lines(files, "texts.jsonl")]


def list_values(node):
    """List every value at any depth, including those in texts that hold JSON."""
    if isinstance(node, str) and node.startswith("{"):
        node = json.loads(node)
    if isinstance(node, dict):
        node = list(node.values())
    if isinstance(node, list | tuple):
        return [value for item in node for value in list_values(item)]
    return [node]


async def find_choices(world, folder):
    return set(Choice).intersection(list_values(await read_file(world, folder)))


@EITHER_RULE
async def test_a_proxy_vote_appears_only_once_it_is_counted_and_never_if_it_was_changed(world, tmp_path, shown):
    await adopt_rule(world, shown)
    meeting, first, second = await plan(world)
    accepted(await instruct(world, meeting, {first: "abstain"}))
    accepted(await instruct(world, meeting, {first: "against", second: "abstain"}))
    accepted(await lodge(world, meeting, {second: "abstain"}, member=NURSE, holder=LEAD))
    assert await find_choices(world, tmp_path) == set()

    await start(world, meeting, 8)
    motion = (await put(world, meeting, item=first)).decision
    await world.votes(motion, OTHERS[:7])
    assert await find_choices(world, tmp_path) == set()

    accepted(await close(world, motion))
    assert await find_choices(world, tmp_path) == (set() if shown == "never" else {"for", "against"})


@EITHER_RULE
async def test_a_ratification_and_its_correction_keep_a_secret_proxy_vote(world, tmp_path, shown):
    await adopt_rule(world, shown)
    decision, meeting, item = await plan_ratification(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    await start(world, meeting, 9)
    accepted(await ask_to_ratify(world, decision, voted=True, note="Taken first."))
    await finish_meeting(world, meeting)
    assert not await correct(world, meeting, voted(decision, pharmacy="abstain"))

    log, texts = await read_file(world, tmp_path)
    assert [entry["type"] for entry in log].count("slack:ratification:recorded") == 2
    assert ("against" in list_values([log, texts])) is (shown != "never")
    assert ("abstain" in list_values([log, texts])) is (shown != "never")
    assert "Taken first." in texts


async def test_a_ratification_that_waits_keeps_a_secret_proxy_vote(world, tmp_path):
    await adopt_rule(world, "never")
    decision, meeting, item = await plan_ratification(world)
    await start(world, meeting, 6)
    accepted(await lodge(world, meeting, {item: "for"}))
    assert accepted(await ask_to_ratify(world, decision, voted=True)).is_unconfirmed
    assert await find_choices(world, tmp_path) == set()


async def test_a_secret_ratification_survives_an_erasure_and_is_named_as_not_recounted(world, tmp_path):
    await adopt_rule(world, "never")
    decision, meeting, _ = await plan_ratification(world)
    await start(world, meeting, 9)
    accepted(await ask_to_ratify(world, decision, voted=True, note="Ask the pharmacy."))
    erasure = {"words": "pharmacy", "person": "", "reason": "Private", "instead": "[erased]"}
    accepted(await world.do(erase, Erase, "", body=world.body, **erasure))
    assert not await audit(world, tmp_path)

    output = io.StringIO()
    verify(await world.ask(export, Export, body=world.body, folder=tmp_path), (), None, (), output)
    assert "the ratification of talks-2026-1, because the votes are not in this file" in output.getvalue()


async def test_a_written_position_is_withheld_until_the_vote_closes(world, tmp_path):
    await partners(world)
    decision = await world.opened(by=CHAIR, decision_class="ordinary", amount="")
    accepted(await world.do(state_position, StatePosition, CHAIR, decision=decision, choice=Choice.AGAINST))
    assert await find_choices(world, tmp_path) == set()
    await world.close(decision)
    assert await find_choices(world, tmp_path) == {"against"}


@pytest.mark.parametrize("field", ["choice", "instruction", "record"])
async def test_a_new_type_of_event_is_withheld_by_its_field(world, tmp_path, field):
    decision = await world.opened()

    def log_vote(tx, _):
        vote = {field: tx.text("against"), "reason": tx.text("Too dear")}
        tx.log(world.body, "slack:post:received", {"votes": [vote], "note": tx.text("By post")}, decision=decision)

    await world.do(log_vote, Query, SECRETARY)
    written = {"against", "Too dear", "By post"}
    assert written.intersection((await read_file(world, tmp_path))[1]) == {"By post"}
    await world.close(decision)
    assert written.issubset((await read_file(world, tmp_path))[1])


def test_a_file_from_0_4_0_that_shows_a_lodged_proxy_vote_still_passes():
    output = io.StringIO()
    assert verify(get_bundle("0130", "moor"), (), None, (), output) == 0
    assert "3 decisions counted again from votes and terms: all as announced." in output.getvalue()
