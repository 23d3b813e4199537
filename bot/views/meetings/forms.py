"""Render the forms for calling or cancelling a meeting, and for items, motions and corrections."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.parsing.links import PAPERS_LIMIT, PLACE_LIMIT
from bot.rules.parsing.motion_titles import get_full_title
from bot.services.common.fields import ITEM_TITLE_LIMIT
from bot.services.console.ways import list_ways
from bot.services.meetings.tabling import AGREED
from bot.services.record.referrals import PASSED_ON
from bot.text import Words, kind_of_meeting, own
from bot.views.components import form, pages
from bot.views.components.blocks import Block, context, paragraph, rich
from bot.views.components.boxes import render_boxes
from bot.views.components.callers import name_awaited, name_callers
from bot.views.components.clock_fields import bank_holiday, clock_change, how_long
from bot.views.components.form import Field, question
from bot.views.decisions.new_decision import describe_notice
from bot.views.decisions.rescinding import PRESET
from bot.views.decisions.rule import label_class
from bot.views.meetings.agenda_lines import render_lines_field
from bot.views.meetings.consent import ask_consent
from bot.views.meetings.items import item_title
from bot.views.meetings.lack_of_authority import ask_who_lacks_authority
from bot.views.meetings.meeting import which
from bot.views.meetings.partners_away import partners_away

if TYPE_CHECKING:
    from bot.rules.schema.slots import ConsensusForm
    from bot.rules.terms.parts import Terms
    from bot.services.meetings.calling import CallingBrief
    from bot.services.meetings.past_meetings import PastNotice
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief

TITLE, WORDS, NOTE, TEXT, AMOUNT = 150, 1500, 1500, 2900, 30
RESCINDS_PREFIX = "rescinds:"


def calling(brief: CallingBrief, words: Words, entered: Mapping[str, str] | None = None, request: str = "") -> Block:
    """Render the form for calling a meeting, showing whether the chosen date gives enough notice."""
    typed = entered or {}
    if brief.refusal is not None and len(brief.bodies) == 1:
        return pages.refusal(brief.refusal, brief.terms, words)
    blocks: list[Block] = []
    if len(brief.bodies) > 1:
        field = Field(name="body", label=words.say("open-body"), action="call.body")
        bodies = [(body.id, own(body.name, 75)) for body in brief.bodies]
        blocks.append(form.chosen(field, bodies, entered=brief.body.id, at_once=True))
    else:
        blocks.append(rich(paragraph(own(brief.body.name, 100), bold=True)))
    if brief.refusal is not None:
        blocks.append(context(words.why(brief.refusal, brief.terms)))
    else:
        kinds = [(kind, kind_of_meeting(brief.terms, kind, words)) for kind in brief.kinds]
        field = Field(name="kind", label=words.say("call-kind"), action="call.kind")
        blocks.append(form.chosen(field, kinds, entered=brief.kind, at_once=True))
    time = question("time", "call-time", words, action="call.time")
    blocks += [
        form.day(
            Field(name="date", label=words.say("call-date"), action="call.date"),
            entered=typed.get("date", ""),
            at_once=True,
        ),
        *bank_holiday(typed.get("date", ""), brief.terms, words),
        *_render_notice_check(brief, words),
        form.clock_time(time, entered=typed.get("time", "")),
        *clock_change(brief.clock, brief.terms, words, typed),
        *(
            _ask_about_notice(brief, brief.past, typed, words)
            if brief.past
            else [how_long(typed.get("lasts", ""), words)]
        ),
        form.typed(
            question("place", "call-place", words, optional=True), entered=typed.get("place", ""), most=PLACE_LIMIT
        ),
        *render_lines_field(
            question("matters", "call-matters", words, optional=not _must_name_matters(brief)),
            typed.get("matters", ""),
            words,
            "call.use-last" if brief.has_last_agenda and not _must_name_matters(brief) else "",
        ),
    ]
    name = "enter-meeting" if brief.past else "draft-meeting" if brief.asks else "call"
    return form.sheet("meeting.call", name, blocks, words, about=f"{brief.body.id} {request}".strip())


def _ask_about_notice(brief: CallingBrief, past: PastNotice, typed: Mapping[str, str], words: Words) -> list[Block]:
    """Ask when a past meeting's notice was given, and warn if that was not enough."""
    day = question("notice_date", "call-notice-date", words, action="call.date")
    blocks = [form.day(day, entered=typed.get("notice_date", ""), at_once=True)]
    if past.needs_time:
        time = question("notice_time", "call-notice-time", words, action="call.time")
        blocks.append(form.clock_time(time, entered=typed.get("notice_time", "")))
    if past.finding is not None and not past.finding.met:
        key = "call-notice-needs-consent" if past.can_consent else "call-notice-short"
        blocks.append(context(words.say(key, cited=words.cited(past.finding.clause))))
        blocks.append(context(describe_notice(past.terms or brief.terms, brief.kind, words)))
    if past.can_consent:
        people = [(person, own(name, 75) or words.say("somebody")) for person, name in past.can_consent]
        blocks.append(form.some_of(question("consent", "call-past-consent", words, optional=True), people))
    return blocks


def _must_name_matters(brief: CallingBrief) -> bool:
    """Return whether the notice for this type of meeting must name the business."""
    rule = brief.terms.meetings.kinds.get(brief.kind)
    return rule is not None and rule.names_matters


def _render_notice_check(brief: CallingBrief, words: Words) -> list[Block]:
    """Render whether the chosen date gives enough notice or, before one is chosen, the earliest valid date."""
    if brief.past is not None:
        error = "" if brief.notice is None else words.field_error(brief.notice, brief.terms)
        return [context(error or words.say("call-past"))]
    if brief.only_past is not None:
        return [context(f"{words.why(brief.only_past, brief.terms)} {words.say('call-only-past')}")]
    if brief.can_consent:
        return ask_consent(brief, words)
    lines = []
    if brief.notice is not None:
        lines.append(words.field_error(brief.notice, brief.terms))
        lines += [] if brief.notice.met is False or brief.asks else [words.say("call-given")]
    elif brief.earliest is not None:
        lines.append(words.say("call-earliest", day=words.due(brief.earliest)))
    elif brief.kind and brief.notice is None:
        lines.append(words.say("call-no-notice"))
    if brief.asks:
        lines.append(words.say("petition-ask-title.to-callers", who=name_callers(brief.asks, words)))
        lines += [] if brief.notice else [words.say("call-only-past")]
    return [context(" ".join(lines))] if lines else []


def stand_down(brief: MeetingBrief, words: Words) -> Block:
    """Render the form that asks why a meeting is being cancelled. Everyone will see the reason."""
    seats = [name_awaited(brief, seat, words.naming(brief.held)) for seat in brief.stand_down_waits]
    was_not_held = brief.reader is not None and brief.reader.records_not_held
    intro = words.say("stand-down-not-held" if was_not_held else "stand-down-intro", seats=words.listing(seats))
    fields = [form.typed(question("reason", "stand-down-reason", words, optional=True), lines=True, most=500)]
    view = _render_form(brief, "meeting.stand-down", "stand-down", intro, fields, words)
    return {**view, "close": {**view["close"], "text": words.say("button-keep-meeting")}}


def add_item(brief: MeetingBrief, words: Words, entered: Mapping[str, str] | None = None, rescinds: str = "") -> Block:
    """Render the form that adds an item to the agenda.

    `entered` has values from the form for a vote, and `rescinds` is the ID of a decision that the item is to rescind.
    """
    names = ("title", "text", "confidential", PRESET)
    title, text, confidential, preset = ((entered or {}).get(name, "") for name in names)
    fields = [
        form.typed(question("title", "item-title", words), entered=title, most=ITEM_TITLE_LIMIT),
        form.typed(question("words", "item-words", words, optional=True), entered=text, lines=True, most=WORDS),
        form.typed(question("papers", "open-papers", words, optional=True), lines=True, most=PAPERS_LIMIT),
        form.typed(question("confidential", "open-confidential", words, optional=True), entered=confidential, most=500),
    ]
    about = f"{brief.meeting.id} {rescinds} {preset}".strip()
    return _render_form(brief, "agenda.add", "item", "", fields, words, about=about)


def list_way_choices(brief: MeetingBrief, words: Words, *, has_proxy_votes: bool = False) -> list[tuple[str, str, str]]:
    """List the ways of deciding a motion as options. With a proxy vote, agreeing may not be a consensus."""
    terms = brief.terms
    has_consensus = (terms.consensus or _find_class_consensus(terms)) is not None and not has_proxy_votes
    all_for = (words.say("console-how-all-for"), words.say("console-how-all-for.gloss"))
    return [
        (way, *all_for) if way == AGREED and not has_consensus else (way, words.say(f"console-how-{way}"), "")
        for way in list_ways(terms, has_dispersed=brief.has_dispersed)
    ]


def hint_at_ways(terms: Terms, words: Words) -> str:
    return words.say("console-how-consensus") if terms.consensus is not None else ""


def list_classes(terms: Terms, words: Words) -> list[tuple[str, str]]:
    """List the types of decision as options, each with what it needs at a meeting."""
    return [
        (name, label_class(terms, kind, Channel.MEETING, words))
        for name, kind in terms.classes.items()
        if kind.cost is None
    ]


def read_replaces(value: str) -> tuple[str, bool]:
    """Return the ID of the decision that was chosen in `ask_replaces`, and whether the motion rescinds it."""
    return value.removeprefix(RESCINDS_PREFIX), value.startswith(RESCINDS_PREFIX)


def ask_replaces(item: ItemBrief, words: Words, *, only_rescinds: bool = False) -> list[Block]:
    """Ask whether the motion replaces or rescinds an earlier decision, if there is one in force."""
    titles = Counter(decision.title for decision in item.replaceable)
    names = {
        row.id: get_full_title(row.title) if titles[row.title] == 1 else row.text or row.title
        for row in item.replaceable
    }
    choices = [
        (prefix + decision.id, words.say(f"put-option-{effect}", ref=decision.ref, title=own(names[decision.id], 40)))
        for decision in item.replaceable
        for effect, prefix in (("replaces", ""), ("rescinds", RESCINDS_PREFIX))
        if prefix or not only_rescinds
        if not (prefix and (decision.rescinds or decision.id in item.not_rescindable))
    ]
    return [form.chosen(question("replaces", "put-replaces", words, optional=True), choices)] if choices else []


def _find_class_consensus(terms: Terms) -> ConsensusForm | None:
    """Return the first consensus rule that is set on an individual class of decision, if there is one."""
    return next((kind.consensus for kind in terms.classes.values() if kind.consensus is not None), None)


def propose_text(one: ItemBrief) -> str:
    """Return the default text for an item's motion: its saved draft, its last motion or its summary."""
    return one.item.motion_text or (one.put[-1].decision.text if one.put else one.item.words)


def settle(brief: MeetingBrief, one: ItemBrief, words: Words, preset: str = "done") -> Block:
    """Render the form that records an item's outcome and its note for the minutes.

    The outcome is not asked for if the terms of reference dictate it after the vote.
    """
    fields = [
        _render_outcome(one, brief.terms, words, preset),
        *ask_who_lacks_authority(one, brief, words),
        *partners_away(brief, one.item.id, words),
        *render_boxes(question("note", "settle-note", words, optional=True), one.item.note, words),
    ]
    return _render_form(brief, "meeting.settle", "settle", item_title(one, words), fields, words, about=one.item.id)


def _render_outcome(entry: ItemBrief, terms: Terms, words: Words, preset: str) -> Block:
    """Render the field for an item's outcome, or the outcome that the terms of reference dictate."""
    last = entry.put[-1].outcome if entry.put else None
    standing = [put.outcome for put in entry.put if put.outcome and put.decision.ref in entry.referrals]
    outcome = next((outcome for result in PASSED_ON for outcome in standing if outcome.result is result), last)
    follows = {"referred": terms.failure or terms.tie, "deferred": terms.deferral or terms.failure}
    follows["disputed"] = terms.failure
    if outcome is not None and (result := outcome.result.value) in follows:
        rule = follows[result]
        key = "settle-in-dispute" if result == "disputed" else "settle-goes-on"
        return rich(paragraph(words.say(key, cited=words.cited("" if rule is None else rule.clause))))
    states = ("done", "deferred", "referred")
    choices = [(state, words.say(f"settle-{state}"), words.say(f"settle-{state}.gloss")) for state in states]
    entered = entry.item.state.value if entry.item.state in states else preset
    return form.picked(Field(name="outcome", label=words.say("settle-outcome")), choices, entered=entered)


def correct(brief: MeetingBrief, words: Words) -> Block:
    """Render the form in which a member requests a correction to the minutes."""
    fields = [form.typed(question("words", "correct-words", words), lines=True, most=NOTE)]
    return _render_form(brief, "minutes.correct", "correct", "", fields, words)


def _render_form(  # noqa: PLR0917 - the parts of one form
    brief: MeetingBrief,
    callback: str,
    name: str,
    intro: str,
    fields: Sequence[Block],
    words: Words,
    *,
    about: str = "",
) -> Block:
    """Render a form headed by the meeting's name. `about` is its metadata, by default the meeting's ID."""
    lead = [which(brief, words), *([rich(paragraph(intro))] if intro else [])]
    return form.sheet(callback, name, [*lead, *fields], words, about=about or brief.meeting.id)
