"""A Welsh reader meets the names of the terms in Welsh wherever they stand, and an English reader as they were."""

import re

import pytest

from bot.rules.facts.findings import Finding
from bot.services.duties.home import HomeRole
from bot.text import tongues, words
from bot.views.components import pages as pages_views
from bot.views.duties.home import render_roles
from bot.views.messages import render
from bot.views.people.absences import render_form
from bot.views.votes import explanation as pages
from tests.support.views import away_briefs, every
from tests.support.views import briefs as b
from tests.support.views.bodies import bodies as bodies_helpers
from tests.support.views.meetings import meetings as meetings_helpers
from tests.support.views.reading import read
from tests.views.helpers.languages import SPEAKING

CY = words("cy")
DRAWING = (every, bodies_helpers, meetings_helpers)


def shown(kind, brief, data=None, language="cy"):
    return "\n".join(read(render(kind, brief, data or {}, tongues(language)).blocks))


def test_a_card_names_a_role_in_welsh():
    said = shown("card", b.opened(seats=b.seats(recused=("dental",))))
    assert "Arweinydd Cydweithredol Deintyddol" in said


def test_a_receipt_names_the_vacant_seat_for_which_an_alternate_voted():
    receipt = {"ballot": "7Q3F-2K", "seat": "dental", "capacity": "alternate", "choice": "for"}
    vacant = b.opened(seats=b.seats(vacant=("dental",)))
    assert "ar ran Arweinydd Cydweithredol Deintyddol" in shown("receipt", vacant, receipt)


def test_a_refusal_names_the_seat():
    finding = Finding(code="not-your-seat", met=False, facts={"seat": "dental"})
    said = " ".join(read(pages_views.refusal(finding, b.terms(), CY)["blocks"]))
    assert "Nid ydych yn dirprwyo ar ran Arweinydd Cydweithredol Deintyddol" in said


def test_a_result_gives_each_seat_with_its_vote():
    said = "\n".join(read(pages.explanation(b.closed(), CY)["blocks"]))
    assert re.search(r"O blaid \(\d+\)\n.*Arweinydd Cydweithredol Meddygon Teulu", said)
    assert "Collaborative Lead" not in said


def test_a_form_offers_members_by_their_seats():
    options = [line for line in read(render_form(away_briefs.for_vote(), CY, "proxy")["blocks"]) if line[:3] == "( )"]
    assert "( ) Cynrychiolydd y Trydydd Sector" in options


def test_home_says_where_the_reader_sits():
    role = HomeRole(body=b.body(), terms=b.terms(), seats=("dental",))
    assert "Arweinydd Cydweithredol Deintyddol" in " ".join(read(render_roles([role], {}, CY)))


def test_a_channel_that_reads_both_has_each_name_in_its_own_half():
    above, below = shown("card", b.opened(seats=b.seats(recused=("dental",))), language="both").split(
        "Wound-care clinic\n"
    )[1:3]
    assert ("Deintyddol" in above, "Dental" in above) == (True, False)
    assert ("Deintyddol" in below, "Dental" in below) == (False, True)


@pytest.fixture
def in_welsh(monkeypatch):
    for module in SPEAKING:
        monkeypatch.setattr(module, "SAY", CY)


def _texts(node):
    if isinstance(node, str):
        yield node
    elif isinstance(node, dict | list):
        is_option = isinstance(node, dict) and {"text", "value"} == node.keys()  # Its value is not shown.
        for one in [node["text"]] if is_option else node.values() if isinstance(node, dict) else node:
            yield from _texts(one)


def test_no_message_and_no_form_in_welsh_has_an_english_title(in_welsh):
    """But where the terms themselves are quoted: their clauses, and the questions of their blanks."""
    known = [b.terms(name) for name in ("cluster", "pcpg", "pmg")]
    quoted = {said for terms in known for said in (*terms.clauses.values(), *(one.question for one in terms.blanks))}
    titles = "|".join(re.escape(title) for terms in known for title in terms.titles["cy"])
    english = re.compile(rf"\b({titles})\b")
    found = set()
    for module in DRAWING:
        drawn_here = [(name, [one.text, one.blocks]) for name, one in module.messages("Clinic")]
        for name, made in [*drawn_here, *module.views("Clinic")]:
            for text in _texts(made):
                for quote in quoted:
                    text = text.replace(quote, "")  # noqa: PLW2901  the same text, with less in it
                found |= {(name, title) for title in english.findall(text)}
    assert found == set()
