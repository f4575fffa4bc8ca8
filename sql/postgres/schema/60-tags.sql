-- changeset attributes: splitStatements:false stripComments:false runOnChange:true
-- The events of each tag. A tag is stored as a keyed digest of its name and
-- value. One that starts with ? lists the events that a rule must still index.
CREATE TABLE IF NOT EXISTS ${event_tags_table} (
    tag             VARCHAR(255) COLLATE "C" NOT NULL,
    global_position BIGINT NOT NULL,
    PRIMARY KEY (tag, global_position)
);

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

-- Locks the tags of new events and, given their positions, indexes them.
--
-- Advisory lock 1 keeps the rules unchanged. Lock 2 excludes all decisions
-- while an event is written whose tags only the scripts can compute.
CREATE OR REPLACE FUNCTION ${event_tags_table}_add(
    types text[], revisions bigint[], payloads json[], positions bigint[]
) RETURNS void
LANGUAGE plpgsql
SET enable_seqscan = off
SET jit = off
SET plan_cache_mode = force_generic_plan
AS $add$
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

    -- Strings, booleans and plain integers are hashed here. Any other value,
    -- and JSON that the server cannot take apart, is left to the scripts.
    -- A rule is parsed once per revision, and has no `name` if it lacks that
    -- revision. OFFSET 0 keeps the planner from computing a value once per use.
    WITH members AS MATERIALIZED (
        SELECT k.type, k.revision, r.tag_name, r.pending_tag, m.name
          FROM (SELECT DISTINCT type, coalesce(revision, 0) AS revision
                  FROM unnest(types, revisions) AS e (type, revision)) AS k
          JOIN ${tag_rules_table} AS r ON r.event_type = k.type COLLATE "C",
               LATERAL (SELECT r.paths::json -> k.revision::text) AS p (list),
               json_array_elements_text(CASE WHEN json_typeof(p.list) = 'array'
                   THEN p.list ELSE '[null]' END) AS m (name))
    SELECT array_agg(t.tag), array_agg(t.place), min(t.place),
           bool_or(starts_with(t.tag, '?'))
      INTO tags, places, lowest, pending
      FROM (SELECT positions[e.n] AS place,
                   CASE WHEN json_typeof(v.value) IN ('string', 'boolean')
                          OR v.value::text ~ '^(0|-?[1-9][0-9]{0,17})$'
                        THEN left(encode(sha256(convert_to(secret || m.tag_name
                             || '=' || (v.value #>> '{}'), 'UTF8')), 'hex'), 32)
                        ELSE m.pending_tag END COLLATE "C" AS tag
              FROM unnest(types, revisions, payloads)
                   WITH ORDINALITY AS e (type, revision, payload, n)
              JOIN members AS m
                ON m.type = e.type AND m.revision = coalesce(e.revision, 0)
             CROSS JOIN LATERAL (
                   SELECT CASE WHEN m.name IS NULL
                            OR strpos(e.payload::text, chr(92) || 'u0000') > 0
                          THEN '{}' ELSE e.payload -> m.name END
                   OFFSET 0) AS f (value)
             CROSS JOIN LATERAL (
                   SELECT f.value WHERE json_typeof(f.value) <> 'array'
                    UNION ALL
                   SELECT json_array_elements(f.value)
                    WHERE json_typeof(f.value) = 'array') AS v (value)
             WHERE json_typeof(v.value) <> 'null' OFFSET 0) AS t;
    IF tags IS NULL THEN
        RETURN;
    END IF;

    IF pending THEN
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
