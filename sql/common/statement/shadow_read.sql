-- ?1 projection
SELECT phase, live_table, shadow_table, incoming_table, is_rollback, keep_us,
       phase_since, synced_through, last_error, old_snapshots
  FROM ${rebuilds_table}
 WHERE projection = ?1::text
