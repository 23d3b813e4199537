"""Measure the time and memory needed to verify a large audit log, built by repeating one scenario."""

import asyncio
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from bot.evidence.bundle import Export, export
from bot.evidence.one_file import verifier
from tests.support.evidence import tampering
from tests.support.evidence.story import played
from tests.support.services.settled import settled

SIZES = (25_000, 50_000, 100_000)
_MEASURE_SCRIPT = """
import resource, subprocess, sys
done = subprocess.run([sys.executable, *sys.argv[1:]], capture_output=True, text=True, check=True)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss, done.stdout.splitlines()[1], sep="|")
"""
"""A script that runs a command and prints its CPU time and peak memory.

It is a separate, small process because a child's peak memory includes what its parent used when it started the child.
"""


def show() -> None:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        log, files = asyncio.run(_export_scenario(folder))
        program = folder / "verify.py"
        program.write_text(verifier(), encoding="utf-8")
        for size in SIZES:
            bundle = folder / f"{size}.zip"
            bundle.write_bytes(tampering.packed(*_grow_log(log, files, size)).getvalue())
            command = [sys.executable, "-c", _MEASURE_SCRIPT, str(program), str(bundle)]
            seconds, peak_kib, summary = subprocess.run(
                command, capture_output=True, text=True, check=True
            ).stdout.split("|")
            print(
                f"  {size:>8} entries {float(seconds):>6.1f} s {int(peak_kib) // 1024:>5} MB   {summary.strip()}",
                flush=True,
            )


async def _export_scenario(folder: Path):
    async with settled("sqlite", folder) as world:
        await played(world)
        return tampering.read(await world.ask(export, Export, body="cluster", folder=folder))


def _grow_log(log, files, size):
    """Return a log of about `size` entries and its files, made by repeating `log` with new decision IDs."""
    electorates = tampering.lines(files, "electorates.jsonl")
    decisions = [electorate["decision"] for electorate in electorates]
    entries, copies, original = [], [], json.dumps(log)
    for copy in range(-(-size // len(log))):
        text = original
        for ident in decisions:
            text = text.replace(ident, f"{ident}-{copy}")
        entries += json.loads(text)
        copies += [{**electorate, "decision": f"{electorate['decision']}-{copy}"} for electorate in electorates]
    trimmed = [
        {**entry, "at": log[0]["at"]} for entry in entries[:size] if entry["type"] != "slack:checkpoint:witnessed"
    ]
    files = {**files, "electorates.jsonl": tampering.joined(copies), "checkpoints.txt": b""}
    return tampering.chained(trimmed), files
