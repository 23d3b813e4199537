"""The words for a task: its name, its subject, its deadline and the people who have it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import ends
from bot.services.duties.duty import COVER_BEGINS, COVER_ENDS, IS_URGENT, TO_RATIFY
from bot.text import Words, own, person
from bot.views.components.cover import span
from bot.views.decisions.layout import join_facts

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from bot.services.duties.duty import Duty

CALLED = 150
"""The longest title of a task's subject."""
CHAIR, ALTERNATE = "chair", "alternate"
NAMED = 5
"""How many people are named in a long list."""
MAX_NAME_LENGTH = 80
WITHOUT_DAY = frozenset({"held", "no-meeting", "run"})
"""Tasks that are shown without a deadline."""
VOTES = frozenset({"vote", "consent"})
_TITLE_IS_TASK = frozenset({"own", "action", "action-earlier"})
_TITLE_IS_COMMITTEE = frozenset(
    {
        *("first-declaration", "declarations-refresh", "membership-confirmation", "meeting-gap", "no-meeting"),
        *("activate", "activate-new", "second-person", "go-on-setting-up", "go-on-changing", "check-members"),
    }
)


def name_task(
    name: str, title: str, held_on: date | None, vocabulary: Mapping[str, str], words: Words
) -> tuple[str, str]:
    """Return a task's name, and the title of what it is about if that is not part of the name."""
    title, day = words.called(own(title, CALLED)), words.past(held_on) if held_on else ""
    task = words.say(f"duty-{name}", title=title, date=day, **own_words(vocabulary))
    return capital(task), "" if name in _TITLE_IS_TASK or name in _TITLE_IS_COMMITTEE else title


def split_task(duty: Duty, words: Words, names: Mapping[str, str] | None = None) -> tuple[str, str]:
    """Like `name_task`, with the cost after the subject. A ruling names the person who declared the interest."""
    words = words.in_currency(duty.currency)
    held_on = duty.held_at.astimezone(ZoneInfo(duty.zone)).date() if duty.held_at else None
    task, subject = name_task(duty.name, duty.title, held_on, duty.words, words)
    if declarer := (duty.to_rule and duty.to_rule.name) or (names or {}).get(duty.declarer):
        task = words.say("duty-rule-on-conflict-of", who=own(declarer, MAX_NAME_LENGTH))
    if COVER_ENDS in duty.words:
        period = (duty.words[COVER_BEGINS], duty.words[COVER_ENDS])
        begins, last = (datetime.fromisoformat(moment) if moment else None for moment in period)
        subject = join_facts(subject, span(words, duty.zone, duty.held_at, begins, last))
    if count := int(duty.words.get(TO_RATIFY, 0)):
        subject = on_one_line(words.say("home-to-ratify", count=count), subject, words)
    return task, join_facts(subject, words.money(duty.amount_pence) if duty.amount_pence else "")


def duty_name(one: Duty, words: Words) -> str:
    """Return a task and its subject on one line."""
    return on_one_line(*split_task(one, words), words)


def on_one_line(task: str, subject: str, words: Words) -> str:
    return words.say("colon", label=task, said=subject) if subject else task


def duty_line(one: Duty, words: Words, *, late: bool, earlier: Sequence[Duty] = ()) -> str:
    """Return a task with its deadline on one line. `earlier` holds the earlier missed tasks of its series."""
    return join_facts(duty_name(one, words), format_due(one, words, late=late, earlier=earlier))


def format_due(duty: Duty, words: Words, *, late: bool, earlier: Sequence[Duty] = (), plain: bool = False) -> str:
    """Say when a task is due, or since when it is overdue. With `plain`, there is no emoji."""
    if duty.name in WITHOUT_DAY or not duty.has_day:
        return ""
    if late:
        overdue = words.say("task-overdue", day=words.past((*earlier, duty)[0].on), count=len(earlier) + 1)
        return overdue if plain else f"⚠️ {overdue}"
    is_whole_day = duty.due == ends(duty.on, ZoneInfo(duty.zone))
    deadline = words.due(duty.on) if is_whole_day else words.live_deadline(duty.due, duty.zone)
    if IS_URGENT in duty.words:
        return words.say("card-urgent-vote" if duty.name == "vote" else "card-urgent-consent", moment=deadline)
    return words.say(f"task-due-{duty.name}" if duty.name in VOTES else "task-due", deadline=deadline)


def capital(said: str) -> str:
    """Capitalise the first letter of a text, leaving the rest unchanged."""
    return said[:1].upper() + said[1:]


def own_words(said: Mapping[str, str]) -> dict[str, str]:
    """Return the committee's words for its chair and alternates from a stored vocabulary, with defaults."""
    variants = {name: word for name, word in said.items() if name.startswith(("alternate-", "chair-"))}
    return {CHAIR: said.get(CHAIR, CHAIR), ALTERNATE: said.get(ALTERNATE, ALTERNATE), **variants}


def read_vocabulary(data: Mapping[str, object]) -> dict[str, str]:
    """Return the committee's own words from a message's data."""
    stored = data.get("words")
    return {str(name): str(word) for name, word in stored.items()} if isinstance(stored, Mapping) else {}


def waiting_for(people: Sequence[str], words: Words, names: Mapping[str, str] | None = None) -> str:
    """List people, by name where `names` has it. A long list has the first few and a count of the rest."""
    known = names or {}
    listed = [own(known.get(who, ""), MAX_NAME_LENGTH) or person(who, words.say("somebody")) for who in people]
    if len(listed) > NAMED + 1:
        listed = [*listed[:NAMED], words.say("task-people-more", count=len(listed) - NAMED)]
    return words.listing(listed)
