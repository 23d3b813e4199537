"""The line that a safeguard stops before is named, whatever kind of item it is."""

import pytest

from bot.services.agenda.sub_items import Extent
from bot.text import words
from bot.views.meetings.items import render_extent
from storage.facts import ItemKind
from tests.support.views.meetings.meeting_briefs import item
from tests.support.views.reading import read


@pytest.mark.parametrize("kind", [ItemKind.RATIFICATION, ItemKind.NOTING, ItemKind.STANDING])
def test_an_item_about_an_earlier_decision_is_named_without_its_title(kind):
    following = item("I2", kind, title="", decision="D1")
    extent = Extent(parts=(), stops_before=following, further=(), numbers={"I2": "5."})
    assert read(render_extent(extent, words("en"))) == ["Stops before: 5. An earlier decision"]
