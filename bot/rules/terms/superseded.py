"""Find the model's wording that no longer describes a committee's rules, because the committee changed them.

A form rewrites only the sections whose values change. Their neighbours can still describe the old rule, so nothing in a
changed topic is quoted. This is worked out when the terms are read, because stored terms are never rewritten.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.schema.basics import OWN_RULE
from bot.rules.schema.rule_slots import RuleForm
from bot.rules.terms.checking import said_in

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.rules.schema.blank_slots import Reading
    from bot.rules.schema.form import TermsForm
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.requirements import Rule

_SECTIONS = {
    "quorum": ("quorum.to_meet", "quorum.to_decide", "quorum.without"),
    "spending": ("signature",),
    "interests": ("conflicts",),
    "deputies": ("alternates", "proxies", "stand_in", "chairs_deputy", "duties.apologies-cover"),
    "remote": ("channels.remote", "ratification", "duties.ratification"),
    "urgent": ("channels.urgent",),
    "notice": ("meetings.kinds",),
}
"""Where each topic of "Your rules" is written, apart from the types of decision."""


def collect_clauses(form: TermsForm) -> dict[str, str]:
    """Return the quotations that still apply, by clause number.

    A number that the committee gave to its own rule is from its own document, so the model's text is not its text.
    """
    changed, sections = _list_changed(form), list(said_in(form))
    own = {part.clause for _, part in sections if changed and isinstance(part, RuleForm) and not part.words}
    quoted: dict[str, dict[str, None]] = {}
    for path, part in sections:
        if part.clause and part.words and part.clause not in own and not _name_path(form, path).startswith(changed):
            quoted.setdefault(part.clause, {})[part.words] = None
    return {clause: " … ".join(words) for clause, words in quoted.items()}


def select_readings(form: TermsForm, readings: Mapping[str, Reading]) -> dict[str, Reading]:
    """Leave out the interpretations of rules that the committee has changed."""
    if not (changed := _list_changed(form)):
        return dict(readings)
    cited = [(part.reading, _name_path(form, path).startswith(changed)) for path, part in said_in(form)]
    stale = {name for name, is_changed in cited if is_changed and (name, False) not in cited} - {OWN_RULE}
    stale |= {name for name, reading in readings.items() if f"{reading.setting}.".startswith(changed)}
    return {name: reading for name, reading in readings.items() if name not in stale}


def is_superseded(terms: Terms, topic: str, rule: Rule) -> bool:
    """Return whether a rule still has the model's clause, although the committee has changed its topic."""
    return topic in terms.varied and bool(rule.words)


def _list_changed(form: TermsForm) -> tuple[str, ...]:
    """Return the start of the path of each section in a changed topic."""
    paths = [path for topic in form.varied for path in _SECTIONS.get(topic, ())]
    return tuple(f"{path}." for path in (*paths, *_list_changed_classes(form)))


def _list_changed_classes(form: TermsForm) -> Iterator[str]:
    for kind in form.classes:
        has_own_vote = "majority" in form.varied and not kind.vote.words
        if has_own_vote or (kind.financial and "spending" in form.varied):
            yield f"classes.{kind.id}"


def _name_path(form: TermsForm, path: tuple[str | int, ...]) -> str:
    """Write a path as a reading's `setting` does, with the names of classes and duties for their positions."""
    steps = list(path)
    if path[:1] == ("classes",):
        steps[1] = form.classes[int(path[1])].id
    elif path[:1] == ("duties",):
        steps[1] = form.duties[int(path[1])].name
    return "".join(f"{step}." for step in steps)
