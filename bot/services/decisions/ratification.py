"""Keeping what a meeting answered when it was asked to ratify: for good, or until a ruling on which it hangs."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.agenda.coming import update_agendas
from bot.services.common.messages import announce, notify, refresh_card, refresh_result
from bot.services.decisions.committed import ask_committed
from bot.services.decisions.presence_counted import tell_ratified
from bot.services.people.items_done import tick
from bot.services.people.seats import signing_under
from bot.services.record.awaited_rulings import answered, ask_to_rule
from bot.services.record.disputes import disputed
from bot.services.record.ratification_meetings import recorders
from bot.services.record.ratification_votes import on_record
from bot.services.record.rules_input import load_facts
from storage.facts import ItemKind

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Meeting, Ratification
    from storage.transaction import Transaction


def record_answer(tx: Transaction, decision: Decision, meeting: Meeting, answer: Ratification) -> None:
    """Store the answer, and bring everything up to date that speaks of the decision.

    One that waits is told to whoever is to rule, and announced once it stands.
    """
    before = len([one for one in tx.meeting_answers(decision.id) if not one.waits])
    tx.add_ratification(answer)
    data = {"meeting": meeting.id, "ratified": answer.ratified}
    said = {"note": tx.text(answer.note) if answer.note else None, "vote": on_record(answer.vote)}
    action = "awaits-ruling" if answer.waits else "recorded"
    tx.log(decision.body, f"slack:ratification:{action}", {**data, **said}, decision=decision.id)
    tx.checkpoint(decision.body)
    if answer.waits:
        ask_to_rule(tx, load_facts(tx, decision))
    else:
        about = f"{decision.id}:{before}" if before else ""
        announce(tx, "ratified", decision, {**data, "by": answer.recorded_by, "note": answer.note}, about=about)
        tell_ratified(tx, decision, meeting, answer)
        ask_committed(tx, decision)
    redraw_prompts(tx, decision)
    refresh_card(tx, decision)
    refresh_result(tx, decision)
    if (held := tx.sitting_now(decision.body)) is not None:
        tick(tx, held, ItemKind.RATIFICATION, decision.id, answer.at)
    update_agendas(tx, decision.body)


def settle_answer(tx: Transaction, facts: DecisionFacts) -> None:
    """Judge anew what a meeting answered, once what it hung on is known. What falls short is asked for again.

    Nothing is ratified while the decision is disputed.
    """
    found, decision = answered(tx, facts), facts.decision
    if found is None or found.waits:
        return
    if not found.finding.met:
        ask_to_record(tx, decision, found.meeting, anew=True)
    elif not found.answer.ratified or disputed(tx, facts, "ratification") is None:
        record_answer(tx, decision, found.meeting, replace(found.answer, vote=found.vote, waits=False, at=tx.now()))


def ask_to_record(tx: Transaction, decision: Decision, meeting: Meeting, *, anew: bool = False) -> None:
    """Owe whoever records it the question what a meeting answered; `anew`: what was recorded does not stand."""
    about = _about(decision, meeting, anew=anew)
    data = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat()}
    for person in recorders(tx, decision, tx.terms_on(decision)):
        notify(tx, "ratification-prompt", decision, person, about, data=data)


def redraw_prompts(tx: Transaction, decision: Decision) -> None:
    """Have drawn anew every such question that was sent."""
    answered_at = {one.meeting for one in tx.meeting_answers(decision.id)}
    for meeting in tx.meetings(decision.body, after=decision.closed_at):
        for person in recorders(tx, decision, tx.terms_on(decision)):
            for anew in {False, meeting.id in answered_at}:
                tx.redraw(key=f"ratification-prompt:{_about(decision, meeting, anew=anew)}:{person}")


def redraw_requests(tx: Transaction, decision: Decision) -> None:
    """What was sent to ask for a signature or a ratification says what has become of the votes."""
    for person in signing_under(tx, decision.body, tx.terms_on(decision)):
        tx.redraw(key=f"signature-request:{decision.id}:{person}")
    redraw_prompts(tx, decision)


def _about(decision: Decision, meeting: Meeting, *, anew: bool) -> str:
    return f"{decision.id}:{meeting.id}:ruled" if anew else f"{decision.id}:{meeting.id}"
