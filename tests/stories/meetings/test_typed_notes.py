"""Typed notes are never lost, and an answer counts only for the screen on which it was given."""

import asyncio

import pytest

from tests.support.holding import hold_deliveries
from tests.support.simulated import list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.console import MOTION, at_start, chair, list_motions, read_item, secretary
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, console, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["chair", "secretary", "workspace"]


def list_boxes(screen, prefix="notes."):
    inputs = (block for block in screen.view["blocks"] if block["type"] == "input")
    return [block for block in inputs if block["block_id"].startswith(prefix)]


def read_boxes(screen, prefix="notes."):
    state = screen.view["state"]
    return [state[box["block_id"]][box["element"]["action_id"]] or "" for box in list_boxes(screen, prefix)]


async def type_in(screen, box, text):
    await screen.choose(box["block_id"], text)


async def read_notes(workspace):
    return (await read_item(workspace, "Winter pressures")).note


async def start_slow_redraw(screen, name, value):
    """Change a field, and return its request once Slack is holding back the `views.update`."""
    rule = screen.slack.weather.add(kind="latency", method="views.update", seconds=0.5, count=1)
    request = asyncio.create_task(screen.choose(name, value))
    while not rule.happened and not request.done():  # noqa: ASYNC110  a rule has no event to wait for
        await asyncio.sleep(0.005)
    return request


async def test_hiding_the_screen_keeps_the_notes_which_are_not_in_the_record_until_then(workspace, chair):
    for text in ("Beds", "Beds are", "Beds are short."):
        await chair.choose("notes", text)
    assert await read_notes(workspace) == ""
    await workspace.slack.close(LEAD)
    assert await read_notes(workspace) == "Beds are short."

    await chair.open()
    await chair.choose("notes", "Beds are very short.")
    workspace.slack.stage.modals.clear(LEAD)  # The phone's app is shut, and Quorate is not told.
    await chair.open()
    assert read_boxes(chair) == ["Beds are very short."]


async def open_over_another_page(workspace, screen):
    """Open the screen in place of a second modal, as it is from Home, so that the cross reports another page."""
    modals, view = workspace.slack.stage.modals, workspace.slack.stage.modals.top(screen.user).given
    modals.open(screen.user, {"type": "modal", "title": view["title"], "blocks": []})
    modals.push(screen.user, view)


async def test_notes_left_by_the_cross_reach_the_minutes_that_someone_else_sends(workspace, chair, secretary):
    await open_over_another_page(workspace, chair)
    await chair.choose("notes", "Beds are short.")
    await workspace.slack.dismiss(LEAD)
    assert "Beds are short." in await secretary.close_meeting(confirmed="yes")


async def test_words_that_slack_reports_after_the_screen_was_hidden_are_saved(workspace, chair):
    await chair.choose("notes", "Beds are")
    with hold_deliveries("interactive") as held:
        typing = asyncio.create_task(chair.choose("notes", "Beds are short."))
        await workspace.until(lambda: held, "the typed words")
        await workspace.slack.close(LEAD)
    await typing
    assert await read_notes(workspace) == "Beds are short."


async def test_notes_typed_before_the_start_survive_hiding_and_someone_else_starting(workspace):
    await at_start(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    meeting = screen.view["private_metadata"]
    await screen.choose("welcome", "The Chair welcomed Ann.")
    await screen.open()
    assert read_boxes(screen, "welcome") == ["The Chair welcomed Ann."]
    await console(workspace).start()
    await screen.submit()
    items = await read_store(workspace, lambda tx: tx.items(meeting))
    assert [item.note for item in items if item.note] == ["The Chair welcomed Ann."]


async def test_words_typed_during_a_redraw_stay_in_the_field(workspace, chair):
    await chair.choose("notes", "The GP said")
    redraw = await start_slow_redraw(chair, "next", "note")
    await chair.choose("notes", "The GP said no.")
    await redraw
    assert read_boxes(chair) == ["The GP said no."]
    assert "Someone else" not in await chair.submit()
    assert await read_notes(workspace) == "The GP said no."


async def test_the_previous_ruling_is_not_taken_for_this_one(workspace, chair):
    for member in ("U0DENTAL", GP):
        await workspace.slack.command(member, CHANNEL, "/quorate declare item")
        await workspace.fill_in(member, kind="personal", nature="My sister runs the ward.")
    await chair.open()
    await chair.submit(ruling="Can vote")
    workspace.slack.weather.add(on="form", kind="stale_state", count=1)
    assert "Check this answer" in await chair.try_submit(ruling="Must withdraw")
    shown = await chair.submit()
    assert (shown.count("(can vote)"), shown.count(" must withdraw.")) == (1, 1)


async def test_a_late_redraw_does_not_put_the_previous_step_back(chair):
    await chair.put(MOTION, "hands")
    await chair.choose("most", "For")
    redraw = await start_slow_redraw(chair, "against", ["Huw Bevan"])
    assert "Carried" in await chair.submit()
    await redraw
    assert chair.submit_label == "Next item"


async def test_notes_that_can_no_longer_be_saved_are_sent_back_by_direct_message(workspace, chair, secretary):
    await secretary.choose("notes", "Beds are short.")
    await chair.close_meeting(confirmed="yes")
    await secretary.choose("notes", "Beds are short.\nSo are nurses.")
    await chair.press("minutes.send")
    await secretary.choose("notes", "Beds are short.\nSo are nurses.\nAnd porters.")
    await secretary.submit(text=MOTION)
    returned = str(await workspace.told(SECRETARY, "were not saved"))
    assert ("And porters." in returned, "nurses" in returned) == (True, False)
    assert await read_notes(workspace) == "Beds are short.\nSo are nurses."


async def test_confidential_notes_that_are_sent_back_open_in_a_window(workspace, chair, secretary):
    await workspace.slack.command("U0GP", chair.channel, "/quorate agenda")
    await workspace.slack.press_view("U0GP", "agenda.add")
    assert not (await workspace.fill_in("U0GP", title="A grievance", confidential="Staffing")).errors
    await chair.open()
    await chair.close_meeting(confirmed="yes")
    await chair.press("minutes.send")
    await secretary.choose("notes", "Nurse Pangolin was named.")
    await secretary.submit(text=MOTION)
    returned = await workspace.told(SECRETARY, "were not saved")
    assert "Pangolin" not in str(list_dms(workspace.slack, SECRETARY))
    await workspace.slack.dismiss(SECRETARY)
    assert "Nurse Pangolin was named." in await workspace.open_message(SECRETARY, returned)


@pytest.mark.parametrize("way", ["next", "go to"])
async def test_moving_on_saves_everyones_notes_and_their_authors_can_go_on_typing(workspace, chair, secretary, way):
    await secretary.choose("notes", "Beds are shrot")
    await (chair.next_item("Agreed to wait.") if way == "next" else chair.go_to("Flu clinics"))
    before = "Agreed to wait.\n" if way == "next" else ""
    assert await read_notes(workspace) == f"{before}Beds are shrot"
    await secretary.choose("notes", "Beds are short.")
    await (secretary.submit(text=MOTION) if way == "next" else workspace.slack.close(SECRETARY))
    assert await read_notes(workspace) == f"{before}Beds are short."


def read_motion(screen):
    return [read_boxes(screen, name)[0] for name in ("text", "amount")]


@pytest.mark.parametrize("way", ["hide", "cross", "redraw", "another item"])
async def test_a_motion_that_is_being_typed_survives_and_is_not_put(workspace, chair, secretary, way):
    await open_over_another_page(workspace, chair)
    for name, text in (("text", MOTION), ("amount", "4,000"), ("notes", "Beds are short.")):
        await chair.choose(name, text)
    if way == "redraw":
        await chair.choose("next", "note")
        await chair.choose("next", "put")
    elif way == "another item":
        await secretary.go_to("Flu clinics")
        assert read_motion(secretary) == ["", ""]
        await secretary.go_to("Winter pressures")
    else:
        await (workspace.slack.close if way == "hide" else workspace.slack.dismiss)(LEAD)
    assert way != "redraw" or read_motion(chair) == [MOTION, "4,000"]
    for screen in (chair, secretary):
        await screen.open()
        assert read_motion(screen) == [MOTION, "4,000"]
    minutes = await secretary.close_meeting(confirmed="yes")
    assert ("Beds are short." in minutes, MOTION in minutes, await list_motions(workspace)) == (True, False, [])


async def test_a_motion_that_has_been_put_is_not_offered_again_from_anyones_draft(chair, secretary):
    await secretary.choose("amount", "4,000")
    await chair.put(MOTION, "agreed")
    await secretary.choose("amount", "4,500")
    await secretary.open()
    await secretary.discuss()
    assert read_motion(secretary) == ["", ""]


async def test_twenty_thousand_characters_are_kept_and_more_are_refused_in_every_form(workspace, chair):
    text = "".join(f"Point {number:05} was put. " for number in range(1000))[:19_999] + "!"
    for start in range(0, 20_000, 3000):
        await type_in(chair, list_boxes(chair)[-1], text[start : start + 3000])
    await type_in(chair, list_boxes(chair)[-1], text[18_000:] + "!!")
    assert "2 characters" in await chair.press("meeting.action")
    assert "2 characters" in await chair.try_submit(text=MOTION)
    assert "".join(read_boxes(chair)) == text + "!!"
    await type_in(chair, list_boxes(chair)[-1], text[18_000:])
    await chair.press("console.defer")
    assert await read_notes(workspace) == text

    await type_in(chair, list_boxes(chair, "note")[0], read_boxes(chair, "note")[0].replace("Point", "Topic", 1))
    await chair.submit()
    assert await read_notes(workspace) == "Topic" + text[5:]

    await chair.close_meeting(confirmed="yes")
    assert "Topic 00000" in chair.text
    assert text[-30:] in chair.text
    await chair.press("correct.open")
    await chair.press("minutes.notes")
    name = f"note.{(await read_item(workspace, 'Winter pressures')).id}"
    ending = [box for box in list_boxes(chair, name) if box["element"].get("initial_value")][-1]
    await type_in(chair, ending, ending["element"]["initial_value"] + "?")
    assert "1 character" in await chair.try_submit()
    await type_in(chair, ending, ending["element"]["initial_value"][:-1] + "?")
    await chair.submit()
    assert await read_notes(workspace) == f"Topic{text[5:-1]}?"


async def test_closing_the_meeting_warns_of_a_motion_that_was_typed_and_not_put(chair):
    warning = "A motion was typed but not put"
    assert warning not in await chair.press("meeting.close")
    await chair.open()
    await chair.choose("text", MOTION)
    assert warning in await chair.press("meeting.close")
    await chair.open()
    await chair.submit()
    assert warning in await chair.press("meeting.close")
    await chair.open()
    await chair.submit(how="agreed")
    assert warning not in await chair.press("meeting.close")


async def test_agreeing_a_motion_that_names_an_amount_asks_about_its_cost_at_once(workspace, chair):
    await chair.choose("next", "agreed")
    assert "£900" in await chair.submit(text="That we note the grant of £900.")
    assert chair.field("amount")
    assert await list_motions(workspace) == []
    assert "To be confirmed" in await chair.submit(money="none")
