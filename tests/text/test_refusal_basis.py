"""A refusal gives a clause as its reason only if that clause says so."""

import re
from contextlib import suppress
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from itertools import product
from pathlib import Path

import pytest

from bot.rules.calendar.notice import check_notice
from bot.rules.conduct import meetings, votes
from bot.rules.conduct.actors import SECRETARIAT
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.checks.permissions import TERMS_SECTIONS, not_met
from bot.terms.reading import MODELS, load_terms
from bot.text import readings, words
from bot.text.catalogue import catalogue
from tests.support.rules.finding_codes import CODES as RULES
from tests.support.services.refusal_codes import CODES as SERVICES
from tests.support.services.world import terms_data

NOW = datetime(2026, 11, 2, 9, tzinfo=UTC)
CITES = {"en": re.compile(r"\bclauses? \w"), "cy": re.compile(r"\b[cg]ymal(au)? \w")}
DEFAULT = {"en": "This is a default, which the ", "cy": "Rhagosodiad yw hwn, a gall "}
SILENT = re.compile("[Nn]o clause|not say")
OTHER_VALUES = (True, False, 0, 1, 2, 50, ["member", "secretariat"], ["chair"], ["secretariat"])
CITING = {*readings.RESTS_ON, *readings.STATED, *readings.INFERRED}


def say_every_way(finding, terms, language="en"):
    text = words(language)
    return [text.reason(finding, terms), text.field_error(finding, terms), text.why(finding, terms)]


def try_everything(terms):
    """Return the answer of the rules to each of many acts."""
    answers, kind = {}, next(iter(terms.classes))
    for by in (*sorted(terms.seat_ids), SECRETARIAT):
        for channel, hours in product(Channel, (0.5, 12, 72, 2400)):
            closes_at = None if channel is not Channel.REMOTE else NOW + timedelta(hours=hours)
            answers["open", by, channel, hours] = votes.may_open(
                terms, by=by, decision_class=kind, channel=channel, reason="Why", closes_at=closes_at, now=NOW
            )
        for meeting in terms.meetings.kinds:
            answers["call", by, meeting] = meetings.may_call_meeting(terms, by=by, kind=meeting, matters=["Plan"])
        answers["cancel", by] = meetings.may_stand_down(terms, by=by)
        answers["casting", by] = meetings.may_give_casting_vote(terms, by=by, tied=True)
        answers["proxy", by] = votes.may_give_proxy(terms, by=by, holder=terms.seats[0].id, holder_has=1)
    for meeting in terms.meetings.kinds:
        answers["notice", meeting] = check_notice(
            terms, kind=meeting, given=NOW, held=NOW + timedelta(days=2), holidays=()
        )
    return answers


def vary(data, setting):
    """Yield the terms with each other valid value of a setting."""
    *path, key = setting.split(".")
    for value in OTHER_VALUES:
        changed = section = deepcopy(data)
        for name in path:
            section = section.get(name) if isinstance(section, dict) else None
        if isinstance(section, dict):
            section[key] = value
            with suppress(TermsError):
                yield read_terms(changed)


def list_refusals_by_default(model):
    """Return each refusal that names a reading for which there is no clause, or that changing its setting ends."""
    data, found = terms_data(model), []
    terms = read_terms(data)
    refusals = {act: answer for act, answer in try_everything(terms).items() if answer.met is False}
    for reading in terms.readings.values():
        if reading.setting.startswith("duties") or (reading.clause and "No clause" not in reading.words):
            continue
        if SILENT.search(reading.words):
            found += [finding for finding in refusals.values() if finding.reading == reading.name]
        for other in vary(data, reading.setting):
            found += [refusals[act] for act, answer in try_everything(other).items() if answer.met and act in refusals]
    return terms, [finding for finding in found if finding.code not in {"no-seat", "not-entitled"}]


@pytest.mark.parametrize("model", MODELS)
def test_a_refusal_that_a_default_causes_is_called_a_default_and_cites_no_clause(model):
    terms, refusals = list_refusals_by_default(model)
    assert refusals or model not in ("cluster", "pcpg", "pmg")
    for finding, language in product({finding.code: finding for finding in refusals}.values(), CITES):
        for text in say_every_way(finding, terms, language):
            assert not CITES[language].search(text), text
            assert DEFAULT[language] in text, text


@pytest.mark.parametrize("model", MODELS)
def test_a_reading_that_says_that_no_clause_applies_is_treated_as_a_default(model):
    silent = [each for each in load_terms(model).readings.values() if SILENT.search(each.words)]
    causes = tuple(readings.RESTS_ON.values())
    assert [each.name for each in silent if each.setting.endswith(causes) and not readings.is_default(each)] == []


@pytest.mark.parametrize("code", sorted({*RULES, *SERVICES} - CITING))
def test_no_other_refusal_gives_a_clause_as_its_reason_whatever_section_it_carries(code):
    finding = Finding(code=code, clause="9.9", met=False)
    assert readings.find_basis(finding, None) in (readings.Basis.FACT, readings.Basis.SAFEGUARD)
    sentence = dict(catalogue("en").beginning(f"finding-{code}")).get(f"finding-{code}", "")
    if code in SERVICES:
        assert not re.search(r"\bclause\b|(?<!don’t )\b(rules|terms of reference) (require|say|forbid)\b", sentence)


def test_every_listed_code_exists():
    assert {*RULES, *SERVICES} >= CITING | readings.SAFEGUARDS


def test_a_section_that_the_terms_lack_is_not_put_down_to_another_clause():
    terms = load_terms("pcpg")
    assert TERMS_SECTIONS["signature"](terms) is None
    assert not_met(terms, "not-the-signatory", "signature").clause == ""


def test_no_screen_words_a_refusal_as_a_result():
    call = re.compile(r"\.finding\((?:\w+\.)*(refusal|may_open|not_yet|only_past)\b")
    assert [str(path) for path in Path("bot").rglob("*.py") if call.search(path.read_text())] == []


def test_each_basis_has_its_own_wording():
    terms = load_terms("cluster")
    say = words().why
    assert say(votes.may_open(terms, by="gp", decision_class="ordinary", channel=Channel.URGENT), terms) == (
        "Only the Lead can take chair’s action (clause 3.2.8)."
    )
    deputy = votes.may_nominate_alternate(terms, by="gp", person="U1", acting=True)
    assert say(deputy, terms) == "A deputy can’t appoint another deputy (Quorate’s reading of clause 3.2.2)."
    assert say(votes.may_give_proxy(terms, by="gp", holder="lead", holder_has=1), terms) == (
        "Cluster Lead already holds 1 proxy, the most allowed. "
        "This is a default, which the Lead or secretary can change."
    )
    assert say(not_met(terms, "ruling-own-conflict", "conflicts"), terms) == (
        "You can’t rule on your own interest. This is Quorate’s own rule, and can’t be changed."
    )
    assert say(not_met(terms, "meeting-begun", "meeting"), terms) == "The meeting has already started."


def test_a_limit_that_a_clause_gives_is_cited():
    data = deepcopy(terms_data())
    data["proxies"] = {"clause": "7", "per_holder": 1}
    terms = read_terms(data)
    finding = votes.may_give_proxy(terms, by="gp", holder="lead", holder_has=1)
    assert words().why(finding, terms).endswith("the most allowed (clause 7).")
    assert not any(
        "(clause" in text
        for text in say_every_way(
            votes.may_give_proxy(load_terms("cluster"), by="gp", holder="lead", holder_has=1), None
        )
    )


READING = "(Quorate’s reading of clause {})."
EXPLANATIONS = [
    # "A proxy vote may be given."
    ("cluster", "proxies", "proxies-counted", {"count": 1}, READING.format("3.2.2")),
    ("cluster", "proxies", "proxies-replaced", {}, READING.format("3.2.2")),
    ("cluster", "proxies", "not-counted", {"why": "attending"}, READING.format("3.2.2")),
    ("cluster", "proxies", "not-counted", {"why": "proxy-over-limit"}, "the Lead or secretary can change."),
    # "Individual members may be asked to abstain", and "declare and manage any conflicts of interest".
    ("cluster", "conflicts", "recusals", {"count": 1}, READING.format("3.2.7")),
    ("pcpg", "conflicts", "recusals", {"count": 1}, READING.format("4")),
    ("cluster", "conflicts", "ruling-needed", {}, "the result depends on it."),
    ("cluster", "stand_in", "stand-in-needed", {}, "The result depends on it."),
    ("cluster", "membership", "doubled", {}, "General Practice Collaborative Lead."),
    # "In attendance", and "Additional attendees will not be entitled to vote".
    ("cluster", "attendance", "not-counted", {"why": "not-entitled"}, READING.format("2.2")),
    ("pcpg", "attendance", "not-counted", {"why": "not-entitled"}, "(clause 6)."),
    # The partnership group's clause 1.1 speaks of "voting members".
    ("pmg", "attendance", "not-counted", {"why": "not-entitled"}, "(clause 1.1)."),
    # "attendance by nominated deputy"
    ("cluster", "alternates", "alternates-acting", {}, "(clause 3.2.2)."),
]


@pytest.mark.parametrize(("model", "part", "code", "facts", "ending"), EXPLANATIONS)
def test_an_explanation_gives_a_clause_as_its_reason_only_if_it_says_so(model, part, code, facts, ending):
    terms = load_terms(model)
    section = getattr(terms, part)
    finding = Finding(code=code, clause=section.clause, reading=section.reading, facts={"seats": ("gp",), **facts})
    assert words().finding(finding, terms).endswith(ending)
    assert ("dehongliad Quorate" in words("cy").finding(finding, terms)) == ("reading" in ending)
    assert words().as_released().finding(finding, terms).endswith(f"(clause {section.clause}).")


def test_a_clause_that_does_speak_of_the_quorum_is_cited():
    data = deepcopy(terms_data())
    data["conflicts"]["words"] = "A member with an interest is not counted in the quorum."
    finding = Finding(code="recusals", clause="3.2.7", facts={"seats": ("gp",), "count": 1})
    assert words().finding(finding, read_terms(data)).endswith(" (clause 3.2.7).")


@pytest.mark.parametrize("days", [2, 20])
@pytest.mark.parametrize(
    ("model", "kind", "ending"),
    [("cluster", "additional", READING.format("5.1")), ("pmg", "extraordinary", " (clause 4.6).")],
)
def test_clear_days_are_put_down_to_a_clause_only_if_it_says_clear_days(model, kind, ending, days):
    terms = load_terms(model)
    finding = check_notice(terms, kind=kind, given=NOW, held=NOW + timedelta(days=days), holidays=())
    for text in (words().finding(finding, terms), words().why(finding, terms)):
        assert text.endswith(ending)


@pytest.mark.parametrize("model", ["pcpg", "pmg"])
def test_terms_that_are_silent_on_decisions_between_meetings_are_not_said_to_forbid_them(model):
    terms = load_terms(model)
    assert readings.is_barred_by_default(terms, terms.channels[Channel.REMOTE])
