"""Who comes to a meeting and who is there, as people read it: by name, and in what the quorum counts."""

from __future__ import annotations

import dataclasses

import pytest

from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Finding
from bot.text import words
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.who_is_there import quorum_line
from bot.views.messages import AT_MEETINGS
from storage.facts import PresenceState
from tests.views.meetings.meeting_briefs import HOLDERS, SAY, brief, called, presences, reader
from tests.views.reading import buttons, read

SAID = {
    None: {"away.open", "meeting.come"},
    PresenceState.EXPECTED: {"away.open"},
    PresenceState.APOLOGIES: {"meeting.come"},
}


def of_one(state, who="U0GP"):
    there = () if state is None else (dataclasses.replace(presences()[0], person=who, seat="gp", state=state),)
    return dataclasses.replace(called(), reader=reader(person=who, seats=("gp",)), presences=there)


@pytest.mark.parametrize("state", SAID)
def test_what_one_has_said_already_is_not_offered_again(state):
    notice = AT_MEETINGS["meeting-notice"](of_one(state), {}, SAY)
    for message in (notice, meeting_pages.meetings((of_one(state),), SAY)):
        assert {one["action_id"] for one in buttons(message.blocks)} & SAID[None] == SAID[state]


def test_the_notice_says_the_day_once():
    said = " ".join(read(AT_MEETINGS["meeting-notice"](of_one(None), {}, SAY).blocks))
    assert said.count("2026") == 1


def test_in_the_channel_people_are_called_by_name_and_not_by_a_mention():
    names = {person: f"Name of {seat}" for seat, person in HOLDERS.items() if person} | {"U0ALTERNATE1": "Ffion Morris"}
    panel = AT_MEETINGS["meeting-panel"](brief(reader=None, names=names), {}, SAY)
    assert "<@" not in panel.text
    assert "In the chair: Name of dental" in read(panel.blocks)
    assert "Present as deputy: Ffion Morris (Medicines Management representative)" in read(panel.blocks)


@pytest.mark.parametrize(
    ("code", "language", "said"),
    [
        ("quorum-organisations", "en", "Quorate: 2 partners present, 2 needed."),
        ("quorum-heads", "en", "Quorate: 2 present, 2 needed."),
        ("quorum-organisations", "cy", "Mae cworwm: 2 bartner yn bresennol, angen 2."),
    ],
)
def test_a_quorum_is_said_in_what_it_counts(code, language, said):
    found = Finding(code=code, clause="4.2", met=True, facts={"present": 2, "needed": 2, "each": 1, "missing": ()})
    assert quorum_line(brief(), Quorum(met=True, present=2, needed=2, findings=(found,)), words(language)) == said


@pytest.mark.parametrize("noted", [True, False])
def test_everybody_is_offered_while_of_somebody_nothing_is_known(noted):
    all_there = [dataclasses.replace(presences()[0], seat=seat, person=who) for seat, who in HOLDERS.items() if who]
    shown = brief(presences=tuple(all_there) if noted else presences())
    acts = [one["action_id"] for one in buttons(meeting_pages.run(shown, SAY)["blocks"])]
    assert ("meeting.everybody" in acts) is not noted


def test_a_late_item_stands_on_the_page_of_the_meeting_with_whose_agreement_it_waits_for():
    """The reader is one of those who agree; whoever is not finds no button."""
    for may, acts in ((True, ["agenda.agree", "agenda.leave-out"]), (False, [])):
        page = meeting_pages.run(brief(reader=reader(sets_agenda=may)), SAY)
        (late,) = [one for one in read(page["blocks"]) if one.startswith("Late, ")]
        assert late == "Late, awaiting agreement from Cluster Development Manager: Winter pressures"
        rows = [one for one in page["blocks"] if one.get("block_id") == "late"]
        assert [one["action_id"] for row in rows for one in row["elements"]] == acts


def test_after_the_last_item_an_action_can_still_be_noted():
    over = brief()
    over = dataclasses.replace(over, sitting=dataclasses.replace(over.sitting, item=""))
    acts = [one["action_id"] for one in buttons(meeting_pages.run(over, SAY)["blocks"])]
    assert acts.count("meeting.action") == 1
    assert "meeting.close" in acts


def test_one_tap_says_that_nobody_has_anything_to_declare_while_somebody_is_silent():
    for silent, offered in ((("gp",), True), ((), False)):
        asked = brief(around=dataclasses.replace(brief().around, silent=silent))
        asked = dataclasses.replace(asked, sitting=dataclasses.replace(asked.sitting, item="I1"))
        acts = {one["action_id"] for one in buttons(meeting_pages.run(asked, SAY)["blocks"])}
        assert ("meeting.nobody-declares" in acts) is offered


def test_minutes_that_the_members_do_not_have_yet_are_sent_before_they_can_be_approved():
    at = brief()
    at = dataclasses.replace(at, sitting=dataclasses.replace(at.sitting, item="I4"))
    for sent, act in ((True, "minutes.approve"), (False, "minutes.send")):
        items = tuple(dataclasses.replace(one, minutes_sent=sent) for one in at.items)
        page = meeting_pages.run(dataclasses.replace(at, items=items), SAY)
        acts = {one["action_id"] for one in buttons(page["blocks"])}
        assert acts & {"minutes.approve", "minutes.send"} == {act}


def test_which_meeting_is_meant_is_asked_with_a_button_for_each():
    asked = meeting_pages.meant((called(), brief()), "meeting.run", SAY)
    assert [(one["action_id"], one["accessibility_label"]) for one in buttons(asked.blocks)] == [
        ("meeting.run", "Choose: Rhydfelin Cluster meeting, Thu 3 Dec 2026, 2pm")
    ] * 2
