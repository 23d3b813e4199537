"""Decide whether each ballot and proxy vote counts. Recusal, a vacant seat, lateness or a ballot can exclude one."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal

from bot.rules.conduct.actors import find_casting_only, get_deputy_limit
from bot.rules.facts.record import THIRD_EDITION, Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.rules.terms.parts import Terms

NOT_ENTITLED = "not-entitled"
NO_SEAT = "no-seat"
LAPSED = "lapsed"
RECUSED = "recused"
NOT_NOTIFIED = "not-notified"
TOO_LATE = "too-late"
ALTERNATE_ACTING = "alternate-acting"
ATTENDING = "attending"
PROXY_OVER_LIMIT = "proxy-over-limit"
ORGANISATION_SPLIT = "organisation-split"
NOT_THE_LEAD = "not-the-lead"
CASTING_ONLY = "casting-only"
ALTERNATE_OVER_LIMIT = "alternate-over-limit"
WITHOUT_REASON = "without-reason"
NO_RIGHT = frozenset(
    {NOT_ENTITLED, NO_SEAT, LAPSED, RECUSED, NOT_NOTIFIED, TOO_LATE, CASTING_ONLY, ALTERNATE_OVER_LIMIT}
)
"""The refusal reasons under which a ballot is treated as never cast."""


@dataclass(slots=True)
class Facts:
    """A record together with the sets of seats that the terms derive from it, used while counting ballots."""

    terms: Terms
    record: Record
    closes_at: datetime | None
    sent: frozenset[str]
    """Seats that have an alternate in the record."""
    notified: frozenset[str]
    """Seats whose alternate may act: recognised by the terms and within their limit."""
    cleared: frozenset[str]
    """Seats whose alternate may act even if the holder is recused."""
    conflicted: frozenset[str]
    """Seats whose alternate is recused for an interest of their own."""
    surplus: frozenset[str]
    """Seats whose alternate exceeds the limit on how many may act at once."""
    presiding: str | None
    """The presiding seat if it votes only to break a tie. None if it votes like any other."""
    plain: frozenset[str]
    """Seats whose holder's own ballot always counts unless it is late. This is the fast path of counting."""
    refused: dict[str, str]
    """The reason why each seat's vote was not counted. Counting fills this in."""

    def is_barred(self, ballot: Ballot) -> bool:
        """Return whether a conflict of interest bars this ballot.

        A seat's conflict always bars its holder, and bars its alternate unless the chair cleared them. An alternate's
        own conflict bars the alternate's ballot.
        """
        by_holder = ballot.capacity is Capacity.SELF
        if not by_holder and ballot.seat in self.conflicted:
            return True
        return ballot.seat in self.record.recused and (by_holder or ballot.seat not in self.cleared)

    def has_standing(self, ballot: Ballot) -> bool:
        """Return whether a ballot was cast by the seat's holder or by an alternate who may act."""
        return ballot.capacity is Capacity.SELF or ballot.seat in self.notified

    def is_attending_only(self, seat: str) -> bool:
        """Return whether the seat's holder sent the alternate to attend but not to vote."""
        return any(alternate.attends for alternate in self.record.alternates if alternate.seat == seat)

    def is_late(self, ballot: Ballot) -> bool:
        """Return whether a ballot was cast at or after the close."""
        return self.closes_at is not None and ballot.cast_at is not None and ballot.cast_at >= self.closes_at


def is_recognised(terms: Terms, alternate: Alternate) -> bool:
    """Return whether the terms allow alternates, and any notice they require was given for this one."""
    rule = terms.alternates
    return rule is not None and (alternate.notified or not rule.must_be_notified)


def find_attending_only(record: Record) -> frozenset[str]:
    """Return the seats that lack authority because their alternate only attends. Earlier editions ignored this."""
    if record.edition <= THIRD_EDITION:
        return frozenset()
    return frozenset(alternate.seat for alternate in record.alternates if alternate.attends)


def needs_reason(terms: Terms, what: Literal["against", "block"]) -> bool:
    """Return whether a vote against, or a block, counts only with a reason."""
    return what in (terms.ballots.reasons or ())


def split_alternates(terms: Terms, record: Record) -> tuple[list[Alternate], list[Alternate]]:
    """Split the recognised alternates, in order of notice, into those who may act and those over the terms' limit."""
    recognised = [alternate for alternate in record.alternates if is_recognised(terms, alternate)]
    limit = get_deputy_limit(terms)
    return recognised[:limit], [] if limit is None else recognised[limit:]


def build_facts(terms: Terms, record: Record, closes_at: datetime | None) -> Facts:
    acting, surplus = split_alternates(terms, record)
    presiding = find_casting_only(terms, record.presiding)
    exceptions = record.vacant | record.recused | (frozenset() if presiding is None else {presiding})
    if record.unreasoned:
        exceptions |= record.unreasoned
    return Facts(
        terms=terms,
        record=record,
        closes_at=closes_at,
        sent=frozenset(alternate.seat for alternate in record.alternates),
        notified=frozenset(alternate.seat for alternate in acting),
        cleared=frozenset(alternate.seat for alternate in acting if alternate.cleared and not alternate.recused),
        conflicted=frozenset(alternate.seat for alternate in record.alternates if alternate.recused),
        surplus=frozenset(alternate.seat for alternate in surplus),
        presiding=presiding,
        plain=terms.voters - exceptions if exceptions else terms.voters,
        refused={},
    )


def count_ballots(facts: Facts) -> dict[str, Choice]:
    """Return the choice of each seat whose ballot counts, and record the reasons for the others in `facts.refused`."""
    as_holder, plain, untimed = Capacity.SELF, facts.plain, facts.closes_at is None
    return {
        ballot.seat: ballot.choice
        for ballot in facts.record.ballots
        if (ballot.capacity is as_holder and ballot.seat in plain and (untimed or not facts.is_late(ballot)))
        or _accept_or_refuse(facts, ballot)
    }


def find_able_to_vote(facts: Facts) -> frozenset[str]:
    """Return the seats that take part with the right to vote, even if no ballot of theirs counts.

    They are in the room, or they voted against and left out the reason that the terms require. If barred members stay
    in the base of a majority, those in the room are included.
    """
    record = facts.record
    unreasoned = (ballot for ballot in record.ballots if ballot.seat in record.unreasoned)
    able = _select_valid(facts, unreasoned) if record.unreasoned else frozenset()
    if record.channel is not Channel.MEETING:
        return able
    if facts.terms.conflicts.stays_in_base:
        facts = replace(facts, record=replace(record, recused=frozenset()), conflicted=frozenset())
    holders = record.present - facts.sent
    doubtful = [Ballot(seat=seat, choice=Choice.ABSTAIN) for seat in holders - facts.plain]
    doubtful += [Ballot(seat=seat, choice=Choice.ABSTAIN, capacity=Capacity.ALTERNATE) for seat in facts.notified]
    return able | (holders & facts.plain) | _select_valid(facts, doubtful)


def _select_valid(facts: Facts, ballots: Iterable[Ballot]) -> frozenset[str]:
    """Return the seats whose ballot would count if it were an abstention."""
    trials = (replace(ballot, choice=Choice.ABSTAIN) for ballot in ballots)
    return frozenset(trial.seat for trial in trials if _find_refusal_reason(facts, trial) is None)


def _accept_or_refuse(facts: Facts, ballot: Ballot) -> bool:
    reason = _find_refusal_reason(facts, ballot)
    if reason is not None:
        facts.refused[ballot.seat] = reason
    return reason is None


def _find_refusal_reason(facts: Facts, ballot: Ballot) -> str | None:
    rule = facts.terms.alternates
    seat = facts.terms.seat_by_id.get(ballot.seat)
    if seat is None:
        return NOT_ENTITLED if ballot.seat in facts.terms.attendee_ids else NO_SEAT
    if seat.id in facts.record.vacant:
        return LAPSED if seat.id in facts.record.lapsed else NO_SEAT
    if not seat.votes:
        return NOT_ENTITLED
    if facts.is_barred(ballot):
        return RECUSED
    if not facts.has_standing(ballot):
        return ALTERNATE_OVER_LIMIT if ballot.seat in facts.surplus else NOT_NOTIFIED
    if (
        ballot.capacity is Capacity.ALTERNATE
        and rule is not None
        and (not rule.votes or facts.is_attending_only(seat.id))
    ):
        return NOT_ENTITLED
    if seat.id == facts.presiding:
        return CASTING_ONLY
    if ballot.choice is Choice.AGAINST and seat.id in facts.record.unreasoned and needs_reason(facts.terms, "against"):
        return WITHOUT_REASON
    return TOO_LATE if facts.is_late(ballot) else None


def can_cast_free_proxy(holder: str, present: Collection[str], acting: Collection[str] = ()) -> bool:
    """Return whether the member in the seat `holder` can cast a free proxy on a motion or a ratification.

    They must be at the meeting themselves. `acting` has the seats in which a deputy is present instead.
    """
    return holder in present and holder not in acting


def find_proxy_voters(record: Record) -> frozenset[str]:
    """Return the absent seats whose free proxy has not been cast, and whose holder is there to cast it."""
    acting = {alternate.seat for alternate in record.alternates}
    return frozenset(
        proxy.grantor
        for proxy in record.proxies
        if proxy.instruction is None and not proxy.recused and proxy.grantor not in record.present | acting
        if can_cast_free_proxy(proxy.holder, record.present - record.recused, acting)
    )


def count_proxies(
    facts: Facts, present: frozenset[str], counted: dict[str, Choice]
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Add the proxies that count to `counted`, and record the reasons for refused ones in `facts.refused`.

    Return the seats whose proxy counts, and the seats whose proxy was overridden by a ballot. A binding vote takes the
    place of an alternate's ballot, which then counts only as presence.
    """
    accepted: list[Proxy] = []
    replaced: list[str] = []
    for proxy in facts.record.proxies:
        reason = _find_proxy_refusal(facts, proxy, present)
        if reason is None and proxy.instruction is not None and _is_over_limit(facts, proxy, accepted):
            reason = PROXY_OVER_LIMIT
        if proxy.grantor in counted and (reason is not None or not _outranks_ballot(facts, proxy)):
            replaced.append(proxy.grantor)
        elif reason is not None:
            facts.refused.setdefault(proxy.grantor, reason)
        elif proxy.instruction is not None:
            accepted.append(proxy)
            counted[proxy.grantor] = proxy.instruction
            if _outranks_ballot(facts, proxy):
                facts.refused.pop(proxy.grantor, None)
    return tuple(proxy.grantor for proxy in accepted), tuple(replaced)


def _outranks_ballot(facts: Facts, proxy: Proxy) -> bool:
    return proxy.binding and any(
        ballot.seat == proxy.grantor and ballot.capacity is Capacity.ALTERNATE for ballot in facts.record.ballots
    )


def _is_over_limit(facts: Facts, proxy: Proxy, accepted: Collection[Proxy]) -> bool:
    rule = facts.terms.proxies
    if rule is None or len(accepted) == rule.at_most:
        return True
    return bool(proxy.holder) and sum(other.holder == proxy.holder for other in accepted) >= rule.per_holder


def list_uncast_proxies(facts: Facts, present: frozenset[str], proxied: Collection[str]) -> list[str]:
    """Return the seats whose free proxy could still be cast at the meeting, beside those in `proxied`."""
    record, rule = facts.record, facts.terms.proxies
    if rule is None or not record.proxies or record.channel is not Channel.MEETING:
        return []
    free = find_proxy_voters(record).difference(ballot.seat for ballot in record.ballots)
    holders = [proxy.holder for proxy in record.proxies if proxy.grantor in proxied]
    uncast = []
    for proxy in record.proxies:
        has_room = holders.count(proxy.holder) < rule.per_holder and len(holders) != rule.at_most
        if proxy.grantor in free and has_room and _find_proxy_refusal(facts, proxy, present) is None:
            holders.append(proxy.holder)
            uncast.append(proxy.grantor)
    return uncast


def _find_proxy_refusal(facts: Facts, proxy: Proxy, present: frozenset[str]) -> str | None:
    seat = facts.terms.seat_by_id.get(proxy.grantor)
    if seat is None:
        return NOT_ENTITLED if proxy.grantor in facts.terms.attendee_ids else NO_SEAT
    if seat.id in facts.record.vacant:
        return LAPSED if seat.id in facts.record.lapsed else NO_SEAT
    if not seat.votes:
        return NOT_ENTITLED
    if seat.id in facts.record.recused or proxy.recused:
        return RECUSED
    if proxy.binding and seat.id in facts.notified:
        return None
    has_holder = proxy.holder != seat.id and proxy.holder in facts.terms.voters
    if facts.terms.proxies is not None and not (has_holder or proxy.binding):
        return NOT_ENTITLED
    if seat.id in facts.notified:
        return ALTERNATE_ACTING
    return ATTENDING if seat.id in present - facts.record.vouched else None
