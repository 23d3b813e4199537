"""The check of a pasted agenda. It goes above the form's own fields, so what was pasted is kept and can be changed."""

import json
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace
from itertools import groupby
from typing import Any
from urllib.parse import quote

from bot.rules.parsing.agendas import AgendaLine, Standing
from bot.services.agenda.line_matching import add_parts, is_about_decision, list_line_headings, mark_parts
from bot.services.agenda.pasting import can_share_line
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT, REASON_LIMIT
from bot.services.console.agenda_preview import AgendaCheckBrief
from bot.services.matters.headings import label_in_order
from bot.services.meetings.agenda_check import (
    DECISIONS,
    ITEM,
    MAX_CLOSED_LINES,
    NESTED,
    PART,
    PUBLIC_TITLE,
    ROW_PREFIX,
    AgendaCheck,
    LineAnswers,
)
from bot.services.meetings.agenda_questions import Row
from bot.services.participants.kept_out import (
    KeptOutChoices,
)
from bot.text import Words, cut, own
from bot.views.components import form
from bot.views.components.blocks import (
    MODAL_WORD,
    Block,
    actions,
    bullets,
    button,
    context,
    divider,
    header,
    in_pieces,
    paragraph,
    plain,
    rich,
    section,
)
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.decisions.layout import join_facts
from bot.views.meetings.items import TITLE, find_proposer, item_title, list_reason, listed_title
from storage.facts import ItemKind
from storage.facts.proposals import PART_TWO, PUBLIC

START = "check-start."
"""The ID of the block that introduces the outline, before the version of what is shown."""
CHOOSE_PART_TWO = "agenda.check-confidential"
PAGES = "check-pages"
_END = "check-end"
_MAX_PAGE_ROWS = 50
_MAX_BYTES = 220_000
"""Slack takes a view of 250 kB, and sends it back URL-encoded with its values, in a request of up to 256 KiB."""
_ROW_BYTES = 2000
_SHORT = 75
_MAX_DEPTH = 9
_NEW_STANDING: dict[Standing | None, str] = {
    Standing.WELCOME: "item-standing-welcome",
    Standing.MINUTES: "agenda-last-minutes",
    Standing.MATTERS_ARISING: "agenda-check.matters-arising",
    Standing.OTHER_BUSINESS: "item-standing-other-business",
}


def split_check(blocks: list[Block]) -> tuple[list[Block], list[Block]]:
    """Return the blocks of a form's check, if it has one, and the form's own."""
    end = next((at for at, block in enumerate(blocks, 1) if block.get("block_id") == _END), 0)
    return blocks[:end], blocks[end:]


def keep_check(view: Block, before: Mapping[str, Any]) -> Block:
    """Give a form that has been rendered again the check that it had, with the answers so far."""
    check, _ = split_check(form.list_filled_blocks(before))
    return {**view, "blocks": [*check, *view["blocks"]]} if "submit" in view else view


def add_check(
    view: Mapping[str, Any],
    brief: AgendaCheckBrief,
    answers: LineAnswers,
    words: Words,
    *,
    submit: str,
    showing: str = "",
    error: str = "",
) -> Block:
    """Return a submitted form with a page of the check: that of the row `showing`, or else of the first unanswered.

    `submit` is the message key of the form's own button, which is shown once every other page has been seen.
    """
    check = brief.check
    under = check.decisions and (check.get_decisions_answer(answers) or check.decisions.preset)
    answers = replace(answers, chosen={**answers.chosen, DECISIONS: under}) if under else answers
    chosen = {
        row.key: answer for row in check.rows if not row.is_grouped and (answer := check.get_answer(row, answers))
    }
    unanswered = [row.key for row in check.rows if row.is_asked and row.key not in chosen]
    showing = showing or next(iter(unanswered), "")
    shown = {row.key: chosen.get(row.key, row.preset) for row in check.rows}
    as_shown = replace(answers, chosen={**answers.chosen, **shown})
    outlined = check.apply_outline(as_shown)
    version = outlined.get_version(as_shown)
    part_two = [
        *_render_part_two(check, outlined, answers, words),
        *_ask_who_is_kept_out(outlined, brief.kept_out, answers, words),
    ]
    outline = [
        section(words.say("agenda-check.outline")) | {"block_id": START + version},
        *_render_outline(outlined, as_shown, words),
        *_ask_about_decisions(brief, answers, words),
        *_render_roles(check, as_shown, words),
    ]
    pages = _list_pages(check, [*outline, *part_two], showing)
    number = next((at for at, page in enumerate(pages) if any(row.key == showing for row in page)), 0)
    question = [section(words.say("agenda-check"), words.say("agenda-check.effect"))] if pages[number] else []
    blocks = [*part_two, *outline, *question]
    for row in pages[number]:
        blocks.append(_render_row(row, shown[row.key], brief, words))
        if error and row.key == showing:
            blocks.append(form.render_error(error))
    blocks += _render_pages(pages, number, LineAnswers(version=version, chosen=chosen), words)
    blocks.append({**divider(), "block_id": _END})
    _, fields = split_check(form.list_filled_blocks(view))
    blocks += [block for block in fields if block.get("block_id") != "last-agenda"]
    has_more = bool(set(unanswered) - {row.key for row in pages[number]})
    return form.replace_blocks(view, blocks) | {
        "title": plain(words.say("title-agenda-check"), MODAL_WORD),
        "submit": plain(words.say("agenda-check.next" if has_more else submit), MODAL_WORD),
    }


def _render_outline(check: AgendaCheck, answers: LineAnswers, words: Words) -> list[Block]:
    """Show each line at its depth. Once she has said what is confidential, show who can read each."""
    lines = list(check.lines.values())
    headings = list_line_headings(lines)
    depths: list[int] = []
    for heading in headings:
        depths.append(0 if heading is None else min(depths[heading] + 1, _MAX_DEPTH))
    if not answers.get_part_two(check.version):
        return in_pieces(rich(*_render_lines(zip(lines, depths, strict=True))))
    hidden = _list_hidden(check, answers)
    blocks = []
    for key, is_hidden in (("agenda-check.public", False), ("agenda-part-two", True)):
        if part := [(line, depths[at]) for at, line in enumerate(lines) if (at in hidden) is is_hidden]:
            blocks += [header(words.say(key)), *in_pieces(rich(*_render_lines(part)))]
    return blocks


def _list_hidden(check: AgendaCheck, answers: LineAnswers) -> set[int]:
    """Return the lines that will be in Part II, including those of items that are there already."""
    matches = (match for match in check.list_matches(answers) if not match.is_part)
    items = {match.line: match.item for match in matches if match.item and match.line is not None}
    hidden = {*check.list_covered(answers), *(at for at, item in items.items() if item.confidential is not None)}
    declarations = {at for at, item in items.items() if item.kind is ItemKind.DECLARATIONS}
    return add_parts(hidden, list_line_headings(list(check.lines.values()))) - declarations


def _render_lines(lines: Iterable[tuple[AgendaLine, int]]) -> list[Block | None]:
    """Render each item in bold, and each part as a bullet that is indented for its depth."""
    elements: list[Block | None] = []
    for depth, run in groupby(lines, key=lambda pair: pair[1]):
        texts = [own(line.text, 2 * ITEM_TITLE_LIMIT) for line, _ in run]
        if depth and (parts := bullets(texts)):
            elements.append(parts | {"indent": depth - 1})
        else:
            elements += [paragraph(text, bold=True) for text in texts]
    return elements


def _render_roles(check: AgendaCheck, answers: LineAnswers, words: Words) -> list[Block]:
    """Offer to change any line's role. Every page has these fields."""
    blocks = []
    lines, headings = _list_lines(check), list_line_headings(check.suggest_outline(answers))
    parts = [line for line, heading in zip(lines, headings, strict=True) if heading is not None]
    for role, choices in ((ITEM, parts), (PART, lines[1:]), (NESTED, lines[2:])):
        if choices:
            field = form.question(role, f"agenda-check-{role}", words, optional=True)
            blocks.append(
                form.several(field, choices, entered=[key for key in check.lines if answers.get_role(key) == role])
            )
    return blocks


def _render_part_two(check: AgendaCheck, outlined: AgendaCheck, answers: LineAnswers, words: Words) -> list[Block]:
    """Ask what is confidential, and what everyone sees of it. Every page has these fields."""
    chosen = answers.get_part_two(check.version)
    choices = [(PUBLIC, words.say("agenda-check-part-two.none")), *_list_lines(check)]
    field = form.question(PART_TWO, "agenda-check-part-two", words, action=CHOOSE_PART_TWO)
    blocks = [form.several(field, choices, entered=chosen) | {"dispatch_action": True}]
    for key in list(outlined.list_closed_headings(answers).values())[:MAX_CLOSED_LINES]:
        # It is optional here, so that she can still change her answer to None.
        line = {"line": own(outlined.lines[key].text, _SHORT)}
        title = form.question(PUBLIC_TITLE + key, "agenda-check-public-title", words, optional=True, own=line)
        blocks.append(form.typed(title, entered=answers.get_public_title(key), most=REASON_LIMIT))
    return blocks


def _ask_about_decisions(brief: AgendaCheckBrief, answers: LineAnswers, words: Words) -> list[Block]:
    """Ask once where ratifications and chair's actions go, and name those that are due."""
    check = brief.check
    if check.decisions is None:
        return []
    due = {row.match.item.id for row in check.rows if row.is_grouped and row.match.item}
    titles = [own(entry.about.title, _SHORT) for entry in brief.meeting.items if entry.item.id in due and entry.about]
    hint = words.say("agenda-check-decisions.due", titles="; ".join(titles)) if titles else ""
    field = form.Field(name=DECISIONS, label=words.say("agenda-check-decisions"), hint=hint)
    others = [(other, words.say(f"agenda-check-decisions.{other}")) for other in check.decisions.otherwise]
    return [form.chosen(field, [*others, *_list_lines(check)], entered=check.get_decisions_answer(answers))]


def _ask_who_is_kept_out(check: AgendaCheck, people: KeptOutChoices, answers: LineAnswers, words: Words) -> list[Block]:
    """Offer each person for each piece of confidential business, and name its line if there are several."""
    keys = check.list_closed_business(answers).values()
    names = {
        f"{key}:{person}": words.say("kept-from.line", who=name, line=check.lines[key].text) if len(keys) > 1 else name
        for key in keys
        for person, name in people.names.items()
    }
    signatory = people.only_signatory if keys else ""
    return ask_who_is_kept_out(KeptOutChoices(names=names, chosen=answers.kept_from, only_signatory=signatory), words)


def _measure(content: object) -> int:
    return len(quote(json.dumps(content, separators=(",", ":")).replace(" ", "_"), safe=""))


def _list_pages(check: AgendaCheck, on_every_page: list[Block], showing: str) -> list[tuple[Row, ...]]:
    """Every row offers every line, so a longer agenda has fewer rows on each page."""
    menu = form.chosen(form.Field(name="", label=""), _list_lines(check))
    room = _MAX_BYTES - sum(map(_measure, on_every_page)) - 2 * _measure([str(line) for line in check.lines.values()])
    titles = sum(block.get("block_id", "").startswith(PUBLIC_TITLE) for block in on_every_page)
    size = min(max(room // (_measure(menu) + _ROW_BYTES), 1), _MAX_PAGE_ROWS - titles)
    rows = tuple(row for row in check.rows if row.is_asked or row.key == showing)
    return [rows[start : start + size] for start in range(0, len(rows) or 1, size)]


def _list_lines(check: AgendaCheck) -> list[tuple[str, str]]:
    """Return each line's key and text. A part such as "a. Report" has its heading's number, to tell it apart."""
    lines = mark_parts(list(check.lines.values()), [row.match for row in check.rows], check.section)
    labels = label_in_order(tuple(line.label for line in lines))
    uses = Counter(line.title for line in lines)
    texts = []
    for line, label, above in zip(lines, labels, list_line_headings(lines), strict=True):
        if line.has_number:
            texts.append(f"{label.alone} {line.title}")
        elif uses[line.title] > 1 and above is not None:
            texts.append(f"{cut(lines[above].text, _SHORT // 2)} › {line.title}")
        else:
            texts.append(line.title)
    return [(key, own(text, _SHORT)) for key, text in zip(check.lines, texts, strict=True)]


def _render_pages(pages: list[tuple[Row, ...]], number: int, answers: LineAnswers, words: Words) -> list[Block]:
    """Render the buttons that turn the page. Each carries a row to show, and then the other pages' answers."""
    if len(pages) == 1:
        return []
    buttons = [
        button(f"agenda.check-{way}", words.say(f"button-{way}-items"), f"{pages[to][0].key} {answers.encode()}")
        for way, to in (("earlier", number - 1), ("later", number + 1))
        if 0 <= to < len(pages)
    ]
    return [context(words.say("agenda-check.page", page=number + 1, pages=len(pages))), actions(PAGES, *buttons)]


def _render_row(row: Row, answer: str, brief: AgendaCheckBrief, words: Words) -> Block:
    item = row.match.item
    entry = next((entry for entry in brief.meeting.items if item and entry.item.id == item.id), None)
    if entry is None:
        label = words.say(_NEW_STANDING[row.match.standing])
    elif row.match.standing:
        label = item_title(entry, words, TITLE)
    else:
        label = listed_title(entry, brief.meeting, words)
    if entry and (reasons := list_reason(entry)):
        label = words.say("item-confidential", title=label, reason=reasons[0])
    facts = _describe(entry, brief.meeting, words) if entry else []
    if row.match.standing in (Standing.DECLARATIONS, Standing.MINUTES) and not row.preset:
        facts.append(words.say("agenda-check.declarations"))
    elif item and not row.preset:
        facts.append(words.say("agenda-check.acted-on" if item.confidential is None else "agenda-check.confidential"))
    if can_share_line(row.match) and sum(can_share_line(other.match) for other in brief.check.rows) > 1:
        facts.append(words.say("agenda-check.can-share"))
    if row.match.standing is Standing.DECLARATIONS:
        facts.append(words.say("agenda-check.no-motions"))
    choices = [(other, words.say(f"agenda-check.{other}")) for other in row.otherwise]
    field = form.Field(name=ROW_PREFIX + row.key, label=label, hint=join_facts(*facts))
    return form.chosen(field, [*choices, *_list_lines(brief.check)], entered=answer)


def _describe(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return what tells an item from another with the same title."""
    facts = []
    proposer = find_proposer(entry)
    if proposer in brief.names and not (brief.reader and brief.reader.person == proposer):
        facts.append(words.say("item-suggested-by", who=own(brief.names[proposer], _SHORT)))
    if entry.is_withheld or is_about_decision(entry.item):
        facts.append(words.say("agenda-check.fixed"))
    elif entry.item.words:
        facts.append(own(entry.item.words, _SHORT))
    return facts
