"""A refusal that stands on how a doubtful word is read says so, beside the clause."""

from dataclasses import replace

import pytest

from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.reading import read_terms
from bot.text.readings import RESTS_ON
from bot.text.words import words
from tests.support.services.duties.confirming import FILL as PCPG_FILL
from tests.support.services.world import FILL, terms_data

TERMS = read_terms(terms_data(), FILL)


@pytest.mark.parametrize(
    ("language", "how"), [("en", "How this is read: "), ("cy", "Sut mae hyn yn cael ei ddarllen: ")]
)
def test_the_reading_stands_in_the_refusal_with_its_clause(language, how):
    reading = TERMS.readings["alternate-is-notified"]
    finding = Finding(code="alternate-of-an-alternate", clause="3.1.1", met=False, reading=reading.name)
    said = words(language).reason(finding, TERMS)
    assert said.endswith(f"{how}{reading.words.removesuffix('.')}.")
    assert said.count("3.1.1") == 1
    elsewhere = words(language).reason(replace(finding, clause="9"), TERMS)
    assert elsewhere.endswith(f"{reading.words.removesuffix('.')}{words(language).cited('3.1.1')}.")


@pytest.mark.parametrize("reading", ["", "entry", "state", "a-reading-of-other-terms"])
def test_a_refusal_that_stands_on_no_reading_of_these_terms_names_none(reading):
    finding = Finding(code="not-a-voting-member", clause="2.2", met=False, reading=reading)
    for terms in (TERMS, None):
        assert "How this is read" not in words().reason(finding, terms)


def test_where_no_agreement_is_sought_remotely_the_refusal_says_how_consensus_is_read():
    assert TERMS.consensus is not None
    finding = Finding(
        code="no-consensus-sought",
        clause=TERMS.consensus.clause,
        met=False,
        reading=TERMS.consensus.reading,
        facts={"ref": "cluster-2026-1"},
    )
    assert TERMS.readings["consensus-in-meetings"].words.removesuffix(".") in words().reason(finding, TERMS)


def test_a_reading_that_stands_beside_the_clause_and_decides_nothing_here_is_left_out():
    said = may_open(TERMS, by="gp", decision_class="ordinary", channel=Channel.REMOTE)
    assert (said.code, said.reading) == ("may-not-open", "presence-is-an-answer")
    assert "How this is read" not in words().reason(said, TERMS)


def test_that_the_power_to_decide_alone_is_nobody_elses_rests_on_how_the_terms_are_read():
    said = may_open(TERMS, by="lead", decision_class="ordinary", channel=Channel.URGENT, acting=True)
    assert said.code == "not-in-person"
    assert TERMS.readings["urgent-is-the-lead-in-person"].words.removesuffix(".") in words().reason(said, TERMS)


def test_every_refusal_that_can_rest_on_a_reading_is_one_that_has_words():
    assert all(words().has(f"finding-{code}") for code in RESTS_ON)


def test_that_the_terms_know_no_decision_outside_a_meeting_is_said_once():
    terms = read_terms(terms_data("pcpg"), PCPG_FILL)
    refused = may_open(terms, by="county-director", decision_class="ordinary", channel=Channel.REMOTE)
    assert refused.code == "channel-not-allowed"
    assert words().reason(refused, terms).count("votes between meetings") == 1
