"""Only someone who may rule lifts a bar. With nine present, spending needs every vote (cluster 3.2.4)."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Ruling
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.briefs.interest_notes import list_interest_notes
from bot.services.briefs.messages import RequestQuery, read_ruling_request
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    ChangeRuling,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    WithdrawInterest,
    answer_withdrawal,
    change_ruling,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
    withdraw_interest,
)
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.services.corrections.doubts import SettleDoubt, settle_doubt
from bot.services.duties.tasks import to_do
from bot.services.interests.register import declared_on
from bot.services.matters.interests import is_mistaken_entry
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.results.meeting_records import CORRECTIONS
from bot.services.shared_writes.confirmations import map_other_entries
from bot.text import words
from bot.views.corrections.messages import render_request
from bot.views.decisions.confirming import render_entry_request
from bot.views.meetings.interests import ruling_asked
from bot.views.messages import render
from bot.views.votes.explanation import render_modal
from bot.views.votes.rulings import conflict_ruling
from storage.facts import ItemConflict
from storage.facts.record_corrections import InterestChange
from tests.support.services.conflicts.lifting import (
    INTEREST,
    PHARMACIST,
    change,
    count_in,
    defer_and_close,
    erase,
    get_interest,
    list_barred,
    record,
    record_again,
    record_and_send,
    rule_out,
    sit,
)
from tests.support.services.corrections.correcting import LEAD, confirm, correct, get_count, list_told, read, save
from tests.support.services.meeting_world import HELD, called, here
from tests.support.services.meetings.proxy_world import (
    GP,
    OTHERS,
    SIGNATURE,
    WAITING,
    agree,
    ask_to_ratify,
    count_hands,
    get_confirmers,
    plan_parts,
    plan_ratification,
    start,
    write,
)
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused, terms_data
from tests.support.services.write_up_world import LATER, answer, audit, finish_meeting, get_result


async def test_only_the_ruler_changes_a_ruling(world):
    _, item, _ = await sit(world)
    form = {"conflict": await rule_out(world, item, GP), "ruling": Ruling.TAKE_PART, "reason": "He sold it."}
    for person in (GP, SECRETARY):
        assert isinstance(await world.do(change_ruling, ChangeRuling, person, **form), Refusal)
    accepted(await world.do(change_ruling, ChangeRuling, LEAD, **form))
    assert not await list_barred(world, item)


async def test_declared_in_error_needs_the_ruler_and_is_a_real_withdrawal(world):
    _, item, _ = await sit(world)
    conflict = await rule_out(world, item, LEAD)
    accepted(await world.do(withdraw_interest, WithdrawInterest, LEAD, conflict=conflict))
    refused(
        await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=True), "ruling-own-conflict"
    )
    assert await list_barred(world, item) == {LEAD}
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, SECRETARY, conflict=conflict, agree=True))
    assert not await list_barred(world, item)
    assert not await world.look(lambda tx: is_mistaken_entry(tx, tx.get(ItemConflict, conflict)))


@pytest.mark.parametrize("how", ["none", "took part", "only spoke", "member", "item"])
async def test_the_leads_change_to_her_own_bar_waits_for_the_secretary(world, tmp_path, how):
    meeting, item, other = await sit(world)
    conflict = await rule_out(world, item, LEAD)
    ruling = {"none": None, "took part": Ruling.TAKE_PART, "only spoke": Ruling.SPEAK}.get(how, Ruling.WITHDRAW)
    form = {"item": other if how == "item" else item, "person": GP if how == "member" else LEAD}
    await change(world, conflict, LEAD, ruling=ruling, **form)
    assert (await save(world, meeting, LEAD)).is_waiting
    assert await list_told(world, "correction-request") == [SECRETARY]
    for person in (LEAD, PHARMACIST):
        refused(await confirm(world, meeting, person), "not-asked-to-confirm")
    assert (await get_interest(world, item)).ruling is Ruling.WITHDRAW
    assert not accepted(await confirm(world, meeting, SECRETARY)).is_waiting
    entry = await world.look(lambda tx: tx.get(ItemConflict, conflict))
    assert (entry.ruling, entry.ruled_by) == (Ruling.SPEAK if how == "only spoke" else Ruling.TAKE_PART, SECRETARY)
    assert not await world.look(lambda tx: is_mistaken_entry(tx, entry))
    assert not await audit(world, tmp_path)


async def test_the_lead_cannot_clear_her_interest_before_it_is_ruled_on(world):
    meeting, item, _ = await sit(world)
    accepted(await world.do(declare_on_item, DeclareOnItem, LEAD, item=item, **INTEREST))
    assert await correct(world, meeting, erase(item, LEAD), by=LEAD)


async def test_the_lead_cannot_relax_her_bar_by_recording_it_again(world):
    _, item, _ = await sit(world)
    await record_and_send(world, item, LEAD)
    for ruling in (Ruling.SPEAK, Ruling.TAKE_PART):
        assert list((await record(world, item, ruling, LEAD, by=LEAD)).errors) == ["member"]


async def test_correcting_the_minutes_does_not_let_the_lead_spend_alone(either):
    world = either
    meeting, item, _ = await sit(world)
    await rule_out(world, item, LEAD)
    await defer_and_close(world, meeting, item)
    assert await correct(world, meeting, erase(item, LEAD), by=LEAD)
    title = await world.look(lambda tx: tx.item(item).title)
    assert isinstance(
        await world.open(title=title, channel=Channel.URGENT, reason="It can't wait.", if_asked="same"), Refusal
    )
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), world.now, world.now + timedelta(days=30)))
    assert [task.owners for task in tasks if task.act == "confirm-correction"] == [(SECRETARY,)]
    brief = await world.ask(
        read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY, is_message=True
    )
    request = str(render_request(brief, {"shown": brief.correcting.waiting.fingerprint}, words()))
    assert all(text in request for text in ("you rule on this interest", "correct.confirm", "correct.drop"))
    (waiting,) = brief.correcting.waiting.corrections
    assert not accepted(await world.do(drop_correction, DropCorrection, SECRETARY, correction=waiting.id)).is_waiting
    assert await list_barred(world, item) == {LEAD}


async def test_the_ruler_corrects_alone_only_if_no_result_changes(world):
    meeting, item, other = await sit(world)
    for business in (item, other):
        await rule_out(world, business, GP)
    motion = await count_hands(world, meeting, item, if_asked="different")
    await defer_and_close(world, meeting, other)
    assert not await correct(world, meeting, erase(other, GP), by=LEAD)
    assert await count_in(world, meeting, item, motion, "gp")
    accepted(await confirm(world, meeting, PHARMACIST))
    assert await get_count(world, motion) == ("carried", 9, 0)


@pytest.mark.parametrize("order", [(PHARMACIST, SECRETARY), (SECRETARY, PHARMACIST)])
async def test_neither_the_ruler_nor_the_second_person_takes_the_others_place(world, order):
    meeting, item, _ = await sit(world)
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, InterestChange(item=item, person=LEAD, ruling=Ruling.SPEAK, nature="Van"))
    accepted(await confirm(world, meeting, PHARMACIST))
    assert await count_in(world, meeting, item, motion, "lead")
    assert [accepted(await confirm(world, meeting, person)).is_waiting for person in order] == [True, False]


@pytest.mark.parametrize("can_rule", [True, False])
async def test_the_next_meeting_settles_it_without_those_who_have_an_interest(world, can_rule):
    if not can_rule:
        await write(world, lambda tx: tx.appoint(world.body, "dental", SECRETARY))
    meeting, item, _ = await sit(world)
    for member in (GP, LEAD) if can_rule else (GP, SECRETARY):
        await rule_out(world, item, member)
    if not can_rule:
        accepted(await world.do(declare_on_item, DeclareOnItem, LEAD, item=item, **INTEREST))
    await defer_and_close(world, meeting, item)
    assert await correct(world, meeting, erase(item, GP), by=LEAD)
    assert await list_told(world, "correction-request") == [SECRETARY] * can_rule
    following = await called(world, date="2027-01-14", kind="ordinary")
    world.now = HELD + timedelta(days=42)
    accepted(await world.do(begin, Begin, LEAD, meeting=following))
    for seat in OTHERS[:8]:
        accepted(await here(world, following, seat))
    (doubt,) = (await read(world, meeting)).options.doubts
    assert (doubt.voters, doubt.needed) == (7, 4)
    form = {"meeting": meeting, "key": CORRECTIONS, "accepts": True, "votes": 4, "note": "He declared nothing."}
    if can_rule:
        refused(await world.do(settle_doubt, SettleDoubt, LEAD, **form), "settling-own-interest")
    accepted(await world.do(settle_doubt, SettleDoubt, SECRETARY, **form))
    assert GP not in await list_barred(world, item)


async def test_where_members_decide_a_correction_needs_no_ruler(world):
    terms = terms_data()
    terms["conflicts"]["members_decide"] = True
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    meeting, item, _ = await sit(world)
    await record_and_send(world, item)
    assert not await correct(world, meeting, erase(item, GP))


@pytest.mark.parametrize("is_entered_again", [True, False])
async def test_a_slip_needs_no_one(world, is_entered_again):
    meeting, item, _ = await sit(world)
    conflict = (await record(world, item, Ruling.WITHDRAW)).conflict
    if is_entered_again:
        accepted(await record(world, item, Ruling.TAKE_PART))
    else:
        assert (await change(world, conflict, SECRETARY, item=item, person=GP, ruling=None)).is_saved
    assert await get_result(world, await count_hands(world, meeting, item)) == SIGNATURE


@pytest.mark.parametrize("late", [timedelta(), LATER], ids=["live", "written up"])
async def test_a_result_that_depends_on_a_recorders_word_waits_for_the_ruler(world, tmp_path, late):
    meeting, item, _ = await sit(world, late=late)
    await record_again(world, item)
    accepted(await record(world, item, Ruling.TAKE_PART))  # Saying it twice changes nothing.
    motion = await count_hands(world, meeting, item)
    assert (await get_result(world, motion), await get_confirmers(world, motion)) == (WAITING, (LEAD,))
    assert "first recorded as unable to vote" in str(render_entry_request(await world.brief(motion, LEAD), words()))
    accepted(await answer(world, LEAD, motion))
    assert await get_count(world, motion) == ("carried", 9, 0)
    assert not await audit(world, tmp_path)


async def test_no_other_member_confirms_in_the_rulers_place(world):
    meeting, item, _ = await sit(world)
    await record_again(world, item)
    motion = await count_hands(world, meeting, item)
    await write(world, lambda tx: tx.appoint(world.body, "lead", None))
    assert (await get_result(world, motion), await get_confirmers(world, motion)) == (WAITING, ())


@pytest.mark.parametrize(("present", "count"), [(8, ("lost", 8, 0)), (10, ("carried", 10, 0))])
async def test_a_result_that_does_not_depend_on_it_stands(world, present, count):
    meeting, item, _ = await sit(world, present)
    await record_again(world, item)
    assert await get_count(world, await count_hands(world, meeting, item)) == count


async def test_the_rulers_own_ruling_ends_the_doubt_but_the_recorders_correction_does_not(world):
    meeting, item, _ = await sit(world)
    conflict = await record_again(world, item)
    assert await correct(world, meeting, erase(item, GP))
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=conflict, ruling=Ruling.TAKE_PART))
    assert await get_result(world, await count_hands(world, meeting, item)) == SIGNATURE


async def test_lifting_a_bar_for_one_confidential_part_waits_too(world):
    meeting, heading, rooms, _ = await plan_parts(world)
    await write(world, lambda tx: tx.update_item(rooms, confidential="Contracts"))
    await start(world, meeting, 9)
    await record_and_send(world, heading)
    accepted(await record(world, rooms, Ruling.TAKE_PART))
    assert await get_result(world, await count_hands(world, meeting, rooms)) == WAITING


@pytest.mark.parametrize(("present", "asked"), [(6, [LEAD]), (9, [])])
async def test_a_ratification_waits_if_its_quorum_depends_on_it(world, present, asked):
    decision, meeting, item = await plan_ratification(world)
    await start(world, meeting, present)
    await record_again(world, item)
    accepted(await ask_to_ratify(world, decision))
    assert list(await world.look(lambda tx: map_other_entries(tx, meeting))) == asked


@pytest.mark.parametrize(("present", "result"), [(6, WAITING), (9, SIGNATURE)])
async def test_a_consensus_waits_if_its_quorum_depends_on_it(world, present, result):
    meeting, item, _ = await sit(world, present)
    await record_again(world, item)
    assert await get_result(world, accepted(await agree(world, meeting, item)).decision) == result


async def test_a_later_vote_between_meetings_needs_the_ruling_itself(world):
    meeting, item, _ = await sit(world)
    await record_again(world, item)
    await defer_and_close(world, meeting, item)
    vote = await world.opened(
        title=await world.look(lambda tx: tx.item(item).title), date="2026-12-10", if_asked="same"
    )
    await world.votes(vote, ("lead", *OTHERS[:8]))
    await world.close(vote, HELD + timedelta(days=9))
    assert await get_result(world, vote) == ("undetermined", "ruling")
    (entry,) = await world.look(lambda tx: tx.conflicts(vote))
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=entry.id, ruling=Ruling.TAKE_PART))
    assert await get_count(world, vote) == ("carried", 9, 0)


async def test_an_entry_against_the_wrong_member_is_left_out_and_is_never_the_chairs_act(world):
    meeting, item, _ = await sit(world, 10)
    conflict = await record_and_send(world, item)
    motion = accepted(await agree(world, meeting, item)).decision
    await change(world, conflict, SECRETARY, item=item, person=PHARMACIST, ruling=Ruling.WITHDRAW)
    assert (await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    register = await world.look(lambda tx: declared_on(tx, tx.body(world.body)))
    assert [(row.made.declared_by, row.made.ruled_by) for row in register] == [(PHARMACIST, LEAD)]
    assert not await world.look(lambda tx: list_interest_notes(tx, tx.decision(motion)))
    explained = str(render_modal(await world.brief(motion, LEAD), words()))
    assert "left the room" in explained
    assert not any(text in explained for text in ("in error", "ruled that", "did not declare"))
    request = await world.ask(read_ruling_request, RequestQuery, LEAD, conflict=conflict)
    assert f"<@{SECRETARY}> recorded that <@{GP}> did not declare" in ruling_asked(request, {}, words()).text
    copy = await world.look(lambda tx: tx.conflicts(motion)[0].id)
    request = await world.ask(read_ruling_request, RequestQuery, LEAD, conflict=copy)
    assert "did not declare" in conflict_ruling(request, {"conflict": copy}, words()).text


async def test_the_right_member_is_barred_while_the_wrong_one_waits(world):
    meeting, heading, rooms, _ = await plan_parts(world)
    await start(world, meeting, 10)
    conflict = await record_and_send(world, heading)
    await change(world, conflict, SECRETARY, item=heading, person=PHARMACIST, ruling=Ruling.WITHDRAW)
    assert (await save(world, meeting)).is_waiting
    assert await list_barred(world, rooms) == {GP, PHARMACIST}
    accepted(await confirm(world, meeting))
    assert await get_count(world, await count_hands(world, meeting, rooms)) == ("carried", 9, 0)
    await finish_meeting(world, meeting)
    assert "in error" not in await read_minutes(world, meeting)


async def test_the_notice_of_an_earlier_ruling_names_its_recorder(world):
    meeting, item, _ = await sit(world)
    await record_and_send(world, item)
    await defer_and_close(world, meeting, item)
    await world.opened(title=await world.look(lambda tx: tx.item(item).title), date="2026-12-10", if_asked="same")
    notices = [
        render("earlier-ruling", None, row["data"], (words(),)).text for row in await world.parcels("earlier-ruling")
    ]
    assert [f"<@{SECRETARY}> recorded" in text and LEAD not in text for text in notices] == [True, True]


async def test_a_recorders_word_does_not_let_the_lead_take_chairs_action(world):
    meeting, item, _ = await sit(world)
    accepted(await world.do(preside, Preside, LEAD, meeting=meeting, seat="gp"))
    await record_and_send(world, item, LEAD)
    accepted(await record(world, item, Ruling.TAKE_PART, LEAD))
    await defer_and_close(world, meeting, item)
    title = await world.look(lambda tx: tx.item(item).title)
    action = await world.opened(title=title, channel=Channel.URGENT, reason="It can't wait.", if_asked="same")
    assert await get_result(world, action) == ("undetermined", "ruling")


async def test_the_member_is_not_counted_while_the_correction_waits(world):
    meeting, item, _ = await sit(world)
    await rule_out(world, item, GP)
    assert await correct(world, meeting, erase(item, GP))
    motion = await count_hands(world, meeting, item)
    assert await get_count(world, motion) == ("lost", 8, 0)
    assert not accepted(await confirm(world, meeting)).is_waiting
    assert await get_count(world, motion) == ("lost", 8, 0)
