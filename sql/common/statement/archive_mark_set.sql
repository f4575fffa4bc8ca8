-- high_water_mark counts the changes, for the caches of readers of a source.
UPDATE ${high_water_mark_store_table}
   SET high_water_mark = high_water_mark + 1,
       topic_start = (SELECT coalesce(max(last_position), 0)
                        FROM ${archives_table}
                       WHERE state IN ('deleting', 'archived', 'restoring'))
 WHERE topic_name = 'event-store:archive'
