"""Cluster 3.2.7: “Individual members may be asked to abstain from a vote or decision” by whoever presides."""

from bot.rules.facts.record import Ruling
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.conflicts.declaring_and_ruling import (
    AskToAbstain,
    RuleOnConflict,
    RuleOnItem,
    ask_to_abstain,
    rule_on_conflict,
    rule_on_item,
)
from tests.support.services.meeting_world import LEAD, gathered, look, matters, put
from tests.support.services.world import PEOPLE, SECRETARY, refused


async def asks(world, about, seat="dental", by=LEAD, reason="You own the car park."):
    return await world.do(ask_to_abstain, AskToAbstain, by, about=about, seat=seat, reason=reason)


async def test_a_member_who_declared_nothing_is_asked_to_abstain_and_has_no_vote(either):
    decision = await either.opened()
    await either.vote(decision, "dental")
    assert (await asks(either, decision)).person == PEOPLE["dental"]
    refused(await either.vote(decision, "dental"), "recused", "3.2.7")
    told = {p["to"]: p["data"] for p in await either.parcels("abstention-asked")}
    assert set(told) == {LEAD, PEOPLE["dental"]}
    assert told[PEOPLE["dental"]]["reason"] == "You own the car park."
    assert "slack:conflict:abstention-asked" in await either.events()
    (kept,) = await either.look(lambda tx: tx.conflicts(decision))
    assert (kept.raised_by, kept.ruling, kept.ruled_by) == (LEAD, Ruling.SPEAK, LEAD)


async def test_it_can_be_taken_back(world):
    decision = await world.opened()
    await asks(world, decision)
    (kept,) = await world.look(lambda tx: tx.conflicts(decision))
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=kept.id, ruling=Ruling.TAKE_PART)
    assert (await world.vote(decision, "dental")).seat == "dental"


async def test_only_whoever_presides_asks_and_never_themselves(world):
    decision = await world.opened()
    rows = await world.rows()
    for by in (PEOPLE["gp"], SECRETARY):
        refused(await asks(world, decision, by=by), "not-presiding", "3.2.7")
    refused(await asks(world, decision, "lead"), "ruling-own-conflict", "3.2.7")
    assert await world.rows() == rows


async def test_the_reason_and_a_member_with_a_vote_are_asked_for(world):
    decision = await world.opened()
    assert (await asks(world, decision, reason=" ")).errors["reason"].code == "reason-empty"
    assert (await asks(world, decision, "nobody")).errors["seat"].code == "nobody-to-abstain"
    await asks(world, decision)
    assert (await asks(world, decision)).errors["seat"].code == "abstains-already"


async def test_on_an_agenda_item_it_holds_for_all_that_is_put_under_it(either):
    meeting = await gathered(either)
    item = (await matters(either, meeting))[0].id
    open_now = (await put(either, meeting, item=item)).decision
    refused(await asks(either, item, by=PEOPLE["gp"]), "not-presiding", "3.2.7")
    await asks(either, item)
    refused(await either.vote(open_now, "dental"), "recused", "3.2.7")
    brief = await look(either, meeting)
    assert next(one.recused for one in brief.items if one.item.id == item) == ("dental",)
    (kept,) = await either.look(lambda tx: tx.item_conflicts(meeting, item))
    await either.do(rule_on_item, RuleOnItem, LEAD, conflict=kept.id, ruling=Ruling.TAKE_PART)
    assert (await either.vote(open_now, "dental")).seat == "dental"


async def test_who_was_asked_to_abstain_has_declared_nothing_yet(world):
    meeting = await gathered(world)
    await asks(world, (await matters(world, meeting))[0].id)
    assert "dental" in (await look(world, meeting)).around.silent
    assert (await world.do(declare_nothing, DeclareNothing, PEOPLE["dental"], meeting=meeting)).seat == "dental"
