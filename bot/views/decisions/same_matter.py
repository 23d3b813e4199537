"""Ask whether a proposal continues, replaces or rescinds an earlier decision, and show the answer."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.parsing.money import STERLING
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.register import FollowedBrief
from bot.services.results.earlier_matters import DIFFERENT, FIELD_PREFIX, REPLACES, REPLACES_OTHER, RESCINDS, SAME
from bot.text import Words, own, own_lines, person, plainly
from bot.text.catalogue import choose_variant
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    label_and,
    message,
    paragraph,
    quote,
    rich,
)
from bot.views.components.form import Field
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.funding import BALANCE
from bot.views.decisions.layout import by_names

MAX_OPTION_TITLE = 60
MAX_RADIO_BUTTONS = 10

MAX_REPLACED_TITLE = 40

RELATION = "relation"
"""The field that says how a new vote relates to a decision in force: `REPLACES`, `RESCINDS` or `SEPARATE`."""
SEPARATE = "separate"
PRESET = "preset"
"""In a form's values and metadata, it says that the form was opened with a reason for confidentiality."""
MAX_TITLE, MAX_RESCINDED_TITLE = 120, 50

TITLE = 150

TEXT = 2900


def ask_among_several(name: str, finding: Finding, words: Words) -> Block:
    """Ask whether this is the same matter as one with several decisions in force, any of which it may replace."""
    facts = finding.facts
    choices = _list_replacements(finding, words.in_currency(str(facts.get("currency") or STERLING)))
    if facts.get("can_rescind") and not facts.get("is_later"):
        label = words.say("same-matter-rescinds", ref=str(facts["carried"]))
        choices.append((RESCINDS, label, words.say("same-matter-rescinds.gloss")))
    keys = {SAME: "same-matter-all-stand", DIFFERENT: "same-matter-no"}
    separate = [(answer, words.say(key), words.say(f"{key}.gloss")) for answer, key in keys.items()]
    hint = words.say("replaced-question.hint") if facts["has_costs"] else ""
    field = form.Field(name=name, label=words.say("same-matter-question"), hint=hint)
    preset = str(facts.get("preset", ""))
    if len(choices) + len(separate) <= MAX_RADIO_BUTTONS:
        return form.picked(field, [*choices, *separate], entered=preset)
    options = [(answer, label) for answer, label, _ in separate]
    options += [(answer, f"{label}: {description}") for answer, label, description in choices]
    return form.chosen(field, options, entered=preset)


def _list_replacements(finding: Finding, words: Words) -> list[tuple[str, str, str]]:
    columns = {key: column for key, column in finding.facts.items() if isinstance(column, tuple)}
    choices = []
    for ident, ref, title, cost in zip(*(columns[key] for key in ("ids", "refs", "titles", "costs")), strict=True):
        answer = REPLACES if ref == finding.facts["carried"] else REPLACES_OTHER + ident
        key = "same-matter-overtaken" if ident in columns.get("later", ()) else "same-matter-replaces"
        wording = own(words.called(title), MAX_OPTION_TITLE)
        choices.append((answer, words.say(key, ref=ref), f"{words.money(int(cost))} · {wording}" if cost else wording))
    return choices


def ask_what_is_replaced(name: str, finding: Finding, words: Words) -> Block:
    """Nothing is preset, because one wrong answer cancels a decision and the other counts its cost twice."""
    columns = {key: column for key, column in finding.facts.items() if isinstance(column, tuple)}
    days = dict(zip(columns["ids"], columns.get("referred_on", ()), strict=False))
    referrals, others = [], []
    for ident, ref, title in zip(columns["ids"], columns["refs"], columns["titles"], strict=True):
        named = own(words.called(title), MAX_REPLACED_TITLE)
        if ident in columns["later"]:
            others.append((ident, words.say("replaced-question.later", ref=ref, title=named)))
        elif days.get(ident):
            day = words.past(date.fromisoformat(days[ident]))
            referrals.append((ident, words.say("referral-question.option", ref=ref, date=day, title=named)))
        else:
            others.append((ident, words.say("put-option-replaces", ref=ref, title=named)))
    separate = (DIFFERENT, words.say("replaced-question.none"))
    if not referrals:
        return form.chosen(form.question(name, "replaced-question", words), [separate, *others])
    key = "referral-or-replaced-question" if others else "referral-question"
    return form.chosen(form.question(name, key, words), [*referrals, *others, separate])


def list_later_choices(ref: str, words: Words) -> list[tuple[str, str, str]]:
    """Return the ways in which a motion can be the same matter as a decision that was taken after its meeting."""
    keys = {REPLACES: "same-matter-overtaken", SAME: "same-matter-both"}
    return [(answer, words.say(key, ref=ref), words.say(f"{key}.gloss")) for answer, key in keys.items()]


def offer_rescinding(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the Move to rescind button, if the decision is in force and the reader is a member or an officer."""
    reader, outcome = brief.reader, brief.outcome
    if reader is None or outcome is None or brief.decision.rescinds or brief.withheld or reader.has_no_role:
        return []
    is_carried = outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for
    has_ended = brief.dispute is not None and brief.dispute.overtaken
    if (
        not is_carried
        or has_ended
        or not (reader.is_chair or reader.starts_for_chair or reader.is_secretariat or reader.seats)
    ):
        return []
    return [buttons.about(brief, "decision.rescind", words.say("button-rescind"), words)]


def to_rescind(original: DecisionBrief, words: Words) -> dict[str, str]:
    """Return the form values for rescinding a decision. A confidential one stays so unless the field is cleared."""
    title = own(words.called(original.decision.title), MAX_TITLE)
    return {
        RELATION: RESCINDS,
        "title": plainly(words.say("rescind-title", title=title)),
        "text": plainly(words.say("rescind-text", ref=original.decision.ref, title=title)),
        **preset_reason(original),
    }


def preset_reason(earlier: DecisionBrief) -> dict[str, str]:
    """Return the form values that keep a confidential decision's reason, and record that the form was given it."""
    return {
        "confidential": earlier.decision.confidential or "",
        PRESET: PRESET if earlier.decision.confidential else "",
    }


def ask_relation(followed: FollowedBrief | None, entered: str, words: Words) -> list[Block]:
    """Ask whether a new vote replaces a decision in force, rescinds it or is separate from it."""
    if followed is None or not followed.in_force:
        return []
    label = words.say("relation-question", ref=followed.in_force_ref)
    choices = [(name, words.say(f"relation-{name}")) for name in (REPLACES, RESCINDS, SEPARATE)]
    hint = words.say("relation-rescinds.hint") if entered == RESCINDS else ""
    field = Field(name=RELATION, label=label, hint=hint, action="open.relation")
    return [form.chosen(field, choices, entered=entered, at_once=True)]


def ask_what_is_rescinded(name: str, finding: Finding, words: Words) -> Block:
    """Ask which decision a proposal rescinds, because its wording speaks of rescinding."""
    columns = (column for key in ("ids", "refs", "titles") if isinstance(column := finding.facts[key], tuple))
    choices = [
        (ident, words.say("colon", label=ref, said=own(words.called(title), MAX_RESCINDED_TITLE)))
        for ident, ref, title in zip(*columns, strict=True)
    ]
    field = Field(name=name, label=words.say("rescinded-question"), hint=words.say("relation-rescinds.hint"))
    return form.chosen(field, [*choices, (DIFFERENT, words.say("rescinded-question.none"))])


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


@renders("matter-question")
def render_chairs_question(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the question with its buttons, or its answer. Titles may be confidential, so they come second."""
    if data.get("is_replaced"):
        return None
    if data.get("is_withdrawn"):
        lead = words.say("same-matter-withdrawn")
        return message([lead], [rich(paragraph(lead))])
    lead = _describe_answer(data, words) if text_of(data, "by") else _describe_question(data, words)
    text = own_lines(text_of(data, "text"), TEXT)
    items = data.get("items")
    names = [_format_occasion(item, words) for item in items] if isinstance(items, list) else []
    titles = rich(
        label_and(words.say("same-matter-label-earlier"), _format_occasion(data["earlier"], words)),
        *(label_and(words.say("same-matter-label-new"), name) for name in names),
        label_and(words.say("same-matter-label-new"), _format_occasion(data["later"], words), last=True),
        quote(text) if text else None,
    )
    blocks = [rich(paragraph(lead)), titles]
    if not text_of(data, "by"):
        answers = (_render_answer(answer, text_of(data, "question"), words) for answer in ("same", "different"))
        blocks.append(actions("matter", *answers))
    return message([lead], blocks)


def _render_answer(answer: str, question: str, words: Words) -> Block:
    label, title, sure = map(words.say, (f"button-{answer}-matter", f"matter-{answer}-title", f"matter-{answer}-sure"))
    return asking_first(button(f"matter.{answer}", label, question), title, sure, label, words.say("close-form"))


def _describe_question(data: Data, words: Words) -> str:
    key = "held" if data.get("held") else "denied" if data.get("denied") else "open"
    who = person(text_of(data, "person"), words.say("somebody"))
    if data.get("has_no_interests") and key != "held":
        return words.say(f"same-matter-no-interests.{key}", who=who)
    return words.say(_choose_key(f"same-matter-ask-{key}", data), who=who)


def _describe_answer(data: Data, words: Words) -> str:
    key = "same" if data.get("same") else "different"
    answer = words.say(f"same-matter-reviewed-{key}", who=person(text_of(data, "by"), words.say("somebody")))
    joined = "no-interests" if data.get("has_no_interests") else "joined"
    outcome = text_of(data, "outcome") or (joined if data.get("same") else "")
    return f"{answer} {words.say(_choose_key(f'same-matter-{outcome}', data))}" if outcome else answer


def _choose_key(key: str, data: Data) -> str:
    return choose_variant(key, is_delegated=bool(data.get("delegated")))


def _format_occasion(occasion: object, words: Words) -> str:
    return name_occasion(occasion if isinstance(occasion, Mapping) else {}, words)
