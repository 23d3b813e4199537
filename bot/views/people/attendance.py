"""How often the members of a body came within a year."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.came import Came
from bot.text import own, person, stress
from bot.views.components import form
from bot.views.components.blocks import Block, bullets, paragraph, rich
from bot.views.components.files import as_a_file

if TYPE_CHECKING:
    from bot.services.read_models.attendance import AttendanceBrief, AttendanceLine
    from bot.text import Words

EACH = 100


def attendance(brief: AttendanceBrief, words: Words) -> Block:
    """Those who came least often first; a member reads their own line."""
    name, since = own(brief.body.name, 100), words.day(brief.since)
    blocks = [rich(paragraph(words.say("came-intro", body=name, since=since, count=brief.meetings)))]
    lines = sorted(brief.lines, key=lambda line: line.count(Came.MEMBER) + line.count(Came.ALTERNATE))
    if brief.meetings:
        blocks.append(rich(bullets([_line(line, words) for line in lines[:EACH]])))
    blocks.append(as_a_file("attendance", brief.body.id, words))
    if not brief.all_of_them:
        blocks[-1] = rich(paragraph(words.say("came-own")))
    return form.modal("page.attendance", words.say("title-came"), blocks, close=words.say("close-page"))


def _line(line: AttendanceLine, words: Words) -> str:
    who = words.say("came-who", title=stress(own(line.title, 100)), who=person(line.person))
    counts = {how.value: line.count(how) for how in Came}
    return words.say("came-line", who=who, of=len(line.came), **counts)
