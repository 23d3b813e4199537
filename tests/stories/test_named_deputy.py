"""A member names a deputy, goes away, replaces a vote and comes back: in Slack, and on the web page."""

from bot.services.meetings.attendance import guest_key
from bot.services.participants.attendance import load_attendance_list
from tests.stories.helpers.away import CHAIR, DEPUTY, HOLDER, MEMBER, away
from tests.support.databases import sqlite_url
from tests.support.outside.phone import Phone
from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, open_workspace, shown

__all__ = ["away"]
SECRETARY = "U0SECRETARY"


async def read_home(away, user):
    return str(await away.slack.home(user))


async def test_a_member_names_a_deputy_goes_away_and_comes_back(away):
    workspace = away.workspace
    await away.enter(MEMBER, "/alternate")
    assert away.slack.view(MEMBER)["title"] == "Name your deputy"
    await away.send(MEMBER, person=DEPUTY)
    await workspace.answer(DEPUTY, "Will you be Siân Maddocks’s deputy?", "mandate.accept")
    await workspace.told(MEMBER, "Dr Ffion Morris is your named deputy")
    assert "Named deputy: Dr Ffion Morris" in await read_home(away, MEMBER)
    assert "Named deputy for Siân Maddocks" in await read_home(away, DEPUTY)
    await away.enter(MEMBER, "/apologies")
    assert away.presets(MEMBER)[1:] == [away.targets["meeting"], "deputy"]
    await away.choose(MEMBER, miss="period")
    await away.send(MEMBER)
    await workspace.answer(DEPUTY, "Your vote is needed", "vote.for")
    await workspace.answer(MEMBER, "Dr Ffion Morris voted For on your behalf", "vote.change")
    await workspace.until(lambda: "vote.against" in str(list_dms(away.slack, MEMBER)[-1]), "the vote buttons")
    await workspace.answer(MEMBER, "voted For on your behalf", "vote.against")
    await workspace.told(MEMBER, "You voted Against")
    await workspace.told(DEPUTY, "own vote has replaced it")
    assert "Dr Ffion Morris is covering for you" in await read_home(away, MEMBER)
    await away.slack.press_view(MEMBER, "away.back", home=True)
    await workspace.told(DEPUTY, "You’re no longer deputising")
    assert "covering for you" not in await read_home(away, MEMBER)

    await away.enter(SECRETARY, "absence.record BODY")
    await away.send(SECRETARY, member=MEMBER, reason="In hospital")
    report = await workspace.told(CHAIR, "Mair Hopkin has recorded that Siân Maddocks is away")
    assert ("hospital" in shown(report), "hospital" in report["text"]) == (True, False)


async def test_commands_fill_in_the_form_and_do_nothing_until_it_is_sent(away):
    for typed in ("@Bethan against", f"<@{HOLDER}|bethan> against", f"{away.decision.ref} bethan rowlands against"):
        await away.enter(MEMBER, f"/proxy {typed}")
        presets = [
            away.fields(MEMBER)[name]["element"]["initial_option"]["value"] for name in ("holder", "instruction")
        ]
        assert (away.presets(MEMBER)[1], presets) == (away.targets["vote"], [HOLDER, "against"]), typed
    assert await away.stored() == {}
    await away.send(MEMBER)
    await away.enter(MEMBER, "/acting")
    assert "Cancel proxy" in str(await away.confirmed(MEMBER, "Your proxy: Bethan Rowlands"))
    await away.enter(MEMBER, "/deputy @Ffion")
    await away.send(MEMBER)
    await away.workspace.answer(DEPUTY, "Will you be Siân Maddocks’s deputy?", "mandate.accept")
    assert (await away.stored())["deputies"] == [(MEMBER, DEPUTY, "accepted")]


async def test_an_absence_is_recorded_and_ended_by_command(away):
    workspace, slack = away.workspace, away.slack
    await away.enter(MEMBER, "/deputy")
    await away.send(MEMBER, person=DEPUTY)
    await workspace.answer(DEPUTY, "Will you be", "mandate.accept")
    await away.enter(CHAIR, "/away @Siân")
    assert away.presets(CHAIR)[2] == "proxy"
    await away.enter(SECRETARY, "/away @Siân until 8 Dec")
    await away.send(SECRETARY, reason="Unwell")
    await workspace.told(MEMBER, "24 Nov to 8 Dec")
    assert "You’re voting on behalf of" in await read_home(away, DEPUTY)
    assert str((await slack.command(SECRETARY, CHANNEL, "/quorate members")).as_json()["blocks"]).count(DEPUTY) == 1
    for typed in ("back", "I’m back", "Rwy’n ôl"):
        await away.enter(MEMBER, f"/{typed}")
        listed = [message for message in slack.messages(CHANNEL, MEMBER) if message["ephemeral"]][-1]
        assert "away.back" in slack.actions(listed), typed
    await slack.press(MEMBER, CHANNEL, listed["ts"], "away.back")
    assert not slack.actions(await workspace.told(MEMBER, "You’ve since said that you’re back"))
    await workspace.shown_privately(MEMBER, "You’re recorded as back.")


async def test_a_member_can_still_come_back_from_the_message_after_their_deputy_declines(away):
    workspace = away.workspace
    await away.enter(MEMBER, "/deputy")
    await away.send(MEMBER, person=DEPUTY)
    await workspace.answer(DEPUTY, "Will you be", "mandate.accept")
    await away.enter(SECRETARY, "/away @Siân until 8 Dec")
    await away.send(SECRETARY, reason="Unwell")
    await workspace.answer(DEPUTY, "You’re deputising for Siân", "mandate.decline")
    await workspace.answer(MEMBER, "No one will deputise", "away.back")
    await workspace.told(MEMBER, "You’ve since said that you’re back")
    assert "recorded as away" not in await read_home(away, MEMBER)


async def test_a_member_with_no_deputy_ends_a_recorded_absence_and_keeps_their_own_apologies(away):
    await away.enter(MEMBER, "/apologies")
    await away.send(MEMBER)
    await away.enter(SECRETARY, "/away @Siân until 20 Feb")
    await away.send(SECRETARY, reason="Unwell")
    assert (await read_home(away, MEMBER)).count("You’ve sent apologies") == 2
    await away.workspace.answer(MEMBER, "No one will deputise", "away.back")
    assert not away.slack.actions(await away.workspace.told(MEMBER, "said that you’re back"))
    home = await read_home(away, MEMBER)  # It lists February's meeting only while the member will miss it.
    assert (home.count("You’ve sent apologies"), "17 Dec" in home, "11 Feb" in home) == (1, True, False)


async def test_either_person_can_end_cover_for_one_vote(away):
    workspace = away.workspace
    await away.enter(MEMBER, "/deputy @Ffion")
    await away.send(MEMBER)
    await workspace.answer(DEPUTY, "Will you be", "mandate.accept")
    await workspace.answer(MEMBER, "will vote on your behalf", "away.cancel")
    await away.enter(MEMBER, "card")
    await away.send(MEMBER)
    await away.enter(DEPUTY, "/acting")
    listed = await workspace.shown_privately(DEPUTY, away.decision.ref)
    await away.slack.press(DEPUTY, CHANNEL, listed["ts"], "away.cancel")
    await workspace.told(MEMBER, "Vote yourself, or ask someone else")
    assert [state for _, _, state in (await away.stored())["deputies"]] == ["ended", "declined"]


async def test_a_member_by_email_does_the_same_on_the_page(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as demo:
        phone = Phone(demo)
        await phone.sign_in()
        await phone.press(next(b for b in phone.page.buttons if "settings" in b.label.lower()))
        await phone.press(next(b for b in phone.page.buttons if "Deputies and proxies" in f"{b.label} {b.attributes}"))
        offered = (await phone.press("Name your deputy")).text
        assert ("Lowri Ellis" in offered, "Anita Desai" in offered) == (True, False)
        await phone.press("Add someone by email")
        await phone.press("Ask deputy", {"Deputy (full name)": "Ann Lee", "Email address": "ann@example.org"})
        deputy = Phone(demo)
        await deputy.sign_in(email="ann@example.org")
        await deputy.press("Respond")
        await deputy.press("Accept")
        await phone.open()
        await phone.press("I’m away")
        await phone.press("Continue", {"What will you miss?": "A longer period"})
        await phone.press("Continue")
        await phone.press("Ask deputy")
        await deputy.open()
        await deputy.press("For")
        assert "Ann Lee voted For on your behalf" in (await phone.open(f"decision/{demo.demo.opened}")).text
        await phone.press("Vote myself")
        assert "You voted Against" in (await phone.press("Against")).text
        assert "Ann Lee is covering for you" in (await phone.open()).text
        await phone.press("I’m back")
        assert "is covering for you" not in (await phone.open()).text


async def open_with_shared_deputy(away):
    for member, name in ((MEMBER, "Siân Maddocks"), ("U0DENTAL", "Huw Bevan")):
        await away.enter(member, "/alternate")
        await away.send(member, person=DEPUTY)
        await away.workspace.answer(DEPUTY, f"Will you be {name}’s deputy?", "mandate.accept")
        await away.workspace.told(member, "is your named deputy")
    await away.workspace.move(to=away.meeting.held_at.isoformat())
    screen = Console(away.slack, SECRETARY, CHANNEL)
    await screen.open()
    return screen


async def test_a_deputy_who_is_named_by_two_members_is_queried_before_the_meeting_starts(away):
    screen = await open_with_shared_deputy(away)
    assert [*screen.options("present.0"), *screen.options("present.1")].count("Dr Ffion Morris") == 1
    await screen.choose("present.0", ["lead", "Ffion"])
    assert "Is Dr Ffion Morris deputising" in await screen.submit()
    assert await away.query(lambda tx: tx.sitting_now(away.body.id)) is None
    await screen.submit(**{f"cover.{DEPUTY}": "optometry"})
    assert await away.query(lambda tx: tx.present_seats(away.meeting.id)) == {"lead": CHAIR, "optometry": DEPUTY}


async def test_a_secretary_who_deputises_has_one_line_for_arriving_and_leaving(away):
    await away.enter(MEMBER, "/apologies")
    await away.choose(MEMBER, cover="deputy")
    await away.send(MEMBER, person=SECRETARY)
    await away.workspace.answer(SECRETARY, "Siân Maddocks", "mandate.accept")
    await away.workspace.move(to=away.meeting.held_at.isoformat())
    screen = Console(away.slack, CHAIR, CHANNEL)
    await screen.start("lead", "gp")
    for ticks, places in (([guest_key(SECRETARY)], {"optometry", SECRETARY}), ([], set())):
        await screen.press("meeting.attendance")
        (line,) = (label for label in screen.options("present") if "Mair Hopkin" in label)
        assert "(deputy)" in line
        await screen.submit(present=["lead", "gp", *ticks], why="moved")
        present = await away.query(lambda tx: load_attendance_list(tx, away.meeting.id).present)
        assert present.keys() == {"lead", "gp", *places}


async def test_a_refused_deputy_does_not_hide_that_the_meeting_started(away):
    screen = await open_with_shared_deputy(away)
    await screen.press("console.others")
    await screen.choose("present.0", ["lead", "gp"])
    text = await screen.submit(deputy="U0GP", absent="dental")
    assert "The meeting has started, but not everyone" in text
    assert "Nothing was recorded" not in text


async def test_a_refused_deputy_does_not_hide_that_other_attendance_was_saved(away):
    await away.enter(MEMBER, "/apologies")
    await away.choose(MEMBER, cover="deputy")
    await away.send(MEMBER, person=DEPUTY)
    await away.workspace.answer(DEPUTY, "Siân Maddocks", "mandate.accept")
    await away.workspace.move(to=away.meeting.held_at.isoformat())
    screen, chair = (Console(away.slack, user, CHANNEL) for user in (SECRETARY, CHAIR))
    await screen.start("lead", "gp")
    await screen.press("meeting.attendance")
    await away.enter(CHAIR, "meeting.acting MEETING")
    await chair.submit(seat="dental", person=DEPUTY)
    ticked = [option["value"] for option in screen.field("present")["element"]["initial_options"]]
    text = await screen.submit(present=[*ticked, "nursing", "Ffion"])
    assert "Attendance saved, but not everyone" in text
    assert "Dr Ffion Morris is already deputising for Huw Bevan" in text
