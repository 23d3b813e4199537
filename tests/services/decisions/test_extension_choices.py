"""`/quorate extend` offers only the votes that the person can extend."""

from bot.services.briefs.register import list_choices
from bot.services.votes.my_votes import MeantQuery
from tests.support.services.world import PEOPLE, SEATS


async def test_only_the_chair_is_offered_a_vote_and_only_while_someone_has_yet_to_vote(world):
    waiting = await world.opened()
    complete = await world.opened(title="New chairs", text="That we buy new chairs.")
    await world.votes(complete, SEATS)
    for seat, expected in (("lead", [waiting]), ("gp", [])):
        choices = await world.ask(list_choices, MeantQuery, PEOPLE[seat], typed="", channel="", offered_for="extension")
        assert len(choices) == 2
        assert [decision.id for decision, finding in choices if finding is None] == expected
