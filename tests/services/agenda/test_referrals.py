"""A referral belongs to its motion, whatever else is decided under the same item (PMG 4.3 and 5.2)."""

from dataclasses import replace

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.changing_motions import RemoveMotion, remove_motion
from bot.services.decisions import opening
from bot.services.meetings import motions
from bot.services.meetings.running import SettleItem, settle_item
from storage.facts import ItemState
from tests.services.agenda.helpers.referrals import AGREE, REFUSE, SPLIT, Partnership
from tests.services.agenda.helpers.unfinished import call_ordinary, finish, list_business
from tests.services.meetings.helpers.meeting_others import CHIEF
from tests.support.services.corrections.correcting import confirm, correct, draft, voted
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import refused
from tests.support.services.write_up_world import answer, record_hands

CCG, COUNCIL_SEAT = "ccg-chief-finance-officer", "council-chief-executive"


@pytest.fixture
async def group(world):
    partnership = Partnership(world)
    await partnership.begin()
    return partnership


@pytest.mark.parametrize("is_marked_done", [True, False])
@pytest.mark.parametrize("votes", [AGREE, REFUSE])
async def test_an_unrelated_motion_neither_settles_a_referral_nor_resets_it(world, group, votes, is_marked_done):
    first = group.item
    assert await group.vote("beds", SPLIT) == "referred"
    await group.vote("a car", votes)
    if is_marked_done:
        await group.mark_done()
    assert await group.comes_back()
    assert (await world.look(lambda tx: tx.item(first))).state is ItemState.REFERRED
    assert await group.vote("fewer beds", SPLIT, "beds") == "disputed"


@pytest.mark.parametrize(("votes", "comes_back"), [(AGREE, False), (REFUSE, False), (SPLIT, True)])
async def test_a_replacement_ends_a_referral_only_if_the_partners_agree(group, votes, comes_back):
    await group.vote("beds", SPLIT)
    await group.vote("fewer beds", votes, "beds")
    assert await group.comes_back() is comes_back


@pytest.mark.parametrize("has_motion", [True, False])
async def test_a_referral_that_the_next_meeting_leaves_undecided_returns_again(group, has_motion):
    await group.vote("beds", SPLIT)
    assert await group.comes_back()
    if has_motion:
        await group.vote("a car", AGREE)
    await group.mark_done()
    assert await group.comes_back()
    assert await group.vote("fewer beds", SPLIT, "beds") == "disputed"


async def test_a_motion_under_a_returned_item_is_asked_about_the_latest_version_of_each_referral(group):
    await group.vote("beds", SPLIT)
    await group.vote("a car", SPLIT)
    await group.vote("fewer beds", SPLIT, "beds")
    assert await group.comes_back()
    (question,) = (await group.submit("a van")).errors.values()
    assert list(question.facts["titles"]) == ["a car", "fewer beds"]


@pytest.mark.parametrize(("votes", "disputes"), [(AGREE, []), (REFUSE, []), (SPLIT, ["two beds"])])
async def test_a_compromise_at_the_same_meeting_replaces_a_second_split(group, votes, disputes):
    await group.vote("beds", SPLIT)
    assert await group.comes_back()
    await group.vote("fewer beds", SPLIT, "beds")
    await group.vote("a car", AGREE)
    assert await group.list_disputes() == ["fewer beds"]
    await group.vote("two beds", votes, "fewer beds")
    assert await group.list_disputes() == disputes
    assert not await group.comes_back()


@pytest.mark.parametrize("step", [1, -1])
async def test_a_dispute_stops_only_its_own_motion(group, step):
    await group.vote("beds", SPLIT)
    assert await group.comes_back()
    for subject, replaces, result in [("a car", "", "referred"), ("fewer beds", "beds", "disputed")][::step]:
        assert await group.vote(subject, SPLIT, replaces) == result
    assert await group.comes_back()
    refused(await group.answer("two beds", "fewer beds"), "still-in-dispute")
    assert await group.vote("a van", AGREE, "a car") == "carried"
    assert await group.list_disputes() == ["fewer beds"]


async def test_a_confidential_item_returns_confidential(world, group):
    await world.do(keep_confidential, KeepConfidential, CHIEF, item=group.item, reason="Prices")
    await group.vote("beds", SPLIT)
    await group.vote("a car", AGREE)
    assert await group.comes_back()
    assert (await world.look(lambda tx: tx.item(group.item))).confidential == "Prices"


async def test_a_motion_that_continues_a_referred_rescission_rescinds(world, group):
    await group.vote("beds", AGREE)
    rescission = await group.submit("no beds", replaces=group.ids["beds"], rescinds=True)
    assert await group.count("no beds", rescission, SPLIT) == "referred"
    assert await group.comes_back()
    assert await group.vote("nothing", SPLIT, "no beds") == "disputed"
    assert (await world.look(lambda tx: tx.decision(group.ids["nothing"]))).rescinds


@pytest.mark.parametrize(("is_asked", "comes_back"), [(False, False), (True, True)])
async def test_a_motion_about_which_no_one_was_asked_settles_the_item_as_in_earlier_releases(
    group, monkeypatch, is_asked, comes_back
):
    def write_old_row(tx, body, draft, *args, **kwargs):
        return opening.enter(tx, body, replace(draft, was_asked=None), *args, **kwargs)

    monkeypatch.setattr(motions, "enter", write_old_row)
    await group.vote("beds", SPLIT)
    assert await group.comes_back()
    if is_asked:
        monkeypatch.setattr(motions, "enter", opening.enter)
    await group.vote("a car", AGREE)
    assert await group.comes_back() is comes_back


async def test_a_replacement_with_no_cost_is_questioned_about_its_own_referrals_cost(group):
    await group.vote("beds", SPLIT, amount="60000")
    await group.vote("a report", AGREE, money="none", is_separate=True)
    assert (await group.answer("fewer beds", "beds")).errors["money"].code == "money-unsaid"


@pytest.mark.parametrize("is_split", [True, False])
async def test_correcting_an_earlier_motion_decides_whether_its_item_returns(world, group, is_split):
    first, second, _ = group.meetings
    beds = (await group.answer("beds")).decision
    await record_hands(world, beds, () if is_split else (CCG,))
    await group.vote("a car", AGREE)
    await finish(world, first)
    if is_split:
        accepted(await answer(world, CHIEF, beds))
    assert await correct(world, first, voted(beds, **{CCG: "against" if is_split else "for", COUNCIL_SEAT: "for"}))
    accepted(await confirm(world, first, CHIEF))
    assert (await world.look(lambda tx: tx.item(group.item))).state == ("referred" if is_split else "done")
    assert bool(await list_business(world, second)) is is_split


@pytest.mark.parametrize(("is_correct", "disputes"), [(True, []), (False, ["fewer beds"])])
async def test_a_dispute_resumes_if_the_record_of_its_compromise_is_refused(world, group, is_correct, disputes):
    await group.vote("beds", SPLIT)
    assert await group.comes_back()
    await group.vote("fewer beds", SPLIT, "beds")
    compromise = (await group.answer("two beds", "fewer beds")).decision
    await record_hands(world, compromise)
    await finish(world, group.meetings[0])
    accepted(await answer(world, CHIEF, compromise, is_correct=is_correct))
    assert bool((await world.brief(group.ids["fewer beds"])).compromise) is is_correct
    assert await group.list_disputes() == disputes


@pytest.mark.parametrize("is_next_called", [True, False])
async def test_a_returned_referral_that_is_deferred_goes_only_to_a_later_meeting(world, group, is_next_called):
    await group.vote("beds", SPLIT)
    for _ in range(1 if is_next_called else 2):
        assert await group.comes_back()
    accepted(await world.do(settle_item, SettleItem, CHIEF, item=group.item, outcome=ItemState.DEFERRED))
    assert not await list_business(world, group.meetings[0])
    later = group.meetings[1] if is_next_called else await call_ordinary(world, "2027-04-07")
    assert len(await list_business(world, later)) == 1


@pytest.mark.parametrize("is_removed", [True, False])
async def test_a_split_that_was_a_slip_is_neither_a_referral_nor_an_attempt(world, group, is_removed):
    motion = (await group.answer("beds", is_in_slack=False)).decision
    await record_hands(world, motion, against=[CCG], by=CHIEF)
    if is_removed:
        accepted(await world.do(remove_motion, RemoveMotion, CHIEF, decision=motion))
        assert await group.vote("beds", SPLIT) == "referred"
    else:
        assert (await draft(world, group.meetings[0], voted(motion, **{CCG: "for"}), CHIEF)).is_saved
        assert (await world.look(lambda tx: tx.item(group.item))).state is ItemState.DONE
