"""Builders for modals and input blocks. Each block's ID is the name of the field that it fills.

A text field that is longer than Slack's 3,000 characters is a run of boxes.
"""

import hashlib
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from bot.rules.parsing.text import clean_notes
from bot.services.agenda.notes import NOTE_LIMIT
from bot.text import Words, clean, cut, one_line, own, width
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
    context,
    cut_at_break,
    get_options,
    header,
    in_pieces,
    paragraph,
    plain,
    rich,
    section,
    select,
    spaced,
)

MAX_TYPED = 3000
MAX_FIELDS = 7
MAX_CHOICES = 2 * OPTIONS
"""A select has room for the longest agenda, with the items that Quorate adds to it."""
MORE = "more"
"""The block ID of the button that reveals a form's rarely used fields, and of the heading that replaces it."""
_ERROR_PREFIX = "error."
_VIEW_KEYS = ("type", "callback_id", "title", "submit", "close", "private_metadata", "external_id", "notify_on_close")
_INITIAL_KEYS = {"value": "initial_value", "selected_date": "initial_date", "selected_time": "initial_time"}

TYPING = "notes"
"""The action ID under which Slack reports typing in a box."""
NEARLY_FULL = 2500
"""A box that holds this much is followed by another. Stored text is split here too, which leaves room for editing."""
_GAPS = {"p": "\n\n", "l": "\n", "s": " ", "n": ""}
_LATER_BOX = re.compile(r"(.+)\+\d+([plsn]?)")

CHECK = "check"
"""The block ID that tells a check step from its form, whose callback ID it shares."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """A form field. `name` is its block ID, which is also the key that errors are reported under."""

    name: str
    label: str
    hint: str = ""
    optional: bool = False
    action: str = ""
    """The action ID, for a field whose changes are handled immediately. It defaults to the field's name."""


class NarrowedPicker(dict[str, Any]):
    """A user picker in place of a list that Slack can't show. The web page lists `people` instead."""

    def __init__(self, element: Block, people: Sequence[tuple[str, str]]) -> None:
        super().__init__(element)
        self.people = [(ident, one_line(name)) for ident, name in people]


def question(
    name: str,
    key: str,
    words: Words,
    *,
    optional: bool = False,
    action: str = "",
    own: Mapping[str, str] | None = None,
) -> Field:
    """Build a field labelled with the message `key`, plus its hint if one exists.

    `own` holds the committee's own vocabulary, which is substituted into both.
    """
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
    """Build a modal. `about` is its private metadata, and must hold only the opaque ID of its subject."""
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
    """Render a text input, prefilled with `entered`. `lines` makes it multiline."""
    element: Block = {
        "type": "plain_text_input",
        "action_id": _get_action_id(field),
        "multiline": lines,
        "max_length": most,
    }
    if least:
        element["min_length"] = least
    if entered:
        element["initial_value"] = cut(_clean_table(entered) if lines and "\t" in entered else clean(entered), most, "")
    return _build_input(field, element)


def _clean_table(text: str) -> str:
    """Clean a pasted table, and keep the tabs between its cells."""
    return "\n".join("\t".join(map(clean, line.split("\t"))) for line in text.splitlines())


def report_typing(block: Block, action: str) -> Block:
    """Make Slack send a text input's contents under this action ID as they are typed."""
    element = {"action_id": action, "dispatch_action_config": {"trigger_actions_on": ["on_character_entered"]}}
    return {**block, "element": block["element"] | element, "dispatch_action": True}


def chosen(
    field: Field,
    choices: Iterable[tuple[str, str]],
    *,
    entered: str = "",
    at_once: bool = False,
    most: int = MAX_CHOICES,
) -> Block:
    """Render a single select from (value, label) pairs. With `at_once`, Slack sends each change immediately."""
    options = _build_options(choices, most)
    element = select(_get_action_id(field), options)
    _preselect(element, options, entered)
    return _build_input(field, element, at_once=at_once)


def several(
    field: Field, choices: Iterable[tuple[str, str]], *, all_: bool = False, entered: Collection[str] = ()
) -> Block:
    """Render a multi-select from (value, label) pairs. Preselect `entered`, or everything if `all_` is set."""
    options = _build_options(choices)
    element = select(_get_action_id(field), options, is_multiple=True)
    if initial := [option for option in options if all_ or option["value"] in entered]:
        element["initial_options"] = initial
    return _build_input(field, element)


def ticked(field: Field, choices: Iterable[tuple[str, str, str]], *, entered: Collection[str] = ()) -> Block:
    """Render up to ten checkboxes. `choices` are (value, label, description or "")."""
    options = picked(field, choices)["element"]["options"]
    element: Block = {"type": "checkboxes", "action_id": _get_action_id(field), "options": options}
    if initial := [option for option in options if option["value"] in entered]:
        element["initial_options"] = initial
    return _build_input(field, element)


def picked(field: Field, choices: Iterable[tuple[str, str, str]], *, entered: str = "") -> Block:
    """Render radio buttons. `choices` are (value, label, description or "")."""
    options: list[Block] = []
    for value, label, description in choices:
        option: Block = {"text": plain(label, LABEL), "value": value}
        if description:
            option["description"] = plain(description, LABEL)
        options.append(option)
    element: Block = {"type": "radio_buttons", "action_id": _get_action_id(field), "options": options}
    _preselect(element, options, entered)
    return _build_input(field, element)


def file(field: Field, *endings: str, most: int = 1) -> Block:
    """Render an upload field for up to `most` files with these extensions. It needs the `files:read` scope."""
    return _build_input(
        field, {"type": "file_input", "action_id": _get_action_id(field), "filetypes": [*endings], "max_files": most}
    )


def day(field: Field, *, entered: str = "", at_once: bool = False) -> Block:
    """Render a date picker. `entered` is YYYY-MM-DD."""
    element: Block = {"type": "datepicker", "action_id": _get_action_id(field)}
    if entered:
        element["initial_date"] = entered
    return _build_input(field, element, at_once=at_once)


def clock_time(field: Field, *, entered: str = "", at_once: bool = True) -> Block:
    """Render a time picker. `entered` is HH:MM. With `at_once`, Slack sends each change immediately."""
    element: Block = {"type": "timepicker", "action_id": _get_action_id(field)}
    if entered:
        element["initial_time"] = entered
    return _build_input(field, element, at_once=at_once)


def somebody(field: Field, *, entered: str = "") -> Block:
    """Render a picker for one user in the workspace."""
    element: Block = {"type": "users_select", "action_id": _get_action_id(field)}
    if entered:
        element["initial_user"] = entered
    return _build_input(field, element)


def one_of(field: Field, people: Sequence[tuple[str, str]], *, entered: str = "") -> Block:
    """Render a select for one of `people`, which are (ID, name) pairs, in the order given.

    Fall back to the workspace's user picker if the list is empty, too long or has duplicate names.
    """
    if not _is_listable(people):
        return _narrow(somebody(field, entered=entered), people)
    return chosen(field, [(ident, one_line(name)) for ident, name in people], entered=entered)


def some_of(field: Field, people: Sequence[tuple[str, str]]) -> Block:
    """Render a multi-select of `people`, with the same fallback to a user picker as `one_of`."""
    if not _is_listable(people):
        return _narrow(somebodies(field), people)
    return several(field, [(ident, one_line(name)) for ident, name in people])


def _narrow(picker: Block, people: Sequence[tuple[str, str]]) -> Block:
    return {**picker, "element": NarrowedPicker(picker["element"], people)} if people else picker


def _is_listable(people: Sequence[tuple[str, str]]) -> bool:
    return 0 < len(people) <= OPTIONS and len({name for _, name in people}) == len(people)


def somebodies(field: Field, *, entered: Sequence[str] = ()) -> Block:
    """Render a picker for several users in the workspace."""
    element: Block = {"type": "multi_users_select", "action_id": _get_action_id(field)}
    if entered:
        element["initial_users"] = list(entered)
    return _build_input(field, element)


def conversation(field: Field, *, entered: str = "") -> Block:
    """Render a picker for a public or private channel."""
    channel_filter = {"include": ["public", "private"], "exclude_bot_users": True}
    element: Block = {"type": "conversations_select", "action_id": _get_action_id(field), "filter": channel_filter}
    if entered:
        element["initial_conversation"] = entered
    return _build_input(field, element)


def list_filled_blocks(view: Mapping[str, Any]) -> list[Block]:
    """Return the blocks of a submitted form, with each field set to what was entered."""
    entered = view["state"]["values"]
    return [_prefill(block, entered) if block["type"] == "input" else block for block in view["blocks"]]


def replace_blocks(view: Mapping[str, Any], blocks: Sequence[Block]) -> Block:
    return {name: view[name] for name in _VIEW_KEYS if view.get(name)} | {"blocks": list(blocks)}


def more_options(reveal: Block, fields: Sequence[Block], *, is_open: bool) -> list[Block]:
    """Render the button `reveal`, or once it has been pressed, the rarely used fields under its label."""
    if is_open:
        return [{**header(reveal["text"]["text"]), "block_id": MORE}, *fields]
    return [actions(MORE, reveal)]


def render_error(text: str, field: str = "") -> Block:
    """Render an error to go below its field. Slack shows its own only in the answer to a submitted form."""
    return rich(paragraph(text, bold=True)) | ({"block_id": f"{_ERROR_PREFIX}{field}"} if field else {})


def amend(view: Mapping[str, Any], errors: Mapping[str, str], more: Sequence[Block] = ()) -> Block:
    """Return an open form as it was filled in, with errors below their fields.

    The blocks in `more` replace its "More options" button, or follow its last field if it has none.
    """
    blocks = [block for block in list_filled_blocks(view) if not block.get("block_id", "").startswith(_ERROR_PREFIX)]
    end = max(index for index, block in enumerate(blocks) if block["type"] == "input") + 1
    blocks[end:] = [*more, *(block for block in blocks[end:] if not (more and block.get("block_id") == MORE))]
    amended = []
    for block in blocks:
        amended.append(block)
        if (name := block.get("block_id", "")) in errors:
            amended.append(render_error(errors[name], name))
    return replace_blocks(view, amended)


def _prefill(block: Block, entered: Mapping[str, Any]) -> Block:
    """Return an input block with the submitted text, date, time or options as its initial value."""
    element = {name: value for name, value in block["element"].items() if not name.startswith("initial_")}
    answer: Mapping[str, Any] = next(iter(entered.get(block["block_id"], {}).values()), {})
    element |= {initial: answer[name] for name, initial in _INITIAL_KEYS.items() if answer.get(name)}
    chosen = (answer.get("selected_option") or {}).get("value")
    if (option := next((item for item in get_options(element) if item["value"] == chosen), None)) is not None:
        element["initial_option"] = option
    ticked = {item["value"] for item in answer.get("selected_options") or ()}
    if options := [item for item in get_options(element) if item["value"] in ticked]:
        element["initial_options"] = options
    return {**block, "element": element}


def _get_action_id(field: Field) -> str:
    return field.action or field.name


def _build_options(choices: Iterable[tuple[str, str]], most: int = MAX_CHOICES) -> list[Block]:
    return [{"text": plain(label, LABEL), "value": value} for value, label in choices][:most]


def _preselect(element: Block, options: Sequence[Block], entered: str) -> None:
    selected = next((option for option in options if option["value"] == entered), None)
    if selected is not None:
        element["initial_option"] = selected


def _build_input(field: Field, element: Block, *, at_once: bool = False) -> Block:
    block: Block = {
        "type": "input",
        "block_id": field.name,
        "label": plain(field.label, INPUT_LABEL),
        "element": element,
        "optional": field.optional,
    }
    if at_once:
        block["dispatch_action"] = True
    if field.hint:
        block["hint"] = plain(field.hint, HINT)
    return block


# A text field that is longer than Slack's 3,000 characters: a run of boxes, with another whenever the last fills up.
# Handlers see one field. The first box has the field's name as its block ID. Each later one adds `+`, its number and,
# if stored text was split there, a letter for the white space at the split.


@dataclass(frozen=True, slots=True, kw_only=True)
class Boxes:
    """One field of an open form. `shown` and `typed` hold each box's text as rendered and now, by block ID."""

    action: str
    shown: Mapping[str, str]
    typed: Mapping[str, str]


def get_field_name(block_id: str) -> str:
    match = _LATER_BOX.fullmatch(block_id)
    return match[1] if match else block_id


def is_box(element: Mapping[str, Any]) -> bool:
    return element.get("type") == "plain_text_input" and element["action_id"].partition("~")[0] == TYPING


def read_boxes(view: Mapping[str, Any]) -> dict[str, Boxes]:
    """Return a view's fields of this kind, by name. A box whose text Slack did not send counts as unchanged."""
    state = (view.get("state") or {}).get("values") or {}
    fields: dict[str, Boxes] = {}
    for block in view.get("blocks") or ():
        if is_box(element := block.get("element", {})):
            box, action, shown = block["block_id"], element["action_id"], element.get("initial_value", "")
            typed = state.get(box, {}).get(action, {"value": shown}).get("value") or ""
            field = fields.get(get_field_name(box)) or Boxes(action=action, shown={}, typed={})
            fields[get_field_name(box)] = replace(
                field, shown={**field.shown, box: shown}, typed={**field.typed, box: typed}
            )
    return fields


def join_boxes(texts: Mapping[str, str]) -> str:
    """Return a field's whole text. An added box starts a new line, unless the one before it was filled to the end."""
    whole = previous = ""
    for box, text in texts.items():
        if text:
            match = _LATER_BOX.fullmatch(box)
            gap = _GAPS.get(match[2] if match else "", "" if width(previous) == MAX_TYPED else "\n")
            whole, previous = whole + gap + text if whole else text, text
    return whole


def render_boxes(field: Field, text: str, words: Words, before: Boxes | None = None) -> list[Block]:
    """Render a field that holds `text`. `before` is the same field in the view that is being replaced.

    Slack resets a box whose action ID changes, and with it anything typed while the new view was on its way. So the ID
    changes only if `text` is news to the reader.
    """
    for texts in (before.typed, before.shown) if before else ():
        is_same = clean_notes(join_boxes(texts)) == clean_notes(text)
        if before and is_same and all(width(part) <= MAX_TYPED for part in texts.values()):
            spare = _name_spare_box(field.name, before.typed)
            return _render(replace(field, action=before.action), {**texts, **dict.fromkeys(spare, "")}, words)
    token = hashlib.sha256(f"{before.action if before else ''}{text}".encode()).hexdigest()[:12]
    texts = _split(field.name, clean_notes(text))
    spare = _name_spare_box(field.name, texts)
    return _render(replace(field, action=f"{TYPING}~{token}"), {**texts, **dict.fromkeys(spare, "")}, words)


def add_spare_boxes(view: Mapping[str, Any], words: Words) -> Block | None:
    """Return an open form with another box after each that is nearly full, or None if it needs none."""
    blocks = list(view["blocks"])
    for name, boxes in read_boxes(view).items():
        for spare in _name_spare_box(name, boxes.typed) if len(blocks) < BLOCKS_IN_MODAL else ():
            places = [index for index, block in enumerate(blocks) if block.get("block_id") in boxes.typed]
            field = Field(name=name, label=blocks[places[0]]["label"]["text"], optional=True, action=boxes.action)
            blocks.insert(places[-1] + 1, _render(field, {spare: ""}, words)[0])
    return replace_blocks(view, blocks) if len(blocks) > len(view["blocks"]) else None


def restore_boxes(view: Block, before: Sequence[Block]) -> Block:
    """Give a view's boxes their earlier initial text, so that what was typed still counts as unsaved."""
    boxes = {block["block_id"]: block for block in before if is_box(block.get("element", {}))}
    return {**view, "blocks": [boxes.get(block.get("block_id"), block) for block in view["blocks"]]}


def _name_spare_box(name: str, texts: Mapping[str, str]) -> list[str]:
    is_needed = width([*texts.values()][-1]) >= NEARLY_FULL and width(join_boxes(texts)) < NOTE_LIMIT
    return [f"{name}+{len(texts) + 1}"] if is_needed else []


def _split(name: str, text: str) -> dict[str, str]:
    texts, box = {}, name
    while width(text) > MAX_TYPED:
        head = cut_at_break(text, NEARLY_FULL)
        letter, gap = next((letter, gap) for letter, gap in _GAPS.items() if text.startswith(gap, len(head)))
        texts[box], text = head, text[len(head) + len(gap) :]
        box = f"{name}+{len(texts) + 1}{letter}"
    return {**texts, box: text}


def _render(field: Field, texts: Mapping[str, str], words: Words) -> list[Block]:
    blocks = []
    later = replace(field, label=words.say("notes-continued", label=field.label), hint="")
    for box, text in texts.items():
        block = typed(field if box == field.name else replace(later, name=box), lines=True)
        block["element"] |= {"initial_value": text} if text else {}
        blocks.append(report_typing(block, field.action))
    return blocks


@dataclass(frozen=True, slots=True)
class Check:
    """What will happen, with the headline first. The title and the button come from the message `check-<name>`."""

    name: str
    lines: tuple[str, ...]


def render_check(callback_id: str, check: Check, words: Words, *, about: str, has_back: bool = True) -> Block:
    """Render a check step. `has_back` means that closing it leads back to the screen that it came from."""
    paragraphs = (paragraph(line, bold=not index) for index, line in enumerate(spaced(check.lines)))
    return modal(
        callback_id,
        words.say(f"check-{check.name}.title"),
        [{**rich(*paragraphs), "block_id": CHECK}],
        submit=words.say(f"check-{check.name}.submit"),
        close=words.say("check-back" if has_back else "close-form"),
        about=about,
    )


def render_committee(
    committees: Sequence[tuple[str, str]], current: str, action_id: str, words: Words, *, in_form: bool = True
) -> Block:
    """Name the only committee, or ask which one. `committees` are (ID, name).

    Slack allows an input block only in a modal with a submit button. Any other modal passes `in_form=False`.
    """
    if len(committees) == 1:
        return context(own(committees[0][1]))
    field = Field(name="body", label=words.say("open-body"), action=action_id)
    choices = [(committee, own(name, LABEL)) for committee, name in committees]
    block = chosen(field, choices, entered=current, at_once=True)
    return block if in_form else {**section(field.label, accessory=block["element"]), "block_id": field.name}
