"""Every finding that the rules or the services can give has a sentence, and that sentence has every fact it asks for."""

import re
from pathlib import Path

import pytest
from fluent.syntax.visitor import Visitor

from bot.rules.decision.participation import DEFAULT_WHO_COUNTS
from bot.rules.engine.decide import decide
from bot.rules.forecast.progress import outlook
from bot.terms.cases.answers import record_of
from bot.terms.cases.form import DecisionCase
from bot.terms.cases.run import read_case_file
from bot.text import words
from bot.text.catalogue import catalogue
from bot.text.readings import Basis, find_explanation_basis
from tests.support.rules.finding_codes import CODES as RULES
from tests.support.services.refusal_codes import CODES as SERVICES
from tests.support.text.written import parsed

CASES = sorted((Path(__file__).parent.parent / "rules" / "cases").glob("*.yaml"))
DERIVED = {"sets", "alternate", "chair", "may_change", "has_proxies", "met", "sum", *DEFAULT_WHO_COUNTS}
ENDINGS = ("-anywhere", "-together", "-sum", "-seated", "-yours", "-presided", "-once", "-untitled")
NAMES = [name for name, _ in catalogue("en").beginning("finding-")]
FIXES = "Add Change Check Choose Complete Copy Correct Describe End Enter Fill Give List Make Name Remove Replace Row Say Shorten Split Type Use Write"
STARTS_WITH_THE_FIX = re.compile(rf"= (\{{ \$\w+ ->\s+\[\w+\] )?({FIXES.replace(' ', '|')})\b")
NOTHING_TO_DO = re.compile(r"= Only |\balready\b|\bno longer\b|isn’t waiting for")
"""A reason that names who can act instead, or says that there is nothing left to do."""
NO_NEXT_STEP = {
    *("no-such-body", "decision-closed", "no-money-said", "no-recorded-vote", "no-objection", "no-letterhead"),
    *("no-confirmation-wanted", "seat-unknown", "attendee-unknown", "office-unknown", "terms-line-unreadable"),
}


class _Variables(Visitor):
    def __init__(self):
        self.found = set()

    def visit_VariableReference(self, node):  # noqa: N802 - the name that the visitor looks for
        self.found.add(node.id.name)


def _variables(node) -> set[str]:
    seen = _Variables()
    seen.visit(node)
    return seen.found


def _facts(code: str, meaning: str) -> set[str]:
    told = re.search(r"[Ff]acts:\s*(.*)$", meaning)
    if told is None:
        return set()
    bare = re.sub(r"\([^)]*\)", "", told[1]).strip(" .")
    if bare.startswith("as "):
        return _facts(code, RULES[bare.removeprefix("as ")])
    return {name.strip() for name in bare.split(",") if name.strip()}


def _promised(code: str) -> set[str]:
    """The facts that every giver of this code promises."""
    told = [_facts(code, codes[code]) for codes in (RULES, SERVICES) if code in codes]
    return set.intersection(*told)


@pytest.mark.parametrize("code", sorted({*RULES, *SERVICES}))
def test_every_code_has_a_sentence_and_every_fact_that_it_asks_for(code):
    sentence = parsed("en").get(f"finding-{code}")
    assert sentence is not None, f"finding-{code} is not in bot/text/en/"
    promised = _promised(code)
    known = promised | DERIVED | {f"{name}_count" for name in promised}
    assert _variables(sentence) <= known


@pytest.mark.parametrize("name", [name for name in NAMES if name.endswith(ENDINGS)])
def test_a_fuller_sentence_belongs_to_a_code_and_asks_for_what_its_code_gives(name):
    assert _variables(parsed("en")[name]) <= _promised(name.removeprefix("finding-").rpartition("-")[0]) | DERIVED


def test_the_catalogue_has_no_sentence_for_a_code_that_nobody_gives():
    given = {*RULES, *SERVICES, "unknown"}
    spare = {name.removeprefix("finding-") for name in NAMES} - given
    assert not {name for name in spare if not name.endswith(ENDINGS)}


def test_every_refusal_says_what_can_be_done_instead():
    written = {name.removeprefix("finding-"): text for name, text in catalogue("en").beginning("finding-")}
    unhelpful = {
        code
        for code in SERVICES
        if not (".next =" in written[code] or STARTS_WITH_THE_FIX.search(written[code]))
        and not NOTHING_TO_DO.search(written[code])
    }
    assert unhelpful - NO_NEXT_STEP == set()


def test_a_seat_can_be_called_by_the_name_of_whoever_sits_there():
    titled = re.compile(r"\bthe \{ \$(seats?|holder|by|presiding|standing_in|missing|objectors) \}", re.IGNORECASE)
    found = [name for name, said in catalogue("en").beginning("finding-") if titled.search(said)]
    assert not found, "\n".join(["nobody is called “the Carys Llewellyn”:", *found])


def _decisions():
    files = [(path.stem, read_case_file(path)) for path in CASES]
    return [
        pytest.param(file.terms, case, id=f"{stem}: {case.name}")
        for stem, file in files
        for case in file.cases
        if isinstance(case, DecisionCase)
    ]


@pytest.mark.parametrize(("terms", "case"), _decisions())
def test_every_finding_of_every_case_is_said_whole(terms, case, caplog):
    record = record_of(case)
    found = [*decide(terms, record).findings, *outlook(terms, record).findings]
    for finding in found:
        said = words().finding(finding, terms)
        basis, clause = find_explanation_basis(finding, terms), finding.clause
        endings = {Basis.CLAUSE: f"(clause {clause}).", Basis.READING: f"(Quorate’s reading of clause {clause})."}
        assert said.endswith(endings.get(basis, "."))
        assert words().as_released().finding(finding, terms).endswith(f"(clause {clause})." if clause else ".")
        assert "fault in Quorate" not in said
        assert not re.search(r"\{|\}|\brole:|  ", said)
    assert not caplog.records
