"""Every paste asks which lines are confidential, and only an answer about what was shown publishes a line."""

import pytest

from bot.services.checks.permissions import Role
from tests.stories.meetings.helpers.agenda_check import answer_declarations, find_row, paste
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.simulated import list_dms
from tests.support.stories.agenda_check import is_agenda_check, name_closed_items, read_outline
from tests.support.stories.meetings.running import CHANNEL, GP, LEAD, SECRETARY, called, day, workspace
from tests.support.stories.workspace import shown
from tests.write_ups.meetings.secretary import Secretary
from tests.write_ups.models import start

__all__ = ["workspace"]

AGENDA = "1. Roof\nIn camera\n2. Grievance\na) Caretaker\n3. Lease\n  Arrears\n4. AOB"
SECRETS = ("Grievance", "Caretaker", "Lease", "Arrears", "AOB")
STRANGER = "U0DIRECTOROFQUALITY"


async def call(workspace, user=LEAD, matters=AGENDA, **notice):
    screen = await open_screen(workspace, user, "/quorate meeting new")
    screen.accepts_agenda_check = False
    await screen.submit(
        kind="additional", date=day(workspace, 1 if notice else 10), time="14:00", matters=matters, **notice
    )
    await answer_declarations(screen)
    return screen


async def close(screen, line, **values):
    await screen.choose("part_two", [line])
    await screen.submit(**name_closed_items(screen.view), **values)


def list_rows(screen, *, is_closed):
    rows = (block["text"]["text"] for block in screen.view["blocks"] if "accessory" in block)
    return "\n".join(row for row in rows if ("Part II (confidential)" in row) is is_closed)


def assert_part_two(screen, *titles):
    public, confidential = list_rows(screen, is_closed=False), list_rows(screen, is_closed=True)
    assert "Roof" in public
    assert not any(title in public for title in titles)
    assert tuple(sorted(titles, key=confidential.index)) == titles


@pytest.mark.parametrize("user", [LEAD, SECRETARY])
async def test_the_notice_of_a_called_or_drafted_meeting_leaves_out_part_two(workspace, user):
    screen = await call(workspace, user)
    assert not screen.field("part_two")["optional"]
    assert "initial_options" not in screen.field("part_two")["element"]
    await screen.choose("part_two", ["In camera"])
    assert "Enter what everyone sees" in await screen.try_submit()
    await screen.submit(**name_closed_items(screen.view))
    if user == SECRETARY:
        for person in (SECRETARY, LEAD):
            assert "Roof" in shown(await workspace.told(person, "Confidential items are not shown here."))
        await workspace.answer(LEAD, "Roof", "meeting.call-draft")
        assert not any("Grievance" in str(list_dms(workspace.slack, person)) for person in (LEAD, SECRETARY))
    await workspace.said("Roof")
    own_copy = await workspace.told(GP, "Roof")
    assert "Grievance" in (await workspace.open_message(GP, own_copy)).partition("Part II (confidential)")[2]
    assert not any(title in str(own_copy) for title in SECRETS)
    assert not any(title in str(workspace.slack.messages(CHANNEL, LEAD)) for title in SECRETS)
    assert_part_two(await open_screen(workspace, SECRETARY, "/quorate agenda"), *SECRETS)


async def test_a_past_meeting_is_asked_about_too(workspace):
    await workspace.move(seconds=3 * 24 * 3600)
    screen = await call(workspace, SECRETARY, notice_date=day(workspace, -20), notice_time="09:00")
    await close(screen, "In camera")
    assert_part_two(screen, *SECRETS)


async def test_her_answer_shows_who_can_read_each_line(workspace):
    screen = await call(workspace)
    assert screen.view["blocks"][0] == screen.field("part_two")
    assert read_outline(screen.view)[:2] == ["1. Roof", "- In camera"]
    await screen.choose("part_two", ["Grievance", "Lease"])
    assert read_outline(screen.view) == [
        *("Everyone can read", "1. Roof", "- In camera", "4. AOB"),
        *("Part II (confidential)", "2. Grievance", "- a) Caretaker", "3. Lease", "- Arrears"),
    ]


async def test_a_choice_that_is_submitted_before_it_is_shown_is_shown_instead(workspace):
    screen = await call(workspace)
    field = screen.field("part_two")
    (grievance,) = (option["value"] for option in field["element"]["options"] if "Grievance" in option["text"]["text"])
    await workspace.slack.submit(LEAD, {field["block_id"]: [grievance]})
    assert read_outline(screen.view)[-2:] == ["2. Grievance", "- a) Caretaker"]


async def test_making_an_item_of_a_confidential_part_shows_that_it_would_be_public(workspace):
    screen = await call(workspace)
    await close(screen, "Lease", **{"to-item": ["Arrears"]})
    assert read_outline(screen.view)[-4:] == ["Arrears", "4. AOB", "Part II (confidential)", "3. Lease"]


@pytest.mark.parametrize("answer", [["None"], ["Grievance", "Lease"]])
async def test_changing_the_lines_asks_again_with_no_preset(workspace, answer):
    screen = await call(workspace)
    await screen.choose("part_two", answer)
    await screen.submit(matters=AGENDA.replace("Lease", "Debt"))
    assert "initial_options" not in screen.field("part_two")["element"]
    assert "Everyone can read" not in read_outline(screen.view)
    await screen.submit(part_two=["None"])
    await workspace.said("Debt")


@pytest.mark.parametrize("text", ["Parking", "Parking\nSigns"])
async def test_a_bare_list_is_asked_about(workspace, text):
    await called(workspace)
    screen = await paste(workspace, text, confidential=())
    assert is_agenda_check(screen.view)
    assert "Added to the agenda" in await screen.submit(part_two=["None"])


async def test_pasting_again_moves_existing_items_but_not_the_declarations(workspace):
    await called(workspace, matters="1. Premises\n1.1 Roof\n1.2 Boiler\n2. Caretaker")
    screen = await paste(workspace, f"{AGENDA}\n5. Declarations of interest")
    await screen.choose(find_row(screen, "Premises"), "3. Lease")
    await close(screen, "In camera")
    assert_part_two(screen, *SECRETS)
    assert_part_two(screen, "Lease", "Boiler", "AOB")
    assert "Declarations" in list_rows(screen, is_closed=False)


async def test_an_agenda_setter_can_add_to_part_two_but_not_move_the_item_of_another(workspace, monkeypatch):
    await called(workspace)
    monkeypatch.setattr("bot.services.meetings.agenda_check.roles_at", lambda *_: frozenset({Role.AGENDA_SETTER}))
    screen = await paste(workspace, "Roof\nFlu clinics\nGrievance")
    await screen.choose("part_two", ["Flu clinics"])
    assert "Only the person who added" in await screen.try_submit(**name_closed_items(screen.view))
    await close(screen, "Grievance")
    assert_part_two(screen, "Grievance")


async def test_the_answer_survives_turning_the_page(workspace):
    plots = "\n".join(f"Plot {number}" for number in range(52))
    await called(workspace, matters=plots)
    screen = await paste(workspace, AGENDA)
    await screen.press("agenda.check-later")
    await screen.choose("part_two", ["Grievance"])
    assert "Page 2 of" in screen.text
    (title,) = name_closed_items(screen.view)
    await screen.choose(title, "Personal")
    await screen.press("agenda.check-earlier")
    assert screen.field("part_two")["element"]["initial_options"][0]["text"]["text"] == "2. Grievance"
    assert screen.field(title)["element"]["initial_value"] == "Personal"


async def test_a_draft_from_an_earlier_release_is_asked_about_before_it_is_called(workspace, monkeypatch):
    screen = await call(workspace, SECRETARY)
    with monkeypatch.context() as earlier:
        earlier.setattr("bot.services.meetings.calling.PART_TWO", "unasked")
        await screen.submit(part_two=["None"])
    await workspace.answer(LEAD, "Roof", "meeting.call-draft")
    await workspace.slack.submit(LEAD, {})
    assert is_agenda_check(workspace.slack.view(LEAD))
    assert "Grievance" not in str(workspace.slack.messages(CHANNEL, LEAD))


async def test_moving_an_item_to_part_two_shows_where_that_stops_and_can_cover_more(workspace):
    await called(workspace, matters="2 Roof\n3 Planning\nTo object\n4 Church Row\nThe owner’s letter\n5 Hall")
    screen = await open_screen(workspace, SECRETARY, "/quorate agenda")
    row = next(block for block in screen.view["blocks"] if "accessory" in block and "Planning" in str(block["text"]))
    (move,) = (option["value"] for option in row["accessory"]["options"] if "agenda.part-two" in option["value"])
    await workspace.slack.press_view(SECRETARY, row["accessory"]["action_id"], move, block_id=row["block_id"])
    assert screen.text.index("To object") < screen.text.index("Stops before: 4 Church Row")
    assert screen.options("down_to") == ["4 Church Row", "The owner’s letter", "5 Hall"]
    await screen.choose("reason", "Personal")
    await screen.choose("down_to", "5 Hall")
    assert "Stops before: 4" not in screen.text
    assert "Stops before: 5" not in screen.text
    await screen.choose("down_to", "Church Row")
    assert screen.text.index("letter") < screen.text.index("Stops before: 5 Hall")
    await screen.submit()
    assert_part_two(screen, "Planning", "To object", "Church Row", "letter")
    assert "Hall" in list_rows(screen, is_closed=False)


@pytest.mark.parametrize(
    ("matters", "chosen", "public"),
    [
        ("1. Staff|a) Roof|2. Roof", "Staff", "1. Personal (Part II)|2. Roof"),
        (
            "1. Staff|a) Report|b) Costs|2. Roof|a) Report|b) Costs",
            "Staff",
            "1. Personal (Part II)|2. Roof|a) Report|b) Costs",
        ),
        (
            "1. Roof|2. Hall|In camera|1. Roof|2. Lease",
            "In camera",
            "1. Roof|2. Hall|Personal (Part II)|Personal (Part II)|Personal (Part II)",
        ),
    ],
)
async def test_the_notice_keeps_a_public_line_whose_title_is_in_part_two_as_well(workspace, matters, chosen, public):
    screen = await call(workspace, matters=matters.replace("|", "\n"))
    await close(screen, chosen)
    notice = await workspace.said("Additional meeting on ")
    assert notice["text"].partition("For discussion\n")[2].splitlines() == public.split("|")


async def test_an_owner_from_outside_the_committee_reads_only_their_own_action(workspace):
    await workspace.move(seconds=3 * 24 * 3600)
    screen = await call(workspace, SECRETARY, notice_date=day(workspace, -20), notice_time="09:00")
    await close(screen, "In camera")
    screen = Secretary(workspace.slack, SECRETARY, CHANNEL)
    screen.uses_agenda = True
    await workspace.slack.dismiss(SECRETARY)
    await start(screen)
    for words, owner in (("Ring the solicitor", STRANGER), ("Warn the tenant", GP)):
        await screen.tap_row("Lease", "Add action")
        await screen.submit(words=words, owner=owner)
    kept = await workspace.told(STRANGER, "A confidential matter")
    window = await workspace.open_message(STRANGER, kept)
    assert ("Ring the solicitor" in window, "solicitor" in str(kept)) == (True, False)
    assert not any(secret in window for secret in (*SECRETS, "tenant"))
