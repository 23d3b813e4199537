"""Render screens side by side as one HTML page, each as wide as a phone."""

import re
from html import escape
from itertools import groupby

from tests.gallery.screens import Screen
from tests.support.views.reading import read, read_span

HEADINGS = {"home": "Home", "message": "Messages", "modal": "Forms and pages", "answer": "Answers to commands"}
STYLE = """
body { margin: 16px; font: 15px/1.45 system-ui, sans-serif; background: #e4e6e3; color: #1d1c1d }
section { display: flex; flex-wrap: wrap; gap: 16px; align-items: start }
figure { width: 390px; margin: 0 } figcaption { font-size: 13px; font-weight: 600 }
article { padding: 4px 16px; background: #fff; overflow-wrap: anywhere } h3, p, blockquote, ul { margin: 8px 0 }
blockquote { padding-left: 12px; border-left: 4px solid #ccc } small { color: #555 }
.row { display: flex; gap: 8px; align-items: start; justify-content: space-between }
.control { display: inline-block; margin: 3px 4px 3px 0; padding: 4px 10px; border: 1px solid #777; border-radius: 6px }
.row .control { flex: none } .primary { background: #14614a; color: #fff } .field { display: block }
"""


def render_page(screens: list[Screen]) -> str:
    ordered = sorted(screens, key=lambda screen: (list(HEADINGS).index(screen.surface), screen.kind))
    sections = (
        f"<h2>{HEADINGS[surface]}</h2><section>{''.join(map(_render_screen, group))}</section>"
        for surface, group in groupby(ordered, lambda screen: screen.surface)
    )
    head = (
        f'<!doctype html><html lang="en-GB"><meta charset="utf-8"><title>Quorate screens</title><style>{STYLE}</style>'
    )
    return f"{head}<h1>Quorate screens, with sample data</h1>{''.join(sections)}</html>"


def _render_screen(screen: Screen) -> str:
    title = f"<h3>{escape(screen.title)}</h3><hr>" if screen.title else ""
    submit = f'<hr><p><span class="control primary">{escape(screen.submit)}</span></p>' if screen.submit else ""
    blocks = "".join(map(_render_block, screen.blocks))
    return f"<figure><figcaption>{escape(screen.name)}</figcaption><article>{title}{blocks}{submit}</article></figure>"


def _render_block(block: dict) -> str:
    match block["type"]:
        case "header":
            return f"<h3>{_render_text(block['text'])}</h3>"
        case "section" if "fields" in block:
            cells = [_render_text(cell) for cell in block["fields"]]
            return "".join(f"<p>{left}: {right}</p>" for left, right in zip(cells[::2], cells[1::2], strict=True))
        case "section":
            accessory = _render_control(block["accessory"]) if "accessory" in block else ""
            return f'<div class="row"><p>{_render_text(block["text"])}</p>{accessory}</div>'
        case "context":
            return f"<p><small>{' '.join(map(_render_text, block['elements']))}</small></p>"
        case "actions":
            return f"<p>{''.join(map(_render_control, block['elements']))}</p>"
        case "input":
            label, *rest = map(escape, read([block]))
            optional = " (optional)" if block.get("optional") else ""
            return (
                f'<p><b>{label}</b>{optional}<small class="control field">{"<br>".join(rest) or "&nbsp;"}</small></p>'
            )
        case "rich_text":
            return "".join(map(_render_rich_text, block["elements"]))
    return "<hr>"


def _render_rich_text(part: dict) -> str:
    if part["type"] == "rich_text_list":
        return f"<ul>{''.join(f'<li>{_render_rich_text(item)}' for item in part['elements'])}</ul>"
    spans = ((escape(read_span(span)), span.get("style", {})) for span in part["elements"])
    text = "".join(f"<b>{words}</b>" if style.get("bold") else words for words, style in spans)
    tag = "blockquote" if part["type"] == "rich_text_quote" else "p"
    return f"<{tag}>{'<br>'.join(text.strip().splitlines())}</{tag}>"


def _render_text(text: dict) -> str:
    if text["type"] != "mrkdwn":
        return "<br>".join(escape(text["text"]).splitlines())
    markup = re.sub(r"<!date\^[^|]*\|([^>]*)>|<([^>]*)>", lambda match: match[1] or match[2], text["text"])
    markup = re.sub(r"`(.+?)`", r"<code>\1</code>", re.sub(r"\*(.+?)\*", r"<b>\1</b>", markup.replace("<", "&lt;")))
    return "<br>".join(markup.splitlines())


def _render_control(element: dict) -> str:
    if element["type"] == "button":
        return f'<span class="control {element.get("style", "")}">{_render_text(element["text"])}</span>'
    label = _render_text(element["placeholder"]) if "placeholder" in element else "⋯"
    options = " | ".join(_render_text(option["text"]) for option in element.get("options", ()))
    return f'<span class="control">{label} <small>{options}</small></span>'
