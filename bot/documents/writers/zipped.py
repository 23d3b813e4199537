"""Zips files reproducibly: the same files always give the same bytes."""

import io
import zipfile

EPOCH = (1980, 1, 1, 0, 0, 0)
"""The timestamp of every entry. The real time would make each zip different."""


def packed(files: dict[str, bytes]) -> bytes:
    """Return a zip of the files, which are keyed by name."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name, EPOCH), data, zipfile.ZIP_DEFLATED)
    return out.getvalue()
