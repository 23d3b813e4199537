"""Helpers for testing the pytest plugins and make targets on a small suite."""

import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).parents[2]


def write_suite(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def read_make_command(target, *variables):
    """Return the arguments that a make target gives pytest."""
    environment = {"PATH": os.environ["PATH"]}  # without the variables of a make that is running this test
    script = subprocess.check_output(["make", "--dry-run", target, *variables], cwd=ROOT, env=environment, text=True)
    return script.rpartition("-m pytest")[2]
