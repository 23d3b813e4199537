"""Which roles are interchangeable, and the title that they share."""

from pathlib import Path

import yaml

import bot.terms
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.rules.terms.titles import RoleGroup, find_role_group, group_roles


def read_council(*seats: dict[str, object]) -> Terms:
    data = yaml.safe_load((Path(bot.terms.__file__).parent / "council.yaml").read_text(encoding="utf-8"))
    return read_terms(data | {"seats": [*data["seats"][:2], *seats]})


def test_copies_of_one_role_are_one_group() -> None:
    terms = read_council({"id": "councillor", "title": "Councillor", "number": 3})
    councillors = RoleGroup("Councillor", ("councillor-1", "councillor-2", "councillor-3"))
    assert group_roles(terms) == (RoleGroup("Chair", ("chair",)), RoleGroup("Vice Chair", ("vice-chair",)), councillors)
    assert find_role_group(terms, "councillor-2") == councillors
    assert find_role_group(terms, "clerk") is None


def test_roles_that_only_look_alike_are_not_interchangeable() -> None:
    terms = read_council(
        {"id": "voting", "title": "Councillor", "number": 2},
        {"id": "co-opted", "title": "Councillor", "number": 2, "votes": False},
        {"id": "voting-3", "title": "Councillor 3"},
    )
    assert [group.seats for group in group_roles(terms)[2:]] == [
        ("voting-1", "voting-2"),
        ("co-opted-1", "co-opted-2"),
        ("voting-3",),
    ]
