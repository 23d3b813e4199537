"""Slack handlers: one for each button, form, `/quorate` subcommand and event.

A handler reads an `Interaction`, calls one service and returns an answer. It holds no rules and no queries. Each module
lists its handlers by name in `ACTIONS`, `VIEWS`, `VERBS` or `EVENTS`. Write each action ID and form ID out in full
there, so that a search for it finds its handler. This file merges those tables, and `listeners.py` connects them to
Bolt.
"""

from collections.abc import Mapping

from bot.handlers.bodies import approval, budgets, channels, earlier, members, records, restored, rules, setup
from bot.handlers.core import people
from bot.handlers.core.commands import add_word_reading, make_choice_handler
from bot.handlers.core.context import Handler
from bot.handlers.decisions import looking_up, opening, practising, proposals, ratifying, results
from bot.handlers.meetings import (
    action_log,
    agenda,
    attendance,
    calling,
    console,
    corrections,
    minutes,
    papers,
    running,
)
from bot.handlers.personal import access, away, calendars, committees, confidential_messages, home, interests, tasks
from bot.handlers.votes import conflicts, cover, recording, statements, voting

HANDLERS = (
    voting,
    action_log,
    conflicts,
    cover,
    opening,
    proposals,
    practising,
    results,
    ratifying,
    looking_up,
    people,
    interests,
    setup,
    approval,
    rules,
    members,
    records,
    home,
    access,
    budgets,
    earlier,
    channels,
    restored,
    away,
    calling,
    attendance,
    console,
    running,
    corrections,
    minutes,
    statements,
    recording,
    tasks,
    confidential_messages,
    committees,
    agenda,
    papers,
    calendars,
)
COMMAND = "/quorate"


def merge_tables(name: str) -> dict[str, Handler]:
    """Merge the modules' tables called `name`. Raise ValueError if two modules declare the same key."""
    merged: dict[str, Handler] = {}
    for module in HANDLERS:
        declared: Mapping[str, Handler] = getattr(module, name, {})
        if duplicates := merged.keys() & declared.keys():
            raise ValueError(f"declared twice in {name}: {', '.join(sorted(duplicates))}")
        merged.update(declared)
    return merged


ACTIONS, VIEWS, VERBS, EVENTS = (merge_tables(name) for name in ("ACTIONS", "VIEWS", "VERBS", "EVENTS"))
VERBS = add_word_reading(VERBS)
ACTIONS["decision.chosen"] = make_choice_handler(VERBS)
