-- Like closed_streams_among, with the file of each stream that is archived.
-- ?1 aggregate type  ?2 aggregate ids
SELECT c.aggregate_id, c.global_position,
       (SELECT a.file FROM ${archives_table} AS a
         WHERE a.id = c.archive_id AND a.state <> 'writing')
  FROM ${closed_streams_table} AS c
 WHERE c.aggregate_type = ?1::text AND @in_list(c.aggregate_id, ?2, text)
