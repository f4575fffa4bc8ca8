-- All consumers, in the order in which a shared transaction locks them.
SELECT @as_text(id), consumer_type, consumer_name FROM ${consumers_table} ORDER BY id
