"""Check acts by chairs, signatories and secretaries around meetings and decisions against the terms."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, timedelta

from bot.rules.conduct.actors import IN_ORDER, SECRETARIAT, is_one_of, named, not_met, outsider
from bot.rules.conduct.support import Asked, enough_ask, may_call_themselves
from bot.rules.facts.findings import Finding
from bot.rules.schema.after_slots import RatificationForm
from bot.rules.schema.basics import Office
from bot.rules.terms.parts import Terms
from bot.rules.terms.supporting import MEETING

_NOBODY: frozenset[str] = frozenset()
GROUP = "group"
"""Who decided, where it was not one person alone."""


def may_give_casting_vote(
    terms: Terms, *, by: str | None, tied: bool, presiding: str | None = None, recused: Collection[str] = _NOBODY
) -> Finding:
    """Whether somebody may break a tie. `presiding`: whoever presides; by default the chair."""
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
    """Whether somebody may sign. `decided_by`: who decided alone, or the group; `on_register`: is a named signatory.

    `voted`: had a part in the group's decision, in whichever seat.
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
    """Whether somebody may rule on a conflict of the holder of `of`: whoever presides, and not on the own.

    Where the terms leave it to members, each rules on the own, and on no other.

    Without a word of who presides: the chair, or any alternate chair; on the chair's own conflict, the vice-chair.
    """
    if terms.conflicts.members_decide:
        return IN_ORDER if by == of else not_met("members-decide", terms.conflicts, seat=of)
    if by == of:
        return not_met("own-conflict", terms.conflicts, by=of)
    if presiding is not None:
        entitled: tuple[str, ...] = (presiding,)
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
    """Whether somebody may call a meeting of this kind to discuss these matters. `asked`: that members want one."""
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
    """Whether a meeting may be stood down when these seats agree; whoever asks for it agrees."""
    rule = terms.meetings.stand_down
    asked = {seat for office in rule.agreed_by for seat in terms.offices.get(office, ())}
    open_offices = tuple(office.value for office in rule.agreed_by if not terms.offices.get(office))
    missing = tuple(sorted(asked.difference(agreed_by, {by}))) + open_offices
    if missing or not asked:
        return not_met("not-agreed", rule, missing=missing)
    return IN_ORDER if by in asked or by == SECRETARIAT else not_met("not-agreed", rule, missing=tuple(sorted(asked)))


def sets_agenda(terms: Terms) -> tuple[str, ...]:
    """The seats all of which agree on an agenda; none where whoever may call a meeting sets it."""
    rule = terms.meetings.agenda
    return tuple(dict.fromkeys((*_held(terms, rule.agreed_by), *rule.with_seats)))


def stands_down(terms: Terms) -> tuple[str, ...]:
    """The seats all of which agree that a meeting is stood down."""
    return _held(terms, terms.meetings.stand_down.agreed_by)


def _held(terms: Terms, offices: Collection[Office]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(seat for office in offices for seat in terms.offices.get(office, ())))


def may_set_agenda(terms: Terms, *, by: str | None, kind: str, agreed_by: Collection[str] = ()) -> Finding:
    """Whether an agenda is set when these seats agree; whoever asks for it agrees. `kind`: of meeting."""
    rule = terms.meetings.agenda
    asked = sets_agenda(terms)
    if not asked:
        called = terms.meetings.kinds.get(kind)
        if called is not None and is_one_of(terms, by, called.called_by):
            return IN_ORDER
        return not_met("may-not-call", called, by=by or "", kind=kind, who=named(called.called_by if called else ()))
    missing = tuple(sorted(set(asked).difference(agreed_by, {by})))
    return IN_ORDER if not missing else not_met("not-agreed", rule, missing=missing)


def may_close_meeting(terms: Terms, *, by: str | None, financial_log: bool) -> Finding:
    """Whether somebody may close the meeting: where the terms name nobody, whoever may call one.

    `financial_log`: it is confirmed, even as "nothing to record".
    """
    rule = terms.meetings.closing
    closers = rule.closed_by or tuple({who: None for kind in terms.meetings.kinds.values() for who in kind.called_by})
    if not is_one_of(terms, by, closers):
        return not_met("may-not-close", rule, by=by or "", who=named(closers))
    if rule.financial_log and not financial_log:
        return not_met("financial-log", rule)
    return IN_ORDER


def may_ratify(terms: Terms, *, by: str | None, decided_on: date | None = None, held_on: date | None = None) -> Finding:
    """Whether somebody may record that a meeting ratified a decision, or refused to.

    `decided_on` and `held_on` (local days of the decision and of the meeting) are weighed where both are given.
    """
    rule = terms.ratification
    if rule is None:
        return not_met("no-ratification", terms.membership)
    if is_one_of(terms, by, rule.recorded_by):
        return in_time_to_ratify(rule, decided_on, held_on)
    return outsider(terms, by) or not_met("may-not-ratify", rule, by=by or "", who=named(rule.recorded_by))


def in_time_to_ratify(rule: RatificationForm, decided_on: date | None, held_on: date | None) -> Finding:
    """Whether a meeting on one local day is neither too early nor too late to ratify what was decided on another."""
    if decided_on is None or held_on is None:
        return IN_ORDER
    earliest = decided_on + timedelta(days=rule.not_before_days)
    latest = None if rule.within_days is None else decided_on + timedelta(days=rule.within_days)
    if earliest <= held_on and (latest is None or held_on <= latest):
        return IN_ORDER
    last = "" if latest is None else latest.isoformat()
    return not_met("not-ratified-yet", rule, earliest=earliest.isoformat(), latest=last)


def may_take_chair(terms: Terms, seat: str) -> bool:
    """Whoever holds an office for it always; of the others, where the terms name some, only these."""
    said = terms.meetings.chair_absent
    if said is None or said.who is None or seat in terms.may_preside:
        return True
    one, who = terms.seat(seat), said.who
    return (
        (who.votes is None or one.votes is who.votes)
        and who.office is None
        and (not who.classes or not set(who.classes).isdisjoint(one.classes))
        and (not who.organisations or not set(who.organisations).isdisjoint(one.organisations))
        and (not who.seats or seat in who.seats)
    )
