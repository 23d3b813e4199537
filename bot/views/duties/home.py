"""The Home tab, with the reader's tasks, votes, meetings and committees, and its Admin and Settings pages."""

from collections.abc import Mapping, Sequence

from bot.services.briefs.decision import DecisionBrief
from bot.services.duties.home import MAX_OVERDUE, RUNNING, CoverAsked, Deputising, HomeBrief, HomeMeeting, HomeRole
from bot.services.duties.lists import DutyLine
from bot.services.duties.meeting_duties import WRITE_UP
from bot.text import Words, body_words, own, person, title_of
from bot.views.bodies.setup import office_title
from bot.views.components import languages
from bot.views.components.blocks import (
    Block,
    actions,
    button,
    capital,
    context,
    divider,
    header,
    menu,
    primary,
    row_button,
    section,
)
from bot.views.components.cover import (
    describe_cover,
    describe_planned_absence,
    drop_renewals,
    identify_absence,
    render_cover_rows,
    span,
)
from bot.views.components.form import modal
from bot.views.decisions.card import MAX_TITLE_LENGTH, format_title, render_vote
from bot.views.decisions.layout import by_names, join_facts, sitting
from bot.views.decisions.turnout import count_turnout
from bot.views.decisions.wording import read_in
from bot.views.duties.committee_page import render_committees
from bot.views.duties.tasks import (
    MAX_COMMITTEE_LENGTH,
    MAX_NAME_LENGTH,
    MAX_ROWS,
    VOTES,
    describe_task,
    duty_buttons,
    render_remind_button,
    render_row,
    render_row_button,
)
from storage.facts import Mandate, MandateKind
from storage.facts.absences import Absence

ANY = "any"
GO = "home.go"
"""The action that opens a page which has no action of its own. Its value is the page's name."""
_DECLARATIONS = frozenset({"declare-first", "meeting-declare"})
"""The acts of the tasks whose answers are on Home itself, because there is nothing to read first."""

_ADMIN = {
    "members": ("members",),
    "terms": ("terms",),
    "budgets": ("budgets",),
    "reports": ("report", "attendance", "risks", "groups", "parent"),
    "publishing": ("publish", "letterhead"),
    "import": ("earlier", "erase"),
}
"""Each row, with the pages that it leads to."""
_UPLOADS = ("earlier", "letterhead")
"""The pages that need an upload, which the web page does not take."""
_SETTINGS = {"notify": GO, "calendar": "home.calendar", "acting": "home.acting", "votes": "home.votes"}


def home(brief: HomeBrief, words: Words) -> Block:
    """Render the Home tab."""
    if not (brief.roles or brief.bodies):
        return {"type": "home", "blocks": _render_without_committee(brief, words)}
    task_bodies = {line.body.id for line in (*brief.duties, *brief.overdue)}  # These can include a sub-committee.
    several = len(task_bodies | {role.body.id for role in brief.roles}) > 1
    overdue = [
        render_row(describe_task(line, words, brief.names, several=several), render_remind_button(line.owed, words))
        for line in brief.overdue[:MAX_OVERDUE]
    ]
    overdue += [_render_show_all("overdue", len(brief.overdue), words)] if len(brief.overdue) > MAX_OVERDUE else []
    sections = {
        "home-cover": _render_own_cover(brief, words, several=several)[:MAX_ROWS],
        "home-overdue": overdue,
        "home-open": [_render_open_vote(read_in(vote, words), words) for vote in brief.open_votes],
        "home-coming": [_render_meeting(entry, brief.names, words) for entry in brief.meetings if _is_coming_up(entry)],
        "home-committees": render_committees(brief.committees, words),
    }
    blocks = _render_to_do(brief, words, several=several)
    for key, rows in sections.items():
        blocks += [header(words.say(key)), *rows] if rows else []
    footer = render_footer(brief, words)
    if any(role.is_officer for role in brief.roles):  # Their Home is long, so the row with New decision goes first.
        blocks.insert(0, footer.pop(0))
    blocks += [divider(), *footer, *render_roles(brief.roles, brief.names, words)]
    return {"type": "home", "blocks": blocks}


def _render_own_cover(brief: HomeBrief, words: Words, *, several: bool) -> list[Block]:
    cover = [
        _render_absence(absence, role, words, several=several)
        for role in brief.roles
        for absence in brief.absences
        if absence.body == role.body.id
    ]
    cover += [
        _render_cover(mandate, role, brief.names, words, several=several)
        for role in brief.roles
        for mandate in role.given
        if mandate.is_for_absence
    ]
    cover += [
        _render_planned_absence(absence, role, words, several=several)
        for role in brief.roles
        for absence in brief.planned_absences
        if absence.body == role.body.id
    ]
    cover += [
        _render_cover_asked(request, role, brief.names, words)
        for role in brief.roles
        for request in brief.cover_asked[:MAX_ROWS]
        if request.task.body.id == role.body.id
    ]
    return cover


def _render_without_committee(brief: HomeBrief, words: Words) -> list[Block]:
    """Render Home for someone on no committee. They can still have tasks, such as a request to deputise."""
    set_up = [] if words.is_away else [button("setup.new", words.say("button-setup-new"), ANY)]
    settings = button(GO, words.say("go-settings"), "settings")
    if brief.duties:
        return [*_render_to_do(brief, words, several=True), divider(), actions("start", *set_up, settings)]
    intro = [header(words.say("home-none")), section(words.say("home-none-intro"))]
    return [*intro, actions("start", *map(primary, set_up), settings)]


def _is_only_to_run(line: DutyLine) -> bool:
    """Return whether a meeting's own row says all that this task does."""
    return line.owed.act in RUNNING and line.owed.name != WRITE_UP


def _render_to_do(brief: HomeBrief, words: Words, *, several: bool) -> list[Block]:
    meetings = [meeting for meeting in brief.meetings if meeting.is_now]
    listed = {meeting.meeting.id for meeting in brief.meetings}
    tasks = [line for line in brief.duties if not (_is_only_to_run(line) and line.owed.subject in listed)]
    count = len(meetings) + len(tasks)
    if not count:
        return [header(words.say("home-to-do-none")), section(words.say("home-up-to-date"))]
    vote = next((line for line in tasks if brief.vote and line.owed.name in VOTES), None)
    meetings = meetings[: MAX_ROWS - bool(vote)]
    # Tasks on decisions are kept first, so that old overdue ones cannot hide a vote or a ruling.
    chosen = sorted(tasks, key=lambda line: (line is not vote, not line.owed.decision))[: MAX_ROWS - len(meetings)]
    blocks = [_render_meeting_now(meeting, words) for meeting in meetings]
    for line in (line for line in tasks if line in chosen):
        if line is vote and brief.vote is not None:
            committee = own(line.body.name, MAX_COMMITTEE_LENGTH) if several else ""
            seats = brief.vote.reader.acting_for if brief.vote.reader else ()
            on_behalf = [words.say("request-as-deputy", seat=sitting(brief.vote, seat, words)) for seat in seats]
            blocks += render_vote(read_in(brief.vote, words), words, committee, *on_behalf, live=True)
        elif line.owed.act in _DECLARATIONS:
            blocks += _render_declaration(line, words, several=several)
        else:
            blocks.append(_render_task(line, words, several=several))
    if "accessory" in blocks[0]:
        blocks[0]["accessory"] = primary(blocks[0]["accessory"])
    show_all = [_render_show_all("tasks", count, words)] if count > MAX_ROWS else []
    return [header(words.say("home-to-do", count=count)), *blocks, *show_all]


def _render_cover(mandate: Mandate, role: HomeRole, names: Mapping[str, str], words: Words, *, several: bool) -> Block:
    """Render who covers for the reader now, with I'm back, or else cover that is planned or requested."""
    if mandate.id not in role.in_force:
        row = render_cover_rows([mandate], role.terms, names, words)[0]
        if not (mandate.called_for and mandate.begins_at):
            return row
        period = span(words, role.terms.time_zone, None, mandate.begins_at, mandate.ends_at)
        return {**row, "accessory": row_button("away.back", "button-cancel-absence", mandate.id, period, words)}
    who = own(names.get(mandate.person, ""), MAX_NAME_LENGTH) or person(mandate.person)
    day = words.past(mandate.ends_at - mandate.ends_at.resolution, role.terms.time_zone) if mandate.ends_at else ""
    lead = words.say("home-covered-until" if day else "home-covered", who=who, day=day)
    committee = own(role.body.name, MAX_COMMITTEE_LENGTH) if several else ""
    return render_row(
        [lead, committee], row_button("away.back", "button-back-again", mandate.id, committee or who, words)
    )


def _render_cover_asked(request: CoverAsked, role: HomeRole, names: Mapping[str, str], words: Words) -> Block:
    who, task = own(names.get(request.person, ""), MAX_NAME_LENGTH) or person(request.person), request.task.owed
    line = words.say(f"acting-given-{request.kind.value}", who=who, **body_words(role.terms))
    value = f"{'proxy' if request.kind is MandateKind.PROXY else 'nomination'}:{request.id}"
    cancel = row_button("away.cancel", "button-cancel-request", value, task.ref, words)
    return render_row(
        [words.say("acting-not-accepted", line=line), words.called(own(task.title, MAX_TITLE_LENGTH))], cancel
    )


def _render_absence(absence: Absence, role: HomeRole, words: Words, *, several: bool) -> Block:
    lead = words.say("home-away")
    if (ends := absence.ends_at) is not None:
        lead = words.say("home-away-until", day=words.past(ends - ends.resolution, role.terms.time_zone))
    committee = own(role.body.name, MAX_COMMITTEE_LENGTH)
    value = identify_absence(absence.body, absence.id, absence.meetings)
    back = row_button("away.back", "button-back-again", value, committee, words)
    return render_row([lead, committee if several else ""], back)


def _render_planned_absence(absence: Absence, role: HomeRole, words: Words, *, several: bool) -> Block:
    lines, cancel = describe_planned_absence(absence, role.terms.time_zone, words)
    return render_row([*lines, own(role.body.name, MAX_COMMITTEE_LENGTH) if several else ""], cancel)


def _render_task(line: DutyLine, words: Words, *, several: bool) -> Block:
    lines = describe_task(line, words, several=several)
    if line.owed.to_rule is not None and not line.late:
        lines = [lines[0], words.say("task-ruling-closed" if line.owed.to_rule.final else "task-ruling-open")]
    return render_row(lines, render_row_button(line.owed, words))


def _render_declaration(line: DutyLine, words: Words, *, several: bool) -> list[Block]:
    """Render a task to declare interests with both of its answers. Nothing to declare always comes first."""
    answers = sorted(duty_buttons(line.owed, words), key=lambda answer: "nothing" not in answer["action_id"])
    row = render_row(describe_task(line, words, several=several), None)
    return [row, actions(f"declare.{line.body.id}.{line.owed.key}", *answers)]


def _render_show_all(block_id: str, count: int, words: Words) -> Block:
    return actions(block_id, button("home.duties", words.say("button-home-show-all", count=count), ANY))


def _render_open_vote(vote: DecisionBrief, words: Words) -> Block:
    deadline = "card-urgent-closes" if vote.periods.is_urgent else "details-closes"
    closes = (
        words.say(deadline, moment=words.live_deadline(vote.decision.closes_at, vote.decision.zone))
        if vote.decision.closes_at
        else ""
    )
    voted, total = count_turnout(vote)
    has_voted = vote.reader is not None and vote.reader.my_ballot is not None and not vote.consenting
    key = "home-responded" if vote.consenting else "home-voted-with-you" if has_voted else "home-voted"
    has_turnout = not (vote.needs_no_vote or vote.periods.discussed_until)
    title = format_title(vote, words)
    lines = [title, closes, words.say(key, voted=voted, total=total) if has_turnout else ""]
    lines += [words.say("you-are-recused", cited="")] if vote.reader is not None and vote.reader.recused else []
    lines += _describe_vote_cover(vote, words)
    return render_row(lines, row_button("decision.needed", "button-details", vote.decision.id, title, words))


def _describe_vote_cover(vote: DecisionBrief, words: Words) -> list[str]:
    """Say that the reader's deputy has voted, or who covers this one vote for them."""
    reader = vote.reader
    if reader is None or reader.my_ballot is not None:
        return []
    if reader.deputy_vote is not None:
        key = "deputy-responded" if vote.consenting else "you-voted-by"
        return [words.say(key, who=by_names(vote, [reader.deputy_vote.person], words))]
    deputies = (n for n in vote.nominations if n.seat in reader.seats and n.state == "accepted" and not n.mandate)
    proxies = (p for p in vote.proxies if p.grantor in reader.seats and p.state == "accepted" and not p.mandate)
    cover = [("you-lodged", p.holder_person) for p in proxies if p.holder_person] or [
        ("you-vote-by", n.person) for n in deputies
    ]
    return [words.say(key, who=by_names(vote, [who], words)) for key, who in cover]


def _is_coming_up(entry: HomeMeeting) -> bool:
    is_arranged = entry.is_away or bool(entry.cover)
    return not entry.is_now and (is_arranged or not entry.is_far_off)


def _render_meeting(entry: HomeMeeting, names: Mapping[str, str], words: Words) -> Block:
    when, committee = _format_start(entry, words), own(entry.role.body.name, MAX_COMMITTEE_LENGTH)
    detail = words.say("home-meeting", committee=committee)
    if entry.role.is_secretary:
        apologies = words.say("home-apologies", count=entry.apologies) if entry.apologies else ""
        to_ratify = words.say("home-to-ratify", count=entry.to_ratify) if entry.to_ratify else ""
        detail = join_facts(committee, apologies, to_ratify)
    away = words.say("absent-sent") if entry.is_away else ""
    cover = [
        words.say("deputy-away", who=own(names.get(mandate.person, ""), MAX_NAME_LENGTH) or person(mandate.person))
        if mandate.id in entry.absent_deputies
        else describe_cover(mandate, entry.role.terms, names, words)
        for mandate in drop_renewals(entry.cover)
    ]
    action = "agenda.edit" if entry.role.is_secretary else "agenda.show"
    return render_row([when, detail, away, *cover], row_button(action, "button-agenda", entry.meeting.id, when, words))


def _render_meeting_now(entry: HomeMeeting, words: Words) -> Block:
    name = words.say("home-meeting", committee=own(entry.role.body.name, MAX_COMMITTEE_LENGTH))
    if entry.can_run:
        action, key = "meeting.run", "button-run"
    elif entry.has_started and not entry.is_present:
        action, key = "meeting.here", "button-here"
    else:
        action, key = "agenda.show", "button-agenda"
    detail = join_facts(_format_start(entry, words), words.say("home-present") if entry.is_present else "")
    return render_row([name, detail], row_button(action, key, entry.meeting.id, name, words))


def _format_start(entry: HomeMeeting, words: Words) -> str:
    return capital(words.deadline(entry.meeting.held_at, entry.role.terms.time_zone))


def render_footer(brief: HomeBrief, words: Words) -> list[Block]:
    """Render the buttons for the reader's roles. Whatever belongs to one committee is on that committee's page."""
    is_member = any(role.seats for role in brief.roles)
    is_secretary = any(role.is_secretary for role in brief.roles)
    tools = []
    if is_member or is_secretary or brief.opens_in:
        tools.append(button("decision.new", words.say("button-new-decision"), ANY))
    if is_secretary:
        tools.append(button("meeting.call", words.say("title-call"), ANY))
    if any(role.is_officer for role in brief.roles):
        tools.append(button("home.admin", words.say("button-home-admin"), ANY))
    personal = []
    if any(role.takes_part for role in brief.roles) and (brief.vote is None or words.is_away):
        personal.append(button("interest.declare", words.say("button-declare-interest"), ANY))
    if is_member:
        personal.append(button("away.open", words.say("button-away"), ANY))
        personal += _offer_cover(brief.roles, words)
    personal.append(button(GO, words.say("go-settings"), "settings"))
    return [actions(block_id, *row) for block_id, row in {"tools": tools, "personal": personal}.items() if row]


def _offer_cover(roles: Sequence[HomeRole], words: Words) -> list[Block]:
    """Name the cover that the reader can have, in the first of their committees that allows any."""
    for role in (role for role in roles if role.seats):
        terms = role.terms
        has_proxy = terms.proxies is not None and not terms.voters.isdisjoint(role.seats)
        if terms.alternates and has_proxy:
            return [button("acting.show", words.say("go-acting"), role.body.id)]
        if terms.alternates:
            return [button("deputy.name", words.say("naming-title", **body_words(terms)), role.body.id)]
        if has_proxy:
            return [button("acting.show", words.say("button-proxies"), role.body.id)]
    return []


def render_roles(roles: Sequence[HomeRole], names: Mapping[str, str], words: Words) -> list[Block]:
    """Render the small print that says what the reader is on each committee."""
    facts, secretary_of = [], []
    for role in roles:
        committee = own(role.body.name, MAX_COMMITTEE_LENGTH)
        secretary_of += [committee] if role.is_secretary else []
        if titles := _list_titles(role, words, is_brief=len(roles) > 1):
            facts.append(words.say("colon", label=committee, said=", ".join(titles)))
        covered = {cover.member for cover in role.deputises if not cover.is_only_named}
        shown = (cover for cover in role.deputises if not (cover.is_only_named and cover.member in covered))
        facts += [_describe_deputising(cover, role, names, words) for cover in shown]
        givers = (own(names.get(m.given_by, ""), MAX_NAME_LENGTH) or person(m.given_by) for m in role.proxies_held)
        facts += [words.say("acting-held-proxy", who=giver) for giver in dict.fromkeys(givers)]
        facts += [describe_cover(named, role.terms, names, words) for named in role.given if not named.is_for_absence]
    if len(secretary_of) > 1 and len(secretary_of) == len(roles):
        facts.append(words.say("home-secretary-of-all"))
    elif secretary_of:
        facts.append(words.say("home-secretary", committees=", ".join(secretary_of)))
    return [context(join_facts(*facts))] if facts else []


def _describe_deputising(cover: Deputising, role: HomeRole, names: Mapping[str, str], words: Words) -> str:
    key, day, zone = "acting-held-alternate", "", role.terms.time_zone
    if cover.meeting is not None:
        key, day = "home-deputy-on", words.past(cover.meeting.held_at, zone)
    elif cover.is_only_named:
        key = "home-deputy-named"
    elif cover.begins_at is not None:
        key, day = "home-deputy-from", words.past(cover.begins_at, zone)
    elif cover.ends_at is not None:
        key, day = "home-deputy-until", words.past(cover.ends_at - cover.ends_at.resolution, zone)
    who = own(names.get(cover.member, ""), MAX_NAME_LENGTH) or words.say("actor-member")
    return words.say(key, who=who, day=day, **body_words(role.terms))


def _list_titles(role: HomeRole, words: Words, *, is_brief: bool) -> list[str]:
    """List the reader's roles on a committee. With `is_brief`, a member's role is just Chair or member."""
    titles = [title_of(role.terms, seat) for seat in role.seats if seat in role.terms.seat_by_id]
    if role.terms.chair in role.seats:
        titles = [words.say("members-chair", **body_words(role.terms))]
    elif titles and is_brief:
        titles = [words.say("home-member")]
    titles += [attendee.title for attendee in role.terms.attendees if attendee.id == role.attends_as]
    titles += [office_title(office, words) for office in role.offices if office != "secretariat"]
    return [words.called(own(title, MAX_NAME_LENGTH)) for title in titles]


def render_admin(words: Words, *, is_officer: bool) -> Block:
    blocks = [_render_admin_row(row, pages, words) for row, pages in _ADMIN.items()]
    if not is_officer:
        blocks = [section(words.say("home-admin-officers-only"))]
    if not words.is_away:  # The web page cannot choose a channel.
        blocks.append(actions("start", button("setup.new", words.say("button-setup-new"), ANY)))
    return modal("page.admin", words.say("button-home-admin"), blocks, close=words.say("close-page"))


def _render_admin_row(row: str, pages: tuple[str, ...], words: Words) -> Block:
    name = words.say(f"home-admin-{row}")
    pages = tuple(page for page in pages if not (words.is_away and page in _UPLOADS))
    if len(pages) == 1:
        return render_row([name], row_button(GO, "button-home-open", pages[0], name, words))
    return render_row([name], menu(*(button(GO, words.say(f"go-{page}"), page) for page in pages)))


def render_settings(words: Words, *, has_page: bool = False) -> Block:
    blocks = [languages.choosing(words)]
    for page, action in (_SETTINGS | ({"access": "access.own"} if has_page else {})).items():
        name = words.say(f"go-{page}")
        blocks.append(render_row([name], row_button(action, "button-home-open", page, name, words)))
    return modal("page.settings", words.say("title-settings"), blocks, close=words.say("close-page"))
