"""Build the bilingual email that sends minutes outside Slack, and the message about failed deliveries."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Heading, Paper, Para
from bot.text import own, words
from bot.views.components.blocks import Message
from bot.views.components.message_data import renders
from bot.views.meetings.meeting import render_message
from bot.views.minutes.copies import copy_button, named, office_called
from bot.views.papers.runs import NAME, runs

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.papers.paper import Part
    from bot.services.read_models.letters import LetterBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

SAID = 300
_ADDRESS_FAULTS = frozenset({"no-address", "bad-address", "full"})
"""The failures that the secretary can fix. The rest are for the administrator."""


def languages(brief: LetterBrief) -> tuple[str, str]:
    """Return the email's two languages in order: English first for an English-only body, otherwise Welsh."""
    return ("en", "cy") if brief.enclosed.body.language == "en" else ("cy", "en")


def subject(brief: LetterBrief) -> str:
    """Return the email's subject line in both languages."""
    return " / ".join(_format_subject(brief, words(language)) for language in languages(brief))


def letter(brief: LetterBrief) -> Paper:
    """Build the covering email in both languages: what is attached, why, and how to change the recipient."""
    first, second = (words(language) for language in languages(brief))
    second_lang = f"{second.language}-GB"
    heading = Heading(level=1, runs=runs(_format_subject(brief, second), second, lang=second_lang))
    return Paper(
        title=_format_subject(brief, first),
        subtitle="",
        body="",
        status="",
        lang=f"{first.language}-GB",
        foot="",
        page_of="",
        at=brief.held_at,
        parts=(*_build_paragraphs(brief, first, ""), heading, *_build_paragraphs(brief, second, second_lang)),
    )


def _format_subject(brief: LetterBrief, words: Words) -> str:
    return words.say(f"letter-subject-{_get_kind(brief)}", **_get_facts(brief, words))


def _build_paragraphs(brief: LetterBrief, words: Words, lang: str) -> list[Part]:
    facts, office = _get_facts(brief, words), office_called(brief.office, words)
    sentences = [
        words.say(_choose_opening(brief), **facts),
        words.say("letter-why", office=office, cited=words.cited(brief.clause)),
        words.say("letter-ask", body=facts["body"]),
    ]
    return [Para(runs=runs(sentence, words, lang=lang)) for sentence in sentences]


def _choose_opening(brief: LetterBrief) -> str:
    if not brief.has_own_minutes:
        return f"letter-{_get_kind(brief)}"
    return "letter-minutes-file" if brief.enclosed.minutes_file else "letter-minutes-note"


def _get_kind(brief: LetterBrief) -> str:
    return "minutes" if brief.approved else "note"


def _get_facts(brief: LetterBrief, words: Words) -> dict[str, str]:
    return {"body": own(brief.enclosed.body.name, NAME), "date": words.date(brief.held_at, brief.zone)}


@renders("copies-refused")
def refused(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> Message | None:
    """Tell the secretariat whose copy of the minutes could not be emailed, and why.

    Return None if all of those recipients have since been sent a copy.
    """
    copying, reported = brief.around.copying, data.get("refused")
    missing = {recipient.key: recipient for recipient in copying.missing} if copying is not None else {}
    failures = [failure for failure in (reported if isinstance(reported, list) else ()) if failure[0] in missing]
    if not failures:
        return None
    lines = [
        words.say("copies-refused-line", who=named(missing[contact]), why=_describe_failure(why, detail, words))
        for contact, why, detail in failures
    ]
    waiting = listed if isinstance(listed := data.get("waiting"), list) else []
    causes = {why for contact, why, _ in failures if contact not in waiting}
    if any(contact in waiting for contact, _, _ in failures):
        lines.append(words.say("copies-refused-next-waiting"))
    if causes & _ADDRESS_FAULTS:
        lines.append(words.say("copies-refused-next"))
    if causes - _ADDRESS_FAULTS:
        lines.append(words.say("copies-refused-next-administrator"))
    return render_message(brief, words, words.say("headline-not-emailed"), lines, [copy_button(brief, words)])


def _describe_failure(why: str, detail: str, words: Words) -> str:
    reason = words.say(f"copies-refused-{why}")
    return words.say("copies-refused-said", why=reason, said=own(detail, SAID)) if detail else reason
