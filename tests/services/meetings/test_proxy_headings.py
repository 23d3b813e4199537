"""A proxy vote on a heading applies to its parts. Spending needs 9 of the cluster's 12 members (clause 3.2.4)."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.absences import ProxyVotesQuery, read_proxy_votes_form
from bot.services.corrections.late_entries import disown_and_withdraw
from bot.services.decisions.confirming import AnswerEntries
from bot.services.matters.headings import find_scope
from bot.services.meetings.proxy_votes import DisownProxyVotes
from bot.services.minutes.write_ups import answer_write_up
from bot.services.participants.proxy_instructions import map_instructions, match_to_agenda
from bot.text import words
from bot.views.meetings.proxy_votes import BLANK, ask_votes, render_recording_form
from storage.facts.meeting_entries import MeetingEntry
from tests.support.services.corrections.correcting import LEAD, confirm, correct, get_count, voted
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    OTHERS,
    SIGNATURE,
    WAITING,
    add_under,
    agree,
    ask_to_ratify,
    count_hands,
    get_confirmers,
    instruct,
    list_errors,
    lodge,
    plan_parts,
    plan_ratification,
    rename,
    start,
    write,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import answer, audit, finish_meeting, get_result


@pytest.mark.parametrize("late", [timedelta(), timedelta(days=3)])
async def test_a_vote_against_a_heading_prevents_a_consensus_on_a_part_that_is_added_later(world, late):
    meeting, heading, rooms, _ = await plan_parts(world)
    await instruct(world, meeting, {heading: "against"})
    await start(world, meeting, 8, late=late)
    part = await add_under(world, meeting, rooms, "Lease")
    assert list_errors(await agree(world, meeting, part)) == {"consensus": "proxy-against"}
    assert await get_count(world, await count_hands(world, meeting, part)) == ("lost", 8, 1)
    await finish_meeting(world, meeting)
    (receipt,) = await Inbox(world, "counted", "write-up-receipt").texts(DENTIST)
    assert "on this item’s heading was counted" in receipt
    assert "not used" not in receipt


async def test_a_parts_own_vote_wins_and_reaches_no_other_part(either, tmp_path):
    world = either
    meeting, heading, rooms, staff = await plan_parts(world)
    await instruct(world, meeting, {heading: "for", rooms: "against"})
    (receipt,) = await Inbox(world, "proxy-votes").texts(DENTIST)
    form = await world.ask(read_proxy_votes_form, ProxyVotesQuery, SECRETARY, meeting=meeting)
    for shown in (receipt, str(render_recording_form(form, words()))):
        assert shown.count("also counts on each sub-item") == 1
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, staff)) == SIGNATURE
    lost = await count_hands(world, meeting, rooms, title="Hall", text="That we hire the hall.")
    assert await get_count(world, lost) == ("lost", 8, 1)
    assert list_errors(await instruct(world, meeting, {heading: "against"})) == {"item": "proxy-item-taken"}
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("change", ["added", "moved in", "renamed", "heading renamed"])
@pytest.mark.parametrize(("present", "result"), [(7, ("lost",)), (8, WAITING), (9, SIGNATURE)])
async def test_a_for_that_is_older_than_its_business_waits_only_if_it_decides(world, change, present, result):
    meeting, heading, part, _ = await plan_parts(world)
    other = await add_under(world, meeting, None, "Van")
    await instruct(world, meeting, {heading: "for"})
    if change == "added":
        part = await add_under(world, meeting, heading, "Lease")
    elif change == "moved in":
        part = other
        await write(world, lambda tx: tx.update_item(other, heading=heading))
    else:
        await rename(world, {part if change == "renamed" else heading: "Something dearer"})
    await start(world, meeting, present)
    decision = await count_hands(world, meeting, part)
    assert await get_result(world, decision) == result
    if result == WAITING:
        assert await get_confirmers(world, decision) == (DENTIST,)
        assert "added or renamed afterwards" in (await Inbox(world, "confirmation-request").texts(DENTIST))[0]
        accepted(await answer(world, DENTIST, decision))
        assert await get_result(world, decision) == SIGNATURE


@pytest.mark.parametrize(
    ("votes", "covered", "general", "expected"),
    [
        (("", "for", "for"), 2, None, ("for", False)),
        (("", "for", "against"), 2, None, ("against", False)),
        (("", "for", "against"), 1, None, ("for", False)),
        (("", "for", "against"), 0, None, ("free", False)),
        (("for", "", "against"), 2, None, ("against", False)),
        (("against", "for", "for"), 2, None, ("against", False)),
        (("", "none", "against"), 2, None, ("against", False)),
        (("", "for", "abstain"), 2, None, ("abstain", False)),
        (("", "for", "none"), 2, None, ("none", False)),
        (("", "for", ""), 2, None, ("for", True)),
        (("", "for", ""), 2, Choice.AGAINST, ("against", False)),
        (("", "for", ""), 2, Choice.FOR, ("for", False)),
    ],
)
async def test_a_motion_under_a_heading_takes_the_votes_of_the_parts_it_covers(
    world, votes, covered, general, expected
):
    meeting, heading, *parts = await plan_parts(world)
    await instruct(world, meeting, dict(zip((heading, *parts), votes, strict=True)))
    lodged = await world.look(lambda tx: map_instructions(tx, meeting)[DENTIST])
    scope = await world.look(lambda tx: find_scope(tx, tx.item(heading), parts[:covered]))
    vote = replace(lodged, mandate=replace(lodged.mandate, instruction=general)).find_vote(scope)
    assert (vote.answer, vote.is_assumed) == expected


async def test_an_officers_vote_on_a_part_cannot_quietly_override_the_members_on_its_heading(world):
    meeting, heading, part, _ = await plan_parts(world)
    await instruct(world, meeting, {heading: "against"})
    accepted(await lodge(world, meeting, {part: "for"}))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, part)) == WAITING


async def test_a_forgotten_vote_on_a_heading_recounts_its_parts(world, tmp_path):
    meeting, heading, part, _ = await plan_parts(world)
    await start(world, meeting, 9)
    decision = await count_hands(world, meeting, part)
    await finish_meeting(world, meeting)
    assert accepted(await lodge(world, meeting, {heading: "against"})).is_recounted
    assert await get_count(world, decision) == ("carried", 9, 1)
    assert not await audit(world, tmp_path)


async def test_disowning_a_vote_on_a_heading_disputes_one_part_and_keeps_it_off_the_next(world):
    meeting, heading, rooms, staff = await plan_parts(world)
    accepted(await lodge(world, meeting, {heading: "for"}))
    await start(world, meeting, 8)
    decision = await count_hands(world, meeting, staff)
    accepted(await world.do(disown_and_withdraw, DisownProxyVotes, DENTIST, meeting=meeting))
    assert (await world.brief(decision)).status.is_disputed
    lost = await count_hands(world, meeting, rooms, title="Hall", text="That we hire the hall.")
    assert await get_count(world, lost) == ("lost", 8, 0)


@pytest.mark.parametrize("is_added_later", [False, True])
async def test_a_ratification_takes_its_headings_vote(world, tmp_path, is_added_later):
    decision, meeting, item = await plan_ratification(world)
    heading = await add_under(world, meeting, None, "Finance")
    await write(world, lambda tx: tx.update_item(item, heading=None if is_added_later else heading))
    await instruct(world, meeting, {heading: "for"})
    await write(world, lambda tx: tx.update_item(item, heading=heading))
    await start(world, meeting, 6)
    assert accepted(await ask_to_ratify(world, decision, voted=True)).is_unconfirmed is is_added_later
    await finish_meeting(world, meeting)
    (told,) = await Inbox(world, "write-up-request", "write-up-receipt").texts(DENTIST)
    assert ("added or renamed afterwards" if is_added_later else "heading was counted") in told
    assert "not used" not in told
    for entry in await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting)):
        accepted(await world.do(answer_write_up, AnswerEntries, DENTIST, decisions=(entry.id,), is_correct=True))
    assert await get_result(world, decision) == ("carried",)
    assert not await audit(world, tmp_path)


async def test_a_recount_does_not_gain_the_vote_of_a_heading_that_was_stored_after_the_result(world):
    decision, meeting, item = await plan_ratification(world)
    heading, part = [await add_under(world, meeting, None, title) for title in ("Finance", "Van")]
    accepted(await lodge(world, meeting, {heading: "against"}))
    await start(world, meeting, 9)
    accepted(await ask_to_ratify(world, decision, voted=True))
    await count_hands(world, meeting, part)
    await write(world, lambda tx: tx.update_item(item, heading=heading))
    await write(world, lambda tx: tx.update_item(part, heading=heading))
    await finish_meeting(world, meeting)
    assert not accepted(await lodge(world, meeting, {heading: "against"})).is_recounted
    if await correct(world, meeting, voted(decision, **{OTHERS[0]: "against"})):
        accepted(await confirm(world, meeting, LEAD))
    vote = (await world.look(lambda tx: tx.meeting_answers(decision)))[-1].vote
    assert (vote.against, vote.proxies) == ((OTHERS[0],), ())


async def test_a_vote_from_an_earlier_release_is_matched_to_its_titles_by_date(world):
    meeting, heading, rooms, staff = await plan_parts(world)
    await rename(world, {rooms: "Premises"})
    await instruct(world, meeting, {heading: "for"})
    await rename(world, {staff: "Locums"})
    await add_under(world, meeting, heading, "Lease")
    lodged = await world.look(lambda tx: map_instructions(tx, meeting)[DENTIST])
    (row,) = match_to_agenda([replace(lodged.rows[0], titles=None)], lodged.agenda)
    assert row.titles == {heading: "Physio", rooms: "Premises", staff: "Staff"}


@pytest.mark.parametrize(
    ("second", "covered", "result"), [("against", 2, ("lost",)), ("against", 1, SIGNATURE), ("", 2, WAITING)]
)
async def test_the_result_under_a_heading_follows_the_parts_that_are_covered(world, tmp_path, second, covered, result):
    meeting, heading, *parts = await plan_parts(world)
    await instruct(world, meeting, {parts[0]: "for", parts[1]: second})
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, heading, covers=tuple(parts[:covered]))) == result
    if second:
        assert "counted as one vote" in (await Inbox(world, "counted").texts(DENTIST))[0]
    assert not await audit(world, tmp_path)


async def test_the_members_form_does_not_say_that_the_holder_decides_a_blank_part(world):
    meeting, heading, *_ = await plan_parts(world)
    form = await world.ask(read_proxy_votes_form, ProxyVotesQuery, SECRETARY, meeting=meeting)
    fields = ask_votes(form.items, {}, {BLANK: "My proxy decides"}, meeting, words(), inherited={heading})
    assert ["Same as its heading" in str(field) for field in fields[-3:]] == [False, True, True]
