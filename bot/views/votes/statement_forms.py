"""The forms around a vote: a concern, a written position, views, spending and a recorded vote."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Finding
from bot.text import Words, body_words, own, strong
from bot.text.readings import is_silent_on_quorum
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, context, note, quote, rich, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.decisions.buttons import CHOICES
from bot.views.decisions.consensus import knows_block
from bot.views.decisions.funding import ask_budget
from bot.views.decisions.money import by_money, keyed, may_take_back
from bot.views.decisions.rule import class_needs
from bot.views.decisions.titles import by_names
from bot.views.decisions.vote_blocks import format_title
from bot.views.decisions.wording import clause_of, seat_title
from bot.views.votes.decision_forms import no_seat

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

SHORT, LONG, AMOUNT = 500, 1000, 40
RECEIVED = ("phone", "e-mail", "letter")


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
    ways = [(way, _capitalise(words.say(f"received-{way}")), "") for way in RECEIVED]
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


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]
