"""A secretary who revisits steps and replaces the document at random can always finish, with terms that work."""

import random

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.examples import list_examples
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import SUMMARY, find_open_step, list_steps, render_step, revise, submit_step
from bot.terms.interview.terms import build_cases, find_broken_cases, list_pairs
from bot.text import words
from tests.support.interview.secretary import begin, terms_of
from tests.support.tiers import in_long_tier
from tests.terms.interview.helpers.steps import TEXTS

SENTENCES = (
    "The Committee consists of the Chair, the Vice-Chair, five growers and three buyers.",
    "The quorum is three growers and one buyer.",
    "The quorum is one third of the members, including the Chair.",
    "Decisions are made by a simple majority of the votes cast.",
    "Decisions must be unanimous.",
    "The Chair has a casting vote.",
    "Members may send a deputy, who may vote.",
    "Proxies are not allowed.",
    "Spending over £500 needs two thirds of those present.",
    "The Chair may take urgent decisions between meetings.",
    "Urgent decisions must be ratified at the next meeting.",
    "Members get seven clear days' notice of a meeting.",
    "An extraordinary meeting needs three days' notice.",
    "Any three members may require a special meeting.",
    "Papers will be circulated five working days before each meeting.",
    "The Committee will seek consensus.",
    "The Treasurer has a veto on spending.",
    "A resolution by email is valid if all members agree.",
)
TYPED = TEXTS | {
    "members": ("Chair, Vice-Chair, Grower x5, Buyer x3", "Chair, Grower x4, Buyer x2 (non-voting member)", "A, B, C"),
    "quorum_counts": ("", "", "1, 1", "2, 1", "1, 1, 1"),
    "quorum_share": ("", "a third"),
    "request": ("", "2"),
}


class Walk:
    def __init__(self, seed):
        self.rng, self.words, self.interview = random.Random(seed), words(("en", "cy")[seed % 2]), begin()
        self.sentences = [text for text in SENTENCES if self.rng.random() < 0.35]
        self.replace_document()

    def replace_document(self):
        self.sentences = [text for text in SENTENCES if (text in self.sentences) != (self.rng.random() < 0.15)]
        text = "\n".join(f"1.{number} {text}" for number, text in enumerate(self.sentences, start=1))
        self.interview = revise(self.interview, [read_text(f"1. Rules\n{text}")])

    def choose(self, field, *, is_finishing, keeps):
        options = [value for value, _ in field.options]
        assert not options or set(filter(None, field.value.split(","))) <= set(options), field.name
        if is_finishing and field.name.startswith("example-"):
            outcomes = {f"example-{case.key}": case.outcome for case in list_examples(self.interview.answers)}
            return options[3] if len(options) > 3 else "yes" if outcomes[field.name] else "no"
        if is_finishing and field.name.startswith(("mark-", "rule-")):
            return self.rng.choice([mark for mark in options if mark in {"left", "none", "covered"}])
        if keeps and field.value:
            return field.value
        if field.kind == "choices":
            return ",".join(value for value in options if self.rng.random() < 0.3)
        return self.rng.choice(options or TYPED.get(field.name, ("",)))

    def answer(self, name, *, is_finishing=False):
        fields = render_step(self.interview, name, self.words).fields
        names = {field.name for field in fields}
        assert len(names) == len(fields), name
        for attempt in range(500):
            keeps = attempt < 20 and self.rng.random() < 0.6
            values = {field.name: self.choose(field, is_finishing=is_finishing, keeps=keeps) for field in fields}
            result = submit_step(self.interview, name, values, self.words)
            if isinstance(result, Interview):
                self.interview = result
                return
            assert result.keys() <= names, (name, result)
        pytest.fail(f"no answers to {name} were accepted: {result}")

    def wander(self):
        steps, open_step = list_steps(self.interview), find_open_step(self.interview)
        if self.rng.random() < 0.2:
            self.replace_document()
        else:
            self.answer(self.rng.choice(steps[: steps.index(open_step) + 1] if open_step else steps))


@pytest.mark.e2e
@pytest.mark.parametrize("seed", [*range(3), *in_long_tier(range(3, 12))])
def test_any_walk_can_be_finished(seed):
    walk = Walk(seed)
    for _ in range(3):
        for _ in range(8):
            walk.wander()
        for _ in range(70):
            if name := find_open_step(walk.interview):
                walk.answer(name, is_finishing=True)
        interview = walk.interview
        assert (find_open_step(interview), SUMMARY in list_steps(interview)) == (None, True)
        assert all(pair.rule for pair in list_pairs(interview, walk.words))
        assert find_broken_cases(terms_of(interview, walk.words), build_cases(interview, walk.words)) == ((), ())
