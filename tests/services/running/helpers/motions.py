from bot.text import words


def wrong(answer):
    """By field; each can be said in both languages."""
    errors = getattr(answer, "errors", {})
    assert errors or hasattr(answer, "ref"), answer
    assert all(words().finding(one, None) != words("cy").finding(one, None) for one in errors.values())
    return {field: one.code for field, one in errors.items()}
