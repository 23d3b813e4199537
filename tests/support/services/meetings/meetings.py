from tests.support.services.world import MEETING, PEOPLE, SECRETARY, terms_data

CHAIR, VICE_CHAIR = PEOPLE["lead"], PEOPLE["gp"]
GROUP = {
    "county": "Cwm Taf", "health_board": "HB", "regional_partnership_board": "RPB", "local_authority_departments": "Housing",
    "clusters": "North", "delegated_budgets": "Appendix 4", "executive_sponsor_organisation": "none",
    "chair": "county-director", "vice_chair": "cluster-lead", "meeting_day": "Thursday", "secretariat": "Planning",
    "quorum": 2, "reports_to": "Board",
}  # fmt: skip


async def group(world):
    """A Pan Cluster Planning Group besides the cluster, with a chair and a vice-chair; later acts are about it."""
    seats = {"county-director": CHAIR, "cluster-lead": VICE_CHAIR, "team-leader": PEOPLE["dental"]}
    adopted = await world.adopt(
        key="pcpg", name="Group", channel="C0PCPG", terms=terms_data("pcpg"), fill=GROUP, seats=seats, attendees={},
        officers={"secretariat": (SECRETARY,)}, meetings=(("ordinary", MEETING.isoformat()),),
    )  # fmt: skip
    world.body = adopted.body
    return (await world.look(lambda tx: tx.meetings(adopted.body)))[0].id
