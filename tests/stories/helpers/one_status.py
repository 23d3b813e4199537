from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.one_status import LEAD, SECRETARY, Story
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

CLINIC, SECOND, THIRD = (f"cluster-{YEAR}-{number}" for number in (1, 2, 3))
YET_TO_VOTE = ("U0PHARMACY", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH")
"""With the demo's four votes in favour, these make nine."""
NINE = (LEAD, "U0GP", "U0NURSING", "U0MEDICINES", *YET_TO_VOTE)

PMG, PMG_CHAIR = "C0PMG", "U0CHIEFOPERATINGOFFICER"


async def add_budget(story: Story, channel: str = CHANNEL) -> None:
    form = await story.type(SECRETARY, "/quorate budgets", channel)
    await story.press(SECRETARY, "budget.enter", channel=channel)
    period = {"begins": f"{YEAR}-04-01", "ends": f"{YEAR + 1}-03-31"}
    await form.submit(name="Development fund", source="Health board", amount="100000", **period)
    await story.do(form.submit())


async def carry(story: Story, ref: str, voters: tuple[str, ...]) -> None:
    for voter in voters:
        await story.press(voter, "vote.for", ref, CHANNEL)
    await story.wait(days=6)


async def start_meeting(story: Story, committee: str, person: str, channel: str, *, days_late: int = 0) -> Console:
    form = await story.type(person, "/quorate agenda", channel)
    await story.do(form.fill_in("agenda.add", title="Flu clinics"))
    await story.steps.close_all(person)
    await story.go_to_meeting(committee, days_late=days_late)
    screen = Console(story.slack, person, channel)
    await story.do(screen.start())
    await story.do(screen.open_business())
    return screen


def read_messages(story: Story, person: str) -> str:
    return "\n".join(shown(message) for message in list_dms(story.slack, person))
