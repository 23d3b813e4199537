"""Queue the messages about absences, deputies and proxies, and keep them up to date.

They are not tied to a decision, so each carries all the data that it shows.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from bot.rules.conduct.actors import are_deputies_voteless, get_deputy_limit
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.alternates.mandate_periods import Span, is_cut_short, meet, span_of
from bot.services.checks.permissions import check_timing
from bot.services.participants.cover import (
    NOT_NEEDED,
    RENEWED,
    describe_missed_meetings,
    has_lapsed,
    is_in_force,
    lasts,
    list_absences,
    list_cover_requests,
    list_current_cover,
    list_failed_cover,
    list_meetings_left_out,
    list_past_cover,
)
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.proxy_instructions import has_lodged_votes
from bot.services.shared_writes.messages import notify, notify_about_body
from bot.services.shared_writes.proxy_messages import update_proxy_notices
from storage.facts import Body, Decision, LodgedProxy, Mandate, MandateKind, Meeting, OfferState, OutboxMessage
from storage.facts.absences import Absence
from storage.message_keys import make_key
from storage.transaction import Transaction

_KINDS_WITH_BUTTONS = {
    OfferState.ACCEPTED: ("mandate-offer", "mandate-answered", "absence-recorded"),
    OfferState.DECLINED: ("mandate-answered",),
    OfferState.ENDED: ("mandate-ended",),
}


def find_deputy(tx: Transaction, absence: Absence) -> Mandate | None:
    """Return the deputy whom the member asked to cover an absence, or else the first who covers any of its days."""
    period = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
    current = list_current_cover(tx, absence.body, MandateKind.ALTERNATE, with_requests=True)
    deputies = [cover for cover in current if cover.given_by == absence.person and meet(tx, span_of(cover), period)]
    periods = [cover for cover in deputies if cover.begins_at or cover.id == absence.cover]
    return min(periods, key=lambda cover: (cover.id != absence.cover, cover.begins_at), default=None)


def list_left_out(tx: Transaction, absence: Absence) -> tuple[datetime, ...]:
    """Return when the meetings are that an absence includes, and its deputy does not cover."""
    deputy = find_deputy(tx, absence)
    return tuple(filter(absence.includes, list_meetings_left_out(tx, deputy))) if deputy else ()


def describe_deputy(tx: Transaction, absence: Absence) -> dict[str, object]:
    """Return the message data that says who deputises during an absence."""
    period = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
    current = list_current_cover(tx, absence.body, MandateKind.ALTERNATE, with_requests=True)
    has_deputy = any(cover.given_by == absence.person and meet(tx, span_of(cover), period) for cover in current)
    deputy = find_deputy(tx, absence)
    profile = tx.person(deputy.person) if deputy else None
    is_called = deputy is not None and deputy.called_for and is_in_force(deputy, max(absence.begins_at, tx.now()))
    return {
        "mandate": deputy.id if deputy and is_called else "",
        "person": deputy.person if deputy else "",
        "name": profile.name if profile else "",
        "is_covered": deputy is not None and deputy.state is OfferState.ACCEPTED,
        "left_out": " ".join(at.isoformat() for at in list_left_out(tx, absence)),
        "has_other_deputy": deputy is None and has_deputy,
    }


def follow_cover(tx: Transaction, body: str, member: str) -> None:
    for absence in list_absences(tx, body, member):
        tx.amend_message(make_key("absence-recorded", absence.id, member), describe_deputy(tx, absence))


def follow_move(tx: Transaction, meeting: Meeting) -> None:
    """Give a moved meeting's new date wherever an absence lists its apologies."""
    for absence in tx.absences(meeting.body):
        if meeting.id in absence.meeting_ids:
            _follow_apologies(tx, absence)


def set_apologies_sent(tx: Transaction, absence: Absence, meeting: str, *, is_sent: bool) -> None:
    """Store whether an absence has sent apologies for a meeting, and update the messages that list them."""
    others = [ident for ident in absence.meeting_ids if ident != meeting]
    meetings = ",".join([*others, meeting] if is_sent else others)
    tx.update(Absence, absence.id, meetings=meetings)
    _follow_apologies(tx, replace(absence, meetings=meetings))


def _follow_apologies(tx: Transaction, absence: Absence) -> None:
    """Update each message that lists the apologies that an absence sent."""
    called = [cover.id for cover in list_current_cover(tx, absence.body) if cover.called_for == absence.id]
    keys = [make_key("absence-recorded", absence.id, absence.person)]
    for cover in filter(None, (absence.cover, *called)):
        kinds = ("absence-recorded", "cover-requested", "mandate-answered")
        keys += [make_key(kind, cover, absence.person) for kind in kinds]
    for key in keys:
        message = tx.message(key)
        if message is not None and "apologies" in message.data:
            tx.amend_message(message.key, describe_missed_meetings(tx, absence))


def on_record(tx: Transaction, mandate: Mandate) -> dict[str, object]:
    """Return a mandate's data for the audit log. A proxy's instruction is logged as a commitment, like a ballot."""
    return {
        "mandate": mandate.id,
        "kind": mandate.kind.value,
        "seat": mandate.seat,
        "person": mandate.person,
        "holder": mandate.holder,
        "instruction": tx.text(mandate.instruction.value) if mandate.instruction else None,
        "authority": mandate.authority,
        "place": mandate.rank,
        "meeting": mandate.meeting,
        "begins_at": mandate.begins_at.isoformat() if mandate.begins_at else None,
        "ends_at": mandate.ends_at.isoformat() if mandate.ends_at else None,
        **_describe_origin(mandate),
        **({"exceptions": sorted(mandate.exception_ids)} if mandate.exceptions else {}),
    }


def _describe_origin(mandate: Mandate) -> dict[str, object]:
    facts = {"only_when_away": mandate.only_when_away, "presumed": mandate.presumed, "recorded_by": mandate.recorded_by}
    facts |= {"called_for": mandate.called_for, "item": mandate.item, "takes_over": mandate.takes_over}
    facts |= {"by_members": mandate.by_members}
    return {name: value for name, value in facts.items() if value}


def told_of(tx: Transaction, body: Body, mandate: Mandate) -> dict[str, object]:
    """Return the data from which a message about a mandate is rendered. It never includes a proxy's instruction."""
    terms = tx.terms(body.terms)
    meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
    rule = terms.alternates if mandate.kind is MandateKind.ALTERNATE else terms.proxies
    data: dict[str, object] = {
        "mandate": mandate.id,
        "kind": mandate.kind.value,
        "state": (OfferState.ENDED if has_lapsed(tx, mandate) else mandate.state).value,
        "seat": terms.seat(mandate.seat).shown_title if mandate.seat in terms.seat_by_id else mandate.seat,
        "person": mandate.person,
        "given_by": mandate.given_by,
        "name": _get_name(tx, mandate.person),
        "member": _get_name(tx, mandate.given_by),
        "body": body.name,
        "body_id": body.id,
        "meeting_id": mandate.meeting or "",
        "words": dict(terms.words),
        "zone": terms.time_zone,
        "clause": rule.clause if rule else "",
        "free": mandate.kind is MandateKind.PROXY and mandate.instruction is None,
        **_describe_origin(mandate),
        **({"has_powers": True} if _gives_powers(terms, mandate) else {}),
    }
    if mandate.kind is MandateKind.ALTERNATE and are_deputies_voteless(terms):
        data["authority"] = False
    elif mandate.authority is not None:
        data["authority"] = mandate.authority
    if (
        mandate.kind is MandateKind.ALTERNATE
        and data.get("authority") is not False
        and (limit := get_deputy_limit(terms))
    ):
        data["limit"] = limit
    if has_lodged_votes(tx, mandate):
        data["has_votes"] = True
    if mandate.why == RENEWED:
        data["ended_as"] = RENEWED
    if mandate.item and (item := tx.item(mandate.item)) is not None and item.confidential is None:
        data["item_title"] = item.title
    if mandate.why == NOT_NEEDED and mandate.meeting and has_other_cover(tx, mandate):
        data["has_other_cover"] = True
    if left_out := list_meetings_left_out(tx, mandate):
        data["left_out"] = " ".join(held_at.isoformat() for held_at in left_out)
    if data["free"]:
        data |= _describe_precedence(tx, terms, mandate)
    moments = {
        "held_at": meeting.held_at if meeting else None,
        "begins_at": mandate.begins_at,
        "ends_at": mandate.ends_at,
    }
    return data | {name: at.isoformat() for name, at in moments.items() if at is not None}


def _gives_powers(terms: Terms, mandate: Mandate) -> bool:
    is_period = mandate.kind is MandateKind.ALTERNATE and mandate.begins_at is not None
    return is_period and terms.chairs_deputy is not None and mandate.seat in terms.may_preside


def has_other_cover(tx: Transaction, mandate: Mandate) -> bool:
    """Return whether a deputy still covers another period for the same member."""
    current = list_current_cover(tx, mandate.body, mandate.kind) if mandate.is_for_absence else []
    others = (other for other in current if other.begins_at and other.id != mandate.id)
    return any((other.person, other.given_by) == (mandate.person, mandate.given_by) for other in others)


def _describe_precedence(tx: Transaction, terms: Terms, proxy: Mandate) -> dict[str, bool]:
    """Return the message data that says what other cover could come before a free proxy."""
    current = list_current_cover(tx, proxy.body, MandateKind.PROXY)
    others = (other for other in current if other.seat == proxy.seat and other.id != proxy.id)
    return {
        "follows_deputy": terms.alternates is not None and not are_deputies_voteless(terms),
        "has_overlap": any(meet(tx, span_of(other), span_of(proxy)) for other in others),
    }


def _get_name(tx: Transaction, person: str) -> str:
    user = tx.person(person)
    return user.name if user is not None else ""


def retire_lapsed_requests(tx: Transaction, body_id: str) -> None:
    """Take the buttons off both people's copies of each request that can no longer be answered."""
    body = tx.body(body_id)
    for mandate in list_cover_requests(tx, body_id, lapsed=True):
        if body is not None:
            tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=True)
            refresh_mandate_messages(tx, body, mandate)


def retire_past_cover(tx: Transaction, body: str, *, meeting: str = "", member: str = "") -> None:
    """Update, once, each message that still offers to end or replace cover that is over. Nothing new is sent."""
    retire_lapsed_requests(tx, body)
    for mandate in list_past_cover(tx, body, meeting=meeting, member=member):
        _retire_messages(tx, mandate)


def retire_replaced_requests(tx: Transaction, new: Mandate) -> None:
    """Remove Ask someone else from a member's messages, once they have asked someone for all of that time."""
    span = span_of(new)
    for old in list_failed_cover(tx, new.body, new.seat):
        is_covered = meet(tx, span_of(old), span) and not is_cut_short(tx, span_of(old), span)
        if is_covered or (old.only_when_away and new.only_when_away):
            _retire_messages(tx, old)


def _retire_messages(tx: Transaction, mandate: Mandate) -> None:
    for sent in _list_sent(tx, mandate):
        if not sent.data.get("has_ended"):
            data = {**sent.data, "has_ended": True, "has_other_cover": has_other_cover(tx, mandate)}
            tx.post(sent.kind, body=mandate.body, to=sent.to, key=sent.key, data=data, share=True)


def restore_cover_messages(tx: Transaction, body: Body, meeting: str) -> None:
    """Show cover as current again, after a meeting whose date had passed is rescheduled."""
    for mandate in list_current_cover(tx, body.id):
        for sent in _list_sent(tx, mandate) if mandate.meeting == meeting else ():
            if sent.data.get("has_ended"):
                data = {**sent.data, **told_of(tx, body, mandate), "has_ended": False}
                tx.post(sent.kind, body=body.id, to=sent.to, key=sent.key, data=data, share=True)


def _list_sent(tx: Transaction, mandate: Mandate) -> list[OutboxMessage]:
    keys = (
        make_key(kind, mandate.id, mandate.person if kind == "mandate-offer" else mandate.given_by)
        for kind in _KINDS_WITH_BUTTONS.get(mandate.state, ())
    )
    return list(filter(None, map(tx.message, keys)))


def offer_change(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """Ask a member, once, whether their standing deputy should act only when they are away."""
    if mandate.kind is MandateKind.ALTERNATE and mandate.is_standing and not mandate.change_offered:
        tx.update_mandate(mandate.id, change_offered=True)
        tx.log(body.id, "slack:alternate:change-offered", {"mandate": mandate.id})
        tell_mandate(tx, "standing-question", body, mandate, mandate.given_by)


def refresh_mandate_messages(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """Update the member's copy of their request, and the messages about any apologies that it covers."""
    if tx.posted_at(make_key("cover-requested", mandate.id, mandate.given_by)) is not None:
        tell_mandate(tx, "cover-requested", body, mandate, mandate.given_by, anew=True)
    follow_cover(tx, body.id, mandate.given_by)
    for meeting in tx.meetings_at_hand(body.id):
        if not lasts(mandate, meeting.held_at, meeting.id):
            continue
        tx.changed(meeting=meeting.id)  # A request can lapse with nothing stored.
        is_current = meeting.held_at > tx.now() - timedelta(days=1)
        if (is_current or has_lapsed(tx, mandate)) and (facts := load_meeting(tx, meeting.id, lock=False)):
            update_proxy_notices(tx, facts, mandate)


def update_own_message(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """Update the message that told a member of their holder's acceptance, whose button depends on their votes."""
    is_sent = tx.has_message(make_key("mandate-answered", mandate.id, mandate.given_by))
    if is_sent and mandate.holder and mandate.state is OfferState.ACCEPTED:
        tell_mandate(tx, "mandate-answered", body, mandate, mandate.given_by, anew=True)


def get_confirmation_kind(mandate: Mandate) -> str:
    """Return the kind of message that confirms new cover to its member. A named deputy is not asked first."""
    return "mandate-answered" if mandate.presumed else "cover-requested"


def tell_mandate(
    tx: Transaction, kind: str, body: Body, mandate: Mandate, person: str, *, anew: bool = False, **more: object
) -> None:
    """Queue a message about a mandate to one person. With `anew`, update the existing message instead."""
    if mandate.begins_at and not mandate.ended_at and kind == get_confirmation_kind(mandate):
        absences = list_absences(tx, body.id, mandate.given_by)
        if absence := next(
            (away for away in absences if away.id == mandate.called_for or away.cover == mandate.id), None
        ):
            more |= describe_missed_meetings(tx, absence)
    tx.post(
        kind,
        body=body.id,
        to=person,
        key=make_key(kind, mandate.id, person),
        data={**told_of(tx, body, mandate), "to": person, **more},
        share=anew,
    )


# Warn members that the holder of their free proxy will be away for votes between meetings.
# The proxy stays in place, because recording an absence must not let an officer take away someone else's vote.


def find_givers_at_risk(tx: Transaction, body: Body, holder: str, absence: Span) -> set[str]:
    """Return the members whose free proxy the holder has yet to cast, and could miss in this absence."""
    uncast = (proxy for vote in _list_missed_votes(tx, body, absence) for proxy in _list_uncast(tx, vote, holder))
    return {proxy.lodged_by for proxy in uncast} | {m.given_by for m in _list_periods(tx, body, holder, absence)}


def warn_of_absence(tx: Transaction, body: Body, holder: str, absence: Span) -> bool:
    """Warn those whose proxy is for a vote that closes in a period, or overlaps it. Return whether there are any."""
    warned = [warn_of_missed_vote(tx, vote, holder) for vote in _list_missed_votes(tx, body, absence)]
    mandates = _list_periods(tx, body, holder, absence)
    begins, ends = (at.isoformat() if at else "" for at in (absence.begins_at, absence.ends_at))
    for mandate in mandates:
        data = {**told_of(tx, body, mandate), "begins_at": begins, "ends_at": ends}
        notify_about_body(tx, "proxy-period-at-risk", body, mandate.given_by, tx.new_id(), data=data)
    return any(warned) or bool(mandates)


def warn_of_missed_vote(tx: Transaction, vote: Decision, holder: str) -> bool:
    """Warn each member whose proxy on this vote is not yet cast, once. Return whether there are any."""
    proxies = _list_uncast(tx, vote, holder)
    for proxy in proxies:
        notify(tx, "proxy-at-risk", vote, proxy.lodged_by, proxy.id, data={"proxy": proxy.id})
    return bool(proxies)


def _list_missed_votes(tx: Transaction, body: Body, absence: Span) -> list[Decision]:
    return [
        vote
        for vote in tx.unsettled(body.id)
        if absence.begins_at and vote.closes_at
        if absence.begins_at < vote.closes_at <= (absence.ends_at or vote.closes_at)
    ]


def _list_uncast(tx: Transaction, vote: Decision, holder: str) -> list[LodgedProxy]:
    if vote.channel is Channel.MEETING or check_timing("nomination", vote, tx.now()) is not None:
        return []
    cast = {choice.proxy for choice in tx.proxy_votes(vote.id)}
    proxies = (proxy for proxy in tx.proxies(vote.id) if proxy.state is OfferState.ACCEPTED and proxy.id not in cast)
    return [proxy for proxy in proxies if proxy.holder_person == holder and proxy.instruction is None]


def _list_periods(tx: Transaction, body: Body, holder: str, absence: Span) -> list[Mandate]:
    return [
        mandate
        for mandate in list_current_cover(tx, body.id, MandateKind.PROXY)
        if mandate.person == holder and mandate.meeting is None and mandate.instruction is None
        if absence.begins_at and meet(tx, span_of(mandate), absence)
    ]
