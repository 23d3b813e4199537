"""A form that follows a decision is as confidential as that is when it is submitted, unless its reason was cleared."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from storage.facts import Act
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.console import chair, list_motions, read_item
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, day, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["chair", "workspace"]

WORD, REASON = "Pangolin", "Staffing"


@pytest.fixture
async def motion(workspace, chair):
    """A public motion that was carried at a meeting that is over."""
    await chair.put(f"That Nurse {WORD} is dismissed.", "agreed", "900")
    await chair.next_item()
    await chair.close_meeting(confirmed="yes")
    (carried,) = await list_motions(workspace)
    return carried


async def mark(workspace):
    screen = await open_screen(workspace, SECRETARY, "/quorate minutes")
    await screen.fill_in("agenda.confidential", item="Winter pressures", reason=REASON)


async def move_to_rescind(workspace, motion, user):
    screen = await open_screen(workspace, user, f"/quorate explain {motion.ref}")
    await screen.press("decision.rescind")
    return screen


async def list_reasons(workspace):
    """Return the reason of each vote between meetings that is open."""
    await workspace.move(seconds=1, settle=True)
    votes = await read_store(workspace, lambda tx: tx.decisions(body=tx.body_by_key("cluster").id))
    return [vote.confidential for vote in votes if vote.state == "open"]


def is_in_channel(workspace):
    return any(WORD in str(kept) for kept in workspace.slack.messages(CHANNEL, LEAD) if not kept["ephemeral"])


@pytest.mark.parametrize("relation", ["", "rescinds", "still stands"])
async def test_a_form_that_was_opened_before_the_marking_starts_a_confidential_vote(workspace, motion, relation):
    screen = await open_screen(workspace, LEAD, f"/quorate again {motion.ref}")
    await screen.press("open.more")
    await mark(workspace)
    if relation:
        await screen.choose("relation", relation)
    await screen.submit()
    assert await list_reasons(workspace) == [REASON]
    assert not is_in_channel(workspace)


async def test_a_vote_that_is_said_to_rescind_a_confidential_decision_is_confidential(workspace, motion):
    await mark(workspace)
    screen = await open_screen(workspace, LEAD, "/quorate open")
    await screen.submit(title="Second thoughts", text=f"That we rescind what we said of {WORD}.")
    await screen.submit(**{"same.rescinds": motion.ref})
    assert await list_reasons(workspace) == [REASON]
    assert not is_in_channel(workspace)


async def test_clearing_the_reason_starts_a_public_vote_although_the_form_is_redrawn(workspace, motion):
    await mark(workspace)
    screen = await move_to_rescind(workspace, motion, LEAD)
    await screen.choose("confidential", "")
    await screen.choose("relation", "replaces")
    await screen.choose("date", day(workspace, 20))
    await screen.submit()
    assert await list_reasons(workspace) == [None]


@pytest.mark.parametrize(("is_marked_first", "reason"), [(False, REASON), (True, None)])
async def test_a_members_item_to_rescind_is_public_only_if_she_cleared_the_reason(
    workspace, motion, is_marked_first, reason
):
    await (await open_screen(workspace, LEAD, "/quorate meeting new")).submit(
        kind="additional", date=day(workspace, 30), time="14:00", matters="Car park"
    )
    if is_marked_first:
        await mark(workspace)
    screen = await move_to_rescind(workspace, motion, GP)
    if not is_marked_first:
        await mark(workspace)
    await screen.submit(confidential="")
    items = await read_store(workspace, lambda tx: tx.matter_items(motion.matter))
    assert [item.confidential for item in items if WORD in item.title] == [reason]


async def call_next_meeting(workspace):
    await (await open_screen(workspace, LEAD, "/quorate meeting new")).submit(
        kind="additional", date=day(workspace, 30), time="14:00", matters="Car park"
    )


async def run_next_meeting(workspace, chair, title):
    await workspace.move(to=f"{day(workspace, 30)}T14:00:00+00:00", settle=True)
    await chair.start()
    workspace.meeting = chair.view["private_metadata"]
    await chair.open_business()
    await chair.go_to(title)


@pytest.mark.parametrize("answer", ["rescinds", "replaces"])
async def test_a_motion_that_ends_a_confidential_decision_takes_its_item_to_part_two(workspace, chair, motion, answer):
    await mark(workspace)
    await call_next_meeting(workspace)
    await run_next_meeting(workspace, chair, "Car park")
    if answer == "rescinds":
        await chair.put(f"That we rescind what we said of {WORD}.")
        await chair.submit(**{"same.rescinds": motion.ref})
    else:
        await chair.put(f"That Nurse {WORD} is dismissed with notice.", amount="1000")
        await chair.submit(**{f"same.{motion.matter}": "replaces"})
    await workspace.move(seconds=1, settle=True)
    assert not is_in_channel(workspace)
    assert [(put.again_of, put.confidential) for put in await list_motions(workspace)] == [(motion.id, REASON)]
    assert (await read_item(workspace, "Car park")).confidential == REASON


@pytest.mark.parametrize("choice", ["cleared the reason", "moved it to Part I"])
async def test_a_motion_stays_public_under_an_item_that_is_public_by_choice(workspace, chair, motion, choice):
    await mark(workspace)
    await call_next_meeting(workspace)
    screen = await move_to_rescind(workspace, motion, SECRETARY)
    await screen.submit(title="Second thoughts", confidential="" if choice == "cleared the reason" else REASON)
    *_, item = await read_store(workspace, lambda tx: tx.matter_items(motion.matter))
    if choice == "moved it to Part I":
        act = Act(team=item.team, person=SECRETARY, request="open", via="form")
        await workspace.demo.bot.store.run(keep_confidential, KeepConfidential(act=act, item=item.id))
    await run_next_meeting(workspace, chair, "Second thoughts")
    await chair.put("That we rescind it.", replaces="Rescinds")
    assert [(put.again_of, put.confidential) for put in await list_motions(workspace)] == [(motion.id, None)]


@pytest.mark.parametrize(("answer", "reason"), [("same", REASON), ("different", None)])
async def test_an_item_on_the_same_matter_as_finished_confidential_business_is_confidential(
    workspace, motion, answer, reason
):
    await mark(workspace)
    await call_next_meeting(workspace)
    screen = await open_screen(workspace, SECRETARY, "/quorate agenda")
    await screen.fill_in("agenda.add", title=f"That Nurse {WORD} is dismissed")
    await screen.submit(**{f"same.{motion.matter}": answer})
    await workspace.move(seconds=1, settle=True)
    items = await read_store(workspace, lambda tx: tx.items_since(motion.body, motion.opened_at))
    assert [item.confidential for item in items if WORD in item.title] == [reason]
    assert reason is None or not is_in_channel(workspace)


async def test_a_further_vote_on_a_confidential_matter_is_confidential(workspace, motion):
    await mark(workspace)
    screen = await open_screen(workspace, LEAD, "/quorate open")
    await screen.submit(title="Notice", text=f"That Nurse {WORD} is dismissed with notice.")
    await screen.submit(**{f"same.{motion.matter}": "same"})
    assert await list_reasons(workspace) == [REASON]
    assert not is_in_channel(workspace)
