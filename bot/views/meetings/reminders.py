"""The reminder on the working day before a meeting: when and where it is, and what is on its agenda."""

from bot.rules.decision.quorum import Quorum
from bot.services.briefs.meeting import MeetingBrief
from bot.text import Words, own
from bot.views.components.blocks import Message, actions, button, header, menu, message, section
from bot.views.components.cover import describe_not_covered
from bot.views.components.message_parts import Data, renders, renders_expired
from bot.views.meetings.apologies import describe_forecast, describe_quorum, render_forecast
from bot.views.meetings.interests import asked_to_declare, declare_on_item
from bot.views.meetings.items import listed_title, render_outline
from bot.views.meetings.notice import coming, heading, render_buttons, render_facts, render_message, state_of, where
from storage.facts.acts import REPEATED

MAX_TITLE_LENGTH = 100


@renders("meeting-tomorrow")
def tomorrow(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """Render the reminder, unless the meeting is over. Someone who has sent apologies is not shown the agenda."""
    if brief.sitting.state in ("closed", "stood-down"):
        return None
    headline, name, place = words.say("tomorrow-headline"), heading(brief, words), where(brief, words)
    status, replies = ("", []) if REPEATED in _data else coming(brief, words)
    agenda = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    if _data.get("is_warning"):
        quorum = _get_quorum(brief)
        is_lost = quorum is not None and quorum.met is False and not _data.get("is_lifted")
        return _render_warning(brief, words) if is_lost else None
    absences = (absent for seat, absent in brief.around.absent.items() if brief.reader and seat in brief.reader.seats)
    awaited = [absent.awaited for absent in absences if absent.awaited and brief.now < brief.meeting.held_at]
    warnings = [describe_not_covered(request, brief.names, words) for request in awaited]
    blocks = [header(headline), render_facts(name, [*place, status, *warnings]), *render_forecast(brief, words)]
    text = [words.say("colon", label=headline, said=name), *warnings, *describe_forecast(brief, words), *place, status]
    if brief.reader is None or brief.around.absent.keys().isdisjoint(brief.reader.seats):
        items, outline = render_outline(brief, words)
        blocks += outline
        matches = _describe_contractor_matches(brief, words)
        blocks += [section(*matches)] if matches else []
        if REPEATED not in _data:
            again = [actions("declare", declare_on_item(brief, words))] if matches else []
            blocks += asked_to_declare(brief, words) or again
        text += [*matches, *items]
    is_asking = blocks[-1]["type"] == "actions"
    buttons = actions("meeting", agenda, menu(*replies)) if is_asking else render_buttons("meeting", [*replies, agenda])
    return message(text, [*blocks, buttons])


def _describe_contractor_matches(brief: MeetingBrief, words: Words) -> list[str]:
    """Say which spending may concern the reader. A withheld item is left out, as this would hint at its subject."""
    entries = {entry.item.id: entry for _, entry in brief.agenda if not entry.is_withheld}
    return [
        words.say(
            "colon",
            label=listed_title(entries[match.item], brief, words),
            said=words.say(
                f"suggested-contractor-{match.reason}",
                seat=own(brief.terms.seat(match.seat).shown_title, MAX_TITLE_LENGTH),
            ),
        )
        for match in brief.contractor_matches
        if match.item in entries
    ]


def _get_quorum(brief: MeetingBrief) -> Quorum | None:
    return brief.forecast.quorum if brief.forecast else brief.shortfall


def _render_warning(brief: MeetingBrief, words: Words) -> Message:
    agenda = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    quorum = _get_quorum(brief)
    headline = "headline-quorum-at-risk" if quorum is not None and quorum.met is False else "headline-quorum-update"
    forecast = describe_quorum(quorum, words, brief.terms) or words.say("meeting-forecast-outdated")
    return render_message(brief, words, words.say(headline), [forecast], [agenda])


@renders_expired("meeting-tomorrow")
def render_expired(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Replace a reminder that was sent, once its meeting is over or cancelled, or a warning that no longer applies."""
    if _data.get("is_warning") and brief.sitting.state == "called":
        return _render_warning(brief, words)
    headline = "headline-quorum-update" if _data.get("is_warning") else "tomorrow-headline"
    return render_message(brief, words, words.say(headline), [state_of(brief, words)])
