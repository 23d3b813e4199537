"""Submit the forms for new business, and answer their questions truthfully."""

from collections import defaultdict

from bot.services.checks.fields import FieldErrors
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.opening import AnswerMatterQuestion, Opened, answer_matter_question
from storage.facts.matter_questions import MatterQuestion
from tests.model.database import Database

STOCK_TITLE = "Community nursing"
STOCK_TEXT = "That recommendation {} in the attached report be approved."


class Clerk:
    """Types each form, and remembers which of the model's matters it was about. Quorate sees only the words."""

    def __init__(self, database: Database, body: str) -> None:
        self.database = database
        self.body = body
        self.uses_stock_words = False
        self.questions_answered = 0
        self._names: dict[str, str] = {}  # by the ID of Quorate's matter
        self._texts: dict[str, dict[str, str]] = defaultdict(dict)

    def get_name(self, occasion) -> str:
        """Return the model's name for the matter of a decision or agenda item."""
        return self._names.get(occasion.matter, occasion.title)

    def submit(self, service, command_class, by: str, answer: str, replaced: str = "", /, **fields):
        """Submit a form whose title names its matter. `answer` is about that matter: any other is different.

        `replaced` is the ID of the decision that it replaces, in case the form asks.
        """
        name = fields["title"]
        if self.uses_stock_words:
            fields = self._reword(name, fields)
        answers = {}
        while True:
            response = self.database.run(service, command_class, by, can_ask=True, same_matter=answers, **fields)
            errors = response.errors if isinstance(response, FieldErrors) else {}
            asked = {field.removeprefix("same.") for field in errors if field.startswith("same.")} - answers.keys()
            if not asked:
                break
            self.questions_answered += len(asked)
            known = {matter: answer for matter, other in self._names.items() if other == name}
            for field, question in errors.items():
                if replaced and question.code == "replaced-unanswered":
                    known[field.removeprefix("same.")] = self._choose_version(replaced, question.facts["ids"])
            answers = answers | {question: known.get(question, "different") for question in sorted(asked)}
        if self.uses_stock_words:
            response = self._review_answers(response)
        self._remember(name, response)
        return response

    def _choose_version(self, replaced: str, offered: tuple[str, ...]) -> str:
        """If an attempt to replace a decision failed, the form offers that decision and not the attempt."""
        while replaced not in offered:
            replaced = self.database.read().decision(replaced).again_of
            assert replaced, "The decision to replace was not offered."
        return replaced

    def _reword(self, name: str, fields: dict) -> dict:
        """Give every matter the same title and texts. Texts that differ within one matter still differ."""
        fields = fields | {"title": STOCK_TITLE}
        if "text" in fields:
            texts = self._texts[name]
            fields["text"] = texts.setdefault(fields["text"], STOCK_TEXT.format(len(texts) + 1))
        return fields

    def _review_answers(self, response):
        """Have each reviewer agree that the matters differ. That takes any chair's action which was held for it."""
        before = {decision.id for decision in self.database.read().decisions(body=self.body)}
        while questions := self.database.read().open_matter_questions(self.body):
            question = questions[0]
            self.database.run(
                answer_matter_question, AnswerMatterQuestion, question.asked, question=question.id, same=False
            )
            assert self.database.read().get(MatterQuestion, question.id).answered_at, "The review was refused."
        if not isinstance(response, ActionHeld):
            return response
        (action,) = (
            decision for decision in self.database.read().decisions(body=self.body) if decision.id not in before
        )
        return Opened(decision=action.id, ref=action.ref, title=action.title, closes_at="")

    def _remember(self, name: str, response) -> None:
        tx = self.database.read()
        occasion = tx.decision(getattr(response, "decision", "")) or tx.item(getattr(response, "item", ""))
        if occasion is not None:
            assert self._names.setdefault(occasion.matter, name) == name, "Two matters were joined."
