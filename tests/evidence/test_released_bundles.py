"""An auditor's file that a released version exported still passes today's verifier."""

import io

import pytest

from bot.cli.command import main
from bot.evidence.verifier.main import verify
from tests.storage.released.kept import get_bundle, upgraded
from tests.support.evidence import tampering


@pytest.mark.parametrize(
    ("release", "body", "entries", "checkpoints", "has_missing_text"),
    [
        ("0062", "cluster", 184, 16, False),
        ("0062", "valley", 160, 17, True),
        ("0085", "cluster", 187, 16, False),
        ("0085", "valley", 174, 18, False),
        ("0110", "cluster", 189, 16, False),
        ("0110", "valley", 175, 18, False),
        ("0130", "cluster", 189, 16, False),
        ("0130", "valley", 175, 18, False),
        ("0139", "cluster", 189, 16, False),
        ("0139", "valley", 175, 18, False),
        ("0144", "cluster", 189, 16, False),
        ("0144", "valley", 175, 18, False),
        ("0147", "cluster", 189, 16, False),
        ("0147", "valley", 175, 18, False),
        ("0169", "cluster", 188, 16, False),
        ("0169", "valley", 175, 18, False),
    ],
)
def test_a_released_bundle_gets_the_verdict_that_its_own_verifier_gave(
    *, release, body, entries, checkpoints, has_missing_text, capsys
):
    bundle = get_bundle(release, body)
    code = tampering.read(bundle)[1]["checkpoints.txt"].decode().splitlines()[-1].split()[2]
    assert main(["verify", str(bundle), "--words", code]) == 0
    output = capsys.readouterr().out
    assert output.splitlines()[:2] == [
        f"{entries} entries, in order, none missing or changed. {checkpoints} of {checkpoints} checkpoints agree.",
        "5 decisions counted again from votes and terms: all as announced.",
    ]
    assert f"The words {code} fit this record." in output
    assert ("Not checked: 1 missing text" in output) == has_missing_text


@pytest.mark.parametrize("release", ["0062", "0085", "0110", "0130", "0139", "0144", "0147", "0169"])
def test_an_erasure_by_a_released_version_does_not_excuse_a_later_missing_text(release):
    log, files = tampering.read(get_bundle(release, "valley"))
    erased_at = max(entry["seq"] for entry in log if entry["type"].endswith(":record:erased"))
    texts = tampering.lines(files, "texts.jsonl")
    marks = {text["commitment"] for text in texts}
    entry, mark = next(
        (entry, value)
        for entry in log[erased_at + 1 :]
        for value in entry["data"].values()
        if isinstance(value, str) and value in marks and ":paper:" not in entry["type"]
    )
    files["texts.jsonl"] = tampering.joined(text for text in texts if text["commitment"] != mark)
    output = io.StringIO()
    assert verify(tampering.packed(log, files), (), None, (), output) == 2
    assert f"A text of entry {entry['seq'] + 1} is missing" in output.getvalue()


@pytest.mark.e2e
@pytest.mark.parametrize("release", ["0062", "0085", "0110", "0130", "0139", "0144", "0147", "0169"])
def test_an_export_after_the_upgrade_continues_the_released_bundle(release, tmp_path, capsys):
    url, earlier = upgraded(release, "sqlite", tmp_path), get_bundle(release, "cluster")
    assert main(["export", "--body", "cluster", "--out", str(tmp_path), "--database", url]) == 0
    (bundle,) = tmp_path.glob("*-evidence.zip")
    assert main(["verify", str(bundle), "--against", str(earlier)]) == 0
    assert f"It begins with everything that stands in {earlier.name}." in capsys.readouterr().out
