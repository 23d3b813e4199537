"""A damaged or hostile evidence file gets a verdict, without a traceback and without being read to its end."""

import hashlib
import io
import random
import zipfile

import pytest

from bot.evidence.verifier.limits import MAX_LINE_BYTES, Zipped
from bot.evidence.verifier.main import verify
from storage.canonical import canonical
from tests.storage.released.kept import get_bundle
from tests.support.evidence import tampering

CLUSTER = get_bundle("0062", "cluster")


def changed(parts, method=zipfile.ZIP_DEFLATED):
    """Return a released bundle with some parts replaced."""
    made = io.BytesIO()
    with zipfile.ZipFile(CLUSTER) as source, zipfile.ZipFile(made, "w", method) as target:
        for name, data in ({name: source.read(name) for name in source.namelist()} | parts).items():
            target.writestr(name, data)
    return made


def judged(bundle):
    output = io.StringIO()
    status = verify(bundle, (), None, (), output)
    return status, output.getvalue().encode().decode()


@pytest.mark.parametrize(
    ("part", "piece", "times", "status", "reason"),
    [
        ("events.jsonl", b"a", MAX_LINE_BYTES + 100_000, 3, "Line 1 of events.jsonl is longer than the limit of 8 MB."),
        ("words.txt", b"a\n", MAX_LINE_BYTES // 2 + 1, 3, "words.txt is longer than the limit of 8 MB."),
        ("texts.jsonl", b"{},", 600_000, 3, "more than the limit of 1,000,000 values"),
        ("events.jsonl", b"{}\n", 20_000_000, 3, "MB, the limit for its size"),
        ("events.jsonl", b"[" + b"0," * 400_000 + b"0]\n", 10, 3, "Its log needs more than"),
        ("events.jsonl", b"{}\n", 2_000_000, 2, "Checking stopped after 1,000 faults."),
        ("texts.jsonl", b"{}\n", 2_000_000, 2, "Checking stopped after 1,000 faults."),
        ("checkpoints.txt", b"0 a b\n", 2_000_000, 2, "Checking stopped after 1,000 faults."),
        ("electorates.jsonl", b"{}\n", 2_000_000, 3, "lines, the limit for its size"),
        ("texts.jsonl", b'{"words":"\\ud800"}\n', 1, 2, "Words were changed"),
        (f"terms/{hashlib.sha256(b'{').hexdigest()}.json", b"{", 1, 3, "has the wrong form"),
    ],
    ids=range(11),
)
def test_a_part_past_a_limit_ends_the_check(part, piece, times, status, reason):
    ended, output = judged(changed({part: piece * times}))
    assert (ended, reason in output) == (status, True), output
    assert len(output.splitlines()) < 40


def test_a_compressed_entry_with_the_fingerprints_of_very_many_rows_is_read():
    log, _ = tampering.read(CLUSTER)
    draw = random.Random(1)
    rows = {"decisions": {"added": [draw.randbytes(32).hex() for _ in range(130_000)]}}
    log = tampering.chained([*log, {**log[-1], "type": "terminal:record:erased", "data": {}, "rows": rows}])
    lines = [canonical(entry) for entry in log]
    assert len(lines[-1]) > MAX_LINE_BYTES
    status, output = judged(changed({"events.jsonl": b"\n".join(lines)}))
    assert status == 0, output


def test_a_format_whose_size_cannot_be_bounded_is_not_unzipped():
    status, output = judged(changed({}, zipfile.ZIP_BZIP2))
    assert (status, "Use the original file" in output) == (3, True)


def test_an_entry_without_a_type_is_a_fault():
    log, files = tampering.read(CLUSTER)
    del log[-1]["type"]
    status, output = judged(tampering.packed(log, files))
    assert (status, f"Entry {len(log)} lacks what an entry of its type must have." in output) == (2, True)


def test_damage_to_the_compressed_log_is_reported():
    original, draw = CLUSTER.read_bytes(), random.Random(1)
    for _ in range(20):
        at = draw.randrange(100, 5_000)
        assert judged(io.BytesIO(original[:at] + draw.randbytes(8) + original[at + 8 :]))[0] in {2, 3}


def test_long_values_are_kept_compressed_and_come_back_whole():
    values = {"short": "Siân", "long": [["seat", "Siân \ud800"]] * 10_000}
    kept = Zipped(values.items())
    assert dict(kept) == values
    assert len(kept.stored["long"]) < 1_000
