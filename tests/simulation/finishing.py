"""At the end of a sequence, finish what is waiting, using only the messages and tasks that people were given."""

from datetime import timedelta

from tests.simulation.checked_steps import NO_PERMISSION
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.screens import Button, list_buttons

_OPEN = "decision IN (SELECT id FROM decisions WHERE state = 'open')"
_NOT_VOTED = "NOT IN (SELECT decision, seat FROM ballots)"
_ON_AGENDA = "item IN (SELECT id FROM agendaitems WHERE settled_at IS NULL)"
_IN_SLACK = "person NOT IN (SELECT id FROM people WHERE kind = 'outside')"
_ASKED_IN_SLACK = "coalesce(asked, '') NOT IN (SELECT id FROM people WHERE kind = 'outside')"
_AHEAD = """meeting IN (SELECT id FROM meetings WHERE held_at > :now
    EXCEPT SELECT meeting FROM sittings WHERE state IN ('closed', 'stood-down'))"""
_WITH_MEETING_AHEAD = (
    "SELECT body FROM (SELECT id AS meeting, body FROM meetings WHERE kind <> 'extraordinary') WHERE " + _AHEAD  # noqa: S608
)
_UNDER_DISCUSSION = "item IN (SELECT item FROM sittings WHERE state = 'sitting')"
_BODY_OF = "SELECT body FROM item_conflicts WHERE id = :id UNION SELECT body FROM mandates WHERE id = :id"
"""Someone in one committee can make a request in another, where it may be only a task."""
WAITING = {
    "a ruling on a vote": f"conflicts WHERE ruling IS NULL AND {_OPEN} AND {_ASKED_IN_SLACK}",
    "a ruling on an item": f"item_conflicts WHERE ruling IS NULL AND ({_AHEAD} OR {_UNDER_DISCUSSION}) "
    f"AND {_ON_AGENDA} AND {_ASKED_IN_SLACK}",
    "a deputy for a vote": f"nominations WHERE {_IN_SLACK} AND state = 'offered' AND mandate IS NULL AND {_OPEN} "
    f"AND (decision, seat) {_NOT_VOTED}",
    "a proxy for a vote": f"proxies WHERE state = 'offered' AND mandate IS NULL AND {_OPEN} "
    f"AND (decision, grantor) {_NOT_VOTED}",
    "cover": f"mandates WHERE {_IN_SLACK} AND state = 'offered' "
    f"AND coalesce(ends_at, '9') > :now AND (meeting IS NULL OR {_AHEAD})",
    "withdrawing an interest": f"conflicts WHERE in_error = 'asked' AND {_OPEN}",
    "a handover": "handovers WHERE state = 'offered'",
    "a proposal": "proposals WHERE answered_at IS NULL",
}
"""Stored requests, which are missed even if no one was sent a message."""
ONLY_READS = (
    ".show",
    ".get",
    ".pack",
    ".papers",
    ".needed",
    ".explain",
    ".publication",
    "message.open",
    "practice.begin",
    "practice.for",
)
"""Buttons that ask for nothing to be recorded."""
UNDO_ABSTENTION = "abstain"
"""The block whose button withdraws a request to abstain. It has a ruling's action ID, but no one is waiting for it."""
ATTEMPTS = 3


async def finish_everything(users: CuriousUsers) -> None:
    """Report each request that none of the people who were told can finish."""
    steps = users.steps
    await steps.run_jobs()
    if not 9 <= users.steps.now().hour < 17:  # Some requests are held overnight.
        await steps.pass_time(timedelta(hours=(10 - steps.now().hour) % 24))
    for name, source in WAITING.items():
        for request in _list_waiting(users, source):
            if not await _finish_stored(users, source, request):
                steps.report(f"no one can finish: {name}", request)
    for name, value in list(steps.requests):
        is_request = not name.endswith(ONLY_READS) and not _waits_for_no_one(users, name, value)
        is_done = not is_request or await _finish_sent(users, name, value) or await _finish_task(users, name, value)
        button = steps.requests[name, value][0]
        if not is_done and button.block != UNDO_ABSTENTION:
            steps.report(f"no one can finish: {name}", button.screen.title)
        else:
            del steps.requests[name, value]


def _waits_for_no_one(users: CuriousUsers, name: str, value: str) -> bool:
    """Return whether a button is about a request that has been answered, or is already left to the next meeting."""
    if name == "petition.join":  # A leaver's copy is not updated.
        return bool(_list_rows(users, "SELECT 1 FROM petitions WHERE id = ? AND answered_at IS NOT NULL", value))
    if name == "task.open" and ":minutes-approval:" in value:
        body = value.partition(":")[0]
        return not _list_rows(users, "SELECT 1 FROM sittings WHERE body = ? AND state = 'sitting'", body)
    if name == "ratification.record" or (name == "task.open" and ":ratification:" in value):
        # At a meeting that is still running it is an item of "Run meeting", and closing the meeting passes it on.
        query = (
            "SELECT 1 FROM agendaitems JOIN sittings USING (meeting) WHERE sittings.state = 'sitting' AND decision = ?"
        )
        return bool(_list_rows(users, query, value.split(":")[2] if name == "task.open" else value))
    query = "SELECT 1 FROM agendaitems WHERE decision = ? AND kind = 'matter' AND state IN ('proposed', 'accepted')"
    return name == "agenda.bring" and (bool(_list_rows(users, query, value)) or not _has_meeting_ahead(users, value))


def _has_meeting_ahead(users: CuriousUsers, decision: str) -> bool:
    """Without an ordinary one there may be no agenda, and the button then offers to call a meeting."""
    return decision in _list_waiting(users, f"decisions WHERE body IN ({_WITH_MEETING_AHEAD})")


def _list_rows(users: CuriousUsers, query: str, value: str) -> list:
    return users.steps.database.execute(query, (value,)).fetchall()


def _list_waiting(users: CuriousUsers, source: str) -> list[str]:
    rows = users.steps.database.execute(f"SELECT id FROM {source}", {"now": users.steps.now().isoformat()})  # noqa: S608
    return [row["id"] for row in rows]


def _list_direct_buttons(users: CuriousUsers) -> list[Button]:
    return [button for button in users.steps.screens.list_sent_buttons() if button.screen.place.startswith("D")]


async def _list_task_buttons(users: CuriousUsers, person: str) -> list[Button]:
    """Open Home and, if it has more tasks than it shows, the whole list."""
    buttons = list_buttons(await users.steps.open_home(person))
    if more := next((button for button in buttons if button.action == "home.duties"), None):
        await users.steps.press(person, more)
        return list_buttons(users.steps.screens.get_modal(person))
    return buttons


async def _finish_stored(users: CuriousUsers, source: str, request: str) -> bool:
    steps = users.steps
    told = {button.screen.readers[0] for button in _list_direct_buttons(users) if request in button.value}
    (body,) = steps.database.execute(_BODY_OF, {"id": request}).fetchone() or (users.body,)
    others = {post.person for post in steps.parts.list_posts(body)} & users.people - told
    for person in (*sorted(told), *sorted(others)):
        for attempt in range(2 * ATTEMPTS):
            if request not in _list_waiting(users, source):
                return True
            offered = [button for button in _list_direct_buttons(users) if person in button.screen.readers]
            offered += await _list_task_buttons(users, person)
            if not (buttons := [button for button in offered if request in button.value]):
                await steps.close_all(person)
                break
            await steps.press(person, buttons[attempt % len(buttons)])
            await users.visit(person).finish([request])
    return request not in _list_waiting(users, source)


async def _finish_task(users: CuriousUsers, name: str, value: str) -> bool:
    """Return whether the request has passed to someone else, as a task that leads to the same button."""
    steps, asked = users.steps, {button.screen.readers[0] for button in users.steps.requests[name, value]}
    if all(_has_part(users, person) for person in asked):
        return False
    for person in sorted({post.person for post in steps.parts.list_posts(users.body)} & users.people):
        tasks = [button for button in await _list_task_buttons(users, person) if value in button.value]
        for task in tasks:
            if task.name != name:
                await steps.press(person, task)
            page = steps.screens.get_modal(person) or task.screen
            if button := next((b for b in list_buttons(page) if (b.name, b.value) == (name, value)), None):
                await steps.press(person, button)
                if await users.visit(person).finish([value]):
                    return True
                break
            if page.id == task.screen.id:
                break
            await steps.close(person)
        await steps.close_all(person)
    return False


def _must_pass_on(users: CuriousUsers, button: Button) -> bool:
    """Return whether someone else must be asked instead. A task is derived, so it passes with the role by itself."""
    meeting = users.steps.parts.meetings.get(button.value)
    is_over = meeting is not None and meeting.ends is not None and meeting.ends <= users.steps.now()
    return not (is_over or button.name in ("task.open", "duty.done") or _has_part(users, button.screen.readers[0]))


def _has_part(users: CuriousUsers, person: str) -> bool:
    """Return False for someone who has lost their part, and has none in another committee."""
    kinds = set(users.steps.parts.list_kinds(person))
    return not kinds or bool(kinds - {"left", "former deputy"})


async def _finish_sent(users: CuriousUsers, name: str, value: str) -> bool:
    """Return whether a recipient recorded something, or the request has been taken away, answered or overtaken."""
    steps = users.steps
    for attempt in range(max(ATTEMPTS, len(steps.requests[name, value]))):
        buttons = [button for button in _list_direct_buttons(users) if (button.name, button.value) == (name, value)]
        if all((button.screen.id, name, value) in steps.answered for button in buttons):
            return True
        button, start = buttons[attempt % len(buttons)], len(steps.history)
        person = button.screen.readers[0]
        await steps.press(person, button)
        page = steps.screens.get_modal(person)
        is_notice = page and not (list_buttons(page) or steps.slack.view(person)["submit"] or steps.effects.refusals)
        if await users.visit(person).finish(value.split(":")) or (is_notice and not _must_pass_on(users, button)):
            return True
        if any(effects.refusals - NO_PERMISSION for effects in steps.history[start:]):
            return True
    return False
