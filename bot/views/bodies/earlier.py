"""What a body had before Quorate: the form that takes the workbook, and what is said of each of its rows."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.imports.earlier import part_of
from bot.services.imports.earlier import doubts_in_order
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, context, paragraph, rich
from bot.views.components.form import question

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.services.bodies.members import MembersBrief
    from bot.services.imports.taking_in import EarlierTaken
    from bot.text import Words

NAME, MAX_PROBLEMS = 100, 10


def asking(brief: MembersBrief, words: Words, *, reads_files: bool = True) -> Block:
    """The form with one file field; where Slack hands out no files, the command that does the same."""
    intro = context(words.say("earlier-intro", body=own(brief.body.name, NAME)))
    if not reads_files:
        blocks = [intro, rich(paragraph(words.say("earlier-by-command")))]
        return form.modal("earlier.none", words.say("title-earlier"), blocks, close=words.say("close-page"))
    fields = [intro, form.file(question("file", "earlier-file", words), "xlsx")]
    return form.sheet("earlier.give", "earlier", fields, words, about=brief.body.id)


def taken(result: EarlierTaken, words: Words) -> str:
    """How many rows were taken in; and which sheets were not used."""
    count = sum(result.taken.values())
    said = words.say("earlier-taken", count=count) if count or result.before else words.say("earlier-none")
    if not result.unknown:
        return said
    names = words.listing(own(one, NAME) for one in result.unknown)
    return words.say("pair", first=said, second=words.say("earlier-unknown", names=names))


def doubts(errors: Mapping[str, Finding], words: Words, most: int = MAX_PROBLEMS) -> list[str]:
    """What is not clear, at its sheet and row; of many the first, and how many more there are."""
    found = doubts_in_order(errors)
    said = [_doubt(sheet, row, errors[name], words) for sheet, row, name in found[:most]]
    return [*said, words.say("earlier-more", count=len(found) - most)] if len(found) > most else said


def _doubt(sheet: str, row: int, finding: Finding, words: Words) -> str:
    part, column = part_of(sheet), finding.facts.get("column")
    if part is not None and column is not None:
        heading = words.say(f"earlier-column-{part}-{column}")
        finding = replace(finding, facts={**finding.facts, "column": heading})
    said = words.finding(finding, None)
    if not sheet:
        return said
    name = own(sheet, NAME)
    return (
        words.say("earlier-at-row", sheet=name, row=row, said=said)
        if row
        else words.say("earlier-at-sheet", sheet=name, said=said)
    )
