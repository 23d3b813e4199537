"""A referral belongs to its motion, whatever else is decided under the same item (PMG 4.3 and 5.2)."""

from __future__ import annotations

import pytest

from bot.services.agenda.confidences import KeepConfidential, keep_confidential
from bot.services.console.commands import SetProgress, change_progress
from bot.services.console.entering_again import RemoveMotion, remove_motion
from bot.services.console.steps import Stage
from bot.services.meetings.running import SettleItem, settle_item
from storage.facts import ItemState
from tests.services.agenda.test_unfinished import AGAINST, FOR, call_ordinary, finish, list_business, start
from tests.services.corrections.correcting import confirm, correct, draft, voted
from tests.services.duties.owing import named, owed
from tests.services.meeting_world import HELD, add, close, put
from tests.services.meetings.test_meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.services.secrecy.months import accepted
from tests.services.world import MEETING, refused
from tests.services.write_up_world import answer, record_hands

CCG, COUNCIL_SEAT = "ccg-chief-finance-officer", "council-chief-executive"
AGREE, SPLIT, REFUSE = (FOR, FOR), (FOR, AGAINST), (AGAINST, AGAINST)


class Partnership:
    """Takes the item "Winter schemes" through successive meetings. A motion is named by its subject."""

    def __init__(self, world):
        self.world = world
        self.ids = {}

    async def begin(self):
        self.meetings = await partners(self.world)
        self.meetings.append(await call_ordinary(self.world, "2027-02-03"))
        self.times = [MEETING, MEETING.replace(year=2027, month=2, day=3)]
        self.item = (await add(self.world, self.meetings[0], CHIEF, title="Winter schemes")).item
        await start(self.world, self.meetings[0], HELD)

    async def submit(self, subject, **form):
        if (await self.world.look(lambda tx: tx.item(self.item))).state is not ItemState.ACCEPTED:
            accepted(await self.world.do(change_progress, SetProgress, CHIEF, item=self.item, stage=Stage.DISCUSSION))
        form = {"title": subject, "text": f"That we provide {subject}.", "can_ask": True} | form
        return await put(self.world, self.meetings[0], by=CHIEF, item=self.item, **form)

    async def answer(self, subject, replaces="", **form):
        response = await self.submit(subject, **form)
        if questions := getattr(response, "errors", None):
            answer = self.ids[replaces] if replaces else "different"
            return await self.submit(subject, same_matter={name.removeprefix("same."): answer for name in questions})
        assert not replaces, "The form did not ask."
        return response

    async def vote(self, subject, votes, replaces="", **form):
        return await self.count(subject, await self.answer(subject, replaces, **form), votes)

    async def count(self, subject, response, votes):
        self.ids[subject] = response.decision
        for person, choice in zip((COUNCIL, FINANCE), votes, strict=True):
            await self.world.vote(response.decision, person, choice)
        return (await close(self.world, response.decision, CHIEF)).result

    async def mark_done(self):
        accepted(await self.world.do(settle_item, SettleItem, CHIEF, item=self.item, outcome=ItemState.DONE))

    async def comes_back(self):
        """Close the meeting. If the item is on the next agenda, start that meeting."""
        await finish(self.world, self.meetings.pop(0))
        items = await list_business(self.world, self.meetings[0])
        if items:
            (self.item,) = (item.id for item in items)
            await start(self.world, self.meetings[0], self.times.pop(0))
        return bool(items)

    async def list_disputes(self):
        in_dispute = {task.decision for task in named(await owed(self.world), "dispute-notice")}
        return [subject for subject, decision in self.ids.items() if decision in in_dispute]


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
    refused(await group.submit("two beds", can_ask=False), "still-in-dispute")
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
    group, is_asked, comes_back
):
    await group.vote("beds", SPLIT, can_ask=False)
    assert await group.comes_back()
    await group.vote("a car", AGREE, can_ask=is_asked)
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
