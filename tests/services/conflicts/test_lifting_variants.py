"""The rule on lifting a bar holds whoever casts the vote, and whoever rules. Spending needs 9 (cluster 3.2.4)."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.bodies.holders import Place, Term, current, enrol, leave
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.corrections.confirming import AnswerCorrections, answer_corrections
from bot.services.corrections.doubts import SettleDoubt, settle_doubt
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import record_count
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.results.meeting_records import CORRECTIONS
from bot.services.votes.show_of_hands import HandsQuery, RecordCount, find_count_form, find_show_of_hands
from bot.text import words
from bot.views.corrections.screen import render_waiting
from storage.facts import PlaceKind
from storage.facts.record_corrections import HowDecided, InterestChange, ResultChange
from tests.services.conflicts.sidesteps import WITHDRAWN, make_ballots_secret, read_notes, start_with_deputy
from tests.support.services.conflicts.lifting import (
    INTEREST,
    PHARMACIST,
    count_in,
    defer_and_close,
    erase,
    list_barred,
    record,
    record_and_send,
    rule_out,
    sit,
)
from tests.support.services.corrections.correcting import LEAD, confirm, correct, get_count, never_there, read
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import attended, close, here, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    OTHERS,
    SIGNATURE,
    SPENDING,
    WAITING,
    count_hands,
    get_confirmers,
    instruct,
    plan,
    start,
    write,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import answer, finish_meeting, get_result, record_hands

SETTLED = "took part. A meeting cleared them to do so, as recorded by someone with an interest in this matter."


async def lift(world, item, member):
    await record_and_send(world, item, member)
    accepted(await record(world, item, Ruling.TAKE_PART, member))


@pytest.mark.parametrize(("against", "result"), [(3, WAITING), (2, SIGNATURE)])
async def test_a_deputys_deciding_vote_waits(world, against, result):
    meeting, item, _ = await plan(world)
    await start_with_deputy(world, meeting)
    await lift(world, item, COLLEAGUE)
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING, can_ask=True)).decision
    await record_hands(world, motion, SEATS[-against:])
    assert await get_result(world, motion) == result


@pytest.mark.parametrize("is_confirmed", [False, True])
@pytest.mark.parametrize(("cover", "others"), [("deputy", 11), ("proxy", 8)])
async def test_an_absent_members_cover_counts_only_once_the_ruler_agrees(world, cover, others, is_confirmed):
    meeting, item, _ = await plan(world)
    member = GP if cover == "deputy" else DENTIST
    if cover == "proxy":
        accepted(await instruct(world, meeting, {item: "for"}))
    await rule_out(world, item, member)
    await (start_with_deputy(world, meeting) if cover == "deputy" else start(world, meeting, others))
    assert await correct(world, meeting, erase(item, member))
    if is_confirmed:
        accepted(await confirm(world, meeting))
    _, in_favour, _ = await get_count(world, await count_hands(world, meeting, item, can_ask=True))
    assert in_favour == others + is_confirmed


async def test_a_deciding_proxy_vote_waits(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    await start(world, meeting, 8)
    await lift(world, item, GP)
    motion = await count_hands(world, meeting, item, can_ask=True)
    assert (await get_result(world, motion), await get_confirmers(world, motion)) == (WAITING, (LEAD,))
    accepted(await answer(world, LEAD, motion))
    assert await get_count(world, motion) == ("carried", 9, 0)


@pytest.mark.parametrize("choice", [Choice.FOR, Choice.AGAINST])
async def test_a_secret_ballot_waits_whichever_way_the_member_voted(world, choice):
    await make_ballots_secret(world)
    meeting, item, _ = await sit(world, 10)
    await lift(world, item, GP)
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING, can_ask=True)).decision
    await world.vote(motion, "gp", choice)
    await world.votes(motion, ("lead", *OTHERS[1:]))
    await close(world, motion)
    assert (await get_result(world, motion), await get_confirmers(world, motion)) == (WAITING, (LEAD,))
    accepted(await answer(world, LEAD, motion))
    assert await get_result(world, motion) == SIGNATURE


async def test_a_ruler_who_entered_the_votes_is_not_asked_again_but_the_signatory_is_told(world):
    meeting, item, _ = await sit(world)
    await lift(world, item, GP)
    motion = accepted(await put(world, meeting, LEAD, item, **SPENDING, can_ask=True)).decision
    await record_hands(world, motion, by=LEAD)
    assert await get_result(world, motion) == SIGNATURE
    assert await read_notes(world, motion) == [
        "Person U02 took part, although first recorded as unable to vote on this."
    ]


async def test_a_confidential_item_stays_hidden_from_the_member_and_out_of_the_request(world):
    meeting, item, _ = await sit(world)
    await write(world, lambda tx: tx.update_item(item, confidential="Contracts"))
    await rule_out(world, item, GP)
    assert await correct(world, meeting, erase(item, GP))
    inbox = Inbox(world, "correction-request")
    (request,) = await inbox.texts(LEAD)
    assert GP not in request
    assert await world.look(lambda tx: tx.item(item).title) not in request
    assert await inbox.actions(LEAD) == ["correct.open"]
    assert item in (await read(world, meeting, GP)).hidden
    accepted(await confirm(world, meeting))
    assert item not in (await read(world, meeting, GP)).hidden


@pytest.mark.parametrize("has_successor", [True, False])
async def test_a_new_ruler_is_asked_about_a_waiting_correction(either, has_successor):
    world, (member, author, former, ruler) = either, (GP, SECRETARY, LEAD, SECRETARY)
    place = Place(body=world.body, kind=PlaceKind.SEAT, name="lead")
    if has_successor:
        member, author, former, ruler = LEAD, LEAD, SECRETARY, COLLEAGUE
        place = Place(body=world.body, kind=PlaceKind.OFFICE, name="secretariat")
    meeting, item, _ = await sit(world)
    await rule_out(world, item, member)
    await defer_and_close(world, meeting, item)
    assert await correct(world, meeting, erase(item, member), by=author)
    inbox = Inbox(world, "correction-request")
    assert "correct.confirm" in await inbox.actions(former)
    world.now += timedelta(days=1)

    def hand_over(tx):
        leave(tx, *current(tx, place), "succeeded" if has_successor else "term-over")
        if has_successor:
            enrol(tx, place, ruler, Term())

    await write(world, hand_over)
    assert len(await inbox.messages(ruler)) == 1
    assert "correct.confirm" in await inbox.actions(ruler)
    assert "correct.confirm" not in await inbox.actions(former)
    shown = (await read(world, meeting, ruler)).waiting.fingerprint
    accepted(await world.do(answer_corrections, AnswerCorrections, ruler, meeting=meeting, shown=shown))
    assert not await list_barred(world, item)


@pytest.mark.parametrize(("ruling", "is_interested"), [(None, True), (Ruling.TAKE_PART, True), (None, False)])
async def test_the_signatory_is_told_if_an_interested_officer_settled_it(world, ruling, is_interested):
    await write(world, lambda tx: tx.appoint(world.body, "dental", SECRETARY))
    meeting, item, _ = await sit(world)
    await record_and_send(world, item)
    if is_interested:
        await rule_out(world, item, SECRETARY)
        accepted(await world.do(declare_on_item, DeclareOnItem, LEAD, item=item, **INTEREST))
    await defer_and_close(world, meeting, item)
    assert await correct(world, meeting, InterestChange(item=item, person=GP, ruling=ruling))
    again = await world.look(lambda tx: tx.matter_items(tx.item(item).matter)[-1])
    following = again.meeting
    world.now = await world.look(lambda tx: tx.meeting(following).held_at)
    accepted(await world.do(begin, Begin, LEAD, meeting=following))
    for seat in (*OTHERS, "nursing"):
        accepted(await here(world, following, seat))
    form = {"meeting": meeting, "key": CORRECTIONS, "accepts": True, "votes": 7, "note": "He has no interest."}
    accepted(await world.do(settle_doubt, SettleDoubt, SECRETARY, **form))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=following, confirmed=True))
    vote = await world.opened(title=again.title, date="2026-12-17", can_ask=True, same_matter={again.matter: "same"})
    accepted(await world.do(name_vote_stand_in, NameVoteStandIn, LEAD, decision=vote, person=PEOPLE["nursing"]))
    await world.votes(vote, (*OTHERS, "nursing"))
    await world.close(vote, (await world.brief(vote)).decision.closes_at)
    assert await read_notes(world, vote) == [f"Person U02 {SETTLED}"] * is_interested


@pytest.mark.parametrize(("also", "notes"), [("nothing", []), ("count", [WITHDRAWN]), ("attendance", [WITHDRAWN])])
async def test_removing_an_interest_does_not_put_a_hand_in_an_earlier_count(world, also, notes):
    meeting, item, _ = await sit(world, 10)
    await attended(world, meeting, ["dental"])
    await rule_out(world, item, GP)
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING, can_ask=True)).decision
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=motion)
    form = await world.look(lambda tx: find_count_form(tx, listed))
    entered = dict(zip(map(form.name_field, Choice), ("9", "1", "0"), strict=True))
    accepted(
        await world.do(
            record_count, RecordCount, SECRETARY, decision=motion, entered=entered, closes_for_chair=True, can_ask=True
        )
    )
    await finish_meeting(world, meeting)
    changes = {
        "count": [ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(10, 0, 0))],
        "attendance": [never_there("pharmacy")],
    }
    assert await correct(world, meeting, erase(item, GP), *changes.get(also, []))
    assert not accepted(await confirm(world, meeting)).is_waiting
    assert await read_notes(world, motion) == notes


async def test_a_correction_that_needs_two_people_says_so_until_one_has_confirmed(world):
    meeting, item, _ = await sit(world)
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, InterestChange(item=item, person=LEAD, ruling=Ruling.SPEAK, nature="Van"))
    accepted(await confirm(world, meeting, PHARMACIST))
    assert await count_in(world, meeting, item, motion, "lead")
    inbox = Inbox(world, "correction-request")
    for person, needs_both in ((PHARMACIST, True), (SECRETARY, False)):
        brief = await world.ask(read_correcting, CorrectingQuery, LEAD, meeting=meeting, reader=LEAD)
        assert ("Both confirmations are needed." in str(render_waiting(brief, words().at(world.now)))) is needs_both
        assert ("not enough on its own" in (await inbox.texts(person))[-1]) is needs_both
        accepted(await confirm(world, meeting, person))
