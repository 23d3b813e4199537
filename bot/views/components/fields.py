"""Fields that several forms share: people, times, proxy instructions, delegated authority and interests."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.days.dates import in_summer, is_working
from bot.rules.facts.findings import Finding
from bot.rules.schema.membership import ProxiesForm
from bot.rules.terms.parts import Terms
from bot.services.briefs.meeting import MeetingBrief
from bot.services.meetings.calling import LENGTHS
from bot.terms.countries import bank_holidays
from bot.text import Words, body_words, holder_of, own
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, paragraph, rich
from bot.views.components.form import Field, question

CHOICES = ("for", "against", "abstain")
FREE = "free"
AUTHORITY = {"yes": True, "no": False}
VOTES = {"no": False, "yes": True}
NAME = 60

CALENDAR = range(1980, 2200)
"""The years for which bank holidays are looked up. They are unknown for other years."""
WHICH = "which"
"""The name of the field that resolves an ambiguous time. Its value is `first` or `second`."""

SWAP = "person.swap"
"""The button's action ID and block ID. A form has at most one such field."""
EMAIL, _TYPED = ".email", "typed."
_CHANGE_LIST = f"{SWAP}~list"
"""The same action. Its suffix, which handlers ignore, keeps the IDs in one block apart."""
TO_OUTSIDE, TO_SLACK = "outside", "slack"
MAX_NAME, MAX_EMAIL = 80, 254


def instruction(rule: ProxiesForm | None, words: Words, entered: str = "") -> Block:
    """Render the choice of how a proxy must vote. Offer a free vote too if the terms allow it."""
    choices = [(choice, words.say(f"choice-{choice}"), "") for choice in CHOICES]
    hint = words.say("proxy-instruction.hint")
    if rule is not None and not rule.must_be_instructed:
        choices.append((FREE, words.say("proxy-instruction.free"), ""))
    field = Field(name="instruction", label=words.say("proxy-instruction"), hint=hint)
    return form.picked(field, choices, entered=entered)


def carrier(name: str, seat: str, words: Words) -> str:
    """Describe a proxy holder by name and role, or by role alone if the name is unknown."""
    return words.say("proxy-holder-named", name=own(name, NAME), seat=seat) if name else words.called(seat)


def authority(terms: Terms, words: Words, entered: str = "") -> list[Block]:
    """Render the question of whether an alternate has delegated authority, if the terms require it."""
    rule = None if terms.alternates is None else terms.alternates.authority
    if rule is None:
        return []
    facts = body_words(terms)
    choices = [(value, words.say(f"alternate-authority-{value}", **facts), "") for value in AUTHORITY]
    label, hint = words.say("alternate-authority", **facts), words.say("alternate-authority.hint", **facts)
    return [form.picked(Field(name="authority", label=label, hint=hint), choices, entered=entered)]


def own_ruling(words: Words) -> Block:
    """Render the question of whether a member who declares an interest will still vote.

    It is used where the terms leave that decision to the member.
    """
    choices = [(value, words.say(f"own-ruling-{value}"), "") for value in VOTES]
    return form.picked(Field(name="votes", label=words.say("own-ruling")), choices, entered="no")


def render_undeclared(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render a warning, for a form that decides something at a meeting, if declarations are still outstanding."""
    if not brief.around.undeclared:
        return []
    seats = words.listing([holder_of(brief.terms, seat, words) for seat in brief.around.undeclared])
    return [rich(paragraph(words.say("declarations-first", cited=declaring_cited(brief, words), seats=seats)))]


def declaring_cited(brief: MeetingBrief, words: Words) -> str:
    """Return the citation of the clause that requires members to declare interests at a meeting."""
    duty = next((rule for rule in brief.terms.duties if rule.name == "declarations"), brief.terms.conflicts)
    return words.cited(duty.clause)


def twice(finding: object) -> bool:
    """Return whether a finding says that a time occurs twice because the clocks go back."""
    return getattr(finding, "code", "") == "deadline-happens-twice"


def clock_change(found: Finding | None, terms: Terms, words: Words, entered: Mapping[str, str]) -> list[Block]:
    """Render the blocks to go below a time that is affected by a clock change, if there is a finding.

    Ask which is meant if the time occurs twice. If it does not exist, say so and give the two nearest times.
    """
    if found is None:
        return []
    if twice(found):
        return [which_of(found, words, entered.get(WHICH, ""))]
    return [rich(paragraph(words.finding(found, terms), bold=True))]


def which_of(finding: Finding, words: Words, entered: str = "") -> Block:
    """Render radio buttons for the two occurrences of an ambiguous time, labelled summer or winter time."""
    zone = str(finding.facts["zone"])
    choices = []
    for name in ("first", "second"):
        moment = datetime.fromisoformat(str(finding.facts[name]))
        season = "summer" if in_summer(moment, ZoneInfo(zone)) else "winter"
        label = words.say(f"clock-{name}", time=words.clock(moment, zone), season=words.say(f"clock-{season}"))
        choices.append((name, label, ""))
    return form.picked(Field(name=WHICH, label=words.say("clock-which")), choices, entered=entered)


def bank_holiday(entered: str, terms: Terms, words: Words) -> list[Block]:
    """Return a note if the date entered is a bank holiday that would otherwise be a working day."""
    try:
        chosen = date.fromisoformat(entered)
    except ValueError:
        return []
    holidays = bank_holidays(terms.holidays, chosen.year) if chosen.year in CALENDAR else ()
    if is_working(chosen, terms.meetings.off(holidays)) or not is_working(chosen, terms.meetings.off(())):
        return []
    return [context(words.say("bank-holiday", day=words.due(chosen)))]


def how_long(entered: str, words: Words) -> Block:
    """Render the optional select for the length of a meeting."""
    field = question("lasts", "call-lasts", words, optional=True)
    return form.chosen(field, [(str(minutes), length(minutes, words)) for minutes in LENGTHS], entered=entered)


def length(minutes: int, words: Words) -> str:
    """Format a duration, such as "1 hour and 30 minutes"."""
    hours, rest = divmod(minutes, 60)
    parts = [words.say("length-hours", count=hours)] if hours else []
    parts += [words.say("length-minutes", count=rest)] if rest else []
    return words.listing(parts)


def ask_for_person(
    field: form.Field, words: Words, entered: Mapping[str, str] | None = None, *, preset: str = ""
) -> list[Block]:
    """Render the picker or, if `entered` shows that it was swapped, the name and address.

    The name keeps the picker's block ID, so that errors about the person appear there.
    """
    email = field.name + EMAIL
    if entered is None or email not in entered:
        return [form.somebody(field, entered=preset), actions(SWAP, button(SWAP, words.say("button-by-email"), "-"))]
    label, action = words.say("person-name", label=field.label), _TYPED + (field.action or field.name)
    address = form.question(email, "person-email", words, optional=field.optional)
    return [
        form.typed(replace(field, label=label, hint="", action=action), entered=entered[field.name], most=MAX_NAME),
        form.typed(address, entered=entered[email], most=MAX_EMAIL),
        actions(SWAP, button(SWAP, words.say("button-from-list"), json.dumps([field.label, field.hint]))),
    ]


def render_list_buttons(words: Words, *, is_outside: bool) -> Block:
    """Render the buttons for a field that also has a list of the people who are known outside Slack."""
    label, value = ("button-in-slack", TO_SLACK) if is_outside else ("button-not-in-slack", TO_OUTSIDE)
    change = button(_CHANGE_LIST, words.say(label), value)
    return actions(SWAP, button(SWAP, words.say("button-by-email"), "-"), change)


def is_outside_list(buttons: Mapping[str, Any]) -> bool:
    return any(element.get("value") == TO_SLACK for element in buttons["elements"])


def find_person_field(blocks: Sequence[Mapping[str, Any]]) -> tuple[int, int] | None:
    """Return the positions of the field and of its buttons, if the form has them."""
    end = next((index for index, block in enumerate(blocks) if block.get("block_id") == SWAP), 0)
    fields = [
        index for index, block in enumerate(blocks[:end]) if "element" in block and EMAIL not in block["block_id"]
    ]
    return (fields[-1], end) if fields else None


def swap_fields(view: Mapping[str, Any], words: Words, to: str = "") -> Block:
    """Return an open form as it was filled in, with the list that `to` names, or the other way of giving the person."""
    blocks = form.list_filled_blocks(view)
    if (place := find_person_field(blocks)) is None:
        return form.replace_blocks(view, blocks)
    start, end = place
    shown, name = blocks[start], blocks[start]["block_id"]
    if to in (TO_OUTSIDE, TO_SLACK):
        blocks[start] = {**shown, "element": {"type": "users_select", "action_id": shown["element"]["action_id"]}}
        blocks[end] = render_list_buttons(words, is_outside=to == TO_OUTSIDE)
        return form.replace_blocks(view, blocks)
    if shown["element"]["type"] == "users_select":
        label, hint, entered = (
            shown["label"]["text"],
            shown.get("hint", {}).get("text", ""),
            {name: "", name + EMAIL: ""},
        )
    else:
        (label, hint), entered = json.loads(blocks[end]["elements"][0]["value"]), None
    action = shown["element"]["action_id"].removeprefix(_TYPED)
    field = form.Field(name=name, label=label, hint=hint, optional=shown.get("optional", False), action=action)
    return form.replace_blocks(view, [*blocks[:start], *ask_for_person(field, words, entered), *blocks[end + 1 :]])
