"""A validator's own failure is reported as a problem with the terms."""

from typing import Literal
from unittest.mock import Mock

import pytest
from pydantic import BaseModel, ValidationError

from bot.rules.facts.problems import problems_of
from bot.rules.schema.form import TermsForm
from bot.rules.terms.reading import TermsError, form_of


def test_a_type_error_in_a_validator_makes_the_terms_unreadable(monkeypatch):
    # pydantic lets a validator's TypeError through. No known terms cause one, so it is injected.
    monkeypatch.setattr(TermsForm, "model_validate_json", Mock(side_effect=TypeError("wrong type")))
    with pytest.raises(TermsError, match="cannot be read: wrong type"):
        form_of({"id": "hall"}, {})


def test_a_value_that_fits_none_of_its_types_is_one_problem():
    class Form(BaseModel):
        days: int | Literal["never"]

    with pytest.raises(ValidationError) as raised:
        Form.model_validate({"days": "soon"})
    (problem,) = problems_of(raised.value, Form)
    assert (problem.path, "number" in problem.message) == (("days",), True)
