"""A Chair who has left is refused clearly by the screens that they still have open."""

from bot.services.bodies.holders import leave
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.outside.seating import write
from tests.support.stories.meetings.running import LEAD, begun, words, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


def remove_chair(tx):
    posts = tx.appointments(tx.body_in_channel(CHANNEL).id)
    leave(tx, next(post for post in posts if post.place == "lead"), "Resigned")


async def test_withdrawing_is_refused_before_the_form(workspace):
    await workspace.tap(LEAD, "decision.needed")
    await write(workspace, remove_chair)
    await workspace.slack.press_view(LEAD, "decision.withdraw")
    assert workspace.slack.view(LEAD)["callback_id"] == "page.refusal"


async def test_the_receipt_and_the_result_offer_nothing_that_would_be_refused(workspace):
    await workspace.told(LEAD, "You can change it until")
    await write(workspace, remove_chair)
    assert workspace.slack.actions(await workspace.told(LEAD, "You can’t change it.")) == ["decision.needed"]
    await workspace.move(moment=next(moment for moment in await workspace.moments() if moment.endswith(":close")))
    assert "decision.again" not in workspace.slack.actions(await workspace.told(LEAD, "No decision: not quorate"))


async def test_editing_notes_is_refused_in_the_committees_own_words(workspace):
    await begun(workspace)
    await write(workspace, close)
    while workspace.slack.view(LEAD):
        await workspace.slack.close(LEAD)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate minutes")
    await workspace.slack.press_view(LEAD, "correct.open")
    await workspace.slack.press_view(LEAD, "minutes.notes")
    await write(workspace, remove_chair)
    await workspace.slack.submit(LEAD, {})
    assert "Only the Lead, " in words(workspace.slack.view(LEAD))


def close(tx):
    meeting = tx.sitting_now(tx.body_in_channel(CHANNEL).id)
    return close_meeting(tx, CloseMeeting(act=tx.act, meeting=meeting, confirmed=True))
