"""Reads blocks as a person does: the words of each line, and the buttons."""

from __future__ import annotations

import html
import re


def read(blocks) -> list[str]:
    """Every line that is shown, without buttons; a quotation begins with "> ", an entry of a list with "- "."""
    shown: list[str] = []
    for block in blocks:
        match block["type"]:
            case "rich_text":
                for part in block["elements"]:
                    shown += _part(part)
            case "section" if "fields" in block:
                shown += [_text(cell) for cell in block["fields"]]
            case "section" | "header":
                shown += _text(block["text"]).split("\n")
            case "context":
                shown += [_text(element) for element in block["elements"]]
            case "input":
                shown += _question(block)
    return [line for line in shown if line]


def buttons(blocks) -> list[dict]:
    """The buttons in their order, including those beside a section. A command in a menu counts as a button."""
    return [button for element in controls(blocks) for button in _commands(element)]


def controls(blocks) -> list[dict]:
    """The buttons and menus, in their order."""
    rows = (block["elements"] if block["type"] == "actions" else [block.get("accessory")] for block in blocks)
    return [element for row in rows for element in row if element]


def _commands(element) -> list[dict]:
    if element["action_id"] != "menu":
        return [element]
    options = ((option["text"], *option["value"].split("|", 1)) for option in element["options"])
    return [{"type": "option", "text": text, "action_id": name, "value": value} for text, name, value in options]


def _text(text) -> str:
    if text["type"] != "mrkdwn":
        return text["text"]
    unmarked = re.sub(r"<!date\^[^|]*\|([^>]*)>|<(@\w+)>", lambda match: match[1] or match[2], text["text"])
    return html.unescape(unmarked.replace("*", "").replace("\u2060", ""))


def _part(part) -> list[str]:
    match part["type"]:
        case "rich_text_list":
            return [f"- {_inline(entry)}" for entry in part["elements"]]
        case "rich_text_quote":
            return [f"> {line}" for line in _inline(part).split("\n")]
        case _:
            return _inline(part).split("\n")


def _inline(part) -> str:
    return "".join(map(read_span, part["elements"]))


def read_span(span) -> str:
    return f"@{span['user_id']}" if span["type"] == "user" else span.get("text") or span.get("fallback") or span["url"]


def _question(block) -> list[str]:
    said = [block["label"]["text"]]
    for option in block["element"].get("options", ()):
        gloss = option.get("description", {}).get("text", "")
        said.append(f"( ) {option['text']['text']}" + (f" – {gloss}" if gloss else ""))
    return [*said, *([block["hint"]["text"]] if "hint" in block else [])]
