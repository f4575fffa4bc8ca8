-- All positions of several tags. If they fit one page, each row begins with its
-- event from the main table, which saves a round trip. The lateral subqueries
-- use the primary keys even if the plan was cached while the tables were empty.
-- ?1 distinct tags
SELECT e.*, t.tag, t.global_position
  FROM (SELECT found.*, count(*) OVER () AS total
          FROM unnest(?1::text[]) AS wanted (tag),
               LATERAL (SELECT tag, global_position FROM ${event_tags_table}
                         WHERE tag = wanted.tag
                         ORDER BY global_position) AS found) AS t
  LEFT JOIN LATERAL (SELECT global_position, id, aggregate_type, aggregate_id,
                            sequence_no, event_type, event_revision, payload,
                            metadata, occurred_at, partition_key
                       FROM ${event_store_table}
                      WHERE global_position = t.global_position
                        AND t.total <= 500 LIMIT 1) AS e ON true
