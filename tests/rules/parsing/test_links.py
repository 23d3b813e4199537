"""Links are taken as they are copied, one a line; all other words stay as they are."""

import pytest

from bot.rules.parsing.text import link_typed, links_typed

ROTA, MAP = "https://example.org/rota", "https://example.org/map"


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        (f"{ROTA} {MAP}", f"{ROTA}\n{MAP}"),
        (f"Rota: {ROTA}, {MAP}", f"Rota: {ROTA}\n{MAP}"),
        (f"<{ROTA}|The rota>", f"The rota: {ROTA}"),
        (f"<{ROTA}>", ROTA),
        ("www.example.org/rota", ROTA.replace("//", "//www.")),
        (f"Room 2, or {ROTA}", f"Room 2, or {ROTA}"),
        ("*bold* <@U1> =HYPERLINK(1) %0A", "*bold* <@U1> =HYPERLINK(1) %0A"),
        ("The red folder\nin the office", "The red folder\nin the office"),
    ],
)
def test_each_link_is_on_a_line_of_its_own(typed, kept):
    assert links_typed(typed) == kept


def test_one_link_is_read_without_what_stands_around_it():
    assert [link_typed(typed) for typed in (f" “{ROTA}”. ", f"<{ROTA}|rota>", "the rota", f"{ROTA} {MAP}", "")] == [
        ROTA,
        ROTA,
        "",
        "",
        "",
    ]
