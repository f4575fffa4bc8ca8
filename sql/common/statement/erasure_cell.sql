-- A value of any type as text, for use as a subquery. A column replaces the table.
SELECT @as_text(${read_model_capture_records_table})
