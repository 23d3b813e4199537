"""The order of an interview's steps: which is open, how each is shown, and what submitting it does."""

from collections.abc import Container, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from bot.terms.interview import example_steps, topic_steps
from bot.terms.interview.example_steps import list_inexpressible
from bot.terms.interview.examples import EXAMPLE_STEPS, list_examples
from bot.terms.interview.screen import Field, Step
from bot.terms.interview.sources import (
    A_RULE,
    COVERED,
    LEFT,
    NO_RULE,
    add_list_items,
    find_unread_sources,
    get_evidence,
    list_candidates,
    list_leftovers,
    list_sources,
    quote_all,
)
from bot.terms.interview.state import Document, Interview
from bot.terms.interview.topics import (
    PEOPLE,
    RULES,
    TOPIC_OF_RULE,
    TOPICS,
    check_topic,
    is_answered,
    list_rules,
    list_topics,
    select_answers,
)
from bot.terms.interview.wording import describe_rule

if TYPE_CHECKING:
    from bot.text import Words

PAGE, SENTENCE = "leftovers-", "sentence-"
"""The prefixes of the steps for a page of sentences, and for one sentence."""
PAGE_SIZE = 6

RECEIPT, SUMMARY = "receipt", "summary"
MAX_DOCUMENTS = 3


def list_leftover_steps(interview: Interview) -> Iterator[str]:
    """Yield a step for each sentence whose rule is still to be chosen, then the pages of leftover sentences."""
    yield from (f"{SENTENCE}{key}" for key in interview.keys if interview.marks.get(key) == A_RULE)
    pages = -(-len(list_leftovers(interview)) // PAGE_SIZE)
    yield from (f"{PAGE}{page}" for page in range(1, pages + 1))


def _list_positions(interview: Interview, step: str) -> tuple[int, ...]:
    if step.startswith(SENTENCE):
        return tuple(at for at, key in enumerate(interview.keys) if key == step.removeprefix(SENTENCE))
    start = (int(step.removeprefix(PAGE)) - 1) * PAGE_SIZE
    return list_leftovers(interview)[start : start + PAGE_SIZE]


def _list_marks(interview: Interview, position: int, unread: Container[int]) -> tuple[str, ...]:
    """Return the marks that settle a sentence. One that can't be expressed is never covered in full."""
    is_source = position in unread or any(position in list_sources(interview, rule) for rule in RULES)
    is_coverable = is_source and position not in get_evidence(interview).unsupported
    is_coverable &= not any(position in list_sources(interview, case.rule) for case in list_inexpressible(interview))
    return (COVERED, LEFT, NO_RULE) if is_coverable else (LEFT, NO_RULE)


def _list_likely_rules(interview: Interview, position: int) -> list[str]:
    """Return the answered rules that a sentence seems to state, so one tap can link them."""
    answers, found = select_answers(interview.answers), get_evidence(interview).rules
    rules = [
        rule
        for rule in RULES
        if rule not in PEOPLE and rule in found and position in found[rule].sentences
        if position in found[rule].likely and is_answered(rule, answers)
    ]
    rules = [rule for rule in rules if not list_sources(interview, rule)] or rules
    return [rule for rule in rules if found[rule].sentences[0] == position] or rules


def is_leftover_open(interview: Interview, step: str) -> bool:
    unread = find_unread_sources(interview)
    return any(
        interview.marks.get(interview.keys[at]) not in _list_marks(interview, at, unread)
        for at in _list_positions(interview, step)
    )


def list_fields(interview: Interview, step: str, words: Words) -> Iterator[Field]:
    """Yield a choice for each sentence. The step for one sentence also asks which rule it states."""
    unsupported, unread = get_evidence(interview).unsupported, find_unread_sources(interview)
    for position in _list_positions(interview, step):
        key, marks = interview.keys[position], _list_marks(interview, position, unread)
        rules = unread.get(position, [])
        message = "interview-source" if position in unread else "interview-leftover"
        options = [(mark, words.say(f"{message}.{mark}")) for mark in marks]
        if step.startswith(SENTENCE):
            options += [(rule, words.say(f"interview-rule-{rule}")) for rule in RULES if rule != "members"]
        elif position not in unsupported and position not in unread:
            options.append((A_RULE, words.say(f"{message}.{A_RULE}")))
            if (rules := _list_likely_rules(interview, position)) and COVERED not in marks:
                options.insert(0, (COVERED, words.say(f"{message}.{COVERED}")))
        label = words.say("interview-leftover.which" if step.startswith(SENTENCE) else message)
        if applied := " ".join(describe_rule(rule, select_answers(interview.answers), words) for rule in rules):
            label = words.say("pair", first=words.say("interview-source.applied", rule=applied), second=label)
        yield Field(
            name=f"{'rule' if step.startswith(SENTENCE) else 'mark'}-{key}",
            label=label,
            kind="choice",
            options=tuple(options),
            value=interview.marks[key] if interview.marks.get(key) in marks else "",
            quotes=quote_all(interview, add_list_items(interview, (position,))),
            note=words.say(f"interview-unsupported-{unsupported[position]}") if position in unsupported else "",
        )


def submit_leftover(
    interview: Interview, step: str, values: Mapping[str, str], words: Words
) -> Interview | dict[str, str]:
    """Save the marks. Naming a rule reopens its topic, and "no rule" withdraws the sentence as a source."""
    fields = list(list_fields(interview, step, words))
    if missing := [field.name for field in fields if values.get(field.name) not in dict(field.options)]:
        return dict.fromkeys(missing, words.say("interview-error-choose"))
    marks = {field.name.partition("-")[2]: values[field.name] for field in fields}
    sources = {
        rule: tuple(key for key in keys if marks.get(key) != NO_RULE) for rule, keys in interview.sources.items()
    }
    unread = find_unread_sources(interview)
    for position in _list_positions(interview, step):
        if marks[key := interview.keys[position]] == COVERED and position not in unread:
            sources |= {
                rule: tuple(dict.fromkeys((*sources.get(rule, ()), key)))
                for rule in _list_likely_rules(interview, position)
            }
    reopened = {TOPIC_OF_RULE[mark] for mark in marks.values() if mark in TOPIC_OF_RULE}
    if not reopened <= set(list_topics(interview.answers)):
        reopened.add("vote")  # Its answers decide whether ties and other majorities are asked about.
    confirmed = tuple(name for name in interview.confirmed if name not in reopened)
    return interview.change(marks=interview.marks | marks, sources=sources, confirmed=confirmed)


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
    settled = topic_steps.list_settled_fields(revised)
    void_fields = (void_fields | topic_steps.list_settled_fields(interview)) - settled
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


def list_steps(interview: Interview) -> tuple[str, ...]:
    """Return the steps that can be shown. The examples and what follows them wait for every topic's answers."""
    steps = [RECEIPT] if interview.documents else []
    steps += [topic for topic in list_topics(interview.answers) if topic_steps.list_questions(interview, topic)]
    if topic_steps.list_unmentioned(interview):
        steps.insert(steps.index("vote"), topic_steps.OPTIONAL_STEP)
    if not any(check_topic(topic, interview.answers) for topic in list_topics(interview.answers)):
        steps += dict.fromkeys(example.step for example in list_examples(interview.answers))
        steps += [*list_leftover_steps(interview), SUMMARY]
    return tuple(steps)


def is_open(interview: Interview, name: str) -> bool:
    """Return whether a step needs an answer. A change to one topic can reopen another, such as a role that has gone."""
    if name in EXAMPLE_STEPS:
        return example_steps.is_open(interview, name)
    if name == topic_steps.OPTIONAL_STEP:
        return topic_steps.is_open(interview)
    if name.startswith((PAGE, SENTENCE)):
        return is_leftover_open(interview, name)
    return name not in interview.confirmed or (name in TOPICS and bool(check_topic(name, interview.answers)))


def find_open_step(interview: Interview) -> str | None:
    """Return the first step that needs an answer, or None if the interview is finished."""
    return next((name for name in list_steps(interview) if is_open(interview, name)), None)


def can_show(interview: Interview, name: str) -> bool:
    """Return whether a step exists. A form that was left open can name one that no longer does."""
    key = name.removeprefix(SENTENCE)
    return name in list_steps(interview) or (key != name and key in interview.keys)


def render_step(interview: Interview, name: str, words: Words) -> Step:
    """Word a step for which `can_show` is true."""
    steps = list_steps(interview)
    kind = name.partition("-")[0] if name.startswith((PAGE, SENTENCE)) else name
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
    elif name == topic_steps.OPTIONAL_STEP:
        yield from topic_steps.list_optional_fields(interview, words)
    elif name not in {RECEIPT, SUMMARY}:
        yield from list_fields(interview, name, words)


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
    elif name == topic_steps.OPTIONAL_STEP:
        result = topic_steps.submit_optional(interview, values, words)
    elif name in EXAMPLE_STEPS:
        result = example_steps.submit(interview, name, values, words)
    else:
        result = submit_leftover(interview, name, values, words)
    if isinstance(result, Interview) and result.model_dump() != interview.model_dump():
        return result.change(confirmed=tuple(step for step in result.confirmed if step != SUMMARY))
    return result
