"""A key that the schema accepts must reach `Terms`. Most are copied whole; these tests cover those that are rebuilt."""

import ast
import inspect
import textwrap
from typing import get_args, get_type_hints

import pytest
from pydantic import BaseModel

from bot.rules.days.reminders import Ladder
from bot.rules.schema.basics import AnswerForm, BlankForm, BlankRef, Said
from bot.rules.schema.calendar import BodyLadderForm, LadderForm
from bot.rules.schema.counting import ConditionForm, FallbackForm, QuorumForm, RuleForm, TableRow, WhoForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import (
    AttendeeForm,
    ClassForm,
    EachForm,
    MoreMembersForm,
    OfficeForm,
    OrganisationForm,
    SeatForm,
)
from bot.rules.terms import building, reading
from bot.rules.terms.parts import Attendee, Blank, DecisionClass, Fallback, Quorums, Rule, Seat, Terms
from tests.support.type_graph import field_names

REBUILT = {
    # Schema model: (the class made from it, the function that makes it, keys that are used in some other way).
    ClassForm: (DecisionClass, building.build_class, "seconded only_in"),
    QuorumForm: (Quorums, building.build_quorums, "to_meet to_decide none"),
    FallbackForm: (Fallback, building.build_quorums, "rule clause words reading"),
    RuleForm: (Rule, building.build_rule, "rule"),
    SeatForm: (Seat, reading._seat, "each number skipped_numbers first_unnumbered weights"),
    AttendeeForm: (Attendee, reading._assemble, ""),
    BlankForm: (Blank, reading._blanks, "words reading confirms at_least at_most while_open every_channel"),
}
DISSOLVED = {
    # Schema models with no class of their own in `Terms`, and the keys of theirs that the builders handle.
    AnswerForm: "name title reading instead uncited_with",
    BlankRef: "blank",
    BodyLadderForm: " ".join([*field_names(Ladder), "of"]),
    ConditionForm: """
        all_ any_ not_ count who at_least more_than at_most fewer_than of of_who plus minus root rounded table each by
        each_organisation_at_most clause reading
    """,
    EachForm: "blank title",
    LadderForm: " ".join(field_names(Ladder)),
    MoreMembersForm: "clause words reading blank",
    OfficeForm: "clause words reading office seat apart_from",
    OrganisationForm: "id title weights",
    TableRow: "up_to number",
    WhoForm: "votes office classes organisations seats in_person",
}


def models_in(annotation):
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in get_args(annotation):
        yield from models_in(argument)


def test_every_top_level_key_is_a_field_of_terms():
    # Only the forms read `unanswered`, and a draft can't be sent until it is empty.
    dropped = set(TermsForm.model_fields) - field_names(Terms) - {"quorum", "more_members", "unanswered"}
    assert not dropped, f"Add {dropped} to Terms in {Terms.__module__}"


def test_every_nested_model_is_kept_whole_or_checked_below():
    waiting, checked = [TermsForm], {TermsForm}
    while waiting:
        model = waiting.pop()
        target = Terms if model is TermsForm else REBUILT.get(model, (None,))[0]
        hints = get_type_hints(target) if target else {}
        for name, field in model.model_fields.items():
            for nested in set(models_in(field.annotation)) - set(models_in(hints.get(name))) - checked:
                checked.add(nested)
                waiting.append(nested)
    assert checked - {TermsForm, Said, *REBUILT, *DISSOLVED} == set()


@pytest.mark.parametrize("model", REBUILT, ids=lambda model: model.__name__)
def test_every_key_of_a_rebuilt_model_is_carried_over(model):
    target, builder, used_otherwise = REBUILT[model]
    tree = ast.parse(textwrap.dedent(inspect.getsource(builder)))
    read = {node.attr for node in ast.walk(tree) if isinstance(node, ast.Attribute)}
    dropped = set(model.model_fields) - (field_names(target) & read) - set(used_otherwise.split())
    assert not dropped, f"Add {dropped} to {target.__name__}, and set it in {builder.__qualname__}"


@pytest.mark.parametrize("model", DISSOLVED, ids=lambda model: model.__name__)
def test_every_key_of_a_dissolved_model_is_handled(model):
    unknown = set(model.model_fields) ^ set(DISSOLVED[model].split())
    assert not unknown, f"Apply {unknown} in bot/rules/terms/, then list it in DISSOLVED"
