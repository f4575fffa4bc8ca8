-- changeset attributes: endDelimiter:// stripComments:false runOnChange:true
-- Requests a typed event and its jobs, in the caller's transaction:
--
--   CALL moontide_enqueue('user.Registered', '{"email": "a@example.com"}',
--                         '{"after": "5m"}')
--
-- The options are NULL or the optional fields of `moontide emit`. A host
-- validates the request later, and keeps an invalid one as a dead letter. The
-- procedure returns no rows, so a trigger can call it.
--
-- MySQL cannot replace a procedure, and dropping one revokes its grants. Callers
-- therefore use a wrapper that is never dropped.
--
-- After a change, raise the version here and in schema_enqueue_state.sql.
-- ignoreLines:1
DELIMITER //

CREATE PROCEDURE IF NOT EXISTS ${enqueue_routine}(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_options LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
BEGIN
    CALL ${enqueue_routine}_body(its_type, its_payload, its_options);
END //

DROP PROCEDURE IF EXISTS ${enqueue_routine}_body //

CREATE PROCEDURE ${enqueue_routine}_body(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_options LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 1'
BEGIN
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;

    IF COALESCE(CHAR_LENGTH(its_type), 0) NOT BETWEEN 1 AND 255 THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'type must have 1 to 255 characters';
    END IF;
    IF its_payload IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'payload is missing';
    END IF;
    -- UUID version 7: milliseconds, then random digits.
    SET its_id = CONCAT(
        LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', written_at)
                       DIV 1000), 12, '0')),
        LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 18));
    SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4), '-7',
        SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-', SUBSTR(its_id, 19, 12));
    INSERT INTO ${job_requests_table}
           (id, event_type, payload, options, requested_at)
    VALUES (its_id, its_type, its_payload, its_options, written_at);
END //

-- ignoreLines:1
DELIMITER ;
