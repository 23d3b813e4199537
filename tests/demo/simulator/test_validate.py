"""`blocks.validate` answers as https://docs.slack.dev/reference/methods/blocks.validate says."""

import json

import pytest

from tests.demo.simulator.conftest import refused, section


def wrap(argument, blocks):
    payloads = {"blocks": blocks, "message": {"blocks": blocks}, "view": {"type": "home", "blocks": blocks}}
    return {argument: json.dumps(payloads[argument])}


@pytest.mark.parametrize(
    ("argument", "pointer"),
    [("blocks", "/0/text/type"), ("message", "/blocks/0/text/type"), ("view", "/blocks/0/text/type")],
)
async def test_each_type_of_payload_is_accepted_or_refused_with_a_pointer(slack, argument, pointer):
    assert (await slack.api_call("blocks.validate", data=wrap(argument, [section()]))).data == {"ok": True}
    wrong = {"type": "section", "text": {"type": "invalid", "text": "Hello"}}
    code, answer = await refused(slack.api_call("blocks.validate", data=wrap(argument, [wrong])))
    assert code == f"invalid_{argument}"
    assert [(error["code"], error["pointer"]) for error in answer["errors"]] == [("failed_constraint", pointer)]


@pytest.mark.parametrize("data", [{}, wrap("blocks", []) | wrap("view", []), {"view": "{"}])
async def test_exactly_one_argument_of_valid_json_is_needed(slack, data):
    assert (await refused(slack.api_call("blocks.validate", data=data)))[0] == "invalid_arguments"
