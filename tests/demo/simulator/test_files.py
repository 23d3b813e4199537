"""A file comes in three steps, as in Slack: an address, the bytes, the message."""

import aiohttp
import pytest

from tests.demo.simulator.conftest import refused
from tests.support.simulated import list_dms

DATA = b"%PDF-1.7 minutes"


async def _announced(slack, data=DATA, name="minutes.pdf"):
    made = await slack.files_getUploadURLExternal(filename=name, length=len(data))
    return made["file_id"], made["upload_url"]


async def _uploaded(slack, data=DATA, name="minutes.pdf"):
    ident, url = await _announced(slack, data, name)
    async with aiohttp.ClientSession() as session, session.post(url, data=data) as answer:
        assert answer.status == 200
    return ident


async def test_several_files_make_one_message_and_each_can_be_opened_in_it(r, slack):
    idents = [await _uploaded(slack), await _uploaded(slack, b"PK", "cofnodion.docx")]
    channel = (await slack.conversations_open(users="U0ANN"))["channel"]["id"]
    files = [{"id": idents[0], "title": "Minutes"}, {"id": idents[1], "title": "Cofnodion"}]
    await slack.files_completeUploadExternal(files=files, channel_id=channel, initial_comment="Here they are.")
    (message,) = list_dms(r, "U0ANN")
    assert (message["text"], [one["title"] for one in message["files"]]) == ("Here they are.", ["Minutes", "Cofnodion"])
    async with aiohttp.ClientSession() as session, session.get(message["files"][0]["permalink"]) as opened:
        assert (await opened.read(), opened.content_type) == (DATA, "application/pdf")
    (seen,) = (await slack.conversations_history(channel=channel))["messages"]
    assert [one["id"] for one in seen["files"]] == idents
    assert "metadata" not in seen


async def test_a_file_is_in_no_message_before_its_bytes_are_there_and_in_one_only(r, slack):
    ident, url = await _announced(slack)
    async with aiohttp.ClientSession() as session, session.post(url, data=DATA[1:]) as answer:
        assert answer.status == 400
    share = {"files": [{"id": ident}], "channel_id": "C0OPEN"}
    assert (await refused(slack.files_completeUploadExternal(**share)))[0] == "file_not_found"
    share["files"] = [{"id": await _uploaded(slack)}]
    assert (await refused(slack.files_completeUploadExternal(**share | {"channel_id": "U0ANN"})))[
        0
    ] == "channel_not_found"
    assert (await refused(slack.files_completeUploadExternal(**share | {"channel_id": "C0NOBOT"})))[
        0
    ] == "not_in_channel"
    await slack.files_completeUploadExternal(**share)
    assert (await refused(slack.files_completeUploadExternal(**share)))[0] == "file_not_found"


@pytest.mark.parametrize("kind", ["dropped", "answer_lost"])
async def test_the_weather_reaches_the_upload_too(r, slack, kind):
    ident, url = await _announced(slack)
    r.weather.add(method="upload", kind=kind, count=1)
    async with aiohttp.ClientSession() as session:
        with pytest.raises(aiohttp.ClientError):
            await session.post(url, data=DATA)
    assert (r.stage.files[ident].data == DATA) is (kind == "answer_lost")
