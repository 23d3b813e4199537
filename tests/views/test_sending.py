"""What goes to the body above, as its senders and its receivers read it."""

from __future__ import annotations

import pytest

from bot.services.duties.sending_up import SendingBrief, WentUp
from bot.services.people.parents import Above
from bot.text import words
from bot.views.duties import sending
from tests.views import briefs as b
from tests.views.reading import read

SAY = words()
HELD = "2027-02-25T14:00:00+00:00"


def went(**changes):
    facts = {
        "sent": "S1",
        "to": "Planning Group",
        "here": True,
        "email": "",
        "title": "Update",
        "words": "No fault.",
    }
    return read(sending.went(WentUp(**{**facts, "held_at": HELD, "zone": "Europe/London", **changes}), SAY)["blocks"])


def test_whoever_sends_it_reads_on_which_agenda_it_is():
    assert "on the agenda of the meeting on Thursday 25 February 2027" in "\n".join(went())
    assert "the next meeting that is called" in "\n".join(went(held_at=""))


def test_for_a_body_outside_there_is_a_text_to_send_and_to_whom():
    said = "\n".join(went(here=False, email="board@example.org", held_at=""))
    assert "Please send this text to board@example.org" in said
    assert "No fault." in said


@pytest.mark.parametrize("asks", ["approve", "note", "nothing"])
def test_those_who_get_it_read_what_is_asked(asks):
    data = {
        "from": "North",
        "title": "Update",
        "text": "No fault.",
        "asks": asks,
        "held_at": HELD,
        "zone": "Europe/London",
    }
    message = sending.came(None, data, SAY)
    assert ("25 February" in message.text) is (asks != "nothing")
    assert SAY.say(f"report-came-{asks}", body="North", title="Update") in message.text


@pytest.mark.parametrize("became", ["approved", "not-approved", "noted", "discussed", "reviewed"])
def test_what_became_of_it_is_one_sentence_for_each_end(became):
    data = {
        "title": "Plan",
        "by": "Group",
        "became": became,
        "held_at": HELD,
        "zone": "Europe/London",
        "note": "With thanks.",
    }
    assert "With thanks." in sending.answered(None, data, SAY).text


def test_without_a_body_above_the_form_says_how_to_name_one():
    brief = SendingBrief(body=b.body(), to=None, owed=(), chosen=None, decided=(), budgets=(), refusal=None)
    assert "/quorate parent" in "\n".join(read(sending.sending(brief, SAY)["blocks"]))
    outside = SendingBrief(
        body=b.body(), to=Above(name="Board"), owed=(), chosen=None, decided=(), budgets=(), refusal=None
    )
    assert "not in this Slack" in "\n".join(read(sending.sending(outside, SAY)["blocks"]))
