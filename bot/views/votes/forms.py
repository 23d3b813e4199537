"""The short forms around a vote: concerns, positions, spending, recorded votes, declining and withdrawing."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.rules.forecast.ratification import count_proxy_votes
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.participants.kept_out import KeptOutChoices
from bot.services.results.ratification_votes import EVERYBODY, MeetingAsked, list_free_proxies, needs_secret_vote
from bot.text import Words, body_words, holder_of, own, plainly, strong, title_of
from bot.text.readings import is_silent_on_quorum
from bot.views.components import fields, form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    capital,
    context,
    note,
    paragraph,
    quote,
    rich,
    section,
)
from bot.views.components.fields import carrier, render_undeclared
from bot.views.components.form import Check, Field, question, render_check
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.decisions.buttons import CHOICES
from bot.views.decisions.card import format_title
from bot.views.decisions.consensus import knows_block
from bot.views.decisions.funding import ask_budget
from bot.views.decisions.layout import by_names, get_cost, get_title, in_short, name_with_cost
from bot.views.decisions.majorities import class_needs
from bot.views.decisions.spending_flags import by_money, keyed, may_take_back
from bot.views.decisions.status import is_veto
from bot.views.decisions.tallies import heads
from bot.views.decisions.wording import clause_of, seat_title
from bot.views.votes.chairs_action import render_withdrawal_form

REASON = 500
NOT_AGREED = ("against", "abstained")
PROXY_FIELD = "proxy."
"""Followed by a seat, this names the field for that seat's free proxy."""

SHORT, LONG, AMOUNT = 500, 1000, 40
RECEIVED = ("phone", "e-mail", "letter")


def decline_signature(brief: DecisionBrief, words: Words) -> Block:
    """Ask a signatory why they decline to sign, or veto."""
    words = words.in_currency(brief.terms.currency)
    name = "veto" if is_veto(brief) else "decline"
    hint = words.say(
        "signature-reason.hint" if brief.decision.confidential is None else "signature-reason.confidential"
    )
    blocks = [
        section(strong(get_title(brief, words)), get_cost(brief, words), words.say(f"signature-if-{name}")),
        *_warn_of_revival(brief, words),
        form.typed(Field(name="reason", label=words.say("signature-reason"), hint=hint), lines=True, most=REASON),
    ]
    return form.sheet("signature.decline", name, blocks, words, about=brief.decision.id)


def _warn_of_revival(brief: DecisionBrief, words: Words) -> list[Block]:
    revived = brief.in_place_of.revived if brief.in_place_of else ()
    names = words.listing(name_with_cost(brief, ref, pence, words) for ref, pence in revived)
    return [section(strong(words.say("refusal-revives", decisions=names)))] if revived else []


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


def mark_confidential(choices: KeptOutChoices, brief: DecisionBrief, words: Words) -> Block:
    """Render the form that asks why a decision is confidential."""
    intro = words.say("mark-decision-intro.motion" if brief.decision.channel == "meeting" else "mark-decision-intro")
    reason = form.typed(question("reason", "mark-decision-reason", words), most=REASON)
    blocks = [section(strong(get_title(brief, words)), intro), reason, *ask_who_is_kept_out(choices, words)]
    return form.sheet("decision.confidential", "mark-decision", blocks, words, about=brief.decision.id)


def change_kept_out(choices: KeptOutChoices, brief: DecisionBrief, words: Words) -> Block:
    """Render the form that changes who a confidential decision is kept from."""
    if not choices.names:
        return pages.page(words, "refusal", [words.say("kept-from.unavailable")])
    blocks = [section(strong(get_title(brief, words))), *ask_who_is_kept_out(choices, words)]
    return form.sheet("decision.kept-from", "kept-from", blocks, words, about=brief.decision.id)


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


def concern(brief: DecisionBrief, words: Words, *, block: bool = False) -> Block:
    """Render the form in which a member explains their concern or, with `block`, why they block."""
    if (stop := no_seat(brief, words)) is not None:
        return stop
    name = "block" if block else "concern"
    key = f"{name}-intro" if block or not knows_block(brief) else "concern-intro-noted"
    field = form.typed(question("words", f"{name}-words", words), lines=True, most=SHORT)
    return _render_form(brief, words, (f"consensus.{name}", name), words.say(key), [field])


def against(brief: DecisionBrief, words: Words) -> Block:
    """Render the form that asks for the reason for a vote against, where the terms require one."""
    if (stop := no_seat(brief, words)) is not None:
        return stop
    field = form.typed(question("reason", "against-reason", words), lines=True, most=SHORT)
    facts = {"cited": words.cited(clause_of(brief, "ballots"))}
    return _render_form(brief, words, ("vote.against", "against"), words.say("against-intro", **facts), [field])


def render_position_ahead(words: Words) -> Message:
    """Say how to give a position for a meeting at which nothing has been put yet."""
    return note([words.say("position-ahead")], actions("away", button("away.open", words.say("button-away"), "any")))


def position(brief: DecisionBrief, words: Words) -> Block:
    """Render the form in which a member states their organisation's written position on a proposal."""
    if (stop := no_seat(brief, words)) is not None:
        return stop
    facts = {"cited": words.cited(clause_of(brief, "absence"), is_reading=is_silent_on_quorum(brief.terms.absence))}
    reader = brief.reader
    seats = (*reader.seats, *reader.acting_for) if reader else ()
    named_by_seats = dict.fromkeys(
        organisation for seat in seats for organisation in brief.terms.seat(seat).organisations
    )
    choices = [
        (organisation, words.called(brief.terms.organisations.get(organisation, organisation)))
        for organisation in named_by_seats
    ]
    fields = [
        form.picked(
            Field(name="choice", label=words.say("position-choice")),
            [(choice, words.say(f"choice-{choice}"), "") for choice in CHOICES],
        ),
        form.typed(question("words", "position-words", words, optional=True), lines=True, most=LONG),
    ]
    if len(choices) > 1:
        fields.insert(0, form.chosen(Field(name="organisation", label=words.say("column-organisation")), choices))
    return _render_form(brief, words, ("position.state", "position"), words.say("position-intro", **facts), fields)


def money(brief: DecisionBrief, words: Words) -> Block:
    """Render the form in which a member claims that a decision involves spending, with the consequences.

    If the reader can withdraw an existing claim, render that form instead.
    """
    words = words.in_currency(brief.terms.currency)
    if (stop := no_seat(brief, words, "money-by-members")) is not None:
        return stop
    if may_take_back(brief):
        return money_back(brief, words)
    kind = by_money(brief)
    if isinstance(kind, Finding):
        return pages.refusal(kind, brief.terms, words)
    needs = class_needs(brief.terms, kind, brief.decision.channel, words)
    intro, facts = keyed(brief, "money-intro"), {"needs": needs, "cited": words.cited(kind.clause)}
    reason = form.typed(question("reason", keyed(brief, "money-reason"), words), lines=True, most=SHORT)
    how_much = form.typed(question("amount", "money-amount", words, optional=True), most=AMOUNT)
    return _render_form(
        brief,
        words,
        ("money.say", keyed(brief, "money")),
        words.say("money-intro-bands" if brief.terms.bands and intro == "money-intro" else intro, **facts),
        [reason, how_much, *ask_budget(brief.budgets, words, brief.preset_budget)],
    )


def money_back(brief: DecisionBrief, words: Words) -> Block:
    """Ask why there is no spending after all. The chair must give a reason; the member who raised it need not."""
    claim = brief.money.word if brief.money is not None and may_take_back(brief) else None
    if claim is None:
        return pages.refusal(Finding(code="not-your-word", met=False), brief.terms, words)
    is_own = brief.reader is not None and brief.reader.person.id == claim.person
    intro = words.say("money-back-intro" if is_own else "money-rule-intro", who=by_names(brief, [claim.person], words))
    fields = [] if is_own else [rich(quote(own(claim.words, SHORT)))]
    fields.append(form.typed(question("reason", "money-back-reason", words, optional=is_own), lines=True, most=SHORT))
    return _render_form(brief, words, ("money.back", "money-back"), intro, fields)


def ask_how_received(words: Words) -> Block:
    ways = [(way, capital(words.say(f"received-{way}")), "") for way in RECEIVED]
    return form.picked(Field(name="received", label=words.say("record-received")), ways)


def _offer_proxy_vote(brief: DecisionBrief, words: Words) -> list[Block]:
    """Say how a member who is not at the meeting can vote, if at all."""
    if brief.room is None:
        return []
    if brief.terms.proxies is None:
        return [context(words.say("record-only-present"))]
    lodge = button("proxyvotes.record", words.say("title-proxy-votes"), brief.room.meeting)
    return [section(words.say("record-by-proxy"), accessory=lodge)]


def record(brief: DecisionBrief, words: Words) -> Block:
    """Render the form that records a vote received from a member by phone, email or letter, with evidence."""
    replaceable = {
        vote.seat
        for vote in brief.recording.votes
        if vote.ballot in brief.recording.taken_down and not vote.by_show_of_hands
    }
    seats = [
        (seat.seat, carrier(brief.names.get(seat.person, ""), seat_title(brief, seat.seat), words))
        for seat in brief.seats
        if seat.person is not None and not seat.recused and brief.terms.seat(seat.seat).votes
        if not seat.answered or seat.seat in replaceable
        if brief.room is None or brief.room.there.get(seat.seat) == seat.person
    ]
    absent = _offer_proxy_vote(brief, words)
    if not seats:
        page = pages.page(
            words, "record", [words.say("record-nobody" if brief.room is None else "record-nobody-present")]
        )
        return {**page, "blocks": [*page["blocks"], *absent]}
    fields = [
        form.chosen(Field(name="seat", label=words.say("column-member")), seats),
        *absent,
        form.picked(
            Field(name="choice", label=words.say("record-choice")),
            [(choice, words.say(f"choice-{choice}"), "") for choice in CHOICES],
        ),
        ask_how_received(words),
        form.typed(question("evidence", "record-evidence", words), lines=True, most=SHORT),
    ]
    if needs_reason(brief.terms, "against"):
        fields.append(form.typed(question("reason", "record-reason", words, optional=True), lines=True, most=SHORT))
    return _render_form(brief, words, ("vote.record", "record"), words.say("record-intro"), fields)


def confirm_result(brief: DecisionBrief, words: Words) -> Block:
    """Render the form in which the chair confirms that a vote was properly taken, with an optional note."""
    facts = {"cited": words.cited(clause_of(brief, "confirmation"))}
    field = form.typed(question("note", "confirm-result-note", words, optional=True), lines=True, most=SHORT)
    intro = words.say("confirm-result-intro", **facts)
    return _render_form(brief, words, ("result.confirm", "confirm-result"), intro, [field])


def _render_form(brief: DecisionBrief, words: Words, names: tuple[str, str], intro: str, fields: list[Block]) -> Block:
    """Render a form about a decision. `names` are its callback ID and the suffix of its title and submit keys."""
    callback_id, name = names
    blocks = [section(strong(format_title(brief, words)), intro), *fields, context(brief.decision.ref)]
    return form.sheet(callback_id, name, blocks, words, about=brief.decision.id, **body_words(brief.terms))
