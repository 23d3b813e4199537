"""The calendar in Slack: every line says when and what, and Slack takes it; the address and its buttons."""

import json
from datetime import date

import pytest
from icalendar import Calendar

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.services.reminders.calendars import EntryKind, FeedBrief
from bot.text import words
from bot.views.components import pages
from bot.views.duties import calendars
from bot.views.duties.calendars import address, calendar, called
from tests.support.views import briefs as b
from tests.support.views.reading import buttons
from tests.support.views.safe import HOSTILE, _no_harm
from tests.views.helpers.calendars import HELD, NOW, brief, entry

SAY = words().at(NOW)
SITE = "https://quorate.example.org"


def everything(own="Cluster"):
    return (
        entry(place=own, given=date(2026, 11, 24)),
        entry(EntryKind.NOTICE, on=date(2026, 11, 25), clause="5.1"),
        *(entry(EntryKind.AROUND, on=date(2026, 11, 27), name=name, clause="5.5") for name in ("agenda-items", "papers", "minutes")),
        entry(EntryKind.DEADLINE, name="cluster-2026-1", title=own),
        entry(cancelled=True),
        entry(EntryKind.DEADLINE, name="cluster-2026-2", title=own, cancelled=True),
    )  # fmt: skip


def lines(message):
    return message.text.split("\n")


def test_every_line_says_when_and_what():
    assert lines(calendar(brief(*everything()), SAY, site=SITE)) == [
        "Thu 3 Dec, 2pm: Additional meeting, Cluster (notice given on 24 Nov)",
        "Wed 25 Nov: Last day to give notice: Additional meeting on 3 Dec",
        "Fri 27 Nov: Agenda items due for 3 Dec",
        "Fri 27 Nov: Agenda and papers due for 3 Dec",
        "Fri 27 Nov: Draft minutes of 3 Dec due",
        "Thu 3 Dec, 2pm: Voting closes: Cluster (cluster-2026-1)",
        "Thu 3 Dec, 2pm: Cancelled: Additional meeting",
        "Thu 3 Dec, 2pm: Withdrawn: Voting closes: Cluster (cluster-2026-2)",
    ]


def test_moments_are_shown_by_the_readers_own_clock():
    shown = json.dumps(calendar(brief(entry()), SAY, site=SITE).blocks)
    assert f'"timestamp": {int(HELD.timestamp())}' in shown
    assert "Thu 3 Dec, 2pm" in shown


def test_with_several_bodies_each_line_names_its_own():
    two = brief(entry(), here=None, bodies=(b.body(), b.body(id="B1", name="Another")))
    assert f"2pm: {b.body().name}: Additional meeting" in calendar(two, SAY, site=SITE).text


def test_an_empty_calendar_says_so_and_a_long_one_how_many_more_there_are():
    assert "Nothing is planned yet." in calendar(brief(), SAY, site=SITE).text
    long = calendar(brief(*(entry(uid=f"meeting-{n}") for n in range(60))), SAY, site=SITE)
    assert len(lines(long)) == 25
    assert "The calendar link has 35 more." in json.dumps(long.blocks)


def test_an_address_can_be_made_and_one_that_is_there_be_made_anew_or_stopped():
    row = [one["accessibility_label"] for one in buttons(calendar(brief(), SAY, site=SITE).blocks)]
    name = b.body().name
    assert row == ["Get calendar link: All your committees", f"Get calendar link: {name}"]
    alive = calendar(brief(alive=frozenset({"", "B0"})), SAY, site=SITE)
    assert [one["accessibility_label"] for one in buttons(alive.blocks)] == [
        "Replace link: All your committees", "Turn off link: All your committees",
        f"Replace link: {name}", f"Turn off link: {name}",
    ]  # fmt: skip
    assert all("confirm" in one for one in buttons(alive.blocks) if one["text"]["text"].startswith("Replace"))
    assert {one["value"] for one in buttons(alive.blocks)} == {"all", "B0"}


def test_without_a_public_address_it_says_what_to_set_and_what_was_made_can_still_be_stopped():
    nowhere = calendar(brief(alive=frozenset({""})), SAY, site="")
    assert "QUORATE_URL" in json.dumps(nowhere.blocks)
    assert [one["action_id"] for one in buttons(nowhere.blocks)] == ["feed.stop"]


def test_the_address_is_shown_to_be_copied_and_said_to_be_secret():
    link = f"{SITE}/calendar/7Q3F7Q3F7Q/{'x' * 43}.ics"
    view = address("All your committees", link, SAY)
    check_view(view, kind="modal")
    assert {"type": "text", "text": link} in [e for block in view["blocks"] for p in block.get("elements", ()) if "elements" in p for e in p["elements"]]  # fmt: skip
    assert "This link is shown only once." in json.dumps(view)


@pytest.mark.parametrize("own", HOSTILE)
@pytest.mark.parametrize("language", ["en", "cy"])
def test_slack_takes_all_of_it_in_both_languages_and_people_cannot_write_markup(language, own):
    say = words(language)
    made = brief(*everything(own), bodies=(b.body(name=own),), here=None, alive=frozenset({"", "B0"}))
    message = calendar(made, say, site=SITE, first=say.say("feed-stopped"))
    check_message(message.blocks)
    view = pages.render_reply_page("calendar", message.blocks, say)
    check_view(view, kind="modal")
    _no_harm("calendar", message.blocks, message.text)
    for one in everything(own):
        assert "\n" not in called(one, say)


def test_a_calendar_in_which_nothing_stands_has_a_component_as_every_calendar_must_and_no_event():
    raw = calendars.render_feed(FeedBrief(body=None, language="en", entries=()), SAY)
    read = Calendar.from_ical(raw)
    assert [part.name for part in read.subcomponents] == ["VTIMEZONE"]
    assert raw == calendars.render_feed(FeedBrief(body=None, language="en", entries=()), SAY)
