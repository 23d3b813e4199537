"""The form that changes one rule, built from its topic's questions."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.interview.documents.search import TOPICS as SEARCHED
from bot.rules.conduct.acting import get_deputy_limit
from bot.rules.editing.confirmed import MAX_WORDS
from bot.rules.editing.edit import MAX_CLAUSE
from bot.rules.editing.officers import ASKED_AGAIN
from bot.rules.editing.questions import BECAME, CLAUSE, KEEP, NO, ORGANISATION, OTHER, SHARE
from bot.text import body_words, own, plainly, stress
from bot.views.bodies.place import render_calendar
from bot.views.bodies.rule_questions import name_option, word_question, word_share
from bot.views.bodies.rule_topics import describe_topics
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, section

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.editing.questions import Question
    from bot.rules.terms.parts import Terms
    from bot.services.setup.rule_changes import RuleUnfit
    from bot.text import Words

FORM, REDRAW = "setup.rule", "rules.redraw"
_MAX_RADIO_BUTTONS, _MAX_CHECKBOXES, _MAX_TYPED = 4, 10, 60
_LENGTHS = {CLAUSE: MAX_CLAUSE, "words": MAX_WORDS}


def identify(topic: str, name: str) -> str:
    """Return a field's block ID. Slack would carry an answer over to the next form's field with the same ID."""
    return f"{topic.partition(':')[0]}.{name}"


def render_form(
    draft: str,
    topic: str,
    questions: Sequence[Question],
    terms: Terms,
    words: Words,
    *,
    entered: Mapping[str, str] | None = None,
) -> Block:
    """Render a topic's form. A rule that it can't express is shown in words, and can be kept or replaced.

    `entered` holds the answers so far, if the form is open. An entry for MORE shows the rarely used questions.
    """
    name, facts = topic.partition(":")[0], body_words(terms)
    blocks = [section(words.say(key, **facts))] if words.has(key := f"rules-{name}-intro") else []
    if any(question.name in ASKED_AGAIN for question in questions):
        blocks.append(section(stress(words.say("rules-members-choose-officers", **facts))))
    elif any(question.name.startswith((BECAME, ORGANISATION)) for question in questions):
        blocks.append(section(stress(words.say("rules-members-check-names"))))
    has_limit = name == "deputies" and get_deputy_limit(terms) is not None  # No question asks about it.
    if has_limit or any(question.value == KEEP for question in questions):
        current = "\n".join(describe_topics(terms, words)[name])
        blocks.append(context(own(words.say("rules-current", rule=current), 1500)))
    find = button("rules.find", words.say("button-rules-find"), f"{draft}:{name}") if name in SEARCHED else None
    blocks.append(actions("find", button("setup.to.rules", words.say("button-setup-back"), draft), find))
    blocks += _render_questions(name, questions, entered or {}, terms, words)
    return form.modal(
        FORM,
        words.say(f"title-rules.{name}", **facts),
        blocks,
        submit=words.say("submit-save"),
        close=words.say("close-setup"),
        about=f"{draft}:{topic}",
    )


def describe_unfit(unfit: RuleUnfit, words: Words) -> str:
    return plainly(words.say(f"rules-unfit.{unfit.why}", **unfit.facts))


def _render_questions(
    topic: str, questions: Sequence[Question], entered: Mapping[str, str], terms: Terms, words: Words
) -> list[Block]:
    """A field for typing an answer appears when it is asked for, and rare questions wait under More options."""
    answers = {question.name: entered.get(question.name, question.value) for question in questions}
    shown = [replace(row, value=answers[row.name]) for row in questions if answers.get(row.follows, OTHER) == OTHER]
    usual: list[Block] = []
    for row in (row for row in shown if not row.is_rare):
        is_calendar = (topic, row.name) == ("place", "holidays")
        usual += render_calendar(row.value, words) if is_calendar else [_render_question(topic, row, terms, words)]
    rare = [row for row in shown if row.is_rare]
    if not rare:
        return usual
    is_open = form.MORE in entered or any(row.name in entered or row.value not in ("", NO) for row in rare)
    reveal = button(REDRAW, words.say("open-more"), form.MORE, words.say("rules-more"))
    fields = [_render_question(topic, row, terms, words) for row in rare]
    return [*usual, *form.more_options(reveal, fields, is_open=is_open)]


def _render_question(topic: str, question: Question, terms: Terms, words: Words) -> Block:
    stem, (label, hint) = question.name.partition(".")[0], word_question(topic, question, terms, words)
    is_optional = question.optional or question.name == "time_zone"  # The country may settle it.
    field = form.Field(name=identify(topic, question.name), label=label, hint=hint, optional=is_optional)
    if question.follows:
        return form.typed(replace(field, optional=False), entered=word_share(question.value, words), most=_MAX_TYPED)
    options = [(option, name_option(topic, option, question, terms, words)) for option in question.options]
    described = [(option, label, "") for option, label in options]
    match question.kind:
        case "choice" if question.name.endswith(SHARE):
            return form.chosen(replace(field, action=REDRAW), options, entered=question.value, at_once=True)
        case "choice" if len(options) <= _MAX_RADIO_BUTTONS and not question.titles:
            return form.picked(field, described, entered=question.value)
        case "choice":
            return form.chosen(field, options, entered=question.value)
        case "several" if len(options) <= _MAX_CHECKBOXES and not question.titles:
            return form.ticked(field, described, entered=question.value.split(","))
        case "several":
            return form.several(field, options, entered=question.value.split(","))
        case _:
            is_long = question.kind == "lines"
            most = max(len(question.value), _LENGTHS.get(stem, form.MAX_TYPED if is_long else _MAX_TYPED))
            return form.typed(field, entered=question.value, lines=is_long, most=min(most, form.MAX_TYPED))
