"""Slack handlers: one for each button, form, `/quorate` subcommand and event.

A handler reads an `Interaction`, calls one service and returns an answer. It holds no rules and no queries. Each module
lists its handlers by name in `ACTIONS`, `VIEWS`, `VERBS` or `EVENTS`. Write each action ID and form ID out in full
there, so that a search for it finds its handler. This file merges those tables, and `listeners.py` connects them to
Bolt.
"""

from __future__ import annotations

from collections.abc import Mapping

from bot.handlers.bodies import (
    approval,
    between,
    budgets,
    channels,
    earlier,
    erasing,
    founding,
    languages,
    leaving,
    letterheads,
    matters,
    members,
    publishing,
    restored,
    rules,
    written_terms,
)
from bot.handlers.core import slack_people, typed_people
from bot.handlers.core.context import Handler
from bot.handlers.core.naming import make_choice_handler
from bot.handlers.core.typed_words import add_word_reading
from bot.handlers.decisions import (
    casting,
    changing,
    choosing,
    decision_log,
    looking_up,
    opening,
    practising,
    proposing,
    ratifying,
    rescinding,
    signing,
    unchecked_rules,
    vote_papers,
)
from bot.handlers.meetings import (
    action_log,
    after_votes,
    attending,
    beforehand,
    calling,
    console,
    console_changes,
    console_interests,
    console_write_up,
    correcting,
    dates,
    edit_agenda,
    files,
    inviting,
    minutes,
    own_minutes,
    papers,
    petitions,
    running,
    uploads,
)
from bot.handlers.personal import (
    access,
    acting,
    attendance,
    away,
    calendars,
    committees,
    confidential_messages,
    confirming,
    duties,
    home_buttons,
    interests,
    members_choice,
    notices,
    officer_cover,
    proxy_votes,
    shortcuts,
    tasks,
)
from bot.handlers.votes import (
    alternates,
    conflicts,
    consensus,
    declaring,
    proxies,
    recording,
    reminding,
    stand_ins,
    stating,
    typing_votes,
    voting,
)

HANDLERS = (
    voting,
    action_log,
    conflicts,
    declaring,
    alternates,
    proxies,
    opening,
    changing,
    vote_papers,
    choosing,
    practising,
    proposing,
    signing,
    rescinding,
    ratifying,
    looking_up,
    decision_log,
    slack_people,
    interests,
    confirming,
    founding,
    approval,
    rules,
    members,
    written_terms,
    publishing,
    between,
    matters,
    attendance,
    notices,
    access,
    budgets,
    letterheads,
    earlier,
    channels,
    leaving,
    erasing,
    restored,
    acting,
    away,
    members_choice,
    officer_cover,
    proxy_votes,
    languages,
    calling,
    attending,
    console,
    console_interests,
    console_write_up,
    running,
    console_changes,
    correcting,
    minutes,
    own_minutes,
    consensus,
    stand_ins,
    stating,
    casting,
    unchecked_rules,
    recording,
    reminding,
    typing_votes,
    tasks,
    confidential_messages,
    home_buttons,
    committees,
    shortcuts,
    inviting,
    uploads,
    papers,
    files,
    duties,
    beforehand,
    edit_agenda,
    calendars,
    dates,
    after_votes,
    petitions,
    typed_people,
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
