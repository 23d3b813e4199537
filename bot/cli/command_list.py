"""The list of commands in `quorate --help`, grouped by task. argparse can only list them under one heading."""

from __future__ import annotations

_GROUPS = {
    "try it": {
        "demo": "run the bot in a demo workspace on this machine",
    },
    "write and test terms of reference": {
        "new-terms": "create terms of reference and cases by answering questions",
        "lint": "check terms of reference for mistakes",
        "check": "run cases against terms of reference",
        "replay": "recount a committee's past decisions under draft rules",
        "schema": "print the JSON Schema for terms of reference",
    },
    "set up and run": {
        "manifest": "print the Slack app's manifest",
        "serve": "connect to Slack, using settings from the environment",
        "doctor": "check the settings, Slack, database, disk, mail and site",
        "adopt": "set up committees and their members from a file",
        "letterhead": "use a committee's own letterhead",
    },
    "read and share the record": {
        "explain": "explain a decision or case, clause by clause",
        "whatif": "show a decision or case with different votes",
        "file": "save a committee's document, such as minutes",
        "publish": "build a committee's public pages as a static site",
        "export": "export a committee's record for an auditor",
        "verify": "check the audit log and every result, or an evidence file",
    },
    "look after the data": {
        "backup": "back up the database, even while Quorate is running",
        "restore": "restore a backup, and tell people what was lost",
        "migrate": "upgrade the database to this version",
        "copy": "move a SQLite database to PostgreSQL, and verify the copy",
        "erase": "permanently erase text or a person's data from a record",
    },
}


def format_commands() -> str:
    sections = []
    for task, commands in _GROUPS.items():
        lines = [f"  {name:<12}{summary}" for name, summary in commands.items()]
        sections.append("\n".join([f"{task}:", *lines]))
    return "\n\n".join(sections)
