"""At a meeting nobody is passed over: neither who has not voted, nor who is said to have agreed."""

from tests.support.stories.meetings.running import GP, LEAD, begun, console, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_whoever_presides_is_told_who_has_not_voted_and_closes_the_vote_once_they_were_asked(workspace):
    await begun(workspace)
    await console(workspace).next_item("Nothing to declare.")
    put = {"title": "Saturday clinics", "text": "That we hold them.", "class": "ordinary", "consensus": "vote"}
    await console(workspace).put_in_full(**put)
    card = await workspace.until(
        lambda: next((m for m in workspace.cards() if "Saturday clinics" in m["text"]), None), "the card"
    )
    await workspace.slack.press(LEAD, CHANNEL, card["ts"], "vote.for")
    await workspace.said("one vote so far")
    shown = await console(workspace).open()
    assert "1 of 7 has voted" in shown
    assert console(workspace).submit_label == "Close vote anyway"
    assert "Huw Bevan" in shown
    await workspace.slack.submit(LEAD, {})
    await workspace.said("Not carried")


async def test_a_member_who_is_said_to_have_agreed_hears_of_it_and_says_that_it_is_not_so(workspace):
    await begun(workspace)
    await console(workspace).next_item("Nothing to declare.")
    put = {"title": "Saturday clinics", "text": "That we hold them.", "class": "ordinary", "consensus": "agreed"}
    await console(workspace).put_in_full(**put)
    await workspace.move(seconds=2 * 3600)  # The meeting is still open, so its messages come after two hours.
    await workspace.said("Saturday clinics (item")
    await workspace.answer(GP, "present and agreeing", "vote.object")
    assert (await workspace.slack.submit(GP, {"said": "agreeing", "words": "I asked for a vote."})).errors == {}
    told = await workspace.said("they did not agree.")
    assert "it is disputed" in told["text"]
    await workspace.told(GP, "You said you did not agree")
