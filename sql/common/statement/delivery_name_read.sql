-- The name in a consumer's delivery ids, or '' if none is stored yet. The second
-- column counts the other consumers of its type whose delivery name is ?2.
-- ?1 consumer id  ?2 its current name  ?3 its type
SELECT coalesce(own.delivery_name, ''),
       (SELECT count(*)
          FROM ${consumers_table} AS c
         WHERE c.consumer_type = ?3::text AND c.id <> own.id
           AND c.delivery_name = ?2::text)
  FROM ${consumers_table} AS own
 WHERE own.id = ?1::text::uuid
