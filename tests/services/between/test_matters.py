"""Risks and matters for attention are recalled until they are closed; sub-groups end on their day."""

from datetime import date, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.bodies.risks import CloseMatter, MarkMatter, MattersQuery, close_matter, mark_matter, matters
from bot.services.bodies.sub_groups import (
    EndSubGroup,
    KeepSubGroup,
    SubGroupsQuery,
    end_sub_group,
    keep_sub_group,
    sub_groups,
)
from bot.services.checks.fields import FieldErrors
from tests.services.duties.owing import owed
from tests.support.services.meeting_world import LEAD, called, look
from tests.support.services.meeting_world import matters as items_of
from tests.support.services.world import CHANNEL, PEOPLE, START, STRANGER, refused

GP = PEOPLE["gp"]
FALLS = {"name": "Falls", "purpose": "A plan for falls", "people": (GP,), "ends_on": "2026-12-10"}


async def mark(world, by=GP, **changes):
    facts = {"body": world.body, "calls": "risk", "title": "Flood at the hub", "whom": "The Health Board"}
    return await world.do(mark_matter, MarkMatter, by, **{**facts, **changes})


async def test_each_agenda_recalls_a_risk_until_it_is_closed(either):
    meeting = await called(either)
    kept = await mark(either)
    later = await called(either, date="2026-12-17")
    for one in (meeting, later):
        assert [mark.title for mark in (await look(either, one)).around.marks] == ["Flood at the hub"]
    refused(await either.do(close_matter, CloseMatter, GP, mark=kept.mark), "not-in-charge")
    await either.do(close_matter, CloseMatter, LEAD, mark=kept.mark, note="The hub is dry.")
    assert (await look(either, later)).around.marks == ()
    refused(await either.do(close_matter, CloseMatter, LEAD, mark=kept.mark), "matter-closed")


async def test_an_agenda_item_is_marked_for_somebodys_attention_who_hears_of_it(either):
    meeting = await called(either)
    item = (await items_of(either, meeting))[0]
    given = {"calls": "attention", "title": "", "item": item.id, "person": LEAD, "whom": ""}
    assert (await mark(either, **given)).title == item.title
    (told,) = await either.parcels("matter-marked")
    assert (told["to"], told["data"]["title"]) == (LEAD, item.title)
    brief = await either.ask(matters, MattersQuery, GP, channel=CHANNEL)
    assert ([one.item for one in brief.marks], brief.may_close) == ([item.id], False)
    assert await either.ask(matters, MattersQuery, STRANGER, channel=CHANNEL) is None


async def test_without_words_or_a_kind_nothing_is_marked(world):
    answer = await mark(world, title="", calls="")
    assert isinstance(answer, FieldErrors)
    assert set(answer.errors) == {"title", "calls"}
    refused(await mark(world, by=STRANGER), "not-with-this-body")


async def test_on_the_last_day_of_a_sub_group_the_lead_ends_it_or_gives_it_another(either):
    kept = await either.do(keep_sub_group, KeepSubGroup, LEAD, body=either.body, **FALLS)
    key = f"sub-group-end:{kept.group}"
    assert key not in await owed(either, START + timedelta(days=15))
    ends = (await owed(either, START + timedelta(days=17)))[key]
    assert (ends.on, ends.owners, ends.act, ends.title) == (date(2026, 12, 10), (LEAD,), "sub-group", "Falls")
    later = {**FALLS, "ends_on": "2027-03-31"}
    await either.do(keep_sub_group, KeepSubGroup, LEAD, body=either.body, group=kept.group, **later)
    assert key not in await owed(either, START + timedelta(days=17))
    (group,) = (await either.ask(sub_groups, SubGroupsQuery, GP, channel=CHANNEL)).groups
    assert (group.people, group.ends_on) == ((GP,), "2027-03-31")
    await either.do(end_sub_group, EndSubGroup, LEAD, group=kept.group)
    assert (await either.ask(sub_groups, SubGroupsQuery, GP, channel=CHANNEL)).groups == ()
    refused(await either.do(end_sub_group, EndSubGroup, LEAD, group=kept.group), "sub-group-ended")


@pytest.mark.parametrize(("ends_on", "taken"), [("2026-11-23", False), ("2026-11-24", True), ("soon", False)])
async def test_the_last_day_of_a_sub_group_is_not_over(world, ends_on, taken):
    answer = await world.do(keep_sub_group, KeepSubGroup, LEAD, body=world.body, **{**FALLS, "ends_on": ends_on})
    assert isinstance(answer, FieldErrors) is not taken
    assert isinstance(await world.do(keep_sub_group, KeepSubGroup, GP, body=world.body, **FALLS), Refusal)
