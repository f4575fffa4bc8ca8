-- Snapshots that a new one replaces; a newer version is another program's.
-- ?1 aggregate type  ?2 aggregate id  ?3 snapshot version, negative under `strict`
DELETE FROM ${aggregate_snapshots_table}
 WHERE aggregate_type = ?1::text
   AND aggregate_id = ?2::text
   AND abs(snapshot_version) <= abs(?3::integer)
