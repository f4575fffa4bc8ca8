INSERT INTO ${consumers_table} (id, consumer_type, consumer_name, state_since)
SELECT ?1, ?2, ?3, ?4
 WHERE NOT EXISTS (SELECT 1 FROM ${consumers_table}
                    WHERE id = ?1 OR consumer_type = ?2 AND consumer_name = ?3)
