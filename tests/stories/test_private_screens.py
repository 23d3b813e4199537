"""What someone learns who may not vote on a proposal, or may not read it."""

from dataclasses import replace

import pytest

from bot.views.messages import RENDER
from bot.views.votes.explanation import explanation
from tests.support.stories.workspace import CHANNEL
from tests.support.views import every
from tests.support.views.handed_in import vary
from tests.support.views.reading import read

SECRET = "Hafan settlement"


@pytest.mark.parametrize("state", [0, 1], ids=["open", "closed"])
def test_an_outsider_gets_no_votes_or_interests_on_a_confidential_proposal(state):
    brief = vary(every.decisions("Hidden")[state], confidential="Commercial")
    assert "Interests" in read(explanation(brief, every.SAY)["blocks"])
    lines = read(explanation(replace(brief, withheld=True), every.SAY)["blocks"])
    assert (len(lines), lines[-1]) == (4, brief.decision.ref)
    assert "Commercial" in lines[2]


@pytest.mark.parametrize("kind", ["refusal", "private-answer"])
def test_a_notification_does_not_name_a_confidential_proposal(kind):
    brief, data = every.decisions(SECRET)[0], every.data("x")[kind]
    assert SECRET in RENDER[kind](brief, data, every.SAY).text
    assert SECRET not in RENDER[kind](vary(brief, confidential="Commercial"), data, every.SAY).text


@pytest.mark.parametrize("state", [0, 1, 2], ids=["open", "closed", "withdrawn"])
@pytest.mark.parametrize("in_confidence", [True, False], ids=["confidential-comment", "earlier-comment"])
def test_no_message_about_a_confidential_proposal_previews_its_words_or_cost(state, in_confidence):
    brief = every.decisions(SECRET)[state]
    comments = tuple(replace(comment, name="Huw Bevan", is_confidential=in_confidence) for comment in brief.comments)
    brief = vary(brief, confidential="Commercial", body=replace(brief.body, name="Cluster"), comments=comments)
    messages = {kind: render(brief, every.data("x").get(kind, {}), every.SAY) for kind, render in RENDER.items()}
    previews = {kind: f"{shown.text} {shown.blocks[0]}" for kind, shown in messages.items() if shown}
    assert sum(SECRET in str(messages[kind].blocks) for kind in previews) > 30
    assert [kind for kind, preview in previews.items() if SECRET in preview or "12,500" in preview] == []


async def test_a_refused_vote_is_shown_where_it_was_tapped(demo):
    await demo.tap("U0FINANCE", "vote.for")
    await demo.until(lambda: "was not recorded" in demo.slack.messages(CHANNEL, "U0FINANCE")[-1]["text"], "the refusal")


async def test_call_a_meeting_starts_on_a_committee_that_the_secretary_can_call(demo):
    await demo.slack.home("U0SECRETARY")
    await demo.slack.press_view("U0SECRETARY", "meeting.call", home=True)
    assert "Type of meeting" in read(demo.slack.view("U0SECRETARY")["blocks"])
