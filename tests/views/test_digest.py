"""The reminders of a day in one message: what is owed, by when, under which clause, with the buttons that settle it."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.rules.days.ladder import Ladder, RungKind
from bot.services.duties.duty import Duty
from bot.services.reminders.became import Became, Ended
from bot.services.reminders.digests import DigestBrief, DigestLine, SettledLine
from bot.services.reminders.reasons import occasion
from bot.text import tongues, words
from bot.views.components.blocks import BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, characters
from bot.views.duties.digest import MAX_LINES, digest
from bot.views.messages import render
from storage.facts import OutboxMessage
from tests.views.briefs import body
from tests.views.reading import buttons, read

SAY, CYMRAEG = words("en"), words("cy")
MIDNIGHT = datetime(2026, 12, 17, tzinfo=UTC)
ACTION = Duty(
    key="action:A1", name="action", body="B0", subject="A1", title="Write to the hub", due=MIDNIGHT,
    on=date(2026, 12, 16), clause="7.3", owners=("U0GP",), act="action", ladder=Ladder(), zone="Europe/London",
)  # fmt: skip
REVIEW = replace(
    ACTION, key="terms-review:2026-12-16", name="terms-review", subject="", title="", act="duty-done", clause="1.4",
    owners=("U0LEAD",),
)  # fmt: skip


def line(owed=ACTION, kind=RungKind.OWNER, *, yours=True, late=False, name="Rhydfelin Cluster"):
    return DigestLine(owed=owed, body=body(name=name), zone="Europe/London", kind=kind, yours=yours, late=late)


def brief(*lines):
    return DigestBrief(person="U0GP", day=date(2026, 12, 15), lines=lines)


def said(*lines, speaking=SAY):
    return read(digest(brief(*lines), speaking).blocks)


def tapped(*lines):
    return [(one["action_id"], one["value"]) for one in buttons(digest(brief(*lines), SAY).blocks)]


def test_each_duty_says_what_it_is_by_when_and_under_which_clause_with_its_button():
    assert said(line()) == [
        "One thing for you to do",
        "- Action: Write to the hub – by Wednesday 16 December 2026 (clause 7.3) – Rhydfelin Cluster",
    ]
    assert tapped(line()) == [("action.done", "A1"), ("home.duties", "digest")]


def test_duties_of_two_bodies_stand_in_one_message():
    told = said(line(), line(REVIEW, name="Taf Ely Cluster"))
    assert any("Rhydfelin Cluster" in one for one in told)
    assert any("Taf Ely Cluster" in one for one in told)
    assert told[0] == "2 things for you to do. Most pressing: Action: Write to the hub"


@pytest.mark.parametrize("kind", [RungKind.CHAIR, RungKind.SECRETARIAT])
def test_what_others_have_let_pass_says_for_whom_one_waits_and_has_no_button_for_it(kind):
    lead, told = said(line(kind=kind, yours=False, late=True))
    assert lead == "One thing is late with somebody else"
    late = "- Action: Write to the hub – late, it was due by Wednesday 16 December 2026 (clause 7.3)"
    assert told == f"{late} – Rhydfelin Cluster. Waiting for @U0GP."
    assert tapped(line(kind=kind, yours=False, late=True)) == [("home.duties", "digest")]


def test_what_only_has_to_be_said_done_may_be_said_done_by_whoever_hears_of_it():
    taps = tapped(line(REVIEW, RungKind.CHAIR, yours=False, late=True))
    assert taps == [("duty.done", "B0:terms-review:2026-12-16"), ("home.duties", "digest")]


def test_what_is_late_and_ones_own_stands_among_what_is_to_do():
    told = said(line(kind=RungKind.CHAIR, late=True))
    assert told[0] == "One thing for you to do"
    assert "Waiting for" not in told[1]


def test_nothing_is_said_once_nothing_is_owed_any_more():
    assert digest(brief(), SAY) is None
    assert render("digest", brief(), {}, tongues("en")) is None


def test_however_much_is_owed_the_message_is_one_that_slack_takes():
    many = [line(replace(ACTION, subject=f"A{n}", title="x" * 400), name="y" * 400) for n in range(60)]
    made = digest(brief(*many), SAY)
    assert len(made.blocks) <= BLOCKS_IN_MESSAGE
    assert characters(made.blocks) <= TEXT_IN_MESSAGE
    assert f"{60 - MAX_LINES} more: tap “Show everything to do”." in read(made.blocks)
    ids = [block["block_id"] for block in made.blocks if block["type"] == "actions"]
    assert len(ids) == len(set(ids))


def test_the_notification_says_all_of_it():
    made = digest(brief(line(), line(REVIEW, RungKind.CHAIR, yours=False, late=True)), SAY)
    assert "Write to the hub" in made.text
    assert "Waiting for" in made.text


def test_it_reads_in_welsh():
    told = said(line(), line(kind=RungKind.CHAIR, yours=False, late=True), speaking=CYMRAEG)
    assert told[0] == "Un peth i chi ei wneud"
    assert any("Yn aros am: @U0GP" in one for one in told)


def test_its_metadata_names_duties_and_clauses_and_no_person_or_title():
    parcel = OutboxMessage(team="T0", id="P", key="digest:U0GP:2026-12-15", kind="digest", body="", to="U0GP")
    why = occasion(parcel, brief(line(), line(REVIEW, RungKind.CHAIR, yours=False, late=True)))
    assert (why["kind"], why["because"]) == ("digest", "somebody-owes-it")
    told = str(why)
    assert all(word in told for word in ("action", "terms-review", "owner", "chair", "7.3", "1.4"))
    assert not any(word in told for word in ("Write to the hub", "U0GP", "U0LEAD", "Rhydfelin"))


def ended(became, *by, of=ACTION, say=SAY):
    settled = (SettledLine(owed=of, body=body(name="Rhydfelin"), ended=Ended(became=became, by=by)),)
    return digest(replace(brief(), settled=settled), say)


@pytest.mark.parametrize(
    ("became", "by", "begins"),
    [
        (Became.DONE, ("U0GP",), "Done by @U0GP: "),
        (Became.DONE, (), "Done: "),
        (Became.MISSED, (), "Missed, not done by Wednesday 16 December 2026: "),
        (Became.NOT_NEEDED, ("U0LEAD",), "No longer needed: "),
        (Became.WITH_OTHERS, ("U0GP",), "Not with you any longer, waiting for @U0GP: "),
    ],
)
def test_what_was_told_says_what_became_of_it_and_has_no_button(became, by, begins):
    message = ended(became, *by)
    assert read(message.blocks) == [
        "Nothing more for you to do here",
        "Since this was sent",
        f"- {begins}Action: Write to the hub – Rhydfelin",
    ]
    assert begins.partition("@")[0] in message.text
    assert [one["action_id"] for one in buttons(message.blocks)] == ["home.duties"]
    assert "Write to the hub" in ended(became, *by, say=CYMRAEG).text


def test_what_ended_takes_no_more_room_than_is_left():
    many = tuple(SettledLine(owed=ACTION, body=body(name="Rhydfelin")) for _ in range(MAX_LINES))
    message = digest(replace(brief(line(), line(replace(ACTION, subject="A2"))), settled=many), SAY)
    assert "\n".join(read(message.blocks)).count("Done: ") == MAX_LINES - 2


def test_what_was_missed_time_and_again_is_one_line_with_its_number():
    before = tuple(replace(REVIEW, on=date(year, 12, 16)) for year in (2024, 2025))
    (_, told) = said(replace(line(REVIEW, late=True), earlier=before))
    days = "from Monday 16 December 2024 to Wednesday 16 December 2026"
    assert told.startswith(f"- Review the terms of reference – missed 3 times, {days} (clause 1.4)")


def test_what_a_decision_waits_for_is_more_pressing_than_what_is_late():
    sign = replace(
        ACTION,
        key="signature:D0",
        name="signature",
        act="sign",
        decision="D0",
        title="New laptops",
        amount_pence=180000,
    )
    told = said(line(REVIEW, late=True), line(sign))
    assert told[0] == "2 things for you to do. Most pressing: Sign “New laptops”, £1,800"
    assert told[1].startswith("- Sign “New laptops”, £1,800 – by Wednesday 16 December 2026")


def test_what_is_due_nearest_to_the_day_comes_first_whether_it_is_late_or_not():
    """The digest is of 15 December."""
    days = (date(2026, 12, 22), date(2025, 12, 15), date(2026, 12, 9))
    told = said(*(line(replace(ACTION, key=f"action:{on}", title=f"{on}", on=on), late=on < days[0]) for on in days))
    assert [one.split(" – ")[0] for one in told[1:]] == [f"- Action: {on}" for on in (days[2], days[0], days[1])]


def test_a_meeting_that_nobody_began_is_asked_about_with_both_answers():
    held = replace(
        ACTION,
        key="begin:M0",
        name="held",
        act="meeting-held",
        subject="M0",
        held_at=datetime(2026, 12, 16, 14, tzinfo=UTC),
    )
    (_, told) = said(line(held, late=True))
    assert told == "- Was the meeting on Wednesday 16 December 2026 held? – Rhydfelin Cluster"
    assert tapped(line(held, late=True))[:2] == [("meeting.run", "M0"), ("meeting.stand-down", "M0")]


def test_what_many_owe_alike_is_told_once_and_ones_own_comes_first():
    seats = [
        line(replace(ACTION, key=f"alternate:{at}", name="alternate", title=f"Seat {at}", owners=(f"U{at}",)), RungKind.SECRETARIAT, yours=False)
        for at in range(20)
    ]  # fmt: skip
    told = said(*seats, line(replace(ACTION, key="minutes:M1")))
    (together,) = (one for one in told if "more like it" in one)
    assert "and 19 more like it" in together
    assert "Waiting for @U0, @U1, @U2, @U3, @U4 and 15 more." in together
    assert told.index("Late, and waiting for others") == told.index(together) - 1 == 2
