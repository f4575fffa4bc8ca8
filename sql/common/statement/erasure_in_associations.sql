-- The associations that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids of sagas
SELECT @as_text(a.instance_id), a.saga_type, 0,
       a.saga_id, a.value
  FROM ${saga_associations_table} AS a
 WHERE @in_list(a.instance_id, ?2, uuid)
    OR @holds(a.value, ?1)
