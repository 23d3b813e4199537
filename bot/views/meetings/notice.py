"""A meeting's notice and live panel, consent to short notice, and the layout that all its messages share."""

from collections.abc import Sequence

from bot.rules.parsing.text import PLACE_LIMIT
from bot.services.briefs.items import PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.matters.notices import CLOSED_MARK, split_notice
from bot.services.meetings.calling import CallingBrief
from bot.services.meetings.rescheduling import MovingBrief
from bot.text import Words, body_words, kind_of_meeting, linked, own, own_lines
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    asking_first,
    bullets,
    button,
    context,
    fitted,
    header,
    menu,
    message,
    paragraph,
    quote,
    rich,
    spaced,
    split_text,
    top_text,
)
from bot.views.components.fields import length
from bot.views.components.labels import add_capacity
from bot.views.components.message_parts import Data, renders
from bot.views.decisions.status import put_line
from bot.views.meetings.items import item_line, listed_title, render_numbered
from bot.views.meetings.quorum import presence, quorum_line, who
from storage.facts.acts import REPEATED

MAX_OPTION_NAME, MAX_NAMED = 75, 12

WORDS, NAME = 900, 100
MAX_BUTTONS = 3
MAX_QUOTED = 2500

FINAL = {
    "minutes.send": "send-minutes",
    "minutes.approve": "approve-minutes",
    "minutes.release": "release-minutes",
    "entry.refuse": "entry-refuse",
    "group.end": "group-end",
    "matter.same": "matter-same",
    "matter.different": "matter-different",
    "alternate.not-sent": "not-sent",
    "alternate.attends": "only-attends",
}
"""The message key of the confirmation dialog for each action that cannot be undone."""


def ask_consent(brief: CallingBrief | MovingBrief, words: Words) -> list[Block]:
    """Render the warning that the notice is short, and the field for the members who have agreed to that."""
    people = [(person, own(name, MAX_OPTION_NAME) or words.say("somebody")) for person, name in brief.can_consent]
    warning = "" if brief.notice is None else words.finding(brief.notice, brief.terms)
    return [context(warning), form.some_of(form.question("consent", "call-consent", words), people)]


def describe_consent(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line that says who consents to short notice, or that too few do. It is empty after full notice."""
    if (short := brief.short_notice) is None:
        return []
    if not short.finding.met:
        return [words.finding(short.finding, brief.terms)]
    return [words.say("consent-given-by", who=_list_names(brief, short.consenting, words))]


def _list_names(brief: MeetingBrief, people: Sequence[str], words: Words) -> str:
    if len(people) > MAX_NAMED:
        return words.say("consent-count", count=len(people))
    return words.listing(who(brief, person) for person in people)


def when(brief: MeetingBrief, words: Words) -> str:
    """Format the meeting's start for a screen: Thu 3 Dec, 2pm."""
    return words.deadline(brief.meeting.held_at, brief.meeting.zone)


def heading(brief: MeetingBrief, words: Words) -> str:
    """Name the meeting by its committee and date. The time is left out once the meeting is over."""
    is_over = brief.sitting.state == "closed"
    date = words.past(brief.meeting.held_at, brief.meeting.zone) if is_over else when(brief, words)
    return words.say("meeting-name", body=own(brief.body.name, NAME), date=date)


def render_message(
    brief: MeetingBrief,
    words: Words,
    headline: str,
    lines: Sequence[str] = (),
    buttons: Sequence[Block] = (),
    *,
    title: str = "",
    quoted: str = "",
) -> Message:
    """Render a message about a meeting: the task or outcome, a title, the meeting, then one fact per line."""
    subject, *facts = filter(None, (title, heading(brief, words), *lines))
    blocks = [header(headline), render_facts(subject, facts)]
    blocks += [rich(quote(quoted))] if quoted else []
    blocks += [render_buttons("meeting", buttons)] if buttons else []
    if headline.endswith("?"):
        lead = words.say("pair", first=headline, second=subject)
    else:
        lead = words.say("colon", label=headline, said=subject)
    return message([lead, *facts, quoted], blocks, rest=words.say("cut-agenda"))


def render_facts(title: str, facts: Sequence[str]) -> Block:
    """Render a bold title with one fact per line below it. Unlike a section, this keeps links working."""
    first, *rest = spaced([title, *filter(None, facts)])
    return rich(paragraph(first, bold=True), *map(paragraph, rest))


def render_buttons(block_id: str, buttons: Sequence[Block]) -> Block:
    """Render the first three buttons and a menu of the rest. A button that asks for confirmation must come early."""
    return actions(block_id, *buttons[:MAX_BUTTONS], menu(*buttons[MAX_BUTTONS:]))


def which(brief: MeetingBrief, words: Words) -> Block:
    """Render the meeting's name in bold, as the first block of a form about it."""
    return rich(paragraph(heading(brief, words), bold=True))


def where(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line each for the meeting's venue and planned length, if they were given."""
    sitting = brief.sitting
    lasts = [words.say("notice-lasts", length=length(sitting.lasts, words))] if sitting.lasts else []
    return [
        *([words.say("notice-place", place=linked(own(sitting.place, PLACE_LIMIT)))] if sitting.place else []),
        *lasts,
    ]


def render_opening_words(brief: MeetingBrief) -> list[Block]:
    text = brief.sitting.opening_words
    return [rich(quote(own_lines(text, MAX_QUOTED)))] if text else []


def sent_until(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line that gives the deadline for naming a deputy, or says that it has passed.

    The list is empty if the terms of reference set no deadline or the meeting is no longer ahead.
    """
    if brief.named_until is None or brief.sitting.state != "called":
        return []
    key = "absent-deputy-by" if brief.now <= brief.named_until else "absent-deputy-too-late"
    until = words.deadline(brief.named_until, brief.meeting.zone)
    return [words.say(key, moment=until, **body_words(brief.terms))]


def state_of(brief: MeetingBrief, words: Words) -> str:
    """Say whether a meeting is ahead, in progress, closed or cancelled, or was never recorded."""
    if brief.was_reported:
        return words.say("meeting-state-closed")
    return words.say("meeting-state-missed" if brief.missed else f"meeting-state-{brief.sitting.state}")


def kind_of(brief: MeetingBrief, words: Words) -> str:
    """Return the meeting's own name, or else that of its type, such as ordinary or extraordinary."""
    return own(brief.sitting.name or "", NAME) or kind_of_meeting(brief.terms, brief.meeting.kind, words)


@renders("meeting-notice")
def notice(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Render the notice of a meeting, which also invites agenda items while the agenda is open."""
    if brief.sitting.state == "stood-down":
        return render_message(brief, words, words.say("headline-cancelled"))
    headline = words.say("notice-headline", kind=kind_of(brief, words), moment=when(brief, words))
    body, zone = own(brief.body.name, NAME), brief.meeting.zone
    facts = [words.say("meeting-moved-from", was=words.due(move.was, zone)) for move in brief.around.moved[-1:]]
    facts += [*where(brief, words), *describe_consent(brief, words), *sent_until(brief, words)]
    facts += [_invite_items(brief, words)] if _is_inviting_items(brief) else []
    blocks = [header(headline), render_facts(body, facts)]
    text = [words.say("colon", label=headline, said=body), *facts]
    public, confidential = _split_matters(brief, words)
    if public:
        label = words.say("notice-matters")
        blocks += _render_matters(label, public)
        text += [label, *public]
    if confidential:
        blocks += _render_matters(words.say("agenda-part-two"), confidential)
    caller = brief.sitting.called_by if brief.reader is None else ""
    footer = (
        words.say("notice-by", who=add_capacity(who(brief, caller), brief.called_for, brief.terms, words))
        if caller in brief.names
        else ""
    )
    blocks += before(brief, words, is_repeated=REPEATED in _data)
    return message(text, blocks, rest=words.say("cut-agenda"), footer=footer)


def _split_matters(brief: MeetingBrief, words: Words) -> tuple[list[str], list[str]]:
    """Return the notice's Part I, and as much of Part II as the reader may see."""
    items = [entry.item for entry in brief.items]
    part_two = {item.id for item in items if item.confidential is not None}
    public, confidential = split_notice(brief.sitting.matters, items, part_two)
    public = (public if confidential else brief.sitting.matters).replace(CLOSED_MARK, words.say("item-closed-mark"))
    return _list_quotations(public), _list_quotations(confidential)


def _list_quotations(text: str) -> list[str]:
    return [own_lines(part, MAX_QUOTED) for part in split_text(text, MAX_QUOTED)] if text else []


def _render_matters(label: str, parts: Sequence[str]) -> list[Block]:
    return [rich(paragraph(label, bold=True), quote(parts[0])), *(rich(quote(part)) for part in parts[1:])]


def before(brief: MeetingBrief, words: Words, *, is_repeated: bool = False) -> list[Block]:
    """Render the reader's reply and the buttons below a notice or agenda, or say that the meeting is over."""
    status, buttons = list_preparations(brief, words, is_repeated=is_repeated)
    return [*([rich(paragraph(status))] if status else []), *([render_buttons("meeting", buttons)] if buttons else [])]


def list_preparations(brief: MeetingBrief, words: Words, *, is_repeated: bool = False) -> tuple[str, list[Block]]:
    """Return a status line and what the reader can do before the meeting, most important first.

    `is_repeated` means that a later message asks about attendance and interests. An interest can still be declared.
    """
    meeting, state = brief.meeting.id, brief.sitting.state
    if state in ("closed", "stood-down"):
        minutes = [button("minutes.show", words.say("title-minutes"), meeting)] if state == "closed" else []
        return words.say(f"meeting-state-{state}"), minutes
    status, replies = ("", []) if is_repeated else coming(brief, words)
    declarations = declaring(brief, words, is_repeated=is_repeated) if _is_for_members(brief) else []
    agenda = [button("agenda.show", words.say("button-agenda"), meeting)]
    if brief.reader is None or brief.reader.adds:
        agenda.insert(0 if _is_inviting_items(brief) else 1, button("agenda.add", words.say("submit-item"), meeting))
    groups = (replies, declarations, agenda)
    return status, [*(group[0] for group in groups if group), *(rest for group in groups[::-1] for rest in group[1:])]


def _is_for_members(brief: MeetingBrief) -> bool:
    return brief.reader is None or bool(brief.reader.seats)


def _invite_items(brief: MeetingBrief, words: Words) -> str:
    if (day := brief.around.items_by) is None:
        return words.say("notice-invites-items")
    return words.say("notice-invites-items-by", day=words.due(day))


def _is_inviting_items(brief: MeetingBrief) -> bool:
    is_open = brief.sitting.state == "called" and brief.sitting.agenda_agreed_at is None
    return is_open and (brief.reader is None or brief.reader.adds)


def coming(brief: MeetingBrief, words: Words) -> tuple[str, list[Block]]:
    """Return the reader's reply to the notice, if any, and the buttons that give or change it."""
    if brief.reader is not None and not brief.reader.belongs:
        return "", []
    meeting, away = brief.meeting.id, away_button(brief, words)
    if brief.sitting.state != "called":
        return "", [away] if brief.has_dispersed else [button("meeting.here", words.say("button-here"), meeting), away]
    match get_reply(brief):
        case "apologies":
            return words.say("absent-sent"), [button("meeting.come", words.say("button-will-come"), meeting)]
        case "expected":
            return words.say("you-said-expected"), [away]
        case _:
            return "", [away, button("meeting.come", words.say("button-will-come"), meeting)]


def get_reply(brief: MeetingBrief) -> str:
    """Return the state of the reader's own attendance, or "" if nothing is recorded."""
    reader = brief.reader.person if brief.reader is not None else ""
    return next((presence.state.value for presence in brief.presences if reader and presence.person == reader), "")


def away_button(brief: MeetingBrief, words: Words) -> Block:
    """Return "I'm away" for members. Guests and officers have no cover to arrange, so they only send apologies."""
    if _is_for_members(brief):
        return button("away.open", words.say("button-away"), f"meeting:{brief.meeting.id}")
    return button("meeting.apologies", words.say("button-apologies"), brief.meeting.id)


def declaring(brief: MeetingBrief, words: Words, *, is_repeated: bool = False) -> list[Block]:
    """Return "Declare an interest", and "Nothing to declare" until the reader (in a channel, everyone) replies."""
    declare = button("item.conflict", words.say("button-declare-interest"), brief.meeting.id)
    is_awaited = brief.around.silent if brief.reader is None else brief.around.mine
    return [declare, nothing_to_declare(brief, words)] if is_awaited and not is_repeated else [declare]


def nothing_to_declare(brief: MeetingBrief, words: Words) -> Block:
    """Return the "Nothing to declare" button for a meeting."""
    return button("meeting.nothing-to-declare", words.say("button-nothing"), brief.meeting.id)


@renders("meeting-panel")
def panel(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Render the channel's live message for a meeting: current item, open votes, quorum, attendance and agenda."""
    now = [] if brief.sitting.state == "sitting" else [words.say(f"meeting-state-{brief.sitting.state}")]
    if brief.current is not None:
        key = "item-recording" if brief.is_recorded_afterwards else "item-current"
        now.append(words.say(key, item=listed_title(brief.current, brief, words)))
    over = brief.sitting.state == "closed"
    now += [vote_line(brief, put, words) for put in brief.open_votes]
    now.append(quorum_line(brief, brief.quorum, words, over=over))
    attendance = presence(brief, words, seats=False)
    agenda = [(entry, item_line(entry, brief, words)) for _, entry in brief.agenda]
    left_off = [item_line(entry, brief, words) for entry in brief.left_off]
    row = _render_live_buttons(brief, words) if brief.sitting.state == "sitting" else None
    blocks = [
        header(heading(brief, words)),
        rich(*(paragraph(line) for line in spaced(now))),
        row or actions("meeting", button("minutes.show", words.say("title-minutes"), brief.meeting.id)),
        rich(*(paragraph(line) for line in spaced(attendance))),
    ]
    blocks += render_numbered(agenda, brief, words.say("title-agenda"))
    blocks += [rich(bullets(left_off))] if left_off else []
    shown = fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("cut-agenda"))
    return Message(
        top_text([heading(brief, words), *now, *attendance, *(line for _, line in agenda), *left_off]), shown
    )


def vote_line(brief: MeetingBrief, put: PutBrief, words: Words) -> str:
    """Describe an open vote, adding its own quorum if that differs from the meeting's.

    Also warn if too few members can vote for it to be carried.
    """
    line = put_line(put, words, has_dispersed=brief.has_dispersed)
    if put.quorum is None:
        return line
    if put.quorum[:3] != brief.quorum[:3]:
        of_item = words.say("vote-quorum", said=quorum_line(brief, put.quorum, words))
        line = words.say("pair", first=line, second=of_item)
    short = put.too_few
    return f"{line} {words.say('vote-too-few', votes=short.votes, needed=short.needed)}" if short else line


def _render_live_buttons(brief: MeetingBrief, words: Words) -> Block:
    meeting = brief.meeting.id
    agenda = button("meeting.run", words.say("button-agenda"), meeting)
    if brief.has_dispersed:
        return render_buttons("meeting", [agenda, *declaring(brief, words)])
    buttons = [
        button("meeting.here", words.say("button-here"), meeting),
        agenda,
        *declaring(brief, words),
        button("meeting.leave", words.say("button-leave"), meeting),
        away_button(brief, words),
        button("agenda.add", words.say("submit-item"), meeting),
    ]
    return render_buttons("meeting", buttons)


@renders("short-notice")
def render_consent(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Show whether the reader's consent is recorded and whether there is enough, with a button to change it."""
    short, reader = brief.short_notice, brief.reader.person if brief.reader else ""
    if short is None:
        return render_message(brief, words, words.say("consent-not-needed"))
    consents, is_enough = reader in short.consenting, bool(short.finding.met)
    state = "lacking" if not is_enough else "recorded" if consents else "not-given"
    headline = words.say(f"consent-{state}")
    if brief.sitting.state != "called":
        return render_message(brief, words, headline, [state_of(brief, words)])
    lines = [words.say("consent-called-by", who=who(brief, brief.sitting.called_by))]
    if not is_enough:
        lines = [words.finding(short.finding, brief.terms), words.say("consent-or-reschedule")]
    if consents:
        change = button("meeting.withdraw-consent", words.say("button-withdraw-consent"), brief.meeting.id)
    else:
        change = button("meeting.consent", words.say("button-consent"), brief.meeting.id)
    return render_message(brief, words, headline, lines, [change] if reader in short.members else [])


def final(made: Block, words: Words, *, is_nomination: bool = False) -> Block:
    """Return the button `made` with a confirmation dialog added if its action cannot be undone."""
    name = FINAL.get(made["action_id"])
    if name is None:
        return made
    name = "not-nominated" if is_nomination else name
    title, sure = words.say(f"{name}-title"), words.say(f"{name}-sure")
    yes = words.say(f"{name}-yes") if words.has(f"{name}-yes") else made["text"]["text"]
    return asking_first(made, title, sure, yes, words.say("close-form"))


def sending(asked: str, words: Words, *, authority: bool, is_nomination: bool = False) -> list[Block]:
    """Return the buttons with which a member confirms or denies having sent a deputy.

    `authority` adds the answer that the deputy attends without authority to vote.
    """
    answers = ("sent", "attends", "not-sent") if authority else ("sent", "not-sent")
    return [
        final(
            button(f"alternate.{answer}", words.say(f"button-alternate-{answer}"), asked),
            words,
            is_nomination=is_nomination,
        )
        for answer in answers
    ]


def minutes_button(name: str, meeting: str, words: Words) -> Block:
    """Return a button for a meeting's minutes. `name` is "notes", "send", "approve" or "release"."""
    element = button(f"minutes.{name}", words.say(f"button-{name}-minutes"), meeting)
    return final(element, words)
