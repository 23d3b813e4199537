"""A worked example is left out if it would say nothing useful about the committee."""

import pytest

from bot.rules.editing.examples import Attendance, Tally, list_examples
from bot.rules.facts.record import Channel
from tests.rules.editing.sections import build_type, cite, vary_own
from tests.support.rules.editing.editing import read


def list_situations(written):
    return [example.situation for example in list_examples(read(written))]


@pytest.mark.parametrize(
    ("size", "has_examples"), [(1, False), (2, True), (3, True), (59, True), (60, True), (61, False)]
)
def test_votes_are_shown_for_two_to_sixty_members(size, has_examples):
    members = [{"id": f"member-{at}", "title": f"Member {at}"} for at in range(1, size)]
    assert bool(list_situations(vary_own(seats=[{"id": "chair", "title": "Chair"}, *members]))) is has_examples


def test_a_committee_that_decides_only_between_meetings_has_one_example():
    written = vary_own(channels={"meeting": {"allowed": False}, "remote": {"allowed": True, "opened_by": ["chair"]}})
    assert list_situations(written) == [Tally(4, 3, 1, Channel.REMOTE)]


def test_no_cost_is_shown_without_a_type_for_spending():
    assert list_situations(vary_own(classes=[build_type("ordinary")]))[1:] == [Tally(4, 3, 1), Tally(4, 4, 0)]


@pytest.mark.parametrize(("quorum", "shown"), [(7, [7]), (8, [8]), (9, [])])
def test_attendance_is_shown_only_if_eight_members_can_meet_the_quorum(quorum, shown):
    situations = list_situations(vary_own(quorum={"to_meet": cite(count="present", at_least=quorum)}))
    assert [len(case.present) for case in situations if isinstance(case, Attendance)] == shown
