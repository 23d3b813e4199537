"""Render the form that imports a workbook of a body's earlier records, and the result or problems."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.imports.earlier import part_of
from bot.services.imports.earlier import doubts_in_order
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, bullets, context, paragraph, rich
from bot.views.components.form import question

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.services.bodies.members import MembersBrief
    from bot.services.imports.taking_in import EarlierTaken
    from bot.text import Words

NAME, MAX_PROBLEMS = 100, 10


def asking(brief: MembersBrief, words: Words, *, reads_files: bool = True) -> Block:
    """Render the upload form or, if the app can't read files from Slack, explain the equivalent command."""
    intro = context(words.say("earlier-intro", body=own(brief.body.name, NAME)))
    if not reads_files:
        blocks = [intro, rich(paragraph(words.say("earlier-by-command")))]
        return form.modal("earlier.none", words.say("title-earlier"), blocks, close=words.say("close-page"))
    return _render_form(brief.body.id, [intro], [], words)


def ask_again(body: str, problems: list[str], words: Words) -> Block:
    """Render the form with the problems that were found after it was first submitted."""
    return _render_form(body, [context(words.say("preview-rejected"))], [rich(bullets(problems))], words)


def _render_form(body: str, above: list[Block], below: list[Block], words: Words) -> Block:
    blocks = [*above, form.file(question("file", "earlier-file", words), "xlsx"), *below]
    title, submit, close = map(words.say, ("title-earlier", "submit-preview", "close-form"))
    return form.modal("earlier.give", title, blocks, submit=submit, close=close, about=body)


def render_notice(text: str, words: Words) -> Block:
    return form.modal(
        "earlier.none", words.say("title-earlier"), [rich(paragraph(text))], close=words.say("close-page")
    )


def taken(result: EarlierTaken, words: Words) -> str:
    """Report how many rows were imported or corrected, and which sheets were not used."""
    count = sum(result.taken.values())
    text = words.say("earlier-taken", count=count) if count or result.before else words.say("earlier-none")
    if result.corrected:
        corrected = words.say("earlier-corrected", count=result.corrected)
        text = words.say("pair", first=text, second=corrected) if count else corrected
    if result.withdrawn:
        withdrawn = words.say("earlier-withdrawn", count=result.withdrawn)
        text = words.say("pair", first=text, second=withdrawn) if count or result.corrected else withdrawn
    if not result.unknown:
        return text
    names = words.listing(own(sheet, NAME) for sheet in result.unknown)
    return words.say("pair", first=text, second=words.say("earlier-unknown", names=names))


def doubts(errors: Mapping[str, Finding], words: Words, most: int = MAX_PROBLEMS) -> list[str]:
    """Describe the first `most` problems in a workbook, with their sheets and rows, and count the rest."""
    problems = doubts_in_order(errors)
    lines = [_describe_problem(sheet, row, errors[name], words) for sheet, row, name in problems[:most]]
    return [*lines, words.say("earlier-more", count=len(problems) - most)] if len(problems) > most else lines


def _describe_problem(sheet: str, row: int, finding: Finding, words: Words) -> str:
    part, column = part_of(sheet), finding.facts.get("column")
    if part is not None and column is not None:
        heading = words.say(f"earlier-column-{part}-{column}")
        finding = replace(finding, facts={**finding.facts, "column": heading})
    text = words.finding(finding, None)
    if not sheet:
        return text
    name = own(sheet, NAME)
    return (
        words.say("earlier-at-row", sheet=name, row=row, said=text)
        if row
        else words.say("earlier-at-sheet", sheet=name, said=text)
    )
