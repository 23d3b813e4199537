"""Terms can give the secretary the power to take an urgent decision."""

import json
from copy import deepcopy

import pytest

from bot.cli.explained import facts_of, outcome_lines
from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms as VerifiedTerms
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Record
from bot.rules.terms.reading import read_terms
from bot.services.checks.visibility import redact
from bot.services.decisions.signature import Sign, sign
from bot.services.results.rules_input import serialize_record
from bot.terms.cases.answers import record_of
from bot.terms.cases.form import DecisionCase
from bot.text import words
from bot.views.bodies.rules import list_rules
from bot.views.duties.lists import unsigned
from bot.views.meetings.closing import money_lines
from bot.views.meetings.items import item_title
from bot.views.messages import render
from bot.views.votes.chairs_action import urgent
from tests.services.matters.helpers.typed_again import REWORDED, answer_as, rule_lead_out_of_item
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import look
from tests.support.services.world import ATTENDING, FILL, PEOPLE, SECRETARY, SIGNATORY, refused, terms_data

DECISION = {
    "channel": Channel.URGENT,
    "decision_class": "ordinary",
    "reason": "The roof leaks.",
    "amount": "",
    "money": "none",
}


def delegating(*roles):
    terms = deepcopy(terms_data())
    terms["channels"]["urgent"]["opened_by"] = list(roles)
    del terms["channels"]["urgent"]["reading"]
    return terms


@pytest.mark.parametrize("secretary", [SECRETARY, next(iter(ATTENDING.values())), PEOPLE["gp"]])
async def test_the_secretary_decides_whatever_other_role_they_have(world, secretary):
    officers = {"signatory": (SIGNATORY,), "secretariat": (secretary,)}
    await adopt(world, delegating("secretariat"), officers=officers)
    refused(await world.open(PEOPLE["lead"], **DECISION), "may-not-open")
    brief = await world.brief((await world.open(secretary, **DECISION)).decision)
    assert brief.outcome.result == "carried"
    assert urgent(brief, {}, words()).text.startswith("Urgent decision made")
    assert urgent(brief, {}, words("cy")).text.startswith("Penderfyniad brys")


@pytest.mark.parametrize(
    ("role", "by", "recused", "result"),
    [
        ("secretariat", "role:secretariat", "", "carried"),
        ("secretariat", "role:secretariat:gp", "dental", "carried"),
        ("secretariat", "role:secretariat:gp", "gp", "inquorate"),
        ("secretariat", "lead", "", "inquorate"),
        ("chair", "role:secretariat", "", "inquorate"),
    ],
)
def test_the_engine_and_the_verifier_agree_on_who_has_the_power(role, by, recused, result):
    data = delegating(role)
    record = Record(
        decision_class="ordinary", channel=Channel.URGENT, decided_by=by, recused=frozenset(recused.split())
    )
    assert decide(read_terms(data, FILL), record).result == result
    assert decided(VerifiedTerms({"terms": data, "fill": FILL}), json.loads(serialize_record(record))).result == result


def explain(by):
    terms = read_terms(delegating("secretariat"), FILL)
    facts = {"name": "Urgent", "decision": {"class": "ordinary", "channel": "urgent", "by": by}}
    record = record_of(DecisionCase.model_validate_json(json.dumps({**facts, "expect": {"present": 0}})), terms)
    return " ".join([*facts_of(terms, record, words()), *outcome_lines(terms, decide(terms, record), words())])


def test_a_case_names_the_secretary():
    assert "Urgent decision by: the secretary" in explain("secretariat")
    assert "The secretary can make a decision that is urgent" in explain("secretariat")
    assert "chair’s action" not in explain("secretariat").lower()


def test_a_lack_of_power_is_not_called_a_lack_of_quorum():
    assert "No decision: no power to decide" in explain("gp")
    assert "quor" not in explain("gp")


NAMES = [(("chair",), False), (("chair", "secretariat"), True)]


def names_the_chair(text):
    return "chair’s action" in text.lower() or "cadeirydd" in text.lower()


@pytest.mark.parametrize(("roles", "is_delegated"), NAMES)
async def test_the_agenda_the_log_and_the_rules_use_the_same_name(world, roles, is_delegated):
    await adopt(world, delegating(*roles))
    spending = {"channel": Channel.URGENT, "reason": "The roof leaks."}
    decision = await world.brief(await world.opened(**spending))
    assert ("urgent decision is not signed" in unsigned(decision, {}, words()).text) is is_delegated
    await world.do(sign, Sign, SIGNATORY, decision=decision.decision.id, signed=True)
    meeting = await look(world, await world.look(lambda tx: tx.meetings(world.body)[0].id))
    (item,) = [entry for entry in meeting.items if entry.item.kind == "noting"]
    for language, name in (("en", "Urgent decision"), ("cy", "Penderfyniad brys")):
        say = words(language)
        rules = [entry.label for entry in list_rules(meeting.terms, say)]
        assert (name in rules) is is_delegated
        for text in (item_title(item, say), item_title(redact(item), say), money_lines(meeting, say)[0]):
            assert names_the_chair(text) is not is_delegated, text
            assert text.startswith(name) or not is_delegated


@pytest.mark.parametrize(("roles", "is_delegated"), NAMES)
async def test_a_question_about_a_similar_matter_uses_the_same_name(world, roles, is_delegated):
    await rule_lead_out_of_item(await adopt(world, delegating(*roles)))
    await world.open(**REWORDED, if_asked="different")
    await answer_as(world, SECRETARY, same=True)
    messages = await world.parcels("matter-question")
    assert len(messages) > 1
    for message in messages:
        for language in ("en", "cy"):
            text = render("matter-question", None, message["data"], (words(language),)).text
            assert names_the_chair(text) is not is_delegated, text


@pytest.mark.parametrize(
    "code",
    [
        "alone-no-ballots",
        "decided-remotely",
        "may-not-open",
        "plan-not-alone",
        "recused-on-agenda-item",
        "recused-on-matter",
        "signed-by-decider",
    ],
)
def test_refusals_use_the_same_name_and_keep_their_advice(code):
    facts = {"channel": "urgent", "who": "secretariat", "ref": "hall-2026-1", "named": "£50"}
    finding = Finding(code=code, met=False, facts=facts)
    by_chair, by_secretary = (read_terms(delegating(role), FILL) for role in ("chair", "secretariat"))
    assert "chair’s action" in words().bare(finding, by_chair)
    for language, urgent_word in (("en", "urgent"), ("cy", "rys")):
        say = words(language)
        assert urgent_word in say.bare(finding, by_secretary)
        assert not names_the_chair(say.bare(finding, by_secretary))
        assert say.bare(finding, by_secretary, "next") == say.bare(finding, by_chair, "next")
