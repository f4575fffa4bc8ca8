-- changeset attributes: endDelimiter:// stripComments:false runOnChange:true
-- Appends events to one stream. Arguments, results and rules are the same as on
-- MariaDB; see "Appending from any language" in the manual.
--
-- MySQL cannot replace a procedure, and dropping one revokes its grants. Callers
-- therefore use a wrapper that is never dropped.
--
-- After a change, raise the version here and in schema_routine_state.sql.
-- ignoreLines:1
DELIMITER //

CREATE PROCEDURE IF NOT EXISTS ${append_routine}(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin)
    MODIFIES SQL DATA
BEGIN
    CALL ${append_routine}_body(wanted_type, wanted_id, expected, events);
END //

DROP PROCEDURE IF EXISTS ${append_routine}_body //

CREATE PROCEDURE ${append_routine}_body(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 6'
BEGIN
    DECLARE alone, has_savepoint, same BOOLEAN DEFAULT FALSE;
    DECLARE same_content, closed, closable, archived BOOLEAN;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_0900_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fresh, place, stop, depth, event_no INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count, given_year INT;
    DECLARE counter, mark, last_sequence, its_sequence, its_position BIGINT;
    DECLARE raw, shape, probe, brackets, part, starts, seen, field LONGBLOB;
    DECLARE valid, bad_field BOOLEAN DEFAULT TRUE;
    DECLARE its_type, its_revision, its_payload, its_metadata, given_id,
        given_time, zone, item LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;
    -- The collation of the id column: any other would bypass its index.
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_time DATETIME(6);
    DECLARE results LONGTEXT CHARACTER SET ascii;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        -- A deadlock has already removed the savepoint.
        DECLARE CONTINUE HANDLER FOR 1305 BEGIN END;
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        ELSEIF has_savepoint THEN
            ROLLBACK TO SAVEPOINT moontide_append;
        END IF;
        RESIGNAL;
    END;

    -- MySQL's JSON functions reorder keys and round numbers, so values are cut
    -- from the raw bytes. `shape` has the same offsets, but its strings are
    -- blanked. CHAR(92) is a backslash in every sql_mode.
    SET raw = CAST(events AS BINARY);
    SET part = REPLACE(REPLACE(raw, CHAR(92, 92), '__'), CHAR(92, 34), '__');
    -- Escaping many backslashes is slow, so byte 127 stands in for them.
    SET part = REPLACE(REPLACE(part, CHAR(127), '_'), CHAR(92), CHAR(127));
    -- Splitting at the quotes puts the strings into the even rows. Spaces become
    -- tabs meanwhile, so that no row looks like the separator of the aggregate.
    SET item = JSON_QUOTE(CONVERT(part USING utf8mb4));
    SET item = CONCAT('[', REPLACE(LEFT(item, CHAR_LENGTH(item) - 1),
                                   CHAR(92, 34 USING ascii), '","'), '"]');
    SELECT CAST(JSON_ARRAYAGG(IF(j.n % 2, REPLACE(j.v, ' ', CHAR(9 USING ascii)),
                                 REPEAT('_', LENGTH(j.v)))) AS BINARY),
           MIN(j.n % 2 OR JSON_VALID(CONCAT('"',
               REPLACE(j.v, CHAR(127 USING ascii), CHAR(92 USING ascii)), '"')))
      INTO shape, valid
      FROM JSON_TABLE(item, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               v LONGTEXT CHARACTER SET utf8mb4 PATH '$')) AS j;
    SET shape = REPLACE(SUBSTR(shape, 3, LENGTH(shape) - 4), '", "', '"');
    SET shape = REPLACE(REPLACE(REPLACE(shape,
        CHAR(92, 110), ' '), CHAR(92, 114), ' '), CHAR(92, 116), ' ');

    -- JSON_VALID refuses numbers beyond a double, so it gets shortened ones.
    SET probe = REPLACE(REPLACE(REPLACE(REPLACE(shape, 2, 1), 3, 1), 4, 1), 5, 1);
    SET probe = REPLACE(REPLACE(REPLACE(REPLACE(probe, 6, 1), 7, 1), 8, 1), 9, 1);
    WHILE LENGTH(probe) <> stop DO
        SET stop = LENGTH(probe);
        SET probe = REPLACE(REPLACE(REPLACE(probe, '000', '00'), 10, 1), 11, 1);
    END WHILE;
    BEGIN
        -- JSON_VALID stops at 100 levels. Deeper text is checked in layers of 64.
        -- The array and the event add two levels to a payload's 512.
        DECLARE EXIT HANDLER FOR 3157
        BEGIN
            SET starts = '', place = 0, valid = TRUE;
            SET brackets = REPLACE(REPLACE(probe, '{', '['), '}', ']');
            layers: WHILE valid AND depth <= 514 DO
                SET stop = LOCATE(']', brackets, place + 1);
                SET place = LOCATE('[', brackets, place + 1);
                IF place > 0 AND (place < stop OR stop = 0) THEN
                    SET starts = CONCAT(LPAD(place, 10, '0'), starts);
                    SET depth = depth + 1;
                ELSEIF stop = 0 OR depth = 0 THEN
                    SET valid = depth = 0 AND stop = 0
                                AND JSON_VALID(CONVERT(probe USING utf8mb4));
                    LEAVE layers;
                ELSE
                    IF depth % 64 = 0 THEN
                        SET place = LEFT(starts, 10);
                        SET part = SUBSTR(probe, place, stop - place + 1);
                        SET valid = JSON_VALID(CONVERT(part USING utf8mb4));
                        SET probe = INSERT(probe, place, LENGTH(part),
                                           RPAD('[]', LENGTH(part), ' '));
                    END IF;
                    SET starts = SUBSTR(starts, 11), place = stop;
                    SET depth = depth - 1;
                END IF;
            END WHILE;
        END;
        IF valid THEN
            SET valid = JSON_VALID(CONVERT(probe USING utf8mb4));
        END IF;
    END;

    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type must have 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id must have 1 to 255 characters'
        WHEN LOCATE(CHAR(0 USING ascii), wanted_type) > 0 OR LOCATE(CHAR(0 USING ascii), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP REPLACE(
             '~A(any|none|[0-9]{1,18})~z', '~', CHAR(92 USING ascii)) THEN
            'expected is invalid; use any, none or the last sequence number'
        WHEN depth > 514 THEN
            'JSON nests deeper than 512 levels'
        WHEN valid IS NOT TRUE THEN
            'events is not valid JSON'
        WHEN LEFT(LTRIM(shape), 1) <> '[' THEN
            'events must be a JSON array of objects'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    SET place = 0;
    WHILE place < LENGTH(wanted_id) DO
        SET place = place + 1;
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), place, 1)))
                    * 16777619) & 4294967295;
    END WHILE;

    -- Outside a transaction, a savepoint ends with its own statement.
    IF @@autocommit THEN
        BEGIN
            DECLARE CONTINUE HANDLER FOR 1305 SET alone = TRUE;
            SAVEPOINT moontide_append;
            RELEASE SAVEPOINT moontide_append;
        END;
    END IF;
    IF alone THEN
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        START TRANSACTION;
    END IF;
    -- From here on no other writer appends, and locking reads see what the
    -- last one committed, whatever view the caller's transaction has.
    SELECT val INTO counter
      FROM ${event_store_global_position_table} WHERE id = 1 FOR UPDATE;
    SELECT partitions INTO partition_count
      FROM ${partition_metadata_table} WHERE id = 1;
    -- An older mark does as well, and a lock on it would keep the host from
    -- moving it for as long as the caller's transaction is open.
    SELECT high_water_mark INTO mark
      FROM ${high_water_mark_store_table}
     WHERE topic_name = 'event-store';
    IF counter IS NULL OR partition_count IS NULL OR mark IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the schema is not complete; run `moontide schema upgrade`';
    END IF;
    IF counter < mark THEN
        SET fault = CONCAT('the event store ends at ', counter,
                           ', below its high-water mark ', mark,
                           ': an older copy was restored');
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    SET last_sequence = (
        SELECT sequence_no
          FROM ${event_store_table}
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
         ORDER BY sequence_no DESC LIMIT 1
           FOR UPDATE);
    SELECT COUNT(*) > 0 INTO archived
      FROM ${high_water_mark_store_table}
     WHERE topic_name = 'event-store:archive' AND topic_start > 0;
    SET closed = (
        SELECT event_type = 'stream.Closed'
          FROM ${event_store_table}
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
           AND sequence_no = last_sequence
           FOR UPDATE);
    SAVEPOINT moontide_append;
    SET has_savepoint = TRUE;

    SET brackets = REPLACE(REPLACE(shape, '{', '['), '}', ']');
    -- `place` is at the bracket or comma before the next event or field.
    SET place = LOCATE('[', brackets);
    SET place = IF(LEFT(LTRIM(SUBSTR(brackets, place + 1)), 1) = ']', 0, place);
    WHILE place > 0 DO
        SET event_no = event_no + 1, seen = '', bad_field = FALSE,
            its_type = NULL, its_payload = NULL, its_metadata = NULL,
            its_revision = '0', given_id = NULL, given_time = NULL;
        SET stop = LOCATE('{', shape, place);
        SET valid = stop > 0
                    AND TRIM(SUBSTR(shape, place + 1, stop - place - 1)) = '';
        SET place = stop;
        each_field: WHILE valid AND SUBSTR(brackets, place, 1) <> ']' DO
            SET stop = LOCATE(':', brackets, place);
            IF stop = 0 OR stop > LOCATE(']', brackets, place) THEN
                LEAVE each_field;
            END IF;
            SET field = JSON_UNQUOTE(CAST(CONVERT(
                SUBSTR(raw, place + 1, stop - place - 1) USING utf8mb4) AS JSON));

            -- Skips nested values, up to the comma or brace after this one.
            SET place = stop, depth = 0;
            REPEAT
                SET part = SUBSTR(brackets, stop + 1,
                                  LOCATE(']', brackets, stop + 1) - stop - 1);
                IF depth = 0
                   AND LOCATE(',', SUBSTRING_INDEX(part, '[', 1)) > 0 THEN
                    SET part = SUBSTRING_INDEX(part, ',', 1);
                END IF;
                SET stop = stop + LENGTH(part) + 1, depth = depth - 1
                    + LENGTH(part) - LENGTH(REPLACE(part, '[', ''));
            UNTIL depth < 0 END REPEAT;
            SET part = LTRIM(SUBSTR(brackets, place + 1, stop - place - 1));
            SET item = CONVERT(SUBSTR(raw, stop - LENGTH(part),
                                      LENGTH(RTRIM(part))) USING utf8mb4);

            SET bad_field = bad_field OR FIND_IN_SET(field, seen) > 0,
                seen = CONCAT(seen, ',', field), place = stop;
            CASE field
            WHEN 'type' THEN
                SET its_type = IF(LEFT(item, 1) = '"', JSON_UNQUOTE(item), NULL);
            WHEN 'payload' THEN SET its_payload = item;
            WHEN 'metadata' THEN SET its_metadata = NULLIF(item, 'null');
            WHEN 'id' THEN SET given_id = JSON_UNQUOTE(NULLIF(item, 'null'));
            WHEN 'revision' THEN SET its_revision = IF(item = 'null', '0', item);
            WHEN 'occurred_at' THEN
                SET given_time = JSON_UNQUOTE(NULLIF(item, 'null'));
            ELSE SET bad_field = TRUE;
            END CASE;
        END WHILE;
        SET place = LOCATE(',', brackets, place);

        -- The calendar repeats after 400 years. Computing near the year 2000
        -- avoids the server's errors at both ends of its range.
        SET its_time = NULL;
        IF given_time IS NOT NULL AND given_time REGEXP REPLACE(CONCAT(
               '~A[0-9]{4}-(0[1-9]|1[0-2])-[0-9]{2}[Tt~x20]([01][0-9]|2[0-3])',
               '(:[0-5][0-9]){2}([.][0-9]{1,9}0*)?',
               '([Zz]|[+-]([01][0-9]|2[0-3])(:?[0-5][0-9])?)~z'),
               '~', CHAR(92 USING ascii)) THEN
            SET given_year = LEFT(given_time, 4);
            SET its_time = CONCAT(
                2000 + given_year % 400, SUBSTR(given_time, 5, 4), '01 ',
                REGEXP_SUBSTR(SUBSTR(given_time, 12, 15), '^[0-9:.]++'));
            SET zone = REGEXP_SUBSTR(REPLACE(SUBSTR(given_time, 20), ':', ''),
                                     '[+-][0-9]++');
            SET zone = RPAD(COALESCE(zone, ''), 5, '0');
            SET its_time = IF(
                SUBSTR(given_time, 9, 2) + 0 BETWEEN 1 AND DAY(LAST_DAY(its_time)),
                its_time + INTERVAL SUBSTR(given_time, 9, 2) - 1 DAY
                - INTERVAL zone DIV 100 * 60 + zone % 100 MINUTE, NULL);
            SET given_year = given_year DIV 400 * 400 - 2000
                             + CAST(YEAR(its_time) AS SIGNED);
            SET its_time = IF(given_year BETWEEN 0 AND 9999,
                CONCAT(LPAD(given_year, 4, '0'), SUBSTR(its_time, 5)), NULL);
        END IF;

        SET fault = CONCAT('event ', event_no, ': ', CASE
            WHEN NOT valid THEN 'it is not an object'
            WHEN COALESCE(CHAR_LENGTH(its_type), 0) NOT BETWEEN 1 AND 255
                 OR LOCATE(CHAR(0 USING ascii), its_type) > 0 THEN
                'type must have 1 to 255 characters and no NUL'
            WHEN its_payload IS NULL THEN 'payload is missing'
            WHEN LEFT(its_metadata, 1) <> '{' THEN 'metadata is not a JSON object'
            WHEN given_id IS NOT NULL AND (LENGTH(given_id) <> 36 OR given_id NOT REGEXP
                 '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}') THEN
                'id is not a UUID'
            WHEN its_revision REGEXP '[^0-9]' OR LENGTH(its_revision) > 10
                 OR its_revision + 0 > 2147483647 THEN
                'revision must be a whole number from 0 to 2147483647'
            WHEN given_time IS NOT NULL AND its_time IS NULL THEN
                CONCAT('occurred_at ', LEFT(given_time, 50),
                       ' is not a valid time like 2026-01-31T08:15:00Z')
            WHEN bad_field THEN
                'the object has a duplicate or unknown field'
            END);
        IF fault IS NOT NULL THEN
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;

        SET its_id = LOWER(given_id), its_position = NULL;
        IF its_id IS NULL THEN
            -- UUID version 7: milliseconds, then random digits.
            SET its_id = CONCAT(
                LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01',
                                             written_at) DIV 1000), 12, '0')),
                LOWER(HEX(RANDOM_BYTES(9))));
            SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4),
                '-7', SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-',
                SUBSTR(its_id, 19, 12));
        ELSE
            -- MAX returns NULL for a new id, without a "no data" warning.
            SELECT MAX(s.global_position), MAX(s.sequence_no),
                   MAX(s.aggregate_type = wanted_type
                       AND s.aggregate_id = wanted_id AND s.event_type = its_type
                       AND s.event_revision = its_revision
                       AND (its_time IS NULL OR s.occurred_at = its_time)),
                   MAX(s.payload = its_payload AND s.metadata <=> its_metadata)
              INTO its_position, its_sequence, same, same_content
              FROM ${event_store_table} AS s
             WHERE s.id = its_id
              LOCK IN SHARE MODE;
            IF its_position IS NULL AND archived THEN
                SELECT MAX(x.global_position), MAX(x.sequence_no),
                       MAX(LEFT(x.digest, 16) = LEFT(SHA2(CONCAT_WS(
                               CHAR(10 USING ascii), wanted_type, wanted_id,
                               its_type, CAST(its_revision AS SIGNED)), 256), 16)
                           AND (its_time IS NULL OR x.occurred_at = its_time)),
                       MAX(SUBSTR(x.digest, 17, 32) = CONCAT(
                           LEFT(SHA2(its_payload, 256), 16),
                           LEFT(SHA2(COALESCE(its_metadata, ''), 256), 16)))
                  INTO its_position, its_sequence, same, same_content
                  FROM ${archived_events_table} AS x
                 WHERE x.event_id = its_id
                  LOCK IN SHARE MODE;
            END IF;
            -- The original of an erased event is a repeat.
            IF same AND NOT same_content THEN
                SELECT COUNT(*) > 0 INTO same
                  FROM ${erased_events_table} AS x
                 WHERE x.event_id = its_id
                  LOCK IN SHARE MODE;
            END IF;
            -- An event in another table belongs to another aggregate type.
            -- A dropped or unreadable table must not stop this writer.
            /* for each other event table:
            IF its_position IS NULL THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
                    SELECT MAX(s.global_position), FALSE INTO its_position, same
                      FROM OTHER_TABLE AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            */
        END IF;

        IF its_position IS NULL THEN
            IF closable IS NULL AND (closed OR its_type = 'stream.Closed') THEN
                SELECT COUNT(*) > 0 INTO closable
                  FROM ${state_table} AS s
                 WHERE s.kind = 'closable' AND s.name = wanted_type
                  LOCK IN SHARE MODE;
            END IF;
            IF closed AND closable THEN
                SET fault = CONCAT('stream ', LEFT(wanted_type, 30), ' "',
                                   LEFT(wanted_id, 40), '" is closed and ',
                                   'cannot be reopened; use a new id');
                SIGNAL SQLSTATE '45005' SET MESSAGE_TEXT = fault;
            END IF;
            SET closed = its_type = 'stream.Closed';
            IF fresh = 0 AND CASE expected
                   WHEN 'any' THEN FALSE
                   WHEN 'none' THEN last_sequence IS NOT NULL
                   ELSE NOT (last_sequence <=> CAST(expected AS SIGNED)) END
            THEN
                SET fault = CONCAT('": expected ',
                    IF(expected = 'none', 'no event',
                       CONCAT('sequence number ', expected)), ', but ',
                    COALESCE(CONCAT('its last event has sequence number ',
                                    last_sequence), 'it has no event yet'));
                -- A message has at most 128 characters.
                SET fault = CONCAT(
                    LEFT(CONCAT('stream ', wanted_type, ' "', wanted_id),
                         128 - CHAR_LENGTH(fault)), fault,
                    IF(CHAR_LENGTH(CONCAT(wanted_type, wanted_id, fault)) > 86,
                       '', '; reload the stream and try again'));
                SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
            END IF;
            SET fresh = fresh + 1;
            SET its_sequence = COALESCE(last_sequence, -1) + fresh;
            INSERT INTO ${event_store_table}
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (its_id, wanted_id, wanted_type, its_sequence, its_type,
                    its_revision, its_payload, its_metadata,
                    COALESCE(its_time, written_at), hash % partition_count,
                    counter + fresh);
            IF closed AND closable THEN
                INSERT INTO ${closed_streams_table}
                       (global_position, aggregate_type, aggregate_id, closed_at)
                VALUES (counter + fresh, wanted_type, wanted_id,
                        COALESCE(its_time, written_at));
            END IF;
        ELSEIF NOT same THEN
            SET fault = CONCAT('event id ', its_id, ' is ',
                IF(its_position > counter, 'used earlier in the same batch',
                   CONCAT('stored at position ', its_position)),
                ' with other content; use a new id');
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;
        SET results = CONCAT_WS(',', results, CONCAT('["', its_id, '",',
            its_sequence, ',', COALESCE(its_position, counter + fresh), ',',
            its_position IS NOT NULL, ']'));
    END WHILE;

    UPDATE ${event_store_global_position_table}
       SET val = val + fresh WHERE id = 1;
    IF alone THEN
        COMMIT AND NO CHAIN NO RELEASE;
    END IF;
    SELECT r.id, r.sequence_no, r.global_position, r.repeated
      FROM JSON_TABLE(CONCAT_WS('', '[', results, ']'), '$[*]' COLUMNS (
               id CHAR(36) CHARACTER SET ascii PATH '$[0]',
               sequence_no BIGINT PATH '$[1]',
               global_position BIGINT PATH '$[2]',
               repeated INT PATH '$[3]')) AS r;
END //

-- ignoreLines:1
DELIMITER ;
