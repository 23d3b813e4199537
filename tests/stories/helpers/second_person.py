from tests.support.stories.body_set_up import shown
from tests.support.stories.forms import list_fields, submit
from tests.support.stories.hall import CHAIR, read_document
from tests.support.waiting import LoopLimit


async def answer_examples(workspace, judge=read_document):
    """Answer every page of examples, and return their questions."""
    questions = []
    limit = LoopLimit()
    while shown(workspace, CHAIR)[0] == "setup.examples":
        limit.count_turn()
        _, blocks = shown(workspace, CHAIR)
        assert "initial_option" not in blocks
        assert "Quorate’s answer:" not in blocks
        asked = {name: block["label"]["text"] for name, block in list_fields(workspace, CHAIR).items()}
        questions += asked.values()
        await submit(workspace, CHAIR, **{name: "yes" if judge(text) else "no" for name, text in asked.items()})
    return questions
