"""Apply mandates to decisions, so that deputies and proxies can vote, including on votes that are already open."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless
from bot.rules.conduct.votes import find_barring_seat, may_give_proxy
from bot.rules.facts.record import Capacity, Channel
from bot.services.alternates.vote_cover import (
    ALTERNATE_ACTS,
    end_nomination,
    end_proxies,
    end_proxy,
    map_endings,
    nominations_for,
    proxies_of,
)
from bot.services.checks.permissions import check_timing
from bot.services.interests.suggestions import suggest_to_alternate
from bot.services.matters.headings import find_motion_scope
from bot.services.participants.body_roles import may_sit
from bot.services.participants.cover import (
    MEETING_LENGTH,
    NOT_NEEDED,
    drop_wider_proxies,
    is_in_force,
    lasts,
    list_cover_at,
    list_cover_moments,
    list_meeting_cover,
    list_register,
)
from bot.services.participants.decision_roles import get_seat_holders
from bot.services.participants.meeting_facts import carry_proxy, date_decision, map_carried_seats
from bot.services.participants.meeting_roles import list_ended_since, load_meeting
from bot.services.participants.proxy_instructions import add_unheld, apply_instructions, load_instructions
from bot.services.participants.recusals import Recusals, list_asked_about, recusals_on
from bot.services.participants.seats import judged_as_of, reseat_cover
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.set_aside_votes import apply_deputy_limit
from storage.facts import (
    Act,
    Decision,
    DecisionState,
    LodgedProxy,
    Mandate,
    MandateKind,
    Nomination,
    OfferState,
    Tabled,
)
from storage.transaction import Transaction

LIMIT = 200
"""The maximum number of a body's open decisions that are searched."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginMandates:
    """`body` is the body's ID."""

    act: Act
    body: str


def carry_over(tx: Transaction, decision: Decision, meeting: str | None = None, *, set_aside: bool = False) -> None:
    """Create a decision's nominations and proxies from the mandates in force when it opened.

    Call this when it opens, and again with `meeting` if it is put to one. They last until the decision closes, the
    mandate is ended or, between meetings, its period is over. A motion that is entered after its meeting gets those
    that were in force at the meeting. With `set_aside`, the proxies that have an instruction cast no vote on it.
    """
    if tx.terms_on(decision).channels[decision.channel].alone:
        return
    tx.lock_mandates(decision.body)
    holders = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
    sitting = tx.sitting_now(decision.body) if decision.channel is Channel.MEETING else None
    held = tx.meeting(sitting) if sitting else None
    at = judged_as_of(held, decision.opened_at) if held else decision.opened_at
    mandates = list_cover_at(tx, decision.body, at, meeting=meeting)
    if held is not None:
        mandates = [mandate for mandate in mandates if held.id not in mandate.exception_ids]
        mandates += [m for m in list_ended_since(tx, held, tx.sitting(held.id)) if m.kind is MandateKind.PROXY]
        mandates = add_unheld(tx, mandates, held, holders)
    mandates = drop_wider_proxies(mandates)
    if held is not None and meeting is None:  # How a proxy votes depends on the item, which is not known yet.
        mandates = [mandate for mandate in mandates if mandate.kind is not MandateKind.PROXY]
    _apply_mandates(tx, decision, holders, _instruct(tx, decision, mandates), decision.opened_at, set_aside=set_aside)
    _note_withdrawals(tx, decision, reseat_cover(tx, mandates, holders))
    call_named_deputies(tx, decision)


def renew_proxy(tx: Transaction, motion: Decision, mandate: Mandate) -> None:
    """Apply a proxy to a motion again, after its instruction on that item has changed."""
    (mandate,) = _carry_cover(tx, motion, [mandate])
    end_proxies(tx, motion, mandate.seat, "replaced")
    holders = {elector.seat: elector.person for elector in tx.electorate(motion.id)}
    earlier = frozenset(proxy.id for proxy in tx.proxies(motion.id) if proxy.mandate == mandate.id)
    _apply_mandates(tx, motion, holders, _instruct(tx, motion, [mandate]), tx.now(), renewable=earlier)
    _note_withdrawals(tx, motion, [mandate])


def _note_withdrawals(tx: Transaction, motion: Decision, mandates: Iterable[Mandate]) -> None:
    """Keep each vote that only an officer says was withdrawn, so that a result which depends on that can wait."""
    proxies = _carry_cover(tx, motion, [mandate for mandate in mandates if mandate.kind is MandateKind.PROXY])
    tabled = tx.tabled(motion.id) if proxies and motion.channel is Channel.MEETING else None
    if tabled is None:
        return
    scope = find_motion_scope(tx, tabled)
    for mandate in proxies:
        if withdrawn := load_instructions(tx, mandate, tabled.meeting).find_withdrawn(scope):
            proxy = LodgedProxy(
                team=motion.team,
                id=tx.new_id(),
                decision=motion.id,
                grantor=mandate.seat,
                holder="",
                holder_person="",
                instruction=None,
                lodged_by=mandate.given_by,
                lodged_at=tx.now(),
                state=OfferState.ENDED,
                mandate=mandate.id,
                unconfirmed_from=withdrawn,
                is_binding=True,
            )
            tx.add(proxy)


def _reseat(tx: Transaction, decision: Decision, mandates: Iterable[Mandate]) -> list[Mandate]:
    holders = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
    return _carry_cover(tx, decision, reseat_cover(tx, mandates, holders))


def _carry_cover(tx: Transaction, decision: Decision, mandates: list[Mandate]) -> list[Mandate]:
    """Move cover to the seat in which its member counts. At a meeting, a deputy's seat follows the attendance."""
    if not mandates:
        return mandates
    holders = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
    seconds = map_carried_seats(tx.terms_on(decision), decision, holders)
    if seconds and decision.channel is not Channel.MEETING:
        mandates = [replace(mandate, seat=seconds.get(mandate.seat, mandate.seat)) for mandate in mandates]
    return [carry_proxy(mandate, seconds) for mandate in mandates]


def _instruct(tx: Transaction, decision: Decision, mandates: Iterable[Mandate]) -> list[Mandate]:
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    if tabled is None:
        return list(mandates)
    return apply_instructions(tx, mandates, tabled.meeting, find_motion_scope(tx, tabled))


def _has_member_come(tx: Transaction, decision: Decision, mandate: Mandate) -> bool:
    """Return whether a member who asked a deputy to cover is at the meeting after all, and so acts in person."""
    meeting = tx.sitting_now(decision.body) if decision.channel is Channel.MEETING else None
    facts = load_meeting(tx, meeting, lock=False) if meeting else None
    return facts is not None and facts.there.get(mandate.seat) == mandate.given_by


def call_named_deputies(tx: Transaction, decision: Decision) -> list[Mandate]:
    """Give a vote between meetings to the first named deputy of each member for whom a ruling lets a deputy vote."""
    seats = recusals_on(tx, decision.id).for_alternates if decision.channel is Channel.REMOTE else ()
    if not seats:
        return []
    called = []
    declined = {(n.seat, n.person) for n in tx.nominations(decision=decision.id) if n.state is OfferState.DECLINED}
    for mandate in _reseat(tx, decision, list_register(tx, decision.body)):
        is_free = mandate.seat in seats and not nominations_for(tx, decision, mandate.seat)
        is_free = is_free and (mandate.seat, mandate.person) not in declined
        if is_free and mandate.authority is not False and _is_needed(tx, decision, mandate):
            holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
            renewable = list_ended_by_rulings(tx, decision) | list_ended_for(tx, decision, "replaced")
            called += _apply_mandates(tx, decision, holders, [mandate], tx.now(), renewable=renewable)
    return called


def _release_named_deputies(tx: Transaction, decision: Decision, seats: frozenset[str]) -> None:
    """Take a vote back from the named deputies of these seats, unless they have cast it. Other cover then applies."""
    for seat in sorted(seats):
        ballot = tx.live_ballot(decision.id, seat)
        if ballot is not None and ballot.capacity is Capacity.ALTERNATE:
            continue
        named = {
            mandate.id for mandate in _reseat(tx, decision, list_register(tx, decision.body)) if mandate.seat == seat
        }
        for nomination in (n for n in nominations_for(tx, decision, seat) if n.mandate in named):
            end_nomination(tx, decision, nomination, "ruling-changed")
            cover = _reseat(tx, decision, list_cover_at(tx, decision.body, tx.now()))
            _join_vote(tx, decision.id, [mandate for mandate in cover if mandate.seat == seat])


def join_open_votes(tx: Transaction, body: str) -> None:
    """Apply the mandates now in force to open votes between meetings, for seats that have not voted yet.

    Motions at meetings are skipped, because attendance decides who votes. The caller must lock the body's mandates.
    """
    mandates = list_cover_at(tx, body, tx.now())
    if not mandates and not list_register(tx, body):
        return
    listed = tx.decisions(body=body, state=DecisionState.OPEN, limit=LIMIT)
    for decision_id in sorted(vote.id for vote in listed if vote.channel is not Channel.MEETING):
        _join_vote(tx, decision_id, mandates)


def leave_vote(tx: Transaction, decision_id: str, cover: Mandate) -> None:
    """Take an open vote back from a deputy whose cover now leaves it out, unless they have cast it."""
    if (decision := tx.lock_decision(decision_id, exclusive=True)) is None:
        return
    for nomination in tx.nominations(decision=decision_id):
        is_live = nomination.mandate == cover.id and nomination.state in LIVE_OFFER_STATES
        if is_live and tx.live_ballot(decision_id, nomination.seat) is None:
            end_nomination(tx, decision, nomination, NOT_NEEDED)


def rejoin_vote(tx: Transaction, decision_id: str, cover: Mandate) -> None:
    """Give an open vote to a deputy whose cover no longer leaves it out."""
    if is_in_force(cover, tx.now()):
        earlier = (n for n in tx.nominations(decision=decision_id) if n.mandate == cover.id)
        _join_vote(tx, decision_id, [cover], frozenset(n.id for n in earlier if n.state is OfferState.ENDED))


def _join_vote(
    tx: Transaction, decision_id: str, mandates: list[Mandate], renewable: frozenset[str] = frozenset()
) -> None:
    decision = tx.lock_decision(decision_id, exclusive=True)
    now = tx.now()
    if decision is None or decision.state is not DecisionState.OPEN or (decision.closes_at or now) <= now:
        return
    holders = get_seat_holders(tx, decision, tx.electorate(decision_id))
    mandates = _carry_cover(tx, decision, reseat_cover(tx, drop_wider_proxies(mandates), holders))
    needed = [mandate for mandate in mandates if _is_needed(tx, decision, mandate)]
    carried = _apply_mandates(tx, decision, holders, needed, now, renewable=renewable)
    carried += call_named_deputies(tx, decision)
    for mandate in carried:
        if mandate.kind is MandateKind.ALTERNATE:
            suggest_to_alternate(tx, decision, mandate.person, now)


def apply_period_proxies(tx: Transaction, vote: Decision) -> None:
    """Give an open vote between meetings to each member's narrowest proxy for a period, unless other cover has it.

    It takes over from a wider one that has not been cast, and comes back when narrower cover stops.
    """
    if not _list_unapplied_proxies(tx, vote):
        return
    tx.lock_mandates(vote.body)
    vote = tx.lock_decision(vote.id, exclusive=True) or vote
    mandates = _list_unapplied_proxies(tx, vote)
    for mandate in mandates:
        for wider in proxies_of(tx, vote, mandate.seat):
            end_proxy(tx, vote, wider, "replaced")
    holders = get_seat_holders(tx, vote, tx.electorate(vote.id))
    _apply_mandates(tx, vote, holders, mandates, tx.now(), renewable=_list_displaced(tx, vote))


def _list_unapplied_proxies(tx: Transaction, vote: Decision) -> list[Mandate]:
    if vote.channel is not Channel.REMOTE or check_timing("proxy", vote, tx.now()) is not None:
        return []
    in_force = drop_wider_proxies(list_cover_at(tx, vote.body, tx.now(), MandateKind.PROXY))
    if not in_force:
        return []
    cast, unapplied = {choice.proxy for choice in tx.proxy_votes(vote.id)}, []
    for mandate in _reseat(tx, vote, in_force):
        live = proxies_of(tx, vote, mandate.seat)
        if any(proxy.mandate in (None, mandate.id) or proxy.instruction or proxy.id in cast for proxy in live):
            continue
        earlier = {proxy.id for proxy in tx.proxies(vote.id) if proxy.mandate == mandate.id}
        if _is_needed(tx, vote, mandate) and (not earlier or earlier <= _list_displaced(tx, vote)):
            unapplied.append(mandate)
    return unapplied


def _list_displaced(tx: Transaction, vote: Decision) -> frozenset[str]:
    """Return the IDs of the proxies that gave way to narrower cover."""
    return list_ended_for(tx, vote, "replaced", ALTERNATE_ACTS)


def restore_mandates(tx: Transaction, decision: Decision, earlier: Recusals) -> None:
    """Apply again each deputy and proxy that the `earlier` rulings stopped and the present ones allow.

    At a meeting this covers only proxies, because attendance decides who deputises there.
    """
    ruled = recusals_on(tx, decision.id)
    if ruled == earlier or tx.terms_on(decision).channels[decision.channel].alone:
        return
    tabled, now = tx.tabled(decision.id), tx.now()
    meeting = tabled.meeting if tabled else None
    cover = list(tx.mandates(decision.body))
    if meeting is not None and (held := tx.meeting(meeting)) is not None:
        seated = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
        cover += [m for m in add_unheld(tx, list_meeting_cover(tx, held), held, seated) if not m.person]
    put_at = date_decision(tx, decision, decision.opened_at)
    cover = drop_wider_proxies(m for m in cover if (tabled and lasts(m, put_at, meeting)) or lasts(m, now, meeting))
    freed = [
        mandate
        for mandate in _instruct(tx, decision, _reseat(tx, decision, cover))
        if _is_barred(mandate, earlier) or mandate.seat in ruled.for_alternates - earlier.for_alternates
        if tabled is None or mandate.kind is MandateKind.PROXY
        if _is_needed(tx, decision, mandate)
    ]
    if freed:
        holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
        _apply_mandates(tx, decision, holders, freed, now, renewable=list_ended_by_rulings(tx, decision))
    _release_named_deputies(tx, decision, earlier.for_alternates - ruled.for_alternates)
    for mandate in call_named_deputies(tx, decision):
        suggest_to_alternate(tx, decision, mandate.person, now)


def list_ended_by_rulings(tx: Transaction, decision: Decision) -> frozenset[str]:
    return list_ended_for(tx, decision, "recused", "holder-recused", "ruling-changed")


def list_ended_for(tx: Transaction, decision: Decision, *reasons: str) -> frozenset[str]:
    """Return the IDs of the nominations and proxies that last ended for one of these reasons."""
    return frozenset(offer for offer, data in map_endings(tx, decision).items() if data.get("why") in reasons)


def begin_mandates(tx: Transaction, command: BeginMandates) -> bool:
    """Let deputies and proxies whose period of cover has just begun take part in open votes."""
    tx.lock_mandates(command.body)
    join_open_votes(tx, command.body)
    return True


def begun_since(tx: Transaction, body: str, since: datetime | None, now: datetime) -> bool:
    """Return whether a period of cover has begun, or any cover or request has expired, between `since` and `now`."""
    begun = (moment for moment in list_cover_moments(tx, body) if moment <= now)
    return any(since is None or since < moment for moment in begun)


def beginnings(tx: Transaction, body: str) -> tuple[datetime, ...]:
    """Return when each accepted period of cover begins and ends, and when each unanswered request lapses."""
    moments: list[datetime | None] = []
    for mandate in tx.mandates(body):
        if mandate.state is OfferState.ACCEPTED:
            moments += [mandate.begins_at, mandate.ends_at]
        else:
            meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
            moments.append(meeting.held_at + MEETING_LENGTH if meeting else mandate.ends_at)
    return tuple(filter(None, moments))


def _is_needed(tx: Transaction, decision: Decision, mandate: Mandate) -> bool:
    """Return whether the seat has yet to vote on the decision, and the mandate's holder could vote for it."""
    seat, person = mandate.seat, mandate.person
    if any(tx.live_ballots_for(decision.id, seat, mandate.given_by)):
        return False
    ruled = recusals_on(tx, decision.id)
    if mandate.kind is MandateKind.ALTERNATE:
        is_ruler = person in list_asked_about(tx, decision.id, seat)
        return not is_ruler and seat not in ruled.barred({seat: person}, acting=True)
    if _is_barred(mandate, ruled):
        return False
    return not any(
        nomination.mandate is None and nomination.state is OfferState.ACCEPTED
        for nomination in nominations_for(tx, decision, seat)
    )


def _apply_mandates(
    tx: Transaction,
    decision: Decision,
    holders: Mapping[str, str | None],
    mandates: Iterable[Mandate],
    at: datetime,
    *,
    renewable: frozenset[str] = frozenset(),
    set_aside: bool = False,
) -> list[Mandate]:
    """Apply mandates to a decision from the moment `at`, and return those that took effect.

    A mandate is applied once, unless the ID of its earlier nomination or proxy is in `renewable`.
    """
    applied: tuple[Nomination | LodgedProxy, ...] = (*tx.nominations(decision=decision.id), *tx.proxies(decision.id))
    applied_ids = {offer.mandate for offer in applied if offer.id not in renewable}
    ruled = recusals_on(tx, decision.id)
    pending = [
        mandate
        for mandate in _carry_cover(tx, decision, reseat_cover(tx, mandates, holders))
        if mandate.state is OfferState.ACCEPTED
        and mandate.id not in applied_ids
        and decision.id not in mandate.exception_ids
        and holders.get(mandate.seat) == mandate.given_by
        if not _is_barred(mandate, ruled)
    ]
    carried = _apply_alternates(tx, decision, holders, [m for m in pending if m.kind is MandateKind.ALTERNATE], at)
    proxies = [m for m in pending if m.kind is MandateKind.PROXY]
    carried += _apply_proxies(tx, decision, proxies, at, set_aside=set_aside)
    if carried:
        data = {"mandates": [mandate.id for mandate in carried]}
        tx.log(decision.body, "slack:mandates:carried", data, decision=decision.id)
        if decision.channel is Channel.REMOTE:
            apply_deputy_limit(tx, decision)
    return carried


def _is_barred(mandate: Mandate, ruled: Recusals) -> bool:
    """Return whether a ruling stops this deputy or proxy. A proxy with an instruction does not depend on its holder."""
    if mandate.kind is MandateKind.ALTERNATE:
        return mandate.seat in ruled.barred({mandate.seat: mandate.person}, acting=True)
    chooses = mandate.instruction is None and mandate.person in ruled.people
    return chooses or mandate.seat in ruled.barred({mandate.seat: mandate.given_by})


def _apply_alternates(
    tx: Transaction, decision: Decision, holders: Mapping[str, str | None], mandates: list[Mandate], at: datetime
) -> list[Mandate]:
    """Nominate deputies on a decision in rank order, and return the mandates used. Each gets at most one seat.

    A deputy who has no vote has a part only at a meeting, so a vote between meetings stays with the member.
    """
    is_voteless = are_deputies_voteless(tx.terms_on(decision))
    if is_voteless and decision.channel is not Channel.MEETING:
        return []
    nominated = {n.person for n in tx.nominations(decision=decision.id) if n.state in LIVE_OFFER_STATES}
    taken: dict[str, str] = {}
    carried = []
    for mandate in sorted(mandates, key=lambda mandate: mandate.rank):
        if not may_sit(tx.person(mandate.person)) or mandate.person in nominated:
            continue
        own_seats = (seat for seat, holder in holders.items() if holder == mandate.person)
        if find_barring_seat(tx.terms_on(decision), own_seats, mandate.seat) is not None:
            continue
        if taken.setdefault(mandate.person, mandate.seat) != mandate.seat:
            continue
        nomination = Nomination(
            team=decision.team,
            id=tx.new_id(),
            body=decision.body,
            decision=decision.id,
            seat=mandate.seat,
            person=mandate.person,
            nominated_by=mandate.given_by,
            nominated_at=at,
            state=OfferState.ACCEPTED,
            answered_at=mandate.answered_at,
            mandate=mandate.id,
            authority=mandate.authority,
            standing=mandate.is_standing or _has_member_come(tx, decision, mandate),
        )
        tx.add(nomination)
        if not is_voteless and is_asked_to_vote(decision, nomination) and mandate.seat in tx.terms_on(decision).voters:
            data = {"nomination": nomination.id, "accepted": True}
            notify(tx, "alternate-answered", decision, nomination.person, nomination.id, data=data)
        carried.append(mandate)
    return carried


def is_asked_to_vote(decision: Decision, nomination: Nomination) -> bool:
    """Return whether a deputy gets the vote with its buttons when their nomination is applied to a decision.

    At a meeting, a deputy is asked only once they are marked as present.
    """
    return nomination.authority is not False and decision.channel is not Channel.MEETING


def _apply_proxies(
    tx: Transaction, decision: Decision, mandates: list[Mandate], at: datetime, *, set_aside: bool
) -> list[Mandate]:
    """Lodge proxies on a decision in the order in which they were given, and return the mandates used.

    Each seat gives at most one, and no one holds more than the terms allow. An instructed vote needs no holder.
    """
    carried: list[Mandate] = []
    terms = tx.terms_on(decision)
    tabled = tx.tabled(decision.id) if mandates and decision.channel is Channel.MEETING else None
    for mandate in sorted(mandates, key=lambda entry: (entry.given_at, entry.id)):
        holder, live = mandate.holder or "", [p for p in tx.proxies(decision.id) if p.state in LIVE_OFFER_STATES]
        held_count = sum(proxy.holder == holder for proxy in live)
        is_allowed = bool(holder) and may_give_proxy(terms, by=mandate.seat, holder=holder, holder_has=held_count).met
        gave = any(proxy.grantor == mandate.seat for proxy in live)
        is_held = is_allowed and holder in tx.elector_seats(decision.id, mandate.person)
        if gave or not (is_held or (mandate.instruction and terms.proxies is not None)):
            continue
        proxy = LodgedProxy(
            team=decision.team,
            id=tx.new_id(),
            decision=decision.id,
            grantor=mandate.seat,
            holder=holder if is_held else "",
            holder_person=mandate.person if is_held else "",
            instruction=mandate.instruction,
            is_binding=mandate.instruction is not None,
            lodged_by=mandate.given_by,
            lodged_at=at,
            state=OfferState.ACCEPTED,
            answered_at=mandate.answered_at,
            mandate=mandate.id,
        )
        if tabled is not None:
            proxy = _add_doubts(tx, decision, proxy, tabled, set_aside=set_aside)
        tx.add(proxy)
        carried.append(mandate)
    return carried


def _add_doubts(
    tx: Transaction, motion: Decision, proxy: LodgedProxy, tabled: Tabled, *, set_aside: bool
) -> LodgedProxy:
    """Mark a proxy on a motion with what its member may have to confirm."""
    if (mandate := tx.mandate(proxy.mandate or "")) is not None:
        instructions = load_instructions(tx, mandate, tabled.meeting)
        proxy = replace(proxy, unconfirmed_from=instructions.find_unconfirmed_from(find_motion_scope(tx, tabled)))
    if not set_aside or proxy.instruction is None:
        return proxy
    data = {"proxy": proxy.id, "grantor": proxy.grantor}
    tx.log(motion.body, "slack:proxy:set-aside", data, decision=motion.id)
    return replace(proxy, state=OfferState.ENDED, set_aside_by=tx.act.person)
