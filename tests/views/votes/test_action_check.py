"""The check before a chair's action says who must sign."""

import pytest

from bot.services.decisions.opening import ActionChecked
from bot.text import words
from bot.views.votes.chairs_action import render_check
from tests.support.views.reading import read


@pytest.mark.parametrize(
    ("signatories", "line"), [(("Ann", "Bob"), "Ann or Bob must sign."), ((), "It needs a signature, and there is no")]
)
def test_a_missing_signatory_does_not_read_as_no_need_to_sign(signatories, line):
    checked = ActionChecked(
        request="r1",
        person="U01",
        form={},
        title="Locum",
        amount_pence=240_000,
        is_held=False,
        needs_signature=True,
        signatories=signatories,
        withdraws="",
    )
    assert line in "\n".join(read(render_check(checked, words(), about="r1")["blocks"]))
