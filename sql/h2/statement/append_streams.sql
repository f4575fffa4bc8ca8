-- H2 cannot read an index backwards. With max, it scans the stream's index entries but not its rows.
SELECT ids.place - 1, newest.sequence_no, newest.event_type
  FROM UNNEST(?2) WITH ORDINALITY AS ids (item, place)
  LEFT JOIN ${event_store_table} AS newest
    ON newest.aggregate_type = ?1 AND newest.aggregate_id = ids.item
   AND newest.sequence_no = (SELECT max(e.sequence_no) FROM ${event_store_table} AS e
                              WHERE e.aggregate_type = ?1 AND e.aggregate_id = ids.item)
