"""Decorators that run one test on many examples."""

from collections.abc import Callable, Iterable
from functools import wraps
from inspect import signature
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis.strategies import SearchStrategy

Test = Callable[..., None]


def tried(few: int, many: int, *strategies: SearchStrategy[Any]) -> Callable[[Test], Test]:
    """Like Hypothesis's `given`, but as two tests: one with `few` examples, and a long one with `many`."""

    def decorate(holds: Test) -> Test:
        @pytest.mark.parametrize("examples", [few, pytest.param(many, marks=pytest.mark.long)])
        def test(examples: int) -> None:
            settings(max_examples=examples, suppress_health_check=[HealthCheck.too_slow])(given(*strategies)(holds))()

        test.__doc__ = holds.__doc__
        return test

    return decorate


def each(names: str | tuple[str, ...], values: Iterable[Any]) -> Callable[[Test], Test]:
    """Like `parametrize`, but all values share one set of fixtures. Use it only if the test changes no state."""
    argument_names = (names,) if isinstance(names, str) else names

    def made(test: Callable[..., Any]) -> Test:
        @wraps(test)
        async def in_turn(**stage: Any) -> None:
            for value in values:
                arguments = dict(zip(argument_names, (value,) if isinstance(names, str) else value, strict=True))
                try:
                    await test(**stage, **arguments)
                except BaseException as error:
                    error.add_note(f"with {arguments}")
                    raise

        of_test = signature(test)
        left = [parameter for name, parameter in of_test.parameters.items() if name not in argument_names]
        in_turn.__signature__ = of_test.replace(parameters=left)  # type: ignore[attr-defined]
        return in_turn

    return made
