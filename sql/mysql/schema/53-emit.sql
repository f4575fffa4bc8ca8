-- changeset attributes: endDelimiter:// stripComments:false runOnChange:true
-- Writes one captured event under the rules of `moontide emit`. The arguments
-- are type, payload, key, metadata, id, revision and occurred_at (UTC). The last
-- five may be NULL.
--
--   CALL moontide_emit('mail.Bounced', '{"to": "a@example.com"}', 'U-1',
--                      NULL, NULL, NULL, NULL)
--
-- moontide_emit returns id, global_position and repeated. It joins the caller's
-- transaction, or runs its own if there is none. moontide_emit_quiet is for
-- triggers: it returns no rows and requires a transaction. The position counter
-- stays locked until the transaction ends. A refusal has SQLSTATE 45000.
--
-- MySQL cannot replace a procedure, and dropping one revokes its grants. Callers
-- therefore use wrappers that are never dropped.
--
-- After a change, raise the version here and in schema_emit_state.sql.
-- ignoreLines:1
DELIMITER //

CREATE PROCEDURE IF NOT EXISTS ${emit_routine}(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6))
    MODIFIES SQL DATA
BEGIN
    DECLARE alone, was_stored BOOLEAN DEFAULT FALSE;
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_position BIGINT;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        END IF;
        RESIGNAL;
    END;

    -- A savepoint exists only inside a transaction.
    BEGIN
        DECLARE CONTINUE HANDLER FOR 1305 SET alone = TRUE;
        SAVEPOINT moontide_emit;
        RELEASE SAVEPOINT moontide_emit;
    END;
    IF alone THEN
        -- With a snapshot, innodb_snapshot_isolation would fail the call
        -- whenever it has waited for another writer.
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        START TRANSACTION;
    END IF;
    CALL ${emit_routine}_body(its_type, its_payload, its_key, its_metadata,
        given_id, its_revision, its_time, its_id, its_position, was_stored);
    IF alone THEN
        COMMIT AND NO CHAIN NO RELEASE;
    END IF;
    SELECT its_id AS id, its_position AS global_position, was_stored AS repeated;
END //

CREATE PROCEDURE IF NOT EXISTS ${emit_routine}_quiet(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6))
    MODIFIES SQL DATA
BEGIN
    DECLARE was_stored BOOLEAN;
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_position BIGINT;

    CALL ${emit_routine}_body(its_type, its_payload, its_key, its_metadata,
        given_id, its_revision, its_time, its_id, its_position, was_stored);
END //

DROP PROCEDURE IF EXISTS ${emit_routine}_body //

CREATE PROCEDURE ${emit_routine}_body(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6),
    OUT its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    OUT its_position BIGINT,
    OUT was_stored BOOLEAN)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 2'
BEGIN
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
    DECLARE document LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
    DECLARE shape, hashed LONGBLOB;
    DECLARE has_savepoint, valid, same, typed BOOLEAN DEFAULT FALSE;
    DECLARE place, byte_count, depth, partition_count INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE counter, mark BIGINT;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        -- A deadlock has already removed the savepoint.
        DECLARE CONTINUE HANDLER FOR 1305 BEGIN END;
        IF has_savepoint THEN
            ROLLBACK TO SAVEPOINT moontide_emit;
        END IF;
        RESIGNAL;
    END;

    SET its_revision = COALESCE(its_revision, 0);
    -- The listeners of a typed event would never see a captured one.
    SELECT COUNT(*) INTO typed FROM ${typed_types_table} AS t
     WHERE t.event_type = its_type;
    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(its_type), 0) NOT BETWEEN 1 AND 255
             OR LOCATE(CHAR(0), CAST(its_type AS BINARY)) > 0 THEN
            'type must have 1 to 255 characters and no NUL'
        WHEN CHAR_LENGTH(its_key) NOT BETWEEN 1 AND 255
             OR LOCATE(CHAR(0), CAST(its_key AS BINARY)) > 0 THEN
            'key must be NULL or have 1 to 255 characters and no NUL'
        WHEN its_payload IS NULL THEN 'payload is missing'
        WHEN its_metadata NOT REGEXP '^[[:space:]]*[{]' THEN
            'metadata is not a JSON object'
        WHEN LENGTH(given_id) <> 36 OR given_id NOT REGEXP
             '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}' THEN
            'id is not a UUID'
        WHEN its_revision NOT BETWEEN 0 AND 2147483647 THEN
            'revision must be a whole number from 0 to 2147483647'
        WHEN MONTH(its_time) = 0 OR DAYOFMONTH(its_time) = 0
             OR DAYOFMONTH(its_time) > DAYOFMONTH(LAST_DAY(its_time)) THEN
            'occurred_at is not a valid time'
        WHEN typed THEN
            CONCAT(LEFT(its_type, 40), ' is a typed event; use ${enqueue_routine}')
        END;

    -- In patterns, ~ stands for a backslash, whose meaning in a literal depends
    -- on sql_mode.
    WHILE fault IS NULL AND place < 2 DO
        SET document = IF(place = 0, its_payload, COALESCE(its_metadata, '{}'));
        IF @@version LIKE '%MariaDB%' THEN
            -- MariaDB's JSON_VALID accepts "1." and unknown escapes. This check
            -- reduces each string to byte 1 and each other value to byte 2, one
            -- level per pass.
            SET shape = REPLACE(REPLACE(CAST(document AS BINARY),
                                        CHAR(1), CHAR(0)), CHAR(2), CHAR(0));
            SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
                '~~(?:["~~/bfnrt]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4}',
                '|u[dD][89abAB][0-9a-fA-F]{2}~~u[dD][c-fC-F][0-9a-fA-F]{2})'),
                '~', CHAR(92)), '_');
            SET shape = REGEXP_REPLACE(shape,
                REPLACE('"[^"~~~x00-~x1f]*+"', '~', CHAR(92)), CHAR(1));
            SET shape = REGEXP_REPLACE(shape, CONCAT('true|false|null|',
                '-?(?:0|[1-9][0-9]*+)(?:[.][0-9]++)?+(?:[eE][+-]?[0-9]++)?+'),
                CHAR(2));
            SET shape = REGEXP_REPLACE(shape,
                REPLACE('[~x20~t~r~n]++', '~', CHAR(92)), '');
            SET byte_count = 0, depth = 0;
            WHILE LENGTH(shape) NOT IN (1, byte_count) AND depth < 100 DO
                SET byte_count = LENGTH(shape), depth = depth + 1;
                SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
                    '~[(?:[~x01~x02](?:,[~x01~x02])*+)?~]',
                    '|~{(?:~x01:[~x01~x02](?:,~x01:[~x01~x02])*+)?~}'),
                    '~', CHAR(92)), CHAR(2));
            END WHILE;
            SET valid = shape IN (CHAR(1), CHAR(2));
        ELSE
            -- MySQL's JSON_VALID stops at a NUL, and accepts a lone low surrogate.
            BEGIN
                DECLARE EXIT HANDLER FOR 3157 SET valid = FALSE;
                SET valid = JSON_VALID(document)
                    AND LOCATE(CHAR(0), CAST(document AS BINARY)) = 0
                    AND REPLACE(document, CHAR(92, 92 USING ascii), '_') NOT REGEXP
                        REPLACE('(?<!~~u[dD][89abAB]..)~~u[dD][c-fC-F]', '~',
                                CHAR(92 USING ascii));
            END;
        END IF;
        IF valid IS NOT TRUE THEN
            SET fault = CONCAT(IF(place = 0, 'payload', 'metadata'),
                ' is not valid JSON, or nests deeper than 100 levels');
        END IF;
        SET place = place + 1;
    END WHILE;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- With autocommit, the counter could advance before its event is stored, and
    -- consumers would skip the event.
    BEGIN
        DECLARE EXIT HANDLER FOR 1305 BEGIN END;
        SAVEPOINT moontide_emit;
        RELEASE SAVEPOINT moontide_emit;
        SAVEPOINT moontide_emit;
        SET has_savepoint = TRUE;
    END;
    IF NOT has_savepoint THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the quiet form needs a trigger or a transaction; call ${emit_routine}';
    END IF;

    -- This lock excludes other writers. The mark is read without a lock, which
    -- would keep hosts from advancing it.
    SELECT val INTO counter
      FROM ${event_capture_global_position_table} WHERE id = 1 FOR UPDATE;
    SELECT partitions INTO partition_count
      FROM ${partition_metadata_table} WHERE id = 1;
    SELECT high_water_mark INTO mark
      FROM ${high_water_mark_store_table} WHERE topic_name = 'event-capture';
    IF counter IS NULL OR partition_count = 0 OR mark IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the schema is not complete; run `moontide schema upgrade`';
    END IF;
    IF counter < mark THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the capture topic ends below its high-water mark: an older copy was restored';
    END IF;

    SET its_id = LOWER(given_id);
    IF its_id IS NULL THEN
        -- UUID version 7: milliseconds, then random digits.
        SET its_id = CONCAT(
            LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', written_at)
                           DIV 1000), 12, '0')),
            LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 18));
        SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4), '-7',
            SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-', SUBSTR(its_id, 19, 12));
    ELSE
        -- MAX returns NULL for a new id, without a "no data" warning.
        SELECT MAX(s.global_position),
               MAX(s.event_type = its_type AND s.message_key <=> its_key
                   AND s.event_revision = its_revision AND s.payload = its_payload
                   AND s.metadata <=> its_metadata
                   AND (its_time IS NULL OR s.occurred_at = its_time))
          INTO its_position, same
          FROM ${event_capture_records_table} AS s
         WHERE s.id = its_id
          LOCK IN SHARE MODE;
    END IF;
    SET was_stored = its_position IS NOT NULL;
    IF was_stored AND NOT same THEN
        SET fault = CONCAT('id ', its_id, ' is stored at position ', its_position,
                           ' with other content; use a new id');
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    ELSEIF NOT was_stored THEN
        -- 32-bit FNV-1a, as in every host. An event without a key uses its id.
        SET hashed = COALESCE(CAST(its_key AS BINARY), CAST(its_id AS BINARY));
        SET place = 0, its_position = counter + 1;
        WHILE place < LENGTH(hashed) DO
            SET place = place + 1;
            SET hash = ((hash ^ ORD(SUBSTR(hashed, place, 1))) * 16777619)
                       & 4294967295;
        END WHILE;
        INSERT INTO ${event_capture_records_table}
               (id, global_position, partition_key, event_type, event_revision,
                payload, metadata, occurred_at, message_key)
        VALUES (its_id, its_position, hash % partition_count, its_type,
                its_revision, its_payload, its_metadata,
                COALESCE(its_time, written_at), its_key);
        UPDATE ${event_capture_global_position_table}
           SET val = its_position WHERE id = 1;
    END IF;
    RELEASE SAVEPOINT moontide_emit;
END //

-- ignoreLines:1
DELIMITER ;
