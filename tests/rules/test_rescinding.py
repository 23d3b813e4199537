"""A rescission in a case, the engine and the auditor's verifier. Spending in the cluster needs 9 of 12."""

import json
from dataclasses import asdict

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms as AuditedTerms
from bot.rules.engine.decide import decide
from bot.rules.terms.reading import read_terms
from bot.terms.cases.answers import record_of
from bot.terms.cases.form import DecisionCase
from tests.support.services.world import FILL, SEATS, terms_data

TERMS = read_terms(terms_data(), FILL)
AUDITED = AuditedTerms({"terms": terms_data(), "fill": FILL})


def vote(in_favour):
    return {"ballots": {seat: "for" if number < in_favour else "abstain" for number, seat in enumerate(SEATS)}}


@pytest.mark.parametrize(
    ("decision", "facts", "expected"),
    [
        ({"class": "financial"}, vote(8), ("lost",)),
        ({"class": "financial"}, vote(9), ("carried",)),
        ({"class": "financial"}, {**vote(10), "signed": False}, ("carried",)),
        ({"class": "financial"}, {"present": SEATS[:7], "objects": []}, ("carried",)),
        ({"class": "financial", "channel": "remote"}, vote(9), ("carried", "ratification")),
        ({"class": "financial", "channel": "remote"}, {**vote(9), "ratified": False}, ("not-ratified",)),
        ({"class": "planned", "channel": "remote"}, {}, ("inquorate",)),
        ({"class": "planned", "channel": "remote"}, vote(8), ("lost",)),
        ({"class": "planned"}, {"present": SEATS}, ("lost",)),
        ({"class": "planned"}, vote(9), ("carried",)),
        ({"class": "ordinary", "channel": "urgent", "by": "lead"}, {}, ("inquorate",)),
    ],
)
def test_a_rescission_needs_the_groups_answer_and_no_signature(decision, facts, expected):
    written = {"name": "Rescinding", "decision": {**decision, "rescinds": True}, "expect": {"result": expected[0]}}
    record = record_of(DecisionCase.model_validate_json(json.dumps({**written, **facts})), TERMS)
    outcome, ended = decide(TERMS, record), decided(AUDITED, json.loads(json.dumps(asdict(record), default=list)))
    assert (outcome.result, *outcome.waiting_for) == (ended.result, *ended.waiting) == expected
