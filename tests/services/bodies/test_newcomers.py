"""Whoever joins a body hears what is open for their vote, when it meets next, and what to do first."""

from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.text import words
from bot.views.messages import RENDER
from tests.services.bodies.helpers.appointing import day, give, settled
from tests.support.services.bodies.founding import ready
from tests.support.services.world import OTHER, PEOPLE, SECRETARY
from tests.support.views.reading import buttons, read


def drawn(message):
    return RENDER[message["kind"]](None, message["data"], words())


async def test_a_new_member_reads_what_they_can_vote_on_and_when_the_next_meeting_is(world):
    await world.opened(title="A fridge")
    voted = await world.opened(title="A kettle", if_asked="different")
    await world.vote(voted, "dental")
    await give(world)
    (told,) = await world.parcels("appointed")
    message = drawn(told)
    said = read(message.blocks)
    assert said[said.index("A fridge") + 1] == "Vote by Tue 1 Dec 2026, 5pm"
    assert not any("kettle" in line for line in said)
    assert any(line.startswith("Next meeting: ") for line in said)
    assert [one["action_id"] for one in buttons(message.blocks)] == ["home.duties", "interest.declare"]


async def test_a_new_members_notification_does_not_name_a_confidential_vote(world):
    await world.opened(title="A settlement", confidential="It names a patient.")
    await give(world)
    (told,) = await world.parcels("appointed")
    assert "A confidential matter\nVote by Tue 1 Dec 2026, 5pm" in drawn(told).text
    assert "settlement" not in str(told)


async def test_whoever_begins_later_reads_it_on_their_first_day(world):
    await world.opened(title="A fridge")
    await give(world, since=day(world, 2))
    (before,) = await world.parcels("appointed")
    assert buttons(drawn(before).blocks) == []
    world.now = world.now.replace(day=world.now.day + 2)
    await settled(world)
    _, begun = await world.parcels("appointed")
    assert "A fridge" in drawn(begun).text
    assert drawn(begun).text.startswith("Welcome to")
    assert "appointed" not in drawn(begun).text
    assert len([post for post in await world.parcels("members-changed") if not post["data"]["ended"]]) == 1


async def test_an_officer_is_asked_for_no_vote(world):
    await give(world, place="office:secretariat", person=OTHER)
    (told,) = await world.parcels("appointed")
    assert buttons(drawn(told).blocks) == []


async def test_each_member_of_a_new_body_gets_one_message_of_what_it_is(either):
    draft = await ready(either)
    await either.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert await either.parcels("body-joined") == []
    await either.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
    told = {one["to"]: drawn(one).text for one in await either.parcels("body-joined")}
    assert set(told) == {PEOPLE["lead"], PEOPLE["gp"]}
    assert f"Lead: <@{PEOPLE['lead']}>" in told[PEOPLE["gp"]]
    assert "\nLead: " not in told[PEOPLE["lead"]]
    assert "North Cluster" in told[PEOPLE["gp"]]
