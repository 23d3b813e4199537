"""Apply a draft's answers to the terms that it started from, so that changing an answer back restores them."""

import hashlib
import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from bot.rules.editing.edit import Written, apply_answers, list_questions, list_unset, tidy_answer
from bot.rules.editing.questions import (
    CLAUSE,
    KEEP,
    NO,
    OWN_LIMIT,
    Question,
    UnfitAnswerError,
    pick_renamings,
    read_limits,
)
from bot.rules.terms.blanks import place_in
from bot.rules.terms.parts import Blank
from bot.rules.terms.reading import TermsError, following, proposed, read_terms

ORIGINAL = "original"
"""The answer that goes back to a rule which the form can't express."""


# Apply a draft's answers to the terms that it started from, so that changing an answer back restores them.
# A form can't undo its own work: it drops quotations, and rewrites rules that follow from its answers. So a draft keeps
# its first terms and each saved form. Answering a question again amends the earlier form, and all are applied afresh.


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """One saved form."""

    topic: str
    answers: Mapping[str, str]
    """The answers that were changed."""
    clause: str | None = None
    """The clause number that was entered. None leaves the one that the form shows."""
    context: Mapping[str, str] = field(default_factory=dict)
    """The other answers that the new rule was built from. They stay as they were shown, whatever is undone later."""
    replaced: Mapping[str, str] = field(default_factory=dict)
    """What the changed answers were before."""
    is_fixed: bool = False
    """Whether it gave a topic its first rules or added an entry, so that there is no earlier answer to go back to."""
    phrases: Mapping[str, str] = field(default_factory=dict)
    left: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class History:
    """The terms that a draft started from, its saved forms in order, and the terms that they give."""

    start: Written
    steps: tuple[Step, ...] = ()
    current: Written

    def dump(self) -> dict[str, Any]:
        if not self.steps:
            return {}
        return {
            "start": {"data": self.start.data, "fill": self.start.fill},
            "steps": [asdict(step) for step in self.steps],
            "digest": _digest(self.current.data),
            "fill": self.current.fill,
        }


def load_history(dumped: Mapping[str, Any], current: Written) -> History:
    """Return a draft's history. It starts from the current terms if there is none, or they have since been replaced."""
    if dumped.get("digest") == _digest(current.data):
        with suppress(TermsError):
            start = _update_details(replace(current, **dumped["start"]), dumped["fill"], current)
            return History(start=start, steps=tuple(Step(**step) for step in dumped["steps"]), current=current)
    return History(start=current, current=current)


def _digest(data: Mapping[str, Any]) -> str:
    return hashlib.sha256(json.dumps(data, sort_keys=True).encode()).hexdigest()


def _update_details(start: Written, before: Mapping[str, object], current: Written) -> Written:
    """Give the first terms the details that were changed since the last form. Raise TermsError if they don't fit."""
    changed = {name for name in (*before, *current.fill) if before.get(name) != current.fill.get(name)}
    if not changed:
        return start
    fill = {name: value for name, value in start.fill.items() if name not in changed}
    fill |= {name: value for name, value in current.fill.items() if name in changed}
    confirmed = {name: number for name, number in proposed(current.data, current.fill).items() if name in changed}
    fill = following(proposed(start.data, start.fill) | confirmed, proposed(start.data, fill), fill)
    read_terms(start.data, fill)
    return replace(start, fill=fill)


def list_form(history: History, topic: str) -> tuple[Question, ...]:
    """Return a form's questions, with whatever is needed to give their first answers again."""
    questions = list_questions(history.current, topic)
    if not any(step.topic == topic and not step.is_fixed for step in history.steps):
        return questions
    first = list_questions(history.start, topic)
    return tuple(offered for question in questions for offered in _offer_first(question, first))


def _offer_first(question: Question, first: Sequence[Question]) -> Iterator[Question]:
    """A form drops an unusual answer once it is replaced, and joins questions whose answers have become equal."""
    same = [row for row in first if row.name == question.name]
    for row in same or [row for row in first if row.name.startswith(f"{question.name}.")] or [question]:
        chosen = [name for name in row.value.split(",") if name in row.options and name not in row.titles]
        lost = (ORIGINAL if name == KEEP else name for name in chosen if name not in question.options)
        yield replace(question, name=row.name, about=question.about or row.about, options=(*question.options, *lost))


def save_answers(
    history: History, topic: str, values: Mapping[str, str], phrases: Mapping[str, str] | None = None
) -> History:
    """Return the history with one more saved form. Raise UnfitAnswerError if an answer can't be used.

    If applying the forms afresh would lose an answer or a role, the form is applied to the current terms instead.
    """
    current = history.current
    if _is_removing_limit(current, topic, values):
        return save_answers(history, "spending", {"limit": ""}, phrases)
    typed = {
        question.name: KEEP if answer == ORIGINAL and answer in question.options else answer
        for question in list_form(history, topic)
        if (answer := tidy_answer(question, values.get(question.name, question.value)))
        != tidy_answer(question, question.value)
    }
    clause = typed.pop(CLAUSE, None)
    step = Step(
        topic=topic,
        answers=typed,
        clause=clause,
        context=pick_renamings(values),
        phrases=phrases or {},
        left=current.left if topic == "left" else (),
    )
    try:
        _check_asked(current, replace(step, replaced=_read_form(current, topic)))
        edited, saved = _record(current, step)
    except UnfitAnswerError:
        # A form that lost its other answers with a rule can't put that rule back, but the history can.
        if (restored := _amend(history, step, None)) is None:
            raise
        return restored
    if edited is current:
        return history
    appended = replace(history, steps=(*history.steps, saved), current=edited)
    return _amend(history, saved, edited) or _cancel_entries(appended, topic) or appended


def _is_removing_limit(written: Written, topic: str, values: Mapping[str, str]) -> bool:
    """The limit on spending also has a row of its own, and clearing that takes back the answer under Spending."""
    is_cleared = topic == f"confirmed:{OWN_LIMIT}" and "words" in values and not values["words"].strip()
    return is_cleared and read_limits(written.open(topic).data).own is not None


def _read_form(written: Written, topic: str) -> dict[str, str]:
    return {row.name: tidy_answer(row, row.value) for row in list_questions(written, topic) if row.name != CLAUSE}


def _split(answer: str) -> list[str]:
    return sorted(answer.split(","))


def _has_answers(form: Mapping[str, str], answers: Mapping[str, str]) -> bool:
    """Return whether a form shows these answers, allowing for the order of options and for joined questions."""
    shown = {name: form.get(name, form.get(name.partition(".")[0])) for name in answers}
    return all(value is not None and _split(value) == _split(answers[name]) for name, value in shown.items())


def _list_values(step: Step) -> dict[str, str]:
    return {**step.context, **step.answers, **({} if step.clause is None else {CLAUSE: step.clause})}


def _record(written: Written, step: Step) -> tuple[Written, Step]:
    """Apply a form, and return it with the answers that it changed and used."""
    before = _read_form(written, step.topic)
    edited, answers = apply_answers(written, step.topic, _list_values(step), step.phrases)
    after, changed = _read_form(edited, step.topic), answers.changed - {CLAUSE}
    used = {name: answers.values[name] for name in sorted(answers.used - changed) if name in before}
    is_first = step.topic in list_unset(written.data)
    return edited, replace(
        step,
        answers={name: answers.values[name] for name in sorted(changed)},
        context=used | pick_renamings(step.context),
        replaced={name: before[name] for name in changed},
        is_fixed=is_first or (bool(changed) and (before == after or step.topic == "left")),
    )


def replay(written: Written, steps: Iterable[Step]) -> Written:
    """Apply saved forms in order. Raise UnfitAnswerError if the question or entry that one answered has gone."""
    for step in steps:
        source = replace(written, left=tuple(step.left)) if step.topic == "left" else written
        _check_asked(source, step)
        written = apply_answers(source, step.topic, _list_values(step), step.phrases)[0]
    return written


def _check_asked(written: Written, step: Step) -> None:
    questions = {question.name: question for question in list_questions(written, step.topic)}
    for name, answer in step.answers.items():
        question = questions.get(name)
        if question is None or _split(tidy_answer(question, answer)) != _split(answer):
            raise UnfitAnswerError(name, "unanswered")
        if ":" in step.topic and tidy_answer(question, question.value) != step.replaced.get(name):
            raise UnfitAnswerError(name, "unanswered")
    # A rule's ID comes from its position, so it can pass to another rule when an earlier form is undone.
    is_about_rule = ":" in step.topic and "words" in step.context
    if is_about_rule and _read_form(written, step.topic).get("words") != step.context["words"]:
        raise UnfitAnswerError("words", "unanswered")


def _amend(history: History, step: Step, edited: Written | None) -> History | None:
    """Put a form's answers in place of the earlier ones to the same questions, or return None if that won't do.

    `edited` is what the form makes of the current terms, or None if they refuse it.
    """
    places = _find_amended(history.steps, step, is_refused=edited is None)
    if not places:
        return None
    earlier = [history.steps[at] for at in places]
    later = [_forget(other, step) for at, other in enumerate(history.steps) if at > places[0] and at not in places]
    shown = _read_form(edited, step.topic) if edited else {}
    wanted = {name: shown.get(name, answer) for name, answer in step.answers.items()}
    try:
        written = replay(history.start, history.steps[: places[0]])
        first = _read_form(written, step.topic)
        is_undone = bool(wanted) and _has_answers(first, wanted)
        if step.answers and not is_undone and any(pick_renamings(other.context) for other in (*earlier, step)):
            return None  # Those answers hold only for the list that they were asked about.
        steps = list(history.steps[: places[0]])
        for amended in _merge(earlier, step, is_undone=is_undone):
            _check_asked(written, replace(amended, replaced=first))
            before, (written, saved) = written, _record(written, amended)
            steps += [] if written is before else [_drop_details(before, saved, written)]
        written = replay(written, later)
    except UnfitAnswerError, TermsError:
        return None
    form = _read_form(written, step.topic)
    if is_undone or edited is None:
        is_faithful = _has_answers(form, wanted)
    else:
        is_faithful = form == shown and _keeps_roles(written, history, edited)
    if not is_faithful or not _keeps_answers(written, edited or history.current, later, step):
        return None
    return replace(history, steps=(*steps, *later), current=written)


def _drop_details(before: Written, step: Step, after: Written) -> Step:
    """Leave out the details of a rule that a form switches off, so that they don't come back with the rule."""
    for name in step.answers if NO in step.answers.values() else ():
        shorter = replace(step, answers=_leave_out(step.answers, [name]))
        with suppress(UnfitAnswerError, TermsError):
            if shorter.answers and replay(before, [shorter]) == after:
                step = shorter
    return step


def _find_amended(steps: Sequence[Step], step: Step, *, is_refused: bool) -> list[int]:
    """Find the forms that answered the same questions. A clause alone goes to the last form, if that lacks one."""
    places = [at for at, other in enumerate(steps) if other.topic == step.topic]
    if step.is_fixed or (is_refused and not step.answers):
        return []
    if not step.answers:
        last = places[-1:] if step.clause else []
        return [at for at in last if not (steps[at].is_fixed or (steps[at].clause and steps[at].answers))]
    first = max((at for at in places if steps[at].is_fixed), default=-1)
    places = [at for at in places if at > first]
    same = [at for at in places if not steps[at].answers.keys().isdisjoint(step.answers)]
    return same or (places[:1] if is_refused else [])


def _leave_out(values: Mapping[str, str], names: Collection[str]) -> dict[str, str]:
    return {name: value for name, value in values.items() if name not in names}


def _forget(other: Step, step: Step) -> Step:
    """Stop a later save of the same form from bringing back an answer that has now been changed."""
    return replace(other, context=_leave_out(other.context, step.answers)) if other.topic == step.topic else other


def _merge(earlier: Sequence[Step], step: Step, *, is_undone: bool) -> list[Step]:
    """Return the forms that stand for the `earlier` ones and `step`. Each answer keeps its own clause number."""
    merged: list[Step] = []
    for other in earlier if step.answers else ():
        context = _leave_out(other.context, step.answers)
        merged.append(replace(other, answers=_leave_out(other.answers, step.answers), context=context))
    merged = [other for other in merged if other.answers]
    if is_undone:
        return [*merged, replace(step, answers={}, context={})] if step.clause else merged
    if not step.answers:
        return [replace(earlier[-1], clause=step.clause)]
    clause = earlier[-1].clause if step.clause is None else step.clause
    step = replace(step, clause=clause)
    while merged and merged[-1].clause in (clause, None):
        other = merged.pop()
        step = replace(step, answers={**other.answers, **step.answers}, context={**other.context, **step.context})
    return [*merged, step]


def _keeps_roles(written: Written, history: History, after: Written) -> bool:
    """People are attached to a role's ID, so a role that the form kept must keep that too.

    A role that was removed can come back only under its own title.
    """
    kept, had, has = (set(version.terms.places) for version in (written, history.current, after))
    titles = {seat.id: seat.shown_title for seat in history.start.terms.seats if seat.id not in has}
    return had & has <= kept and all(
        titles[seat.id] == seat.shown_title for seat in written.terms.seats if seat.id in titles
    )


def _keeps_answers(written: Written, edited: Written, later: Sequence[Step], step: Step) -> bool:
    """Return whether each later form still shows its answers, as they were entered or as they have been overtaken."""
    for topic in dict.fromkeys(other.topic for other in later):
        entered = {name: answer for other in later if other.topic == topic for name, answer in other.answers.items()}
        ours, theirs = _read_form(written, topic), _read_form(edited, topic)
        names = _leave_out(entered, step.answers if topic == step.topic else ())
        if any(ours.get(name) not in (theirs.get(name), entered[name]) for name in names):
            return False
    return True


def _cancel_entries(history: History, topic: str) -> History | None:
    """Return the history without a topic's forms, if all that they did was to add entries and remove them again."""
    name, _, subject = topic.partition(":")
    others = tuple(step for step in history.steps if step.topic.partition(":")[0] != name)
    if not subject or not any(step.is_fixed and step.topic == name for step in history.steps):
        return None
    try:
        written = replay(history.start, others)
    except UnfitAnswerError, TermsError:
        return None
    is_same = _list_entries(written) == _list_entries(history.current)
    return replace(history, steps=others, current=written) if is_same and name not in list_unset(written.data) else None


def _list_entries(written: Written) -> list[object]:
    """Return the rules that a form can add. A type for spending is left out, as it is added only to carry them."""
    return [*written.data.get("unchecked", ()), *(kind for kind in written.data["classes"] if not kind["financial"])]


# Keep a model's choices open in a draft, after a form has written their answers into the terms.
# New rules can be built from those answers. So another answer goes to the first terms, and the forms are applied
# afresh.


def list_settled(history: History) -> list[Blank]:
    """Return the choices that the current terms no longer ask, unless a form has replaced what they chose."""
    if not history.steps:
        return []
    asked = {blank["name"] for blank in history.current.data.get("blanks", ())}
    choices = (blank for blank in history.start.terms.blanks if blank.answers and blank.name not in asked)
    return [blank for blank in choices if _is_in_force(blank.name, history.start, history.current)]


def choose_again(history: History, name: str, answer: str) -> History | None:
    """Return the history as if this answer had come first, or None if a form conflicts. "" is the default answer."""
    fill = {blank: value for blank, value in history.start.fill.items() if blank != name}
    start = replace(history.start, fill=fill | {name: answer} if answer else fill)
    try:
        current = replay(start, history.steps)
    except UnfitAnswerError, TermsError:
        return None
    return replace(history, start=start, current=current) if _is_in_force(name, start, current) else None


def _is_in_force(name: str, start: Written, current: Written) -> bool:
    """The form for members lists every role, so it replaces any choice about one."""
    answers = place_in(start.data, ["blanks", name, "answers"])
    paths = [path.split(".") for answer in answers for path in answer.get("instead", {})]
    rules = [
        path[:1] if path[0] == "seats" else path for path in paths if path[-1] not in ("clause", "words", "reading")
    ]
    before, after = (written.open("details").data for written in (start, current))
    return all(place_in(before, path) == place_in(after, path) for path in rules)
