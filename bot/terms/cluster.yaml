# yaml-language-server: $schema=schema.json
# The model terms of reference of a cluster in Wales. Each rule quotes its clause. Where a clause is ambiguous,
# `reading` names the interpretation. Each reading is listed below with the setting that would change it.
id: cluster
title: Cluster meeting
source: "Cluster Meetings Terms of Reference (model, Accelerated Cluster Development)"
parent: pcpg
agreed: agreed_on
time_zone: Europe/London
holidays: Wales
words: {chair: Lead, alternate: deputy, body: Cluster}

readings:
  - name: majority-is-more-than-half
    number: 1
    clause: "3.2.4"
    words: "“50% + 1” means more than half: 6 of 11, or 7 of 12. Read literally, it would be 7 of 11."
    setting: classes.ordinary.vote.rule.more_than
  - name: base-is-members-in-post
    number: 2
    clause: "3.2.4"
    words: The majority is based on the members in post who are not barred by an interest, not on the votes cast. This applies at and between meetings.
    setting: classes.ordinary.vote.rule.of
  - name: base-is-votes-cast
    number: 2
    clause: "3.2.4"
    words: At a quorate meeting, more than half of the votes for and against carry a proposal. Absences and abstentions are not counted. Between meetings, the majority is based on the members in post.
    setting: classes.ordinary.vote.rule.of
  - name: recusal-leaves-count-and-base
    number: 3
    clause: "3.2.7"
    words: A member barred by an interest counts towards neither the quorum nor the total for a majority. The quorum is not reduced.
    setting: conflicts
  - name: recusal-leaves-the-base-alone
    number: 3
    clause: "3.2.7"
    words: A member barred by an interest is left out of the total for a majority, but counts towards the quorum if present.
    setting: conflicts
  - name: proxy-is-no-presence
    number: 4
    clause: "3.2.2"
    words: A proxy counts as a vote but not towards the quorum. A member can hold 1 proxy.
    setting: proxies.per_holder
  - name: presence-is-an-answer
    number: 6
    clause: "3.2.6"
    words: In a vote between meetings, a member counts as present by voting For, Against or Abstain.
  - name: clear-days
    number: 8
    clause: "5.1"
    words: “A week” and “5 days” mean clear calendar days, excluding the day of the notice and the day of the meeting.
    setting: meetings.clear_days
  - name: called-before-its-papers
    number: 8
    clause: "5.5"
    words: A regular meeting must be called by the time its papers are due, 5 clear days ahead. Anything sooner needs a vote between meetings or chair’s action.
    setting: meetings.kinds.ordinary.clear_days
  - name: days-after-a-meeting
    number: 8
    clause: "5.6"
    words: Day 1 is the day after the meeting. The last day ends at midnight, even at a weekend.
  - name: tie-is-lost
    number: 12
    words: A tied vote is not carried. No clause gives anyone a casting vote.
    setting: tie.casting_vote
  - name: alternate-is-notified
    number: 13
    clause: "3.1.1"
    words: A deputy is named before the meeting, or added during it and confirmed by the member. A deputy covers 1 member and cannot send a deputy.
    setting: alternates.must_be_notified
  - name: alternate-is-named-before
    number: 13
    clause: "3.1.1"
    words: Only a deputy named before the meeting starts can act there.
    setting: alternates
  - name: a-member-stands-in
    number: 27
    clause: "3.1.1"
    words: The Lead can nominate another member as deputy. That member chairs the meeting, counts once and has only their own vote.
    setting: stand_in
  - name: no-member-stands-in
    number: 27
    clause: "3.1.1"
    words: The Lead’s deputy must not be a member.
    setting: stand_in
  - name: deputy-carries-on
    number: 30
    clause: "2.1"
    words: A deputy who covers the Lead for a period can start votes, arrange meetings and agree agendas. If an absent Lead has none, more than half of the members can name one. An agenda does not wait for a Development Manager who is away.
    setting: chairs_deputy
  - name: vacant-seats-leave-the-base
    number: 20
    clause: "3.1.1"
    words: A share of the members means a share of those in post. Vacancies are not counted.
    setting: quorum.to_meet.rule
  - name: vacant-seats-are-counted
    number: 20
    clause: "3.1.1"
    words: A share of the members means a share of all roles, including vacancies.
    setting: vacancies
  - name: ratified-by-the-next-meeting
    number: 22
    clause: "3.2.6"
    words: A decision between meetings applies provisionally once carried. It falls if the next meeting does not ratify it. Anything that it rescinded stays stopped, and needs a new vote.
    setting: channels.remote.needs_ratification
  - name: urgent-is-the-lead-in-person
    number: 30
    clause: "3.2.8"
    words: Only the Lead can take chair’s action. A deputy cannot.
    setting: channels.urgent.in_person
  - name: ratification-only
    number: 23
    clause: "3.2.3"
    words: Spending agreed in the IMTP needs a signature and ratification at the next meeting, but no new vote. Any member can call a vote on it or on its ratification, which then needs 75%.
    setting: classes.planned.ratification_only
  - name: money-if-a-member-says-so
    number: 25
    clause: "3.2.4"
    words: The proposer says whether there is a financial implication. If unsure, assume there is. While voting is open, any voting member can have a proposal treated as spending.
    setting: classes.financial.financial
  - name: signatory-is-somebody-else
    number: 26
    clause: "3.2.8"
    words: The signatory is on the PCPG’s register and signs after the decision. The signatory must not have made the decision or voted on it.
    setting: signature
  - name: signatory-agrees-first
    number: 26
    clause: "3.2.8"
    words: “In conjunction” means together, so a chair’s action on spending counts only once signed. The signatory is on the PCPG’s register and took no part in the decision.
    setting: signature.alone
  - name: representative-members
    number: 27
    clause: "3.1.1"
    words: “Representative members” means all core members, including the Lead.
    setting: quorum.to_decide.rule
  - name: consensus-in-meetings
    number: 28
    clause: "3.2.4"
    words: A meeting tries for consensus before it votes. Between meetings, silence is not agreement, so members vote straight away.
    setting: consensus.before_a_vote
  - name: consensus-everywhere
    number: 28
    clause: "3.2.6"
    words: Clause 3.2.1 also applies between meetings. Members are first asked whether they agree, and vote only if some do not. Silence does not prevent a consensus, so they have at least 1 day.
    setting: consensus.before_a_vote
  - name: open-for-an-hour
    number: 17
    words: No clause sets a voting period. A vote between meetings needs at least 1 hour, so it can close the same day. With a consensus stage, it needs 1 day.
    setting: channels.remote.open_for
  - name: planned-open-for-a-day
    number: 17
    words: Spending agreed in the IMTP can pass without a vote, so members have at least 1 day to call one.
    setting: classes.planned.open_for
  - name: closes-when-all-have-voted
    number: 18
    words: A vote between meetings closes 5 minutes after everyone has voted, even within its first hour. Until then, votes can be changed.
    setting: channels.remote.early_close
  - name: who-opens-in-a-meeting
    number: 30
    words: No clause says who can put a motion. Any member or the secretary can.
    setting: channels.meeting.opened_by
  - name: declarations-every-year
    number: 32
    clause: "3.2.7"
    words: Members declare interests at every meeting and confirm them annually. A new or changed interest must be declared within 28 days.
    setting: duties.declarations-refresh.due
  - name: yearly-from-adoption
    number: 8
    words: Annual tasks are due on the anniversary of the date the terms of reference were agreed.
    setting: agreed
  - name: plans-once-a-year
    number: 8
    clause: "6.2"
    words: No clause sets a date for costed improvement plans. They are due annually, and can be sent earlier.
    setting: duties.improvement-plans.due
  - name: plans-before-the-year
    number: 8
    clause: "3.3.5"
    words: A spending plan covers the financial year from 1 April, and is due on 31 March.
    setting: duties.spending-plan.due

  - name: the-date-of-review
    number: 8
    words: The “Date of Review” is a separate deadline from the annual review.
    setting: duties.date-of-review.due
  - name: items-are-called-for
    number: 8
    clause: "5.4"
    words: No clause sets a deadline for agenda items. They are requested a week before the papers go out.
    setting: duties.call-for-items.due
  - name: a-month-for-people
    number: 20
    words: No clause sets a deadline for filling a vacancy. It shows as overdue after 4 weeks, with no other effect.
    setting: duties.vacancy.due
  - name: twice-running
    number: 30
    clause: "4"
    words: If an attendee is absent from 2 meetings in a row, this is raised with the managerial lead.
    setting: duties.missed-meetings.due
  - name: regular-is-quarterly
    number: 8
    words: No clause says how often financial reviews and programme updates are due. They are due every 3 months.
    setting: duties.programme-update.due
  - name: from-the-overview
    number: 8
    words: Annual plans and peer reviews come from the published overview of clusters, not from a clause. They are due annually.
    setting: duties.peer-review.due

blanks:
  - {name: cluster_name, clause: title, question: "What is the cluster called?"}
  - name: other_members
    clause: "2.2"
    kind: names
    optional: true
    question: "“Other members may be included as required.” Who else is a member? One per line: title, organisation."
  - {name: members, clause: "3.1.1", kind: number, confirms: members, question: "“There is a total of xx members.” How many?"}
  - name: quorum
    clause: "3.1.1"
    kind: number
    confirms: quorum
    while_open: not-asked
    question: "“No less than a third (xx representatives).” How many, with no vacancies? It can be more than a third."
  - name: majority
    clause: "3.2.4"
    kind: number
    confirms: ordinary
    every_channel: true
    question: "“A majority vote (50% + 1) … (xx representatives).” How many, with no vacancies?"
  - name: three_quarters
    clause: "3.2.4"
    kind: number
    confirms: financial
    question: "“No less than 75% of members … (xx representatives).” How many, with no vacancies?"
  # Interpretations. The first answer is the default.
  - name: majority_of
    clause: "3.2.4"
    kind: choice
    question: "“A majority vote (50% + 1) will secure the decision.” A majority of whom?"
    answers:
      - {name: members, title: "All members, whether or not they vote", reading: base-is-members-in-post}
      - name: votes
        title: Those who vote at a quorate meeting
        reading: base-is-votes-cast
        instead:
          classes.ordinary.vote_by_channel:
            meeting:
              clause: "3.2.4"
              words: a majority vote (50% + 1) will secure the decision. (xx representatives)
              reading: base-is-votes-cast
              rule: {count: for, more_than: 1/2, of: votes_cast, reading: majority-is-more-than-half}
          classes.ordinary.vote.reading: base-is-votes-cast
  - name: leads_deputy
    clause: "3.1.1"
    kind: choice
    question: "“Cluster Lead or nominated deputy.” Can the deputy be another member?"
    answers:
      - {name: anybody, title: "Yes, and they keep their own vote", reading: a-member-stands-in}
      - {name: outsider, title: "No, only someone who is not a member", reading: no-member-stands-in, instead: {stand_in: null}}
  - name: deputy_named
    clause: "3.2.2"
    kind: choice
    question: "“Attendance by nominated deputy.” When can a member name one?"
    answers:
      - {name: later, title: "Before or during the meeting, if the member confirms", reading: alternate-is-notified}
      - name: before
        title: Only before the meeting starts
        reading: alternate-is-named-before
        instead: {alternates.confirmed_later: false, alternates.reading: alternate-is-named-before}
  - name: remote_consensus
    clause: "3.2.6"
    kind: choice
    question: "Remote decisions “in line with 3.2.1 to 3.2.6”: is there a consensus stage before the vote?"
    answers:
      - {name: vote, title: "No, members vote straight away", reading: consensus-in-meetings}
      - name: agreement
        title: "Yes, and members vote only if some disagree"
        reading: consensus-everywhere
        instead:
          consensus.before_a_vote: [meeting, remote]
          consensus.reading: consensus-everywhere
          channels.remote.open_for: {at_least_days: 1, reading: open-for-an-hour}
  - name: signatory_asked
    clause: "3.2.8"
    kind: choice
    question: "“In conjunction with an authorised signatory”: when does the signatory sign a chair’s action on spending?"
    answers:
      - {name: after, title: "After the decision is made", reading: signatory-is-somebody-else}
      - name: first
        title: "First: nothing is decided until signed"
        reading: signatory-agrees-first
        instead: {signature.alone.first: true, signature.reading: signatory-agrees-first}
  - name: vacant_seats
    clause: "3.1.1"
    kind: choice
    question: "“50% of the representative members”: do vacancies count?"
    answers:
      - {name: left-out, title: "No, only members in post", reading: vacant-seats-leave-the-base}
      - name: counted
        title: "Yes, all roles count"
        reading: vacant-seats-are-counted
        instead:
          quorum.to_meet.rule.all.0.of: seats
          quorum.to_meet.reading: vacant-seats-are-counted
          quorum.to_decide.rule.all.1.of: seats
          vacancies: {stay_in_base: true, clause: "3.1.1", reading: vacant-seats-are-counted}
  - name: recused_present
    clause: "3.2.7"
    kind: choice
    question: "Does a member who is asked to abstain still count towards the quorum?"
    answers:
      - {name: left-out, title: "No", reading: recusal-leaves-count-and-base}
      - name: counted
        title: "Yes, if present"
        reading: recusal-leaves-the-base-alone
        instead: {conflicts.counts_as_present: true, conflicts.reading: recusal-leaves-the-base-alone}
  - {name: agreed_on, clause: end, kind: date, optional: true, question: "“Date Agreed:” When were the terms of reference agreed?"}
  - {name: review_on, clause: end, kind: date, optional: true, question: "“Date of Review:” When is the review due?"}

# 2.2 "The core membership of the Cluster shall comprise of representation from all local services"
seats:
  - {id: lead, title: Cluster Lead}
  - {id: gp, title: General Practice Collaborative Lead}
  - {id: pharmacy, title: Community Pharmacy Collaborative Lead}
  - {id: dental, title: Dental Collaborative Lead}
  - {id: optometry, title: Optometry Collaborative Lead}
  - {id: nursing, title: Community Nursing Collaborative Lead}
  - {id: ahp, title: Allied Health Professional Collaborative Lead}
  - {id: third-sector, title: Third Sector representative}
  - {id: mental-health, title: Mental Health Services representative}
  - {id: medicines, title: Medicines Management representative}
  - {id: senior-manager, title: "Primary, Community & Therapies Services Senior Manager"}
  - {id: development-manager, title: Cluster Development Manager}
more_members: {clause: "2.2", words: Other members may be included as required, blank: other_members}
attendees:
  - {id: head-of-primary-care, title: Head of Primary Care}
  - {id: finance, title: Finance}
  - {id: workforce-and-od, title: Workforce and OD}
  - {id: cluster-support-manager, title: Cluster Support Manager}
  - {id: public-health-wales, title: Public Health Wales}
offices:
  - {office: chair, seat: lead, clause: "2.1", words: Cluster Meetings will be chaired by a Lead representative agreed by the group.}
membership:
  clause: "2.2"
  words: The core membership of the Cluster shall comprise of representation from all local services contributing to health and social care within the cluster area
attendance: {clause: "2.2", words: In attendance}
invitation:
  clause: "3.1.2"
  words: Any senior officer or clinician of the Health Board or partner organisation may be invited to attend, for either all or part of a meeting to assist with discussions on a particular matter.
quorum:
  to_meet:
    clause: "3.1.1"
    words: A quorum shall consist of no less than a third (xx representatives) of its members are present
    reading: vacant-seats-leave-the-base
    rule:
      all:
        - {count: present, at_least: 1/3, of: in_post}
        - {count: present, at_least: {blank: quorum}}
  to_decide:
    clause: "3.1.1"
    words: "and must include for decision making the following: Cluster Lead or nominated deputy; 50% of the representative members"
    reading: representative-members
    rule:
      all:
        - {count: present, who: {office: chair}, at_least: 1}
        - {count: present, at_least: 1/2, of: in_post}
  without:
    clause: "5.2"
    words: If the meeting is not Quorate it may go ahead but no decisions can be made.

ballots: {unit: seat, clause: "3.2.4", words: When a consensus decision is not reached will the following voting scheme will be utilised}
conflicts:
  clause: "3.2.7"
  words: Individual members may be asked to abstain from particular decisions where appropriate.
  reading: recusal-leaves-count-and-base
  counts_as_present: false
  stays_in_base: false
  quorum_shrinks: false
  declare_within_days: 28
# A cluster usually pays a whole profession, and names no practice. These words prompt a warning, and bar no one.
contractors:
  - role: gp
    phrases: [
      GP, GPs, general practice, general practitioner, general practitioners, GMS, doctors, surgeries, practices,
      medical practice, each practice, every practice, per practice, host practice, lead practice, participating practice,
      each surgery, per surgery, practice staff, practice teams, practice nurse, practice nurses, practice manager,
      practice managers, independent contractors, primary care contractors, all contractors,
      meddyg teulu, meddygon, meddygfa, meddygfeydd, practisau, practis cyffredinol, pob practis, bob practis,
      ymarfer cyffredinol, contractwyr annibynnol, contractwyr gofal sylfaenol,
    ]
    names: [surgery, practice, medical centre, medical group, health centre, practis, canolfan feddygol, canolfan iechyd]
  - role: pharmacy
    phrases: [
      pharmacy, pharmacies, community pharmacist, community pharmacists, chemist, chemists,
      independent contractors, primary care contractors, all contractors,
      fferyllfa, fferyllfeydd, fferylliaeth, fferyllydd cymunedol, fferyllwyr cymunedol,
      contractwyr annibynnol, contractwyr gofal sylfaenol,
    ]
    names: [pharmacist, pharmacists, fferyllydd, fferyllwyr]
  - role: dental
    phrases: [
      dental, dentist, dentists, dentistry, GDS, dental practice, dental practices, dental surgery, dental surgeries,
      independent contractors, primary care contractors, all contractors,
      deintydd, deintyddion, deintyddol, deintyddiaeth, deintyddfa, deintyddfeydd, practis deintyddol,
      practisau deintyddol, contractwyr annibynnol, contractwyr gofal sylfaenol,
    ]
  - role: optometry
    phrases: [
      optometry, optometrist, optometrists, optician, opticians, WGOS, optometry practice, optometry practices,
      optical practice, optical practices, optometric practices,
      independent contractors, primary care contractors, all contractors,
      optometreg, optometrydd, optometryddion, optometrwyr, optegydd, optegwyr, practis optometreg, practisau optometreg,
      contractwyr annibynnol, contractwyr gofal sylfaenol,
    ]
    names: [optical, eyecare, eye care]
alternates:
  clause: "3.2.2"
  words: members not at the meeting should ensure attendance by nominated deputy or views shared with the cluster lead prior to the meeting
  reading: alternate-is-notified
  must_be_notified: true
stand_in: {clause: "3.1.1", reading: a-member-stands-in}
chairs_deputy: {clause: "2.1", reading: deputy-carries-on, named_by_members: true}
proxies: {clause: "3.2.2", words: A proxy vote may be given., reading: proxy-is-no-presence, per_holder: 1}
consensus:
  clause: "3.2.1"
  words: It is expected that Cluster members will reach consensus on decisions through discussion informed by relevant local data and intelligence.
  reading: consensus-in-meetings
  before_a_vote: [meeting]

classes:
  - id: ordinary
    title: Ordinary
    clause: "3.2.4"
    words: decisions where there is NO financial implication
    financial: false
    vote:
      clause: "3.2.4"
      words: a majority vote (50% + 1) will secure the decision. (xx representatives)
      reading: base-is-members-in-post
      rule: {count: for, more_than: 1/2, of: eligible, reading: majority-is-more-than-half}
  - id: financial
    title: Financial
    clause: "3.2.4"
    words: decisions where there is a financial implication
    reading: money-if-a-member-says-so
    financial: true
    needs_signature: true
    vote:
      clause: "3.2.4"
      words: no less than 75% of members will secure a decision (xx representatives)
      reading: base-is-members-in-post
      rule: {count: for, at_least: 3/4, of: eligible}
  - id: planned
    title: Agreed in the plan (IMTP)
    clause: "3.2.3"
    words: Where plans and investment have been agreed as part of the Cluster IMTP these decision may require ratification only.
    reading: ratification-only
    financial: true
    needs_signature: true
    ratification_only: true
    needs_plan_line: true
    open_for: {at_least_days: 1, reading: planned-open-for-a-day}
    vote:
      clause: "3.2.4"
      words: no less than 75% of members will secure a decision (xx representatives)
      reading: base-is-members-in-post
      rule: {count: for, at_least: 3/4, of: eligible}

channels:
  meeting:
    allowed: true
    clause: "3.2.2"
    words: There can only be a decision when the meeting is quorate
    reading: who-opens-in-a-meeting
    opened_by: [member, secretariat]
  remote:
    allowed: true
    clause: "3.2.6"
    words: The Cluster Lead may agree to decisions being taken outside of core cluster meetings i.e. remotely.
    reading: presence-is-an-answer
    opened_by: [chair]
    needs_ratification: true
    open_for: {at_least_hours: 1, reading: open-for-an-hour}
    early_close: {when: all-answered, wait_minutes: 5, reading: closes-when-all-have-voted}
    reminders:
      - {days_before: 1}
  urgent:
    allowed: true
    clause: "3.2.8"
    words: At times of urgent need, the Cluster delegates authority to the Cluster Lead to make decisions for and on behalf of the group.
    reading: urgent-is-the-lead-in-person
    opened_by: [chair]
    in_person: true
    alone: true
    needs_reason: true

signature:
  clause: "3.2.4"
  words: All financial decisions however must be in line with 3.3 below and in conjunction with an authorised signatory at the Plan Cluster Planning Group.
  reading: signatory-is-somebody-else
  office: signatory
  of_body: pcpg
  alone:
    clause: "3.2.8"
    words: This decision making will need to be in conjunction with an authorised signatory from the PCPG if there are financial implications.
ratification:
  clause: "3.2.6"
  words: Ratification of decision will be required at next meeting.
  reading: ratified-by-the-next-meeting
  also:
    - {clause: "5.1", words: all decisions must be in line with 3.2 and ratified at the next Cluster meeting}
  recorded_by: [chair, secretariat]
tie: {casting_vote: false, reading: tie-is-lost}

meetings:
  notice_reading: clear-days
  given_until: "17:00"
  clear_days: calendar
  kinds:
    ordinary:
      clause: "5.1"
      words: The Cluster Lead shall determine the regular meeting arrangements
      called_by: [chair]
      clear_days: 5
      notice_by:
        clause: "5.5"
        words: The agenda and papers for meetings will be distributed a minimum of 5 days in advance of the meetings.
        reading: called-before-its-papers
    additional:
      clause: "5.1"
      words: If additional interim meetings are required a minimum of a week's notice will be given.
      called_by: [chair]
      clear_days: 7
  agenda:
    clause: "5.4"
    words: The Cluster Development Manager will liaise with the Cluster Lead and the membership of the group to set each agenda.
    agreed_by: [chair]
    with_seats: [development-manager]
  stand_down: {clause: "5.1", words: The Cluster Lead shall determine the regular meeting arrangements, agreed_by: [chair]}
  chair_absent:
    clause: "2.1"
    words: The Lead is responsible for ensuring appropriate arrangements are in place for chairing of the meeting in their absence.
  closing:
    clause: "3.3.3"
    words: A financial log must be completed at the end of every meeting that will outline all financial decisions.
    closed_by: [chair, secretariat]
    financial_log: true

duties:
  - name: papers
    clause: "5.5"
    words: The agenda and papers for meetings will be distributed a minimum of 5 days in advance of the meetings.
    reading: clear-days
    due: {clear_days_before: 5}
  - name: declarations
    clause: "3.2.7"
    words: Declarations of interest should be openly recorded by all members and considered when decisions are made.
    reading: declarations-every-year
    owner: members
    to: chair
    due: {on_the_day: true}
  - name: financial-log
    clause: "3.3.3"
    words: A financial log must be completed at the end of every meeting that will outline all financial decisions.
    owner: chair
    due: {on_the_day: true}
  - name: ratification
    clause: "3.2.6"
    words: Ratification of decision will be required at next meeting.
    owner: chair
    due: {on_the_day: true}
  - name: call-for-items
    title: Call for agenda items
    clause: "5.4"
    words: The Cluster Development Manager will liaise with the Cluster Lead and the membership of the group to set each agenda.
    reading: items-are-called-for
    owner: development-manager
    due: {clear_days_before: 12}
  - name: items-asked
    clause: "5.4"
    words: The Cluster Development Manager will liaise with the Cluster Lead and the membership of the group to set each agenda.
    reading: items-are-called-for
    owner: members
    due: {clear_days_before: 7}
  - name: apologies-cover
    clause: "3.2.2"
    words: members not at the meeting should ensure attendance by nominated deputy or views shared with the cluster lead prior to the meeting.
    owner: members
    to: chair
    due: {on_the_day: true}
  - name: chair-cover
    clause: "2.1"
    words: The Lead is responsible for ensuring appropriate arrangements are in place for chairing of the meeting in their absence.
    owner: chair
    due: {on_the_day: true}
  - name: minutes
    clause: "5.6"
    words: The minutes / action log will be circulated to members within 7 days to check the accuracy.
    reading: days-after-a-meeting
    due: {days_after: 7}
  - name: terms-review
    title: Review of the Cluster's terms of reference
    clause: "7.1"
    words: These terms or reference and operating arrangements shall be reviewed by the Pan Cluster Planning Group on an annual basis.
    owner: parent-chair
    also: [pcpg]
    due: {every_years: 1, since: adopted}
    ladder: {before: [91, 28, 1]}
  - name: date-of-review
    title: Terms of reference due for review
    words: "Date of Review:"
    reading: the-date-of-review
    owner: chair
    due: {on_blank: review_on}
    ladder: {before: [91, 28, 1]}
  - name: vacancy
    clause: "2.2"
    words: The core membership of the Cluster shall comprise of representation from all local services
    reading: a-month-for-people
    due: {days_vacant: 28}
  - name: public-engagement
    title: Annual note on public engagement
    clause: "2.2"
    words: Clusters will secure public engagement to inform the planning and development of local plans and services.
    reading: yearly-from-adoption
    due: {every_years: 1, since: adopted}
  - name: missed-meetings
    clause: "4"
    words: Ensure appropriate attendance from relevant health board staff (workforce and OD, Finance, Comms etc)
    reading: twice-running
    owner: senior-manager
    due: {meetings_missed: 2}
  - name: needs-assessment
    title: Review the needs assessment, priorities and Cluster arrangements
    clause: "4"
    words: maintain a comprehensive and current assessment of the needs of the population served
    reading: yearly-from-adoption
    owner: chair
    due: {every_years: 1, since: adopted}
    agenda: Review the needs assessment, priorities and Cluster arrangements
  - name: financial-review
    title: Financial review for the PCPG
    clause: "3.3.4"
    words: The Chair of the Cluster will review financial performance, identify and act on any areas of financial concern, and report to the PCPG
    reading: regular-is-quarterly
    owner: chair
    to: pcpg
    due: {every_months: 3, since: adopted}
  - name: programme-update
    title: Programme update for the PCPG
    clause: "6.3"
    words: The Cluster will provide the PCPG with regular programme updates on delivery against objectives and the associated financial profile
    reading: regular-is-quarterly
    owner: chair
    to: pcpg
    due: {every_months: 3, since: adopted}
  - name: improvement-plans
    title: Costed improvement plans for the PCPG to approve
    clause: "6.2"
    words: The PCPG will receive and approve costed improvement plans
    reading: plans-once-a-year
    owner: chair
    to: pcpg
    asks: approve
    due: {every_years: 1, since: adopted}
    ladder: {before: [91, 28, 1]}
  - name: annual-plan
    title: Cluster Annual Plan (IMTP)
    reading: from-the-overview
    owner: chair
    to: pcpg
    due: {every_years: 1, since: adopted}
    agenda: Cluster Annual Plan (IMTP)
  - name: peer-review
    title: Peer Review of the Cluster's performance
    reading: from-the-overview
    owner: chair
    due: {every_years: 1, since: adopted}
    ladder: {before: [28, 1]}
  - name: declarations-refresh
    clause: "3.2.7"
    words: Declarations of interest should be openly recorded by all members and considered when decisions are made.
    reading: declarations-every-year
    owner: members
    to: chair
    due: {every_years: 1, since: adopted}
  - name: spending-plan
    clause: "3.3.5"
    words: The Cluster will be required to produce annual spending plans
    reading: plans-before-the-year
    owner: chair
    to: pcpg
    due: {each_year: 03-31}
    agenda: Annual spending plan

# Overdue tasks are chased every two weeks.
ladder:
  again: 14
  of:
    minutes-approval: {before: [0]}

# Named in the terms of reference or the published overview. The committee adds a link to each.
guidance:
  - {title: Financial Guide, clause: "3.3.5"}
  - {title: Standing Financial Instructions}

# Welsh translations of the titles above. A title that is not listed is shown in English.
titles:
  cy:
    Annual spending plan: Cynllun gwariant blynyddol
    Financial Guide: Canllaw Ariannol
    Standing Financial Instructions: Cyfarwyddiadau Ariannol Sefydlog
    Cluster meeting: Cyfarfod y clwstwr
    Cluster Lead: Arweinydd y Clwstwr
    General Practice Collaborative Lead: Arweinydd Cydweithredol Meddygon Teulu
    Community Pharmacy Collaborative Lead: Arweinydd Cydweithredol Fferylliaeth Gymunedol
    Dental Collaborative Lead: Arweinydd Cydweithredol Deintyddol
    Optometry Collaborative Lead: Arweinydd Cydweithredol Optometreg
    Community Nursing Collaborative Lead: Arweinydd Cydweithredol Nyrsio Cymunedol
    Allied Health Professional Collaborative Lead: Arweinydd Cydweithredol Gweithwyr Proffesiynol Perthynol i Iechyd
    Third Sector representative: Cynrychiolydd y Trydydd Sector
    Mental Health Services representative: Cynrychiolydd Gwasanaethau Iechyd Meddwl
    Medicines Management representative: Cynrychiolydd Rheoli Meddyginiaethau
    "Primary, Community & Therapies Services Senior Manager": Uwch Reolwr Gwasanaethau Sylfaenol, Cymunedol a Therapïau
    Cluster Development Manager: Rheolwr Datblygu’r Clwstwr
    Head of Primary Care: Pennaeth Gofal Sylfaenol
    Finance: Cyllid
    Workforce and OD: Y Gweithlu a Datblygu Sefydliadol
    Cluster Support Manager: Rheolwr Cymorth y Clwstwr
    Public Health Wales: Iechyd Cyhoeddus Cymru
    Ordinary: Cyffredin
    Financial: Ariannol
    Agreed in the plan (IMTP): Cytunwyd yn y cynllun (IMTP)
    Call for agenda items: Galw am eitemau ar gyfer yr agenda
    Terms of reference due for review: Mae’n bryd adolygu’r cylch gorchwyl
    Annual note on public engagement: Nodyn blynyddol ar ymgysylltu â’r cyhoedd
    Review the needs assessment, priorities and Cluster arrangements: Adolygu’r asesiad o anghenion, y blaenoriaethau a threfniadau’r Clwstwr
    Financial review for the PCPG: Adolygiad ariannol i’r PCPG
    Review of the Cluster's terms of reference: Adolygu cylch gorchwyl y Clwstwr
    Costed improvement plans for the PCPG to approve: Cynlluniau gwella wedi’u costio i’r PCPG eu cymeradwyo
    Programme update for the PCPG: Diweddariad ar y rhaglen i’r PCPG
    Cluster Annual Plan (IMTP): Cynllun Blynyddol y Clwstwr (IMTP)
    Peer Review of the Cluster's performance: Adolygiad gan gymheiriaid o berfformiad y Clwstwr
    All members, whether or not they vote: Yr holl aelodau, p’un a ydynt yn pleidleisio ai peidio
    Those who vote at a quorate meeting: Y rhai sy’n pleidleisio mewn cyfarfod â chworwm
    Yes, and they keep their own vote: Gall, gan gadw ei bleidlais ei hun
    No, only someone who is not a member: Na all, dim ond rhywun nad yw’n aelod
    Before or during the meeting, if the member confirms: Cyn neu yn ystod y cyfarfod, os yw’r aelod yn cadarnhau
    "Only before the meeting starts": Dim ond cyn i’r cyfarfod ddechrau
    No, members vote straight away: Nac oes, mae’r aelodau’n pleidleisio ar unwaith
    Yes, and members vote only if some disagree: Oes, a dim ond os oes anghytuno y bydd pleidlais
    After the decision is made: Ar ôl gwneud y penderfyniad
    "First: nothing is decided until signed": "Yn gyntaf: dim penderfyniad nes ei lofnodi"
    "No, only members in post": Nac ydynt, dim ond aelodau mewn swydd
    Yes, all roles count: Ydynt, mae pob rôl yn cyfrif
    "No": Nac ydy
    Yes, if present: Ydy, os yw’n bresennol
