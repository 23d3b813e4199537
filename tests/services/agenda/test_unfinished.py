"""A matter that the partners did not agree: its attempts (PMG 4.3), and the one agenda that it is on."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.items import enter_item
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.decisions.wording import following
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, refused_once
from tests.services.agenda.helpers.unfinished import (
    AGAINST,
    FOR,
    call_ordinary,
    finish,
    list_business,
    list_titles,
    start,
    vote_on,
)
from tests.services.duties.owing import named, owed
from tests.services.matters.questions import confirm_same
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, not_agreed, partners
from tests.support.services.alternates.acting_here import acts
from tests.support.services.meeting_world import HELD, add, agree, here, put
from tests.support.services.world import COLLEAGUE, MEETING, Query, refused


async def link(world, meeting, earlier, title="The falls pilot"):
    """Add an item that its proposer has said continues the matter of the item `earlier`."""

    def enter(tx, _):
        return enter_item(tx, load_meeting(tx, meeting), tx.now(), title=title, matter=tx.item(earlier).matter).id

    return await world.store.run(enter, Query(act=world.act(FINANCE, "")))


async def test_a_referral_is_on_the_next_agenda_before_its_meeting_closes(either):
    _, second, item = await refused_once(either)
    (referred,) = await list_business(either, second)
    assert referred.matter == (await either.look(lambda tx: tx.item(item))).matter


@pytest.mark.parametrize("is_retyped", [True, False])
async def test_two_failures_at_one_meeting_are_one_attempt(world, is_retyped):
    first, second, item = await refused_once(world)
    again = (
        (await add(world, first, FINANCE, title="falls pilot", if_asked="same")).item
        if is_retyped
        else await link(world, first, item)
    )
    assert await vote_on(world, first, again, AGAINST, FOR) == "referred"
    await finish(world, first)
    (referred,) = await list_business(world, second)
    assert (await not_agreed(world, second, referred.id, MEETING)).result == "disputed"


@pytest.mark.parametrize(("choice", "result"), [(FOR, "carried"), (AGAINST, "lost")])
async def test_a_compromise_at_the_same_meeting_takes_the_referral_off(world, choice, result):
    first, second, item = await refused_once(world)
    assert await vote_on(world, first, await link(world, first, item), choice, choice) == result
    assert await list_titles(world, second) == []
    await finish(world, first)
    assert await list_titles(world, second) == []


@pytest.mark.parametrize(("choice", "result"), [(FOR, "carried"), (AGAINST, "lost")])
async def test_a_matter_that_was_finished_starts_again_at_its_first_attempt(world, choice, result):
    first, second, item = await refused_once(world)
    await finish(world, first)
    third = await call_ordinary(world, "2027-02-03")
    await start(world, second, MEETING)
    assert await vote_on(world, second, (await list_business(world, second))[0].id, choice, choice) == result
    await finish(world, second)
    assert await list_titles(world, third) == []
    again = await link(world, third, item)
    assert (await not_agreed(world, third, again, MEETING.replace(year=2027, month=2, day=3))).result == "referred"


async def test_an_item_under_another_title_is_the_next_attempt_and_stands_once(world):
    first, second, item = await refused_once(world)
    await finish(world, first)
    linked = await link(world, second, item)
    await agree(world, second, COUNCIL)
    assert await list_titles(world, second) == ["The falls pilot"]
    assert (await not_agreed(world, second, linked, MEETING)).result == "disputed"
    await finish(world, second)
    third = await call_ordinary(world, "2027-02-03")
    await start(world, third, MEETING.replace(year=2027, month=2, day=3))
    refused(await put(world, third, by=CHIEF, item=await link(world, third, item, "Falls")), "still-in-dispute")


async def test_a_retyped_title_continues_a_deferred_item_on_which_no_vote_was_taken(world):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    await start(world, first, HELD)
    await world.do(settle_item, SettleItem, CHIEF, item=item, outcome=ItemState.DEFERRED)
    await finish(world, first)
    extra = await extraordinary(world, "Falls pilot")
    await confirm_same(world)
    assert [noticed.matter for noticed in await list_business(world, extra)] == [item]
    assert await list_titles(world, second) == []
    for person in (CHIEF, COUNCIL):
        await world.do(stand_down, StandDown, person, meeting=extra, reason="Snow")
    assert [returned.matter for returned in await list_business(world, second)] == [item]


async def test_a_deferral_that_is_corrected_comes_off_the_next_agenda(world):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    await start(world, first, HELD)
    for outcome, titles in ((ItemState.DEFERRED, ["Falls pilot"]), (ItemState.DONE, [])):
        await world.do(settle_item, SettleItem, CHIEF, item=item, outcome=outcome)
        assert await list_titles(world, second) == titles


async def test_an_item_that_becomes_confidential_is_confidential_on_the_next_agenda_too(world):
    _, second, item = await refused_once(world)
    await world.do(keep_confidential, KeepConfidential, CHIEF, item=item, reason="Contract prices")
    items = await world.look(lambda tx: tx.items(second))
    assert [later.confidential for later in items if later.kind is ItemKind.MATTER] == ["Contract prices"]


@pytest.mark.parametrize("finished_as", [ItemState.DONE, ItemState.DEFERRED, None])
@pytest.mark.parametrize(
    ("choice", "answer", "comes_back"),
    [(AGAINST, {"sent": True}, True), (FOR, {"sent": True}, False), (FOR, {"sent": False}, True)],
)
async def test_a_result_that_comes_after_the_meeting_decides_the_next_agenda(
    world, finished_as, choice, answer, comes_back
):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    await start(world, first, HELD, (COUNCIL,))
    await acts(world, first, "ccg-chief-finance-officer", by=CHIEF)
    assert await vote_on(world, first, item, FOR, choice, voter=COLLEAGUE) == "undetermined"
    if finished_as:
        await world.do(settle_item, SettleItem, CHIEF, item=item, outcome=finished_as)
    await finish(world, first)
    (sending,) = await world.look(lambda tx: tx.sendings(first))
    await world.do(answer_sending, AnswerSending, FINANCE, sending=sending.id, **answer)
    assert [later.matter for later in await list_business(world, second)] == [item] * comes_back
    if comes_back:
        result = (await not_agreed(world, second, (await list_business(world, second))[0].id, MEETING)).result
        assert result == ("disputed" if answer["sent"] else "referred")


async def test_a_meeting_that_defers_an_item_after_carrying_one_motion_keeps_it_for_the_next(world):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    await start(world, first, HELD)
    assert await vote_on(world, first, item, FOR, FOR) == "carried"
    await world.do(settle_item, SettleItem, CHIEF, item=item, outcome=ItemState.DEFERRED)
    assert await list_titles(world, second) == ["Falls pilot"]


async def test_a_meeting_that_replaces_a_cancelled_one_gets_its_items_even_on_an_earlier_day(world):
    first, second = await partners(world)
    await add(world, second, CHIEF, title="Risk register")
    for person in (CHIEF, COUNCIL):
        await world.do(stand_down, StandDown, person, meeting=second, reason="Snow")
    assert await list_titles(world, first) == []
    assert await list_titles(world, await call_ordinary(world, "2026-12-08")) == ["Risk register"]


@pytest.mark.parametrize("is_named", [True, False])
async def test_a_deputy_without_authority_defers_the_item_and_counts_no_attempt(world, is_named):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    if is_named:
        facts = {"body": world.body, "person": COLLEAGUE, "scope": "meeting", "meeting": first, "authority": False}
        given = await world.do(name_alternate, NameAlternate, FINANCE, **facts)
        await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=given.mandate, accept=True)
    await start(world, first, HELD, (COUNCIL,))
    await (here(world, first, COLLEAGUE) if is_named else acts(world, first, "ccg-chief-finance-officer", by=CHIEF))
    assert await vote_on(world, first, item, FOR, FOR, voter=COLLEAGUE) == ("deferred" if is_named else "undetermined")
    await finish(world, first)
    if not is_named:
        (sending,) = await world.look(lambda tx: tx.sendings(first))
        await world.do(answer_sending, AnswerSending, FINANCE, sending=sending.id, sent=True, attends=True)
    (approval,) = named(await owed(world), "approval")
    assert approval.owners == (FINANCE,)
    brief = await world.brief(approval.decision, CHIEF)
    assert "to get authority from their organisation" in following(brief, brief.outcome, words())[1]
    (deferred,) = await list_business(world, second)
    assert (await not_agreed(world, second, deferred.id, MEETING)).result == "referred"
