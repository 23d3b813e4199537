"""Deal with the demo's own meetings in a story that runs past them."""

from tests.support.views.reading import read


async def mark_meetings_not_held(workspace, user):
    """Answer the questions about unrecorded meetings, which come first on Home."""
    slack, answered = workspace.slack, set()
    while rows := [block for block in (await slack.home(user))["blocks"] if "go ahead?" in str(block)]:
        question = rows[0]["text"]["text"]
        assert question not in answered
        answered.add(question)
        await slack.press_view(user, "task.open", block_id=rows[0]["block_id"], home=True)
        await slack.press_view(user, "meeting.stand-down")
        assert "The record will show that this meeting did not go ahead." in read(slack.view(user)["blocks"])
        assert (await workspace.fill_in(user, reason="It was not held.")).errors == {}
        while slack.view(user):
            await slack.close(user)
        await slack.settled()
