"""The three declaration forms of earlier releases render the one form, with the right subject preset."""

from __future__ import annotations

from bot.compat import declarations
from bot.services.conflicts.items_ahead import ItemToDeclareOn
from bot.text import words
from tests.support.views import briefs as b
from tests.support.views import interest_briefs as i


def read_presets(view):
    elements = {block["block_id"]: block["element"] for block in view["blocks"] if block["type"] == "input"}
    return {
        name: element["initial_option"]["value"] for name, element in elements.items() if "initial_option" in element
    }


def test_the_form_for_a_vote():
    view = declarations.conflict(b.opened(reader=b.reader()), words(), entered={"kind": "personal"})
    assert read_presets(view) == {"about": "vote:D000000001", "kind": "personal"}
    attendee = b.opened(reader=b.reader("finance", attendee="finance", owes=False))
    assert "submit" not in declarations.conflict(attendee, words())


def test_the_form_for_the_register():
    view = declarations.declaring_in_register([i.place(), i.place(id="B1", name="Other")], words(), chosen="B1")
    assert read_presets(view) == {"body": "B1", "about": "register"}


def test_the_form_for_an_agenda_item():
    item = ItemToDeclareOn(item="A1", title="Flu clinics", held_at=b.CLOSES, zone="Europe/London")
    assert read_presets(declarations.declaring_on_item([item], words())) == {"about": "meeting:", "item": "A1"}


def test_the_confirmation():
    assert "will rule on whether you can vote." in declarations.declared("U0LEAD", "chair", b.terms(), words())
    assert "No one is available to rule" in declarations.declared(None, "", b.terms(), words())
