"""A meeting from its notice to its minutes, as people live it: forms, one page to run it from, one panel for all."""

from datetime import timedelta

from bot.terms.countries import bank_holidays
from tests.support.simulated import list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import (
    GP,
    LEAD,
    MANAGER,
    SECRETARY,
    begun,
    called,
    confirmed,
    console,
    day,
    fill_in,
    words,
    workspace,
)
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_the_notice_reaches_everyone_and_opens_the_away_form(workspace):
    notice = await called(workspace)
    assert "Winter pressures" in notice["text"]
    assert "You’re invited to suggest agenda items." in notice["text"]
    await workspace.told(GP, "Additional meeting on ")
    await workspace.slack.press(GP, CHANNEL, notice["ts"], "away.open")
    assert "Sends your apologies" in words(workspace.slack.view(GP))
    for verb in ("coming", "nothing"):
        await workspace.slack.command("U0AHP", CHANNEL, f"/quorate {verb}")
        assert "Meeting: Rhydfelin Cluster, " in workspace.slack.messages(CHANNEL, "U0AHP")[-1]["text"]
    await workspace.slack.command("U0FINANCE", CHANNEL, "/quorate meeting")
    assert "Additional meeting" in workspace.slack.messages(CHANNEL, "U0FINANCE")[-1]["text"]


async def test_run_opens_the_latest_meeting_to_write_up_and_lists_the_others(workspace):
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 60)}T14:00:00+00:00")
    assert "If so, start it now" in await console(workspace).open()
    latest = workspace.slack.view(LEAD)["private_metadata"]
    others = await workspace.shown_privately(LEAD, "Other meetings to write up")
    await workspace.slack.close(LEAD)
    await workspace.slack.press(LEAD, CHANNEL, others["ts"], "meeting.run")
    assert workspace.slack.view(LEAD)["private_metadata"] != latest
    await console(workspace).start("lead", "gp")
    assert await read_store(workspace, lambda tx: any(tx.sitting_now(body.id) for body in tx.bodies()))


async def test_the_form_of_a_meeting_stays_about_the_channels_body_and_knows_bank_holidays(workspace):
    """The Lead belongs to another body too."""
    await workspace.slack.command(LEAD, CHANNEL, "/quorate meeting new")
    await workspace.slack.press_view(LEAD, "call.kind", "additional")
    good_friday = next(one for one in sorted(bank_holidays("Wales", workspace.now.year + 1)) if one.weekday() == 4)
    await workspace.slack.press_view(LEAD, "call.date", good_friday.isoformat())
    form = workspace.slack.view(LEAD)
    assert "is a public holiday." in words(form)
    assert "body" not in [block.get("block_id") for block in form["blocks"]]


async def test_the_agenda_is_set_by_two_and_a_late_item_waits_for_them(workspace):
    await called(workspace)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate agenda")
    assert "Declarations of interest" in words(workspace.slack.view(LEAD))
    await workspace.slack.press_view(LEAD, "agenda.agree")
    asked = await workspace.told(MANAGER, "Agree the agenda")
    await workspace.slack.press(MANAGER, workspace.slack.dm_channel(MANAGER), asked["ts"], "agenda.agree")
    assert "Flu clinics" in (await workspace.said("Agenda agreed"))["text"]
    await workspace.slack.command(GP, CHANNEL, "/quorate agenda")
    await workspace.slack.press_view(GP, "agenda.add")
    await workspace.slack.submit(GP, {"title": "Parking", "papers": "https://example.org/parking"})
    await confirmed(workspace, GP, "Late item sent for agreement")
    await workspace.answer(LEAD, "Late item needs your agreement", "agenda.leave-out")
    await workspace.told(GP, "is not on the agenda")


async def test_a_meeting_is_run_from_one_page_and_everybody_sees_the_panel(workspace):
    await begun(workspace)
    assert "Quorate, 7 present" in words(workspace.slack.view(LEAD))
    await console(workspace).next_item("Nothing to declare.")
    said = await console(workspace).put_in_full("That we hold them.", title="Flu clinics", **{"class": "ordinary"})
    assert "0 of 7 have voted" in said
    card = await workspace.until(
        lambda: next((m for m in workspace.cards() if "Flu clinics" in m["text"]), None), "the card"
    )
    for user in (LEAD, GP, "U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0NURSING", "U0AHP"):
        await workspace.slack.press(user, CHANNEL, card["ts"], "vote.for")
    await workspace.slack.press("U0MEDICINES", CHANNEL, card["ts"], "vote.for")
    await workspace.told("U0MEDICINES", "Only members recorded as present can vote at the meeting")
    await workspace.told("U0MEDICINES", "If someone is attending in your place, ask the secretary")
    await workspace.said("7 votes so far")
    await console(workspace).close_vote()
    await workspace.said("Carried")
    await console(workspace).next_item("Carried by all.")
    await fill_in(workspace, "meeting.action", {"words": "Book the hall", "owner": GP, "due": day(workspace, 12)})
    await workspace.told(GP, "Book the hall")
    await workspace.slack.press_view(LEAD, "meeting.close")
    await workspace.slack.close(LEAD)
    said = await fill_in(workspace, "meeting.close", {"confirmed": "yes"})
    assert "Meeting closed." in said
    await nothing_more_to_do_before_it(workspace)
    await what_came_of_it(workspace)
    await minutes_and_actions(workspace)


async def nothing_more_to_do_before_it(workspace):
    """The notice in the channel and those to members have lost their buttons."""
    for where in (CHANNEL, workspace.slack.dm_channel(GP)):

        def over(where=where):
            notice = next(m for m in workspace.slack.messages(where, GP) if "Additional meeting on" in m["text"])
            return workspace.slack.actions(notice) == ["minutes.show"]

        await workspace.until(over, f"the notice without its buttons in {where}")


async def what_came_of_it(workspace):
    """The channel reads it in short, without a file; the secretary downloads the minutes from her request."""
    short = await workspace.said("Meeting summary")
    assert "Flu clinics" in str(short["blocks"])
    assert workspace.slack.actions(short) == ["file.ask", "minutes.show"]

    def brought():
        return [one["files"] for one in list_dms(workspace.slack, SECRETARY) if one["files"]]

    request = await workspace.told(SECRETARY, "Check and send the draft minutes")
    await workspace.move(seconds=1, settle=True)
    assert brought() == []
    await workspace.slack.press(SECRETARY, workspace.slack.dm_channel(SECRETARY), request["ts"], "file.ask")
    assert (await workspace.slack.submit(SECRETARY, {})).errors == {}
    ((file,),) = await workspace.until(brought, "the minutes as a file")
    assert "minutes" in file["name"]
    assert file["name"].endswith(".docx")
    assert not any(one["files"] for one in workspace.slack.messages(CHANNEL, LEAD))


async def minutes_and_actions(workspace):
    """The secretary sends the draft, a member corrects it, and the action shows when it is late."""
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.send")
    draft = await workspace.told(GP, "Check the draft minutes")
    await workspace.slack.press(GP, workspace.slack.dm_channel(GP), draft["ts"], "minutes.show")
    shown = words(workspace.slack.view(GP))
    assert all(said in shown for said in ("Nothing to declare.", "Carried by all.", "Book the hall", "Not reached"))
    await workspace.slack.press_view(GP, "minutes.correct")
    await workspace.slack.submit(GP, {"words": "I came at half past two."})
    await workspace.told(SECRETARY, "Correction to the draft minutes")
    await workspace.advance(timedelta(days=4))
    await workspace.slack.command(GP, CHANNEL, "/quorate actions")
    assert "⚠️ Overdue: Book the hall" in words(workspace.slack.view(GP))
    await workspace.slack.press_view(GP, "action.done")
    assert "There are no open actions." in words(workspace.slack.view(GP))


async def test_the_page_says_as_of_when_it_stands_and_is_drawn_anew_by_a_tap(workspace):
    await begun(workspace)
    await workspace.slack.command("U0MEDICINES", CHANNEL, "/quorate here")
    assert "7 present" in words(workspace.slack.view(LEAD))
    assert "Updated 2pm" in words(workspace.slack.view(LEAD))
    await workspace.slack.press_view(LEAD, "meeting.attendance")
    await workspace.slack.submit(LEAD, {})
    assert "8 present" in words(workspace.slack.view(LEAD))


async def test_of_two_who_must_agree_the_second_stands_the_meeting_down(workspace):
    await workspace.slack.command("U0DIRECTOROFPUBLICHEALTH", "C0PCPG", "/quorate agenda")
    await workspace.slack.press_view("U0DIRECTOROFPUBLICHEALTH", "meeting.stand-down")
    await workspace.slack.submit("U0DIRECTOROFPUBLICHEALTH", {"reason": "Snow"})
    asked = await workspace.told("U0COUNTYDIRECTOR", "agree to cancel")
    dm = workspace.slack.dm_channel("U0COUNTYDIRECTOR")
    await workspace.slack.press("U0COUNTYDIRECTOR", dm, asked["ts"], "meeting.agree-stand-down")
    await workspace.told("U0SENIORNURSE", "Meeting cancelled")


async def test_a_sum_put_to_a_meeting_as_an_ordinary_matter_is_asked_about_and_nothing_typed_is_lost(workspace):
    await begun(workspace)
    await console(workspace).next_item()
    facts = {"title": "A fridge", "text": "That we buy a fridge for £2,400.", "class": "ordinary"}
    await console(workspace).put_in_full(**facts, consensus="agreed")
    assert "“£2,400”. Does this involve spending?" in words(workspace.slack.view(LEAD))
    await workspace.slack.submit(LEAD, {"class": "financial", "amount": "2,400", "money": "some"})
    assert workspace.slack.view(LEAD)["callback_id"] == "meeting.run"
    await workspace.move(seconds=2 * 3600)  # The meeting is still open, so its messages come after two hours.
    await workspace.said("Carried, not yet final: A fridge, £2,400")
    await workspace.told("U0SIGNATORY", "A fridge")
    assert not any("A fridge" in card["text"] for card in workspace.cards())


async def test_after_a_ratification_the_page_is_there_again_and_does_not_ask_for_it_twice(workspace):
    for user in ("U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MENTALHEALTH", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.tap(user, "vote.for")
    await begun(workspace)
    await console(workspace).go_to("For ratification")
    assert console(workspace).field("ratification") is None
    await console(workspace).submit(interests="none")
    assert "Recorded as ratified." in await console(workspace).submit(ratification="consensus")
    assert console(workspace).field("ratification") is None


async def test_a_motion_keeps_its_items_papers_unless_its_details_are_changed(workspace):
    link = "https://example.org/parking"
    await begun(workspace)
    await console(workspace).next_item("Nothing to declare.")
    await workspace.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await workspace.slack.press_view(LEAD, "agenda.add")
    await workspace.slack.submit(LEAD, {"title": "Parking", "papers": link})
    await workspace.slack.command(LEAD, CHANNEL, "/quorate run")
    await console(workspace).go_to("Parking")
    await console(workspace).put("That it is free.")
    decisions = await read_store(workspace, lambda tx: tx.decisions(limit=20))
    assert [decision.papers for decision in decisions if decision.title == "That it is free"] == [link]


async def test_a_motions_details_keep_the_other_answers_and_reach_its_record(workspace):
    await begun(workspace)
    chair = console(workspace)
    await chair.next_item()
    await chair.submit(text="That we hold them.")
    await chair.choose("how", "agreed")
    await chair.press("console.supporters")
    await chair.choose("proposed_by", "Huw Bevan")
    await chair.press("console.details")
    await chair.submit(
        title="Clinics", papers="https://example.org/flu", looked_at="The survey", **{"class": "ordinary"}
    )
    decisions = await read_store(workspace, lambda tx: tx.decisions(limit=20))
    (motion,) = (decision for decision in decisions if decision.title == "Clinics")
    tabled = await read_store(workspace, lambda tx: tx.tabled(motion.id))
    assert (motion.papers, tabled.looked_at) == ("https://example.org/flu", "The survey")
    assert (tabled.agreed, tabled.supported_by) == (True, "U0DENTAL")
