# Tests of deploy/alerts.yml for "promtool test rules". In each, node a is well and node b is not.
rule_files: [../../deploy/alerts.yml]
evaluation_interval: 1m
tests:
  - name: a node that does not answer, and one that is not ready
    interval: 1m
    input_series:
      - { series: 'up{job="custodian",instance="a"}', values: "1x10" }
      - { series: 'up{job="custodian",instance="b"}', values: "1 0x10" }
      - { series: 'custodian_ready{instance="a"}', values: "1 0 1x10" }
      - { series: 'custodian_ready{instance="b"}', values: "1 0x10" }
    alert_rule_test:
      - { eval_time: 2m, alertname: CustodianNotReady, exp_alerts: [] }
      - eval_time: 5m
        alertname: CustodianDown
        exp_alerts:
          - exp_labels: { severity: page, job: custodian, instance: b }
            exp_annotations: { summary: b does not answer Prometheus, runbook: docs/operators/runbook.md#not-ready }
      - eval_time: 5m
        alertname: CustodianNotReady
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations: { summary: b is not ready, runbook: docs/operators/runbook.md#not-ready }

  - name: a single node that service discovery no longer lists, because its pod is gone
    interval: 1m
    input_series:
      - { series: 'up{job="custodian",instance="b"}', values: "1x5 stale" }
    alert_rule_test:
      - { eval_time: 4m, alertname: CustodianMissing, exp_alerts: [] }
      - eval_time: 10m
        alertname: CustodianMissing
        exp_alerts:
          - exp_labels: { severity: page, job: custodian }
            exp_annotations: { summary: Prometheus finds no node, runbook: docs/operators/runbook.md#not-ready }

  - name: a key that is unusable for a moment while it is retired, and one that stays disabled
    interval: 1m
    input_series:
      - { series: 'custodian_keys_unusable{instance="a"}', values: "0x3 1 0x10" }
      - { series: 'custodian_keys_unusable{instance="b"}', values: "0 1x10" }
    alert_rule_test:
      - { eval_time: 2m, alertname: CustodianKeyUnusable, exp_alerts: [] }
      - eval_time: 4m
        alertname: CustodianKeyUnusable
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations: { summary: b cannot use a key in its HSM, runbook: docs/operators/runbook.md#unusable-key }

  - name: an HSM process that fails once, and one that fails again and again
    interval: 1m
    input_series:
      - { series: 'custodian_hsm_failures_total{instance="a",cause="Died"}', values: "0x10 1x60" }
      - { series: 'custodian_hsm_failures_total{instance="b",cause="Died"}', values: "0x10 1x10 2x50" }
      - { series: 'custodian_hsm_failures_total{instance="b",cause="Hung"}', values: "0x30 1x40" }
      - { series: 'custodian_hsm_pin_refused{instance="a"}', values: "0x70" }
      - { series: 'custodian_hsm_pin_refused{instance="b"}', values: "0x40 1x30" }
    alert_rule_test:
      - { eval_time: 25m, alertname: CustodianHsmRestarts, exp_alerts: [] }
      - eval_time: 60m
        alertname: CustodianHsmRestarts
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: b lost its HSM process three times within an hour, runbook: docs/operators/runbook.md#hsm-restarts }
      - eval_time: 45m
        alertname: CustodianPinRefused
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations: { summary: "b does not work, because its HSM refused the PIN", runbook: docs/operators/runbook.md#pin-refused }

  - name: disks with little room, and with less every hour
    interval: 5m
    input_series:
      - { series: 'custodian_disk_free_bytes{instance="a"}', values: "50000000000-1000000x90" }
      - { series: 'custodian_disk_free_bytes{instance="b"}', values: "50000000000-250000000x90" }
      - { series: 'custodian_disk_free_bytes{instance="c"}', values: "900000000x90" }
      # A vault that refuses uploads, to keep quota:reserve_mib free.
      - { series: 'custodian_disk_free_bytes{instance="v"}', values: "1080000000x90" }
    alert_rule_test:
      - eval_time: 7h
        alertname: CustodianDiskSpace
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations:
              summary: "the disk of b is almost full, or will be within a day"
              runbook: docs/operators/runbook.md#disk-space
          - exp_labels: { severity: page, instance: c }
            exp_annotations:
              summary: "the disk of c is almost full, or will be within a day"
              runbook: docs/operators/runbook.md#disk-space
          - exp_labels: { severity: page, instance: v }
            exp_annotations:
              summary: "the disk of v is almost full, or will be within a day"
              runbook: docs/operators/runbook.md#disk-space

  - name: a node that a failed commit ended is missing until its supervisor has started it again
    interval: 1m
    input_series:
      - { series: 'custodian_store_commit_failures_total{instance="a"}', values: "1x20" }
      - { series: 'custodian_store_commit_failures_total{instance="b"}', values: "0x5 stale _x3 1x10" }
      - { series: 'custodian_store_tampered_total{instance="a"}', values: "0x20" }
      - { series: 'custodian_store_tampered_total{instance="b"}', values: "0x5 2x15" }
    alert_rule_test:
      - eval_time: 15m
        alertname: CustodianCommitFailed
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations: { summary: b ended because a commit failed, runbook: docs/operators/runbook.md#failed-commits }
      - eval_time: 15m
        alertname: CustodianRowsTampered
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations:
              summary: b refuses an account because a row of it was changed
              runbook: docs/operators/runbook.md#tampered-rows

  - name: a certificate, an issuer's keys and a backup that nobody renews
    interval: 1m
    input_series:
      - { series: 'custodian_certificate_left_days{instance="a"}', values: "30x10" }
      - { series: 'custodian_certificate_left_days{instance="b"}', values: "13x10" }
      - { series: 'custodian_log_unconfirmed_seconds{instance="a"}', values: "2x10" }
      - { series: 'custodian_log_unconfirmed_seconds{instance="b"}', values: "0+60x10" }
      - { series: 'custodian_log_forks_total{instance="a"}', values: "0x10" }
      - { series: 'custodian_log_forks_total{instance="b"}', values: "0x5 1x5" }
      - { series: 'custodian_certificate_refused{instance="a"}', values: "0x2 1x2 0x6" }
      - { series: 'custodian_certificate_refused{instance="b"}', values: "1x10" }
      - { series: 'custodian_issuer_age_seconds{instance="a",issuer="i"}', values: "600x10" }
      - { series: 'custodian_issuer_age_seconds{instance="b",issuer="i"}', values: "1800x10" }
      - { series: 'custodian_issuer_keys{instance="a",issuer="i"}', values: "0x2 1x8" }
      - { series: 'custodian_issuer_keys{instance="b",issuer="i"}', values: "0x10" }
      - { series: 'custodian_backup_age_seconds{instance="a"}', values: "86400x10" }
      - { series: 'custodian_backup_age_seconds{instance="b"}', values: "259200x10" }
    alert_rule_test:
      - eval_time: 8m
        alertname: CustodianLogNotWitnessed
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations:
              summary: most peers of b have not confirmed its audit log for 8m 0s
              runbook: docs/operators/runbook.md#log-not-witnessed
      - eval_time: 8m
        alertname: CustodianLogForked
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations:
              summary: b found that another node signed two different audit logs
              runbook: docs/operators/runbook.md#log-forked
      - eval_time: 8m
        alertname: CustodianCertificateEnds
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: the TLS certificate of b ends in 13 days, runbook: docs/operators/runbook.md#certificate }
      - eval_time: 8m
        alertname: CustodianCertificateRefused
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations:
              summary: b does not take up its renewed TLS certificate
              runbook: docs/operators/runbook.md#certificate-refused
      - eval_time: 8m
        alertname: CustodianIssuerKeysStale
        exp_alerts:
          - exp_labels: { severity: page, instance: b, issuer: i }
            exp_annotations: { summary: i has given b no keys for 30m 0s, runbook: docs/operators/runbook.md#issuer-keys }
      - eval_time: 8m
        alertname: CustodianIssuerWithoutKeys
        exp_alerts:
          - exp_labels: { severity: page, instance: b, issuer: i }
            exp_annotations:
              summary: "b rejects all tokens of i, because it has no keys for them"
              runbook: docs/operators/runbook.md#issuer-keys
      - eval_time: 8m
        alertname: CustodianBackupOld
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: the last backup of b is 3d 0h 0m 0s old, runbook: docs/operators/runbook.md#old-backup }

  - name: a failover that ends soon, a replica that is cut off, and one that reaches the primary and sees no leader
    interval: 1m
    input_series:
      - { series: 'custodian_replica_connected{instance="a"}', values: "1x3 0 1x20" }
      - { series: 'custodian_leader_lease_age_seconds{instance="a"}', values: "1x3 40 1x20" }
      - { series: 'custodian_replica_connected{instance="b"}', values: "1 0x20" }
      - { series: 'custodian_leader_lease_age_seconds{instance="b"}', values: "0+60x20" }
      - { series: 'custodian_replica_connected{instance="c"}', values: "1x20" }
      - { series: 'custodian_leader_lease_age_seconds{instance="c"}', values: "0+60x20" }
    alert_rule_test:
      - eval_time: 4m
        alertname: CustodianNoPrimary
        exp_alerts:
          - exp_labels: { severity: page, instance: b }
            exp_annotations: { summary: b cannot write to the primary of its database, runbook: docs/operators/runbook.md#no-primary }
      - eval_time: 4m
        alertname: CustodianNoLeader
        exp_alerts:
          - exp_labels: { severity: page, instance: c }
            exp_annotations: { summary: c has seen no leader for 4m 0s, runbook: docs/operators/runbook.md#no-leader }

  - name: a replica that is alone during an upgrade, one that stays alone, and one that is cut off and cannot count
    interval: 1m
    input_series:
      - { series: 'custodian_replica_connected{instance="a"}', values: "1x20" }
      - { series: 'custodian_replicas_live{instance="a"}', values: "2x9 1x10" }
      - { series: 'custodian_replica_connected{instance="b"}', values: "1x20" }
      - { series: 'custodian_replicas_live{instance="b"}', values: "2 1x20" }
      - { series: 'custodian_replica_connected{instance="c"}', values: "0x20" }
      - { series: 'custodian_replicas_live{instance="c"}', values: "1x20" }
    alert_rule_test:
      - eval_time: 15m
        alertname: CustodianTooFewReplicas
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: b is the only replica that is left, runbook: docs/operators/runbook.md#too-few-replicas }

  - name: commits and requests to S3 that fail once, and those that fail again and again
    interval: 1m
    input_series:
      - { series: 'custodian_store_unknown_commits_total{instance="a"}', values: "0x1 3x30" }
      - { series: 'custodian_store_unknown_commits_total{instance="b"}', values: "0x1 1x4 2x4 3x4 4x4 5x4" }
      - { series: 'custodian_contents_failures_total{instance="a",cause="unreachable"}', values: "0x1 50x30" }
      - { series: 'custodian_contents_failures_total{instance="b",cause="unreachable"}', values: "0x30" }
      - { series: 'custodian_contents_failures_total{instance="b",cause="refused"}', values: "0+1x30" }
    alert_rule_test:
      - { eval_time: 10m, alertname: CustodianUnknownCommits, exp_alerts: [] }
      - eval_time: 20m
        alertname: CustodianUnknownCommits
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: b keeps getting no answer to its commits, runbook: docs/operators/runbook.md#unknown-commits }
      - { eval_time: 5m, alertname: CustodianS3Failing, exp_alerts: [] }
      - eval_time: 15m
        alertname: CustodianS3Failing
        exp_alerts:
          - exp_labels: { severity: page, instance: b, cause: refused }
            exp_annotations: { summary: "requests of b to S3 keep failing: refused", runbook: docs/operators/runbook.md#s3-failing }

  - name: notices that arrive, that wait, and that are all refused
    interval: 1m
    input_series:
      - { series: 'custodian_notices_age_seconds{instance="a",way="mail"}', values: "1x40" }
      - { series: 'custodian_notices_failures_total{instance="a",way="mail",cause="refused"}', values: "0+5x40" }
      - { series: 'custodian_notices_sent_total{instance="a",way="mail"}', values: "0+50x40" }
      - { series: 'custodian_notices_age_seconds{instance="b",way="webhook"}', values: "0+60x40" }
      - { series: 'custodian_notices_failures_total{instance="c",way="mail",cause="refused"}', values: "0+5x40" }
      - { series: 'custodian_notices_sent_total{instance="c",way="mail"}', values: "7x40" }
      # At d, one address does not exist. At e, the mail server says so of six.
      - { series: 'custodian_notices_failures_total{instance="d",way="mail",cause="refused"}', values: "0x19 1x20" }
      - { series: 'custodian_notices_sent_total{instance="d",way="mail"}', values: "7x40" }
      - { series: 'custodian_notices_failures_total{instance="e",way="mail",cause="refused"}', values: "0x19 6x20" }
      - { series: 'custodian_notices_sent_total{instance="e",way="mail"}', values: "7x40" }
    alert_rule_test:
      - { eval_time: 10m, alertname: CustodianNoticesFailing, exp_alerts: [] }
      - eval_time: 35m
        alertname: CustodianNoticesFailing
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b, way: webhook }
            exp_annotations: { summary: b cannot deliver its notices by webhook, runbook: docs/operators/runbook.md#notices-failing }
          - exp_labels: { severity: ticket, instance: c, way: mail }
            exp_annotations: { summary: c cannot deliver its notices by mail, runbook: docs/operators/runbook.md#notices-failing }
          - exp_labels: { severity: ticket, instance: e, way: mail }
            exp_annotations: { summary: e cannot deliver its notices by mail, runbook: docs/operators/runbook.md#notices-failing }

  - name: a short burst of refusals, and a flood that two limits refuse
    interval: 1m
    input_series:
      - { series: 'custodian_overloads_total{instance="a",limit="hsm"}', values: "0x4 500x30" }
      - { series: 'custodian_overloads_total{instance="b",limit="hsm"}', values: "0+10x30" }
      - { series: 'custodian_overloads_total{instance="b",limit="account"}', values: "0+10x30" }
    alert_rule_test:
      - { eval_time: 8m, alertname: CustodianOverloaded, exp_alerts: [] }
      - eval_time: 20m
        alertname: CustodianOverloaded
        exp_alerts:
          - exp_labels: { severity: ticket, instance: b }
            exp_annotations: { summary: b keeps refusing calls as overloaded, runbook: docs/operators/runbook.md#overload }
