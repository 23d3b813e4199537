"""The forms for rules that a person confirms: one such rule, and the sentences that an earlier set-up left over."""

from collections.abc import Iterator
from typing import Any

from bot.rules.editing.questions import (
    CLAUSE,
    NO,
    OWN_LIMIT,
    Answers,
    Data,
    Question,
    Source,
    Topic,
    UnfitAnswerError,
    choose,
    ensure_spending,
    make_id,
    put,
    reshaping,
)

MAX_RULES, MAX_WORDS, MAX_AT_ONCE = 30, 1000, 7
_SCOPES = ("every", "spending", "remote", "urgent")
_CLASS = "class:"


def _ask_scope(source: Source, name: str, value: str, *others: str, about: str = "") -> Question:
    """Spending has its own answer, because the cost can move a decision from one of its types to another."""
    kinds = [kind for kind in source.terms.classes.values() if not kind.financial]
    titles = {f"{_CLASS}{kind.id}": kind.title for kind in kinds} if len(kinds) > 1 else {}
    options = (*others, *_SCOPES, *titles)
    if not value:
        return Question(name=name, kind="choice", options=options, titles=titles, about=about)
    return choose(name, value, options, titles=titles)


def _build_scope(data: Data, answer: str) -> dict[str, Any]:
    if answer == "spending":
        with reshaping(data):
            ensure_spending(data)
    return (
        {"applies": "class", "of_class": answer.removeprefix(_CLASS)}
        if answer.startswith(_CLASS)
        else {"applies": answer}
    )


def _ask_rule(source: Source) -> Iterator[Question]:
    rule = next((rule for rule in source.terms.unchecked if rule.id == source.subject), None)
    scope = "every"
    if rule is not None:
        scope = f"{_CLASS}{rule.of_class}" if rule.of_class else rule.applies
    yield Question(name="words", kind="lines", value=rule.words if rule else "", optional=rule is not None)
    yield _ask_scope(source, "applies", scope)
    yield Question(name=CLAUSE, kind="text", value=rule.clause if rule else "", optional=True)


def _write_rule(source: Source, answers: Answers) -> None:
    if len(answers["words"]) > MAX_WORDS:
        raise UnfitAnswerError("words", "too-long", most=MAX_WORDS)
    rules = list(source.data.get("unchecked", ()))
    at = next((at for at, rule in enumerate(rules) if rule["id"] == source.subject), len(rules))
    rule = dict(rules[at]) if at < len(rules) else {"id": make_id(f"rule {at + 1}", (row["id"] for row in rules))}
    if at == len(rules) or answers.has_changed("applies"):
        rule.pop("of_class", None)
        rule |= _build_scope(source.data, answers["applies"])
    rules[at : at + 1] = [answers.cite(rule) | {"words": answers["words"]}] if answers["words"] else []
    _put_rules(source.data, rules, "words")
    if source.subject == OWN_LIMIT:
        with reshaping(source.data):
            pass  # This takes out the limit's band, if the rule no longer needs it.


def _put_rules(data: Data, rules: list[Data], name: str) -> None:
    if len(rules) > MAX_RULES:
        raise UnfitAnswerError(name, "too-many-rules", most=MAX_RULES)
    put(data, "unchecked", rules)


def _ask_left(source: Source) -> Iterator[Question]:
    for at, sentence in enumerate(source.left[:MAX_AT_ONCE]):
        yield _ask_scope(source, f"applies.{at}", "", NO, about=sentence)


def _write_left(source: Source, answers: Answers) -> None:
    """A sentence that doesn't affect results is kept as ordinary guidance."""
    data, rules, others = source.data, list(source.data.get("unchecked", ())), []
    answered = {sentence: answer for at, sentence in enumerate(source.left) if (answer := answers[f"applies.{at}"])}
    for sentence, answer in answered.items():
        if answer == NO:
            others.append(sentence)
        else:
            name = make_id(f"rule {len(rules) + 1}", (rule["id"] for rule in rules))
            rules.append({"id": name, "words": sentence, **_build_scope(data, answer)})
    _put_rules(data, rules, "applies.0")
    guidance = []
    for entry in data["guidance"]:
        points = [point for point in entry.get("points", ()) if point not in answered]
        guidance += [entry] if points == entry.get("points", []) else [{**entry, "points": points}] if points else []
    title = source.phrases.get("others", "Other rules")
    count = sum(entry["title"].startswith(title) for entry in guidance)
    guidance += [{"title": f"{title} ({count + 1})" if count else title, "points": others}] if others else []
    put(data, "guidance", guidance)


CONFIRMED, LEFT = Topic(_ask_rule, _write_rule), Topic(_ask_left, _write_left)
