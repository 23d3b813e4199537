"""What a finished interview gives: a terms file that cites the committee's sentences, its cases and a summary."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.terms.cases.run import parse_case, run_case
from bot.terms.interview import topic_steps
from bot.terms.interview.example_steps import UNSAID, list_inexpressible, word_warning
from bot.terms.interview.examples import EXAMPLE_STEPS, Example, list_examples
from bot.terms.interview.rule_data import build_sections
from bot.terms.interview.screen import Quote
from bot.terms.interview.sources import LEFT, add_list_items, list_candidates, list_sources, quote_all
from bot.terms.interview.state import Interview, Sentence
from bot.terms.interview.topics import REMINDED, RULES, TOPIC_OF_RULE, is_answered, select_answers
from bot.terms.interview.wording import describe_example, describe_rule, name_classes
from bot.text.catalogue import languages, sentence

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.text import Words

MAX_WORDS, MAX_POINTS = 1000, 30
"""The limits in a terms file on the length of a quotation, and on the points in one piece of guidance."""

_MAX_NAME = 300


def build_terms(interview: Interview, words: Words) -> dict[str, Any]:
    """Return terms data. A rule that no numbered clause states becomes a reading, so no clause is ever invented."""
    answers = select_answers(interview.answers)
    readings: dict[str, dict[str, str]] = {}

    def cite(rule: str) -> dict[str, Any]:
        sources = list_sources(interview, rule)
        text = _shorten(" ".join(entry.text for entry in quote_all(interview, sources)))
        if clause := find_clause(interview, rule):
            return {"clause": clause, "words": text}
        if rule == "chair":
            return {}
        name = rule.replace("_", "-")
        is_quoted = bool(sources) and rule != "members"
        stated = words.say("quoted", text=_shorten(text, 2)) if is_quoted else describe_rule(rule, answers, words)
        readings[name] = {"name": name, "words": _shorten(stated)}
        return {"reading": name, **({"words": text} if sources else {})}

    terms = build_sections(answers, cite, name_classes(answers, words))
    extras = {"readings": list(readings.values()), "guidance": _build_guidance(interview, words)}
    return terms | {key: value for key, value in extras.items() if value}


def find_clause(interview: Interview, rule: str) -> str:
    """Return the number of the clause that states a rule. A number from a second document would mislead."""
    main = len(interview.documents[0].sentences) if interview.documents else 0
    sources = list_sources(interview, rule)
    return interview.sentences[sources[0]].clause if sources and sources[-1] < main else ""


def _build_guidance(interview: Interview, words: Words) -> list[dict[str, Any]]:
    points = [_shorten(warning) for rule in RULES if (warning := word_warning(interview, rule, words))]
    quoted: set[int] = set()
    for at, key in enumerate(interview.keys):
        if interview.marks.get(key) == LEFT and at not in quoted:
            quoted.update(positions := add_list_items(interview, (at,)))
            quotes = quote_all(interview, positions)
            points.append(_shorten(" ".join((quotes[0].clause, *(entry.text for entry in quotes))).strip()))
    title = words.say("interview-left-title")
    return [
        {"title": f"{title} ({start // MAX_POINTS + 1})" if start else title, "points": points[start:][:MAX_POINTS]}
        for start in range(0, len(points), MAX_POINTS)
    ]


def _shorten(text: str, spare: int = 0) -> str:
    limit = MAX_WORDS - spare
    return text if len(text) <= limit else f"{text[: limit - 1]}…"


@dataclass(frozen=True, slots=True)
class Check:
    """A worked example for the second person to answer, with Quorate's answer and the rule that it tests."""

    key: str
    question: str
    outcome: bool
    rule: str = ""


def build_cases(interview: Interview, words: Words) -> list[dict[str, Any]]:
    """Return a case for each example on which the secretary and Quorate agree."""
    cases = []
    for example in _list_agreed(interview):
        question, clause = describe_example(example, interview.answers, words), find_clause(interview, example.rule)
        clause = "" if interview.examples.get(example.key) == UNSAID else clause
        name = question if len(question) <= _MAX_NAME else f"{question[: _MAX_NAME - 1]}…"
        cases.append(
            {"name": name, **({"clause": clause} if clause else {}), **example.facts, "expect": example.expect()}
        )
    return cases


def list_checks(interview: Interview, words: Words) -> tuple[Check, ...]:
    """Return the examples on the quorum and the majorities."""
    return tuple(
        Check(example.key, describe_example(example, interview.answers, words), example.outcome, example.rule)
        for example in _list_checked(interview)
    )


def list_outcomes(interview: Interview) -> dict[str, bool]:
    """Return Quorate's answer to each example in `list_checks`, by key. This needs no wording."""
    return {example.key: example.outcome for example in _list_checked(interview)}


def _list_checked(interview: Interview) -> list[Example]:
    return [example for example in _list_agreed(interview) if example.step in EXAMPLE_STEPS[:2]]


def _list_agreed(interview: Interview) -> list[Example]:
    differing = list_inexpressible(interview)
    return [example for example in list_examples(interview.answers) if example not in differing]


def list_unsaid(interview: Interview) -> set[str]:
    """Return the keys of the examples that the author said the rules don't settle, or whose rule has no sentence."""
    return {
        example.key
        for example in _list_checked(interview)
        if interview.examples.get(example.key) == UNSAID
        or (interview.documents and not list_candidates(interview, example.rule))
    }


def find_broken_cases(terms: Terms, cases: Iterable[Mapping[str, Any]]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the names of the cases that these terms answer differently, and of those that no longer apply."""
    broken, obsolete = [], []
    for data in cases:
        case, problems = parse_case(terms, data, ())
        if case is None or problems:
            obsolete.append(str(data["name"]))
        elif not run_case(terms, case).agrees:
            broken.append(case.name)
    return tuple(broken), tuple(obsolete)


@dataclass(frozen=True, slots=True)
class Pair:
    """A rule as Quorate will apply it, with the sentences that state it and the step that changes it."""

    step: str
    title: str
    quotes: tuple[Quote, ...]
    rule: str


@dataclass(frozen=True, slots=True)
class MarkedSentence:
    """A sentence and its mark: `enforced`, `partly` (enforced), `reminded`, `left` (to people), or "" for nothing."""

    key: str
    sentence: Sentence
    mark: str


def list_pairs(interview: Interview, words: Words) -> tuple[Pair, ...]:
    """Return every rule of an interview whose topics are all answered."""
    answers, settled = select_answers(interview.answers), topic_steps.list_settled_fields(interview)
    return tuple(
        Pair(
            topic_steps.OPTIONAL_STEP if rule in settled else TOPIC_OF_RULE[rule],
            words.say(f"interview-rule-{rule}"),
            quote_all(interview, list_sources(interview, rule)),
            f"{describe_rule(rule, answers, words)} {word_warning(interview, rule, words)}".rstrip(),
        )
        for rule in RULES
        if is_answered(rule, answers)
    )


def mark_document(interview: Interview) -> tuple[MarkedSentence, ...]:
    """Mark every sentence. A list that was left to people is marked with its items."""
    marks = {at: "enforced" for rule in RULES if rule not in REMINDED for at in list_sources(interview, rule)}
    marks |= {at: "reminded" for rule in REMINDED for at in list_sources(interview, rule)}
    left = tuple(at for at, key in enumerate(interview.keys) if interview.marks.get(key) == LEFT)
    quorum = tuple(at for at in left if at in list_sources(interview, "quorum"))
    unmarked = (at for at in add_list_items(interview, left) if at not in marks)
    for at in {*left, *add_list_items(interview, quorum), *unmarked}:
        marks[at] = "partly" if marks.get(at) == "enforced" else LEFT
    marks |= {at: "partly" for case in list_inexpressible(interview) for at in list_sources(interview, case.rule)}
    return tuple(
        MarkedSentence(key, interview.sentences[at], marks.get(at, "")) for at, key in enumerate(interview.keys)
    )


def list_left_to_people(terms: Terms) -> tuple[str, ...]:
    """Return the sentences that an interview left to people, in whichever language it was held."""
    titles = tuple(sentence(language, "interview-left-title", {}) for language in languages())
    return tuple(point for guidance in terms.guidance if guidance.title.startswith(titles) for point in guidance.points)
