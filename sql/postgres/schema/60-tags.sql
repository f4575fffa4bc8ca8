-- changeset attributes: splitStatements:false stripComments:false runOnChange:true
-- The events of each tag. A tag is stored as a keyed digest of its name and
-- value. One that starts with ? lists the events that a rule must still index.
CREATE TABLE IF NOT EXISTS ${event_tags_table} (
    tag             VARCHAR(255) COLLATE "C" NOT NULL,
    global_position BIGINT NOT NULL,
    PRIMARY KEY (tag, global_position)
);

-- When this script runs again, its table locks must not deadlock with appends
-- and decisions. They all hold this lock in shared mode.
DO $wait$
BEGIN
    PERFORM pg_advisory_xact_lock(to_regclass('${tag_rules_table}')::oid::integer, 1);
END
$wait$;

-- A hash index has no order, so the planner never scans it in place of the
-- primary key.
CREATE INDEX IF NOT EXISTS idx_${event_tags_table}_pos
    ON ${event_tags_table} USING hash (global_position);

-- One rule per event type and tag name. paths is a JSON object with the tagged
-- members of each revision. The events up to indexed_to are indexed, and those
-- up to backfill_to are older than the rule. The row with an empty event type
-- has the key of the digests in paths.
CREATE TABLE IF NOT EXISTS ${tag_rules_table} (
    event_type  VARCHAR(255) COLLATE "C" NOT NULL,
    tag_name    VARCHAR(255) COLLATE "C" NOT NULL,
    revision    BIGINT NOT NULL,
    paths       TEXT NOT NULL,
    pending_tag VARCHAR(255) COLLATE "C" NOT NULL,
    indexed_to  BIGINT NOT NULL,
    backfill_to BIGINT NOT NULL,
    PRIMARY KEY (event_type, tag_name)
);

-- Appends and decisions lock the rows of their tags. decided is the last
-- position that a decision on the tag has read or written.
CREATE TABLE IF NOT EXISTS ${tag_heads_table} (
    tag     VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    decided BIGINT NOT NULL
);

CREATE INDEX IF NOT EXISTS idx_${tag_heads_table}_decided
    ON ${tag_heads_table} (decided) WHERE decided > 0;

-- The canonical text of a value, as in host/base/canonical.c, or NULL if it is
-- not of that kind.
CREATE OR REPLACE FUNCTION ${event_tags_table}_canonical(kind text, value text)
RETURNS text
LANGUAGE plpgsql IMMUTABLE STRICT
AS $canonical$
DECLARE
    clock CONSTANT text := '(?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]';
    part  text[];
    day   date;
    utc   timestamp;
BEGIN
    IF kind = 'uuid' THEN
        RETURN CASE WHEN value ~ '^[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}$'
                    THEN lower(value COLLATE "C") END;
    ELSIF kind = 'time' THEN
        RETURN CASE WHEN value ~ ('^' || clock || '(?:[.][0-9]{1,9})?$')
                    THEN left(value, 8) || rtrim(rtrim(substr(value, 9, 7), '0'), '.') END;
    ELSIF kind = 'decimal' AND value ~ '^[+-]?[0-9]+(?:[.][0-9]+)?$' THEN
        part := ARRAY[ltrim(split_part(value, '.', 1), '+-0'),
                      rtrim(split_part(value, '.', 2), '0')];
        RETURN CASE WHEN part[1] || part[2] = '' THEN '0'
                    WHEN length(part[1] || part[2]) <= 65
                    THEN CASE WHEN left(value, 1) = '-' THEN '-' ELSE '' END
                         || coalesce(nullif(part[1], ''), '0')
                         || rtrim('.' || part[2], '.') END;
    ELSIF kind <> 'timestamp' OR value !~ (
              '^[0-9]{4}-(?:0[1-9]|1[0-2])-[0-3][0-9][Tt ]' || clock
              || '(?:[.][0-9]{1,9}0*)?(?:[Zz]|[+-](?:[01][0-9]|2[0-3])(?::?[0-5][0-9])?)$')
    THEN
        RETURN NULL;
    END IF;
    -- The server has no year 0, and the calendar repeats after 400 years.
    day := make_date(left(value, 4)::integer + 400, substr(value, 6, 2)::integer, 1)
           + (substr(value, 9, 2)::integer - 1);
    part[1] := ltrim(substr(value, 20), '.0123456789'); -- the offset
    part[2] := substr(left(value, -length(part[1])), 21); -- the fraction
    part[3] := rpad(replace(substr(part[1], 2), ':', ''), 4, '0');
    utc := day + substr(value, 12, 8)::time
           + make_interval(0, 0, 0, 0, left(part[3], 2)::integer, right(part[3], 2)::integer)
             * CASE WHEN left(part[1], 1) = '-' THEN 1 ELSE -1 END;
    RETURN CASE WHEN extract(day FROM day) = substr(value, 9, 2)::integer
                 AND extract(year FROM utc) BETWEEN 400 AND 10399
                THEN lpad((extract(year FROM utc)::integer - 400)::text, 4, '0')
                     || to_char(utc, '-MM-DD"T"HH24:MI:SS.') || rpad(part[2], 6, '0') || 'Z'
           END;
END
$canonical$;

-- The values at a path below the top level of an object. The path continues in
-- each item of an array, and a dot is either part of a name or the end of one.
CREATE OR REPLACE FUNCTION ${event_tags_table}_nested(payload json, path text)
RETURNS SETOF json
LANGUAGE plpgsql IMMUTABLE STRICT ROWS 1
AS $nested$
DECLARE
    places json[] := ARRAY[payload];
    rests  text[] := ARRAY[path];
    names  text[];
    inner_value json;
    n      integer := 0;
BEGIN
    WHILE n < cardinality(places) LOOP
        n := n + 1;
        IF json_typeof(places[n]) = 'array' AND n > 1 THEN
            FOR inner_value IN SELECT json_array_elements(places[n]) LOOP
                places := array_append(places, inner_value);
                rests := array_append(rests, rests[n]);
            END LOOP;
        ELSIF json_typeof(places[n]) = 'object' THEN
            IF n > 1 THEN
                RETURN NEXT places[n] -> rests[n];
            END IF;
            names := string_to_array(rests[n], '.');
            FOR dot IN 1 .. cardinality(names) - 1 LOOP
                places := array_append(places,
                                       places[n] -> array_to_string(names[:dot], '.'));
                rests := array_append(rests, array_to_string(names[dot + 1:], '.'));
            END LOOP;
        END IF;
    END LOOP;
END
$nested$;

-- Locks the tags of new events and, given their positions, indexes them.
--
-- Advisory lock 1 keeps the rules unchanged. Lock 2 excludes all decisions
-- while an event is written whose tags only the scripts can compute.
--
-- After a change, raise the version here and in schema_tags_state.sql.
CREATE OR REPLACE FUNCTION ${event_tags_table}_add(
    types text[], revisions bigint[], payloads json[], positions bigint[]
) RETURNS void
LANGUAGE plpgsql
SET enable_seqscan = off
SET jit = off
SET plan_cache_mode = force_generic_plan
AS $add$
-- moontide routine version 2
DECLARE
    locks   CONSTANT integer := '${tag_rules_table}'::regclass::oid::integer;
    secret  text;
    tags    text[];
    places  bigint[];
    lowest  bigint;
    pending boolean;
BEGIN
    PERFORM pg_advisory_xact_lock_shared(locks, 1);
    -- This fails if the rules have changed since the caller's snapshot.
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        PERFORM FROM ${tag_heads_table} AS h WHERE h.tag = '' FOR SHARE;
        IF NOT FOUND THEN
            RAISE EXCEPTION 'tags were declared after this transaction began; '
                'retry the transaction' USING ERRCODE = '40001';
        END IF;
    END IF;
    SELECT r.paths INTO secret FROM ${tag_rules_table} AS r
     WHERE r.event_type = '';

    -- Strings, booleans and integers are hashed here. Any other value, and JSON
    -- that the server cannot take apart, is left to the scripts. The forms of
    -- rules are those of host/model/event_types.h.
    -- A rule is parsed once per revision, and has no `name` if it lacks that
    -- revision. OFFSET 0 keeps the planner from computing a value once per use.
    WITH members AS MATERIALIZED (
        SELECT k.type, k.revision, r.pending_tag, m.name, p.implicit,
               CASE WHEN p.implicit THEN r.tag_name
                    ELSE split_part(r.tag_name, ':', 1) END AS tag_name,
               CASE WHEN p.implicit THEN ''
                    ELSE split_part(r.tag_name, ':', 2) END AS form
          FROM (SELECT DISTINCT type, coalesce(revision, 0) AS revision
                  FROM unnest(types, revisions) AS e (type, revision)) AS k
          JOIN ${tag_rules_table} AS r ON r.event_type = k.type COLLATE "C",
               LATERAL (SELECT coalesce(d.paths -> 'members', d.paths),
                               starts_with(r.tag_name, '$')
                          FROM (SELECT r.paths::json -> k.revision::text
                                OFFSET 0) AS d (paths)) AS p (list, implicit),
               json_array_elements_text(CASE
                   WHEN json_typeof(p.list) IS DISTINCT FROM 'array' THEN '[null]'
                   WHEN r.tag_name = '$' || k.type COLLATE "C" THEN '[""]'
                   ELSE p.list END) AS m (name))
    SELECT array_agg(t.tag), array_agg(t.place), min(t.place),
           bool_or(starts_with(t.tag, '?'))
      INTO tags, places, lowest, pending
      FROM (SELECT positions[e.n] AS place,
                   CASE WHEN json_typeof(v.value) IN ('string', 'boolean')
                          OR v.value::text ~ '^(0|-?[1-9][0-9]*)$'
                        THEN left(encode(sha256(convert_to(secret || m.tag_name
                             || '=' || CASE WHEN m.form IN ('', 'nested')
                                 THEN v.value #>> '{}'
                                 ELSE ${event_tags_table}_canonical(
                                          m.form, v.value #>> '{}') END,
                             'UTF8')), 'hex'), 32)
                        ELSE m.pending_tag END COLLATE "C" AS tag
              FROM unnest(types, revisions, payloads)
                   WITH ORDINALITY AS e (type, revision, payload, n)
              JOIN members AS m
                ON m.type = e.type AND m.revision = coalesce(e.revision, 0)
             CROSS JOIN LATERAL (
                   SELECT m.name IS NOT NULL AND (m.implicit
                          OR strpos(e.payload::text, chr(92) || 'u0000') = 0)
                   OFFSET 0) AS r (readable)
             CROSS JOIN LATERAL (
                   SELECT CASE WHEN NOT r.readable THEN '{}'
                               WHEN m.implicit THEN '""'
                               ELSE e.payload -> m.name END
                    UNION ALL
                   SELECT ${event_tags_table}_nested(e.payload, m.name)
                    WHERE r.readable AND m.form <> '' AND strpos(m.name, '.') > 0
                   OFFSET 0) AS f (value)
             CROSS JOIN LATERAL (
                   SELECT f.value WHERE json_typeof(f.value) <> 'array'
                    UNION ALL
                   SELECT json_array_elements(f.value)
                    WHERE json_typeof(f.value) = 'array') AS v (value)
             WHERE json_typeof(v.value) <> 'null' OFFSET 0) AS t
     WHERE t.tag IS NOT NULL;
    IF tags IS NULL THEN
        RETURN;
    END IF;

    -- A decision holds lock 2 in shared mode, so two that waited would deadlock.
    IF pending AND current_setting('moontide.deciding', true) = 'on' THEN
        IF NOT pg_try_advisory_xact_lock(locks, 2) THEN
            RAISE EXCEPTION 'the decision must be repeated alone' USING ERRCODE = '40001';
        END IF;
    ELSIF pending THEN
        PERFORM pg_advisory_xact_lock(locks, 2);
    END IF;
    -- This locks every head. FOUND stays false if they all exist and no decision
    -- lies after an event, which spares most appends the check below.
    INSERT INTO ${tag_heads_table} AS h (tag, decided)
    SELECT DISTINCT t COLLATE "C", 0 FROM unnest(tags) AS t
     WHERE left(t, 1) <> '?' ORDER BY 1
        ON CONFLICT (tag) DO UPDATE SET decided = h.decided
     WHERE h.decided > lowest;
    IF positions IS NULL THEN
        RETURN;
    END IF;

    -- A writer that drew its positions before it had the locks must not put an
    -- event before a decision that has not seen the event.
    IF FOUND OR pending THEN
        PERFORM FROM unnest(tags, places) AS t (tag, place)
          WHERE t.place < CASE WHEN left(t.tag, 1) = '?'
                THEN (SELECT max(h.decided) FROM ${tag_heads_table} AS h
                       WHERE h.decided > 0)
                ELSE (SELECT h.decided FROM ${tag_heads_table} AS h
                       WHERE h.tag = t.tag COLLATE "C") END;
        IF FOUND THEN
            RAISE EXCEPTION 'a decision on the same tag was faster; retry the '
                'transaction' USING ERRCODE = '40001';
        END IF;
    END IF;
    INSERT INTO ${event_tags_table} (tag, global_position)
    SELECT * FROM unnest(tags, places) ON CONFLICT DO NOTHING;
END
$add$;

-- The trigger of each event table. It runs as its owner, so writers need no
-- privileges on the tables above.
CREATE OR REPLACE FUNCTION ${event_tags_table}_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
AS $guard$
BEGIN
    -- `moontide archive --restore` indexes its events itself.
    IF current_setting('moontide.restoring', true) = 'on' THEN
        RETURN NULL;
    END IF;
    -- A subscription or a restored dump brings its own copy of the index.
    IF current_setting('session_replication_role') = 'replica' THEN
        IF EXISTS (SELECT FROM pg_catalog.pg_stat_subscription WHERE pid = pg_backend_pid())
           OR EXISTS (SELECT FROM new_events JOIN ${event_tags_table} USING (global_position))
           OR NOT EXISTS (SELECT FROM ${tag_rules_table})
        THEN
            RETURN NULL;
        END IF;
    END IF;
    PERFORM ${event_tags_table}_add(
                array_agg(e.event_type::text),
                array_agg(e.event_revision::bigint),
                array_agg(e.payload::json), array_agg(e.global_position::bigint))
       FROM new_events AS e;
    RETURN NULL;
END
$guard$;

-- Writers call this before they draw positions. moontide_append finds it by the
-- name of the trigger's function.
CREATE OR REPLACE FUNCTION ${event_tags_table}_guard(
    types text[], revisions bigint[], payloads json[]
) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER
AS $lock$
BEGIN
    PERFORM ${event_tags_table}_add(types, revisions, payloads, NULL);
END
$lock$;

-- Makes the trigger fire under session_replication_role = replica too. A later
-- ENABLE TRIGGER undoes that, which the comment lets tag_trigger_read notice.
CREATE OR REPLACE FUNCTION ${event_tags_table}_always(store regclass) RETURNS void
LANGUAGE plpgsql
AS $always$
BEGIN
    IF (SELECT pg_has_role(relowner, 'USAGE') FROM pg_catalog.pg_class WHERE oid = store) THEN
        EXECUTE format('ALTER TABLE %s ENABLE ALWAYS TRIGGER moontide_tags', store);
        EXECUTE format('COMMENT ON TRIGGER moontide_tags ON %s IS %L', store, 'always enabled');
    END IF;
END
$always$;

DO $upgrade$
BEGIN
    PERFORM ${event_tags_table}_always(tgrelid) FROM pg_catalog.pg_trigger
      WHERE tgfoid = '${event_tags_table}_guard()'::regprocedure AND tgname = 'moontide_tags'
        AND tgenabled = 'O' AND obj_description(oid, 'pg_trigger') IS NULL;
END
$upgrade$;

-- Creates or drops the trigger, for a host that may change the rules but does
-- not own the event table. An application without tags has no trigger.
CREATE OR REPLACE FUNCTION ${event_tags_table}_watch(
    store regclass, wanted boolean
) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER
AS $watch$
DECLARE
    caller CONSTANT name := coalesce(nullif(current_setting('role'), 'none'),
                                     session_user);
BEGIN
    IF NOT has_table_privilege(caller, '${tag_rules_table}', 'INSERT')
       OR NOT has_column_privilege(caller, store, 'global_position', 'SELECT')
    THEN
        RAISE EXCEPTION 'permission denied to change the tags of %', store
            USING ERRCODE = '42501';
    END IF;
    IF wanted THEN
        EXECUTE format('CREATE TRIGGER moontide_tags AFTER INSERT ON %s '
            'REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT '
            'EXECUTE FUNCTION ${event_tags_table}_guard()', store);
        PERFORM ${event_tags_table}_always(store);
    ELSE
        EXECUTE format('DROP TRIGGER moontide_tags ON %s', store);
    END IF;
END
$watch$;

-- Functions that run as their owner must not use the caller's search path.
DO $path$
DECLARE
    routine text;
BEGIN
    FOREACH routine IN ARRAY ARRAY['guard()', 'guard(text[], bigint[], json[])',
                                   'watch(regclass, boolean)'] LOOP
        EXECUTE 'ALTER FUNCTION ${event_tags_table}_' || routine
            || ' SET search_path = ' || (SELECT string_agg(quote_ident(s), ', ')
                   FROM unnest(current_schemas(false)) AS s) || ', pg_temp';
    END LOOP;
END
$path$;
