"""Acts on standing alternates and proxies, for the permission table test."""

from bot.services.alternates.at_meetings import AnswerReturn, AskToReturn, answer_return, ask_to_return
from bot.services.alternates.chairs_deputy import (
    AnswerProposedDeputy,
    ProposeDeputy,
    answer_proposed_deputy,
    propose_deputy,
)
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.officer_cover import EndCoverAsOfficer, RecordAbsence, end_cover_as_officer, record_absence
from storage.facts import Presence, PresenceState, Sitting, SittingState
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, SIGNATORY, TEAM, Query

MEMBERS = set(PEOPLE.values())
ALLOWED = {
    "alternate-naming": MEMBERS,
    "proxy-for-a-time": MEMBERS - {PEOPLE["nursing"]},
    "mandate-answer": {SIGNATORY},
    "mandate-end": {PEOPLE["dental"], COLLEAGUE},
    "absence-recording": {PEOPLE["lead"], SECRETARY},
    "deputy-proposal": {SECRETARY},
    "deputy-agreement": MEMBERS,
    "cover-ending": {SECRETARY},  # The Lead has a vote at the meeting.
    "alternate-confirmation": {PEOPLE["ahp"]},
    "return": {PEOPLE["dental"]},
    "return-answer": {PEOPLE["lead"]},
}
"""Who may perform each act. These acts concern the body, so a decision's state makes no difference."""


async def acts(world):
    """Set up a body whose meeting an alternate attends, and return each act's service, command and fields."""
    adopted = await world.adopt(key="mandates", channel="C0MANDATES")
    body = adopted.body
    standing = {"body": body, "scope": "standing"}
    named = await world.do(name_alternate, NameAlternate, PEOPLE["dental"], person=COLLEAGUE, **standing)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True)
    pending = await world.do(name_alternate, NameAlternate, PEOPLE["gp"], person=SIGNATORY, **standing)
    await sit(world, body, {"lead": PEOPLE["lead"], "dental": COLLEAGUE})
    meeting = await world.look(lambda tx: tx.sitting_now(body))
    await world.do(note_acting, NoteActing, PEOPLE["lead"], meeting=meeting, seat="ahp", person=OTHER)
    sending = (await world.parcels("alternate-noted"))[-1]
    await world.do(ask_to_return, AskToReturn, PEOPLE["dental"], mandate=named.mandate)
    lodged = {"body": body, "holder_person": PEOPLE["nursing"], "scope": "period", "last": "2027-03-01"}
    leaderless = (await world.adopt(key="leaderless", channel="C0LEADERLESS")).body
    await world.do(record_absence, RecordAbsence, SECRETARY, body=leaderless, member=PEOPLE["lead"], reason="Unwell")
    proposed = await world.do(propose_deputy, ProposeDeputy, SECRETARY, body=leaderless, person=OTHER)
    return {
        "deputy-proposal": (propose_deputy, ProposeDeputy, {"body": leaderless, "person": OTHER}),
        "deputy-agreement": (
            answer_proposed_deputy,
            AnswerProposedDeputy,
            {"body": leaderless, "proposal": proposed.request, "agrees": True},
        ),
        "alternate-naming": (name_alternate, NameAlternate, {**standing, "person": OTHER}),
        "proxy-for-a-time": (give_standing_proxy, GiveStandingProxy, {**lodged, "instruction": None}),
        "mandate-answer": (answer_mandate, AnswerMandate, {"mandate": pending.mandate, "accept": True}),
        "mandate-end": (end_mandate, EndMandate, {"mandate": named.mandate}),
        "absence-recording": (
            record_absence,
            RecordAbsence,
            {"body": body, "member": PEOPLE["dental"], "reason": "Unwell"},
        ),
        "cover-ending": (end_cover_as_officer, EndCoverAsOfficer, {"cover": named.mandate, "reason": "Has left"}),
        "alternate-confirmation": (
            answer_sending_and_release,
            AnswerSending,
            {"sending": sending["data"]["sending"], "sent": True},
        ),
        "return": (ask_to_return, AskToReturn, {"mandate": named.mandate}),
        "return-answer": (answer_return, AnswerReturn, {"mandate": named.mandate, "agree": True}),
    }


async def sit(world, body, there):
    """Start the body's first meeting with the Lead in the chair, and return its ID.

    `there` maps each occupied seat to the person in it.
    """

    def begun(tx, _):
        meeting = tx.meetings(body)[0].id
        facts = {"team": TEAM, "meeting": meeting, "body": body}
        now = tx.now()
        tx.add(
            Sitting(
                **facts,
                called_by=PEOPLE["lead"],
                called_at=now,
                state=SittingState.SITTING,
                began_at=now,
                presiding="lead",
            )
        )
        for seat, person in there.items():
            state = PresenceState.PRESENT if PEOPLE[seat] == person else PresenceState.ACTING
            tx.add(
                Presence(
                    team=TEAM, id=tx.new_id(), meeting=meeting, seat=seat, person=person, state=state,
                    recorded_by=PEOPLE["lead"], at=now,
                )
            )  # fmt: skip
        return meeting

    return await world.store.run(begun, Query(act=world.act("U00", "")))
