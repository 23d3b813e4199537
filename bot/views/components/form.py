"""The pieces that forms are made of: one question a block, named as the field that it fills."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bot.text import Words, clean, cut, one_line
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    HINT,
    INPUT_LABEL,
    LABEL,
    MODAL_WORD,
    OPTIONS,
    Block,
    actions,
    bounded,
    header,
    paragraph,
    plain,
    rich,
)
from bot.views.components.shortened import in_pieces

MAX_TYPED = 3000
MAX_FIELDS = 7
MORE = "more"
"""The block ID of the button that reveals a form's rarely used fields, and of the heading that replaces it."""
_ERROR = "error."
_SENT = ("type", "callback_id", "title", "submit", "close", "private_metadata", "external_id", "notify_on_close")
_BEGINS = {"value": "initial_value", "selected_date": "initial_date", "selected_time": "initial_time"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """A question: `name` is its block_id (and the field that an error is reported at), `label` and `hint` its words."""

    name: str
    label: str
    hint: str = ""
    optional: bool = False
    action: str = ""
    """The action_id; the field's name unless a change of it is to be answered at once."""


def question(
    name: str,
    key: str,
    words: Words,
    *,
    optional: bool = False,
    action: str = "",
    own: Mapping[str, str] | None = None,
) -> Field:
    """The question that the sentence `key` asks, with its hint where there is one. `own`: the body's own words."""
    hint = words.say(f"{key}.hint", **(own or {})) if words.has(f"{key}.hint") else ""
    return Field(name=name, label=words.say(key, **(own or {})), hint=hint, optional=optional, action=action)


def modal(
    callback_id: str,
    title: str,
    blocks: Sequence[Block],
    *,
    close: str,
    submit: str = "",
    about: str = "",
    rest: str = "",
) -> Block:
    """A form or a page over the conversation; `about` is the opaque id of what it is about, and nothing else."""
    view: Block = {
        "type": "modal",
        "callback_id": callback_id,
        "title": plain(title, MODAL_WORD),
        "close": plain(close, MODAL_WORD),
        "private_metadata": about,
        "blocks": bounded([piece for block in blocks for piece in in_pieces(block)], BLOCKS_IN_MODAL, rest),
    }
    if submit:
        view["submit"] = plain(submit, MODAL_WORD)
    return view


def sheet(
    callback_id: str, name: str, blocks: Sequence[Block], words: Words, *, about: str = "", **facts: str
) -> Block:
    """Render a form with the title `title-<name>`. Its button says `submit-<name>` if that exists, or else Save."""
    title = words.say(f"title-{name}", **facts)
    submit = words.say(f"submit-{name}" if words.has(f"submit-{name}") else "submit-save", **facts)
    return modal(callback_id, title, blocks, submit=submit, close=words.say("close-form"), about=about)


def typed(field: Field, *, entered: str = "", lines: bool = False, most: int = MAX_TYPED, least: int = 0) -> Block:
    """Something to type; what was entered before stands there again."""
    element: Block = {"type": "plain_text_input", "action_id": _action(field), "multiline": lines, "max_length": most}
    if least:
        element["min_length"] = least
    if entered:
        element["initial_value"] = cut(clean(entered), most, "")
    return _input(field, element)


def chosen(field: Field, choices: Iterable[tuple[str, str]], *, entered: str = "", at_once: bool = False) -> Block:
    """One of several in a drop-down: `choices` are (value, words). `at_once`: a change is sent before submitting."""
    options = _options(choices)
    element: Block = {"type": "static_select", "action_id": _action(field), "options": options}
    _initially(element, options, entered)
    return _input(field, element, at_once=at_once)


def several(
    field: Field, choices: Iterable[tuple[str, str]], *, all_: bool = False, entered: Collection[str] = ()
) -> Block:
    """Some of several: `choices` are (value, words); `entered`, or `all_` of them, are chosen to begin with."""
    options = _options(choices)
    element: Block = {"type": "multi_static_select", "action_id": _action(field), "options": options}
    if first := [option for option in options if all_ or option["value"] in entered]:
        element["initial_options"] = first
    return _input(field, element)


def ticked(field: Field, choices: Iterable[tuple[str, str, str]], *, entered: Collection[str] = ()) -> Block:
    """Render up to ten checkboxes. `choices` are (value, label, description or "")."""
    options = picked(field, choices)["element"]["options"]
    element: Block = {"type": "checkboxes", "action_id": _action(field), "options": options}
    if initial := [option for option in options if option["value"] in entered]:
        element["initial_options"] = initial
    return _input(field, element)


def picked(field: Field, choices: Iterable[tuple[str, str, str]], *, entered: str = "") -> Block:
    """One of a few, all of them to be seen: `choices` are (value, words, plain gloss or nothing)."""
    options: list[Block] = []
    for value, said, gloss in choices:
        option: Block = {"text": plain(said, LABEL), "value": value}
        if gloss:
            option["description"] = plain(gloss, LABEL)
        options.append(option)
    element: Block = {"type": "radio_buttons", "action_id": _action(field), "options": options}
    _initially(element, options, entered)
    return _input(field, element)


def file(field: Field, *endings: str) -> Block:
    """One file from somebody's own machine. The app needs the scope files:read to show it."""
    return _input(field, {"type": "file_input", "action_id": _action(field), "filetypes": [*endings], "max_files": 1})


def day(field: Field, *, entered: str = "", at_once: bool = False) -> Block:
    """A date; `entered` is YYYY-MM-DD."""
    element: Block = {"type": "datepicker", "action_id": _action(field)}
    if entered:
        element["initial_date"] = entered
    return _input(field, element, at_once=at_once)


def clock_time(field: Field, *, entered: str = "") -> Block:
    """A time of day; `entered` is HH:MM. A change of it is answered at once."""
    element: Block = {"type": "timepicker", "action_id": _action(field)}
    if entered:
        element["initial_time"] = entered
    return _input(field, element, at_once=True)


def somebody(field: Field, *, entered: str = "") -> Block:
    """A person of the workspace."""
    element: Block = {"type": "users_select", "action_id": _action(field)}
    if entered:
        element["initial_user"] = entered
    return _input(field, element)


def one_of(field: Field, people: Sequence[tuple[str, str]], *, entered: str = "") -> Block:
    """One of these people (id, name), in their order; anybody of the workspace where a list cannot show them apart."""
    if not _listable(people):
        return somebody(field, entered=entered)
    return chosen(field, [(ident, one_line(name)) for ident, name in people], entered=entered)


def some_of(field: Field, people: Sequence[tuple[str, str]]) -> Block:
    """Several of these people, offered as `one_of` offers them."""
    if not _listable(people):
        return somebodies(field)
    return several(field, [(ident, one_line(name)) for ident, name in people])


def _listable(people: Sequence[tuple[str, str]]) -> bool:
    return 0 < len(people) <= OPTIONS and len({name for _, name in people}) == len(people)


def somebodies(field: Field, *, entered: Sequence[str] = ()) -> Block:
    """Several people of the workspace."""
    element: Block = {"type": "multi_users_select", "action_id": _action(field)}
    if entered:
        element["initial_users"] = list(entered)
    return _input(field, element)


def conversation(field: Field, *, entered: str = "") -> Block:
    """A channel, public or private."""
    wanted = {"include": ["public", "private"], "exclude_bot_users": True}
    element: Block = {"type": "conversations_select", "action_id": _action(field), "filter": wanted}
    if entered:
        element["initial_conversation"] = entered
    return _input(field, element)


def list_filled_blocks(view: Mapping[str, Any]) -> list[Block]:
    """Return the blocks of a submitted form, with each field set to what was entered."""
    entered = view["state"]["values"]
    return [_as_entered(block, entered) if block["type"] == "input" else block for block in view["blocks"]]


def replace_blocks(view: Mapping[str, Any], blocks: Sequence[Block]) -> Block:
    return {name: view[name] for name in _SENT if view.get(name)} | {"blocks": list(blocks)}


def more_options(reveal: Block, fields: Sequence[Block], *, is_open: bool) -> list[Block]:
    """Render the button `reveal`, or once it has been pressed, the rarely used fields under its label."""
    if is_open:
        return [{**header(reveal["text"]["text"]), "block_id": MORE}, *fields]
    return [actions(MORE, reveal)]


def render_error(text: str, field: str = "") -> Block:
    """Render an error to go below its field. Slack shows its own only in the answer to a submitted form."""
    return rich(paragraph(text, bold=True)) | ({"block_id": f"{_ERROR}{field}"} if field else {})


def amend(view: Mapping[str, Any], errors: Mapping[str, str], more: Sequence[Block] = ()) -> Block:
    """Return an open form as it was filled in, with errors below their fields.

    The blocks in `more` replace its "More options" button, or follow its last field if it has none.
    """
    blocks = [block for block in list_filled_blocks(view) if not block.get("block_id", "").startswith(_ERROR)]
    end = max(at for at, block in enumerate(blocks) if block["type"] == "input") + 1
    blocks[end:] = [*more, *(block for block in blocks[end:] if not (more and block.get("block_id") == MORE))]
    shown = []
    for block in blocks:
        shown.append(block)
        if (name := block.get("block_id", "")) in errors:
            shown.append(render_error(errors[name], name))
    return replace_blocks(view, shown)


def _as_entered(block: Block, entered: Mapping[str, Any]) -> Block:
    """A question with its answer: what was typed, the day, the time, or the option chosen."""
    element = {name: it for name, it in block["element"].items() if not name.startswith("initial_")}
    answer: Mapping[str, Any] = next(iter(entered.get(block["block_id"], {}).values()), {})
    element |= {begins: answer[name] for name, begins in _BEGINS.items() if answer.get(name)}
    chosen = (answer.get("selected_option") or {}).get("value")
    if (option := next((one for one in element.get("options", ()) if one["value"] == chosen), None)) is not None:
        element["initial_option"] = option
    return {**block, "element": element}


def _action(field: Field) -> str:
    return field.action or field.name


def _options(choices: Iterable[tuple[str, str]]) -> list[Block]:
    return [{"text": plain(said, LABEL), "value": value} for value, said in choices][:OPTIONS]


def _initially(element: Block, options: Sequence[Block], entered: str) -> None:
    found = next((option for option in options if option["value"] == entered), None)
    if found is not None:
        element["initial_option"] = found


def _input(field: Field, element: Block, *, at_once: bool = False) -> Block:
    made: Block = {
        "type": "input",
        "block_id": field.name,
        "label": plain(field.label, INPUT_LABEL),
        "element": element,
        "optional": field.optional,
    }
    if at_once:
        made["dispatch_action"] = True
    if field.hint:
        made["hint"] = plain(field.hint, HINT)
    return made
