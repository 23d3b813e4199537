"""Mutation testing for the rules engine: make one small change at a time and report those no test detects.

Run `python -m tests.rules.mutate [MODULE[:LINE] ...]`. `mutants.md` lists the survivors and explains each.
"""

import importlib
import os
import re
import signal
import sys
import types
from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path

from tests.rules.mutations import ROOT, Change, changes, file_of, unchanged

PROVED_BY = {
    "quorum": ("quorum",),
    "majority": ("majority",),
    "franchise": ("franchise", "tie"),
    "tie": ("tie",),
    "notice": (),
    "rights": ("franchise", "tie"),
    "conditions": ("quorum", "majority"),
}
"""For each rules module, the kinds of primitive to check against the brute-force implementation."""
_STANDING_IN = ("tests/rules/proof/test_standing_in.py",)
BESIDES = {
    "notice": ("tests/rules/proof/test_every_day.py",),
    **dict.fromkeys(("franchise", "quorum"), _STANDING_IN),
}
SLOW = {
    *("test_properties", "test_reading", "test_example", "test_explain_case", "test_mutated", "test_schema"),
    *("test_lint", "test_lint_lines", "test_lint_command", "test_trials"),
    *("test_outlook", "test_outlook_whole", "test_early_close"),
}
"""Unrelated or very general tests. They are left out so that only a relevant test can detect a mutation."""
TIMEOUT_SECONDS = 300
"""The CPU time after which a mutation is assumed to loop forever and counts as detected."""
FIRST = (
    *(f"tests/rules/decision/test_{name}.py" for name in ("told_numbers", "told_quorums", "ties", "conditions")),
    *(f"tests/rules/days/test_{name}.py" for name in ("notice", "around_a_vote")),
)
"""The tests that detect the most mutations in the least time."""
UNIT_TESTS = ("-x", "-q", "-p", "no:cacheprovider", "-p", "no:faulthandler", "-m", "not long")
"""A forked child lacks the thread that times its parent's test, so it would wait for ever to cancel that time limit."""
REASONS = dict(re.findall(r"^- `(.+)`: (.+)$", Path(__file__).with_name("mutants.md").read_text("utf-8"), re.MULTILINE))
"""Why each surviving mutation is harmless, keyed by part of its source line."""


def _get_module_name(file: Path) -> str:
    return ".".join(file.with_suffix("").parts)


def make(change: Change, code: types.CodeType) -> None:
    """Apply a mutation to the loaded module in place, so that existing references to its functions see it.

    Anything that can't be patched in place, such as a field's default, is unchanged and counts as undetected.
    """
    module = importlib.import_module(_get_module_name(file_of(change.module).relative_to(ROOT)))
    fresh = types.ModuleType(module.__name__)
    fresh.__dict__.update(__file__=module.__file__, __package__=module.__package__)
    sys.modules[module.__name__] = fresh  # creating a dataclass looks up its module
    exec(code, fresh.__dict__)  # noqa: S102 - the change
    sys.modules[module.__name__] = module
    _patch_namespace(vars(module), vars(fresh), module.__name__, partial(setattr, module))


def _patch_namespace(old, new, owner: str, assign) -> None:
    for name, value in list(new.items()):
        original = old.get(name)
        if getattr(original, "__module__", owner) != owner or (name.startswith("__") and not callable(value)):
            continue
        if isinstance(original, types.FunctionType) and isinstance(value, types.FunctionType):
            original.__code__, original.__defaults__, original.__kwdefaults__ = (
                value.__code__,
                value.__defaults__,
                value.__kwdefaults__,
            )
        elif isinstance(original, type):
            _patch_namespace(vars(original), vars(value), owner, partial(setattr, original))
        elif isinstance(original, property):
            _patch_namespace({"f": original.fget}, {"f": value.fget}, owner, assign)
        elif not isinstance(value, types.MemberDescriptorType | types.GetSetDescriptorType) and original is not value:
            assign(name, value)


def noticed(change: Change) -> bool:
    """Return whether any test fails when the mutation is applied in a child process."""
    code = compile(change.tree, str(file_of(change.module)), "exec")  # invalid code must not count as detected
    child = os.fork()
    if child == 0:
        os._exit(_run_mutant(change, code))
    _, ended = os.waitpid(child, 0)
    return ended != 0


def _run_mutant(change: Change, code: types.CodeType) -> int:
    signal.setitimer(signal.ITIMER_PROF, TIMEOUT_SECONDS)
    quiet = os.open(os.devnull, os.O_WRONLY)
    os.dup2(quiet, 1)
    os.dup2(quiet, 2)
    try:
        make(change, code)
        return (
            _run_tests(FIRST)
            or _run_quick_checks(PROVED_BY[change.module])
            or _run_tests(_list_other_tests(change.module))
        )
    except BaseException:  # noqa: BLE001  # any exception means that the mutation was detected
        return 1


def _run_tests(files: Iterable[str]) -> int:
    import pytest

    return int(pytest.main([*UNIT_TESTS, *(str(ROOT / file) for file in files)]))


def _list_other_tests(module: str) -> Iterator[str]:
    for place in ("decision", "outlook", "written", "days", "terms"):
        for path in sorted((ROOT / "tests/rules" / place).glob("test_*.py")):
            name = str(path.relative_to(ROOT))
            if path.stem not in SLOW and name not in FIRST:
                yield name
    yield from BESIDES.get(module, ())


def _run_quick_checks(kinds: tuple[str, ...]) -> int:
    """Run the written cases and the brute-force check of small bodies, which detect most mutations."""
    from bot.terms.cases.run import check
    from tests.rules.proof.helpers.exhaustive import CASTINGS, LEAST, all_agree
    from tests.support.rules.proof.primitives import FRANCHISES
    from tests.support.rules.proof.small import RICH, body, every, plain, rich
    from tests.support.rules.proof.ties import PLAIN, TIES

    for path in sorted((ROOT / "tests/rules/cases").glob("*.yaml")):
        assert all(verdict.agrees for verdict in check(path))
    rich_cases = (TIES if "tie" in kinds else {}) | (FRANCHISES if "franchise" in kinds else {})
    for overrides in rich_cases.values():
        all_agree(body(2, **overrides), lambda _, size: every(size, RICH), 2, rich, CASTINGS[:2])
    for name, overrides in PLAIN.items():
        if name.partition(":")[0] in kinds:
            size = max(LEAST.get(name, 1), 3)
            all_agree(body(size, **overrides), lambda _, size: every(size), size, plain, CASTINGS[:2])
    return 0


def survivors(module: str, line: int = 0, out=sys.stdout) -> tuple[int, list[Change]]:
    """Try each mutation of a module, or of one line, and return the number tried and those undetected."""
    tried, left = 0, []
    for file in ("bot/terms/cases/run.py", "tests/rules/proof/test_exhaustive.py", *FIRST, *_list_other_tests(module)):
        importlib.import_module(_get_module_name(Path(file)))  # once, and not in every child
    source = file_of(module).read_text(encoding="utf-8").splitlines()
    if noticed(unchanged(module)):
        raise SystemExit(f"{module}: the tests fail without any change, so they prove nothing")
    for change in (mutant for mutant in changes(module) if line in (0, mutant.line)):
        tried += 1
        if not noticed(change):
            explanation = next((reason for part, reason in REASONS.items() if part in source[change.line - 1]), "")
            print(f"survived: {change}{f'  ({explanation})' if explanation else ''}", file=out, flush=True)
            left.append(change)
    print(
        f"{module}: {tried - len(left)} of {tried} noticed ({100 * (tried - len(left)) // max(tried, 1)} %)", file=out
    )
    return tried, left


if __name__ == "__main__":
    for named in sys.argv[1:] or PROVED_BY:
        of, _, at = named.partition(":")
        survivors(of, int(at or 0))
