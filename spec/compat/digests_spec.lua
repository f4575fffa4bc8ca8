-- The stored digests of functions stay valid. Each file of digests/ has the values that its release stored.
--
-- The projection "values" reads a declaration, a type and standard libraries. If one of them gains a member, hide that
-- member in lua/moontide/declare_builtins.lua.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local FOLDER = "spec/compat/digests/"
local SCRIPT = process.read_file(FOLDER .. "app.lua")

-- Each place has a table, the name of a row, a value and a condition.
local PLACES = {
  fingerprint = { "CONSUMERS", "consumer_name",
    "sources_digest || ',' || key_digest || ',' || shape_digest || ',' || code_digest", "key_digest IS NOT NULL" },
  manifest = { "MOONTIDE_STATE", "name || '.' || state_key", "value",
    "kind = 'manifest' AND state_key IN ('version', 'key', 'inputs', 'facts')" },
  tag = { "MOONTIDE_TAG_RULES", "tag_name", "paths", "event_type <> ''" },
}

local ADDED_IN_6 = {
  manifest = { "MOONTIDE_STATE", "name || '.' || state_key", "value",
    "kind = 'manifest' AND state_key = 'scope'" },
}

describe("a program whose functions read the whole module", function()
  local app

  local function run() return app:expect(0, "run", "--until-idle") end
  local function place(id)
    app:append { { type = "Placed", aggregate_id = id, revision = 1, payload = '{"day":"2020-01-01"}',
      occurred_at = "2020-01-01T12:00:00Z" } }
  end
  local function recorded(version) return process.read_file(FOLDER .. version .. ".txt") end
  -- Since 0.8.0, a fingerprint has another digest of the code. stored_data_spec.lua continues with the former one.
  local function without_code(text) return (text:gsub(",1%.[%w_-]+", "")) end
  local function line_of(text, start) return assert(text:match(start .. " [^\n]+")) end

  local function stored(places)
    local lines = {}
    for word, p in pairs(places or PLACES) do
      local sql = ("SELECT %s AS name, %s AS value FROM %s WHERE %s"):format(p[2], p[3], p[1], p[4])
      for _, row in ipairs(app.db:query(sql)) do
        lines[#lines + 1] = ("%s %s %s\n"):format(word, row.name, row.value)
      end
    end
    table.sort(lines)
    return table.concat(lines)
  end

  local function restore(text)
    for word, name, value in text:gmatch "(%S+) (%S+) ([^\n]*)" do
      local p = PLACES[word]
      local change = ("%s = '%s'"):format(p[3], value)
      if word == "fingerprint" then -- as the migration leaves it
        change = ("key_digest = '%s', old_digests = TRUE"):format(value:match ",([^,]+)")
      end
      app.db:execute(("UPDATE %s SET %s WHERE %s = '%s' AND %s"):format(p[1], change, p[2], name, p[4]))
    end
  end

  local function forget_releases()
    app.db:execute "DELETE FROM MOONTIDE_RELEASES"
    app.db:execute "DELETE FROM MOONTIDE_STATE WHERE state_key LIKE 'declared by%'"
  end

  local function restore_version_4()
    forget_releases()
    app.db:execute "DELETE FROM MOONTIDE_STATE WHERE state_key IN ('inputs', 'facts')"
    restore(recorded "0.4.0")
    assert.equal(without_code(recorded "0.4.0"), without_code(stored()))
  end

  local function continues()
    place "O-2"
    assert.not_matches("warn", run().err:lower())
    assert.equal(2, app:json("read", "days", "2020-01-01")[1].state.n)
  end

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = "app = { rate = 7 }",
      handlers = { ["app.lua"] = SCRIPT } }
    run()
    place "O-1"
    run()
  end)
  after_each(function() app:close() end)

  for version, places in pairs { ["0.5.0"] = PLACES, ["0.6.0"] = ADDED_IN_6 } do
    it("stores the digests of " .. version, function()
      assert.equal(without_code(recorded(version)), without_code(stored(places)))
    end)
  end

  it("stores the code digests of 0.8.0, because others would start rebuilds", function()
    assert.equal(recorded "0.8.0", stored { fingerprint = PLACES.fingerprint })
  end)

  it("continues with the digests of 0.4.0, and replaces all but those of tags", function()
    restore_version_4()
    assert.is_true(app:json("plan").deployable)
    run()
    continues()
    assert.equal(line_of(recorded "0.8.0", "fingerprint days"), line_of(stored(), "fingerprint days"))
    assert.equal(line_of(recorded "0.4.0", "tag day"), line_of(stored(), "tag day")) -- archives have sealed it
  end)

  it("resumes a projection that 0.5.0 has halted because of its earlier digest", function()
    forget_releases()
    restore(line_of(recorded "0.4.0", "fingerprint days"))
    app.db:execute [[UPDATE CONSUMERS SET state = 'HALTED', halt_reason = 'DECLARATION_CHANGED'
      WHERE consumer_name = 'days']]
    continues()
    assert.equal(without_code(recorded "0.5.0"), without_code(stored()))
  end)

  for version, prepare in pairs { ["0.4.0"] = restore_version_4, ["0.5.0"] = forget_releases } do
    it("notices a changed constant or setting after " .. version, function()
      prepare()
      for _, edit in ipairs { { "Asia/Tokyo", 7 }, { "UTC", 8 } } do
        app:write("handlers/app.lua", (SCRIPT:gsub("UTC", edit[1])))
        app:configure(("app = { rate = %d }"):format(edit[2]))
        local plan = app:ok "plan"
        for _, finding in ipairs { "'days' [^\n]*its key", "key%-code [^\n]*'daily'", "tag %(rebuild" } do
          assert.matches(finding, plan)
        end
      end
    end)
  end
end)
