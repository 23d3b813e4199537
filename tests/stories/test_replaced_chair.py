"""A Chair who is replaced during a confidential vote loses their copy of it."""

from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import GP, GUEST, LEAD, SECRETARY, console, workspace
from tests.support.stories.workspace import CHANNEL, shown

__all__ = ["workspace"]


async def test_their_copy_is_hidden_at_once_and_their_deputy_is_told_whose_cover_ended(workspace):
    slack, chair = workspace.slack, console(workspace)
    await slack.command(LEAD, CHANNEL, "/quorate open Okapi settlement")
    await slack.press_view(LEAD, "open.more")
    assert not await chair.try_submit(text="That we settle.", confidential="Staffing")
    copy = await workspace.told(LEAD, "Confidential: Staffing")
    assert "Okapi" in await workspace.open_message(LEAD, copy)
    await slack.dismiss(LEAD)
    await slack.command(LEAD, CHANNEL, "/quorate away")
    await chair.choose("miss", "period")
    assert not await chair.try_submit(person=GUEST)
    await workspace.answer(GUEST, "Can you deputise", "mandate.accept")
    await slack.command(SECRETARY, CHANNEL, "/quorate appoint")
    await workspace.fill_in(SECRETARY, place="seat:lead", person="U0GUEST", outgoing="leaves", agreed="Elected")
    await workspace.answer(GP, "asks you to agree", "handover.agree")
    await workspace.until(lambda: "message.open" not in str(list_dms(slack, LEAD)), "its removal")
    assert "Okapi" not in str(list_dms(slack, LEAD))
    ended = await workspace.told(GUEST, "The member has left")
    assert "no longer deputising for Carys Llewellyn" in shown(ended)
