"""Validate the conditions and duties in written terms, including the sets, weights and blanks that they name."""

from collections.abc import Iterable, Iterator

from bot.rules.facts.conditions import HEADS, SUM, VOTES, Op, is_of_heads
from bot.rules.facts.problems import Path, Problem, near
from bot.rules.schema.basics import SHARE, TABLE
from bot.rules.schema.calendar import NAMED_DUTIES, OWN
from bot.rules.schema.counting import ConditionForm, RuleForm, WhoForm
from bot.rules.schema.form import TermsForm

PARTS = ("for", "against", "abstain", "silent", "absent", "recused", "vacant")
"""The sets of which a share above 1 may be taken, as in "twice as many for as against"."""
VOTES_CAST = "votes_cast"
"""The only set of votes that a quorum can count."""


def unknown(path: Path, word: str, known: Iterable[str], what: str) -> Iterator[Problem]:
    """Yield a problem if `word` is not among the `known` names. `what` is the kind of name, for the message."""
    names = tuple(known)
    if word not in names:
        yield Problem(path, f"is not a known {what}", word, near(word, names))


def parts_of(form: ConditionForm) -> Iterator[tuple[Path, ConditionForm]]:
    """Yield the direct parts of an `all`, `any` or `not` condition, each with its relative path."""
    for name, parts in (("all", form.all_), ("any", form.any_)):
        yield from (((name, index), part) for index, part in enumerate(parts or ()))
    if form.not_ is not None:
        yield ("not",), form.not_


def rule_problems(form: TermsForm, path: Path, rule: RuleForm) -> Iterator[Problem]:
    """Yield the problems with the rule at `path`. A quorum counts heads or the votes cast, and a vote any set."""
    is_quorum = "quorum" in path and path[-1] != "vote"
    yield from _check_condition(form, (*path, "rule"), rule.rule, HEADS if is_quorum else (*VOTES, *HEADS))
    if not rule.clause and not rule.reading:
        yield Problem(path, "must name its clause or its reading")


def _check_condition(form: TermsForm, path: Path, condition: ConditionForm, sets: tuple[str, ...]) -> Iterator[Problem]:
    ways = [
        name
        for name, part in (
            ("all", condition.all_),
            ("any", condition.any_),
            ("not", condition.not_),
            ("count", condition.count),
        )
        if part
    ]
    if len(ways) != 1:
        yield Problem(path, "must say exactly one of: all, any, not, count")
        return
    if condition.count is not None:
        yield from _check_comparison(form, path, condition, sets)
    elif any((condition.who, condition.of, condition.of_who, *_list_modifiers(condition), *list_thresholds(condition))):
        yield Problem(path, f"a comparison does not go beside {ways[0]}; put it inside")
    for step, part in parts_of(condition):
        yield from _check_condition(form, (*path, *step), part, sets)


def _list_modifiers(condition: ConditionForm) -> tuple[object, ...]:
    adjustments = (condition.plus, condition.minus, condition.root, condition.rounded, condition.table)
    return (*adjustments, condition.each, condition.by, condition.each_organisation_at_most)


def list_thresholds(condition: ConditionForm) -> list[object]:
    return [value for op in Op if (value := getattr(condition, op.value)) is not None]


def _check_comparison(
    form: TermsForm, path: Path, condition: ConditionForm, sets: tuple[str, ...]
) -> Iterator[Problem]:
    is_quorum_of_votes = sets == HEADS and condition.count == VOTES_CAST
    countable = tuple(dict.fromkeys((*sets, VOTES_CAST)))
    for name, word, known in (("count", condition.count, countable), ("of", condition.of, sets)):
        parts = () if word is None else tuple(word.split(SUM))
        for part in parts:
            if part not in known:
                hint = "cannot be counted here; use one of: " + ", ".join(known)
                yield Problem((*path, name), hint, part, near(part, known))
        if len({part in HEADS for part in parts}) > 1:
            yield Problem((*path, name), "mixes attendance and votes", ", ".join(parts))
    thresholds = list_thresholds(condition)
    if len(thresholds) != 1:
        yield Problem(path, "must say exactly one of: " + ", ".join(op.value for op in Op))
    elif isinstance(thresholds[0], str) is not (condition.of is not None):
        yield Problem(path, "a share needs `of`, and a number must not have it", str(thresholds[0]))
    else:
        yield from _check_share(path, condition, thresholds[0])
    yield from (_check_quorum_of_votes if is_quorum_of_votes else _check_measure)(form, path, condition)
    for name, counted, who in (("who", condition.count, condition.who), ("of_who", condition.of, condition.of_who)):
        yield from who_problems(form, (*path, name), who, counts_present=name == "who" and counted == "present")
        of_organisations = form.ballots.unit == "organisation" and counted is not None and not is_of_heads(counted)
        if who is not None and of_organisations and (who.votes is not None or who.office or who.classes or who.seats):
            yield Problem((*path, name), "votes are by organisation, so `who` can list only organisations")
    if condition.reading:
        yield from unknown(
            (*path, "reading"), condition.reading, (reading.name for reading in form.readings), "reading"
        )


def _check_quorum_of_votes(form: TermsForm, path: Path, condition: ConditionForm) -> Iterator[Problem]:
    """It must be a plain minimum. Any other rule could show who abstained, or be met by staying away."""
    is_maximum = condition.at_most is not None or condition.fewer_than is not None or "not" in path
    if is_maximum or condition.who or condition.each or condition.by:
        yield Problem(path, "a quorum of votes_cast must be a minimum, without who, each or by")
    if form.ballots.unit == "organisation" and condition.of and condition.each_organisation_at_most != 1:
        yield Problem(path, "votes are by organisation, so this share needs each_organisation_at_most: 1")


def _check_share(path: Path, condition: ConditionForm, threshold: object) -> Iterator[Problem]:
    """Yield the problems with a share or a table that the schema cannot detect."""
    if not isinstance(threshold, str) and any((condition.plus, condition.minus, condition.root, condition.rounded)):
        word = next(word for word in ("plus", "minus", "root", "rounded") if getattr(condition, word))
        yield Problem(path, f"{word} goes with a share")
    if condition.plus and condition.minus:
        yield Problem(path, "must say one of: plus, minus")
    if bool(condition.table) is not (threshold == TABLE):
        yield Problem(path, "a table needs the threshold `table`, and rows", str(threshold))
    elif condition.table:
        sizes = [row.up_to for row in condition.table]
        known = [size for size in sizes[:-1] if size is not None]
        if sizes[-1] is not None or len(known) != len(sizes) - 1 or sorted(set(known)) != known:
            yield Problem((*path, "table"), "must be in ascending order, with up_to in every row but the last")
    share = SHARE.fullmatch(threshold) if isinstance(threshold, str) else None
    above_one = share is not None and share[1] is not None and int(share[1]) > int(share[2])
    if above_one and not condition.root and not {*(condition.of or "").split(SUM)} <= {*PARTS}:
        yield Problem(
            path,
            f'must be a share such as "3/4"; a share above 1 is allowed only with: {", ".join(PARTS)}',
            str(threshold),
        )


def _check_measure(form: TermsForm, path: Path, condition: ConditionForm) -> Iterator[Problem]:
    """Yield the problems with a comparison's weights and its counts per organisation."""
    votes = not is_of_heads(condition.count or "") and form.ballots.unit == "organisation"
    if sum(map(bool, (condition.by, condition.each, condition.each_organisation_at_most))) > 1:
        yield Problem(path, "must say one of: by, each, each_organisation_at_most")
    elif votes and (condition.each or condition.each_organisation_at_most):
        yield Problem(path, "each organisation has one vote, so count attendance instead")
    if condition.by is not None:
        yield from weight_problems(form, (*path, "by"), condition.by, seats=not votes)


def weight_problems(form: TermsForm, path: Path, by: str, *, seats: bool) -> Iterator[Problem]:
    """Yield a problem if the weight `by` is unknown, or a voting seat (or else an organisation) lacks it."""
    having: list[tuple[str, dict[str, int]]] = [(entry.id, entry.weights) for entry in form.organisations]
    if seats:
        having = [(seat.id, seat.weights) for seat in form.seats if seat.votes is not False]
    without = [name for name, weights in having if by not in weights]
    if len(without) == len(having):
        yield from unknown(path, by, {name for _, weights in having for name in weights}, "weight")
    elif without:
        yield Problem(path, "is a weight that this entry does not have", without[0])


def who_problems(
    form: TermsForm, path: Path, who: WhoForm | None, *, counts_present: bool = False
) -> Iterator[Problem]:
    """Yield a problem for each class, organisation, seat or office in a `who` filter that the terms lack."""
    if who is None:
        return
    if who.in_person and not counts_present:
        yield Problem((*path, "in_person"), "is allowed only in the `who` of `count: present`")
    known = {
        ("classes", "class"): {name for seat in form.seats for name in seat.classes},
        ("organisations", "organisation"): {entry.id for entry in form.organisations},
        ("seats", "role"): {seat.id for seat in form.seats},
    }
    for (field, what), names in known.items():
        for index, name in enumerate(getattr(who, field)):
            yield from unknown((*path, field, index), name, names, what)
    if who.office is not None and who.office not in {entry.office for entry in form.offices}:
        yield Problem((*path, "office"), "is not held by any role", who.office.value)


def duty_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems with the names in duties, and with the blanks for the parent body and agreed date."""
    days = [blank.name for blank in form.blanks if blank.kind == "date"]
    names = [duty.name for duty in form.duties]
    known = [blank.name for blank in form.blanks]
    if (parent := form.parent_blank) is not None and parent not in known:
        yield Problem(("parent_blank",), "is not a known blank", parent, near(parent, known))
    if form.agreed is not None and form.agreed not in days:
        yield Problem(("agreed",), "is not a blank for a date", form.agreed, near(form.agreed, days))
    for index, duty in enumerate(form.duties):
        path: Path = ("duties", index)
        if duty.called == OWN and not duty.title:
            message = "is not a built-in task, so it needs a title"
            yield Problem((*path, "name"), message, duty.name, near(duty.name, NAMED_DUTIES))
        if duty.due.on_blank is not None and duty.due.on_blank not in days:
            name = duty.due.on_blank
            yield Problem((*path, "due", "on_blank"), "is not a blank for a date", name, near(name, days))
        if duty.met_by is not None and (duty.met_by not in names or duty.met_by == duty.name):
            yield Problem((*path, "met_by"), "is not another task in this file", duty.met_by, near(duty.met_by, names))
