import json
import random
from collections import Counter
from dataclasses import replace

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import (
    EDITION,
    FIRST_EDITION,
    SECOND_EDITION,
)
from bot.rules.terms.reading import read_terms
from bot.terms.strict_yaml import read_yaml
from tests.support.docs.pages import ROOT
from tests.support.evidence.random_records import in_doubt, record, written
from tests.support.rules.proof.primitives import FRANCHISES, MAJORITIES, QUORUMS
from tests.support.rules.proof.small import body
from tests.support.rules.proof.ties import TIES
from tests.support.rules.terms_text import canonical
from tests.support.services.deciding import PARTNERS_FILL, casting_terms
from tests.support.services.duties.confirming import FILL as PCPG_FILL
from tests.support.services.world import FILL, terms_data


def other(name):
    """Terms of another body, from their file."""
    return read_yaml((ROOT / f"tests/rules/{name}.yaml").read_text("utf-8"), name).data


READ_OTHERWISE = {"majority_of": "votes", "vacant_seats": "counted", "recused_present": "counted"}
OWN_NUMBERS = {"other_members": "Vet; Town Clerk", "members": 14, "quorum": 6, "majority": 9, "three_quarters": 11}
IN_NEW_RECORDS = (
    "the casting vote among the ballots' weights",
    "the casting vote in a class",
    "the casting vote of two majorities",
    "the casting vote of a chair without whom it is lost",
    "a tie in a class is carried",
    "a class without the chair",
    "weights, and two members",
    "silence is assent elsewhere",
)
"""Counted otherwise in records of the first edition."""
SAID_SINCE = (
    "fewer to go on",
    "those away and those there",
    "fewer at the next meeting",
    "for and abstentions",
    "more than those against and silent",
    "weights of those for and abstaining",
    "reasons for votes against",
    "an electorate of its own",
    "an electorate without the chair",
    "organisations with an electorate of its own",
    "an electorate and proxies",
    "the casting vote among the lay members alone",
    "the casting vote in an electorate of its own",
)
"""Forms that records of the first edition never knew."""
SMALL = QUORUMS | FRANCHISES | TIES | MAJORITIES
BODIES = {
    "cluster": (terms_data(), FILL),
    "cluster-read-otherwise": (terms_data(), {**FILL, **READ_OTHERWISE, "signatory_asked": "first"}),
    "cluster-own-majority": (terms_data(), {**FILL, **OWN_NUMBERS}),
    "pcpg": (terms_data("pcpg"), PCPG_FILL),
    "pmg": (terms_data("pmg"), PARTNERS_FILL),
    "pmg-abstaining-agrees": (terms_data("pmg"), {**PARTNERS_FILL, "abstentions": "agree"}),
    "casting-vote": casting_terms(),
    "consensus-in-one-class": (body(6, of_class={"consensus": {"block": True}}, ballots={"reasons": ["block"]}), {}),
    "no-more-than-terms-need": (other("example/smallest"), {}),
    "a-veto-and-a-class-kept-from-the-chair": (other("terms/project-council"), {}),
    "joint-tenants": (other("terms/housing-coop"), {}),
} | {name: (body(6, **SMALL[name]), {}) for name in (*IN_NEW_RECORDS, *SAID_SINCE)}


def compare(data, fill, seed, times):
    terms, draw = read_terms(data, fill), random.Random(seed)
    own, results = Terms(json.loads(canonical(terms))), Counter()
    for number in range(times):
        one = replace(record(draw, terms), edition=draw.choice([FIRST_EDITION, SECOND_EDITION, EDITION]))
        if number % 4 == 0:
            one = in_doubt(draw, one)
        theirs, ours = decide(terms, one), decided(own, written(one))
        votes = (theirs.votes_for, theirs.votes_against, theirs.abstentions)
        assert (ours.result, ours.waiting, ours.votes) == (theirs.result, theirs.waiting_for, votes), one
        results[str(theirs.result)] += 1
    return results
