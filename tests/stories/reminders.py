"""Send a member the digest and the reminder about the demo's open vote, and press buttons on them."""

from datetime import timedelta

from storage.facts import Act, ActionPoint
from tests.support.services.world import Query
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import START

REQUEST = "Your vote is needed"


async def send_digest(workspace, user):
    """Move to the next morning. A digest needs a task that is due soon, so the member is given an action."""
    store = workspace.demo.bot.store
    body = next(body for body in await store.bodies() if body.channel == CHANNEL)

    def add_action(tx, _):
        action = ActionPoint(
            team=body.team, id="A1", body=body.id, meeting=tx.meetings(body.id)[0].id, item="", words="Book a room",
            owner=user, due=(START + timedelta(days=2)).date().isoformat(), entered_by=user, entered_at=tx.now(),
        )  # fmt: skip
        tx.add(action)
        tx.log(body.id, "test:something:done", {})

    await store.run(add_action, Query(act=Act(team=body.team, person=user, request="", via="test")))
    await workspace.move(seconds=1, settle=True)  # A committee's first check does not look back, so run it now.
    await workspace.move(to=(START + timedelta(days=1)).isoformat(), settle=True)
    await workspace.move(seconds=120, settle=True)
    return await workspace.told(user, "things to do")


async def open_vote_from_digest(workspace, user):
    digest = await workspace.told(user, "things to do")
    row = next(block["block_id"] for block in digest["blocks"] if "Wound-care" in str(block))
    await workspace.slack.press(user, workspace.slack.dm_channel(user), digest["ts"], "task.open", block_id=row)


async def send_reminder(workspace, user):
    """Move to the reminder before the close, and return it. It reads the same as the first request."""
    earlier = {
        (await workspace.told(user, REQUEST))["ts"],
        *(message["ts"] for message in list_dms(workspace.slack, user)),
    }
    await workspace.move(moment=next(moment for moment in await workspace.moments() if moment.endswith(":1d")))

    def find():
        return next(
            (m for m in list_dms(workspace.slack, user) if m["ts"] not in earlier and REQUEST in shown(m)), None
        )

    return await workspace.until(find, f"a reminder to {user}")
