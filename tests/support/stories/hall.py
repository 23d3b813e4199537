"""A village hall committee whose rules came from an interview, in the demo workspace."""

import re

from storage.facts import Act, Meeting
from tests.support.form_mode import build_command
from tests.support.services.bodies.interviewed import submit_hall
from tests.support.services.world import Query
from tests.support.stories.body_set_up import GENERAL

CHAIR, SECRETARY, REQUEST = "U0LEAD", "U0SECRETARY", "Approve the rules for Hall Committee"
TRUSTEES = ("U0MENTALHEALTH", "U0PHARMACY", "U0AHP", "U0THIRDSECTOR")


def make_runner(workspace):
    def do(service, command, person, /, **facts):
        act = Act(team=workspace.slack.stage.world.team_id, person=person)
        return workspace.demo.bot.store.run(service, build_command(command, act=act, **facts))

    return do


async def ask_chair(workspace, interview=None):
    """Submit the committee's draft, and return its ID."""
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    seats = {"chair": CHAIR, **{f"trustee-{number}": person for number, person in enumerate(TRUSTEES, start=1)}}
    draft = await submit_hall(make_runner(workspace), SECRETARY, seats, GENERAL, interview)
    await workspace.told(CHAIR, REQUEST)
    return draft


async def call_meeting_now(workspace):
    """Put a meeting of the adopted committee in its calendar for this moment."""

    def add(tx, _):
        facts = {"body": tx.body_by_key("hall").id, "kind": "ordinary", "held_at": tx.now(), "zone": "Europe/London"}
        tx.add(Meeting(team=tx.team, id=tx.new_id(), **facts))

    await make_runner(workspace)(add, Query, SECRETARY)


def read_document(question):
    """Answer an example as a person would from the document: a quorum of five, a majority and a casting vote."""
    if votes := re.search(r"(\d+) for, (\d+) against", question):
        return int(votes[1]) + ("would use a casting vote" in question) > int(votes[2])
    present = re.search(r"(\d+)(?: of them)? (?:are|is) present", question)
    return int(present[1]) >= 5
