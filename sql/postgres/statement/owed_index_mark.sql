-- The statement that records a column's index as owed. See store/schema/owed_indexes.h.
-- not for: sqlite mysql
-- ?1 table  ?2 column  ?3 the last position of the backlog
SELECT format('CREATE STATISTICS %I (ndistinct) ON read_model_id, %I FROM %s',
              concat_ws('_', 'moontide_owes_index', ?3::bigint, attrelid, attnum),
              attname, attrelid::regclass)
  FROM pg_attribute WHERE attrelid = @table_oid(?1) AND attname = lower(?2::text)
