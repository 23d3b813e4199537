"""Cluster 5.5 and PCPG 5: papers are added to items and decisions, and go out with the agenda by a day."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.briefs.meeting import meeting_of_item
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import text_digest
from bot.services.participants.meeting_facts import ItemQuery
from tests.services.duties.owing import named, owed
from tests.support.services.agenda.papers import adds, sends
from tests.support.services.meeting_world import HELD, LEAD, add, agree, called, gathered, look, matters, put
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, refused
from tests.support.views.meetings.consoles import motion_step


async def test_whoever_brought_an_item_and_the_secretariat_add_papers_to_it(either):
    meeting = await called(either)
    item = (await add(either, meeting, "gp", title="Parking")).item
    assert (await adds(either, item, PEOPLE["gp"])).item == item
    await adds(either, item, SECRETARY, title="Map", link="https://files.example/map")
    refused(await adds(either, item, PEOPLE["dental"]), "not-your-papers")
    kept = next(one.item.papers for one in (await look(either, meeting)).items if one.item.id == item)
    assert kept == "Rota: https://files.example/rota\nMap: https://files.example/map"


async def test_a_paper_has_a_title_and_a_link(world):
    item = (await add(world, await called(world), "gp")).item
    assert (await adds(world, item, SECRETARY, link="the rota")).errors["link"].code == "link-unreadable"
    assert (await adds(world, item, SECRETARY, title=" ")).errors["title"].code == "title-empty"


@pytest.mark.parametrize(("days", "late"), [(7, 0), (6, 0), (5, 1), (1, 5)])
async def test_papers_go_with_the_agenda_and_are_late_after_their_day(world, days, late):
    """Five clear days before 3 December is 27 November."""
    meeting = await called(world)
    await adds(world, (await add(world, meeting, "gp")).item, SECRETARY)
    world.now = HELD - timedelta(days=days)
    (due,) = [one for one in named(await owed(world), "papers") if one.meeting == meeting]
    assert due.owners == (SECRETARY,)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    assert not [one for one in named(await owed(world), "papers") if one.meeting == meeting]
    papers = (await look(world, meeting, LEAD)).around.papers
    assert (papers.late, papers.clause, papers.sent_at) == (late, "5.5", world.now)
    refused(await sends(world, meeting), "agenda-unchanged")
    assert len(await world.parcels("agenda")) == 1 + len(PEOPLE) + len(ATTENDING)


@pytest.mark.parametrize(("days", "is_reminded"), [(7, True), (6, False), (5, False)])
async def test_an_agenda_without_papers_leaves_them_due_until_their_day(world, days, is_reminded):
    meeting = await called(world)
    world.now = HELD - timedelta(days=days)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    assert any(one.meeting == meeting for one in named(await owed(world), "papers")) is is_reminded
    world.now = HELD - timedelta(days=4)
    assert not any(one.meeting == meeting for one in named(await owed(world), "papers"))


async def test_a_decision_has_papers_which_are_frozen_with_it(either):
    decision = await either.opened(papers="Rota: https://files.example/rota\n")
    kept = await either.look(lambda tx: tx.decision(decision))
    assert kept.papers == "Rota: https://files.example/rota"
    assert kept.text_sha == text_digest(kept) != text_digest(replace(kept, papers="Another: https://files.example/2"))


@pytest.mark.parametrize(("length", "code"), [(1_999, None), (2_000, None), (2_001, "note-too-long")])
async def test_papers_have_room_for_so_many_links(world, length, code):
    answer = await world.open(papers="x" * length)
    assert (answer.errors["papers"].code if isinstance(answer, FieldErrors) else None) == code


async def test_papers_of_a_confidential_decision_are_for_its_members(world):
    decision = await world.opened(papers="https://files.example/rota", confidential="It names staff.")
    assert (await world.brief(decision, PEOPLE["gp"])).decision.papers == "https://files.example/rota"
    assert (await world.brief(decision)).decision.papers is None


async def test_what_is_put_to_a_meeting_begins_with_the_papers_of_its_item_and_keeps_those_that_are_sent(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    await adds(world, item, SECRETARY)
    found = await world.ask(meeting_of_item, ItemQuery, LEAD, about=item)
    options = motion_step(*found, has_details=True)["blocks"]
    field = next(block for block in options if block.get("block_id") == "papers")
    papers = field["element"]["initial_value"]
    assert papers == "Rota: https://files.example/rota"
    decision = (await put(world, meeting, papers=papers)).decision
    assert (await world.brief(decision)).decision.papers == papers


@pytest.mark.parametrize("is_ready", [True, False])
async def test_the_agenda_is_posted_again_only_for_papers_that_came_later(world, is_ready):
    meeting = await called(world)
    item = (await add(world, meeting, "gp", title="Parking")).item
    if is_ready:
        await adds(world, item, SECRETARY)
    for person in (LEAD, PEOPLE["development-manager"]):
        await agree(world, meeting, person)
    world.now += timedelta(minutes=1)
    if not is_ready:
        await adds(world, item, SECRETARY)
    await sends(world, meeting)
    for reader in ("C0CLUSTER", PEOPLE["gp"]):
        posts = [post for post in await world.parcels("agenda") if post["to"] == reader]
        assert [post["data"].get("with_papers") for post in posts] == ([True] if is_ready else [None, True])
