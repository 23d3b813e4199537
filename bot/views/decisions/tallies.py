"""Describe the voting figures for a decision and for its ratification at a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.quorum_of_votes import find_votes_needed
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Choice
from bot.rules.forecast.ratified import count_present, count_proxy_votes
from bot.services.record.decision_status import State
from bot.text import holder_of, own
from bot.views.decisions.ties import TIES

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding, Outcome
    from bot.rules.facts.record import MeetingVote
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.disputes import Dispute
    from bot.text import Words
    from storage.facts import Ratification

MAX_NAME = 100


def describe_figures(brief: DecisionBrief, outcome: Outcome, words: Words, *, needed: bool = True) -> str:
    """Return the figures for a screen: 9 for, 2 against (9 needed). Empty if no vote settled anything."""
    is_unconfirmed = Waiting.CONFIRMATION in outcome.waiting_for or outcome.awaits_nomination
    if outcome.present is None or (outcome.result is Result.UNDETERMINED and not is_unconfirmed):
        return ""
    if outcome.result is Result.INQUORATE:
        if (cast := find_too_few_votes(outcome)) is not None:
            turnout = words.say("figures-turnout", count=cast.facts["present"], how="for-or-against")
            if cast.facts["counted"] == "at-most":
                turnout = words.say("figures-at-most", count=cast.facts["present"])
            return words.say("figures-needed", figures=turnout, needed=cast.facts["needed"])
        how = "present" if brief.room is not None else "responded" if brief.consenting else "voted"
        turnout = words.say("figures-turnout", count=outcome.present, how=how)
        if outcome.quorum is not None and outcome.present < outcome.quorum:
            return words.say("figures-needed", figures=turnout, needed=outcome.quorum)
        return turnout
    if brief.room is not None and brief.room.agreed:
        return words.say("figures-consensus", count=outcome.present)
    if brief.reached.was_agreed:
        return describe_agreement(outcome, words)
    consensus = next((finding for finding in outcome.findings if finding.code == "consensus"), None)
    if consensus is not None or brief.consenting:
        concerns = consensus.facts["count"] if consensus else 0
        return words.say("figures-agreed", agree=outcome.votes_for, concerns=concerns)
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = words.say("figures-votes", **counts)
    if needed and explains_result(outcome) and brief.status.state is not State.TIE_FALLS:
        return words.say("figures-needed", figures=figures, needed=outcome.needed)
    return figures


def find_too_few_votes(outcome: Outcome) -> Finding | None:
    """Return the finding that too few voted for or against, under a quorum that counts only them."""
    votes = find_votes_needed(outcome.findings)
    return votes if votes is not None and not votes.met and votes.facts["counted"] in ("cast", "at-most") else None


def describe_agreement(outcome: Outcome, words: Words) -> str:
    """Return what stands for the figures of a motion that was agreed without a count, and was not a consensus."""
    figures = words.say("uncounted-figures", present=outcome.present or 0, against=outcome.votes_against)
    if outcome.result is Result.LOST and explains_result(outcome):
        return words.say("uncounted-needed", figures=figures, needed=outcome.needed)
    return figures


def describe_show_of_hands(brief: DecisionBrief, words: Words, *, named: bool = True) -> str:
    """Say that all or some of the votes were by show of hands and, if `named`, who recorded it. Empty if none were."""
    votes = [
        vote for vote in brief.recording.votes if vote.by_show_of_hands and vote.ballot in brief.recording.taken_down
    ]
    if not votes and not brief.recording.counted_by:
        return ""
    by_hand = {vote.seat for vote in votes}
    is_partial = any(seat.answered and seat.seat not in by_hand for seat in brief.seats)
    method = words.say("hands-some" if is_partial else "hands-all")
    if brief.reached.was_agreed:
        method = words.say("uncounted-method")
    people = filter(None, (brief.recording.counted_by, *(vote.recorded_by for vote in votes)))
    recorders = dict.fromkeys(own(brief.names.get(person, ""), MAX_NAME) for person in people)
    if not named or "" in recorders:
        return method
    return words.say("hands-recorded-by", method=method, who=words.listing([*recorders]))


def explains_result(outcome: Outcome) -> bool:
    """Return whether the number needed accounts for the result. It does not if a tie or another rule settled it."""
    if outcome.needed is None or not _has_plain_threshold(outcome) or any(f.code in TIES for f in outcome.findings):
        return False
    was_carried = outcome.result in (Result.CARRIED, Result.NOT_RATIFIED, Result.VETOED)
    return was_carried == (outcome.votes_for >= outcome.needed)


def _has_plain_threshold(outcome: Outcome) -> bool:
    """Return whether the rule comes down to one number of votes in favour."""
    if outcome.needed is None or outcome.base is None or outcome.needed > outcome.base:
        return False
    return not any(
        finding.code == "votes-in-each" or (finding.facts.get("of") == "against" and "for" in finding.facts)
        for finding in outcome.findings
    )


def tally(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Give the vote counts. Add the number needed if the proposal failed despite more for than against."""
    figures = _describe_counts(brief, outcome, words)
    lost = outcome.result is Result.LOST and outcome.votes_for > outcome.votes_against
    return with_needed(figures, outcome, words) if lost and not brief.reached.was_agreed else figures


def _describe_counts(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Give the vote counts, or the number who agreed under consensus. Return "" if no vote was held."""
    if outcome.present is None:
        return ""
    if brief.room is not None and brief.room.agreed:
        return agreed_there(outcome, brief.dispute, brief.terms, words)
    if brief.reached.was_agreed:
        return words.say("full-stop", sentence=describe_agreement(outcome, words))
    consensus = next((finding for finding in outcome.findings if finding.code == "consensus"), None)
    if consensus is None and brief.consenting:
        return words.say("tally-agreed", agree=outcome.votes_for)
    if consensus is not None:
        return words.say("tally-consensus", agree=outcome.votes_for, concerns=consensus.facts["count"])
    return ballots(outcome, words)


def agreed_there(outcome: Outcome, dispute: Dispute | None, terms: Terms, words: Words) -> str:
    """Say that everyone at a meeting was recorded as agreeing, and name any members who have denied it."""
    if outcome.present is None:  # Its record was refused, so no one was counted.
        return ""
    line = words.say("tally-agreed-there", there=outcome.present)
    seats = [
        holder_of(terms, denial.seat, words)
        for denial in (dispute.denials if dispute else ())
        if not denial.recorded_by
    ]
    if not seats:
        return line
    return words.say("tally-agreed-denied", said=line, seats=words.listing(seats))


def ballots(outcome: Outcome, words: Words) -> str:
    """Format the counts of votes for, votes against and abstentions."""
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    return words.say("card-votes", **counts)


def votes(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Give the vote counts followed by the number of votes in favour that were needed."""
    figures = _describe_counts(brief, outcome, words)
    return figures if brief.reached.was_agreed else with_needed(figures, outcome, words)


def with_needed(said: str, outcome: Outcome, words: Words) -> str:
    """Add to a document's figures how many votes in favour were needed."""
    if not said or not _has_plain_threshold(outcome):
        return said
    return words.say("card-votes-needed", tally=said, needed=outcome.needed, base=outcome.base)


def ratified_how(
    answer: Ratification, terms: Terms, words: Words, count: Outcome | None = None, *, is_first_layout: bool = False
) -> str:
    """Summarise the attendance and votes on a ratification, or return "". With `count`, give its figures in full."""
    if answer.vote is None:
        return ""
    has_votes = count is None and (answer.ratified or answer.vote.voted)
    summary = describe_turnout(answer.vote, terms, words, has_votes=has_votes, mentions_bars=not is_first_layout)
    if count is not None:
        figures = words.say(
            "figures-votes", **{"for": count.votes_for, "against": count.votes_against, "abstain": count.abstentions}
        )
        if explains_result(count):
            figures = words.say("figures-needed", figures=figures, needed=count.needed)
        summary = f"{summary} {words.say('full-stop', sentence=figures)}"
    if answer.vote.casting is not None:
        key = "minute-casting-vote-used" if answer.vote.casting.choice else "ratified-casting-unused"
        summary = f"{summary} {words.say(key)}"
    choices = list(count_proxy_votes(terms, answer.vote).values())
    if not choices:
        return summary
    counts = {choice.value: choices.count(choice) for choice in Choice}
    return f"{summary} {words.say('ratified-proxies', **counts)}"


def describe_turnout(
    vote: MeetingVote, terms: Terms, words: Words, *, has_votes: bool = False, mentions_bars: bool = True
) -> str:
    """Say how many members were present for a ratification, and how many those figures leave out for an interest."""
    key, counts = "ratified-vote" if has_votes else "refused-vote", heads(vote, terms)
    members = terms.seat_ids.difference(vote.vacant)
    if not mentions_bars or not (barred := members.intersection(vote.barred)):
        return words.say(key, **counts)
    return words.say(f"{key}-barred", **{**counts, "members": len(members - barred), "barred": len(barred)})


def heads(vote: MeetingVote, terms: Terms) -> dict[str, int]:
    """Count the members present for a ratification, and those who did not agree, in person or by proxy."""
    members = terms.seat_ids.difference(vote.vacant, vote.recused)
    by_proxy = list(count_proxy_votes(terms, vote).values())
    return {
        "there": count_present(terms, vote),
        "members": len(members),
        "against": len(vote.against) + by_proxy.count(Choice.AGAINST),
        "abstained": len(vote.abstained) + by_proxy.count(Choice.ABSTAIN),
    }
