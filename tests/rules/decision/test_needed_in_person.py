"""A member is needed in person only if no cover for them would give a quorum."""

import pytest

from bot.rules.decision.quorum_questions import find_needed_in_person
from tests.rules.small_body import small


def find_needed(rule):
    return find_needed_in_person(small(quorum=f'{{to_decide: {{clause: "2", words: x, rule: {rule}}}}}'))


def test_no_one_is_needed_in_person_if_a_deputy_would_count():
    assert find_needed("{count: present, who: {office: chair}, at_least: 1}") == set()


@pytest.mark.parametrize(("minimum", "needed"), [(1, set()), (2, {"union", "owner"}), (3, set())])
def test_both_staff_members_are_needed_only_if_their_coming_makes_the_difference(minimum, needed):
    assert find_needed(f"{{count: present, who: {{classes: [staff], in_person: true}}, at_least: {minimum}}}") == needed
