"""Several Cluster Leads who share one vote."""

from tests.clauses.rows import clause


@clause("3")
async def each_cluster_has_its_lead_at_the_table(room):
    """Each Cluster Lead has their own role, and they share one vote."""
    shown = await room.changes_details(
        "SECRETARY", room.day(1).isoformat(), **{"fill.cluster_leads": "Rhydfelin\nBlaenau\nGlan-y-môr"}
    )
    assert "New role: Cluster Lead (Blaenau)" in shown
    assert "New role: Cluster Lead (Glan-y-môr)" in shown
