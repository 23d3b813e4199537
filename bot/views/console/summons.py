"""What "Run meeting" shows for an item that was not on the summons or in the notice, or that may not have been."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.summons import Summoned
from bot.text import strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, section
from bot.views.components.form import Field
from bot.views.console.motions import DEFER
from bot.views.console.parts import Middle, get_item, list_choices
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.services.console.reading import Console
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.console.parts import Entered

QUESTION = "summons"
"""The block ID of the buttons that answer whether an item was on the summons."""


def get_message_prefix(brief: MeetingBrief) -> str:
    """Only a committee whose terms have a summons is asked about one."""
    return "summons" if brief.terms.meetings.summons else "part-notice"


def render_unsummoned(console: Console, entered: Entered, words: Words) -> Middle:
    """Render the step for such an item. It can be noted or deferred without answering anything."""
    item, brief = get_item(console), console.meeting
    rule = brief.terms.meetings.summons or brief.terms.meetings.kinds[brief.meeting.kind]
    cited, prefix = words.cited(rule.clause), get_message_prefix(brief)
    if item.summoned is Summoned.UNKNOWN:
        blocks = [
            section(strong(words.say(f"{prefix}-ask")), words.say(f"{prefix}-ask.why", cited=cited)),
            _render_answers(console, words),
        ]
        details = []
    else:
        blocks = [section(strong(words.say(f"{prefix}-not-listed", cited=cited)))]
        details = [words.say(f"{prefix}-not-listed.slip")]
    is_deferring = entered.values.get("next") == DEFER or entered.values.get("unfinished") == "deferred"
    choices = list_choices("summons-outcome", ("done", "deferred"), words)
    field = Field(name="unfinished", label=words.say("summons-outcome"))
    blocks.append(form.picked(field, choices, entered="deferred" if is_deferring else "done"))
    return Middle(blocks=blocks, submit="console-next-item", details=details)


def _render_answers(console: Console, words: Words) -> Block:
    item, prefix = console.step.item, get_message_prefix(console.meeting)
    doubtful = sum(entry.summoned is Summoned.UNKNOWN for entry in console.meeting.items)
    return actions(
        QUESTION,
        button("summons.yes", words.say(f"{prefix}-answer.yes"), item),
        button("summons.all", words.say(f"{prefix}-answer.all"), item) if doubtful > 1 else None,
        button("summons.no", words.say(f"{prefix}-answer.no"), item),
    )


def offer_correction(item: ItemBrief | None, words: Words, prefix: str = "summons") -> Block | None:
    """Return the menu option that reverses what Quorate has for an item, if that is still possible."""
    if item is None or item.is_withheld:
        return None
    if item.summoned in (Summoned.NO, Summoned.LATER_PART):
        return button("summons.yes", words.say(f"{prefix}-answer.was"), item.item.id)
    has_motion = any(motion.decision.state is not DecisionState.WITHDRAWN for motion in item.put)
    if item.summoned is Summoned.YES and not has_motion:
        return button("summons.no", words.say(f"{prefix}-answer.was-not"), item.item.id)
    return None
