"""The words and buttons for tasks, the full list, and the Mark as done form."""

import json
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.handlers import ACTIONS
from bot.services.duties.lists import SaidLine
from bot.text import words
from bot.text.catalogue import catalogue
from bot.views.duties import lists as duty_pages
from bot.views.duties.tasks import duty_buttons, duty_line
from bot.views.messages import RENDER
from tests.support.services.duties.names import SETTLED_BY
from tests.support.views import duty_briefs as d
from tests.support.views.reading import buttons, read

SAY, CYMRAEG = words("en").at(datetime(2026, 12, 1, tzinfo=UTC)), words("cy")
LONG = "Ŵyn " * 200


def labels(blocks):
    return [one["text"]["text"] for one in buttons(blocks)]


@pytest.mark.parametrize(
    ("owed", "late", "said"),
    [
        (d.REVIEW, False, "Review the terms of reference · Due Wed 16 Dec"),
        (d.REVIEW, True, "Review the terms of reference · ⚠️ Overdue since 16 Dec"),
        (d.PAPERS, False, "Send papers for 14 Jan · Due Wed 16 Dec"),
        (d.VOTE, False, "Vote: Wound clinic · Voting closes Wed 16 Dec, 5pm"),
        (d.ALTERNATE, False, "Name a deputy: General Practice · Due Wed 16 Dec"),
        (d.OWN, False, "Peer Review · Due Wed 16 Dec"),
    ],
)
def test_a_line_has_the_task_and_its_deadline_in_the_committees_own_words(owed, late, said):
    assert duty_line(owed, SAY, late=late) == said
    assert duty_line(owed, CYMRAEG, late=late)


@pytest.mark.parametrize("language", ["en", "cy"])
def test_every_duty_has_its_words(language):
    """What is listed here is to be added to the catalogue of this language."""
    wanted = [*(f"duty-{name}" for name in SETTLED_BY), "duty-rule-on-conflict-of"]
    assert [key for key in wanted if catalogue(language).pattern(key) is None] == []


def test_every_duty_has_a_button_that_somebody_answers():
    """What is listed here is to be added to the buttons of duties, or to the actions that are handled."""
    made = {
        (name, act): [one["action_id"] for one in duty_buttons(d.waiting(act, name=name, subject="X1").owed, SAY)]
        for name, acts in SETTLED_BY.items()
        for act in acts
    }
    assert [duty for duty, found in made.items() if not found] == []
    assert {action for found in made.values() for action in found} - set(ACTIONS) == set()


def test_the_list_begins_with_what_the_reader_owes_then_what_everybody_does_the_late_first():
    late = replace(d.PAPERS, owners=("U0GP",))
    message = duty_pages.duties(d.brief(d.line(), d.line(late, late=True, mine=False)), SAY)
    told = read(message.blocks)
    assert told[:6] == [
        *("Your tasks", "Review the terms of reference", "Due Wed 16 Dec"),
        *("Other tasks: Rhydfelin Cluster", "@U0GP: Send Rhydfelin Cluster papers", "Due 16 Dec"),
    ]
    assert labels(message.blocks) == ["Mark as done", "Remind", "Reopen task"]
    check_message(message.blocks)


def test_what_each_owes_alike_is_said_once_with_all_who_owe_it():
    votes = [replace(d.PAPERS, key=f"papers:{who}", owners=(who,)) for who in ("U0GP", "U0AHP")]
    told = read(duty_pages.duties(d.brief(*[d.line(one, mine=False) for one in votes]), SAY).blocks)
    assert [line for line in told if "papers" in line] == [
        "- @U0GP and @U0AHP: Send papers for 14 Jan · Due Wed 16 Dec"
    ]


def test_a_member_sees_nobody_elses_duties():
    brief = replace(d.brief(d.line(), runs=False), said=(SaidLine(done=d.DONE),))
    message = duty_pages.duties(brief, SAY)
    assert "Other tasks: Rhydfelin Cluster" not in read(message.blocks)
    assert labels(message.blocks) == ["Mark as done", "Reopen task"]
    assert read(duty_pages.duties(d.brief(runs=False), SAY).blocks)[1] == "You have nothing due in the next month."


def test_the_form_asks_which_duty_and_takes_a_note():
    view = duty_pages.choosing_duty([d.line(), d.line(d.OWN)], SAY)
    check_view(view, kind="modal")
    options = view["blocks"][0]["element"]["options"]
    assert [one["value"] for one in options] == ["B0:terms-review:2026-12-16", "B0:peer-review:2026-12-16"]
    assert view["blocks"][-1]["optional"] is True
    one = duty_pages.saying(d.line(), SAY)
    check_view(one, kind="modal")
    assert one["private_metadata"] == "B0:terms-review:2026-12-16"
    check_view(duty_pages.choosing_duty([], SAY), kind="modal")


def test_of_what_was_missed_time_and_again_one_says_it_of_all_or_of_one():
    line = replace(
        d.line(late=True), earlier=(replace(d.REVIEW, key="terms-review:2025-12-16", on=date(2025, 12, 16)),)
    )
    view = duty_pages.saying(line, SAY)
    check_view(view, kind="modal")
    which = next(block for block in view["blocks"] if block.get("block_id") == "duty")["element"]
    assert [(one["value"], one["text"]["text"]) for one in which["options"]] == [
        ("B0:terms-review:2026-12-16|all", "All 2: Review the terms of reference (cluster)"),
        ("B0:terms-review:2026-12-16", "16 Dec: Review the terms of reference (cluster)"),
        ("B0:terms-review:2025-12-16", "16 Dec 2025: Review the terms of reference (cluster)"),
    ]
    assert which["initial_option"] == which["options"][0]


@pytest.mark.parametrize(("name", "asked"), [("own", True), ("approval", False), ("dispute-end", False)])
def test_whether_it_is_needed_is_asked_only_where_nothing_hangs_on_it(name, asked):
    view = duty_pages.saying(d.line(replace(d.OWN, name=name)), SAY)
    assert ("became" in [block.get("block_id") for block in view["blocks"]]) is asked


def test_whoever_presides_reads_that_something_is_not_needed_and_of_how_many():
    message = RENDER["duty-said"](None, d.told(needed=False, count=3), SAY)
    assert read(message.blocks)[:3] == [
        "Peer Review",
        "3 overdue tasks",
        "Marked as no longer needed by @U0DEVELOPMENTMANAGER",
    ]


def test_whoever_presides_reads_who_said_it_with_what_and_can_take_it_back_until_it_was():
    message = RENDER["duty-said"](None, d.told(), SAY)
    assert read(message.blocks)[:3] == ["Peer Review", "Due 16 Dec", "Marked as done by @U0DEVELOPMENTMANAGER"]
    assert labels(message.blocks) == ["Reopen task"]
    undone = RENDER["duty-said"](None, d.told(undone=True), SAY)
    assert read(undone.blocks)[3] == "Task reopened. It’s still to do."
    assert buttons(undone.blocks) == []


@pytest.mark.parametrize("say", [SAY, CYMRAEG], ids=["en", "cy"])
def test_however_much_there_is_slack_takes_it_and_no_words_of_others_become_a_mark(say):
    hostile = f"<!channel> *{LONG}* <https://example.org|here>"
    owed = replace(d.OWN, title=hostile)
    lines = [d.line(replace(owed, key=f"own:{n}", owners=(f"U{n}",)), hostile, late=True) for n in range(60)]
    message = duty_pages.duties(d.brief(*lines, own=hostile), say)
    check_message(message.blocks)
    check_view(duty_pages.choosing_duty(lines, say), kind="modal")
    said = RENDER["duty-said"](None, d.told(hostile), say)
    check_message(said.blocks)
    assert "<!channel>" not in json.dumps([message.text, said.text])


@pytest.mark.parametrize(("owed", "more"), [(20, 0), (21, 1), (40, 20), (41, 21)])
def test_a_list_that_is_cut_says_how_many_more_there_are(owed, more):
    lines = tuple(d.line(replace(d.OWN, key=f"own:{n}", title=str(n))) for n in range(owed))
    said = read(duty_pages.duties(d.brief(*lines, runs=False), SAY).blocks)
    assert (f"{more} more, due later." in said) is bool(more)
    of_body = "\n".join(read(duty_pages.duties(d.brief(*lines), SAY).blocks))
    assert (f"{owed - 40} more, due later." in of_body.split("\nOther tasks: Rhydfelin Cluster\n")[1]) is (owed > 40)


def test_draft_minutes_can_be_read_where_one_says_that_they_are_accurate():
    owed = replace(d.PAPERS, key="accuracy:M0", name="accuracy", act="duty-done")
    made = duty_buttons(owed, SAY)
    assert [(one["action_id"], one["value"]) for one in made] == [
        ("minutes.show", "M0"),
        ("duty.done", "B0:accuracy:M0"),
    ]
