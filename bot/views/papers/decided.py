"""What a document says of a decision that came to a meeting: result first, then how, its sum and its own words."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Para, Run
from bot.text import holder_of, own
from bot.views.decisions.conflicts import interests
from bot.views.decisions.consulted import who_was
from bot.views.decisions.hindrances import denied, ended_as, way_out
from bot.views.decisions.money import all_said
from bot.views.decisions.result import told_once
from bot.views.decisions.tallies import agreed_there, ballots, ratified_how, with_needed
from bot.views.papers.runs import runs, typed
from bot.views.votes.motions import supporters

if TYPE_CHECKING:
    from datetime import datetime

    from bot.papers.paper import Part
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.items import ItemBrief, PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.disputes import Dispute
    from bot.text import Words
    from storage.facts import Decision

TITLE, LOOKED_AT = 150, 500


def put_parts(put: PutBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """A decision that was put to the meeting."""
    later = _came_later(put.disputed_at, brief)
    dispute = None if later else put.dispute
    if put.outcome is None:
        result = words.say("result-withdrawn") if not put.is_open else words.say("paper-vote-open")
    else:
        result = ended_as(put.outcome, dispute, words)
    lines = [way_out(dispute, words), _how(put, dispute, brief.terms, words), *_its_own(put, brief.terms, words)]
    lines = [supporters(put, brief, words), *lines, amount_line(put.decision, words)]
    if put.looked_at:
        lines.append(words.say("minutes-looked-at", said=own(put.looked_at, LOOKED_AT)))
    if on_money := all_said(put.money, brief.terms, put.decision.decision_class, words):
        lines.append(f"{words.say('money-back-label')} {on_money}")
    if said := interests(put.conflicts, put.nominations, brief.terms, words, put.decision.closed_at):
        lines.append(f"{words.say('declared-label')} {words.listing(said)}.")
    parts = _decision(result, put.decision, lines, words)
    if later and put.outcome is not None:
        now = f"{ended_as(put.outcome, put.dispute, words)} {way_out(put.dispute, words)}".strip()
        parts.append(Para(runs=runs(words.say("minutes-since", said=now), words)))
    return parts


def ratified_parts(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """What the meeting said to a decision that was taken before it; nothing while it has said nothing."""
    answer, about, terms = one.answer, one.about, brief.terms
    if answer is None or about is None:
        return []
    lines = [ratified_how(answer, terms, words)]
    if answer.note:
        lines.append(words.say("ratified-note", note=own(answer.note, LOOKED_AT)))
    if answer.vote is not None and answer.vote.recused:
        seats = words.listing(holder_of(terms, seat, words) for seat in answer.vote.recused)
        lines.append(f"{words.say('item-recused', seats=seats)}.")
    since = ""
    fell = one.dispute is not None and one.dispute.fallen == answer.meeting
    if one.dispute is not None and (fell or not one.dispute.stands):
        way = way_out(one.dispute, words)
        disputed = denied(one.dispute, terms, words) if fell else words.say("minutes-disputed", way=way)
        later = _came_later(one.disputed_at, brief)
        since = words.say("minutes-since", said=disputed) if later else ""
        lines += [] if later else [disputed]
    lines.append(amount_line(about, words))
    result = words.say("paper-ratified" if answer.ratified else "paper-not-ratified")
    return [*_decision(result, about, lines, words), *([Para(runs=runs(since, words))] if since else [])]


def _decision(result: str, decision: Decision, lines: list[str], words: Words) -> list[Part]:
    """Result and title, how it came about, its reference; then the words that were decided on."""
    title = own(words.called(decision.title), TITLE)
    said = [f"{title}.", *lines, who_was(decision.consulted, words), words.say("paper-reference", ref=decision.ref)]
    lead = Run(words=f"{words.say('paper-result', result=result)} ", bold=True)
    parts: list[Part] = [Para(runs=(lead, *runs(" ".join(filter(None, said)), words)), look="decision")]
    if decision.text.strip():
        parts += [
            Para(runs=runs(words.say("minutes-decided-on"), words)),
            Para(runs=typed(decision.text, words), look="note"),
        ]
    return parts


def _came_later(disputed_at: datetime | None, brief: MeetingBrief) -> bool:
    """Approved minutes stay as they were approved; what came after stands apart."""
    approved = brief.sitting.minutes_approved_at
    return approved is not None and disputed_at is not None and disputed_at > approved


def amount_line(decision: Decision, words: Words) -> str:
    """Its sum; nothing where it has none."""
    pence = decision.amount_pence
    return words.say("minutes-amount", amount=words.money(pence)) if pence else ""


def _how(put: PutBrief, dispute: Dispute | None, terms: Terms, words: Words) -> str:
    outcome = put.outcome
    if outcome is None or outcome.present is None:
        return ""
    if put.agreed:
        return agreed_there(outcome, dispute, terms, words)
    return with_needed(ballots(outcome, words), outcome, words)


def _its_own(put: PutBrief, terms: Terms, words: Words) -> list[str]:
    """The quorum of this very decision, whoever left after it; and who gave the casting vote."""
    found = put.outcome.findings if put.outcome is not None else ()
    return [words.finding(one, terms) for one in told_once(found) if one.code in ("quorum-heads", "casting-vote")]
