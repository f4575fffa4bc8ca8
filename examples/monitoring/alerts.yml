# All hosts of an application report the same gauges, so max() gives one alert.
groups:
  - name: moontide
    rules:
      - alert: MoontideDown
        expr: up{job="moontide"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is down or cannot reach its database."
          description: See the host's log.

      - alert: MoontideTableLocked
        expr: max by (job) (moontide_tables_locked) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Another session has locked a table, and some metrics are missing."
          description: Run moontide status for the table and the session.

      - alert: MoontideConsumerHalted
        expr: max by (job, consumer) (moontide_consumer_status{status="halted"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Consumer {{ $labels.consumer }} is halted."
          description: Run moontide status for the error and the remedy.

      - alert: MoontideConsumerStalled
        expr: max by (job, consumer) (moontide_consumer_stalled) == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Consumer {{ $labels.consumer }} has waiting messages and does not advance."
          description: Run moontide status, and see the log of the consumer's host.

      - alert: MoontideConsumerLagging
        expr: |
          max by (job, consumer) (moontide_consumer_lag_seconds) > 60
          and on (job, consumer) moontide_consumer_status{status="running"} == 1
          unless on (job, consumer) moontide_rebuild_progress_ratio < 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Consumer {{ $labels.consumer }} lags by {{ $value | humanizeDuration }}."
          description: Run moontide status, and check the handler durations.

      - alert: MoontideDeadLetters
        expr: max by (job, consumer) (moontide_dead_letters) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Consumer {{ $labels.consumer }} has dead letters."
          description: Run moontide dead-letters, fix the cause and retry them.

      - alert: MoontideHighWaterMarkBlocked
        expr: |
          max by (job, topic) (
            moontide_topic_end_position > moontide_high_water_position
            and changes(moontide_high_water_position[2m]) == 0
          )
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Consumers cannot read the new messages of {{ $labels.topic }}."
          description: Run moontide status to find the open transaction.

      - alert: MoontideOutboxBacklog
        expr: max by (job, publisher) (moontide_outbox_oldest_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Publisher {{ $labels.publisher }} has old unsent or parked messages."
          description: Run moontide status and moontide outbox.

      - alert: MoontideInboxFailing
        expr: max by (job, inbox) (moontide_inbox_unavailable + moontide_inbox_dead_letters) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Inbox {{ $labels.inbox }} cannot receive or has dead letters."
          description: Run moontide status and moontide inbox.

      - alert: MoontideSagaStuck
        expr: |
          max by (job, saga) (
            moontide_saga_unanswered_steps or moontide_deadline_overdue + moontide_deadline_dead_letters
          ) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Saga {{ $labels.saga }} has missing replies, or overdue or dead deadlines."
          description: Run moontide status.

      - alert: MoontideSagaUnresolved
        expr: max by (job, saga) (moontide_sagas_unresolved) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Saga {{ $labels.saga }} has problems that only a person can settle, such as a double charge."
          description: Run moontide sagas list --state unresolved.

      - alert: MoontideJobsFailed
        expr: max by (job, listener) (moontide_jobs_failed + moontide_jobs_blocked) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Listener {{ $labels.listener }} has failed or blocked jobs."
          description: Run moontide jobs, fix the cause and retry them.

      - alert: MoontideJobsStalled
        expr: |
          max by (job, listener) (min_over_time(moontide_jobs_pending[5m])) > 0
          unless on (job, listener) label_replace(
            increase(moontide_events_handled_total[5m]) > 0, "listener", "$1", "consumer", "(.+)"
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Listener {{ $labels.listener }} has pending jobs and completes none."
          description: Run moontide jobs. The listener may be paused, or its jobs may wait for retries.

      - alert: MoontideWorkersRestarting
        expr: increase(moontide_worker_restarts_total[15m]) > 3
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Workers of {{ $labels.instance }} keep exiting."
          description: See the host's log.
