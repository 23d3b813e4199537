"""Every act between a body and the one above it on the page: which that is, and what goes there."""

from tests.stories.acts import MESSAGES, OPEN, Step, play

LEAD, SECRETARY = "Carys Llewellyn", "Mair Hopkin"
PLAN = {"title": "Respiratory plan", "words": "https://example.org/plan", "asks": "For approval"}

REPORTS = (
    Step(who=LEAD, types="/quorate report", fills=PLAN, shows=("Sent to", "agenda")),
    Step(who=SECRETARY, at=MESSAGES, sees=("For approval, from", "Respiratory plan")),
    Step(who=LEAD, types="/quorate duties", sees=("Your tasks", "Programme update")),
    Step(who=LEAD, on=("Your tasks", "Programme update"), row="Programme update", taps="task.open", keeps=True),
    Step(
        who=LEAD,
        at=OPEN,
        taps="report.up",
        fills={"words": "No fault.", "asks": "For noting"},
        shows=("Sent to",),
    ),
)
ABOVE = (
    Step(who=SECRETARY, types="/quorate parent", fills={"parent": "Partnership"}, sees=("Reports now go to",)),
    Step(who=SECRETARY, at=MESSAGES, types="/quorate parent", keeps=True, shows=("Rhydfelin Cluster",)),
    Step(who=SECRETARY, at=OPEN, taps="parent.ask", shows=("Parent committee:",)),
)
ATTENDANCE = (
    Step(who=LEAD, types="/quorate attendance", shows=("no meetings",)),
    Step(who=LEAD, types="/quorate members", sees=("Members of",)),
    Step(who=LEAD, on=("Members of",), taps="attendance.show", shows=("Attendance",)),
)
RISK = {"calls": "Risk", "title": "Flood at the hub", "whom": "The Health Board"}
GROUP = {"name": "Falls", "purpose": "A plan for falls", "ends_on": "2027-06-30"}
MATTERS = (
    Step(who=LEAD, types="/quorate risks", keeps=True, shows=("no open risks or issues",)),
    Step(who=LEAD, at=OPEN, taps="matter.mark", fills=RISK, sees=("It stays on every agenda",)),
    Step(who=LEAD, at="pcpg", types="/quorate agenda", shows=("Agenda",)),
    Step(who=LEAD, types="/quorate agenda", keeps=True, shows=("Still open", "Flood at the hub")),
    Step(who=LEAD, at=OPEN, taps="matters.show", keeps=True, shows=("Flood at the hub",)),
    Step(who=LEAD, at=OPEN, taps="matter.close", fills={"note": "It is dry."}, sees=("not appear on future agendas",)),
    Step(who=LEAD, types="/quorate groups", keeps=True, shows=("no sub-groups",)),
    Step(who=LEAD, at=OPEN, taps="group.new", fills=GROUP, sees=("Sub-group saved",)),
    Step(who=LEAD, types="/quorate groups", keeps=True, shows=("A plan for falls",)),
    Step(who=LEAD, at=OPEN, taps="group.change", fills={"ends_on": "2027-07-31"}, sees=("Sub-group saved",)),
    Step(who=LEAD, types="/quorate groups", keeps=True, shows=("31 Jul",)),
    Step(who=LEAD, at=OPEN, taps="group.end", sure=True, shows=("no sub-groups",)),
)


async def test_every_act_between_bodies_is_done_on_the_page(demo, visit):
    """A week before the first reports are owed."""
    await demo.move(to="2027-01-08T10:00:00+00:00")
    window = await visit()
    await play(window, REPORTS)
    await play(window, ABOVE)
    await play(window, ATTENDANCE)
    await play(window, MATTERS)
