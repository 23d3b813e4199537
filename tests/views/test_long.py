"""What is long comes whole, in pieces that Slack takes; what Slack still finds too long says its beginning."""

import dataclasses
import re

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.text import width, words
from bot.views.components import blocks
from bot.views.components.blocks import PIECE, Message, bullets, characters, in_pieces, paragraph, quote, rich, shorter
from bot.views.decisions.card import card
from bot.views.votes import explanation as pages
from tests.support.views import briefs as b
from tests.support.views.reading import buttons
from tests.support.views.safe import HOSTILE, _no_harm

SAY = words()


def test_in_a_body_of_290_the_page_names_sixty_and_counts_the_rest():
    seat = b.seats()[1]
    many = tuple(dataclasses.replace(seat, person=f"U0M{n:03}") for n in range(290))
    view = pages.needed(b.opened(seats=many), SAY)
    check_view(view, kind="modal")
    assert max(characters(block) for block in view["blocks"]) <= 3000
    assert {f"U0M{n:03}" for n in range(60)} == set(re.findall("U0M[0-9]{3}", str(view)))
    assert "and 230 more" in str(view)


@pytest.mark.parametrize("numbered", [False, True])
def test_a_long_block_is_the_same_in_pieces(numbered):
    lines = [f"Line {n} " + "x" * 90 for n in range(200)]
    whole = {
        **rich(paragraph("First", bold=True), bullets(lines, numbered=numbered), quote("q" * 2000), paragraph("Last")),
        "block_id": "b",
    }
    pieces = in_pieces(whole)
    assert len(pieces) > 5
    assert len({piece["block_id"] for piece in pieces}) == len(pieces)
    assert max(map(characters, pieces)) <= PIECE
    assert sum(map(characters, pieces)) == characters(whole)
    check_message(pieces[:4])
    lists = [part for piece in pieces for part in piece["elements"] if part["type"] == "rich_text_list"]
    assert [line["elements"][0]["text"] for part in lists for line in part["elements"]] == lines
    counted = 0
    for part in lists:
        assert part.get("offset", 0) == (counted if numbered else 0)
        counted += len(part["elements"])
    assert in_pieces(rich(paragraph("short"))) == [rich(paragraph("short"))]


@pytest.mark.parametrize("own", ["x" * 10_000, *HOSTILE], ids=lambda own: ascii(own[:12]))
def test_what_slack_finds_too_long_says_its_beginning_and_keeps_its_buttons(own):
    whole = card(b.opened(text=own, title=own), SAY)
    short = shorter(whole)
    check_message(short.blocks)
    _no_harm("shorter", short.blocks, short.text)
    assert buttons(short.blocks) == buttons(whole.blocks)


def test_half_of_a_long_message_is_left_and_it_says_so():
    whole = Message("x" * 3400, [rich(*(paragraph(f"{n} " + "x" * 90) for n in range(110)))])
    short = shorter(whole)
    assert 5000 < characters(short.blocks) < 6300
    assert width(short.text) < 1800
    assert short.blocks[-1] == rich(paragraph("…"))
    assert {block["type"] for block in short.blocks} == {"rich_text"}


def test_splitting_a_long_list_measures_each_item_at_most_twice(monkeypatch):
    block = blocks.rich(blocks.bullets([f"Member {number}" for number in range(1000)]))
    measured = []
    monkeypatch.setattr(blocks, "width", lambda text: measured.append(text) or len(text))
    sizes = [len(piece["elements"][0]["elements"]) for piece in in_pieces(block)]
    assert 1000 <= len(measured) <= 2 * 1000
    assert sum(sizes) == 1000
    assert min(sizes[:-1]) >= blocks.PIECE // len("Member 999")
