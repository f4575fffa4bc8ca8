-- Records the last position of the decisions that read these tags.
-- ?1 distinct tags  ?2 position
-- not for: sqlite mysql
INSERT INTO ${tag_heads_table} AS h (tag, decided)
SELECT t, ?2::bigint FROM unnest(?1::text[]) AS t
    ON CONFLICT (tag) DO UPDATE SET decided = greatest(h.decided, excluded.decided)
