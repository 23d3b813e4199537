"""Answer the forms at random. The questions are listed from the forms, so a new one is covered without being named."""

import json
from functools import cache
from itertools import combinations
from random import Random

from bot.rules.editing.edit import TOPICS, list_unset
from bot.rules.editing.history import ORIGINAL, list_form, load_history, save_answers
from bot.rules.editing.questions import CLAUSE, KEEP, OTHER, SHARE, UnfitAnswerError
from bot.terms.reading import MODELS
from tests.support.rules.editing.editing import load

STARTS = (*MODELS, "nothing")
FORMS = [topic for topic in TOPICS if topic != "left"]
PRACTICES = (
    "Chair / North\nNurse / North\nGP / South\nManager / South\nPartner / East\nPharmacist / West\nDentist / Bay"
)
ADDING = {"confirmed": ("unchecked", "words"), "business": ("classes", "name")}
"""The forms that add an entry, each with the list that it joins and the question that is cleared to remove it."""
TYPED = {
    "amount": ("5000",),
    "limit": ("1000", "20000"),
    "currency": ("EUR", "GBP"),
    "name": ("Changing the constitution",),
    "holidays": ("Scotland", "Wales"),
    "time_zone": ("Europe/Dublin", "Europe/London"),
    "words": ("Any lease needs the diocese’s consent.",),
    CLAUSE: ("99.1",),
}
"""Sample answers to typed questions, by name. A number that is not listed is small."""


def list_samples(question):
    """Return the answers to try, other than the one that the form shows."""
    stem, lines = question.name.partition(".")[0], question.value.splitlines()
    if question.kind == "choice":
        samples = question.options
    elif question.kind == "several":
        ticked = set(question.value.split(","))
        samples = [",".join(name for name in question.options if name in ticked ^ {one}) for one in question.options]
    elif question.unit == SHARE:
        samples = ("80%", "5/6")
    elif stem in TYPED:
        samples = ("", *TYPED[stem])
    elif question.kind == "number":
        samples = ("", "2", "5")
    else:
        assert stem in ("voters", "voteless", "attendees"), f"Add sample answers for {question.name} to TYPED."
        samples = ["\n".join(lines[:-1]), "\n".join([*lines, f"New {stem}"]), "\n".join([*lines[:-1], "2 x Grower"])]
        samples += [PRACTICES] if stem == "voters" else []
    return [sample for sample in dict.fromkeys(samples) if sample != question.value]


def list_changes(history):
    """Return every way to change one answer, as a topic, a question's name and its new answer."""
    return [
        (topic, question.name, sample)
        for topic in FORMS
        for question in list_form(history, topic)
        for sample in list_samples(question)
    ]


def show(history, topic):
    return {question.name: question.value for question in list_form(history, topic)}


def submit(history, topic, answers):
    """Save a whole form, and store and load the history as a draft does."""
    saved = save_answers(history, topic, show(history, topic) | answers)
    return load_history(json.loads(json.dumps(saved.dump(), sort_keys=True)), saved.current)


def complete(history, topic, answers, random):
    """Save a form, answering any other question that it asks for. Return the answers too, or None if it is refused."""
    answers, fixed, questions = dict(answers), set(answers), {row.name: row for row in list_form(history, topic)}
    answers |= {questions[name].follows: OTHER for name in fixed if name in questions and questions[name].follows}
    for _ in range(8):
        try:
            return submit(history, topic, answers), answers
        except UnfitAnswerError as error:
            samples = [] if error.name in fixed else list(filter(None, list_samples(questions[error.name])))
            if not samples:
                break
            answers[error.name] = random.choice(samples)
    return None


def go_back(history, topic, names, first):
    """Give some questions their first answers again."""
    typed = (question.name for question in list_form(history, topic) if question.follows in names)
    answers = {name: ORIGINAL if first[name] == KEEP else first[name] for name in (*names, *typed)}
    return submit(history, topic, answers)


@cache
def start(name):
    """Return the history of a draft whose required questions have been answered."""
    history, random = load_history({}, load(name)), Random(name)
    usual = {
        "members": {"voters": "Chair\nTreasurer\n6 x Member"},
        "quorum": {"share": "half"},
        "majority": {"share": "majority"},
    }
    for topic in list_unset(history.current.data):
        blank = {question for question, value in show(history, topic).items() if topic == "members" or not value}
        answers = {question: value for question, value in usual.get(topic, {}).items() if question in blank}
        history, _ = complete(history, topic, answers, random)
    return history


def choose_pairs(changes, seed):
    """Return a pair of changes for every two questions, in a random order."""
    random, by_question = Random(seed), {}
    for change in (change for change in changes if change[1] != CLAUSE):
        by_question.setdefault(change[:2], []).append(change)
    pairs = [random.sample([*map(random.choice, two)], 2) for two in combinations(by_question.values(), 2)]
    return random.sample(pairs, len(pairs))
