-- The requests that could not search all events of their subjects.
SELECT subject_tag, subject_value
  FROM ${erasures_table}
 WHERE state <> 'done' AND copies LIKE '%events all%'
