"""The form that changes a meeting's date or venue, and the messages about moving or cancelling it."""

from collections.abc import Mapping
from zoneinfo import ZoneInfo

from bot.rules.parsing.text import PLACE_LIMIT
from bot.services.briefs.meeting import MeetingBrief
from bot.services.meetings.rescheduling import MovingBrief
from bot.text import Words, own, own_lines
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    button,
    context,
    paragraph,
    rich,
)
from bot.views.components.fields import bank_holiday, clock_change
from bot.views.components.form import Field, question
from bot.views.components.labels import name_awaited
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.notice import ask_consent, describe_consent, list_preparations, render_message, state_of, where
from bot.views.meetings.quorum import who
from storage.facts.acts import REPEATED

REASON = 500


def offer_change(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that opens the form, named for what the reader may change."""
    if not (brief.around.may_move or brief.around.may_change_venue):
        return []
    label = words.say("button-move-meeting" if brief.around.may_move else "title-change-venue")
    return [button("meeting.move", label, brief.meeting.id)]


def moving(brief: MovingBrief, words: Words, entered: Mapping[str, str] | None = None) -> Block:
    """Render the form for a meeting's date, if the user may change that, and its venue, with the reason."""
    if brief.refusal is not None:
        return pages.refusal(brief.refusal, brief.terms, words)
    local = brief.meeting.held_at.astimezone(ZoneInfo(brief.terms.time_zone))
    typed = {"date": f"{local:%Y-%m-%d}", "time": f"{local:%H:%M}", "place": brief.place, **(entered or {})}
    day = words.deadline(brief.meeting.held_at, brief.meeting.zone)
    venue = "call-place" if brief.is_venue_only else "move-place"
    blocks = [
        rich(paragraph(words.say("meeting-name", body=own(brief.body.name, 100), date=day), bold=True)),
        *(
            [context(_explain_fixed_date(brief, words))]
            if brief.is_venue_only
            else _render_date_fields(brief, words, typed)
        ),
        form.typed(
            question("place", venue, words, optional=not brief.is_venue_only), entered=typed["place"], most=PLACE_LIMIT
        ),
        form.typed(
            question("reason", "stand-down-reason", words, optional=True),
            entered=typed.get("reason", ""),
            lines=True,
            most=REASON,
        ),
    ]
    name = "change-venue" if brief.is_venue_only else "move-meeting"
    return form.sheet("meeting.move", name, blocks, words, about=brief.meeting.id)


def _explain_fixed_date(brief: MovingBrief, words: Words) -> str:
    """Say who can change the date, or why no one can."""
    refusal = brief.date_refusal
    if refusal is not None and refusal.code in ("not-the-caller", "meeting-entered-afterwards"):
        return f"{words.bare(refusal, brief.terms)}. {words.bare(refusal, brief.terms, 'next')}".strip()
    if refusal is not None and refusal.facts.get("who"):
        return words.bare(refusal, brief.terms, "date")
    return words.say("move-date-fixed")


def _render_date_fields(brief: MovingBrief, words: Words, typed: Mapping[str, str]) -> list[Block]:
    return [
        rich(paragraph(words.say("meeting-move-intro"))),
        form.day(
            Field(name="date", label=words.say("call-date"), action="move.date"), entered=typed["date"], at_once=True
        ),
        *bank_holiday(typed["date"], brief.terms, words),
        *_render_notice_check(brief, words),
        form.clock_time(question("time", "call-time", words, action="move.time"), entered=typed["time"]),
        *clock_change(brief.clock, brief.terms, words, typed),
    ]


def _render_notice_check(brief: MovingBrief, words: Words) -> list[Block]:
    """Render whether the chosen date gives enough notice from now or, before one is chosen, the earliest date."""
    if brief.can_consent:
        return ask_consent(brief, words)
    if brief.notice is not None:
        confirmation = "" if brief.notice.met is False else words.say("call-given")
        return [context(f"{words.field_error(brief.notice, brief.terms)} {confirmation}".strip())]
    if brief.earliest is not None:
        return [context(words.say("call-earliest", day=words.due(brief.earliest)))]
    return [context(words.say("call-no-notice"))]


@renders("meeting-moved")
def moved(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel, the members and the guests that the meeting has a new date, and why."""
    move = next((move for move in brief.around.moved if move.id == text_of(data, "moving")), None)
    if move is None:
        return None
    was = words.deadline(move.was, brief.meeting.zone)
    lines = [words.say("meeting-moved-by", was=was, who=who(brief, move.moved_by))]
    buttons = [button("agenda.show", words.say("button-agenda"), brief.meeting.id)]
    if brief.sitting.state != "called":
        lines.append(state_of(brief, words))
    elif brief.meeting.held_at != move.held:
        lines.append(words.say("meeting-moved-again"))
    else:
        reply, buttons = list_preparations(brief, words, is_repeated=REPEATED in data)
        lines += [*where(brief, words), *describe_consent(brief, words), words.say("meeting-moved-kept"), reply]
    reason = own_lines(move.reason, REASON)
    return render_message(brief, words, words.say("headline-moved"), lines, buttons, quoted=reason)


@renders("venue-changed")
def render_venue_change(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel, the members and the guests where the meeting now is."""
    change = next((change for change in brief.around.venue_changes if change.id == text_of(data, "moving")), None)
    if change is None:
        return None
    lines = [*where(brief, words), words.say("venue-changed-by", who=who(brief, change.moved_by))]
    lines += [] if brief.sitting.state == "called" else [state_of(brief, words)]
    buttons = [button("agenda.show", words.say("button-agenda"), brief.meeting.id)]
    reason = own_lines(change.reason, REASON)
    return render_message(brief, words, words.say("headline-venue-changed"), lines, buttons, quoted=reason)


@renders("meeting-stood-down")
def stood_down(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Tell everyone that the meeting is cancelled, and why."""
    return render_message(brief, words, words.say("headline-cancelled"), quoted=own(brief.sitting.reason, 500))


@renders("stand-down-asked")
def stand_down_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask someone to agree to a cancellation. Once it is settled, show the outcome instead."""
    if brief.sitting.state == "stood-down":
        return stood_down(brief, data, words)
    if brief.sitting.state != "called":
        return render_message(brief, words, words.say("headline-not-cancelled"))
    if brief.reader is not None and not brief.reader.stands_down:
        return render_message(brief, words, words.say("stand-down-asked-done"))
    agree = button("meeting.agree-stand-down", words.say("button-agree-stand-down"), brief.meeting.id)
    reason = own(brief.sitting.reason, 500)
    return render_message(brief, words, words.say("headline-agree-cancel"), (), [agree], quoted=reason)


def offer_cancelling(brief: MeetingBrief, words: Words, *, with_day: bool = False) -> list[Block]:
    """Return the button that cancels a meeting, if the reader has a say in that.

    `with_day` is for a list of meetings, where the button is in a menu and so has no label for screen readers.
    """
    if brief.reader is None or not brief.reader.stands_down or brief.sitting.state != "called":
        return []
    label = words.say("title-stand-down")
    if with_day:
        label = words.say("button-about", label=label, ref=words.past(brief.meeting.held_at, brief.meeting.zone))
    return [button("meeting.stand-down", label, brief.meeting.id)]


def describe_who_cancels(brief: MeetingBrief, words: Words) -> str:
    """Say whom to ask, if the reader arranges the meeting but can't cancel it."""
    if not (brief.around.may_change_venue and brief.stand_down_waits) or offer_cancelling(brief, words):
        return ""
    seats = [name_awaited(brief, seat, words.naming(brief.held)) for seat in brief.stand_down_waits]
    return words.say("meetings-who-cancels", body=own(brief.body.name, 100), seats=words.listing(seats))
