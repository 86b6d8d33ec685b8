# Alerts for Prometheus, from the metrics of nodes and portals (docs/operating/monitoring.md). Each has the
# words of `zhurnalctl status`, and docs/operating/repair.md says what to do about them.
# Prometheus reads this file through rule_files in its configuration, and each node and portal is a target.
groups:
  - name: zhurnal
    rules:
      - alert: ZhurnalNodeSilent
        expr: up{job="zhurnal"} == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: ZhurnalNoLeader
        # If no node answers, there is no series, and a sum over none is empty.
        expr: sum(zhurnal_leader) == 0 or absent(zhurnal_leader)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "The cluster has no leader: writes are refused"}
      - alert: ZhurnalTwoLeaders
        expr: sum(zhurnal_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $value }} leaders exist, so two clusters accept writes: zhurnalctl check shows which is old"}
      - alert: ZhurnalNothingRecorded
        expr: max_over_time(zhurnal_waiting_writes[2m]) > 0 and delta(zhurnal_committed_index[2m]) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No write is confirmed on {{ $labels.instance }}: zhurnalctl check says why"}
      - alert: ZhurnalNotApplying
        expr: zhurnal_parked == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has stopped applying entries"}
      - alert: ZhurnalBehind
        expr: zhurnal_behind_entries > 1000
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is behind by {{ $value }} entries"}
      - alert: ZhurnalFewVoters
        expr: max(zhurnal_voters) < 3
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "Only {{ $value }} members vote: if one is lost, nothing more can be recorded"}
      - alert: ZhurnalDiskFull
        expr: zhurnal_disk_full == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no disk space for its log or its views: it accepts no writes"}
      - alert: ZhurnalDiskNearlyFull
        expr: zhurnal_disk_free_bytes < 2 ^ 30 and zhurnal_disk_size_bytes > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has less than 1 GiB of its disk left"}
      - alert: ZhurnalLogDamaged
        expr: zhurnal_log_damaged == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot read a record of its log: zhurnalctl check says what to do"}
      - alert: ZhurnalLogDiffers
        expr: zhurnal_log_differs == 1
        labels: {severity: critical}
        annotations: {summary: "The log of {{ $labels.instance }} differs from its hashes: zhurnalctl check says what to do"}
      - alert: ZhurnalJobStuck
        expr: zhurnal_job_stuck == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A disk of {{ $labels.instance }} may hang: zhurnalctl check says which"}
      - alert: ZhurnalDiskFailing
        expr: increase(zhurnal_log_mended_total[1d]) > 0
        labels: {severity: warning}
        annotations: {summary: "The disk of {{ $labels.instance }} has damaged records, which were copied again: replace it"}
      - alert: ZhurnalDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(zhurnal_flush_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The disk of {{ $labels.instance }} is slow: writes take {{ $value }} s"}
      - alert: ZhurnalCertificateExpires
        expr: zhurnal_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"}
      - alert: ZhurnalFrontendCertificateExpires
        expr: min(zhurnal_frontend_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of a portal or another front end expires soon: zhurnalctl check says which"}
      - alert: ZhurnalAuthorityExpires
        expr: min(zhurnal_authority_expiry_timestamp_seconds) - time() < 180 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of the CA expires soon: zhurnalctl cert renew"}
      - alert: ZhurnalPortalsSilent
        expr: sum(zhurnal_portals) == 0 and sum(max_over_time(zhurnal_portals[1d])) > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No portal reports to the nodes any more"}
      - alert: ZhurnalSchoolWithoutAddress
        expr: min(zhurnal_schools_without_address) > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "A school has no working address: zhurnalctl check says which"}
      - alert: ZhurnalNoticesStuck
        expr: zhurnal_portal_notices_stuck == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: >-
            The portal {{ $labels.instance }} cannot send notifications by {{ $labels.channel }}:
            zhurnalctl check says what to do
      - alert: ZhurnalPortalOverloaded
        expr: increase(zhurnal_portal_overload_refusals_total{kind="screen"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The portal {{ $labels.instance }} keeps refusing requests for screens: check the CPU load"}
      - alert: ZhurnalNeedsAttention
        expr: max(zhurnal_needs_attention) == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "zhurnalctl check does not say OK, and the heads of schools are told so"}
      - alert: ZhurnalFilesMissing
        expr: zhurnal_files_unfetched > 0 or zhurnal_backup_files_missing > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} or its backup lacks homework files: zhurnalctl check says which"}
      - alert: ZhurnalReadsNotRecorded
        expr: zhurnal_reads_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot write or copy its access log: zhurnalctl status says why"}
      - alert: ZhurnalBackupFailing
        expr: zhurnal_backup_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot save a backup: zhurnalctl check says why"}
      - alert: ZhurnalBackupOld
        expr: >-
          zhurnal_backup_interval_seconds > 0 and
          time() - zhurnal_backup_timestamp_seconds > 2 * zhurnal_backup_interval_seconds + 3600
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} makes no backups any more: its log says why"}
      - alert: ZhurnalErasureLate
        expr: zhurnal_erasure_open_timestamp_seconds != 0 and time() - zhurnal_erasure_open_timestamp_seconds >= 20 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} may still hold erased texts: zhurnalctl erasures says what to do"}
      - alert: ZhurnalClockOff
        expr: abs(zhurnal_clock_ahead_seconds) > 2 and on (instance) zhurnal_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The clock of {{ $labels.member }} is {{ $value }} s off"}
      - alert: ZhurnalClocksDisagree
        expr: zhurnal_clock_untrusted == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "No majority of the clocks agrees: the time of new entries is marked as untrusted"}
      - alert: ZhurnalClockBehind
        expr: zhurnal_clock_behind == 1
        labels: {severity: critical}
        annotations: {summary: "The newest entry is ahead of the clocks, and writes are refused: zhurnalctl status"}
