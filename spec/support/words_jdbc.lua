-- The part of spec.support.words for H2 and HSQLDB.
local words = require "spec.support.words"

local function common()
  local jdbc = {
    intrusion = words.sqlite.intrusion,
    settings = "SELECT CURRENT_SCHEMA AS value FROM (VALUES (0))",
    lock_checkpoints = "",
    short_text = "VARCHAR(20)",
    defers_rules = false, ends_transactions = false, keeps_broken_json = true, keeps_broken_text = false,
    decimal_digits = 65,
    make_table = function(self, ...) return (words.sqlite.make_table(self, ...):gsub(" STRICT", "")) end,
  }

  function jdbc:trigger() self.skip "needs a trigger" end
  jdbc.intruder, jdbc.make_loss = jdbc.trigger, jdbc.trigger

  local TYPES = {
    key = "VARCHAR(510)", text = "VARCHAR(510)", enum = "VARCHAR(510)", integer = "BIGINT",
    double = "DOUBLE PRECISION", decimal = "DECIMAL(%d,%d)", boolean = "BOOLEAN", date = "DATE", time = "TIME(6)",
    timestamp = "TIMESTAMP(6)", uuid = "UUID", bytes = "VARBINARY(1000000000)", document = "VARCHAR(1000000000)",
  }

  function jdbc.type_name(_, kind, precision, scale)
    return (TYPES[kind]:gsub("%%d,%%d", ("%s,%s"):format(precision, scale)))
  end

  function jdbc:column_type(kind)
    return kind == "key_without_case" and "VARCHAR_IGNORECASE(510)" or self:type_name(kind)
  end

  function jdbc:columns(name)
    return self:query(([[
      SELECT lower(column_name) AS name, CASE
             WHEN data_type = 'UUID' THEN data_type
             WHEN character_maximum_length IS NOT NULL THEN replace(replace(data_type, 'CHARACTER VARYING', 'VARCHAR'),
                  'BINARY VARYING', 'VARBINARY') || '(' || character_maximum_length || ')'
             WHEN data_type IN ('NUMERIC', 'DECIMAL')
             THEN 'DECIMAL(' || numeric_precision || ',' || numeric_scale || ')'
             WHEN data_type LIKE 'TIME%%' THEN data_type || '(' || datetime_precision || ')' ELSE data_type END AS type
        FROM information_schema.columns WHERE table_schema = CURRENT_SCHEMA AND table_name = upper('%s')
       ORDER BY ordinal_position]]):format(name))
  end

  function jdbc.literal(_, kind, text)
    if kind == "boolean" then return ("(%s)"):format(({ ["0"] = "false", ["1"] = "true" })[text] or text) end
    if kind == "date" or kind == "time" or kind == "timestamp" then
      return kind .. " " .. words.mysql.literal(nil, kind, text)
    end
    return words.mysql.literal(nil, kind, text)
  end

  -- HSQLDB cannot convert text to UTF-8, so jdbc_session converts a text with this prefix.
  function jdbc.hex(_, column) return ("('as hex:' || %s)"):format(column) end

  function jdbc:count_to(n)
    return ("SELECT max(seq + 0) AS m FROM %s AS s"):format(self:series(1, n))
  end

  function jdbc:endless()
    local thousand = self:series(1, 1000)
    return ("SELECT max(a.seq + b.seq + c.seq + d.seq) AS m FROM %s AS a, %s AS b, %s AS c, %s AS d"):format(
      thousand, thousand, thousand, thousand)
  end
  return jdbc
end

local h2, hsqldb = common(), common()

h2.fresh_id, hsqldb.fresh_id = "CAST(RANDOM_UUID() AS VARCHAR(36))", "CAST(UUID() AS VARCHAR(36))"

function h2.series(_, first, last)
  return ("(SELECT x AS seq FROM SYSTEM_RANGE(%d, %d))"):format(first, last)
end

function hsqldb.series(_, first, last)
  return ("(SELECT seq FROM UNNEST(SEQUENCE_ARRAY(%d, %d, 1)) AS numbers (seq))"):format(first, last)
end

function h2:indexes(name)
  return self:query(([[
    SELECT lower(index_name) AS name, index_type_name <> 'INDEX' AS is_unique FROM information_schema.indexes
     WHERE table_schema = CURRENT_SCHEMA AND table_name = upper('%s') AND index_type_name <> 'PRIMARY KEY'
     ORDER BY 1]]):format(name))
end

function hsqldb:indexes(name)
  return self:query(([[
    SELECT DISTINCT lower(index_name) AS name, NOT non_unique AS is_unique FROM information_schema.system_indexinfo
     WHERE table_schem = CURRENT_SCHEMA AND table_name = upper('%s') AND index_name NOT LIKE 'SYS%%PK%%'
     ORDER BY 1]]):format(name))
end

return { h2 = h2, hsqldb = hsqldb }
