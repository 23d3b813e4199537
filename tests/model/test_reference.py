"""The reference model agrees with the worked cases, and stays independent of the product."""

import ast
from pathlib import Path

import pytest
import yaml

from tests.model.counting import COMMITTEES, Roll, count_consensus, count_vote, is_quorate

FOLDER = Path(__file__).parent
CASES = [
    pytest.param(COMMITTEES[name], case, id=case["name"])
    for name in COMMITTEES
    for case in yaml.safe_load((FOLDER.parent / "rules" / "cases" / f"{name}.yaml").read_text())["cases"]
    if "decision" in case and case["decision"].get("channel") != "urgent" and not {"casting", "ratified"} & set(case)
]


@pytest.mark.parametrize(("committee", "case"), CASES)
def test_the_model_counts_as_the_worked_cases_do(committee, case):
    deputies = case.get("alternates", {})
    not_notified = {seat for seat, deputy in deputies.items() if not deputy["notified"]}
    votes = {seat: choice for seat, choice in case.get("ballots", {}).items() if seat not in not_notified}
    instructed = {seat: proxy["instruct"] for seat, proxy in case.get("proxies", {}).items() if "instruct" in proxy}
    votes |= {seat: choice for seat, choice in instructed.items() if seat in deputies and seat in votes}
    roll = Roll(
        in_post=set(committee.seats) - set(case.get("vacant", ())),
        present={*case.get("present", ()), *votes, *deputies} - not_notified,
        votes=votes,
        proxies=instructed,
        recused=set(case.get("conflicts", ())),
        without_authority=set(case.get("lacks_authority", ())),
    )
    if "objects" in case:
        count = count_consensus(committee, roll, set(case["objects"]))
    else:
        is_spending = case["decision"]["class"] != "ordinary"
        count = count_vote(committee, roll, is_spending=is_spending, attempt=case["decision"].get("attempt", 1))
    figures = {
        "result": count.result,
        "quorate": is_quorate(committee, roll),
        "for": count.in_favour,
        "against": count.against,
        "abstain": count.abstaining,
        "needed": count.needed,
        "base": count.base,
    }
    expected = {key: value for key, value in case["expect"].items() if key in figures}
    assert {key: figures[key] for key in expected} == expected


@pytest.mark.parametrize("name", ["counting.py", "money.py", "reference.py"])
def test_the_model_imports_nothing_from_the_product(name):
    nodes = list(ast.walk(ast.parse((FOLDER / name).read_text())))
    modules = {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    modules |= {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    standard = {"collections.abc", "dataclasses", "datetime", "fractions", "itertools", "math"}
    assert modules <= {*standard, "tests.model.counting", "tests.model.money"}
