"""Ask the worked examples, and reopen a topic when an answer differs from Quorate's."""

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from bot.terms.interview.examples import Example, list_examples
from bot.terms.interview.screen import Field
from bot.terms.interview.sources import list_sources, quote_all
from bot.terms.interview.state import Interview
from bot.terms.interview.topics import TOPIC_OF_RULE
from bot.terms.interview.wording import describe_example

if TYPE_CHECKING:
    from bot.text import Words

YES, NO, UNSAID = "yes", "no", "unsaid"
_INEXPRESSIBLE = "-inexpressible"
"""Follows a yes or no that the secretary keeps against Quorate's, because the questions can't express the rule."""


def _list_own(interview: Interview, step: str) -> list[Example]:
    return [example for example in list_examples(interview.answers) if example.step == step]


def _is_contradicted(interview: Interview, example: Example) -> bool:
    return interview.examples.get(example.key) == (NO if example.outcome else YES)


def _get_objection(example: Example) -> str:
    return (NO if example.outcome else YES) + _INEXPRESSIBLE


def list_inexpressible(interview: Interview) -> list[Example]:
    """Return the examples in which Quorate is known to differ from the committee's rule, so people must apply it."""
    if not any(answer.endswith(_INEXPRESSIBLE) for answer in interview.examples.values()):
        return []
    examples = list_examples(interview.answers)
    return [example for example in examples if interview.examples.get(example.key) == _get_objection(example)]


def _describe_inexpressible(examples: Sequence[Example], interview: Interview, words: Words) -> list[str]:
    """Warn that a rule can't be applied in full, then word each of these examples with both answers."""
    outcomes = [YES if example.outcome else NO for example in examples]
    lines = [
        words.say("interview-inexpressible", question=describe_example(example, interview.answers, words), outcome=said)
        for example, said in zip(examples, outcomes, strict=True)
    ]
    advice = (words.say(f"interview-inexpressible.{name}") for name in ("lead", *dict.fromkeys(outcomes), "next"))
    return [" ".join(advice), *lines] if lines else []


def word_warning(interview: Interview, rule: str, words: Words) -> str:
    """Return the warning about one rule as a paragraph, or "" if it needs none."""
    examples = [example for example in list_inexpressible(interview) if example.rule == rule]
    return " ".join(_describe_inexpressible(examples, interview, words))


def _list_options(interview: Interview, example: Example, words: Words) -> dict[str, str]:
    """Offer to leave a rule to people only once an answer has differed, so that correcting the rule comes first."""
    options = {value: words.say(f"interview-answer.{value}") for value in (YES, NO, UNSAID)}
    if _is_contradicted(interview, example) or interview.examples.get(example.key) == _get_objection(example):
        options[_get_objection(example)] = words.say("interview-answer.inexpressible")
    return options


def is_open(interview: Interview, step: str) -> bool:
    """Return whether any of a step's examples is unanswered, or answered differently from Quorate."""
    return any(
        example.key not in interview.examples or _is_contradicted(interview, example)
        for example in _list_own(interview, step)
    )


def list_fields(interview: Interview, step: str, words: Words) -> Iterator[Field]:
    """Yield a field for each example. An answer that differed is asked afresh."""
    quoted: set[str] = set()
    for example in _list_own(interview, step):
        quotes = () if example.rule in quoted else quote_all(interview, list_sources(interview, example.rule))
        quoted.add(example.rule)
        options, answer = _list_options(interview, example, words), interview.examples.get(example.key, "")
        answer = answer if answer in options else answer.removesuffix(_INEXPRESSIBLE)  # The rule now agrees.
        yield Field(
            quotes=quotes,
            name=f"example-{example.key}",
            label=describe_example(example, interview.answers, words),
            kind="choice",
            options=tuple(options.items()),
            value="" if _is_contradicted(interview, example) else answer,
        )


def submit(interview: Interview, step: str, values: Mapping[str, str], words: Words) -> Interview | dict[str, str]:
    """Save the answers, and reopen the topic of each one that differs from Quorate's."""
    examples = _list_own(interview, step)
    given = {example.key: values.get(f"example-{example.key}", "") for example in examples}
    # A file of answers has only the last one, so its objection comes without the answer that first differed.
    if missing := [case.key for case in examples if given[case.key] not in {YES, NO, UNSAID, _get_objection(case)}]:
        return {f"example-{key}": words.say("interview-error-choose") for key in missing}
    interview = interview.change(examples=interview.examples | given)
    reopened = {
        topic for example in examples if _is_contradicted(interview, example) for topic in _list_topics(example)
    }
    return interview.change(confirmed=tuple(name for name in interview.confirmed if name not in reopened))


def _list_topics(example: Example) -> Iterator[str]:
    """Yield the topics whose answers decide an example."""
    yield TOPIC_OF_RULE[example.rule]
    if example.rule == "quorum":
        yield "deputies" if "alternates" in example.facts else "quorum-roles"


def explain_reopening(interview: Interview, topic: str, words: Words) -> Iterator[str]:
    """Say which examples the secretary answered differently from a topic's rules."""
    differing = [
        example
        for example in list_examples(interview.answers)
        if topic in _list_topics(example) and _is_contradicted(interview, example)
    ]
    for example in differing:
        question = describe_example(example, interview.answers, words)
        yield words.say("interview-differs", question=question, outcome=YES if example.outcome else NO)
    if differing:
        yield words.say("interview-differs.next")


def report_results(interview: Interview, step: str, words: Words) -> Iterator[str]:
    """Give Quorate's answers to a step's examples, once they have all been answered."""
    examples = _list_own(interview, step)
    unsaid = [example for example in examples if interview.examples[example.key] == UNSAID]
    inexpressible = [example for example in list_inexpressible(interview) if example.step == step]
    if agreeing := len(examples) - len(unsaid) - len(inexpressible):
        yield words.say("interview-agrees", count=agreeing)
    yield from _describe_inexpressible(inexpressible, interview, words)
    for example in unsaid:
        question = describe_example(example, interview.answers, words)
        yield words.say("interview-unsaid", question=question, outcome=YES if example.outcome else NO)
