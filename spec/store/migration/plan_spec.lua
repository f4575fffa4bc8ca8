-- The migration locks the earlier release out, so `plan` and a start judge the scripts before it.
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  local app

  after_each(function() app:close() end)

  local function edit(file, old, new)
    local text, count = process.read_file(app:file(file)):gsub(old, new)
    assert(count > 0, old)
    app:write(file, text)
  end

  local function findings()
    local answer = scenario.ask(app, "plan")
    return assert(answer.output[1].changes, answer.output[1].error and answer.output[1].error.message), answer.code
  end

  local function lines(list)
    local texts = {}
    for i, f in ipairs(list) do texts[i] = ("%s %s %s %s"):format(f.change, f.start, f.reload, f.message) end
    return table.concat(texts, "\n")
  end

  -- Returns the findings' words, which must be the same before and after the migration.
  local function compare()
    local shape = app.db:shape()
    local before, code = findings()
    assert.same(shape, app.db:shape())
    local first = table.remove(before, 1)
    assert.same({ "migration", "allow" }, { first.change, first.start })
    -- Before 0.3.0, there is no table of contracts to compare with.
    for i = #before, 1, -1 do
      if app.version < 3 and before[i].message:upper():find "EVENT_CONTRACTS" then table.remove(before, i) end
    end
    app:ok("schema", "upgrade")
    local after, later_code = findings()
    assert.equal(lines(after), lines(before))
    assert.equal(later_code, code)
    local words = {}
    for _, finding in ipairs(before) do words[finding.change .. " " .. tostring(finding.name)] = true end
    return words
  end

  for _, version in ipairs(scenario.VERSIONS) do
    it(("plan has the same findings before and after the migration of dump %d"):format(version), function()
      app = scenario.load(database, version)
      compare()
    end)
  end

  it("plan compares changed scripts with the old fingerprints, former names and revisions", function()
    app = scenario.load(database, 7)
    edit("handlers/changes.lua", '"rebuilt" { key = m.by "euros",', '"rebuilt" {')
    edit("handlers/changes.lua", '"recoded" { on = { %["note.Written"%] = double', '"recoded" { on = { Other = count')
    edit("handlers/changes.lua", '"new%-name" { renamed_from = "old%-name",', '"old-name" {')
    edit("handlers/changes.lua", "revision = 1,%s*upcast = [^\n]*", "")
    local words = compare()
    assert.truthy(words["side-by-side rebuilt"])
    assert.truthy(words["state toll"])
  end)

  it("a start that its plan refuses leaves the database to the earlier release", function()
    app = scenario.load(database, 7)
    local shape = app.db:shape()
    edit("handlers/changes.lua", '"new%-name" { renamed_from = "old%-name",', '"old-name" {')
    assert.matches("was not migrated.*%[plan/old%-rows%]", app:fails(78, "run", "--until-idle"))
    assert.same(shape, app.db:shape())
    assert.equal("2", app.db:value "SELECT version FROM MOONTIDE_SCHEMA")
  end)

  it("plan names the steps for schema.create = false", function()
    app = scenario.load(database, 7)
    local result = app:expect(3, "plan", { env = { MOONTIDE_SCHEMA_CREATE = "false" } })
    assert.matches("%[plan/migration%].*schema print.*schema upgrade", result.out)
  end)
end)
