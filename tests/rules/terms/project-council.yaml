# In the manner of the technical councils of software foundations; the numbers of the clauses are its own.
id: project-council
title: A project's council
parent: board
time_zone: Europe/London
holidays: none
seats:
  - {id: chair, title: Chair, classes: [officer]}
  - {id: secretary, title: Secretary, classes: [officer]}
  - {id: releases, title: Releases}
  - {id: security, title: Security}
  - {id: manuals, title: Manuals}
offices:
  - {office: chair, seat: chair}
quorum:
  to_decide: {clause: "3", words: three members, rule: {count: present, at_least: 3}}
  missed: {clause: "4", words: without a quorum the Board decides, then: above}
ballots: {shown: never}
classes:
  - id: ordinary
    title: A decision
    clause: "5"
    financial: false
    vote: {clause: "5", words: more for than against, rule: {count: for, more_than: 1/2, of: votes_cast}}
  - id: policy
    title: A policy
    clause: "6"
    financial: false
    vote: {clause: "6", words: more for than against, rule: {count: for, more_than: 1/2, of: votes_cast}}
    discussion: {clause: "6", words: five working days of discussion, for_days: 5, days: working}
    only_in: [meeting, remote]
    shown: after-the-close
    needs_signature: true
channels:
  meeting: {allowed: true, opened_by: [member]}
  remote:
    allowed: true
    opened_by: [member]
    clause: "7"
    discussion: {clause: "8", words: two days of discussion, for_hours: 48}
    open_for: {clause: "7", at_least_days: 3}
    amended: {clause: "9", words: a changed proposal starts again}
  urgent:
    allowed: true
    alone: true
    opened_by: [chair]
    clause: "10"
    consult: {clause: "10", whom: two other members}
signature: {clause: "11", words: the Board may veto a policy within ten days, of_body: board, veto: true, within_days: 10}
meetings:
  kinds:
    ordinary: {called_by: [chair], clause: "2"}
