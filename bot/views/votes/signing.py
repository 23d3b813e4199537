"""Messages to those who sign a decision, or can veto it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.text import Words, own, own_lines, person
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    message,
    note,
    paragraph,
    quote,
    rich,
)
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import declared_line
from bot.views.decisions.hindrances import in_dispute, nobody_signs, objections
from bot.views.decisions.money import how_much, said_by
from bot.views.decisions.periods import is_veto
from bot.views.decisions.presence import on_word
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.tallies import tally
from bot.views.decisions.titles import in_short
from bot.views.decisions.wording import clause_of, kind, named

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Signature

Data = Mapping[str, object]
NATURE = 2000


def signature_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """To each signatory: what was carried, by which votes, for how much, and sign or decline; not while disputed."""
    if in_dispute(brief) and (brief.signature is None or not brief.signature.signed):
        said = words.say("signature-not-now", decision=named(brief, words))
        return note([said, objections(brief, words)], buttons.explain(brief, words))
    if brief.signature is not None and not brief.signature.signed and is_veto(brief):
        mine = brief.reader is not None and brief.reader.person.id == brief.signature.person
        facts = {"who": person(brief.signature.person), "decision": in_short(brief, words)}
        return note([words.say("veto-yours" if mine else "veto-given", **facts)])
    waits = brief.outcome is None or Waiting.SIGNATURE in brief.outcome.waiting_for
    if brief.signature is not None and (brief.signature.signed or waits):
        return _signature_settled(brief, brief.signature, words)
    if not waits or (brief.reader is not None and not brief.reader.is_signatory):
        return note([words.say("signature-not-now", decision=named(brief, words))])
    asked = _please_sign(brief, text_of(_data, "asked_at"), words)
    counts = tally(brief, brief.outcome, words) if brief.outcome else ""
    counts = f"{counts} {objections(brief, words)}".strip()
    if (member := said_by(brief)) is not None:
        reason = words.say("signature-said", who=person(member.person), reason=own(member.words, 500))
        unknown = words.say("signature-unknown") if member.amount_pence is None else ""
        counts = f"{counts}\n{how_much(brief, words)} {reason} {unknown}".strip()
    why = words.say(
        "veto-why" if brief.periods.veto_until else "signature-why", cited=words.cited(clause_of(brief, "signature"))
    )
    text = own_lines(brief.text, NATURE, words.say("cut-here-closed"))
    rejected = words.say("signature-rejected-before", ref=brief.rejected_as) if brief.rejected_as else ""
    interests = (rejected, declared_line(brief, words), *describe_denied_links(brief, words))
    after = [line for line in (counts, on_word(brief, words), *interests, why) if line]
    shown = rich(paragraph(f"{asked}\n"), quote(text), paragraph("\n".join(after)))
    row = actions(
        "signature",
        _sign(brief, words),
        button(
            "signature.decline", words.say("button-veto" if is_veto(brief) else "button-decline-signature"), brief.id
        ),
        button("decision.explain", words.say("button-explain"), brief.id),
    )
    return message([asked, text, *after], [shown, row])


def _please_sign(brief: DecisionBrief, asked_at: str, words: Words) -> str:
    """What is to be signed, for how much and by when; of an urgent decision, that it cannot wait, and why."""
    facts = {"decision": in_short(brief, words), "who": person(brief.opened_by)}
    if brief.periods.veto_until is not None:
        return words.say("veto-asked", moment=words.moment(brief.periods.veto_until, brief.zone), **facts)
    if brief.terms.channels[brief.channel].alone:
        reason = words.say("signature-urgent-why", reason=own(brief.reason, 500)) if brief.reason else ""
        return f"{words.say('signature-urgent', **facts)} {reason}".strip()
    since = datetime.fromisoformat(asked_at) if asked_at else brief.closed_at or brief.opened_at
    due = since + timedelta(days=brief.terms.ladder.within)
    return words.say("signature-asked", date=words.date(due, brief.zone), **facts)


def signatory_missing(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """To whoever presides and those who name signatories: nobody in post may sign; nothing once somebody may."""
    if brief.unsigned is None or in_dispute(brief):
        return None
    cited = words.cited(clause_of(brief, "signature"))
    said = words.say("signatory-missing", decision=in_short(brief, words), cited=cited)
    names_one = brief.reader is not None and brief.reader.person.id in brief.unsigned.people
    row = [actions("appoint", button("members.appoint", words.say("button-appoint"), brief.body.id))]
    return note([said, nobody_signs(brief, words)], *(row if names_one else []))


def _signature_settled(brief: DecisionBrief, signature: Signature, words: Words) -> Message:
    """A signature stands; after one was declined, any signatory may still sign."""
    state, rows = ("signed", []) if signature.signed else ("declined", [actions("signature", _sign(brief, words))])
    if brief.reader is not None and brief.reader.person.id == signature.person:
        return note([words.say(f"signature-you-{state}", decision=in_short(brief, words))], *rows)
    about = words.say("signature-was-asked", decision=in_short(brief, words))
    return note([about, words.say(f"signature-settled-{state}", who=person(signature.person))], *rows)


def _sign(brief: DecisionBrief, words: Words) -> Block:
    """A signature stands for good, so a tap on it is asked about first."""
    sign = words.say("button-sign")
    asked = words.say("sign-sure", decision=named(brief, words), kind=kind(brief, words))
    return asking_first(
        button("signature.sign", sign, brief.id), words.say("sign-title"), asked, sign, words.say("close-form")
    )
