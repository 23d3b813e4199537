"""Say why a vote needs the number that it does. No reason is given unless one share accounts for that number."""

from __future__ import annotations

from fractions import Fraction
from math import ceil, floor
from typing import TYPE_CHECKING

from bot.rules.facts.comparing import Count, Op
from bot.rules.facts.findings import Result
from bot.text.shares import name_share, simplify_share
from bot.views.decisions.rule import class_of, explain_band, must, share_of
from bot.views.decisions.tallies import describe_figures

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.forecast.standing import Outlook
    from bot.rules.terms.parts import DecisionClass
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def describe_need(brief: DecisionBrief, words: Words) -> str:
    """Write the card's line: "Needs 9 in favour (75% for spending)"."""
    needs, outlook = must(brief, words), brief.outlook
    count = None if outlook is None else _find_deciding_share(brief, outlook)
    if outlook is None or count is None or count.share == 1 or explain_band(brief, words):
        return needs
    if _is_for_spending(brief, count):
        return words.say("needed-why.spending", needs=needs, share=_name_share(count, words))
    return words.say("needed-why", needs=needs, share=_describe_rule(brief, count, outlook, words))


def explain_need(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Explain a result's "(9 needed)" if the cost raised it, or if the vote failed with more for than against."""
    count = _find_deciding_share(brief, outcome)
    is_shown = describe_figures(brief, outcome, words) != describe_figures(brief, outcome, words, needed=False)
    if count is None or not is_shown:
        return ""
    is_surprise = outcome.result is Result.LOST and outcome.votes_for > outcome.votes_against
    is_of_members = _is_of_members(brief, count, outcome)
    share = _describe_rule(brief, count, outcome, words)
    if is_of_members and count.share != 1:
        key = "needed-of-members" if outcome.base == len(brief.terms.seats) else "needed-of-members.fewer"
        share = words.say(key, share=_name_share(count, words), base=outcome.base)
    if why := explain_band(brief, words):
        reason = words.say("needed-result.band", share=share, why=why)
    elif _is_for_spending(brief, count):
        reason = words.say("needed-result.spending", share=share)
    elif is_surprise:
        reason = words.say("needed-result", share=share)
    else:
        return ""
    silent = _count_silent(brief, outcome) if is_surprise and is_of_members else 0
    return f"{reason} {words.say('needed-silent', count=silent)}" if silent else reason


def _get_share(kind: DecisionClass, brief: DecisionBrief) -> Count | None:
    """Return a type's rule if it is only a share, with everyone counted once."""
    count = kind.vote_in(brief.decision.channel).condition
    if not isinstance(count, Count) or count.what != "for" or not count.is_floor or count.share is None:
        return None
    is_adjusted = count.plus or count.down or count.root or count.table or count.measure or count.base_measure
    is_partial = count.narrowed or count.groups or count.base_among or kind.voters
    return None if is_adjusted or is_partial or count.base == "against" else simplify_share(count)


def _find_deciding_share(brief: DecisionBrief, numbers: Outlook | Outcome) -> Count | None:
    kind = class_of(brief.terms, brief.decision.judged_as)
    count = None if kind is None else _get_share(kind, brief)
    if count is None or not numbers.base or any(finding.code == "quorum-fallback" for finding in numbers.findings):
        return None
    exact = Fraction(count.top, count.bottom) * numbers.base
    needed = floor(exact) + 1 if count.op is Op.MORE_THAN else ceil(exact)
    return count if needed == numbers.needed else None


def _is_for_spending(brief: DecisionBrief, count: Count) -> bool:
    """Return whether all spending needs this share, and some other business needs less."""
    kind = brief.terms.classes[brief.decision.judged_as]
    if not kind.financial or kind.special or brief.terms.bands:
        return False
    kinds = [other for other in brief.terms.classes.values() if not other.special]
    spending = [_get_share(other, brief) for other in kinds if other.financial]
    others = [_get_share(other, brief) for other in kinds if not other.financial]
    rule = (count.share, count.op, count.base)
    is_uniform = all(other and (other.share, other.op, other.base) == rule for other in spending)
    return is_uniform and any(other and other.top * count.bottom < count.top * other.bottom for other in others)


def _name_share(count: Count, words: Words) -> str:
    if count.op is Op.MORE_THAN:
        return words.say("needed-more-than", share=name_share(count.written_share, words))
    percentage, remainder = divmod(100 * count.top, count.bottom)
    return name_share(count.written_share, words) if remainder else f"{percentage}%"


def _describe_rule(brief: DecisionBrief, count: Count, numbers: Outlook | Outcome, words: Words) -> str:
    return share_of(count, brief.terms, words, fewer=(numbers.base or 0) < len(brief.terms.seats))


def _is_of_members(brief: DecisionBrief, count: Count, outcome: Outcome) -> bool:
    """Return whether the share was taken of exactly the members who could vote."""
    able = [seat for seat in brief.seats if seat.person and not seat.recused and seat.seat in brief.terms.voters]
    return count.base == "eligible" and brief.terms.ballots.unit != "organisation" and len(able) == outcome.base


def _count_silent(brief: DecisionBrief, outcome: Outcome) -> int:
    """Count those who did not vote. Return 0 if a vote was cast but left out, because the figures can't then tell."""
    left_out = {*outcome.refused, *brief.reached.set_aside}
    if any(not seat.recused and (seat.not_counted or seat.seat in left_out) for seat in brief.seats):
        return 0
    return max(0, (outcome.base or 0) - outcome.votes_for - outcome.votes_against - outcome.abstentions)
