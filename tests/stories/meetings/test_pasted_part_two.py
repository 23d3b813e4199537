"""A pasted line that looks like the start of confidential business prompts a question, and only its answer counts."""

from __future__ import annotations

import pytest

from bot.rules.parsing.agendas import AgendaLine, may_start_part_two
from bot.services.common.roles import Role
from bot.services.meetings.agenda_check import AgendaCheck
from tests.stories.meetings.helpers.agenda_check import answer_declarations, find_row, paste
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.stories.meetings.running import CHANNEL, GP, LEAD, SECRETARY, called, day, workspace

__all__ = ["workspace"]

AGENDA = "1. Roof\nPart II\n2. Grievance\na) Caretaker\n3. Lease\n  Arrears\n4. AOB"
SECRETS = ("Grievance", "Caretaker", "Lease", "Arrears", "AOB")


async def call(workspace, user=LEAD, **notice):
    screen = await open_screen(workspace, user, "/quorate meeting new")
    screen.accepts_agenda_check = False
    await screen.submit(
        kind="additional", date=day(workspace, 1 if notice else 10), time="14:00", matters=AGENDA, **notice
    )
    await answer_declarations(screen)
    return screen


def assert_part_two(screen, *titles):
    public, _, confidential = screen.text.partition("Part II (confidential)")
    assert "Roof" in public
    assert not any(title in public for title in titles)
    assert tuple(sorted(titles, key=confidential.index)) == titles


def test_which_lines_prompt_the_question():
    asked = (
        "PART 2 – Exempt",
        "Rhan II",
        "Eitemau cyfrinachol",
        "To exclude the press and public",
        "Gwahardd y cyhoedd",
    )
    others = ("Part I", "Part III", "Confidentiality policy", "Pupil exclusions", "Local plan part 2")
    assert tuple(title for title in asked + others if may_start_part_two(AgendaLine("", title))) == asked


@pytest.mark.parametrize("user", [LEAD, SECRETARY])
async def test_the_notice_of_a_called_or_drafted_meeting_leaves_out_part_two(workspace, user):
    screen = await call(workspace, user)
    assert not screen.field("part_two")["optional"]
    assert "initial_option" not in screen.field("part_two")["element"]
    assert "Give a reason" in await screen.try_submit(part_two="Part II")
    await screen.submit(part_two_reason="Personal")
    if user == SECRETARY:
        await workspace.answer(LEAD, "Roof", "meeting.call-draft")
    await workspace.said("Roof")
    own_copy = await workspace.told(GP, "Roof")
    assert "Grievance" in str(own_copy["blocks"]).partition("Part II (confidential)")[2]
    assert not any(title in own_copy["text"] for title in SECRETS)
    assert not any(title in str(workspace.slack.messages(CHANNEL, LEAD)) for title in SECRETS)
    assert_part_two(await open_screen(workspace, SECRETARY, "/quorate agenda"), *SECRETS)


async def test_a_past_meeting_keeps_the_answer_when_the_line_that_prompted_it_is_deleted(workspace):
    await workspace.move(seconds=3 * 24 * 3600)
    screen = await call(workspace, SECRETARY, notice_date=day(workspace, -20), notice_time="09:00")
    await screen.submit(part_two="Grievance", part_two_reason="Personal", matters=AGENDA.replace("Part II\n", ""))
    await screen.submit()
    assert_part_two(screen, *SECRETS)


async def test_deleting_the_chosen_line_asks_again_and_the_lines_can_stay_public(workspace):
    screen = await call(workspace)
    await screen.submit(part_two="Part II", part_two_reason="Personal", matters=AGENDA.replace("Part II\n", ""))
    assert "initial_option" not in screen.field("part_two")["element"]
    await screen.submit(part_two="None")
    await workspace.said("Grievance")


async def test_pasting_again_moves_existing_items_but_not_the_declarations(workspace):
    await called(workspace, matters="1. Premises\n1.1 Roof\n1.2 Boiler\n2. Caretaker")
    screen = await paste(workspace, f"{AGENDA}\n5. Declarations of interest")
    await screen.choose(find_row(screen, "Premises"), "3. Lease")
    await screen.submit(part_two="Grievance", part_two_reason="Personal")
    assert_part_two(screen, *SECRETS)
    assert_part_two(screen, "Lease", "Boiler", "AOB")
    assert screen.text.index("Declarations") < screen.text.index("Part II (confidential)")


async def test_an_agenda_setter_can_add_to_part_two_but_not_move_the_item_of_another(workspace, monkeypatch):
    await called(workspace)
    monkeypatch.setattr("bot.services.meetings.agenda_check.roles_at", lambda *_: frozenset({Role.AGENDA_SETTER}))
    screen = await paste(workspace, "Roof\nPart II\nFlu clinics\nGrievance")
    assert "Only the person who added" in await screen.try_submit(part_two="Part II", part_two_reason="Personal")
    await screen.submit(part_two="Grievance")
    assert_part_two(screen, "Grievance")


async def test_the_answer_survives_turning_the_page(workspace):
    plots = "\n".join(f"Plot {number}" for number in range(52))
    await called(workspace, matters=plots)
    screen = await paste(workspace, AGENDA)
    await screen.choose("part_two", "Grievance")
    await screen.choose("part_two_reason", "Personal")
    await screen.press("agenda.check-later")
    assert screen.field("part_two")["element"]["initial_option"]["text"]["text"] == "2. Grievance"
    assert screen.field("part_two_reason")["element"]["initial_value"] == "Personal"


async def test_a_check_that_was_opened_before_the_upgrade_is_accepted(workspace, monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(AgendaCheck, "asks_about_part_two", lambda *_: False)
        screen = await call(workspace)
    await screen.submit()
    await workspace.said("Grievance")
