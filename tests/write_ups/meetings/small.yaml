# A fixed quorum, a majority of the votes cast, a casting vote, and no consensus clause. The tests fill in the quorum.
id: small
title: Sample standing orders
time_zone: Europe/London
holidays: England
blanks:
  - {name: quorum, clause: "1", kind: number, question: "How many members are a quorum?"}
seats:
  - {id: chair, title: Chair}
  - {id: vice-chair, title: Vice Chair}
  - {id: member, title: Member, number: 7}
offices:
  - {office: chair, seat: chair}
  - {office: vice-chair, seat: vice-chair}
quorum:
  to_meet: {clause: "1", rule: {count: present, at_least: {blank: quorum}}}
conflicts: {clause: "4"}
classes:
  - id: ordinary
    title: Ordinary
    financial: false
    vote: {clause: "2", rule: {count: for, more_than: 1/2, of: votes_cast}}
  - id: spending
    title: Spending
    financial: true
    vote: {clause: "2", rule: {count: for, more_than: 1/2, of: votes_cast}}
tie: {casting_vote: true, clause: "3"}
channels:
  meeting: {allowed: true, opened_by: [member, secretariat]}
meetings:
  kinds:
    ordinary: {called_by: [chair, secretariat]}
  closing: {clause: "5", closed_by: [chair, vice-chair]}
