"""The list of a person's committees, and each committee's own page with its coming year."""

from collections.abc import Sequence

from bot.services.duties.committee_page import BusinessDue, CommitteePage, MeetingAhead
from bot.services.duties.home import CommitteeSummary
from bot.text import Words, own, strong
from bot.views.components import pages
from bot.views.components.blocks import Block, actions, button, context, header, menu, row_button, section
from bot.views.components.form import modal
from bot.views.decisions.layout import join_facts
from bot.views.duties.tasks import CALLED, MAX_COMMITTEE_LENGTH, render_row
from storage.facts import Meeting

BRING_FORWARD = "committee.bring-forward"
MAX_ROWS = 60
MAX_WITHOUT_BUSINESS = 12

MAX_ON_HOME = 5
ALL = "all"
"""In place of a committee's ID, opens the list of all the reader's committees."""
_PLACES = {
    "business": ("decisions", "meetings", "actions"),
    "people": ("members", "interests", "rules"),
    "records": ("duties", "budgets", "documents"),
}
_IN_MENU = ("attendance", "risks", "groups")
_RESTRICTED = frozenset({"interests", *_IN_MENU})
"""The screens that not everyone on a committee can open. Each has a command of the same name."""


def render_year(page: CommitteePage, words: Words) -> list[Block]:
    """Render a row for each meeting. The secretary also has a row for any business that she can bring forward."""
    rows = []
    for index, meeting in enumerate(page.year):
        movable = [business for business in meeting.business if page.is_secretary and business.earlier_meeting]
        lines = (_describe(business, meeting, words) for business in meeting.business if business not in movable)
        if meeting.business or meeting.held_at or index < MAX_WITHOUT_BUSINESS:
            rows.append(section(strong(_name_meeting(meeting, page.summary.zone, words)), *lines))
        rows += [
            section(_describe(business, meeting, words), accessory=_offer_earlier(page, business, words))
            for business in movable
        ]
    if len(rows) > MAX_ROWS:
        rows = [*rows[:MAX_ROWS], section(words.say("cut-list"))]
    return [header(words.say("committee-year")), *rows] if rows else []


def _name_meeting(meeting: MeetingAhead, zone: str, words: Words) -> str:
    if meeting.held_at is not None:
        return words.deadline(meeting.held_at, zone)
    return words.say(
        "committee-year-needed" if meeting.is_needed else "committee-year-expected", day=words.past(meeting.on)
    )


def _name_business(business: BusinessDue, words: Words) -> str:
    if business.sub_committee:
        return words.say("committee-year-review", committee=own(business.sub_committee, MAX_COMMITTEE_LENGTH))
    return words.called(own(business.title, CALLED))


def _describe(business: BusinessDue, meeting: MeetingAhead, words: Words) -> str:
    key = "committee-year-late" if business.due_on < meeting.on else "committee-year-due"
    return join_facts(_name_business(business, words), words.say(key, day=words.past(business.due_on)))


def _offer_earlier(page: CommitteePage, business: BusinessDue, words: Words) -> Block:
    label = words.say("button-bring-forward", day=words.past(business.earlier_on or business.due_on))
    spoken = words.say("colon", label=label, said=_name_business(business, words))
    return button(BRING_FORWARD, label, f"{page.summary.body.id}:{business.earlier_meeting}:{business.task}", spoken)


def render_committees(summaries: Sequence[CommitteeSummary], words: Words) -> list[Block]:
    """Render Home's rows. Several committees can be searched together, and too many have a list of their own."""
    rows = _render_rows(summaries, words)
    if len(rows) <= 1:
        return rows
    show_all = button("committee.open", words.say("button-home-show-all", count=len(rows)), ALL)
    search = button("home.decisions", words.say("button-home-search"), ALL)
    return [*rows[:MAX_ON_HOME], actions("committees", show_all if len(rows) > MAX_ON_HOME else None, search)]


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
    return _describe_meeting(summary.next_meeting, summary, words)


def _describe_meeting(meeting: Meeting, summary: CommitteeSummary, words: Words) -> str:
    key = "committee-running" if meeting == summary.running_meeting else "committee-next-meeting"
    return words.say(key, moment=words.deadline(meeting.held_at, summary.zone))


def _describe_awaited(summary: CommitteeSummary, words: Words, unconfirmed_entries: int = 0) -> list[str]:
    """Describe the decisions that are not yet final, unless the warnings already count them all as overdue."""
    unsigned, unratified = summary.awaited.unsigned, summary.awaited.unratified
    counts = {
        "committee-unconfirmed": summary.awaited.unconfirmed + unconfirmed_entries,
        "committee-unapproved": summary.awaited.unapproved,
        "committee-unsigned": unsigned if unsigned > summary.overdue_signatures else 0,
        "home-to-ratify": unratified if unratified > summary.overdue_ratifications else 0,
    }
    return _describe_counts(counts, words)


def _describe_problems(summary: CommitteeSummary, words: Words, *more: str) -> str:
    if not (summary.has_problem or more):
        return ""
    meetings = {"committee-no-minutes": summary.without_minutes, "committee-unsent-minutes": summary.unsent_minutes}
    minutes = [
        words.say(key, count=len(starts), day=words.past(starts[0], summary.zone))
        for key, starts in meetings.items()
        if starts
    ]
    counts = {
        "committee-disputed": summary.awaited.disputed,
        "committee-declined": summary.awaited.declined,
        "committee-signatures": summary.overdue_signatures,
        "committee-ratifications": summary.overdue_ratifications,
        "committee-reviews": summary.overdue_reviews,
        "committee-vacancies": summary.vacancies,
    }
    has_other_overdue = (
        minutes or summary.overdue_signatures or summary.overdue_ratifications or summary.overdue_reviews
    )
    counts["committee-other-tasks" if has_other_overdue else "committee-tasks"] = summary.overdue_tasks
    return f"⚠️ {join_facts(*more, *minutes, *_describe_counts(counts, words))}"


def _describe_counts(counts: dict[str, int], words: Words) -> list[str]:
    return [words.say(key, count=count) for key, count in counts.items() if count]


def render_page(page: CommitteePage, words: Words, outcome: str = "") -> Block:
    """Render a committee's page: how it stands, a button for each of its screens, and its coming year."""
    words = words.in_currency(page.currency)
    summary, body = page.summary, page.summary.body
    counts = _describe_counts({"committee-open": page.open_votes}, words)
    counts += _describe_awaited(summary, words, page.unconfirmed_entries)
    overspent = (
        words.say("committee-overspent", budget=own(name, MAX_COMMITTEE_LENGTH), amount=words.money(pence))
        for name, pence in page.overspent[:MAX_ON_HOME]
    )
    standing = [join_facts(*counts), _describe_problems(summary, words, *overspent)]
    blocks = [header(own(body.name, MAX_COMMITTEE_LENGTH)), *_render_meetings(page, words)]
    blocks += [section(*standing)] if any(standing) else []
    blocks += _render_places(page, words)
    blocks += [section(outcome)] if outcome else []
    blocks += render_year(page, words)
    return modal("page.committee", words.say("title-committee"), blocks, close=words.say("close-page"), about=body.id)


def _render_places(page: CommitteePage, words: Words) -> list[Block]:
    body, hidden = page.summary.body.id, _RESTRICTED - page.commands

    def render_buttons(places: Sequence[str]) -> list[Block | None]:
        shown = (place for place in places if place not in hidden)
        return [button(f"committee.{place}", words.say(f"button-committee-{place}"), body) for place in shown]

    rows = {block_id: render_buttons(places) for block_id, places in _PLACES.items()}
    others = render_buttons(_IN_MENU)
    if words.is_away and "practice" in page.commands:  # The web page has no commands.
        others.append(button("practice.begin", words.say("button-practice"), body))
    rows["records"].append(menu(*others))
    return [actions(block_id, *row) for block_id, row in rows.items()]


def _render_meetings(page: CommitteePage, words: Words) -> list[Block]:
    """Render any meeting that is under way, and the next one."""
    summary, rows = page.summary, []
    running, coming = summary.running_meeting, summary.next_meeting
    for meeting in filter(None, (running, None if coming == running else coming)):
        action, key = "agenda.show", "button-agenda"
        if meeting == running and page.is_officer:
            action, key = "meeting.run", "button-run"
        elif page.is_secretary:
            action = "agenda.edit"
        when = _describe_meeting(meeting, summary, words)
        rows.append(section(strong(when), accessory=row_button(action, key, meeting.id, when, words)))
    return rows or [section(strong(words.say("committee-no-meeting")))]


def render_not_yours(words: Words) -> Block:
    return pages.page(words, "committee", [words.say("committee-not-yours")])


def name_committee(name: str) -> Block:
    """Render the small print that heads a screen which would not otherwise say whose it is."""
    return context(own(name, MAX_COMMITTEE_LENGTH))


def add_way_back(view: Block, words: Words) -> Block:
    """Label a screen's close button Back, because it leads to the committee's page beneath."""
    return {**view, "close": {**view["close"], "text": words.say("button-committee-back")}}
