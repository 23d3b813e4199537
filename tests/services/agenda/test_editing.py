"""Standing items, and editing an agenda without getting round the rules on interests, agreement and notice."""

from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.meetings.agenda_editing import (
    AddItems,
    MoveItem,
    RemoveItem,
    Sent,
    add_items,
    move_item,
    remove_item,
)
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, refused_once
from tests.services.matters.questions import confirm_same
from tests.services.meetings.helpers.meeting_others import CHIEF, not_agreed, partners
from tests.services.running.helpers.motions import wrong
from tests.support.services.agenda.editing import DECLARATIONS, FLU, OTHER, WELCOME, WINTER, agenda, edit, send
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import (
    DEVELOPMENT_MANAGER,
    HELD,
    LEAD,
    add,
    agree,
    attended,
    called,
    gathered,
    look,
    matters,
    put,
)
from tests.support.services.running.own_terms import where
from tests.support.services.world import MEETING, PEOPLE, SECRETARY, refused


async def remove(world, item, by=SECRETARY):
    return await world.do(remove_item, RemoveItem, by, item=item)


async def agreed(world):
    meeting = await called(world)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    return meeting, await agenda(world, meeting)


async def stored(world, item):
    return await world.look(lambda tx: tx.item(item))


async def test_a_new_agenda_has_the_standing_items_in_both_languages(either):
    meeting = await called(either)
    assert list(await agenda(either, meeting)) == [WELCOME, DECLARATIONS, WINTER, FLU, OTHER]
    welsh = list(await agenda(either, meeting, "cy"))
    assert (welsh[0], welsh[-1]) == ("Croeso ac ymddiheuriadau", "Unrhyw fater arall")


async def test_the_minutes_take_the_place_that_was_held_for_them(world):
    first, second = await partners(world)
    await add(world, second, CHIEF, title="Risk register")
    assert list(await agenda(world, second))[2] == "Minutes and matters arising"
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=first)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    titles = list(await agenda(world, second))
    assert titles[2] == "Minutes of the meeting on 3 December 2026 and matters arising"
    assert (titles.count(OTHER), titles[-1], "Minutes and matters arising" in titles) == (1, OTHER, False)


async def test_nothing_is_decided_under_a_standing_item_or_carried_from_it(world):
    meeting = await gathered(world)
    other = (await agenda(world, meeting))[OTHER]
    refused(await put(world, meeting, item=other), "standing-item")
    await world.do(settle_item, SettleItem, LEAD, item=other, outcome=ItemState.DEFERRED)
    assert (await stored(world, other)).state is ItemState.DONE


async def test_items_are_added_ordered_and_removed_and_a_confidential_one_moves_like_any_other(either):
    meeting = await called(either)
    await either.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="1. Contract\n\n2. Parking")
    ids = await agenda(either, meeting)
    await either.do(keep_confidential, KeepConfidential, SECRETARY, item=ids["Contract"], reason="Commercial")
    await either.do(move_item, MoveItem, SECRETARY, item=ids[FLU], by=-1)
    await either.do(move_item, MoveItem, SECRETARY, item=ids[OTHER], by=1)
    await either.do(move_item, MoveItem, SECRETARY, item=ids["Contract"], by=-1)
    await edit(either, ids["Parking"], position="3", presenter=LEAD, minutes="20", title="Car parking")
    await remove(either, ids[WINTER])
    assert list(await agenda(either, meeting)) == [WELCOME, "Contract", "Car parking", DECLARATIONS, FLU, OTHER]
    item = await stored(either, ids["Parking"])
    assert (item.presenter, item.minutes_allowed) == (LEAD, 20)
    logged = {f"slack:agenda:item-{name}" for name in ("added", "moved", "edited", "renamed", "left-out")}
    assert logged <= set(await either.events())
    refused(await edit(either, ids[WINTER], title="Back again"), "item-gone")


@pytest.mark.parametrize(
    ("fields", "code"),
    [
        ({"minutes": "0"}, "minutes-allowed-unreadable"),
        ({"minutes": "481"}, "minutes-allowed-unreadable"),
        ({"position": "6"}, "position-unknown"),
        ({"title": FLU}, "title-in-notice"),
    ],
)
async def test_a_mistake_in_the_form_saves_nothing(world, fields, code):
    item = (await agenda(world, await called(world)))[WINTER]
    assert wrong(await edit(world, item, presenter=LEAD, **fields)) == dict.fromkeys(fields, code)
    assert (await stored(world, item)).presenter == ""


async def test_declarations_can_be_moved_but_not_renamed_or_removed(world):
    meeting = await called(world)
    item = (await agenda(world, meeting))[DECLARATIONS]
    refused(await remove(world, item, LEAD), "item-required")
    assert wrong(await edit(world, item, title="Coffee")) == {"title": "item-required"}
    await edit(world, item, position="1")
    assert next(iter(await agenda(world, meeting))) == DECLARATIONS


async def test_the_secretary_sends_the_agenda_to_those_who_must_agree_it(world):
    meeting = await called(world)
    for _ in range(2):
        assert (await send(world, meeting)).sent is Sent.FOR_AGREEMENT
    assert sorted(message["to"] for message in await world.parcels("agenda-asked")) == [LEAD, DEVELOPMENT_MANAGER]
    assert (await send(world, meeting, LEAD)).sent is Sent.FOR_AGREEMENT
    assert await world.parcels("agenda") == []
    assert (await send(world, meeting, DEVELOPMENT_MANAGER)).sent is Sent.AGENDA
    refused(await send(world, meeting), "agenda-unchanged")
    await edit(world, (await agenda(world, meeting))[FLU], minutes="10")
    assert (await send(world, meeting)).sent is Sent.UPDATE
    assert len(await world.parcels("agenda")) == 2 * 18  # The channel, twelve members and five attendees.


async def test_a_rename_cancels_an_agreement_that_was_given_before_it(world):
    meeting = await called(world)
    await agree(world, meeting, "lead")
    await edit(world, (await agenda(world, meeting))[FLU], title="Close the surgery")
    assert (await agree(world, meeting, "development-manager")).missing == ("lead",)


async def test_after_agreement_a_new_title_waits_and_has_no_notice_from_the_old_one(world):
    await where(world, ordinary={"notice": {"clause": "7", "days": 5}})
    meeting, ids = await agreed(world)
    world.now = HELD - timedelta(days=2)
    assert (await edit(world, ids[FLU], title="Close the surgery")).needs_agreement
    assert (await send(world, meeting)).sent is Sent.FOR_AGREEMENT
    await send(world, meeting, LEAD)
    assert await agenda(world, meeting) == ids
    await send(world, meeting, DEVELOPMENT_MANAGER)
    assert (await agenda(world, meeting))["Close the surgery"] == ids[FLU]
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    assert wrong(await put(world, meeting, item=ids[FLU])) == {"class": "matter-notice-short"}


async def test_after_agreement_new_items_are_late_and_only_a_setter_removes_one(world):
    meeting, ids = await agreed(world)
    assert (await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="Parking")).needs_agreement
    refused(await remove(world, ids[FLU]), "removal-needs-setter")
    assert await agenda(world, meeting) == ids
    await remove(world, ids[FLU], LEAD)
    assert FLU not in await agenda(world, meeting)


async def test_the_secretary_removes_her_own_late_item_until_someone_agrees_it(world):
    meeting, _ = await agreed(world)
    world.now += timedelta(minutes=1)
    parking = (await add(world, meeting, by=SECRETARY, title="Parking")).item
    assert (await remove(world, parking)).item == parking
    assert (await look(world, meeting, SECRETARY)).agenda_waits == ()
    signs = (await add(world, meeting, by=SECRETARY, title="Signs")).item
    await send(world, meeting, LEAD)
    refused(await remove(world, signs), "removal-needs-setter")


async def test_what_an_extraordinary_meeting_was_called_for_stays_as_it_is(world):
    await partners(world)
    meeting = await extraordinary(world, "Home care overspend")
    item = (await matters(world, meeting))[0].id
    refused(await remove(world, item, CHIEF), "item-in-notice", "4.6")
    assert wrong(await edit(world, item, CHIEF, title="Close the centre")) == {"title": "item-in-notice"}


async def test_a_referred_matter_cannot_be_removed_and_is_the_second_attempt_under_any_title(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    item = (await agenda(world, second))["Falls pilot"]
    refused(await remove(world, item, CHIEF), "item-carried-over")
    await edit(world, item, CHIEF, title="Something quite new")
    assert "Falls pilot" not in await agenda(world, second)
    assert (await not_agreed(world, second, item, MEETING)).result == "disputed"


async def test_a_ruling_follows_an_item_that_is_renamed_removed_and_added_again(world):
    meeting = await called(world)
    item = (await agenda(world, meeting))[FLU]
    await rule(world, await declare(world, item))
    await edit(world, item, title="Miscellaneous")
    await remove(world, item)
    await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles=FLU)
    await confirm_same(world)
    again = (await agenda(world, meeting))[FLU]
    assert next(entry.recused for entry in (await look(world, meeting)).items if entry.item.id == again) == (
        "pharmacy",
    )


async def test_an_item_that_is_renamed_as_an_earlier_matter_takes_its_ruling(world):
    meeting = await called(world)
    earlier = (await add(world, meeting, title="Travel vaccination contract")).item
    await rule(world, await declare(world, earlier))
    await remove(world, earlier)
    item = (await agenda(world, meeting))[WINTER]
    title = "Travel vaccination contract"
    assert wrong(await edit(world, item, title=title)) == {f"same.{earlier}": "same-matter-unanswered"}
    await edit(world, item, title=title, same_matter={earlier: "same"})
    assert next(entry.recused for entry in (await look(world, meeting)).items if entry.item.id == item) == ("pharmacy",)


async def test_a_confidential_item_does_not_show_its_former_title_in_the_notice(world):
    meeting = await called(world)
    item = (await agenda(world, meeting))[FLU]
    await edit(world, item, title="Vaccine supplier")
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Commercial")
    shown = repr(await look(world, meeting))
    assert (FLU in shown, "Vaccine supplier" in shown, WINTER in shown) == (False, False, True)


async def test_a_chair_who_must_withdraw_from_a_confidential_item_cannot_touch_it(world):
    meeting = await called(world)
    item = (await add(world, meeting, title="Contract", confidential="Commercial")).item
    declared = await declare(world, item, "lead")
    await rule(world, declared, who=declared.asked)
    refused(await edit(world, item, LEAD, title="Other"), "item-hidden")
    refused(await remove(world, item, LEAD), "item-hidden")
    refused(await world.do(keep_confidential, KeepConfidential, LEAD, item=item), "item-hidden")


async def test_a_member_cannot_edit_the_agenda(world):
    meeting = await called(world)
    kinds = {entry.item.kind: entry.item.id for entry in (await look(world, meeting)).items}
    refused(await edit(world, kinds[ItemKind.MATTER], PEOPLE["gp"], title="Mine"), "not-editing-agenda")
