"""An interview that stopped at any step gives terms with its answers, which "Your rules" can complete."""

import pytest

from bot.rules.editing.edit import Written, edit_rule, list_questions, list_unset
from bot.rules.terms.reading import read_terms
from bot.terms.interview.earlier import build_unfinished_terms
from bot.terms.interview.steps import find_open_step
from tests.support.interview.secretary import DOCUMENT, EN, PLAIN, answer_topics, begin, submit, tick_rules_in_use
from tests.support.waiting import LoopLimit

RICH = PLAIN | {
    "quorum_groups": "treasurer",
    "quorum_need": "1",
    "quorum_deputy": "yes",
    "deputies": "vote",
    "vote_other": "yes",
    "money_share": "two-thirds",
    "money_of": "voting",
    "notice": "7 clear days",
    "written": "same",
    "written_days": "5",
    "urgent": "chair",
    "ratify": "yes",
}
LAST_STEPS = {"members": "chair", "quorum": "quorum", "majority": "tie", "interests": "conflicts", "notice": "notice"}
"""The step after which each of these rules is fully answered."""


def list_stages(answers, text):
    interview, answers = begin(text), tick_rules_in_use(answers)
    yield interview
    limit = LoopLimit()
    while not (step := find_open_step(interview)).startswith("examples"):
        limit.count_turn()
        yield (interview := submit(interview, step, **answers))


def answer_blanks(written, topic):
    """Give each question without an answer its first plain option."""
    questions = list_questions(written, topic)
    blank = [row for row in questions if not row.value and not row.optional]
    given = {row.name: row.options[0] if row.options else "Chair\n4 x Trustee" for row in blank}
    preferred = {"share": "half" if topic == "quorum" else "majority", "vice-chair": "no"}
    return edit_rule(written, topic, given | {name: value for name, value in preferred.items() if name in given})


@pytest.mark.parametrize(("answers", "text"), [(PLAIN, DOCUMENT), (RICH, "")])
def test_a_rule_is_set_only_once_it_was_answered_and_the_rest_can_be_set(answers, text):
    for interview in list_stages(answers, text):
        written = Written(data=build_unfinished_terms(interview, EN))
        unset = list_unset(written.data)
        steps = LAST_STEPS | ({"quorum": "quorum-roles"} if answers is RICH else {})
        assert {rule for rule in steps if rule in unset} == {
            rule for rule, step in steps.items() if step not in interview.confirmed
        }
        for topic in unset:
            written = answer_blanks(written, topic)
        assert "unanswered" not in written.data


def test_a_reopened_rule_keeps_its_answer_but_must_be_checked():
    interview = answer_topics(begin(), PLAIN)
    reopened = interview.change(confirmed=tuple(step for step in interview.confirmed if step != "quorum"))
    data = build_unfinished_terms(reopened, EN)
    assert list_unset(data) == ("quorum",)
    assert read_terms(data).quorum_to_meet.condition.number == 5
