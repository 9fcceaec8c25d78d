package dev.faultline.protocols.leaderless.config;

/** The settings of Cassandra that the model does not have, separated by white space. */
final class CassandraKeys {
  /** Those of cassandra.yaml: the fields of Cassandra's class Config. */
  static final String YAML =
      """
      accord addresses_config allocate_tokens_for_keyspace
      allocate_tokens_for_local_replication_factor allow_extra_insecure_udfs allow_filtering_enabled
      allow_insecure_udfs alter_table_enabled audit_logging_options auth_cache_warming_enabled
      auth_read_consistency_level auth_write_consistency_level authenticator authorizer
      auto_bootstrap auto_hints_cleanup_enabled auto_optimise_full_repair_streams
      auto_optimise_inc_repair_streams auto_optimise_preview_repair_streams auto_repair
      auto_snapshot auto_snapshot_ttl autocompaction_on_startup_enabled automatic_sstable_upgrade
      available_processors back_pressure_enabled back_pressure_strategy
      background_write_disk_access_mode batch_size_fail_threshold batch_size_warn_threshold
      batchlog_endpoint_strategy batchlog_replay_throttle block_for_peers_in_remote_dcs
      block_for_peers_timeout_in_secs broadcast_address broadcast_rpc_address
      buffer_pool_use_heap_if_exhausted bulk_load_enabled cache_load_timeout cas_contention_timeout
      cdc_block_writes cdc_enabled cdc_free_space_check_interval cdc_on_repair_enabled
      cdc_raw_directory cdc_total_space check_for_duplicate_rows_during_compaction
      check_for_duplicate_rows_during_reads cidr_authorizer client_encryption_options
      client_error_reporting_exclusions client_request_size_metrics_enabled cluster_name cms_*
      collection_list_size_fail_threshold collection_list_size_warn_threshold
      collection_map_size_fail_threshold collection_map_size_warn_threshold
      collection_set_size_fail_threshold collection_set_size_warn_threshold
      collection_size_fail_threshold collection_size_warn_threshold
      column_ascii_value_size_fail_threshold column_ascii_value_size_warn_threshold
      column_blob_value_size_fail_threshold column_blob_value_size_warn_threshold
      column_index_cache_size column_index_size column_text_and_varchar_value_size_fail_threshold
      column_text_and_varchar_value_size_warn_threshold column_value_size_fail_threshold
      column_value_size_warn_threshold column_varchar_value_size_fail_threshold
      column_varchar_value_size_warn_threshold columns_per_table_fail_threshold
      columns_per_table_warn_threshold commit_failure_policy commitlog_compression
      commitlog_directory commitlog_disk_access_mode commitlog_max_compression_buffers_in_pool
      commitlog_segment_size commitlog_sync_group_window commitlog_total_space
      compact_tables_enabled compaction_read_disk_access_mode compaction_throughput
      compressed_read_ahead_buffer_size compression_dictionary_* concurrent_compactors
      concurrent_counter_writes concurrent_index_builders concurrent_materialized_view_builders
      concurrent_materialized_view_writes concurrent_merkle_tree_requests concurrent_reads
      concurrent_validations concurrent_writes consecutive_message_errors_threshold
      consensus_migration_cache_size coordinator_read_size_fail_threshold
      coordinator_read_size_warn_threshold coordinator_write_warn_interval
      corrupted_tombstone_strategy counter_cache_keys_to_save counter_cache_save_period
      counter_cache_size counter_write_request_timeout credentials_cache_active_update
      credentials_cache_max_entries credentials_update_interval credentials_validity crypto_provider
      cursor_compaction_enabled data_disk_usage_keyspace_wide_protection_enabled
      data_disk_usage_max_disk_size data_disk_usage_percentage_fail_threshold
      data_disk_usage_percentage_warn_threshold data_file_directories default_compaction
      default_keyspace_rf default_secondary_index default_secondary_index_enabled denylist_*
      diagnostic_events_enabled direct_write_buffer_size disk_access_mode disk_failure_policy
      disk_optimization_estimate_percentile disk_optimization_page_cross_chance
      disk_optimization_strategy drop_compact_storage_enabled drop_keyspace_enabled
      drop_truncate_table_enabled dynamic_data_masking_enabled dynamic_snitch
      dynamic_snitch_badness_threshold dynamic_snitch_reset_interval dynamic_snitch_update_interval
      endpoint_snitch entire_sstable_inter_dc_stream_throughput_outbound
      entire_sstable_stream_throughput_outbound epoch_aware_debounce_inflight_tracker_max_size
      failure_detector fields_per_udt_fail_threshold fields_per_udt_warn_threshold
      file_cache_enabled file_cache_round_up file_cache_size flush_compression
      force_new_prepared_statement_behaviour force_optimized_index_status_format
      full_query_logging_options gc_concurrent_phase_log_threshold
      gc_concurrent_phase_warn_threshold gc_log_threshold gc_warn_threshold group_by_enabled
      hint_window_persistent_enabled hinted_handoff_disabled_datacenters hints_compression
      hints_directory hints_flush_period ideal_consistency_level
      in_select_cartesian_product_fail_threshold in_select_cartesian_product_warn_threshold
      incremental_backups index_summary_capacity index_summary_resize_interval
      initial_location_provider initial_range_tombstone_list_allocation_size initial_token
      inter_dc_stream_throughput_outbound inter_dc_tcp_nodelay internode_application_*
      internode_authenticator internode_compression internode_error_reporting_exclusions
      internode_max_message_size internode_socket_receive_buffer_size
      internode_socket_send_buffer_size internode_streaming_tcp_user_timeout
      internode_tcp_connect_timeout internode_tcp_user_timeout internode_timeout
      intersect_filtering_query_enabled intersect_filtering_query_warned
      invalid_legacy_protocol_magic_no_spam_enabled items_per_collection_fail_threshold
      items_per_collection_warn_threshold jmx_server_options
      key_cache_invalidate_after_sstable_deletion key_cache_keys_to_save
      key_cache_migrate_during_compaction key_cache_save_period key_cache_size
      keyspace_properties_disallowed keyspace_properties_ignored keyspace_properties_warned
      keyspaces_fail_threshold keyspaces_warn_threshold listen_address listen_interface
      listen_interface_prefer_ipv6 listen_on_broadcast_address local_read_size_fail_threshold
      local_read_size_warn_threshold local_system_data_file_directory materialized_views_enabled
      materialized_views_on_repair_enabled materialized_views_per_table_fail_threshold
      materialized_views_per_table_warn_threshold max_comment_length
      max_concurrent_automatic_sstable_upgrades max_hints_delivery_threads max_hints_file_size
      max_hints_size_per_host max_mutation_size max_security_label_length
      max_space_usable_for_compactions_in_percentage max_streaming_retries
      max_top_size_partition_count max_top_tombstone_partition_count max_value_size
      maximum_replication_factor_fail_threshold maximum_replication_factor_warn_threshold
      maximum_timestamp_fail_threshold maximum_timestamp_warn_threshold memtable
      memtable_allocation_type memtable_cleanup_threshold memtable_flush_writers memtable_heap_space
      memtable_offheap_space metadata_snapshot_frequency min_free_space_per_drive
      min_tracked_partition_size min_tracked_partition_tombstone_count
      minimum_client_driver_versions_disallowed minimum_client_driver_versions_warned
      minimum_replication_factor_fail_threshold minimum_replication_factor_warn_threshold
      minimum_timestamp_fail_threshold minimum_timestamp_warn_threshold
      native_transport_allow_older_protocols native_transport_flush_in_batches_legacy
      native_transport_idle_timeout native_transport_max_auth_threads
      native_transport_max_concurrent_connections native_transport_max_concurrent_connections_per_ip
      native_transport_max_frame_size native_transport_max_message_size
      native_transport_max_request_data_in_flight native_transport_max_request_data_in_flight_per_ip
      native_transport_max_requests_per_second native_transport_max_threads native_transport_port
      native_transport_port_ssl native_transport_rate_limiting_enabled
      native_transport_receive_queue_capacity network_authorizer networking_cache_size
      node_proximity non_partition_restricted_index_query_enabled otc_* page_size_fail_threshold
      page_size_warn_threshold partition_denylist_enabled partition_keys_in_select_fail_threshold
      partition_keys_in_select_warn_threshold partition_size_fail_threshold
      partition_size_warn_threshold partition_tombstones_fail_threshold
      partition_tombstones_warn_threshold partitioner password_policy
      password_policy_reconfiguration_enabled paxos_cache_size paxos_contention_*
      paxos_on_linearizability_violations paxos_purge_grace_period paxos_repair_enabled
      paxos_repair_parallelism paxos_state_purging paxos_topology_repair_no_dc_checks
      paxos_topology_repair_strict_each_quorum paxos_variant periodic_commitlog_sync_lag_block
      permissions_cache_active_update permissions_cache_max_entries permissions_update_interval
      permissions_validity prefer_local_connections prepared_statements_cache_size
      range_request_timeout range_tombstone_list_growth_factor
      read_before_write_list_operations_enabled read_consistency_levels_disallowed
      read_consistency_levels_warned read_thresholds_enabled reject_repair_compaction_threshold
      repair repair_command_pool_full_strategy repair_command_pool_size
      repair_disk_headroom_reject_ratio repair_request_timeout repair_session_max_tree_depth
      repair_session_space repair_state_expires repair_state_size
      repaired_data_tracking_for_partition_reads_enabled
      repaired_data_tracking_for_range_reads_enabled replica_filtering_protection
      report_unconfirmed_repaired_data_mismatches request_timeout role_manager role_name_policy
      role_name_policy_reconfiguration_enabled roles_cache_active_update roles_cache_max_entries
      roles_update_interval roles_validity row_cache_class_name row_cache_keys_to_save
      row_cache_save_period row_cache_size row_index_read_size_fail_threshold
      row_index_read_size_warn_threshold rpc_address rpc_interface rpc_interface_prefer_ipv6
      rpc_keepalive sai_* sasi_indexes_enabled saved_caches_directory
      scripted_user_defined_functions_enabled secondary_indexes_enabled
      secondary_indexes_per_table_fail_threshold secondary_indexes_per_table_warn_threshold
      seed_provider server_encryption_options short_rpc_timeout simplestrategy_enabled
      skip_paxos_repair_on_topology_change skip_paxos_repair_on_topology_change_keyspaces
      skip_stream_disk_space_check slow_query_log_timeout snapshot_before_compaction
      snapshot_links_per_second snapshot_on_duplicate_row_detection
      snapshot_on_repaired_data_mismatch ssl_storage_port sstable sstable_preemptive_open_interval
      sstable_read_rate_persistence_enabled sstables_per_read_log_threshold start_native_transport
      startup_checks storage_compatibility_mode storage_port stream_entire_sstables
      stream_transfer_task_timeout streaming_connections_per_host streaming_keep_alive_period
      streaming_slow_events_log_timeout streaming_state_expires streaming_state_size
      streaming_stats_enabled table_properties_disallowed table_properties_ignored
      table_properties_warned tables_fail_threshold tables_warn_threshold
      tombstone_failure_threshold tombstone_read_purgeable_metric_granularity
      tombstone_warn_threshold top_partitions_enabled trace_type_query_ttl trace_type_repair_ttl
      transfer_hints_on_decommission transient_replication_enabled
      transparent_data_encryption_options traverse_auth_from_root trickle_fsync
      trickle_fsync_interval truncate_request_timeout uncompressed_tables_enabled
      unlogged_batch_across_partitions_warn_threshold unset_training_min_frequency_enabled
      unset_training_min_frequency_warned use_creation_time_for_hint_ttl use_deterministic_table_id
      use_offheap_merkle_trees use_statements_enabled user_defined_functions_enabled
      user_defined_functions_fail_timeout user_defined_functions_threads_enabled
      user_defined_functions_warn_timeout user_function_timeout_policy user_timestamps_enabled
      uuid_sstable_identifiers_enabled validation_preview_purge_head_start
      vector_dimensions_fail_threshold vector_dimensions_warn_threshold vector_type_enabled
      windows_timer_interval write_consistency_levels_disallowed write_consistency_levels_warned
      write_size_warn_threshold write_thresholds_enabled write_tombstone_warn_threshold
      zero_ttl_on_twcs_enabled zero_ttl_on_twcs_warned
      """;

  /** The names that Cassandra 4.1 replaced, and still reads. */
  static final String FORMER =
      """
      batch_size_fail_threshold_in_kb batch_size_warn_threshold_in_kb batchlog_replay_throttle_in_kb
      cache_load_timeout_seconds cas_contention_timeout_in_ms cdc_free_space_check_interval_ms
      cdc_total_space_in_mb column_index_cache_size_in_kb column_index_size_in_kb
      commitlog_segment_size_in_mb commitlog_sync_batch_window_in_ms
      commitlog_sync_group_window_in_ms commitlog_total_space_in_mb
      compaction_large_partition_warning_threshold compaction_large_partition_warning_threshold_mb
      compaction_throughput_mb_per_sec compaction_tombstone_warning_threshold
      counter_cache_size_in_mb counter_write_request_timeout_in_ms credentials_update_interval_in_ms
      credentials_validity_in_ms cross_node_timeout dynamic_snitch_reset_interval_in_ms
      dynamic_snitch_update_interval_in_ms enable_drop_compact_storage enable_materialized_views
      enable_sasi_indexes enable_scripted_user_defined_functions enable_transient_replication
      enable_user_defined_functions enable_user_defined_functions_threads file_cache_size_in_mb
      gc_log_threshold_in_ms gc_warn_threshold_in_ms hints_flush_period_in_ms
      incremental_repair_disk_headroom_reject_ratio index_summary_capacity_in_mb
      index_summary_resize_interval_in_minutes inter_dc_stream_throughput_outbound_megabits_per_sec
      internode_max_message_size_in_bytes internode_recv_buff_size_in_bytes
      internode_send_buff_size_in_bytes internode_socket_receive_buffer_size_in_bytes
      internode_socket_send_buffer_size_in_bytes internode_streaming_tcp_user_timeout_in_ms
      internode_tcp_connect_timeout_in_ms internode_tcp_user_timeout_in_ms key_cache_size_in_mb
      keyspace_count_warn_threshold max_hints_file_size_in_mb max_mutation_size_in_kb
      max_value_size_in_mb memtable_heap_space_in_mb memtable_offheap_space_in_mb
      min_free_space_per_drive_in_mb native_transport_idle_timeout_in_ms
      native_transport_max_concurrent_requests_in_bytes
      native_transport_max_concurrent_requests_in_bytes_per_ip native_transport_max_frame_size_in_mb
      native_transport_receive_queue_capacity_in_bytes networking_cache_size_in_mb
      periodic_commitlog_sync_lag_block_in_ms permissions_update_interval_in_ms
      permissions_validity_in_ms prepared_statements_cache_size_mb range_request_timeout_in_ms
      repair_request_timeout_in_ms repair_session_space_in_mb request_timeout_in_ms
      roles_update_interval_in_ms roles_validity_in_ms row_cache_size_in_mb
      slow_query_log_timeout_in_ms sstable_preemptive_open_interval_in_mb
      streaming_keep_alive_period_in_secs table_count_warn_threshold tracetype_query_ttl
      tracetype_repair_ttl trickle_fsync_interval_in_kb truncate_request_timeout_in_ms
      user_defined_function_fail_timeout user_defined_function_warn_timeout
      validation_preview_purge_head_start_in_sec
      """;

  /** The options of keyspaces and tables. */
  static final String CQL =
      """
      additional_write_policy bloom_filter_fp_chance caching cdc comment compaction compression
      crc_check_chance default_time_to_live durable_writes max_index_interval
      memtable_flush_period_in_ms min_index_interval
      """;

  private CassandraKeys() {}
}
