"""The forms that suggest dates, call or cancel a meeting, add or defer an item and put a motion."""

from collections import Counter
from collections.abc import Mapping, Sequence

from bot.rules.calendar.frequency import ProposedDay
from bot.rules.conduct.meetings import seconders
from bot.rules.facts.record import Channel
from bot.rules.parsing.text import PAPERS_LIMIT, PLACE_LIMIT, get_full_title
from bot.rules.schema.calendar import RhythmForm
from bot.rules.schema.membership import ConsensusForm
from bot.rules.terms.bands import find_band
from bot.rules.terms.parts import Terms
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT
from bot.services.console.steps import list_ways
from bot.services.meetings.agenda_editing import NAME_LIMIT
from bot.services.meetings.calling import CallingBrief, DatesBrief
from bot.services.meetings.closing_votes import Unheard
from bot.services.meetings.motions import AGREED
from bot.services.meetings.notice import PastNotice
from bot.services.meetings.quorum import TooFew
from bot.services.meetings.running import LACKS_AUTHORITY
from bot.services.participants.kept_out import (
    KeptOutChoices,
)
from bot.services.results.referrals import PASSED_ON
from bot.text import Words, kind_of_meeting, own, person, strong
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    header,
    message,
    paragraph,
    rich,
    row_button,
    section,
    spaced,
)
from bot.views.components.fields import bank_holiday, clock_change, how_long
from bot.views.components.form import Field, question, render_boxes
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.components.labels import name_awaited, name_callers
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.majorities import label_class
from bot.views.decisions.opening import describe_notice
from bot.views.decisions.same_matter import PRESET
from bot.views.decisions.spending_flags import MONEY
from bot.views.decisions.status import put_line
from bot.views.meetings.agenda_editing import render_lines_field
from bot.views.meetings.items import cite_item, item_title
from bot.views.meetings.notice import ask_consent, render_message, which
from bot.views.meetings.quorum import partners_away

MAX_NAME = 60

TITLE, WORDS, NOTE, TEXT, AMOUNT = 150, 1500, 1500, 2900, 30
RESCINDS_PREFIX = "rescinds:"

NAME = 75


def ask_who_lacks_authority(entry: ItemBrief, brief: MeetingBrief, words: Words, entered: str = "") -> list[Block]:
    """Render the optional question, or nothing if no one can be named."""
    choices = [
        (seat, own(brief.names.get(who, ""), MAX_NAME) or words.say("somebody")) for seat, who in entry.nameable.items()
    ]
    field = form.question(LACKS_AUTHORITY, "authority-who", words, optional=True)
    return [form.chosen(field, choices, entered=entered or entry.item.authority_seat or "")] if choices else []


@renders("authority-recorded")
def render_authority_recorded(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell someone that they were recorded as lacking authority. A confidential item's title is left out."""
    entry = next((entry for entry in brief.items if entry.item.id == text_of(data, "item")), None)
    is_about_deputy = brief.reader is not None and brief.reader.person != text_of(data, "member")
    # An email is rendered without confidential fields, so only the message's own data says who was named.
    is_unreadable = entry is not None and entry.is_withheld and entry.item.state == "deferred"
    if entry is None or (entry.item.authority_person != text_of(data, "member") and not is_unreadable):
        return render_message(
            brief, words, words.say("authority-recorded-deputy-over" if is_about_deputy else "authority-recorded-over")
        )
    title = item_title(entry, words) if entry.confidential is None else cite_item(entry.item.id, brief, words)
    recorder = person(entry.item.authority_recorded_by or text_of(data, "by"))
    lines = [words.say("authority-recorded-deputy" if is_about_deputy else "authority-recorded-by", who=recorder)]
    buttons = []
    is_correctable = brief.sitting.state == "closed" and not brief.sitting.has_approved_minutes
    if is_correctable and brief.reader is not None and brief.reader.belongs:
        lines.append(words.say("authority-recorded-wrong"))
        buttons.append(button("minutes.correct", words.say("title-correct"), brief.meeting.id))
    headline = words.say("authority-recorded")
    return render_message(brief, words, headline, lines, buttons, title=title[:1].upper() + title[1:])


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
    if len(brief.bodies) == 1 or typed.get("name"):  # A form that also asks for the committee is long enough.
        field = question("name", "agenda-meeting-name", words, optional=True)
        blocks.append(form.typed(field, entered=typed.get("name", ""), most=NAME_LIMIT))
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


def add_item(
    brief: MeetingBrief,
    words: Words,
    entered: Mapping[str, str] | None = None,
    rescinds: str = "",
    *,
    kept_out: KeptOutChoices,
) -> Block:
    """Render the form that adds an item to the agenda.

    `entered` has values from the form for a vote, and `rescinds` is the ID of a decision that the item is to rescind.
    """
    names = ("title", "text", "confidential", PRESET)
    title, text, confidential, preset = ((entered or {}).get(name, "") for name in names)
    fields = [
        form.typed(question("title", "item-title", words), entered=title, most=ITEM_TITLE_LIMIT),
        form.typed(question("words", "item-words", words, optional=True), entered=text, lines=True, most=WORDS),
        form.typed(question("papers", "open-papers", words, optional=True), lines=True, most=PAPERS_LIMIT),
        form.typed(question("confidential", "item-public-title", words, optional=True), entered=confidential, most=500),
        *ask_who_is_kept_out(kept_out, words, entered),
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


def needs_supporters(brief: MeetingBrief) -> bool:
    return any(seconders(brief.terms, name, Channel.MEETING) for name in brief.terms.classes)


def ask_supporters(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the proposer and seconder fields, listing the members present."""
    latest = {presence.seat: presence for presence in brief.presences if presence.seat in brief.terms.seat_ids}
    present = {presence.person for presence in latest.values() if presence.state in ("present", "acting")}
    people = sorted(((member, _get_name(brief, member, words)) for member in present), key=lambda member: member[1])
    first = Field(name="proposed_by", label=words.say("motion-proposer"), optional=True)
    hint = words.say("motion-hint") if needs_supporters(brief) and not brief.has_dispersed else ""
    others = Field(name="seconded_by", label=words.say("motion-seconders"), hint=hint, optional=True)
    return [form.one_of(first, people), form.some_of(others, people)]


def supporters(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """Return a sentence that names a motion's proposer and seconders, or "" if none were recorded."""
    return describe_support([who and _get_name(brief, who, words) for who in put.supported_by], words)


def describe_support(names: Sequence[str], words: Words) -> str:
    """Return the sentence for a proposer ("" if not known) and then any seconders, or "" if no one is named."""
    proposer, *others = names or ("",)
    if not others:
        return words.say("motion-proposed", who=proposer) if proposer else ""
    if not proposer:
        return words.say("motion-only-seconded", others=words.listing(others))
    return words.say("motion-seconded", who=proposer, others=words.listing(others))


def _get_name(brief: MeetingBrief, person: str, words: Words) -> str:
    return own(brief.names.get(person, ""), NAME) or words.say("somebody")


def before_putting(one: ItemBrief, terms: Terms, words: Words, *, cost_pence: int | None = None) -> list[Block]:
    """Render an item's earlier motions, and the types of decision that too few members are present to carry.

    Once the cost is known, the rules for other costs are left out.
    """
    others = {band.id for band in terms.bands if cost_pence is not None and band != find_band(terms, cost_pence)}
    shortfalls = [short for short in one.out_of_reach if short.decision_class not in others]
    lines = [put_line(put, words) for put in one.put]
    lines += [too_few(short, terms, words) for short in shortfalls]
    counted = [terms.classes[short.decision_class] for short in shortfalls if short.decision_class in terms.special]
    if terms.consensus is not None and len(counted) < len(shortfalls):
        types = "; ".join(own(kind.title, 80) for kind in counted)
        lines.append(words.say("reach-consensus.except", types=types) if counted else words.say("reach-consensus"))
    if shortfalls and terms.channels[Channel.REMOTE].allowed:
        lines.append(words.say("reach-remote"))
    return [rich(paragraph(words.say("reach-label"), bold=True), bullets(lines))] if lines else []


def dispute_line(one: ItemBrief, terms: Terms, words: Words) -> str:
    """Say that an item is under the dispute procedure or, once that has ended, that a vote will settle it."""
    dispute = one.in_dispute
    if dispute is None:
        return ""
    ref, clause = dispute.decision.ref, "" if terms.failure is None else terms.failure.clause
    if dispute.ended is None:
        return words.say("item-in-dispute", ref=ref, cited=words.cited(clause))
    text = words.say("card-ends-dispute", ref=ref, title=own(dispute.decision.title))
    noted = dispute.ended.note
    return (
        words.say("pair", first=text, second=words.say("item-dispute-ended", note=own(noted, 300))) if noted else text
    )


def too_few(short: TooFew, terms: Terms, words: Words) -> str:
    """Say that too few can vote, such as "Financial: 7 can vote here, and 9 must vote for it"."""
    title = own(terms.decision_class(short.decision_class).title, 80)
    return words.say("reach-too-few", kind=title, votes=short.votes, needed=short.needed)


def unheard(left: Unheard, decision: str, words: Words) -> Block:
    """Render the form that confirms closing a vote although some members have not voted.

    Submitting it confirms that they were asked. If a spending flag was withdrawn, the form also asks whether anyone
    else raises one, and that option's value is the ID of the withdrawal that the reader was shown.
    """
    words = words.naming({**words.held, **left.deputies}, words.mine, words.people)
    lines = [
        words.say(
            "pair",
            first=words.why(finding, left.terms, marked=True),
            second=words.bare(finding, left.terms, "next"),
        )
        for finding in left.findings
    ]
    blocks = [rich(*(paragraph(line) for line in spaced(lines)))]
    if left.money:
        planned = any(finding.facts.get("planned") for finding in left.findings)
        field = Field(name=MONEY, label=words.say("money-others-plan" if planned else "money-others"))
        blocks.append(form.picked(field, [(left.money, words.say("money-others-none"), "")]))
    return form.sheet("meeting.close-vote", "close-vote", blocks, words, about=decision)


def describe_frequency(rhythm: RhythmForm, words: Words) -> str:
    """Return the frequency as a phrase, such as "every 6 weeks" or "in March and September"."""
    if rhythm.in_months is not None:
        months = words.listing(words.month(month) for month in sorted(set(rhythm.in_months)))
        return words.say("frequency-in-months", months=months)
    if rhythm.every_weeks is not None:
        return words.say("frequency-weeks", count=rhythm.every_weeks)
    if rhythm.times_a_year is not None:
        return words.say("frequency-yearly", count=rhythm.times_a_year)
    return words.say("frequency-months", count=rhythm.every_months)


def dates(brief: DatesBrief, words: Words) -> Message:
    """Render the suggested dates, each with the reason if it is unusual or late, below the rules that they follow."""
    if brief.refusal is not None:
        refusal = words.reason(brief.refusal, brief.terms)
        return message([refusal], [rich(paragraph(refusal))])
    title, body = (
        words.say("dates-title", kind=kind_of_meeting(brief.terms, brief.kind, words)),
        own(brief.body.name, 100),
    )
    rules = _list_rules(brief, words)
    lines, blocks = [title, body, *rules], [header(title), section(strong(body), *rules)]
    for index, proposal in enumerate(brief.proposals):
        day, remarks = words.due(proposal.on), _list_remarks(brief, proposal, words)
        row = section(strong(day), *remarks, accessory=_choose_button(brief, proposal, words))
        blocks.append({**row, "block_id": f"dates.{index}"})
        lines += [day, *remarks]
    if not brief.proposals:
        lines.append(words.say("dates-none"))
        blocks += [
            section(lines[-1]),
            actions("dates", button("meeting.call", words.say("title-call"), brief.body.id)),
        ]
    return message(lines, blocks, rest=words.say("cut-agenda"))


def _list_rules(brief: DatesBrief, words: Words) -> list[str]:
    if brief.rhythm is None:
        lines = [words.say("dates-no-rhythm")]
    else:
        frequency = describe_frequency(brief.rhythm, words)
        lines = [words.say("dates-rhythm", frequency=frequency, cited=words.cited(brief.rhythm.clause))]
    if brief.usual:
        lines.append(words.say("dates-usual" if brief.usual_read else "dates-usual-unread", day=own(brief.usual, 100)))
    if brief.last is not None:
        lines.append(words.say("dates-last", day=words.past(brief.last)))
    if brief.latest is not None:
        lines.append(words.say("dates-latest", day=words.due(brief.latest)))
    return lines


def _list_remarks(brief: DatesBrief, proposal: ProposedDay, words: Words) -> list[str]:
    lines = [words.why(proposal.notice, brief.terms)] if proposal.notice.met is not True else []
    if proposal.moved:
        lines.append(words.say(f"dates-moved-{proposal.moved}", day=words.due(proposal.usual)))
    if proposal.late and proposal.latest is not None:
        is_yearly = brief.rhythm is not None and brief.rhythm.times_a_year is not None
        lines.append(words.say("dates-late-in-year" if is_yearly else "dates-late", day=words.due(proposal.latest)))
    return lines


def _choose_button(brief: DatesBrief, proposal: ProposedDay, words: Words) -> Block:
    value = f"{brief.body.id} {brief.kind} {proposal.on.isoformat()} {brief.time}".strip()
    return row_button("dates.choose", "button-choose-meeting", value, words.due(proposal.on), words)
