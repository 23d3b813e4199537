"""At the end of a sequence, finish what is waiting, using only the messages and tasks that people were given."""

from __future__ import annotations

from datetime import timedelta

from tests.simulation.checked_steps import NO_PERMISSION
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.screens import Button, list_buttons

_OPEN = "decision IN (SELECT id FROM decisions WHERE state = 'open')"
_IN_SLACK = "person NOT IN (SELECT id FROM people WHERE kind = 'outside')"
_AHEAD = """meeting IN (SELECT id FROM meetings WHERE held_at > :now
    EXCEPT SELECT meeting FROM sittings WHERE state IN ('closed', 'stood-down'))"""
WAITING = {
    "a ruling on a vote": f"conflicts WHERE ruling IS NULL AND {_OPEN}",
    "a ruling on an item": f"item_conflicts WHERE ruling IS NULL AND {_AHEAD}",
    "a deputy for a vote": f"nominations WHERE {_IN_SLACK} AND state = 'offered' AND mandate IS NULL AND {_OPEN}",
    "a proxy for a vote": f"proxies WHERE state = 'offered' AND mandate IS NULL AND {_OPEN}",
    "cover": f"mandates WHERE {_IN_SLACK} AND state = 'offered' "
    f"AND coalesce(ends_at, '9') > :now AND (meeting IS NULL OR {_AHEAD})",
    "a handover": "handovers WHERE state = 'offered'",
    "a proposal": "proposals WHERE answered_at IS NULL",
}
"""Stored requests, which are missed even if no one was sent a message."""
ONLY_READS = (".show", ".get", ".pack", ".needed", ".explain", ".publication", "practice.begin", "practice.for")
"""Buttons that ask for nothing to be recorded."""
ATTEMPTS = 3


async def finish_everything(users: CuriousUsers) -> None:
    """Report each request that none of the people who were told can finish."""
    steps = users.steps
    if not 9 <= users.now().hour < 17:  # Some requests are held overnight.
        await steps.take("", "Morning comes", steps.workspace.advance(timedelta(hours=(10 - users.now().hour) % 24)))
    for name, source in WAITING.items():
        for request in _list_waiting(users, source):
            if not await _finish_stored(users, source, request):
                steps.report(f"no one can finish: {name}", request)
    for name, value in list(steps.requests):
        if not name.endswith(ONLY_READS) and not await _finish_sent(users, name, value):
            steps.report(f"no one can finish: {name}", steps.requests[name, value][0].screen.title)


def _list_waiting(users: CuriousUsers, source: str) -> list[str]:
    rows = users.steps.database.execute(f"SELECT id FROM {source}", {"now": users.now().isoformat()})  # noqa: S608
    return [row["id"] for row in rows]


def _list_direct_buttons(users: CuriousUsers) -> list[Button]:
    return list_buttons(*(screen for screen in users.steps.screens.list_messages() if screen.place.startswith("D")))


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
    others = {row["person"] for row in steps.parts.roles if row["body"] == users.body} & set(users.people) - told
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
            await users.follow(person, to_finish=[request])
    return request not in _list_waiting(users, source)


async def _finish_sent(users: CuriousUsers, name: str, value: str) -> bool:
    """Return whether a recipient recorded something, or the request has been taken away, answered or overtaken."""
    steps = users.steps
    for attempt in range(max(ATTEMPTS, len(steps.requests[name, value]))):
        buttons = [button for button in _list_direct_buttons(users) if (button.name, button.value) == (name, value)]
        if not buttons:
            return True
        button, start = buttons[attempt % len(buttons)], len(steps.history)
        person = button.screen.readers[0]
        await steps.press(person, button)
        page = steps.screens.get_modal(person)
        is_notice = page and not (list_buttons(page) or steps.slack.view(person)["submit"] or steps.effects.refusals)
        if await users.follow(person, to_finish=value.split(":")) or is_notice:
            return True
        if any(effects.refusals - NO_PERMISSION for effects in steps.history[start:]):
            return True
    return False
