"""Sample data for every state of the views about alternates and proxies."""

import dataclasses
from datetime import timedelta

from bot.services.alternates.chairs_deputy import ProposingBrief
from bot.services.alternates.cover_list import ActingBrief, Carrier, MandateLine
from bot.services.briefs.absences import Absence, AwayBrief
from bot.text import words
from bot.views.people import chairs_deputy
from bot.views.people import cover_list as acting
from bot.views.people.absences import render_absence_form, render_ending_form, render_naming_form
from storage.facts import Mandate, MandateKind, OfferState
from tests.support.views import briefs as b

SAY = words()


def mandate(**changes) -> Mandate:
    default = Mandate(
        team="T0",
        id="MA00000001",
        body="B0",
        kind=MandateKind.ALTERNATE,
        seat="dental",
        person="U0ALTERNATE1",
        given_by="U0DENTAL",
        given_at=b.OPENED,
        state=OfferState.ACCEPTED,
        answered_at=b.OPENED,
    )
    return dataclasses.replace(default, **changes)


def proxy(**changes) -> Mandate:
    period = {"begins_at": b.OPENED, "ends_at": b.CLOSES + timedelta(hours=7)}
    return mandate(
        kind=MandateKind.PROXY, seat="ahp", holder="lead", person="U0LEAD", given_by="U0AHP", **{**period, **changes}
    )


def brief(own="Rhydfelin Cluster", terms="cluster", **changes) -> ActingBrief:
    default = ActingBrief(
        body=b.body(name=own),
        terms=b.terms(terms),
        sitting=tuple(
            (seat.id, b.person_of(seat.id)) for seat in b.terms(terms).seats if seat.id in {"dental", "lead"}
        ),
        named=(MandateLine(mandate=mandate(), held_at=None),),
        given=(
            MandateLine(mandate=mandate(), held_at=None, returning=True),
            MandateLine(mandate=proxy(state=OfferState.OFFERED, answered_at=None), held_at=None),
        ),
        held=(MandateLine(mandate=mandate(meeting="M0"), held_at=b.MEETING.held_at),),
        seats=("dental", "ahp"),
        names={"U0LEAD": "Carys Llewellyn"},
        carriers=(Carrier(person="U0LEAD", name=own, seat=b.terms().seat("lead").title),),
    )
    return dataclasses.replace(default, **changes)


def told(own: str, **changes):
    """Return the data of an outbox message about a mandate, as the services write it."""
    default = {
        "mandate": "MA00000001",
        "kind": "alternate",
        "state": "offered",
        "seat": b.terms().seat("dental").title,
        "person": "U0ALTERNATE1",
        "given_by": "U0DENTAL",
        "back": "U0DENTAL",
        "name": "Callum Reid",
        "member": "Huw Bevan",
        "body": own,
        "body_id": "B0",
        "words": {"chair": "Lead", "alternate": "deputy"},
        "zone": "Europe/London",
        "clause": "3.2.2",
        "free": False,
    }
    return {**default, **changes}


def data(own: str):
    """Return sample data for each kind of outbox message about alternates and proxies."""
    by_officer = {"by": "U0LEAD", "officer": "Carys Llewellyn", "reason": own, "to": "U0DENTAL"}
    return {
        "cover-requested": told(own),
        "mandate-offer": told(own),
        "mandate-answered": told(own, state="accepted"),
        "mandate-ended": told(own, state="ended", why="ended"),
        "cover-changed": told(own, state="accepted"),
        "deputy-proposed": told(own, state="open", request="R1", body_id="B1", needed=7),
        "deputy-proposal-sent": told(own, state="open", count=3, needed=7),
        "proposed-deputy-answered": told(own, state="declined", body_id="B1"),
        "cover-held": told(own, state="accepted", subject="A1", body_id="B1", item="I1", item_title=own),
        "standing-question": told(own, state="accepted"),
        "deputy-voted": {"vote": "7Q3F-2K", "person": "U0ALTERNATE1"},
        "absence-recorded": told(own, **by_officer, begins_at=b.OPENED.isoformat()),
        "absence-ended": told(own),
        "cover-ended-by-officer": told(own, **by_officer),
        "proxy-at-risk": {"proxy": "P000000001"},
        "proxy-period-at-risk": told(own, begins_at=b.OPENED.isoformat()),
        "return-asked": told(own),
        "return-noted": told(own),
        "return-answered": told(own, answer="yes"),
        "proxy-ballot": {"proxy": "P2"},
        "proxy-reminder": {"proxy": "P2"},
        "proxy-receipt": {"vote": "7Q3F-2K", "seat": "ahp", "choice": "for", "replaced": "against", "stands": True},
    }


def messages(own: str):
    """Yield (name, message) for each state of the list of alternates and proxies."""
    yield "who acts for whom", acting.acting(brief(own), SAY)
    yield "nobody acts", acting.acting(brief(own, named=(), given=(), held=(), seats=()), SAY)


def forms(own: str):
    """Yield (name, view) for the forms that name a deputy, record an absence and end cover."""
    vote = Absence(kind="vote", id="D0", title=own)
    away = AwayBrief(body=b.body(name=own), terms=b.terms(), chosen=vote, absences=(vote,), seats=("dental",))
    officer = brief(own, members=(("U0DENTAL", "Huw Bevan"),), endable=brief().named)
    yield "name a deputy", render_naming_form(away, SAY, {})
    yield "record an absence", render_absence_form(officer, SAY)
    proposing = ProposingBrief(body=b.body(name=own), chair=own, needed=7, people=(("U0ALTERNATE1", "Ffion Morris"),))
    yield "ask the members for a deputy", chairs_deputy.render_form(proposing, SAY)
    yield "end cover", render_ending_form(officer, SAY)
