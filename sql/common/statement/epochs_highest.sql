-- The highest epoch of a projection's read models. These rows outlive an
-- unsubscribed consumer, and a new consumer must not start below them.
-- ?1 projection
SELECT MAX(epoch) FROM ${read_model_epochs_table} WHERE projection = ?1::text
