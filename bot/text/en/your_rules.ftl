## The page

title-rules = Your rules
    .members = Members
    .quorum = Quorum
    .majority = Majority
    .business = Different majority
    .spending = Spending
    .interests = Interests
    .deputies = Deputies and proxies
    .remote = Votes between meetings
    .urgent = Chair’s action
    .notice = Notice
    .tasks = Tasks
    .place = Time zone and holidays
    .confirmed = Anything else?
    .left = Left to people
rules-topic = Rule
    .members = Members
    .quorum = Quorum
    .majority = Majority
    .business = Business with a different majority
    .spending = Spending
    .interests = Interests
    .deputies = Deputies and proxies
    .remote = Votes between meetings
    .urgent = Chair’s action
    .notice = Notice
    .tasks = Tasks
    .place = Time zone and holidays
    .confirmed = Rules that a person confirms
    .left = Left to people
    .details = Other details
rules-intro = These are a starting point. Compare each with your own terms of reference.
rules-intro-unset = Set each rule as your terms of reference give it.
rules-intro-coming = An approved change starts on { $day }. You’re changing those rules, not the ones in force today.
rules-intro-change = Nothing changes until a second officer approves.
rules-changed = { $topic } · changed
rules-unset = Not set yet
rules-member-count = { $count } with a vote{ $others ->
    [0] {""}
   *[other] , and { $others } without
}
rules-to-meet = To meet without deciding: { $rule }
rules-up-to = Up to { $amount }
rules-has-consensus = Consensus is sought before a vote
rules-has-deferral = A member without authority can defer a decision
rules-started-by = Started by { $who }
rules-called-by = Called by { $who }
rules-task-count = Tasks with reminders: { $count }
rules-place-line = { $zone }, with the public holidays of { $country }
    .none = { $zone }, with no public holidays
rules-confirmed-ask = Quorate checks only the rules on this page. Add any other rule that could make a decision invalid, such as notice of business. The { CAP($chair) } confirms it before a result is final.
activation-only = Quorate checks only the rules on this page.
    .unlisted = Quorate checks only the rules that have been entered for this committee.
rules-votes-open = Members can see how others voted.
    .some = Members can see how others voted, except in a secret vote.
rules-left-count = Rules that may affect results, and are not checked: { $count }
rules-details-line = Dates, names and how unclear clauses are read
button-rules-set = Set
button-rules-add = Add
button-rules-source = Use other rules
button-rules-document = Add our document
button-rules-replace-document = Replace our document
button-rules-find = Find in our document
setup-source-nothing = Something else
setup-source-copy = Copy { $name }
review-answer = { $question } Was: { $old }. Now: { $new }.
review-vote = { $role } (votes for { $organisation })
    .lead = { $role } (casts the vote of { $organisation })
    .none = { $role } (no vote)
review-renamed = { $old } is renamed { $new }, and the same person keeps it.
review-signatories-vote = Every signatory is a voting member, and can’t sign a decision that they voted on. Name another, or have one not vote.
rule-no-sundays = { $period }, without Sundays or public holidays
rules-agreement = This needs your agreement.
button-rules-agree = Agree
button-rules-disagree = Don’t agree
review-nothing-else = Nothing else changes.
review-no-change = No rule changes.
review-superseded = Rules that were approved earlier will replace these on { $day }. Choose that date or later to keep this change.
finding-rules-unset = Some of your rules are not set yet
    .next = Choose Change rules to set them.

## The document

rules-document-intro = Add your terms of reference, to read beside each rule. This changes no rule.
rules-document-kept = Quorate has read { $name }. Choose Find in our document on any rule.
rules-found-intro = The search can miss a clause, so read the whole document too. Check each heading.
rules-found-headings = { $headings ->
    [none] The search can’t tell which clause applies. Read the whole document.
   *[other] The search can’t tell which clause applies. Look under these headings: { $headings }
}

## Answers that several forms share

rules-answer = Answer
    .keep = Keep the current rule
    .original = Go back to the original rule
    .yes = Yes
    .no = No
    .quarter = A quarter, rounded up
    .nearest-third = The number nearest to a third
    .third = A third, rounded up
    .half = Half, rounded up
    .majority = More than half
    .three-fifths = Three fifths (60%)
    .two-thirds = Two thirds
    .three-quarters = Three quarters (75%)
    .all = All
    .other = Another share
    .voting = Those who vote for or against
    .present = Those present who can vote
    .members = All members in post who can vote
    .roles = All voting roles, even vacant ones
    .every = Every decision
    .spending = Spending
    .remote = Votes between meetings
    .urgent = Chair’s action
    .england = England
    .wales = Wales
    .scotland = Scotland
    .northern-ireland = Northern Ireland
rules-current = Current rule: { $rule }
rules-clause = Your clause number
    .hint = It goes with what you change here. On its own, it corrects the number of the main rule.
rules-phrase = Phrase
    .agreement = { $role } must agree.
    .others = Other rules
    .own-limit = Spending over { $amount } needs approval from outside this committee.
    .own-rule = The committee entered this rule without a clause number.

## Questions

rules-members-voters = Roles with a vote
    .hint = One per line, such as “Headteacher”, “6 x Trustee” or “Director / Health Board”. List any office that the minutes should give.
rules-members-voteless = Members without a vote
rules-members-attendees = Others who attend
rules-members-chair = Which role is { CAP($chair) }?
    .hint = To choose a new role, save first.
    .no = None
rules-members-vice-chair = Which role is Vice-Chair?
    .no = None
rules-members-choose-officers = Choose the officers from your new list, then save.
rules-members-new-chair = Which role is { CAP($chair) }?
    .no = None
rules-members-new-vice-chair = Which role is Vice-Chair?
    .no = None
rules-members-first-alternate = Which role takes turns to chair?
rules-members-second-alternate = With which other role?
rules-members-new-first-alternate = Which role takes turns to chair?
rules-members-new-second-alternate = With which other role?
rules-members-check-names = Check what has been renamed, then save. A renamed role keeps its member, office and tasks.
rules-members-became = What is “{ $about }” now?
    .no = Removed
rules-members-organisation = Which organisation is “{ $about }”?
    .no = A new organisation
rules-members-lead = Who casts the vote of { $about }?
    .hint = If they don’t vote, its other members who vote must agree.
    .no = Its members, if those who vote agree
rules-members-unit = Who has a vote?
    .seat = Each member
    .organisation = Each organisation
rules-quorum-share = What share must be present to decide?
    .no = No share, only a number
rules-quorum-base = Of whom?
    .in-post = Members in post
    .seats = All roles, even vacant ones
    .organisations = Organisations with a vote
rules-quorum-least = And at least how many?
rules-quorum-abstainers = Do members who abstain count towards it?
    .yes = Yes, everyone who takes part counts
    .no = No, only those who vote Yes or No
rules-quorum-voteless = Do members without a vote count towards the quorum?
rules-quorum-needs = Who must be among them?
    .hint = Choose roles or organisations. For a second group, choose More options.
    .chair = The { CAP($chair) }
    .organisations = Every organisation
rules-quorum-needed = How many people from that group?
    .hint = Enter 1 if any one of them will do. If you leave it blank, you need one from each that you chose.
rules-quorum-also-needs = Who else must be among them?
    .chair = The { CAP($chair) }
    .organisations = Every organisation
rules-quorum-also-needed = How many people from this second group?
    .hint = If you leave it blank, you need one from each that you chose.
rules-quorum-meet-share = Can a smaller share meet without deciding?
rules-quorum-meet-least = Smallest number that can meet
rules-majority-share = What share must vote For?
rules-majority-base = Of whom?
rules-majority-tie = What if the vote is tied?
    .falls = It is not carried
    .casting = The { CAP($chair) } has a second, casting vote
    .only-vote = The person in the chair votes only to break a tie
rules-majority-failure = What if it is not carried?
    .falls = It falls
    .returns = It returns to the next meeting, then goes to dispute
rules-majority-consensus = Must you seek consensus before a vote?
    .yes = Yes
    .no = No
rules-majority-deferral = Can a member without authority defer a decision?
rules-business-ask = Does anything else need its own majority, such as changing your rules or removing a member?
rules-business-name = Which business?
    .hint = Such as “Removing a member”. To remove a saved type, clear this.
rules-business-share = What share must vote For?
rules-business-base = Of whom?
rules-share = The exact share
    .hint = Such as 80%, 4/5 or “more than two thirds”. It means “at least” unless you write “more than”.
    .more-than = more than { $share }
rules-more = More options: a second group, and a smaller quorum to meet
rule-special = If it has a cost, the rules for spending apply too
    .not-alone = It can’t be decided without a vote of the committee
    .counted = It needs this majority even if no one objects
rule-organisations = the organisations
rules-spending-larger = Does spending need a larger majority?
    .no = No
    .always = Always
    .over = Over an amount
    .at_least = At or over an amount
rules-spending-amount = That amount, in { $currency }
rules-spending-share = What share must then vote For?
rules-spending-base = Of whom?
rules-spending-signatory = Who must also sign all spending?
    .no = No one
    .own = A signatory that we name
    .parent = A signatory from the parent committee
rules-spending-limit = Most the committee can approve, in { $currency }
    .hint = Larger spending waits until the { CAP($chair) } confirms that it is approved elsewhere.
rules-interests-counted = Does a barred member count towards the quorum?
rules-interests-in-base = Do they count in the total from which a majority is calculated?
rules-interests-self-ruling = Do members decide for themselves whether to vote?
    .hint = If not, the { CAP($chair) } rules.
rules-deputies-deputies = Can a member send { A($alternate) }?
    .votes = Yes, who votes and counts towards the quorum
    .counted = Yes, who counts towards the quorum but can’t vote
    .observes = Yes, only to observe
rules-deputies-chair-away = Can an absent { CAP($chair) }’s { $alternate } start votes and arrange meetings?
    .no = No
    .yes = Yes
    .members = Yes, and the members can name one if there is none
rules-deputies-proxies = How many proxies can a member hold?
    .no = None
    .one = One
    .two = Two
    .any = Any number
rules-remote-carries = What majority does a vote between meetings need?
    .no = They are not allowed
    .same = The same majority as at a meeting
    .half = More than half of all members
    .everyone = Every member
rules-remote-starters = Who can start one?
rules-remote-days = Fewest { $unit ->
    [working] working days
    [clear] clear days
   *[other] days
} that it stays open
rules-remote-ratified = Is it ratified at the next meeting?
rules-urgent-taker = Who can take an urgent decision?
    .no = No one
    .chair = The { CAP($chair) }
    .if-away = The { CAP($chair) } or, in their absence, the Vice-Chair
    .officers = The { CAP($chair) } or Vice-Chair
    .secretary = The secretary
rules-urgent-agreeing = Who must also agree?
rules-urgent-limit = Up to what cost, in { $currency }?
    .hint = Leave it blank for no limit.
rules-urgent-ratified = What does the next meeting do?
    .no = It receives a report
    .yes = It ratifies the decision
rules-notice-days = { CAP($about) }: { $unit ->
    [hours] hours
   *[other] days
} of notice
rules-notice-counting = How is notice counted?
    .hint = Clear days leave out the days of the notice and the meeting.
    .clear = Clear days
    .days = Days
    .no-sundays = Clear days, without Sundays or public holidays
    .working = Clear working days
    .hours = Hours
rules-notice-callers = Who can call a meeting?
    .of = { CAP($about) }: who can call one?
rules-tasks-intro = Leave a deadline blank to remove its task. Other tasks stay as they are.
rules-tasks-agenda-items = Agenda items are due ({ $period })
rules-tasks-papers = Papers are due ({ $period })
rules-tasks-minutes = Minutes are due ({ $period })
rules-tasks-terms-review = The rules are reviewed ({ $period })
rules-period = { $unit ->
    [days_before] days before the meeting
    [clear_days_before] clear days before the meeting
    [working_days_before] working days before the meeting
    [days_after] days after the meeting
    [working_days_after] working days after the meeting
    [every_years] years apart
    [every_months] months apart
    [every_weeks] weeks apart
   *[other] in the unit of your rule
}
rules-tasks-frequency = How often do you meet?
    .hint = Enter a number.
rules-tasks-frequency-unit = What does that number count?
    .every_weeks = Weeks between meetings
    .every_months = Months between meetings
    .times_a_year = Meetings a year
rules-place-holidays = Which country’s public holidays?
    .none = No public holidays
rules-place-region = State or province
    .hint = Leave it blank for national holidays only.
rules-place-time_zone = Time zone
    .hint = Such as America/Chicago, or Sydney. Leave it blank if your country has only one.
rules-place-currency = Currency
    .hint = Such as GBP, EUR or AUD. Left as it is, it follows the country. It is fixed once there is a cost or budget.
rules-confirmed-intro = The { CAP($chair) } will confirm this rule before each decision that it covers is carried.
rules-confirmed-words = What does the rule say?
    .hint = To remove a saved rule, clear this.
rules-confirmed-applies = When does it apply?
rules-left-intro = Which decisions can each rule stop? The { CAP($chair) } will confirm it before they are carried.
rules-left-applies = “{ $about }”
    .no = Doesn’t affect results

## Why an answer can't be saved

rules-unfit = Change this answer.
    .number = Enter a whole number from { $least } to { $most }.
    .unanswered = Answer this question.
    .currency = Enter a currency’s code, such as GBP, EUR, USD or AUD. It must have two decimal places.
    .currency-fixed = Keep { $code }. The currency is fixed, because the committee already has a cost or budget.
    .other-currency = Enter the amount in { $code }, or first change the currency beside the time zone.
    .too-long = Shorten this to { $most } characters.
    .replace-whole = Choose an answer here too. This form can only keep the current rule or replace all of it.
    .role-unreadable = Check “{ $line }”. A line has up to { $most } characters, and can start with a number, as in “6 x Trustee”.
    .role-twice = “{ $line }” is listed twice. For two people, write “2 x { $line }”.
    .role-count = Check “{ $line }”. For several people, write it as “6 x Trustee”. For one, put “1 x” before it.
    .too-many-roles = Enter up to { $most } roles. These lines add up to { $count }.
    .no-chair = Add a line for the one person who chairs. If they are one of the members listed, lower that number by 1.
    .officer-removed = Keep “{ $line }” for one person, because that role has an office.
    .lead-removed = Choose another role. “{ $line }” is no longer one person who votes for this organisation.
    .role-chosen-twice = Choose another line, or Removed. Only one role can become “{ $line }”.
    .role-has-tasks = Keep “{ $line }” for one person, because that role has tasks. Add the others with a different title.
    .named-in-rule = Keep “{ $line }”, or first change the rule that names it.
    .same-officer = Choose a different role for each office.
    .no-organisation = Give “{ $line }” one organisation, as in “{ $line } / Health Board”.
    .votes-counted = Choose No. This quorum counts only those who vote Yes or No.
    .organisations-vote = Choose Organisations with a vote. This quorum counts votes, and each organisation has one.
    .organisations-counted = Choose No. A quorum of organisations counts only those with a vote.
    .no-quorum = Choose a share, or enter a number below.
    .share = Enter a share such as 80%, 4/5 or “more than two thirds”, or choose one from the list.
    .no-group = Choose the roles or organisations above, or clear this number.
    .every-organisation = Clear this number, which can’t go with “Every organisation”, or choose the organisations by name.
    .group-too-small = Enter at most { $most }, or choose more roles above. That is how many people they have.
    .role-in-quorum = Keep “{ $line }”, or first take it out of the quorum, which names it.
    .name-taken = Choose another name. A type of decision already has this one.
    .type-in-use = Keep this type, or first change the rule that a person confirms for it: { $line }
    .no-amount = Enter the amount.
    .when-larger = Choose when this applies, or the amount and majority would have no effect.
    .not-larger = Choose a larger majority. This is the same as for other decisions.
    .not-allowed = Allow this first, or the other answers would have no effect.
    .no-starter = Choose at least one.
    .agrees-with-self = Choose another role. The Vice-Chair can’t both take the decision and agree to it.
    .time-zone = Enter a time zone such as Europe/London.
    .zone-unknown = Enter a time zone such as { $zone }.
    .zone-fixed = Enter a place, such as { $zone }. “{ $typed }” does not follow changes of the clocks.
    .zone-abroad = Enter a time zone in this country, such as { $zone }. To keep { $old }, enter { $city }.
    .region = Enter a state or province of this country, such as { $region }, or leave this blank.
    .no-regions = Leave this blank. Quorate has no regional holidays for this choice.
    .nothing-to-cite = Clear this, or set a rule above. There is no rule here to give a number to.
    .too-many-rules = Combine some rules. The limit is { $most }.
    .detail-conflicts = First change the answer under Other details that depends on this: { $line }
    .conflicts = Change this answer. Another rule depends on it: { $line }
    .quorum-never-met = Change this answer. The quorum could never be met with { $members } members.
    .quorum-never-met-between = Change this answer. A vote between meetings could never be quorate, as members without a vote can’t take part.
    .meeting-needs-more = Change this answer. It would take { $meet } to meet, but only { $decide } to decide.
    .vote-never-met = Change this answer. “{ $line }” could never be carried with { $members } votes.
    .spending-needs-fewer = Change this answer. Spending would need { $spending } votes, but other decisions { $ordinary }.

## Worked examples

rules-examples = Test these rules. What do your own terms of reference say?
    .quorum = Can a meeting decide with only { $count } present? They are: { $roles }.
    .votes = { $yes } { $unit ->
        [organisation] of the organisations
       *[other] of the members
     } for and { $no } against{ $rest ->
        [0] {""}
       *[other] { $channel ->
            [remote] , with no reply from { $rest }
           *[other] , with { $rest } abstaining
         }
     }
    .left-out = The votes below leave out the person in the chair.
    .meeting = Is a motion carried by { $votes }?
    .tie = Is a motion carried by { $votes }, if the { CAP($chair) } wants it carried?
    .spending = Are there enough votes to spend exactly { $cost }, with { $votes }?
    .remote = Is a vote between meetings carried by { $votes }?
    .notice = { CAP($kind) } on { $held }: is notice on the morning of { $given } in time?
    .differs = Choose Change rules, or check your answer. The rules above give { $outcome ->
        [yes] Yes
       *[no] No
     }.
