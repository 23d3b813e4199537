"""Sample data for the "I'm away" form and its confirmation."""

from dataclasses import replace

from bot.rules.facts.findings import Finding
from bot.services.alternates.cover import ComingAbsence
from bot.services.alternates.mandate_periods import Span
from bot.services.briefs.absences import Absence, AwayBrief, add_standing_options, add_vote_cover
from bot.services.meetings.absences import AbsenceRecorded
from bot.text import words
from bot.views.people.absences import render_confirmation, render_form, render_naming_form
from tests.support.views import acting_briefs
from tests.support.views import briefs as b

SAY = words()
MEETING = Absence(kind="meeting", id="M0", at=b.MEETING.held_at)
PERIOD = Absence(kind="period")


def for_vote(vote=None) -> AwayBrief:
    vote = vote or b.opened(reader=b.reader())
    chosen = Absence(kind="vote", id=vote.decision.id, title=vote.decision.title, at=vote.decision.closes_at)
    away = AwayBrief(body=vote.body, terms=vote.terms, chosen=chosen, absences=(chosen, MEETING, PERIOD))
    return add_vote_cover(away, vote)


def for_span(chosen, own="Rhydfelin Cluster", terms="cluster", **changes) -> AwayBrief:
    """Return the brief for an absence from a meeting or for a period.

    `terms` is the name of shipped terms, or the terms themselves.
    """
    terms = b.terms(terms) if isinstance(terms, str) else terms
    seat = next(seat.id for seat in terms.seats if seat.votes and seat.id != terms.chair)
    acting = replace(acting_briefs.brief(own, seats=(seat,), given=()), terms=terms)
    away = AwayBrief(body=acting.body, terms=terms, chosen=chosen, absences=(MEETING, PERIOD))
    return replace(add_standing_options(away, acting), can_share_views=chosen is MEETING, **changes)


def views(own: str):
    vote = for_vote(b.opened(title=own, body=b.body(name=own), reader=b.reader()))
    for cover in ("deputy", "proxy", "none"):
        yield f"away from a vote, {cover}", render_form(vote, SAY, cover)
        for chosen in (MEETING, PERIOD):
            yield f"away for a {chosen.kind}, {cover}", render_form(for_span(chosen, own), SAY, cover)
    committees = (("B0", own), ("B1", own))
    yield "away, on two committees", render_form(replace(vote, committees=committees, last_deputy="U0ALTERNATE1"), SAY)
    chair = for_span(MEETING, own, seats=("lead",), stand_ins=(("U0GP", own),))
    yield "away, the Chair", render_form(chair, SAY)
    yield "away, two roles", render_form(for_span(PERIOD, own, seats=("dental", "ahp"), deputy_count=1), SAY)
    yield "away, no one to hold a proxy", render_form(replace(vote, holders=()), SAY, "proxy")
    barred = Finding(code="nobody-to-stand-in-for", clause="2.2", met=False)
    yield "away, not a member", render_form(replace(vote, barred=barred), SAY)
    yield "away, with apologies sent", render_form(for_span(MEETING, own, can_come=True), SAY)
    leave = Span(begins_at=b.MEETING.held_at)
    coming = (
        ComingAbsence(subject="A1", span=leave, deputies=(), has_proxy=False, is_refused=False),
        ComingAbsence(subject="A2", span=leave, deputies=(), has_proxy=False, is_refused=True),
        ComingAbsence(subject="A3", span=leave, deputies=("U0GP",), has_proxy=False, is_refused=False),
    )
    naming = for_span(PERIOD, own, coming=coming, names={"U0GP": own})
    yield "naming a deputy while away", render_naming_form(naming, SAY, {})
    for name in ("pmg", "pcpg"):
        yield f"away, {name}", render_form(for_span(MEETING, own, name), SAY)


def messages(own: str):
    nothing = AbsenceRecorded(zone="Europe/London")
    requested = replace(nothing, asked="U0ALTERNATE1", asked_name=own, request="mandate:MA1")
    apologies = (b.MEETING.held_at,)
    for note, outcome in {
        "nothing to miss": nothing,
        "request": replace(requested, is_signatory=True),
        "standing deputy": replace(requested, is_standing=True),
        "already covered": replace(requested, is_covered=True, request="", apologies=apologies, shared_views=True),
        "the Chair": replace(nothing, apologies=apologies, chair="U0GP", chair_name=own),
    }.items():
        yield f"away-confirmation ({note})", render_confirmation(outcome, SAY)
