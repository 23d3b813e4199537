"""A decision is rescinded by its own majority, without a signature, and nothing more follows from it.

The cluster has 12 members. Ordinary business needs 7 in favour, and spending needs 9.
"""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Choice
from bot.services.briefs.search import LogQuery
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.signature import Signed
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.registers.registers import decision_lines
from bot.text import plainly, words
from bot.views.decisions.card import card
from bot.views.decisions.log import state
from bot.views.decisions.result import result
from bot.views.messages import RENDER
from bot.views.papers import codes, workbooks
from bot.views.papers.minute_results import list_results
from bot.views.votes.details import render_details
from bot.views.votes.explanation import render_modal
from tests.services.decisions.helpers.rescinding import RESCIND, move, rescind
from tests.support.services.bodies.budgets import enters
from tests.support.services.cost_world import with_bands
from tests.support.services.decisions.spending import (
    ORDINARY,
    answer,
    ask_register,
    begin_meeting,
    carry,
    carry_motion,
    finish,
    get_spent,
    refuse_ratification,
    say_spending,
    start,
)
from tests.support.services.meeting_world import LEAD, add, close, gathered, look, put
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.shown import list_log_lines
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import CHANNEL, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import audit, enter_motion, get_result, start_write_up

TYPED = {**RESCIND, "decision_class": "ordinary", "can_ask": True}
PLANNED = {"decision_class": "planned", "plan_line": "IMTP 4.2", "amount": "6000"}
EN = words()


async def get_status(world, decision):
    brief = await world.brief(decision)
    return brief.status.state


async def list_screens(world, decision):
    brief = await world.brief(decision, reader=LEAD)
    return [str(card(brief, EN).blocks), str(result(brief, EN).blocks), str(render_modal(brief, EN))]


async def list_told(world):
    return [(message["to"], message["decision"]) for message in await world.parcels("signed-disputed")]


def later(world):
    return (world.now + timedelta(days=6)).date().isoformat()


async def test_signed_spending_is_rescinded_without_a_signature_and_the_signatory_is_told(world, tmp_path):
    original = await carry(world, 6000)
    await signs(world, original)
    motion = await move(world, original)
    assert (await get_status(world, original), await list_told(world)) == ("not-final", [])
    await finish(world, motion)

    assert (await world.brief(motion)).outcome.waiting_for == {Waiting.RATIFICATION}
    assert [message["decision"] for message in await world.parcels("signature-request")] == [original]
    assert await list_told(world) == [(to, original) for to in (CHANNEL, *PEOPLE.values(), SIGNATORY, SECRETARY)]
    notice = RENDER["signed-disputed"](await world.brief(original, reader=SIGNATORY), {}, EN).text
    assert notice.startswith("Stop: decision rescinded")
    for screen in await list_screens(world, original):
        assert "Rescinded" in screen
        assert not any(wrong in screen for wrong in ("Carried,", "eplaced", "can start", "decision.rescind"))
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("signed", [None, False])
async def test_rescinded_spending_that_could_never_start_leaves_the_budget_at_once(world, signed):
    await enters(world)
    original = await carry(world, 6000)
    if signed is not None:
        await signs(world, original, signed=signed, reason="No quotes")
    await rescind(world, original)
    assert (await get_spent(world), await world.parcels("committed-request")) == (0, [])


@pytest.mark.parametrize("spent", [0, 1500])
async def test_signed_spending_leaves_the_budget_once_the_chair_says_how_much_was_spent(world, spent):
    await enters(world)
    original = await carry(world, 6000)
    await signs(world, original)
    await rescind(world, original)
    assert await get_spent(world) == 6000
    assert [(ask["to"], ask["decision"]) for ask in await world.parcels("committed-request")] == [(LEAD, original)]
    await answer(world, original, str(spent))
    assert await get_spent(world) == spent


async def test_a_rescission_has_no_cost_of_its_own_and_never_lets_anything_start(world):
    motion = await move(world, await carry(world, 6000), title="Stop the clinic", text="That it ends.")
    brief = await world.brief(motion, reader=PEOPLE["gp"])
    assert "If carried, this rescinds cluster-2026-1" in card(brief, EN).text
    assert not any(wrong in str(render_details(brief, EN)) for wrong in ("signature", "money.say", "£"))
    refused(
        await world.do(say_money, SayMoney, PEOPLE["gp"], decision=motion, reason="It costs"), "rescinding-no-spending"
    )
    await finish(world, motion)
    screens = await list_screens(world, motion)
    assert "Do not spend the £6,000. The meeting on" in screens[1]
    screens = [screen.replace("Do not spend the £6,000.", "") for screen in screens]
    assert not any(wrong in screen for screen in screens for wrong in ("can start", "£", "decision.rescind"))


async def carry_reported(world):
    original = await start(world, **ORDINARY)
    await say_spending(world, original)
    return await finish(world, original)


async def carry_planned(world):
    return await finish(world, await start(world, **PLANNED), seats=())


async def carry_ordinary(world):
    return await finish(world, await start(world, **ORDINARY))


async def carry_spending(world):
    return await carry(world, 6000)


async def take_action(world, **changes):
    return await world.opened(**{**URGENT, "amount": "900", **changes})


async def decline(world):
    original = await carry(world, 6000)
    await signs(world, original, signed=False, reason="No quotes")
    return original


@pytest.mark.parametrize("more", [-1, 0])
@pytest.mark.parametrize(
    ("decide", "needed"),
    [(carry_ordinary, 7), (carry_spending, 9), (carry_reported, 9), (carry_planned, 9), (take_action, 9), (decline, 9)],
)
async def test_it_needs_the_majority_of_the_original(world, tmp_path, decide, needed, more):
    original = await decide(world)
    before = await get_status(world, original)
    motion = await rescind(world, original, needed + more)
    is_carried = more == 0
    assert (await world.brief(motion)).outcome.result is (Result.CARRIED if is_carried else Result.LOST)
    assert await get_status(world, original) == ("rescinded" if is_carried else before)
    assert await list_told(world) == [], "None of these was signed, so no spending could start."
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("how", ["cost", "planned", "reported"])
@pytest.mark.parametrize(("cost", "needed"), [(5000, 7), (5001, 9), (20_000, 11)])
async def test_it_needs_the_band_of_the_originals_cost(world, tmp_path, how, cost, needed):
    await with_bands(world)
    facts = {"cost": {"amount": str(cost)}, "planned": {**PLANNED, "amount": str(cost)}, "reported": ORDINARY}[how]
    original = await start(world, **facts)
    if how == "reported":
        await world.do(say_money, SayMoney, PEOPLE["gp"], decision=original, reason="A nurse", amount=str(cost))
    await finish(world, original)
    for in_favour, expected in ((needed - 1, ("lost",)), (needed, ("carried", "ratification"))):
        motion = await rescind(world, original, in_favour)
        outcome = await world.look(lambda tx, motion=motion: tx.decision(motion).outcome)
        assert (outcome.result, *outcome.waiting_for) == expected
    assert await audit(world, tmp_path) == ""


async def test_silence_does_not_rescind_planned_spending(world):
    original = await carry_planned(world)
    motion = await move(world, original)
    assert not (await world.brief(motion)).needs_no_vote
    await finish(world, motion, seats=())
    assert (await world.brief(motion)).outcome.result is Result.INQUORATE
    assert isinstance(await signs(world, original), Signed)


async def test_a_rescinded_decision_cannot_be_signed_ratified_or_rescinded_again(world):
    original = await carry(world, 6000)
    motion = await rescind(world, original)
    refused(await signs(world, original), "rescinded")
    for ended in (original, motion):
        refused(await world.open(**RESCIND, after=ended, rescinds=True, date=later(world)), "nothing-to-rescind")
    await begin_meeting(world)
    refused(await ratifies(world, original), "rescinded")
    assert (await ratifies(world, motion)).ratified
    assert await get_result(world, motion) == ("carried",)


async def test_spending_stays_stopped_if_the_rescission_is_not_ratified_until_a_new_decision(world):
    original = await carry(world, 6000)
    await signs(world, original)
    motion = await rescind(world, original)
    await refuse_ratification(world, motion)
    assert await get_status(world, original) == "rescinded"
    assert "“Wound clinic at the hub” stays stopped." in (await list_screens(world, motion))[1]
    renewed = await carry(world, 6000, after=original)
    assert await get_result(world, renewed) == ("carried", "ratification", "signature")


async def test_only_a_decision_in_force_can_be_rescinded_and_never_by_chairs_action(world):
    lost = await finish(world, await start(world), Choice.AGAINST)
    refused(await world.open(**RESCIND, after=lost, rescinds=True, date=later(world)), "nothing-to-rescind")
    action = await take_action(world, title="A freezer", text="That we buy a freezer.")
    refused(await world.open(**RESCIND, **URGENT, after=action, rescinds=True), "rescinding-alone")
    refused(await world.open(**TYPED, **URGENT, same_matter={"rescinds": action}), "rescinding-alone")
    costed = await world.open(after=action, rescinds=True, date=later(world))
    assert costed.errors["amount"].code == "rescinding-has-cost"


@pytest.mark.parametrize("rescinded", [0, 1])
async def test_a_decision_and_an_additional_chairs_action_are_rescinded_separately(world, rescinded):
    await enters(world)
    first = await carry(world, 6000)
    decisions = (first, await take_action(world, after=first))
    world.now += timedelta(hours=1)
    await rescind(world, decisions[rescinded])
    assert await get_status(world, decisions[rescinded]) == "rescinded"
    assert isinstance(await signs(world, decisions[1 - rescinded]), Signed)
    assert await get_spent(world) == (900, 6000)[rescinded]


async def test_a_lost_attempt_is_put_again_and_a_correction_is_still_a_rescission(world):
    original = await carry(world, 6000)
    second = await move(world, await rescind(world, original, 8))
    form = OpenDecision(
        act=world.act(LEAD),
        body="",
        can_ask=True,
        **RESCIND,
        decision_class="ordinary",
        date=later(world),
        time="17:00",
    )
    corrected = await world.do(correct_decision, CorrectDecision, LEAD, decision=second, form=form)
    await finish(world, corrected.decision)
    assert (await world.brief(original)).dispute.again == corrected.ref
    assert await get_status(world, original) == "rescinded"


@pytest.mark.parametrize("changes", [ORDINARY, {"amount": "0"}, {"amount": ""}])
async def test_a_replacement_without_a_cost_is_steered_to_rescinding(world, changes):
    form = await world.open(after=await carry(world, 6000), date=later(world), **changes)
    (error,) = form.errors.values()
    assert "To stop the spending on cluster-2026-1, choose to rescind it" in plainly(EN.finding(error, None))


async def test_a_proposal_that_speaks_of_rescinding_is_asked_what_it_rescinds(world):
    await finish(world, await start(world, title="A van"), Choice.AGAINST)
    original = await carry(world, 6000, title="Boiler", text="That we buy a boiler.")
    question = (await world.open(**TYPED, date=later(world))).errors["same.rescinds"]
    assert question.facts["ids"] == (original,)
    await finish(world, await start(world, **TYPED, money="none", same_matter={"rescinds": "different"}))
    assert await get_status(world, original) == "not-final"
    typed = {**TYPED, "title": "Boiler: rescission"}
    await finish(world, await start(world, **typed, same_matter={"rescinds": original}))
    assert await get_status(world, original) == "rescinded"


async def test_the_same_matter_question_can_be_answered_by_rescinding(world):
    original = await carry(world, 6000)
    typed = {**ORDINARY, "text": "That we do not go ahead with the wound clinic.", "can_ask": True}
    assert (await world.open(**typed, date=later(world))).errors[f"same.{original}"].facts["can_rescind"]
    await finish(world, await start(world, **typed, same_matter={original: "rescinds"}))
    assert await get_status(world, original) == "rescinded"


async def test_a_confidential_title_is_not_shown_on_its_rescission(world):
    original = await carry(world, 6000, title="Dr Rees’s settlement", confidential="Staff matter")
    motion = await rescind(world, original, is_reason_preset=True)
    assert "Rees" not in str(await list_screens(world, motion))


async def test_the_log_and_registers_say_rescinded_and_keep_their_codes(world):
    await enters(world)
    await rescind(world, await carry(world, 6000))
    motion, original = await world.ask(list_log_lines, LogQuery, LEAD, channel=CHANNEL)
    assert plainly(state(original, EN)).startswith("Rescinded by cluster-2026-2.")
    assert motion.amount_pence is None
    _, line = await ask_register(world, decision_lines)
    assert (workbooks.describe_result(line, EN), plainly(workbooks.status(line, EN))) == (
        "Rescinded",
        "Rescinded by cluster-2026-2",
    )
    assert (codes.classify_result(line), codes.classify_status(line)) == ("carried", "reconsidered")


@pytest.mark.parametrize(("in_favour", "outcome"), [(9, "carried"), (8, "lost")])
async def test_a_motion_rescinds_spending_by_its_majority_whatever_type_was_chosen(world, in_favour, outcome):
    meeting = await gathered(world, SEATS[1:])
    original = await carry_motion(world, meeting, 6000, "That we fund the choir.")
    motion = (await put(world, meeting, **RESCIND, replaces=original, rescinds=True)).decision
    await world.votes(motion, SEATS[:in_favour])
    await world.votes(motion, SEATS[in_favour:], Choice.AGAINST)
    await close(world, motion)
    assert await get_result(world, motion) == (outcome,)
    assert (await get_status(world, original) == "rescinded") is (outcome == "carried")


async def test_a_motion_under_another_item_rescinds_by_consensus_and_is_minuted(world, tmp_path):
    meeting = await gathered(world, SEATS[1:])
    original = await carry_motion(world, meeting, 6000, "That we fund the choir.")
    item = (await add(world, meeting, "lead", "Second thoughts")).item
    typed = {**TYPED, "item": item, "consensus": "agreed"}
    assert (await put(world, meeting, **typed)).errors["same.rescinds"].facts["ids"] == (original,)
    assert (await put(world, meeting, **typed, same_matter={"rescinds": original})).result == "carried"
    brief = await look(world, meeting)
    parts = (part for entry in brief.items if entry.put for part in list_results(entry, brief, EN))
    minutes = "".join(run.words for part in parts for run in part.runs)
    assert "Rescinded by cluster-2026-2." in minutes
    assert "This was a motion to rescind cluster-2026-1." in minutes
    stale = await put(world, meeting, **RESCIND, replaces=original, rescinds=True)
    assert stale.errors["replaces"].code == "replaced-not-in-force"
    assert await audit(world, tmp_path) == ""


async def test_a_write_up_rescinds_a_motion_that_is_still_to_be_confirmed(world):
    meeting = await start_write_up(world)
    original = await enter_motion(world, meeting, decision_class="financial", amount="6000")
    assert await get_result(world, original) == ("undetermined", "confirmation")
    motion = await enter_motion(world, meeting, **RESCIND, replaces=original, rescinds=True)
    assert await get_result(world, motion) == ("carried",)
    assert await get_status(world, original) == "rescinded"


async def test_the_auditor_sees_if_the_log_and_the_count_disagree_on_rescinding(world, tmp_path):
    await rescind(world, await carry(world, 6000))

    def change(log):
        for event in log:
            event["data"].pop("rescinds", None)

    assert "disagree on whether it rescinds" in await audit(world, tmp_path, change)


async def test_the_auditor_sees_a_rescission_counted_under_an_easier_type(world, tmp_path):
    await rescind(world, await carry_ordinary(world), 7)

    def change(log):
        next(event for event in log if event["type"] == "slack:decision:opened")["data"]["class"] = "financial"

    assert "not counted under the rule of the decision that it rescinds" in await audit(world, tmp_path, change)


async def test_rescinding_a_chairs_action_leaves_the_lost_vote_on_the_same_spending_as_it_was(world):
    wording = {"title": "A generator", "text": "That we buy a generator.", "amount": "900"}
    vote = await start(world, **wording)
    action = await take_action(world, **wording, can_ask=True, same_matter={vote: "replaces"})
    await finish(world, vote, Choice.AGAINST)
    await rescind(world, action)
    lines = {
        line.decision.id: plainly(workbooks.status(line, EN)) for line in await ask_register(world, decision_lines)
    }
    assert (lines[vote], lines[action]) == ("Final", "Rescinded by cluster-2026-3")
