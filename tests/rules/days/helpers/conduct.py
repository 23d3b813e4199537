def said(finding):
    """The code of a refusal, or None when the act is in order."""
    assert finding.met is (finding.code == "in-order")
    return None if finding.met else finding.code
