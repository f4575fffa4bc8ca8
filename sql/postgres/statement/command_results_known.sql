-- The command ids that have a result.
-- ?1 ids
-- A plain join would scan the table if it was planned while the table was empty.
SELECT r.id
  FROM unnest(?1::text[]) AS ids (wanted),
       LATERAL (SELECT id FROM ${command_results_table}
                 WHERE id = ids.wanted::uuid LIMIT 1) AS r
