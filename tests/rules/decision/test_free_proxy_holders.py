import pytest

from bot.rules.decision.rights import can_cast_free_proxy


@pytest.mark.parametrize(
    ("present", "acting", "expected"),
    [({"gp"}, (), True), ({"lead"}, (), False), ({"gp"}, {"gp"}, False), ({"gp", "lead"}, {"lead"}, True)],
)
def test_only_a_holder_who_is_there_in_person_casts_a_free_proxy(present, acting, expected):
    assert can_cast_free_proxy("gp", present, acting) is expected
