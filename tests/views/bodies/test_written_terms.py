"""The terms of reference as a member reads them: every clause in its order, with how doubtful words are read."""

import json

import pytest

from bot.rules.editing.edit import Written
from bot.rules.terms.bands import find_band, get_class_title
from bot.rules.terms.reading import read_terms
from bot.terms.reading import load_terms
from bot.text import words
from bot.views.bodies.rules import Describer, list_rules
from bot.views.bodies.terms import _place, written_terms
from tests.support.rules.editing import editing
from tests.support.services.world import FILL, terms_data
from tests.support.views.reading import read


def brief_of(terms):
    """What the page asks of a body: its terms, its name, and what it entered of guidance."""
    body = type("Body", (), {"name": "The Body"})
    return type("Brief", (), {"terms": terms, "body": body, "guidance": {}, "coming": (), "may_appoint": False})


def test_clauses_follow_each_other_as_in_the_document():
    clauses = ["version", "3.2.10", "", "3.2.9", "App 1", "3.2", "10", "2"]
    assert sorted(clauses, key=_place) == ["2", "3.2", "3.2.9", "3.2.10", "10", "App 1", "version", ""]


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("name", ["cluster", "pcpg", "pmg"])
def test_each_clause_and_reading_of_the_shipped_terms_is_there(name, language):
    terms = load_terms(name)
    page = written_terms(brief_of(terms), words(language))
    said = json.dumps(page, ensure_ascii=False)
    assert len(page["blocks"]) <= 100
    version = {"en": '"Version: "', "cy": '"Fersiwn: "'}[language]
    assert all((version if clause == "version" else f' {clause}: "') in said for clause in terms.clauses)
    assert all(reading.words[:40].replace('"', '\\"') in said for reading in terms.readings.values())


def test_what_the_body_filled_in_stands_under_its_clause():
    fill = {
        "quorum": 8,
        "meeting_day": "Thursday",
        "chair": "director-of-public-health",
        "vice_chair": "county-director",
    }
    said = read(written_terms(brief_of(load_terms("pcpg", fill)), words("en"))["blocks"])
    assert any("A meeting quorum will be 8 of members." in line for line in said)
    assert "- On which day do meetings normally take place? Thursday" in said
    assert "- Which role is the Chair? Director of Public Health" in said
    assert not any("How many?" in line or "XXX" in line for line in said)
    assert not any("Which county?" in line for line in said)


def vary_cluster(**clause):
    """Two thirds are a quorum, and are needed to spend over £2,000."""
    written = editing.change(editing.load("cluster"), "quorum", share="two-thirds", **clause)
    return editing.change(written, "spending", larger="over", amount="2000", share="two-thirds")


def keep_old_citations(written):
    """Earlier forms left the model's clause on the quorum to meet, and on the majority that spending copied."""
    model, data = editing.load("cluster").data, json.loads(json.dumps(written.data))
    data["readings"] += [row for row in model["readings"] if row["name"] == "vacant-seats-leave-the-base"]
    data["quorum"]["to_meet"] = model["quorum"]["to_meet"]
    for kind in data["classes"][1:3]:
        kind["vote"] = model["classes"][0]["vote"]
    return Written(data=data, fill=written.fill)


@pytest.mark.parametrize("store", [lambda written: written, keep_old_citations])
def test_the_rules_in_force_come_first_and_a_changed_rule_has_none_of_the_models_wording(store):
    terms = editing.read(store(vary_cluster()))
    page = "\n".join(read(written_terms(brief_of(terms), words("en"))["blocks"]))
    rules, _, clauses = page.partition("These clauses also apply")
    assert (
        "8 of 12 members (at least two thirds of the members in post; never fewer than 4), including the Lead\n"
        in rules
    )
    assert (
        "7 of 12 in favour (more than half of those who can vote; vacancies don’t count), plus a signatory\n" in rules
    )
    assert (
        "Ordinary decisions: 7 of 12 in favour (more than half of those who can vote; vacancies don’t count) (clause 3.2.4)"
        in rules
    )
    assert "A proxy vote may be given." in clauses
    assert [
        old for old in ("a third", "75%", "may go ahead", "(clause 3.1.1)", "without a clause number") if old in page
    ] == []


def test_the_committees_own_clause_number_is_cited_without_the_models_text_for_that_number():
    terms = editing.read(vary_cluster(clause="5.6"))
    assert list_rules(terms, words())[0].lines == ["8 of 12 members, including the Lead (clause 5.6)"]
    assert {rule.clause for rule in terms.quorums.rules} == {"5.6"}
    assert "5.6" not in terms.clauses


def test_a_rule_that_was_switched_off_is_not_quoted_from_the_task_that_went_with_it():
    terms = editing.read(editing.change(editing.load("cluster"), "remote", ratified="no"))
    assert "3.2.6" not in terms.clauses
    assert "ratified-by-the-next-meeting" not in terms.readings


@pytest.mark.parametrize(("limit", "title"), [(3000, "Larger spending"), (1000, "Financial")])
def test_a_limit_on_chairs_action_is_not_shown_as_a_type_of_decision(limit, title):
    terms = editing.read(editing.change(vary_cluster(), "urgent", limit=str(limit)))
    rules = dict(list_rules(terms, words()))
    assert rules.keys() == dict(list_rules(editing.read(vary_cluster()), words())).keys()
    assert rules["Chair’s action"][-1] == f"Up to £{limit:,}"
    assert get_class_title(terms, find_band(terms, 100 * limit + 1).id) == title


def read_page(written, language="en"):
    return "\n".join(read(written_terms(brief_of(editing.read(written)), words(language))["blocks"]))


def test_a_chair_who_only_breaks_ties_is_left_out_as_in_a_real_vote():
    written = editing.change(editing.load("cluster"), "majority", tie="only-vote")
    written = editing.change(written, "remote", carries="half")
    written = editing.change(written, "spending", larger="over", amount="2000", share="two-thirds")
    said = read_page(written)
    assert "8 of 11 in favour (at least two thirds of those who can vote; vacancies don’t count)" in said
    assert "6 of 11 in favour (more than half of those who can vote; vacancies don’t count)" in said
    assert "The person in the chair votes only to break a tie" in said
    assert "y bydd y person yn y gadair yn pleidleisio" in read_page(written, "cy")


def test_parts_of_the_document_that_are_not_clauses_are_named():
    said = read_page(
        Written(data=editing.load("cluster").data, fill={"cluster_name": "Teifi", "agreed_on": "2026-06-10"})
    )
    assert "Title:" in said
    assert "End of the document:" in said


def test_deputies_without_a_vote_are_said_to_count_towards_the_quorum():
    data = editing.load("cluster").data
    said = read_page(Written(data={**data, "alternates": {**data["alternates"], "votes": False}}))
    assert "Deputies can’t vote\nDeputies count towards the quorum" in said


def test_a_share_of_all_members_is_shown_beside_a_share_of_those_who_can_vote():
    """Both need 7 of 12, but only the second falls when members are barred."""
    data = terms_data()
    parts = [{"count": "for", "more_than": "1/2", "of": base} for base in ("eligible", "in_post")]
    next(kind for kind in data["classes"] if kind["id"] == "financial")["vote"]["rule"] = {"all": parts}
    terms = read_terms(data, FILL | {"three_quarters": 7})
    described = Describer(terms, words(), gives_shares=True).describe(terms.classes["financial"].vote.condition)
    assert "more than half of those who can vote" in described
    assert "more than half of the members in post" in described
