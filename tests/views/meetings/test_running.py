"""Running a meeting: who is here, by name, and a meeting that nobody began."""

import dataclasses
from datetime import timedelta

import pytest

from bot.demo.simulator.blocks.surfaces import check_view
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting_lists import NamedMeeting
from bot.services.console.steps import Stage
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.attendance import attendance
from bot.views.meetings.items import item_line
from bot.views.messages import AT_MEETINGS
from storage.facts import ItemKind, ItemState
from tests.support.views import briefs as b
from tests.support.views.meetings.consoles import screen
from tests.support.views.meetings.meeting_briefs import (
    HELD,
    HOLDERS,
    NAMES,
    SAY,
    TERMS,
    THERE,
    brief,
    called,
    item,
    reader,
)
from tests.support.views.reading import buttons, read


def test_who_is_here_is_one_list_by_name_in_the_order_of_the_terms_with_those_noted_ticked():
    meeting = dataclasses.replace(brief(), attendees={"finance": "U0FINANCE"})
    *_, here, away, why, earlier = attendance(NamedMeeting(brief=meeting, names=NAMES), SAY)["blocks"]
    deputy, *members = [(one["value"], one["text"]["text"]) for one in here["element"]["options"]]
    assert deputy == ("acting.medicines", "Ffion Morris (deputy), Medicines Management representative")
    assert members[:2] == [
        ("lead", "Holder of lead, Cluster Lead"),
        ("gp", "Holder of gp, General Practice Collaborative Lead"),
    ]
    assert [seat for seat, _ in members] == [s.id for s in TERMS.seats if s.id != "nursing"] + ["finance"]
    assert {one["value"] for one in here["element"]["initial_options"]} == {*THERE, "acting.medicines"}
    assert [one["value"] for one in away["element"]["initial_options"]] == ["third-sector"]
    assert "medicines" not in {one["value"] for one in away["element"]["options"]}  # that would send the deputy away
    assert "initial_option" not in why["element"]
    assert [row["text"] for row in earlier["element"]["options"]] == [row["text"] for row in here["element"]["options"]]
    assert "initial_option" not in earlier["element"]


def test_a_member_who_is_also_an_attendee_has_one_line():
    meeting = dataclasses.replace(brief(), attendees={"finance": "U0AHP"})
    *_, here, _away, _why, _earlier = attendance(NamedMeeting(brief=meeting, names=NAMES), SAY)["blocks"]
    assert {option["value"] for option in here["element"]["options"]} & {"ahp", "finance"} == {"ahp"}


def test_of_a_meeting_whose_day_has_passed_nobody_says_that_it_has_not_begun_yet():
    later = dataclasses.replace(called(), presences=(), now=HELD + timedelta(days=7))
    for shown in (screen(later, Stage.START)["blocks"], meeting_pages.meetings((later,), SAY).blocks):
        said = " ".join(read(shown))
        assert "Did the meeting go ahead?" in said
        assert SAY.say("meeting-state-called") not in said
        assert "away.open" not in {one["action_id"] for one in buttons(shown)}
    assert "meeting.stand-down" in [one["action_id"] for one in buttons(screen(later, Stage.START)["blocks"])]
    same_day = dataclasses.replace(later, now=HELD + timedelta(hours=3))
    assert "Did the meeting go ahead?" not in " ".join(read(screen(same_day, Stage.START)["blocks"]))


def test_a_meeting_is_offered_to_be_begun_and_run_only_once_it_can_begin():
    ahead, near = (dataclasses.replace(called(), now=HELD - timedelta(hours=early)) for early in (2, 1))
    view = screen(ahead, Stage.START)
    check_view(view, kind="modal")
    assert "You can start the meeting from Thu 3 Dec 2026, 1pm." in read(view["blocks"])
    assert [one["action_id"] for one in buttons(view["blocks"])] == ["agenda.show"]
    assert screen(near, Stage.START)["submit"]["text"] == "Start meeting"
    for shown in (
        lambda at: meeting_pages.agenda(at, SAY)["blocks"],
        lambda at: meeting_pages.meetings((at,), SAY).blocks,
    ):
        offered = ["meeting.run" in {one["action_id"] for one in buttons(shown(at))} for at in (ahead, near)]
        assert offered == [False, True]


def test_whoever_begins_early_reads_from_when_on_anything_is_dealt_with():
    early = "Nothing can be decided until 2pm."
    for is_early in (True, False):
        assert (early in " ".join(read(screen(brief(), Stage.DISCUSSION, is_early=is_early)["blocks"]))) is is_early


def test_where_no_seat_is_taken_there_is_no_empty_list_which_slack_would_refuse():
    nobody = brief(holders=dict.fromkeys(HOLDERS), attendees={}, presences=())
    view = attendance(NamedMeeting(brief=nobody, names={}), SAY)
    check_view(view, kind="modal")
    assert len(view["blocks"]) == 2


def test_only_whoever_presides_is_offered_to_close_a_vote():
    for chair, label in (("U0LEAD", "Close vote"), ("U0GP", "Save notes")):
        shown = screen(brief(), Stage.VOTE, actor=chair)
        assert shown["submit"]["text"] == label
        assert ("closes the vote." in " ".join(read(shown["blocks"]))) is (chair != "U0LEAD")


def test_whoever_takes_the_chair_is_led_to_the_page_of_the_meeting_and_whoever_had_it_reads_who_did():
    data = {"by": "U0SECRETARY", "presides": "U0LEAD"}
    taken = AT_MEETINGS["chair-handed"](brief(), data, SAY)
    assert [one["action_id"] for one in buttons(taken.blocks)] == ["meeting.run"]
    assert "You’re in the chair" in taken.text
    given = AT_MEETINGS["chair-handed"](brief(reader=reader(person="U0GP")), data, SAY)
    assert buttons(given.blocks) == []
    assert "<@U0LEAD> is now in the chair" in given.text


def test_whose_agreement_an_agenda_needs_is_said_once_there_is_something_to_agree_to():
    filled = dataclasses.replace(called(), agenda_waits=("lead",))
    empty = dataclasses.replace(filled, items=())
    for shown, needs in ((filled, True), (empty, False)):
        blocks = meeting_pages.agenda(shown, SAY)["blocks"]
        assert any("Draft agenda, to be agreed by" in line for line in read(blocks)) is needs
    assert "Draft agenda" in read(blocks)
    assert any("are added automatically" in line for line in read(blocks))


@pytest.mark.parametrize(("ratified", "said"), [(True, "ratified"), (False, "not ratified")])
def test_a_decision_that_was_to_be_ratified_is_not_just_done(ratified, said):
    held = brief()
    done = item("I9", kind=ItemKind.RATIFICATION, state=ItemState.DONE)
    answer = dataclasses.replace(b.ratification(ratified=ratified), meeting=done.meeting)
    one = ItemBrief(item=done, put=(), about=None, ratification=answer)
    assert item_line(one, held, SAY).endswith(f" – {said}")
