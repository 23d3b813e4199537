"""What every stored row promises to services, although it is a SQLModel model."""

import pickle
from dataclasses import asdict, dataclass, replace
from datetime import timedelta

import pytest
from pydantic import TypeAdapter, ValidationError

from bot.rules.terms.titles import Title
from storage import tables
from storage.facts import Body, Decision, Person, PersonKind, Presence
from storage.facts.base import Fact, columns_of
from storage.facts.petitions import Petition, Wanted
from storage.facts.practices import Practice
from tests.support.storage.acting import AT, BODY, DECISION, TEAM, ask, do

GWEN = Person(team=TEAM, id="U50", name="Gwen")
PETITION = Petition(team=TEAM, id="P1", body=BODY, wants=Wanted.MEETING, title="Roof", asked_by="U1", asked_at=AT)


@dataclass(frozen=True)
class Result:
    petition: Petition


def test_every_fact_has_one_listed_table_with_a_column_for_each_field():
    assert Practice in Fact.__subclasses__()
    for model in Fact.__subclasses__():
        (table,) = (table for table in model.__subclasses__() if hasattr(table, "__table__"))
        assert getattr(tables, table.__name__) is table
        assert tuple(column.name for column in columns_of(model)) == model.field_names
        assert model.__pydantic_fields_complete__, f"Import the types of {model.__name__} at run time"


def test_a_row_is_frozen_and_is_compared_and_hashed_by_value():
    with pytest.raises(ValidationError, match="frozen"):
        GWEN.name = "Other"
    read = Person.from_row((TEAM, "U50", "Gwen", "Europe/London", "en", PersonKind.MEMBER, "all", False))
    assert {GWEN, read, replace(GWEN, name="Gwen"), pickle.loads(pickle.dumps(read))} == {GWEN}  # noqa: S301 - our own
    assert replace(GWEN, name="Other") != GWEN


def test_a_missing_or_misspelt_field_is_refused():
    with pytest.raises(TypeError, match="fields: name"):
        Person(team=TEAM, id="U50")
    with pytest.raises(TypeError, match="fields: nmae"):
        replace(GWEN, nmae="Other")
    with pytest.raises(TypeError, match="fields: nmae"):
        GWEN.model_copy(update={"nmae": "Other"})


def test_a_title_keeps_its_translations():
    assert replace(PETITION, title=Title("Roof", {"cy": "To"})).title.elsewhere == {"cy": "To"}


def test_a_row_inside_a_result_is_stored_and_read_back_with_its_types():
    adapter = TypeAdapter(Result)
    read = adapter.validate_json(adapter.dump_json(Result(PETITION))).petition
    assert read == PETITION
    assert read.wants is Wanted.MEETING
    assert asdict(Result(read))["petition"]["asked_at"] == AT


async def test_rows_are_added_found_listed_in_order_and_updated(voting):
    earlier = replace(PETITION, id="P2", asked_at=AT - timedelta(days=1), asked_by="U2")
    await do(voting, lambda tx: tx.add(PETITION))
    await do(voting, lambda tx: tx.add(earlier))
    await do(voting, lambda tx: tx.update(Petition, "P1", became="M1"))
    updated = replace(PETITION, became="M1")
    assert await ask(voting, lambda tx: (tx.get(Petition, "P1"), tx.get(Petition, "P9"))) == (updated, None)
    assert await ask(voting, lambda tx: tx.all(Petition, body=BODY)) == (earlier, updated)
    assert await ask(voting, lambda tx: tx.all(Petition, body=BODY, asked_by="U2")) == (earlier,)


async def test_what_would_skip_a_rule_or_name_no_field_is_refused(voting):
    for error, message, attempt in (
        (AttributeError, "no nmae", lambda tx: tx.update(Body, BODY, nmae="Other")),
        (AttributeError, "no bdoy", lambda tx: tx.all(Petition, bdoy=BODY)),
        (ValueError, "workspace T9", lambda tx: tx.add(replace(PETITION, team="T9"))),
        (TypeError, "own methods", lambda tx: tx.get(Decision, DECISION)),
        (TypeError, "own methods", lambda tx: tx.add(tx.decision(DECISION))),
        (TypeError, "own methods", lambda tx: tx.update(Decision, DECISION, confidential="Staffing")),
        (TypeError, "named query", lambda tx: tx.all(Presence, meeting="M1")),
    ):
        with pytest.raises(error, match=message):
            await do(voting, attempt)
