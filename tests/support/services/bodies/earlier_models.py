"""Let made-up terms stand for a model that an earlier release supplied."""

from bot.services.setup import terms_updates
from bot.terms.released_models import hash_model


def mark_released(monkeypatch, data):
    monkeypatch.setattr(terms_updates, "RELEASED_MODELS", terms_updates.RELEASED_MODELS | {hash_model(data)})
    return data
