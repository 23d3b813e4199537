"""An urgent vote says so, is chased in time, and does not close short of a quorum without a warning."""

from dataclasses import replace
from datetime import UTC, datetime

from bot.rules.facts.record import Channel, Choice, Ruling
from bot.rules.schema.calendar import OpenFor
from bot.services.bodies.holders import leave
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.reminders import RemindNow, remind_now, reminder_times
from bot.services.duties.home import HomeQuery, home_of
from bot.services.reminders.preferences import ChooseNotices, Way, WayQuery, choose_notices, way_of
from bot.services.reminders.reminders import owed_now
from bot.services.results.periods import is_signature_urgent, is_urgent
from bot.text import words
from bot.views.duties.tasks import format_due
from bot.views.emails import write_text
from storage.facts import Notices
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.inbox import Inbox
from tests.support.services.participation.routes import name_deputy
from tests.support.services.reminded import A_SECOND, acted, goes_to, london
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY

LEAD, LAST = PEOPLE["lead"], PEOPLE[SEATS[-1]]
OPENS, LAST_CALL, CLOSES = london(11, 24, 12, 58), london(11, 25, 11), london(11, 25, 14)


async def start(world, voters=SEATS[:5], choice=Choice.FOR, **changes):
    """Start a one-day vote. The cluster needs six of its twelve members to decide, including the Lead."""
    world.now = OPENS
    decision = await world.opened(date="2026-11-25", time="14:00", **changes)
    await world.votes(decision, voters, choice)
    return decision


async def list_warned(world):
    return sorted(message["to"] for message in await world.parcels("quorum-warning"))


async def load(world):
    decision = await world.opened()
    return await world.look(lambda tx: (tx.terms_on(tx.decision(decision)), tx.decision(decision)))


def at(text):
    return datetime.fromisoformat(f"2026-{text}").replace(tzinfo=UTC)


async def test_members_the_channel_and_the_chair_hear_three_working_hours_before_the_close(world):
    decision, inbox = await start(world), Inbox(world, "quorum-warning")
    await goes_to(world, LAST_CALL - A_SECOND)
    assert (await world.reminders(), await list_warned(world)) == ([], [])
    await goes_to(world, LAST_CALL)
    assert sorted(message["to"] for message in await world.reminders()) == [PEOPLE[seat] for seat in SEATS[5:]]
    (channel,), (chair,) = await inbox.texts(CHANNEL), await inbox.texts(LEAD)
    assert "Voting closes Wed 25 Nov, 2pm" in channel
    assert "5 of 12 have voted. Not quorate until 1 more votes. It needs 9 in favour." in channel
    assert "This vote may close without a quorum" in chair
    assert "Yet to vote: Person U06, Person U07 and 5 others" in chair
    assert await inbox.actions(LEAD) == ["vote.remind", "decision.extend", "decision.needed"]

    await world.vote(decision, SEATS[5])
    for moment, status in ((world.now, "6 of 12 have voted."), (CLOSES, "Voting has closed.")):
        await goes_to(world, moment)
        for recipient in (CHANNEL, LEAD):
            (text,) = await inbox.texts(recipient)
            assert status in text


async def test_the_card_request_task_and_email_say_urgent(world):
    decision, inbox, heading = await start(world), Inbox(world, "card", "reminder"), "Urgent: vote by Wed 25 Nov, 2pm"
    assert [heading in text for text in (*await inbox.texts(CHANNEL), *await inbox.texts(LAST))] == [True, True]
    home, english = await world.ask(home_of, HomeQuery, LAST), words().at(world.now)
    (task,) = (line.owed for line in home.duties if line.owed.name == "vote")
    assert format_due(task, english, late=False).startswith("Urgent: vote by ")
    email = write_text("reminder", await world.brief(decision, LAST), {"slot": "opened"}, english.away())
    assert email.startswith(f"{heading} GMT: Wound clinic")


async def test_a_vote_is_urgent_under_two_working_days_or_at_the_earliest_deadline(world):
    terms, decision = await load(world)
    for least_days, opens, closes, expected in (
        (1, "11-23 10:00", "11-25 09:59", True),
        (1, "11-23 10:00", "11-25 10:00", False),
        (1, "11-23 10:00", "11-25 10:01", False),
        (1, "11-27 10:00", "11-30 17:00", True),  # Over a weekend.
        (3, "11-23 10:00", "11-26 11:59", True),
        (3, "11-23 10:00", "11-26 12:00", True),
        (3, "11-23 10:00", "11-26 12:01", False),
        (7, "11-23 16:00", "11-30 17:00", False),  # The usual deadline.
    ):
        remote = terms.channels[Channel.REMOTE].model_copy(update={"open_for": OpenFor(at_least_days=least_days)})
        changed = replace(terms, channels={**terms.channels, Channel.REMOTE: remote})
        vote = replace(decision, opened_at=at(opens), closes_at=at(closes))
        assert is_urgent(changed, vote) is expected, closes
        assert is_signature_urgent(changed, vote) is expected, closes


async def test_the_reminder_leaves_time_to_act(world):
    terms, decision = await load(world)
    for opens, closes, expected in (
        ("11-23 08:00", "11-24 09:00", "11-23 16:00"),
        ("11-23 20:00", "11-24 22:00", "11-24 15:00"),
        ("11-27 09:00", "11-30 09:00", "11-27 16:00"),  # Friday to Monday.
        ("11-27 09:00", "11-28 10:00", "11-27 15:00"),  # Friday to Saturday.
        ("11-27 16:00", "11-28 17:00", "11-28 14:00"),
        ("11-28 10:00", "11-29 12:00", "11-29 09:00"),
        ("12-24 09:00", "12-29 09:00", "12-24 16:00"),  # Christmas, and Monday's bank holiday.
        ("10-23 08:00", "10-26 09:00", "10-23 15:00"),  # 4pm in summer time, before the clocks go back.
        ("11-23 10:00", "11-23 12:00", "11-23 11:00"),
        ("11-23 10:00", "11-23 11:00", "11-23 10:30"),
        ("11-23 19:00", "11-24 07:00", "11-23 20:00"),
        ("11-23 14:00", "11-25 13:59", "11-25 10:59"),
        ("11-23 14:00", "11-25 14:00", "11-24 14:00"),  # From two days, the terms' reminder a day before.
        ("11-23 14:00", "11-25 14:01", "11-24 14:01"),
    ):
        slots = reminder_times(terms, replace(decision, opened_at=at(opens), closes_at=at(closes)))
        assert [moment for _, moment in slots] == [at(expected)], (opens, closes)


async def test_a_warning_depends_on_the_turnout_and_not_on_the_votes(world):
    inbox = Inbox(world, "quorum-warning")
    for choice in Choice.FOR, Choice.AGAINST, Choice.ABSTAIN:
        for count in (5, 8, 9, 10):
            await start(world, SEATS[:count], choice, text=f"Proposal {choice} {count}.", if_asked="different")
    await goes_to(world, LAST_CALL)
    for recipient in (CHANNEL, LEAD):
        texts, numbers = zip(*(text.rsplit("cluster-2026-", 1) for text in await inbox.texts(recipient)), strict=True)
        assert (len(set(texts)), sorted(numbers)) == (2, ["1", "10", "2", "5", "6", "9"])
        assert all("It needs 9 in favour." in text for text in texts)
        assert sum("Not quorate" in text for text in texts) == 3


async def test_the_warning_of_too_few_votes_ends_with_the_ninth(world):
    decision, inbox = await start(world, SEATS[:8]), Inbox(world, "quorum-warning")
    await goes_to(world, LAST_CALL)
    (warning,) = await inbox.texts(LEAD)
    assert "Too few have voted for this to carry" in warning
    await world.vote(decision, SEATS[8], Choice.AGAINST)
    await goes_to(world, world.now)
    assert ["Enough have now voted" in text for text in await inbox.texts(LEAD)] == [True]


async def test_a_confidential_vote_warns_only_the_chair_and_not_in_a_preview(world):
    await start(world, confidential="Commercially sensitive")
    await goes_to(world, LAST_CALL)
    assert await list_warned(world) == [LEAD]
    (message,) = await Inbox(world, "quorum-warning").messages(LEAD)
    assert "Wound" not in message.text + str(message.blocks[0])


async def test_the_deputy_of_a_chair_who_is_away_is_warned_and_can_remind(world):
    await name_deputy(world, COLLEAGUE, first="2026-11-24", last="2026-12-31")
    decision, inbox = await start(world, SEATS[1:5]), Inbox(world, "quorum-warning")
    await goes_to(world, LAST_CALL)
    assert await list_warned(world) == [CHANNEL, COLLEAGUE]
    assert "vote.remind" in await inbox.actions(COLLEAGUE)
    assert LAST in (await world.do(remind_now, RemindNow, COLLEAGUE, decision=decision)).people
    await goes_to(world, world.now)
    assert await inbox.actions(COLLEAGUE) == ["vote.remind", "decision.extend", "decision.needed"]
    assert await inbox.messages(LEAD) == []


async def test_the_warning_passes_on_when_the_chair_is_ruled_out(world):
    decision, inbox = await start(world), Inbox(world, "quorum-warning")
    await goes_to(world, LAST_CALL)
    await inbox.deliver()
    declared = await declare(world, decision, "lead")
    await world.do(rule_on_conflict, RuleOnConflict, SECRETARY, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    await goes_to(world, world.now)
    assert "no longer applies" in (await inbox.texts(LEAD))[0]
    assert "may close without a quorum" in (await inbox.texts(SECRETARY))[0]


async def test_the_warning_passes_on_when_the_chair_leaves(world):
    await start(world)
    inbox = Inbox(world, "quorum-warning")
    await goes_to(world, LAST_CALL)
    await inbox.deliver()
    (role,) = (role for role in await world.look(lambda tx: tx.appointments(world.body)) if role.person == LEAD)
    await acted(world, lambda tx: leave(tx, role, "term-over"))
    await goes_to(world, world.now)
    assert "no longer applies" in (await inbox.texts(LEAD))[0]
    assert "vote.remind" in await inbox.actions(SECRETARY)


async def test_a_long_vote_is_warned_of_too_and_its_warning_follows_the_vote(world):
    decision, inbox = await world.opened(), Inbox(world, "quorum-warning")
    await goes_to(world, london(12, 1, 14))
    assert "0 of 12" in (await inbox.texts(CHANNEL))[0]
    await world.vote(decision, "gp")
    await goes_to(world, world.now)
    assert "1 of 12" in (await inbox.texts(CHANNEL))[0]
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="No longer needed.")
    assert "withdrawn" in (await inbox.texts(CHANNEL))[0].lower()


async def test_the_signature_on_a_confidential_urgent_vote_is_due_that_day(world):
    decision = await start(world, SEATS[:11], confidential="Names staff")
    await world.close(decision, CLOSES)
    (request,) = await Inbox(world, "signature-request").texts(SIGNATORY)
    assert "Signature needed urgently" in request
    duties = await world.look(lambda tx: owed_now(tx, tx.body(world.body), world.now))
    assert [duty.on for duty in duties if duty.act == "sign"] == [CLOSES.date()]


async def test_an_urgent_vote_does_not_shorten_the_time_for_a_veto(world):
    ident = await start(world, ())
    terms, decision = await world.look(lambda tx: (tx.terms_on(tx.decision(ident)), tx.decision(ident)))
    assert is_signature_urgent(terms, decision)
    assert not is_signature_urgent(terms, replace(decision, veto_until=london(12, 2, 14)))


async def test_the_requests_for_an_overnight_vote_wait_for_neither_the_morning_nor_a_digest(world):
    world.now = london(11, 24, 18, 5)
    await world.do(choose_notices, ChooseNotices, LAST, notices=Notices.DIGEST)
    decision = await world.opened(date="2026-11-25", time="14:00")
    due = await world.store.claim(100, world.now, 60)
    assert {message.to for message in due if message.kind == "reminder"} == set(PEOPLE.values())
    assert await world.ask(way_of, WayQuery, LAST, kind="reminder", body=world.body, decision=decision) is Way.SENT
