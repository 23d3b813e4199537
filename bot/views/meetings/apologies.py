"""The messages that follow apologies: to the member, about their deputy, and to officers about the quorum."""

from collections.abc import Iterator, Sequence

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.decision.quorum import Quorum
from bot.rules.decision.quorum_questions import find_needed_in_person
from bot.rules.terms.parts import Terms
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_details import Hanging
from bot.services.participants.attendance import without_withdrawn
from bot.services.shared_writes.proxy_messages import APOLOGIES, EXPECTED, PRESENT, WARNINGS
from bot.text import Words, body_words, holder_of, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    menu,
    message,
    paragraph,
    quote,
    rich,
    section,
    top_text,
)
from bot.views.components.cover import (
    MAX_NAME_LENGTH,
    describe_cover,
    describe_meeting_reserve,
    drop_renewals,
    list_proxy_warnings,
    render_cover_rows,
)
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.status import TITLE, put_line
from bot.views.meetings.items import cite_items, item_title, listed_title
from bot.views.meetings.notice import sending
from bot.views.meetings.quorum import describe_needed_office, who
from storage.facts.around_meetings import Sending, ViewShared

MAX_TITLES = 10
"""A longer list gives the items' numbers instead."""

VIEW, MAX_VIEWS = 1500, 10


def describe_forecast(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line for each. They never say whose a proxy vote is, or which way it goes."""
    if brief.forecast is None:
        return []
    lines = (
        describe_quorum(brief.forecast.quorum, words, brief.terms),
        _describe_proxy_votes(brief, brief.forecast.proxy_items, words),
    )
    return [line for line in lines if line]


def render_forecast(brief: MeetingBrief, words: Words) -> list[Block]:
    return [rich(paragraph(line)) for line in describe_forecast(brief, words)]


def describe_quorum(quorum: Quorum | None, words: Words, terms: Terms | None = None) -> str:
    """Say whether the apologies leave a quorum. With `terms`, name any officer or organisation that it lacks."""
    if quorum is None or quorum.met is None:
        return ""
    if quorum.met:
        return words.say("meeting-forecast-quorate")
    # The figures may then count organisations, and would be read as people.
    lacks_partner = any(finding.code == "quorum-organisations" and not finding.met for finding in quorum.findings)
    if not lacks_partner and quorum.needed is not None and quorum.present < quorum.needed:
        return words.say("meeting-forecast-too-few", present=quorum.present, needed=quorum.needed)
    if terms is not None and (reasons := " ".join(dict.fromkeys(_name_missing(quorum, terms, words)))):
        return words.say("meeting-forecast-lacks", reasons=reasons)
    return words.say("meeting-forecast-missing")


def _name_missing(quorum: Quorum, terms: Terms, words: Words) -> Iterator[str]:
    for finding in quorum.findings:
        if finding.met is False and finding.code == "quorum-organisations":
            yield words.finding(finding, terms)
        elif finding.met is False and finding.code == "quorum-office":
            yield describe_needed_office(finding, terms, words)


def _describe_proxy_votes(brief: MeetingBrief, items: frozenset[str], words: Words) -> str:
    entries = [entry for _, entry in brief.agenda if entry.item.id in items and not entry.is_withheld]
    if not entries:
        return ""
    labels = [brief.labels[entry.item.id] for entry in entries]
    if len(entries) > MAX_TITLES and all(label.is_numbered for label in labels):
        names = ", ".join(label.cited for label in labels)
    elif len(entries) > MAX_TITLES:
        names = cite_items((entry.item.id for entry in entries), brief, words)
    else:
        names = "; ".join(listed_title(entry, brief, words) for entry in entries)
    return words.say("meeting-forecast-proxies", count=len(entries), items=names)


def render_about_meeting(brief: MeetingBrief, words: Words, lead: str, notes: Sequence[str], *after: Block) -> Message:
    """Render a bold first line, then which meeting it concerns, then any notes and further blocks."""
    committee = words.called(own(brief.body.name, 100))
    moment = words.deadline(brief.meeting.held_at, brief.meeting.zone)
    blocks = [section(strong(lead), f"{committee} · {moment}"), *([section(*notes)] if notes else []), *after]
    return message([lead, committee, moment, *notes], blocks)


@renders("absent-asked")
def absent_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Confirm a member's apologies, and show what cover is arranged so far."""
    seat = text_of(data, "seat")
    if brief.sitting.state != "called":
        if seat not in brief.around.absent:
            return render_about_meeting(brief, words, _describe_state(brief, words), [])
        return render_about_meeting(brief, words, words.say("absent-sent"), [_describe_state(brief, words)])
    if brief.reader is not None and brief.holders.get(seat) != brief.reader.person:
        return render_about_meeting(brief, words, words.say("absent-role-ended"), [])
    if seat not in brief.around.absent:
        # Withdrawing apologies does not end cover, so show what is left.
        own_cover = brief.around.own_cover
        cover, has_votes = (own_cover.mandates, own_cover.has_votes) if own_cover else ((), False)
        notes = [words.say("absent-cover-remains")] if cover else []
        notes += [words.say("proxy-votes-unless-present")] if has_votes else []
        rows = render_cover_rows(cover, brief.terms, brief.names, words, has_votes=has_votes)
        is_coming = any((entry.seat, entry.state) == (seat, "expected") for entry in brief.presences)
        return render_about_meeting(
            brief, words, words.say("absent-comes" if is_coming else "absent-removed"), notes, *rows
        )
    (lead, *notes), row = render_apologies(brief, seat, words)
    if data.get("is_warning") and (warning := _warn_if_needed(brief, seat, words)):
        return render_about_meeting(brief, words, warning, _describe_shortfall(brief, seat, words), row)
    requests = (mandate for mandate in brief.around.absent[seat].mandates if mandate.state == "offered")
    request = next((mandate for mandate in requests if mandate.meeting), None)
    if request is not None and brief.now < brief.meeting.held_at:
        cancel = button("away.cancel", words.say("button-cancel-request"), f"mandate:{request.id}")
        *arrange, views, come = row["elements"]
        row = actions("absent", cancel, *arrange, come, menu(views))
    return render_about_meeting(brief, words, lead, notes, row)


def render_apologies(brief: MeetingBrief, seat: str, words: Words) -> tuple[list[str], Block]:
    """Return the lines that confirm an absent member's apologies and cover, and the buttons that change them."""
    notes = _list_arrangements(brief, seat, words)
    absent = brief.around.absent[seat]
    has_stand_in = seat == brief.terms.chair and brief.stand_in
    if warning := _warn_if_needed(brief, seat, words):
        notes.append(warning)
    elif brief.terms.alternates is not None and not (absent.alternates or absent.proxy or has_stand_in):
        notes += [words.say("absent-deputy-busy", who=person(deputy)) for deputy in absent.busy_deputies]
        notes.append(_describe_deputy_deadline(brief, words))
    can_be_covered = brief.terms.alternates is not None or brief.terms.proxies is not None
    row = actions(
        "absent",
        button("away.open", words.say("button-arrange-cover"), f"meeting:{brief.meeting.id}")
        if can_be_covered or brief.terms.stand_in is not None
        else None,
        button("meeting.share-view", words.say("away-submit-views"), brief.meeting.id),
        button("meeting.come", words.say("button-will-come"), brief.meeting.id),
    )
    return [_describe_apologies(brief, seat, words), *_describe_shortfall(brief, seat, words), *notes], row


def _describe_shortfall(brief: MeetingBrief, seat: str, words: Words) -> list[str]:
    """Say that the meeting will not be quorate. A member who is needed in person has a warning of their own."""
    if brief.shortfall is None or seat in find_needed_in_person(brief.terms):
        return []
    return [describe_quorum(brief.shortfall, words, brief.terms)]


def _warn_if_needed(brief: MeetingBrief, seat: str, words: Words) -> str:
    """Warn an absent member if the meeting has no quorum or no chair without them."""
    if seat in find_needed_in_person(brief.terms):
        return words.say("in-person-yours")
    if brief.officers[:1] == (seat,) and not brief.around.chair_covered:
        key = "chair-absent-yours" if brief.terms.stand_in is None else "chair-absent-name-member"
        return words.say(key, **body_words(brief.terms))
    return ""


def _describe_apologies(brief: MeetingBrief, seat: str, words: Words) -> str:
    entry = next((entry for entry in brief.presences if (entry.seat, entry.state) == (seat, "apologies")), None)
    if entry is None or entry.recorded_by == entry.person:
        return words.say("absent-sent")
    return words.say("apologies-recorded", who=person(entry.recorded_by, words.say("somebody")))


def render_apologies_form(
    meeting: str,
    reader: str,
    members: Sequence[tuple[str, str]],
    words: Words,
    recorded: Sequence[tuple[str, str]] = (),
) -> Block:
    """Ask a secretary whose apologies to record. She can remove those of the `recorded` members."""
    people = [(reader, words.say("apologies-whose.own"))]
    people += [(member, own(name, 75) or words.say("somebody")) for member, name in members]
    fields = [form.some_of(form.question("people", "apologies-whose", words, optional=bool(recorded)), people)]
    if mistaken := [(member, own(name, 75) or words.say("somebody")) for member, name in recorded]:
        fields.append(form.some_of(form.question("removed", "apologies-remove", words, optional=True), mistaken))
    return form.sheet("meeting.apologies", "apologies", fields, words, about=meeting)


@renders("proxy-holder-away")
def render_proxy_holder_away(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell a member that the holder of their proxy is missing a meeting, and what that means for their vote."""
    state = text_of(data, "state") or APOLOGIES
    lead = words.say(f"proxy-holder-{state}", who=holder_of(brief.terms, text_of(data, "seat"), words))
    return _render_missing_cover(brief, data, words, lead)


@renders("deputy-away")
def render_deputy_away(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell a member that the deputy who was to cover a meeting has sent apologies for it."""
    keys = {APOLOGIES: "deputy-away", EXPECTED: "deputy-away-back", PRESENT: "deputy-away-back"}
    who = own(text_of(data, "name"), MAX_NAME_LENGTH) or person(text_of(data, "who"))
    lead = words.say(keys.get(text_of(data, "state") or APOLOGIES, "deputy-away-over"), who=who)
    return _render_missing_cover(brief, data, words, lead)


def _render_missing_cover(brief: MeetingBrief, data: Data, words: Words, lead: str) -> Message:
    if (text_of(data, "state") or APOLOGIES) not in WARNINGS:
        return render_about_meeting(brief, words, lead, [])
    if brief.sitting.state not in ("called", "sitting"):
        return render_about_meeting(brief, words, lead, [_describe_state(brief, words)])
    if data.get("instructed"):
        return render_about_meeting(brief, words, lead, [words.say("proxy-holder-not-needed")])
    row = actions("absent", button("away.open", words.say("button-arrange-cover"), f"meeting:{brief.meeting.id}"))
    return render_about_meeting(brief, words, lead, [words.say("proxy-holder-needed")], row)


def _describe_deputy_deadline(brief: MeetingBrief, words: Words) -> str:
    if brief.named_until is None:
        return words.say("absent-uncovered")
    key = "absent-deputy-by" if brief.now <= brief.named_until else "absent-deputy-too-late"
    return words.say(key, moment=words.deadline(brief.named_until, brief.meeting.zone), **body_words(brief.terms))


def _list_arrangements(brief: MeetingBrief, seat: str, words: Words) -> list[str]:
    absent = brief.around.absent[seat]
    in_order = (absent.voter.deputy, absent.voter.reserve) if absent.voter else ()
    others = (mandate for mandate in drop_renewals(absent.mandates) if mandate.person not in in_order)
    lines = [describe_meeting_reserve(absent, brief.names, words)] if in_order else []
    lines += [describe_cover(mandate, brief.terms, brief.names, words) for mandate in others]
    lines += list_proxy_warnings(absent, brief.names, words)
    lines += [words.say("absent-view-shared")] if absent.view else []
    if seat == brief.terms.chair and brief.holders.get(brief.stand_in):
        lines.append(words.say("away-chair-named", who=holder_of(brief.terms, brief.stand_in, words)))
    return lines


def _describe_state(brief: MeetingBrief, words: Words) -> str:
    return words.say(f"meeting-state-{brief.sitting.state}")


def _render_agenda_row(brief: MeetingBrief, words: Words) -> Block:
    return actions("chair", button("agenda.show", words.say("button-agenda"), brief.meeting.id))


@renders("stand-in-named")
def stand_in_named(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell a member that the Chair has named them to take the chair, or no longer needs them."""
    if brief.stand_in != text_of(data, "seat"):
        return render_about_meeting(brief, words, words.say("stand-in-named-no-more"), [])
    lead = words.say("stand-in-asked", **body_words(brief.terms))
    if brief.sitting.state != "called":
        return render_about_meeting(brief, words, lead, [_describe_state(brief, words)])
    notes = [words.say("stand-in-named-what", **body_words(brief.terms))]
    return render_about_meeting(brief, words, lead, notes, _render_agenda_row(brief, words))


@renders("chair-absent")
def chair_absent(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Warn the other officers that no one is named to take the chair, or that a member needed in person is away."""
    needed = find_needed_in_person(brief.terms)
    if brief.sitting.state == "called" and (away := sorted(needed.intersection(brief.around.absent))):
        names = words.listing(holder_of(brief.terms, seat, words) for seat in away)
        notes = [words.say("in-person-away", who=names)]
        return render_about_meeting(
            brief, words, words.say("in-person-no-quorum"), notes, _render_agenda_row(brief, words)
        )
    if brief.around.chair_covered:
        is_ahead = brief.sitting.state == "called"
        lead = words.say("chair-covered")
        if text_of(data, "seat") in needed:
            lead = words.say("in-person-coming") if is_ahead else _describe_state(brief, words)
        return render_about_meeting(brief, words, lead, [])
    seat, lead = text_of(data, "seat"), words.say("chair-needed")
    if brief.sitting.state != "called":
        return render_about_meeting(brief, words, lead, [_describe_state(brief, words)])
    notes = [words.say("chair-apologised", who=holder_of(brief.terms, seat, words))] if seat else []
    notes.append(words.say("chair-absent-others", **body_words(brief.terms)))
    return render_about_meeting(brief, words, lead, notes, _render_agenda_row(brief, words))


@renders("view-given")
def view_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Pass an absent member's views to the person who will be in the chair."""
    view = next((view for view in brief.around.views if view.id == text_of(data, "view")), None)
    if view is None:
        return None
    facts = _describe_view(view, brief, words)
    lead, notes = words.say("view-from", **facts), [words.say("view-about", **facts)]
    text = own_lines(view.words, VIEW)
    rendered = render_about_meeting(brief, words, lead, notes, rich(quote(text)))
    return Message(top_text([lead, *notes, text]), rendered.blocks)


def views_on(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """Render absent members' views on the current item, and on the whole agenda."""
    views = [view for view in brief.around.views if view.item in ("", one.item.id)][-MAX_VIEWS:]
    return [
        rich(
            paragraph(words.say("view-line", **_describe_view(view, brief, words))), quote(own_lines(view.words, VIEW))
        )
        for view in views
    ]


def _describe_view(view: ViewShared, brief: MeetingBrief, words: Words) -> dict[str, str]:
    entry = next((entry for entry in brief.items if entry.item.id == view.item), None)
    item = own(item_title(entry, words), 150) if entry is not None else words.say("view-on-all")
    return {"who": own(brief.names.get(view.person, ""), 100) or person(view.person), "item": item}


@renders("alternate-noted")
def noted(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Ask a member whether they sent the person who was recorded as their deputy, or show their answer."""
    request = _find_sending(brief, text_of(data, "sending"))
    if request is None:
        return None
    facts = {"who": who(brief, request.person), **body_words(brief.terms)}
    standing = without_withdrawn(brief.around.sendings)
    if request not in standing:
        return render_about_meeting(brief, words, words.say("nomination-withdrawn", **facts), [])
    alike = (entry for entry in standing if (entry.seat, entry.person) == (request.seat, request.person))
    answer = next((entry for entry in reversed([*alike]) if entry.sent is not None), None)
    if answer is not None:
        lead = words.say(f"alternate-noted-{_name_answer(answer)}", **facts)
        return render_about_meeting(
            brief, words, lead, [*_describe_effect(answer, words), *_list_settled(brief, data, words)]
        )
    needs_authority = asks_for_authority(brief.terms) and not request.stand_in
    notes = [words.say("alternate-noted-why", by=who(brief, request.said_by), **facts)]
    notes += [words.say("alternate-noted-authority", **facts)] if needs_authority else []
    notes += [line for result in brief.around.hanging for line in _describe_waiting_result(result, words)]
    notes += _list_held_items(brief, request, words)
    row = actions(
        "sending", *sending(request.id, words, authority=needs_authority, is_nomination=bool(request.stand_in))
    )
    question = words.say("nomination-question" if request.stand_in else "alternate-noted-question", **facts)
    return render_about_meeting(brief, words, question, notes, row)


def _list_held_items(brief: MeetingBrief, request: Sending, words: Words) -> list[str]:
    """Name each ratification and approval of minutes that waits for this answer, with its recorded outcome."""
    return [
        words.say("colon", label=item_title(item, words), said=words.say(f"write-up-{entry.kind}"))
        for item in brief.items
        if (entry := item.unconfirmed_entry) is not None
        if (entry.nominee == request.stand_in if request.stand_in else request.seat in entry.awaited_deputies)
    ]


def _describe_waiting_result(result: Hanging, words: Words) -> list[str]:
    """Describe how each possible answer would change a result that depends on the deputy."""
    outcomes = {"yes": words.heading(result.if_sent), "no": words.heading(result.if_not)}
    lines = [strong(words.called(own(result.decision.title, TITLE))), words.say("alternate-hangs", **outcomes)]
    if result.if_attends is not None:
        lines.append(words.say("alternate-hangs-attends", attends=words.heading(result.if_attends)))
    return lines


@renders("alternate-confirmed")
def confirmed(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel what the member answered, and the results that were waiting for it."""
    answer = _find_sending(brief, text_of(data, "sending"))
    if answer is None:
        return None
    lead = describe_answer(brief, answer.id, words)
    return render_about_meeting(
        brief, words, lead, [*_describe_effect(answer, words), *_list_settled(brief, data, words)]
    )


def describe_answer(brief: MeetingBrief, sending_id: str, words: Words) -> str:
    """Say what a member answered about their deputy, or return "" if there is no such answer."""
    answer = _find_sending(brief, sending_id)
    if answer is None:
        return ""
    facts = {"by": who(brief, answer.member), "who": who(brief, answer.person)}
    return words.say(f"alternate-answer-{_name_answer(answer)}", **facts)


def _name_answer(answer: Sending) -> str:
    return "attends" if answer.attends else "yes" if answer.sent else "no"


def _describe_effect(answer: Sending, words: Words) -> list[str]:
    name = _name_answer(answer)
    if answer.stand_in and not answer.sent:
        return [words.say("nomination-denied.effect")]
    return [] if name == "yes" else [words.say(f"alternate-answer-{name}.effect")]


def _list_settled(brief: MeetingBrief, data: Data, words: Words) -> list[str]:
    """Return a line for each result that the member's answer settled."""
    refs = data.get("settled")
    settled = refs if isinstance(refs, list | tuple) else ()
    return [put_line(put, words) for entry in brief.items for put in entry.put if put.decision.ref in settled]


def _find_sending(brief: MeetingBrief, ident: str) -> Sending | None:
    return next((entry for entry in brief.around.sendings if entry.id == ident), None)
