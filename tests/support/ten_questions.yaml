# Terms as the ten questions of earlier releases wrote them. Drafts and committees still store such terms.
# `preset` has every preset answer. Each entry under `answers` and `committees` has the keys that differ from it.
preset:
  id: hall
  title: Hall
  time_zone: Europe/London
  holidays: Wales
  seats:
  - {id: chair, title: Chair}
  - {id: vice-chair, title: Vice-Chair}
  - {id: secretary, title: Secretary}
  - {id: treasurer, title: Treasurer}
  - {id: member-1, title: Member 1}
  - {id: member-2, title: Member 2}
  - {id: member-3, title: Member 3}
  offices:
  - {office: chair, seat: chair, clause: '3'}
  - {office: vice-chair, seat: vice-chair, clause: '3'}
  membership: {clause: '2', words: The members are those listed here.}
  attendance: {clause: '2'}
  quorum:
    to_meet:
      clause: '4'
      words: The quorum is more than half of the members.
      rule: {count: present, more_than: 1/2, of: in_post}
  ballots: {}
  conflicts: {clause: '10', words: 'A member with a conflict of interest does not vote, and does not count towards the quorum.'}
  classes:
  - id: ordinary
    title: Ordinary
    financial: false
    vote:
      clause: '5'
      words: A proposal is carried if more than half of the votes cast are in favour.
      rule: {count: for, more_than: 1/2, of: votes_cast}
  tie: {casting_vote: true, clause: '7', words: 'If a vote is tied, the Chair has a casting vote.'}
  channels:
    meeting:
      allowed: true
      opened_by: [member, secretariat]
    remote:
      allowed: true
      opened_by: [member, secretariat]
      open_for: {at_least_days: 7, clause: '8'}
      clause: '8'
      words: A vote between meetings is open for at least 7 days.
    urgent: {allowed: false}
  meetings:
    kinds:
      ordinary:
        called_by: [chair, vice-chair, secretariat]
        clear_days: 7
        clause: '9'
        words: Meetings need at least 7 clear days’ notice.
    stand_down:
      agreed_by: [chair]
    closing:
      closed_by: [chair, vice-chair]
answers:
  quorum:
    majority: {}
    half:
      quorum:
        to_meet:
          clause: '4'
          words: The quorum is half of the members.
          rule: {count: present, at_least: 1/2, of: in_post}
    third:
      quorum:
        to_meet:
          clause: '4'
          words: The quorum is a third of the members.
          rule: {count: present, at_least: 1/3, of: in_post}
    quarter:
      quorum:
        to_meet:
          clause: '4'
          words: The quorum is a quarter of the members.
          rule: {count: present, at_least: 1/4, of: in_post}
    two-thirds:
      quorum:
        to_meet:
          clause: '4'
          words: The quorum is two thirds of the members.
          rule: {count: present, at_least: 2/3, of: in_post}
    '3':
      quorum:
        to_meet:
          clause: '4'
          words: The quorum is 3 members.
          rule: {count: present, at_least: 3}
  vote:
    majority: {}
    majority-present:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the members present are in favour.
          rule: {count: for, more_than: 1/2, of: present}
    majority-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the members who can vote are in favour.
          rule: {count: for, more_than: 1/2, of: eligible}
    two-thirds:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if at least two thirds of the votes cast are in favour.
          rule: {count: for, at_least: 2/3, of: votes_cast}
    two-thirds-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if at least two thirds of the members who can vote are in favour.
          rule: {count: for, at_least: 2/3, of: eligible}
    three-quarters:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if at least three quarters of the votes cast are in favour.
          rule: {count: for, at_least: 3/4, of: votes_cast}
    three-quarters-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if at least three quarters of the members who can vote are in favour.
          rule: {count: for, at_least: 3/4, of: eligible}
    all:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if all of the votes cast are in favour.
          rule: {count: for, at_least: all, of: votes_cast}
    all-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if all of the members who can vote are in favour.
          rule: {count: for, at_least: all, of: eligible}
  money:
    same: {}
    majority:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if more than half of the votes cast are in favour.'
          rule: {count: for, more_than: 1/2, of: votes_cast}
    majority-present:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if more than half of the members present are in favour.'
          rule: {count: for, more_than: 1/2, of: present}
    majority-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if more than half of the members who can vote are in favour.'
          rule: {count: for, more_than: 1/2, of: eligible}
    two-thirds:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if at least two thirds of the votes cast are in favour.'
          rule: {count: for, at_least: 2/3, of: votes_cast}
    two-thirds-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if at least two thirds of the members who can vote are in favour.'
          rule: {count: for, at_least: 2/3, of: eligible}
    three-quarters:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if at least three quarters of the votes cast are in favour.'
          rule: {count: for, at_least: 3/4, of: votes_cast}
    three-quarters-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if at least three quarters of the members who can vote are in favour.'
          rule: {count: for, at_least: 3/4, of: eligible}
    all:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if all of the votes cast are in favour.'
          rule: {count: for, at_least: all, of: votes_cast}
    all-members:
      classes:
      - id: ordinary
        title: Ordinary
        financial: false
        vote:
          clause: '5'
          words: A proposal is carried if more than half of the votes cast are in favour.
          rule: {count: for, more_than: 1/2, of: votes_cast}
      - id: spending
        title: Spending
        financial: true
        vote:
          clause: '6'
          words: 'Spending: a proposal is carried if all of the members who can vote are in favour.'
          rule: {count: for, at_least: all, of: eligible}
  tie:
    casting: {}
    lost:
      tie: {casting_vote: false, clause: '7', words: 'If a vote is tied, the motion falls.'}
  between:
    'no':
      channels:
        meeting:
          allowed: true
          opened_by: [member, secretariat]
        remote: {allowed: false, clause: '8', words: Votes are held only at meetings.}
        urgent: {allowed: false}
  notice:
    'no':
      meetings:
        kinds:
          ordinary:
            called_by: [chair, vice-chair, secretariat]
            clause: '9'
            words: Meetings need no notice.
        stand_down:
          agreed_by: [chair]
        closing:
          closed_by: [chair, vice-chair]
  conflicts:
    away: {}
    counted:
      conflicts: {counts_as_present: true, clause: '10', words: 'A member with a conflict of interest does not vote, but counts towards the quorum.'}
committees:
  growers:
    seats:
    - {id: chair, title: Chair}
    - {id: treasurer, title: Treasurer}
    - {id: grower-1, title: Grower 1}
    - {id: grower-2, title: Grower 2}
    - {id: grower-3, title: Grower 3}
    offices:
    - {office: chair, seat: chair, clause: '3'}
    - {office: vice-chair, seat: treasurer, clause: '3'}
  trustees:
    id: hall-committee
    title: Hall Committee
    seats:
    - {id: chair, title: Chair}
    - {id: vice-chair, title: Vice-Chair}
    - {id: trustee-1, title: Trustee 1}
    - {id: trustee-2, title: Trustee 2}
    attendees:
    - {id: clerk, title: Clerk}
    quorum:
      to_meet:
        clause: '4'
        words: The quorum is 2 members.
        rule: {count: present, at_least: 2}
    classes:
    - id: ordinary
      title: Ordinary
      financial: false
      vote:
        clause: '5'
        words: A proposal is carried if at least two thirds of the members who can vote are in favour.
        rule: {count: for, at_least: 2/3, of: eligible}
    tie: {casting_vote: false, clause: '7', words: 'If a vote is tied, the motion falls.'}
