USER = "U0SECRETARY"
DATES = {"fill.agreed_on": "2026-04-14", "fill.review_on": "2027-04-14"}
