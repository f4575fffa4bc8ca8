UPDATE ${high_water_mark_store_table}
   SET topic_start = (SELECT coalesce(max(last_position), 0)
                        FROM ${archives_table}
                       WHERE state IN ('deleting', 'archived', 'restoring'))
 WHERE topic_name = 'event-store:archive'
