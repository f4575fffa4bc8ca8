-- The reasons of refused messages, which have no owner; see erasure_copies.c.
SELECT @as_text(l.id), l.inbox_name, 1, l.reason, l.stack_trace FROM ${inbox_letters_table} AS l
