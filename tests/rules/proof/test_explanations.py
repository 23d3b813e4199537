"""No explanation contradicts its result: chance puts terms together and votes by them, and the findings are read."""

import random
from collections import Counter

import pytest

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.engine.decide import decide
from bot.rules.facts.conditions import set_of
from bot.rules.facts.findings import Result
from bot.rules.terms.reading import in_edition
from bot.text import words
from tests.proofs import tries
from tests.rules.proof.helpers.explanations import chance_terms
from tests.support.rules.proof.small import RICH, record, rich

pytestmark = pytest.mark.e2e

COUNTED = {
    **dict.fromkeys(("quorum-heads", "quorum-some", "quorum-weighed", "quorum-office"), "present"),
    **dict.fromkeys(("majority", "share", "unanimity", "votes"), "for"),
    **dict.fromkeys(("votes-of-some", "votes-weighed", "floor"), "count"),
}
"""Findings that so many are enough, and the fact that says how many there were."""
VOTED = {*COUNTED, "ceiling", "no-vote-for", "quorum-organisations"}


def chance_record(draw, terms):
    now = rich([draw.choice(RICH) for _ in terms.seats], draw.choice([None, None, "for", "against"]))
    now.attempt = draw.choice([1, 1, 2])
    return record(now)


def contradictions(terms, facts, outcome):
    """What the findings say that is not so, or not as it ended."""
    found, terms = outcome.findings, in_edition(terms, facts.edition)
    codes = {one.code for one in found}
    unmet = [one for one in found if one.met is False and one.code in VOTED]
    excused = {one.code for one in found if one.met and one.code in {"quorum-fallback", "casting-vote"}}
    if {"tie", "tie-of-some"} & codes and terms.tie.otherwise == "carried":
        excused.add("casting-vote")
    if outcome.result is Result.CARRIED:
        yield from (
            f"carried, and not met: {one}"
            for one in unmet
            if ("quorum-fallback" if one.code.startswith("quorum-") else "casting-vote") not in excused
        )
    elif outcome.result in {Result.LOST, Result.INQUORATE} and all(one.met is not False for one in found):
        yield f"{outcome.result}, and everything is met"
    if ("inquorate" in codes) is not (outcome.quorate is False):
        yield "whether there was a quorum"
    for one in found:
        if one.code in COUNTED and one.met is not (one.facts[COUNTED[one.code]] >= one.facts["needed"]):
            yield f"the numbers say otherwise: {one}"
    yield from _of_people(terms, facts, found)


def _of_people(terms, facts, found):
    """Whoever is said not to count is in no sum that is shown."""
    here = build_roll(terms, facts, facts.closes_at)
    sets = build_sets(terms, here)
    bases = {
        part: [
            set_of(sets, one.facts["of"])
            for one in found
            if one.code.startswith("quorum-") is quorum and one.facts.get("share")
        ]
        for part, quorum in (("quorum", True), ("vote", False))
    }
    for one in found:
        said, seats = words().finding(one, terms), {*one.facts.get("seats", ())}
        if "not counted among the members" in said and any(seats & base for base in bases["quorum"] + bases["vote"]):
            yield f"a sum counts them: {said}"
        if one.code == "recusals" and "or the majority" in said and any(seats & base for base in bases["vote"]):
            yield f"a sum counts them: {said}"
        away = "not count towards the quorum" in said
        if one.code in {"recusals", "proxies-counted"} and away and seats & here.present:
            yield f"they were counted as present: {said}"
        if "that person" in said or "fault in Quorate" in said:
            yield f"a name is missing: {said}"


@pytest.mark.parametrize("seed", range(4))
def test_no_finding_contradicts_the_result_or_another(seed):
    draw, results = random.Random(seed), Counter()
    while results.total() < tries(150, 3000):
        terms = chance_terms(draw)
        for _ in range(0 if terms is None else 5):
            facts = chance_record(draw, terms)
            outcome = decide(terms, facts)
            assert list(contradictions(terms, facts, outcome)) == [], (terms.source_bytes, facts, outcome)
            results[outcome.result] += 1
    assert len(results) >= 3, results
