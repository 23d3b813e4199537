"""Changing an answer that a later form was built on."""

from bot.rules.editing.history import load_history
from tests.rules.editing.answers import show, submit
from tests.rules.editing.sections import build_type, cite, vary_own
from tests.support.rules.editing.editing import read, start_own


def test_a_new_limit_is_not_given_the_wording_that_was_typed_for_the_old_one():
    history = submit(load_history({}, start_own()), "spending", {"limit": "1000"})
    history = submit(history, "confirmed:own-limit", {"words": "The diocese approves anything over £1,000."})
    history = submit(history, "spending", {"limit": "2000"})
    assert "£2,000" in show(history, "confirmed:own-limit")["words"]


def test_a_new_type_can_be_renamed_after_a_rule_refers_to_it():
    history = submit(load_history({}, start_own()), "business", {"name": "Leases", "share": "all", "base": "voting"})
    history = submit(history, "confirmed", {"words": "The diocese must agree.", "applies": "class:business-leases"})
    terms = read(submit(history, "business:business-leases", {"name": "Property"}).current)
    assert [terms.classes[rule.of_class].title for rule in terms.unchecked] == ["Property"]


def test_restoring_the_ordinary_majority_keeps_the_base_chosen_for_another_type():
    leases = build_type("leases", vote=cite(count="for", at_least="all", of="votes_present"))
    history = load_history({}, vary_own(classes=[build_type("ordinary"), leases]))
    history = submit(history, "majority", {"share": "two-thirds"})
    history = submit(history, "business:leases", {"share": "majority", "base": "voting"})
    history = submit(history, "majority", {"base": "members"})
    # Without the first change, the two types would have matched, and both would have taken the new base.
    history = submit(history, "majority", {"share": "majority"})
    forms = [show(history, topic) for topic in ("majority", "business:leases")]
    assert [(form["share"], form["base"]) for form in forms] == [
        ("majority", "members"),
        ("majority", "voting"),
    ]


def test_removing_a_limit_keeps_both_rules_that_were_added_after_it():
    history = submit(load_history({}, start_own()), "spending", {"limit": "1000"})
    for words in ("The diocese must agree.", "The funder must agree."):
        history = submit(history, "confirmed", {"words": words, "applies": "every"})
    history = submit(history, "confirmed:rule-2", {"applies": "spending"})
    terms = read(submit(history, "spending", {"limit": ""}).current)
    assert [(rule.words, rule.applies) for rule in terms.unchecked] == [
        ("The diocese must agree.", "spending"),
        ("The funder must agree.", "every"),
    ]
