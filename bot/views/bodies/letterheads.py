"""Render the form for uploading a body's Word letterhead, and the messages that accept or reject it."""

from collections.abc import Sequence

from bot.documents.writers.letterhead import Problem
from bot.services.bodies.members import MembersBrief
from bot.text import Words, own
from bot.views.components import form
from bot.views.components.blocks import Block, context, section
from bot.views.components.form import Field, question

NAME, MEGABYTE = 100, 1_000_000
GIVEN, ENDED = "given", "ended"


def asking(brief: MembersBrief, words: Words, *, reads_files: bool = True) -> Block:
    """Render the upload form or, if the app can't read files from Slack, explain the equivalent command."""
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
    choices = [(choice, words.say(f"letterhead-what-{choice}"), "") for choice in (GIVEN, ENDED)]
    fields = [
        form.picked(Field(name="what", label=words.say("letterhead-what")), choices, entered=GIVEN),
        form.file(question("file", "letterhead-file", words, optional=True, own={"place": place}), "docx"),
    ]
    return form.sheet("letterhead.give", "letterhead", [intro, *fields], words, about=brief.body.id)


def kept(body: str, name: str, words: Words, *, shown: bool) -> str:
    """Return the confirmation that a letterhead was saved. `name` is the file's name, or "" if it was removed."""
    text = words.say("letterhead-given" if name else "letterhead-ended", body=own(body, NAME), name=own(name, NAME))
    return words.say("pair", first=text, second=words.say("letterhead-shown")) if shown else text


def refused(problems: Sequence[Problem], name: str, words: Words) -> list[str]:
    """Return lines that say a letterhead was rejected, with each problem and how to fix it."""
    return [
        words.say("letterhead-refused", name=own(name, NAME)),
        *(_describe_problem(problem, words) for problem in problems),
    ]


def _describe_problem(problem: Problem, words: Words) -> str:
    facts = {"place": "{{paper}}"}
    for name, value in problem.facts.items():
        if isinstance(value, int):
            size = (
                -(-value // (MEGABYTE // 10)) / 10
            )  # Round up, so that an oversized file never appears to be within the limit.
            facts["most" if name == "most" else "size"] = f"{size:g}"
        else:
            facts[name] = own("{{" + value + "}}", NAME)
    return words.say(f"letterhead-{problem.code}", **facts)
