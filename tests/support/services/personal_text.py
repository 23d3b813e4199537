"""Record each kind of text about one member, for the tests that erase him."""

from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.bodies.erasure import Erase, erase
from bot.services.conflicts.declaring_and_ruling import (
    ChangeRuling,
    DeclareConflict,
    RuleOnConflict,
    change_ruling,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.meetings.officer_cover import EndCoverAsOfficer, RecordAbsence, end_cover_as_officer, record_absence
from bot.services.minutes.minutes import SendMinutes, send_minutes
from storage.facts.record_corrections import InterestChange
from tests.support.services.corrections.correcting import LEAD, confirm, correct, hold_meeting
from tests.support.services.meeting_world import matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY

TOMOS = PEOPLE["dental"]
ILLNESS = "Off sick with shingles."
ABOUT_TOMOS = {
    "corrected interest": "His wife runs Pangolin Paving.",
    "absence": ILLNESS,
    "declared interest": "His brother sells bandages.",
    "changed ruling": "His brother has sold the shop.",
    "ended cover": "He and his deputy have fallen out.",
    "leaving": "Retiring",
}
BUSINESS = "Cost of retiring the old minibus"
"""A title that has one of those texts in it, but is not about him."""
SENTENCES = [text for text in ABOUT_TOMOS.values() if text.lower() not in BUSINESS]
"""The texts that should be left nowhere."""
MARKER = "[Erased on 4 Dec 2026: He asked]"


async def record_about_tomos(world):
    """Record every text in `ABOUT_TOMOS`. The last is the reason why he leaves the committee."""
    meeting, _ = await hold_meeting(world)
    item = (await matters(world, meeting))[0].id
    interest = {"ruling": Ruling.SPEAK, "interest_kind": "financial", "nature": ABOUT_TOMOS["corrected interest"]}
    assert await correct(world, meeting, InterestChange(item=item, person=TOMOS, **interest))
    accepted(await confirm(world, meeting))
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))

    decision = await world.opened(title=BUSINESS, date="2026-12-18")
    declared = {"decision": decision, "kind": "financial", "nature": ABOUT_TOMOS["declared interest"]}
    conflict = accepted(await world.do(declare_conflict, DeclareConflict, TOMOS, **declared)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW))
    lifted = {"conflict": conflict, "ruling": Ruling.TAKE_PART, "reason": ABOUT_TOMOS["changed ruling"]}
    accepted(await world.do(change_ruling, ChangeRuling, LEAD, **lifted))

    deputy = {"body": world.body, "scope": "standing", "person": COLLEAGUE}
    cover = accepted(await world.do(name_alternate, NameAlternate, TOMOS, **deputy)).mandate
    accepted(await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=cover, accept=True))
    ended = {"cover": cover, "reason": ABOUT_TOMOS["ended cover"]}
    accepted(await world.do(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, **ended))
    await record_illness(world, TOMOS)

    world.now += timedelta(days=1)
    leaving = {"body": world.body, "place": "seat:dental", "agreed": ABOUT_TOMOS["leaving"]}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, **leaving))


async def record_illness(world, member):
    accepted(await world.do(record_absence, RecordAbsence, SECRETARY, body=world.body, member=member, reason=ILLNESS))


def build_erasure(world):
    return {"body": world.body, "words": "", "person": TOMOS, "reason": "He asked", "instead": MARKER}


async def erase_tomos(world):
    return accepted(await world.do(erase, Erase, SECRETARY, **build_erasure(world)))
