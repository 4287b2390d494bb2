# Alerts of nodes and vaults for Prometheus. The scrape job must be named custodian.
# Each alert's runbook is a section of docs/operators/runbook.md.
groups:
  - name: custodian
    rules:
      - alert: CustodianDown
        expr: up{job="custodian"} == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          runbook: docs/operators/runbook.md#not-ready

      - alert: CustodianMissing
        expr: absent(up{job="custodian"})
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "Prometheus finds no node"
          runbook: docs/operators/runbook.md#not-ready

      - alert: CustodianNotReady
        expr: custodian_ready == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          runbook: docs/operators/runbook.md#not-ready

      - alert: CustodianOverloaded
        # More than twelve refused calls a minute. A slow TPM serves only about a hundred.
        expr: sum without (limit) (rate(custodian_overloads_total[5m])) > 0.2
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} keeps refusing calls as overloaded"
          runbook: docs/operators/runbook.md#overload

      - alert: CustodianHsmRestarts
        expr: sum without (cause) (increase(custodian_hsm_failures_total[1h])) > 2.5
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} lost its HSM process three times within an hour"
          runbook: docs/operators/runbook.md#hsm-restarts

      - alert: CustodianKeyUnusable
        expr: custodian_keys_unusable > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot use a key in its HSM"
          runbook: docs/operators/runbook.md#unusable-key

      - alert: CustodianPinRefused
        expr: custodian_hsm_pin_refused == 1
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} does not work, because its HSM refused the PIN"
          runbook: docs/operators/runbook.md#pin-refused

      - alert: CustodianDiskSpace
        # A vault refuses uploads below its setting quota:reserve_mib, by default 1.07e9 bytes.
        expr: custodian_disk_free_bytes < 1.5e9 or predict_linear(custodian_disk_free_bytes[6h], 24 * 3600) < 0
        for: 15m
        labels: { severity: page }
        annotations:
          summary: "the disk of {{ $labels.instance }} is almost full, or will be within a day"
          runbook: docs/operators/runbook.md#disk-space

      - alert: CustodianCommitFailed
        expr: increase(custodian_store_commit_failures_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} ended because a commit failed"
          runbook: docs/operators/runbook.md#failed-commits

      - alert: CustodianRowsTampered
        expr: increase(custodian_store_tampered_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} refuses an account because a row of it was changed"
          runbook: docs/operators/runbook.md#tampered-rows

      - alert: CustodianLogNotWitnessed
        expr: custodian_log_unconfirmed_seconds > 5 * 60
        # A node that was down for longer gets its first confirmation seconds after its start.
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "most peers of {{ $labels.instance }} have not confirmed its audit log for {{ $value | humanizeDuration }}"
          runbook: docs/operators/runbook.md#log-not-witnessed

      - alert: CustodianLogForked
        expr: increase(custodian_log_forks_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} found that another node signed two different audit logs"
          runbook: docs/operators/runbook.md#log-forked

      - alert: CustodianCertificateEnds
        expr: custodian_certificate_left_days < 14
        labels: { severity: ticket }
        annotations:
          summary: "the TLS certificate of {{ $labels.instance }} ends in {{ $value | humanize }} days"
          runbook: docs/operators/runbook.md#certificate

      - alert: CustodianCertificateRefused
        expr: custodian_certificate_refused == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} does not take up its renewed TLS certificate"
          runbook: docs/operators/runbook.md#certificate-refused

      - alert: CustodianIssuerKeysStale
        expr: custodian_issuer_age_seconds > 20 * 60
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.issuer }} has given {{ $labels.instance }} no keys for {{ $value | humanizeDuration }}"
          runbook: docs/operators/runbook.md#issuer-keys

      - alert: CustodianIssuerWithoutKeys
        expr: custodian_issuer_keys == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} rejects all tokens of {{ $labels.issuer }}, because it has no keys for them"
          runbook: docs/operators/runbook.md#issuer-keys

      - alert: CustodianBackupOld
        expr: custodian_backup_age_seconds > 2 * 24 * 3600
        labels: { severity: ticket }
        annotations:
          summary: "the last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          runbook: docs/operators/runbook.md#old-backup

  # Only replicas on PostgreSQL have these metrics. A failover of some seconds raises no page.
  - name: custodian-replicas
    rules:
      - alert: CustodianNoPrimary
        expr: custodian_replica_connected == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot write to the primary of its database"
          runbook: docs/operators/runbook.md#no-primary

      - alert: CustodianNoLeader
        # A replica that is cut off knows nothing of the others. Keep the number above database:postgres:lease_ms.
        expr: custodian_leader_lease_age_seconds > 30 and custodian_replica_connected == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has seen no leader for {{ $value | humanizeDuration }}"
          runbook: docs/operators/runbook.md#no-leader

      - alert: CustodianTooFewReplicas
        expr: custodian_replicas_live < 2 and custodian_replica_connected == 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} is the only replica that is left"
          runbook: docs/operators/runbook.md#too-few-replicas

      - alert: CustodianUnknownCommits
        # A failover leaves a few at once. These go on for longer.
        expr: increase(custodian_store_unknown_commits_total[10m]) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} keeps getting no answer to its commits"
          runbook: docs/operators/runbook.md#unknown-commits

      - alert: CustodianS3Failing
        expr: increase(custodian_contents_failures_total[5m]) > 0
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "requests of {{ $labels.instance }} to S3 keep failing: {{ $labels.cause }}"
          runbook: docs/operators/runbook.md#s3-failing

      - alert: CustodianNoticesFailing
        # The age leaves out mails to addresses that do not exist. The second part notices a mail server that says so of every address.
        expr: >
          custodian_notices_age_seconds > 1200
          or (sum without (cause) (increase(custodian_notices_failures_total{cause="refused"}[20m])) > 4
              and increase(custodian_notices_sent_total[20m]) == 0)
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot deliver its notices by {{ $labels.way }}"
          runbook: docs/operators/runbook.md#notices-failing
