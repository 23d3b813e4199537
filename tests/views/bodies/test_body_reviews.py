"""A body that is set up is looked through as a whole before a second person activates it."""

from __future__ import annotations

import dataclasses

from bot.services.read_models.drafts import remarks_on
from bot.views.bodies.review import is_looking, review
from bot.views.messages import RENDER
from tests.views.bodies.test_bodies import told
from tests.views.body_briefs import SAY, brief
from tests.views.reading import buttons, read


def test_a_review_with_something_wanting_cannot_be_sent_and_leads_back_to_each_step():
    view = review(brief(), (), SAY)
    assert "submit" not in view
    assert read(view["blocks"])[1] == "This cannot be sent yet. Still needed:"
    assert [one["action_id"] for one in buttons(view["blocks"])] == [
        "setup.to.terms", "setup.to.blanks", "setup.to.people", "setup.to.officers", "setup.to.days", "setup.drop",
    ]  # fmt: skip


def test_a_review_in_which_nothing_is_wanting_names_who_activates():
    made = dataclasses.replace(brief(), wanting={})
    view = review(made, remarks_on(made.draft), SAY)
    assert view["submit"]["text"] == "Ask for approval"
    said = read(view["blocks"])
    assert said[1] == "Everything is there. When you send it, @U0LEAD is asked to check and approve it."
    assert "Good to know about these terms" in said
    assert "casting_vote" not in str(view["blocks"])
    warned = "Anybody in this Slack can join that channel"
    assert [warned in str(review(made, (), SAY, public=public)["blocks"]) for public in (True, False)] == [True, False]
    nobody = review(dataclasses.replace(made, asked=()), (), SAY)
    assert "submit" not in nobody


def test_a_review_that_is_still_being_looked_through_is_looked_at_again_by_the_button_that_sends_it_then():
    view = review(dataclasses.replace(brief(), wanting={}), None, SAY)
    assert view["submit"]["text"] == "Look again"
    assert is_looking(view)
    assert not is_looking(review(dataclasses.replace(brief(), wanting={}), (), SAY))


def test_a_review_says_days_and_the_channel_in_words():
    said = read(review(brief(fill={"agreed_on": "2026-04-14"}, channel_name="blaenau"), (), SAY)["blocks"])
    assert "- “Date Agreed:” When were the terms of reference agreed? Tuesday 14 April 2026" in said
    assert "- Channel: #blaenau" in said
    assert any("shared with another Slack workspace" in line for line in said)


def test_the_second_person_sees_everything_and_two_buttons():
    (_, data), *_ = told("Blaenau")
    drawn = RENDER["activation-request"](None, data, SAY)
    assert [(one["action_id"], one["value"]) for one in buttons(drawn.blocks)] == [
        ("setup.activate", "DRAFT00001"),
        ("setup.return", "DRAFT00001"),
    ]
    assert [block["type"] for block in drawn.blocks][:2] == ["rich_text", "actions"]
    assert read(drawn.blocks)[0] == "@U0SIGNATORY has set up Blaenau, and asks you to check and approve it."
    done = RENDER["activation-request"](None, {**data, "state": "activated", "answered_by": "U0LEAD"}, SAY)
    assert buttons(done.blocks) == []


def test_the_review_says_since_when_and_in_which_language():
    said = read(review(brief(), (), SAY)["blocks"])
    assert "- Written in the channel: Welsh and English" in said
    assert [one for one in said if ", since" in one or "else: since" in one] == [
        "- Cluster Lead: @U0LEAD, since Wednesday 1 April 2026",
        "- Everybody else: since Tuesday 5 May 2026",
    ]
    live = read(review(brief(since={}), (), SAY)["blocks"])
    assert "- Everybody: from the day on which the body starts" in live
