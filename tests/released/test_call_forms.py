"""An old path that leads to a wrapper still accepts the calls that the second release took there."""

from dataclasses import dataclass, replace
from datetime import date
from importlib import import_module
from unittest.mock import Mock

import pytest
from pydantic import BaseModel, ValidationError
from sqlmodel import SQLModel

from bot.compat.calls import old_constructor_of, old_form_of, with_old_parameter
from bot.moved import NOW
from bot.rules.days.ladder import RungKind
from bot.rules.facts.problems import problems_of
from bot.rules.facts.record import FIRST_EDITION, Channel
from bot.terms.reading import load_terms
from tests.released.helpers.released_names import FIRST, RELEASES
from tests.released.old import old
from tests.released.snapshot import format_signature
from tests.support.views.duty_briefs import VOTE


def subtract(left, right):
    return left - right


def test_a_call_goes_to_the_form_that_accepts_it():
    call = old_form_of(subtract)(lambda number: -number)
    assert (call(5, 2), call(left=5, right=2), call(5), call(number=5)) == (3, 3, -5, -5)
    with pytest.raises(TypeError):
        call(1, 2, 3)


def test_a_parameter_has_either_name_but_not_both():
    call = with_old_parameter(subtract, "first", "left")
    assert (call(5, 2), call(left=5, right=2), call(first=5, right=2)) == (3, 3, 3)
    with pytest.raises(TypeError):
        call(first=5, left=5, right=2)


def test_an_old_class_stands_in_for_the_current_one():
    @dataclass(frozen=True, slots=True)
    class Point:
        x: int
        y: int

    stand_in = old_constructor_of(Point)(lambda x: Point(x, 0))
    assert (stand_in(1), stand_in(1, 2)) == (Point(1, 0), Point(1, 2))
    assert isinstance(Point(1, 2), stand_in)
    assert not isinstance((1, 2), stand_in)

    class Corner(stand_in):
        pass

    assert type(Corner(1, 2)) is Corner
    assert not isinstance(Point(1, 2), Corner)


def test_calls_that_differ_only_in_type_reach_the_current_form():
    class Form(BaseModel, extra="forbid"):
        title: str = ""

    with pytest.raises(ValidationError) as caught:
        Form(titel="x")
    assert old("rules.problems:problems_of")(caught.value, Form) == problems_of(caught.value, Form)
    entry = old("rehearsal.ledger:Entry")(1, 0.0, "chat.update", "bot", "c", True, *[None] * 7, (), ("F0",), False)
    assert (entry.files, entry.answered) == (("F0",), False)
    message = old("rehearsal.state:Message")("C0", "1.0", "U0", "Hello", [], [{"id": "F0"}], "B0")
    assert (message.files, message.bot_id) == ([{"id": "F0"}], "B0")


def test_an_old_call_gets_the_values_that_old_rows_have():
    given = {"team": "T0", "person": "U0", "day": date(2026, 12, 1), "kind": RungKind.CHAIR}
    line_of = old("services.owed_duty:line_of")
    assert line_of(VOTE, **given) == replace(line_of(VOTE, **given, late=False), late=True)
    terms, signature = load_terms("cluster"), RELEASES[FIRST]["bot.rules.parts"]["Terms"]
    names = signature.removeprefix("(*, ").removesuffix(")").split(", ")
    assert old("rules.parts:Terms")(**{name: getattr(terms, name) for name in names}).edition == FIRST_EDITION


def test_every_table_row_can_be_built_from_its_old_columns():
    signatures = {
        old(f"storage.tables:{name}"): signature
        for name, signature in RELEASES[FIRST]["storage.tables"].items()
        if signature.startswith("(*, ") and "." not in name
    }
    rows = {row: signature for row, signature in signatures.items() if isinstance(row, type(SQLModel))}
    assert len(rows) > 15
    for row, signature in rows.items():
        columns = signature.removeprefix("(*, ").removesuffix(")").replace("=", "").split(", ")
        built = row(**{column: column for column in columns})
        assert [getattr(built, column) for column in columns] == columns


def test_every_public_wrapper_is_reached_through_the_table():
    """Otherwise a wrapper is dead code, and the old path leads straight to the current function."""
    for module in {location.partition(":")[0] for location in NOW.values() if location.startswith("bot.compat.")}:
        for name, value in vars(import_module(module)).items():
            if hasattr(value, "call_forms"):
                assert f"{module}:{name}" in NOW.values(), name
                assert format_signature(value.call_forms[0])


def test_a_wrapper_warns_without_pointing_at_itself():
    with pytest.warns(DeprecationWarning, match=r"^bot\.rules\.dates\.named_days is kept only for existing programs$"):
        _ = import_module("bot.rules.dates").named_days


@pytest.mark.parametrize(("in_favour", "carried"), [(8, False), (9, True), (10, True)])
def test_a_plan_needs_only_the_first_releases_arguments(in_favour, carried):
    """A cluster's spending needs 75%, which is 9 of 12."""
    plan = old("rules.reckoning:plan_of")(load_terms("cluster"), "financial", Channel.REMOTE)
    totals = {"for": in_favour, "against": 12 - in_favour}
    values = [totals.get(quantity.of, 12) for quantity in plan.quantities]
    assert (plan.votes_for(values), plan.vote.carried(values)) == (in_favour, carried)


async def test_delivery_takes_carried_in_either_position():
    delivery, shared, gate = old("delivery:Delivery"), (Mock(), Mock(), Mock(), False, True), Mock()
    first = delivery(*shared, [], set(), 1.0, 0.0, (0.0, 0), False, False, False, 7)
    assert (first.history, first.reasons, first.carried, first.under_way) == (False, True, 7, False)
    assert delivery(*shared, [], carried=7).carried == 7
    second = delivery(*shared, gate, set(), {}, False, False, 7)
    assert (second.gate, second.carried) == (gate, 7)


def test_a_stage_takes_posted_at_in_either_position():
    stage, shared, times, files = old("rehearsal.stage:Stage"), [None] * 9, {"C0": 1.5}, {"F0": object()}
    built = [stage(*shared, times), stage(*shared, files), stage(*shared, {}, times)]
    assert [(each.files, each.posted_at) for each in built] == [({}, times), (files, {}), ({}, times)]
