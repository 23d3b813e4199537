"""Reads and writes a file of samples: sections of lines, each under a line that starts with `## `."""

from pathlib import Path

RELEASE = Path(__file__).parent / "0.8.0"


def write_samples(path, samples):
    sections = ("\n".join((f"## {name}", *lines)) for name, lines in samples.items())
    path.write_text("\n\n".join(sections) + "\n", encoding="utf-8")


def read_samples(name):
    sections = (RELEASE / f"{name}.txt").read_text("utf-8").removeprefix("## ").rstrip("\n").split("\n\n## ")
    return {heading: lines for heading, *lines in (section.split("\n") for section in sections)}
