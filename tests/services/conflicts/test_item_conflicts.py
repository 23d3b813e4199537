from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    ItemConflictDeclared,
    ItemConflictRuled,
    RuleOnConflict,
    rule_on_conflict,
)
from bot.services.conflicts.subjects import DeclarationQuery, read_declaration_options
from bot.services.duties.home import HomeQuery, home_of
from bot.services.interests.register import InterestsQuery, interests_of
from bot.services.meetings.running import TakeItem, take_item
from bot.text import words
from bot.views.people.interests import render_form
from tests.support.services.conflicts.item_conflicts import conflicts, declare, item_of, rule
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, close, gathered, look, matters, put
from tests.support.services.shown import list_declarable_items
from tests.support.services.world import ATTENDING, CHANNEL, PEOPLE, SECRETARY, STRANGER, refused


async def test_before_the_meeting_the_chair_is_asked_and_rules(either):
    item = await item_of(either, await called(either))
    declared = await declare(either, item)
    assert isinstance(declared, ItemConflictDeclared)
    assert (declared.seat, declared.asked) == ("pharmacy", LEAD)
    (asked,) = await either.parcels("item-ruling")
    assert (asked["to"], asked["data"]["nature"]) == (LEAD, "My shop would give the jabs")
    assert isinstance(await rule(either, declared), ItemConflictRuled)
    (told,) = await either.parcels("item-ruled")
    assert (told["to"], told["data"]["ruling"]) == (PEOPLE["pharmacy"], "withdraw")
    assert "slack:item-conflict:ruled" in await either.events()


async def test_a_ruling_on_the_item_holds_for_every_decision_under_it(either):
    meeting = await gathered(either)
    item = await item_of(either, meeting)
    await rule(either, await declare(either, item))
    decision = (await put(either, meeting, item=item)).decision
    (copy,) = await conflicts(either, decision)
    assert (copy.seat, copy.ruling, copy.ruled_by) == ("pharmacy", Ruling.WITHDRAW, LEAD)
    refused(await either.vote(decision, "pharmacy"), "recused", "3.2.7")
    assert (await either.vote(decision, "gp")).seat == "gp"
    other = (await matters(either, meeting))[1].id
    await close(either, decision)
    second = (
        await put(either, meeting, item=other, title="Another", text="That we repaint the hall.", if_asked="different")
    ).decision
    assert await conflicts(either, second) == ()


async def test_the_register_tells_what_was_declared_on_an_item_once_with_the_ruling_that_applies(either):
    meeting = await gathered(either)
    item = await item_of(either, meeting)
    await rule(either, await declare(either, item))
    decision = (await put(either, meeting, item=item)).decision

    async def told():
        brief = await either.ask(interests_of, InterestsQuery, PEOPLE["gp"], body=either.body)
        return [(one.ref, one.made.ruling) for p in brief.people for one in p.on_matters]

    assert await told() == [("", Ruling.WITHDRAW)]
    (copy,) = await conflicts(either, decision)
    await either.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=copy.id, ruling=Ruling.TAKE_PART)
    assert await told() == [("", Ruling.TAKE_PART)]


async def test_what_is_declared_while_a_decision_is_open_reaches_it_and_its_ruling_makes_the_vote_void(world):
    meeting = await gathered(world)
    item = await item_of(world, meeting)
    decision = (await put(world, meeting, item=item)).decision
    await world.vote(decision, "pharmacy", Choice.FOR)
    declared = await declare(world, item)
    assert [one.ruling for one in await conflicts(world, decision)] == [None]
    await rule(world, declared)
    assert [one.ruling for one in await conflicts(world, decision)] == [Ruling.WITHDRAW]
    assert await world.look(lambda tx: tx.live_ballot(decision, "pharmacy")) is None
    assert [p["to"] for p in await world.parcels("ballot-void")] == [PEOPLE["pharmacy"]]


async def test_without_a_ruling_the_conflict_goes_to_whoever_presides_over_the_decision(world):
    meeting = await gathered(world)
    item = await item_of(world, meeting)
    await declare(world, item)
    decision = (await put(world, meeting, item=item)).decision
    assert [p["to"] for p in await world.parcels("conflict-ruling")] == [LEAD]
    assert (await world.vote(decision, "pharmacy")).seat == "pharmacy"


async def test_nobody_rules_on_their_own_and_nobody_but_whoever_presides(world):
    item = await item_of(world, await called(world))
    own = await declare(world, item, "lead")
    assert own.asked == SECRETARY
    refused(await rule(world, own, who="lead"), "ruling-own-conflict", "3.2.7")
    refused(await rule(world, own, who="gp"), "not-presiding", "3.2.7")
    assert isinstance(await rule(world, own, who=SECRETARY), ItemConflictRuled)
    other = await declare(world, item, "dental")
    assert other.asked == SECRETARY, "a recused chair rules on nothing else under the item"


@pytest.mark.parametrize("who", [STRANGER, ATTENDING["finance"], SECRETARY])
async def test_whoever_has_no_vote_is_told_where_to_declare_instead(world, who):
    item = await item_of(world, await called(world))
    refused(await declare(world, item, who), "no-seat-to-declare-for", "3.2.7")


@pytest.mark.parametrize(("facts", "field"), [({"kind": "nothing"}, "kind"), ({"nature": " "}, "nature")])
async def test_a_wrong_entry_is_answered_at_its_field(world, facts, field):
    item = await item_of(world, await called(world))
    answer = await declare(world, item, **facts)
    assert isinstance(answer, FieldErrors)
    assert set(answer.errors) == {field}


async def test_there_is_no_declaring_on_an_item_that_is_not_there(world):
    assert (await declare(world, "nowhere")).finding.code == "no-such-meeting-here"


async def test_an_unruled_conflict_waits_on_the_page_of_whoever_presides(world):
    item = await item_of(world, await called(world))
    declared = await declare(world, item)

    async def waiting(who):
        waits = (await world.ask(home_of, HomeQuery, PEOPLE[who])).waits
        return [wait.subject for wait in waits if wait.act == "rule-on-item"]

    assert await waiting("lead") == [declared.conflict]
    assert await waiting("gp") == []
    await rule(world, declared)
    assert await waiting("lead") == []


async def test_the_form_offers_the_matters_of_meetings_that_are_not_over(world):
    meeting = await called(world)

    async def offered(**facts):
        return [one.title for one in await world.ask(list_declarable_items, DeclarationQuery, PEOPLE["gp"], **facts)]

    assert await offered() == ["Winter pressures", "Flu clinics"]
    assert await offered(meeting=meeting) == await offered(channel=CHANNEL) == await offered()
    world.now = HELD + timedelta(days=2)
    assert await offered() == []


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.TAKE_PART, "lost"), (Ruling.SPEAK, "carried")])
async def test_a_ruling_on_the_item_settles_a_vote_that_closed_without_it(either, ruling, result):
    """6 for: too few of 12, and enough of 11."""
    meeting = await gathered(either)
    item = await item_of(either, meeting)
    declared = await declare(either, item)
    decision = (await put(either, meeting, item=item)).decision
    await either.votes(decision, ["lead", *[seat for seat in SEVEN if seat != "pharmacy"][:5]])
    await either.vote(decision, "pharmacy", Choice.AGAINST)
    assert (await close(either, decision)).waiting_for == ("ruling",)
    await rule(either, declared, ruling)
    assert (await either.brief(decision)).outcome.result == result
    (put_there,) = next(one for one in (await look(either, meeting)).items if one.item.id == item).put
    assert put_there.outcome.result == result
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_only_the_item_that_is_being_taken_is_chosen_to_begin_with(world):
    meeting = await gathered(world)

    async def chosen():
        options = await world.ask(read_declaration_options, DeclarationQuery, PEOPLE["gp"])
        (field,) = (block for block in render_form(options, words())["blocks"] if block.get("block_id") == "item")
        return field["element"].get("initial_option", {}).get("value")

    assert await chosen() is None  # declarations of interest are being taken
    second = (await matters(world, meeting))[1].id
    await world.do(take_item, TakeItem, LEAD, item=second)
    assert await chosen() == second
