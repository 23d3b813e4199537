"""Guests for a whole meeting: told, let in to the agenda, without a vote; and named from elsewhere, for the minutes."""

from bot.services.agenda.guests import Invite, invite
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.attendance import InviteGuest, NoteOthers, guest_key, invite_guest, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_roles import load_meeting, roles_at
from bot.text import words
from bot.views.meetings.quorum import presence
from storage.facts import Person, PresenceState
from tests.support.services.meeting_world import HELD, LEAD, begun, called, here, look, matters
from tests.support.services.world import PEOPLE, TEAM, refused

VISITOR, OTHER_VISITOR = "U61", "U62"
ANN = "Ann Lee, Age Cymru"
SAY = words()


async def known(world, *people):
    for one in people:
        await world.do(remember_person, RememberPerson, one, person=Person(team=TEAM, id=one, name=f"Guest {one}"))


async def guest(world, meeting, by=LEAD, **who):
    return await world.do(invite_guest, InviteGuest, by, meeting=meeting, **who)


async def said(world, meeting):
    return " ".join(presence(await look(world, meeting), SAY))


async def roles(world, meeting, person):
    return await world.look(lambda tx: roles_at(tx, load_meeting(tx, meeting, lock=False), person))


async def test_a_guest_is_invited_to_a_meeting_that_has_no_agenda_yet_and_told(either):
    await known(either, VISITOR)
    meeting = (await either.look(lambda tx: tx.meetings(either.body)))[0].id
    assert await matters(either, meeting) == []
    assert (await guest(either, meeting, person=VISITOR)).person == VISITOR
    assert [one["to"] for one in await either.parcels("invited-to-all")] == [VISITOR]
    assert "attendee" in await roles(either, meeting, VISITOR)
    assert "Guests expected" in await said(either, meeting)


async def test_a_guest_for_one_item_is_no_guest_of_the_whole_meeting(world):
    await known(world, VISITOR)
    meeting = await begun(world)
    await world.do(invite, Invite, LEAD, item=(await matters(world, meeting))[0].id, person=VISITOR)
    await here(world, meeting, VISITOR)
    assert await roles(world, meeting, VISITOR) == {"invited"}


async def test_the_minutes_say_which_guests_came_and_which_did_not(either):
    await known(either, VISITOR, OTHER_VISITOR)
    meeting = await called(either)
    for who in (VISITOR, OTHER_VISITOR):
        await guest(either, meeting, person=who)
    await guest(either, meeting, name=ANN)
    either.now = HELD
    await either.do(begin, Begin, LEAD, meeting=meeting)
    await here(either, meeting, VISITOR)
    seats = {guest_key(ANN): "present"}
    await either.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=seats)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, taken=True)
    told = await said(either, meeting)
    assert ANN in told.partition("In attendance: ")[2].partition(".")[0]
    states = {one.person: one.state for one in (await look(either, meeting)).presences if not one.seat}
    assert states == {
        VISITOR: PresenceState.ATTENDING,
        ANN: PresenceState.ATTENDING,
        OTHER_VISITOR: PresenceState.EXPECTED,
    }
    assert "Invited but absent" in told


async def test_somebody_from_elsewhere_who_is_named_during_the_meeting_has_come(world):
    meeting = await begun(world)
    await guest(world, meeting, name=ANN)
    assert f"In attendance: {ANN}" in await said(world, meeting)


async def test_members_need_no_invitation_a_name_is_needed_and_only_some_invite(world):
    meeting = await called(world)
    refused(await guest(world, meeting, person=PEOPLE["gp"]), "needs-no-invitation", "3.1.2")
    assert isinstance(await guest(world, meeting, name=" "), FieldErrors)
    refused(await guest(world, meeting, PEOPLE["gp"], name=ANN), "not-inviting", "3.1.2")
