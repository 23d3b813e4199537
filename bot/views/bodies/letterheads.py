"""A body's own Word file: what is said of one that is taken, and each reason why one is not."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, context, section
from bot.views.components.form import Field, question

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.bodies.members import MembersBrief
    from bot.text import Words
    from bot.writers.letterhead import Problem

NAME, MEGABYTE = 100, 1_000_000
GIVEN, ENDED = "given", "ended"


def asking(brief: MembersBrief, words: Words, *, reads_files: bool = True) -> Block:
    """The form with one file field; where Slack hands out no files, the command that does the same."""
    name, place = own(brief.body.name, NAME), "{{paper}}"
    intro = context(words.say("letterhead-intro", body=name))
    if not reads_files:
        return form.modal(
            "letterhead.none",
            words.say("title-letterhead"),
            [
                intro,
                section(
                    words.say("letterhead-file.hint", place=place),
                    words.say("letterhead-by-command", key=brief.body.key),
                ),
            ],
            close=words.say("close-page"),
        )
    what = [(one, words.say(f"letterhead-what-{one}"), "") for one in (GIVEN, ENDED)]
    fields = [
        form.picked(Field(name="what", label=words.say("letterhead-what")), what, entered=GIVEN),
        form.file(question("file", "letterhead-file", words, optional=True, own={"place": place}), "docx"),
    ]
    return form.sheet("letterhead.give", "letterhead", [intro, *fields], words, about=brief.body.id)


def kept(body: str, name: str, words: Words, *, shown: bool) -> str:
    """What holds from now on. `name`: of the file; "": there is none any more."""
    said = words.say("letterhead-given" if name else "letterhead-ended", body=own(body, NAME), name=own(name, NAME))
    return words.say("pair", first=said, second=words.say("letterhead-shown")) if shown else said


def refused(problems: Sequence[Problem], name: str, words: Words) -> list[str]:
    """That it cannot be used; then a sentence for each reason, with what to do about it."""
    return [words.say("letterhead-refused", name=own(name, NAME)), *(_reason(one, words) for one in problems)]


def _reason(problem: Problem, words: Words) -> str:
    facts = {"place": "{{paper}}"}
    for name, value in problem.facts.items():
        if isinstance(value, int):
            size = -(-value // (MEGABYTE // 10)) / 10  # rounded up: what is too much never reads as enough
            facts["most" if name == "most" else "size"] = f"{size:g}"
        else:
            facts[name] = own("{{" + value + "}}", NAME)
    return words.say(f"letterhead-{problem.code}", **facts)
