"""What goes on around a meeting, as people read it: moved days, guests, nil returns, absent members, copies of minutes."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.services.briefs.meeting_lists import NamedMeeting
from bot.services.checks.visibility import redact
from bot.services.console.steps import Stage
from bot.views.meetings import guests as inviting
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings import rescheduling
from bot.views.meetings.items import item_line
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import minutes
from storage.facts import ItemState, PresenceState
from tests.support.views.meetings.around_briefs import copies, items_with_recusal, move, with_around
from tests.support.views.meetings.around_meetings import CYMRAEG, DATA, SAY, messages, views
from tests.support.views.meetings.consoles import motion_step, screen
from tests.support.views.meetings.meeting_briefs import brief, called, closed, presences, reader
from tests.support.views.meetings.meetings import NO
from tests.support.views.reading import buttons, read
from tests.support.views.safe import HOSTILE, _no_harm


def apologies_of(who):
    return dataclasses.replace(presences()[0], person=who, seat="gp", state=PresenceState.APOLOGIES)


NEW = ("meeting-moved", "venue-changed", "papers-changed", "paper-not-in-pack", "no-longer-invited", "invitation-ended", "invitation-recorded", "guest-by-hand", "declare-asked", "absent-asked", "chair-absent", "view-given", "minutes-released", "copies-refused")  # fmt: skip


@pytest.mark.e2e
@pytest.mark.parametrize("own", HOSTILE, ids=lambda own: ascii(own[:20]))
def test_slack_takes_every_message_and_view_whatever_people_write(own):
    seen = set()
    for name, message in messages(own):
        check_message(message.blocks)
        assert message.text.strip(), name
        _no_harm(name, message.blocks, message.text)
        seen.add(name.partition(" ")[0])
    assert set(NEW) <= seen
    for name, view in views(own):
        check_view(view, kind=view["type"])
        _no_harm(name, view["blocks"])


def test_all_of_it_is_said_in_welsh_too():
    for (name, english), (_, welsh) in zip(messages("X"), messages("X", CYMRAEG), strict=True):
        if name.partition(" ")[0] in NEW:
            assert english.text != welsh.text, name


def test_everybody_reads_from_when_to_when_why_and_that_all_else_goes_with_it():
    told = AT_MEETINGS["meeting-moved"](with_around(called(), own="The hall is flooded"), DATA, SAY)
    said = " ".join(read(told.blocks))
    assert "Meeting rescheduled Rhydfelin Cluster meeting, Thu 3 Dec 2026, 2pm" in said
    assert "Previously Mon 30 Nov 2026, 2pm. Changed by @U0LEAD." in said
    assert "The hall is flooded" in said
    assert "guests and declarations carry over. So do apologies, unless" in said
    assert [one["action_id"] for one in buttons(told.blocks)] == [
        "away.open",
        "item.conflict",
        "agenda.add",
        "agenda.show",
        "meeting.nothing-to-declare",
        "meeting.come",
    ]
    everybody = dataclasses.replace(with_around(called()), reader=None)
    told = AT_MEETINGS["meeting-moved"](everybody, DATA, SAY)
    assert {"away.open", "meeting.nothing-to-declare"} <= {one["action_id"] for one in buttons(told.blocks)}
    notice = AT_MEETINGS["meeting-notice"](with_around(called()), DATA, SAY)
    assert "Moved from Mon 30 Nov" in notice.text


def test_the_form_for_another_day_says_the_sum_and_the_earliest_day():
    said = " ".join(read(rescheduling.moving(move(), SAY)["blocks"]))
    assert "7 clear days’ notice" in said
    assert "Earliest date" in " ".join(read(rescheduling.moving(move(notice=None), SAY)["blocks"]))
    refused = rescheduling.moving(move(refusal=NO), SAY)
    assert (refused["callback_id"], "submit" in refused) == ("page.refusal", False)


@pytest.mark.parametrize("may", [True, False])
def test_only_those_who_may_call_a_meeting_see_the_button_that_moves_it(may):
    page = meeting_pages.agenda(with_around(called(), may_move=may), SAY)
    assert ("meeting.move" in {one["action_id"] for one in buttons(page["blocks"])}) is may


def test_a_guest_whose_invitation_was_taken_back_reads_it_and_finds_no_buttons():
    full = with_around(dataclasses.replace(called(), reader=reader(person="U0GP")))
    told = AT_MEETINGS["invited"](full, DATA, SAY)
    assert "Invitation withdrawn" in told.text
    assert buttons(told.blocks) == []


def test_each_invitation_can_be_taken_back_where_guests_are_invited():
    page = inviting.inviting(with_around(brief()), SAY)
    taken = [one["value"] for one in buttons(page["blocks"]) if one["action_id"] == "meeting.take-back"]
    assert taken == ["N1"]
    assert "@U0OPTOMETRY, for: Winter pressures" in " ".join(read(page["blocks"]))


def test_only_those_who_may_read_a_confidential_item_see_who_is_involved():
    entry, _ = items_with_recusal("Pay review")
    entry = dataclasses.replace(entry, item=dataclasses.replace(entry.item, confidential="Staffing"), chair="gp")
    entry = dataclasses.replace(entry, invited=("U0WITNESS",))
    for detail in ("because of an interest", "In the chair", "U0WITNESS"):
        assert detail in item_line(entry, brief(), SAY)
        assert detail not in item_line(redact(entry), brief(), SAY)


def test_whoever_runs_the_meeting_sees_who_is_recused_and_what_absent_members_say():
    full = dataclasses.replace(with_around(brief()), items=items_with_recusal("Winter pressures"))
    said = " ".join(read(screen(full, Stage.DISCUSSION)["blocks"]))
    assert "Not voting on this item because of an interest: General Practice Collaborative Lead" in said
    assert "Not quorate: 2 present, 6 needed" in said
    assert "@U0DENTAL’s views on the whole agenda:" in said
    assert "Chair’s action, for noting" in said


def test_what_is_to_be_noted_can_be_read_and_finished_and_needs_no_vote():
    full = dataclasses.replace(with_around(brief()), items=items_with_recusal("Winter pressures"))
    page = screen(full, Stage.NOTING, item="I7")
    assert [one["action_id"] for one in buttons(page["blocks"])][:3] == [
        "decision.explain",
        "meeting.action",
        "meeting.attendance",
    ]
    assert page["submit"]["text"] == "Next item"


def test_the_step_that_puts_a_motion_says_who_is_recused_and_what_that_leaves_of_the_quorum():
    full = dataclasses.replace(with_around(brief()), items=items_with_recusal("Winter pressures"))
    said = " ".join(read(motion_step(full, full.items[0], SAY)["blocks"]))
    assert "because of an interest: General Practice Collaborative Lead" in said
    assert "Not quorate: 2 present, 6 needed" in said


def test_a_member_who_has_answered_is_not_asked_again():
    asked = AT_MEETINGS["declare-asked"](with_around(called()), DATA, SAY)
    assert [one["action_id"] for one in buttons(asked.blocks)] == [
        "meeting.nothing-to-declare",
        "item.conflict",
        "agenda.show",
    ]
    done = AT_MEETINGS["declare-asked"](with_around(called(), mine=()), DATA, SAY)
    assert [one["action_id"] for one in buttons(done.blocks)] == ["item.conflict", "agenda.show"]
    assert "You’ve answered." in done.text


def test_an_absent_member_is_offered_a_deputy_views_and_a_proxy_and_reads_what_is_arranged():
    asked = AT_MEETINGS["absent-asked"](with_around(called()), DATA, SAY)
    wanted = ["away.open", "meeting.share-view", "meeting.come"]
    assert [one["action_id"] for one in buttons(asked.blocks)] == wanted
    assert all(said in asked.text for said in ("You’ve sent apologies.", "Your deputy:", "Your proxy:"))
    assert asked.text.count("(not accepted yet)") == 2


def test_who_took_apologies_back_is_expected_and_who_has_not_can_after_a_move():
    removed = with_around(called(), absent={})
    assert "These apologies no longer apply." in AT_MEETINGS["absent-asked"](removed, DATA, SAY).text
    reply = dataclasses.replace(apologies_of("U0AWAY"), seat=DATA["seat"], state=PresenceState.EXPECTED)
    back = AT_MEETINGS["absent-asked"](dataclasses.replace(removed, presences=(reply,)), DATA, SAY)
    assert "You’ve withdrawn your apologies." in back.text
    assert buttons(back.blocks) == []
    away = dataclasses.replace(
        with_around(called()), reader=reader(person="U0AWAY"), presences=(apologies_of("U0AWAY"),)
    )
    moved = AT_MEETINGS["meeting-moved"](away, DATA, SAY)
    assert [one["action_id"] for one in buttons(moved.blocks)][:3] == ["meeting.come", "item.conflict", "agenda.add"]
    assert "You’ve sent apologies." in read(moved.blocks)


def test_where_nobody_is_named_for_the_chair_the_chair_and_the_others_read_it():
    mine = AT_MEETINGS["absent-asked"](with_around(called()), DATA, SAY)
    assert "No one is named to chair. Name a deputy or another member." in mine.text
    told = AT_MEETINGS["chair-absent"](with_around(called()), DATA, SAY)
    assert "No one is named to chair.\nRhydfelin Cluster" in told.text
    assert [one["action_id"] for one in buttons(told.blocks)] == ["agenda.show"]
    over = AT_MEETINGS["chair-absent"](with_around(called(), chair_covered=True), DATA, SAY)
    assert "The meeting now has someone in the chair." in over.text
    assert buttons(over.blocks) == []


def test_the_minutes_say_that_nothing_was_declared_and_who_has_a_copy():
    meeting = with_around(closed())
    assert "No interests were declared." not in read(minutes.minutes(meeting, SAY)["blocks"])
    declarations, *others = meeting.items
    taken = dataclasses.replace(
        declarations, item=dataclasses.replace(declarations.item, state=ItemState.DONE, note="")
    )
    said = read(minutes.minutes(dataclasses.replace(meeting, items=(taken, *others)), SAY)["blocks"])
    assert "No interests were declared." in said
    assert "- Copies due to the authorised officers by Thu 10 Dec 2026" in said
    assert "- @U0AHP: sent 3 Dec 2026, by hand" in said
    assert "- Winter pressures (Winter pressures): not sent yet" in said
    late = read(minutes.minutes(with_around(closed(), copying=copies(late=True)), SAY)["blocks"])
    assert "- ⚠️ Overdue" in late


def test_the_text_to_send_names_people_and_the_form_offers_those_without_a_copy():
    about = NamedMeeting(brief=with_around(closed()), names={"U0DENTAL": "Huw Bevan", "U0ALTERNATE1": "Ffion Morris"})
    text = minutes.plain_minutes(about, SAY)
    assert "Huw Bevan" in text
    assert "U0DENTAL" not in text
    page = minutes.copying(about, SAY)
    (field,) = [one for one in page["blocks"] if one.get("block_id") == "recipients"]
    assert [one["value"] for one in field["element"]["options"]] == ["C9"]
    assert "initial_options" not in field["element"]  # nobody is recorded as having them by a tap too quick
    assert page["submit"]["text"] == "Mark as sent"
    assert "Huw Bevan" in " ".join(read(page["blocks"]))
