-- Records a renamed or unsubscribed projection; see engine/rows/former.h.
-- ?1 id of the record  ?2 successor
INSERT INTO ${read_model_epochs_table} (projection, read_model_key, epoch)
VALUES (?1::text, ?2::text, -1)
