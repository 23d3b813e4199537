FILL = {
    "county": "Cwm Taf",
    "health_board": "The Health Board",
    "regional_partnership_board": "The Board",
    "local_authority_departments": "Housing",
    "clusters": "North; South",
    "delegated_budgets": "Appendix 4",
    "executive_sponsor_organisation": "none",
    "chair": "director-of-public-health",
    "vice_chair": "county-director",
    "meeting_day": "Thursday",
    "secretariat": "Planning",
    "quorum": 3,
    "reports_to": "Committee",
}
SEATS = {"director-of-public-health": "U01", "county-director": "U02", "cluster-lead": "U03", "team-leader": "U04"}
