-- The HTTP calls of an unfinished job or message. calls has one line per call: the
-- number in its idempotency key, and digests of its request, endpoint and script lines.
CREATE TABLE IF NOT EXISTS ${call_keys_table} (
    delivery_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    calls       LONGTEXT NOT NULL,
    saved_at    DATETIME(6) NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
