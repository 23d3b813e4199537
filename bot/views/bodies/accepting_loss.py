"""The form on which an officer reports what a restore lost, and the requests that follow accepting a loss."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.rules.facts.record import Ruling
from bot.services.restore.questions import name_bar_field
from bot.text import one_line, own, strong
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, Message, actions, asking_first, section
from bot.views.components.form import question
from bot.views.components.message_data import renders
from bot.views.decisions import buttons
from bot.views.decisions.layout import compose_about
from bot.views.decisions.status import describe_hold
from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from bot.services.read_models.decision import DecisionBrief
    from bot.services.restore.questions import Business, LossQuestions
    from bot.text import Words

BARS = (Ruling.WITHDRAW, Ruling.SEND_ALTERNATE, Ruling.SPEAK)
MAX_BARRED = 20
"""How many pieces of business one form can ask about."""
_TITLES = {
    "welcome": "item-standing-welcome",
    "declarations": "item-declarations",
    "minutes": "item-standing-matters-arising",
    "matters-arising": "item-standing-matters-arising",
    "other-business": "item-standing-other-business",
}


def render_questions(asked: LossQuestions, entered: Mapping[str, Sequence[str]], words: Words) -> Block:
    """Ask which business is affected. Once that is chosen, also ask who was barred, and why an item was hidden."""
    when = words.deadline(asked.since, asked.zone)
    blocks = [section(words.say("accept-ask", when=when))]

    def ask(name: str, listed: Collection[Business]) -> list[Block]:
        choices = [(business.id, _name(business, asked.zone, words)) for business in listed]
        field = question(name, f"accept-{name}", words, optional=True)
        return [form.several(field, choices, entered=entered.get(name, ()))] if choices else []

    blocks += ask("barred", asked.to_bar)
    for business in [business for business in asked.to_bar if business.id in entered.get("barred", ())][:MAX_BARRED]:
        blocks.append(section(strong(own(_name(business, asked.zone, words), LABEL))))
        for ruling in BARS:
            field = question(name_bar_field(business.id, ruling), f"accept-bar-{ruling}", words, optional=True)
            blocks.append(form.somebodies(field, entered=entered.get(field.name, ())))
    blocks += ask("hidden", asked.to_hide)
    if entered.get("hidden"):
        blocks.append(
            form.typed(question("reason", "accept-reason", words), entered=",".join(entered.get("reason", ())))
        )
    blocks += [*ask("withdrawn", asked.to_withdraw), *ask("changed", asked.to_doubt)]
    checked = [("yes", words.say("accept-checked-yes"), "")]
    blocks.append(
        form.ticked(question("checked", "accept-checked", words), checked, entered=entered.get("checked", ()))
    )
    title, submit, close = map(words.say, ("title-accept-loss", "button-accept-loss", "close-form"))
    return form.modal("record.accept", title, blocks, submit=submit, close=close, about=asked.body)


def _name(business: Business, zone: str, words: Words) -> str:
    where = business.ref if business.held_at is None else words.past(business.held_at, zone)
    title = words.say(_TITLES[business.kind]) if business.kind in _TITLES else one_line(words.called(business.title))
    return " ".join(filter(None, (f"{where}:", business.number, title)))


@renders("restore-restart")
def render_restart_request(brief: DecisionBrief, _data: Mapping[str, Any], words: Words) -> Message:
    restart = buttons.about(brief, "restore.restart", words.say("button-restore-restart"), words)
    return compose_about(
        brief, words, words.say("restore-restart"), words.say("restore-restart-how"), actions("restart", restart)
    )


@renders("restore-check")
def render_check_request(brief: DecisionBrief, _data: Mapping[str, Any], words: Words) -> Message:
    details = buttons.how_decided(brief, words)
    if brief.decision.hold is not Hold.RESTORED:
        return compose_about(brief, words, words.say("restore-checked"), actions("check", details))
    label = words.say("button-restore-confirm")
    confirm = buttons.about(brief, "restore.confirm", label, words)
    confirm = asking_first(confirm, label, words.say("restore-confirm-sure"), label, words.say("close-form"))
    lines = (strong(describe_hold(brief.status, words)), words.say("restore-check-how"))
    return compose_about(brief, words, words.say("restore-check"), *lines, actions("check", confirm, details))
