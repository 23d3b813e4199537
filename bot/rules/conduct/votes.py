"""Is this act in order? Opening, voting, proxies and alternates; the acts of meetings stand beside it."""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping
from datetime import date, datetime

from bot.rules.conduct.actors import IN_ORDER, is_one_of, named, not_met, outsider
from bot.rules.conduct.periods import discussion, earliest_close, latest_close, open_for, voting_begins
from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Alternate, Channel
from bot.rules.schema.basics import Actor
from bot.rules.terms.by_class import as_for
from bot.rules.terms.parts import DecisionClass, Terms
from bot.rules.terms.seats import Seat

_NOBODY: frozenset[str] = frozenset()
_NO_ALTERNATES: Mapping[str, Alternate] = {}


def may_open(
    terms: Terms,
    *,
    by: str | None,
    decision_class: str,
    channel: Channel,
    reason: str = "",
    consensus_tried: bool = False,
    seconded_by: Collection[str] | None = None,
    closes_at: datetime | None = None,
    now: datetime | None = None,
    acting: bool = False,
    holidays: Container[date] = (),
) -> Finding:
    """Whether somebody (a seat, an attendee or `role:secretariat`) may open a decision and, at once, the vote on it.

    `acting`: an alternate acts in the seat. `closes_at` and `now` (aware) are weighed where both are given; `holidays`:
    bank holidays, where working days are counted. `seconded_by`: the seats that support it, the proposer's among them;
    None: nothing is asked of them. ValueError: the terms have no such class.
    """
    kind = terms.decision_class(decision_class)
    said = terms.channels[channel]
    if not said.allowed:
        return not_met("channel-not-allowed", said, channel=channel.value)
    if not is_one_of(terms, by, said.opened_by):
        return _no_opener(terms, by, channel)
    if acting and said.in_person:
        return not_met("not-in-person", said, by=by or "", office="chair")
    if not kind.taken_in(channel) or (said.alone and kind.ratification_only):
        code = "plan-not-alone" if kind.taken_in(channel) else "class-not-here"
        return Finding(code=code, clause=kind.clause, met=False, facts={"class": kind.id}, reading=kind.reading)
    if said.needs_reason and not reason.strip():
        return not_met("reason-needed", said, channel=channel.value)
    tried_first = terms.consensus is not None and channel in terms.consensus.before_a_vote
    if tried_first and not consensus_tried:
        vote = kind.vote_in(channel)
        return Finding(code="consensus-first", clause=vote.clause, met=False, facts={"channel": channel.value})
    support = seconders(terms, kind.id, channel)
    found = None if support is None or seconded_by is None else enough_ask(as_for(terms, kind.id), support, seconded_by)
    if found is not None and not found.met:
        return found
    if closes_at is not None and now is not None:
        span = voting_begins(terms, kind, channel, now, holidays), closes_at
        return check_voting_period(terms, kind, channel, span, holidays)
    return IN_ORDER


def _no_opener(terms: Terms, by: str | None, channel: Channel) -> Finding:
    """Why somebody opens nothing in this channel."""
    said = terms.channels[channel]
    stranger = outsider(terms, by)
    if stranger is not None and (stranger.code == "no-seat" or Actor.MEMBER in said.opened_by):
        return stranger
    return not_met("may-not-open", said, by=by or "", channel=channel.value, who=named(said.opened_by))


def check_voting_period(
    terms: Terms,
    kind: DecisionClass,
    channel: Channel,
    span: tuple[datetime, datetime],
    holidays: Container[date],
) -> Finding:
    """Whether a vote that is open from one moment to another (aware) is open neither too short nor too long a time."""
    now, closes_at = span
    said, how = terms.channels[channel], open_for(terms, kind, channel)
    if closes_at <= now and (talk := discussion(terms, kind, channel)) is not None:
        return not_met("closes-in-discussion", talk, earliest=now.isoformat())
    if closes_at <= now:
        return not_met("closes-in-the-past", said, closes_at=closes_at.isoformat())
    earliest, latest = earliest_close(terms, how, now, holidays), latest_close(how, now)
    slot = how if how.clause or how.reading else said
    facts: dict[str, Fact] = {"closes_at": closes_at.isoformat()}
    clause = slot.clause or said.clause
    if closes_at < earliest and how.at_least_hours:
        facts |= {"hours": how.at_least_hours, "earliest": earliest.isoformat()}
        return Finding(code="open-few-hours", clause=clause, met=False, facts=facts, reading=slot.reading)
    if closes_at < earliest:
        facts |= {"days": how.at_least_days, "earliest": earliest.isoformat()}
        return Finding(code="open-too-short", clause=clause, met=False, facts=facts, reading=slot.reading)
    if latest is not None and closes_at > latest and how.at_most_hours:
        facts |= {"hours": how.at_most_hours, "latest": latest.isoformat()}
        return Finding(code="open-many-hours", clause=clause, met=False, facts=facts, reading=slot.reading)
    if latest is not None and closes_at > latest:
        facts |= {"days": how.at_most_days or 0, "latest": latest.isoformat()}
        return Finding(code="open-too-long", clause=clause, met=False, facts=facts, reading=slot.reading)
    return IN_ORDER


def may_cast(
    terms: Terms,
    *,
    by: str | None,
    for_seat: str | None = None,
    channel: Channel = Channel.MEETING,
    recused: Collection[str] = _NOBODY,
    closed: bool = False,
    alternates: Mapping[str, Alternate] = _NO_ALTERNATES,
    vacant: Collection[str] = _NOBODY,
    acting: bool = False,
    voted: bool = False,
) -> Finding:
    """Whether somebody may hand in a ballot for a seat (by default the own). `voted`: the seat has one already.

    `acting`: the caster is the alternate who acts in that seat; without a word of it in `alternates`, a notified one.
    Nothing is searched: this is asked at every vote.
    """
    seat = terms.seat_by_id.get(for_seat or by or "")
    if seat is None:
        return outsider(terms, by) or not_met("no-seat", terms.membership, by=for_seat or "")
    if by != seat.id:
        stranger = _for_another(terms, by, seat, alternates)
        if stranger is not None:
            return stranger
        acting = True
    said = terms.channels[channel]
    if not said.allowed:
        return not_met("channel-not-allowed", said, channel=channel.value)
    if said.alone:
        return not_met("alone-no-ballots", said, channel=channel.value)
    if closed:
        return not_met("closed", None)
    if seat.id in vacant:
        return not_met("no-seat", terms.membership, by=seat.id)
    if not seat.votes:
        return not_met("not-entitled", terms.membership, by=seat.id, seat=seat.id)
    if voted and not terms.ballots.may_change:
        return not_met("ballot-stands", terms.ballots, by=seat.id)
    return _in_right(terms, seat, alternates.get(seat.id), recused, acting=acting)


def _for_another(terms: Terms, by: str | None, seat: Seat, alternates: Mapping[str, Alternate]) -> Finding | None:
    """Why somebody may not act in a seat that is not the own; None for its alternate, who holds no seat."""
    if by in terms.seat_by_id:
        return not_met("not-your-seat", terms.alternates or terms.membership, by=by or "", seat=seat.id)
    return None if seat.id in alternates else outsider(terms, by)


def _in_right(
    terms: Terms, seat: Seat, alternate: Alternate | None, recused: Collection[str], *, acting: bool
) -> Finding:
    rule = terms.alternates
    if acting and rule is None:
        return not_met("no-alternates", terms.membership)
    if seat.id in recused and not (acting and alternate is not None and alternate.cleared):
        return not_met("recused", terms.conflicts, by=seat.id)
    unknown = alternate is not None and rule is not None and rule.must_be_notified and not alternate.notified
    if acting and unknown:
        return not_met("not-notified", rule, seat=seat.id)
    if not acting and alternate is not None and not unknown:
        return not_met("alternate-acting", rule, seat=seat.id)
    return IN_ORDER


def may_give_proxy(
    terms: Terms,
    *,
    by: str | None,
    holder: str,
    holder_has: int,
    recused: Collection[str] = _NOBODY,
    vacant: Collection[str] = _NOBODY,
) -> Finding:
    """Whether the holder of a seat may lodge a vote with the holder of another, who carries `holder_has` already."""
    rule = terms.proxies
    if rule is None:
        return outsider(terms, by) or not_met("no-proxies", terms.membership)
    seat = terms.seat_by_id.get(by or "")
    if seat is None or not seat.votes:
        return outsider(terms, by) or not_met("not-entitled", terms.membership, by=by or "")
    if seat.id in vacant:
        return not_met("no-seat", terms.membership, by=seat.id)
    if seat.id in recused:
        return not_met("recused", terms.conflicts, by=seat.id)
    if holder == seat.id:
        return not_met("proxy-to-oneself", rule, by=seat.id)
    if holder not in terms.voters or holder in vacant:
        return not_met("holder-not-entitled", rule, holder=holder)
    if holder in recused:
        return not_met("holder-recused", terms.conflicts, holder=holder)
    if holder_has >= rule.per_holder:
        return not_met("proxy-over-limit", rule, holder=holder, held=holder_has, most=rule.per_holder)
    return IN_ORDER


def may_nominate_alternate(
    terms: Terms,
    *,
    by: str | None,
    person: str,
    holds_seat: str | None = None,
    acts_for: Collection[str] = (),
    acting: bool = False,
) -> Finding:
    """Whether the holder of a seat may send this person, who holds `holds_seat` and is the alternate of `acts_for`."""
    rule = terms.alternates
    if (stranger := outsider(terms, by)) is not None:
        return stranger
    if rule is None:
        return not_met("no-alternates", terms.membership)
    if acting:
        return not_met("alternate-of-an-alternate", rule, by=by or "")
    if not person.strip():
        return not_met("person-needed", rule)
    if holds_seat is not None:
        return not_met("already-a-member", rule, person=person, seat=holds_seat)
    others = tuple(sorted(seat for seat in acts_for if seat != by))
    if others:
        return not_met("acts-for-another", rule, person=person, seats=others)
    return IN_ORDER
