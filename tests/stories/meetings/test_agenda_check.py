"""Every form that takes a pasted agenda ends with the check, and keeps what was pasted."""

import pytest

from tests.stories.meetings.helpers.agenda_check import find_row, paste
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.outside.rendering import show
from tests.support.stories.agenda_check import is_agenda_check, name_closed_items, read_outline
from tests.support.stories.console import Console
from tests.support.stories.meetings.running import CHANNEL, LEAD, SECRETARY, THERE, called, day, workspace

__all__ = ["workspace"]

AGENDA = "1. Members’ stakes\n2. Roof"


def get_preset(screen, label):
    return screen.field(find_row(screen, label))["element"]["initial_option"]["text"]["text"]


@pytest.mark.parametrize(
    ("user", "ahead", "label"),
    [(LEAD, 10, "Call meeting"), (SECRETARY, 10, "Send draft"), (SECRETARY, -1, "Save meeting")],
)
async def test_calling_drafting_or_entering_a_meeting_ends_with_the_check(workspace, user, ahead, label):
    await workspace.move(seconds=3 * 24 * 3600 if ahead < 0 else 1)
    screen = await open_screen(workspace, user, "/quorate meeting new")
    screen.accepts_agenda_check = False
    notice = {"notice_date": day(workspace, -20), "notice_time": "09:00"} if ahead < 0 else {}
    await screen.submit(kind="additional", date=day(workspace, abs(ahead)), time="14:00", matters=AGENDA, **notice)
    assert is_agenda_check(screen.view)
    assert screen.submit_label == label
    assert "Which of your lines" in show(screen.view).text
    await screen.choose("part_two", ["None"])
    await screen.choose(find_row(screen, "Declarations"), "1. Members")
    await screen.submit(time="15:00")
    assert not is_agenda_check(screen.view)
    if label == "Send draft":
        await workspace.answer(LEAD, "Members’ stakes", "meeting.call-draft")
    if ahead > 0:
        screen = await open_screen(workspace, SECRETARY, "/quorate agenda")
    assert "1. Members’ stakes" in screen.text
    assert not any(title in screen.text for title in ("Welcome", "Declarations of interest", "Any other business"))


async def test_a_change_to_the_outline_survives_new_lines_and_a_draft(workspace):
    agenda = "1. Declarations of interest\n2. Roof\nMinibus\nQuotes\n9. Dealer"
    screen = await open_screen(workspace, SECRETARY, "/quorate meeting new")
    screen.accepts_agenda_check = False
    await screen.submit(kind="additional", date=day(workspace, 10), time="14:00", matters=agenda)
    assert all(text in show(screen.view).text for text in ("Check your outline", "Make these lines separate items"))
    await screen.submit(
        part_two=["None"], matters=f"{agenda}\n3. Hall", **{"to-item": ["Minibus"], "to-part": ["9. Dealer"]}
    )
    assert read_outline(screen.view)[1:] == ["2. Roof", "Minibus", "- Quotes", "- 9. Dealer", "3. Hall"]
    await screen.submit(part_two=["None"])
    await workspace.answer(LEAD, "Roof", "meeting.call-draft")
    again = await paste(workspace, agenda)
    assert read_outline(again.view)[2:] == ["2. Roof", "Minibus", "- Quotes", "- 9. Dealer"]


async def test_a_line_that_is_put_under_a_confidential_part_is_shown_in_part_two_before_it_is_saved(workspace):
    screen = await open_screen(workspace, LEAD, "/quorate meeting new")
    screen.accepts_agenda_check = False
    agenda = "1. Declarations of interest\n2. Staff\n2.1 Appeal\n2.2 Letter\n2.3 Rota"
    await screen.submit(kind="additional", date=day(workspace, 10), time="14:00", matters=agenda)
    await screen.choose("part_two", ["2.1 Appeal"])
    await screen.submit(**name_closed_items(screen.view), **{"to-nested": ["2.2 Letter"]})
    assert read_outline(screen.view)[-2:] == ["- 2.1 Appeal", "- - 2.2 Letter"]
    await screen.submit()
    await workspace.said("Additional meeting on ")
    posted = str(workspace.slack.messages(CHANNEL, LEAD))
    assert ["Rota" in posted, "Letter" in posted] == [True, False]


async def test_a_refusal_keeps_the_lines_and_the_answers(workspace):
    await called(workspace)
    screen = await paste(workspace, AGENDA)
    twice = {find_row(screen, label): "2. Roof" for label in ("Winter", "Flu")}
    assert "These items can’t share" in await screen.try_submit(**twice)
    await screen.submit(titles=f"{AGENDA}\n3. Hall")
    assert get_preset(screen, "Winter") == "2. Roof"
    await screen.choose("part_two", ["None"])
    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")
    await Console(workspace.slack, LEAD, CHANNEL).start("lead", *THERE)
    assert "started" in await screen.try_submit()
    assert screen.field("titles")["element"]["initial_value"] == f"{AGENDA}\n3. Hall"


async def test_100_items_are_pasted_again_and_answers_survive_turning_the_page(workspace):
    lines = [f"{number}. Plot {number} {'a’r tŷ ' + 'and its hedge ' * 12}".strip() for number in range(1, 101)]
    boxes = ["\n".join(lines[start : start + 14]) for start in range(0, 100, 14)]
    await (await paste(workspace, *boxes)).submit()
    screen = await paste(workspace, boxes[0].replace("Plot 1 ", "Barn 1 "), *boxes[1:])
    await screen.choose(find_row(screen, "Plot 1 "), "1. Barn")
    await screen.press("agenda.check-later")
    await screen.press("agenda.check-earlier")
    assert get_preset(screen, "Plot 1 ").startswith("1. Barn")
    assert screen.submit_label == "Next"
    screen.accepts_agenda_check = True
    text = await screen.submit()
    assert "1. Barn 1 " in text
    assert "Plot 1 " not in text
