# The Partnership Management Group's terms, by another hand: acts that are in order or not. Written from the document and its readings alone.
terms: pmg
cases:
  - name: The council's voting member may call an extraordinary meeting
    clause: "4.6"
    act: call-meeting
    by: council-chief-executive
    with: {kind: extraordinary, matters: [Contract]}
    expect: {allowed: true}

  - name: A chair without a vote may not call an extraordinary meeting
    clause: "4.6"
    act: call-meeting
    by: chief-operating-officer
    with: {kind: extraordinary, matters: [Contract]}
    expect: {allowed: false, clause: "4.6"}

  - name: The s151 officer may not call an extraordinary meeting
    clause: "4.6"
    act: call-meeting
    by: council-s151-officer
    with: {kind: extraordinary, matters: [Contract]}
    expect: {allowed: false, clause: "4.6"}

  - name: The director of quality may not call an extraordinary meeting
    clause: "4.6"
    act: call-meeting
    by: director-of-quality
    with: {kind: extraordinary, matters: [Contract]}
    expect: {allowed: false, clause: "4.6"}

  - name: The deputy director may not call an extraordinary meeting
    clause: "4.6"
    act: call-meeting
    by: deputy-director-of-social-care
    with: {kind: extraordinary, matters: [Contract]}
    expect: {allowed: false, clause: "4.6"}

  - name: A blank matter is no matter
    clause: "4.6"
    act: call-meeting
    by: council-chief-executive
    with: {kind: extraordinary, matters: ["  "]}
    expect: {allowed: false, clause: "4.6"}

  - name: The matters are not left unsaid
    clause: "4.6"
    act: call-meeting
    by: council-chief-executive
    with: {kind: extraordinary}
    expect: {allowed: false, clause: "4.6"}

  - name: Nothing is decided remotely
    clause: "4.3"
    act: open-decision
    by: council-chief-executive
    with: {class: ordinary, channel: remote}
    expect: {allowed: false}

  - name: Nobody decides alone, however urgent
    clause: "4.3"
    act: open-decision
    by: chief-operating-officer
    with: {class: ordinary, channel: urgent, reason: Floods}
    expect: {allowed: false}

  - name: "Unanimous voting only: no consensus stage goes before it"
    clause: "6.1"
    act: open-decision
    by: council-chief-executive
    with: {class: ordinary, channel: meeting, consensus_tried: false}
    expect: {allowed: true}

  - name: A voting member has a ballot
    clause: "1.1"
    act: cast-ballot
    by: council-chief-executive
    with: {channel: meeting}
    expect: {allowed: true}

  - name: A member without a vote has none
    clause: "1.1"
    act: cast-ballot
    by: chief-operating-officer
    with: {channel: meeting}
    expect: {allowed: false, clause: "1.1"}

  - name: A recused member has none
    act: cast-ballot
    by: council-chief-executive
    with: {channel: meeting, conflicts: [council-chief-executive]}
    expect: {allowed: false}

  - name: A member whose deputy acts has none
    clause: "4.2"
    act: cast-ballot
    by: council-chief-executive
    with: {channel: meeting, alternates: {council-chief-executive: {notified: true}}}
    expect: {allowed: false}

  - name: The terms give no proxy votes
    clause: "1.1"
    act: give-proxy
    by: council-chief-executive
    with: {holder: ccg-chief-finance-officer, holder_has: 0}
    expect: {allowed: false}

  - name: The voting chair has no casting vote
    clause: "4.3"
    act: give-casting-vote
    by: council-chief-executive
    with: {tied: true, presiding: council-chief-executive}
    expect: {allowed: false}

  - name: The chair without a vote has no casting vote
    clause: "4.3"
    act: give-casting-vote
    by: chief-operating-officer
    with: {tied: true, presiding: chief-operating-officer}
    expect: {allowed: false}

  - name: A voting member appoints a deputy
    clause: "1.1"
    act: nominate-alternate
    by: council-chief-executive
    with: {person: a-colleague, acts_for: []}
    expect: {allowed: true}

  - name: One deputy does not act for both partners
    clause: "1.1"
    act: nominate-alternate
    by: council-chief-executive
    with: {person: a-colleague, acts_for: [ccg-chief-finance-officer]}
    expect: {allowed: false}

  - name: The s151 officer has no vote and can be the chief executive's deputy
    clause: "1.1"
    act: nominate-alternate
    by: council-chief-executive
    with: {person: the-s151-officer, holds_seat: council-s151-officer}
    expect: {allowed: true}

  - name: No financial log holds a meeting open here
    clause: "4.5"
    act: close-meeting
    by: chief-operating-officer
    with: {financial_log: false}
    expect: {allowed: true}

  - name: Neither alternate chair alone rules on the own conflict
    act: rule-on-conflict
    by: council-chief-executive
    with: {of: council-chief-executive}
    expect: {allowed: false}

  - name: Neither the signature nor anybody to give it is known here
    clause: "1.1"
    act: sign
    by: ccg-chief-finance-officer
    with: {decided_by: group}
    expect: {allowed: false}

  - name: The regular meetings are not called by the s151 officer
    clause: "4.1"
    act: call-meeting
    by: council-s151-officer
    with: {kind: ordinary}
    expect: {allowed: false, clause: "4.1"}
