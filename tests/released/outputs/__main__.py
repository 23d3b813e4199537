"""Records the samples of the release that `bot` is imported from. See README.md."""

from __future__ import annotations

import argparse
import tempfile
from functools import partial
from pathlib import Path

from . import commands
from .samples import write_samples


def record_vocabulary(_folder, database):
    from . import vocabulary  # 066c955 has no documents

    return vocabulary.record_vocabulary(vocabulary.read_briefs(database))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", type=Path, help="a new folder for the samples")
    parser.add_argument("--first-release", action="store_true", help="record 066c955, which has no documents")
    args = parser.parse_args()
    args.out.mkdir()
    jobs = {"commands": partial(commands.record_commands, is_first_release=args.first_release)}
    if not args.first_release:
        jobs |= {"vocabulary": record_vocabulary, "files": commands.record_files}
    for name, record in jobs.items():
        with tempfile.TemporaryDirectory() as folder:
            database = commands.open_database(Path(folder), "0025" if args.first_release else "0062")
            write_samples(args.out / f"{name}.txt", record(Path(folder), database))


if __name__ == "__main__":
    main()
