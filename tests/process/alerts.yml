# For promtool, by test_alerts.sh. Values are those of each minute; 0x9 means ten times 0.
rule_files: [../../deploy/alerts.yml]
evaluation_interval: 1m
tests:
  - name: all is well
    interval: 1m
    input_series:
      - {series: 'up{job="zhurnal", instance="a1"}', values: 1x100}
      - {series: 'zhurnal_leader{instance="a1"}', values: 1x100}
      - {series: 'zhurnal_leader{instance="a2"}', values: 0x100}
      - {series: 'zhurnal_voters{instance="a1"}', values: 3x100}
      - {series: 'zhurnal_clock_ahead_seconds{instance="a1", member="a2"}', values: 1.9x100}
      - {series: 'zhurnal_clock_ahead_seconds{instance="a2", member="a1"}', values: 5x100}
    alert_rule_test:
      - {eval_time: 90m, alertname: ZhurnalNodeSilent}
      - {eval_time: 90m, alertname: ZhurnalNoLeader}
      - {eval_time: 90m, alertname: ZhurnalFewVoters}
      - {eval_time: 90m, alertname: ZhurnalClockOff} # Only what the leader says counts.

  - name: after a recovery, old nodes lead too
    interval: 1m
    input_series:
      - {series: 'zhurnal_leader{instance="a1"}', values: 1x10}
      - {series: 'zhurnal_leader{instance="a2"}', values: 0 0 1x8}
    alert_rule_test:
      - {eval_time: 2m, alertname: ZhurnalTwoLeaders}
      - eval_time: 5m
        alertname: ZhurnalTwoLeaders
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "2 leaders exist, so two clusters accept writes: zhurnalctl check shows which is old"}

  - name: a1 leads, but no majority records
    interval: 1m
    input_series:
      - {series: 'zhurnal_waiting_writes{instance="a1"}', values: 1 0 1 0 2 3 0 1 4 4 4}
      - {series: 'zhurnal_committed_index{instance="a1"}', values: 5 6 7 8 8 8 8 8 8 8 8}
    alert_rule_test:
      - {eval_time: 3m, alertname: ZhurnalNothingRecorded}
      - eval_time: 8m
        alertname: ZhurnalNothingRecorded
        exp_alerts:
          - exp_labels: {severity: critical, instance: a1}
            exp_annotations: {summary: "No write is confirmed on a1: zhurnalctl check says why"}

  - name: nobody leads, and a node is silent
    interval: 1m
    input_series:
      - {series: 'up{job="zhurnal", instance="a1"}', values: 0x10}
      - {series: 'zhurnal_leader{instance="a2"}', values: 0x10}
      - {series: 'zhurnal_leader{instance="a3"}', values: 0x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: ZhurnalNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The cluster has no leader: writes are refused"}
      - eval_time: 5m
        alertname: ZhurnalNodeSilent
        exp_alerts:
          - exp_labels: {severity: warning, job: zhurnal, instance: a1}
            exp_annotations: {summary: "a1 does not answer"}

  - name: all nodes are gone
    interval: 1m
    input_series:
      - {series: 'up{job="zhurnal", instance="a1"}', values: 1 1 0x10}
      - {series: 'zhurnal_leader{instance="a1"}', values: 1 1 stale}
    alert_rule_test:
      - {eval_time: 1m, alertname: ZhurnalNoLeader}
      - eval_time: 4m
        alertname: ZhurnalNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The cluster has no leader: writes are refused"}

  - name: a clock is off, and a certificate ends
    interval: 1m
    input_series:
      - {series: 'zhurnal_leader{instance="a1"}', values: 1x10}
      - {series: 'zhurnal_clock_ahead_seconds{instance="a1", member="a2"}', values: -3600x10}
      - {series: 'zhurnal_certificate_expiry_timestamp_seconds{instance="a1"}', values: 864300x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: ZhurnalClockOff
        exp_alerts:
          - exp_labels: {severity: warning, instance: a1, member: a2}
            exp_annotations: {summary: "The clock of a2 is 3600 s off"}
      - eval_time: 5m
        alertname: ZhurnalCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: a1}
            exp_annotations: {summary: "The certificate of a1 expires in 10d 0h 0m 0s"}

  - name: a portal's certificate ends, and then the portal falls silent
    interval: 1m
    input_series:
      - {series: 'zhurnal_frontend_certificate_expiry_timestamp_seconds{instance="a1"}', values: 2592300x30}
      - {series: 'zhurnal_portals{instance="a1"}', values: 1x9 0x20}
      - {series: 'zhurnal_portals{instance="a2"}', values: 0x9 1x9 0x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: ZhurnalFrontendCertificateExpires}
      - eval_time: 6m
        alertname: ZhurnalFrontendCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The certificate of a portal or another front end expires soon: zhurnalctl check says which"}
      - {eval_time: 18m, alertname: ZhurnalPortalsSilent} # It has only moved to another node.
      - eval_time: 25m
        alertname: ZhurnalPortalsSilent
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No portal reports to the nodes any more"}

  - name: a school loses its address
    interval: 1m
    input_series:
      - {series: 'zhurnal_schools_without_address{instance="a1"}', values: 1x20}
      - {series: 'zhurnal_schools_without_address{instance="a2"}', values: 0x9 1x10}
    alert_rule_test:
      - {eval_time: 8m, alertname: ZhurnalSchoolWithoutAddress} # One node is only cut off from the portal.
      - eval_time: 13m
        alertname: ZhurnalSchoolWithoutAddress
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "A school has no working address: zhurnalctl check says which"}

  - name: an erasure has not reached one node
    interval: 1m
    input_series:
      - {series: 'zhurnal_erasure_open_timestamp_seconds{instance="a1"}', values: -1727400x40} # Ten minutes less than 20 days.
      - {series: 'zhurnal_erasure_open_timestamp_seconds{instance="a2"}', values: 0x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: ZhurnalErasureLate}
      - eval_time: 30m
        alertname: ZhurnalErasureLate
        exp_alerts:
          - exp_labels: {severity: warning, instance: a1}
            exp_annotations: {summary: "a1 may still hold erased texts: zhurnalctl erasures says what to do"}

  - name: one node cannot record reads for long, and another for a moment
    interval: 1m
    input_series:
      - {series: 'zhurnal_reads_failing{instance="a1"}', values: 0 1x30}
      - {series: 'zhurnal_reads_failing{instance="a2"}', values: 0 1x9 0x20}
    alert_rule_test:
      - {eval_time: 10m, alertname: ZhurnalReadsNotRecorded}
      - eval_time: 20m
        alertname: ZhurnalReadsNotRecorded
        exp_alerts:
          - exp_labels: {severity: warning, instance: a1}
            exp_annotations: {summary: "a1 cannot write or copy its access log: zhurnalctl status says why"}

  - name: the log of one node differs from its hashes
    interval: 1m
    input_series:
      - {series: 'zhurnal_log_differs{instance="a1"}', values: 0 0 1x3}
      - {series: 'zhurnal_log_differs{instance="a2"}', values: 0x5}
    alert_rule_test:
      - {eval_time: 1m, alertname: ZhurnalLogDiffers}
      - eval_time: 2m
        alertname: ZhurnalLogDiffers
        exp_alerts:
          - exp_labels: {severity: critical, instance: a1}
            exp_annotations: {summary: "The log of a1 differs from its hashes: zhurnalctl check says what to do"}

  - name: a job of one node hangs for long, and that of another for a moment
    interval: 1m
    input_series:
      - {series: 'zhurnal_job_stuck{instance="a1"}', values: 0 1x4}
      - {series: 'zhurnal_job_stuck{instance="a2"}', values: 0 1 0x3}
    alert_rule_test:
      - {eval_time: 1m, alertname: ZhurnalJobStuck}
      - eval_time: 2m
        alertname: ZhurnalJobStuck
        exp_alerts:
          - exp_labels: {severity: warning, instance: a1}
            exp_annotations: {summary: "A disk of a1 may hang: zhurnalctl check says which"}

  - name: one channel of notices is stuck for long, and another for a moment
    interval: 1m
    input_series:
      - {series: 'zhurnal_portal_notices_stuck{instance="a", channel="e-mail"}', values: 0 1x30}
      - {series: 'zhurnal_portal_notices_stuck{instance="a", channel="SMS"}', values: 0 1x9 0x20}
    alert_rule_test:
      - {eval_time: 10m, alertname: ZhurnalNoticesStuck}
      - eval_time: 20m
        alertname: ZhurnalNoticesStuck
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, channel: e-mail}
            exp_annotations: {summary: "The portal a cannot send notifications by e-mail: zhurnalctl check says what to do"}

  - name: one portal refuses screens for long, another for a moment, and a third only reads in the background
    interval: 1m
    input_series:
      - {series: 'zhurnal_portal_overload_refusals_total{instance="a", kind="screen"}', values: 0+5x20}
      - {series: 'zhurnal_portal_overload_refusals_total{instance="b", kind="screen"}', values: 0 900x19}
      - {series: 'zhurnal_portal_overload_refusals_total{instance="c", kind="background"}', values: 0+5x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: ZhurnalPortalOverloaded}
      - eval_time: 12m
        alertname: ZhurnalPortalOverloaded
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, kind: screen}
            exp_annotations: {summary: "The portal a keeps refusing requests for screens: check the CPU load"}
