"""Describe what a type of decision needs to carry, and why a vote needs the number that it does.

No reason is given for a number unless one share accounts for it.
"""

from dataclasses import replace
from fractions import Fraction
from math import ceil, floor

from bot.rules.decision.outcome import list_unchecked
from bot.rules.editing.examples import count_full_turnout
from bot.rules.facts.conditions import SUM, AllOf, Condition, Count, Op, counts
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Channel, Record
from bot.rules.forecast.progress import Outlook
from bot.rules.schema.membership import CostForm
from bot.rules.terms.bands import is_below_bands
from bot.rules.terms.parts import DecisionClass, Terms
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, own
from bot.text.language import name_share, simplify_share
from bot.views.decisions.tallies import describe_figures


def carries(brief: DecisionBrief, words: Words) -> str:
    """Describe everything a decision needs to carry: any consensus stage, the majority and later approvals."""
    if brief.decision.is_out_of_order:
        return words.say("carries-out-of-order")
    rule = _describe_rule(brief, words)
    if not brief.consenting or brief.terms.consensus is None:
        return rule
    return words.say("carries-consensus", cited=words.cited(brief.terms.consensus.clause), rule=rule)


def _describe_rule(brief: DecisionBrief, words: Words) -> str:
    kind = brief.terms.classes.get(brief.decision.judged_as)
    if kind is None:
        return words.say("carries-otherwise")
    kind = replace(kind, needs_signature=brief.needs_signature)
    rule = kind.vote_in(brief.decision.channel)
    outlook = brief.outlook
    fewer = outlook is not None and outlook.base is not None and outlook.base < len(brief.terms.units)
    text = _list_shares(kind, brief, words, fewer=fewer)
    if _is_plain_count(kind, brief) and outlook is not None and outlook.needed is not None and outlook.base:
        text = words.say("carries-number", needed=outlook.needed, base=outlook.base, share=text)
    planned = kind.ratification_only and (brief.needs_no_vote or _was_not_voted_on(brief))
    if planned:
        text = words.say("carries-in-the-plan", rule=text)
    then = after(brief.terms, kind, brief.decision.channel, words)
    facts = {"rule": text, "cited": words.cited(kind.clause if planned else rule.clause)}
    return words.say("carries-then", then=words.listing(then), **facts) if then else words.say("carries-alone", **facts)


def _was_not_voted_on(brief: DecisionBrief) -> bool:
    return brief.outcome is not None and brief.outcome.present is None


def must(brief: DecisionBrief, words: Words) -> str:
    """Say what the proposal needs, for the card: "Needs 9 in favour". A band gives its reason."""
    needs, why, outlook = _describe_needs(brief, words), explain_band(brief, words), brief.outlook
    if not needs or not why or brief.needs_no_vote:
        return needs
    is_plain = _is_plain_count(brief.terms.classes[brief.decision.judged_as], brief) and not _is_weighted(brief.terms)
    if is_plain and outlook is not None and outlook.needed is not None and outlook.base:
        return words.say("must-band", needed=outlook.needed, base=outlook.base, why=why)
    return words.say("must-band.other", needs=needs, why=why)


def _find_threshold(terms: Terms, kind: DecisionClass, channel: Channel) -> CostForm | None:
    """Return the cost from which a type's majority applies, passing over bands that need the same as the one below."""
    below = [other for other in terms.classes.values() if is_below_bands(other)][:1]
    kinds = [*below, *terms.bands]
    at = next((at for at, band in enumerate(kinds) if band.cost and band.vote is kind.vote), None)
    while at and _get_majority(terms, kinds[at - 1], channel) == _get_majority(terms, kinds[at], channel):
        at -= 1
    return None if at is None else kinds[at].cost


def _get_majority(terms: Terms, kind: DecisionClass, channel: Channel) -> int | Condition:
    """Return the votes needed in a full committee if that number is the whole rule, or else the rule itself."""
    condition = kind.vote_in(channel).condition
    parts = condition.parts if isinstance(condition, AllOf) else (condition,)
    fixed = [part for part in parts if isinstance(part, Count) and _is_fixed_number(part)]
    if not fixed or len(fixed) < len(parts):
        return condition
    sets = count_full_turnout(terms)
    return max(count.weigh(sets).needed for count in fixed)


def _is_fixed_number(count: Count) -> bool:
    is_plain = count.what == "for" and count.is_floor and not count.narrowed and count.groups is None
    return is_plain and count.base in {None, "seats", "in_post", "entitled", "eligible"}


def explain_band(brief: DecisionBrief, words: Words) -> str:
    """Say which cost chose the majority, or return "" if no band applies."""
    kind = brief.terms.classes.get(brief.decision.judged_as)
    cost = None if kind is None else _find_threshold(brief.terms, kind, brief.decision.channel)
    if cost is None or brief.withheld:
        return ""
    report = brief.money.word if brief.money is not None and brief.money.word.commits else None
    key = "band-why" if (brief.amount_pence or 0) >= cost.least_pence else "band-why.replaces"
    if report is not None and (report.amount_pence or 0) >= cost.least_pence:
        key = "band-why.reported"
    elif report is not None and not report.amount_pence and key != "band-why":
        key = "band-why.unknown"
    return words.say(key, line=describe_band(cost, words))


def describe_band(cost: CostForm, words: Words) -> str:
    """Describe the costs in a band, such as "over £5,000"."""
    return words.say("band-line", word="over" if cost.over else "at_least", amount=words.money(cost.line_pence))


def _describe_needs(brief: DecisionBrief, words: Words) -> str:
    kind, outlook = brief.terms.classes.get(brief.decision.judged_as), brief.outlook
    if kind is None or brief.consenting:
        return ""
    if brief.needs_no_vote:
        return words.say("must-plan")
    if _is_plain_count(kind, brief) and outlook is not None and outlook.needed is not None and outlook.base:
        is_unanimous = 1 < outlook.needed == outlook.base
        key = "must-weight" if _is_weighted(brief.terms) else "must-all" if is_unanimous else "must-number"
        return words.say(key, needed=outlook.needed, base=outlook.base, unit=brief.terms.ballots.unit)
    condition = kind.vote_in(brief.decision.channel).condition
    key = "must-share" if _is_plain_count(kind, brief) else "it-takes"
    return "" if _find_votes_for(condition) is None else words.say(key, share=_list_shares(kind, brief, words))


def _list_shares(kind: DecisionClass, brief: DecisionBrief, words: Words, *, fewer: bool = False) -> str:
    """Special business can need two majorities, either of which may be the harder, so both are given."""
    condition = kind.vote_in(brief.decision.channel).condition
    parts = condition.parts if kind.special and isinstance(condition, AllOf) else (condition,)
    return words.listing(dict.fromkeys(share_of(part, brief.terms, words, fewer=fewer) for part in parts))


def describe_majority(brief: DecisionBrief, words: Words) -> str:
    """Say what the proposal needs and why, for Details: "Needs 9 of 11 in favour: 75% for spending (clause 3.2.4)"."""
    kind, outlook = brief.terms.classes[brief.decision.judged_as], brief.outlook
    rule = kind.vote_in(brief.decision.channel)
    facts = {"share": _list_shares(kind, brief, words), "cited": words.cited(rule.clause)}
    count = _find_votes_for(rule.condition)
    if (
        count is None
        or (kind.special and isinstance(rule.condition, AllOf))
        or not _is_plain_count(kind, brief)
        or outlook is None
        or outlook.needed is None
        or not outlook.base
    ):
        return words.say("details-majority-share", **facts)
    count = simplify_share(count)
    if count.share is not None and count.op is not Op.MORE_THAN and (count.share * 100).denominator == 1:
        facts["share"] = f"{count.share * 100}%"
    facts |= {"spending": "yes" if kind.financial else "no", "weighted": "yes" if _is_weighted(brief.terms) else "no"}
    return words.say("details-majority", needed=outlook.needed, base=outlook.base, **facts)


def _find_votes_for(condition: Condition) -> Count | None:
    return next((count for count in counts(condition) if count.what == "for"), None)


def _is_weighted(terms: Terms) -> bool:
    return terms.weight_of(frozenset(terms.units)) != len(terms.units)


def _is_plain_count(kind: DecisionClass, brief: DecisionBrief) -> bool:
    """Return whether "N of M" describes the rule: it is neither per organisation nor relative to votes against."""
    wanted = (count for count in counts(kind.vote_in(brief.decision.channel).condition) if count.what == "for")
    return all(count.groups is None and count.base != "against" for count in wanted)


def label_class(terms: Terms, kind: DecisionClass, channel: Channel, words: Words) -> str:
    """Write a form's option for a type of decision. The bands have none, so spending stands for them too."""
    if not terms.bands or not is_below_bands(kind):
        return words.say("dash", first=own(kind.title, 40), second=class_needs(terms, kind, channel, words))
    return words.say("dash", first=name_class(terms, kind, words), second=words.say("class-by-cost"))


def name_class(terms: Terms, kind: DecisionClass, words: Words) -> str:
    """Name a type of decision in a form. The only spending below the bands is just "Spending"."""
    below = [other.id for other in terms.classes.values() if is_below_bands(other)]
    return words.say("rule-spending") if terms.bands and below == [kind.id] else own(kind.title, 40)


def class_needs(terms: Terms, kind: DecisionClass, channel: Channel, words: Words) -> str:
    """Summarise what a class of decision needs in a channel: the majority and any signature."""
    if terms.channels[channel].alone and list_unchecked(terms, Record(channel=channel, decision_class=kind.id)):
        return words.say("class-confirmed")
    if terms.channels[channel].alone:
        return words.say("class-alone-signature" if kind.needs_signature else "class-alone")
    planned = kind.ratification_only
    share = words.say("class-in-the-plan") if planned else share_of(kind.vote_in(channel).condition, terms, words)
    if kind.needs_signature:
        return words.say("class-with-signature", share=share)
    return share


def share_of(condition: Condition, terms: Terms, words: Words, *, fewer: bool = False) -> str:
    """Describe the majority that a condition requires, such as "more than half of the votes cast".

    `fewer` means that some members cannot vote.
    """
    wanted = _find_votes_for(condition)
    if wanted is None:
        among = next((count for count in counts(condition) if "for" in count.what.split(SUM)), None)
        if among is None or among.share is None:
            return words.say("carries-otherwise")
        share = _describe_share(among, terms, words, fewer=fewer)
        return words.say("share-together", sets=words.sets(among.what), share=share)
    share = _describe_share(wanted, terms, words, fewer=fewer)
    return share if wanted.groups is None else words.say("needed-in-each", share=share)


def _describe_share(count: Count, terms: Terms, words: Words, *, fewer: bool) -> str:
    count = simplify_share(count)
    unit = "organisation" if terms.ballots.unit == "organisation" else "seat"
    if count.share is None or count.base is None:
        return words.say("share-number", number=count.number or 0)
    if count.base == "against":
        key = "ratio-more-than" if count.op is Op.MORE_THAN else "ratio-at-least"
        return words.say(key, top=count.share.numerator, bottom=count.share.denominator)
    key = f"base-{count.base}-{unit}"
    if fewer and words.has(f"{key}-fewer"):
        key = f"{key}-fewer"
    base = words.say(key if words.has(key) else "base-other")
    share = name_share(count.written_share, words)
    if count.share == 1:
        return words.say("share-all-of", base=base)
    key = "share-more-than" if count.op is Op.MORE_THAN else "share-at-least"
    return words.say(key, share=share, base=base)


def after(terms: Terms, kind: DecisionClass, channel: Channel, words: Words) -> tuple[str, ...]:
    """List what a decision of this class needs after it is carried: a signature, ratification or both."""
    steps: list[str] = []
    if kind.needs_signature:
        steps.append(words.say("waits-signature"))
    if terms.channels[channel].needs_ratification:
        steps.append(words.say("waits-ratification"))
    return tuple(steps)


def describe_need(brief: DecisionBrief, words: Words) -> str:
    """Write the card's line: "Needs 9 in favour (75% for spending)"."""
    needs, outlook = must(brief, words), brief.outlook
    count = None if outlook is None else _find_deciding_share(brief, outlook)
    if outlook is None or count is None or count.share == 1 or explain_band(brief, words):
        return needs
    if _is_for_spending(brief, count):
        return words.say("needed-why.spending", needs=needs, share=_name_share(count, words))
    return words.say("needed-why", needs=needs, share=_describe_required_share(brief, count, outlook, words))


def explain_need(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Explain a result's "(9 needed)" if the cost raised it, or if the vote failed with more for than against."""
    count = _find_deciding_share(brief, outcome)
    is_shown = describe_figures(brief, outcome, words) != describe_figures(brief, outcome, words, needed=False)
    if count is None or not is_shown:
        return ""
    is_surprise = outcome.result is Result.LOST and outcome.votes_for > outcome.votes_against
    is_of_members = _is_of_members(brief, count, outcome)
    share = _describe_required_share(brief, count, outcome, words)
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
    kind = brief.terms.classes.get(brief.decision.judged_as)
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


def _describe_required_share(brief: DecisionBrief, count: Count, numbers: Outlook | Outcome, words: Words) -> str:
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
