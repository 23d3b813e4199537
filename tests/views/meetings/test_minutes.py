"""Minutes: what cannot be taken back is asked about first, and what was ratified stands in them with its sum."""

import dataclasses
from datetime import timedelta

import pytest

from bot.demo.simulator.blocks.surfaces import check_view
from bot.services.briefs.items import ItemBrief
from bot.services.meetings.quorum import TooFew
from bot.services.results.disputes import Dispute
from bot.text import words
from bot.views.duties.tasks import duty_buttons
from bot.views.meetings.confidentiality import redact_for_notification
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import corrections as minutes_acts
from bot.views.minutes import minutes
from bot.views.papers.minutes import note
from storage.facts import ItemKind, MinutesState
from tests.support.views import briefs as b
from tests.support.views.duty_briefs import REVIEW
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.meetings.consoles import motion_step
from tests.support.views.papers.reading import lines
from tests.support.views.reading import buttons, read
from tests.support.views.safe import HOSTILE, _no_harm

SAY = words()


def duty(act):
    return duty_buttons(dataclasses.replace(REVIEW, act=act, subject="M0", held_at=at.HELD), SAY)


@pytest.mark.parametrize(
    ("action", "shown"),
    [
        ("minutes.approve", lambda: duty("minutes-approval")),
        ("minutes.send", lambda: duty("meeting-minutes")),
        ("minutes.send", lambda: buttons(minutes.minutes(at.closed(state=MinutesState.NONE), SAY)["blocks"])),
        (
            "minutes.send",
            lambda: buttons(AT_MEETINGS["minutes-ready"](at.closed(state=MinutesState.NONE), at.DATA, SAY).blocks),
        ),
    ],
)
def test_minutes_are_sent_and_approved_only_after_a_question(action, shown):
    (found,) = (one for one in shown() if one["action_id"] == action)
    assert found["confirm"]["text"]["text"]


def test_minutes_tell_that_a_decision_was_said_to_commit_money_and_then_not():
    first = b.money_said().word
    back = dataclasses.replace(first, id="M000000002", commits=False, words="It is free.", at=at.HELD)
    put = dataclasses.replace(at.put(running=False), money=(first, back))
    item = ItemBrief(item=at.item("I3"), put=(put,))
    said = read(minutes.minutes_blocks(dataclasses.replace(at.closed(), items=(item,)), SAY))
    who = "@U0DENTAL (Dental Collaborative Lead)"
    on_money = f"{who} says this involves spending: “The hub charges rent.” {who} now says this involves no spending: “It is free.”"
    assert any(on_money in line for line in said)


def ratified(own="Wound clinic"):
    """Minutes of a meeting that ratified a decision about money, without a member who has a conflict."""
    about = at.decision(own, amount_pence=1_250_000)
    answer = b.ratification(vote=b.MEETING_VOTE)
    one = ItemBrief(item=at.item("I5", ItemKind.RATIFICATION, own), put=(), about=about, ratification=answer)
    return dataclasses.replace(at.closed(own), items=(one,))


def test_what_was_ratified_stands_in_the_minutes_with_its_words_and_sum_and_in_the_financial_log():
    said = read(minutes.minutes_blocks(ratified(), SAY))
    (answer,) = (line for line in said if line.startswith("RESOLVED"))
    assert answer.endswith(": to ratify the decision of 3\u00a0December\u00a02026, namely “Wound clinic”")
    assert f"{answer} (cluster-2026-3)" in lines(note(ratified(), SAY))
    assert said[said.index(answer) + 1].startswith(
        "Total cost: £12,500. 9 of 11 members were present for this item, "
        "not counting 1 who could not vote because of an interest."
    )
    assert "Not voting on this item because of an interest: @U0DENTAL." in said
    (logged,) = (line for line in said[said.index("Financial log") :] if "£12,500" in line)
    assert "Ratified" in logged


def test_a_ratification_that_some_members_missed_gives_its_own_attendance():
    brief = ratified()
    vote = dataclasses.replace(b.MEETING_VOTE, recused=())
    item = dataclasses.replace(brief.items[0], ratification=b.ratification(vote=vote))
    said = read(minutes.minutes_blocks(dataclasses.replace(brief, items=(item,)), SAY))
    assert any("10 of 12 members were present for this item." in line for line in said)


@pytest.mark.parametrize("own", HOSTILE, ids=lambda own: ascii(own[:20]))
def test_slack_takes_the_forms_whatever_people_write(own):
    short = (TooFew(decision_class="financial", votes=7, needed=9),)
    for view in (
        minutes.minutes(ratified(own), SAY),
        minutes_acts.notes(at.closed(own), SAY),
        motion_step(at.brief(own), dataclasses.replace(at.brief(own).items[1], out_of_reach=short), SAY),
    ):
        check_view(view, kind="modal")
        _no_harm(str(view["callback_id"]), view["blocks"])


def approved_on(day):
    return dataclasses.replace(ratified(), sitting=dataclasses.replace(at.closed().sitting, minutes_approved_at=day))


def disputed(brief, at_):
    one = dataclasses.replace(brief.items[0], dispute=Dispute(seats=("gp",), stands=False), disputed_at=at_)
    return read(minutes.minutes_blocks(dataclasses.replace(brief, items=(one,)), SAY))


def test_what_was_disputed_after_the_approval_stands_apart_in_approved_minutes():
    approved = at.HELD + timedelta(days=20)
    (before,) = (line for line in disputed(approved_on(approved), at.HELD) if "have since disputed" in line)
    (later,) = (
        line for line in disputed(approved_on(approved), approved + timedelta(days=1)) if "have since disputed" in line
    )
    assert before.startswith("Total cost: ")
    assert later.startswith("Since then: ")
    assert later.removeprefix("Since then: ") in before


def test_what_another_meeting_ratified_is_not_in_the_minutes_nor_in_the_financial_log():
    brief = ratified()
    elsewhere = dataclasses.replace(brief.items[0].ratification, meeting="M9", at=at.HELD - timedelta(days=1))
    one = dataclasses.replace(brief.items[0], ratification=elsewhere)
    said = " ".join(read(minutes.minutes_blocks(dataclasses.replace(brief, items=(one,)), SAY)))
    assert "Ratified" not in said
    assert "RESOLVED" not in said
    assert "£12,500" not in said


def test_a_ratification_that_only_a_later_meeting_answered_was_still_waiting_at_this_one():
    brief = ratified()
    later = dataclasses.replace(brief.items[0].ratification, meeting="M9", at=at.HELD + timedelta(days=30))
    one = dataclasses.replace(brief.items[0], ratification=later)
    said = read(minutes.minutes_blocks(dataclasses.replace(brief, items=(one,)), SAY))
    assert "RESOLVED" not in " ".join(said)
    assert "- cluster-2026-3 – Wound clinic – £12,500 – Subject to ratification" in said


def test_what_was_ratified_and_commits_money_without_a_sum_stands_in_the_financial_log():
    brief = ratified()
    about = dataclasses.replace(
        brief.items[0].about, amount_pence=None, decision_class="ordinary", money_class="financial"
    )
    one = dataclasses.replace(brief.items[0], about=about)
    said = read(minutes.minutes_blocks(dataclasses.replace(brief, items=(one,)), SAY))
    log = said[said.index("Financial log") :]
    assert any(line.endswith("Wound clinic – not stated – Ratified") for line in log)


def test_the_minutes_say_where_it_was_held_when_it_ended_and_the_sum_of_what_was_noted():
    about = at.decision("Fridge", amount_pence=240_000)
    one = ItemBrief(item=at.item("I7", ItemKind.NOTING, "Fridge"), put=(), about=about)
    held = dataclasses.replace(at.closed(), items=(one,))
    said = read(minutes.minutes_blocks(held, SAY))
    assert {"Venue: Town hall", "Total cost: £2,400."} <= set(said)
    over = dataclasses.replace(held.sitting, closed_at=at.HELD + timedelta(minutes=95))
    ended = "Date: Thursday 3 December 2026, 2pm to 3.35pm"
    assert ended in read(minutes.minutes_blocks(dataclasses.replace(held, sitting=over), SAY))
    later = dataclasses.replace(held.sitting, closed_at=at.HELD + timedelta(days=2))
    entered = read(minutes.minutes_blocks(dataclasses.replace(held, sitting=later), SAY))
    assert "Date: Thursday 3 December 2026, 2pm" in entered


def corrected(times=1, **changes):
    """Minutes of which as many corrections were accepted."""
    asked = [dataclasses.replace(at.correction(), id=f"C{n}") for n in range(1, times + 1)]
    answers = [dataclasses.replace(one, id=f"A{one.id}", answers=one.id, taken=True) for one in asked]
    return dataclasses.replace(at.closed(**changes), corrections=(*asked, *answers))


@pytest.mark.parametrize(("items", "where"), [("I2", " under Winter pressures"), ("", "")])
def test_whoever_has_a_draft_reads_in_a_line_what_is_different_in_the_next(items, where):
    draw = AT_MEETINGS["minutes-redrafted"]
    for number in (1, 2):
        said = draw(corrected(2), {"correction": f"C{number}", "items": items}, SAY)
        lead, _, changed = read(said.blocks)
        assert lead.startswith(f"Draft {number + 1} replaces")
        assert changed == f"Corrected{where}: “I was there.”"


def test_of_another_draft_nothing_is_said_once_the_minutes_are_approved():
    told = {"correction": "C1", "items": ""}
    assert AT_MEETINGS["minutes-redrafted"](corrected(state=MinutesState.APPROVED), told, SAY) is None


def test_a_notification_does_not_call_a_correction_to_part_one_confidential():
    brief = corrected()
    first, *others = brief.items
    private = dataclasses.replace(first, item=dataclasses.replace(first.item, confidential="Staffing"))
    brief = redact_for_notification(dataclasses.replace(brief, items=(private, *others)))
    told = {"correction": "C1", "items": "I2"}
    for kind in ("minutes-correction", "minutes-corrected", "minutes-redrafted"):
        said = " ".join(read(AT_MEETINGS[kind](brief, told, SAY).blocks))
        assert "confidential matter" not in said
    assert "Corrected under Winter pressures. The details are in Part II" in said


@pytest.mark.parametrize(
    ("text", "is_repeated"), [("Pay £12,500.", False), ("Pay £12,500,000.", True), ("Pay £12,500.50.", True)]
)
def test_the_amount_is_given_unless_the_motion_has_that_very_sum(text, is_repeated):
    (item,) = (brief := ratified()).items
    item = dataclasses.replace(item, about=dataclasses.replace(item.about, text=text))
    said = " ".join(read(minutes.minutes_blocks(dataclasses.replace(brief, items=(item,)), SAY)))
    assert ("Total cost: £12,500." in said) is is_repeated


@pytest.mark.parametrize("is_public", [True, False])
def test_the_secretary_is_told_that_released_minutes_go_to_the_public_site(is_public):
    brief = at.closed(state=MinutesState.APPROVED)
    brief = dataclasses.replace(
        brief,
        body=dataclasses.replace(brief.body, public=is_public),
        sitting=dataclasses.replace(brief.sitting, released_at=None),
    )
    assert ("ready for the public site" in " ".join(read(minutes.minutes(brief, SAY)["blocks"]))) is is_public
