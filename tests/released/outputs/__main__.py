"""Records the samples of the release that `bot` is imported from. See README.md."""

import argparse
import tempfile
from pathlib import Path

from . import commands, vocabulary
from .samples import write_samples


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", type=Path, help="a new folder for the samples")
    args = parser.parse_args()
    args.out.mkdir()
    jobs = {
        "commands": commands.record_commands,
        "vocabulary": lambda _folder, database: vocabulary.record_vocabulary(vocabulary.read_briefs(database)),
        "files": commands.record_files,
    }
    for name, record in jobs.items():
        with tempfile.TemporaryDirectory() as folder:
            database = commands.open_database(Path(folder))
            write_samples(args.out / f"{name}.txt", record(Path(folder), database))


if __name__ == "__main__":
    main()
