from bot.rules.engine.decide import decide
from tests.support.rules.bodies import (
    AGAINST,
    FOR,
    finding,
    record,
    votes,
)
from tests.support.rules.proof.small import body, ready

NO_SUM = {"base": 0, "share": "", "exact": "", "of": ""}
THREE_TO_ONE = votes(s1=FOR, s2=FOR, s3=FOR, s4=AGAINST)


def told(code, vote=None, quorum=None, cast=THREE_TO_ONE, size=4, **slots):
    more = {} if vote is None else {"vote": vote}
    outcome = decide(ready(body(size, quorum=quorum, **more, **slots)), record(ballots=cast))
    one = finding(outcome, code)
    assert one.clause == "1"
    return one.met, dict(one.facts)


BLANK = [{"name": "least", "clause": "2", "kind": "number", "question": "How many?"}]
