"""Changing an answer back restores the terms exactly, for every question on every model."""

from random import Random
from zlib import crc32

import pytest

from bot.rules.editing.questions import CLAUSE, NO
from tests.rules.editing.answers import (
    ADDING,
    STARTS,
    choose_pairs,
    complete,
    go_back,
    list_changes,
    show,
    start,
    submit,
)

pytestmark = pytest.mark.e2e


def remove_entry(history, topic, answers):
    section, question = ADDING[topic]
    entries = (f"{topic}:{entry['id']}" for entry in reversed(history.current.data[section]))
    return submit(
        history, next(row for row in entries if show(history, row)[question] == answers[question]), {question: ""}
    )


def make(history, change, random):
    """Make a change, and return the new history with a function that takes the change back, or None."""
    topic, name, answer = change
    first = show(history, topic)
    if name == CLAUSE or first.get(name, answer) == answer:
        return None
    if (saved := complete(history, topic, {name: answer}, random)) is None or saved[0].current == history.current:
        return None
    changed, answers = saved
    if topic in ADDING:
        return changed, lambda later: remove_entry(later, topic, answers), answers
    return changed, lambda later: go_back(later, topic, answers, first), answers


def check_single(name, changes):
    history, random, tried = start(name), Random(name), 0
    for change in changes:
        if made := make(history, change, random):
            changed, undo, _ = made
            assert undo(changed).current == history.current, change
            tried += 1
    assert tried > len(changes) // 3


def has_larger(history):
    return show(history, "spending")["larger"] != NO


def check_pair(history, one, other, random):
    """Make two changes, and take back the first and then the second. Return whether both could be made."""
    if not (first := make(history, one, random)) or not (second := make(first[0], other, random)):
        return False
    (after_one, undo_one, answers), (after_both, undo_other, others) = first, second
    topic = other[0]
    ignored = answers if one[0] == topic else {}
    forms = [{k: v for k, v in show(state, topic).items() if k not in ignored} for state in (history, after_one)]
    is_switched_off = one[0] == topic and NO in (others.get("carries"), others.get("taker"))
    is_apart = forms[0] == forms[1] and not ignored.keys() & others.keys() and not is_switched_off
    # Once every decision needs the majority that spending does, there is no larger one to take back.
    is_absorbed = topic == "majority" and "larger" in answers and has_larger(after_one) and not has_larger(after_both)
    alone = complete(history, topic, others, random) if is_apart and not is_absorbed else None
    if alone is None or alone[1] != others:  # The second change rests on the first, so it is taken back first.
        assert undo_other(after_both).current == after_one.current, (one, other)
        assert undo_one(undo_other(after_both)).current == history.current, (one, other)
    else:
        assert undo_one(after_both).current == alone[0].current, (one, other)
        assert undo_other(undo_one(after_both)).current == history.current, (one, other)
    return True


def check_pairs(name, pairs):
    random = Random(name)
    assert sum(check_pair(start(name), one, other, random) for one, other in pairs) > len(pairs) // 6


@pytest.mark.parametrize("name", STARTS)
def test_an_answer_can_be_changed_back(name):
    check_single(name, Random(name).sample(list_changes(start(name)), 6))


@pytest.mark.long(of="test_an_answer_can_be_changed_back")
@pytest.mark.parametrize("name", STARTS)
def test_every_answer_can_be_changed_back(name):
    check_single(name, list_changes(start(name)))


@pytest.mark.parametrize("name", STARTS)
def test_an_answer_can_be_changed_back_after_another(name):
    check_pairs(name, choose_pairs(list_changes(start(name)), name)[:4])


@pytest.mark.parametrize(
    ("name", "topic", "switch"),
    [("cluster", "remote", "carries"), ("cluster", "urgent", "taker"), ("company", "remote", "carries")],
)
def test_a_rule_that_is_switched_off_on_and_off_comes_back_as_it_was(name, topic, switch):
    details = {change[1]: change for change in list_changes(start(name)) if change[0] == topic}
    others = [change for question, change in details.items() if question != CLAUSE]
    assert sum(check_pair(start(name), (topic, switch, NO), other, Random(name)) for other in others) > 1


def test_swapped_officers_can_be_changed_back_after_both_were_given_a_power():
    swapped = submit(start("school"), "members", {"chair": "vice-chair", "vice-chair": "chair"})
    power = {"carries": "same", "starters": "chair,vice-chair,secretariat"}
    restored = submit(submit(swapped, "remote", power), "members", {"chair": "chair", "vice-chair": "vice-chair"})
    assert restored.current == submit(start("school"), "remote", power).current


def test_spending_keeps_its_majority_if_the_ordinary_one_is_raised_to_it_and_changed_back():
    share = {"share": "other", "share-typed": "80%"}
    larger = submit(start("company"), "spending", share | {"larger": "always"})
    level = submit(larger, "majority", share)
    assert not has_larger(level)
    assert go_back(level, "majority", share, show(larger, "majority")).current == larger.current


def test_a_number_from_a_blank_is_left_alone_when_only_the_base_is_changed():
    assert submit(start("pcpg"), "quorum", {"base": "seats"}).current == start("pcpg").current


@pytest.mark.long(of="test_an_answer_can_be_changed_back_after_another")
@pytest.mark.parametrize("name", STARTS)
def test_that_holds_for_every_two_questions(name):
    """The models take the pairs of questions in turn, since every pair on every model would take hours."""
    pairs = choose_pairs(list_changes(start(name)), name)
    turns = [crc32(str(sorted(change[:2] for change in pair)).encode()) % len(STARTS) for pair in pairs]
    check_pairs(name, [pair for pair, turn in zip(pairs, turns, strict=True) if STARTS[turn] == name])
