"""Compare a durable vote over HTTP with a Bolt listener that only acks and with a bare aiohttp handler."""

import json
import os
import statistics
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.bench import PEOPLE, SECRET

ROUNDS = 3
MIN_SHARE, MAX_P99_RATIO, MAX_BURST_MS = 0.4, 5, 1500
"""The guards: throughput as a share of bare Bolt's, p99 latency as a multiple of it, and the time for 500 votes."""
_NAMES = {
    "aiohttp": "bare aiohttp",
    "row": "bare aiohttp, one row on disk",
    "bolt": "bare Bolt, only acks",
    "quorate": "Quorate, durable vote",
    "other": "the other checkout",
}
OTHER_CHECKOUT = os.environ.get("QUORATE_BENCH_AGAINST")
"""The folder of another version of Quorate, to measure in the same rounds."""
_next = 0


@contextmanager
def server(*words: str, checkout: str | None = None) -> Iterator[dict]:
    """Start a server in its own process, and yield the JSON that it prints when it is ready."""
    process = subprocess.Popen(
        [sys.executable, "-m", "tests.bench.servers", *words],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=checkout,
    )  # fmt: skip
    assert process.stdout is not None
    try:
        yield json.loads(process.stdout.readline())
    finally:
        process.kill()
        process.wait()


def load(made: dict, **order: object) -> dict[str, float]:
    """Run the load generator against a server and return its figures. No click is ever repeated."""
    global _next  # noqa: PLW0603  a click's number is never used twice in one run
    count = int(str(order["count"]))
    options = {
        "port": made["port"],
        "people": PEOPLE,
        "decision": made["decision"],
        "secret": SECRET,
        "first": _next,
        **order,
    }
    _next += count + 1000
    process = subprocess.run(
        [sys.executable, "-m", "tests.bench.load", json.dumps(options)], capture_output=True, text=True, check=True
    )
    return json.loads(process.stdout)


def _print_row(name: str, figures: list[dict[str, float]]) -> None:
    median = {key: statistics.median(f[key] for f in figures) for key in figures[0]}
    print(
        f"  {name:<34}{median['a_second']:>8.0f}/s  median {median['median_ms']:>8.2f} ms  p99 {median['p99_ms']:>8.2f} ms"
        f"  last {median['last_ms']:>8.1f} ms  refused or failed {sum(f['wrong'] for f in figures):.0f}",
        flush=True,
    )


def _format_verdict(is_met: bool) -> str:  # noqa: FBT001
    return "met" if is_met else "NOT MET"


def _measure(slack: str, baselines: dict[str, dict], **order: object) -> dict[str, list[dict[str, float]]]:
    """Load each server in turn, for several rounds, so that a slow minute of the machine affects them all.

    Quorate starts afresh, with a new vote, for each measurement. Otherwise its members would have changed their votes
    thousands of times, and its outbox would still be using the processor while the baselines were measured.
    """
    checkouts = {"quorate": None} | ({"other": OTHER_CHECKOUT} if OTHER_CHECKOUT else {})
    results: dict[str, list[dict[str, float]]] = {kind: [] for kind in (*baselines, *checkouts)}
    for _ in range(ROUNDS):
        for kind, baseline in baselines.items():
            results[kind].append(load(baseline, **order))
        for kind, checkout in checkouts.items():
            with server("quorate", "0", slack, checkout=checkout) as quorate:
                results[kind].append(load(quorate, **order))
    for kind, figures in results.items():
        _print_row(_NAMES[kind], figures)
    return results


def _compare_with_bolt(results: dict[str, list[dict[str, float]]], figure: str) -> tuple[float, str]:
    """Return the median ratio of Quorate's figure to bare Bolt's in the same round, and the ratios as text."""
    ratios = [ours[figure] / bolts[figure] for ours, bolts in zip(results["quorate"], results["bolt"], strict=True)]
    median = statistics.median(ratios)
    return median, f"{median:.2f} (rounds {', '.join(f'{ratio:.2f}' for ratio in ratios)})"


def compare() -> None:
    """Print each figure beside its baselines, and whether it meets its guard."""
    with ExitStack() as stack:
        slack = stack.enter_context(server("slack", "0"))["url"]
        baselines = {kind: stack.enter_context(server(kind, "0", slack)) for kind in ("aiohttp", "row", "bolt")}
        for at_once, count in ((1, 600), (16, 3000), (64, 3000)):
            print(f"\n{at_once} at once, medians of {ROUNDS} rounds")
            results = _measure(slack, baselines, kind="closed", at_once=at_once, count=count)
            ratio, text = _compare_with_bolt(results, "a_second")
            guard = f", at least {MIN_SHARE}: {_format_verdict(ratio >= MIN_SHARE)}" if at_once > 1 else ""
            print(f"  Quorate / bare Bolt: {text}{guard}")
        print("\n200 a second, steady")
        ratio, text = _compare_with_bolt(_measure(slack, baselines, kind="open", a_second=200, count=2000), "p99_ms")
        print(f"  p99, Quorate / bare Bolt: {text}, at most {MAX_P99_RATIO}: {_format_verdict(ratio <= MAX_P99_RATIO)}")
        print("\n500 simultaneous votes")
        results = _measure(slack, {"bolt": baselines["bolt"]}, kind="burst", count=500)
        last = statistics.median(figures["last_ms"] for figures in results["quorate"])
        print(f"  last answer: {last:.0f} ms, at most {MAX_BURST_MS}: {_format_verdict(last <= MAX_BURST_MS)}")


def while_files() -> None:
    """Print vote latency with and without files being rendered, on one server that renders in some rounds."""
    cases = {"no files": None, "a file each second": ".", "one after the other": ""}
    results: dict[str, list[dict[str, float]]] = {name: [] for name in cases}
    with ExitStack() as stack:
        pauses = Path(stack.enter_context(TemporaryDirectory())) / "pauses"
        slack = stack.enter_context(server("slack", "0"))["url"]
        target = stack.enter_context(server("drawing", str(pauses), slack))
        for _ in range(2 * ROUNDS):
            for name, pause in cases.items():
                if pause is not None:
                    pauses.write_text(pause, "utf-8")
                results[name].append(load(target, kind="open", a_second=50, count=500))
                pauses.unlink(missing_ok=True)
    print("\nQuorate, 50 votes a second, while minutes of 20 pages are written as Word and PDF")
    for name, figures in results.items():
        _print_row(name, figures)


def slow_slack() -> None:
    """Print how much vote throughput falls when Slack takes 80 ms to respond."""
    with ExitStack() as stack:
        servers = {}
        for name, delay in (("0 ms", "0"), ("80 ms", "0.08")):
            slack = stack.enter_context(server("slack", delay))["url"]
            servers[name] = stack.enter_context(server("quorate", "0", slack))
        print("\nQuorate, 16 at once, while Slack takes so long to answer")
        results: dict[str, list[dict[str, float]]] = {name: [] for name in servers}
        for _ in range(ROUNDS):
            for name, target in servers.items():
                results[name].append(load(target, kind="closed", at_once=16, count=3000))
        for name, figures in results.items():
            _print_row(name, figures)
        pairs = [a["a_second"] / b["a_second"] for a, b in zip(results["80 ms"], results["0 ms"], strict=True)]
        print(f"  kept: {statistics.median(pairs):.2f} (goal 0.90)")
