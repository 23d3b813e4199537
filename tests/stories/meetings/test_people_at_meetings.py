"""Who is at a meeting, as people live it: those who come, deputies, guests, and whoever presides."""

from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from storage.facts import Act
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import (
    GP,
    GUEST,
    LEAD,
    MANAGER,
    THERE,
    begun,
    called,
    confirmed,
    console,
    fill_in,
    words,
    workspace,
)
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_only_what_was_changed_in_the_list_of_who_is_here_is_noted(workspace):
    await begun(workspace)
    await workspace.slack.press_view(LEAD, "meeting.attendance")
    await workspace.slack.command("U0MEDICINES", CHANNEL, "/quorate here")
    outcome = await workspace.slack.submit(
        LEAD, {"present": ["lead", *THERE[1:], "third-sector"], "apologies": ["third-sector"]}
    )
    assert "Present or Apologies for Eluned Prosser, Third Sector" in outcome.errors["apologies"]
    outcome = await workspace.slack.submit(
        LEAD, {"present": ["lead", *THERE[1:]], "apologies": ["third-sector"], "why": "moved"}
    )
    assert outcome.errors == {}
    said = words(workspace.slack.view(LEAD))
    assert "7 present" in said  # the Lead, five who stayed, and the one who came while the form was open
    assert "Apologies: " in (await workspace.said("Left: "))["text"]


async def test_an_attendance_form_with_a_list_that_is_no_longer_read_is_out_of_date(workspace):
    await begun(workspace)
    await workspace.slack.press_view(LEAD, "meeting.attendance")
    blocks = workspace.slack.stage.modals.top(LEAD).given["blocks"]
    apologies = next(block for block in blocks if block["block_id"] == "apologies")
    blocks[:] = [block for block in blocks if block["block_id"] != "why"]
    blocks.append({**apologies, "block_id": "never_there"})  # A form from before the upgrade has this list.
    answer = await workspace.slack.submit(LEAD, {"present": ["lead", *THERE[1:]], "never_there": list(THERE[:2])})
    assert "this form is out of date" in str(answer.errors)


async def test_a_deputy_counts_and_somebody_else_presides(workspace):
    await begun(workspace)
    await workspace.slack.press_view(LEAD, "meeting.attendance")
    said = await fill_in(workspace, "meeting.acting", {"seat": "medicines", "person": "U0ALTERNATE1"})
    assert "8 present" in said
    await console(workspace).go_to("Flu clinics")
    assert console(workspace).title.endswith(". Flu clinics")
    said = await fill_in(workspace, "meeting.preside", {"seat": "gp"})
    assert "shows who is in the chair" in said
    assert "In the chair: " in (await workspace.said("Present as deputy"))["text"]
    await workspace.slack.command("U0THIRDSECTOR", CHANNEL, "/quorate here")
    assert workspace.slack.messages(CHANNEL, "U0THIRDSECTOR")[-1]["text"] == "You’re marked as present."
    await workspace.slack.press("U0DENTAL", CHANNEL, (await workspace.said("Present as deputy"))["ts"], "meeting.leave")
    await workspace.said("Left: ")


async def test_a_guest_is_invited_for_one_item_and_has_no_vote(workspace):
    await called(workspace)
    await workspace.slack.command(GP, CHANNEL, "/quorate invite")
    assert "Only those who take the chair or set the agenda can invite" in words(workspace.slack.view(GP))
    await workspace.slack.command(LEAD, CHANNEL, "/quorate invite")
    field = workspace.slack.view(LEAD)["blocks"][2]["element"]
    item = next(one["value"] for one in field["options"] if one["text"]["text"] == "Flu clinics")
    outcome = await workspace.slack.submit(LEAD, {"item": item, "person": GUEST})
    assert outcome.errors == {}
    await confirmed(workspace, LEAD, "Invitation sent.")
    asked = await workspace.told(GUEST, "but not vote or count towards the quorum")
    await workspace.slack.press(GUEST, workspace.slack.dm_channel(GUEST), asked["ts"], "agenda.show")
    assert "Invited for this item" in words(workspace.slack.view(GUEST))


async def test_in_ones_messages_it_is_asked_which_bodys_meeting_is_meant(workspace):
    """The Lead sits on the planning group too, and both have a meeting ahead."""
    dm = workspace.slack.dm_channel(LEAD)
    await workspace.slack.command(LEAD, dm, "/quorate agenda")
    asked = workspace.slack.messages(dm, LEAD)[-1]
    assert asked["text"] == "Which meeting?"
    offered = [block for block in asked["blocks"] if "accessory" in block]
    assert len(offered) > 1
    (cluster,) = [one for one in offered if "Rhydfelin Cluster meeting, " in one["text"]["text"]]
    await workspace.slack.press(LEAD, dm, asked["ts"], "agenda.show", block_id=cluster["block_id"])
    assert "Rhydfelin Cluster meeting, " in words(workspace.slack.view(LEAD))


async def test_the_chair_agrees_to_a_late_item_and_sends_the_minutes_from_the_page_of_the_meeting(workspace):
    await begun(workspace)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await workspace.slack.press_view(LEAD, "agenda.agree")
    await workspace.answer(MANAGER, "Agree the agenda", "agenda.agree")
    await workspace.said("Agenda agreed")
    while workspace.slack.view(LEAD):
        await workspace.slack.close(LEAD)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate run")
    await workspace.slack.press_view(LEAD, "console.agenda")
    assert "Late items to agree: 1" in await fill_in(workspace, "agenda.add", {"title": "Parking"})
    await workspace.slack.press_view(LEAD, "console.agenda")
    assert "Late, awaiting agreement from " in words(workspace.slack.view(LEAD))
    await workspace.slack.press_view(LEAD, "agenda.agree")
    await workspace.until(lambda: "have been asked" in words(workspace.slack.view(LEAD)), "the answer on the page")
    assert "Late, awaiting agreement from Bethan Rowlands: Parking" in words(workspace.slack.view(LEAD))
    await workspace.slack.close(LEAD)
    await fill_in(workspace, "meeting.close", {"confirmed": "yes"})
    await workspace.slack.press_view(LEAD, "correct.open")
    said = await fill_in(workspace, "minutes.notes", {})
    assert "Notes saved." in said
    assert "minutes.send" in said


async def test_a_deputy_who_arrives_late_can_be_ticked_in_the_attendance_list(workspace):
    await begun(workspace)
    await workspace.slack.press_view(LEAD, "meeting.attendance")
    ident = workspace.slack.view(LEAD)["private_metadata"]
    meeting = await read_store(workspace, lambda tx: tx.meeting(ident))
    await console(workspace).open()
    store, team = workspace.demo.bot.store, meeting.team
    naming = NameAlternate(
        act=Act(team=team, person="U0MEDICINES"), body=meeting.body, person=GUEST, scope="meeting", meeting=meeting.id
    )
    given = await store.run(name_alternate, naming)
    await store.run(answer_mandate, AnswerMandate(act=Act(team=team, person=GUEST), mandate=given.mandate, accept=True))
    said = await fill_in(workspace, "meeting.attendance", {"present": ["lead", *THERE, f"arriving.medicines:{GUEST}"]})
    assert "8 present" in said
    assert (await read_store(workspace, lambda tx: tx.present_seats(meeting.id)))["medicines"] == GUEST
