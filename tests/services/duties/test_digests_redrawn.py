"""A digest that was sent follows what is done: the line of a duty that is settled loses its button, and gets it again."""

from datetime import timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.services.reminders.digests import KEPT, OWED_KEPT, DigestQuery, digest
from bot.services.reminders.reminders import digest_key
from storage.facts import ActionPoint
from tests.services.duties.helpers.digests_redrawn import GP, MINUTE, MORNING, sends
from tests.support.services.reminded import A_DAY, A_SECOND, acted, day, done, entered, give, goes_to, london
from tests.support.services.reminded import told as told_in
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY

DUE = day(10)


async def reads(world, person=GP, on=9):
    """The actions in somebody's digest: those that are owed, and those that are settled."""
    brief = await world.ask(digest, DigestQuery, person, day=day(on), first=day(on))
    both = [[one.owed.key for one in lines] for lines in (brief.lines, brief.settled)]
    return tuple([key for key in keys if key.startswith("action:")] for keys in both)


async def told(world):
    """The GP has the digest of the day before, with one action in it."""
    key = await give(world, GP, due=DUE)
    await goes_to(world, MORNING + MINUTE)
    assert await sends(world) == ["came"]
    assert await reads(world) == ([key], [])
    return key


async def test_what_is_done_after_it_was_sent_is_said_to_be_settled(either):
    key = await told(either)
    await done(either)
    await sweep(either.store)
    assert await reads(either) == ([], [key])
    assert await sends(either) == ["drawn anew"]


async def test_it_is_said_in_the_words_in_which_it_was_told(world):
    await told(world)
    await done(world)
    await sweep(world.store)
    brief = await world.ask(digest, DigestQuery, GP, day=day(9), first=day(9))
    (line,) = [one for one in brief.settled if one.owed.key.startswith("action:")]
    assert (line.owed.title, line.owed.on, line.body.id) == ("Write to the hub", DUE, world.body)


async def test_it_is_drawn_anew_once_for_one_change(world):
    await told(world)
    await done(world)
    await sweep(world.store)
    await sends(world)
    for _ in range(3):
        await sweep(world.store)
    assert await sends(world) == []


async def test_what_is_owed_again_gets_its_button_again(world):
    key = await told(world)
    await done(world)
    await sweep(world.store)
    await sends(world)
    await acted(world, lambda tx: tx._update(ActionPoint, "A1", done_at=None))
    await sweep(world.store)
    assert await reads(world) == ([key], [])
    assert await sends(world) == ["drawn anew"]


async def test_while_others_are_still_owed_they_keep_their_buttons(world):
    first, second = await give(world, GP, due=DUE), await give(world, GP, ident="A2")
    await goes_to(world, MORNING + MINUTE)
    await sends(world)
    await done(world)
    await sweep(world.store)
    assert await reads(world) == ([second], [first])


async def test_what_was_done_before_it_was_sent_never_stood_there(either):
    await give(either, GP, due=DUE)
    await give(either, GP, ident="A2")
    await goes_to(either, MORNING - MINUTE)
    await done(either)
    await sweep(either.store)
    await goes_to(either, MORNING + MINUTE)
    assert await sends(either) == ["came"]
    await sweep(either.store)
    assert await reads(either) == (["action:A2"], [])
    assert await sends(either) == []


async def test_one_that_is_just_being_sent_is_looked_at_again_in_a_minute(world):
    key = await give(world, GP, due=DUE)
    await goes_to(world, MORNING - MINUTE)
    await sends(world)
    await goes_to(world, MORNING + MINUTE)
    claimed = await world.store.claim(100, world.now, 60)
    (message,) = [one for one in claimed if one.key == digest_key(GP, day(9))]
    await done(world)
    await sweep(world.store)
    assert await reads(world) == ([], [])
    await world.store.mark_sent(message, "D", "1.1")
    await goes_to(world, world.now + 2 * MINUTE)
    assert await reads(world) == ([], [key])


async def test_those_who_hear_of_what_others_owe_hear_that_it_is_settled(world):
    key = await give(world, GP)
    await goes_to(world, london(12, 21) + MINUTE)
    await sends(world)
    await done(world)
    await sweep(world.store)
    assert await reads(world, SECRETARY, 21) == ([], [key])
    assert await sends(world, SECRETARY, 21) == ["drawn anew"]


@pytest.mark.e2e
@pytest.mark.parametrize("days", [-2, -1, 0, 1])
async def test_what_it_tells_as_owed_it_follows_for_a_year(world, days):
    key = await told(world)
    world.now = MORNING + OWED_KEPT + timedelta(days=days)
    await done(world)
    await sweep(world.store)
    assert await reads(world) == ([], [key] if days <= 0 else [])


@pytest.mark.parametrize("later", [KEPT - timedelta(days=2), KEPT + timedelta(days=2)])
async def test_what_was_done_and_is_owed_again_it_follows_for_a_month(world, later):
    key = await told(world)
    await done(world)
    await sweep(world.store)
    world.now = MORNING + later
    await acted(world, lambda tx: tx._update(ActionPoint, "A1", done_at=None))
    await sweep(world.store)
    await sends(world)
    shown = await world.look(lambda tx: tx.settled_lines(GP, day(9), day(9)))
    assert [line.duty for line in shown if line.duty.startswith("action:")] == ([] if later < KEPT else [key])


async def test_a_sent_digest_does_not_change_when_its_task_becomes_overdue(world):
    key = await told(world)
    await goes_to(world, london(12, 10, 23))
    assert await sends(world) == ["drawn anew"], "its other row, to declare interests, ended with the meeting"
    await goes_to(world, london(12, 18))
    assert await sends(world) == []
    assert await reads(world) == ([key], [])
    await goes_to(world, london(12, 30))
    assert await sends(world) == []


async def test_once_the_meeting_is_there_its_own_message_asks_what_it_ratified_and_the_digest_asks_days_later(either):
    decision = await either.opened(decision_class="ordinary", amount="")
    await either.votes(decision, SEATS)
    await either.close(decision)
    (meeting,) = await either.look(lambda tx: tx.meetings(either.body))
    lead, key = PEOPLE["lead"], f"ratification:{decision}:{meeting.id}"
    await goes_to(either, MEETING - A_SECOND)
    assert await told_in(either, lead, MEETING.date(), key) == []
    assert await either.parcels("ratification-prompt") == []
    await goes_to(either, MEETING)
    (notice,) = await either.parcels("ratification-notice")
    assert (notice["to"], notice["data"]["starting"]) == (lead, True)
    brief = await either.ask(digest, DigestQuery, lead, day=MEETING.date(), first=MEETING.date())
    assert key not in {one.owed.key for one in (*brief.lines, *brief.settled)}
    await goes_to(either, MEETING + 7 * A_DAY)
    late = next(on for who, _, on in await entered(either, key) if who == lead and on > MEETING.date())
    assert len(await told_in(either, lead, late, key)) == 1
