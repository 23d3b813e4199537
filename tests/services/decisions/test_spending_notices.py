"""Everyone who was told that spending could start gets one new message when it must stop, and one when it may resume.

The cluster has 12 members, and spending needs 9 in favour and a signature.
"""

from collections import Counter
from datetime import datetime

import pytest
from sqlalchemy import delete

from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.corrections.confirming import set_hold, tell_result
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.objections import WithdrawObjection, withdraw_objection
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.proposals import Propose, propose
from bot.services.decisions.spending_notices import _list_responsible
from bot.services.results.write_ups import MAX_HOLD
from bot.views.messages import RENDER
from storage import tables as t
from storage.facts.record_corrections import Hold
from tests.model.counting import PMG
from tests.services.conflicts.helpers.disputes import closed
from tests.services.decisions.helpers.rescinding import rescind
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections import correcting
from tests.support.services.corrections.slips import never_put
from tests.support.services.deciding import adopt
from tests.support.services.decisions.spending import answer, carry, carry_motion, get_spent, refuse_ratification
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.meetings.following import signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.recording import objects
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query, terms_data
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting, start_write_up
from tests.support.services.write_up_world import answer as confirm
from tests.support.upgrades import run_upgrade
from tests.support.views.reading import read
from tests.write_ups.description import ZONE, Meeting, Motion
from tests.write_ups.entering import enter_meeting

GP = PEOPLE["gp"]
EVERYONE = {*PEOPLE.values(), SECRETARY, SIGNATORY}


class Phones(Inbox):
    """Delivers every kind of message."""

    def __init__(self, world):
        super().__init__(world, *RENDER)
        self.posted = set()

    async def count_new(self, start):
        return Counter(to for to, _ in await self.read_new(start))

    async def read_channel(self):
        """Return what has been posted in the channel since the last call, other than cards."""
        await self.deliver()
        idents = [ident for ident, (to, _) in self.sent.items() if to[0] == "C" and ident not in self.posted]
        self.posted.update(idents)
        return ["\n".join(read(self.sent[ident][1].blocks)) for ident in idents if self.parcels[ident].kind != "card"]

    async def list_allowing(self, decision):
        await self.deliver()
        about = (ident for ident, message in self.parcels.items() if message.decision == decision)
        shown = (str(self.sent[ident][1].blocks) for ident in about)
        return [text for text in shown if "can start" in text or "can resume" in text]


async def watch(world):
    phones = Phones(world)
    await phones.read_new()
    await phones.read_channel()
    return phones


async def run(world, change):
    await world.store.run(lambda tx, _: change(tx) and None, Query(act=world.act("", "")))


async def withdraw(world, decision, seat="gp"):
    accepted(await world.do(withdraw_objection, WithdrawObjection, PEOPLE[seat], decision=decision))


async def sign_nine(world):
    decision = await closed(world, SEATS[:9])
    accepted(await signs(world, decision))
    return decision


async def test_an_objection_stops_everyone_once_and_withdrawing_it_lets_them_resume(either):
    decision = await sign_nine(either)
    phones = await watch(either)
    assert await phones.list_allowing(decision)
    for _ in range(2):
        await objects(either, decision, "gp")
        assert await phones.count_new("Stop: result disputed") == Counter(EVERYONE)
        assert sum("Stop: result disputed" in post for post in await phones.read_channel()) == 1
        assert await phones.list_allowing(decision) == []
        await objects(either, decision, SEATS[2])
        await withdraw(either, decision, SEATS[2])
        assert await phones.read_new(("Stop", "Spending")) == []
        await withdraw(either, decision)
        assert await phones.count_new("Spending can resume") == Counter(EVERYONE)
        assert sum("Spending can resume" in post for post in await phones.read_channel()) == 1


async def test_a_reason_that_sends_no_notice_of_its_own_still_stops_everyone(world):
    decision = await sign_nine(world)
    phones = await watch(world)
    await run(world, lambda tx: set_hold(tx, decision, Hold.CORRECTION))
    assert await phones.count_new("Stop") == Counter(EVERYONE)
    assert await phones.list_allowing(decision) == []
    await run(world, lambda tx: set_hold(tx, decision, None))
    assert await phones.count_new("Spending can resume") == Counter(EVERYONE)


async def test_a_rescission_stops_everyone_once(world):
    facts = {"body": world.body, "title": "Clinic", "text": "That we fund it.", "amount": "£4,000"}
    proposal = accepted(await world.do(propose, Propose, GP, **facts)).proposal
    decision = await carry(world, 4000, proposal=proposal)
    await signs(world, decision)
    phones = await watch(world)
    await rescind(world, decision)
    assert await phones.count_new("Stop: decision rescinded") == Counter(EVERYONE)
    result, stop = await phones.read_channel()
    assert ("Do not spend the £4,000." in result, "Stop: decision rescinded" in stop) == (True, True)
    assert await phones.list_allowing(decision) == []


async def test_a_replacement_stops_the_earlier_spending_for_as_long_as_it_is_not_declined(world):
    first = await carry(world, 6000)
    await signs(world, first)
    phones = await watch(world)
    second = await carry(world, 7000, after=first, if_asked="replaces")
    assert await phones.count_new("Stop: decision replaced") == Counter(EVERYONE)
    result, stop = await phones.read_channel()
    assert "This replaces cluster-2026-1, and gives the whole cost" in result
    assert "Stop: decision replaced" in stop
    await signs(world, second, signed=False, reason="No quotes")
    assert await phones.count_new("Spending can resume") == Counter(EVERYONE)
    assert sum("Spending can resume" in post for post in await phones.read_channel()) == 1
    assert not any("This replaces" in text for text in await phones.texts(GP))
    await signs(world, second)
    assert await phones.count_new("Stop: decision replaced") == Counter(EVERYONE)
    assert await phones.list_allowing(first) == []


async def test_a_motion_that_replaces_spending_stops_it_before_the_meeting_closes(world):
    meeting = await gathered(world, SEATS[1:])
    first = await carry_motion(world, meeting, 5000, "That we fund the clinic.")
    await signs(world, first)
    world.now += MAX_HOLD
    phones = await watch(world)
    motion = await enter_motion(world, meeting, is_in_slack=False, replaces=first, **SPENDING)
    assert (await world.brief(first)).status.state == "replaced"
    assert await phones.count_new("Stop: decision replaced") == Counter(EVERYONE)

    removal = await correcting.draft(world, meeting, never_put(motion))
    assert not removal.is_saved, "people have been told, so it is no slip"
    await correcting.save(world, meeting)
    await correcting.confirm(world, meeting)
    assert await phones.count_new("Spending can resume") == Counter(EVERYONE)


async def test_a_refusal_to_ratify_is_the_only_notice(world):
    decision = await carry(world, 6000)
    await signs(world, decision)
    phones = await watch(world)
    await refuse_ratification(world, decision)
    assert sum("Stop" in post for post in await phones.read_channel()) == 1
    assert await phones.count_new("Stop") == Counter(EVERYONE)
    assert await phones.list_allowing(decision) == []


async def test_a_withdrawn_chairs_action_stops_everyone_once(world):
    action = await world.opened(**{**URGENT, "amount": "900"})
    await signs(world, action)
    phones = await watch(world)
    accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=action, reason="Wrong supplier"))
    assert await phones.count_new("Stop") == Counter(EVERYONE)
    assert sum("Stop" in post for post in await phones.read_channel()) == 1
    assert await phones.list_allowing(action) == []


async def test_spending_that_needs_no_signature_is_stopped_too(world):
    terms = terms_data()
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms, seats=PEOPLE, fill=FILL)
    decision = await closed(world, SEATS[:9])
    accepted(await confirm(world, LEAD, decision))
    phones = await watch(world)
    assert await phones.list_allowing(decision)
    await objects(world, decision, "gp")
    stopped = await phones.count_new("Stop")
    assert {stopped[person] for person in PEOPLE.values()} == {1}


async def test_a_motion_stops_those_who_had_its_receipt(world):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, against=SEATS[9:], **SPENDING)
    await finish_meeting(world, meeting)
    await confirm(world, LEAD, motion)
    phones = await watch(world)
    await objects(world, motion, "gp")
    stopped = await phones.count_new("Stop")
    assert {stopped[person] for person in PEOPLE.values()} == {1}


async def test_a_motion_stops_the_members_who_heard_its_result_in_the_room(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, SEATS[1:])
    motion = await carry_motion(world, meeting, 6000, "That we fund the clinic.")
    accepted(await signs(world, motion))
    phones = await watch(world)
    await run(world, lambda tx: set_hold(tx, motion, Hold.CORRECTION))
    stopped = await phones.count_new("Stop")
    assert {stopped[person] for person in PEOPLE.values()} == {1}
    await run(world, lambda tx: set_hold(tx, motion, None))
    assert await phones.count_new("Spending can resume") == stopped


def test_an_alternate_chair_is_among_those_responsible_for_spending():
    motion = Motion(subject="Rota", pounds=0, hands=dict.fromkeys(PMG.voters, "for"), arrivals=(), leavers=())
    present = {"present": PMG.seats, "deputised": (), "proxies": (), "ratification": None}
    starts = datetime(2027, 3, 11, 14, tzinfo=ZONE)
    entry = enter_meeting(Meeting(committee=PMG, starts=starts, motions=(motion,), **present))
    tx = entry.database.read()
    (tabled,) = tx.tabled_at(entry.meeting)
    assert _list_responsible(tx, tx.decision(tabled.decision)) == {PMG.chair}


async def test_a_notice_of_a_correction_stays_true_when_the_correction_is_reversed(world):
    meeting, motion = await correcting.hold_meeting(world)
    phones, brief = await watch(world), await world.brief(motion)
    wording = {
        "decision": motion,
        "title": brief.decision.title,
        "text": brief.decision.text,
        "decision_class": "financial",
    }
    for pounds in (600, 6000):
        accepted(await world.do(draft_wording, DraftWording, SECRETARY, **wording, amount=str(pounds)))
        assert await correcting.correct(world, meeting)
        await phones.deliver()
        accepted(await correcting.confirm(world, meeting))
        await phones.deliver()
    first, second = (text for text in await phones.texts(SIGNATORY) if "Decision corrected" in text)
    assert "The cost was recorded as £6,000 before.\nA later message gives the result." in first
    assert first.count("£") == 1
    assert "£6,000" in second
    assert "The cost was recorded as £600 before." in second


async def test_a_notice_that_a_result_stands_does_not_give_a_later_result(world):
    meeting, motion = await correcting.hold_meeting(world)
    phones = await watch(world)
    await run(world, lambda tx: tell_result(tx, tx.decision(motion), "stands"))
    assert "The result stands" in (await phones.texts(SIGNATORY))[-1]
    await correcting.correct(world, meeting, correcting.voted(motion, dental="against"))
    accepted(await correcting.confirm(world, meeting))
    texts = await phones.texts(SIGNATORY)
    assert "Not carried" in texts[-1]
    assert not any("The result stands" in text for text in texts)


@pytest.mark.parametrize("confidential", ["", "Staffing"])
async def test_someone_who_has_left_is_told_to_stop_but_reads_nothing_confidential(world, confidential):
    decision = await carry(world, 6000, title="Pangolin settlement", confidential=confidential)
    await signs(world, decision)
    phones = await watch(world)
    accepted(
        await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, place="seat:gp", agreed="Left")
    )
    await run(world, lambda tx: set_hold(tx, decision, Hold.CORRECTION))
    stops = await phones.read_new("Stop")
    assert Counter(to for to, _ in stops) == Counter(EVERYONE)
    assert {"Pangolin" in text for _, text in stops} == {not confidential}
    assert sum("Stop" in post for post in await phones.read_channel()) == (not confidential)
    notice = (await phones.messages(GP))[-1]
    assert ("Pangolin" in str(notice.blocks), "6,000" in str(notice.blocks)) == (not confidential,) * 2


async def upgrade(world):
    """Forget what an earlier release did not store, and start again."""
    states = t.table_of(t.AnnouncedStates)
    await run(world, lambda tx: tx._link.change(delete(states).where(states.c.team == tx.team)))
    before = await world.parcels()
    await run_upgrade(world.store, "states")
    assert await world.parcels() == before


async def test_those_who_were_told_before_an_upgrade_are_told_to_stop_and_to_resume(either):
    decision = await sign_nine(either)
    phones = await watch(either)
    await upgrade(either)
    await objects(either, decision, "gp")
    assert await phones.count_new("Stop") == Counter(EVERYONE)
    await upgrade(either)
    await objects(either, decision, SEATS[2])
    await withdraw(either, decision, SEATS[2])
    assert await phones.read_new("Stop") == []
    await withdraw(either, decision)
    assert await phones.count_new("Spending can resume") == Counter(EVERYONE)


async def test_unsigned_spending_is_not_stopped_but_its_signatory_is_asked_again(world):
    decision = await closed(world, SEATS[:9])
    phones = await watch(world)
    await objects(world, decision, "gp")
    assert await phones.read_new("Stop") == []
    await withdraw(world, decision)
    assert [to for to, text in await phones.read_new() if to == SIGNATORY and text.startswith("Sign")] == [SIGNATORY]
    first, second = await phones.messages(SIGNATORY)
    assert ("signature.sign" in str(first.blocks), "signature.sign" in str(second.blocks)) == (False, True)
    await signs(world, decision)
    assert await phones.read_new("Spending can resume") == []


async def test_the_chair_gets_a_new_question_if_more_may_have_been_committed_since_her_answer(world):
    await enters(world)
    first = await carry(world, 6000)
    await signs(world, first)
    second = await carry(world, 4000, after=first, if_asked="replaces")
    phones = await watch(world)
    await answer(world, first, "5000")
    assert await get_spent(world) == 5000
    await signs(world, second, signed=False, reason="No quotes")
    assert await phones.read_new("Record what") == []
    await signs(world, second)
    ((to, text),) = await phones.read_new("Record what was already committed")
    assert (to, "£5,000 was recorded on" in text) == (LEAD, True)
    old, new = (phones.sent[ident][1] for ident, sent in phones.parcels.items() if sent.kind == "committed-request")
    assert ("money.committed" in str(old.blocks), "money.committed" in str(new.blocks)) == (False, True)
    await answer(world, first, "5500")
    assert await get_spent(world) == 5500
