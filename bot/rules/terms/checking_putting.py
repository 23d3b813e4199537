"""What can be wrong where terms say at which meetings, with what notice and after what a matter is put."""

from __future__ import annotations

from collections.abc import Iterator

from bot.rules.facts.problems import Path, Problem, near
from bot.rules.schema.form import TermsForm


def putting_problems(form: TermsForm) -> Iterator[Problem]:
    """Kinds of meetings and classes that are not there, and notice that nobody could give."""
    for index, kind in enumerate(form.classes):
        yield from _kinds(form, ("classes", index, "at_meetings"), kind.at_meetings)
        others = [one.id for one in form.classes if one is not kind]
        if (first := kind.only_after) is not None and first not in others:
            yield Problem(
                ("classes", index, "only_after"), "is no other class of decisions", first, near(first, others)
            )
    yield from _kinds(form, ("meetings", "missed_kinds"), form.meetings.missed_kinds)
    for name, one in form.meetings.kinds.items():
        least = one.hours / 24 if one.hours else one.days if one.days is not None else (one.notice or 0) + 1
        if one.at_most_days is not None and one.at_most_days < least:
            yield Problem(("meetings", "kinds", name, "at_most_days"), "is less than the notice that is needed")


def _kinds(form: TermsForm, path: Path, names: tuple[str, ...]) -> Iterator[Problem]:
    known = form.meetings.kinds
    return (Problem(path, "is not a kind of meeting", one, near(one, known)) for one in names if one not in known)
