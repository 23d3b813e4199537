"""A secretary who goes through the interview, and a small document for her to use."""

import re

from bot.rules.terms.reading import read_terms
from bot.terms.interview.documents.read import read_text
from bot.terms.interview.examples import list_examples, run_facts
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import add_document, find_open_step, render_step, submit_step
from bot.terms.interview.terms import build_terms
from bot.terms.interview.topic_steps import list_in_use
from bot.text import words
from tests.support.waiting import LoopLimit

EN = words()
PLAIN = {
    "members": "Chair, Vice-Chair, Treasurer, Trustee x9, Clerk (no vote)",
    "chair_role": "chair",
    "vice_chair_role": "vice-chair",
    "quorum_number": "5",
    "quorum_chair": "no",
    "vote_share": "majority",
    "vote_of": "voting",
    "vote_other": "no",
    "consensus": "no",
    "tie": "casting",
    "deputies": "no",
    "proxies": "no",
    "conflicts": "away",
    "written": "no",
    "urgent": "no",
    "notice": "none",
}
DOCUMENT = """Hall Committee

1. Purpose
1.1 The Committee looks after the hall.

2. Meetings
2.1 The quorum is five members.
2.2 Decisions are made by a simple majority of the votes cast.
2.3 The Chair has a casting vote.
2.4 Papers will be circulated five working days before each meeting.
2.5 No vote may be taken after ten o'clock at night.
"""
_HALL_RULE = re.compile(r"(quorum is \w+ members|majority of the votes cast|has a casting vote|before each meeting)\.$")


def begin(text=""):
    interview = Interview(answers={"name": "Hall Committee"})
    return add_document(interview, read_text(text, "hall.txt")) if text else interview


def fields(interview, name):
    return {field.name: field for field in render_step(interview, name, EN).fields}


def submit(interview, name, wording=EN, **given):
    """Submit a step as it is shown, with some fields changed."""
    values = {
        field.name: given.get(field.name, field.value or tick_hall_rules(field.name, field.options))
        for field in render_step(interview, name, wording).fields
    }
    return submit_step(interview, name, values, wording)


def tick_hall_rules(name, options):
    """If a field asks which sentences the answers follow, tick those that state one of the hall's own rules."""
    return ",".join(key for key, label in options if name.startswith("sources-") and _HALL_RULE.search(label))


def tick_rules_in_use(answers):
    return {"optional_rules": ",".join(list_in_use(answers)) or "none", **answers}


def answer_topics(interview, answers, wording=EN):
    """Answer every open step before the examples."""
    answers = tick_rules_in_use(answers)
    limit = LoopLimit()
    while (name := find_open_step(interview)) and not name.startswith(("examples", "leftovers", "sentence", "summary")):
        limit.count_turn()
        interview = submit(interview, name, wording, **answers)
        assert isinstance(interview, Interview), (name, interview)
    return interview


def judge(terms, example):
    """Return what these terms make of an example."""
    result = run_facts(terms, example.facts)
    if "notice" in example.facts:
        return result["allowed"]
    return result["result"] == "carried" if "ballots" in example.facts else result["quorate"]


def finish(interview, answers, wording=EN, mark="left", source="covered"):
    """Finish an interview, agreeing with every example and giving all sources, and all other sentences, one mark."""
    limit = LoopLimit()
    while name := find_open_step(interview := answer_topics(interview, answers, wording)):
        limit.count_turn()
        given = {f"example-{case.key}": "yes" if case.outcome else "no" for case in list_examples(interview.answers)}
        for field in render_step(interview, name, wording).fields:
            if field.name.startswith("mark-"):
                given[field.name] = field.value or (source if "covered" in dict(field.options) else mark)
        interview = submit(interview, name, wording, **given)
        assert isinstance(interview, Interview), (name, interview)
    return interview


def terms_of(interview, wording=EN):
    return read_terms(build_terms(interview, wording))


def terms_for(**answers):
    return terms_of(answer_topics(begin(), PLAIN | answers))
