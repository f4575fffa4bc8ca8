SELECT due_at FROM ${outbox_delays_table} ORDER BY due_at LIMIT 1
