"""A correction can say that people who share an organisation's vote disagreed (clause 6 of the planning group)."""

from copy import deepcopy

from tests.stories.meetings.recorded_tie import start_meeting
from tests.support.stories.meetings.running import workspace

__all__ = ["workspace"]


async def test_a_correction_has_a_row_for_each_person_and_never_presumes_one_that_was_not_shown(workspace):
    secretary = await start_meeting(workspace, "Falls service")
    await secretary.go_to("Falls service")
    await secretary.put("That the falls service continues.", "hands")
    assert "By organisation: 7 for, 0 against" in await secretary.choose("most", "For")
    await secretary.submit()
    await secretary.close_meeting()
    await secretary.press("correct.open")
    await secretary.press_row("How something was decided")
    if not secretary.field("against"):
        await secretary.choose("subject", "alls service")
    answers = {"against": ["director-of-planning"], "none": ["county-director"]}

    # A form from an earlier release has fewer rows.
    modals = workspace.slack.stage.modals
    view = modals.top(secretary.user)
    older = deepcopy(view.given)
    next(block for block in older["blocks"] if block.get("block_id") == "none")["element"]["options"].pop()
    modals.update(view, older)
    assert "Your changes" not in await secretary.submit(**answers)

    assert "Your changes" in await secretary.submit(**answers)
    await secretary.submit(reason="A slip.")
    while secretary.view:
        await workspace.slack.close(secretary.user)
    await workspace.slack.command(secretary.user, secretary.channel, "/quorate minutes")
    assert "(6 for, 0 against)" in secretary.text
    assert "Health Board cast no vote, because its members differed" in secretary.text
