"""Describe a decision's voting figures, any tie, and how it was reached.

Stored findings never change, so the wording also covers old decisions. The sentences on how a decision was reached
never give anyone's choice, or what an interest is.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.rules.decision.quorum_questions import find_votes_needed
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Choice, MeetingVote
from bot.rules.forecast.ratification import count_present, count_proxy_votes
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.results.disputes import Dispute
from bot.services.results.how_reached import HowReached, SetAside
from bot.services.results.status import State, has_casting_vote, is_equal_vote, is_within_one_vote, loses_ties
from bot.text import Words, holder_of, own
from bot.views.decisions.layout import by_names, some
from storage.facts import InError, Ratification

CASTING_ANSWERS = ("for", "against", "decline")
TIES = frozenset({"tie", "tie-of-some"})
VOTE_RULES = frozenset(
    {"majority", "share", "unanimity", "votes", "votes-of-some", "votes-weighed", "votes-in-each", "floor", "ceiling"}
)
_SHORT_OF_A_TIE_BREAK = "short_of_tie_break"

MAX_NAME = 100

MAX_PLAN_LINE = 200
MAX_PAPER_TITLE = 80


def confirm_casting(answer: str, decision: str, words: Words) -> tuple[str, str]:
    """Return the title and text of the dialogue that confirms one of `CASTING_ANSWERS`."""
    if answer == "decline":
        return words.say("casting-decline-title"), words.say("casting-decline-sure", decision=decision)
    choice = words.say(f"choice-{answer}")
    return words.say("casting-title"), words.say("casting-sure", choice=choice, decision=decision)


def is_casting_not_given(outcome: Outcome) -> bool:
    return any(finding.code == "casting-not-given" for finding in outcome.findings)


def describe_declined_casting(finding: Finding, who: str, words: Words) -> str:
    """Word a "casting-not-given" finding with the name of the person who declined. A lapse is stored without one."""
    return words.say("full-stop", sentence=words.say("casting-declined-by", who=who) + words.cited(finding.clause))


def explain_tie(terms: Terms, outcome: Outcome, *, with_any_equal_vote: bool = False) -> tuple[Finding, ...]:
    """Return an outcome's findings as they are to be read, for `word_tie_reason`.

    A tie that the terms make lost gets a finding, if it was within one vote of being carried or `with_any_equal_vote`
    is set. Where the tie is what settles the result, or is waiting to, the rules that the ordinary votes fell short of
    are marked. A casting vote gets the totals that include it.
    """
    findings = list(outcome.findings)
    position = next((index for index, finding in enumerate(findings) if finding.code in TIES), None)
    if position is None:
        is_relevant = with_any_equal_vote or is_within_one_vote(outcome)
        return (*findings, *(_find_lost_tie(terms, outcome) if is_relevant else ()))
    tie = findings[position]
    for index in reversed(range(position)):
        finding = findings[index]
        if finding.code not in VOTE_RULES:
            break
        if finding.met is False:
            findings[index] = replace(finding, facts={**finding.facts, _SHORT_OF_A_TIE_BREAK: True})
    return tuple(_add_totals(finding, tie) if finding.code == "casting-vote" else finding for finding in findings)


def _find_lost_tie(terms: Terms, outcome: Outcome) -> tuple[Finding, ...]:
    """Return a finding for an equal vote under terms that have no way to break a tie, unless a veto lost it."""
    votes, section = outcome.votes_for, terms.tie
    if not (is_equal_vote(outcome) and loses_ties(terms)):
        return ()
    return (Finding(code="tie", clause=section.clause, facts={"for": votes, "against": votes}),)


def _add_totals(casting: Finding, tie: Finding) -> Finding:
    if casting.met is None or tie.code != "tie":
        return casting
    votes = int(str(tie.facts["for"]))
    totals = {"for": votes + casting.met, "against": votes + (not casting.met)}
    return replace(casting, facts={**casting.facts, **totals})


def word_tie_reason(finding: Finding, line: str, words: Words) -> str:
    """Return the line for a finding of `explain_tie` that must not be labelled as unmet, or "" for any other."""
    if finding.facts.get(_SHORT_OF_A_TIE_BREAK):
        return words.say("before-tie-break", said=line)
    if finding.code != "casting-vote":
        return ""
    if "for" not in finding.facts:
        return line
    totals = words.say("casting-totals", **{side: finding.facts[side] for side in ("for", "against")})
    return words.say("pair", first=line, second=totals)


def is_unmet_reason(finding: Finding) -> bool:
    """Return whether a finding is a rule that failed. Those around a tie are read in their own order."""
    return finding.met is False and finding.code != "casting-vote" and not finding.facts.get(_SHORT_OF_A_TIE_BREAK)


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
    key = "ratified-vote" if count is None and (answer.ratified or answer.vote.voted) else "refused-vote"
    summary = describe_turnout(key, answer.vote, terms, words, mentions_bars=not is_first_layout)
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


def describe_turnout(key: str, vote: MeetingVote, terms: Terms, words: Words, *, mentions_bars: bool = True) -> str:
    """Say how many members were present for a ratification, and how many those figures leave out for an interest."""
    counts = heads(vote, terms)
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


def list_for_signatory(brief: DecisionBrief, words: Words) -> list[str]:
    """Give the count or say that there was none, then the interests, the votes set aside and who recorded the votes."""
    reached, outcome = brief.reached, brief.outcome

    def name_member(seat: str) -> str:
        return holder_of(brief.terms, seat, words)

    barred = [name_member(seat) for seat in reached.barred]
    unruled = {
        conflict.declaration.declared_by
        for conflict in brief.conflicts
        if conflict.declaration.ruled_by in (None, conflict.declaration.declared_by)
        and conflict.declaration.in_error is not InError.AGREED
    }
    interests = {"reached-barred": barred, "reached-allowed.ruled": [], "reached-allowed": []}
    is_chairs_action = brief.terms.channels[brief.decision.channel].alone
    for person in reached.allowed:
        key = "reached-allowed" if person in unruled or is_chairs_action else "reached-allowed.ruled"
        interests[key].append(by_names(brief, [person], words))
    count = _describe_count(brief, outcome, words) if outcome else ""
    return [
        describe_no_vote(reached, brief.decision.plan_line, words) or count,
        *describe_set_aside(reached, name_member, words),
        *(words.say(key, who=some(names, words), count=len(names)) for key, names in interests.items() if names),
        *describe_recorders(brief, words),
        *describe_lodgers(brief, words),
        *describe_changed_papers(brief, words, with_titles=True),
    ]


def _describe_count(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    figures = describe_figures(brief, outcome, words, needed=False)
    if not figures:
        return ""
    if brief.room is not None and brief.room.agreed:
        voters = (seat for seat in brief.seats if seat.seat in brief.terms.voters)
        seats = [seat for seat in voters if not (seat.recused or seat.voteless)]
        present = sum(seat.seat in brief.room.there for seat in seats)
        absent = sum(seat.person is not None and seat.seat not in brief.room.there for seat in seats)
        return words.say("reached-agreed", present=present, members=present + absent)
    if brief.consenting or any(finding.code == "consensus" for finding in outcome.findings):
        return words.say("reached-consensus", figures=figures)
    if has_casting_vote(outcome):
        return words.say("reached-casting-vote", figures=figures)
    if brief.reached.was_agreed or not explains_result(outcome):
        return words.say("full-stop", sentence=figures)
    facts = next((finding.facts for finding in outcome.findings if {"for", "of"} <= finding.facts.keys()), {})
    of = "organisations" if brief.terms.ballots.unit == "organisation" else str(facts.get("of", ""))
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    return words.say("reached-count", of=of, base=outcome.base, needed=outcome.needed, **counts)


def describe_no_vote(reached: HowReached, plan_line: str, words: Words) -> str:
    """Say that no one voted on planned spending, and give its line of the plan. Empty for any other decision."""
    if not reached.is_planned:
        return ""
    line = own(plan_line, MAX_PLAN_LINE).removesuffix(".")
    return words.say("reached-planned.line", plan=line) if line else words.say("reached-planned")


def describe_set_aside(reached: HowReached, name_member: Callable[[str], str], words: Words) -> list[str]:
    lines = []
    if names := [name_member(seat) for seat in reached.list_seats(SetAside.INTEREST)]:
        lines.append(words.say("reached-set-aside-interest", who=words.listing(names), count=len(names)))
    lines += [words.say("minute-proxy-set-aside", member=name_member(s)) for s in reached.list_seats(SetAside.PROXY)]
    if others := reached.list_seats(SetAside.OTHER):
        lines.append(words.say("reached-set-aside-other", count=len(others)))
    return lines


def describe_recorders(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who recorded the counted votes that members did not cast themselves."""
    if brief.reached.was_agreed:
        return [describe_show_of_hands(brief, words)]
    return _list_officers(
        "reached-counted" if brief.recording.counted_by else "reached-recorded", brief.reached.recorded, brief, words
    )


def describe_lodgers(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who lodged the counted proxy votes that members did not lodge themselves."""
    return _list_officers("reached-lodged", brief.reached.lodged, brief, words)


def describe_changed_papers(brief: DecisionBrief, words: Words, *, with_titles: bool = False) -> list[str]:
    """Say who changed the papers after others had voted. Titles are only for a reader who may open the papers."""
    lines = []
    for paper in brief.reached.changed_papers:
        key = "reached-paper-removed" if paper.is_removal else "reached-paper-added"
        title = own(paper.title, MAX_PAPER_TITLE) if with_titles else ""
        who = by_names(brief, [paper.by], words)
        lines.append(words.say(f"{key}.named" if title else key, who=who, count=paper.voted, title=title))
    return lines


def _list_officers(key: str, counts: Mapping[str, int], brief: DecisionBrief, words: Words) -> list[str]:
    return [words.say(key, who=by_names(brief, [person], words), count=count) for person, count in counts.items()]
