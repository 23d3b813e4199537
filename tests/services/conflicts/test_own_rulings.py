"""Where members rule on their own conflicts: they say at once whether they vote, and nobody else is asked."""

import copy

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    AskToAbstain,
    DeclareConflict,
    DeclareOnItem,
    ask_to_abstain,
    declare_conflict,
    declare_on_item,
)
from bot.services.conflicts.subjects import DeclarationQuery, read_declaration_options
from bot.text import words
from bot.views.people.interests import render_form
from tests.support.services.meeting_world import LEAD, gathered, matters, put
from tests.support.services.world import PEOPLE, refused, terms_data

GP, INTEREST = PEOPLE["gp"], {"kind": "financial", "nature": "My shop would supply the dressings"}


@pytest.fixture
async def own(world):
    """The same people, under terms that leave it to members."""
    terms = copy.deepcopy(terms_data())
    terms["conflicts"]["members_decide"] = True
    world.body = (await world.adopt(key="second", channel="C2", terms=terms)).body
    return world


async def declare(world, decision, *, votes):
    return await world.do(declare_conflict, DeclareConflict, GP, decision=decision, votes=votes, **INTEREST)


async def test_whoever_takes_no_part_loses_the_vote_at_once_until_they_think_again(own):
    decision = await own.opened()
    await own.vote(decision, "gp")
    answer = await declare(own, decision, votes=False)
    assert (answer.asked, answer.ruling) == (GP, Ruling.WITHDRAW)
    assert await own.parcels("conflict-ruling") == []
    brief = await own.brief(decision, GP)
    assert [one.seat for one in brief.seats if one.recused] == ["gp"]
    refused(await own.vote(decision, "gp"), "recused")
    assert (await declare(own, decision, votes=True)).ruling is Ruling.TAKE_PART
    assert (await own.vote(decision, "gp")).seat == "gp"


async def test_nobody_else_has_them_abstain(own):
    decision = await own.opened()
    facts = {"seat": "gp", "reason": "The shop"}
    refused(await own.do(ask_to_abstain, AskToAbstain, LEAD, about=decision, **facts), "members-decide")
    meeting = await gathered(own)
    (item, *_) = await matters(own, meeting)
    refused(await own.do(ask_to_abstain, AskToAbstain, LEAD, about=item.id, **facts), "members-decide")


async def test_on_an_agenda_item_it_holds_for_what_is_put_under_it(own):
    meeting = await gathered(own)
    (item, *_) = await matters(own, meeting)
    first = (await put(own, meeting, item=item.id)).decision
    for votes in (True, False):
        answer = await own.do(declare_on_item, DeclareOnItem, GP, item=item.id, votes=votes, **INTEREST)
        assert answer.ruling is (Ruling.TAKE_PART if votes else Ruling.WITHDRAW)
        assert [one.seat for one in (await own.brief(first)).seats if one.recused] == ([] if votes else ["gp"])
    assert await own.parcels("item-ruling") == []


@pytest.mark.parametrize("leaves_it", [True, False])
async def test_the_forms_ask_it_only_there(world, own, leaves_it):
    if not leaves_it:
        world.body = (await world.adopt(key="third", channel="C3", terms=terms_data())).body
    decision = await world.opened(date="2026-12-08")
    meeting = await gathered(world)
    options = await world.ask(read_declaration_options, DeclarationQuery, GP, vote=decision)
    for about, who_decides in ((f"vote:{decision}", "you vote"), (f"meeting:{meeting}", "you take part")):
        view = render_form(options, words(), {"about": about})
        assert (
            next(block for block in view["blocks"] if block.get("block_id") == "about")["element"]["initial_option"][
                "value"
            ]
            == about
        )
        assert ("Will you vote?" in repr(view)) is leaves_it
        assert (f"You decide whether {who_decides}" in repr(view)) is leaves_it
