# promtool unit tests for the outage alerts. Most faults begin after one minute, with the fifth sample.
rule_files: [rules.yaml]
evaluation_interval: 15s
tests:
  - name: a lost quorum keeps paging during an operator failover
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 0x3 stale"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="QuorumLost",pod="quorate-0"}', values: "_x4 1x3 stale"}
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-1"}', values: "_x16 0x3 1x9"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="NoLeader",pod="quorate-1"}', values: "_x16 1x3 stale"}
    alert_rule_test:
      - {eval_time: 75s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - eval_time: 90s
        alertname: ZookeeperNoQuorum
        exp_alerts: &NoQuorum
          - exp_labels: {severity: critical, namespace: orders, ensemble: zk, cluster: zk}
            exp_annotations:
              runbook_url: https://runbooks.example.com/NoQuorum.md
              summary: "orders/zk: The ensemble has no quorum, so it has no leader and writes fail"
              description: "Clients are disconnected and cannot read or write. Their sessions resume when the ensemble has a leader again. Get a majority of the voters running again; status.members shows why each one is down. Do not delete any PVC. For the evidence and the next command, run kubectl describe zkc."
      - {eval_time: 90s, alertname: ZookeeperQuorumUnknown, exp_alerts: []}
      - {eval_time: 3m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 4m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: an election does not page, even if scrapes are rare
    interval: 1m
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1 0 1 1"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="NoLeader",pod="quorate-0"}', values: "_ 1 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1 stale 1 1"}
    alert_rule_test:
      - {eval_time: 105s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 105s, alertname: ZookeeperQuorumUnknown, exp_alerts: []}

  - name: a lost quorum pages, even if scrapes are rare
    interval: 1m
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1 0x5"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="QuorumLost",pod="quorate-0"}', values: "_ 1x5"}
    alert_rule_test:
      - {eval_time: 165s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 225s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}

  - name: an unknown quorum pages if the members are not scraped
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 0x20"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="QuorumUnknown",pod="quorate-0"}', values: "_x4 1x20"}
    alert_rule_test:
      - {eval_time: 75s, alertname: ZookeeperQuorumUnknown, exp_alerts: []}
      - eval_time: 90s
        alertname: ZookeeperQuorumUnknown
        exp_alerts: &QuorumUnknown
          - exp_labels: {severity: critical, namespace: orders, ensemble: zk, cluster: zk}
            exp_annotations:
              runbook_url: https://runbooks.example.com/ZookeeperQuorumUnknown.md
              summary: The operator cannot confirm that ensemble orders/zk has a quorum
              description: Either the members are down and writes fail, or the operator cannot reach them. Check their nodes, and run kubectl zk doctor.
      - {eval_time: 90s, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: an unknown quorum pages later if the members show a leader
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 0x20"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="QuorumUnknown",pod="quorate-0"}', values: "_x4 1x20"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x24"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ZookeeperQuorumUnknown, exp_alerts: []}
      - {eval_time: 5m, alertname: ZookeeperQuorumUnknown, exp_alerts: *QuorumUnknown}
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: the quorum is lost two hours after the operator, for two hours
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x479 stale _x479 1x4"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x479 0x479 1x4"}
    alert_rule_test:
      - {eval_time: 2h, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 2h30s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 239m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 4h, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: the operator and all pods disappear together
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x3 stale"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x3 stale"}
    alert_rule_test:
      - {eval_time: 90s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 59m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}

  - name: the operator fails after the ensemble was stopped
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="Stopped",pod="quorate-0"}', values: "_x4 1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x4 stale"}
    alert_rule_test:
      - {eval_time: 105s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 10m, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 10m, alertname: ZookeeperQuorumUnknown, exp_alerts: []}

  - name: the operator fails after the ensemble was deleted
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'quorate_cluster_outage{namespace="orders",ensemble="zk",cluster="zk",reason="Deleted",pod="quorate-0"}', values: "_x4 1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x4 stale"}
    alert_rule_test:
      - {eval_time: 105s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 10m, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 10m, alertname: ZookeeperQuorumUnknown, exp_alerts: []}

  - name: the operator fails, and the members were never scraped successfully
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "0x40"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: only the scrapes of the members fail
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x3 stale"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x3 0x36"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: an unmanaged ZooKeeper loses its leader
    interval: 15s
    input_series:
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x3 stale"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: a leader of ZooKeeper 3.9 commits nothing
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x40"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x15 5x20"}
    alert_rule_test:
      - {eval_time: 75s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 90s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 285s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: a leader of ZooKeeper 3.10 commits nothing
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x40"}
      - {series: 'proposal_count_total{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count_total{namespace="orders",pod="zk-0"}', values: "1+1x3 4x15 5x20"}
    alert_rule_test:
      - {eval_time: 75s, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 90s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 285s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: an idle leader has an uncommitted proposal from an earlier epoch
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x40"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "5x40"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "4x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: a stalled leader is elected again, stays idle, and stalls again
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x4 stale _x6 5000+15000x28"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x25 6x10"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
    alert_rule_test:
      - {eval_time: 165s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 3m, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 7m, alertname: ZookeeperNoQuorum, exp_alerts: []}
      - {eval_time: 8m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}

  - name: a stall and the next election lie between two scrapes
    interval: 30s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+30000x3 25000+30000x36"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: the scrapes of a stalled leader fail until long after its next election
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x4 stale _x18 200000+15000x16"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
    alert_rule_test:
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 6m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: the scrapes of a stalled leader fail, and there is no election
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x4 stale _x18 420000+15000x16"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
    alert_rule_test:
      - {eval_time: 6m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 8m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}

  - name: each new leader loses its followers before it commits
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - series: 'leader_uptime{namespace="orders",pod="zk-0"}'
        values: "60000+15000x3 8000 stale 8000 stale 8000 stale 8000 stale 8000 stale 8000 stale 8000+15000x24"
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5 5 6 6 7 7 8 8 9 9 10x26"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
    alert_rule_test:
      - {eval_time: 3m, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 225s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 5m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: a different member takes over from a stalled leader
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x40"}
      - {series: 'up{namespace="orders",pod="zk-0"}', values: "1x40"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "60000+15000x4 stale"}
      - {series: 'proposal_count{namespace="orders",pod="zk-0"}', values: "1+1x3 5x36"}
      - {series: 'commit_count{namespace="orders",pod="zk-0"}', values: "1+1x3 4x36"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-1"}', values: "_x12 25000+15000x28"}
    alert_rule_test:
      - {eval_time: 165s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
      - {eval_time: 3m, alertname: ZookeeperNoQuorum, exp_alerts: []}

  - name: healthy ensembles with the same namespace or name do not hide an outage while the operator is down
    interval: 15s
    input_series:
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'quorate_cluster_ready{namespace="orders",ensemble="calm",cluster="calm",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'quorate_cluster_ready{namespace="carts",ensemble="zk",cluster="zk",pod="quorate-0"}', values: "1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="zk-0"}', values: "1x3 stale"}
      - {series: 'leader_uptime{namespace="orders",pod="calm-0"}', values: "1x9"}
      - {series: 'leader_uptime{namespace="carts",pod="zk-0"}', values: "1x9"}
    alert_rule_test:
      - {eval_time: 90s, alertname: ZookeeperNoQuorum, exp_alerts: *NoQuorum}
