"""What goes to the body above, as its senders and its receivers read it."""

import pytest

from bot.services.duties.parent_reports import SendingBrief, WentUp
from bot.services.participants.parents import Above
from bot.text import words
from bot.views.duties import parent_reports
from tests.support.views import briefs as b
from tests.support.views.reading import read

SAY = words()
PURPOSES = {"approve": "approval", "note": "noting", "nothing": "information"}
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
    return read(
        parent_reports.went(WentUp(**{**facts, "held_at": HELD, "zone": "Europe/London", **changes}), SAY)["blocks"]
    )


def test_whoever_sends_it_reads_on_which_agenda_it_is():
    assert "on the agenda for Thu 25 Feb" in "\n".join(went())
    assert "the next meeting’s agenda" in "\n".join(went(held_at=""))


def test_for_a_body_outside_there_is_a_text_to_send_and_to_whom():
    said = "\n".join(went(here=False, email="board@example.org", held_at=""))
    assert "Send this text to board@example.org" in said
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
    message = parent_reports.came(None, data, SAY)
    assert ("25 Feb" in message.text) is (asks != "nothing")
    assert message.text.startswith(f"For {PURPOSES[asks]}, from North: Update")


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
    assert "With thanks." in parent_reports.answered(None, data, SAY).text


def test_without_a_body_above_the_form_says_how_to_name_one():
    brief = SendingBrief(body=b.body(), to=None, owed=(), chosen=None, decided=(), budgets=(), refusal=None)
    assert "under Admin, Reports" in "\n".join(read(parent_reports.sending(brief, SAY)["blocks"]))
    outside = SendingBrief(
        body=b.body(), to=Above(name="Board"), owed=(), chosen=None, decided=(), budgets=(), refusal=None
    )
    assert "isn’t in this workspace" in "\n".join(read(parent_reports.sending(outside, SAY)["blocks"]))
