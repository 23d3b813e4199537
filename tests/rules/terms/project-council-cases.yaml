terms: project-council.yaml
cases:
  - name: Two to one carries (ordinary)
    decision: {class: ordinary}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried}
  - name: Three to none carries (ordinary)
    decision: {class: ordinary}
    ballots: {chair: for, secretary: for, releases: for}
    expect: {result: carried}
  - name: One to two is lost (ordinary)
    decision: {class: ordinary}
    ballots: {chair: for, secretary: against, releases: against}
    expect: {result: lost}
  - name: Two to one carries (policy)
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried}
  - name: Three to none carries (policy)
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: for}
    expect: {result: carried}
  - name: One to two is lost (policy)
    decision: {class: policy}
    ballots: {chair: for, secretary: against, releases: against}
    expect: {result: lost}
  - name: Four are more than a quorum
    decision: {class: ordinary}
    ballots: {chair: for, secretary: for, releases: for, manuals: for}
    expect: {result: carried}
  - name: Without a quorum the Board decides (meeting)
    decision: {class: ordinary, channel: meeting}
    ballots: {chair: for, secretary: for}
    expect: {result: inquorate, cites: ["4"]}
  - name: Without a quorum the Board decides (remote)
    decision: {class: ordinary, channel: remote}
    ballots: {chair: for, secretary: for}
    expect: {result: inquorate, cites: ["4"]}
  - name: It closes while it is discussed
    decision: {class: ordinary, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-04T09:00}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: undetermined, cites: ["8"]}
  - name: A minute short of two days and three
    decision: {class: ordinary, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-07T09:59}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: undetermined}
  - name: Two days and three
    decision: {class: ordinary, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-07T10:00}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried}
  - name: A minute more
    decision: {class: ordinary, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-07T10:01}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried}
  - name: A policy is discussed for longer
    decision: {class: policy, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-12T09:59}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: undetermined}
  - name: Five working days and three
    decision: {class: policy, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-12T10:00}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried}
  - name: The Board can still veto
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: against}
    expect: {result: carried, waiting_for: [signature]}
  - name: The Board vetoes
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: against}
    signed: false
    expect: {result: vetoed, waiting_for: [], cites: ["11"]}
  - name: The Board agrees early
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: against}
    signed: true
    expect: {result: carried, waiting_for: []}
  - name: The Board lets the days pass
    decision: {class: policy}
    ballots: {chair: for, secretary: for, releases: against}
    unopposed: true
    expect: {result: carried, waiting_for: []}
  - name: The Chair has asked nobody
    act: open-decision
    by: chair
    with: {class: ordinary, channel: urgent}
    expect: {allowed: false, clause: "10"}
  - name: The Chair has asked two
    act: open-decision
    by: chair
    with: {class: ordinary, channel: urgent, consulted: Releases and Security agree}
    expect: {allowed: true}
  - name: The Chair makes no policy alone
    decision: {class: policy, channel: urgent, by: chair}
    expect: {result: inquorate, cites: ["6"]}
  - name: Nor can the Chair begin to
    act: open-decision
    by: chair
    with: {class: policy, channel: urgent, consulted: Releases and Security agree}
    expect: {allowed: false, clause: "6"}
