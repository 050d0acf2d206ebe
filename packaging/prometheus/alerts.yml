# Prometheus alert rules for Fileswarm. They expect the jobs "fileswarm-tracker" and "fileswarm-agent".
groups:
  - name: fileswarm-tracker
    rules:
      - alert: FileswarmTrackerDown
        expr: up{job="fileswarm-tracker"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The tracker at {{ $labels.instance }} does not answer.'
      - alert: FileswarmTrackerAbsent
        expr: absent(up{job="fileswarm-tracker"})
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus has no target in the job fileswarm-tracker.'
      - alert: FileswarmStoreDown
        expr: fileswarm_store_up == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The tracker at {{ $labels.instance }} gets no answer from its store.'
      # NaN counts too: the write failed or hung for another reason than a lost majority.
      - alert: FileswarmStoreNotWritable
        expr: fileswarm_store_writable != 1 unless fileswarm_store_up == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The tracker at {{ $labels.instance }} cannot write to its store. Check the secondaries of the replica set.'
      - alert: FileswarmBackupOverdue
        expr: time() - fileswarm_backup_timestamp_seconds > fileswarm_backup_interval_seconds + 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The tracker at {{ $labels.instance }} has missed a scheduled backup. Its log says why.'
      - alert: FileswarmBackupVolumeFull
        expr: fileswarm_backup_full_timestamp_seconds > 0 and time() - fileswarm_backup_full_timestamp_seconds < 2 * fileswarm_backup_interval_seconds
        labels:
          severity: warning
        annotations:
          summary: 'The backup volume of the tracker at {{ $labels.instance }} is full. Enlarge it, or lower --backup-keep.'
      - alert: FileswarmQuotaNearlyUsed
        expr: sum by (job, quota) (increase(fileswarm_quota_warnings_total[6h])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'A member has used 80% or more of {{ $labels.quota }}. The log of the tracker names it.'
      - alert: FileswarmRolloutHalted
        expr: max by (job) (fileswarm_rollouts{phase="halted"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A rollout has halted. Run "fileswarm rollout list".'
      - alert: FileswarmSubscribersUnhealthy
        expr: max by (job) (fileswarm_subscriber_health{status="unhealthy"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'A machine reports an unhealthy server. Run "fileswarm rollout list".'
      - alert: FileswarmRolloutSlow
        expr: max by (job, phase) (fileswarm_rollout_oldest_seconds{phase!="paused"}) > 7200
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'A rollout that began over two hours ago is still in {{ $labels.phase }}.'
      - alert: FileswarmRolloutStuck
        expr: max by (job) (fileswarm_rollout_stuck_subscribers) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A machine went offline while switching, and holds up its batch.'

  - name: fileswarm-agent
    rules:
      - alert: FileswarmAgentDown
        expr: up{job="fileswarm-agent"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The agent at {{ $labels.instance }} does not answer.'
      # Scraping agents is optional, so this needs a target within the last day.
      - alert: FileswarmAgentsAbsent
        expr: absent(up{job="fileswarm-agent"}) unless absent_over_time(up{job="fileswarm-agent"}[1d])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Prometheus has lost every target of the job fileswarm-agent.'
      - alert: FileswarmAgentDisconnected
        expr: fileswarm_agent_tracker_connected == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} gets no updates from the tracker. Run "fileswarm doctor" there.'
      - alert: FileswarmAgentNotReady
        expr: fileswarm_agent_ready == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has a subscription without a live version.'
      - alert: FileswarmSubscriptionFailed
        expr: fileswarm_agent_subscription_state{state="failed"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.artifact }} failed on {{ $labels.instance }}. Run "fileswarm subscriptions" there.'
      - alert: FileswarmFolderAbandoned
        expr: count by (artifact, folder) (fileswarm_agent_abandoned_folder)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.folder }} holds {{ $labels.artifact }}, but gets no updates. Subscribe again, or set delete-abandoned.'
      - alert: FileswarmServerUnhealthy
        expr: avg_over_time(fileswarm_agent_subscription_unhealthy[10m]) > 0.25
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The server of {{ $labels.artifact }} on {{ $labels.instance }} is down or keeps failing. Run "fileswarm subscriptions" there.'
      - alert: FileswarmGatewayErrors
        expr: |
          sum without (status) (rate(fileswarm_agent_gateway_requests_total{status=~"429|5.."}[5m]))
            / sum without (status) (rate(fileswarm_agent_gateway_requests_total[5m])) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The gateway on {{ $labels.instance }} fails over 5% of its requests.'
      - alert: FileswarmModelsUnavailable
        expr: rate(fileswarm_agent_gateway_hub_misses_total{reason=~"unavailable|mirror-offline|no-source|no-space|mismatch"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The gateway on {{ $labels.instance }} cannot get models ({{ $labels.reason }}). Check the mirror and the hub.'
