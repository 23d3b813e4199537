"""The auditor's verifier recounts every ratification, or says which it left out and why."""

import io
from datetime import timedelta

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from tests.services.decisions.helpers.casting import gives, tied
from tests.support.evidence import tampering
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.meetings.following import prompted, ratifies
from tests.support.services.world import MEETING


@pytest.fixture
async def exported(world, tmp_path):
    """Return the log and files of a decision that was carried by a casting vote, and then ratified."""
    decision = await tied(world)
    await gives(world, decision)
    await next_meeting(world)
    await prompted(world, MEETING + timedelta(hours=3))
    assert (await ratifies(world, decision)).ratified
    return tampering.read(await world.ask(export, Export, body=world.body, folder=tmp_path))


def report(log, files):
    out = io.StringIO()
    return auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), out), out.getvalue()


def find_answer(log):
    return next(entry for entry in log if entry["type"] == "slack:ratification:recorded")["data"]


async def test_the_ratification_of_a_decision_carried_by_a_casting_vote_is_recounted(exported):
    status, said = report(*exported)
    assert status == 0
    assert "1 ratification counted again" in said
    assert "Not counted again" not in said
    find_answer(exported[0])["vote"]["present"] = ["lead"]
    assert "could not, or did not" in report(*exported)[1]


async def test_a_ratification_that_cannot_be_recounted_is_named(exported):
    find_answer(exported[0])["vote"] = None
    status, said = report(*exported)
    assert status == 0
    assert "-1, because the log does not say who was at the meeting." in said
