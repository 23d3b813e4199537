"""A member without Slack sends apologies on the web page."""

from bot.services.participants.meeting_roles import load_meeting
from bot.services.shared_writes.sittings import store_presence
from storage.facts import PresenceState
from tests.support.outside.pages import find_huw, run
from tests.support.outside.phone import Phone
from tests.support.stories.workspace import open_prepared_workspace


async def test_the_page_says_once_that_the_apologies_leave_no_quorum(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        huw = await find_huw(workspace)

        def leave_six_members(tx):
            meeting = load_meeting(tx, tx.meetings_at_hand(tx.body_by_key("cluster").id)[0].id)
            others = [seat for seat, person in meeting.holders.items() if person not in (huw, None) and seat != "lead"]
            for seat in others[4:]:
                store_presence(tx, meeting, seat, meeting.holders[seat], PresenceState.APOLOGIES, now=tx.now())
            return meeting.meeting.id

        meeting = await run(workspace, leave_six_members)
        phone = Phone(workspace)
        await phone.sign_in(f"meeting/{meeting}")
        await phone.press("I’m away")
        await phone.press("Continue")
        await phone.press("Continue", {"Who will cover": "No one"})
        page = await phone.press("Send apologies")
        assert page.text.count("will not be quorate: 5 can attend (6 needed)") == 1, page.text
