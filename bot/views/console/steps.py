"""The steps of "Run meeting" that involve no motion, and what the Chair must know before an item is discussed."""

from collections.abc import Iterator
from dataclasses import replace

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.facts.record import Channel, Ruling
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.rules.terms.offices import is_named_after_office, map_offices
from bot.services.agenda.items import is_held_ratification, is_welcome
from bot.services.agenda.summons import Summoned
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.console.screen import Console
from bot.services.console.starting import CHAIR_FIELD, Expected, Ticks, read_ticks
from bot.services.console.steps import Incoming, Stage
from bot.services.matters.headings import list_parts
from bot.services.meetings.ratification import list_hands
from bot.services.meetings.write_up_attendance import Attender, EarlierList, Source
from bot.services.results.outcomes import settled_by
from bot.services.results.ratification_votes import needs_secret_vote
from bot.services.results.referrals import END, NOTICE
from bot.text import Words, body_words, holder_of, own, person, plainly, strong, title_of
from bot.text.catalogue import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, actions, bullets, button, paragraph, rich, section
from bot.views.components.fields import NAME, ask_for_person, carrier
from bot.views.components.form import Field, question, render_boxes
from bot.views.console.motions import DEFER, describe_result
from bot.views.console.parts import (
    CHANGED,
    MAX_NAME,
    Entered,
    Middle,
    ask,
    get_item,
    list_choices,
    name_person,
    render_quote,
)
from bot.views.decisions.interests import describe_matches
from bot.views.decisions.status import way_out
from bot.views.meetings.attendance import ask_about_cover, describe_cover, read_covers
from bot.views.meetings.closing import (
    render_log,
    render_moving,
    render_ties,
    render_times,
    render_unput_motions,
    render_unrecorded_elections,
)
from bot.views.meetings.forms import dispute_line
from bot.views.meetings.items import cite_item, cite_items, declared_on, listed_title, mark_line, missing_lines
from bot.views.meetings.notice import state_of
from bot.views.meetings.pages import waiting
from bot.views.meetings.quorum import describe_shortfall, presence, who
from bot.views.meetings.show_of_hands import render_optional_hands, render_show_of_hands
from bot.views.minutes.actions import render_inline
from bot.views.minutes.own_minutes import own_file_button
from bot.views.votes.forms import describe_proxy_votes
from bot.views.votes.rulings import list_change_buttons
from storage.facts import Conflict, DecisionState, InError, ItemState, StandingItem

QUESTION = "summons"
"""The block ID of the buttons that answer whether an item was on the summons."""

PRESENT = "present"
"""The checkboxes at the start are named `present.0`, `present.1` and so on."""
APOLOGIES, WELCOME = "apologies", "welcome"
MAX_GUESTS_LENGTH = 1000
GROUP_SIZE, MAX_MARKS = 10, 5
_RULING_LABELS = {
    Ruling.TAKE_PART: "button-take-part",
    Ruling.SPEAK: "button-speak",
    Ruling.WITHDRAW: "button-withdraw-member",
}
_LATE_RULING_LABELS = {Ruling.TAKE_PART: "button-count-in", Ruling.SPEAK: "button-count-out"}

FIELD = "people"
MAX_RADIO_BUTTONS = 10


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


def list_ticked(entered: Entered) -> list[str]:
    """Return the keys of the people who are ticked as present at the start of the meeting."""
    groups = (value for name, value in entered.values.items() if name.startswith(f"{PRESENT}."))
    return [key for group in groups for key in group.split(",") if key]


def list_apologies(entered: Entered) -> list[str]:
    return [key for key in entered.values.get(APOLOGIES, "").split(",") if key]


def list_preset(console: Console) -> list[str]:
    """Return who starts ticked: anyone already recorded, and the reader if they were expected as the secretary."""
    return [
        entry.key
        for entry in console.expected
        if entry.is_recorded
        or (entry.is_secretary and entry.person == console.reader and not (entry.is_away or entry.is_only_named))
    ]


def read_start_ticks(console: Console, entered: Entered) -> Ticks:
    """Read who covers whom, apart from the deputy and the member who were chosen under *Add deputy*."""
    ticked = list_ticked(entered) if entered.values else list_preset(console)
    members = {entry.person for entry in console.expected if entry.key in ticked}
    taken = [seat for seat, member in console.meeting.holders.items() if member in members]
    lines = [entry for entry in console.expected if entry.is_deputy or entry.person != entered.values.get("deputy")]
    return read_ticks(lines, {*ticked, *taken, entered.values.get("absent", "")}, read_covers(entered.values))


def render_start(console: Console, entered: Entered, words: Words) -> Middle:
    brief, expected = console.meeting, console.expected
    ticked = list_ticked(entered) if entered.values else list_preset(console)
    blocks, row = [], [button("console.everyone", words.say("button-everybody"), brief.meeting.id)]
    if brief.terms.alternates is not None and "deputy" not in entered.values:
        row.append(button("console.others", words.say("button-acting", **body_words(brief.terms)), brief.meeting.id))
    if brief.missed and not brief.was_reported:
        blocks.append(section(state_of(brief, words), words.say("meeting-missed-how")))
        if brief.reader is not None and brief.reader.stands_down:
            row.append(button("meeting.stand-down", words.say("title-stand-down"), brief.meeting.id))
    if brief.is_agenda_past and brief.reader is not None and brief.reader.edits_agenda:
        row.append(button("agenda.edit", words.say("button-agenda"), brief.meeting.id))
    if console.incoming:
        blocks.append(section(*(_describe_incoming(entry, words) for entry in console.incoming)))
    blocks.append(actions("start", *row))
    names, answers = {entry.person: entry.name for entry in expected}, read_covers(entered.values)
    for deputy, covers in read_start_ticks(console, entered).questions.items():
        blocks.append(ask_about_cover(names[deputy], covers, brief.terms, words, answers.get(deputy, "")))
    for number, start in enumerate(range(0, len(expected), GROUP_SIZE)):
        label = words.say("console-present-more" if number else "console-present")
        choices = [_describe_expected(entry, console, words) for entry in expected[start : start + GROUP_SIZE]]
        blocks.append(
            form.ticked(Field(name=f"{PRESENT}.{number}", label=label, optional=True), choices, entered=ticked)
        )
    blocks += _ask_who_chairs(console, entered, words)
    if "deputy" in entered.values:
        blocks += _ask_about_deputy(console, entered, words)
    blocks += _ask_about_others(console, entered, words)
    first = next((entry.item for _, entry in brief.agenda), None)
    if first is None or is_welcome(first):
        notes = Field(name=WELCOME, label=words.say("settle-note"), optional=True)
        text = entered.values.get(WELCOME, console.welcome_draft)
        blocks += render_boxes(notes, text, words, entered.boxes.get(WELCOME))
    return Middle(blocks=blocks, submit="button-begin")


def _describe_incoming(entry: Incoming, words: Words) -> str:
    key = ("office-incoming" if entry.acts else "office-not-yet") + ("" if entry.is_agreed else ".awaited")
    return words.say(key, who=person(entry.person), office=words.say(f"office-{entry.office}"))


def _describe_expected(entry: Expected, console: Console, words: Words) -> tuple[str, str, str]:
    terms = console.meeting.terms
    role = words.called(title_of(terms, entry.seat)) if entry.seat else words.say("invite-person")
    acting = {row.person: row.office for row in console.incoming if row.acts}
    if entry.person in acting:
        role = words.say(f"office-{acting[entry.person]}")
    elif any(map_offices(terms)[office] == entry.seat for office in acting.values()):
        role = (
            words.say("minute-as-outgoing", office=role)
            if is_named_after_office(terms, terms.seat_by_id[entry.seat])
            else role
        )
    if entry.is_secretary:
        role = words.say("minute-as-secretary")
    covered = [cover.seat for cover in entry.covers if cover.is_arranged]
    if entry.is_deputy:
        covered = covered or [cover.seat for cover in entry.covers] or [entry.seat]
    roles = [describe_cover(seat, terms, words) for seat in covered]
    role = "; ".join(roles if entry.is_deputy else [*roles, role])
    name = own(entry.name, MAX_NAME)
    if entry.is_away or entry.is_on_leave:
        return entry.key, name or role, words.say("console-away" if entry.is_away else "console-on-leave")
    return entry.key, name or role, role if name else ""


def _ask_who_chairs(console: Console, entered: Entered, words: Words) -> Iterator[Block]:
    """Ask whose turn it is. An answer is needed only if two of them are ticked."""
    choices = [_describe_expected(entry, console, words) for entry in console.expected if entry.shares_chair]
    if len(choices) > 1:
        key = "console-who-chaired" if console.has_dispersed else "console-chair"
        field = Field(name=CHAIR_FIELD, label=words.say(key), hint=words.say("console-chairs-equal"), optional=True)
        yield form.chosen(field, [choice[:2] for choice in choices], entered=entered.values.get(CHAIR_FIELD, ""))


def _ask_about_deputy(console: Console, entered: Entered, words: Words) -> Iterator[Block]:
    terms, values = console.meeting.terms, entered.values
    members = [
        (entry.seat, carrier(entry.name, title_of(terms, entry.seat), words))
        for entry in console.expected
        if entry.seat in terms.seat_ids and not entry.is_deputy
    ]
    deputy = question("deputy", "acting-person", words, optional=True, own=body_words(terms))
    yield from ask_for_person(deputy, words, values, preset=values.get("deputy", ""))
    absent = Field(name="absent", label=words.say("acting-seat"), optional=True)
    yield form.chosen(absent, members, entered=values.get("absent", ""))


def _ask_about_others(console: Console, entered: Entered, words: Words) -> Iterator[Block]:
    """Ask for the apologies that Quorate doesn't already have, and for guests and the public."""
    expected = (
        entry
        for entry in console.expected
        if (entry.seat or entry.is_secretary) and not (entry.is_deputy or entry.is_away)
    )
    if people := [(entry.key, _describe_expected(entry, console, words)[1]) for entry in expected]:
        apologies = Field(name=APOLOGIES, label=words.say("column-apologies"), optional=True)
        yield form.several(apologies, people, entered=list_apologies(entered))
    guest = question("guest", "console-guest", words, optional=True)
    yield form.typed(guest, entered=entered.values.get("guest", ""), lines=True, most=MAX_GUESTS_LENGTH)


def render_chair(console: Console, _entered: Entered, words: Words) -> Middle:
    brief, item = console.meeting, get_item(console)
    people = {entry.seat: entry.person for entry in brief.presences}
    choices = [
        (seat, carrier(brief.names.get(people.get(seat, ""), ""), title_of(brief.terms, seat), words))
        for seat in console.step.chairs
    ]
    if console.step.is_earlier_item:
        field = form.chosen(question("chair", "console-chaired", words), choices)
        return Middle(blocks=[section(words.say("console-chair-changed")), field], submit="console-continue")
    officer = next((seat for seat in brief.officers if seat in console.step.chairs), "")
    hint = words.say("preside-item-intro") if item.possible_chairs else ""
    blocks = [
        section(strong(words.say("console-chair-ruled-out" if item.needs_hand_over else "meeting-nobody-presides"))),
        form.chosen(Field(name="chair", label=words.say("console-chair"), hint=hint), choices, entered=officer),
    ]
    return Middle(blocks=blocks, submit="title-preside" if item.needs_hand_over else "console-continue")


def render_declarations(console: Console, _entered: Entered, words: Words) -> Middle:
    brief = console.meeting
    lines = {item.item.id: declared_on(item, brief, words) for item in brief.items if item.item.state != "not-taken"}
    declared = [
        words.say("colon", label=listed_title(item, brief, words), said=line)
        for item in brief.items
        if (line := lines.get(item.item.id)) and line != lines.get(item.item.heading or "")
    ]
    field = Field(name="interests", label=words.say("console-interests-more" if declared else "console-interests"))
    blocks = [form.picked(field, list_choices("console-interests", ("none", "yes"), words))]
    blocks += [rich(bullets(declared))] if declared else []
    return Middle(blocks=blocks, submit="console-continue", details=_list_reminders(console, words))


def _list_reminders(console: Console, words: Words) -> list[str]:
    """List the missing reports and open risks, which are shown once, as the meeting opens."""
    brief = console.meeting
    marks = brief.around.marks[:MAX_MARKS]
    risks = [mark_line(mark, brief.meeting.zone, words, whom=who(brief, mark.person)) for mark in marks]
    return [*missing_lines(brief.around.reports, brief.terms, words), *risks]


def render_ruling(console: Console, _entered: Entered, words: Words) -> Middle:
    conflict, terms = console.step.conflict, console.meeting.terms
    if conflict is None:
        raise LookupError(console.step.key)
    is_open = not isinstance(conflict, Conflict) or bool(console.meeting.open_votes)
    labels = _RULING_LABELS if is_open else _LATE_RULING_LABELS
    can_deputise = can_deputies_vote(terms)
    if is_open and conflict.seat not in terms.voters:
        labels = labels | {Ruling.TAKE_PART: "button-take-part.no-vote"}
    elif is_open and can_deputise and (not isinstance(conflict, Conflict) or conflict.bars_seat):
        labels = labels | {Ruling.SEND_ALTERNATE: "ruling-let-alternate"}
    choices = [(ruling.value, words.say(key, **body_words(terms)), "") for ruling, key in labels.items()]
    name = name_person(console, conflict.declared_by, words)
    hint = "" if is_open else words.say("console-final")
    request = []
    label = "directors-ask" if terms.is_left_to_directors(conflict.seat) else "console-ruling"
    if conflict.in_error is InError.ASKED:
        answers = {InError.AGREED: "in-error-agree", InError.REFUSED: "in-error-refuse"}
        choices = [(answer.value, words.say(key), "") for answer, key in answers.items()]
        request, hint = [section(words.say("in-error-asked", name=name))], words.say("console-final")
    declared = words.say("item-ruling-asked", who=name, kind=conflict.kind)
    nature = [] if conflict.nature == NOT_DESCRIBED else [render_quote(conflict.nature)]
    blocks = [
        section(strong(declared if nature else declared.removesuffix(":"))),
        *nature,
        *request,
        form.picked(Field(name="ruling", label=words.say(label), hint=hint), choices),
    ]
    return Middle(blocks=blocks, submit="button-task-rule")


def render_noting(console: Console, entered: Entered, words: Words) -> Middle:
    """Render the step for an item that is only discussed or noted, with no motion."""
    brief, item = console.meeting, get_item(console)
    if console.decision is not None:
        result, details = describe_result(console, words)
        return Middle(blocks=result, submit="console-next-item", details=details)
    if item.summoned in (Summoned.NO, Summoned.UNKNOWN) and item.item.state is ItemState.ACCEPTED:
        return render_unsummoned(console, entered, words)
    lines, buttons = [dispute_line(item, brief.terms, words)], []
    if is_held_ratification(item.item, item.about):
        lines.append(words.say("corrected-held-why"))
    if item.unnamed is not None:
        lines += [words.why(item.unnamed, brief.terms, marked=True), words.bare(item.unnamed, brief.terms, "next")]
    if item.in_dispute is not None and item.in_dispute.ended is None:
        due = END if item.in_dispute.noticed else NOTICE
        buttons.append(
            button("duty.done", words.say(f"button-{due}"), f"{brief.body.id}:{due}:{item.in_dispute.decision.id}")
        )
    elif item.about is not None:
        buttons.append(button("decision.explain", words.say("button-how-decided"), item.about.id))
    elif item.minutes_of is not None:
        buttons.append(button("minutes.show", words.say("title-minutes"), item.minutes_of.id))
    blocks = [section(*lines)] if any(lines) else []
    blocks += _render_open_actions(console, words)
    if item.item.standing == StandingItem.OTHER_BUSINESS:
        add = button("agenda.add", words.say("submit-item"), brief.meeting.id)
        hint = words.say("summons-other-business" if brief.terms.meetings.summons else "console-add-to-decide")
        late = waiting(brief, words)
        is_crowded = any(block.get("block_id") == "late" for block in late)
        buttons, menu = ([], [add]) if is_crowded else ([add], [])
        return Middle(blocks=late, submit="console-next-item", buttons=buttons, menu=menu, details=[hint])
    details = presence(brief, words, seats=False) if item.item.standing == StandingItem.WELCOME else []
    return Middle(blocks=blocks, submit="console-next-item", buttons=buttons, details=details)


def render_not_quorate(console: Console, _entered: Entered, words: Words) -> Middle:
    brief, item = console.meeting, get_item(console)
    quorum = item.quorum or brief.quorum
    lacking = [finding for finding in quorum.findings if finding.met is False]
    reasons = [finding for finding in lacking if finding.code not in ("inquorate", "quorum-heads")]
    is_short = quorum.needed is not None and quorum.present < quorum.needed
    lead = describe_shortfall(quorum, words) if is_short else words.say("console-not-quorate")
    clause = next((finding.clause for finding in lacking if finding.code == "inquorate"), "")
    unconfirmed = [words.say("console-address-unconfirmed", who=person(deputy)) for deputy in item.unconfirmed]
    has_enough_proxies = is_short and quorum.present + console.uncounted_proxies >= (quorum.needed or 0)
    proxies = [words.say("proxy-votes-no-quorum")] if has_enough_proxies else []
    blocks = [section(strong(lead), *proxies, *unconfirmed, words.say("meeting-inquorate", cited=words.cited(clause)))]
    blocks += _offer_nomination(console, words) if reasons else []
    if item.item.kind == "matter":
        field = Field(name="unfinished", label=words.say("settle-outcome"))
        blocks.append(form.picked(field, list_choices("settle", ("deferred", "done"), words), entered="deferred"))
    else:
        blocks.append(section(words.say("console-moves-on")))
    details = [words.finding(finding, brief.terms) for finding in reasons]
    return Middle(blocks=blocks, submit="console-next-item", details=details)


def render_missing_chair(console: Console, words: Words, *, is_agenda: bool = False) -> list[Block]:
    """Say that the quorum lacks only the absent Chair, ahead of the first item that this would stop."""
    brief = console.meeting
    is_said_below = console.step.stage in (Stage.START, Stage.NOT_QUORATE) and not is_agenda
    if is_said_below or brief.quorum.met is not False:
        return []
    lacking = [finding for finding in brief.quorum.findings if finding.met is False and finding.code != "inquorate"]
    if [finding.code for finding in lacking] != ["quorum-office"]:
        return []
    return [section(words.finding(lacking[0], brief.terms)), *_offer_nomination(console, words)]


def offer_chair_to_officer(console: Console, words: Words) -> list[Block]:
    """Offer the handover once an officer has arrived. It is not made for them, because it moves the casting vote."""
    brief, seat = console.meeting, console.late_officer
    is_voting = bool(brief.open_votes) and console.step.stage is not Stage.HANDS
    is_busy = is_voting or console.step.stage in (Stage.START, Stage.CHAIR, Stage.LIST, Stage.TIE, Stage.END)
    if not seat or is_busy or not console.can_hand_over or (console.item and seat in console.item.recused):
        return []
    line = words.say("console-officer-arrived", who=who(brief, brief.holders[seat] or ""))
    return [section(line, accessory=button("meeting.preside", words.say("title-preside"), brief.meeting.id))]


def _offer_nomination(console: Console, words: Words) -> list[Block]:
    brief, seat = console.meeting, console.possible_nominee
    if not seat:
        return []
    line = words.say("nomination-offer", who=who(brief, brief.holders[seat] or ""), **body_words(brief.terms))
    record = button("meeting.nomination", words.say("button-record-nomination"), f"{brief.meeting.id} {seat}")
    return [section(line, accessory=record)]


def render_minutes(console: Console, _entered: Entered, words: Words) -> Middle:
    item = get_item(console)
    corrected = words.say("console-minutes-corrected", count=console.corrections_made)
    lines = [corrected if item.minutes_sent else words.say("console-minutes-unsent")]
    lines = [words.say("minutes-before")] if item.minutes_of is not None and item.minutes_of.earlier else lines
    lines = [words.say("console-minutes-again")] if item.minutes_fixed else lines
    lines += [words.say("approve-minutes-open", count=item.open_corrections)] if item.open_corrections else []
    if console.doubts:
        key = "console-doubts" if console.can_settle else "console-doubts-other-officer"
        lines.append(strong(words.say(key, count=console.doubts)))
    is_own = item.minutes_of is not None and not (
        item.minutes_of.earlier or item.minutes_fixed or console.has_minutes_file
    )
    answers = ("approved" if item.minutes_sent else "send", *(["outside"] if is_own else []), "deferred")
    choices = list_choices("console-minutes", answers, words)
    if item.minutes_sent and console.approval_waits and not item.minutes_fixed:
        choices[0] = ("approved", words.say("console-minutes-approved"), words.say("minutes-approval-waits"))
    if is_own:
        choices[1] = (*choices[1][:2], words.say("console-minutes-outside-only"))
    upload = own_file_button(item.item.decision, words, has_file=console.has_minutes_file)
    outcome = form.picked(Field(name="minutes", label=words.say("settle-outcome")), choices)
    blocks = [
        section(*lines, accessory=upload if console.can_upload_minutes else None),
        outcome,
        *_render_open_actions(console, words),
    ]
    read = button("minutes.show", words.say("console-read-minutes"), item.item.decision)
    settle = button("correct.settle", words.say("title-settle-doubt"), item.item.decision)
    submit = "console-record-outcome" if item.minutes_sent else "console-continue"
    return Middle(
        blocks=blocks, submit=submit, buttons=[settle, read] if console.doubts and console.can_settle else [read]
    )


def _render_open_actions(console: Console, words: Words) -> list[Block]:
    return render_inline(console.open_actions, console.arising, console.meeting.meeting.id, words, CHANGED)


def render_ratification(console: Console, entered: Entered, words: Words) -> Middle:
    item, ratification = get_item(console), console.ratification
    decision, answer = item.about, entered.values.get("ratification", "")
    if decision is None:
        raise LookupError(item.item.decision)
    key = "ratification-chairs-action" if decision.channel is Channel.URGENT else "ratification-carried"
    day = words.past(decision.closed_at or decision.opened_at, decision.zone)
    carried = words.say(choose_urgent_key(key, console.meeting.terms), date=day)
    lead = " · ".join([strong(carried), *([words.money(decision.amount_pence)] if decision.amount_pence else [])])
    can_ratify = item.dispute is None or item.dispute.stands
    obstacle = _explain_no_consensus(console, words)
    ways = ("vote", "refused") if obstacle else ("consensus", "vote", "refused")
    choices = list_choices("console-ratify", ways if can_ratify else ("refused",), words)
    if decision.rescinds:
        choices[-1] = (*choices[-1][:2], words.say("rescission-refusal"))
    blocks = [
        render_quote(decision.text),
        section(lead, words.say("ratification-declined") if item.is_declined else ""),
        ask("ratification", words.say("settle-outcome"), choices, answer),
    ]
    if answer in ("vote", "refused") and ratification is not None:
        render = render_show_of_hands if answer == "vote" else render_optional_hands
        blocks += render(list_hands(decision.id, ratification), entered.hands, words)
    proxies = describe_proxy_votes(ratification, words) if ratification else ""
    details = [
        way_out(item.dispute, words),
        (obstacle or proxies) if answer not in ("vote", "refused") else "",
    ]
    explain = button("decision.explain", words.say("button-how-decided"), decision.id)
    buttons = [*offer_ratifying_several(console, words), explain] if item.item.id in console.ratifiable else [explain]
    return Middle(blocks=blocks, submit="console-record-outcome", buttons=buttons, details=details)


def offer_ratifying_several(console: Console, words: Words) -> list[Block]:
    several = button("console.ratify-several", words.say("title-ratify-several"), console.meeting.meeting.id)
    return [several] if console.ratifiable else []


def _explain_no_consensus(console: Console, words: Words) -> str:
    """Say why the meeting can't ratify without a count, or return "" if it can."""
    if console.ratification is not None and needs_secret_vote(console.ratification):
        return words.say("ratify-proxy-secret")
    return words.say("console-ratify-too-few") if console.is_out_of_reach else ""


def render_end(console: Console, _entered: Entered, words: Words) -> Middle:
    brief = console.meeting
    left = [item for item in brief.items if item.item.state == "accepted" and not item.decided]
    left = [item for item in left if item.item.id in console.moving]
    decisions = sum(bool(item.answer or (item.about and item.unconfirmed_entry)) for item in brief.items)
    outcomes = (motion.outcome for item in brief.items for motion in item.put if motion.outcome)
    decisions += sum(settled_by([result]) or result.awaits_deputy or result.awaits_nomination for result in outcomes)
    counts = words.say("console-counts", decisions=decisions, actions=len(brief.actions))
    blocks = [section(strong(words.say("console-items-left" if left else "console-all-taken")), plainly(counts))]
    blocks += render_times(brief, words)
    if brief.terms.meetings.closing.financial_log:
        blocks += render_log(brief, words)
    blocks += [
        *render_ties(brief, words),
        *render_unput_motions(brief, console.unput_motions, words),
        *render_unrecorded_elections(brief, words),
        *waiting(brief, words),
        *render_moving(brief, console.moving, words),
    ]
    return Middle(blocks=blocks, submit="title-closing")


def render_interests(console: Console, words: Words) -> list[Block]:
    brief, item = console.meeting, console.item
    if item is None or console.is_hidden:
        return []
    withdrawing = _list_withdrawing(item)
    lines = []
    if withdrawing:
        names = words.listing([name_person(console, person, words) for person in withdrawing])
        lines.append(strong(words.say("console-must-withdraw", names=names)))
    lines += _describe_part_withdrawals(console, item, words)
    if console.step.stage is not Stage.RULING:  # That step shows the interest itself.
        others = tuple(conflict for conflict in item.declared if conflict.declared_by not in withdrawing)
        lines.append(declared_on(replace(item, declared=others), brief, words))
    declared = {conflict.seat for conflict in item.declared}
    if barred := [holder_of(brief.terms, seat, words) for seat in item.recused if seat not in declared]:
        lines.append(words.say("item-recused", seats=words.listing(barred)))
    lines.append(describe_matches(console.register_matches.get(item.item.id, ()), words))
    return [section(*lines)] if any(lines) else []


def offer_ruling_change(console: Console, words: Words) -> list[Block]:
    declared = console.item.declared if console.item else ()
    changeable = (conflict for conflict in declared if conflict.id in console.rulings_to_change)
    return list_change_buttons({row.id: name_person(console, row.declared_by, words) for row in changeable}, words)


def _list_withdrawing(item: ItemBrief) -> list[str]:
    people = dict.fromkeys(conflict.declared_by for conflict in item.declared if conflict.ruling is Ruling.WITHDRAW)
    return [person for person in people if person not in item.former_members]


def _describe_part_withdrawals(console: Console, heading: ItemBrief, words: Words) -> list[str]:
    """Say who must withdraw from a heading's parts, which may be discussed with it.

    The screen may be shared during Part I, so a public heading says nothing of its confidential parts.
    """
    brief = console.meeting
    parts = {part.id for part in list_parts((entry.item for entry in brief.items), heading.item.id)}
    shown = {
        entry.item.id: entry
        for _, entry in brief.agenda
        if entry.item.id in parts and not entry.is_withheld and (entry.confidential is None or console.is_confidential)
    }
    withdrawals: dict[str, list[str]] = {}
    for ident, part in shown.items():
        already_named = _list_withdrawing(shown.get(part.item.heading or "", heading))
        for member in _list_withdrawing(part):
            if member not in already_named:
                withdrawals.setdefault(name_person(console, member, words), []).append(ident)
    return [
        strong(words.say("console-must-withdraw-from", name=name, items=_name_parts(idents, console, words)))
        for name, idents in withdrawals.items()
    ]


def _name_parts(parts: list[str], console: Console, words: Words) -> str:
    labels = [console.meeting.labels[ident] for ident in parts]
    if all(label.is_numbered for label in labels):
        return words.listing(label.cited for label in labels)
    return cite_items(parts, console.meeting, words)


def render_lists(console: Console, _entered: Entered, words: Words) -> Middle:
    """Offer each list, with none preset. If the names that tell them apart don't fit an option, they go below."""
    brief, lists = console.meeting, console.step.lists
    always = frozenset.intersection(*(earlier.people for earlier in lists))
    rows = [
        (earlier.key, _name_list(earlier, brief, words), _name_people(earlier, always, brief, words))
        for earlier in lists
    ]
    field, blocks = form.question(FIELD, "console-list", words), [section(words.say("console-list-changed"))]
    if len(rows) <= MAX_RADIO_BUTTONS and all(len(text) <= LABEL for row in rows for text in row):
        return Middle(blocks=[*blocks, form.picked(field, rows)], submit="console-continue")
    numbered = [(key, f"{number}. {label}", names) for number, (key, label, names) in enumerate(rows, 1)]
    blocks.append(form.chosen(field, [(key, label) for key, label, _ in numbered]))
    blocks.append(rich(*(paragraph(f"{label}. {names}") for _, label, names in numbered)))
    return Middle(blocks=blocks, submit="console-continue")


def _name_list(earlier: EarlierList, brief: MeetingBrief, words: Words) -> str:
    count = len({row.person for row in earlier.people if row.seat in brief.terms.seat_ids})
    if earlier.source in (Source.START, Source.NOW):
        return words.say(f"console-list-{earlier.source}", count=count)
    return words.say(f"console-list-{earlier.source}", count=count, item=cite_item(earlier.item, brief, words))


def _name_people(earlier: EarlierList, always: frozenset[Attender], brief: MeetingBrief, words: Words) -> str:
    """Name those who are not on every list."""
    people = dict.fromkeys(row.person for row in sorted(earlier.people - always))
    names = [own(brief.names.get(who) or who, NAME) for who in people]
    return words.say("console-list-with", names=words.listing(names)) if names else words.say("console-list-without")
