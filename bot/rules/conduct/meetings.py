"""Check acts around meetings and decisions against the terms, by officers and by members who join in a request."""

from collections.abc import Collection, Container
from dataclasses import dataclass
from datetime import date, timedelta

from bot.rules.conduct.actors import IN_ORDER, SECRETARIAT, is_one_of, named, not_met, outsider
from bot.rules.days.dates import DAY, after_working_days
from bot.rules.facts.conditions import HEADS, IN_PERSON, VOTES, weigh
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Office
from bot.rules.schema.counting import RatificationForm
from bot.rules.terms.bands import require_both
from bot.rules.terms.building import MEETING, MOTION, STOP, VOTE, of_class
from bot.rules.terms.parts import Rule, Terms

_NOBODY: frozenset[str] = frozenset()

GROUP = "group"
"""The value of `decided_by` when the group decided, and not one person."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """A request for a meeting by the seats in `by`. `on` is the local day on which enough of them had asked."""

    by: Collection[str]
    on: date
    today: date
    vacant: Collection[str] = _NOBODY
    holidays: Container[date] = ()


def seconders(terms: Terms, decision_class: str, channel: Channel) -> Rule | None:
    """Return the rule on who must second a decision: the class's own, or else the channel's.

    Special business at a cost also needs the seconders of that spending.
    """
    if channel is Channel.URGENT:
        return None
    rules = terms.supports
    rule = rules.get(of_class(decision_class)) or rules.get(MOTION if channel is Channel.MEETING else VOTE)
    kind = terms.classes.get(decision_class)
    for name in kind.spending_classes if kind else ():
        if (added := rules.get(of_class(name))) is not None:
            rule = added if rule is None else require_both(rule, added)
    return rule


def enough_ask(terms: Terms, rule: Rule, by: Collection[str], vacant: Collection[str] = _NOBODY) -> Finding:
    """Check whether the seats in `by` are enough to meet a rule on support.

    In the rule, `for` counts the supporters who have a vote, and `present` counts all of them.
    """
    asking, filled = terms.seat_ids & frozenset(by), terms.seat_ids - frozenset(vacant)
    sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), _NOBODY)
    sets |= {"seats": terms.seat_ids, "in_post": filled, "vacant": terms.seat_ids - filled, "present": asking}
    sets |= {
        IN_PERSON: asking,
        "entitled": terms.unit_ids,
        "eligible": _get_voting_units(terms, filled),
        "for": _get_voting_units(terms, asking),
    }
    answer = weigh(rule.condition, sets, "for", narrowed=True)
    comparison = answer.deciding or next(iter(answer.telling), None)
    facts = (
        {"count": 0, "needed": 0} if comparison is None else {"count": comparison.counted, "needed": comparison.needed}
    )
    if not answer.met and facts["count"] >= facts["needed"]:  # Enough members, but not the right ones.
        facts["needed"] = 0
    code = "enough-ask" if answer.met else "too-few-ask"
    return Finding(code=code, clause=rule.clause, met=bool(answer.met), facts={**facts}, reading=rule.reading)


def check_named_support(
    terms: Terms, rule: Rule, named: Collection[str], others: Collection[str], vacant: Collection[str] = _NOBODY
) -> Finding | None:
    """Return why the seats in `named` can't have been some of a motion's supporters, or None if they can.

    `others` are the seats that may have supported it without being minuted. Each is tried alone, and then all together.
    """
    additions = ((), *((seat,) for seat in others), others)
    if not named or any(enough_ask(terms, rule, (*named, *added), vacant).met for added in additions):
        return None
    return enough_ask(terms, rule, named, vacant)


def _get_voting_units(terms: Terms, seats: frozenset[str]) -> frozenset[str]:
    """Return the voting units of these seats: the seats themselves, or their organisations."""
    voting = seats & terms.voters
    if terms.ballots.unit == "seat":
        return voting
    return frozenset(home for seat in voting if (home := terms.seat_by_id[seat].organisation) is not None)


def last_day_to_call(terms: Terms, asked: date, holidays: Container[date] = ()) -> date | None:
    """Return the last local day for calling a meeting that members requested, or None if there is no deadline.

    `asked` is the local day on which enough members had asked.
    """
    section = terms.meetings.on_request
    if section is None or section.within_days is None:
        return None
    if section.days == "calendar" or section.within_days == 0:
        return asked + section.within_days * DAY
    return after_working_days(asked, section.within_days, terms.meetings.off(holidays))


def may_call_themselves(terms: Terms, asked: Asked, *, by: str | None, kind: str) -> bool:
    """Return whether a member who requested a meeting may call it, because no one else did so in time."""
    section, rule = terms.meetings.on_request, terms.supports.get(MEETING)
    if section is None or rule is None or not section.themselves or kind != section.kind or by not in asked.by:
        return False
    last = last_day_to_call(terms, asked.on, asked.holidays)
    in_turn = last is not None and (asked.today > last or section.within_days == 0)
    return in_turn and bool(enough_ask(terms, rule, asked.by, asked.vacant).met)


def may_stop(terms: Terms, by: Collection[str], vacant: Collection[str] = _NOBODY) -> Finding:
    """Check whether the seats in `by` are enough to stop an open vote."""
    rule = terms.supports.get(STOP)
    if rule is None:
        return not_met("no-stop", terms.channels[Channel.REMOTE])
    return enough_ask(terms, rule, by, vacant)


def may_give_casting_vote(
    terms: Terms, *, by: str | None, tied: bool, presiding: str | None = None, recused: Collection[str] = _NOBODY
) -> Finding:
    """Check whether `by` may give a casting vote. `presiding` is the seat in the chair, by default the chair's."""
    rule = terms.tie
    chair = presiding or terms.chair
    if not rule.casting_vote:
        return not_met("no-casting-vote", rule)
    if chair is None or by != chair or by not in terms.seat_by_id:
        return not_met("not-presiding", rule, by=by or "", presiding=chair or "")
    if by in recused:
        return not_met("recused", rule, by=by)
    return IN_ORDER if tied else not_met("no-tie", rule)


def may_sign(
    terms: Terms,
    *,
    by: str | None,
    decided_by: str | None = GROUP,
    recused: Collection[str] = _NOBODY,
    on_register: bool = True,
    voted: bool = False,
) -> Finding:
    """Check whether `by` may sign a decision. `decided_by` is the person who decided alone, or `GROUP`.

    `on_register` means that `by` is a named signatory. `voted` means that they took part in the group's decision, in
    any seat.
    """
    rule = terms.signature
    if rule is None:
        return not_met("no-signature", terms.membership)
    if by is None or by == SECRETARIAT or not on_register:
        return not_met("not-signatory", rule, by=by or "", office=rule.office, body=rule.of_body)
    if by == decided_by:
        return not_met("signed-by-decider", rule.alone if rule.alone.clause else rule, by=by)
    if by in recused:
        return not_met("signatory-recused", terms.conflicts, by=by)
    if voted:
        return not_met("signatory-voted", rule, by=by)
    return IN_ORDER


def may_rule(terms: Terms, *, by: str | None, of: str, presiding: str | None = None) -> Finding:
    """Check whether `by` may rule on a conflict of interest of the seat `of`.

    The presiding member rules, but never on their own conflict. If `presiding` is not given, the chair rules, and
    anyone else who may preside does so if the conflict is the chair's or there is no chair. If the terms leave
    conflicts to members, each member rules only on their own. No one rules if the other directors decide.
    """
    if terms.conflicts.members_decide:
        return IN_ORDER if by == of else not_met("members-decide", terms.conflicts, seat=of)
    if by == of:
        return not_met("own-conflict", terms.conflicts, by=of)
    if terms.is_left_to_directors(of):
        entitled: tuple[str, ...] = ()
    elif presiding is not None:
        entitled = (presiding,)
    elif terms.chair is not None and terms.chair != of:
        entitled = (terms.chair,)
    else:
        entitled = tuple(seat for seat in terms.may_preside if seat != of)
    if by in entitled:
        return IN_ORDER
    return not_met("not-presiding", terms.conflicts, by=by or "", presiding=entitled[0] if entitled else "")


def may_call_meeting(
    terms: Terms, *, by: str | None, kind: str, matters: Collection[str] = (), asked: Asked | None = None
) -> Finding:
    """Check whether `by` may call a meeting of this kind on these matters. `asked` is any request by members."""
    rule = terms.meetings.kinds.get(kind)
    if rule is None:
        return not_met("no-such-meeting", next(iter(terms.meetings.kinds.values()), None), kind=kind)
    theirs = asked is not None and may_call_themselves(terms, asked, by=by, kind=kind)
    if not theirs and not is_one_of(terms, by, rule.called_by):
        if not rule.called_by and MEETING in terms.supports:
            asking = enough_ask(
                terms, terms.supports[MEETING], asked.by if asked else (), asked.vacant if asked else ()
            )
            if not asking.met:
                return asking
        return not_met("may-not-call", rule, by=by or "", kind=kind, who=named(rule.called_by))
    if rule.names_matters and not any(matter.strip() for matter in matters):
        return not_met("matters-needed", rule, kind=kind)
    return IN_ORDER


def may_stand_down(terms: Terms, *, by: str | None, agreed_by: Collection[str] = ()) -> Finding:
    """Check whether `by` may cancel a meeting, given the seats that agree. `by` counts as agreeing."""
    rule = terms.meetings.stand_down
    required = {seat for office in rule.agreed_by for seat in terms.offices.get(office, ())}
    open_offices = tuple(office.value for office in rule.agreed_by if not terms.offices.get(office))
    missing = tuple(sorted(required.difference(agreed_by, {by}))) + open_offices
    if missing or not required:
        return not_met("not-agreed", rule, missing=missing)
    return (
        IN_ORDER
        if by in required or by == SECRETARIAT
        else not_met("not-agreed", rule, missing=tuple(sorted(required)))
    )


def sets_agenda(terms: Terms) -> tuple[str, ...]:
    """Return the seats that must all agree an agenda. If there are none, anyone who may call the meeting sets it."""
    rule = terms.meetings.agenda
    return tuple(dict.fromkeys((*_list_office_seats(terms, rule.agreed_by), *rule.with_seats)))


def stands_down(terms: Terms) -> tuple[str, ...]:
    """Return the seats that must all agree to cancel a meeting."""
    return _list_office_seats(terms, terms.meetings.stand_down.agreed_by)


def _list_office_seats(terms: Terms, offices: Collection[Office]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(seat for office in offices for seat in terms.offices.get(office, ())))


def may_set_agenda(terms: Terms, *, by: str | None, kind: str, agreed_by: Collection[str] = ()) -> Finding:
    """Check whether `by` may set the agenda for this kind of meeting. `by` counts as one of those who agree."""
    rule = terms.meetings.agenda
    required = sets_agenda(terms)
    if not required:
        called = terms.meetings.kinds.get(kind)
        if called is not None and is_one_of(terms, by, called.called_by):
            return IN_ORDER
        return not_met("may-not-call", called, by=by or "", kind=kind, who=named(called.called_by if called else ()))
    missing = tuple(sorted(set(required).difference(agreed_by, {by})))
    return IN_ORDER if not missing else not_met("not-agreed", rule, missing=missing)


def may_close_meeting(terms: Terms, *, by: str | None, financial_log: bool) -> Finding:
    """Check whether `by` may close a meeting. If the terms name no one, anyone who may call a meeting may.

    `financial_log` means that the financial log is confirmed, even if only as "nothing to record".
    """
    rule = terms.meetings.closing
    closers = rule.closed_by or tuple({who: None for kind in terms.meetings.kinds.values() for who in kind.called_by})
    if not is_one_of(terms, by, closers):
        return not_met("may-not-close", rule, by=by or "", who=named(closers))
    if rule.financial_log and not financial_log:
        return not_met("financial-log", rule)
    return IN_ORDER


def may_ratify(terms: Terms, *, by: str | None, decided_on: date | None = None, held_on: date | None = None) -> Finding:
    """Check whether `by` may record that a meeting ratified a decision, or refused to.

    The timing is checked too if both `decided_on` and `held_on` (the local days of the decision and the meeting) are
    given.
    """
    rule = terms.ratification
    if rule is None:
        return not_met("no-ratification", terms.membership)
    if is_one_of(terms, by, rule.recorded_by):
        return in_time_to_ratify(rule, decided_on, held_on)
    return outsider(terms, by) or not_met("may-not-ratify", rule, by=by or "", who=named(rule.recorded_by))


def in_time_to_ratify(rule: RatificationForm, decided_on: date | None, held_on: date | None) -> Finding:
    """Check that a meeting on `held_on` is neither too early nor too late to ratify a decision."""
    if decided_on is None or held_on is None:
        return IN_ORDER
    earliest = decided_on + timedelta(days=rule.not_before_days)
    latest = None if rule.within_days is None else decided_on + timedelta(days=rule.within_days)
    if earliest <= held_on and (latest is None or held_on <= latest):
        return IN_ORDER
    last = "" if latest is None else latest.isoformat()
    return not_met("not-ratified-yet", rule, earliest=earliest.isoformat(), latest=last)


def may_take_chair(terms: Terms, seat: str) -> bool:
    """Return whether a seat's holder may chair a meeting in the chair's absence.

    The holder of a presiding office always may. Anyone else may unless the terms restrict the choice to others.
    """
    rule = terms.meetings.chair_absent
    if rule is None or rule.who is None or seat in terms.may_preside:
        return True
    candidate, allowed = terms.seat(seat), rule.who
    return (
        (allowed.votes is None or candidate.votes is allowed.votes)
        and allowed.office is None
        and (not allowed.classes or not set(allowed.classes).isdisjoint(candidate.classes))
        and (not allowed.organisations or not set(allowed.organisations).isdisjoint(candidate.organisations))
        and (not allowed.seats or seat in allowed.seats)
    )
