"""Messages about a committee itself: approval, new terms of reference, appointments and departures."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.setup.activation import MAX_REASON
from bot.text import HOME_ZONE, Words, body_words, own, person, strong, title_of
from bot.views.bodies.activation import describe_difference
from bot.views.bodies.draft_summary import (
    Summary,
    blank_line,
    channel_lines,
    list_gaps,
    list_main_entries,
    list_other_entries,
    render_entries,
)
from bot.views.bodies.rules import Entry
from bot.views.bodies.setup import office_title, told_days
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    header,
    message,
    note,
    primary,
    quote,
    rich,
    section,
)
from bot.views.components.message_parts import Data, renders, text_of

MAX_ENTRIES = 60
MAX_VOTES = 5


@renders("activation-request")
def activation_request(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask the approver to check the same list of rules as the author saw. Once answered, show only the outcome."""
    if data.get("state") != "submitted":
        returned = "taken-back" if data.get("answered_by") == data.get("by") else "returned"
        ending = {"activated": "done", "open": returned}.get(text_of(data, "state"), "dropped")
        outcome = words.say(f"activation-{ending}", who=_mention(data, "answered_by"), body=get_body_name(data))
        return message([outcome], [section(outcome)])
    is_interviewed = bool(data.get("interviewed"))
    summary = replace(_summarise(data, words), broken_cases=_get_rows(data, "broken_cases"), hides_rules=is_interviewed)
    title = words.say("activation-asked-change" if data.get("change") else "activation-asked", body=get_body_name(data))
    entries = [*list_main_entries(summary, words), *list_other_entries(summary, words)]
    if summary.terms is None:
        answers = [
            blank_line(str(row[0]), str(row[1]), words, meant=next(iter(row[2:]), None))
            for row in _get_rows(data, "blanks")
        ]
        entries.append(Entry(words.say("review-blanks"), answers[:MAX_ENTRIES]))
    intro = [*list_gaps(summary, words), words.say("approval-check-first" if is_interviewed else "review-check")]
    warning = words.say("activation-only.unlisted" if is_interviewed or data.get("change") else "activation-only")
    lines = [f"{entry.label}: {'; '.join(entry.lines)}" for entry in entries if entry.lines]
    blocks = [header(title), *map(section, intro), *render_entries(entries), _render_answers(data, words)]
    blocks.insert(-1, section(warning, words.say("activation-what", by=_mention(data, "by"))))
    return message([title, *intro, warning, *lines], blocks, rest=words.say("review-cut"))


def _render_answers(data: Data, words: Words) -> Block:
    draft, label = text_of(data, "draft"), words.say("button-activate")
    question = (words.say("activation-sure-title"), words.say("activation-sure", body=get_body_name(data)))
    approve = asking_first(primary(button("setup.activate", label, draft)), *question, label, words.say("close-form"))
    if data.get("interviewed"):
        approve = primary(button("setup.activate", words.say("button-approval-check"), draft))
    return actions("activation", approve, button("setup.return", words.say("button-return"), draft))


def _summarise(data: Data, words: Words) -> Summary:
    terms, is_from_questions = _read_terms(data.get("written"), data.get("fill")), bool(data.get("from_questions"))
    about = (
        []
        if is_from_questions
        else [words.say("review-terms", title=own(terms.title if terms else text_of(data, "terms"), 100))]
    )
    if data.get("change"):
        about.append(words.say("review-holds", day=words.due(date.fromisoformat(text_of(data, "holds_from")))))
        about.append(words.say("review-agreed", agreed=own(text_of(data, "agreed"), 300)))
        changes, leavers = data.get("changes"), _get_rows(data, "leavers")
        return Summary(
            terms=terms,
            is_from_questions=is_from_questions,
            changes=changes,
            leavers=leavers,
            about=about,
            replaced=_read_terms(*_get_rows(data, "replaced")),
            superseded_on=text_of(data, "superseded_on"),
        )
    about.append(words.say("review-key", key=own(text_of(data, "key"), 40)))
    about += [words.say("review-parent", name=own(parent, 100))] if (parent := text_of(data, "parent")) else []
    language, dates = text_of(data, "language"), _get_rows(data, "since")
    about += channel_lines(text_of(data, "channel_name"), words, shared=bool(data.get("shared")), language=language)
    roles = [(str(title), str(who or "")) for title, who in _get_rows(data, "seats")]
    return Summary(
        terms=terms,
        is_from_questions=is_from_questions,
        roles=[(title_of(terms, seat.id), who) for seat, (_, who) in zip(terms.seats, roles, strict=False)]
        if terms
        else roles,
        attendees=[(str(title), str(who)) for title, who in _get_rows(data, "attendees")],
        officers=dict(_get_rows(data, "officers")),
        outside=dict(_get_rows(data, "outside")),
        by_email=[str(person) for person in by_email] if isinstance(by_email := data.get("by_email"), list) else (),
        about=about,
        dates=told_days(dates, data.get("since_all"), words) if dates or data.get("since_all") else (),
    )


def _read_terms(written: object = None, fill: object = None) -> Terms | None:
    """Return terms of reference, or None for a message that an earlier release queued without them."""
    try:
        return read_terms(written, fill) if isinstance(written, Mapping) and isinstance(fill, Mapping) else None
    except TermsError:
        return None


def _get_rows(data: Data, name: str) -> list[Any]:
    rows = data.get(name)
    return list(rows) if isinstance(rows, list | tuple) else []


@renders("activation-answered")
def activation_answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the author that the draft was approved, or that changes are wanted."""
    facts = {"who": _mention(data, "by"), "body": get_body_name(data)}
    reason, groups = own(text_of(data, "reason"), 2 * MAX_REASON), _group_differences(data, words)
    key = "activated" if data.get("activated") else "returned-reason" if reason else "returned"
    lines = [words.say(key, verb="terms" if data.get("change") else "setup", **facts)]
    if not (reason or groups):
        return note(lines)
    blocks = [section(*lines), *([rich(quote(reason))] if reason else [])]
    lines += [reason] if reason else []
    for heading, rows in groups:
        lines += [heading, *(own(str(question), 300) for question, *_ in rows)]
        blocks += [section(heading), *(block for row in rows for block in describe_difference(row, words))]
    return message(lines, blocks, rest=words.say("review-cut"))


def _group_differences(data: Data, words: Words) -> list[tuple[str, list[Any]]]:
    """Return headings with their examples: those that still differ, then any others in each first attempt."""
    final, first = _get_rows(data, "differences"), dict[str, list[Any]]()
    for approver, *row in _get_rows(data, "first_differences"):
        if approver != data.get("by") or row not in final:
            first.setdefault(approver, []).append(row)
    groups = [(words.say("approval-told-differences", count=len(final)), final)] if final else []
    return groups + [
        (words.say("approval-told-first", who=person(approver), count=len(rows)), rows)
        for approver, rows in first.items()
    ]


@renders("body-live")
def body_live(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Announce a new committee in its channel, and offer a practice vote."""
    practice = button("practice.begin", words.say("button-practice"), "-")
    return note([words.say("body-live", body=get_body_name(data))], actions("practice", practice))


@renders("terms-coming")
def render_terms_coming(_brief: object, data: Data, words: Words) -> Message:
    day = words.due(datetime.fromisoformat(text_of(data, "holds_from")), text_of(data, "zone") or HOME_ZONE)
    return note([words.say("terms-coming", body=get_body_name(data), day=day, agreed=_get_agreed(data))])


@renders("terms-in-force")
def render_terms_in_force(_brief: object, data: Data, words: Words) -> Message:
    return note([words.say("terms-in-force", body=get_body_name(data), agreed=_get_agreed(data))])


def _get_agreed(data: Data) -> str:
    return own(text_of(data, "agreed"), 300) or "–"


@renders("appointed")
def appointed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell someone about their appointment, the votes that are open and the next meeting."""
    title = words.say("told-appointed", body=get_body_name(data))
    dates = {"since": _format_day(data, "since", words), "until": _format_day(data, "until", words)}
    lines = [
        words.say(
            "told-appointed-until" if dates["until"] else "told-appointed-from", place=_get_role(data, words), **dates
        )
    ]
    if data.get("is_known"):  # They were told in advance, and this is their first day.
        title = words.say("joined-title", body=get_body_name(data))
        lines = []
    zone, votes = text_of(data, "zone") or HOME_ZONE, list_open_votes(data, words)
    if meeting := text_of(data, "meeting"):
        lines.append(words.say("told-appointed-meeting", moment=words.deadline(datetime.fromisoformat(meeting), zone)))
    entries = [Entry(title, lines), *votes]
    agreed = words.say("told-appointed-agreed", agreed=own(text_of(data, "agreed"), 300))
    ending = words.say("joined-declare") if data.get("is_known") else _add_whom_to_tell(agreed, data, words)
    blocks = [*render_entries(entries), section(ending)]
    if "votes" in data:
        tasks = button("home.duties", words.say("button-joined-votes"), text_of(data, "body_id")) if votes else None
        blocks.append(actions("joined", tasks, _render_declare(data, words)))
    return message([*(line for entry in entries for line in (entry.label, *entry.lines)), ending], blocks)


def list_open_votes(data: Data, words: Words) -> list[Entry]:
    """Return the title and deadline of each vote that is waiting for a newcomer."""
    zone, entries = text_of(data, "zone") or HOME_ZONE, []
    for vote, closes in _get_rows(data, "votes")[:MAX_VOTES]:
        moment = words.deadline(datetime.fromisoformat(str(closes)), zone)
        entries.append(Entry(own(str(vote), 150), [words.say("told-appointed-vote", moment=moment)]))
    return entries


@renders("body-joined")
def joined(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Welcome a member of a new committee, and ask for their declaration of interests."""
    title = words.say("joined-title", body=get_body_name(data))
    lines = describe_role(data, words)
    lines += [words.say("joined-votes" if data.get("votes") else "joined-attends"), words.say("joined-declare")]
    return message([title, *lines], [section(strong(title), *lines), render_joining_buttons(data, words)])


def describe_role(data: Data, words: Words) -> list[str]:
    """Name a new member's role and their Chair."""
    lines = [words.say("joined-role", place=_get_role(data, words))]
    if chair := text_of(data, "chair"):
        own_words = data.get("words")
        facts = {**body_words(None), **(own_words if isinstance(own_words, Mapping) else {})}
        lines.append(words.say("review-office-chair", who=person(chair), **facts))
    return lines


def render_joining_buttons(data: Data, words: Words) -> Block:
    members = button("home.members", words.say("button-joined-members"), text_of(data, "body_id"))
    return actions("joined", _render_declare(data, words), members)


def _render_declare(data: Data, words: Words) -> Block:
    return button("interest.declare", words.say("button-declare-interest"), text_of(data, "body_id"))


@renders("appointment-over")
def appointment_over(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell someone when their appointment ends, and which of their votes still count."""
    title = words.say("told-left.past" if data.get("has_left") else "told-left", day=_format_change_day(data, words))
    lines = [
        words.say("colon", label=get_body_name(data), said=_get_role(data, words)),
        _add_whom_to_tell(words.say("told-left.next"), data, words),
    ]
    return message([title, *lines], [section(strong(title), *lines)])


def _add_whom_to_tell(line: str, data: Data, words: Words) -> str:
    """Say who entered a change to someone's appointment, unless they did so themselves or a timer applied it."""
    if not data.get("by") or data.get("by") == data.get("person"):
        return line
    return f"{line} {words.say('told-if-incorrect', by=_mention(data, 'by'))}"


@renders("seat-follows")
def seat_follows(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that another committee's new Chair has taken over a role here."""
    facts = {"who": _mention(data, "person"), "of": own(text_of(data, "of"), 100), "body": get_body_name(data)}
    line = words.say("seat-follows", place=_get_role(data, words), day=_format_day(data, "since", words), **facts)
    before = text_of(data, "before")
    return note([line, *([words.say("seat-follows-before", who=person(before))] if before else [])])


@renders("members-changed")
def members_changed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Announce an appointment or a departure in the channel."""
    key = "changed-takes"
    if data.get("ended"):
        key = "changed-leaves.past" if data.get("has_left") else "changed-leaves"
    facts = {"who": _mention(data, "person"), "place": _get_role(data, words)}
    by_email = [words.say("changed-by-email", who=facts["who"])] if data.get("by_email") else []
    lines = [words.say(key, day=_format_change_day(data, words), **facts), *by_email]
    if data.get("counts_as"):
        lines.append(words.say("two-roles-counts", who=facts["who"], role=own(text_of(data, "counts_as"), 100)))
    if data.get("has_choice"):
        lines.append(words.say("two-roles-change"))
    return note(lines)


@renders("address-entered")
def address_entered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell an officer that someone else has entered a new person's email address."""
    by, email = _mention(data, "by"), own(text_of(data, "email"), 254)
    line = words.say("address-entered", by=by, who=_mention(data, "person"), body=get_body_name(data), email=email)
    return note([line, words.say("address-entered.next", by=by)])


def _mention(data: Data, name: str) -> str:
    return person(text_of(data, name))


def get_body_name(data: Data) -> str:
    return own(text_of(data, "body_name"), 100)


def _get_role(data: Data, words: Words) -> str:
    return own(text_of(data, "title"), 150) or office_title(text_of(data, "place"), words)


def _format_change_day(data: Data, words: Words) -> str:
    """Give a leaver's last day. An appointment has only `since`, and so has a departure queued before 0.9.0."""
    return _format_day(data, "last_day" if data.get("last_day") else "since", words)


def _format_day(data: Data, name: str, words: Words) -> str:
    day = text_of(data, name)
    return words.past(date.fromisoformat(day[:10])) if day else ""
