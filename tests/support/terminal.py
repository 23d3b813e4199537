from tests.support.commands import ROOT

OWN = ROOT / "tests/rules/example/bodies.yaml"


def own_file(tmp_path, **changes):
    terms = OWN.with_name("allotments.yaml")
    text = OWN.read_text(encoding="utf-8").replace("terms: allotments.yaml", f"terms: {terms}")
    for old, new in changes.items():
        assert old in text
        text = text.replace(old, new, 1)
    path = tmp_path / "own.yaml"
    path.write_text(text, encoding="utf-8")
    return str(path)
