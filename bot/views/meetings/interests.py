"""Ask members for their interests in a meeting's items, ask for a ruling on each, and give the ruling."""

from collections.abc import Mapping
from datetime import datetime

from bot.rules.terms.interests import KINDS, NOT_DESCRIBED, UNSTATED
from bot.rules.terms.parts import Terms
from bot.services.agenda.sub_items import Extent
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.messages import ItemRequest
from bot.services.conflicts.recording import list_recordable_rulings
from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, strong
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    message,
    note,
    paragraph,
    quote,
    rich,
    section,
    select_menu,
)
from bot.views.components.labels import name_directors
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.interests import describe_withdrawal, render_ask_button
from bot.views.meetings.items import list_further_lines, listed_title, render_extent
from bot.views.meetings.notice import nothing_to_declare
from bot.views.votes.receipts import list_vote_effects
from bot.views.votes.rulings import Request, render_request
from storage.facts import InError

TAKEN, MAX_ITEMS = ("proposed", "accepted"), 20
NAME = 100

NATURE, TITLE = 500, 100
RULINGS = (
    ("item.rule.take-part", "button-take-part"),
    ("item.rule.speak", "button-speak"),
    ("item.rule.withdraw", "button-withdraw-member"),
)
SEND_ALTERNATE = ("item.rule.send-alternate", "ruling-let-alternate")


@renders("declare-asked")
def declare_asked(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Ask a member whether they have an interest in anything on a meeting's agenda."""
    question = words.say("tomorrow-conflict")
    moment = words.deadline(brief.meeting.held_at, brief.meeting.zone)
    meeting = words.say("meeting-heading", body=own(brief.body.name, NAME), date=moment)
    if brief.sitting.state not in ("called", "sitting"):
        return note([meeting, words.say(f"meeting-state-{brief.sitting.state}")])
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    if asker := _data.get("asked_by"):
        request = words.say("console-declare-request", who=person(str(asker)))
        row = actions("declare", declare_on_item(brief, words))
        return message([request, meeting], [section(strong(request), meeting), row])
    if not brief.around.mine:
        answered = words.say("declare-answered")
        row = actions("declare", declare_on_item(brief, words), show)
        return message([answered, meeting], [section(strong(meeting), answered), row])
    items = [
        listed_title(entry, brief, words)
        for entry in brief.items
        if entry.item.kind == "matter" and entry.item.state in TAKEN
    ]
    agenda = [rich(quote("\n".join(items[:MAX_ITEMS])))] if items else []
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words), show)
    return message([question, meeting], [section(strong(question), meeting), *agenda, row])


def asked_to_declare(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the question about interests below an agenda, for a member who has not yet answered it."""
    if brief.reader is None or not brief.around.mine or brief.sitting.state not in ("called", "sitting"):
        return []
    question = words.say("tomorrow-conflict")
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words))
    return [rich(paragraph(question)), row]


def declare_on_item(brief: MeetingBrief, words: Words) -> Block:
    """Return the "Declare an interest" button for a meeting."""
    return button("item.conflict", words.say("button-declare-interest"), brief.meeting.id)


@renders("item-ruling")
def ruling_asked(about: object, data: Data, words: Words) -> Message:
    """Render the request about an interest in an agenda item. Without an `ItemRequest`, show it as it was queued."""
    current = about if isinstance(about, ItemRequest) else None
    queued, data = data, current.data if current else data
    conflict, ruling = text_of(data, "conflict") or "-", text_of(data, "ruling")
    is_for_directors = data.get("directors") is True
    recording = "directors-ruled.recorded" if is_for_directors else "interest-recorded.ruling"
    effect = "directors-ask.effect" if is_for_directors else "item-ruling-effect"
    recorded = _describe_recording(queued, recording, words) if queued.get("ruling") == ruling else ""
    member, own_words, meeting = _name_person(data, "person", words), _get_titles(data), _name_meeting(data, words)
    choices = (*RULINGS, SEND_ALTERNATE) if data.get("alternates") is True else RULINGS
    if data.get("no_vote"):
        effect = "directors-ask.no-vote" if is_for_directors else "item-ruling-effect.no-vote"
        choices = ((RULINGS[0][0], "button-take-part.no-vote"), *RULINGS[1:])
    parts = _describe_parts(data, words)
    request = Request(
        conflict=conflict,
        title=_name_item(data, words),
        public_title=meeting,
        summary=[recorded or words.say("ruling-was-asked.item", who=member), meeting],
        is_confidential=bool(data.get("confidential")),
        footer=[recorded, meeting],
        member=member,
        short_name=member,
        kind=text_of(data, "kind") if data.get("kind") in KINDS else UNSTATED,
        nature=own_lines(text_of(data, "nature"), NATURE),
        vocabulary=own_words,
        in_error=text_of(data, "in_error"),
        ruling=ruling,
        ruled_by=_name_person(data, "by", words) if current and current.reader != data.get("by") else "",
        is_open=current is None or current.is_open,
        can_rule=current is None or current.reader in current.rulers,
        rulers=words.listing(map(person, current.rulers), of_choices=True) if current and current.rulers else "",
        choices=[button(action, words.say(key, **own_words), conflict) for action, key in choices],
        is_recorded=bool(recorded),
        entered_by=_name_person(data, "entered_by", words) if text_of(data, "entered_by") else "",
        notes=parts if ruling else [words.say(effect, who=member), *parts],
        change_for_part=button("ruling.change-part", words.say("ruling-for-part"), conflict) if parts else None,
        extent=_render_extent(current.extent, conflict, words) if current and current.extent else (),
        is_for_directors=is_for_directors,
        has_vote=not data.get("no_vote"),
    )
    return render_request(request, words)


def _render_extent(extent: Extent, conflict: str, words: Words) -> list[Block]:
    lines = [button("ruling.extend", name, f"{conflict} {line}") for line, name in list_further_lines(extent, words)]
    blocks = render_extent(extent, words)
    if lines:  # Slack keeps a choice under its block ID, even when that is no longer offered.
        blocks.append(actions(f"extent.{extent.further[0].id}", select_menu(words.say("extent-further"), *lines)))
    return blocks


def _name_item(data: Data, words: Words) -> str:
    title = words.called(own(text_of(data, "title"), TITLE))
    heading = own(text_of(data, "heading"), TITLE)
    return words.say("sub-item-under", title=title, heading=heading) if text_of(data, "heading") else title


def _describe_parts(data: Data, words: Words) -> list[str]:
    if not data.get("parts"):
        return []
    return [words.say("ruling-on-parts.differ" if data.get("parts_differ") else "ruling-on-parts", count=data["parts"])]


@renders("item-ruled")
def ruled(about: object, data: Data, words: Words) -> Message | None:
    """Tell the member the ruling on their interest, or the answer to their request to withdraw it."""
    if text_of(data, "recorded_by"):
        return _render_receipt(data, about.data if isinstance(about, ItemRequest) else data, words)
    ruling, who = text_of(data, "ruling"), _name_person(data, "by", words)
    if withdrawal := text_of(data, "withdrawal"):
        outcome, effect = describe_withdrawal(withdrawal, who, words)
    elif ruling:
        who = name_directors(who, words) if data.get("directors") is True else who
        variant = ".no-vote" if data.get("no_vote") and ruling == "take-part" else ""
        outcome = words.say(f"item-ruled-{ruling}{variant}", who=who, **_get_titles(data))
        effect = {"take-part": "", "send-alternate": words.say("item-not-counted.yet")}.get(
            ruling, words.say("item-not-counted")
        )
    else:
        return None
    title, footer = own(text_of(data, "title"), TITLE), _name_meeting(data, words)
    votes = list_vote_effects(data, words)
    if text_of(data, "deputy"):
        votes.append(words.say("ruled-deputy-stands", who=_name_person(data, "deputy", words)))
    blocks = [section(strong(outcome), title, effect, *votes, *([] if withdrawal else _describe_parts(data, words)))]
    if data.get("can_withdraw"):
        blocks.append(actions("in-error", render_ask_button(text_of(data, "conflict"), words)))
    return message([outcome, title, footer, effect, *votes], blocks, footer=footer)


def _render_receipt(data: Data, current: Data, words: Words) -> Message:
    """Tell a member what was recorded in their name. They may have to withdraw, so it has nothing confidential.

    The receipt can be held while the interest is ruled on or withdrawn, so what follows from it is always `current`.
    """
    lead, ruling = _describe_recording(data, "interest-recorded", words), text_of(current, "ruling")
    title, footer = own(text_of(data, "title"), TITLE), _name_meeting(data, words)
    is_left_out = data.get("confidential") or text_of(data, "nature") == NOT_DESCRIBED
    nature = [] if is_left_out else [rich(quote(own_lines(text_of(data, "nature"), NATURE)))]
    if current.get("in_error") == InError.AGREED:
        standing = section(*describe_withdrawal(InError.AGREED, "", words))
    else:
        key = "interest-recorded.happened" if ruling == text_of(data, "ruling") else "interest-recorded.changed"
        happened = words.say(key, ruling=ruling or "none", **_get_titles(data))
        standing = section(happened, words.say("interest-recorded.wrong"))
    blocks = [section(strong(lead), title), *nature, standing]
    if not current.get("in_error"):
        blocks.append(actions("in-error", render_ask_button(text_of(data, "conflict"), words)))
    return message([lead, title, footer], blocks, footer=footer)


def _describe_recording(data: Data, key: str, words: Words) -> str:
    return words.say(key, who=_name_person(data, "recorded_by", words)) if text_of(data, "recorded_by") else ""


def _name_meeting(data: Data, words: Words) -> str:
    held, zone = text_of(data, "held_at"), text_of(data, "zone") or HOME_ZONE
    return words.say("span-meeting", moment=words.deadline(datetime.fromisoformat(held), zone)) if held else ""


def _get_titles(data: Data) -> dict[str, object]:
    titles = data.get("words")
    return {"alternate": "alternate", "chair": "chair"} | (dict(titles) if isinstance(titles, Mapping) else {})


def _name_person(data: Data, name: str, words: Words) -> str:
    return person(text_of(data, name), words.say("somebody"))


def list_what_happened(terms: Terms, words: Words) -> list[tuple[str, str, str]]:
    """Return the choices of every form that records or corrects a ruling that was given in the room."""
    rulings = (ruling.value for ruling in list_recordable_rulings(terms))
    return [(ruling, words.say(f"console-happened-{ruling}", **body_words(terms)), "") for ruling in rulings]
