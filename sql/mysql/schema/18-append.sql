-- changeset attributes: endDelimiter:// stripComments:false runOnChange:true
-- Appends events to one stream, for programs in any language, under the rules
-- of the host's own append. Applied once for the shared table, as
-- moontide_append, and as append_TABLE for each aggregate type that has a
-- table of its own.
--
--   CALL moontide_append('bank.account', 'A-1', 'any',
--       '[{"type": "account.Opened", "payload": {"iban": "DE00"}}]')
--
-- expected    'any', 'none' (the stream has no event yet), or the sequence
--             number of its last event
-- events      a JSON array of objects: type and payload, and if wanted
--             metadata (an object), id (a UUID), revision (0) and occurred_at
--             (RFC 3339; now). Payload and metadata are kept byte for byte.
--
-- Gives one row per event: id, sequence_no, global_position and repeated.
-- Events whose ids are stored already with the same content are not written
-- again but repeated, so a call whose outcome is unknown may be made again.
--
-- It belongs to the caller's transaction, and is one by itself where there is
-- none. The position counter is locked until that ends: append last, and
-- commit soon. A refusal writes nothing. Its SQLSTATE is 45005 if the stream is
-- closed, and otherwise 45000.
--
-- After a change, raise the version here and in schema_routine_state.sql.
-- ignoreLines:1
DELIMITER //

CREATE OR REPLACE PROCEDURE ${append_routine}(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 6'
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE has_savepoint, same BOOLEAN DEFAULT FALSE;
    DECLARE same_content, closed, closable, archived BOOLEAN;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fresh, place, byte_count, depth INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count, given_year INT;
    DECLARE counter, mark, last_sequence, its_sequence, its_position BIGINT;
    DECLARE shape, marked LONGBLOB;
    DECLARE its_payload, its_metadata, zone LONGTEXT CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    -- The collation of the id column: any other would bypass its index.
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_time DATETIME(6);
    DECLARE results LONGTEXT CHARACTER SET ascii;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        ELSEIF has_savepoint AND @@in_transaction THEN
            ROLLBACK TO SAVEPOINT moontide_append;
        END IF;
        RESIGNAL;
    END;

    -- The server's JSON check accepts "1." and unknown escapes, and stops at
    -- 32 levels. This check reduces each string to byte 1 and each other value
    -- to byte 2, one level per pass. In patterns, ~ stands for a backslash,
    -- whose meaning in a literal depends on sql_mode.
    SET shape = REPLACE(REPLACE(CAST(events AS BINARY), CHAR(1), CHAR(0)),
                        CHAR(2), CHAR(0));
    SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
        '~~(?:["~~/bfnrt]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4}',
        '|u[dD][89abAB][0-9a-fA-F]{2}~~u[dD][c-fC-F][0-9a-fA-F]{2})'),
        '~', CHAR(92)), '_');
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('"[^"~~~x00-~x1f]*+"', '~', CHAR(92)), CHAR(1));
    SET shape = REGEXP_REPLACE(shape, CONCAT('true|false|null|',
        '-?(?:0|[1-9][0-9]*+)(?:[.][0-9]++)?+(?:[eE][+-]?[0-9]++)?+'), CHAR(2));
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('[~x20~t~r~n]++', '~', CHAR(92)), '');
    -- The array and the event add two levels to a payload's 512.
    WHILE LENGTH(shape) NOT IN (1, byte_count) AND depth <= 514 DO
        SET byte_count = LENGTH(shape), depth = depth + 1;
        SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
            '~[(?:[~x01~x02](?:,[~x01~x02])*+)?~]',
            '|~{(?:~x01:[~x01~x02](?:,~x01:[~x01~x02])*+)?~}'),
            '~', CHAR(92)), CHAR(2));
        -- Extreme nesting is refused without hundreds of passes.
        IF depth = 8 AND LOCATE(REPEAT('[', 514),
                         REGEXP_REPLACE(shape, '[[{][^][{}]*+', '[')) > 0 THEN
            SET depth = 515;
        END IF;
    END WHILE;

    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type must have 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id must have 1 to 255 characters'
        WHEN LOCATE(CHAR(0), wanted_type) > 0 OR LOCATE(CHAR(0), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP REPLACE(
             '~A(any|none|[0-9]{1,18})~z', '~', CHAR(92 USING ascii)) THEN
            'expected is invalid; use any, none or the last sequence number'
        WHEN depth > 514 THEN
            'JSON nests deeper than 512 levels'
        WHEN shape IS NULL OR shape NOT IN (CHAR(1), CHAR(2)) THEN
            'events is not valid JSON'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- Too deep for JSON_TABLE: each nested field value is replaced by its
    -- offset and length in `marked`, as {"":[7,90]} or [{"":[7,90]}].
    IF depth > 30 THEN
        SET marked = REGEXP_REPLACE(CAST(events AS BINARY), REPLACE(CONCAT(
            '("(?:[^"~~]++|~~.)*+")(*SKIP)(*FAIL)',
            '|:~s*+([[{](?:[^][{}"]++|(?1)|(?2))*+[]}])'), '~', CHAR(92)),
            CONCAT(':', CHAR(1, 92), '2', CHAR(1)));
        SET shape = '', place = 1;
        WHILE LOCATE(CHAR(1), marked, place) > 0 DO
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, SUBSTR(marked, place, byte_count));
            SET place = place + byte_count + 1;
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, REPLACE(
                IF(SUBSTR(marked, place, 1) = '{', '%', '[%]'), '%',
                CONCAT('{"":[', place, ',', byte_count, ']}')));
            SET place = place + byte_count + 1;
        END WHILE;
        SET events = CONCAT(shape, SUBSTR(marked, place));
    END IF;
    IF NOT JSON_VALID(events) OR JSON_TYPE(events) <> 'ARRAY' THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'events must be a JSON array of objects';
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    FOR i IN 1 .. OCTET_LENGTH(wanted_id) DO
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), i, 1)))
                    * 16777619) & 4294967295;
    END FOR;

    IF alone THEN
        -- With a snapshot, innodb_snapshot_isolation would fail the call
        -- whenever it has waited for another writer.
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

    FOR e IN (
        SELECT j.n, LEFT(j.element, 1) AS opening, j.payload,
               NULLIF(j.metadata, 'null') AS metadata,
               IF(LEFT(j.type, 1) = '"', j.type_text, NULL) AS type,
               IF(LEFT(j.id, 1) IN ('"', 'n'), j.id_text, j.id) AS id,
               IF(LEFT(j.time, 1) IN ('"', 'n'), j.time_text, j.time) AS time,
               COALESCE(NULLIF(j.revision, 'null'), '0') AS revision,
               JSON_LENGTH(j.element) - (j.type IS NOT NULL)
               - (j.payload IS NOT NULL) - (j.metadata IS NOT NULL)
               - (j.id IS NOT NULL) - (j.revision IS NOT NULL)
               - (j.time IS NOT NULL) AS other_fields
          FROM JSON_TABLE(events, '$[*]' COLUMNS (
                   n FOR ORDINALITY,
                   element JSON PATH '$',
                   type JSON PATH '$.type',
                   payload JSON PATH '$.payload',
                   metadata JSON PATH '$.metadata',
                   id JSON PATH '$.id',
                   revision JSON PATH '$.revision',
                   time JSON PATH '$.occurred_at',
                   type_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_nopad_bin PATH '$.type',
                   id_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.id',
                   time_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.occurred_at')) AS j
         LIMIT 18446744073709551615) -- overrides sql_select_limit
    DO
        -- The calendar repeats after 400 years. Computing near the year 2000
        -- avoids the server's errors at both ends of its range.
        SET its_time = NULL;
        IF e.time IS NOT NULL AND e.time REGEXP REPLACE(CONCAT(
               '~A[0-9]{4}-(0[1-9]|1[0-2])-[0-9]{2}[Tt~x20]([01][0-9]|2[0-3])',
               '(:[0-5][0-9]){2}([.][0-9]{1,9}0*)?',
               '([Zz]|[+-]([01][0-9]|2[0-3])(:?[0-5][0-9])?)~z'),
               '~', CHAR(92 USING ascii)) THEN
            SET given_year = LEFT(e.time, 4);
            SET its_time = CONCAT(
                2000 + given_year % 400, SUBSTR(e.time, 5, 4), '01 ',
                REGEXP_SUBSTR(SUBSTR(e.time, 12, 15), '^[0-9:.]++'));
            SET zone = REGEXP_SUBSTR(REPLACE(SUBSTR(e.time, 20), ':', ''),
                                     '[+-][0-9]++');
            SET zone = RPAD(zone, 5, '0');
            SET its_time = IF(
                SUBSTR(e.time, 9, 2) + 0 BETWEEN 1 AND DAY(LAST_DAY(its_time)),
                its_time + INTERVAL SUBSTR(e.time, 9, 2) - 1 DAY
                - INTERVAL zone DIV 100 * 60 + zone % 100 MINUTE, NULL);
            SET given_year = given_year DIV 400 * 400 + YEAR(its_time) - 2000;
            SET its_time = IF(given_year BETWEEN 0 AND 9999,
                CONCAT(LPAD(given_year, 4, '0'), SUBSTR(its_time, 5)), NULL);
        END IF;

        SET fault = CONCAT('event ', e.n, ': ', CASE
            WHEN e.opening <> '{' THEN 'it is not an object'
            WHEN COALESCE(CHAR_LENGTH(e.type), 0) NOT BETWEEN 1 AND 255
                 OR LOCATE(CHAR(0), e.type) > 0 THEN
                'type must have 1 to 255 characters and no NUL'
            WHEN e.payload IS NULL THEN 'payload is missing'
            WHEN LEFT(e.metadata, 1) <> '{' THEN 'metadata is not a JSON object'
            WHEN e.id IS NOT NULL AND (LENGTH(e.id) <> 36 OR e.id NOT REGEXP
                 '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}') THEN
                'id is not a UUID'
            WHEN e.revision REGEXP '[^0-9]' OR LENGTH(e.revision) > 10
                 OR e.revision + 0 > 2147483647 THEN
                'revision must be a whole number from 0 to 2147483647'
            WHEN e.time IS NOT NULL AND its_time IS NULL THEN
                CONCAT('occurred_at ', LEFT(e.time, 64),
                       ' is not a valid time like 2026-01-31T08:15:00Z')
            WHEN e.other_fields <> 0 THEN
                'the object has a duplicate or unknown field'
            END);
        IF fault IS NOT NULL THEN
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;

        SET its_id = LOWER(e.id), its_position = NULL,
            its_payload = e.payload, its_metadata = e.metadata;
        IF marked IS NOT NULL THEN
            SET its_metadata = SUBSTR(marked,
                REGEXP_SUBSTR(e.metadata, '[0-9]++'),
                REGEXP_SUBSTR(e.metadata, '(?<=,)[0-9]++'));
            IF LEFT(e.payload, 1) IN ('{', '[') THEN
                SET its_payload = SUBSTR(marked,
                    REGEXP_SUBSTR(e.payload, '[0-9]++'),
                    REGEXP_SUBSTR(e.payload, '(?<=,)[0-9]++'));
            END IF;
        END IF;

        IF its_id IS NULL THEN
            -- UUID version 7: milliseconds, then random digits.
            SET its_id = CONCAT(
                LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01',
                                             written_at) DIV 1000), 12, '0')),
                LEFT(MD5(CONCAT(UUID(), RAND())), 18));
            SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4),
                '-7', SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-',
                SUBSTR(its_id, 19, 12));
        ELSE
            -- MAX returns NULL for a new id, without a "no data" warning.
            SELECT MAX(s.global_position), MAX(s.sequence_no),
                   MAX(s.aggregate_type = wanted_type
                       AND s.aggregate_id = wanted_id AND s.event_type = e.type
                       AND s.event_revision = e.revision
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
                               e.type, CAST(e.revision AS SIGNED)), 256), 16)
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
            IF closable IS NULL AND (closed OR e.type = 'stream.Closed') THEN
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
            SET closed = e.type = 'stream.Closed';
            IF fresh = 0 AND CASE expected
                   WHEN 'any' THEN FALSE
                   WHEN 'none' THEN last_sequence IS NOT NULL
                   ELSE NOT (last_sequence <=> CAST(expected AS SIGNED)) END
            THEN
                SET fault = CONCAT(
                    'stream ', LEFT(wanted_type, 80), ' "', LEFT(wanted_id, 80),
                    '": expected ',
                    IF(expected = 'none', 'no event',
                       CONCAT('sequence number ', expected)), ', but ',
                    COALESCE(CONCAT('its last event has sequence number ',
                                    last_sequence), 'it has no event yet'),
                    '; reload the stream and try again');
                SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
            END IF;
            SET fresh = fresh + 1;
            SET its_sequence = COALESCE(last_sequence, -1) + fresh;
            INSERT INTO ${event_store_table}
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (its_id, wanted_id, wanted_type, its_sequence, e.type,
                    e.revision, its_payload, its_metadata,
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
    END FOR;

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
