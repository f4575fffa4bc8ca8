-- Each name is looked up separately, because the planner may otherwise scan the
-- table for a long list.
-- ?1 kind  ?2 names
SELECT s.name, s.state_key
  FROM unnest(?2::text[]) AS wanted (name)
 CROSS JOIN LATERAL (
       SELECT i.name, i.state_key FROM ${state_table} AS i
        WHERE i.kind = ?1::text AND i.name = wanted.name
       OFFSET 0) AS s
