"""Special business by every route. In a cluster of 12 it needs two thirds, and spending needs 9 and a signature."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.bodies.terms import NewVersion, add_version
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.costs import fit_type_to_cost
from bot.services.decisions.signature import Signed
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.meetings.ratification import Ratified
from bot.text import words
from bot.views.decisions.majorities import describe_majority, must
from tests.support.rules.editing.editing import change, load, read
from tests.support.services.corrections.correcting import save
from tests.support.services.cost_world import banded_terms
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import gathered
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import DEADLINE, FILL, PEOPLE, SEATS, SECRETARY, Query
from tests.support.services.write_up_world import audit, enter_motion, finish_meeting, get_result

LEASE = {"decision_class": "business-taking-a-lease"}
FREE = {**LEASE, "amount": "", "money": "none"}


def write_terms(share="two-thirds", *, has_bands=False):
    written = replace(load("cluster"), fill=FILL, **({"data": banded_terms()} if has_bands else {}))
    return change(written, "business", name="Taking a lease", share=share, base="members")


async def start(world, written):
    await adopt(world, written.data, seats=PEOPLE, fill=written.fill)


async def decide(world, in_favour, **form):
    decision = await world.opened(**form)
    await world.votes(decision, SEATS[:in_favour])
    await world.close(decision)
    return decision


@pytest.mark.parametrize(
    ("form", "votes", "result"),
    [
        (FREE, 7, ("lost",)),
        (FREE, 8, ("carried", "ratification")),
        ({**LEASE, "amount": "500"}, 8, ("lost",)),
        ({**LEASE, "amount": "500"}, 9, ("carried", "ratification", "signature")),
    ],
)
async def test_between_meetings_with_and_without_a_cost(world, tmp_path, form, votes, result):
    await start(world, write_terms())
    decision = await decide(world, votes, **form)
    assert await get_result(world, decision) == result
    if "signature" in result:
        assert await world.parcels("signature-request")
        assert isinstance(await signs(world, decision), Signed)
    assert await audit(world, tmp_path) == ""


async def test_the_card_gives_both_majorities_and_the_verifier_checks_the_cost(world, tmp_path):
    await start(world, write_terms())
    decision = await world.opened(**LEASE, amount="500")
    brief = await world.brief(decision)
    assert must(brief, words()) == "Needs 9 in favour"
    assert all(share in describe_majority(brief, words()) for share in ("two thirds", "three quarters"))
    await world.close(decision)

    def drop_cost(log):
        next(entry for entry in log if entry["type"] == "slack:decision:opened")["data"]["amount_pence"] = None

    assert "not counted under the rule for the cost" in await audit(world, tmp_path, drop_cost)


@pytest.mark.parametrize(("amount", "votes", "result"), [("5,000", 7, "lost"), ("20,000", 10, "lost")])
async def test_the_harder_of_its_own_majority_and_the_bands_decides(world, tmp_path, amount, votes, result):
    await start(world, write_terms(has_bands=True))
    decision = await decide(world, votes, **LEASE, amount=amount)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.needed) == (result, votes + 1)
    assert await audit(world, tmp_path) == ""


async def test_withdrawing_a_report_of_a_higher_cost_leaves_the_rules_for_its_own(world, tmp_path):
    await start(world, write_terms(has_bands=True))
    decision = await world.opened(**LEASE, amount="6,000")
    await world.do(say_money, SayMoney, PEOPLE["gp"], decision=decision, reason="Rates", amount="20,000")
    assert (await world.brief(decision)).outlook.needed == 11
    await world.do(take_money_back, TakeMoneyBack, PEOPLE["gp"], decision=decision)
    await world.votes(decision, SEATS[:9])
    await world.close(decision, DEADLINE + timedelta(days=9))
    assert await get_result(world, decision) == ("carried", "ratification", "signature")
    assert await audit(world, tmp_path) == ""


async def test_it_is_not_taken_as_a_chairs_action(world):
    await start(world, write_terms())
    refusal = await world.open(**FREE, channel=Channel.URGENT, reason="The offer ends.")
    assert refusal.errors["class"].code == "class-not-here"


@pytest.mark.parametrize(("present", "is_ratified"), [(7, False), (8, True)])
async def test_ratification_needs_its_majority_even_if_all_present_agree(world, tmp_path, present, is_ratified):
    await start(world, write_terms())
    decision = await decide(world, 8, **FREE)
    world.now = (await world.look(lambda tx: tx.meetings(world.body)))[0].held_at + timedelta(hours=1)
    assert isinstance(await ratifies(world, decision, present=SEATS[:present]), Ratified) is is_ratified
    assert await audit(world, tmp_path) == ""


async def test_an_open_vote_keeps_its_majority_when_the_type_is_removed(world, tmp_path):
    written = write_terms()
    await start(world, written)
    decision = await world.opened(**FREE)
    removed = change(written, "business:business-taking-a-lease", name="")
    day = world.now.date().isoformat()
    version = NewVersion(terms=removed.data, fill=removed.fill, holds_from=day, agreed="Minute 4", entered_by=SECRETARY)
    await world.do(lambda tx, _: add_version(tx, tx.body(world.body), version) and None, Query, SECRETARY)
    assert (await world.open(**FREE, title="Another", text="Take another.")).errors["class"].code == "class-unknown"
    await world.votes(decision, SEATS[:7])
    await world.close(decision)
    assert await get_result(world, decision) == ("lost",)
    assert (await world.brief(decision)).class_title == "Taking a lease"
    assert await audit(world, tmp_path) == ""


async def test_correcting_a_motions_type_counts_it_again(world, tmp_path):
    await start(world, write_terms())
    meeting, text = await gathered(world, SEATS[1:]), {"title": "Lease", "text": "That we take the lease."}
    form = {**text, "amount": "", "decision_class": "ordinary"}
    motion = await enter_motion(world, meeting, against=SEATS[7:], by=PEOPLE["lead"], **form)
    assert await get_result(world, motion) == ("carried",)
    await finish_meeting(world, meeting)
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, **{**form, **LEASE}))
    accepted(await save(world, meeting))
    assert (await get_result(world, motion))[0] != "carried"
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("chosen", "amount", "expected"),
    [
        ("ordinary", "400", "financial"),
        ("ordinary", "0", "ordinary"),
        ("ordinary", "", "ordinary"),
        ("business-taking-a-lease", "400", "business-taking-a-lease"),
    ],
)
def test_the_cost_decides_between_ordinary_business_and_spending(chosen, amount, expected):
    assert fit_type_to_cost(read(write_terms()), Channel.MEETING, chosen, amount) == expected
