"""The rules by which so many members have something done: where they stand in the form, and what they may count."""

from __future__ import annotations

from collections.abc import Iterator

from bot.rules.facts.problems import Path, Problem, near
from bot.rules.facts.record import Channel
from bot.rules.schema.form import TermsForm
from bot.rules.schema.rule_slots import ConditionForm, RuleForm
from bot.rules.terms.building import Ground, build_rule
from bot.rules.terms.checking_rules import parts_of
from bot.rules.terms.requirements import Rule

MEETING = "meeting"
"""The name of the rule by which members have a meeting called."""
VOTE = "vote"
"""And of the rule by which they have the vote on a decision opened."""
MOTION = "motion"
"""And of the rule by which they have one put to a meeting."""
STOP = "stop"
"""And of the rule by which they stop one."""
WHO_ASKS = ("for", "present")
OF_WHOM = ("seats", "in_post", "entitled", "eligible")


def support_rules(form: TermsForm) -> Iterator[tuple[str, Path, RuleForm]]:
    """Every such rule with the name under which it is looked up, and the way to it."""
    if form.meetings.on_request is not None:
        yield MEETING, ("meetings", "on_request"), form.meetings.on_request
    for channel, said in form.channels.items():
        opening = MOTION if channel is Channel.MEETING else VOTE
        for name, slot, rule in ((opening, "seconded", said.seconded), (STOP, "stopped", said.stopped)):
            if rule is not None:
                yield name, ("channels", channel.value, slot), rule
    for index, kind in enumerate(form.classes):
        if kind.seconded is not None:
            yield of_class(kind.id), ("classes", index, "seconded"), kind.seconded


def of_class(name: str) -> str:
    """The name of the rule for seconders that a class of decisions has of its own."""
    return f"{VOTE}:{name}"


def build_supports(form: TermsForm, ground: Ground) -> dict[str, Rule]:
    """The rules by their names, ready to be applied."""
    return {name: build_rule(rule, ground) for name, _, rule in support_rules(form)}


def support_problems(form: TermsForm) -> Iterator[Problem]:
    """What is wrong with them, besides what can be wrong with any rule."""
    for _, path, rule in support_rules(form):
        yield from _counted((*path, "rule"), rule.rule)
        if path[1:] == (Channel.URGENT, "seconded"):
            yield Problem(path, "cannot be used for a chair’s action")
        if path[-1] == "stopped" and path[1] != Channel.REMOTE:
            yield Problem(path, "is allowed only under channels.remote")
    asked = form.meetings.on_request
    if asked is not None and asked.kind not in form.meetings.kinds:
        known = form.meetings.kinds
        yield Problem(
            ("meetings", "on_request", "kind"), "is not a type of meeting", asked.kind, near(asked.kind, known)
        )


def _counted(path: Path, one: ConditionForm) -> Iterator[Problem]:
    if one.count is not None and one.count not in WHO_ASKS:
        yield Problem((*path, "count"), "must be “for” (those who ask and have a vote) or “present” (all who ask)")
    if one.of is not None and one.of not in OF_WHOM:
        yield Problem((*path, "of"), "must be one of: " + ", ".join(OF_WHOM), one.of)
    for step, part in parts_of(one):
        yield from _counted((*path, *step), part)
