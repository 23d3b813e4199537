"""The entry point of `make bench`, which runs every benchmark. `make bench BENCH=votes` runs one."""

import sys

from tests.bench import (
    brisk_meeting,
    corrections,
    crowd,
    documents,
    evidence,
    features,
    files,
    large_meeting,
    long_meeting,
    page,
    redraws,
    rules,
    storage,
    sweep,
    votes,
    workspaces,
    years,
)


def _show_storage() -> None:
    for name, rate in storage.run():
        print(f"  {name:<60}{rate:>10.0f}/s")


SECTIONS = {
    "rules": rules.show,
    "storage": _show_storage,
    "votes": votes.compare,
    "slow-slack": votes.slow_slack,
    "votes-and-files": votes.while_files,
    "crowd": crowd.show,
    "redraws": redraws.show,
    "brisk-meeting": brisk_meeting.show,
    "page": page.show,
    "sweep": sweep.show,
    "files": files.show,
    "documents": documents.show,
    "evidence": evidence.show,
    "corrections": corrections.show,
    "long-meeting": long_meeting.show,
    "large-meeting": large_meeting.show,
    "features": features.show,
    "years": years.show,
    "workspaces": workspaces.show,
}


def main() -> None:
    for name in sys.argv[1:] or SECTIONS:
        print(f"== {name}", flush=True)
        SECTIONS[name]()


if __name__ == "__main__":
    main()
