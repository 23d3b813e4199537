"""Answer the question that a reviewer was sent about two matters."""

from bot.services.decisions.opening import AnswerMatterQuestion, MatterQuestionAnswered, answer_matter_question


async def confirm_same(world) -> None:
    """Have the person who was last asked press *Same matter*."""
    message = (await world.parcels("matter-question"))[-1]
    question = message["data"]["question"]
    answer = await world.do(answer_matter_question, AnswerMatterQuestion, message["to"], question=question, same=True)
    assert isinstance(answer, MatterQuestionAnswered), answer
