"""Whatever is done to a record up to what a witness noted of it is found; beyond that, the links alone hold it."""

import io
import random

import pytest
import pytest_asyncio

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from tests.proofs import parts, prove
from tests.support.evidence import tampering
from tests.support.evidence.story import played
from tests.support.services.settled import settled
from tests.support.services.world import SECRETARY


@pytest_asyncio.fixture(scope="module")
async def evidence(tmp_path_factory):
    """The log, the other files, the words that the secretary noted, and after how many entries."""
    folder = tmp_path_factory.mktemp("evidence")
    async with settled("sqlite", folder) as world:
        noted, size = await played(world)
        path = await world.ask(export, Export, body="cluster", folder=folder)
    return *tampering.read(path), noted, size


def judged(log, files, *words):
    out = io.StringIO()
    return verify(tampering.packed(log, files), words, None, (), out), out.getvalue()


def test_the_record_as_it_is_agrees(evidence):
    log, files, noted, size = evidence
    status, said = judged(log, files, noted)
    assert status == 0, said
    assert "3 decisions counted again from votes and terms: all as announced." in said
    assert f"The words {noted} fit this record." in said
    assert f"whether entries {size + 1} to {len(log)} are all" in said


def found(evidence, kind, seed, times):
    """How often it was found, of so many places up to what the witness noted."""
    log, files, noted, size = evidence
    draw = random.Random(f"{kind} {seed}")
    for _ in range(times):
        at = draw.randrange(size)
        status, said = judged(*tampering.KINDS[kind](draw, log, files, at), noted)
        assert status == 2, (kind, at, said)
    return {"tried": times, "found": times}


@pytest.mark.e2e
@pytest.mark.parametrize("kind", tampering.KINDS)
def test_tampering_with_what_was_witnessed_is_found(evidence, kind):
    found(evidence, kind, "quick", 4)


@pytest.mark.long(of="test_tampering_with_what_was_witnessed_is_found")
@pytest.mark.parametrize(("part", "times"), parts(100, 1000, 250))
@pytest.mark.parametrize("kind", tampering.KINDS)
def test_it_is_found_each_time(evidence, kind, part, times):
    name = f"tampering-{kind.replace(' ', '-').replace(',', '')}"
    prove(name, part, lambda: found(evidence, kind, part, times))


def test_beyond_the_last_witness_only_a_new_witness_would_find_it_and_the_verifier_says_so(evidence):
    log, files, noted, size = evidence
    draw = random.Random(1)
    after = draw.randrange(size + 1, len(log))
    status, said = judged(*tampering.covered(tampering.edited(draw, log, after), files), noted)
    assert (status, f"Not checked: whether entries {size + 1} to {len(log)} are all" in said) == (0, True)


def test_without_a_witness_covered_tracks_are_not_found_and_the_verifier_says_whom_to_ask(evidence):
    log, files, _, size = evidence
    status, said = judged(*tampering.covered(tampering.edited(random.Random(1), log, 3), files))
    assert status == 0
    assert f"whether entries 1 to {len(log)} are all" in said
    assert f"Ask Person {SECRETARY} for the four words noted after entry {size}" in said
