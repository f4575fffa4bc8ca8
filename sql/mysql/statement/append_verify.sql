-- Gives the type of a stream that does not end as expected. The transaction holds
-- the counter, so no stream can change afterwards.
-- not for: sqlite postgres h2 hsqldb
-- ?1 JSON: aggregate type, aggregate id and last sequence number of each stream
SELECT given.kind
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           kind @text_column PATH '$[0]',
           stream @text_column PATH '$[1]',
           expected BIGINT PATH '$[2]')) AS given
 WHERE given.expected <> coalesce((SELECT e.sequence_no
                                     FROM ${event_store_table} AS e
                                    WHERE e.aggregate_type = given.kind
                                      AND e.aggregate_id = given.stream
                                    ORDER BY @newest_first(e)
                                    LIMIT 1), -1)
 LIMIT 1
