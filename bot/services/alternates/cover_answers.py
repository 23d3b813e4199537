"""Record a choice about cover against the absences that it concerns. `settle_cover` then acts on it."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.services.alternates.cover_choices import record_choice
from bot.services.alternates.cover_facts import CoverFacts, load_cover_facts
from bot.services.alternates.ending_mandates import end
from bot.services.alternates.mandate_spans import Span, meet, span_of
from bot.services.alternates.settling_cover import HELD
from bot.services.common.cover import NOT_NEEDED, list_register
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.matters.interests import get_interest_id
from bot.services.people.away import list_absences
from storage.facts import Act, Body, Mandate, MandateKind
from storage.facts.absences import CoverAnswer
from storage.message_keys import make_key
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class StartHeldCover:
    """`subject` is the absence, meeting or interest that `person`, the member's named deputy, entered."""

    act: Act
    body: str
    subject: str
    person: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ComingAbsence:
    """A present or coming absence: a period, or apologies for a meeting outside one."""

    subject: str
    span: Span
    deputies: tuple[str, ...]
    has_proxy: bool
    is_refused: bool
    has_begun: bool = False

    @property
    def needs_asking(self) -> bool:
        """Whether a newly named deputy covers it only if the member says so."""
        return bool(self.deputies) or (self.is_refused and not self.has_proxy)

    @property
    def is_waiting(self) -> bool:
        """Whether a newly named deputy covers it in any case."""
        return not (self.deputies or self.has_proxy or self.is_refused)


def list_coming_absences(tx: Transaction, facts: CoverFacts) -> list[ComingAbsence]:
    absences = []
    for absence in facts.absences:
        span = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
        cover = [mandate for mandate in facts.cover if mandate.begins_at and meet(tx, span_of(mandate), span)]
        period = _describe(absence.id, span, cover, is_refused=facts.read_period_wishes([absence]).is_refused)
        absences.append(replace(period, has_begun=absence.includes(facts.now)))
    for entry in facts.meetings:
        meeting = entry.meeting
        is_own = not facts.list_absences_over(meeting) or facts.list_choices({meeting.id})
        if entry.is_ahead and facts.member in entry.apologies and is_own:
            span = Span(meeting=meeting.id)
            cover = [m for m in facts.cover if m.is_for_absence and not m.item and meet(tx, span_of(m), span)]
            absences.append(_describe(meeting.id, span, cover, is_refused=facts.read_meeting_wishes(entry).is_refused))
    return absences


def _describe(subject: str, span: Span, cover: list[Mandate], *, is_refused: bool) -> ComingAbsence:
    return ComingAbsence(
        subject=subject,
        span=span,
        deputies=tuple(dict.fromkeys(mandate.person for mandate in cover if mandate.kind is MandateKind.ALTERNATE)),
        has_proxy=any(mandate.kind is MandateKind.PROXY for mandate in cover),
        is_refused=is_refused,
    )


def hand_over_cover(tx: Transaction, body: Body, named: Mandate) -> None:
    """Give a named deputy the member's present absences, in place of other deputies. Proxies stay."""
    facts = load_cover_facts(tx, body, named.given_by)
    absences = [absence for absence in list_coming_absences(tx, facts) if absence.needs_asking]
    for cover in facts.cover:
        is_other = cover.kind is MandateKind.ALTERNATE and cover.is_for_absence and cover.person != named.person
        if is_other and not cover.called_for and any(meet(tx, span_of(cover), away.span) for away in absences):
            end(tx, body, cover, NOT_NEEDED)
    items = [cover.called_for for cover in facts.cover if cover.item and cover.called_for]
    for subject in (*(absence.subject for absence in absences), *items):
        choose_deputy(tx, named, subject, named.authority)


def choose_deputy(tx: Transaction, named: Mandate, subject: str, authority: bool | None) -> None:  # noqa: FBT001 - a form's answer
    """Record that a member wants one of their named deputies to cover an absence."""
    record_choice(tx, named.body, named.given_by, subject, CoverAnswer.DEPUTY, deputy=named.person, authority=authority)
    data = {"given_by": named.given_by, "subject": subject, "person": named.person}
    tx.log(named.body, "slack:cover:chosen", data)


def choose_no_one(tx: Transaction, body: str, subject: str) -> None:
    """Record that the acting member wants no named deputy to cover an absence."""
    record_choice(tx, body, tx.act.person, subject, CoverAnswer.NO_ONE)
    tx.log(body, "slack:cover:chosen", {"given_by": tx.act.person, "subject": subject, "person": None})


def record_ending(tx: Transaction, cover: Mandate, *, is_refusal: bool) -> list[str]:
    """Record why cover has ended, and return the absences that it was for.

    After a refusal nothing restarts. Otherwise the next named deputy is asked.
    """
    subjects = _list_subjects(tx, cover)
    for subject in subjects:
        if is_refusal:
            record_choice(tx, cover.body, cover.given_by, subject, CoverAnswer.NO_ONE)
        else:
            record_choice(tx, cover.body, cover.given_by, subject, CoverAnswer.DECLINED, deputy=cover.person)
    return subjects


def _list_subjects(tx: Transaction, cover: Mandate) -> list[str]:
    """Return the absences, meeting or interest that cover was for."""
    if cover.meeting:
        return [cover.called_for or cover.meeting]
    absences = list_absences(tx, cover.body, cover.given_by) if cover.is_for_absence else []
    linked = [absence.id for absence in absences if absence.cover == cover.id and not cover.called_for]
    spans = {absence.id: Span(begins_at=absence.begins_at, ends_at=absence.ends_at) for absence in absences}
    return linked or [absence for absence, span in spans.items() if meet(tx, span_of(cover), span)]


def start_held_cover(tx: Transaction, command: StartHeldCover) -> Refusal | None:
    """Let a member start the cover that their deputy's own entry could not."""
    body, member = tx.body(command.body), command.act.person
    key = make_key(HELD, f"{command.subject}:{command.person}", member)
    if body is None or not tx.has_message(key):
        return refuse_unknown("no-such-offer")
    tx.lock_mandates(body.id)
    facts = load_cover_facts(tx, body, member)
    named = next((m for m in list_register(tx, body.id, person=command.person) if m.given_by == member), None)
    subjects = {absence.subject for absence in list_coming_absences(tx, facts)}
    subjects |= {get_interest_id(ruling) for entry in facts.meetings for ruling in entry.rulings}
    if named is None or command.subject not in subjects:
        finding = not_met(tx.terms(body.terms), "offer-ended", "alternates", state="over")
        return refuse_in(tx, "alternate-naming", finding, body=body.id)
    choose_deputy(tx, named, command.subject, named.authority)
    tx.amend_message(key, {"is_answered": True})
    return None
