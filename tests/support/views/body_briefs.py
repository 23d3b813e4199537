"""Sample data for the views that set up a body and list its members."""

import dataclasses
from datetime import UTC, date, datetime

from bot.rules.facts.findings import Finding
from bot.rules.terms.reading import read_terms
from bot.services.bodies.members import Held, MembersBrief
from bot.services.briefs.setup import DraftBrief
from bot.services.participants.body_roles import offices_of
from bot.terms.reading import read_terms_data
from bot.text import words
from storage.facts import Contact, Draft, PlaceKind, Version
from tests.support.views import briefs as b

SAY = words()
NOW = datetime(2026, 11, 24, 9, 0, tzinfo=UTC)
DATA = {name: read_terms_data(name) for name in ("cluster", "pcpg", "pmg")}
SHIPPED = [(name, b.terms(name).title) for name in DATA]
PEOPLE = ("U0LEAD", "U0DENTAL")


def draft(own="Blaenau Cluster", source="cluster", **changes):
    facts = {
        "team": "T0", "id": "DRAFT00001", "started_by": "U0SIGNATORY", "started_at": NOW, "name": own, "key": "blaenau",
        "channel": "C0CLUSTER", "source": source, "terms": DATA[source], "fill": {"members": 12, "cluster_name": own}, "channel_name": own, "shared": True,
        "seats": {"lead": "U0LEAD"}, "officers": {"secretariat": ["U0SIGNATORY"]},
        "outside": {"signatory": [[own, "ann@example.org"]]}, "agreed": own, "language": "both",
        "since": {"seats.lead": "2026-04-01", "all": "2026-05-05"},
    }  # fmt: skip
    return Draft(**{**facts, **changes})


def brief(own="Blaenau Cluster", **changes):
    sample = draft(own, **changes)
    fill = (
        {name: value for name, value in sample.fill.items() if str(value).strip()} if sample.source == "cluster" else {}
    )
    terms = read_terms(sample.terms, fill)
    wanting = {"fill.quorum": Finding(code="blank-open-asked", met=False, facts={"blank": "quorum", "question": own})}
    return DraftBrief(
        draft=sample, terms=terms, offices=offices_of(terms), wanting=wanting, asked=("U0LEAD",), reader="U0SIGNATORY",
        names={"U0LEAD": own},
    )  # fmt: skip


def membership(own="Blaenau Cluster"):
    terms = b.terms()
    seats = [
        Held(kind=PlaceKind.SEAT, place=seat.id, title=seat.title, people=(), alternate_wanted=False)
        for seat in terms.seats
    ]
    seats[0] = dataclasses.replace(
        seats[0], people=("U0LEAD",), since="2026-04-01", until="2027-03-31", alternates=("U0ALTERNATE1",)
    )
    seats[3] = dataclasses.replace(
        seats[3], people=("U0DENTAL",), gone=("U0DENTAL",), alternate_wanted=True, coming=(("U0AHP", "2026-12-01"),)
    )
    office = Held(kind=PlaceKind.OFFICE, place="secretariat", title="secretariat", people=PEOPLE)
    contact = Contact(
        team="T0",
        id="K1",
        body="B0",
        office="signatory",
        name=own,
        email="ann@example.org",
        entered_by="U1",
        entered_at=NOW,
    )
    version = Version(
        team="T0", body="B0", version=2, terms="x", holds_from=NOW, agreed=own, entered_by="U1", confirmed_by="U2",
        entered_at=NOW,
    )  # fmt: skip
    return MembersBrief(
        body=b.body(name=own), terms=terms, places=(*seats, office), contacts=(contact,), chair_since=date(2026, 4, 1),
        coming=(version,), may_appoint=True, names={"U0LEAD": own, "U0DENTAL": own},
    )  # fmt: skip
