"""Rules from a terms file that the forms can't express are kept, or replaced whole."""

import pytest

from bot.rules.facts.record import Channel
from tests.rules.editing.sections import build_type, cite, vary_own
from tests.support.rules.editing.editing import change, get_answers, refuse, start_own, summarise, vote


@pytest.mark.parametrize(("answers", "missing"), [({"base": "voting"}, "share"), ({"share": "all"}, "base")])
def test_a_fixed_number_of_votes_is_replaced_only_by_a_share_and_a_base(answers, missing):
    written = vary_own(classes=[build_type("ordinary", vote=cite(count="for", at_least=5))])
    assert refuse(written, "majority", **answers) == (missing, "replace-whole")
    assert summarise(vote(change(written, "majority", share="all", base="voting"), 4)) == ("carried",)


def test_one_amount_cannot_change_two_cost_bands():
    bands = [
        build_type(name, financial=True, cost={"over": pounds}, vote=cite(count="for", at_least=share, of="votes_cast"))
        for name, pounds, share in (("large", 500, "2/3"), ("largest", 5000, "3/4"))
    ]
    written = vary_own(classes=[*start_own().data["classes"], *bands])
    assert refuse(written, "spending", amount="800") == ("larger", "replace-whole")


def test_a_quorum_that_counts_voteless_members_only_to_meet_is_replaced_whole():
    written = vary_own(
        seats=[*start_own().data["seats"], {"id": "clerk", "title": "Clerk", "votes": False}],
        quorum={
            "to_meet": cite(count="present", at_least=3),
            "to_decide": cite(count="present", at_least=4, who={"votes": True}),
        },
    )
    assert get_answers(written, "quorum")["share"] == "keep"
    assert refuse(written, "quorum", least="5") == ("share", "replace-whole")


def test_meetings_in_named_months_are_not_replaced_by_a_number_alone():
    rhythm = {"kind": "ordinary", "in_months": [3, 9]}
    written = vary_own(meetings={**start_own().data["meetings"], "rhythm": rhythm})
    assert refuse(written, "tasks", frequency="4") == ("frequency-unit", "replace-whole")


@pytest.mark.parametrize(
    ("in_favour", "against", "result"), [(4, 0, "lost"), (5, 0, "carried"), (5, 3, "lost"), (6, 2, "carried")]
)
def test_new_business_between_meetings_needs_its_majority_and_the_usual_five_votes(in_favour, against, result):
    written = vary_own(
        classes=[build_type("ordinary", vote_by_channel={"remote": cite(count="for", at_least=5)})],
        channels={**start_own().data["channels"], "remote": {"allowed": True, "opened_by": ["chair"]}},
    )
    written = change(written, "business", name="Leases", share="three-quarters", base="voting")
    outcome = vote(written, in_favour, against, channel=Channel.REMOTE, decision_class="business-leases")
    assert summarise(outcome) == (result,)


def test_new_business_does_not_take_the_rule_for_spending_between_meetings():
    spending = build_type("spending", financial=True, vote_by_channel={"remote": cite(count="for", at_least=5)})
    written = vary_own(classes=[build_type("ordinary"), spending])
    _, kept, added = change(written, "business", name="Leases", share="all", base="voting").data["classes"]
    assert kept == spending
    assert "vote_by_channel" not in added


def test_a_clause_number_alone_leaves_a_fixed_number_of_votes():
    leases = build_type("leases", special=True, vote=cite(count="for", at_least=6))
    written = change(vary_own(classes=[build_type("ordinary"), leases]), "business:leases", clause="9.2")
    assert written.data["classes"][1] == {**leases, "vote": {**leases["vote"], "clause": "9.2"}}
