"""Let the members name a deputy for a Chair who is away and has none. The secretary asks them about one person.

The entries are `CoverChoice` rows whose subject is the committee, so at most one request is open.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.facts.findings import Finding, Refusal
from bot.services.alternates.mandate_periods import Span
from bot.services.alternates.mandates import People, candidates, cannot_act, end, offer_mandate, record_choice, seat_in
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import check_role
from bot.services.participants.body_roles import roles_in
from bot.services.participants.cover import NOT_NEEDED, list_absences, list_cover_at, list_cover_requests
from bot.services.shared_writes.messages import list_members, notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Mandate, MandateKind
from storage.facts.absences import CoverAnswer, CoverChoice
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

REQUEST, RECEIPT = "deputy-proposed", "deputy-proposal-sent"
OPEN, NAMED, CLOSED = "open", "named", "closed"


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposeDeputy:
    act: Act
    body: str
    person: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerProposedDeputy:
    """With `agrees` False, a member takes their agreement back."""

    act: Act
    body: str
    proposal: str
    agrees: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DeputyProposed:
    request: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposingBrief:
    """What the secretary's form shows. `chair` is a name."""

    body: Body
    chair: str
    needed: int
    people: People


@dataclass(frozen=True, slots=True)
class _Gap:
    """The absent Chair, and the rest of their absence."""

    chair: str
    seat: str
    span: Span


def _find_gap(tx: Transaction, body: Body) -> _Gap | None:
    """Return the Chair's present absence, if no deputy covers it and the terms let the members name one."""
    terms, now = tx.terms(body.terms), tx.now()
    if terms.chairs_deputy is None or not terms.chairs_deputy.named_by_members or terms.alternates is None:
        return None
    chair = tx.holders(body.id).get(terms.chair or "") or ""
    ends = [absence.ends_at for absence in list_absences(tx, body.id, chair) if absence.includes(now)]
    deputies = list_cover_at(tx, body.id, now, MandateKind.ALTERNATE) if ends else []
    if not ends or any(cover.given_by == chair and cover.begins_at for cover in deputies):
        return None
    seat = seat_in(tx, body, terms, chair)
    ends_at = None if None in ends else max(filter(None, ends))
    return None if isinstance(seat, Finding) else _Gap(chair, seat, Span(begins_at=now, ends_at=ends_at))


def can_members_name_deputy(tx: Transaction, body: Body) -> bool:
    return _find_gap(tx, body) is not None


def can_propose_deputy(tx: Transaction, body: Body) -> bool:
    """Return whether the acting user can now ask the members to name the Chair's deputy."""
    return isinstance(_check_proposer(tx, body), _Gap)


def _check_proposer(tx: Transaction, body: Body) -> _Gap | Finding:
    finding = check_role("deputy-proposal", roles_in(tx, body, tx.act.person), tx.terms(body.terms))
    return finding or _find_gap(tx, body) or Finding(code="no-deputy-needed", met=False, reading="state")


def read_proposing_form(tx: Transaction, query: ProposeDeputy) -> ProposingBrief | Finding:
    if (body := tx.body(query.body)) is None:
        return refuse_unknown("no-such-body").finding
    if isinstance(gap := _check_proposer(tx, body), Finding):
        return gap
    people = candidates(tx, body.id, gap.seat)
    return ProposingBrief(body=body, chair=_get_name(tx, gap.chair), needed=_count_needed(tx, body), people=people)


def propose_deputy(tx: Transaction, command: ProposeDeputy) -> DeputyProposed | Refusal | FieldErrors:
    """Ask the members to name someone. This replaces an earlier request, and their choice if it is yet to accept."""
    if (body := tx.body(command.body)) is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    if isinstance(gap := _check_proposer(tx, body), Finding):
        return refuse_in(tx, "deputy-proposal", gap, body=body.id)
    if (finding := _check_candidate(tx, body, gap, command.person)) is not None:
        return FieldErrors(errors={"person": finding})
    _withdraw(tx, body)
    record_choice(tx, body.id, gap.chair, body.id, CoverAnswer.PROPOSED, deputy=command.person)
    entries = _list_open_entries(tx, body)
    data = {"request": entries[0].id, "given_by": gap.chair, "person": command.person}
    tx.log(body.id, "slack:alternate:proposed", data)
    _tell(tx, body, entries, OPEN)
    return DeputyProposed(request=entries[0].id)


def _check_candidate(tx: Transaction, body: Body, gap: _Gap, person: str) -> Finding | None:
    return cannot_act(tx, body, gap.seat, person, gap.span, ignoring=[offer.id for offer in _list_offers(tx, body)])


def answer_proposed_deputy(tx: Transaction, command: AnswerProposedDeputy) -> DeputyProposed | Refusal:
    """Record a member's answer. Once more than half of the members in post agree, the deputy is asked to accept."""
    if (body := tx.body(command.body)) is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    finding = check_role("deputy-agreement", roles_in(tx, body, tx.act.person), tx.terms(body.terms))
    if finding is not None:
        return refuse_in(tx, "deputy-agreement", finding, body=body.id)
    close_needless_request(tx, body)
    entries, gap = _list_open_entries(tx, body), _find_gap(tx, body)
    if gap is None or not entries or entries[0].id != command.proposal:
        return refuse_in(
            tx, "deputy-agreement", Finding(code="request-closed", met=False, reading="state"), body=body.id
        )
    answer = CoverAnswer.AGREED if command.agrees else CoverAnswer.NOT_AGREED
    record_choice(tx, body.id, gap.chair, body.id, answer, deputy=entries[0].deputy)
    tx.log(body.id, "slack:alternate:proposal-answered", {"request": command.proposal, "agrees": command.agrees})
    entries = _list_open_entries(tx, body)
    if len(_list_agreeing(tx, body, entries)) < _count_needed(tx, body):
        _tell(tx, body, entries, OPEN, only=tx.act.person)
    else:
        _ask_deputy(tx, body, gap, entries)
    return DeputyProposed(request=command.proposal)


def _ask_deputy(tx: Transaction, body: Body, gap: _Gap, entries: list[CoverChoice]) -> None:
    """Only the Chair could delegate authority to vote, where the terms need that."""
    request = entries[0]
    _close(tx, body, entries, NAMED)
    cover = Mandate(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        kind=MandateKind.ALTERNATE,
        seat=gap.seat,
        person=request.deputy or "",
        given_by=gap.chair,
        given_at=tx.now(),
        authority=False if asks_for_authority(tx.terms(body.terms)) else None,
        begins_at=gap.span.begins_at,
        ends_at=gap.span.ends_at,
        recorded_by=request.said_by,
        by_members=True,
    )
    data = {"request": request.id, "mandate": cover.id, "agreed_by": _list_agreeing(tx, body, entries)}
    tx.log(body.id, "slack:alternate:agreed", data)
    offer_mandate(tx, body, cover, "slack:alternate:named")


def close_needless_request(tx: Transaction, body: Body) -> None:
    """Withdraw the request, and any offer that it led to, once the Chair is back, has left or has a deputy."""
    if tx.terms(body.terms).chairs_deputy is None and not _list_offers(tx, body):
        return
    gap, entries = _find_gap(tx, body), _list_open_entries(tx, body)
    if gap is None or (
        entries and (entries[0].member != gap.chair or _check_candidate(tx, body, gap, entries[0].deputy or ""))
    ):
        _withdraw(tx, body)


def _withdraw(tx: Transaction, body: Body) -> None:
    if entries := _list_open_entries(tx, body):
        tx.log(body.id, "slack:alternate:proposal-closed", {"request": entries[0].id})
        _close(tx, body, entries, CLOSED)
    for offer in _list_offers(tx, body):
        end(tx, body, offer, NOT_NEEDED)


def _close(tx: Transaction, body: Body, entries: list[CoverChoice], state: str) -> None:
    record_choice(tx, body.id, entries[0].member, body.id, CoverAnswer.CLOSED)
    _tell(tx, body, entries, state)


def _list_offers(tx: Transaction, body: Body) -> list[Mandate]:
    return [offer for offer in list_cover_requests(tx, body.id) if offer.by_members]


def _list_open_entries(tx: Transaction, body: Body) -> list[CoverChoice]:
    """Return the open request, followed by its answers. The list is empty if there is none."""
    entries: list[CoverChoice] = []
    for entry in tx.cover_choices([body.id]):
        entries = [] if entry.answer is CoverAnswer.CLOSED else [*entries, entry]
    return entries


def find_awaited_answers(tx: Transaction, body: Body) -> tuple[CoverChoice, tuple[str, ...]] | None:
    """Return the open request, with the members who are asked and have not agreed."""
    if _find_gap(tx, body) is None or not (entries := _list_open_entries(tx, body)):
        return None
    settled = {entries[0].member, *_list_agreeing(tx, body, entries)}
    return entries[0], tuple(member for member in list_members(tx, body.id) if member not in settled)


def _list_agreeing(tx: Transaction, body: Body, entries: list[CoverChoice]) -> list[str]:
    latest = {entry.said_by: entry.answer for entry in entries[1:]}
    return [member for member in list_members(tx, body.id) if latest.get(member) is CoverAnswer.AGREED]


def _count_needed(tx: Transaction, body: Body) -> int:
    return len(list_members(tx, body.id)) // 2 + 1


def _tell(tx: Transaction, body: Body, entries: list[CoverChoice], state: str, *, only: str = "") -> None:
    """Send or update the members' requests and the secretary's copy, which alone has the count."""
    request, agreeing, data = entries[0], _list_agreeing(tx, body, entries), _describe(tx, body, entries[0], state)
    for member in [only] if only else list_members(tx, body.id):
        if tx.has_message(make_key(REQUEST, request.id, member)) or (state == OPEN and member != request.member):
            own = {**data, "agrees": member in agreeing}
            notify_about_body(tx, REQUEST, body, member, request.id, data=own, anew=True)
    notify_about_body(tx, RECEIPT, body, request.said_by, request.id, data={**data, "count": len(agreeing)}, anew=True)


def describe_own_request(tx: Transaction, body: Body, request: str) -> Mapping[str, object]:
    """Return the data of the acting member's request. One who joined after it was sent has no message of their own."""
    if (sent := tx.message(make_key(REQUEST, request, tx.act.person))) is not None:
        return sent.data
    awaited = find_awaited_answers(tx, body)
    return _describe(tx, body, awaited[0], OPEN) if awaited and tx.act.person in awaited[1] else {}


def _describe(tx: Transaction, body: Body, request: CoverChoice, state: str) -> dict[str, object]:
    return {
        "request": request.id,
        "state": state,
        "body": body.name,
        "body_id": body.id,
        "given_by": request.member,
        "member": _get_name(tx, request.member),
        "person": request.deputy,
        "name": _get_name(tx, request.deputy or ""),
        "needed": _count_needed(tx, body),
    }


def _get_name(tx: Transaction, person: str) -> str:
    return user.name if (user := tx.person(person)) else ""
