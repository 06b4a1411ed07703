# Recording rules for the outage alerts. Each rule uses the results of the rules before it. The members' series have no label
# for the ensemble, so its name is taken from the voter's pod name.

# What the operator reports: 2 for a lost quorum, 1 for an unknown one, and otherwise 0. A single sample counts only briefly, so
# that a long scrape interval does not make an election look like an outage.
- record: quorate:reported_outage
  expr: |-
    (
      2 * group by (namespace, cluster) (quorate_cluster_outage{reason=~"QuorumLost|NoLeader"})
      or group by (namespace, cluster) (quorate_cluster_outage{reason="QuorumUnknown"})
    ) and on (namespace, cluster) (
      time() - timestamp(quorate_cluster_outage) < 20
      or sum by (namespace, cluster) (count_over_time(quorate_cluster_outage[2m])) > 1
    )
    or 0 * group by (namespace, cluster) (quorate_cluster_ready or quorate_cluster_outage)

# ZooKeeper exports leader_uptime only while a majority follows the member.
- record: quorate:leader_scraped
  expr: |-
    group by (namespace, cluster) (label_replace(
      leader_uptime,
      "cluster", "$1", "pod", "(.+)-[0-9]+"))

# 1 after Prometheus has scraped the leader of a managed ensemble, and 0 after the operator has announced a planned outage. The
# rule repeats its last value while the ensemble has pods, so that it outlasts the operator.
- record: quorate:leader_expected
  expr: |-
    0 * group by (namespace, cluster) (quorate_cluster_outage{reason!~"QuorumLost|NoLeader|QuorumUnknown"})
    or quorate:leader_scraped and (quorate:reported_outage or last_over_time(quorate:leader_expected[1h]))
    or last_over_time(quorate:leader_expected[1h]) and group by (namespace, cluster) (label_replace(
      up,
      "cluster", "$1", "pod", "(.+)-[0-9]+"))

# 1 if the leader has proposed writes but committed none, as with hung disks, and 0 if it commits. Since ZooKeeper 3.10, the names
# of counters end in _total.
- record: quorate:commits_stalled
  expr: |-
    0 * group by (namespace, cluster) (label_replace(
      (idelta(commit_count[1m]) or idelta(commit_count_total[1m])) > 0
      or leader_uptime and (commit_count == proposal_count or commit_count_total == proposal_count_total),
      "cluster", "$1", "pod", "(.+)-[0-9]+"))
    or group by (namespace, cluster) (label_replace(
      (idelta(proposal_count[1m]) or idelta(proposal_count_total[1m])) > 0,
      "cluster", "$1", "pod", "(.+)-[0-9]+"))

# The operator's last report holds for five minutes, unless the members show that the outage is over.
- record: quorate:last_reported_outage
  expr: quorate:reported_outage or (last_over_time(quorate:reported_outage[5m]) unless quorate:leader_scraped)

- record: quorate:writes_fail
  expr: |-
    group by (namespace, cluster) (
      quorate:last_reported_outage == 2
      or last_over_time(quorate:leader_expected[1h]) == 1 unless quorate:leader_scraped unless quorate:reported_outage == 0
      or last_over_time(quorate:commits_stalled[1h]) == 1 and quorate:leader_expected == 1
    )
