"""The help for slash commands, and the handling of words that are typed after a command."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from bot.rules.parsing.commands import (
    COMMAND_BY_PHRASE,
    command_typed,
    find_cancelling_command,
    is_misspelling,
    split_argument,
)
from bot.services.participants.body_roles import Standing
from bot.text import Words, clean, cut, one_line, own, own_lines, width
from bot.text.welsh import WELSH
from bot.views.components.blocks import (
    OPEN_HOME,
    PARAGRAPH,
    Block,
    Message,
    actions,
    button,
    markup,
    message,
    note,
    paragraph,
    quote,
    rich,
    section,
)

FIELDS_BY_FORM: Mapping[str, tuple[str, ...]] = {
    **dict.fromkeys(("decision.open", "decision.urgent", "decision.propose"), ("title", "text")),
    **dict.fromkeys(("agenda.add", "report.up"), ("title", "words")),
    **dict.fromkeys(("meeting.request", "petition.ask", "matter.mark"), ("title",)),
    **dict.fromkeys(("decision.withdraw", "meeting.move", "money.say"), ("reason",)),
    **dict.fromkeys(("consensus.concern", "consensus.block", "position.state", "vote.object"), ("words",)),
    **dict.fromkeys(("away.send", "record.erase"), ("words",)),
    **dict.fromkeys(("duty.done", "result.confirm"), ("note",)),
    **dict.fromkeys(("members.outside", "group.keep", "setup.terms", "meeting.invite"), ("name",)),
    "interest.submit": ("nature",),
    "meeting.call": ("matters",),
    "vote.record": ("evidence",),
}
"""By callback ID, the field that takes the words. A second field takes them whole if they do not fit the first."""
LEADING_TO_FORMS = frozenset(
    {
        *("decision.chosen", "meeting.move", "agenda.show", "agenda.add", "matter.mark", "group.new"),
        *("members.outside", "record.erase", "setup.new", "meeting.invite", "members.appoint"),
    }
)
"""The buttons between a command and its form."""
_CHOOSER = "decision.new"
_MARK = "\ntyped:"
MAX_VALUE, _MAX_METADATA, _MAX_QUOTED = 2000, 3000, 150
_PERSON = re.compile(r"<@(\w+)>")
_END_OF_SENTENCE = re.compile(r"(?<=\w{3})[.?!] |\n")

GROUPS = {
    "find": (
        "todo",
        "duties",
        "status",
        "quorum",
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
        "risks",
        "groups",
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
    "stand-in": ("away", "alternate", "proxy"),
    "declare": ("declare", "confirm"),
    "decide": (
        "new",
        "open",
        "urgent",
        "ratify",
        "extend",
        "withdraw",
        "again",
        "move-on",
        "casting",
        "attest",
        "practice",
    ),
    "meet": (
        "meeting",
        "extraordinary",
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
        "admin",
        "setup",
        "terms",
        "appoint",
        "outside",
        "letterhead",
        "earlier",
        "parent",
        "report",
        "record",
        "publish",
        "erase",
        "move",
        "done",
    ),
    "other": ("language", "notify", "web", "link", "help"),
}
"""Every command, by purpose."""
UNLISTED = frozenset(
    {
        *("agree", "concern", "block", "position", "authority", "authorised", "approval", "object", "money"),
        *("attest", "casting", "move-on", "here", "leaving", "uninvite", "copies", "done", "quorum"),
        *("duties", "alternate", "proxy", "apologies", "coming", "share", "views", "nothing", "confirm", "help"),
    }
)
"""Commands that the full list leaves out, because a button or another command does the same."""
FOR_MEMBERS = ("vote", "declare", "away", "meetings", "decisions", "todo")
FOR_OFFICERS = ("new", "run", "admin")
ALIASES = frozenset({"meetings", "iaith", "register", "find"})
"""Commands that repeat another."""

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
    "absennol": "away",
    "tasgau": "todo",
    "newydd": "new",
    "cynnal": "run",
    "gweinyddu": "admin",
    "sefydlu": "setup",
}
"""Commands in Welsh."""
_WELSH_NAMES = {verb: name for name, verb in reversed(IN_WELSH.items())}

MEANT = {
    **dict.fromkeys(("decision", "search", "results"), "decisions"),
    **dict.fromkeys(("duty", "tasks"), "duties"),
    **dict.fromkeys(("deputy", "substitute", "nominate"), "alternate"),
    **dict.fromkeys(("member", "people", "who"), "members"),
    **dict.fromkeys(("conflict", "interest", "recuse", "coi"), "declare"),
    **dict.fromkeys(("why", "result"), "explain"),
    **dict.fromkeys(("propose", "poll"), "open"),
    **dict.fromkeys(("cymraeg", "welsh", "english"), "language"),
    **dict.fromkeys(("back", "absence", "cover"), "acting"),
    **dict.fromkeys(("budget", "spending"), "budgets"),
    "action": "actions",
    "amend": "status",
    "delegate": "away",
    "cancel": "withdraw",
    "rules": "clauses",
}
"""Other words for a command. Each only shows something or opens a form."""
_CHAIRS = frozenset({"chair's", "chairs"})
"""The first word of "chair's action", as `command_typed` returns it."""

CHOSEN = "decision.chosen"
"""The action ID of a button that runs the command in its value."""
_COMMANDS = frozenset({*(verb for verbs in GROUPS.values() for verb in verbs), *ALIASES, *IN_WELSH})
_HEADINGS = dict.fromkeys(("stand-in", "declare"), "help-group-vote")


def split_words(value: str) -> tuple[str, str]:
    """Split a button's value or a modal's metadata into its ID and the words that it passes on."""
    subject, _, typed = value.partition(_MARK)
    return subject, typed


def pass_words_on(blocks: Sequence[Block], typed: str) -> list[Block]:
    """Add the words to each button that leads to a form. Slack does not send back the rest of a private message."""
    return [_add_to_buttons(block, typed) for block in blocks]


def _add_to_buttons(node: Block, typed: str) -> Block:
    if node.get("action_id") in LEADING_TO_FORMS:
        return {**node, "value": cut(f"{node['value']}{_MARK}{typed}", MAX_VALUE)}
    if "accessory" in node:
        return {**node, "accessory": _add_to_buttons(node["accessory"], typed)}
    return {**node, "elements": pass_words_on(node["elements"], typed)} if node["type"] == "actions" else node


def keep_words(view: Mapping[str, Any], typed: str, words: Words) -> Block:
    """Return a modal that is filled in with the words, or that passes them on."""
    if view.get("callback_id") == _CHOOSER:
        # Not on its buttons, because the chosen committee may offer none.
        metadata = cut(f"{view['private_metadata']}{_MARK}{typed}", _MAX_METADATA)
        return {**view, "private_metadata": metadata, "blocks": [rich(quote(own(typed, _MAX_QUOTED))), *view["blocks"]]}
    if person := _PERSON.fullmatch(typed):
        return {**view, "blocks": [_preset_person(block, person[1]) for block in pass_words_on(view["blocks"], typed)]}
    names = FIELDS_BY_FORM.get(view.get("callback_id", ""), ())
    fields = [block for block in view["blocks"] if block["type"] == "input" and block["block_id"] in names]
    if not fields:
        return {**view, "blocks": pass_words_on(view["blocks"], typed)}
    filled = _fill_fields(fields, clean(typed), words)
    return {**view, "blocks": [new for old in view["blocks"] for new in filled.get(old.get("block_id"), [old])]}


def _preset_person(block: Block, person: str) -> Block:
    if block.get("element", {}).get("type") != "users_select":
        return block
    return {**block, "element": {**block["element"], "initial_user": person}}


def _fill_fields(fields: Sequence[Block], typed: str, words: Words) -> dict[str, list[Block]]:
    """Return the blocks that replace each field. Words that do not fit are quoted below it, not silently lost."""
    field, filled = fields[0], {}
    if len(fields) > 1 and ("\n" in typed or width(typed) > field["element"]["max_length"]):
        filled[field["block_id"]] = [_fill(field, _END_OF_SENTENCE.split(typed)[0])[0]]
        field = fields[1]
    block, rest = _fill(field, typed)
    warning = [rich(paragraph(words.say("typed-too-long")), quote(own_lines(rest, PARAGRAPH)))] if rest else []
    return filled | {field["block_id"]: [block, *warning]}


def _fill(field: Block, typed: str) -> tuple[Block, str]:
    """Return the field with as many whole words as fit, and the rest."""
    element = field["element"]
    text = typed if element["multiline"] else one_line(typed)
    kept = cut(text, element["max_length"], "")
    if kept != text and not text[len(kept)].isspace():
        kept = kept.rpartition(" ")[0] or kept
    return {**field, "element": {**element, "initial_value": kept}}, text[len(kept) :].strip()


def called_otherwise(typed: str, rest: str, verbs: Iterable[str], words: Words) -> tuple[str, str] | None:
    """Return the command and argument meant by a synonym or by the name of a page on Home, or None."""
    phrase, keys = f"{typed} {rest}".strip().lower(), {f"go-{verb}": verb for verb in verbs}
    labels = COMMAND_BY_PHRASE | {words.say(key).lower(): verb for key, verb in keys.items() if words.has(key)}
    if phrase in labels:
        return labels[phrase], ""
    if typed in _CHAIRS and (second := command_typed(rest))[0] == "action":
        return "urgent", second[1]
    if typed == "amend":  # Details has no field for words.
        rest = split_argument(rest, {}).reference
    return (MEANT[typed], rest) if typed in MEANT else None


def first(
    words: Words,
    unknown: str = "",
    rest: str = "",
    *,
    standing: Standing = Standing.MEMBER,
    home_url: str = "",
    usable: Collection[str] = _COMMANDS,
) -> Message:
    """Render the commands for a role. If `unknown` was typed, followed by `rest`, offer any command it misspells."""
    lists: dict[str, Sequence[str]] = {"help-first": ("setup",) if standing is Standing.NONE else FOR_MEMBERS}
    lists |= {"help-officers": FOR_OFFICERS} if standing is Standing.OFFICER else {}
    lines, blocks = _list_commands(lists, usable, words)
    home = {**button(OPEN_HOME, words.say("button-open-home"), "home"), "url": home_url} if home_url else None
    buttons = [home, button("home.help", words.say("button-help-all"), "all")]
    if unknown:
        lines.insert(0, words.say("help-unknown", typed=own(unknown, 40)))
        blocks.insert(0, section(lines[0]))
        buttons.insert(0, _suggest(unknown, rest))
    return message(lines, [*blocks, actions("help", *buttons)])


def offer_command(text: str, words: Words, usable: Collection[str] = _COMMANDS) -> Message | None:
    """Offer the command with which a message starts. Return None if there is none, or it asks for the short help."""
    name, rest = command_typed(text)
    if cancelling := find_cancelling_command(name, rest):
        name, rest = cancelling, ""
    elif name not in _COMMANDS:
        name, rest = called_otherwise(name, rest, _COMMANDS, words) or ("help", "")
    if IN_WELSH.get(name, name) == "help":
        return page(words, usable) if rest == "all" else None
    row = actions("help", _render_command(name, rest), button("home.help", words.say("button-help-all"), "all"))
    return note([words.say("help-typed-command")], row)


def _suggest(typed: str, argument: str) -> Block | None:
    """Offer a command only if `typed` misspells it and no other."""
    spellings = {name: name for name in _COMMANDS}
    spellings |= {singular: name for singular, name in MEANT.items() if name == f"{singular}s"}
    names = sorted(name for spelling, name in spellings.items() if is_misspelling(typed, spelling))
    commands = {IN_WELSH.get(name, name) for name in names}
    return _render_command(names[0], argument) if len(commands) == 1 else None


def _render_command(name: str, argument: str) -> Block:
    value = cut(f"{IN_WELSH.get(name, name)} {argument}".strip(), MAX_VALUE)
    return button(CHOSEN, f"/quorate {name} {own(argument, 40)}".strip(), value)


def render_words_refused(verb: str, reference: str, words: Words) -> Message:
    """Say that a command which has no form did nothing, and offer it without the words that followed."""
    return note([words.say("typed-not-recorded")], actions("help", _render_command(verb, reference)))


def _list_commands(
    lists: Mapping[str, Sequence[str]], usable: Collection[str], words: Words
) -> tuple[list[str], list[Block]]:
    """Return the plain lines and the sections for the usable commands. A list's key is that of its heading."""
    lines, blocks = [], []
    keys = {} if "open" in usable or "admin" in usable else {"new": "help-propose"}
    for key, listed in lists.items():
        if not (verbs := [verb for verb in listed if verb in usable]):
            continue
        names = (_WELSH_NAMES.get(verb, verb) if words.language == WELSH else verb for verb in verbs)
        rows = [
            (f"/quorate {name}", words.say(keys.get(verb, f"help-{verb}")))
            for name, verb in zip(names, verbs, strict=True)
        ]
        lines += [words.say(key), *(f"{command}: {purpose}" for command, purpose in rows)]
        blocks.append(
            markup("\n".join([f"*{words.say(key)}*", *(f"`{command}` {purpose}" for command, purpose in rows)]))
        )
    return lines, blocks


def page(words: Words, usable: Collection[str] = _COMMANDS) -> Message:
    """Render the full list of the commands that the reader can use."""
    lists: dict[str, list[str]] = {}
    for group, verbs in GROUPS.items():
        lists.setdefault(_HEADINGS.get(group, f"help-group-{group}"), []).extend(v for v in verbs if v not in UNLISTED)
    lines, blocks = _list_commands(lists, usable, words)
    return message([words.say("help"), *lines], [section(words.say("help")), *blocks])
