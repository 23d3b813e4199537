"""Sending an alternate (a deputy, a substitute: the body's own word), and the alternate's answer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bot.handlers.core.answers import open_decision_modal, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.rules.facts.findings import Finding
from bot.services.alternates.candidates import CandidatesQuery, who_can_be_sent
from bot.services.alternates.nominations import (
    AlternateNominated,
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.read_models.decision import DecisionBrief
from bot.text import Words
from bot.views.components import pages
from bot.views.components.fields import AUTHORITY
from bot.views.votes import decision_forms


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form with those who can be sent; or at once why nobody can be."""
    found = await desk.read(who_can_be_sent, CandidatesQuery(act=tap.act, decision=tap.value))

    def draw(brief: DecisionBrief, words: Words) -> Mapping[str, Any]:
        if isinstance(found, Finding):
            return decision_forms.has_voted(brief, words) or pages.refusal(found, brief.terms, words)
        return decision_forms.alternate(brief, words, found)

    await open_decision_modal(desk, tap, draw)
    return None


async def nominate(desk: HandlerContext, tap: Interaction) -> Answer:
    await fetch_person_if_unknown(desk, tap, tap.entered("person"))
    command = NominateAlternate(
        act=tap.act,
        decision=tap.value,
        person=tap.entered("person"),
        authority=AUTHORITY.get(tap.entered("authority")),
    )
    result = await desk.run(nominate_alternate, command)
    done = "alternate-nominated-done"
    if isinstance(result, AlternateNominated) and (result.barred or result.signs):
        done = "alternate-nominated-conflict-done" if result.barred else "alternate-nominated-signatory-done"
    return await respond_to_form(desk, tap, result, done)


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    accept = tap.name == "alternate.accept"
    await desk.run(answer_nomination, AnswerNomination(act=tap.act, nomination=tap.value, accept=accept))
    return None


ACTIONS = {"alternate.send": ask, "alternate.accept": answer, "alternate.decline": answer}
VIEWS = {"alternate.send": nominate}
