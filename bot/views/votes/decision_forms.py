"""Forms for declining to sign, ratifying and withdrawing a decision, and helpers for their errors."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.rules.forecast.ratified import count_proxy_votes
from bot.services.record.ratification_votes import EVERYBODY, list_free_proxies, needs_secret_vote
from bot.text import Words, body_words, holder_of, own, plainly, strong, title_of
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, context, paragraph, rich, section
from bot.views.components.check_step import Check, render_check
from bot.views.components.fields import render_undeclared
from bot.views.components.form import Field, question
from bot.views.decisions.layout import get_cost, get_title
from bot.views.decisions.periods import is_veto
from bot.views.decisions.tallies import heads
from bot.views.decisions.titles import in_short
from bot.views.decisions.wording import clause_of
from bot.views.votes.chairs_actions import render_withdrawal_form

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.ratification_votes import MeetingAsked

REASON = 500
NOT_AGREED = ("against", "abstained")
PROXY_FIELD = "proxy."
"""Followed by a seat, this names the field for that seat's free proxy."""


def decline_signature(brief: DecisionBrief, words: Words) -> Block:
    """Ask a signatory why they decline to sign, or veto."""
    words = words.in_currency(brief.terms.currency)
    name = "veto" if is_veto(brief) else "decline"
    hint = words.say(
        "signature-reason.hint" if brief.decision.confidential is None else "signature-reason.confidential"
    )
    blocks = [
        section(strong(get_title(brief, words)), get_cost(brief, words), words.say(f"signature-if-{name}")),
        form.typed(Field(name="reason", label=words.say("signature-reason"), hint=hint), lines=True, most=REASON),
    ]
    return form.sheet("signature.decline", name, blocks, words, about=brief.decision.id)


def ratify(
    brief: DecisionBrief,
    words: Words,
    *,
    ratified: bool,
    asked: MeetingAsked | None = None,
    at: MeetingBrief | None = None,
) -> Block:
    """Render the form that records whether a meeting ratified a decision, or a refusal if it was not quorate.

    `asked` describes the meeting that was asked to ratify, if any, and `at` is that meeting's brief.
    """
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    if asked is not None and asked.short is not None:
        why = words.finding(asked.short, asked.terms, marked=True)
        return pages.page(words, "refusal", [words.say("ratify-too-few", decision=in_short(brief, words), why=why)])
    key = "ratified" if ratified else "refused"
    intro, facts = words.say(f"ratify-intro-{key}", decision=in_short(brief, words)), []
    questions = [] if asked is None else _ask_attendance(brief, words, asked, ratified=ratified)
    if asked is not None and asked.noted:
        facts.append(words.say("refused-vote", **heads(asked.vote, asked.terms)))
    if asked is not None and asked.vote.recused:
        seats = words.listing(holder_of(asked.terms, seat, words) for seat in asked.vote.recused)
        facts.append(words.say("ratify-recused", seats=seats))
    if asked is not None and ratified:
        questions += _ask_free_proxies(asked, words)
    field = question("note", "ratify-note", words, optional=True)
    questions.append(form.typed(field, lines=True, most=REASON))
    questions = [*(render_undeclared(at, words) if at is not None else ()), *questions]
    questions += [rich(paragraph(" ".join(facts)))] if facts else []
    return about_decision(brief, words, (f"ratification.{key}", f"ratify-{key}"), intro, questions)


def _ask_attendance(brief: DecisionBrief, words: Words, asked: MeetingAsked, *, ratified: bool) -> list[Block]:
    """Ask who was present, unless attendance is already recorded, and who did not agree to ratify."""
    members = _list_counted(asked, words)
    present = question("present", "ratify-present", words, own=body_words(brief.terms))
    everybody = (EVERYBODY, words.say("ratify-everybody"))
    blocks = [] if asked.noted else [form.several(present, [everybody, *members], entered=asked.vote.present)]
    blocks += _ask_who_disagreed(asked, words) if ratified else []
    return blocks if members else []


def _list_counted(asked: MeetingAsked, words: Words) -> list[tuple[str, str]]:
    return [
        (seat, fields.carrier(asked.names.get(asked.people[seat], ""), title_of(asked.terms, seat), words))
        for seat in (asked.vote.counted if asked.noted else asked.people)
    ]


def _ask_who_disagreed(asked: MeetingAsked, words: Words) -> list[Block]:
    members = _list_counted(asked, words)
    against, abstained = (question(name, f"ratify-{name}", words, optional=True) for name in NOT_AGREED)
    against = replace(against, hint=describe_proxy_votes(asked, words) or against.hint)
    return [form.several(against, members), form.several(abstained, members)] if members else []


def describe_proxy_votes(asked: MeetingAsked, words: Words) -> str:
    """Say that a proxy vote may prevent a consensus. Instructions are secret until the vote is recorded."""
    if asked.noted and needs_secret_vote(asked):
        return words.say("ratify-proxy-secret")
    choices = count_proxy_votes(asked.terms, asked.vote) if asked.noted else {}
    return words.say("ratify-proxy-votes") if choices else ""


def _ask_free_proxies(asked: MeetingAsked, words: Words) -> list[Block]:
    """Ask how each free proxy was cast. The answer is optional if attendance is not known yet."""
    vote, choices = asked.vote, [(choice.value, words.say(f"choice-{choice.value}")) for choice in Choice]
    blocks = []
    for proxy in list_free_proxies(asked, vote.present if asked.noted else None):
        member, holder = (own(asked.names.get(asked.people[seat], ""), 60) for seat in (proxy.grantor, proxy.holder))
        label = plainly(words.say("ratify-free-proxy", member=member, holder=holder))
        field = Field(name=f"{PROXY_FIELD}{proxy.grantor}", label=label, optional=not asked.noted)
        blocks.append(form.chosen(field, choices))
    return blocks


def withdraw(brief: DecisionBrief, words: Words) -> Block:
    """Render the form that asks why a decision is being withdrawn. The reason is posted in the channel."""
    words = words.in_currency(brief.terms.currency)
    if brief.outcome is not None:
        return render_withdrawal_form(brief, words)
    intro = words.say("withdraw-intro", decision=in_short(brief, words))
    fields = [form.typed(question("reason", "stand-down-reason", words), lines=True, most=REASON)]
    return about_decision(brief, words, ("decision.withdraw", "withdraw"), intro, fields)


def disclose(brief: DecisionBrief, words: Words) -> Block:
    """Ask before ending a decision's confidentiality."""
    lines = [get_title(brief, words), words.say("check-disclose")]
    if brief.upload_count:
        lines.append(words.say("check-disclose.papers"))
    if brief.decision.papers:
        lines.append(words.say("check-disclose.links"))
    check = Check("disclose", tuple(lines))
    return render_check("decision.disclose", check, words, about=brief.decision.id)


def field_errors(
    errors: Mapping[str, Finding],
    view: Mapping[str, object],
    words: Words,
    terms: Terms | None = None,
    *,
    can_defer: bool = False,
) -> dict[str, str]:
    """Return error messages by field. An error whose field is not in the form goes on the first field."""
    blocks = view.get("blocks")
    form_blocks = blocks if isinstance(blocks, list) else []
    inputs = [block["block_id"] for block in form_blocks if block.get("type") == "input"]
    messages: dict[str, str] = {}
    for name, finding in errors.items():
        place = name if name in inputs or not inputs else inputs[0]
        text = words.field_error(finding, terms)
        if _is_already_shown(text, form_blocks):
            text = words.say("field-change" if place == name else "field-see-below")
        if name == "against" and finding.code not in {"vote-unclear", "denied-before"}:
            deferring = (
                words.say("ratify-defer", defer=words.say("console-defer")) if can_defer else words.say("ratify-cancel")
            )
            text += f" {words.say('ratify-short', refused=words.say('button-not-ratified'))} {deferring}"
        messages[place] = f"{messages[place]} {text}" if place in messages else text
    return messages


def _is_already_shown(text: str, blocks: Sequence[Mapping[str, object]]) -> bool:
    """Return whether the form already shows this text, as it does after a field is checked on change."""
    return any(text in str(block.get("elements")) for block in blocks if block.get("type") == "rich_text")


def about_decision(
    brief: DecisionBrief, words: Words, names: tuple[str, str], intro: str, fields: Sequence[Block]
) -> Block:
    """Render a form about a decision, with an introduction, the fields and the decision's reference.

    `names` are the callback ID and the suffix of the title and submit keys.
    """
    callback, name = names
    about = context(plainly(words.say("form-about", ref=brief.decision.ref)))
    blocks = [rich(paragraph(intro)), *fields, about]
    return form.sheet(callback, name, blocks, words, about=brief.decision.id, **body_words(brief.terms))


def no_seat(brief: DecisionBrief, words: Words, code: str = "not-a-voting-member") -> Block | None:
    """Return a refusal page citing the clause if the reader has no seat on this decision, or else None."""
    reader = brief.reader
    if reader is None or reader.seats or reader.acting_for:
        return None
    clause = clause_of(brief, "attendance" if reader.attendee else "membership")
    finding = Finding(code=code, clause=clause, met=False)
    return pages.refusal(finding, brief.terms, words)
