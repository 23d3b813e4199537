"""Let made-up terms stand for a model that an earlier release supplied."""

from __future__ import annotations

from bot.services.setup import offers
from bot.terms.released_models import hash_model


def mark_released(monkeypatch, data):
    monkeypatch.setattr(offers, "RELEASED_MODELS", offers.RELEASED_MODELS | {hash_model(data)})
    return data
