"""Finds what is surprising in terms by trying them: quorums too small to carry, votes against that carry, ties."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Fact, Result
from bot.rules.facts.problems import Path
from bot.rules.facts.record import Channel
from bot.rules.lint.remarks import Grade, Remark, remark
from bot.rules.lint.trials import Stance, State, Trial, trials
from bot.rules.lint.verdicts import Judge, Pattern, Verdict
from bot.rules.schema.after_slots import TieForm
from bot.rules.terms.parts import Terms

_NO_ONE: tuple[int, int, int] = (0, 0, 0)


def tried(terms: Terms) -> Iterator[Remark]:
    """What turns out when every class of decisions is tried in every channel in which members vote."""
    by_class: dict[tuple[str, object], Remark] = {}
    for one in _graded(terms, tuple(_all(terms))):
        by_class.setdefault((one.kind, one.facts.get("class")), one)
    same: dict[tuple[object, ...], list[Remark]] = {}
    for one in by_class.values():
        numbers = [(name, fact) for name, fact in one.facts.items() if name not in {"class", "channel"}]
        same.setdefault((one.kind, *(() if one.kind in _ONCE else numbers)), []).append(one)
    for first, *others in same.values():
        names = tuple(str(one.facts["class"]) for one in (first, *others) if "class" in one.facts)
        yield replace(first, facts={**first.facts, "class": names}) if names else first


_THIN = "quorum-too-small"
_ONCE = frozenset({"quorum-never-met", "against-makes-quorum", "against-takes-part", "tie-silent"})
"""Remarks that are the same for every class, whatever the numbers of the example."""


def _graded(terms: Terms, found: tuple[Remark, ...]) -> Iterator[Remark]:
    """A quorum that is too small for special decisions alone, or by message alone, is as it should be.

    It surprises where it cannot carry the usual ones, which terms name first.
    """
    usual, voted = next(iter(terms.classes)), {name for name, one in terms.channels.items() if one.allowed}
    thin = {one.facts["channel"] for one in found if one.kind == _THIN and one.facts["class"] == usual}
    for one in found:
        meant = one.kind == _THIN and not thin >= voted - {Channel.URGENT}
        yield replace(one, grade=Grade.NOTE) if meant else one


def _all(terms: Terms) -> Iterator[Remark]:
    if terms.tie.casting_vote and not terms.may_preside and not any(one.kind == "seat" for one in terms.open_blanks):
        yield remark("tie-unsettled", ("tie",), terms.tie.clause)
    for trial in trials(terms):
        best = trial.outcome(trial.everybody_for)
        if best.result is Result.UNDETERMINED:
            continue
        at = _Place.of(trial)
        if not best.quorate:
            facts = {"present": best.present or 0, "needed": best.quorum or 0}
            yield remark("quorum-never-met", at.quorum, at.quorum_clause, **at.facts, **facts)
            continue
        judge = Judge(trial)
        patterns = [judge.assess(state) for state in trial.states()]
        if best.result is not Result.CARRIED and not any(_carried(pattern.verdict) for pattern in patterns):
            facts = {"for": best.votes_for, "needed": best.needed or 0}
            yield remark("never-carried", at.vote, at.vote_clause, **at.facts, **facts)
            continue
        yield from _thin(trial, patterns, at)
        yield from _perverse(judge, patterns, at)
        yield from _tie(trial, patterns, at)
        yield from _reopened(judge, at)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Place:
    """Where in the terms the rules stand that a trial tries."""

    quorum: Path
    quorum_clause: str
    no_quorum: bool
    """Whether the terms ask for none."""
    vote: Path
    vote_clause: str
    facts: dict[str, str]

    @classmethod
    def of(cls, trial: Trial) -> _Place:
        terms, kind = trial.terms, trial.terms.classes[trial.decision_class]
        index = list(terms.classes).index(kind.id)
        own = trial.channel in kind.vote_by_channel
        rule = kind.vote_in(trial.channel)
        where = ("vote_by_channel", trial.channel.value) if own else ("vote",)
        quorum = terms.quorum_of(kind, trial.channel)
        place: Path = ("quorum",)
        if kind.quorum is not None:
            place = ("classes", index, "quorum")
        elif trial.channel in terms.quorum_by_channel:
            place = ("channels", trial.channel.value, "quorum")
        last = quorum.rules[-1] if quorum.rules else None
        return cls(
            quorum=(*place, "to_decide" if len(quorum.rules) > 1 else "to_meet"),
            quorum_clause="" if last is None else last.clause,
            no_quorum=last is None,
            vote=("classes", index, *where, "rule"),
            vote_clause=rule.clause or kind.clause,
            facts={"class": kind.id, "channel": trial.channel.value},
        )


def _total(state: State) -> int:
    return sum(map(sum, state))


def _votes(state: State) -> tuple[int, int]:
    return sum(one[0] for one in state), sum(one[1] for one in state)


def _carried(verdict: Verdict) -> bool:
    return verdict.result is Result.CARRIED


def _thin(trial: Trial, patterns: list[Pattern], at: _Place) -> Iterator[Remark]:
    """A quorum whose members, were they all for it, would not carry it by a vote."""
    if at.no_quorum:
        return
    unanimous = [pattern for pattern in patterns if pattern.verdict.quorate and _all_for(trial, pattern.state)]
    short = next((pattern for pattern in unanimous if not _carried(pattern.verdict)), None)
    if short is None:
        return
    outcome = trial.outcome(short.state)
    enough = next((_total(pattern.state) for pattern in unanimous if _carried(pattern.verdict)), 0)
    enough = enough if enough > (outcome.quorum or 0) else 0  # another quorum of that size would be no help
    consensus = trial.terms.consensus is not None and trial.channel is Channel.MEETING
    facts: dict[str, Fact] = {
        "present": outcome.present or 0,
        "needed": outcome.needed or 0,
        "enough": enough,
        "consensus": "yes" if consensus else "no",
    }
    yield remark(_THIN, at.quorum, at.quorum_clause, **at.facts, **facts)


def _all_for(trial: Trial, state: State) -> bool:
    """Whether there is a vote for, and everybody who is there and has a vote is for it."""
    others = (against or (there and trial.voting(group)) for group, (_, against, there) in enumerate(state))
    return not any(others) and _votes(state)[0] > 0


def _perverse(judge: Judge, patterns: list[Pattern], at: _Place) -> Iterator[Remark]:
    """One more vote against, or one more person there, that carries; one more vote for that loses."""
    trial = judge.trial
    reported: set[str] = set()
    in_the_plan = trial.terms.classes[trial.decision_class].ratification_only
    movers = [(group, trial.voting(group)) for group in trial.movers]
    for before in patterns:
        state = before.state
        if before.verdict.result is Result.UNDETERMINED or (in_the_plan and not any(_votes(state))):
            continue
        voter_moves, observer_moves = _list_moves(before.verdict, trial.channel)
        for group, votes in movers:
            for suspected, to, origin in voter_moves if votes else observer_moves:
                moved = None if suspected == _QUORUM and _QUORUM in reported else trial.moved(state, group, to, origin)
                if moved is None:
                    continue
                after = judge.assess_move(before, group, moved)
                if not _turned(before.verdict, after) or (kind := _as_meant(suspected, after)) in reported:
                    continue
                reported.add(kind)
                votes_for, against = _votes(state)
                facts: dict[str, Fact] = {
                    "for": votes_for,
                    "against": against,
                    "present": trial.outcome(state).present or 0,
                    "seat": trial.groups[group][0],
                }
                path, clause = (at.quorum, at.quorum_clause) if kind == _QUORUM else (at.vote, at.vote_clause)
                yield remark(kind, path, clause, **at.facts, **facts)


_QUORUM = "against-makes-quorum"
_Move = tuple[str, Stance, Stance]
"""The kind of remark to make if the move reverses the result, the member's new stance, and their old one."""


def _as_meant(kind: str, after: Verdict) -> str:
    """A vote against carries what more are for: so many have to take part, and that is a rule of many bodies."""
    return "against-takes-part" if kind == "against-carries" and after.more_for_than_against else kind


def _turned(before: Verdict, after: Verdict) -> bool:
    if _carried(before):  # a quorum may ask for a majority of one group: who comes can undo that, however they vote
        return bool(after.quorate) and after.result not in {Result.CARRIED, Result.UNDETERMINED}
    return _carried(after)


def _list_moves(before: Verdict, channel: Channel) -> tuple[list[_Move], list[_Move]]:
    """List the moves that must not reverse this verdict: first for a voter, then for a member without a vote."""
    if _carried(before):
        return [("for-loses", Stance.FOR, Stance.AWAY), ("for-loses", Stance.FOR, Stance.THERE)], []
    attending = [("presence-carries", Stance.THERE, Stance.AWAY)] if before.quorate else []
    opposing = [
        ("against-carries" if before.quorate else _QUORUM, Stance.AGAINST, Stance.AWAY),
        ("against-carries", Stance.AGAINST, Stance.THERE),
        ("against-carries", Stance.AGAINST, Stance.FOR),
    ]
    return opposing + attending, attending if channel is Channel.MEETING else []


def _tie(trial: Trial, patterns: list[Pattern], at: _Place) -> Iterator[Remark]:
    """A tie that is lost only because no clause speaks of ties: a casting vote would carry it, were there one."""
    said = trial.terms.tie
    if said.casting_vote or said.clause or said.otherwise != "lost":
        return
    breaking = Judge(replace(trial, terms=replace(trial.terms, tie=TieForm(casting_vote=True)), known={}))
    for state, _, verdict in patterns:
        if verdict.result is Result.LOST and breaking.assess(state).verdict.result is Result.TIED:
            yield remark("tie-silent", ("tie",), said.clause, **at.facts, votes=_votes(state)[0])
            return


def _reopened(judge: Judge, at: _Place) -> Iterator[Remark]:
    """What the plan settled, and a single ballot puts to an ordinary vote."""
    trial = judge.trial
    kind = trial.terms.classes[trial.decision_class]
    nobody = judge.assess(tuple(_NO_ONE for _ in trial.groups))
    if not kind.ratification_only or not _carried(nobody.verdict):
        return
    voting = filter(trial.voting, range(len(trial.groups)))
    moves = ((group, trial.moved(nobody.state, group, Stance.FOR)) for group in voting)
    if not all(_carried(judge.assess_move(nobody, group, moved)) for group, moved in moves if moved is not None):
        needed = trial.outcome(trial.everybody_for).needed or 0
        yield remark("ballot-reopens", at.vote[:2], kind.clause, **at.facts, needed=needed)
