"""The list of rules is worked out from the terms of reference, whatever their source."""

import copy
from pathlib import Path

import pytest

from bot.rules.editing.edit import Written, list_questions
from bot.rules.terms.reading import read_terms
from bot.terms.reading import load_terms
from bot.terms.ten_answers import recover_answers
from bot.text import words
from bot.views.bodies.rule_changes import compare_topics, render_form
from bot.views.bodies.rules import list_rules
from tests.support.services.world import FILL, terms_data
from tests.support.ten_questions import ANSWERS, read_answered, read_committee

RULES = Path(__file__).parents[2] / "rules"
PUBLISHED = sorted(path for path in (RULES / "published").glob("*.yaml") if not path.stem.endswith("-cases"))


def rules_of(terms, **options):
    return {label: " / ".join(lines) for label, lines in list_rules(terms, words(), **options)}


def answered(**answers):
    return read_terms(read_answered(**answers))


def with_majority(rule, **changes):
    data = copy.deepcopy(dict(terms_data())) | changes
    data["classes"][0]["vote"]["rule"] = rule
    data["blanks"] = [blank for blank in data["blanks"] if blank["name"] not in {"majority", "majority_of"}]
    data["readings"] = [{key: reading[key] for key in ("name", "words")} for reading in data["readings"]]
    return rules_of(read_terms({**data, "titles": {}}))


def test_the_cluster():
    assert rules_of(load_terms("cluster", FILL)) == {
        "Quorum for decisions": "6 of 12 members, including the Lead (clause 3.1.1)",
        "Ordinary decisions": "7 of 12 in favour (clause 3.2.4)",
        "Spending": "9 of 12 in favour, plus a signatory (clause 3.2.4)",
        "Agreed in the plan (IMTP)": "Ratified at a meeting without a vote, plus a signatory (clause 3.2.3)"
        " / If a member calls a vote: 9 of 12 in favour (clause 3.2.4) / Between meetings: open for at least 1 day",
        "Tied vote": "The motion falls. No casting vote.",
        "Votes between meetings": "Open for at least 1 hour, then ratified at the next meeting (clause 3.2.6)"
        " / Closes early when everyone has voted, after a wait of 5 minutes",
        "Chair’s action": "Allowed if urgent. Spending needs a signatory (clause 3.2.8)",
        "Notice of meetings": "5 clear days, or 7 if extraordinary (Quorate’s reading of clauses 5.5, 5.1)",
        "Deadlines": "Papers: 5 clear days before the meeting (Quorate’s reading of clause 5.5)"
        " / Draft minutes: 7 days after the meeting (clause 5.6)",
        "Interests": "A member barred from voting doesn’t count towards the quorum (Quorate’s reading of clause 3.2.7)",
        "Deputies and proxies": (
            "Both allowed. A member can hold 1 proxy (Quorate’s reading of clause 3.2.2) / "
            "An absent Lead’s deputy has their powers over votes, meetings and agendas. "
            "If there is none, the members can name one (Quorate’s reading of clause 2.1)"
        ),
    }


def test_the_list_follows_the_answers_that_complete_the_cluster():
    fill = {**FILL, "quorum": 8, "three_quarters": 10, "majority_of": "votes", "recused_present": "counted"}
    rules = rules_of(load_terms("cluster", fill))
    assert rules["Quorum for decisions"].startswith("8 of 12 members")
    assert rules["Ordinary decisions"].startswith("7 of 12 in favour")
    assert "At a meeting: more than half of the votes cast in favour" in rules["Ordinary decisions"]
    assert rules["Spending"].startswith("10 of 12 in favour")
    assert "still counts towards the quorum at a meeting" in rules["Interests"]


def test_the_planning_group():
    rules = rules_of(load_terms("pcpg", {"quorum": 7}))
    assert rules["Quorum for decisions"] == "7 of 13 members (clause 6)"
    assert rules["Voting"].startswith("Each organisation has 1 vote (clause 6)")
    assert "Health Board: cast by County / Locality Director" in rules["Voting"]
    assert rules["Voting"].count("cast by") == 7
    assert rules["Tied vote"] == "The Chair has a casting vote (clause 6)"
    assert rules["Votes between meetings"] == rules["Chair’s action"] == "Not allowed"
    assert rules["Alternates and proxies"] == (
        "Alternates only (clause 3) / An absent Chair’s alternate has their powers over votes, meetings and agendas "
        "(Quorate’s reading of clause 3)"
    )
    assert rules_of(load_terms("pcpg"))["Quorum for decisions"] == "Not set yet (clause 6)"
    by_organisation = rules_of(load_terms("pcpg", {"quorum": 4, "quorum_of": "organisations"}))
    assert "counting up to 1 per organisation" in by_organisation["Quorum for decisions"]


def test_the_partnership_group():
    rules = rules_of(load_terms("pmg"))
    assert rules["Quorum for decisions"] == "1 voting member from each organisation (clause 4.2)"
    assert rules["Ordinary decisions"] == "Both organisations in favour (clause 4.3)"
    assert rules["Tied vote"] == "Not carried. No casting vote."
    assert rules["If not carried"].startswith("Referred to the next meeting. If not carried again, goes to the dispute")
    assert rules["Notice of meetings"].endswith("Extraordinary meeting: 3 clear days (clause 4.6)")
    lenient = rules_of(load_terms("pmg", {"abstentions": "agree", "clear_days": "working"}))
    assert lenient["Ordinary decisions"].startswith("1 of 2 organisations in favour and no organisations against")
    assert "3 clear working days" in lenient["Notice of meetings"]


def test_the_ten_questions_mark_presets_and_spending_needs_no_larger_majority():
    assert rules_of(answered(), is_from_questions=True) == {
        "Quorum for decisions": "4 of 7 members (default)",
        "Ordinary decisions": "More than half of the votes cast in favour (default)",
        "Spending": "No special rule (default)",
        "Tied vote": "The Chair has a casting vote (default)",
        "Votes between meetings": "Open for at least 7 days (default)",
        "Chair’s action": "Not allowed",
        "Notice of meetings": "7 clear days (default)",
        "Interests": "A member barred from voting doesn’t count towards the quorum (default)",
        "Deputies and proxies": "Not allowed",
    }


@pytest.mark.parametrize(("question", "answer"), ANSWERS)
def test_every_answer_can_be_recovered_and_only_a_preset_is_marked(question, answer):
    terms = answered(**{question: answer})
    assert recover_answers(terms)[question] == answer
    marked = sum("(default)" in rule for rule in rules_of(terms, is_from_questions=True).values())
    assert marked == (7 if recover_answers(answered())[question] == answer else 6)


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"count": "for", "at_least": "all", "of": "eligible"}, "All 12 in favour"),
        ({"count": "for", "more_than": "all", "of": "against"}, "More than the votes against in favour"),
        (
            {"count": "for", "at_least": 2, "who": {"seats": ["lead", "gp", "dental"]}},
            "2 of 3 in favour (counting only: Cluster Lead, General Practice Collaborative Lead and Dental",
        ),
        (
            {"any": [{"count": "for", "at_least": 9}, {"all": [{"count": "for", "at_least": 5}, {"count": "against", "at_most": 1}]}]},
            "9 of 12 in favour or (5 of 12 in favour and at most 1 vote against)",
        ),
    ],
)  # fmt: skip
def test_other_majorities(rule, expected):
    assert with_majority(rule)["Ordinary decisions"].startswith(expected)


def test_a_tie_is_not_said_to_fall_where_half_is_enough():
    rules = with_majority({"count": "for", "at_least": "1/2", "of": "votes_cast"})
    assert rules["Tied vote"].startswith("Carried if the votes in favour reach the number needed / Otherwise: ")


@pytest.mark.parametrize("path", PUBLISHED, ids=lambda path: path.stem)
def test_published_terms_get_a_rule_for_each_type_of_decision_in_both_languages(path):
    terms = load_terms(str(path))
    english, welsh = (list_rules(terms, words(language)) for language in ("en", "cy"))
    assert [len(entry.lines) for entry in english] == [len(entry.lines) for entry in welsh]
    titles = {kind.title for kind in terms.classes.values()} - {"Ordinary", "Financial"}
    assert titles <= {entry.label for entry in english}


@pytest.mark.parametrize(
    ("growers", "needed", "phrase"),
    [
        (3, 2, "At least 2 from Treasurer and Grower"),
        (3, 4, "At least 4 from Treasurer and Grower"),
        (2, 2, "At least 2 from Treasurer, Grower 1 and Grower 2"),
    ],
)
def test_a_quorum_names_numbered_roles_once_if_they_all_count(growers, needed, phrase):
    data = read_committee("growers")
    roles = [seat.id for seat in read_terms(data).seats[1 : 2 + growers]]
    data["quorum"]["to_meet"]["rule"] = {"count": "present", "at_least": needed, "who": {"seats": roles}}
    assert f"{phrase} (clause 4)" in rules_of(read_terms(data)).values()


def test_a_limit_on_deputies_is_listed_and_shown_as_a_change():
    data = copy.deepcopy(dict(terms_data()))
    before = read_terms(data, FILL)
    data["alternates"]["at_most"] = 2
    after, line = read_terms(data, FILL), "only 2 can act at once, in the order they were named"
    assert line in rules_of(after)["Deputies and proxies"]
    assert line in repr(compare_topics(before, after, words()))
    questions = list_questions(Written(data=data, fill=FILL), "deputies")
    assert line in repr(render_form("D1", "deputies", questions, after, words()))
    assert "Current rule" not in repr(render_form("D1", "deputies", questions, before, words()))
