"""The stages around a vote (consensus, escalation, ratification and signature), and decisions without a vote."""

from collections.abc import Collection
from dataclasses import replace

from bot.rules.conduct.actors import SECRETARIAT, get_own_seat, not_met
from bot.rules.decision.franchise import Roll, build_sets
from bot.rules.decision.rights import NO_RIGHT, needs_reason, split_alternates
from bot.rules.facts.conditions import AllOf, Condition, Count, Op, weigh
from bot.rules.facts.findings import Fact, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import THIRD_EDITION, Channel, Choice, Record
from bot.rules.schema.basics import Actor
from bot.rules.schema.counting import RatificationForm, SignatureForm
from bot.rules.terms.parts import DecisionClass, Rule, Terms

Judged = tuple[Result, frozenset[Waiting], tuple[Finding, ...]]
"""A decision's result, what it waits for, and the findings."""


def evaluate_consensus(terms: Terms, record: Record, roll: Roll, vote: Rule) -> tuple[Finding, ...]:
    """Check that no member in post objects. A vote against, by a present seat or counted proxy, objects too."""
    objecting = (record.objections or frozenset()) & roll.in_post - roll.recused
    if needs_reason(terms, "block"):
        objecting -= record.unreasoned
    objecting -= roll.instructed
    voters = roll.present - roll.instructed
    against = [ballot.seat for ballot in record.ballots if ballot.choice is Choice.AGAINST and ballot.seat in voters]
    against += [
        proxy.grantor
        for proxy in record.proxies
        if proxy.instruction is Choice.AGAINST and proxy.grantor in roll.proxied
    ]
    objectors = tuple(sorted(objecting.union(against)))
    section = terms.consensus
    clause, reading = ("", "") if section is None else (section.clause, section.reading)
    facts: dict[str, Fact] = {"objectors": objectors, "count": len(objectors)}
    findings = (Finding(code="consensus", clause=clause, met=not objectors, facts=facts, reading=reading),)
    return (*findings, Finding(code="vote-follows", clause=vote.clause)) if objectors else findings


def needs_unanimity(condition: Condition) -> bool:
    """Return whether a vote rule asks for everyone to vote for, or for no one to vote against."""
    if isinstance(condition, AllOf):
        return any(needs_unanimity(part) for part in condition.parts)
    if not isinstance(condition, Count) or condition.narrowed:
        return False
    if condition.what == "for":
        return condition.op is Op.AT_LEAST and condition.share == 1 and condition.plus == 0
    return condition.what == "against" and condition.op is Op.AT_MOST and condition.number == 0


def find_unanimous_refusal(terms: Terms, record: Record, roll: Roll, vote: Rule) -> Finding | None:
    """Return a finding if the group agreed to refuse, which leaves no disagreement for the terms to escalate.

    The votes against must meet the rule that the votes for would have had to meet. An abstention therefore stands in
    the way of a refusal exactly when it would stand in the way of agreement.
    """
    if terms.failure is None or record.edition <= THIRD_EDITION or not needs_unanimity(vote.condition):
        return None
    choices = set(roll.votes.values())
    if Choice.FOR in choices or Choice.AGAINST not in choices:
        return None
    swapped = {unit: Choice.FOR if choice is Choice.AGAINST else choice for unit, choice in roll.votes.items()}
    if not weigh(vote.condition, build_sets(terms, replace(roll, votes=swapped)), "for").met:
        return None
    return Finding(code="refused-unanimously", clause=terms.failure.clause)


def escalate(terms: Terms, record: Record) -> tuple[Result, tuple[Finding, ...]]:
    """Return the result of a vote that was not carried: lost, or whatever the terms prescribe for this attempt."""
    failure = terms.failure
    if failure is None:
        return Result.LOST, ()
    then = failure.at(record.attempt)
    facts: dict[str, Fact] = {"attempt": record.attempt, "then": then}
    findings = [Finding(code="failed-again", clause=failure.clause, facts=facts, reading=failure.reading)]
    if failure.besides.clause:
        findings.append(Finding(code="may-escalate", clause=failure.besides.clause, reading=failure.besides.reading))
    return Result(then), tuple(findings)


def needs_ratification(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool) -> bool:
    """Return whether the next meeting must ratify: the channel or class says so, or the plan agreed it with no vote."""
    channel_requires = terms.channels[record.channel].needs_ratification
    return channel_requires or kind.needs_ratification or (kind.ratification_only and not voted)


def apply_later_stages(terms: Terms, record: Record, kind: DecisionClass, result: Result, *, ratify: bool) -> Judged:
    """Apply what follows the group's result: approvals if carried, escalation if lost, a casting vote if tied."""
    if result is Result.CARRIED:
        return apply_approvals(terms, record, kind, voted=True, ratify=ratify)
    if result is Result.LOST:
        then, findings = escalate(terms, record)
        return then, frozenset(), findings
    return result, frozenset({Waiting.CASTING_VOTE} if result is Result.TIED else ()), ()


def apply_approvals(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool, ratify: bool = False) -> Judged:
    """Apply ratification and signature to a carried decision, which may then stand, wait, or be rejected or vetoed.

    `ratify` requires ratification regardless of the class and channel.
    """
    waiting: set[Waiting] = set()
    findings: list[Finding] = []
    if (section := terms.ratification) is not None and (ratify or needs_ratification(terms, record, kind, voted=voted)):
        findings += _explain_ratification(section, record)
        if record.ratified is False:
            return Result.NOT_RATIFIED, frozenset(), tuple(findings)
        if record.ratified is None:
            waiting.add(Waiting.RATIFICATION)
    if kind.needs_signature and terms.signature is not None:
        findings += _explain_signature(terms.signature, record)
        if record.signed is False and terms.signature.veto:
            return Result.VETOED, frozenset(), (findings[-1],)
        if record.signed is not True and not (record.unopposed and terms.signature.within_days):
            waiting.add(Waiting.SIGNATURE)
    return Result.CARRIED, frozenset(waiting), tuple(findings)


def _explain_ratification(section: RatificationForm, record: Record) -> list[Finding]:
    """Return a finding for each clause that requires ratification. Some apply only to decisions outside a meeting."""
    findings = [Finding(code="ratification", clause=section.clause, met=record.ratified, reading=section.reading)]
    if record.channel is not Channel.MEETING:
        findings += [
            Finding(code="ratification", clause=citation.clause, met=record.ratified) for citation in section.also
        ]
    return findings


def _explain_signature(section: SignatureForm, record: Record) -> list[Finding]:
    alone = record.channel is Channel.URGENT and bool(section.alone.clause)
    clause = section.alone.clause if alone else section.clause
    facts: dict[str, Fact] = {"office": section.office, "body": section.of_body}
    if section.veto and record.signed is False:
        return [Finding(code="veto", clause=clause, met=False, reading=section.reading)]
    if section.within_days and record.signed is None:
        return [Finding(code="veto", clause=clause, met=record.unopposed or None, reading=section.reading)]
    met = True if record.signed else None
    findings = [Finding(code="signature", clause=clause, met=met, facts=facts, reading=section.reading)]
    if record.signed is False:
        findings.append(Finding(code="signature-declined", clause=clause, met=False, facts=facts))
    return findings


def is_consensus_first(terms: Terms, channel: Channel) -> bool:
    """Return whether consensus is sought in this channel before a vote is held."""
    return terms.consensus is not None and channel in terms.consensus.before_a_vote


def can_block(terms: Terms) -> bool:
    """Return whether the terms distinguish a block, which prevents agreement, from a concern, which is only noted."""
    return terms.consensus is not None and terms.consensus.block


def find_objectors(terms: Terms, *, concerned: Collection[str], blocking: Collection[str]) -> frozenset[str]:
    """Return the seats that prevent agreement. If the terms have no blocks, a concern prevents it too."""
    return frozenset(blocking) if can_block(terms) else frozenset(blocking).union(concerned)


def decide_by_one_person(terms: Terms, record: Record, kind: DecisionClass) -> Outcome:
    """Return the outcome of a decision that one person took for the group. It stands if they had the power."""
    channel_rules = terms.channels[record.channel]
    if not channel_rules.allowed:
        return Outcome(
            result=Result.INQUORATE,
            findings=(not_met("channel-not-allowed", channel_rules, channel=record.channel.value),),
        )
    by = record.decided_by or ""
    office = {seat: office.value for office, seats in terms.offices.items() for seat in seats}.get(by, "")
    if by.startswith(SECRETARIAT):
        by, office = SECRETARIAT, Actor.SECRETARIAT.value
    reason = _find_refusal_reason(terms, record, office)
    facts: dict[str, Fact] = {"by": by, "office": office, "why": reason}
    power = Finding(
        code="urgent-authority", clause=channel_rules.clause, met=not reason, facts=facts, reading=channel_rules.reading
    )
    if reason:
        return Outcome(result=Result.INQUORATE, findings=(power,))
    result, waiting, later_findings = apply_approvals(terms, record, kind, voted=False)
    if Waiting.SIGNATURE in waiting and terms.signature is not None and terms.signature.alone.first:
        result = Result.UNDETERMINED
    return Outcome(result=result, waiting_for=waiting, findings=(power, *later_findings))


def _find_refusal_reason(terms: Terms, record: Record, office: str) -> str:
    """Return the reason why the person had no power to decide alone, or an empty string if they had."""
    channel = terms.channels[record.channel]
    by = get_own_seat(record.decided_by)
    if record.rescinds:
        return "rescinds"
    is_reserve = terms.is_reserve_for_chair(record.decided_by) and (record.chair_away or terms.chair in record.vacant)
    if office not in {actor.value for actor in channel.opened_by} and not is_reserve:
        return "not-the-office"
    if office == Actor.SECRETARIAT:
        return "recused" if by in record.recused else ""
    if by in record.vacant:
        return "vacant"
    acting = next((alternate for alternate in record.alternates if alternate.seat == by), None)
    if by in record.recused:
        return "recused"
    if acting is not None and (channel.in_person or acting not in split_alternates(terms, record)[0]):
        return "not-in-person"
    return ""


def is_agreed_in_plan(terms: Terms, record: Record, kind: DecisionClass, who: Roll) -> bool:
    """Return whether the plan agreed the decision, and nothing has put it to the group.

    Between meetings, only a called vote or a vote against does so. At a meeting any ballot does, because that vote is
    the ratification. Up to the third edition, any ballot did so in either channel, and no proxy did.
    """
    if not kind.ratification_only or record.objections is not None or not terms.channels[record.channel].allowed:
        return False
    if record.edition > THIRD_EDITION:
        if record.vote_called or is_opposed(who):
            return False
        if record.channel is Channel.REMOTE:
            return True
    return all(who.refused.get(ballot.seat) in NO_RIGHT for ballot in record.ballots)


def is_opposed(roll: Roll) -> bool:
    """Return whether any vote against counts, by ballot or by proxy."""
    return Choice.AGAINST in roll.votes.values()


def decide_planned(terms: Terms, record: Record, kind: DecisionClass, who: Roll) -> Outcome:
    """Return the outcome of a decision already agreed in the plan, which needs ratification but no vote."""
    finding = Finding(code="planned", clause=kind.clause, facts={"class": kind.id}, reading=kind.reading)
    result, waiting, later_findings = apply_approvals(terms, record, kind, voted=False)
    return Outcome(result=result, waiting_for=waiting, refused=who.refused, findings=(finding, *later_findings))
