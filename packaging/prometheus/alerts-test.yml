# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
tests:
  - name: restarts, a paused rollout and rare errors raise no alert
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 1x90
      - series: 'up{job="fileswarm-agent"}'
        values: 1x88 0 0
      - series: 'fileswarm_rollouts{phase="halted",instance="a"}'
        values: 0x90
      - series: 'fileswarm_rollout_oldest_seconds{phase="paused"}'
        values: 9000+60x90
      - series: 'fileswarm_rollout_oldest_seconds{phase="rolling"}'
        values: 0+60x90
      - series: 'fileswarm_rollout_stuck_subscribers'
        values: 0x88 1 1
      - series: 'fileswarm_subscriber_health{status="unhealthy"}'
        values: 0x88 1 1
      - series: 'fileswarm_agent_subscription_unhealthy'
        values: 0x84 1 0x4
      - series: 'fileswarm_agent_tracker_connected'
        values: 1x90
      - series: 'fileswarm_agent_ready'
        values: 1x60 0x29
      - series: 'fileswarm_agent_subscription_state{state="failed"}'
        values: 0x90
      - series: 'fileswarm_agent_gateway_requests_total{status="200"}'
        values: 0+100x90
      - series: 'fileswarm_agent_gateway_requests_total{status="503"}'
        values: 0+1x90
      - series: 'fileswarm_store_up'
        values: 1x88 0 0
      - series: 'fileswarm_agent_gateway_hub_misses_total{reason="no-file"}'
        values: 0+50x90
      - series: 'fileswarm_agent_gateway_hub_misses_total{reason="unavailable"}'
        values: 0x85 9x4
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples: []

  - name: each lasting problem raises one alert
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 0x90
      - series: 'up{job="fileswarm-agent"}'
        values: 0x90
      - series: 'fileswarm_rollouts{phase="halted",instance="a"}'
        values: 1x90
      - series: 'fileswarm_rollouts{phase="halted",instance="b"}'
        values: 1x90
      - series: 'fileswarm_rollout_oldest_seconds{phase="rolling"}'
        values: 7000+60x90
      - series: 'fileswarm_subscriber_health{status="unhealthy"}'
        values: 1x90
      - series: 'fileswarm_agent_subscription_unhealthy'
        values: 0x78 1 0 1 0 1 0 1 0 1 0 1 0
      - series: 'fileswarm_rollout_stuck_subscribers'
        values: 1x90
      - series: 'fileswarm_agent_tracker_connected'
        values: 0x90
      - series: 'fileswarm_agent_ready'
        values: 0x90
      - series: 'fileswarm_agent_subscription_state{state="failed"}'
        values: 1x90
      - series: 'fileswarm_agent_abandoned_folder'
        values: 1x90
      - series: 'fileswarm_agent_gateway_requests_total{status="200"}'
        values: 0+100x90
      - series: 'fileswarm_agent_gateway_requests_total{status="503"}'
        values: 0+10x90
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="FileswarmTrackerDown"}', value: 1 }
          - { labels: '{alertname="FileswarmRolloutHalted"}', value: 1 }
          - { labels: '{alertname="FileswarmRolloutSlow"}', value: 1 }
          - { labels: '{alertname="FileswarmRolloutStuck"}', value: 1 }
          - { labels: '{alertname="FileswarmSubscribersUnhealthy"}', value: 1 }
          - { labels: '{alertname="FileswarmServerUnhealthy"}', value: 1 }
          - { labels: '{alertname="FileswarmAgentDown"}', value: 1 }
          - { labels: '{alertname="FileswarmAgentDisconnected"}', value: 1 }
          - { labels: '{alertname="FileswarmAgentNotReady"}', value: 1 }
          - { labels: '{alertname="FileswarmSubscriptionFailed"}', value: 1 }
          - { labels: '{alertname="FileswarmFolderAbandoned"}', value: 1 }
          - { labels: '{alertname="FileswarmGatewayErrors"}', value: 1 }

  - name: a store, a hub or a mirror that is down is named as the cause
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 1x30
      - series: 'fileswarm_store_up'
        values: 0x30
      - series: 'fileswarm_agent_gateway_requests_total{status="429"}'
        values: 0+10x30
      - series: 'fileswarm_agent_gateway_hub_misses_total{reason="unavailable"}'
        values: 0+5x30
      - series: 'fileswarm_agent_gateway_hub_misses_total{reason="mirror-offline"}'
        values: 0+5x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="FileswarmStoreDown"}', value: 1 }
          - { labels: '{alertname="FileswarmGatewayErrors"}', value: 1 }
          - { labels: '{alertname="FileswarmModelsUnavailable"}', value: 2 }

  - name: a store that answers but takes no writes has an alert of its own
    interval: 1m
    input_series:
      - { series: 'fileswarm_store_up{instance="no-majority"}', values: 1x3 }
      - { series: 'fileswarm_store_writable{instance="no-majority"}', values: 0x3 }
      - { series: 'fileswarm_store_up{instance="locked"}', values: 1x3 }
      - { series: 'fileswarm_store_writable{instance="locked"}', values: NaN NaN NaN NaN }
      - { series: 'fileswarm_store_up{instance="down"}', values: 0x3 }
      - { series: 'fileswarm_store_writable{instance="down"}', values: NaN NaN NaN NaN }
      - { series: 'fileswarm_store_up{instance="election"}', values: 1x3 }
      - { series: 'fileswarm_store_writable{instance="election"}', values: 1 1 1 0 }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="FileswarmStoreNotWritable",instance="no-majority"}', value: 1 }
          - { labels: '{alertname="FileswarmStoreNotWritable",instance="locked"}', value: 1 }
          - { labels: '{alertname="FileswarmStoreDown",instance="down"}', value: 1 }

  - name: a backup is overdue by its own tracker's interval
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 1x90
      - series: 'fileswarm_backup_timestamp_seconds{instance="hourly"}'
        values: 0x60 3660x29
      - series: 'fileswarm_backup_interval_seconds{instance="hourly"}'
        values: 3600x90
      - series: 'fileswarm_backup_timestamp_seconds{instance="daily"}'
        values: 0x90
      - series: 'fileswarm_backup_interval_seconds{instance="daily"}'
        values: 86400x90
      - series: 'fileswarm_backup_timestamp_seconds{instance="failing"}'
        values: 0x90
      - series: 'fileswarm_backup_interval_seconds{instance="failing"}'
        values: 3600x90
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="FileswarmBackupOverdue",instance="failing"}', value: 1 }

  - name: a full backup volume raises an alert for two intervals
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 1x40
      - series: fileswarm_backup_full_timestamp_seconds
        values: 0x9 600x30
      - series: fileswarm_backup_interval_seconds
        values: 600x40
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="FileswarmBackupVolumeFull"}', value: 20 }

  - name: only a quota that a request has recently come near raises an alert
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker"}'
        values: 1x30
      - series: 'fileswarm_quota_warnings_total{quota="holdings-per-peer"}'
        values: 0x10 1x20
      - series: 'fileswarm_quota_warnings_total{quota="offers-per-peer"}'
        values: 7x30
    promql_expr_test:
      - expr: count by (quota) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{quota="holdings-per-peer"}', value: 1 }

  - name: a job that loses its last target raises an alert, and a replaced pod does not
    interval: 1m
    input_series:
      - series: 'up{job="fileswarm-tracker",instance="old"}'
        values: 1x9 stale
      - series: 'up{job="fileswarm-tracker",instance="new"}'
        values: _x12 1x10 stale
      - series: 'up{job="fileswarm-agent"}'
        values: 1x22 stale
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[20m])
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="FileswarmTrackerAbsent"}', value: 1 }
          - { labels: '{alertname="FileswarmAgentsAbsent"}', value: 1 }
