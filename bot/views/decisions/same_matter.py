"""Ask whether a proposal is the same matter as an earlier one, and show members the Chair's answer."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.rules.parsing.currencies import STERLING
from bot.services.record.matter_links import DIFFERENT, FIELD_PREFIX, REPLACES, RESCINDS, SAME
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import paragraph, rich
from bot.views.components.form import Field
from bot.views.components.message_data import text_of
from bot.views.decisions.funding import BALANCE
from bot.views.decisions.replacing import ask_what_is_replaced, list_later_choices
from bot.views.decisions.rescinding import ask_what_is_rescinded
from bot.views.decisions.several_in_force import ask_among_several
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

TITLE = 150


def name_occasion(occasion: Mapping[str, object], words: Words) -> str:
    """Return the title of a decision or agenda item, with its reference or the date of its meeting."""
    title = own(text_of(occasion, "title"), TITLE)
    if ref := text_of(occasion, "ref"):
        return words.say("same-matter-decision", title=title, ref=own(ref, TITLE))
    if held_at := text_of(occasion, "held_at"):
        date = words.past(datetime.fromisoformat(held_at), text_of(occasion, "zone"))
        if number := text_of(occasion, "number"):
            return words.say("same-matter-numbered", title=title, number=own(number, TITLE), date=date)
        return words.say("same-matter-item", title=title, date=date)
    return title


def add_questions(view: Mapping[str, Any], questions: Mapping[str, Finding], words: Words) -> Block:
    """Return a form as it was filled in, with the questions at the top.

    It no longer gives the current budget's balance if it could replace spending, which an earlier budget may pay for.
    """
    blocks = [block for name, finding in questions.items() for block in render_question(name, finding, words)]
    may_replace = any(finding.facts.get("pence") or finding.facts.get("has_costs") for finding in questions.values())
    filled = form.list_filled_blocks(view)
    blocks += [block for block in filled if not (may_replace and block.get("block_id", "").startswith(BALANCE))]
    return form.replace_blocks(view, blocks)


def keep_questions(before: Mapping[str, Any], view: Block) -> Block:
    """Return a form that was rendered again, with the questions and answers that it had before."""
    questions = [
        block for block in form.list_filled_blocks(before) if block.get("block_id", "").startswith(FIELD_PREFIX)
    ]
    return {**view, "blocks": [*questions, *view["blocks"]]} if "submit" in view else view


def render_question(name: str, finding: Finding, words: Words) -> list[Block]:
    if finding.code == "rescinded-unanswered":
        return [ask_what_is_rescinded(name, finding, words)]
    if finding.code == "replaced-unanswered":
        return [ask_what_is_replaced(name, finding, words)]
    facts = finding.facts
    when = words.say("same-matter-later" if facts.get("is_later") else "same-matter-earlier")
    if facts.get("is_beside"):
        when = words.say("same-matter-beside")
    heading = rich(paragraph(f"{when}\n"), paragraph(name_occasion(facts, words), bold=True))
    ask = ask_among_several if "ids" in facts else _ask_about_one
    return [{**heading, "block_id": f"{name}.title"}, ask(name, finding, words)]


def _ask_about_one(name: str, finding: Finding, words: Words) -> Block:
    facts = finding.facts
    effect = "same-matter-yes.due-back" if facts.get("preset") else "same-matter-yes.gloss"
    choices = [(SAME, words.say("same-matter-yes"), words.say(effect))]
    if vote := text_of(facts, "vote"):
        choices = [
            (answer, words.say(key, ref=own(vote, TITLE)), words.say(f"{key}.gloss"))
            for answer, key in ((REPLACES, "same-spending-yes"), (SAME, "same-spending-extra"))
        ]
    elif facts.get("is_later") and facts.get("carried"):
        choices = list_later_choices(own(text_of(facts, "carried"), TITLE), words)
    elif carried := text_of(facts, "carried"):
        pence = int(str(facts["pence"]))
        gloss, amount = (
            "money" if pence else "gloss",
            words.in_currency(text_of(facts, "currency") or STERLING).money(pence),
        )
        choices = [
            (
                answer,
                words.say(f"same-matter-{key}", ref=own(carried, TITLE)),
                words.say(f"same-matter-{key}.{gloss}", amount=amount),
            )
            for answer, key in ((REPLACES, "replaces"), (RESCINDS, "rescinds"), (SAME, "adds"))
            if answer == SAME or (not facts.get("adds_only") and (answer == REPLACES or facts.get("can_rescind")))
        ]
        if facts.get("corrects"):
            label = words.say("same-matter-corrects", ref=own(carried, TITLE))
            choices.insert(0, (REPLACES, label, words.say(f"same-matter-corrects.{gloss}", amount=amount)))
    choices.append((DIFFERENT, words.say("same-matter-no"), words.say("same-matter-no.gloss")))
    field = Field(name=name, label=words.say("same-matter-question"))
    return form.picked(field, choices, entered=text_of(facts, "preset"))


def describe_denied_links(brief: DecisionBrief, words: Words) -> list[str]:
    """Say which other matters the person who took a chair's action has a conflict in, and who says that they differ."""
    lines = []
    for link in brief.denied_links:
        key = "same-matter-denied" if link.denied else "same-matter-conflict"
        line = words.say(
            key, who=by_names(brief, [brief.decision.opened_by], words), earlier=name_occasion(link.earlier, words)
        )
        if link.reviewed_by:
            key = "same-matter-reviewed-same" if link.same else "same-matter-reviewed-different"
            line = f"{line} {words.say(key, who=by_names(brief, [link.reviewed_by], words))}"
        lines.append(line)
    return lines
