"""On whose word somebody is counted at a meeting, or left out: told to them, and how they say that it is not so."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, message, note, paragraph, quote, rich, spaced
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_open_again
from bot.views.decisions.hindrances import objections
from bot.views.decisions.wording import named
from bot.views.votes import statement_forms
from bot.views.votes.naming import by_name, speaker

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from storage.facts.around_meetings import Denial

Data = Mapping[str, object]

MAX_REASON_LENGTH, TEXT = 500, 2000
SAID = {"gone": ("agreeing", "nothing")}
"""What can be said by whoever is counted in some way; all three things by everybody else."""


def counted(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To whoever is counted: by whom, on what, and how to say that it is not so; or what they have said."""
    meeting, reader = text_of(data, "meeting"), brief.reader.person.id if brief.reader else ""
    how = text_of(data, "how") or _how_before(brief, meeting)
    facts = {
        "who": person(text_of(data, "by")),
        "decision": named(brief, words),
        "date": words.iso_date(text_of(data, "held_at"), brief.zone),
        "answer": text_of(data, "answer") or "none",
    }
    lead = words.say(f"counted-{how}", **facts)
    mine = next((one for one in _denials(brief) if (one.meeting, one.person) == (meeting, reader)), None)
    waits = brief.outcome is not None and "member" in brief.outcome.waiting_for
    key = "button-were-you-there" if how == "proxied" and waits else "button-not-so"
    label = words.say("button-not-so-again" if mine else key)
    asked = "counted-how-settled" if how == "proxied" and not waits else f"counted-how-{how}"
    said = words.say(f"counted-said-{mine.said}") if mine else words.say(asked, button=label)
    if facts["answer"] == "agreed":  # it stands in the channel, with its words
        return note([lead, said if mine else ""], actions("object", buttons.about(brief, "vote.object", label, words)))
    decided = own_lines(brief.text, TEXT, words.say("cut-here-closed"))
    return message(
        [lead, decided, said],
        [
            rich(paragraph(f"{lead}\n"), quote(decided)),
            rich(paragraph(said)),
            actions("object", buttons.about(brief, "vote.object", label, words)),
        ],
    )


def _how_before(brief: DecisionBrief, meeting: str) -> str:
    """How somebody was counted, for messages that were owed before they said so."""
    return "agreed" if brief.room is not None and brief.room.meeting == meeting else "ratified"


def _denials(brief: DecisionBrief) -> tuple[Denial, ...]:
    return brief.dispute.denials if brief.dispute is not None else ()


def count_denied(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the channel, the secretariat and whoever had recorded it: who says what now, and what that makes of it."""
    who, seat = text_of(data, "person"), text_of(data, "seat")
    mine = next((one for one in _denials(brief) if (one.person, one.seat) == (who, seat)), None)
    facts = {"who": speaker(brief, by_name(brief, who), seat, words), "decision": named(brief, words)}
    why = own(mine.words, MAX_REASON_LENGTH) if mine else ""
    lines = [
        words.say(f"count-denied-{mine.said if mine else 'nothing'}", **facts),
        words.say("vote-objected-why", words=why) if why else "",
        objections(brief, words),
    ]
    return note(lines, *to_open_again(brief, words))


def objection(brief: DecisionBrief, words: Words) -> Block:
    """To a vote taken down; or, for somebody who was counted at a meeting, what was not so."""
    reader = brief.reader
    if reader is None or reader.counted is None or any(vote.person == reader.person.id for vote in brief.recorded):
        return statement_forms.objection(brief, words)
    how = reader.counted.how.value
    choices = [
        (name, words.say(f"not-so-{name}-{how}"), "") for name in SAID.get(how, ("absent", "agreeing", "nothing"))
    ]
    why = question("words", "object-words", words, optional=True)
    intro = [words.say(f"not-so-intro-{how}", decision=named(brief, words)), words.say("not-so-told")]
    return form.sheet(
        "vote.object",
        "not-so",
        [
            rich(*(paragraph(line) for line in spaced(intro))),
            form.picked(Field(name="said", label=words.say("not-so-said")), choices),
            form.typed(why, lines=True, most=MAX_REASON_LENGTH),
        ],
        words,
        about=brief.id,
    )
