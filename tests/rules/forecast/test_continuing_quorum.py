"""A forecast uses the quorum to continue only at a meeting that has already been quorate."""

import pytest

from bot.rules.facts.record import EDITION
from bot.rules.forecast.certainty import plan_of
from tests.rules.small_body import small
from tests.support.rules.bodies import MEETING, REMOTE

QUORUM = (
    '{to_decide: {clause: "2", words: x, rule: {count: present, at_least: 3}}, '
    'to_go_on: {clause: "3", words: x, rule: {count: present, at_least: 2}}}'
)


@pytest.mark.parametrize(
    ("channel", "had_quorum", "needed"), [(MEETING, True, 2), (MEETING, False, 3), (REMOTE, True, 3)]
)
@pytest.mark.parametrize(("offset", "quorate"), [(-1, False), (0, True), (1, True)])
def test_fewer_members_are_needed_once_a_meeting_has_been_quorate(channel, had_quorum, needed, offset, quorate):
    plan = plan_of(small(quorum=QUORUM), "ordinary", channel, EDITION, "chair", had_quorum=had_quorum)
    totals = [needed + offset if "present" in quantity.parts else 0 for quantity in plan.quantities]
    assert plan.quorum(totals) is quorate
