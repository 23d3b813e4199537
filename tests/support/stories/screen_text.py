"""The text that the simulator's page shows for Slack's blocks."""

import html
import re

from bot.demo.simulator.blocks.elements import elements_of, options_of

_ANGLED = re.compile(r"<([^<>|]*)(?:\|([^<>]*))?>")
_STYLED = re.compile(r"(?<![^\W_])([*_~`])(?=\S)(.+?)(?<=\S)\1(?![^\W_])")


def read_block(block, world) -> str:
    """Return a block's text, with its buttons and options. As on the page, a closed overflow menu shows none."""
    texts = [block.get("text"), *block.get("fields", ()), block.get("label")]
    lines = [read_text(text, world) for text in texts if text]
    if block.get("optional"):
        lines.append("(optional)")
    if block["type"] == "context":
        lines += [read_text(text, world) for text in block["elements"] if "text" in text]
    if block["type"] == "rich_text":
        lines.append(_read_rich_text(block, world))
    lines += [_read_element(element, world) for _, element in elements_of(block)]
    if "hint" in block:
        lines.append(read_text(block["hint"], world))
    return " ".join(" ".join(lines).split())


def read_text(text, world) -> str:
    if text["type"] != "mrkdwn":
        return html.unescape(text["text"])
    linked = _ANGLED.sub(lambda match: _read_link(match[1], match[2], world), text["text"])
    return html.unescape(_STYLED.sub(r"\2", linked))


def _read_link(target, label, world) -> str:
    if target.startswith("@"):
        return f"@{label or (world.people[target[1:]].real_name if target[1:] in world.people else target[1:])}"
    if target.startswith("#"):
        return f"#{label or world.channels[target[1:]].name}"
    return label or target


def _read_rich_text(part, world) -> str:
    match part["type"]:
        case "rich_text" | "rich_text_list":
            return " ".join(_read_rich_text(child, world) for child in part["elements"])
        case "user":
            return _read_link(f"@{part['user_id']}", "", world)
        case "channel":
            return _read_link(f"#{part['channel_id']}", "", world)
        case _ if "elements" in part:
            return "".join(_read_rich_text(child, world) for child in part["elements"])
        case _:
            return part.get("text") or part.get("fallback") or part.get("url", "")


def _read_element(element, world) -> str:
    if element["type"] == "button":
        return read_text(element["text"], world)
    if element["type"] in {"static_select", "radio_buttons", "checkboxes"}:
        prompt = [read_text(element["placeholder"], world)] if "placeholder" in element else []
        return " ".join([*prompt, *(read_option(option, world) for option in options_of(element))])
    return ""


def read_option(option, world) -> str:
    return " – ".join(read_text(option[part], world) for part in ("text", "description") if part in option)
