"""A week of the month has no effect on meetings that are held every few weeks."""

import pytest

from bot.rules.lint.settings import check_ignored
from bot.rules.schema.form import TermsForm
from tests.support.rules.proof.small import body


@pytest.mark.parametrize(("day", "codes"), [("thursday", []), ("second-thursday", ["week-of-month-unused"])])
def test_a_usual_day_is_reported_only_if_it_names_a_week(day, codes):
    rhythm = {"kind": "ordinary", "every_weeks": 6, "day": day}
    form = TermsForm.model_validate(body(6) | {"meetings": {"rhythm": rhythm}}, strict=False)
    assert [remark.kind for remark in check_ignored(form)] == codes
