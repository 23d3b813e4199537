"""Setting a body up asks for what only the body knows, and has filled in the rest."""

from copy import deepcopy
from dataclasses import replace

import pytest

from bot.views.bodies import setup as founding
from bot.views.bodies.rule_changes import render_page
from tests.support.views.body_briefs import DATA, SAY, brief
from tests.support.views.reading import buttons, read


def test_a_number_that_the_terms_work_out_is_filled_in_to_be_confirmed():
    def field(**fill):
        blocks = founding.blanks(brief(fill=fill), SAY, number=2)["blocks"]
        return next(one for one in blocks if one.get("block_id") == "fill.three_quarters")

    assert field()["element"]["initial_value"] == "9"
    assert field()["hint"]["text"] == "Clause 3.2.4."
    other = field(three_quarters=10)
    assert (other["element"]["initial_value"], other["hint"]["text"]) == (
        "10",
        "Clause 3.2.4. The clause works out at 9.",
    )


def test_only_what_can_stay_empty_is_said_to_be_optional_unless_not_all_of_it_is_known_yet():
    def optional(**more):
        blocks = founding.blanks(brief(fill={}), SAY, **more)["blocks"]
        return {one["block_id"] for one in blocks if one["type"] == "input" and one["optional"]}

    assert optional() == {"fill.other_members", "fill.agreed_on", "fill.review_on"}
    assert {"fill.cluster_name", "fill.agreed_on"} <= optional(later=True)
    later = [
        [
            one["action_id"]
            for one in buttons(founding.blanks(brief(source="pcpg", fill={}), SAY, later=way, number=2)["blocks"])
        ]
        for way in (0, 1)
    ]
    assert later == [["setup.back", "setup.later"], ["setup.back"]]


def test_whoever_sets_a_body_up_without_a_seat_is_taken_to_be_its_secretariat():
    def secretariat(**changes):
        blocks = founding.officers(brief(officers={}, **changes), SAY)["blocks"]
        return next(one for one in blocks if one.get("block_id") == "officers.secretariat")

    assert secretariat()["element"]["initial_users"] == ["U0SIGNATORY"]
    assert secretariat()["optional"] is False
    assert "initial_users" not in secretariat(seats={"lead": "U0SIGNATORY"})["element"]


@pytest.mark.parametrize(
    ("secret", "lines"),
    [
        (0, ["Members can see how others voted."]),
        (1, ["Members can see how others voted, except in a secret vote."]),
        (3, []),
    ],
)
def test_votes_are_said_to_be_open_only_where_they_are(secret, lines):
    data = deepcopy(DATA["cluster"])
    for kind in data["classes"][:secret]:
        kind["shown"] = "never"
    draft = brief(terms=data)
    assert [line for line in read(render_page(draft, draft.terms, SAY)["blocks"]) if "others voted" in line] == lines


def test_the_officers_form_shows_every_office_whose_holders_it_would_replace():
    draft = brief(officers={"secretariat": ["U01"], "signatory": ["U31"]})
    draft = replace(draft, draft=replace(draft.draft, source=founding.ASKED))
    fields = {block.get("block_id"): block for block in founding.officers(draft, SAY)["blocks"]}
    assert fields["officers.signatory"]["element"]["initial_users"] == ["U31"]
