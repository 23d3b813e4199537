"""Starting conditions for a simulation run: randomly extended terms, and optionally a meeting in progress."""

from collections.abc import Callable
from copy import deepcopy
from functools import cache
from random import Random

from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.terms.reading import read_terms_data
from storage.facts import Act
from tests.simulation.random_users import LEAD
from tests.support.stories.workspace import Workspace

TWO = {"clause": "9", "rule": {"count": "for", "at_least": 2}}
MORE = (
    ("ordinary", {"seconded": TWO}),
    ("ordinary", {"discussion": {"clause": "9", "for_hours": 1}}),
    ("ordinary", {"shown": "never", "not_again": {"clause": "9", "days": 7}}),
    ("remote", {"amended": {"clause": "9"}, "stopped": {**TWO, "to_meeting": True}}),
    ("signature", {"veto": True, "within_days": 3, "days": "working"}),
    ("quorum", {"missed": {"clause": "9", "then": "again", "days": 2}}),
    ("quorum", {"missed": {"clause": "9", "then": "extended", "days": 2}}),
    ("quorum", {"missed": {"clause": "9", "then": "above"}}),
    ("tie", {"casting_vote": True}),
    ("meetings", {"missed": [{"clause": "9", "votes": 1, "then": "not-counted"}]}),
    ("meetings", {"on_request": {**TWO, "kind": "additional", "within_days": 2}}),
)
_shipped = cache(read_terms_data)


def terms_drawn(dice: Random, did: list[str]) -> Callable[..., dict]:
    """Return a replacement for `read_terms_data` that adds up to three random rules to the cluster's terms."""
    terms = deepcopy(_shipped("cluster"))
    places = {
        **terms,
        **terms["channels"],
        **{decision_class["id"]: decision_class for decision_class in terms["classes"]},
    }
    for place, extra in dice.sample(MORE, dice.randrange(4)):
        places[place].update(extra)
        did.append(f"the terms say in {place}: {extra}")
    return lambda name, **_: terms if name == "cluster" else _shipped(name)


async def sit_down(workspace: Workspace, dice: Random) -> None:
    """Start the cluster's next meeting, with two items on its agenda and most members present."""
    store = workspace.demo.bot.store
    body = next(committee for committee in await store.bodies() if committee.key == "cluster")
    lead, manager = (
        Act(team=body.team, person=person, request="", via="story") for person in (LEAD, "U0DEVELOPMENTMANAGER")
    )
    meetings, seats = await store.read(
        lambda tx, _: (tx.meetings(body.id), tx.holders(body.id)), Begin(act=lead, meeting="")
    )
    meeting = meetings[0].id
    for title in ("The roof", "Flu clinics"):
        await store.run(add_item, AddItem(act=lead, meeting=meeting, title=title))
    for act in (lead, manager):
        await store.run(agree_agenda, AgreeAgenda(act=act, meeting=meeting))

    await workspace.move(moment=meeting)
    begun = await store.run(begin, Begin(act=lead, meeting=meeting))
    assert hasattr(begun, "there"), begun
    attendance = {seat: "present" for seat in sorted(seats) if seats[seat] != LEAD and dice.random() < 0.8}
    await store.run(note_others, NoteOthers(act=lead, meeting=meeting, seats=attendance))
