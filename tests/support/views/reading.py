"""Extract the visible text and the buttons from Slack blocks."""

import html
import re


def read(blocks) -> list[str]:
    """Return every visible line except buttons. Quotations start with "> " and list entries with "- "."""
    shown: list[str] = []
    for block in blocks:
        match block["type"]:
            case "rich_text":
                for part in block["elements"]:
                    shown += _read_part(part)
            case "section" if "fields" in block:
                shown += [_read_text(cell) for cell in block["fields"]]
            case "section" | "header":
                shown += _read_text(block["text"]).split("\n")
            case "context":
                shown += [_read_text(element) for element in block["elements"]]
            case "input":
                shown += _read_input(block)
    return [line for line in shown if line]


def buttons(blocks) -> list[dict]:
    """Return the buttons in order, including those beside a section. A menu command counts as a button."""
    return [button for element in controls(blocks) for button in _list_commands(element)]


def controls(blocks) -> list[dict]:
    """Return the buttons and menus in order."""
    rows = (block["elements"] if block["type"] == "actions" else [block.get("accessory")] for block in blocks)
    return [element for row in rows for element in row if element]


def _list_commands(element) -> list[dict]:
    if element["action_id"].partition("~")[0] != "menu":
        return [element]
    options = ((option["text"], *option["value"].split("|", 1)) for option in element["options"])
    return [{"type": "option", "text": text, "action_id": name, "value": value} for text, name, value in options]


def _read_text(text) -> str:
    if text["type"] != "mrkdwn":
        return text["text"]
    unmarked = re.sub(r"<!date\^[^|]*\|([^>]*)>|<(@\w+)>", lambda match: match[1] or match[2], text["text"])
    return html.unescape(unmarked.replace("*", "").replace("\u2060", ""))


def _read_part(part) -> list[str]:
    match part["type"]:
        case "rich_text_list":
            return [f"- {_read_inline(entry)}" for entry in part["elements"]]
        case "rich_text_quote":
            return [f"> {line}" for line in _read_inline(part).split("\n")]
        case _:
            return _read_inline(part).split("\n")


def _read_inline(part) -> str:
    return "".join(map(read_span, part["elements"]))


def read_span(span) -> str:
    return f"@{span['user_id']}" if span["type"] == "user" else span.get("text") or span.get("fallback") or span["url"]


def _read_input(block) -> list[str]:
    lines = [block["label"]["text"]]
    for option in block["element"].get("options", ()):
        gloss = option.get("description", {}).get("text", "")
        lines.append(f"( ) {option['text']['text']}" + (f" – {gloss}" if gloss else ""))
    return [*lines, *([block["hint"]["text"]] if "hint" in block else [])]
