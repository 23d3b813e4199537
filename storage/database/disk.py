"""Free space on the disk that holds a SQLite database."""

import shutil
from pathlib import Path

from sqlalchemy import URL

MIN_FREE_BYTES = 256 * 1024
"""Below this the disk counts as full. One vote can add about 100 kB to the write-ahead log."""


def get_free_bytes(url: URL) -> int | None:
    """Return the free space for a SQLite file, which need not exist yet. A PostgreSQL server's disk is not visible."""
    if url.get_backend_name() != "sqlite":
        return None
    return shutil.disk_usage(Path(str(url.database)).resolve().parent).free


def is_disk_full(url: URL) -> bool:
    free = get_free_bytes(url)
    return free is not None and free < MIN_FREE_BYTES
