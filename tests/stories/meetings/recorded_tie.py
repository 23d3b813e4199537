"""The secretary of the planning group enters a tie, and records the Chair's casting vote."""

from tests.support.stories.meetings.running import SECRETARY, console

CHAIR, PCPG = "U0DIRECTOROFPUBLICHEALTH", "C0PCPG"


async def start_meeting(workspace, *titles):
    """Return the secretary's screen, at a meeting with these items."""
    for title in titles:
        await workspace.slack.command(CHAIR, PCPG, "/quorate agenda")
        await console(workspace, CHAIR, PCPG).fill_in("agenda.add", title=title)
        await workspace.slack.close(CHAIR)
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (pcpg)"])
    secretary = console(workspace, SECRETARY, PCPG)
    await secretary.start()
    await secretary.open_business()
    return secretary


async def record_casting_vote(secretary, title):
    await secretary.go_to(title)
    await secretary.put(f"That the {title.lower()} continues.", "hands")
    await secretary.choose("most", "For")
    await secretary.tie_organisations()
    assert "Dr Kwame Boateng has the casting vote." in await secretary.submit()
    return await secretary.submit(casting="For")
