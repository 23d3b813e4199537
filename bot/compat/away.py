"""The separate forms for a deputy, a proxy and views. Each now renders the "I'm away" form."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.rules.facts.findings import Finding
from bot.services.alternates.mandate_spans import MEETING, PERIOD
from bot.services.alternates.overview import ActingBrief
from bot.services.meetings.absences import DEPUTY, PROXY, VIEWS_ONLY, VOTE
from bot.services.read_models.away import Absence, AwayBrief, add_standing_options, add_vote_cover, list_items_ahead
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.meeting import MeetingBrief
from bot.text import Words
from bot.views.components.blocks import Block
from bot.views.people.away import render_form
from bot.views.votes import refused
from bot.views.votes.decision_forms import no_seat

AHEAD = ("proposed", "accepted")
ALIVE = ("offered", "accepted")


def alternate(brief: DecisionBrief, words: Words, people: Sequence[tuple[str, str]] = ()) -> Block:  # noqa: ARG001
    return _render_for_vote(brief, words, DEPUTY)


def proxy(brief: DecisionBrief, words: Words) -> Block:
    return _render_for_vote(brief, words, PROXY)


def views(brief: DecisionBrief, words: Words) -> Block:
    return _render_for_vote(brief, words, VIEWS_ONLY)


def has_voted(brief: DecisionBrief, words: Words) -> Block | None:
    if brief.reader is None or brief.reader.my_ballot is None:
        return None
    seat = next(iter((*brief.reader.seats, *brief.reader.acting_for)), "")
    return refused.page(Finding(code="already-voted", met=False, facts={"seat": seat}), brief, words)


def name_alternate(brief: ActingBrief, words: Words, entered: Mapping[str, str] | None = None) -> Block:
    return _render_for_span(brief, words, DEPUTY, entered or {})


def proxy_for_a_time(brief: ActingBrief, words: Words, entered: Mapping[str, str] | None = None) -> Block:
    return _render_for_span(brief, words, PROXY, entered or {})


def share_view(brief: MeetingBrief, words: Words) -> Block:
    meeting = Absence(kind=MEETING, id=brief.meeting.id, at=brief.meeting.held_at)
    away = AwayBrief(body=brief.body, terms=brief.terms, chosen=meeting, absences=(meeting,), can_share_views=True)
    return render_form(replace(away, items=list_items_ahead(brief)), words, VIEWS_ONLY)


def _render_for_vote(brief: DecisionBrief, words: Words, cover: str) -> Block:
    has_cast = brief.reader is not None and brief.reader.my_ballot is not None
    vote = Absence(kind=VOTE, id=brief.id, title=brief.title, at=brief.closes_at, is_settled=has_cast)
    away = AwayBrief(body=brief.body, terms=brief.terms, chosen=vote, absences=(vote,))
    return no_seat(brief, words) or render_form(add_vote_cover(away, brief), words, cover)


def _render_for_span(brief: ActingBrief, words: Words, cover: str, entered: Mapping[str, str]) -> Block:
    absences = (*(Absence(kind=MEETING, id=m.id, at=m.held_at) for m in brief.meetings[:9]), Absence(kind=PERIOD))
    chosen = absences[0 if entered.get("scope") == MEETING else -1]
    away = AwayBrief(body=brief.body, terms=brief.terms, chosen=chosen, absences=absences, barred=brief.barred)
    return render_form(add_standing_options(away, brief), words, cover)
