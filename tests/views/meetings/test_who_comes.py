"""Who comes to a meeting and who is there, as people read it: by name, and in what the quorum counts."""

import dataclasses

import pytest

from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Finding
from bot.services.console.steps import Stage
from bot.text import words
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.quorum import quorum_line
from bot.views.messages import AT_MEETINGS
from storage.facts import PresenceState
from tests.support.views.meetings.consoles import screen
from tests.support.views.meetings.meeting_briefs import HOLDERS, SAY, brief, called, presences, reader
from tests.support.views.reading import buttons, read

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


def test_a_deputy_in_the_chair_is_not_given_the_role_that_they_cover():
    meeting = brief(reader=None, names={"U0ALTERNATE1": "Ffion Morris", "U0MEDICINES": "Guto Wyn"})
    sitting, holders = dataclasses.replace(meeting.sitting, presiding="medicines"), {"medicines": "U0MEDICINES"}
    panel = AT_MEETINGS["meeting-panel"](dataclasses.replace(meeting, sitting=sitting, holders=holders), {}, SAY)
    assert "In the chair: Ffion Morris (deputy for Guto Wyn)" in read(panel.blocks)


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


def test_a_late_item_stands_on_the_page_of_the_meeting_with_whose_agreement_it_waits_for():
    """The reader is one of those who agree; whoever is not finds no button."""
    for may, acts in ((True, ["agenda.agree", "agenda.leave-out"]), (False, [])):
        page = screen(brief(reader=reader(sets_agenda=may)), Stage.END)
        (late,) = [one for one in read(page["blocks"]) if one.startswith("Late, ")]
        assert late == "Late, awaiting agreement from Cluster Development Manager: Winter pressures"
        rows = [one for one in page["blocks"] if one.get("block_id") == "late"]
        assert [one["action_id"] for row in rows for one in row["elements"]] == acts


def test_after_the_last_item_an_action_can_still_be_noted():
    page = screen(brief(), Stage.END)
    assert [one["action_id"] for one in buttons(page["blocks"])].count("meeting.action") == 1
    assert page["submit"]["text"] == "Close meeting"


def test_minutes_that_the_members_do_not_have_yet_are_sent_before_they_can_be_approved():
    at = brief()
    for sent, choice in ((True, "approved"), (False, "send")):
        items = tuple(dataclasses.replace(one, minutes_sent=sent) for one in at.items)
        page = screen(dataclasses.replace(at, items=items), Stage.MINUTES)
        (field,) = [block["element"] for block in page["blocks"] if block.get("block_id") == "minutes"]
        assert [option["value"] for option in field["options"]] == [choice, "outside", "deferred"]
        assert "initial_option" not in field


def test_which_meeting_is_meant_is_asked_with_a_button_for_each():
    asked = meeting_pages.meant((called(), brief()), "meeting.run", SAY)
    assert [(one["action_id"], one["accessibility_label"]) for one in buttons(asked.blocks)] == [
        ("meeting.run", "Choose: Rhydfelin Cluster meeting, Thu 3 Dec 2026, 2pm")
    ] * 2


@pytest.mark.parametrize("may_agree", [True, False])
def test_running_a_meeting_is_not_enough_to_leave_a_late_item_out(may_agree):
    runner = reader(sets_agenda=False, may_run=True, may_agree=may_agree)
    assert ("agenda.leave-out" in str(screen(brief(reader=runner, agenda_waits=()), Stage.END))) is may_agree
