"""Every count at a meeting uses one roll: the item's quorum, consensus, the hand-over and the closing check."""

import json

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    ChangeRuling,
    DeclareConflict,
    RuleOnConflict,
    change_ruling,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.closing_votes import still_to_ask
from bot.services.meetings.running import CloseMeeting, SettleItem, TakeItem, close_meeting, settle_item, take_item
from bot.services.participants.meeting_facts import ItemQuery
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from bot.text import plainly
from bot.views.decisions.card import card
from bot.views.decisions.interests import declared_line
from bot.views.meetings import forms
from bot.views.meetings.items import declared_on, item_line
from storage.facts import ItemState
from tests.services.duties.conftest import PMG_FILL
from tests.services.meetings.helpers.everybody_heard import CHAIR, GROUP, gives_proxy, sits
from tests.support.services.alternates.naming import answer, appoint, lodge
from tests.support.services.deciding import adopt
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, add, called, close, here, look, matters, put
from tests.support.services.meetings.roll import EN, assert_verifies, hand_over, name_deputy, rule_out, seat_deputy
from tests.support.services.world import COLLEAGUE, FILL, OTHER, PEOPLE, SEATS, SECRETARY, refused, terms_data
from tests.support.views.meetings.consoles import read_screen
from tests.support.waiting import LoopLimit

VICE = GROUP["county-director"]


async def reach_item(world, meeting, by=LEAD):
    """Finish the standing items, and return the first matter, which is then being taken."""
    item = (await matters(world, meeting))[0].id
    limit = LoopLimit()
    while (current := (await look(world, meeting)).sitting.item) != item:
        limit.count_turn()
        await world.do(settle_item, SettleItem, by, item=current, outcome=ItemState.DONE, note="Asked.")
    return item


async def start(world, seats=SEVEN):
    meeting = await sits(world, await called(world), seats=seats)
    return meeting, await reach_item(world, meeting)


async def start_planning_group(world, seats=GROUP):
    await adopt(world, terms_data("pcpg"), key="pcpg", fill=GROUP_FILL, seats=GROUP, attendees={}, meetings=())
    meeting = await sits(world, await called(world, by=CHAIR, kind="ordinary"), CHAIR, seats)
    return meeting, await reach_item(world, meeting, CHAIR)


async def run_screen(world, meeting, reader=LEAD):
    return json.dumps(await read_screen(world, meeting, reader), ensure_ascii=False)


@pytest.mark.parametrize("seat", ["dental", "lead"])
@pytest.mark.parametrize(("ruling", "quorate"), [(Ruling.SEND_ALTERNATE, True), (Ruling.WITHDRAW, False)])
async def test_a_deputy_is_the_sixth_only_if_they_may_vote_instead(world, seat, ruling, quorate):
    meeting = await called(world)
    await name_deputy(world, meeting, seat)
    item = (await matters(world, meeting))[0].id
    await rule_out(world, item, seat, ruling)
    world.now = HELD
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    members = dict.fromkeys({"lead", *SEVEN[:5]} - {seat}, "present")
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=members)
    await seat_deputy(world, meeting, seat, SECRETARY)
    await hand_over(world, meeting, "lead", SECRETARY)
    await reach_item(world, meeting, SECRETARY)
    current = (await look(world, meeting)).current
    assert (current.quorum.met, current.quorum.present, current.recused) == (quorate, 5 + quorate, (seat,))
    motion = await put(world, meeting, SECRETARY, consensus="agreed")
    assert getattr(motion, "result", None) == ("carried" if quorate else None)


async def test_a_partners_deputy_who_may_vote_instead_makes_the_quorum(world):
    seats = {"chief-operating-officer": LEAD, "ccg-chief-finance-officer": "U02", "council-chief-executive": "U03"}
    await adopt(world, terms_data("pmg"), key="pmg", fill=PMG_FILL, seats=seats, attendees={}, meetings=())
    meeting = await called(world, by="U03", kind="extraordinary")
    await name_deputy(world, meeting, "U02", authority=True)
    await rule_out(world, (await matters(world, meeting))[0].id, "U02", Ruling.SEND_ALTERNATE)
    await sits(world, meeting, seats=["council-chief-executive"])
    await seat_deputy(world, meeting, "ccg-chief-finance-officer")
    decision = (
        await put(world, meeting, decision_class=next(iter((await look(world, meeting)).terms.classes)))
    ).decision
    await world.vote(decision, "U03")
    assert refused(await close(world, decision, asked=False), "not-all-voted").facts["seats"] == (
        "ccg-chief-finance-officer",
    )
    await world.vote(decision, COLLEAGUE)
    assert (await close(world, decision, asked=False)).result == "carried"


@pytest.mark.parametrize("member_comes", [True, False])
async def test_a_deputys_own_interest_stops_only_the_deputy(world, member_comes):
    meeting = await called(world)
    await name_deputy(world, meeting, "dental")
    await rule_out(world, (await matters(world, meeting))[0].id, COLLEAGUE)
    await sits(world, meeting, seats=[seat for seat in SEVEN[:5] if member_comes or seat != "dental"])
    if not member_comes:
        await seat_deputy(world, meeting, "dental")
    await reach_item(world, meeting)
    brief = await look(world, meeting)
    assert brief.current.recused == ()
    shown = plainly(declared_on(brief.current, brief, EN.naming(brief.held)))
    assert shown == f"Interests declared: {brief.names[COLLEAGUE]} (must withdraw)."
    motion = await put(world, meeting, consensus="agreed")
    if member_comes:
        assert motion.result == "carried"
        assert f"{plainly(declared_line(await world.brief(motion.decision), EN))}" == shown
    else:
        assert refused(motion, "inquorate-on-item").facts["present"] == 5


async def test_a_successor_counts_towards_an_item_that_their_predecessor_was_ruled_out_of(world):
    meeting = await called(world)
    await rule_out(world, (await matters(world, meeting))[0].id, "dental")
    await appoint(world, "dental", OTHER)
    await sits(world, meeting, seats=SEVEN[:5])
    assert (await put(world, meeting, consensus="agreed")).result == "carried"


async def test_a_ruled_out_members_proxy_does_not_block_consensus(world):
    meeting = await called(world)
    await gives_proxy(world, meeting, Choice.AGAINST)
    await rule_out(world, (await matters(world, meeting))[0].id, "medicines")
    await sits(world, meeting)
    assert (await put(world, meeting, consensus="agreed")).result == "carried"


@pytest.mark.parametrize("by", [LEAD, SECRETARY])
async def test_a_ruled_out_lead_hands_over_for_one_item(either, by):
    meeting, item = await start(either, SEATS[1:])
    await rule_out(either, item, "lead")
    refused(await put(either, meeting), "chair-ruled-out", "3.2.7")
    screen = await run_screen(either, meeting)
    assert ("Who will take the chair?" in screen, "Put a motion" in screen) == (True, False)

    await hand_over(either, meeting, "gp", by)
    assert "Put a motion" in await run_screen(either, meeting, PEOPLE["gp"])
    decision = (await put(either, meeting, "gp")).decision
    await either.votes(decision, SEATS[1:7])
    refused(await close(either, decision), "not-the-presider")
    assert (await close(either, decision, "gp")).result == "carried"  # 6 of 11

    await either.do(settle_item, SettleItem, PEOPLE["gp"], item=item, outcome=ItemState.DONE)
    assert (await look(either, meeting, LEAD)).reader.presides
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    brief = await look(either, meeting)
    line = item_line(next(entry for entry in brief.items if entry.item.id == item), brief, EN)
    assert f"In the chair for this item: {brief.names[PEOPLE['gp']]}" in plainly(line)
    await assert_verifies(either)


async def test_the_member_who_takes_over_is_no_deputy_under_terms_without_a_stand_in(world):
    await adopt(world, terms_data(), fill={**FILL, "leads_deputy": "outsider"})
    meeting, item = await start(world, SEATS[1:])
    await rule_out(world, item, "lead")
    await hand_over(world, meeting, "gp")
    refused(await put(world, meeting, "gp"), "inquorate-on-item")


async def test_a_hand_over_makes_no_deputy_of_a_lead_who_named_none(world):
    meeting = await called(world)
    world.now = HELD
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(SEATS[1:], "present"))
    await hand_over(world, meeting, "gp", SECRETARY)
    await rule_out(world, await reach_item(world, meeting, SECRETARY), "gp")
    await hand_over(world, meeting, "dental", SECRETARY)
    current = (await look(world, meeting)).current
    assert (current.chair, current.quorum.met) == ("dental", False)


async def test_no_one_who_is_ruled_out_takes_or_keeps_the_chair(world):
    meeting, item = await start(world, SEATS[1:])
    await rule_out(world, item, "dental")
    await rule_out(world, item, "lead")
    for seat in ("dental", "lead"):
        refused(await hand_over(world, meeting, seat), "new-chair-ruled-out")
    await hand_over(world, meeting, "gp")
    await rule_out(world, item, "gp")
    refused(await put(world, meeting), "chair-ruled-out")
    await hand_over(world, meeting, "ahp")
    assert (await put(world, meeting, "ahp", consensus="agreed")).result == "carried"


async def test_the_lead_takes_the_chair_back_once_the_ruling_is_lifted(world):
    meeting, item = await start(world)
    declared = await rule_out(world, item, "lead")
    await hand_over(world, meeting, "gp")
    lifted = {"conflict": declared.conflict, "ruling": Ruling.TAKE_PART, "reason": "She has sold the shop."}
    assert (await world.do(change_ruling, ChangeRuling, declared.asked, **lifted)).ruling is Ruling.TAKE_PART
    await hand_over(world, meeting, "lead")
    assert (await look(world, meeting, LEAD)).reader.presides


async def test_a_lead_who_is_ruled_out_on_the_card_hands_over_before_the_vote_closes(world):
    meeting, _ = await start(world, SEATS[1:])
    decision = (await put(world, meeting)).decision
    await world.votes(decision, SEATS[:7])
    declared = await world.do(
        declare_conflict, DeclareConflict, LEAD, decision=decision, kind="personal", nature="Mine"
    )
    await world.do(rule_on_conflict, RuleOnConflict, SECRETARY, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    refused(await close(world, decision), "chair-ruled-out")
    screen = await run_screen(world, meeting)
    assert ("Who will take the chair?" in screen, "Close vote" in screen) == (True, False)
    await hand_over(world, meeting, "gp")
    refused(await hand_over(world, meeting, "dental"), "vote-still-open")
    assert (await close(world, decision, "gp")).result == "carried"  # 6 of 11
    await assert_verifies(world)


@pytest.mark.parametrize("vice_chair_is_present", [True, False])
async def test_the_vice_chair_takes_over_if_present_and_has_the_casting_vote(world, vice_chair_is_present):
    seats = [seat for seat in GROUP if vice_chair_is_present or seat != "county-director"]
    meeting, item = await start_planning_group(world, seats)
    await rule_out(world, item, CHAIR)
    handed = await hand_over(world, meeting, "cluster-lead", CHAIR)
    if vice_chair_is_present:
        assert refused(handed, "others-chair-first").facts["seats"] == ("county-director",)
        await hand_over(world, meeting, "county-director", CHAIR)
    chair = VICE if vice_chair_is_present else GROUP["cluster-lead"]
    decision = (await put(world, meeting, chair)).decision
    await world.vote(decision, GROUP["cluster-lead"])
    await world.vote(decision, GROUP["director-of-social-services"], Choice.AGAINST)
    assert (await close(world, decision, chair)).result == "tied"
    assert (await world.brief(decision)).presiding == chair


async def test_closing_asks_about_a_free_proxy_that_is_not_cast(world):
    meeting, holder = await called(world), "gp"
    await answer(world, await lodge(world, holder, "medicines", scope="meeting", meeting=meeting, last=""), holder)
    await sits(world, meeting, seats=SEATS[1:8])
    decision = (await put(world, meeting, decision_class="financial", amount="6000")).decision
    await world.votes(decision, SEATS[:8])
    assert refused(await close(world, decision, asked=False), "proxy-not-cast").facts["seats"] == ("medicines",)
    assert [finding.code for finding in (await world.ask(still_to_ask, ItemQuery, LEAD, about=decision)).findings] == [
        "proxy-not-cast"
    ]
    assert "Yet to vote by proxy" in card(await world.brief(decision), EN).text

    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    await world.do(cast_for_proxy, CastForProxy, PEOPLE[holder], proxy=proxy.id, choice=Choice.FOR)
    assert "Yet to" not in card(await world.brief(decision), EN).text
    assert (await close(world, decision, asked=False)).result == "carried"  # 9 of 12


async def test_closing_asks_the_member_and_not_their_proxy_once_they_are_present(world):
    meeting = await called(world)
    await gives_proxy(world, meeting, None)
    await sits(world, meeting)
    await here(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    questions = await world.ask(still_to_ask, ItemQuery, LEAD, about=decision)
    assert [(finding.code, finding.facts["seats"]) for finding in questions.findings] == [
        ("not-all-voted", ("medicines",))
    ]


async def test_closing_asks_an_organisations_lead_whose_vote_would_replace_a_colleagues(world):
    meeting, _ = await start_planning_group(world)
    decision = (await put(world, meeting, CHAIR)).decision
    lead = (await look(world, meeting)).terms.leads["health-board"]
    for seat in GROUP.keys() - {lead}:
        await world.vote(decision, GROUP[seat])
    assert refused(await close(world, decision, CHAIR, asked=False), "not-all-voted").facts["seats"] == (lead,)
    assert "Yet to vote" in card(await world.brief(decision), EN).text


@pytest.mark.parametrize("by", ["gp", SECRETARY])
async def test_a_ruled_out_lead_leaves_the_motion_to_the_items_chair_or_the_secretary(world, by):
    meeting, item = await start(world, SEATS[1:])
    await rule_out(world, item, "lead")
    await hand_over(world, meeting, "gp")
    assert "Put a motion" not in await run_screen(world, meeting)
    refused(await put(world, meeting), "recorder-ruled-out", "3.2.7")
    assert (await put(world, meeting, by, consensus="agreed")).result == "carried"


async def start_with_deputy_instead(world):
    """Return a meeting and its two items. Dental is present, and has made room for a deputy on the first."""
    meeting = await called(world)
    await add(world, meeting, by="lead", title="Car parking")
    await name_deputy(world, meeting, "dental")
    await sits(world, meeting, seats=SEATS[1:])
    first = await reach_item(world, meeting)
    await rule_out(world, first, "dental", Ruling.SEND_ALTERNATE)
    await seat_deputy(world, meeting, "dental")
    return meeting, first, (await matters(world, meeting))[1].id


async def get_seated(world, meeting):
    return await world.look(lambda tx: tx.present_seats(meeting)["dental"])


@pytest.mark.parametrize("how", ["finish", "take", "put"])
async def test_a_deputy_who_voted_instead_gives_the_seat_back_after_the_item(world, how):
    meeting, first, second = await start_with_deputy_instead(world)
    decision = (await put(world, meeting)).decision
    assert await get_seated(world, meeting) == COLLEAGUE
    await world.vote(decision, COLLEAGUE)
    await close(world, decision)
    if how == "finish":
        await world.do(settle_item, SettleItem, LEAD, item=first, outcome=ItemState.DONE)
    elif how == "take":
        await world.do(take_item, TakeItem, LEAD, item=second)
    assert await get_seated(world, meeting) == (COLLEAGUE if how == "put" else PEOPLE["dental"])
    following = (
        await put(world, meeting, item=second, title="Car parking", text="That we mark bays.", if_asked="different")
    ).decision
    await world.vote(following, "dental")
    assert (await close(world, following)).votes_for == 1
    await assert_verifies(world)


async def test_a_deputy_stays_if_they_may_vote_instead_on_the_next_item_too(world):
    meeting, _, second = await start_with_deputy_instead(world)
    await rule_out(world, second, "dental", Ruling.SEND_ALTERNATE)
    await world.do(take_item, TakeItem, LEAD, item=second)
    assert await get_seated(world, meeting) == COLLEAGUE


async def test_the_deputy_of_an_absent_member_keeps_the_seat(world):
    meeting, item = await start(world, [seat for seat in SEATS[1:] if seat != "dental"])
    await seat_deputy(world, meeting, "dental")
    await rule_out(world, item, "dental", Ruling.SEND_ALTERNATE)
    await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DONE)
    assert await get_seated(world, meeting) == COLLEAGUE


async def test_the_closing_check_names_the_deputy_who_has_not_voted(world):
    meeting, _, _ = await start_with_deputy_instead(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    left, brief = await world.ask(still_to_ask, ItemQuery, LEAD, about=decision), await look(world, meeting)
    form = json.dumps(forms.unheard(left, decision, EN.naming(brief.held)), ensure_ascii=False)
    assert f"Present but yet to vote: {brief.names[COLLEAGUE]}" in form
