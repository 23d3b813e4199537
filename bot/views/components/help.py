"""What can be typed, by what one wants to do; everything in it is on a button too."""

from __future__ import annotations

from difflib import get_close_matches
from typing import TYPE_CHECKING

from bot.text import body_words, own, stress
from bot.views.components.blocks import Message, actions, bullets, button, message, note, paragraph, rich

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.text import Words

GROUPS = {
    "find": (
        "duties",
        "decisions",
        "explain",
        "votes",
        "members",
        "attendance",
        "clauses",
        "acting",
        "interests",
        "actions",
        "minutes",
        "file",
        "budgets",
        "calendar",
    ),
    "vote": (
        "vote",
        "agree",
        "concern",
        "block",
        "views",
        "position",
        "authority",
        "authorised",
        "approval",
        "object",
        "money",
    ),
    "stand-in": ("alternate", "proxy"),
    "declare": ("declare", "confirm"),
    "decide": ("open", "urgent", "withdraw", "again", "move-on", "casting", "attest", "practice"),
    "meet": (
        "meeting",
        "dates",
        "agenda",
        "reschedule",
        "invite",
        "uninvite",
        "nothing",
        "share",
        "copies",
        "apologies",
        "coming",
        "here",
        "leaving",
        "run",
    ),
    "look-after": (
        "setup",
        "terms",
        "appoint",
        "outside",
        "letterhead",
        "earlier",
        "parent",
        "report",
        "risks",
        "groups",
        "record",
        "publish",
        "erase",
        "move",
        "done",
    ),
    "other": ("language", "notify", "help"),
}
"""Every sub-verb under what it is for."""
ALIASES = frozenset({"meetings", "iaith", "extend", "register", "find"})
"""Sub-verbs that say the same as another, or only why something is not done."""

IN_WELSH = {
    "cymorth": "help",
    "penderfyniadau": "decisions",
    "dyletswyddau": "duties",
    "aelodau": "members",
    "cymalau": "clauses",
    "cyfarfod": "meeting",
    "cyfarfodydd": "meetings",
    "cofnodion": "minutes",
    "calendr": "calendar",
    "pleidlais": "vote",
    "pleidleisio": "vote",
    "pleidleisiau": "votes",
    "procsi": "proxy",
    "datgan": "declare",
    "buddiannau": "interests",
    "ymddiheuriadau": "apologies",
    "gweithredoedd": "actions",
    "agor": "open",
    "ymarfer": "practice",
    "dyddiadau": "dates",
    "arian": "money",
    "cyllidebau": "budgets",
    "yma": "here",
    "egluro": "explain",
    "ffeil": "file",
}
"""Sub-verbs as they are typed in Welsh."""

MEANT = {
    **dict.fromkeys(("decision", "search", "results"), "decisions"),
    **dict.fromkeys(("duty", "tasks", "todo"), "duties"),
    **dict.fromkeys(("deputy", "substitute", "away"), "alternate"),
    **dict.fromkeys(("member", "people", "who"), "members"),
    **dict.fromkeys(("conflict", "interest"), "declare"),
    **dict.fromkeys(("why", "result"), "explain"),
    **dict.fromkeys(("new", "propose"), "open"),
    **dict.fromkeys(("cymraeg", "welsh", "english"), "language"),
    "action": "actions",
    "budget": "budgets",
    "cancel": "withdraw",
    "rules": "clauses",
}
"""What people type for a sub-verb that is called otherwise; each of these only shows something, or opens a form."""

CHOSEN = "decision.chosen"
"""A button that does what is typed; of these Slack takes one in a row."""
FIRST = {
    "vote": CHOSEN,
    "duties": "home.duties",
    "decisions": "home.decisions",
    "open": "decision.open",
    "meeting": "home.meetings",
    "alternate": CHOSEN,
}
"""What most people want, in that order, each with its button."""


def called_otherwise(typed: str, rest: str, verbs: Iterable[str], words: Words) -> tuple[str, str] | None:
    """The sub-verb that somebody means, with what stands after it: the label of a button of the home tab, or a word."""
    whole, keys = f"{typed} {rest}".strip().lower(), {f"button-home-{verb}": verb for verb in verbs}
    labels = {words.say(key, **body_words(None)).lower(): verb for key, verb in keys.items() if words.has(key)}
    if whole in labels:
        return labels[whole], ""
    return (MEANT[typed], rest) if typed in MEANT else None


def first(words: Words, unknown: str = "", rest: str = "") -> Message:
    """What most people want, each with its button; and the way to all sub-verbs.

    `unknown`: what was typed and is none of them, `rest`: what stood after it; the nearest is then one tap away.
    """
    intro = words.say("help-first")
    every = button("home.help", words.say("button-help-all"), "all")
    if unknown:
        typed = own(unknown, 40)
        if near := _nearest(unknown):
            after = own(rest, 40)
            meant = f"{near} {after}".strip()
            tried = button(CHOSEN, f"/quorate {meant}", f"{IN_WELSH.get(near, near)} {after}".strip())
            return note([words.say("help-unknown-near", typed=typed, near=meant)], actions("help", tried, every))
        intro = f"{words.say('help-unknown', typed=typed)} {intro}"
    made = [button(action, words.say(f"button-help-{verb}"), verb) for verb, action in FIRST.items()]
    rows = actions("help", *made[:-1]), actions("help-more", made[-1], every)
    return note([intro, words.say("help-first-typed", verbs=", ".join(FIRST))], *rows)


def _nearest(typed: str) -> str:
    known = {*(verb for verbs in GROUPS.values() for verb in verbs), *ALIASES, *IN_WELSH}
    return next(iter(get_close_matches(typed, sorted(known), 1)), "")


def _line(group: str, verb: str, words: Words) -> str:
    return f"{stress(f'/quorate {verb}')} – {words.say(f'help-{group}-{verb}')}"


def page(words: Words) -> Message:
    """The sub-verbs with what each does; the text without blocks, which Slack holds short, only names them."""
    intro = words.say("help")
    lines, blocks = [intro], [rich(paragraph(intro))]
    for group, verbs in GROUPS.items():
        heading = words.say(f"help-{group}")
        said = [_line(group, verb, words) for verb in verbs]
        blocks.append(rich(paragraph(heading, bold=True), bullets(said)))
        lines.append(f"{heading}: {', '.join(f'/quorate {verb}' for verb in verbs)}")
    return message(lines, blocks, rest=words.say("cut-list"))
