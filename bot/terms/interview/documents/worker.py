"""The process that `read_in_background` starts. It reads a file from standard input, and writes JSON or a refusal."""

import os
import resource
import sys
from contextlib import suppress

from bot.terms.interview.documents.paragraphs import MAX_MEMORY_BYTES, MAX_SECONDS, UnreadableDocumentError
from bot.terms.interview.documents.read import read_document


def main() -> None:
    os.nice(10)
    # The limit on CPU time ends this process even if the application has stopped.
    for kind, limit in (
        (resource.RLIMIT_CORE, 0),
        (resource.RLIMIT_CPU, MAX_SECONDS),
        (resource.RLIMIT_AS, MAX_MEMORY_BYTES),
    ):
        with suppress(ValueError, OSError):  # The limit is already lower, or is one that macOS doesn't support.
            resource.setrlimit(kind, (limit, limit))
    try:
        answer = read_document(sys.stdin.buffer.read(), "").model_dump_json()
    except UnreadableDocumentError as error:
        answer = error.code
    sys.stdout.buffer.write(answer.encode())


if __name__ == "__main__":
    main()
