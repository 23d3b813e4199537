"""The codes of the findings that the rules give. Tests check that each is given, and has a message."""

CODES = {
    # Whether anything could be decided here
    "record-incomplete": "A fact is missing or contradicts the terms, so nothing is determined. facts: what, names",
    "still-open": "The decision is still open. facts: closes_at",
    "entry-unconfirmed": "One person recorded the result, and a second has yet to confirm it. facts: none",
    "entry-refused": "The record of the result was not confirmed, so nothing was decided. met; facts: none",
    "rule-unchecked": "A rule that only a person can check has yet to be confirmed. facts: rule",
    "rule-confirmed": "A person confirmed that such a rule is met, or does not apply. met; facts: rule",
    "rule-not-met": "A person found that such a rule is not met, so the decision is not carried. met; facts: rule",
    "cost-not-stated": "The cost was not stated, so the decision authorises no spending. facts: none",
    "unnamed-count": "The votes were counted without names. facts: for, against, abstain",
    "count-too-large": "A count without names has more votes than could be cast. met; facts: votes, entitled",
    "tie-revealed": "A correction revealed a tie on which no casting vote was given. met; facts: none",
    "names-needed": "The result of a count without names could depend on who voted. met; facts: why",
    "without-notice": "The meeting was held without due notice, so nothing was decided. met; facts: none",
    "blank-open": "A number that the terms leave blank has not been filled. facts: blank",
    "channel-not-allowed": "The terms give no power to decide in this channel. facts: channel",
    "decided-remotely": "The decision was taken outside a meeting. facts: channel",
    "urgent-authority": "Whether the person who took chair's action had the power to. met; facts: by, office, why",
    "rescinds": "It rescinds a decision, so it needs that decision's majority and no signature. facts: none",
    "planned": "The item is in the agreed plan, so it needs only ratification. facts: class",
    "commits-money": "A member reported spending, so the financial rules apply too. facts: class, opened_as",
    "planned-asked": "The item is in the agreed plan, and was put to the members to ratify. facts: class",
    # Who was there, and who may vote
    "lapsed": "These seats were not counted because of repeated absence. facts: seats",
    "vacancies": "Vacant seats were not counted. facts: seats",
    "doubled": "The holders of these seats are already counted in another seat. facts: seats",
    "recusals": "These seats were recused, and left out of the attendance, the votes and the base. facts: seats, count",
    "ruling-missing": "These seats' interests have no ruling, which does not affect the result. facts: seats",
    "ruling-needed": "These seats' interests have no ruling, and the result depends on one. facts: seats",
    "unanimous-but-short": "All are in favour, but too few for a vote. facts: needed (0 if it is not one number)",
    "vote-ratifies": "A refusal to ratify was reported with votes that carry the ratification. facts: none",
    "many-recused": "More than a third of the members in post are recused. facts: recused, in_post",
    "alternates-acting": "These seats were represented by an alternate. facts: seats",
    "alternates-unconfirmed": (
        "These members have not confirmed their alternates; the result is unaffected. facts: seats"
    ),
    "confirmation-needed": "These members have not confirmed their alternates; the result depends on it. facts: seats",
    "stand-in-unconfirmed": "The chair has not confirmed nominating this seat; the result is unaffected. facts: seats",
    "stand-in-needed": "The chair has not confirmed nominating this seat; the result depends on it. facts: seats",
    "presence-unconfirmed": (
        "These members gave a proxy but others marked them present; the result is unaffected. facts: seats"
    ),
    "presence-needed": (
        "These members gave a proxy but others marked them present; the result depends on it. facts: seats"
    ),
    "not-counted": "These seats' ballots were not counted, for the reason given. facts: why, seats",
    "proxies-counted": "These absent seats' proxy votes were counted, but not as attendance. facts: seats, count",
    "proxies-replaced": "The proxy was not used, because the member or their alternate voted. facts: seats",
    "position-noted": (
        "A written position is noted, but is neither attendance nor a vote. facts: organisation, position"
    ),
    "organisation-absent": "The partner was absent, so the decision does not commit it. facts: organisation, position",
    # Quorum
    "quorum-heads": "Whether enough members took part. met; facts: present, needed, base, share, exact, of",
    "quorum-office": (
        "Whether an office holder or their alternate took part. met; facts: office, seats, present, needed"
    ),
    "quorum-stand-in": "A member stands in for the chair. met; facts: office, seats, present, needed, standing_in",
    "quorum-organisations": (
        "Whether enough members of each organisation took part. met; facts: each, present, needed, missing"
    ),
    "quorum-weighed": "Whether attendance has enough weight. met; facts: by, present, needed, base, share, exact, of",
    "quorum-some": "Whether enough of a given group took part. met; facts: present, needed, base, share, exact, of",
    "quorum-votes": "Whether enough voted for or against, or could do so. met; facts: present, needed, counted",
    "inquorate": "Without a quorum there is no decision. facts: present, needed",
    "quorum-fallback": "Whether the smaller fallback quorum was met. met; facts: present, needed",
    "quorum-missed": "The terms say what follows when a vote between meetings is not quorate. facts: then, attempt",
    # Decision
    "too-many-recused": "More members are recused than the terms allow. met; facts: recused, in_post, most",
    "lacks-authority": "A member lacks the authority, so the item is deferred. facts: seats",
    "consensus": "Whether consensus was reached, and who objected. met; facts: objectors, count",
    "vote-follows": "Consensus was not reached, so the matter goes to a vote. facts: none",
    "votes-in-each": "Whether each organisation gave enough votes in favour. met; facts: lacking",
    "class-not-here": "This class of decision cannot be made in this channel. facts: class",
    "majority": (
        "Whether votes in favour exceed a share. "
        "met; facts: for, against, abstain, needed, base, share, exact, of, unit"
    ),
    "share": (
        "Whether votes in favour reach a share. met; facts: for, against, abstain, needed, base, share, exact, of, unit"
    ),
    "unanimity": "Whether all voted in favour. met; facts: for, against, abstain, needed, base, share, exact, of, unit",
    "votes": (
        "Whether votes in favour reach a fixed number. "
        "met; facts: for, against, abstain, needed, base, share, exact, of, unit"
    ),
    "votes-of-some": (
        "Whether enough of a given group voted in favour. met; facts: count, needed, by, base, share, exact, of"
    ),
    "votes-weighed": (
        "Whether the weighted votes in favour suffice. met; facts: count, needed, by, base, share, exact, of"
    ),
    "floor": "Whether a count reaches its minimum. met; facts: count, needed, of",
    "ceiling": "Whether a count is within its maximum. met; facts: count, needed, of",
    "no-vote-for": "A decision cannot be carried with no votes in favour. met; facts: for",
    "tie": "The votes for and against are equal. facts: for, against",
    "tie-of-some": "The vote is tied as this rule restricts or weights it. facts: for, against",
    "casting-vote": "The casting vote of the person in the chair decided it. met; facts: presiding, choice",
    "casting-not-given": "The casting vote was declined or lapsed, or no one could give it. facts: why",
    "casting-not-counted": "A casting vote was given and does not count. facts: why, presiding, choice",
    "failed-again": "The vote was not unanimous, so the matter is referred or disputed. facts: attempt, then",
    "refused-unanimously": "Everyone agreed to refuse it, so it is not referred. facts: none",
    "may-escalate": "The organisations can still escalate the matter directly. facts: none",
    # Afterwards
    "ratification": (
        "The next meeting must ratify. `met` is True if it did, False if it refused, else None. facts: none"
    ),
    "signature": "A signatory must sign. `met` is True once signed, and None until then. facts: office, body",
    "veto": "Another committee's veto is pending, has lapsed or was used. met; facts: none",
    "signature-declined": "The signatory declined to sign; the signature is still needed. facts: office, body",
    # Whether an act is in order. Every code but the first is a reason why it is not.
    "in-order": "The act is in order. facts: none",
    "not-entitled": "The person has no vote on this decision. facts: by, seat (where a member sits in it)",
    "no-seat": "The person does not currently hold a seat. facts: by",
    "recused": "The person is recused from this decision, so cannot vote. facts: by",
    "closed": "The vote has closed. facts: none",
    "not-your-seat": "A person can vote only for their own seat. facts: by, seat",
    "not-notified": "The alternate was not named in advance. facts: seat",
    "alternate-acting": "An alternate is acting for the seat on this decision. facts: seat",
    "no-alternates": "The terms do not allow alternates. facts: none",
    "alone-no-ballots": "The decision is a chair's action, so there is no vote. facts: channel",
    "chair-not-away": "The Vice Chair may act alone only if the Chair is away or the office is vacant. facts: none",
    "may-not-open": "The person may not open a decision in this channel. facts: by, channel, who",
    "judged-as-money": "The decision's class is already a financial one. facts: class",
    "no-money-class": "The terms have no financial class that could apply. facts: none",
    "not-in-person": "An alternate cannot use this power. facts: by, office",
    "plan-not-alone": "An item in the agreed plan is ratified at a meeting, not by chair's action. facts: class",
    "reason-needed": "A reason must be given why the decision cannot wait. facts: channel",
    "consensus-first": "Consensus must be sought before a vote. facts: channel",
    "enough-ask": "Enough members support the request. facts: count, needed",
    "too-few-ask": "Too few members support the request. facts: count, needed (0 where it is no one number)",
    "no-stop": "The terms do not let members stop a vote. facts: none",
    "closes-in-the-past": "The deadline is in the past. facts: closes_at",
    "open-too-long": "The vote would be open for too many days. facts: closes_at, days, latest",
    "ballot-stands": "A ballot cannot be changed once it is cast. facts: by",
    "closes-in-discussion": "The vote would close before the discussion period ends. facts: earliest",
    "class-not-at-this-meeting": "This class of decision needs a different kind of meeting. facts: class",
    "matter-not-notified": "Members were not given notice of the matter before the meeting. facts: none",
    "matter-notice-short": "Members were given too little notice of the matter. facts: earliest",
    "first-round-missing": "This class is for a second vote, and the matter has not lost a first one. facts: class",
    "lost-too-lately": "The proposal was not carried, and it is too soon to put it again. facts: earliest",
    "notice-too-early": "Notice is given too long before the meeting. facts: days, earliest",
    "consultation-needed": "The required consultation has not been recorded. facts: whom",
    "not-ratified-yet": "The meeting is outside the period allowed for ratification. facts: earliest, latest",
    "early-close": "Whether the vote may close before its deadline. met; facts: why",
    "open-few-hours": "The vote would be open for too few hours. facts: closes_at, hours, earliest",
    "open-many-hours": "The vote would be open for too many hours. facts: closes_at, hours, latest",
    "open-too-short": "The vote would be open for too few days. facts: closes_at, days, earliest",
    "no-proxies": "The terms do not allow proxy votes. facts: none",
    "proxy-over-limit": "The holder already has as many proxies as the terms allow. facts: holder, held, most",
    "proxy-to-oneself": "A member cannot be their own proxy. facts: by",
    "holder-not-entitled": "The proxy holder must be another voting member. facts: holder",
    "holder-recused": "The holder is recused from this decision. facts: holder",
    "person-needed": "The alternate must be named. facts: none",
    "already-a-member": "The person is already a member of this committee. facts: person, seat",
    "acts-for-another": "The person is the alternate of another seat. facts: person, seats",
    "alternate-too-late": "The alternate was not named by the deadline for this meeting. facts: until",
    "alternate-too-often": "The member has reached the yearly limit on sending an alternate. facts: number",
    "alternate-of-an-alternate": "An alternate cannot appoint another alternate. facts: by",
    "alternates-have-no-vote": "The terms let alternates attend, but not vote. facts: seat",
    "without-authority": "The alternate has no delegated authority, so cannot vote. facts: seat",
    "proxy-must-be-instructed": "The member must tell the proxy how to vote. facts: by",
    "no-casting-vote": "The terms do not give anyone a casting vote. facts: none",
    "no-tie": "There is no tie to break. facts: none",
    "not-presiding": "Only the person in the chair may do this. facts: by, presiding",
    "members-decide": "Members decide on their own interests, so no one else can rule. facts: seat",
    "own-conflict": "No one can rule on their own interest. facts: by",
    "no-signature": "The terms do not require a signature. facts: none",
    "not-signatory": "The person is not on the register of signatories. facts: by, office, body",
    "signed-by-decider": "The person who took chair's action cannot also sign it. facts: by",
    "signatory-voted": "A signatory who took part in the decision cannot sign it. facts: by",
    "signatory-recused": "The signatory is recused from this decision. facts: by",
    "no-such-meeting": "The terms define no such kind of meeting. facts: kind",
    "may-not-call": "The person may not call this kind of meeting. facts: by, kind, who",
    "matters-needed": "The notice must list the matters to be discussed. facts: kind",
    "not-agreed": "The agreement of others is still needed. facts: missing",
    "may-not-close": "The person may not close the meeting. facts: by, who",
    "financial-log": "The financial log must be confirmed first. facts: none",
    "no-ratification": "The terms do not require ratification. facts: none",
    "may-not-ratify": "The person may not record what the meeting decided. facts: by, who",
    # Notice
    "notice": (
        "Whether enough clear days' notice was given. "
        "met; facts: kind, clear_days, given, counted_from, held, earliest, count"
    ),
    "notice-hours": "Whether enough hours' notice was given. met; facts: kind, hours, given, earliest",
    "short-notice": "Whether enough members consent to short notice. met; facts: kind, seats, count, needed",
    "no-notice-named": "The terms set no notice period for this kind of meeting. met; facts: kind, held",
    "held-before-notice": "The meeting would be held before its notice is given. facts: given, held",
}
"""Every finding code, with its meaning and its facts. A fact may be "" or 0 if it is unknown."""
