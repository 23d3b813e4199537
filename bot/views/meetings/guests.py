"""Render the form for inviting a guest to a meeting or item, and the messages that the guest receives."""

from bot.rules.parsing.text import PAPERS_LIMIT
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.text import Words, linked, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    paragraph,
    rich,
)
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.items import item_now, listed_title
from bot.views.meetings.notice import WORDS, coming, render_message, state_of, where, which
from bot.views.meetings.papers import offer_uploads

AHEAD = ("proposed", "accepted")
MAX_INVITED = 20
WHOLE, NAME = "whole", 90
"""`WHOLE` is the option value that means the whole meeting and not a single item."""


def inviting(brief: MeetingBrief, words: Words, done: str = "") -> Block:
    """Render the form for inviting a guest, above the current invitations.

    `done` is a confirmation of the last action.
    """
    ahead = [entry for entry in brief.items if entry.item.state.value in AHEAD]
    choices = [
        (WHOLE, words.say("invite-whole")),
        *((entry.item.id, listed_title(entry, brief, words)) for entry in ahead),
    ]
    intro = words.say("invite-intro")
    return form.sheet(
        "meeting.invite",
        "invite",
        [
            *([context(done)] if done else []),
            which(brief, words),
            rich(paragraph(intro)),
            form.chosen(
                Field(name="item", label=words.say("invite-item")), choices, entered=_get_default_item(brief, ahead)
            ),
            form.somebody(question("person", "invite-person", words, optional=True)),
            form.typed(question("name", "invite-name", words, optional=True), most=NAME),
            *([_render_access(words)] if ahead and not words.is_away else []),
            *_render_invitations(brief, words),
        ],
        words,
        about=brief.meeting.id,
    )


def _render_access(words: Words) -> Block:
    """Render the field that asks whether the guest joins the channel for the duration of their item."""
    choices = [(name, words.say(f"invite-access-{name}"), "") for name in ("no", "yes")]
    return form.picked(question("access", "invite-access", words), choices, entered="no")


def _render_invitations(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the invitations to items not yet taken, each with a button to withdraw it."""
    titles = {
        entry.item.id: listed_title(entry, brief, words) for entry in brief.items if entry.item.state.value in AHEAD
    }
    blocks: list[Block] = []
    for at, invitation in enumerate(
        [invitation for invitation in brief.around.invitations if invitation.item in titles][:MAX_INVITED]
    ):
        line = words.say("invited-line", who=person(invitation.person), item=titles[invitation.item])
        withdraw = button("meeting.take-back", words.say("button-take-back-invitation"), invitation.id)
        blocks += [rich(paragraph(line)), actions(f"invited.{at}", withdraw)]
    return blocks


@renders("invitation-ended")
def ended(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell a guest that their invitation was withdrawn."""
    item = next((item for item in brief.items if item.item.id == text_of(data, "item")), None)
    if item is None:
        return None
    lines = [words.say("invitation-withdrawn-by", who=_name_sender(data, words))]
    return render_message(brief, words, words.say("invitation-over"), lines, title=listed_title(item, brief, words))


@renders("invitation-recorded")
def render_recorded(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell the Chair that the secretary has recorded an invitation in their name."""
    guest = person(text_of(data, "guest"), words.say("somebody"))
    line = words.say("invitation-recorded", who=_name_sender(data, words), guest=guest)
    return render_message(brief, words, words.say("headline-invitation-recorded"), [line])


def _name_sender(data: Data, words: Words) -> str:
    return person(text_of(data, "by"), words.say("somebody"))


@renders("guest-by-hand")
def by_hand(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask the person who invited a guest to add or remove them, because Slack would not let Quorate do it."""
    key = "guest-by-hand-out" if text_of(data, "doing") == "out" else "guest-by-hand-in"
    failure = words.say(f"{key}.failed", who=person(text_of(data, "guest")), why=own(text_of(data, "why"), 60))
    return render_message(brief, words, words.say(key), [failure, words.say(f"{key}.next")])


def _get_default_item(brief: MeetingBrief, ahead: list[ItemBrief]) -> str:
    """Return the ID of the current item if it is in `ahead`, or else `WHOLE`."""
    return brief.sitting.item if any(entry.item.id == brief.sitting.item for entry in ahead) else WHOLE


@renders("invited-to-all")
def invited_to_all(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Invite a guest to the whole meeting."""
    headline, inviter = words.say("headline-invited"), words.say("invited-by", who=_name_sender(data, words))
    if brief.sitting.state in ("closed", "stood-down"):
        return render_message(brief, words, headline, [inviter, state_of(brief, words)])
    lines = [inviter, *where(brief, words), words.say("invited-no-vote"), coming(brief, words)[0]]
    return render_message(brief, words, headline, lines, _list_guest_buttons(brief, words))


@renders("no-longer-invited")
def render_uninvited(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Render the email that takes a meeting out of someone's calendar."""
    return render_message(brief, words, words.say("headline-uninvited"), [words.say("uninvited-calendar")])


def _list_guest_buttons(brief: MeetingBrief, words: Words) -> list[Block]:
    agenda = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    return [agenda, *offer_uploads(brief, words), *coming(brief, words)[1]]


@renders("invited")
def invited(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Invite a guest to one item, with its papers. Once the invitation has lapsed, say why instead."""
    item = next((item for item in brief.items if item.item.id == text_of(data, "item")), None)
    if item is None:
        return None
    headline, title = words.say("headline-invited-item"), listed_title(item, brief, words)
    lines = [words.say("invited-by", who=_name_sender(data, words))]
    if brief.sitting.state == "stood-down":
        return render_message(brief, words, words.say("headline-cancelled"), title=title)
    if item.item.state.value not in AHEAD:
        return render_message(brief, words, headline, [*lines, item_now(item.item, brief, words)], title=title)
    if brief.reader is not None and brief.reader.person not in item.invited:
        return render_message(brief, words, words.say("invitation-over"), title=title)
    if brief.sitting.state == "closed":
        return render_message(brief, words, headline, [*lines, words.say("item-became-not-taken")], title=title)
    lines += where(brief, words)
    if item.item.papers:
        lines.append(words.say("item-papers", papers=linked(own_lines(item.item.papers, PAPERS_LIMIT))))
    lines.append(words.say("invited-no-vote"))
    summary = own(item.item.words, WORDS)
    return render_message(brief, words, headline, lines, _list_guest_buttons(brief, words), title=title, quoted=summary)
