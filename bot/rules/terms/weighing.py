"""Where the votes of a body have a weight, a rule that counts votes weighs them, unless it says otherwise."""

from __future__ import annotations

from bot.rules.facts.sets import is_of_heads
from bot.rules.schema.form import TermsForm
from bot.rules.schema.rule_slots import ConditionForm, QuorumForm, RuleForm
from bot.rules.schema.slots import ClassForm
from bot.rules.terms.checking_rules import parts_of


def weighed(form: TermsForm) -> TermsForm:
    """The terms with the weight of the body's votes written into every rule that it holds for.

    It holds for no rule that names a weight itself: what such a rule does not weigh, it counts one each. Nor for a
    class of which the body confirms how many votes carry it: that number is of members.
    """
    by = form.ballots.by
    if by is None:
        return form
    asked = {blank.confirms for blank in form.blanks}
    confirmed = [kind.vote for kind in form.classes if kind.id in asked]
    homes = form.ballots.unit == "organisation"

    def rule(one: RuleForm) -> RuleForm:
        return one if _names_a_weight(one.rule) else one.model_copy(update={"rule": _with(one.rule, by, homes=homes)})

    def quorum(one: QuorumForm | None) -> QuorumForm | None:
        if one is None or one.fallback is None or one.fallback.vote is None:
            return one
        fallback = one.fallback.model_copy(update={"vote": rule(one.fallback.vote)})
        return one.model_copy(update={"fallback": fallback})

    def votes(kind: ClassForm) -> dict[str, object]:
        if kind.vote in confirmed:
            return {}
        elsewhere = {channel: rule(one) for channel, one in kind.vote_by_channel.items()}
        return {"vote": rule(kind.vote), "vote_by_channel": elsewhere}

    classes = tuple(one.model_copy(update={**votes(one), "quorum": quorum(one.quorum)}) for one in form.classes)
    channels = {name: one.model_copy(update={"quorum": quorum(one.quorum)}) for name, one in form.channels.items()}
    return form.model_copy(update={"classes": classes, "channels": channels, "quorum": quorum(form.quorum)})


def _names_a_weight(form: ConditionForm) -> bool:
    return form.by is not None or any(_names_a_weight(part) for _, part in parts_of(form))


def _with(form: ConditionForm, by: str, *, homes: bool) -> ConditionForm:
    """The condition with this weight wherever votes are compared. `homes`: it is organisations that have the votes.

    "Two members of this class" are members; and of organisations the heads weigh nothing.
    """
    if form.count is None:
        parts = {"all_": form.all_, "any_": form.any_}
        several = {name: tuple(_with(one, by, homes=homes) for one in some) for name, some in parts.items() if some}
        inner = {} if form.not_ is None else {"not_": _with(form.not_, by, homes=homes)}
        return form.model_copy(update={**several, **inner})
    who = form.who
    certain_members = who is not None and bool(who.office or who.classes or who.organisations or who.seats)
    heads = is_of_heads(form.count) or (homes and form.of is not None and is_of_heads(form.of))
    if heads or form.each or form.each_organisation_at_most or (certain_members and form.of is None):
        return form
    return form.model_copy(update={"by": by})
