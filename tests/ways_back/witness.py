"""A pytest plugin that checks what a test is said to show, from the acts that it runs and the forms that it submits."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple
from unittest.mock import patch

import pytest

from bot.demo.simulator.deliveries import Deliveries
from bot.rules.facts.findings import Refusal
from bot.services.checks.fields import FieldErrors
from storage.store import Store
from tests.support.views.reading import read
from tests.ways_back.acts import CONFIRMED, UNDONE, Shown

SHOWN = [(act, form, way) for act, forms in CONFIRMED.items() for form, way in forms.items() if isinstance(way, Shown)]
NAMED_TESTS = {way.test for way in UNDONE.values()} | {way.test for *_, way in SHOWN}


class Ran(NamedTuple):
    act: str
    form: str
    """The callback ID of the form that was submitted last."""
    text: str


@contextmanager
def record_acts() -> Iterator[list[Ran]]:
    """Collect every act that was accepted. A rehearsal has another name, so it doesn't count."""
    acts, form = [], ["", ""]
    run, send = Store.run, Deliveries.send

    async def watch_request(deliveries, kind, payload, **more):
        if kind != "events_api":  # An event arrives in the background, so it can come between a form and its act.
            view = payload["view"] if payload.get("type") == "view_submission" else {}
            form[:] = view.get("callback_id", ""), " ".join(read(view.get("blocks", ())))
        return await send(deliveries, kind, payload, **more)

    async def watch_service(store, service, command):
        result = await run(store, service, command)
        if not isinstance(result, Refusal | FieldErrors):
            services = (service, getattr(command, "service", None))  # A step of Run meeting carries its own service.
            acts.extend(Ran(getattr(entry, "func", entry).__name__, *form) for entry in services if entry)
        return result

    with patch.object(Store, "run", watch_service), patch.object(Deliveries, "send", watch_request):
        yield acts


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem():
    """Fail if a test no longer has a variant that `acts.py` names, since nothing would then check it."""
    made = yield
    if isinstance(made, list) and made:
        prefix = made[0].nodeid.partition("[")[0] + "["
        missing = {name for name in NAMED_TESTS if name.startswith(prefix)} - {item.nodeid for item in made}
        assert not missing, f"tests/ways_back/acts.py names {missing}"
    return made


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """Hold each test that `acts.py` names to what it is said to show."""
    names = NAMED_TESTS & {item.nodeid, item.nodeid.partition("[")[0]}
    if not names:
        return (yield)
    with record_acts() as ran:
        result = yield
    assert [fault for name in names for fault in list_faults(name, ran)] == []
    return result


def list_faults(test: str, ran: Sequence[Ran]) -> list[str]:
    """List the claims about a test that its run did not bear out."""
    names = [entry.act for entry in ran]
    faults = [
        f"{way.by} never ran after {act}"
        for act, way in UNDONE.items()
        if way.test == test and (act not in names or way.by not in names[names.index(act) + 1 :])
    ]
    for act, form, shown in SHOWN:
        texts = [entry.text for entry in ran if (entry.act, f"{entry.form}+") == (act, form)]
        if shown.test == test and not (texts and all(shown.words in text for text in texts)):
            faults.append(f"{act} did not run from {form} saying {shown.words!r}")
    return faults
