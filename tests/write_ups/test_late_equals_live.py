"""A meeting that is written up later has the record that it would have had live."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.description import Gap, make_gap, make_meeting
from tests.write_ups.entering import enter_meeting
from tests.write_ups.helpers.late_equals_live import YEAR_END
from tests.write_ups.record import compare_late_with_live, read_attendance_lines, read_record

LAST_DAY = date(2027, 3, 31)


@pytest.mark.parametrize("seed", [*range(3), *in_long_tier(range(3, 6))])
def test_late_equals_live(seed):
    meeting = make_meeting(seed)
    assert compare_late_with_live(meeting, make_gap(seed, meeting)) == {}


@pytest.mark.parametrize(
    "gap",
    [
        None,
        Gap(delay=timedelta(hours=15), replaced="dental"),
        Gap(delay=timedelta(days=40), replaced="medicines", has_new_terms=True),
    ],
)
def test_spending_agreed_on_31_march_belongs_to_that_year(gap):
    record = read_record(enter_meeting(YEAR_END, gap))
    assert record["refusals"] == []
    assert record["budgets"] == {"Old year": 41_000_00, "New year": 50_000_00}
    assert record["returns"] == {2026: [(LAST_DAY, 2, 9_000_00)], 2027: []}
    locum, clinics = record["financial logs"][2026][:2]
    assert (locum[0], locum[-2], clinics[0]) == (date(2027, 2, 15), LAST_DAY, LAST_DAY)
    assert [row[0] for row in record["register"]] == [LAST_DAY, LAST_DAY, date(2027, 2, 15)]
    assert record["cards"]["Flu clinics"] == record["decision log"]["Flu clinics"] == ["31 Mar"]
    assert record["results"]["Car parking"].votes_for == 10  # Eight members, a deputy and a proxy.
    assert "dental" in record["minutes"][0]


@pytest.mark.parametrize(
    ("delay", "left"),
    [(None, "left at 7.40pm, after"), (timedelta(hours=3), "left after"), (timedelta(days=2), "left after")],
)
def test_minutes_give_a_time_only_if_it_was_observed(delay, left):
    entry = enter_meeting(replace(YEAR_END, ratification=None), delay and Gap(delay=delay))
    assert f"ahp (Allied Health Professional Collaborative Lead; {left} item " in read_attendance_lines(entry)[0]
