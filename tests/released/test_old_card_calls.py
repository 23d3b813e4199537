"""Calls of the second release for parts of the vote card that it no longer has."""

from bot.services.record.disputes import Dispute
from bot.text import words
from tests.released.old import old
from tests.support.views import briefs
from tests.support.views.reading import read

WORDS = words()


def test_the_heading_and_the_proposal():
    brief = briefs.opened(papers="The rota")
    assert old("views.decisions.titles:heading")(brief, WORDS) == "Wound-care clinic: £12,500"
    shown = old("views.decisions.details:proposal")(brief, WORDS, "card-cut")
    assert read([shown]) == [f"> {briefs.TEXT}", "cluster-2026-3", "Papers: The rota"]
    asked = old("views.decisions.details:proposing")(brief, "Vote.", ["Soon."])
    assert read(asked.blocks) == ["Vote.", briefs.TEXT, "Soon."]


def test_what_stands_in_the_way_of_a_decision():
    hindrances = old("views.decisions.hindrances:hindrances")
    assert hindrances(briefs.closed(), WORDS) == []
    (line,) = hindrances(briefs.closed(dispute=Dispute(seats=("gp",), stands=False)), WORDS)
    assert "so it is disputed" in line
