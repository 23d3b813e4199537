### The minutes and the note of decisions. They use the past tense, long dates and no contractions.

## Parts I and II

minute-status-part-one = { $status } · Part I
minute-status-both-parts = { $status } · Parts I and II (confidential)
minute-status-corrected = Draft { $number } of { $day }, with { $count ->
        [one] 1 correction
       *[other] { $count } corrections
    } to draft 1 (Part II lists the corrections to both parts)
minute-status-updated = Draft { $number } of { $day }
minute-status-outdated = Revised draft, which replaces the draft of { $day }
minute-awaited = The record of { $items } awaits confirmation by a second person.
    .barred = Until it is confirmed, no one may act or spend on it.
    .barred-items = Until it is confirmed, no one may act or spend on { $items }.
    .unratified = Nothing is ratified under { $items } until then.
minute-awaited-deputy = The result of { $items } depends on { $names }, whom { $count ->
        [one] that member has
       *[other] those members have
    } yet to confirm.
    .quorum = The quorum depends on { $names }, whom { $count ->
        [one] that member has
       *[other] those members have
    } yet to confirm.
minute-awaited-refused = The record of { $items } was not confirmed, so it has no effect.
minute-cost-not-stated = Cost not stated, so no sum was authorised
minute-subject-to-confirmation = This was subject to confirmation by a second person.
    .short = Subject to confirmation
minute-marking = CONFIDENTIAL · PART II · MEMBERS ONLY
minute-marking-front = PART I · THIS COPY ALSO CONTAINS CONFIDENTIAL PART II
minute-part-two = Part II (confidential)
minute-part-two-actions = Part II actions
minute-part-two-money = Part II financial log
minute-confidential-item = Confidential item
minute-taken-in-part-two = This item was taken in Part II. The reason given was “{ $reason }”.
    .titled = This item was taken in Part II.
    .again = This item was taken in Part II for the same reason.
minute-listed-for-part-two = This item was listed for Part II. The reason given was “{ $reason }”.
    .titled = This item was listed for Part II.
    .again = This item was listed for Part II for the same reason.
minute-item-withheld = This item is left out of your copy.
minute-no-actions = No actions were recorded in Part I, and none from Part I remain open.
    .all = No actions were recorded.
minute-set-aside-earlier = When this was first decided, { $count ->
    [one] 1 vote was
   *[other] { $count } votes were
 } set aside.
minute-no-spending = No spending decisions were recorded in Part I.
    .all = No spending decisions were recorded.
minute-summary-none = No decisions were recorded in Part I.
    .all = No decisions were recorded.
minute-summary-part-two = Part II:
minute-summary-part-two-items = { $count ->
    [one] 1 confidential item, not included in this summary.
   *[other] { $count } confidential items, not included in this summary.
}
download-parts = Parts
download-part-one = Part I only
download-both-parts = Parts I and II
    .gloss = Confidential. For members only

## Attendance

minute-meeting = Meeting on { $day }
minute-called-for = { $day }, called for { $time }
minute-ended-at = { $from }, ended at { $until }
minute-list-present = Present:
minute-list-attending = In attendance:
minute-list-apologies = Apologies:
minute-list-absent = Absent:
minute-list-proxies = Proxies:
minute-list-vacant = Vacant:
minute-vacancies = { $count ->
        [one] There was 1 vacancy.
       *[other] There were { $count } vacancies.
    }
    .including = There were { $count } vacancies, including { $roles }.
minute-person = { $name } ({ $details })
minute-people = { $names } (each { $details })
minute-as-chair = { CAP($chair) }
minute-in-chair = in the chair
minute-as-secretary = Secretary
minute-as-attendee = in attendance as { $role }
minute-representing = representing { $organisations }
minute-non-voting = non-voting
minute-as-deputy = { $alternate } for { $member }
minute-attendance-disputed = The attendance is disputed: { $names } may have been absent.
minute-quorum-disputed = Without them, the meeting would not have been quorate.
minute-unnamed-deputy = an unnamed { $alternate } for { $member }
minute-unnamed = a non-member
minute-guests = { $count ->
    [one] 1 guest
   *[other] { $count } guests
}
minute-proxy = { $holder } for { $member }
minute-for-items = for { $items }
minute-missed-items = except { $items }
    .some = missed at least { $items }
minute-from-item = from { $item }
minute-from = from { $time }
    .untimed = arrived late
minute-left = left at { $time }
    .untimed = left early
minute-left-after = left at { $time }, after { $item }
    .untimed = left after { $item }
minute-left-during = left at { $time }, during { $item }
    .untimed = left during { $item }
minute-until-during = until { $time }, during { $item }
    .untimed = until part of the way through { $item }
minute-until = until { $time }
    .untimed = for part of the meeting
minute-until-after = until { $time }, after { $item }
    .untimed = until the end of { $item }
minute-from-between = arrived between { $items }
minute-left-between = left at { $time }, between { $items }
    .untimed = left between { $items }
minute-left-before = left at { $time }, before { $item }
    .untimed = left before { $item }
minute-until-before = until { $time }, before { $item }
    .untimed = until some point before { $item }
minute-left-later = left at { $time }, at some point after { $item }
    .untimed = left at some point after { $item }
minute-until-between = until { $time }, between { $items }
    .untimed = until some point between { $items }
minute-until-later = until { $time }, at some point after { $item }
    .untimed = until some point after { $item }
minute-quorum-differs = { $met ->
    [yes] The meeting was quorate
    [no] The meeting was not quorate
    [was-yes] The meeting was quorate when it closed
   *[was-no] The meeting was not quorate when it closed
} ({ $present } present, counting as { $counted } towards the quorum; { $needed } required).
minute-quorum = { $met ->
    [yes] The meeting was quorate ({ $counted } present, { $needed } required).
   *[no] The meeting was not quorate ({ $counted } present, { $needed } required).
}
minute-quorum-attended = The meeting was quorate ({ $attended } attended, { $needed } required).

## Interests

minute-interest = { CAP($who) } declared { $kind ->
    [financial] a financial interest
    [professional] a professional interest
    [personal] a personal interest
    [indirect] an indirect interest
   *[other] an interest
} in { $details ->
    [none] { $item }.
   *[given] { $item } ({ $nature }).
}
minute-interest-earlier = { CAP($who) } had previously declared { $kind ->
    [financial] a financial interest
    [professional] a professional interest
    [personal] a personal interest
    [indirect] an indirect interest
   *[other] an interest
} in { $details ->
    [none] { $item }.
   *[given] { $item } ({ $nature }).
}
minute-details-not-recorded = no details recorded
minute-details-withheld = details withheld
minute-asked-to-abstain = { CAP($by) } asked { $who } to abstain on { $item } ({ $nature }).
minute-the-chair = the { CAP($chair) }
minute-ruling = { CAP($by) } ruled that { $who } { $ruling ->
    [take-part] could speak and vote
    [speak] could speak but not vote
    [send-alternate] must withdraw, and that { A($alternate) } could vote instead
   *[withdraw] must withdraw
}.
minute-own-ruling = { CAP($who) } chose to { $ruling ->
    [take-part] speak and vote
    [speak] speak but not vote
   *[withdraw] withdraw
}.
minute-happened = { CAP($who) } { $ruling ->
    [take-part] took part in the item
    [speak] stayed but did not vote
   *[withdraw] left the room for the item
}.
    .joined = { $declared }, and { $ruling ->
        [take-part] took part in the item
        [speak] stayed but did not vote
       *[withdraw] left the room for the item
    }.
    .recalled = { CAP($who) } had an interest and { $ruling ->
        [take-part] took part
        [speak] stayed but did not vote
       *[withdraw] left the room
    } (see { $item }).
    .earlier = When the matter was discussed before, { $who } { $ruling ->
        [take-part] took part
        [speak] stayed but did not vote
       *[withdraw] left the room
    }.
minute-returned = { CAP($who) } then returned to the room.
minute-not-returned = { CAP($who) } did not return to the meeting.
minute-late-ruling = After the vote, { $by } ruled that { $who } { $counted ->
    [yes] was to be counted
   *[no] was not to be counted
}.
minute-open-interest = { CAP($who) } declared an interest in { $item }.
    .unnumbered = { CAP($who) } declared an interest in a confidential item.
    .recalled = { CAP($who) } had an interest
minute-no-ruling = No ruling was recorded.
minute-in-error = { CAP($by) } agreed that { $who } had declared this in error, and the declaration was withdrawn.
    .own = { CAP($who) } withdrew the declaration, which had been made in error.
minute-interest-recalled = { CAP($who) } { $ruling ->
    [take-part] had an interest and was allowed to vote
    [speak] had an interest and could speak but not vote
    [none] had an interest, on which no ruling was recorded
   *[withdraw] had an interest and could take no part
} (see { $item }).
minute-interest-after-vote = { CAP($who) } declared an interest after the decision, having not voted on it.
    .voted = { CAP($who) } took part in the decision, and declared an interest afterwards. They were not left out of the count.
minute-interest-to-confirm = { CAP($who) } declared an interest. A correction about this is waiting to be confirmed.
minute-interests-scope = { $scope ->
    [part-one] The following interests in Part I items were recorded during the meeting.
   *[all] The following interests were recorded during the meeting.
}
minute-no-interests = { $scope ->
    [part-one] No interests were declared in any Part I item.
   *[all] No interests were declared.
}
minute-no-other-interests = { $scope ->
    [part-one] No other interests were declared in any Part I item.
   *[all] No other interests were declared.
}
minute-no-declarations-recorded = { $scope ->
    [part-one] No declarations were recorded that relate to Part I.
   *[all] No declarations were recorded.
}

## Items and results

minute-cancelled = This meeting was cancelled.
minute-apologies = Apologies were received from { $names }.
minute-no-apologies = No apologies were recorded.
minute-no-other-business = No other business was recorded.
minute-other-business = { $count ->
    [one] { CAP($items) } was raised as other business.
   *[other] { CAP($items) } were raised as other business.
}
minute-took-the-chair = { CAP($who) } took the chair for this item.
minute-took-over = { CAP($who) } took the chair for the rest of the meeting.
minute-shared-the-chair = { CAP($who) } each took the chair for part of this item.
minute-invited-for-item = Invited for this item: { $names }.
minute-views = { CAP($who) } sent these views on this item:
minute-views-on-all = { CAP($who) } sent these views on the whole agenda:
minute-left-off = Left off the agenda by { $who }: { $title }.
minute-next = Date of next meeting:
minute-next-under-item = The next meeting will be on { $details }.
minute-next-venue = { $moment } ({ $venue })
minute-result-resolved = RESOLVED
minute-result-not-carried = NOT CARRIED
minute-result-not-agreed = NOT AGREED
minute-result-not-ratified = NOT RATIFIED
minute-result-no-decision = NO DECISION
minute-result-noted = NOTED
minute-result-disputed = DISPUTED
minute-still-unconfirmed = The result was not confirmed at this meeting.
minute-result-unconfirmed = TO BE CONFIRMED
minute-result-deferred = DEFERRED
minute-result-referred = REFERRED to the next meeting
minute-withdrawn = WITHDRAWN:
minute-vote-open = VOTE STILL OPEN:
minute-no-decision-on = NO DECISION on ratifying
minute-order-changed = The order of the agenda was varied. Items keep their numbers.
minute-no-outcome = No outcome was recorded.
minute-noted = NOTED.
minute-deferred = DEFERRED.
minute-deferred-to-next = DEFERRED to the next meeting.
minute-everyone = { $model ->
    [charity] all trustees
    [company] all directors
    [council] all councillors
    [school] all governors
   *[other] all members
}
minute-lost-quorum = The meeting was not quorate for this item, because of the interests declared.
    .counted = The meeting was not quorate for this item, because of the interests declared ({ $counted } could take part, { $needed } required).
minute-referred = REFERRED.
minute-unanimously = { $result }, unanimously:
minute-by-vote = { $result } ({ $figures }):
minute-by-casting-vote = { $result }, on the { CAP($chair) }’s casting vote ({ $figures }):
minute-by-casting-vote-of = { $result }, on the casting vote of { $who } ({ $figures }):
minute-not-quorate = { $result } (not quorate):
minute-figures-required = { $figures }; { $needed } required
minute-voted-by-proxy = { CAP($member) } voted by proxy, held by { $holder }.
    .unheld = { CAP($member) } voted by proxy.
minute-to-ratify = to ratify the decision of { $day }, namely
    .quoted = to ratify the decision of { $day } on “{ $title }”.
minute-the-decision = the decision of { $day }, namely
    .quoted = the decision of { $day } on “{ $title }”.
minute-cost = Total cost: { $amount }.
minute-to-approve = to approve the minutes of the meeting on { $day } as a true record.
minute-approved-inquorate = Those present agreed the minutes of the meeting on { $day }, but they were not a quorum.
minute-unanswered = The meeting neither ratified nor refused it, so it still awaited ratification.
minute-undecided = The meeting’s answer did not settle it, so it still awaited ratification.
    .inquorate = The meeting was not quorate for this item, so its answer did not count and the decision still awaited ratification.
minute-answered-again = The meeting answered this more than once.
minute-other-ratified = Answer { $number } was to ratify it.
    .counted = Answer { $number } was to ratify it ({ $figures }).
minute-other-refused = Answer { $number } was not to ratify it.
    .counted = Answer { $number } was not to ratify it ({ $figures }).
minute-other-inquorate = The meeting was not quorate then, so that answer did not count.
minute-other-overridden = That answer had no effect, because the meeting’s refusal stands.
minute-other-undecided = That answer did not settle it.
minute-answered-elsewhere = This was dealt with at another meeting.
minute-chairs-action = On { $day }, { $who } decided by chair’s action:
minute-item-chairs-action = Chair’s action: { $title }
minute-earlier-vote = There had been a vote on this between meetings ({ $figures }).
minute-started-by-deputy = The vote between meetings was started by { $who }, as { $alternate } for { $member }.
minute-urgency = The reason given at the time for the urgency was “{ $reason }”.
minute-urgency-shown = The minutes will give the reason: “{ $reason }”.
minute-could-not-wait = Why it could not wait: { $reason }.
minute-signed = Signed ({ CAP($chair) }):

## Disputes, signatures and corrections

paper-short-unsigned = Ratified, awaiting signature:
paper-short-provisional = Ratified, not yet final:
paper-short-unauthorised = Carried, but no spending is authorised:
paper-short-awaited = Result awaited:
paper-short-unsignable = Signature declined:
paper-short-not-agreed = Not agreed:
paper-short-dispute-procedure = Not agreed, so sent to the dispute procedure:
paper-short-unconfirmed = To be confirmed:
paper-short-disputed = Disputed:
paper-short-replaced = Replaced:
paper-short-reopened = Reopened:
paper-short-referred = Referred:
paper-short-vetoed = Vetoed:
minute-log-held = Ratification to be confirmed
    .refused = Refusal to ratify to be confirmed
minute-log-unsigned = Ratified, awaiting signature
minute-log-subject-to-signature = Ratified, subject to signature
minute-log-subject-to-ratification = Subject to ratification
minute-log-provisional = Ratified, not yet final
minute-log-reopened = Ratified, then replaced
minute-turnout = { $there } of { $members } members were present for this item.
minute-turnout-barred = { $there } of { $members } members were present for this item, not counting { $barred } who could not vote because of an interest.
minute-awaits-signature = This was subject to signature.
minute-show-of-hands = A show of hands was taken.
minute-recorded-vote = This was a recorded vote.
minute-voters = { $choice ->
    [for] For: { $names }.
    [against] Against: { $names }.
   *[abstain] Abstained: { $names }.
}
minute-casting-vote-used = The tie was decided by casting vote.
minute-vote-disputed-by = { CAP($names) } disputed { $count ->
    [one] the vote
   *[other] the votes
} recorded for them.
minute-vote-disputed = { $count ->
    [one] 1 member disputed the vote recorded for them.
   *[other] { $count } members disputed the votes recorded for them.
}
minute-presence-disputed-by = { CAP($names) } said that they were absent.
minute-presence-disputed = { $count ->
    [one] 1 member
   *[other] { $count } members
} said that they were absent.
minute-silence-disputed-by = { CAP($names) } disputed being recorded as not voting.
minute-silence-disputed = { $count ->
    [one] 1 member
   *[other] { $count } members
} disputed being recorded as not voting.
minute-count-corrected = { $count ->
    [one] 1 member who was counted is now recorded as absent.
   *[other] { $count } members who were counted are now recorded as absent.
}
minute-result-stands = This did not affect the result.
minute-represented-by-proxy = { CAP($member) } was represented by proxy, held by { $holder }.
    .unheld = { CAP($member) } had lodged a proxy vote.
minute-presenter = The agenda named { $who } as presenter.
minute-to-approve-amended = to approve the minutes of the meeting on { $day }, as amended, as a true record.
minute-correction-unanswered = Not answered before the minutes were approved.
draft-changed-withheld = Corrected. The details are in Part II, with all other corrections.
draft-changed-withheld-under = Corrected under { $items }. The details are in Part II, with all other corrections.
minutes-release-publishes = Releasing the minutes also makes them ready for the public site, without anything confidential.
log-includes-disputed = Includes { $amount } that is disputed.

## Actions

minute-action = ACTION { $number }:
minute-owner-in-action = As stated
minute-action-unnumbered = ACTION:

## Notice of decision

decision-notice-urgency = Why it could not wait:
decision-notice-decided-at = Recorded on { $moment }.
minute-settled-corrections = The meeting accepted the proposed corrections to the record ({ $votes } of { $voters } voting for that).
    .refused = The meeting refused the proposed corrections to the record ({ $votes } of { $voters } voting for that).
minute-settled-objection = The meeting upheld a member’s objection, and corrected the record ({ $votes } of { $voters } voting for that).
    .refused = The meeting heard a member’s objection, and kept the record as it was ({ $votes } of { $voters } voting for that).
minute-settled-decision = The meeting confirmed decision { $ref } ({ $votes } of { $voters } voting for that).
    .refused = The meeting refused to confirm decision { $ref } ({ $votes } of { $voters } voting for that).
minute-log-budget = { $title } (from { $budget })
