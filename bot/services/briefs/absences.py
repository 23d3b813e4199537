"""Build the forms for an absence: what a person could miss, who could cover for them, and their proxy votes.

The words after `/quorate away`, `proxy` or `alternate` only preset a form, so a doubt is left blank.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from string import ascii_lowercase
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import are_deputies_voteless, may_send
from bot.rules.conduct.votes import may_nominate_alternate
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.commands import body_typed, decision_typed, telling
from bot.rules.parsing.days import WEEKDAY, DateOrder, day_typed
from bot.rules.terms.parts import Terms
from bot.services.alternates.cover import ComingAbsence, list_coming_absences, load_cover_facts
from bot.services.alternates.cover_list import ActingBrief, ActingQuery, Carrier, acting_in, read_cover_list
from bot.services.alternates.lodged_votes import can_instruct
from bot.services.alternates.mandate_periods import MEETING, PERIOD, Span, meetings_ahead
from bot.services.alternates.mandates import CandidatesQuery, People, cannot_carry, who_can_be_sent
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, meeting_brief, meeting_known_to
from bot.services.briefs.messages import LodgedVotes, list_lodged_votes
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.permissions import check_timing, not_met
from bot.services.meetings.absences import DEPUTY, PROXY, VOTE
from bot.services.meetings.apologies import Absent, arranged, is_cover_shown, sent_apologies
from bot.services.meetings.proxy_votes import check_may_record, find_last_day, list_open_items
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.attendance_history import sent_enough, vote_lost
from bot.services.participants.body_roles import bodies_for, body_asked, find_people_of, may_sit, rank_committees
from bot.services.participants.confidentiality import decision_told
from bot.services.participants.contacts import plain_name
from bot.services.participants.cover import list_current_cover, list_meeting_cover
from bot.services.participants.decision_roles import right_to_vote
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery, find_current_meeting
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.presiding import find_absentees
from bot.services.participants.proxy_instructions import Instructions, find_instructions
from bot.services.participants.viewers import LIVE_OFFER_STATES, find_visible_decision
from bot.services.votes.my_votes import MeantQuery, meant
from bot.terms.countries import find_date_order
from storage.facts import Act, Body, Decision, DecisionState, Mandate, MandateKind, OfferState, PersonKind, SittingState
from storage.transaction import Transaction

MAX_VOTES, MAX_MEETINGS = 4, 4
"""With the period, and the vote or meeting that the person came from, these fill Slack's ten radio buttons."""
KINDS = (VOTE, MEETING, PERIOD)

_MENTION = re.compile(r"<@(\w+)(?:\|[^>]*)?>")
_CHOICES = {
    "against": r"\b(?:against|yn erbyn)\b",
    "abstain": r"\b(?:abstain|ymatal)\b",
    "for": r"\bfor\W*$|\b(?:in favour|o blaid)\b",  # Not the "for" in "for the meeting".
}
_NEGATION = re.compile(r"\b(?:not|never|don.?t|ddim|nid|peidio)\b")
_DAY = re.compile(r"\b(?:\d{4}-\d\d-\d\d|\d\d?/\d\d?(?:/\d{2,4})?|\d\d?(?:st|nd|rd|th)? [a-z]{3,}(?: \d{4})?)\b")
_DATE = rf"(?:(?:{'|'.join(WEEKDAY)}) )?{_DAY.pattern}"
_UNTIL = r"(?:until|till|to|tan|hyd|i)"
_BETWEEN = f"(?: {_UNTIL} | ?[-\N{EN DASH}] ?)"
_SPANS = tuple(
    re.compile(pattern)
    for pattern in (
        rf"\b(?:(?:from|o) )?(?P<first>{_DATE}|\d\d?(?:st|nd|rd|th)?){_BETWEEN}(?P<last>{_DATE})",
        rf"\b{_UNTIL} (?P<last>{_DATE})",
        rf"\b(?:from|o) (?P<first>{_DATE})",
        rf"\b(?P<first>(?P<last>{_DATE}))",
    )
)
"""The ways to give dates: a range, its end, its start, or one day."""
_HARMLESS = frozenset(
    {
        *("i", "m", "im", "am", "away", "on", "annual", "leave", "holiday", "please", "thanks", "deputy", "proxy"),
        *("for", "against", "abstain", "in", "favour", "ar", "wyliau", "gwyliau", "yn", "erbyn", "blaid", "ymatal"),
    }
)
"""Words that can't change what the dates beside them mean."""
_PERIOD = re.compile(r"\b(?:until|till|tan|weeks?|months?|leave|holiday|wythnos|gwyliau)\b")
_REFERENCE = re.compile(r"\S+-\d{4}-\d+|<?https?://\S+")


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesQuery:
    act: Act
    meeting: str
    member: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeQuery:
    """The committee is the one with the short name `key`, or else the channel's."""

    act: Act
    channel: str = ""
    key: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesForm:
    """The form's options. If `barred` is set there is no form. It never has a choice that the member made."""

    meeting: MeetingBrief
    last_day: date
    barred: Finding | None = None
    voters: tuple[str, ...] = ()
    absent: tuple[str, ...] = ()
    """The voting members who are not recorded as present."""
    member: str = ""
    items: tuple[ItemBrief, ...] = ()
    proxy: Mandate | None = None
    recorded: Mapping[str, str] = field(default_factory=dict)
    """What officers have lodged for `member`, by item."""
    answered: frozenset[str] = frozenset()
    """The items on which `member` has given a vote themselves."""
    has_own_votes: bool = False


def list_votable(tx: Transaction, facts: MeetingFacts, meeting: MeetingBrief, member: str) -> tuple[ItemBrief, ...]:
    """Return the items on which the actor can lodge this member's proxy vote, in the order of the agenda."""
    open_items = {item.id for item in list_open_items(tx, facts, member)} if facts.terms.proxies else set()
    return tuple(entry for entry in meeting.items if entry.item.id in open_items and not entry.is_withheld)


def read_proxy_votes_form(tx: Transaction, query: ProxyVotesQuery) -> ProxyVotesForm | None:
    person = query.act.person
    facts = load_meeting(tx, query.meeting, lock=False)
    meeting = meeting_brief(tx, MeetingQuery(act=query.act, meeting=query.meeting, reader=person))
    if facts is None or meeting is None:
        return None
    voters = {seat: holder for seat, holder in facts.holders.items() if holder and seat in facts.terms.voters}
    absent = [holder for holder in voters.values() if holder not in (person, *facts.there.values())]
    member = query.member if query.member in absent else ""
    form = ProxyVotesForm(
        meeting=meeting,
        last_day=find_last_day(tx, facts),
        barred=check_may_record(tx, facts, person),
        voters=tuple(dict.fromkeys(voters.values())),
        absent=tuple(dict.fromkeys(absent)),
        member=member,
        items=list_votable(tx, facts, meeting, member),
    )
    instructions = find_instructions(tx, facts.meeting, member) if member and form.barred is None else None
    if instructions is None:
        return form
    recorded = {item: row.answer for item, row in instructions.recorded.items()}
    proxy = replace(instructions.mandate, instruction=None)
    has_own_votes = instructions.keep(lambda row: row.recorded_by is None).has_votes
    answered = frozenset(instructions.own)
    return replace(form, proxy=proxy, recorded=recorded, answered=answered, has_own_votes=has_own_votes)


def find_meeting_to_lodge_for(tx: Transaction, query: CommitteeQuery) -> str:
    """Return the meeting in progress, or else the next, if the actor is an officer who has no proxy of their own."""
    cover = read_cover_list(tx, ActingQuery(act=query.act, channel=query.channel, key=query.key))
    if cover is None or cover.seats or not cover.can_record or cover.terms.proxies is None:
        return ""
    ahead = (line.id for line in meetings_ahead(tx, cover.body, cover.terms, tx.now()))
    meetings = (
        load_meeting(tx, ident, lock=False) for ident in (find_current_meeting(tx, cover.body.id), *ahead) if ident
    )
    return next((m.meeting.id for m in meetings if m and check_may_record(tx, m, query.act.person) is None), "")


@dataclass(frozen=True, slots=True, kw_only=True)
class AwayQuery:
    """`target` is `vote:ID`, `meeting:ID`, or only the kind of absence to prefer.

    Unless the target settles it, the committee is `body`, the one with the short name `key`, or the channel's.
    """

    act: Act
    channel: str = ""
    body: str = ""
    key: str = ""
    target: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Absence:
    """Something that a person could miss. `is_settled` means that they have already voted or sent apologies."""

    kind: str
    id: str = ""
    title: str = ""
    at: datetime | None = None
    is_settled: bool = False
    has_started: bool = False

    @property
    def target(self) -> str:
        return f"{self.kind}:{self.id}" if self.id else self.kind


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteCover:
    """Someone whom the person has already asked to cover the chosen vote."""

    kind: MandateKind
    person: str
    state: OfferState


@dataclass(frozen=True, slots=True, kw_only=True)
class AwayBrief:
    """The form's options for the `chosen` absence. If `barred` is set, there is no form."""

    body: Body
    terms: Terms
    chosen: Absence
    absences: tuple[Absence, ...] = ()
    committees: tuple[tuple[str, str], ...] = ()
    """The ID and name of each committee in which the person has something to miss."""
    seats: tuple[str, ...] = ()
    barred: Finding | None = None
    obstacles: Mapping[str, Finding] = field(default_factory=dict)
    """Why the person cannot have a deputy or a proxy, by type of cover."""
    last_deputy: str = ""
    deputy_count: int = 0
    holders: tuple[Carrier, ...] = ()
    unavailable: Mapping[str, Finding | str] = field(default_factory=dict)
    """Why each other voting member is not among the `holders`: a finding, "recused", "away" or "full"."""
    stand_ins: People = ()
    """The members whom the Chair could ask to take the chair."""
    items: tuple[ItemBrief, ...] = ()
    item_numbers: Mapping[str, str] = field(default_factory=dict)
    can_share_views: bool = False
    cover: tuple[Mandate, ...] = ()
    """The deputies and proxies that the person already has for the chosen meeting, or for periods."""
    vote_cover: tuple[VoteCover, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    arrangements: Absent | None = None
    """What is in place for the person at the chosen meeting."""
    named: tuple[Mandate, ...] = ()
    """The person's named deputies, including those who have yet to accept, in order of rank."""
    proxy: Instructions | None = None
    """The person's proxy for the chosen meeting, which may have no holder."""
    lodged: tuple[LodgedVotes, ...] = ()
    """Their lodged votes for the chosen meeting or, for a period, for each coming meeting."""
    votable: tuple[ItemBrief, ...] | None = ()
    """The items on which they can lodge a proxy vote. None if it is too late to do that themselves."""
    vote_stand_ins: People = ()
    """The members whom the Chair could name to stand in on the chosen vote."""
    coming: tuple[ComingAbsence, ...] = ()
    """The person's present and coming absences, if the chosen absence is a period."""
    meeting_times: Mapping[str, datetime] = field(default_factory=dict)
    can_come: bool = False
    """The person is away for the chosen meeting, and can still say that they will be there."""

    @property
    def has_holder(self) -> bool:
        """Whether someone holds, or is asked to hold, the person's proxy for the chosen meeting."""
        return self.proxy is not None and self.proxy.mandate.holder is not None

    @property
    def named_deputy(self) -> Mandate | None:
        return next((mandate for mandate in self.named if mandate.state is OfferState.ACCEPTED), None)


def read_away_options(tx: Transaction, query: AwayQuery) -> AwayBrief | None:
    """Return the form's options, or None if the person has no committee or may not see the target."""
    person, (kind, _, target_id) = query.act.person, query.target.partition(":")
    options = {body.id: (body, _list_absences(tx, body, person)) for body in bodies_for(tx, person)}
    options = {body_id: option for body_id, option in options.items() if option[1]}
    origin = _find_origin(tx, query) if target_id else None
    body = tx.body(origin[0]) if origin else None if target_id else _choose_body(tx, query, options)
    if body is None:
        return None
    absences = options.get(body.id, (body, []))[1]
    if origin and origin[1].target not in {absence.target for absence in absences}:
        absences = sorted([origin[1], *absences], key=lambda absence: KINDS.index(absence.kind))
    chosen = origin[1] if origin else min(absences, key=lambda a: _rank(a, kind), default=Absence(kind=PERIOD))
    names = {committee.id: committee.name for committee, _ in options.values()} | {body.id: body.name}
    away = AwayBrief(
        body=body,
        terms=tx.terms(body.terms),
        chosen=chosen,
        absences=tuple(absences),
        committees=tuple(names.items()),
        last_deputy=_find_last_deputy(tx, body, person),
        named=tuple(
            m for m in list_current_cover(tx, body.id, with_requests=True) if m.only_when_away and m.given_by == person
        ),
    )
    if chosen.kind == VOTE:
        return _add_vote_options(tx, away, query)
    acting = acting_in(tx, ActingQuery(act=query.act, channel=query.channel, body=body.id))
    away = _add_own_cover(tx, away)
    if chosen.kind == MEETING:
        return _add_meeting_options(tx, away, acting, query)
    if acting is None:
        return None
    facts = load_cover_facts(tx, body, person)
    times = {entry.meeting.id: entry.meeting.held_at for entry in facts.meetings}
    away = replace(away, coming=tuple(list_coming_absences(tx, facts)), meeting_times=times)
    away = replace(away, lodged=list_lodged_votes(tx, (entry.meeting for entry in facts.meetings)))
    return replace(add_standing_options(away, acting), barred=acting.barred)


def _add_own_cover(tx: Transaction, away: AwayBrief) -> AwayBrief:
    chosen, person = away.chosen, tx.act.person
    current = list_current_cover(tx, away.body.id, with_requests=True)
    granted = [mandate for mandate in current if mandate.given_by == person]
    if chosen.at is None:
        cover = [mandate for mandate in granted if mandate.begins_at or mandate.ends_at]
    else:
        cover = [
            mandate for mandate in granted if is_cover_shown(mandate, chosen.id, chosen.at, is_away=chosen.is_settled)
        ]
    known = tx.people(mandate.person for mandate in granted)
    return replace(away, cover=tuple(cover), names={ident: profile.name for ident, profile in known.items()})


def _rank(absence: Absence, preferred_kind: str) -> tuple[bool, bool, int, float]:
    """Order absences as presets: the preferred kind, then the vote closing soonest, then the next meeting."""
    timestamp = absence.at.timestamp() if absence.at else 0.0
    return absence.kind != preferred_kind, absence.has_started, KINDS.index(absence.kind), timestamp


def _choose_body(tx: Transaction, query: AwayQuery, options: Mapping[str, tuple[Body, list[Absence]]]) -> Body | None:
    requested = (tx.body_by_key(query.key) if query.key else None) or body_asked(tx, query.body, query.channel)
    if requested is not None and (requested.id in options or query.body or not options):
        return requested
    bodies = (body for body, _ in options.values())
    return next(iter(rank_committees(tx, query.act.person, bodies, for_meeting=query.target == MEETING)), None)


def _find_origin(tx: Transaction, query: AwayQuery) -> tuple[str, Absence] | None:
    """Return the committee and the absence for the target, if the person may see it."""
    person, (kind, _, target_id) = query.act.person, query.target.partition(":")
    if kind == VOTE:
        decision = find_visible_decision(tx, target_id, person, query.channel)
        return (decision.body, _describe_vote(tx, decision, person)) if decision else None
    meeting = meeting_known_to(tx, target_id, person, query.channel)
    return (meeting.body.id, _describe_meeting(tx, meeting, person)) if meeting else None


def _list_absences(tx: Transaction, body: Body, person: str) -> list[Absence]:
    now = tx.now()
    votes = [
        _describe_vote(tx, decision, person)
        for decision in tx.decisions(body=body.id, state=DecisionState.OPEN)
        if decision.channel is not Channel.MEETING and check_timing("nomination", decision, now) is None
        if tx.terms_on(decision).voters.intersection(tx.elector_seats(decision.id, person))
    ]
    absences = sorted((vote for vote in votes if not vote.is_settled), key=lambda vote: _rank(vote, VOTE))[:MAX_VOTES]
    for line in meetings_ahead(tx, body, tx.terms(body.terms), now)[:MAX_MEETINGS]:
        meeting = load_meeting(tx, line.id, lock=False)
        if meeting is not None and unfit_at(tx, "presence", meeting, person) is None:
            absences.append(_describe_meeting(tx, meeting, person))
    return [*absences, Absence(kind=PERIOD)] if person in tx.holders(body.id).values() else absences


def _describe_vote(tx: Transaction, decision: Decision, person: str) -> Absence:
    right = right_to_vote(tx, decision, tx.terms_on(decision), person, None)
    has_voted = not isinstance(right, Finding) and tx.live_ballot(decision.id, right.seat) is not None
    title = decision_told(tx, decision, person).title
    return Absence(kind=VOTE, id=decision.id, title=title, at=decision.closes_at, is_settled=has_voted)


def _describe_meeting(tx: Transaction, meeting: MeetingFacts, person: str) -> Absence:
    return Absence(
        kind=MEETING,
        id=meeting.meeting.id,
        at=meeting.meeting.held_at,
        is_settled=sent_apologies(tx, meeting, person),
        has_started=meeting.sitting.state is not SittingState.CALLED,
    )


def _find_last_deputy(tx: Transaction, body: Body, person: str) -> str:
    """Return the deputy whom this person asked most recently, unless they declined or have become a member."""
    requests = [(n.nominated_at, n.person, n.state) for n in tx.nominations(body=body.id) if n.nominated_by == person]
    mandates = (m for m in tx.mandates_ever(body.id) if m.kind is MandateKind.ALTERNATE and m.given_by == person)
    requests += [(mandate.given_at, mandate.person, mandate.state) for mandate in mandates]
    members = set(tx.holders(body.id).values())
    suitable = [(at, deputy) for at, deputy, state in requests if state != "declined" and deputy not in members]
    return max(suitable)[1] if suitable else ""


def _add_vote_options(tx: Transaction, away: AwayBrief, query: AwayQuery) -> AwayBrief | None:
    person, decision = query.act.person, tx.decision(away.chosen.id)
    ask = BriefQuery(act=query.act, decision=away.chosen.id, reader=person, channel=query.channel, outlook=False)
    vote = brief(tx, replace(ask, names=True))
    if decision is None or vote is None:
        return None
    right = right_to_vote(tx, decision, vote.terms, person, None)
    if isinstance(right, Finding):
        return replace(away, barred=right)
    away = replace(add_vote_cover(away, vote), barred=check_timing("nomination", decision, tx.now()))
    deputies = who_can_be_sent(tx, CandidatesQuery(act=query.act, decision=decision.id))
    obstacles = {DEPUTY: deputies, PROXY: vote_lost(tx, decision, vote.terms, right.seat)}
    return _add_obstacles(away, {cover: why for cover, why in obstacles.items() if isinstance(why, Finding)})


def add_vote_cover(away: AwayBrief, vote: DecisionBrief) -> AwayBrief:
    """Add the members who could hold the reader's proxy on a vote, and the reader's own obstacles."""
    terms, seats = vote.terms, tuple(vote.reader.seats if vote.reader else ())
    live = [proxy for proxy in vote.proxies if proxy.state in LIVE_OFFER_STATES]
    live_deputies = [offer for offer in vote.nominations if offer.state in LIVE_OFFER_STATES and not offer.standing]
    away = _add_vote_holders(away, vote, seats, {offer.seat for offer in live_deputies})
    obstacles = _check_rules(terms, seats)
    if seats and away.chosen.is_settled:
        obstacles |= dict.fromkeys((DEPUTY, PROXY), not_met(terms, "already-voted", "membership", seat=seats[0]))
    elif seats and vote.reader is not None and vote.reader.recused:
        obstacles.setdefault(PROXY, not_met(terms, "recused", "conflicts", by=seats[0]))
    if are_deputies_voteless(terms):
        obstacles[DEPUTY] = not_met(terms, "no-alternates", "alternates")
    cover = [
        VoteCover(kind=MandateKind.ALTERNATE, person=n.person, state=n.state) for n in live_deputies if n.seat in seats
    ]
    cover += [
        VoteCover(kind=MandateKind.PROXY, person=p.holder_person, state=p.state)
        for p in live
        if p.grantor in seats and p.holder
    ]
    away = replace(away, vote_cover=tuple(cover), names=vote.names, vote_stand_ins=vote.possible_stand_ins)
    return replace(away, terms=terms, seats=seats[:1], obstacles=obstacles, can_share_views=True)


def _add_vote_holders(away: AwayBrief, vote: DecisionBrief, own: tuple[str, ...], deputised: set[str]) -> AwayBrief:
    live = [proxy for proxy in vote.proxies if proxy.state in LIVE_OFFER_STATES]
    limit = vote.terms.proxies.per_holder if vote.terms.proxies else 0
    holders, unavailable = [], dict(away.unavailable)
    for seat in vote.seats:
        if not seat.person or seat.seat not in vote.terms.voters or seat.seat in own:
            continue
        if seat.recused:
            unavailable[seat.person] = "recused"
        elif seat.seat in deputised or any(proxy.grantor == seat.seat for proxy in live):
            unavailable[seat.person] = "away"
        elif sum(proxy.holder == seat.seat and proxy.grantor not in own for proxy in live) >= limit:
            unavailable[seat.person] = "full"
        else:
            holders.append(Carrier(person=seat.person, name=vote.names.get(seat.person, ""), seat=seat.title))
    return replace(away, holders=tuple(holders), unavailable=unavailable)


def add_standing_options(away: AwayBrief, acting: ActingBrief) -> AwayBrief:
    """Add what applies to any meeting or period: the person's roles, deputies so far and possible proxy holders."""
    terms, obstacles = away.terms, _check_rules(away.terms, acting.seats)
    if away.chosen.kind == PERIOD and terms.proxies is not None and terms.proxies.must_be_instructed:
        obstacles.setdefault(PROXY, not_met(terms, "proxy-must-be-instructed", "proxies"))
    return replace(
        away,
        seats=acting.seats,
        obstacles=obstacles,
        holders=acting.carriers,
        deputy_count=sum(
            line.mandate.kind is MandateKind.ALTERNATE and not line.mandate.only_when_away for line in acting.given
        ),
    )


def _add_meeting_options(
    tx: Transaction, away: AwayBrief, acting: ActingBrief | None, query: AwayQuery
) -> AwayBrief | None:
    person, meeting_id = query.act.person, away.chosen.id
    facts = load_meeting(tx, meeting_id, lock=False)
    meeting = meeting_brief(tx, MeetingQuery(act=query.act, meeting=meeting_id, reader=person, channel=query.channel))
    if facts is None or meeting is None:
        return None
    away = replace(away, barred=unfit_at(tx, "presence", facts, person), obstacles=_check_rules(away.terms, ()))
    if acting is None or not acting.seats:
        return away
    away = add_standing_options(away, acting)
    seat, seat_of = away.seats[0], {holder: seat for seat, holder in reversed(acting.sitting)}
    span = Span(meeting=meeting_id)
    absent = _find_absent(tx, facts)
    reasons: dict[str, Finding | str | None] = {
        h.person: "away" if h.person in absent else cannot_carry(tx, away.body, seat, seat_of[h.person], span)
        for h in away.holders
    }
    names_chair = away.terms.stand_in is not None and away.terms.chair in away.seats
    away = replace(
        away,
        holders=tuple(holder for holder in away.holders if reasons[holder.person] is None),
        unavailable={holder: reason for holder, reason in reasons.items() if reason is not None},
        stand_ins=tuple(member for member in acting.members if names_chair and member[0] not in absent),
        items=list_items_ahead(meeting),
        item_numbers=meeting.menu_numbers,
        arrangements=arranged(tx, facts, seat),
        can_come=facts.sitting.state is SittingState.CALLED and person in find_absentees(tx, facts),
        proxy=find_instructions(tx, facts.meeting, person),
        lodged=list_lodged_votes(tx, [facts.meeting]),
        votable=list_votable(tx, facts, meeting, person) if can_instruct(tx, facts) else None,
        names={**meeting.names, **away.names},
        can_share_views=True,
    )
    in_time = may_send(
        away.terms, named=away.named_deputy.given_at if away.named_deputy else tx.now(), until=meeting.named_until
    )
    limit = sent_enough(tx, away.terms, facts.meeting, seat) if in_time.met else in_time
    return _add_obstacles(away, {DEPUTY: limit} if limit else {})


def _find_absent(tx: Transaction, facts: MeetingFacts) -> set[str]:
    """Return who will be away, or has asked a deputy to cover the meeting and not since said they will attend."""
    attendance = load_attendance_list(tx, facts.meeting.id, facts.holders)
    deputies = list_meeting_cover(tx, facts.meeting, MandateKind.ALTERNATE, with_requests=True)
    asking = {mandate.given_by for mandate in deputies if mandate.is_for_absence}
    away = find_absentees(tx, facts).difference(attendance.present.values())
    return away | asking.difference(attendance.listed.values())


def list_items_ahead(meeting: MeetingBrief) -> tuple[ItemBrief, ...]:
    """Return the agenda items on which an absent member can still give views."""
    ahead = (entry for entry in meeting.items if entry.item.state.value in ("proposed", "accepted"))
    return tuple(entry for entry in ahead if entry.item.kind.value == "matter")


def _check_rules(terms: Terms, seats: tuple[str, ...]) -> dict[str, Finding]:
    """Return the obstacles that follow from the terms and the person's roles alone."""
    if not seats:
        return dict.fromkeys((DEPUTY, PROXY), not_met(terms, "nobody-to-stand-in-for", "membership"))
    nomination = may_nominate_alternate(terms, by=seats[0], person="anyone")
    obstacles = {} if nomination.met else {DEPUTY: nomination}
    if terms.proxies is None:
        obstacles[PROXY] = not_met(terms, "no-proxies", "membership")
    elif terms.voters.isdisjoint(seats):
        obstacles[PROXY] = not_met(terms, "not-a-voting-member", "membership")
    return obstacles


def _add_obstacles(away: AwayBrief, obstacles: Mapping[str, Finding]) -> AwayBrief:
    return replace(away, obstacles={**obstacles, **away.obstacles})


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedCoverQuery:
    """`wants_member` says whether a typed name is a member's, as for a proxy. None allows anyone."""

    act: Act
    text: str
    channel: str = ""
    wants_member: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedCover:
    """`key` is a committee's short name, `vote` a decision's ID, and `first` and `last` are ISO dates."""

    key: str = ""
    vote: str = ""
    person: str = ""
    is_member: bool = False
    instruction: str = ""
    is_period: bool = False
    first: str = ""
    last: str = ""


def read_typed_cover(tx: Transaction, query: TypedCoverQuery) -> TypedCover:
    bodies = bodies_for(tx, query.act.person)
    if not bodies or tx.body_by_key(body_typed(query.text)) is not None:
        return TypedCover(key=body_typed(query.text))
    text = _REFERENCE.sub(" ", _MENTION.sub(" ", query.text)).casefold()
    key = next((body.key for body in bodies if body.key in telling(text)), "")
    here = [body for body in bodies if (body.key == key if key else body.channel == query.channel)] or [*bodies]
    members = {person for body in here for person in tx.holders(body.id).values() if person}
    today = tx.now().astimezone(ZoneInfo(tx.terms(here[0].terms).time_zone)).date()
    has_date = any(_read_day(typed, today, order) for typed in _DAY.findall(text) for order in DateOrder)
    names = " ".join([key, *(user.name for user in tx.everybody())]) if has_date else ""
    order = find_date_order(*(tx.terms(body.terms) for body in here))
    days = _read_days(text, today, set(plain_name(names).split()), order)
    mention = _MENTION.search(query.text)
    person = mention[1] if mention else _find_person(tx, _DAY.sub(" ", text), here, members, query)
    choices = [choice for choice, pattern in _CHOICES.items() if re.search(pattern, _mark_mentions(query.text))]
    return TypedCover(
        key=key,
        vote=_find_vote(tx, query),
        person=person,
        is_member=person in members,
        instruction=choices[0] if len(choices) == 1 and not _NEGATION.search(text) else "",
        is_period=has_date or bool(_PERIOD.search(text)),
        first=days[0],
        last=days[1],
    )


def _mark_mentions(text: str) -> str:
    return _MENTION.sub("someone", text).casefold()


def _find_vote(tx: Transaction, query: TypedCoverQuery) -> str:
    """Return the ID of the vote that was named. An unknown one keeps its reference, so that no other is preset."""
    typed = " ".join(_REFERENCE.findall(query.text))
    named = decision_typed(typed)
    if not (named.refs or named.card):
        return ""
    vote = meant(tx, MeantQuery(act=query.act, typed=typed, channel=query.channel))
    return vote if isinstance(vote, str) else typed


def _read_days(text: str, today: date, names: set[str], order: DateOrder) -> tuple[str, str]:
    """Return the first and last day, or blanks unless the whole text is understood. It may include these names."""
    text = " ".join(text.split())
    for span in filter(None, (pattern.search(text) for pattern in _SPANS)):
        others = plain_name(f"{text[: span.start()]} {text[span.end() :]}".replace("_", " ")).split()
        if all(word in _HARMLESS or word in names for word in others):
            return _read_span(span.groupdict().get("first", ""), span.groupdict().get("last", ""), today, order)
    return "", ""


def _read_span(typed_first: str, typed_last: str, today: date, order: DateOrder) -> tuple[str, str]:
    last = _read_day(typed_last, today, order)
    if last and typed_first and not _DAY.search(typed_first):  # "14-18 Dec" gives the month only once.
        typed_first = f"{last.year}-{last.month}-{typed_first.rstrip(ascii_lowercase)}"
    first = _read_day(typed_first, today, order)
    if (typed_first and not first) or (typed_last and not last) or (first and last and first > last):
        return "", ""
    return first.isoformat() if first else "", last.isoformat() if last else ""


def _read_day(typed: str, today: date, order: DateOrder) -> date | None:
    """Read a date that is not past. Without a year it is the next such day, which must fall on any weekday given."""
    weekday, _, rest = typed.partition(" ")
    typed = rest if weekday in WEEKDAY else typed
    years = (f"{typed}{'/' if '/' in typed else ' '}{year}" for year in (today.year, today.year + 1))
    day = next((day for text in (typed, *years) if (day := day_typed(text, order)) and day >= today), None)
    return day if day and WEEKDAY.get(weekday) in (None, day.weekday()) else None


def _find_person(tx: Transaction, text: str, bodies: list[Body], members: set[str], query: TypedCoverQuery) -> str:
    """Return the one person whose name has most of the typed words, or "" if several match equally well."""
    typed = set(plain_name(" ".join(telling(text)).replace("_", " ")).split())
    known = members.union(*(find_people_of(tx, body, query.act.person) for body in bodies))
    scores = {
        user.id: len(typed.intersection(plain_name(user.name).split()))
        for user in tx.everybody()
        if may_sit(user) and user.id != query.act.person and (user.kind is not PersonKind.OUTSIDE or user.id in known)
    }
    top = max(scores.values(), default=0)
    best = [person for person, score in scores.items() if score == top > 0]
    best = [person for person in best if (person in members) == query.wants_member] or best
    return best[0] if len(best) == 1 else ""
