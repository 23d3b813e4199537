"""How the question about two matters, and the Chair's review of its answer, name them."""

from bot.services.participants.meeting_facts import ItemQuery
from bot.text import words
from bot.views.messages import render
from tests.services.decisions.helpers import replacing
from tests.services.decisions.helpers.replacing import BID, costing, read, reply
from tests.services.matters.helpers.namesakes import MOTION, TITLE
from tests.services.matters.questions import confirm_same
from tests.support.services import meeting_world as m
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.decisions.spending import carry, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY


async def read_review(world):
    return render("matter-question", None, (await world.parcels("matter-question"))[-1]["data"], (words(),))


async def test_the_review_names_the_decision_that_was_asked_about_and_invents_no_ruling(world):
    meeting = await m.gathered(world, SEATS[1:])
    first = await read(world, await carry(world, 1000, **BID))
    await start(world, **BID, amount="1400", after=first.id)
    form = {**BID, **costing(900), "can_ask": True}
    asked = await m.put(world, meeting, SECRETARY, **form)
    accepted(await m.put(world, meeting, SECRETARY, **form, same_matter=reply(asked, "different")))
    review = await read_review(world)
    assert f"({first.ref})" in replacing.render(asked)
    assert f"({first.ref})" in str(review.blocks)
    assert "rulings" not in review.text
    await confirm_same(world)
    assert "now linked" in (await read_review(world)).text


async def test_namesakes_are_reviewed_by_their_numbers(world):
    meeting = await m.called(world, kind="ordinary", matters="")
    first = (await m.add(world, meeting, "pharmacy", TITLE)).item
    await rule(world, await declare(world, first))
    accepted(await m.add(world, meeting, "gp", TITLE, can_ask=True, same_matter={first: "different"}))
    review = await read_review(world)
    assert all(f"{TITLE} (item {number}, agenda of" in str(review.blocks) for number in (3, 4)), review.blocks
    assert "earlier interests and rulings" in review.text


async def test_a_namesake_on_this_agenda_is_not_named_by_its_copy_on_the_next(world):
    meeting = await m.gathered(world, SEATS[1:], matters=f"7. {TITLE}\n8. {TITLE}")
    first, second = await m.matters(world, meeting)
    following = await m.called(world, date="2027-01-28", matters=TITLE)
    (copy,) = await m.matters(world, following)
    await world.do(lambda tx, _: tx.update_item(copy.id, matter=first.matter), ItemQuery, SECRETARY, about=copy.id)
    await rule(world, await declare(world, first.id))
    shown = replacing.render(await m.put(world, meeting, item=second.id, **MOTION))
    assert "Also on this agenda" in shown
    assert f"{TITLE} (item 7, agenda of {m.HELD.day} Dec" in shown
