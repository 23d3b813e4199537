"""Where the terms want a seconder, whoever presides names one in the form, and the minutes say who it was."""

from copy import deepcopy

import pytest

from bot import adoption
from bot.terms.reading import read_terms_data
from tests.stories.acts import OPEN, Step, play
from tests.support.databases import sqlite_url
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.workspace import open_workspace

CHAIR, VICE, PLANNER = "Dr Kwame Boateng", "Gwenllian Parry", "Simon Castell"
THERE = (VICE, PLANNER, "Robert Ashdown", "Carys Llewellyn", "Dewi Samuel", "Mostyn", "Eady")
PUT = {
    "how": "Agreed by consensus",
    "proposed_by": PLANNER,
    "seconded_by": (PLANNER,),
}


@pytest.fixture
async def demo(tmp_path, monkeypatch):
    """Built from the start, because the prepared demo has already adopted the shipped terms."""
    own = deepcopy(read_terms_data("pcpg"))
    own["channels"]["meeting"]["seconded"] = {"clause": "9", "rule": {"count": "present", "at_least": 2}}
    monkeypatch.setattr(adoption, "read_terms_data", lambda name, **_: own if name == "pcpg" else read_terms_data(name))
    async with open_workspace(sqlite_url(tmp_path)) as workspace:
        with each_sent_twice(workspace.slack):
            yield workspace


async def test_a_motion_is_proposed_and_seconded(demo, visit):
    window, here = await visit(), {"who": CHAIR, "at": OPEN, "keeps": True}
    before = (
        Step(who=CHAIR, at="pcpg", types="/quorate agenda", keeps=True, shows=("Agenda",)),
        Step(who=CHAIR, at=OPEN, taps="agenda.add", fills={"title": "One team"}, shows=("One team",)),
    )
    meeting = (
        Step(who=CHAIR, at="pcpg", types="/quorate run", keeps=True, shows=("Who is present?",)),
        Step(**here, fills={"present": (CHAIR, *THERE)}, shows=("8 present",)),
        Step(**here, fills={"interests": "None"}, shows=("Next step",)),
        Step(**here, fills={"text": "That we work as one team."}, shows=("How is it being decided?",)),
        Step(**here, fills=PUT, wrong=True, shows=("1 of the 2 members needed (clause 9)",)),
        Step(**here, fills={"proposed_by": VICE}, shows=("Carried",)),
        Step(who=CHAIR, at=OPEN, taps="meeting.close", sends=True, shows=("Meeting closed.",)),
        Step(who=CHAIR, at="pcpg", types="/quorate minutes", shows=(f"Proposed by {VICE}, seconded by {PLANNER}.",)),
    )
    await play(window, before)
    await demo.move(to=(await demo.moments("label"))["To the next meeting (pcpg)"])
    await play(window, meeting)
