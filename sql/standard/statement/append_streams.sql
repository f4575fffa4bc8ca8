-- HSQLDB scans a table that is joined to the value of a subquery.
SELECT ids.place - 1, @last_event(sequence_no), @last_event(event_type)
  FROM UNNEST(?2) WITH ORDINALITY AS ids (item, place)
