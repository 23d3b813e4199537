"""Work out what a count does not show: who proposed a decision, how it was reached, and whether voters are named."""

import json
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import partial

from bot.rules.decision.rights import ALTERNATE_OVER_LIMIT
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Channel, Choice
from bot.services.matters.headings import find_motion_scope
from bot.services.participants.decision_roles import is_agreed
from bot.services.participants.proxy_instructions import find_motion_vote, list_set_aside, load_instructions
from bot.services.participants.recusals import list_declared_on, recusals
from bot.services.results.facts import can_call_vote
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import MEMBER_RESTORED
from storage.facts import Conflict, Decision, DecisionState, OfferState, StepKind, Tabled
from storage.facts.record_corrections import CorrectionState, HowDecided, RecordCorrection, ResultChange, SupportChange
from storage.transaction import Transaction

PAPERS_CHANGED = "slack:decision:papers-changed"

_RECUSED = "recused"
_NOT_NEEDED = frozenset({"attending", "alternate-acting", "not-the-lead", ALTERNATE_OVER_LIMIT})
"""Refusals that set nothing aside: another vote takes this one's place, or the deputy could not cast one."""


def can_name_voters(tx: Transaction, motion: Decision) -> bool:
    """Return whether the record says how each person voted on a motion, and the ballot was not secret."""
    tabled = tx.tabled(motion.id)
    if tabled is None or tx.terms_on(motion).ballots.shown == "never" or is_agreed(tx, motion, tabled):
        return False
    return tx.unnamed_count(motion.id) is None and bool(tx.ballots(motion.id) or tx.proxy_votes(motion.id))


def is_recorded_vote(tx: Transaction, decision: Decision) -> bool:
    tabled = tx.tabled(decision.id)
    return tabled is not None and decision.id in list_marked(tx, tabled.meeting) and can_name_voters(tx, decision)


def was_agreed_without_count(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion's hands only stand for the room's agreement, so that no one is to be named as voting."""
    tabled = tx.tabled(motion.id) if motion.channel is Channel.MEETING else None
    if tabled is None or not _is_entered_as_agreed(tx, motion, tabled) or not can_name_voters(tx, motion):
        return False
    hands = {vote.ballot for vote in tx.recorded_votes(motion.id) if vote.by_show_of_hands}
    if any(ballot.id not in hands or ballot.choice is not Choice.FOR for ballot in tx.ballots(motion.id)):
        return False
    return not is_recorded_vote(tx, motion)


def _is_entered_as_agreed(tx: Transaction, motion: Decision, tabled: Tabled) -> bool:
    applied = tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if motion.correction else ()
    for row in reversed(applied):
        if isinstance(row.change, ResultChange) and row.change.decision == motion.id:
            return row.change.how is HowDecided.AGREED
    has_lost_consensus = motion.agreed is False  # A correction added a proxy against.
    return tabled.counted is False or has_lost_consensus


def list_marked(tx: Transaction, meeting: str) -> set[str]:
    sitting = tx.sitting(meeting)
    return set((sitting.named_votes or "").split()) if sitting else set()


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedPaper:
    title: str
    """Empty if the paper was erased, or now belongs to a later vote, which may have other readers."""
    by: str
    is_removal: bool
    voted: int
    """How many members had already voted."""


def list_changed_papers(tx: Transaction, decision: Decision) -> tuple[ChangedPaper, ...]:
    """Return the recorded changes, earliest first."""
    if not decision.has_changed_papers:
        return ()
    changes = (json.loads(event.bytes)["data"] for event in tx.entries_of(decision.body, PAPERS_CHANGED))
    return tuple(
        ChangedPaper(
            title=_read_title(tx, decision, paper), by=data["by"], is_removal=data["removed"], voted=data["voted"]
        )
        for data in changes
        if data["ref"] == decision.ref
        for paper in data["uploads"]
    )


def _read_title(tx: Transaction, decision: Decision, paper: str) -> str:
    upload = tx.upload(paper)
    return upload.title if upload is not None and upload.decision == decision.id else ""


# Work out what a count does not show about how a decision was reached.
# The request to sign, "How this was decided", the minutes and the logs all read it from here. It has no one's choice,
# and nothing about what an interest is.


class SetAside(StrEnum):
    """Why a vote does not count."""

    INTEREST = "interest"
    PROXY = "proxy"
    """The motion asked a different question from the agenda item for which the proxy vote was given."""
    OTHER = "other"
    """Never name the member, because some of these reasons apply only to a vote against."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HowReached:
    is_planned: bool = False
    """No vote was taken, because the plan had already agreed it."""
    set_aside: Mapping[str, SetAside] = field(default_factory=dict)
    """The votes that were given and do not count, by seat."""
    barred: tuple[str, ...] = ()
    """The seats that an interest kept from voting, apart from those in `set_aside`."""
    allowed: tuple[str, ...] = ()
    """The people who declared an interest and were not ruled out."""
    recorded: Mapping[str, int] = field(default_factory=dict)
    """How many of the counted votes each person recorded for others."""
    lodged: Mapping[str, int] = field(default_factory=dict)
    """How many of the counted proxy votes each person lodged for others."""
    is_uncounted: bool = False
    """It `was_agreed`, and no proxy or shortfall gives the exports a reason to have its figures."""
    was_agreed: bool = False
    """The meeting only agreed it. Votes in favour were stored because the terms or a proxy allow no consensus."""
    rightful_chair: str = ""
    """The seat in the chair, if a tie is left undecided because someone else had given the casting vote."""
    changed_papers: tuple[ChangedPaper, ...] = ()

    def explain(self, finding: Finding) -> Finding:
        """Return a finding as it is to be read. A tie that lost its casting vote had no count corrected."""
        is_set_aside = finding.code == "tie-revealed" and self.rightful_chair
        return replace(finding, facts={"presiding": self.rightful_chair}) if is_set_aside else finding

    @property
    def officers(self) -> tuple[str, ...]:
        """The people who lodged proxy votes or changed papers."""
        return (*self.lodged, *(paper.by for paper in self.changed_papers))

    def list_seats(self, why: SetAside) -> list[str]:
        return [seat for seat, reason in self.set_aside.items() if reason is why]


NOTHING_UNUSUAL = HowReached()


def prefetch_how_reached(tx: Transaction, decisions: Collection[Decision]) -> None:
    """Batch what `read_how_reached` reads of every decision. Call `read_decisions` first."""
    queries = (partial(list_declared_on, tx), tx.proxies, tx.unnamed_count, partial(tx.ballots, live_only=False))
    tx.at_once((decision.id for decision in decisions), *queries)


def read_how_reached(tx: Transaction, decision: Decision, outcome: Outcome | None) -> HowReached:
    """Return how a decision reached `outcome`. Until there is one, say only whether it needs no vote."""
    if outcome is None:
        terms = tx.terms_on(decision)
        may_be_planned = decision.state is DecisionState.OPEN and terms.classes[decision.judged_as].ratification_only
        return HowReached(is_planned=may_be_planned and can_call_vote(terms, decision, tx.steps(decision.id)))
    conflicts = list_declared_on(tx, decision.id)
    ruled, is_counted = recusals(conflicts), outcome.present is not None
    set_aside = _find_set_aside(tx, decision, outcome, conflicts) if is_counted else {}
    interested = (conflict.declared_by for conflict in conflicts if not conflict.raised_by)
    was_agreed = is_counted and was_agreed_without_count(tx, decision)
    needs_figures = outcome.votes_against or outcome.abstentions or outcome.result is Result.LOST
    return HowReached(
        is_planned=any(finding.code == "planned" for finding in outcome.findings),
        set_aside=set_aside,
        barred=tuple(sorted(ruled.seats - set_aside.keys())),
        allowed=tuple(person for person in dict.fromkeys(interested) if person not in ruled.people),
        recorded=_count_recorded(tx, decision, outcome) if is_counted else {},
        lodged=dict(Counter(_list_lodgers(tx, decision, outcome))),
        is_uncounted=was_agreed and not needs_figures,
        was_agreed=was_agreed,
        changed_papers=list_changed_papers(tx, decision),
        rightful_chair=_find_rightful_chair(tx, decision) if outcome.count_problem else "",
    )


def _find_rightful_chair(tx: Transaction, decision: Decision) -> str:
    facts = load_facts(tx, decision)
    chair = facts.room.presiding if facts.room else ""
    given = [step.seat for step in facts.steps if step.kind in (StepKind.CASTING, StepKind.CASTING_RECORDED)]
    return chair if chair and given and chair not in (*given, *facts.recused) else ""


def _find_set_aside(
    tx: Transaction, decision: Decision, outcome: Outcome, conflicts: tuple[Conflict, ...]
) -> dict[str, SetAside]:
    ballots, proxies = tx.ballots(decision.id, live_only=False), tx.proxies(decision.id)
    standing = {ballot.seat: ballot.cast_by for ballot in ballots if ballot.live}
    recorded = {vote.ballot for vote in tx.recorded_votes(decision.id)}
    ruled_at = {row.seat: row.ruled_at for row in conflicts if row.ruling and row.ruling.recuses and row.ruled_at}
    has_count = decision.channel is Channel.MEETING and tx.unnamed_count(decision.id) is not None
    set_aside = dict.fromkeys(list_set_aside(proxies), SetAside.PROXY)
    for seat, proxy in {proxy.grantor: proxy for proxy in proxies}.items():
        is_ended = proxy.state is OfferState.ENDED and proxy.instruction is not None and seat in ruled_at
        if is_ended and proxy.answered_at is not None and proxy.answered_at >= ruled_at[seat]:  # The ruling ended it.
            set_aside.setdefault(seat, SetAside.INTEREST)
    set_aside = {seat: why for seat, why in set_aside.items() if seat not in standing}
    for (seat, voter), ballot in {(ballot.seat, ballot.cast_by): ballot for ballot in ballots}.items():
        if standing.get(seat) == voter or ballot.ended in ("superseded", MEMBER_RESTORED):
            continue
        is_own = ballot.id not in recorded  # A recorded vote that was taken back was never given.
        if ballot.ended == _RECUSED or (is_own and seat in ruled_at):
            set_aside[seat] = SetAside.INTEREST
        elif is_own and seat not in standing and not has_count:
            set_aside.setdefault(seat, SetAside.OTHER)
    for seat, reason in outcome.refused.items():
        if reason not in _NOT_NEEDED:
            set_aside[seat] = SetAside.INTEREST if reason == _RECUSED else SetAside.OTHER
    if ruled_at and decision.channel is Channel.REMOTE:
        set_aside |= dict.fromkeys(sorted(load_facts(tx, decision).set_aside), SetAside.INTEREST)
    return set_aside


def _count_recorded(tx: Transaction, decision: Decision, outcome: Outcome) -> dict[str, int]:
    count = tx.unnamed_count(decision.id) if decision.channel is Channel.MEETING else None
    if count is not None:
        return {count.recorded_by: outcome.votes_for + outcome.votes_against + outcome.abstentions}
    votes = [vote for vote in tx.recorded_votes(decision.id) if vote.recorded_by != vote.person]
    live = {ballot.id for ballot in tx.ballots(decision.id, live_only=False) if ballot.live}
    if any(vote.proxy for vote in votes):
        live |= {vote.id for vote in tx.proxy_votes(decision.id)}
    return dict(Counter(vote.recorded_by for vote in votes if vote.ballot in live and vote.seat not in outcome.refused))


def _list_lodgers(tx: Transaction, decision: Decision, outcome: Outcome) -> Iterator[str]:
    """Yield, for each counted proxy vote that its member did not lodge, the officer who did."""
    seats = next((finding.facts["seats"] for finding in outcome.findings if finding.code == "proxies-counted"), ())
    if not seats or not isinstance(seats, tuple | list):
        return
    tabled = tx.tabled(decision.id)
    for proxy in tx.proxies(decision.id):
        is_counted = proxy.state is OfferState.ACCEPTED and proxy.grantor in seats
        if not is_counted or not proxy.mandate or (mandate := tx.mandate(proxy.mandate)) is None:
            continue
        officer = mandate.recorded_by
        if tabled is not None and (instructions := load_instructions(tx, mandate, tabled.meeting)).rows:
            rows = find_motion_vote(tx, proxy).rows or instructions.find_vote(find_motion_scope(tx, tabled)).rows
            officer = next((row.recorded_by for row in rows if row.recorded_by), None)
        if officer:
            yield officer


def map_corrected_support(applied: Sequence[RecordCorrection]) -> dict[str, tuple[str, ...]]:
    """Return the latest proposer and seconders of each motion for which they were corrected."""
    changes = (row.change for row in applied if isinstance(row.change, SupportChange))
    return {change.decision: change.people if any(change.people) else () for change in changes}


def find_proposer(tx: Transaction, decision: Decision) -> str:
    """Return a motion's recorded proposer, or the member whose proposal someone else took up. Otherwise return ""."""
    if decision.channel is Channel.MEETING:
        if (tabled := tx.tabled(decision.id)) is None:
            return ""
        applied = tx.record_corrections(tabled.meeting, CorrectionState.APPLIED) if decision.closed_at else ()
        return next(iter(map_corrected_support(applied).get(decision.id, (tabled.supported_by or "").split(","))), "")
    proposal = tx.proposal_behind(decision.id)
    if proposal is None or proposal.proposed_by == decision.opened_by:
        return ""
    is_draft = proposal.form is not None and not tx.elector_seats(decision.id, proposal.proposed_by)
    return "" if is_draft else proposal.proposed_by  # A secretary drafts a vote, but does not propose it.


def list_proposers(tx: Transaction, decision: Decision) -> set[str]:
    """Return the members who put a decision forward, including one who started it themselves.

    If it names no proposer, and corrects or repeats an earlier decision, that one's proposer is included.
    """
    proposers: set[str] = set()
    version: Decision | None = decision
    while version is not None and not version.rescinds:
        if proposer := find_proposer(tx, version):
            return {*proposers, proposer}
        if version.channel is not Channel.MEETING and tx.elector_seats(version.id, version.opened_by):
            proposers.add(version.opened_by)
        version = tx.decision(version.again_of) if version.again_of else None
    return proposers
