"""Check how long a vote stays open, and whether the terms allow opening it, voting, a proxy or an alternate."""

from collections.abc import Collection, Container, Iterable, Mapping
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import IN_ORDER, is_one_of, named, not_met, outsider
from bot.rules.conduct.meetings import enough_ask, seconders
from bot.rules.days.dates import DAY, after_clear_days, after_working_days, begins, is_working, later, moment_at
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, Alternate, Channel, Record
from bot.rules.schema.basics import Actor
from bot.rules.schema.calendar import DiscussionForm, OpenFor
from bot.rules.schema.membership import SilenceForm
from bot.rules.terms.parts import DecisionClass, Seat, Terms, as_for

A_WEEK, AT_FIVE = 7, time(17)

_NOBODY: frozenset[str] = frozenset()
_NO_ALTERNATES: Mapping[str, Alternate] = {}


def assent(kind: DecisionClass, channel: Channel, edition: int = EDITION) -> SilenceForm | None:
    """Return the rule that makes silence assent in this channel, or None if there is none.

    In the first edition, the rule applied in every channel.
    """
    silence = kind.silence
    return silence if silence is None or edition == FIRST_EDITION or channel in silence.channels else None


def open_for(terms: Terms, kind: DecisionClass, channel: Channel) -> OpenFor:
    """Return the voting period for this class and channel, lengthened if silence needs longer to become assent."""
    period = kind.open_for or terms.channels[channel].open_for
    silence = assent(kind, channel)
    if silence is None or (period.days == "calendar" and period.least >= silence.after_days * DAY):
        return period
    return OpenFor(clause=silence.clause, reading=silence.reading, at_least_days=silence.after_days)


def earliest_close(terms: Terms, said: OpenFor, opened: datetime, holidays: Container[date] = ()) -> datetime:
    """Return the earliest time at which a vote may close under the period `said`. `opened` is timezone-aware."""
    if said.days == "calendar" or said.at_least_hours:
        return later(opened, said.least)
    zone = ZoneInfo(terms.time_zone)
    local = opened.astimezone(zone)
    if said.days == "clear":
        return begins(after_clear_days(local.date(), said.at_least_days), zone).astimezone(zone)
    day = after_working_days(local.date(), said.at_least_days, terms.meetings.off(holidays))
    return moment_at(day, local.time(), zone).astimezone(zone)


def discussion(terms: Terms, kind: DecisionClass, channel: Channel) -> DiscussionForm | None:
    """Return the rule on discussion time before a vote, if any. It applies only between meetings."""
    return kind.discussion or terms.channels[channel].discussion if channel is Channel.REMOTE else None


def voting_begins(
    terms: Terms, kind: DecisionClass, channel: Channel, opened: datetime, holidays: Container[date] = ()
) -> datetime:
    """Return when voting starts on a proposal made at the aware time `opened`: at once, or after discussion."""
    rule = discussion(terms, kind, channel)
    if rule is None:
        return opened
    span = OpenFor(at_least_days=rule.for_days or 0, at_least_hours=rule.for_hours, days=rule.days)
    return earliest_close(terms, span, opened, holidays)


def veto_ends(terms: Terms, asked: datetime, holidays: Container[date] = ()) -> datetime | None:
    """Return the deadline for a veto by someone asked at the aware time `asked`, or None if there is none."""
    rule = terms.signature
    if rule is None or rule.within_days is None:
        return None
    span = OpenFor(at_least_days=rule.within_days, days=rule.days)
    return earliest_close(terms, span, asked, holidays).astimezone(UTC)


def usual_close(terms: Terms, earliest: datetime, opened: datetime, holidays: Container[date] = ()) -> datetime:
    """Return the default deadline for a vote: 17:00 local time, a week after it opens.

    It moves on to the first working day on which that time is not before `earliest`.
    """
    zone = ZoneInfo(terms.time_zone)
    day = opened.astimezone(zone).date() + A_WEEK * DAY
    off = terms.meetings.off(holidays)
    while not is_working(day, off) or moment_at(day, AT_FIVE, zone) < earliest:
        day += DAY
    return moment_at(day, AT_FIVE, zone)


def latest_close(said: OpenFor, opened: datetime) -> datetime | None:
    """Return the latest time at which a vote may close under the period `said`, or None if there is no limit."""
    if said.at_most_hours is not None:
        return later(opened, timedelta(hours=said.at_most_hours))
    return None if said.at_most_days is None else later(opened, said.at_most_days)


def put_off(
    terms: Terms,
    said: OpenFor,
    closes: datetime,
    now: datetime,
    *,
    zone: str,
    holidays: Container[date] = (),
    least: timedelta = timedelta(),
) -> datetime:
    """Return the deadline of an open vote whose period restarts `now`: `closes`, or whole days later.

    The deadline keeps its time of day in `zone`, and is never brought forward. `least` asks for more time than the
    period's minimum, and is granted up to its maximum.
    """
    earliest, latest = earliest_close(terms, said, now, holidays), latest_close(said, now)
    earliest = max(earliest, now + least if latest is None else min(now + least, latest))
    local = closes.astimezone(ZoneInfo(zone))
    day, at = local.date(), closes
    while at < earliest:
        day += DAY
        at = moment_at(day, local.time(), ZoneInfo(zone))
    return at if latest is None or at <= latest else max(closes, earliest)


def too_early(kind: DecisionClass, record: Record) -> Finding | None:
    """Return a finding if the vote was not open long enough for silence to count as assent, or else None."""
    silence = assent(kind, record.channel, record.edition)
    if silence is None:
        return None
    days = silence.after_days
    if record.opened_at is None or record.closes_at is None:
        return Finding(code="record-incomplete", clause=silence.clause, facts={"what": "open-for", "names": ()})
    earliest = later(record.opened_at, days)
    if record.closes_at >= earliest:
        return None
    facts = {"closes_at": record.closes_at.isoformat(), "earliest": earliest.isoformat()}
    return Finding(
        code="open-too-short", clause=silence.clause, met=False, facts={**facts, "days": days}, reading=silence.reading
    )


# Check whether the terms allow an act: opening a decision, voting, giving a proxy or naming an alternate.
# Each check returns a finding, which is `IN_ORDER` if the act is allowed. Other modules here check acts at meetings.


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
    chair_away: bool = False,
) -> Finding:
    """Check whether `by` (a seat, an attendee or `role:secretariat`) may open a decision and put it straight to a vote.

    `acting` means that an alternate acts in the seat. The voting period is checked if both `closes_at` and `now`
    (timezone-aware) are given, using the bank `holidays` to count working days. `seconded_by` lists the supporting
    seats, including the proposer's; None skips that check. `chair_away` also covers a vacant office. Raise
    ValueError if the terms have no such class.
    """
    kind = terms.decision_class(decision_class)
    channel_rules = terms.channels[channel]
    if (refusal := _check_opener(terms, by, channel, acting=acting, chair_away=chair_away)) is not None:
        return refusal
    if not kind.taken_in(channel) or (channel_rules.alone and kind.ratification_only):
        code = "plan-not-alone" if kind.taken_in(channel) else "class-not-here"
        return Finding(code=code, clause=kind.clause, met=False, facts={"class": kind.id}, reading=kind.reading)
    if channel_rules.needs_reason and not reason.strip():
        return not_met("reason-needed", channel_rules, channel=channel.value)
    needs_consensus = terms.consensus is not None and channel in terms.consensus.before_a_vote
    if needs_consensus and not (consensus_tried or kind.special):
        vote = kind.vote_in(channel)
        return Finding(code="consensus-first", clause=vote.clause, met=False, facts={"channel": channel.value})
    support = seconders(terms, kind.id, channel)
    support_finding = (
        None if support is None or seconded_by is None else enough_ask(as_for(terms, kind.id), support, seconded_by)
    )
    if support_finding is not None and not support_finding.met:
        return support_finding
    if closes_at is not None and now is not None:
        span = voting_begins(terms, kind, channel, now, holidays), closes_at
        return check_voting_period(terms, kind, channel, span, holidays)
    return IN_ORDER


def _check_opener(terms: Terms, by: str | None, channel: Channel, *, acting: bool, chair_away: bool) -> Finding | None:
    """Return why this person may not open any decision in this channel, or None if they may."""
    channel_rules = terms.channels[channel]
    if not channel_rules.allowed:
        return not_met("channel-not-allowed", channel_rules, channel=channel.value)
    if not is_one_of(terms, by, channel_rules.opened_by):
        if channel is not Channel.URGENT or not terms.is_reserve_for_chair(by):
            return _explain_cannot_open(terms, by, channel)
        if not chair_away:
            return not_met("chair-not-away", channel_rules)
    if acting and channel_rules.in_person:
        return not_met("not-in-person", channel_rules, by=by or "", office="chair")
    return None


def _explain_cannot_open(terms: Terms, by: str | None, channel: Channel) -> Finding:
    channel_rules = terms.channels[channel]
    stranger = outsider(terms, by)
    if stranger is not None and (stranger.code == "no-seat" or Actor.MEMBER in channel_rules.opened_by):
        return stranger
    return not_met(
        "may-not-open", channel_rules, by=by or "", channel=channel.value, who=named(channel_rules.opened_by)
    )


def check_voting_period(
    terms: Terms,
    kind: DecisionClass,
    channel: Channel,
    span: tuple[datetime, datetime],
    holidays: Container[date],
) -> Finding:
    """Check that a voting period is neither too short nor too long. `span` is its timezone-aware start and end."""
    starts_at, closes_at = span
    channel_rules, period = terms.channels[channel], open_for(terms, kind, channel)
    if closes_at <= starts_at and (discussion_rule := discussion(terms, kind, channel)) is not None:
        return not_met("closes-in-discussion", discussion_rule, earliest=starts_at.isoformat())
    if closes_at <= starts_at:
        return not_met("closes-in-the-past", channel_rules, closes_at=closes_at.isoformat())
    earliest, latest = earliest_close(terms, period, starts_at, holidays), latest_close(period, starts_at)
    section = period if period.clause or period.reading else channel_rules
    facts: dict[str, Fact] = {"closes_at": closes_at.isoformat()}
    clause = section.clause or channel_rules.clause
    if closes_at < earliest:
        clause = section.clause  # A minimum that has only a reading is a default, which no clause requires.
    first_minute = (earliest + timedelta(microseconds=59_999_999)).replace(second=0, microsecond=0).isoformat()
    if closes_at < earliest and period.at_least_hours:
        facts |= {"hours": period.at_least_hours, "earliest": first_minute}
        return Finding(code="open-few-hours", clause=clause, met=False, facts=facts, reading=section.reading)
    if closes_at < earliest:
        facts |= {"days": period.at_least_days, "earliest": first_minute}
        return Finding(code="open-too-short", clause=clause, met=False, facts=facts, reading=section.reading)
    if latest is not None and closes_at > latest and period.at_most_hours:
        facts |= {"hours": period.at_most_hours, "latest": latest.isoformat()}
        return Finding(code="open-many-hours", clause=clause, met=False, facts=facts, reading=section.reading)
    if latest is not None and closes_at > latest:
        facts |= {"days": period.at_most_days or 0, "latest": latest.isoformat()}
        return Finding(code="open-too-long", clause=clause, met=False, facts=facts, reading=section.reading)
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
    """Check whether `by` may cast a ballot for a seat, by default their own. `voted` means it already has one.

    `acting` means that the voter is the seat's alternate, who is assumed to be notified unless `alternates` says
    otherwise. This runs on every vote, so it uses lookups only and never searches.
    """
    seat = terms.seat_by_id.get(for_seat or by or "")
    if seat is None:
        return outsider(terms, by) or not_met("no-seat", terms.membership, by=for_seat or "")
    if by != seat.id:
        stranger = _check_other_seat(terms, by, seat, alternates)
        if stranger is not None:
            return stranger
        acting = True
    channel_rules = terms.channels[channel]
    if not channel_rules.allowed:
        return not_met("channel-not-allowed", channel_rules, channel=channel.value)
    if channel_rules.alone:
        return not_met("alone-no-ballots", channel_rules, channel=channel.value)
    if closed:
        return not_met("closed", None)
    if seat.id in vacant:
        return not_met("no-seat", terms.membership, by=seat.id)
    if not seat.votes:
        return not_met("not-entitled", terms.membership, by=seat.id, seat=seat.id)
    if voted and not terms.ballots.may_change:
        return not_met("ballot-stands", terms.ballots, by=seat.id)
    return _check_alternate_and_recusal(terms, seat, alternates.get(seat.id), recused, acting=acting)


def _check_other_seat(terms: Terms, by: str | None, seat: Seat, alternates: Mapping[str, Alternate]) -> Finding | None:
    """Return the reason why `by` may not vote in someone else's seat. None for its alternate, who holds no seat."""
    if by in terms.seat_by_id:
        return not_met("not-your-seat", terms.alternates or terms.membership, by=by or "", seat=seat.id)
    return None if seat.id in alternates else outsider(terms, by)


def _check_alternate_and_recusal(
    terms: Terms, seat: Seat, alternate: Alternate | None, recused: Collection[str], *, acting: bool
) -> Finding:
    rule = terms.alternates
    if acting and rule is None:
        return not_met("no-alternates", terms.membership)
    if seat.id in recused and not (acting and alternate is not None and alternate.cleared):
        return not_met("recused", terms.conflicts, by=seat.id)
    not_notified = alternate is not None and rule is not None and rule.must_be_notified and not alternate.notified
    if acting and not_notified:
        return not_met("not-notified", rule, seat=seat.id)
    if not acting and alternate is not None and not not_notified:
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
    """Check whether the seat `by` may give a proxy to the seat `holder`, which already holds `holder_has` proxies."""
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


def may_deputise_from(terms: Terms, own_seat: str, seat: str) -> bool:
    """Return whether the holder of `own_seat` may deputise for `seat`.

    Only a non-voting member may, and only for a voting member of their own organisation.
    """
    own, other = terms.seat_by_id.get(own_seat), terms.seat_by_id.get(seat)
    if own is None or other is None:
        return False
    return not own.votes and other.votes and not set(own.organisations).isdisjoint(other.organisations)


def find_barring_seat(terms: Terms, held: Iterable[str], seat: str) -> str | None:
    """Return the first of a person's `held` seats that stops them deputising for `seat`, or None."""
    return next((own_seat for own_seat in held if not may_deputise_from(terms, own_seat, seat)), None)


def may_nominate_alternate(
    terms: Terms,
    *,
    by: str | None,
    person: str,
    holds_seat: str | None = None,
    acts_for: Collection[str] = (),
    acting: bool = False,
) -> Finding:
    """Check whether the holder of the seat `by` may name `person` as their alternate.

    `holds_seat` is a seat that the person holds, a voting one if they have any. `acts_for` lists the seats for which
    they are already an alternate.
    """
    rule = terms.alternates
    if (stranger := outsider(terms, by)) is not None:
        return stranger
    if rule is None:
        return not_met("no-alternates", terms.membership)
    if acting:
        return not_met("alternate-of-an-alternate", rule, by=by or "")
    if not person.strip():
        return not_met("person-needed", rule)
    if holds_seat is not None and not may_deputise_from(terms, holds_seat, by or ""):
        return not_met("already-a-member", rule, person=person, seat=holds_seat)
    others = tuple(sorted(seat for seat in acts_for if seat != by))
    if others:
        return not_met("acts-for-another", rule, person=person, seats=others)
    return IN_ORDER
