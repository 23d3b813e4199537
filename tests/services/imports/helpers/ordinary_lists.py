import pytest

from bot.rules.terms.reading import read_terms
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.participants.contacts import parse_invitee
from bot.services.setup.drafts import DraftSaved
from bot.services.setup.member_lists import ListQuery, TakeList, listed, take_list
from bot.services.setup.people import SeatPeople, seat_people
from bot.services.setup.rule_changes import ChangeRule, change_rule
from bot.text import words
from bot.views.bodies.member_lists import describe_unused
from bot.views.bodies.member_lists import listed as render_list
from storage.facts import Draft, Person
from tests.services.imports.helpers.listed import tick
from tests.support.services.bodies.founding import started
from tests.support.services.world import SECRETARY, TEAM, terms_data

NAMES = (
    *("Ann Lee", "Bob Ward", "Cai Rees", "Dee Shah", "Eli Moss", "Fay Kerr", "Gus Bell", "Hal Dunn", "Ivy Cole"),
    *("Jo Marsh", "Kit Lowe", "Lyn Page", "Max Ford", "Nia Holt"),
)
IDS = {name.split()[0]: f"U7{at:02}" for at, name in enumerate(NAMES)}
PEOPLE = [Person(team=TEAM, id=IDS[name.split()[0]], name=name) for name in NAMES]


class Setup:
    """A draft of a model committee, with a list pasted into it."""

    def __init__(self, world):
        self.world, self.draft = world, ""

    async def start(self, model, roles="", source=""):
        self.draft = await started(self.world, source=source or model, terms=terms_data(model))
        if roles:
            facts = {"draft": self.draft, "topic": "members", "values": {"voters": roles}}
            assert isinstance(await self.world.do(change_rule, ChangeRule, SECRETARY, **facts), DraftSaved)

    async def enter(self, text, seats=None, *, is_file=False):
        """Give a list, and return it before anyone is ticked."""
        facts = {"draft": self.draft, "seats": seats or {}, "attendees": {}, "roster": text, "is_file": is_file}
        await self.world.do(seat_people, SeatPeople, SECRETARY, **facts)
        return await self.world.ask(listed, ListQuery, SECRETARY, draft=self.draft)

    async def paste(self, text, seats=None, **others):
        """Give a list, and tick everyone but the `others`."""
        await self.enter(text, seats)
        result = await tick(self.world, self.draft, **others)
        assert result is None or isinstance(result, DraftSaved), result
        return await self.read()

    async def read(self, **said):
        roster = await self.world.ask(listed, ListQuery, SECRETARY, draft=self.draft, said=name_fields(said))
        terms = (await self.load())[1]
        for language in ("en", "cy"):
            assert render_list(self.draft, roster, terms, words(language))["submit"]
        return roster

    async def take(self, **said):
        return await self.world.do(take_list, TakeList, SECRETARY, draft=self.draft, said=name_fields(said))

    async def load(self):
        draft = await self.world.look(lambda tx: tx.get(Draft, self.draft))
        return draft, read_terms(draft.terms, draft.fill)

    async def save(self, **said):
        """Save the list, and return the first names in each role. Those without a vote are in brackets."""
        assert isinstance(result := await self.take(**said), DraftSaved), result
        draft, terms = await self.load()
        roles = {}
        for seat in terms.seats:
            roles.setdefault(seat.shown_title, []).append(get_first_name(draft.seats.get(seat.id)))
        for place in terms.attendees:
            if place.id in draft.attendees:
                roles[f"({place.title})"] = [get_first_name(draft.attendees[place.id])]
        assert set(draft.seats) <= terms.seat_ids
        return "; ".join(f"{title}: {' '.join(people)}" for title, people in roles.items())


def name_fields(said):
    return {
        name.replace("_", ".") if "_" in name or "." in name else f"{name}.0": str(answer)
        for name, answer in said.items()
    }


def get_first_name(person):
    if invitee := parse_invitee(person or ""):
        return invitee[1]
    return next((name for name, ident in IDS.items() if ident == person), "-")


def list_notes(roster):
    return list(describe_unused(roster, words("en")))


@pytest.fixture
async def setup(world):
    for person in PEOPLE:
        await world.do(remember_person, RememberPerson, person.id, person=person)
    return Setup(world)
