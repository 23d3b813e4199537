"""Record consent to short notice: as the caller of a meeting reports it, and as members give or withdraw it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.calendar.consent import can_be_waived
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_notices import noticed
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.short_notice import find_lack_of_consent, judge_consent, map_members, read_short_notice
from bot.services.people.sitting_changes import change
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

MESSAGE = "short-notice"


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerShortNotice:
    act: Act
    meeting: str
    consents: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ShortNoticeAnswered:
    meeting: str


def list_who_can_consent(
    tx: Transaction, body: str, terms: Terms, kind: str, notice: Finding | None
) -> tuple[tuple[str, str], ...]:
    """Return each member's ID and name if their consent could make up for this notice, or else nothing."""
    if notice is None or not can_be_waived(terms, kind, notice):
        return ()
    members = map_members(tx, body, terms, tx.now())
    names = {person: profile.name for person, profile in tx.people(members).items()}
    return tuple((person, names.get(person, "")) for person in members)


def check_reported_consent(
    terms: Terms, kind: str, errors: dict[str, Finding], members: Mapping[str, str], people: Collection[str]
) -> tuple[dict[str, Finding], str | None]:
    """Weigh the consent of `people` against a form's errors about its date.

    Return the errors that remain, and the value for `Sitting.consent`.
    """
    if not people or "date" not in errors or not can_be_waived(terms, kind, errors["date"]):
        return errors, None
    if strangers := tuple(person for person in people if person not in members):
        return {"consent": not_met(terms, "consent-of-non-member", "membership", people=strangers)}, None
    seats = sorted({members[person] for person in people})
    finding = judge_consent(terms, kind, members, seats)
    return ({}, " ".join(seats)) if finding.met else ({"consent": finding}, None)


def announce_consent(tx: Transaction, meeting: MeetingFacts) -> None:
    """Log the consent that the acting user reported, and tell those whom they named, who can withdraw it."""
    if (short := read_short_notice(tx, meeting)) is not None:
        data = {"meeting": meeting.meeting.id, "of_seats": (meeting.sitting.consent or "").split()}
        tx.log(meeting.body.id, "slack:meeting:consent-reported", data)
        tell_about_consent(tx, meeting, (person for person in short.consenting if person != tx.act.person))


def answer_short_notice(tx: Transaction, command: AnswerShortNotice) -> ShortNoticeAnswered | Refusal:
    """Give or withdraw the acting member's own consent. If too little remains, ask everyone else for theirs."""
    meeting, person = load_meeting(tx, command.meeting), command.act.person
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "short-notice", meeting, person)
    seat = map_members(tx, meeting.body.id, meeting.terms, meeting.sitting.called_at).get(person)
    is_open = meeting.sitting.outside_notice is None and read_short_notice(tx, meeting) is not None
    if finding is not None or seat is None or not is_open:
        return refuse_at(tx, "short-notice", finding or not_met(meeting.terms, "no-consent-wanted", "meeting"), meeting)
    seats = set((meeting.sitting.consent or "").split())
    if (seat in seats) is not command.consents:
        meeting = change(tx, meeting, consent=" ".join(sorted(seats ^ {seat})))
        data = {"meeting": meeting.meeting.id, "of_seat": seat, "consents": command.consents}
        tx.log(meeting.body.id, "slack:meeting:consent-answered", data)
        if find_lack_of_consent(tx, meeting) is not None:
            tell_about_consent(
                tx, meeting, (other for other in noticed(tx, meeting) if other != person), is_lacking=True
            )
    return ShortNoticeAnswered(meeting=meeting.meeting.id)


def tell_about_consent(
    tx: Transaction, meeting: MeetingFacts, people: Iterable[str], *, is_lacking: bool = False
) -> None:
    """Tell people that their consent was recorded, or that there is too little. Each is said once per date."""
    about = _name_message(meeting, len(tx.movings(meeting.meeting.id)), is_lacking=is_lacking)
    for person in people:
        tell_at(tx, MESSAGE, meeting, person, about)


def _name_message(meeting: MeetingFacts, moves: int, *, is_lacking: bool) -> str:
    return f"{meeting.meeting.id}:{moves}:{'lacking' if is_lacking else 'recorded'}"
