from storage.facts import Act
from tests.support.services.world import Query
from tests.support.stories.forms import submit
from tests.support.stories.workspace import CHANNEL

SECRETARY, MEMBER = "U0SECRETARY", "U0OPTOMETRY"
NIA, NIA_EMAIL, X = "Nia Puw", "nia@dental.example", "X0123456789"


async def open_form(workspace, user, verb, *, by_email=False):
    while workspace.slack.view(user):
        await workspace.slack.close(user)
    await workspace.slack.command(user, CHANNEL, f"/quorate {verb}")
    if by_email:
        await workspace.slack.press_view(user, "person.swap")


async def appoint(workspace, name=NIA, email=NIA_EMAIL, place="seat:dental", **more):
    await open_form(workspace, SECRETARY, "appoint", by_email=True)
    values = {"place": place, "person": name, "person.email": email, "agreed": "Minute 3", **more}
    outcome = await submit(workspace, SECRETARY, **values)
    return await submit(workspace, SECRETARY) if outcome.result == "push" else outcome


async def name_deputy(workspace, name, email, **more):
    await open_form(workspace, MEMBER, "away on leave" if more else "alternate", by_email=True)
    return await submit(workspace, MEMBER, **{"person": name, "person.email": email, **more})


async def write(workspace, change):
    act = Act(team=workspace.slack.stage.world.team_id, person=SECRETARY)
    return await workspace.demo.bot.store.run(lambda tx, _: change(tx), Query(act=act))
