"""The form that terms of reference fill in: one slot for each question that a body's rules must answer."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from bot.rules.facts.record import Channel
from bot.rules.schema.basics import (
    MAX_SEATS,
    Actor,
    Id,
    IdOrBlank,
    Office,
    Positive,
    Said,
    Slot,
    Small,
    VotesOrBlank,
    Weight,
    Words,
)
from bot.rules.schema.period_slots import DiscussionForm, NotAgainForm, NoticeForm, OpenFor
from bot.rules.schema.rule_slots import QuorumForm, RuleForm, WhoForm


class OrganisationForm(Slot):
    """An organisation for which seats speak."""

    id: Id
    title: Words
    weights: dict[Id, Weight] = Field(default_factory=dict)


class EachForm(Slot):
    """One seat for each name that fills a blank. `title`: what one of them is called."""

    blank: Id
    title: Words


class MoreMembersForm(Said):
    """Members whom the body adds to these: each a line of a blank, "title, organisation"."""

    blank: Id


class SeatForm(Slot):
    """A seat of the core membership. `leads`: it casts the vote of this organisation; `each`: there can be several.

    `number`: so many seats that are all alike, "Member 1", "Member 2"; a list of people fills them row by row.
    `chair_of`: it belongs to whoever chairs a body with these terms.
    """

    id: Id
    title: Words
    each: EachForm | None = None
    number: Annotated[int, Field(ge=1, le=MAX_SEATS)] | None = None
    organisations: tuple[IdOrBlank, ...] = ()
    votes: VotesOrBlank = True
    classes: tuple[Id, ...] = ("core",)
    leads: Id | None = None
    chair_of: Id | None = None
    weights: dict[Id, Weight] = Field(default_factory=dict)


class AttendeeForm(Slot):
    """A place in attendance: may see and speak, counts to nothing."""

    id: Id
    title: Words
    organisation: str = ""


class OfficeForm(Said):
    """Which seat holds an office. `apart_from`: held for another organisation than that office."""

    office: Office
    seat: IdOrBlank
    apart_from: Office | None = None


class ConsensusForm(Said):
    """Agreement is sought first; in these channels no vote may be opened before that was tried.

    `block`: a concern is noted and stops nothing; only a member who blocks stands in the way.
    """

    before_a_vote: tuple[Channel, ...] = (Channel.MEETING,)
    block: bool = False


class SilenceForm(Said):
    """Silence is assent (lazy consensus) once the matter has been open for so many days of 24 hours.

    `channels`: where that holds. Left out: in votes outside meetings only; in a meeting those present vote.
    """

    after_days: Positive
    channels: Annotated[tuple[Channel, ...], Field(min_length=1)] = (Channel.REMOTE,)


class EarlyCloseForm(Said):
    """A vote may close early: once everybody answered, or once nothing can change its outcome, after so many days.

    Nothing can change an outcome while ballots may be changed, so `outcome-certain` goes with `may_change: false`.
    """

    when: Literal["all-answered", "outcome-certain"]
    after_days: Small = 0


class ConsultForm(Said):
    """Nothing is put, or decided alone, before these were consulted. `whom`: in words, "two other members"."""

    whom: Words


class ClassForm(Said):
    """A class of decisions, and what carries one. `vote_by_channel` replaces `vote` in a channel.

    `quorum` and `open_for` replace those of the body and of the channel; `silence`: nobody need vote for it;
    `needs_ratification`: a later meeting must decide the same again. `voters`: only these have a vote on it;
    `consensus`: instead of the body's, or in this class alone. `discussion` and `consult` replace those of the
    channel; `shown`: when others' choices are seen, instead of what `ballots` says.
    `only_in`: where alone it is taken; `at_meetings`: at which kinds of meetings; `notice`: of the matter itself.
    `seconded` replaces that of the channel. `only_after`: the class under which the matter must have been lost first.
    """

    id: Id
    title: Words
    financial: bool
    vote: RuleForm
    vote_by_channel: dict[Channel, RuleForm] = Field(default_factory=dict)
    quorum: QuorumForm | None = None
    voters: WhoForm | None = None
    consensus: ConsensusForm | None = None
    open_for: OpenFor | None = None
    discussion: DiscussionForm | None = None
    consult: ConsultForm | None = None
    only_in: Annotated[tuple[Channel, ...], Field(min_length=1)] | None = None
    at_meetings: tuple[Id, ...] = ()
    notice: NoticeForm | None = None
    seconded: RuleForm | None = None
    not_again: NotAgainForm | None = None
    only_after: Id | None = None
    shown: Literal["as-cast", "after-the-close", "never"] | None = None
    silence: SilenceForm | None = None
    needs_signature: bool = False
    needs_ratification: bool = False
    ratification_only: bool = False
    needs_plan_line: bool = False

    @property
    def ways(self) -> tuple[Channel, ...] | None:
        """The channels in which alone it is taken; None: in all."""
        return self.only_in or ((Channel.MEETING,) if self.at_meetings else None)


class ReminderForm(Said):
    """How many days before the deadline members who still owe a vote are reminded."""

    days_before: Positive


class StopForm(RuleForm):
    """So many members stop an open vote. `to_meeting`: the matter then goes on the agenda of the next meeting."""

    to_meeting: bool = False


class ChannelForm(Said):
    """Whether decisions may be taken here, who opens one, and what it needs besides.

    `alone`: whoever opens it decides it, and nobody votes. `in_person`: through no alternate. `quorum`: instead of the
    body's. `seconded` (not `urgent`): how many members must support a decision before the vote opens.
    `amended` (`remote` only): the words of an open vote can be changed, and then it starts again.
    """

    allowed: bool
    opened_by: tuple[Actor, ...] = ()
    in_person: bool = False
    alone: bool = False
    needs_reason: bool = False
    seconded: RuleForm | None = None
    stopped: StopForm | None = None
    discussion: DiscussionForm | None = None
    amended: Said | None = None
    consult: ConsultForm | None = None
    needs_ratification: bool = False
    open_for: OpenFor = OpenFor()
    early_close: EarlyCloseForm | None = None
    quorum: QuorumForm | None = None
    reminders: tuple[ReminderForm, ...] = ()
