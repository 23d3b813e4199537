"""Build rules that can be evaluated from the conditions, quorums, classes and weights in the written terms."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from fractions import Fraction

from bot.rules.facts.conditions import (
    HEADS,
    IN_PERSON,
    VOTES,
    VOTING,
    AllOf,
    AnyOf,
    Condition,
    Count,
    Measure,
    Op,
    Sets,
    is_of_heads,
    negated,
)
from bot.rules.facts.problems import Path, Problem, near
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import ALL, TABLE, BlankRef, Office
from bot.rules.schema.counting import ConditionForm, QuorumForm, RuleForm, WhoForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import ClassForm, OrganisationForm
from bot.rules.terms.checking_rules import parts_of
from bot.rules.terms.parts import DecisionClass, Fallback, Quorums, Rule, Seat

MEETING = "meeting"
"""The key of the rule for requesting a meeting."""
VOTE = "vote"
"""The key of the rule for seconding a proposal between meetings."""
MOTION = "motion"
"""The key of the rule for seconding a motion at a meeting."""
STOP = "stop"
"""The key of the rule for stopping an open vote."""
WHO_ASKS = ("for", "present")
OF_WHOM = ("seats", "in_post", "entitled", "eligible")


@dataclass(frozen=True, slots=True, kw_only=True)
class Ground:
    """The context for building conditions: the seats, offices and weights, and the numbers that fill blanks."""

    seats: Mapping[str, Seat]
    offices: Mapping[Office, tuple[str, ...]]
    units: frozenset[str]
    by_organisation: bool
    by: str | None
    """The name of the weight by which the body's votes are counted."""
    numbers: Mapping[str, int]
    organisations: Mapping[str, OrganisationForm]
    weights: Mapping[str, Mapping[str, int]]
    """Each seat's weights, by seat ID and then by the name of the weight."""
    not_asked: frozenset[str]
    """The unfilled blanks whose comparisons are omitted."""

    def unit_weights(self, by: str) -> dict[str, int]:
        """Return the weight `by` of each voting unit."""
        own = (
            {name: organisation.weights for name, organisation in self.organisations.items()}
            if self.by_organisation
            else self.weights
        )
        return {unit: own[unit].get(by, 0) for unit in self.units}

    def weighing(self, by: str, what: str) -> dict[str, int]:
        """Return the weight `by` of each possible member of the set `what`: seats for heads, or units for votes."""
        if is_of_heads(what):
            return {seat: seat_weights.get(by, 0) for seat, seat_weights in self.weights.items()}
        return self.unit_weights(by)

    @property
    def voting_organisations(self) -> tuple[str, ...]:
        """The organisations that have a voting seat, in the order of the seats."""
        names = (seat.organisation for seat in self.seats.values() if seat.votes)
        return tuple(dict.fromkeys(name for name in names if name is not None))


def build_rule(form: RuleForm, ground: Ground) -> Rule:
    """Build a rule that can be evaluated from its written form."""
    condition = (
        _prune_unasked(form.rule, ground) or form.rule
    )  # A rule with nothing left stays whole, and is undetermined.
    return Rule(condition=build(condition, ground), clause=form.clause, words=form.words, reading=form.reading)


def build_quorum_rule(form: RuleForm, ground: Ground) -> Rule:
    """Build a rule of a quorum, in which `votes_cast` has only the votes of those who count as present."""
    rule = build_rule(form, ground)
    return replace(rule, condition=_limit_to_present(rule.condition))


def _limit_to_present(condition: Condition) -> Condition:
    if isinstance(condition, AllOf | AnyOf):
        return type(condition)(tuple(map(_limit_to_present, condition.parts)))
    if isinstance(condition, Count) and condition.what == "votes_cast":
        return replace(condition, what=VOTING)
    return condition


def build_quorums(form: QuorumForm, ground: Ground) -> Quorums:
    """Build the quorum rules, with any fallback, from their written form."""
    rules = tuple(build_quorum_rule(rule, ground) for rule in (form.to_meet, form.to_decide) if rule is not None)
    to_go_on = None if form.to_go_on is None else build_quorum_rule(form.to_go_on, ground)
    needs = Quorums(rules=rules, without=form.without, to_go_on=to_go_on, missed=form.missed)
    instead = form.fallback
    if instead is None:
        return needs
    fallback = Fallback(
        rule=build_quorum_rule(instead, ground),
        from_attempt=instead.from_attempt,
        vote=None if instead.vote is None else build_rule(instead.vote, ground),
        needs_ratification=instead.needs_ratification,
        at_next_meeting=instead.at_next_meeting,
    )
    return replace(needs, fallback=fallback)


def _prune_unasked(form: ConditionForm, ground: Ground) -> ConditionForm | None:
    """Return a condition without the comparisons on blanks in `ground.not_asked`, or None if nothing remains."""
    if not ground.not_asked:
        return form
    if form.count is not None:
        _, threshold = _get_threshold(form)
        return None if isinstance(threshold, BlankRef) and threshold.blank in ground.not_asked else form
    if form.not_ is not None:
        inner = _prune_unasked(form.not_, ground)
        return None if inner is None else form.model_copy(update={"not_": inner})
    name = "all_" if form.all_ else "any_"
    parts = tuple(pruned for part in getattr(form, name) if (pruned := _prune_unasked(part, ground)) is not None)
    return form.model_copy(update={name: parts}) if parts else None


def build(form: ConditionForm, ground: Ground) -> Condition:
    """Build a condition that can be evaluated from its written form."""
    if form.count is not None:
        return _build_count(form, ground)
    if form.not_ is not None:
        return negated(build(form.not_, ground))
    if form.all_:
        return AllOf(tuple(build(part, ground) for part in form.all_))
    return AnyOf(tuple(build(part, ground) for part in form.any_ or ()))


def _get_threshold(form: ConditionForm) -> tuple[Op, int | str | BlankRef]:
    """Return a comparison's operator and threshold."""
    return next((op, value) for op in Op if (value := getattr(form, op.value)) is not None)


def _build_count(form: ConditionForm, ground: Ground) -> Count:
    what = form.count or ""
    op, threshold = _get_threshold(form)
    who = form.who or WhoForm()
    count = Count(
        what=what,
        op=op,
        among=among(form.who, what, ground),
        base=form.of,
        base_among=among(form.of_who, form.of or "", ground),
        plus=form.plus - form.minus,
        groups=_group_by_organisation(ground) if form.each else None,
        offices=() if who.office is None else (who.office.value,),
        classes=who.classes,
        organisations=who.organisations,
        narrowed=_is_restricted(who) or (form.by is not None and (is_of_heads(what) or form.by != ground.by)),
        measure=_build_measure(form, what, ground),
        base_measure=_build_measure(form, form.of or "", ground),
        root=bool(form.root),
        down=form.rounded == "down",
        clause=form.clause,
        reading=form.reading,
        in_person=who.in_person,
    )
    if who.office is not None and not ground.offices.get(who.office):
        return replace(count, base=None, blank=who.office.value)
    if threshold == TABLE:
        return replace(count, table=tuple((row.up_to, row.number) for row in form.table))
    if isinstance(threshold, str):
        return replace(count, share=Fraction(1) if threshold == ALL else Fraction(threshold))
    if isinstance(threshold, BlankRef):
        return replace(count, number=ground.numbers.get(threshold.blank), blank=threshold.blank)
    return replace(count, number=threshold)


def _is_restricted(who: WhoForm) -> bool:
    return bool(who.office or who.classes or who.organisations or who.seats)


def _build_measure(form: ConditionForm, what: str, ground: Ground) -> Measure | None:
    """Return how a set is sized, or None if each member counts once."""
    if form.by is not None:
        return Measure(by=form.by, weights=ground.weighing(form.by, what))
    if form.each_organisation_at_most is None:
        return None
    by_seat = {seat.id: seat.organisation for seat in ground.seats.values() if seat.organisation is not None}
    return Measure(by="organisation", most=form.each_organisation_at_most, organisations=by_seat)


def among(who: WhoForm | None, what: str, ground: Ground) -> frozenset[str] | None:
    """Return the members that a `who` filter selects for the set `what`, or None if there is no filter.

    They are organisations if the set holds votes and organisations vote. Otherwise they are seats.
    """
    if who is None:
        return None
    if ground.by_organisation and not is_of_heads(what):
        return frozenset(who.organisations)
    selected = set(ground.seats)
    if who.votes is not None:
        selected &= {seat.id for seat in ground.seats.values() if seat.votes is who.votes}
    if who.office is not None:
        selected &= set(ground.offices.get(who.office, ()))
    if who.classes:
        selected &= {seat.id for seat in ground.seats.values() if set(seat.classes) & set(who.classes)}
    if who.organisations:
        selected &= {seat.id for seat in ground.seats.values() if set(seat.organisations) & set(who.organisations)}
    if who.seats:
        selected &= {seat.id for seat in ground.seats.values() if seat.role in who.seats}
    return frozenset(selected)


def _group_by_organisation(ground: Ground) -> dict[str, frozenset[str]]:
    return {
        name: frozenset(seat.id for seat in ground.seats.values() if name in seat.organisations)
        for name in ground.voting_organisations
    }


def build_class(form: ClassForm, ground: Ground, own: str | None = None) -> DecisionClass:
    """Build a decision class with its rules.

    `own` names a blank in which the body set its own number of votes needed, which then replaces the voting rule.
    """
    if own is not None:
        number = ConditionForm(count="for", at_least=ground.numbers[own], by=form.vote.rule.by)
        form = form.model_copy(update={"vote": form.vote.model_copy(update={"rule": number, "reading": ""})})
    return DecisionClass(
        id=form.id,
        title=form.title,
        clause=form.clause,
        words=form.words,
        reading=form.reading,
        financial=form.financial,
        needs_signature=form.needs_signature,
        ratification_only=form.ratification_only,
        needs_plan_line=form.needs_plan_line,
        vote=build_rule(form.vote, ground),
        vote_by_channel={channel: build_rule(rule, ground) for channel, rule in form.vote_by_channel.items()},
        quorum=None if form.quorum is None else build_quorums(form.quorum, ground),
        open_for=form.open_for,
        silence=form.silence,
        needs_ratification=form.needs_ratification,
        voters=among(form.voters, "seats", ground),
        consensus=form.consensus,
        discussion=form.discussion,
        consult=form.consult,
        shown=form.shown,
        only_in=form.ways,
        at_meetings=form.at_meetings,
        notice=form.notice,
        not_again=form.not_again,
        only_after=form.only_after,
        cost=form.cost,
        special=form.special,
    )


def full_strength(ground: Ground) -> Sets:
    """Return the sets for a body with every seat filled and everyone present and voting, but no vote for yet."""
    everybody = frozenset(ground.seats)
    sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), frozenset())
    sets.update(dict.fromkeys(("seats", "in_post", "present", IN_PERSON), everybody))
    votes = ("eligible", "entitled", "silent", "votes_cast", VOTING, "responded", "votes_present")
    sets.update(dict.fromkeys(votes, ground.units))
    return sets


def support_rules(form: TermsForm) -> Iterator[tuple[str, Path, RuleForm]]:
    """Yield each rule on support in the terms, with its key and its path."""
    if form.meetings.on_request is not None:
        yield MEETING, ("meetings", "on_request"), form.meetings.on_request
    for name, meeting in form.meetings.kinds.items():
        if meeting.short_notice is not None:
            yield short_notice_key(name), ("meetings", "kinds", name, "short_notice"), meeting.short_notice
    for channel, settings in form.channels.items():
        opening = MOTION if channel is Channel.MEETING else VOTE
        for name, slot, rule in ((opening, "seconded", settings.seconded), (STOP, "stopped", settings.stopped)):
            if rule is not None:
                yield name, ("channels", channel.value, slot), rule
    for index, kind in enumerate(form.classes):
        if kind.seconded is not None:
            yield of_class(kind.id), ("classes", index, "seconded"), kind.seconded


def of_class(name: str) -> str:
    """Return the key of a decision class's own rule on seconders."""
    return f"{VOTE}:{name}"


def short_notice_key(kind: str) -> str:
    """Return the key of the rule on consent to short notice for a kind of meeting."""
    return f"short-notice:{kind}"


def build_supports(form: TermsForm, ground: Ground) -> dict[str, Rule]:
    """Build the rules on support, by key."""
    return {name: build_rule(rule, ground) for name, _, rule in support_rules(form)}


def support_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems that are specific to rules on support."""
    for _, path, rule in support_rules(form):
        yield from _check_sets((*path, "rule"), rule.rule)
        if path[1:] == (Channel.URGENT, "seconded"):
            yield Problem(path, "cannot be used for a chair’s action")
        if path[-1] == "stopped" and path[1] != Channel.REMOTE:
            yield Problem(path, "is allowed only under channels.remote")
    for name, meeting in form.meetings.kinds.items():
        if meeting.short_notice is not None and meeting.notice is None:
            yield Problem(("meetings", "kinds", name, "short_notice"), "needs a notice period to shorten")
    request = form.meetings.on_request
    if request is not None and request.kind not in form.meetings.kinds:
        known = form.meetings.kinds
        yield Problem(
            ("meetings", "on_request", "kind"), "is not a type of meeting", request.kind, near(request.kind, known)
        )


def _check_sets(path: Path, condition: ConditionForm) -> Iterator[Problem]:
    if condition.count is not None and condition.count not in WHO_ASKS:
        yield Problem((*path, "count"), "must be “for” (those who ask and have a vote) or “present” (all who ask)")
    if condition.of is not None and condition.of not in OF_WHOM:
        yield Problem((*path, "of"), "must be one of: " + ", ".join(OF_WHOM), condition.of)
    for step, part in parts_of(condition):
        yield from _check_sets((*path, *step), part)


def weighed(form: TermsForm) -> TermsForm:
    """Return the terms with the body's vote weight written into every rule to which it applies.

    It does not apply to a rule that names a weight itself, whose other comparisons count one each. Nor does it apply to
    a class whose number of votes needed the body confirms, because that is a number of members.
    """
    by = form.ballots.by
    if by is None:
        return form
    targets = {blank.confirms for blank in form.blanks}
    confirmed = [kind.vote for kind in form.classes if kind.id in targets]
    by_organisation = form.ballots.unit == "organisation"

    def rule(written: RuleForm) -> RuleForm:
        return (
            written
            if _has_weight(written.rule)
            else written.model_copy(update={"rule": _add_weight(written.rule, by, by_organisation=by_organisation)})
        )

    def quorum(written: QuorumForm | None) -> QuorumForm | None:
        if written is None or written.fallback is None or written.fallback.vote is None:
            return written
        fallback = written.fallback.model_copy(update={"vote": rule(written.fallback.vote)})
        return written.model_copy(update={"fallback": fallback})

    def votes(kind: ClassForm) -> dict[str, object]:
        if kind.vote in confirmed:
            return {}
        elsewhere = {channel: rule(written) for channel, written in kind.vote_by_channel.items()}
        return {"vote": rule(kind.vote), "vote_by_channel": elsewhere}

    classes = tuple(kind.model_copy(update={**votes(kind), "quorum": quorum(kind.quorum)}) for kind in form.classes)
    channels = {
        name: settings.model_copy(update={"quorum": quorum(settings.quorum)})
        for name, settings in form.channels.items()
    }
    return form.model_copy(update={"classes": classes, "channels": channels, "quorum": quorum(form.quorum)})


def _has_weight(form: ConditionForm) -> bool:
    return form.by is not None or any(_has_weight(part) for _, part in parts_of(form))


def _add_weight(form: ConditionForm, by: str, *, by_organisation: bool) -> ConditionForm:
    """Return the condition with the weight `by` on every comparison of votes.

    A fixed number of certain members ("two members of this class") stays unweighted. So does a share of heads if
    organisations hold the votes (`by_organisation`).
    """
    if form.count is None:
        parts = {"all_": form.all_, "any_": form.any_}
        several = {
            name: tuple(_add_weight(part, by, by_organisation=by_organisation) for part in children)
            for name, children in parts.items()
            if children
        }
        inner = {} if form.not_ is None else {"not_": _add_weight(form.not_, by, by_organisation=by_organisation)}
        return form.model_copy(update={**several, **inner})
    who = form.who
    certain_members = who is not None and bool(who.office or who.classes or who.organisations or who.seats)
    heads = is_of_heads(form.count) or (by_organisation and form.of is not None and is_of_heads(form.of))
    if heads or form.each or form.each_organisation_at_most or (certain_members and form.of is None):
        return form
    return form.model_copy(update={"by": by})
