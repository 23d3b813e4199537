"""Build rules that can be evaluated from the conditions, quorums and classes in the written terms."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction

from bot.rules.facts.comparing import Count, Measure, Op
from bot.rules.facts.conditions import AllOf, AnyOf, Condition, negated
from bot.rules.facts.sets import HEADS, IN_PERSON, VOTES, VOTING, Sets, is_of_heads
from bot.rules.schema.basics import ALL, TABLE, BlankRef, Office
from bot.rules.schema.rule_slots import ConditionForm, QuorumForm, RuleForm, WhoForm
from bot.rules.schema.slots import ClassForm, OrganisationForm
from bot.rules.terms.parts import DecisionClass
from bot.rules.terms.requirements import Fallback, Quorums, Rule
from bot.rules.terms.seats import Seat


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
