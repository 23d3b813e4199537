"""A function that yields duties is of no use unless something calls it: no reminder would ever be sent."""

import inspect
import pkgutil
import re
from annotationlib import Format, get_annotations
from importlib import import_module
from types import CodeType

from bot.services import duties
from bot.services.duties import passing_on, tasks
from bot.services.duties.duty import Duty, DutyFields
from tests.support.services.duties.names import SETTLED_BY
from tests.support.type_graph import field_names


def duty_builders():
    """Yield each function of the package that takes a `BodyThatDay` and returns duties."""
    for module_info in pkgutil.walk_packages(duties.__path__, f"{duties.__name__}."):
        module = import_module(module_info.name)
        for _, function in inspect.getmembers(module, inspect.isfunction):
            hints = get_annotations(function, format=Format.STRING)
            returns_duties = re.search(r"\bDuty\b", hints.get("return", ""))
            if module is not tasks and returns_duties and "BodyThatDay" in hints.values():
                yield function


def _names_used(code):
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names_used(constant)


def _functions_in(value, names):
    if inspect.isfunction(value) and value.__module__.startswith(duties.__name__):
        yield value
    elif inspect.ismodule(value) and value.__name__.startswith(duties.__name__):
        yield from (member for name, member in inspect.getmembers(value, inspect.isfunction) if name in names)
    elif isinstance(value, dict | tuple):
        for entry in value.values() if isinstance(value, dict) else value:
            yield from _functions_in(entry, names)


def reachable_from(sources):
    """Return the sources and every function of the package that they refer to, at any depth."""
    reached, waiting = set(), list(sources)
    while waiting:
        function = waiting.pop()
        if function not in reached:
            reached.add(function)
            names = set(_names_used(function.__code__))
            for name in names:
                waiting += _functions_in(function.__globals__.get(name), names)
    return reached


def test_every_function_that_yields_duties_is_reached_from_the_list_of_sources():
    builders = set(duty_builders())
    assert builders >= set(tasks._SOURCES)
    unused = sorted(
        f"{function.__module__}.{function.__name__}"
        for function in builders - reachable_from((*tasks._SOURCES, tasks.pass_on))
    )
    assert not unused, f"Add to _SOURCES in {tasks.__name__}, or call from a source: {unused}"


def test_no_duty_that_a_person_marks_as_done_comes_from_a_skipped_source():
    skipped = reachable_from(tasks._SETTLED_AUTOMATICALLY)
    assert [function.__name__ for function in skipped if "DUTY_DONE" in _names_used(function.__code__)] == []


def test_every_field_of_a_duty_can_be_set_with_its_own_type():
    expected = {name: Duty.__annotations__[name] for name in field_names(Duty) - {"on", "owners", "act"}}
    assert DutyFields.__annotations__ == expected


def test_every_task_passes_on_from_an_absent_chair_or_is_her_own():
    """A task that `passing_on` doesn't know stays with her, and no one is told."""
    own = {
        *("membership-confirmation", "declarations-refresh", "first-declaration", "declarations", "presence"),
        *("agenda-items", "items-asked", "apologies-cover", "confirm-alternate", "alternate", "agree-deputy"),
        *("vote", "consent", "vote-proxy", "signature", "own-meeting"),
        *("answer-nomination", "answer-proxy", "answer-mandate", "answer-mandate-proxy"),
        *("activate-new", "go-on-setting-up", "go-on-changing"),
    }
    names = passing_on._EITHER | passing_on._AGREEMENTS | passing_on._PERSONAL
    acts = {*passing_on._AT_MEETINGS, *passing_on._FOR_OFFICERS, *passing_on._FOR_ANYONE_ACTING, "call-meeting"}
    assert {name for name, ways in SETTLED_BY.items() if name not in names and not acts.issuperset(ways)} == own
