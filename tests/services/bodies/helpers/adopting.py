from __future__ import annotations

PCPG = {
    "county": "Rhondda",
    "health_board": "Cwm Taf",
    "regional_partnership_board": "Cwm Taf RPB",
    "local_authority_departments": "Adult services",
    "clusters": "North and South",
    "delegated_budgets": "Schedule 2",
    "executive_sponsor_organisation": "none",
    "chair": "county-director",
    "vice_chair": "director-of-planning",
    "meeting_day": "the first Tuesday",
    "secretariat": "Planning office",
    "quorum": 7,
    "reports_to": "Strategy committee",
}
