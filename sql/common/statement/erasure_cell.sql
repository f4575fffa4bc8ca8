-- A value of any type as text, for use as a subquery. A column replaces the
-- literal, which makes the statement valid by itself.
SELECT @as_text('${read_model_capture_records_table}')
