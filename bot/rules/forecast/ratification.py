"""Check whether a meeting ratified a decision, by judging it as if the decision had been put to that meeting."""

from dataclasses import replace

from bot.rules.conduct.actors import IN_ORDER, find_casting_only, not_met
from bot.rules.decision.franchise import build_roll, find_instructed_alternates, find_proxies_against, find_voteless
from bot.rules.decision.money import apply_cost
from bot.rules.decision.outcome import decide_certain
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, enumerate_rulings, judge_votes
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import (
    EDITION,
    Alternate,
    Ballot,
    Capacity,
    CastingVote,
    Channel,
    Choice,
    MeetingVote,
    Record,
)
from bot.rules.terms.parts import Terms, as_for
from bot.rules.terms.reading import in_edition

UNANIMOUS_BUT_SHORT = "unanimous-but-short"

RULING_NEEDED = "ruling-needed"


def find_consensus_question(terms: Terms, record: Record) -> Finding | None:
    """Return a finding if the recorder of this show of hands must be asked whether it was a consensus.

    That is so if the terms allow consensus, the ballot is not secret, the meeting is quorate, everyone present who may
    vote is in favour, no proxy is against, and the count does not carry. Anyone who awaits a ruling may vote so far.
    """
    terms, record = apply_cost(in_edition(terms, record.edition), record)
    rules = as_for(terms, record.decision_class, record.opened_as)
    if rules.consensus is None or rules.ballots.shown == "never":
        return None
    record = next(enumerate_rulings(terms, record))
    if find_proxies_against(rules, record) or not _is_everyone_in_favour(rules, record):
        return None
    counted = decide_certain(terms, record)
    agreed = decide_certain(terms, replace(record, ballots=(), objections=frozenset()))
    if counted.result is Result.CARRIED or agreed.result is not Result.CARRIED:
        return None
    needed = counted.needed or 0
    facts = {"needed": needed if needed > counted.votes_for else 0}
    return Finding(code=UNANIMOUS_BUT_SHORT, clause=rules.consensus.clause, met=False, facts=facts)


def _is_everyone_in_favour(terms: Terms, record: Record) -> bool:
    """Compare the count with one in which every hand is raised, so that the rules say whose hand matters."""
    voteless = {alternate.seat for alternate in record.alternates if alternate.attends or alternate.recused}
    acting = {alternate.seat for alternate in record.alternates} - voteless
    every_hand = tuple(
        Ballot(seat=seat, choice=Choice.FOR, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat in sorted(record.present | acting)
    )
    if any(ballot.choice is not Choice.FOR for ballot in record.ballots):
        return False
    return build_roll(terms, record).votes == build_roll(terms, replace(record, ballots=every_hand)).votes


def ratified_there(
    terms: Terms,
    decision_class: str,
    vote: MeetingVote,
    *,
    ratified: bool = True,
    opened_as: str = "",
    edition: int = EDITION,
    cost_pence: int | None = None,
) -> Finding:
    """Check that a meeting's recorded answer to a ratification is valid.

    The meeting must be quorate, even to refuse. If it `ratified`, there must be a consensus or the vote must carry
    under this class. If rulings are missing, return the answer that holds however they go, or else a finding that waits
    for them. `opened_as`, `edition` and `cost_pence` come from the decision's record.
    """
    record = replace(_build_record(decision_class, vote), opened_as=opened_as, edition=edition, cost_pence=cost_pence)
    scenarios = enumerate_rulings(terms, record) if len(vote.in_doubt) <= MAX_MISSING_ANSWERS else ()
    answers = [
        _check_answer(terms, _as_agreed(terms, scenario, vote), vote, ratified=ratified) for scenario in scenarios
    ]
    if len({answer.met for answer in answers}) == 1:
        return answers[0]
    return not_met(RULING_NEEDED, terms.conflicts, seats=vote.in_doubt)


def find_ratification_question(
    terms: Terms,
    decision_class: str,
    vote: MeetingVote,
    *,
    opened_as: str = "",
    edition: int = EDITION,
    cost_pence: int | None = None,
) -> Finding | None:
    """Return what `find_consensus_question` says of a show of hands on a ratification."""
    record = replace(_build_record(decision_class, vote), opened_as=opened_as, edition=edition, cost_pence=cost_pence)
    return find_consensus_question(terms, _as_agreed(terms, record, replace(vote, needs_majority=True)))


def judge_ratification_vote(
    terms: Terms,
    decision_class: str,
    vote: MeetingVote,
    *,
    opened_as: str = "",
    edition: int = EDITION,
    cost_pence: int | None = None,
) -> Outcome:
    """Return the figures behind `ratified_there`, including the number of votes that were needed."""
    record = replace(_build_record(decision_class, vote), opened_as=opened_as, edition=edition, cost_pence=cost_pence)
    return judge_votes(terms, _as_agreed(terms, record, vote))


def find_casting_seat(
    terms: Terms,
    decision_class: str,
    vote: MeetingVote,
    *,
    opened_as: str = "",
    edition: int = EDITION,
    cost_pence: int | None = None,
) -> str | None:
    """Return the seat whose casting vote would decide a ratification, or None if there is no tie or no such seat.

    The hands are taken as they were raised, so an interest with no ruling bars no one.
    """
    if not (terms.tie.casting_vote and vote.is_counted):
        return None
    raised = replace(
        vote,
        unruled=(),
        alternates=tuple(replace(alternate, unruled=False) for alternate in vote.alternates),
        proxies=tuple(replace(proxy, unruled=False) for proxy in vote.proxies),
    )

    def judge(casting: CastingVote | None) -> Result:
        trial = replace(raised, casting=casting)
        return judge_ratification_vote(
            terms, decision_class, trial, opened_as=opened_as, edition=edition, cost_pence=cost_pence
        ).result

    seat = _find_free_chair(terms, vote)
    if seat is None or judge(None) is not Result.TIED:
        return None
    return seat if judge(CastingVote(seat=seat, person="", choice=Choice.FOR)) is Result.CARRIED else None


def _find_free_chair(terms: Terms, vote: MeetingVote) -> str | None:
    """Return the seat in the chair, or else the next free officer's. Standing in gives no one a first vote."""
    counting_seats = dict(vote.officer_seats)
    officers = [counting_seats.get(seat, seat) for seat in terms.may_preside]
    candidates = [vote.presiding, *(seat for seat in officers if seat not in vote.acting)]
    if only := find_casting_only(terms, vote.presiding):
        candidates = [seat for seat in candidates if seat == only]
    chair = next((seat for seat in candidates if seat in vote.counted), None)
    return chair if terms.ballots.unit == "organisation" or chair in (*terms.voters, *officers) else None


def count_proxy_votes(terms: Terms, vote: MeetingVote) -> dict[str, Choice | None]:
    """Return the choice of each seat whose proxy counts in a meeting's vote on a ratification."""
    counted = build_roll(terms, _build_record("", vote)).proxied
    return {proxy.grantor: proxy.instruction for proxy in vote.proxies if proxy.grantor in counted}


def find_voteless_in(terms: Terms, vote: MeetingVote) -> frozenset[str]:
    """Return the seats that have no ordinary vote on a ratification, although someone is present in them."""
    return find_voteless(terms, _build_record("", vote))


def count_present(terms: Terms, vote: MeetingVote) -> int:
    """Count the seats that were attended for a ratification, less any whose deputy does not count as present."""
    return len(build_roll(terms, _build_record("", vote)).present.intersection(vote.counted))


def count_votes(terms: Terms, vote: MeetingVote) -> dict[Choice, int]:
    """Count a meeting's vote on a ratification as any vote is counted: with proxies, by organisation or by weight."""
    votes = build_roll(terms, _build_record("", vote)).votes
    return {choice: terms.weight_of(frozenset(unit for unit in votes if votes[unit] is choice)) for choice in Choice}


def _build_record(decision_class: str, vote: MeetingVote) -> Record:
    """Convert a meeting's stored roll and answers back to the input of `decide`."""
    details = {alternate.seat: alternate for alternate in vote.alternates}
    casting = vote.casting if vote.casting and vote.casting.seat in vote.counted else None
    presiding = casting.seat if casting else vote.presiding
    return Record(
        decision_class=decision_class,
        channel=Channel.MEETING,
        vacant=frozenset(vote.vacant),
        doubled=frozenset(vote.doubled),
        officer_seats=vote.officer_seats,
        unruled_seconds=vote.unruled_seconds,
        lapsed=dict(vote.lapsed),
        had_quorum=vote.had_quorum,
        present=frozenset(vote.present).difference(vote.acting),
        alternates=tuple(details.get(seat, Alternate(seat=seat)) for seat in vote.acting),
        recused=frozenset(vote.recused).union(alternate.seat for alternate in vote.alternates if alternate.cleared),
        unruled=frozenset(vote.unruled),
        proxies=vote.proxies,
        presiding=presiding or None,
        stands_in=vote.stands_in and presiding == vote.presiding,
        casting=casting.choice if casting else None,
        ballots=tuple(
            Ballot(
                seat=seat,
                choice=vote.get_choice(seat),
                capacity=Capacity.ALTERNATE if seat in vote.acting else Capacity.SELF,
            )
            for seat in vote.present
            if seat not in vote.not_voting
        ),
    )


def _as_agreed(terms: Terms, record: Record, vote: MeetingVote) -> Record:
    """Return an uncounted answer as a consensus if all voters agreed, no proxy is against, and the terms allow one."""
    cleared = {alternate.seat for alternate in record.alternates if alternate.cleared}
    voteless = {alternate.seat for alternate in record.alternates if alternate.recused or alternate.attends}
    voters = terms.voters - (record.recused - cleared) - voteless - find_instructed_alternates(terms, record)
    ballots = tuple(ballot for ballot in record.ballots if ballot.seat in voters)
    agreed = all(ballot.choice is Choice.FOR for ballot in ballots) and not find_proxies_against(terms, record)
    agreed = agreed and voters.isdisjoint(vote.not_voting) and not vote.needs_majority
    classes = (record.decision_class, record.opened_as)
    voted = not agreed or terms.consensus is None or not terms.special.isdisjoint(classes)
    return replace(record, ballots=ballots if voted else (), objections=frozenset() if agreed else None)


def _check_answer(terms: Terms, record: Record, vote: MeetingVote, *, ratified: bool) -> Finding:
    """Check the meeting's answer against a record in which no ruling is missing."""
    outcome = judge_votes(terms, record)
    if vote.voted and not ratified and outcome.quorate and outcome.result is Result.CARRIED:
        return not_met("vote-ratifies", None)
    if outcome.quorate and (outcome.result is Result.CARRIED or not ratified):
        return IN_ORDER
    lacking = [finding for finding in outcome.findings if finding.met is False and finding.code != "inquorate"]
    if outcome.quorate:
        lacking = [finding for finding in lacking if not finding.code.startswith("quorum-")]
    else:
        lacking.sort(key=_get_needed, reverse=True)
    return lacking[0] if lacking else not_met("inquorate", terms.inquorate, present=len(vote.counted), needed=0)


def _get_needed(finding: Finding) -> int:
    """Return the number that a finding requires, so that the larger of two quorums is reported."""
    needed = finding.facts.get("needed")
    return needed if isinstance(needed, int) else 0
