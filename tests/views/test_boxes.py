"""A long text is shown in boxes that Slack accepts, and is read back unchanged."""

import pytest

from bot.handlers.core.interactions import from_action, from_view
from bot.text import width, words
from bot.views.components.form import Field, join_boxes, read_boxes, render_boxes
from bot.views.console.forms import list_unsaved_messages
from tests.support.views.reading import read

FIELD = Field(name="note", label="Notes", optional=True)
TEXTS = {
    "paragraphs": "\n\n".join(f"{number} {'word ' * 300}end" for number in range(13)),
    "lines": "\n".join(f"Line {number}" for number in range(2000)),
    "one paragraph": " ".join(f"w{number}" for number in range(3500)),
    "one word": "x" * 20_000,
    "emoji": "😀" * 10_000,
}


def render(text, before=None):
    return render_boxes(FIELD, text, words("en"), before)


def make_view(blocks, *typed):
    values = {
        block["block_id"]: {block["element"]["action_id"]: {"value": text}}
        for block, text in zip(blocks, typed, strict=False)
    }
    return {"id": "V1", "callback_id": "form", "blocks": blocks, "state": {"values": values}}


@pytest.mark.parametrize("text", TEXTS.values(), ids=TEXTS)
def test_stored_notes_are_split_to_fit_and_read_back_whole(text):
    blocks = render(text)
    shown = [block["element"].get("initial_value", "") for block in blocks]
    assert max(map(width, shown)) <= 3000
    tap = from_view({"user": {"id": "U1"}, "view": make_view(blocks, *shown)}, {})
    assert tap.all_entered == tap.prefilled == {"note": text}


@pytest.mark.parametrize("text", TEXTS.values(), ids=TEXTS)
def test_notes_that_were_not_saved_are_sent_back_whole(text):
    lines = [line for message in list_unsaved_messages(text, words("en")) for line in read(message.blocks[1:])]
    assert "".join("".join(lines).replace("> ", "").split()) == "".join(text.split())


def test_an_added_box_starts_a_line_unless_the_last_was_filled_to_the_end():
    assert join_boxes({"note": "a" * 2999, "note+2": "b"}) == "a" * 2999 + "\nb"
    assert join_boxes({"note": "a" * 3000, "note+2": "b"}) == "a" * 3000 + "b"


def test_a_box_is_reset_only_by_someone_elses_text():
    empty = render("")
    mine = read_boxes(make_view(empty, "Mine "))["note"]
    saved = render("Mine", mine)
    assert saved[0]["element"]["action_id"] == mine.action
    assert render("Mine\nTheirs", mine)[0]["element"]["action_id"] != mine.action
    deleted = render("", read_boxes(make_view(saved, "Mine "))["note"])
    assert deleted[0]["element"]["action_id"] != mine.action


def test_a_field_that_an_earlier_release_posted_is_still_read():
    element = {"type": "plain_text_input", "action_id": "note", "max_length": 1500, "initial_value": "Old"}
    view = make_view([{"type": "input", "block_id": "note", "element": element}], "New")
    tap = from_view({"user": {"id": "U1"}, "view": view}, {})
    assert (tap.entered("note"), tap.prefilled, tap.unanswered) == ("New", {"note": "Old"}, ())


def test_a_press_ignores_a_value_under_an_action_id_that_the_form_no_longer_shows():
    view = {**make_view(render("Earlier"), "Earlier"), "blocks": render("Now")}
    assert from_action({"user": {"id": "U1"}, "view": view, "actions": [{"action_id": "a"}]}, {}).all_entered == {}
