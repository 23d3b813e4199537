"""Sample data for a register of interests, and every view rendered from it."""

import dataclasses
from datetime import date

from bot.rules.facts.findings import Finding
from bot.rules.terms.interests import Confirms
from bot.services.conflicts.subjects import DeclarationOptions, ItemToDeclareOn
from bot.services.interests.declarations import OpenVote
from bot.services.interests.publication import OwnInterests, Publication, PublicInterest
from bot.services.interests.register import DeclaredBy, DeclaredOn, InterestsBrief, Outstanding
from bot.services.registers.public_site import Site, SitePreview
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.bodies import publishing
from bot.views.people import interests
from bot.views.people.interests import render_form
from storage.facts import Conflict, Interest, Round
from tests.support.views import briefs as b
from tests.support.views.handed_in import decision, vary

SAY = words()


def interest(**changes) -> Interest:
    default = Interest(
        team="T0",
        id="I000000001",
        body="B0",
        person="U0DENTAL",
        kind="financial",
        nature="I own a third of it",
        organisation="Rhydfelin Dental Ltd",
        starts_on=date(2026, 10, 1),
        ends_on=date(2027, 12, 31),
        declared_at=b.OPENED,
    )
    return dataclasses.replace(default, **changes)


def on_matter(**changes) -> DeclaredOn:
    """Return an interest declared on a decision or, if `held_at` is given, on an agenda item."""
    conflict = Conflict(
        team="T0",
        id="C000000001",
        decision="D000000001",
        seat="dental",
        declared_by="U0DENTAL",
        kind="financial",
        nature="My practice rents a room",
        declared_at=b.OPENED,
    )
    return dataclasses.replace(DeclaredOn(made=conflict, title="Wound-care clinic", ref="cluster-2026-3"), **changes)


def declared(seat: str = "dental", **changes) -> DeclaredBy:
    default = DeclaredBy(
        person=b.person_of(seat),
        seats=(seat,),
        acting_for=(),
        interests=(),
        inherited=(),
        nothing=None,
        confirmed_at=None,
        goes_on=None,
    )
    return dataclasses.replace(default, **changes)


def asked(confirms: Confirms = Confirms.MEMBERSHIP) -> Round:
    return Round(
        team="T0",
        id="R0",
        body="B0",
        confirms=confirms,
        due_on=date(2027, 11, 24),
        clause="3",
        asked_at=b.OPENED,
    )


def register(**changes) -> InterestsBrief:
    default = InterestsBrief(
        body=b.body(),
        terms=b.terms(),
        reader="U0DENTAL",
        today=date(2026, 11, 24),
        barred=None,
        people=(declared(interests=(interest(),)), declared("ahp", nothing=b.OPENED), declared("gp")),
        owed=(),
        asks_membership=False,
        outstanding=(),
        others=(),
    )
    return dataclasses.replace(default, **changes)


def open_vote(**changes) -> OpenVote:
    default = OpenVote(
        decision=decision(id="D1", body="", title="Clinic"), committee="Cluster", own_ruling=False, declared=False
    )
    return vary(default, **changes)


def options(title: str = "Wound-care clinic", **changes) -> DeclarationOptions:
    default = DeclarationOptions(
        committees=(("B0", "Rhydfelin Cluster"),),
        body="B0",
        terms=b.terms(),
        votes=(open_vote(title=title),),
        items=(ItemToDeclareOn(item="A1", title=title, held_at=b.CLOSES, zone="Europe/London", meeting="M1"),),
        within_days=28,
    )
    return dataclasses.replace(default, **changes)


def views(own: str):
    """Yield (name, view) for every form and page about interests, with `own` in every user-supplied field."""
    entry = interest(nature=own, organisation=own)
    alternate = declared("optometry", person="U0ALTERNATE1", seats=(), acting_for=("optometry",), inherited=(entry,))
    matter = on_matter(title=own)
    matters = (dataclasses.replace(matter, made=dataclasses.replace(matter.made, nature=own)),) * 11
    many = tuple(
        declared(
            seat.id, person="U0AHP", interests=(entry,) * 5, confirmed_at=b.OPENED, goes_on=False, on_matters=matters
        )
        for seat in b.terms().seats
    )
    full = register(
        body=b.body(name=own),
        people=(*many, alternate),
        owed=tuple(map(asked, Confirms)),
        asks_membership=True,
        outstanding=tuple(Outstanding(asked=asked(c), people=("U0AHP", "U0LEAD")) for c in Confirms),
        others=(b.body(id="B1", name=own), b.body(id="B2", name=own)),
    )
    yield "register", interests.register(full, SAY)
    yield "register, nothing declared", interests.register(register(people=()), SAY)
    barred = Finding(code="not-of-this-body", clause="3.2.7", met=False)
    yield "register, barred", interests.register(register(barred=barred, people=()), SAY)
    several = options(own, committees=(("B0", own), ("B1", own)))
    yield "declare", render_form(options(own), SAY)
    yield "declare, several committees", render_form(several, SAY, {"register": "yes"})
    yield "declare in the register", render_form(several, SAY, {"about": "register"})
    yield "declare on an item", render_form(options(own), SAY, {"about": "meeting"})
    yield "declare on no item", render_form(options(own, items=()), SAY, {"about": "meeting"})
    yield "change", interests.changing(entry, SAY)
    yield "end", interests.ending(entry, "2026-11-24", SAY)
    yield "no body", interests.nobody(SAY)
    yield "confirm", interests.confirming(full, SAY)
    yield "confirm, nothing asked", interests.confirming(register(people=()), SAY)
    yield "confirm, barred", interests.confirming(register(barred=barred, people=()), SAY)


def publication_views(own: str):
    states = (
        Publication(),
        Publication(is_withheld=True),
        Publication(public_from=b.OPENED),
        Publication(public_from=b.CLOSES),
    )
    rows = tuple(PublicInterest(declaration=interest(nature=own, organisation=own), publication=s) for s in states)
    page = OwnInterests(body=b.body(name=own, public=True), zone="Europe/London", now=b.OPENED, interests=rows)
    yield "withhold details", publishing.render_page(page, SAY)
    yield "withhold details, no interests", publishing.render_page(None, SAY)
    query = Asked(body=b.body(name=own), terms=b.terms(), now=b.OPENED)
    site = Site(asked=query, decisions=(), meetings=(), holders={}, names={})
    yield "site preview", publishing.render_preview(SitePreview(site=site, pending=rows), None, SAY)
