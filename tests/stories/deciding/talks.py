"""A committee in #general whose terms allow every way of deciding, and helpers to read what its members see."""

from datetime import datetime, timedelta

import pytest

from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from storage.facts import Act
from tests.support.services.deciding import casting_terms
from tests.support.stories.workspace import open_prepared_workspace

GENERAL = "C0GENERAL"
TEAM = "T0QUORATE"
SEATS = {
    "lead": "U0LEAD", "gp": "U0GP", "pharmacy": "U0PHARMACY", "dental": "U0DENTAL", "optometry": "U0OPTOMETRY",
    "nursing": "U0NURSING", "ahp": "U0AHP", "third-sector": "U0THIRDSECTOR", "mental-health": "U0MENTALHEALTH",
    "medicines": "U0MEDICINES", "senior-manager": "U0SENIORMANAGER", "development-manager": "U0DEVELOPMENTMANAGER",
}  # fmt: skip
MATTER = {"title": "A second clinic", "text": "That we open a second clinic."}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as prepared:
        yield prepared


def page(workspace, user):
    """Return the user's open modal as a string."""
    return str(workspace.slack.view(user))


def answered(workspace, user, channel, words):
    """Return the latest message with these words that `user` can see in the channel, or None."""
    return next((m for m in reversed(workspace.slack.messages(channel, user)) if words in str(m)), None)


async def talks(workspace, scheduled=(), **slots):
    """Adopt a committee in #general that seeks consensus first and has a casting vote.

    `slots` adds to or overrides its terms.
    """
    terms, fill = casting_terms()
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    terms["consensus"] |= {"before_a_vote": ["meeting", "remote"]}
    terms |= slots
    command = AdoptBody(
        act=Act(team=TEAM, person="U0LEAD", request="", via="test"), key="talks", name="The Talks", channel=GENERAL,
        terms=terms, fill=fill, seats=SEATS, attendees={}, officers={"secretariat": ("U0SECRETARY",)},
        meetings=scheduled,
    )  # fmt: skip
    assert isinstance(await workspace.demo.bot.store.run(adopt_body, command), Adopted)


async def opens(workspace, channel, **more):
    """Start a vote as the Lead, closing in three days."""
    now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    await workspace.slack.command("U0LEAD", channel, "/quorate open")
    if more.keys() & {"confidential", "papers"}:
        await workspace.slack.press_view("U0LEAD", "open.more")
    day = (now + timedelta(days=3)).date().isoformat()
    outcome = await workspace.fill_in("U0LEAD", **MATTER, date=day, time="17:00", **more)
    assert outcome.result == "clear", outcome


async def general_card(workspace, words):
    return await workspace.until(
        lambda: next((m for m in workspace.slack.messages(GENERAL, "U0LEAD") if words in m["text"]), None), words
    )
