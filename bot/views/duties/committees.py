"""Your committees on Home, the full list of them, and each committee's own page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, strong
from bot.views.components import pages
from bot.views.components.blocks import Block, actions, button, context, header, row_button, section
from bot.views.components.form import modal
from bot.views.decisions.layout import join_facts
from bot.views.duties.rows import MAX_COMMITTEE_LENGTH, render_row

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.duties.committee_page import CommitteePage
    from bot.services.duties.committee_summary import CommitteeSummary

MAX_ON_HOME = 5
ALL = "all"
"""In place of a committee's ID, opens the list of all the reader's committees."""
_PLACES = {
    "business": ("decisions", "meetings", "members", "duties"),
    "records": ("rules", "budgets", "documents"),
}


def render_committees(summaries: Sequence[CommitteeSummary], words: Words) -> list[Block]:
    """Render Home's rows, with a button for the full list if there are too many."""
    rows = _render_rows(summaries, words)
    if len(rows) <= MAX_ON_HOME:
        return rows
    show_all = button("committee.open", words.say("button-home-show-all", count=len(rows)), ALL)
    return [*rows[:MAX_ON_HOME], actions("committees", show_all)]


def render_list(summaries: Sequence[CommitteeSummary], words: Words) -> Block:
    rows = _render_rows(summaries, words) or [section(words.say("home-none"))]
    title, close = words.say("home-committees"), words.say("close-page")
    return modal("page.committees", title, rows, close=close, rest=words.say("cut-list"))


def _render_rows(summaries: Sequence[CommitteeSummary], words: Words) -> list[Block]:
    """Render a row for each committee. Those with a problem come first."""
    rows = []
    for summary in sorted(summaries, key=lambda summary: (not summary.has_problem, summary.body.name.casefold())):
        name = own(summary.body.name, MAX_COMMITTEE_LENGTH)
        standing = join_facts(_describe_next_meeting(summary, words), *_describe_awaited(summary, words))
        lines = [name, standing, _describe_problems(summary, words)]
        rows.append(render_row(lines, row_button("committee.open", "button-home-open", summary.body.id, name, words)))
    return rows


def _describe_next_meeting(summary: CommitteeSummary, words: Words) -> str:
    if summary.next_meeting is None:
        return words.say("committee-no-meeting")
    return words.say("committee-next-meeting", moment=words.deadline(summary.next_meeting.held_at, summary.zone))


def _describe_awaited(summary: CommitteeSummary, words: Words) -> list[str]:
    """Describe the decisions that are not yet final, unless the warnings already count them all as overdue."""
    unsigned, unratified = summary.awaited.unsigned, summary.awaited.unratified
    counts = {
        "committee-unsigned": unsigned if unsigned > summary.overdue_signatures else 0,
        "home-to-ratify": unratified if unratified > summary.overdue_ratifications else 0,
    }
    return _describe_counts(counts, words)


def _describe_problems(summary: CommitteeSummary, words: Words) -> str:
    if not summary.has_problem:
        return ""
    missing = summary.without_minutes
    day = words.past(missing[0], summary.zone) if missing else ""
    counts = {
        "committee-signatures": summary.overdue_signatures,
        "committee-ratifications": summary.overdue_ratifications,
        "committee-reviews": summary.overdue_reviews,
        "committee-vacancies": summary.vacancies,
    }
    minutes = words.say("committee-no-minutes", count=len(missing), day=day) if missing else ""
    has_other_overdue = (
        missing or summary.overdue_signatures or summary.overdue_ratifications or summary.overdue_reviews
    )
    counts["committee-other-tasks" if has_other_overdue else "committee-tasks"] = summary.overdue_tasks
    return f"⚠️ {join_facts(minutes, *_describe_counts(counts, words))}"


def _describe_counts(counts: dict[str, int], words: Words) -> list[str]:
    return [words.say(key, count=count) for key, count in counts.items() if count]


def render_page(page: CommitteePage, words: Words) -> Block:
    """Render a committee's page: how it stands, and a button for each of its screens."""
    summary, body = page.summary, page.summary.body
    meeting, agenda = _describe_next_meeting(summary, words), None
    if summary.next_meeting is not None:
        action, key = (
            ("agenda.edit", "button-home-edit-agenda") if page.is_secretary else ("agenda.show", "button-agenda")
        )
        agenda = row_button(action, key, summary.next_meeting.id, meeting, words)
    counts = (*_describe_counts({"committee-open": page.open_votes}, words), *_describe_awaited(summary, words))
    standing = [join_facts(*counts), _describe_problems(summary, words)]
    blocks = [header(own(body.name, MAX_COMMITTEE_LENGTH)), section(strong(meeting), accessory=agenda)]
    blocks += [section(*standing)] if any(standing) else []
    for block_id, places in _PLACES.items():
        row = (button(f"committee.{place}", words.say(f"button-committee-{place}"), body.id) for place in places)
        blocks.append(actions(block_id, *row))
    return modal("page.committee", words.say("title-committee"), blocks, close=words.say("close-page"), about=body.id)


def render_not_yours(words: Words) -> Block:
    return pages.page(words, "committee", [words.say("committee-not-yours")])


def name_committee(name: str) -> Block:
    """Render the small print that heads a screen which would not otherwise say whose it is."""
    return context(own(name, MAX_COMMITTEE_LENGTH))


def add_way_back(view: Block, words: Words) -> Block:
    """Label a screen's close button Back, because it leads to the committee's page beneath."""
    return {**view, "close": {**view["close"], "text": words.say("button-committee-back")}}
