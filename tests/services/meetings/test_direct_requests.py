"""A vote at a meeting reaches each voter directly, and once."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import RuleOnItem, rule_on_item
from bot.services.console.commands import SetProgress, set_progress
from bot.services.console.steps import Stage
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.participants import contacts
from tests.services.meetings.helpers.before_meetings import declares
from tests.support.services.alternates.acting_here import acts
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, SEVEN, agree, called, gathered, here, matters, put
from tests.support.services.meetings.proxy_world import GP, OTHERS, instruct, plan, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SEATS

PRESENT = sorted({LEAD, *(PEOPLE[seat] for seat in SEVEN)})
LATE = next(seat for seat in SEATS if PEOPLE[seat] not in PRESENT)


async def list_asked(world):
    return sorted(message["to"] for message in await world.parcels("reminder"))


async def test_those_present_are_asked_and_so_is_a_late_arrival(world):
    meeting = await gathered(world)
    await put(world, meeting)
    assert await list_asked(world) == PRESENT
    assert "vote.for" in await Inbox(world, "reminder").actions(GP)
    await here(world, meeting, LATE)
    assert await list_asked(world) == sorted([*PRESENT, PEOPLE[LATE]])


async def test_no_one_is_asked_until_a_show_of_hands_moves_to_slack(world, held_to_the_log):
    meeting = await gathered(world)
    await put(world, meeting, is_in_slack=False)
    await acts(world, meeting, "medicines")
    assert await list_asked(world) == []
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(set_progress, SetProgress, LEAD, item=item, stage=Stage.VOTE))
    assert await list_asked(world) == sorted([*PRESENT, COLLEAGUE])
    assert held_to_the_log.pop().startswith("ProgressSet changed agendaitems and")  # It decides nothing.


async def test_a_confidential_motion_has_only_its_own_request(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    await put(world, meeting)
    inbox = Inbox(world, "reminder", "matter-told")
    assert len(await inbox.messages(GP)) == 1
    assert "vote.for" in await inbox.actions(GP)


async def test_members_with_an_interest_or_a_proxy_vote_are_not_asked(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    interest = await declares(world, meeting, "pharmacy")
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=interest.conflict, ruling=Ruling.WITHDRAW))
    await start(world, meeting, 10)
    accepted(await put(world, meeting))
    assert await list_asked(world) == sorted(PEOPLE[seat] for seat in ("lead", *OTHERS) if seat != "pharmacy")


@pytest.mark.parametrize("is_late", [False, True])
async def test_a_member_who_gave_a_proxy_but_is_marked_present_is_asked(world, is_late):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    await start(world, meeting, 10)
    if is_late:
        accepted(await put(world, meeting))
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": "present"}))
    if not is_late:
        accepted(await put(world, meeting))
    assert (await list_asked(world)).count(PEOPLE["dental"]) == 1
    assert "vote.for" in await Inbox(world, "reminder").actions(PEOPLE["dental"])


async def test_a_very_large_committee_uses_the_channel(world, monkeypatch):
    monkeypatch.setattr(contacts, "MAX_TOLD", 3)
    meeting = await called(world)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    assert [message["to"] for message in await world.parcels("agenda")] == [CHANNEL]
    await start(world, meeting, 10)
    accepted(await put(world, meeting))
    assert await list_asked(world) == []
