"""A result that waits for a rule to be confirmed is asked about in Run meeting, and then at the next meeting."""

import pytest

from tests.support.stories.forms import read_page
from tests.support.stories.meetings.running import LEAD, THERE, begun, console, day, workspace
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import USER, approve_change, change_rule

__all__ = ["workspace"]
RULE = "The landlord must agree"


@pytest.fixture
async def screen(workspace):
    """Run meeting, at the result of a motion that everyone agreed."""
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "confirmed", words=f"{RULE}.", applies="every", clause="9")
    await approve_change(workspace)
    await begun(workspace)
    screen = console(workspace)
    await screen.open()
    await screen.open_business()
    await screen.put("That we mend the roof.", "agreed", "700")
    return screen


async def test_the_chair_confirms_a_rule_under_the_result(workspace, screen):
    assert (RULE in screen.text, "Carried" in screen.text) == (True, False)
    assert ("£700" in screen.text, "Do not spend yet" in screen.text) == (True, True)
    await workspace.slack.command(USER, CHANNEL, "/quorate run")
    assert RULE in read_page(workspace, USER)
    assert "rule.met" not in str(workspace.slack.view(USER))
    assert "Carried" in await screen.press("rule.met")


async def test_the_chair_says_there_that_it_is_not_met(screen):
    assert "Not carried" in await screen.fill_in("rule.not-met", reason="The landlord refused.")
    assert screen.submit_label == "Next item"


@pytest.mark.parametrize(
    ("is_confirmed", "minute"), [(True, f"confirmed that this rule was met: “{RULE}"), (False, "was not confirmed at")]
)
async def test_the_next_meeting_is_asked_to_confirm_it_and_not_to_vote_again(workspace, screen, is_confirmed, minute):
    await screen.close_meeting(confirmed="yes")
    await workspace.move(to=f"{day(workspace, 23)}T14:00:00+00:00")
    await screen.start("lead", *THERE)
    await screen.press("console.agenda")
    (title,) = [title for title in screen.options("go_to") if "mend the roof" in title]
    assert "Result to be confirmed: That we mend the roof" in title
    assert RULE in await screen.submit(go_to=title)
    if is_confirmed:
        assert "Carried" in await screen.press("rule.met")
    await screen.next_item()
    await screen.close_meeting(confirmed="yes")
    await workspace.slack.command(LEAD, CHANNEL, "/quorate minutes")
    assert minute in read_page(workspace, LEAD)
    assert "That we mend the roof." in read_page(workspace, LEAD)
