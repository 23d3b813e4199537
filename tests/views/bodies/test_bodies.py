"""The forms in which a body is set up, its members, and what is told of its people, terms and channel."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.rules.facts.findings import Finding
from bot.services.bodies.members import Held
from bot.terms.reading import load_terms
from bot.views.bodies import setup as founding
from bot.views.bodies.setup import first_days
from bot.views.messages import RENDER
from bot.views.people import members
from storage.facts import PlaceKind
from tests.support.views import briefs as b
from tests.support.views.bodies.bodies import messages, views
from tests.support.views.body_briefs import SAY, brief, membership
from tests.support.views.reading import buttons, read
from tests.support.views.safe import HOSTILE, _no_harm


@pytest.mark.e2e
@pytest.mark.parametrize("own", [*HOSTILE, "Blaenau"], ids=lambda own: ascii(own[:20]))
def test_slack_takes_every_form_and_message_whatever_people_write(own):
    for name, view in views(own):
        check_view(view, kind="modal")
        _no_harm(name, view["blocks"])
    for name, message in messages(own):
        check_message(message.blocks)
        assert message.text.strip(), name
        _no_harm(name, message.blocks, message.text)


def test_every_message_says_something_of_its_own():
    said = {}
    for kind, message in messages("Blaenau"):
        assert "{" not in message.text
        said.setdefault(message.text, kind)
    assert len(said) > 20


def test_blanks_are_asked_in_their_kind():
    kinds = {
        one["block_id"]: one["element"]["type"]
        for number in (1, 2, 3)
        for one in founding.blanks(brief(source="pcpg"), SAY, number=number)["blocks"]
        if one["type"] == "input"
    }
    assert kinds["fill.chair"] == kinds["fill.executive_sponsor_organisation"] == "static_select"
    assert kinds["fill.county"] == kinds["fill.quorum"] == "plain_text_input"
    dated = founding.blanks(brief(), SAY)["blocks"]
    assert next(one for one in dated if one.get("block_id") == "fill.agreed_on")["element"]["type"] == "datepicker"


def test_what_was_entered_stands_there_again():
    fields = {one.get("block_id"): one for one in founding.people(brief(), SAY)["blocks"]}
    assert fields["seats.lead"]["element"]["initial_user"] == "U0LEAD"
    fields = {one.get("block_id"): one for one in founding.officers(brief(), SAY)["blocks"]}
    assert fields["officers.secretariat"]["element"]["initial_users"] == ["U0SIGNATORY"]
    assert fields["outside.signatory"]["element"]["initial_value"] == "Blaenau Cluster <ann@example.org>"


def test_the_offices_of_the_terms_are_asked_for_and_no_others():
    assert brief(source="pmg").offices == ("secretariat", "signatory", "authorised-officers", "pooled-fund-managers")
    assert brief().offices == ("secretariat", "signatory")


def test_errors_stand_at_their_fields_and_those_of_rows_at_the_roster():
    view = founding.people(brief(), SAY)
    errors = {
        "roster.3": Finding(code="row-place-missing", met=False, facts={"row": 3, "name": "Ann Lee"}),
        "roster.5": Finding(code="row-place-unknown", met=False, facts={"row": 5, "name": "dentl", "near": "dental"}),
        "seats.gp": Finding(code="holder-unknown", met=False, facts={"person": "U9"}),
    }
    said = founding.errors_at(errors, view, SAY)
    assert said["roster"] == (
        "Row 3: Ann Lee has no role. Row 5: there’s no role called “dentl”. The closest is “dental”."
    )
    assert "isn’t an active member" in said["seats.gp"]


def test_members_begins_with_what_is_wanting():
    said = read(members.members([membership()], SAY).blocks)
    assert said[:4] == [
        "Members of Blaenau Cluster",
        "- 10 vacancies",
        "- 1 member has no deputy",
        "- Lead in post since 1 Apr 2026",
    ]
    assert "- Cluster Lead: @U0LEAD, since 1 Apr 2026, until 31 Mar 2027. Deputy: @U0ALTERNATE1" in said
    assert any(line.startswith("- Dental Collaborative Lead: @U0DENTAL (account closed)") for line in said)


def test_only_those_in_charge_get_the_buttons_to_change_anything():
    drawn = members.members([dataclasses.replace(membership(), may_appoint=False)], SAY)
    assert [one["action_id"] for one in buttons(drawn.blocks)] == ["terms.read"]


@pytest.mark.parametrize("why", ["archived", "removed", "gone"])
def test_an_officer_learns_what_is_the_matter_that_votes_go_on_and_how_to_mend_it(why):
    said = read(RENDER["channel-alert"](None, {"body_name": "Blaenau", "key": "blaenau", "why": why}, SAY).blocks)
    assert len(said) == 4
    assert said[3].startswith("Open votes continue.")
    assert "/quorate move blaenau" in said[2]


def test_a_card_that_comes_directly_has_the_buttons_and_is_not_sent_to_who_has_voted():
    drawn = RENDER["card-direct"](b.opened(reader=b.reader()), {}, SAY)
    assert [one["action_id"] for one in buttons(drawn.blocks)][:3] == ["vote.for", "vote.against", "vote.abstain"]
    assert RENDER["card-direct"](b.opened(reader=b.reader(owes=False)), {}, SAY) is None
    assert RENDER["card-direct"](b.closed(reader=b.reader()), {}, SAY) is None


def test_first_days_ask_for_everybody_and_for_each_holder_by_place_and_name():
    view = first_days(brief(), SAY)
    asked = {one["block_id"]: one for one in view["blocks"] if one["type"] == "input"}
    assert list(asked) == ["since.all", "since.seats.lead", "since.officers.secretariat.U0SIGNATORY"]
    assert asked["since.all"]["element"]["initial_date"] == "2026-05-05"
    assert asked["since.seats.lead"]["label"]["text"] == "Cluster Lead: Blaenau Cluster"
    assert asked["since.seats.lead"]["element"]["initial_date"] == "2026-04-01"
    assert "initial_date" not in asked["since.officers.secretariat.U0SIGNATORY"]["element"]
    assert all(one["optional"] for one in asked.values())


def test_people_outside_are_offered_by_office_name_and_address():
    view = members.keeping(membership("Ann Lee"), SAY)
    (who,) = (one for one in view["blocks"] if one.get("block_id") == "contact")
    assert [one["text"]["text"] for one in who["element"]["options"]] == [
        "Someone new",
        "Authorised signatory: Ann Lee (ann@example.org)",
    ]


def test_the_list_of_members_tells_who_has_an_office_and_who_has_no_vote():
    pmg = load_terms("pmg")
    places = tuple(
        Held(kind=PlaceKind.SEAT, place=seat.id, title=seat.title, people=("U0GP",)) for seat in pmg.seats[:3]
    )
    brief = dataclasses.replace(membership(), terms=pmg, places=places)
    said = read(members.members([brief], SAY).blocks)
    assert (
        "- CCG Chief Operating Officer / Director of Adult Social Care Services: @U0GP. Alternate chair. No vote"
        in said
    )
    assert "- CCG Chief Finance Officer: @U0GP" in said
    assert "- Council Chief Executive: @U0GP. Alternate chair" in said
