"""Each form changes only its own rules, whatever the terms came from."""

import json
from random import Random

import pytest

from bot.rules.editing.edit import TOPICS, Written, edit_rule, list_questions, list_unset
from bot.rules.editing.majorities import list_business
from bot.rules.editing.questions import CLAUSE, KEEP, SHARE, UnfitAnswerError
from bot.rules.terms.differences import changes
from bot.terms.reading import MODELS, read_terms_data
from tests.rules.proof.helpers.explanations import chance_terms
from tests.support.rules.editing.editing import PUBLISHED, change, get_answers, load, read, start_own
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.e2e

FORMS = [topic for topic in TOPICS if topic not in ("business", "confirmed", "left")]
FILES = sorted(path.name for path in PUBLISHED.glob("*.yaml") if not path.stem.endswith("-cases"))
FOLLOWING = {
    "members": {
        "quorum": {"needs", "also-needs"},
        "urgent": {"agreeing", "taker"},
        "notice": {"callers"},
        "remote": {"starters"},
        "spending": {"share", "base"},
        "majority": {"share", "base"},
    },
    "majority": {"spending": {"larger", "share", "share-typed", "base"}},
}
"""The answers on other forms that are worked out from a form's own."""


def load_any(name):
    return Written(data=read_terms_data(str(PUBLISHED / name))) if name in FILES else load(name)


def check_saved_unchanged(written):
    business = (f"business:{kind.id}" for kind in list_business(read(written)))
    for topic in (*FORMS, *business, *(f"confirmed:{rule.id}" for rule in read(written).unchecked)):
        if topic not in list_unset(written.data):
            typed = {name: value.replace("\n", " \r\n") for name, value in get_answers(written, topic).items()}
            assert edit_rule(written, topic, typed) == written, topic


@pytest.mark.parametrize("name", [*MODELS, *FILES])
def test_saving_any_form_unchanged_leaves_the_terms_identical(name):
    check_saved_unchanged(load_any(name))


@pytest.mark.parametrize("seed", [0, *in_long_tier(range(1, 10))])
def test_that_holds_for_random_terms(seed):
    random = Random(seed)
    for terms in filter(None, [chance_terms(random) for _ in range(6)]):
        check_saved_unchanged(Written(data=json.loads(terms.source_bytes)["terms"]))


def pick_answer(random, question):
    if question.kind == "choice":
        return random.choice(question.options)
    if question.kind == "several":
        return ",".join(option for option in question.options if random.random() < 0.4)
    if question.kind == "number":
        return random.choice(("", "1", "2", "3", "5000") if question.name in ("amount", "limit") else ("", "2", "3"))
    if question.unit == SHARE:
        return random.choice(("80%", "more than 2/3"))
    lines = question.value.split("\n")
    return (
        "\n".join(random.choice((lines[:-1], [*lines, "Observer"], [*lines[:-1], "Renamed"])))
        if question.kind == "lines"
        else question.value
    )


def change_at_random(random, written):
    topic = random.choice(FORMS)
    questions = [question for question in list_questions(written, topic) if question.name != CLAUSE]
    typed = {row.name: pick_answer(random, row) for row in questions if random.random() < 0.5 or not row.value}
    try:
        return topic, typed, edit_rule(written, topic, typed)
    except UnfitAnswerError as error:
        assert error.why != "conflicts" or topic in ("members", "tasks"), (topic, typed, error.facts)  # noqa: PT017
        return topic, {}, written


@pytest.mark.parametrize("seed", [*range(2), *in_long_tier(range(2, 24))])
def test_random_changes_leave_the_other_forms_as_they_were(seed):
    random = Random(seed)
    written = start_own() if seed % 8 == 0 else load(MODELS[seed % 8 - 1])
    before = {topic: get_answers(written, topic) for topic in FORMS}
    for _ in range(8):
        topic, typed, written = change_at_random(random, written)
        after = {other: get_answers(written, other) for other in FORMS}
        for other in set(FORMS) - {topic}:
            differing = {name for name in before[other] if before[other][name] != after[other].get(name)}
            assert differing <= FOLLOWING.get(topic, {}).get(other, set()), (topic, typed, other)
        before = after
    check_saved_unchanged(written)


def test_changing_the_notice_changes_only_the_notice():
    before = load("cluster")
    after = change(before, "notice", days__additional="10", clause="5.1a")
    assert {key for key in after.data if after.data[key] != before.data.get(key)} == {"meetings", "varied"}
    assert after.fill == before.fill
    assert [change.what for change in changes(read(before), read(after))] == ["meetings"]
    assert after.data["meetings"]["kinds"]["additional"] == {"called_by": ["chair"], "clear_days": 10, "clause": "5.1a"}


def test_an_answered_choice_stays_in_force_when_its_section_is_changed():
    before = Written(data=load("cluster").data, fill={**load("cluster").fill, "recused_present": "counted"})
    terms = read(change(before, "interests", self_ruling="yes"))
    assert (terms.conflicts.counts_as_present, terms.conflicts.members_decide) == (True, True)
    assert "recused_present" not in {blank.name for blank in terms.blanks}
    assert "recusal-leaves-count-and-base" not in terms.readings


def test_a_rule_that_the_form_cannot_say_is_kept_until_it_is_replaced_whole():
    fixed = Written(data=load("cluster").data, fill={**load("cluster").fill, "majority": 8})
    assert get_answers(fixed, "majority")["share"] == KEEP
    assert read(change(fixed, "majority", tie="casting")).classes["ordinary"].vote.condition.number == 8
    replaced = change(fixed, "majority", share="two-thirds", base="members")
    assert str(read(replaced).classes["ordinary"].vote.condition.share) == "2/3"


@pytest.mark.parametrize("name", MODELS)
def test_a_change_keeps_the_effect_of_every_choice(name):
    model = load(name)
    last = {row["name"]: row["answers"][-1]["name"] for row in model.data.get("blanks", ()) if row.get("answers")}
    written = Written(data=model.data, fill={**model.fill, **last})
    changed = edit_rule(written, "place", {"holidays": "Scotland"})
    assert [change.what for change in changes(read(written), read(changed))] == ["holidays"]


@pytest.mark.parametrize(
    ("name", "question", "other"),
    [
        ("cluster", "early", "no"),
        ("cluster", "early", "at-once"),
        ("charity", "early", "wait"),
        ("cluster", "hours", "72"),
    ],
)
def test_changing_when_a_vote_closes_and_back_restores_the_rules(name, question, other):
    before = load(name)
    changed = change(before, "remote", **{question: other})
    assert get_answers(changed, "remote")[question] == other
    assert changes(read(before), read(changed))
    restored = change(changed, "remote", **{question: get_answers(before, "remote")[question]})
    assert not changes(read(before), read(restored))


@pytest.mark.parametrize(("hours", "planned"), [(2, 24), (23, 24), (24, 24), (25, 25)])
def test_planned_spending_gets_the_longer_of_a_day_and_the_minimum(hours, planned):
    terms = read(change(load("cluster"), "remote", hours=str(hours)))
    assert terms.channels["remote"].open_for.least.total_seconds() == hours * 3600
    assert terms.classes["planned"].open_for.least.total_seconds() == planned * 3600
