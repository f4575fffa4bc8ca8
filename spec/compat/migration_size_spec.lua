-- The memory of a migration does not grow with the converted rows, and its work does not grow with the events.
-- Tags: #wide
local bulk = require "spec.compat.bulk"
local folder = require "spec.support.folder"
local rows_read = require "spec.support.rows_read"
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  local app

  before_each(function() app = scenario.load(database, 7) end)
  after_each(function() app:close() end)

  it("the migration of a million jobs stays under 96 MiB, and shows its progress #slow", function()
    bulk.jobs(app, 1e6)
    local result = app:exec("/usr/bin/time", "-f", "%M", "-o", "peak", folder.program, "schema", "upgrade",
      { timeout = 1800 })
    assert.equal(0, result.code, result.err)
    assert.equal(1e6, bulk.converted_jobs(app))
    assert.matches("rows so far", result.err)
    local quarantine = app:exec("ldd", folder.program).out:find "asan" and 400 or 0
    assert.is_true(tonumber(app:read "peak") < (96 + quarantine) * 1024, app:read "peak" .. " KiB")
  end)

  if database.name == "sqlite" then return end -- it counts no rows, and its backup reads them all

  it("the migration scans no table of events", function()
    bulk.events(app, 20000)
    rows_read.analyze(app)
    local read = rows_read.during(app, function() app:ok("schema", "upgrade") end)
    assert.is_true(read.moontide_jobs > 0)
    for name, rows in pairs(read) do assert.is_true(rows < 10000, ("%d rows of %s"):format(rows, name)) end
  end)

  it("the migration reads each job a few times, and not once for each page", function()
    bulk.jobs(app, 40000)
    rows_read.analyze(app)
    local read = rows_read.during(app, function() app:ok("schema", "upgrade") end)
    for name, rows in pairs(read) do assert.is_true(rows < 15 * 40000, ("%d rows of %s"):format(rows, name)) end
  end)
end)
