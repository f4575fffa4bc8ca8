-- The rejections that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids
SELECT @as_text(r.id), r.aggregate_type, 1,
       r.aggregate_id, r.outcome
  FROM ${command_results_table} AS r
 WHERE @as_text(r.outcome) LIKE '{"rejected"%'
   AND (@in_list(r.id, ?2, uuid)
        OR @holds(r.outcome, ?1))
