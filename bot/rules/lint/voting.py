"""Checks that simulate votes: quorums too small to carry a decision, votes that backfire, and unsettled ties."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from bot.rules.decision.quorum_questions import find_votes_needed
from bot.rules.facts.findings import Fact, Result
from bot.rules.facts.problems import Path
from bot.rules.facts.record import Channel
from bot.rules.lint.remarks import Grade, Remark, remark
from bot.rules.lint.trials import Judge, Pattern, Stance, State, Trial, Verdict, trials
from bot.rules.schema.basics import OWN_RULE
from bot.rules.schema.counting import TieForm
from bot.rules.terms.parts import Terms

_NO_ONE: tuple[int, int, int] = (0, 0, 0)


def tried(terms: Terms) -> Iterator[Remark]:
    """Simulate every class of decision in every voting channel, and merge remarks that several classes share."""
    by_class: dict[tuple[str, object], Remark] = {}
    for entry in _grade_small_quorums(terms, tuple(_run_trials(terms))):
        by_class.setdefault((entry.kind, entry.facts.get("class")), entry)
    merged: dict[tuple[object, ...], list[Remark]] = {}
    for entry in by_class.values():
        numbers = [(name, fact) for name, fact in entry.facts.items() if name not in {"class", "channel"}]
        merged.setdefault((entry.kind, *(() if entry.kind in _REPORTED_ONCE else numbers)), []).append(entry)
    for first, *others in merged.values():
        names = tuple(str(entry.facts["class"]) for entry in (first, *others) if "class" in entry.facts)
        yield replace(first, facts={**first.facts, "class": names}) if names else first


_QUORUM_TOO_SMALL = "quorum-too-small"
_REPORTED_ONCE = frozenset({"quorum-never-met", "against-makes-quorum", "against-takes-part", "tie-silent"})
"""Kinds of remark that are merged across classes even if their examples have different numbers."""


def _grade_small_quorums(terms: Terms, remarks: tuple[Remark, ...]) -> Iterator[Remark]:
    """Downgrade `quorum-too-small` to a note unless it affects the first class in every voting channel.

    The first class is the ordinary one. A higher bar for other classes, or in one channel, is usually intended.
    """
    ordinary, allowed = next(iter(terms.classes)), {name for name, entry in terms.channels.items() if entry.allowed}
    affected = {
        entry.facts["channel"]
        for entry in remarks
        if entry.kind == _QUORUM_TOO_SMALL and entry.facts["class"] == ordinary
    }
    for entry in remarks:
        intended = entry.kind == _QUORUM_TOO_SMALL and not affected >= allowed - {Channel.URGENT}
        yield replace(entry, grade=Grade.NOTE) if intended else entry


def _run_trials(terms: Terms) -> Iterator[Remark]:
    """Simulate votes under the terms, and yield a lint remark for each flaw, such as a quorum that is never met."""
    if (
        terms.tie.casting_vote
        and not terms.may_preside
        and not any(blank.kind == "seat" for blank in terms.open_blanks)
    ):
        yield remark("tie-unsettled", ("tie",), terms.tie.clause)
    for trial in trials(terms):
        unanimous = trial.outcome(trial.everybody_for)
        if unanimous.result is Result.UNDETERMINED:
            continue
        location = _Location.from_trial(trial)
        if not unanimous.quorate:
            facts = {"present": unanimous.present or 0, "needed": unanimous.quorum or 0}
            if (votes := find_votes_needed(unanimous.findings)) is not None and not votes.met:
                facts = {name: int(str(votes.facts[name])) for name in facts}
            yield remark("quorum-never-met", location.quorum, location.quorum_clause, **location.facts, **facts)
            continue
        judge = Judge(trial)
        patterns = [judge.assess(state) for state in trial.states()]
        if unanimous.result is not Result.CARRIED and not any(_is_carried(pattern.verdict) for pattern in patterns):
            facts = {"for": unanimous.votes_for, "needed": unanimous.needed or 0}
            yield remark("never-carried", location.vote, location.vote_clause, **location.facts, **facts)
            continue
        yield from _check_small_quorum(trial, patterns, location)
        yield from _check_perverse_moves(judge, patterns, location)
        yield from _check_silent_tie(trial, patterns, location)
        yield from _check_reopening(judge, location)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Location:
    """The paths and clauses of the quorum and the voting rule that a trial uses."""

    quorum: Path
    quorum_clause: str
    no_quorum: bool
    vote: Path
    vote_clause: str
    facts: dict[str, str]

    @classmethod
    def from_trial(cls, trial: Trial) -> _Location:
        terms, kind = trial.terms, trial.terms.classes[trial.decision_class]
        index = list(terms.classes).index(kind.id)
        has_channel_rule = trial.channel in kind.vote_by_channel
        rule = kind.vote_in(trial.channel)
        vote_path = ("vote_by_channel", trial.channel.value) if has_channel_rule else ("vote",)
        quorum = terms.quorum_of(kind, trial.channel)
        quorum_path: Path = ("quorum",)
        if kind.quorum is not None:
            quorum_path = ("classes", index, "quorum")
        elif trial.channel in terms.quorum_by_channel:
            quorum_path = ("channels", trial.channel.value, "quorum")
        last_rule = quorum.rules[-1] if quorum.rules else None
        return cls(
            quorum=(*quorum_path, "to_decide" if len(quorum.rules) > 1 else "to_meet"),
            quorum_clause="" if last_rule is None else last_rule.clause,
            no_quorum=last_rule is None,
            vote=("classes", index, *vote_path, "rule"),
            vote_clause=rule.clause or kind.clause,
            facts={"class": kind.id, "channel": trial.channel.value},
        )


def _count_present(state: State) -> int:
    return sum(map(sum, state))


def _count_votes(state: State) -> tuple[int, int]:
    """Return the number of members for and against."""
    return sum(counts[0] for counts in state), sum(counts[1] for counts in state)


def _is_carried(verdict: Verdict) -> bool:
    return verdict.result is Result.CARRIED


def _check_small_quorum(trial: Trial, patterns: list[Pattern], location: _Location) -> Iterator[Remark]:
    """Report a quorum that cannot carry a decision even if everyone present votes for it."""
    if location.no_quorum:
        return
    unanimous = [pattern for pattern in patterns if pattern.verdict.quorate and _is_unanimous(trial, pattern.state)]
    too_few = next((pattern for pattern in unanimous if not _is_carried(pattern.verdict)), None)
    if too_few is None:
        return
    outcome = trial.outcome(too_few.state)
    enough = next((_count_present(pattern.state) for pattern in unanimous if _is_carried(pattern.verdict)), 0)
    enough = enough if enough > (outcome.quorum or 0) else 0  # another quorum of that size would be no help
    consensus = trial.terms.consensus is not None and trial.channel is Channel.MEETING
    facts: dict[str, Fact] = {
        "present": outcome.present or 0,
        "needed": outcome.needed or 0,
        "enough": enough,
        "consensus": "yes" if consensus else "no",
    }
    yield remark(_QUORUM_TOO_SMALL, location.quorum, location.quorum_clause, **location.facts, **facts)


def _is_unanimous(trial: Trial, state: State) -> bool:
    """Return whether at least one voter is present and all those present vote for."""
    others = (against or (attending and trial.voting(group)) for group, (_, against, attending) in enumerate(state))
    return not any(others) and _count_votes(state)[0] > 0


def _check_perverse_moves(judge: Judge, patterns: list[Pattern], location: _Location) -> Iterator[Remark]:
    """Report the first example of each move that backfires, such as a vote against that carries a decision."""
    trial = judge.trial
    reported: set[str] = set()
    planned = trial.terms.classes[trial.decision_class].ratification_only
    casting_only = (trial.terms.chair,) if trial.terms.tie.only_vote else ()
    movers = [(group, trial.voting(group) and trial.groups[group] != casting_only) for group in trial.movers]
    for before in patterns:
        state = before.state
        if before.verdict.result is Result.UNDETERMINED or (planned and not any(_count_votes(state))):
            continue
        voter_moves, observer_moves = _list_moves(before.verdict, trial.channel)
        for group, votes in movers:
            for suspected, to, origin in voter_moves if votes else observer_moves:
                moved = (
                    None
                    if suspected == _MAKES_QUORUM and _MAKES_QUORUM in reported
                    else trial.moved(state, group, to, origin)
                )
                if moved is None:
                    continue
                after = judge.assess_move(before, group, moved)
                if not _is_reversed(before.verdict, after) or (kind := _refine_kind(suspected, after)) in reported:
                    continue
                reported.add(kind)
                votes_for, against = _count_votes(state)
                facts: dict[str, Fact] = {
                    "for": votes_for,
                    "against": against,
                    "present": trial.outcome(state).present or 0,
                    "seat": trial.groups[group][0],
                }
                path, clause = (
                    (location.quorum, location.quorum_clause)
                    if kind == _MAKES_QUORUM
                    else (location.vote, location.vote_clause)
                )
                yield remark(kind, path, clause, **location.facts, **facts)


_MAKES_QUORUM = "against-makes-quorum"
_Move = tuple[str, Stance, Stance]
"""The kind of remark to make if the move reverses the result, the member's new stance, and their old one."""


def _refine_kind(kind: str, after: Verdict) -> str:
    """Treat a vote against that only completes the turnout for a majority as a note: many committees intend that."""
    return "against-takes-part" if kind == "against-carries" and after.more_for_than_against else kind


def _is_reversed(before: Verdict, after: Verdict) -> bool:
    """Return whether a move carried a decision that was not carried, or defeated one that was."""
    if _is_carried(before):
        # A lost quorum is not counted: if it needs a majority from one group, any other arrival can break it.
        return bool(after.quorate) and after.result not in {Result.CARRIED, Result.UNDETERMINED}
    return _is_carried(after)


def _list_moves(before: Verdict, channel: Channel) -> tuple[list[_Move], list[_Move]]:
    """List the moves that must not reverse this verdict: first for a voter, then for a member without a vote."""
    if _is_carried(before):
        return [("for-loses", Stance.FOR, Stance.AWAY), ("for-loses", Stance.FOR, Stance.THERE)], []
    attending = [("presence-carries", Stance.THERE, Stance.AWAY)] if before.quorate else []
    new_vote = "against-carries" if before.quorate else _MAKES_QUORUM
    opposing = [
        (new_vote, Stance.AGAINST, Stance.AWAY),
        (new_vote, Stance.AGAINST, Stance.THERE),
        ("against-carries", Stance.AGAINST, Stance.FOR),
    ]
    return opposing + attending, attending if channel is Channel.MEETING else []


def _check_silent_tie(trial: Trial, patterns: list[Pattern], location: _Location) -> Iterator[Remark]:
    """Report a tie that is lost only because no clause covers ties, and that a casting vote could have carried."""
    tie = trial.terms.tie
    if tie.casting_vote or tie.clause or tie.reading == OWN_RULE or tie.otherwise != "lost":
        return
    with_casting_vote = Judge(replace(trial, terms=replace(trial.terms, tie=TieForm(casting_vote=True)), known={}))
    for state, _, verdict in patterns:
        if verdict.result is Result.LOST and with_casting_vote.assess(state).verdict.result is Result.TIED:
            yield remark("tie-silent", ("tie",), tie.clause, **location.facts, votes=_count_votes(state)[0])
            return


def _check_reopening(judge: Judge, location: _Location) -> Iterator[Remark]:
    """Report a decision that the plan had settled but that a single vote in favour reopens."""
    trial = judge.trial
    kind = trial.terms.classes[trial.decision_class]
    nobody = judge.assess(tuple(_NO_ONE for _ in trial.groups))
    if not kind.ratification_only or not _is_carried(nobody.verdict):
        return
    voting = filter(trial.voting, range(len(trial.groups)))
    moves = ((group, trial.moved(nobody.state, group, Stance.FOR)) for group in voting)
    if not all(_is_carried(judge.assess_move(nobody, group, moved)) for group, moved in moves if moved is not None):
        needed = trial.outcome(trial.everybody_for).needed or 0
        yield remark("ballot-reopens", location.vote[:2], kind.clause, **location.facts, needed=needed)
