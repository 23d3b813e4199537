"""What officers are told before and after a meeting: the quorum, proxy votes and the decisions to ratify."""

from datetime import timedelta

import pytest

from bot.message_loading import load_message_data
from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.meeting import meeting_brief
from bot.services.meetings.ratification_outcomes import PendingQuery, find_pending
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.reminders.meeting_reminders import TellOfMeetings, tell_of_meetings
from bot.text import words
from bot.views.confidential_messages import render_to_keep
from bot.views.emails import write_text
from bot.views.meetings.pages import agenda
from bot.views.messages import render
from storage.facts import Act, OutboxMessage, PresenceState
from tests.services.agenda.helpers.next_agenda import agree_agenda
from tests.services.duties.owing import owed
from tests.services.meetings.helpers.meeting_others import COUNCIL, FINANCE, partners
from tests.services.meetings.helpers.ratification_interests import item_of
from tests.services.meetings.helpers.ratification_roll import give_proxies
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, called, here
from tests.support.services.meetings.following import carried, prompted, ratifies
from tests.support.services.meetings.proxy_world import GP, instruct, plan
from tests.support.services.meetings.roll import name_deputy, rule_out
from tests.support.services.reminded import jumps_to, london
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY, TEAM
from tests.support.views.reading import buttons, read

LEAD = PEOPLE["lead"]
KINDS = ("ratification-notice", "ratification-prompt")
QUORATE = "The absences so far leave a quorum."


async def read_forecast(world, meeting, reader=LEAD) -> str:
    """Return the forecast, which must be the same in the reminder, the agenda's message and its page."""
    brief = await world.ask(meeting_brief, MeetingQuery, reader, meeting=meeting, reader=reader)
    screens = [render(kind, brief, {}, (words(),)).blocks for kind in ("meeting-tomorrow", "agenda")]
    (forecast,) = {
        " ".join(
            line.strip()
            for line in read(blocks)
            if "absences so far" in line or "As things stand" in line or "note who agrees" in line
        )
        for blocks in (*screens, agenda(brief, words())["blocks"])
    }
    return forecast


@pytest.mark.parametrize(("away", "partner"), [(COUNCIL, "City Council"), (FINANCE, "Clinical Commissioning Group")])
async def test_a_partnership_has_no_quorum_while_one_partner_is_away(world, away, partner):
    """Clause 4.2 needs a voting representative of each partner, however many others attend."""
    meeting, _ = await partners(world)
    await here(world, meeting, away, PresenceState.APOLOGIES)
    forecast = await read_forecast(world, meeting, SECRETARY)
    assert "will not be quorate" in forecast
    assert f"not met for {partner}" in forecast


async def test_an_emailed_agenda_tells_only_officers_and_names_no_confidential_item(world):
    meeting, *items = await plan(world)
    secret, public = await world.look(lambda tx: [tx.item(item).title for item in items])
    await instruct(world, meeting, dict.fromkeys(items, "for"))
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=items[0], reason="Staffing")
    for reader in (LEAD, GP):
        brief = await world.ask(meeting_brief, MeetingQuery, reader, meeting=meeting, reader=reader)
        email = write_text("agenda", brief, {}, words())
        assert [line in email for line in (QUORATE, f"note who agrees: {public}")] == [reader == LEAD] * 2
        assert secret not in email + render("agenda", brief, {}, (words(),)).text


async def test_officers_are_told_whether_apologies_leave_half_the_members(world):
    meeting = await called(world)
    assert await read_forecast(world, meeting) == ""
    for seat in SEATS[6:]:
        await here(world, meeting, seat, PresenceState.APOLOGIES)
    assert await read_forecast(world, meeting) == QUORATE
    await here(world, meeting, SEATS[5], PresenceState.APOLOGIES)
    for officer in (LEAD, SECRETARY):
        assert "will not be quorate: 5 can attend (6 needed)." in await read_forecast(world, meeting, officer)
    assert await read_forecast(world, meeting, GP) == ""
    await name_deputy(world, meeting, SEATS[5])
    assert await read_forecast(world, meeting) == QUORATE


async def test_a_reminder_that_was_sent_follows_the_apologies_of_someone_who_is_needed(world):
    meeting = await called(world)
    inbox = Inbox(world, "meeting-tomorrow")
    since = world.now
    world.now = HELD - timedelta(days=1)
    act = Act(team=TEAM, person="", request="", via="scheduler")
    await world.store.run(tell_of_meetings, TellOfMeetings(act=act, body=world.body, since=since))
    assert "quor" not in (await inbox.texts(SECRETARY))[-1]
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    assert (
        f"not be quorate. The quorum needs Person {LEAD} or their deputy" in (await inbox.messages(SECRETARY))[-1].text
    )
    await name_deputy(world, meeting, "lead")
    assert QUORATE in (await inbox.texts(SECRETARY))[-1]


@pytest.mark.parametrize("choice", ["for", "against"])
async def test_officers_are_told_which_item_has_a_proxy_vote_but_not_which_way(world, choice):
    meeting, first, _ = await plan(world)
    title = await world.look(lambda tx: tx.item(first).title)
    await instruct(world, meeting, {first: choice})
    assert await read_forecast(world, meeting) == f"{QUORATE} This item has proxy votes, so note who agrees: {title}"
    assert await read_forecast(world, meeting, GP) == ""
    await rule_out(world, first, "dental")
    assert await read_forecast(world, meeting) == QUORATE


async def test_a_general_instruction_covers_every_item_that_the_reader_may_see(world):
    meeting, first, _ = await plan(world)
    title = await world.look(lambda tx: tx.item(first).title)
    await give_proxies(world, meeting, Choice.AGAINST)
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=first, reason="Staffing")
    assert title in await read_forecast(world, meeting)
    brief = await world.ask(meeting_brief, MeetingQuery, LEAD, meeting=meeting, reader=LEAD)
    notification = render("meeting-tomorrow", brief, {}, (words(),)).text
    assert "This item has proxy votes" in notification
    assert title not in notification


async def carry_two(world, **second):
    clinic = await world.opened(title="Wound-care clinic", text="Open it.", amount="12500")
    fridge = await world.opened(title="Vaccine fridge", text="Buy it.", amount="1800", **second)
    for decision in (clinic, fridge):
        await world.votes(decision, SEATS[:10])
    for decision in (clinic, fridge):
        await world.close(decision)
    return clinic, fridge


@pytest.mark.parametrize("order", [1, -1])
async def test_the_chair_gets_one_prompt_before_and_one_after_and_each_lists_every_decision(world, order):
    rows = ["Wound-care clinic · £12,500", "Vaccine fridge · £1,800"][::order]
    first, second = (await carry_two(world))[::order]
    inbox = Inbox(world, *KINDS)
    for moment, count, actions in (
        (london(12, 7), 1, ["agenda.show"]),
        (MEETING, 1, ["meeting.run"]),
        (london(12, 11), 2, ["ratification.record", "meeting.stand-down"]),
    ):
        await prompted(world, moment)
        texts = await inbox.texts(LEAD)
        assert (len(texts), await inbox.actions(LEAD)) == (count, actions)
        assert all(row in texts[-1] for row in rows)
    await ratifies(world, first)
    assert [row in (await inbox.texts(LEAD))[-1] for row in rows] == [False, True]
    assert await inbox.actions(LEAD) == ["ratification.record"]
    await ratifies(world, second)
    assert [text.count("Ratified") for text in await inbox.texts(LEAD)] == [0, 2]
    assert await inbox.actions(LEAD) == []


async def test_a_later_decision_joins_the_notice(world):
    later = await world.opened(title="Boiler", text="Mend it.", date="2026-12-08")
    await world.votes(later, SEATS[:10])
    await carried(world)
    inbox = Inbox(world, *KINDS)
    await prompted(world, london(12, 7))
    assert "Boiler" not in (await inbox.texts(LEAD))[0]
    await jumps_to(world, london(12, 9))
    (text,) = await inbox.texts(LEAD)
    assert "Boiler" in text


async def test_a_confidential_decision_is_listed_only_in_the_window(world):
    await carry_two(world, confidential="Commercially sensitive")
    for moment in (london(12, 7), MEETING, london(12, 11)):
        await prompted(world, moment)
        for row in [row for kind in KINDS for row in await world.parcels(kind)]:
            message = OutboxMessage(team=TEAM, id="M0", body=world.body, **row)
            about, _ = await load_message_data(world.store, message)
            assert "Vaccine fridge" in str(render(row["kind"], about, row["data"], (words(),)).blocks)
            sent = render_to_keep(message, about, (words(),))
            parts = ("Wound-care", "message.open", "fridge", "1,800")
            assert [part in str(sent) for part in parts] == [True, True, False, False]
            assert "Wound-care" in sent.text


async def test_a_chair_who_is_ruled_out_of_one_decision_can_record_the_other(world):
    decisions = await carry_two(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    barred = await item_of(world, meeting)
    await rule_out(world, barred.id, "lead")
    inbox = Inbox(world, *KINDS)
    await prompted(world, london(12, 11))
    assert len(await inbox.messages(SECRETARY)) == 1
    (prompt,) = await inbox.messages(LEAD)
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=buttons(prompt.blocks)[0]["value"])
    assert {item.decision.id for item in pending.items} == set(decisions) - {barred.decision}


async def test_a_prompt_from_an_earlier_release_is_not_repeated(world):
    decision = await carried(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    old = {"body": world.body, "to": LEAD, "key": f"ratification-prompt:{decision}:{meeting}:{LEAD}"}
    await world.do(lambda tx, _: tx.post("ratification-prompt", **old), MeetingQuery, "", meeting=meeting)
    await prompted(world, london(12, 11))
    assert len(await world.parcels("ratification-prompt")) == 1


async def test_the_call_for_items_ends_when_the_agenda_is_agreed(world):
    meeting = await called(world, date="2026-12-17")
    assert f"call-for-items:{meeting}" in await owed(world, london(12, 17))
    await agree_agenda(world, meeting)
    assert f"call-for-items:{meeting}" not in await owed(world, london(12, 17))
