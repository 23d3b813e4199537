"""A visitor takes each of the demo's tours by doing only what the guide says, and the record shows the outcome."""

import asyncio
from datetime import timedelta
from types import SimpleNamespace

import pytest
from playwright.async_api import expect

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Capacity, Channel, Choice, Ruling
from bot.services.results.periods import is_urgent
from bot.services.results.status import read_outcome
from storage.facts import Act, OfferState, SittingState
from tests.stories.browser.visitor import SUBJECTS, Visitor
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import open_workspace

pytestmark = pytest.mark.browser


@pytest.fixture
async def demo(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True, with_history=True) as workspace:
        yield workspace


@pytest.fixture
async def visitor(visit):
    return Visitor((await visit("U0PHARMACY")).page)


def check_interest(tx, vote, outcome):
    assert [(interest.seat, interest.ruling) for interest in tx.conflicts(vote.id)] == [("gp", Ruling.WITHDRAW)]
    assert (outcome.result, outcome.votes_for, outcome.needed, outcome.base) == (Result.LOST, 8, 9, 11)


def check_deputy(tx, vote, outcome):
    first = read_outcome(tx, tx.latest([vote.body], limit=2)[1])
    assert (first.result, first.votes_for, first.present, first.quorum) == (Result.INQUORATE, 5, 5, 6)
    assert len(tx.sent_requests(vote.id, "U0OPTOMETRY")) == 2, "the request to vote, and the reminder"
    ballot = tx.live_ballot(vote.id, "optometry")
    assert (ballot.cast_by, ballot.capacity, ballot.choice) == ("U0ALTERNATE1", Capacity.ALTERNATE, Choice.FOR)
    assert (outcome.result, outcome.votes_for, outcome.present) == (Result.CARRIED, 9, 9)


def check_proxy(tx, motion, outcome):
    (proxy,) = tx.proxies(motion.id)
    assert (motion.channel, proxy.instruction) == (Channel.MEETING, Choice.FOR)
    assert (proxy.grantor, proxy.holder, proxy.state) == ("ahp", "development-manager", OfferState.ACCEPTED)
    assert (outcome.result, outcome.votes_for, outcome.votes_against, outcome.present) == (Result.CARRIED, 7, 5, 11)


def check_urgent(tx, vote, outcome):
    assert (vote.channel, vote.amount_pence, outcome.result) == (Channel.REMOTE, 180_000, Result.CARRIED)
    assert (outcome.votes_for, outcome.votes_against) == (11, 1)
    assert is_urgent(tx.terms_on(vote), vote)
    assert timedelta(minutes=5) <= vote.closed_at - vote.opened_at < timedelta(hours=1)
    assert (tx.signature(vote.id).person, tx.signature(vote.id).signed) == ("U0SIGNATORY", True)


def check_partners(tx, motion, outcome):
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == (Result.REFERRED, 1, 1)
    assert tx.meeting(tx.tabled(motion.id).meeting).kind == "extraordinary"
    following = tx.meetings(motion.body, after=tx.now())[0]
    subject = tx.item(tx.tabled(motion.id).item).title
    assert subject in SUBJECTS, "the motion is put under the item that the visitor gave notice of"
    assert any(subject in item.title for item in tx.items(following.id))


def check_write_up(tx, motion, outcome):
    meeting = tx.tabled(motion.id).meeting
    assert (tx.tabled(motion.id).agreed, tx.sitting(meeting).state) == (True, SittingState.CLOSED)
    assert motion.text in SUBJECTS
    assert outcome.result is Result.UNDETERMINED


def check_scheduled_write_up(tx, motion, outcome):
    meeting = tx.tabled(motion.id).meeting
    assert (tx.tabled(motion.id).agreed, tx.sitting(meeting).state) == (True, SittingState.CLOSED)
    assert (motion.text in SUBJECTS, motion.amount_pence, outcome.result) == (True, None, Result.CARRIED)


TOURS = {
    "Declare an interest": ("cluster", check_interest, "left 8 in favour. Spending needs 75% of the other 11 members"),
    "Name a deputy": ("cluster", check_deputy, "Dr Ffion Morris took your place"),
    "Lodge a proxy": ("cluster", check_proxy, "Carried, with 7 in favour and 7 needed. Your proxy counted"),
    "Decide urgently": ("cluster", check_urgent, "Signed, so spending can start"),
    "Partners who disagree": ("pmg", check_partners, "referred the item to their next meeting"),
    "Write up a meeting": ("pcpg", check_write_up, "until the Chair confirms it"),
}
SCHEDULED_WRITE_UP = ("pcpg", check_scheduled_write_up, "ready to send to members")
"""Weeks later the tour writes up a meeting that Quorate scheduled, so a decision with no cost needs no second person."""


async def take_and_check(visitor, demo, title, expected=None):
    committee, check, ending = expected or TOURS[title]
    assert ending in await visitor.take_tour(title)
    await expect(visitor.guide.get_by_role("button", name=f"{title} (done)")).to_be_visible()

    def check_latest(tx, _query):
        (decision,) = tx.latest([tx.body_by_key(committee).id], limit=1)
        check(tx, decision, read_outcome(tx, decision))

    act = Act(team=demo.slack.world.team_id, person="", request="", via="test")
    await demo.demo.bot.store.read(check_latest, SimpleNamespace(act=act))


@pytest.mark.parametrize("title", TOURS)
@pytest.mark.long(of="test_after_the_first_steps_every_tour_can_be_taken_in_reverse_and_again")
async def test_a_tour_leads_to_the_outcome_that_it_describes(visitor, demo, title):
    """CI takes every tour twice, in the last test of this file."""
    await take_and_check(visitor, demo, title)


async def test_a_tour_can_be_followed_when_its_forms_are_slow_to_redraw(visitor, demo):
    async def delay(route):
        await asyncio.sleep(0.7)
        await route.continue_()

    await visitor.page.route("**/desk/view?*", delay)
    await take_and_check(visitor, demo, "Lodge a proxy")
    await visitor.page.unroute_all(behavior="wait")


async def test_on_a_phone_a_tour_leaves_room_for_its_result(visit):
    visitor = Visitor((await visit("U0PHARMACY", viewport={"width": 390, "height": 844})).page)
    page, faults = visitor.page, visitor.page.locator("#weather-button")
    await expect(faults).to_be_visible()
    await visitor.take_tour("Name a deputy")
    await expect(visitor.message("Eye tests at home", "9 for")).to_be_in_viewport(ratio=0.9)
    assert await page.locator(".toast").count() == 0
    await expect(faults).to_be_hidden()
    await page.locator("#guide-hide").click()
    await expect(faults).to_be_visible()


async def test_a_visitor_who_moves_the_clock_before_voting_is_offered_the_tours(visitor):
    page = visitor.page
    await visitor.move(":1d")
    await expect(visitor.guide).to_contain_text("Step 1 of 9")
    assert "skipped" not in await page.locator("#toasts").inner_text()
    await visitor.move(":close")
    await expect(visitor.guide).to_contain_text("its steps end here. Choose a tour.")
    await page.reload()
    await expect(page.get_by_role("group", name="Tours").get_by_role("button")).to_have_text(list(TOURS))
    await visitor.start_tour("Name a deputy")


async def test_the_tours_are_chosen_and_left_by_keyboard(visitor):
    page = visitor.page
    await page.get_by_role("button", name="Skip to the tours").press("Enter")
    await expect(page.locator("#guide-words")).to_be_focused()
    await expect(page.get_by_role("group", name="Tours").get_by_role("button")).to_have_text(list(TOURS))
    await page.keyboard.press("Tab")
    await page.keyboard.press("Enter")
    await expect(page.locator("#act-as")).to_contain_text("Dr Rhodri Pugh")
    await expect(page.locator("#guide-words")).to_be_focused()
    await visitor.message("Physiotherapy room").get_by_text("Declare an interest").press("Enter")
    await expect(visitor.dialog).to_have_accessible_description(f"Guide: {await visitor.read_words()}")
    await visitor.close()
    await page.get_by_role("button", name="Leave tour").press("Enter")
    await expect(page.locator("#guide-words")).to_contain_text("Choose a tour")


async def test_after_the_first_steps_every_tour_can_be_taken_in_reverse_and_again(visitor, demo):
    page, act = visitor.page, visitor.page.locator("[data-role=guide-act]")
    await page.locator('[data-action-id="vote.for"]').click()
    for label in ("Let the others vote", "Skip to the deadline", "Act as Alun Griffiths"):
        await act.get_by_text(label).click()
    await page.locator('[data-action-id="signature.sign"]').click()
    await page.locator("[data-role=confirm]").click()
    for label in ("Act as Carys Llewellyn", "Start the meeting"):
        await act.get_by_text(label).click()
    await expect(visitor.dialog.locator(".dialog-guide")).to_contain_text("Choose Ratified without a count")
    await visitor.dialog.locator("label").get_by_text("Ratified without a count").click()
    await visitor.send()
    await expect(visitor.dialog.locator(".dialog-guide")).to_contain_text("can be put right. Close this window")
    await visitor.close()
    await act.get_by_text("Close the meeting").click()
    await expect(visitor.guide).to_contain_text("Try a short tour next.")
    *others, write_up = TOURS
    for title in (*reversed(TOURS), *others):
        await take_and_check(visitor, demo, title)
    await take_and_check(visitor, demo, write_up, SCHEDULED_WRITE_UP)
