"""The secretary builds and sends an agenda from the Agenda page."""

import json

from bot.views.components.blocks import button
from tests.stories.meetings.helpers.edit_agenda import choose, find_row, list_choices, list_rows, open_editor
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.stories.console import Console
from tests.support.stories.meetings.running import CHANNEL, GP, LEAD, MANAGER, SECRETARY, called, words, workspace
from tests.support.views.reading import controls

__all__ = ["workspace"]


async def send_and_agree(workspace, headline="Agenda agreed"):
    await workspace.slack.press_view(SECRETARY, "agenda.send")
    shown = words(workspace.slack.view(SECRETARY))
    assert "Sent for agreement" in shown
    assert not any(text in shown for text in ("Not sent yet", "agenda.send"))
    for person in (LEAD, MANAGER):
        await workspace.answer(person, "Agree the agenda", "agenda.agree")
    await workspace.said(headline)


async def test_an_agenda_is_built_and_sent_from_one_screen(workspace):
    await called(workspace)
    await open_editor(workspace)
    assert "Not sent yet" in words(workspace.slack.view(SECRETARY))
    assert list(list_choices(workspace, "Flu")) == ["Edit", "Move up", "Move down", "Move to Part II", "Remove"]
    assert list(list_choices(workspace, "Declarations")) == ["Edit", "Move up", "Move down"]
    await workspace.slack.press_view(SECRETARY, "agenda.add-items")
    await submit_and_accept(workspace.slack, SECRETARY, {"titles": "Contract dispute\nParking"})
    assert "Part II (confidential)" not in json.dumps(workspace.slack.view(SECRETARY))
    await choose(workspace, "Contract dispute", "Move to Part II", {"reason": "Commercially sensitive"})
    await choose(workspace, "Parking", "Remove", {})
    await choose(workspace, "Flu clinics", "Move up")
    paper = "Rota: https://files.example/rota"
    await choose(workspace, "Flu clinics", "Edit", {"title": "Flu jabs", "minutes": "20", "papers": paper})
    await choose(workspace, "Any other business", "Edit", {"presenter": LEAD})
    rows = [row["text"]["text"] for row in list_rows(workspace)]
    assert rows[0] == "*1. Welcome and apologies*"
    assert find_row(workspace, "Flu")["text"]["text"].endswith(". Flu jabs*\n20 min")
    assert "https://files.example/rota" in json.dumps(workspace.slack.view(SECRETARY))
    assert [row.split(". ", 1)[1].split("*")[0] for row in rows[-4:]] == [
        "Flu jabs",
        "Winter pressures",
        "Contract dispute",
        "Any other business",
    ]
    assert rows[-2] == f"*{len(rows) - 1}. Contract dispute*\nPart II (confidential)\nCommercially sensitive"
    await send_and_agree(workspace, "Agenda and papers")
    await workspace.slack.command(GP, CHANNEL, "/quorate agenda")
    page = json.dumps(workspace.slack.view(GP))
    assert all(text in page for text in ("Part II (confidential)", "20 min", "agenda.add"))
    assert not any(text in page for text in ("agenda.edit", "agenda.add-items", "agenda.send"))


async def test_an_item_that_moves_to_part_two_leaves_every_agenda_that_was_posted(workspace):
    await called(workspace)
    await open_editor(workspace)
    await workspace.slack.press_view(SECRETARY, "agenda.add-items")
    await submit_and_accept(workspace.slack, SECRETARY, {"titles": "Contract dispute"})
    await send_and_agree(workspace)
    await choose(workspace, "Flu clinics", "Move up")
    await workspace.slack.press_view(SECRETARY, "agenda.send")
    for title in ("Agenda updated", "Agenda updated"):
        await choose(workspace, "Winter pressures", "Move up")
        await workspace.slack.press_view(SECRETARY, "agenda.send")
        assert "Update sent." in words(workspace.slack.view(SECRETARY))
        await workspace.said(title)
    await choose(workspace, "Contract dispute", "Move to Part II", {"reason": "Commercially sensitive"})
    await workspace.until(
        lambda: "Contract dispute" not in json.dumps(workspace.slack.messages(CHANNEL, GP)), "the title to go"
    )


async def test_a_removal_that_is_not_allowed_is_refused_before_it_is_confirmed(workspace):
    await called(workspace)
    await open_editor(workspace)
    await send_and_agree(workspace)
    await choose(workspace, "Flu clinics", "Remove")
    assert workspace.slack.view(SECRETARY)["callback_id"] == "page.agenda"
    assert "Only those who agree the agenda can remove" in words(workspace.slack.view(SECRETARY))


def list_buttons(workspace, person):
    shown = controls(workspace.slack.view(person)["blocks"])
    return [control["text"]["text"] for control in shown if control["type"] == "button"]


async def test_each_reader_has_a_few_buttons_with_their_next_step_first(workspace):
    await called(workspace)
    for person in (SECRETARY, LEAD, GP):
        await workspace.slack.command(person, CHANNEL, "/quorate agenda")
        assert "No paper" not in words(workspace.slack.view(person))
    assert list_buttons(workspace, SECRETARY) == ["Send agenda", "Add items", "Add papers"]
    assert list_buttons(workspace, LEAD) == ["Agree agenda", "Add items", "Add papers"]
    assert list_buttons(workspace, GP) == ["Nothing to declare", "Add item", "I’m away", "Download"]


async def test_adding_a_paper_leads_back_to_the_same_screen(workspace):
    await called(workspace)
    await open_editor(workspace)
    await workspace.slack.press_view(SECRETARY, "agenda.send")
    item = list_choices(workspace, "Flu")["Edit"].partition("|")[2]
    await workspace.slack.press_view(SECRETARY, "agenda.paper")
    await workspace.slack.press_view(SECRETARY, "agenda.paper-link")
    await workspace.slack.submit(SECRETARY, {"item": item, "title": "Rota", "link": "https://files.example/rota"})
    assert all(text in words(workspace.slack.view(SECRETARY)) for text in ("Paper added", "Awaiting agreement"))
    assert "Edit" in list_choices(workspace, "Flu")


async def test_marking_an_open_item_confidential_needs_a_reason(workspace):
    await called(workspace)
    await open_editor(workspace)
    item = list_choices(workspace, "Flu")["Edit"].partition("|")[2]
    await workspace.slack.press_view(SECRETARY, "agenda.confidential")
    assert list((await workspace.slack.submit(SECRETARY, {"item": item})).errors) == ["reason"]


async def test_an_earlier_releases_button_for_sending_papers_sends_an_update(workspace):
    await called(workspace)
    await open_editor(workspace)
    await send_and_agree(workspace)
    await choose(workspace, "Flu clinics", "Edit", {"papers": "Rota: https://files.example/rota"})
    screen = Console(workspace.slack, SECRETARY, CHANNEL)
    screen.show_earlier_page(button("agenda.papers-out", "Send papers", screen.view["private_metadata"]))
    await screen.press("agenda.papers-out")
    assert "files.example/rota" in json.dumps(await workspace.said("Agenda and papers"))
