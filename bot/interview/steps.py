"""The order of an interview's steps: which is open, how each is shown, and what submitting it does."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from bot.interview import example_steps, leftover_steps, optional_rules, topic_steps
from bot.interview.checks import check_topic
from bot.interview.document import Document
from bot.interview.examples import EXAMPLE_STEPS, list_examples
from bot.interview.screen import Field, Step
from bot.interview.sources import get_evidence, list_candidates
from bot.interview.state import Interview
from bot.interview.topics import PEOPLE, RULES, TOPICS, list_rules, list_topics

if TYPE_CHECKING:
    from bot.text import Words

RECEIPT, SUMMARY = "receipt", "summary"
MAX_DOCUMENTS = 3


def add_document(interview: Interview, document: Document) -> Interview:
    """Add a document, such as standing orders. One that is already there is not added twice."""
    if any(known.sentences == document.sentences for known in interview.documents):
        return interview
    if len(interview.documents) >= MAX_DOCUMENTS:
        raise ValueError(f"an interview takes at most {MAX_DOCUMENTS} documents")
    return revise(interview, (*interview.documents, document))


def revise(interview: Interview, documents: Sequence[Document]) -> Interview:
    """Replace the documents, and reopen only the topics whose sentences changed."""
    if tuple(documents) == interview.documents:
        return interview
    revised = interview.change(documents=tuple(documents))
    kept = set(revised.keys)
    changed = {rule for rule in RULES if _list_keys(interview, rule) != _list_keys(revised, rule)}
    # An answer must not be offered again if its sentence has gone, or if there was none. Roles take too long to retype.
    void = {rule for rule in changed - {"members"} if not _still_holds(interview, rule, kept)}
    void_fields = {question.field for questions in TOPICS.values() for question in questions if question.rule in void}
    settled = optional_rules.list_settled_fields(revised)
    void_fields = (void_fields | optional_rules.list_settled_fields(interview)) - settled
    reopened = {RECEIPT, SUMMARY, *(topic for topic in TOPICS if changed.intersection(list_rules(topic)))}
    if not (reopened & TOPICS.keys()) - {"quorum-roles"} <= set(list_topics(interview.answers)):
        reopened.add("vote")
    return revised.change(
        answers={field: value for field, value in interview.answers.items() if field not in void_fields},
        confirmed=tuple(name for name in interview.confirmed if name not in reopened),
        declined=tuple(name for name in interview.declined if name in settled),
        sources={
            rule: keys for rule, keys in interview.sources.items() if rule not in changed or (keys and rule not in void)
        },
        examples={key: value for key, value in interview.examples.items() if key.rpartition("-")[0] not in changed},
        marks={key: mark for key, mark in interview.marks.items() if key in kept},
    )


def _still_holds(interview: Interview, rule: str, kept: set[str]) -> bool:
    """Return whether an answer's sentences remain. If none was ticked, it may have followed any that was shown."""
    keys = interview.sources.get(rule) or _list_keys(interview, rule)
    return kept.issuperset(keys) and (bool(keys) or rule in PEOPLE)


def _list_keys(interview: Interview, rule: str) -> set[str]:
    return {interview.keys[position] for position in list_candidates(interview, rule)}


def _has_valid_answers(interview: Interview) -> bool:
    return not any(check_topic(topic, interview.answers) for topic in list_topics(interview.answers))


def list_steps(interview: Interview) -> tuple[str, ...]:
    """Return the steps that can be shown. The examples and what follows them wait for every topic's answers."""
    steps = [RECEIPT] if interview.documents else []
    steps += [topic for topic in list_topics(interview.answers) if topic_steps.list_questions(interview, topic)]
    if optional_rules.list_unmentioned(interview):
        steps.insert(steps.index("vote"), optional_rules.STEP)
    if _has_valid_answers(interview):
        steps += dict.fromkeys(example.step for example in list_examples(interview.answers))
        steps += [*leftover_steps.list_steps(interview), SUMMARY]
    return tuple(steps)


def is_open(interview: Interview, name: str) -> bool:
    """Return whether a step needs an answer. A change to one topic can reopen another, such as a role that has gone."""
    if name in EXAMPLE_STEPS:
        return example_steps.is_open(interview, name)
    if name == optional_rules.STEP:
        return optional_rules.is_open(interview)
    if name.startswith((leftover_steps.PAGE, leftover_steps.SENTENCE)):
        return leftover_steps.is_open(interview, name)
    return name not in interview.confirmed or (name in TOPICS and bool(check_topic(name, interview.answers)))


def find_open_step(interview: Interview) -> str | None:
    """Return the first step that needs an answer, or None if the interview is finished."""
    return next((name for name in list_steps(interview) if is_open(interview, name)), None)


def can_show(interview: Interview, name: str) -> bool:
    """Return whether a step exists. A form that was left open can name one that no longer does."""
    key = name.removeprefix(leftover_steps.SENTENCE)
    return name in list_steps(interview) or (key != name and key in interview.keys)


def render_step(interview: Interview, name: str, words: Words) -> Step:
    """Word a step for which `can_show` is true."""
    steps = list_steps(interview)
    kind = name.partition("-")[0] if name.startswith((leftover_steps.PAGE, leftover_steps.SENTENCE)) else name
    return Step(
        name=name,
        title=words.say(f"interview-step-{kind}"),
        lines=tuple(_list_lines(interview, name, kind, steps, words)),
        fields=tuple(_list_fields(interview, name, words)),
        number=steps.index(name) + 1 if name in steps else len(steps),
        count=len(steps) if SUMMARY in steps else len(steps) + len(EXAMPLE_STEPS) + 1 + bool(interview.documents),
    )


def _list_fields(interview: Interview, name: str, words: Words) -> Iterator[Field]:
    if name in TOPICS:
        yield from topic_steps.list_fields(interview, name, words)
    elif name in EXAMPLE_STEPS:
        yield from example_steps.list_fields(interview, name, words)
    elif name == optional_rules.STEP:
        yield from optional_rules.list_fields(interview, words)
    elif name not in {RECEIPT, SUMMARY}:
        yield from leftover_steps.list_fields(interview, name, words)


def _list_lines(interview: Interview, name: str, kind: str, steps: Sequence[str], words: Words) -> Iterator[str]:
    previous = steps[steps.index(name) - 1] if name in steps[1:] else ""
    if previous in EXAMPLE_STEPS and not is_open(interview, previous):
        yield from example_steps.report_results(interview, previous, words)
    if name == RECEIPT:
        yield from _describe_documents(interview, words)
    elif name in TOPICS and SUMMARY in steps:
        yield from example_steps.explain_reopening(interview, name, words)
    if words.has(intro := f"interview-step-{kind}.intro"):
        yield words.say(intro)


def _describe_documents(interview: Interview, words: Words) -> Iterator[str]:
    for document in interview.documents:
        clauses = {sentence.clause for sentence in document.sentences} - {""}
        name = document.name or words.say("interview-receipt.pasted")
        yield words.say(
            "interview-receipt",
            name=name,
            pages=document.pages,
            sentences=len(document.sentences),
            clauses=len(clauses),
        )
        yield from (words.say(f"document-caveat-{caveat.code}", **caveat.facts) for caveat in document.caveats)
    evidence = get_evidence(interview)
    found = {at for rule, entry in evidence.rules.items() if rule != "members" for at in entry.sentences}
    yield words.say("interview-receipt.found", count=len(found | evidence.flagged))
    if evidence.references:
        yield words.say("interview-receipt.references", names=words.listing(evidence.references))


def submit_step(interview: Interview, name: str, values: Mapping[str, str], words: Words) -> Interview | dict[str, str]:
    """Save a step's values, or return an error for each wrong field. A step that no longer exists changes nothing."""
    if not can_show(interview, name) or (name == SUMMARY and find_open_step(interview) != SUMMARY):
        return interview
    if name in {RECEIPT, SUMMARY}:
        return interview.change(confirmed=tuple(dict.fromkeys((*interview.confirmed, name))))
    if name in TOPICS:
        result = topic_steps.submit_topic(interview, name, values, words)
    elif name == optional_rules.STEP:
        result = optional_rules.submit(interview, values, words)
    elif name in EXAMPLE_STEPS:
        result = example_steps.submit(interview, name, values, words)
    else:
        result = leftover_steps.submit(interview, name, values, words)
    if isinstance(result, Interview) and result.model_dump() != interview.model_dump():
        return result.change(confirmed=tuple(step for step in result.confirmed if step != SUMMARY))
    return result
