"""The tables of the pages list what the product has, and nothing else."""

import re
from functools import cache
from typing import get_args

import pytest
import yaml

from bot import adoption
from bot.demo.simulator.fault_injection import PRESETS
from bot.handlers import VERBS
from bot.rules.facts.conditions import HEADS, VOTES
from bot.rules.facts.findings import Result, Waiting
from bot.rules.schema.basics import Slot
from bot.rules.schema.calendar import NAMED_DUTIES
from bot.rules.schema.form import TermsForm
from bot.terms.cases import form
from bot.text.catalogue import source
from bot.views.components.help import IN_WELSH
from bot.views.papers.codes import IN_DOUBT, Status
from bot.web.metrics import Metrics
from tests.bench.__main__ import SECTIONS
from tests.support.docs.pages import PAGES, ROOT, cells, found, no, prose, quoted, text_of

DOCS = ROOT / "docs"
SLACKS_OWN_LABELS = (
    *("Create New App", "From a manifest", "Basic Information", "Display Information", "Install App", "Collaborators"),
    *("Manage Distribution", "Activate Public Distribution", "App Manifest", "YAML"),
)


def _forms(base):
    for one in base.__subclasses__():
        yield one
        yield from _forms(one)


def _fields(*forms):
    return {field.alias or name for one in forms for name, field in one.model_fields.items()}


def test_every_sub_verb_of_quorate_is_documented_and_no_other():
    own = {str(terms["words"]["alternate"]) for terms in map(_terms, ("cluster", "pcpg", "pmg"))}
    typed = [one for page in PAGES for one in found(r"`/quorate ([a-z-]+)", page)]
    no([one for one in typed if one.said not in {*VERBS, *IN_WELSH, *own}], "No handler declares this sub-verb:")
    told = {one.said.removeprefix("/quorate ").split()[0] for one in quoted(DOCS / "reference/commands.md")}
    assert {*VERBS, *IN_WELSH} - told == set(), "enter it in docs/reference/commands.md"


def _terms(name):
    return yaml.safe_load((ROOT / f"bot/terms/{name}.yaml").read_text("utf-8"))


@cache
def _labels():
    """Return a pattern for every label of a button, field or option, in Quorate and on the demo's page."""
    catalogue = source("en")
    shown = re.findall(r"^(?:[\w-]+ =| +\.[\w-]+ =| +\*?\[[\w-]+\]) ([A-Z].{0,70})$", catalogue, re.MULTILINE)
    shown += SLACKS_OWN_LABELS
    for page in (ROOT / "bot/demo/simulator/page").rglob("*.html"):
        shown += re.findall(r">\s*([^<>]+?)\s*<", page.read_text("utf-8"))
    moments = (ROOT / "bot/services/briefs/register.py").read_text("utf-8")
    shown += re.findall(r'label=f"([^"{]+)', moments)
    return re.compile("|".join(".+".join(map(re.escape, re.split(r"\{[^}]*\}", label))) for label in set(shown)))


def test_capitalised_words_in_italics_are_labels_that_can_be_seen():
    assert not _labels().fullmatch("Zzz nonsense")
    labels = [label for page in PAGES for label in found(r"(?<!\*)\*([A-Z][^*\n]+)\*(?!\*)", page)]
    assert labels
    no([label for label in labels if not _labels().fullmatch(label.said)], "No button or page says this:")


def test_every_slot_of_terms_is_documented_and_no_other():
    page, known = DOCS / "terms/keys.md", _fields(*_forms(Slot)) - {"blank"}
    assert known - {one.said for one in quoted(page)} == set(), "enter it in docs/terms/keys.md"
    allowed = {*known, *HEADS, *VOTES, "meeting", "remote", "urgent"}
    assert cells(page, 0) - allowed == set(), "the first column names slots of bot/rules/schema"
    assert {*TermsForm.model_fields} <= cells(page, 0) | {"meetings", "duties", "ladder"}
    assert {*HEADS, *VOTES} <= {one.said for one in quoted(page)}, "and what a rule can count"


def test_every_duty_that_quorate_knows_is_listed():
    named = {one.said for one in quoted(DOCS / "terms/keys.md")}
    assert {*NAMED_DUTIES} - named == set(), "enter it in docs/terms/keys.md, under “Tasks”"


def _left_out():
    """Each slot that means something when it is left out, as it would be written; what has one value needs no word."""
    for one in _forms(Slot):
        for name, field in one.model_fields.items():
            value, several = field.default, len(get_args(field.annotation)) != 1
            if value in (None, False, "", (), 0) or not isinstance(value, str | int | tuple) or not several:
                continue
            words = f"[{', '.join(value)}]" if isinstance(value, tuple) else str(value).replace("True", "true")
            yield field.alias or name, words


def test_what_a_slot_means_when_it_is_left_out_stands_in_its_row():
    rows = [line for line in prose(DOCS / "terms/keys.md").splitlines() if line.startswith("| ")]
    lacking = [
        (name, words)
        for name, words in _left_out()
        if not any(
            f"`{name}`" in row and (f"default `{words}`" in row or f"`{words}` (default)" in row) for row in rows
        )
    ]
    assert lacking == [], "say it in docs/terms/keys.md"


def _rows(page):
    """By what stands in the first cell: everything that stands in backquotes in each row that has it there."""
    rows = {}
    for line in prose(page).splitlines():
        if line.startswith("| `"):
            first, *rest = line.strip("| ").split(" | ")
            for name in re.findall(r"`([^`]+)`", first):
                rows.setdefault(name, []).append(set(re.findall(r"`([^`]+)`", " ".join(rest))))
    return rows


CASE_PAGE = DOCS / "terms/cases.md"


def test_every_act_of_a_case_is_documented_with_exactly_the_facts_that_it_takes():
    rows = _rows(CASE_PAGE)
    facts = {act: _fields(one) for act, one in form.ACTS.items()}
    assert {act: rows.get(act, [set()])[0] & set().union(*facts.values()) for act in facts} == facts


def test_every_kind_of_case_is_documented_with_what_it_states_and_what_it_expects():
    rows = _rows(CASE_PAGE)
    for name, one in form.KINDS.items():
        stated = one.model_fields[name].annotation
        told = {"by", "with"} if name == "act" else _fields(stated)
        expected = form.ActExpectation if name == "act" else one.model_fields["expect"].annotation
        assert rows[name][0] == told | _fields(expected), f"enter it in docs/terms/cases.md: {name}"


def test_every_fact_beside_a_decision_and_every_key_that_it_expects_has_its_row():
    beside = _fields(form.DecisionCase) - {"name", "clause", "decision", "expect"}
    facts = _fields(form.DecisionFacts, form.DecisionExpectation)
    rows = _rows(CASE_PAGE)
    assert (beside | facts) - rows.keys() == set()
    assert {*get_args(form.Why)} <= rows.keys(), "and why a ballot is refused"
    assert {one.value for one in Result} <= rows["result"][0]
    assert {one.value for one in Waiting} <= rows["waiting_for"][0]
    inner = _fields(form.ActingFacts, form.ProxyFacts)
    assert all(f"{one}:" in prose(CASE_PAGE) for one in inner), "and what a proxy or an alternate is told of"


def test_every_key_of_a_file_of_bodies_is_documented_and_no_other():
    told = {one.said for one in quoted(DOCS / "administration/importing.md")}
    assert _fields(adoption.BodyEntry, adoption.MeetingEntry, adoption.ContactEntry) - told == set(), (
        "enter it in docs/administration/importing.md"
    )


def test_every_result_is_documented():
    assert {*Result, IN_DOUBT} == cells(DOCS / "reference/statuses.md", 5), "enter it in docs/reference/statuses.md"


def test_every_status_code_of_a_decision_is_in_the_table_of_statuses():
    assert {*Status} - {Status.IMPORTED} == cells(DOCS / "reference/statuses.md", 4)


def test_every_metric_is_documented_and_no_other():
    known = {f"{one.name}_total" if one.type == "counter" else one.name for one in Metrics().registry.collect()}
    assert known == {one.said for one in found(r"`(quorate_\w+)`", DOCS / "administration/running.md")}, (
        "docs/administration/running.md lists each"
    )


@pytest.mark.parametrize("name", PRESETS)
def test_the_weathers_of_the_rehearsal_are_documented(name):
    _, hint, _ = PRESETS[name]
    assert f"| {PRESETS[name][0]} | {hint} |" in prose(DOCS / "guides/demo.md"), "docs/guides/demo.md: “Faults”"


def test_every_section_of_the_bench_is_documented():
    assert {one.said for one in found(r"BENCH=([a-z-]+)", DOCS / "reference/figures.md")} == SECTIONS.keys()


def test_no_measured_figure_stands_anywhere_else():
    figures = set(re.findall(r"\d[\d,.]* (?:ms|µs|votes a second)", text_of(DOCS / "reference/figures.md")))
    others = [
        one
        for page in PAGES
        if page.name != "figures.md"
        for one in found(r"(\d[\d,.]* (?:ms|µs|votes a second))", page)
    ]
    no([one for one in others if one.said in figures], "Link to docs/reference/figures.md instead:")


def test_the_readme_quotes_its_headline_figures_from_the_figures_page():
    section = text_of(DOCS.parent / "README.md").partition("## Figures\n")[2].partition("\n## ")[0]
    headlines = re.findall(r"\*\*(.+?)\*\*", section)
    page = text_of(DOCS / "reference/figures.md")
    assert headlines
    assert [figure for figure in headlines if f" {figure} " not in page] == []
