-- `moontide deploy`, `rollback` and `releases`.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local fleet = require "spec.support.fleet"
local json = require("moontide").json

---@param fields string
---@return string
local function projection(fields)
  return ([[return m.projection "c" { table = "totals", on_change = "continue", fields = { %s },
    on = { Paid = function(s) s.n = (s.n or 0) + 1 end } }]]):format(fields)
end

dialect.each(function(database)
  local f, app

  before_each(function()
    f = fleet.new(database)
    app = f.app
  end)
  after_each(function() f:close() end)

  --- Deploys a listener for each word, and returns the digests.
  ---@param ... string
  ---@return string ...
  local function deploy(...)
    local digests = {}
    for i, word in ipairs { ... } do
      f:write("files", fleet.writing(word))
      digests[i] = app:json(fleet.on("files", "deploy")).release
    end
    return unpack(digests)
  end

  describe("moontide deploy", function()
    it("creates the schema of an empty database, and runs no handler", function()
      f:write("files", fleet.writing "a")
      local out = f:ok("files", "deploy")
      assert.matches("listener 'c' is new", out, 1, true)
      assert.matches("is current (deployment 1): handlers/c.lua added", out, 1, true)
      assert.matches("no host runs it yet", out, 1, true)
      f:append "Paid"
      deploy "b"
      assert.equal(0, app:count "seen")
    end)

    it("changes nothing when it is repeated", function()
      deploy "a"
      assert.matches("is already current (deployment 1): nothing changed", f:ok("files", "deploy"), 1, true)
      assert.equal(1, f:deployments())
    end)

    it("leaves the release alone if the scripts do not load", function()
      deploy "a"
      f:write("files", "return (")
      assert.matches("handlers/c.lua:", f:fails(78, "files", "deploy"), 1, true)
      assert.equal(1, f:deployments())
    end)

    it("prints the findings of a refusal, and passes them with --accept", function()
      f:write("files", projection "n = m.types.integer(), gone = m.types.text { optional = true }")
      f:append "Paid"
      f:ok("files", "run", "--until-idle")
      f:write("files", projection "n = m.types.integer()")
      local refused = app:expect(3, fleet.on("files", "deploy", "--json"))
      local report = json.decode(refused.out)
      assert.is_false(report.deployed)
      assert.equal("declaration", report.plan[1].change)
      assert.equal(1, f:deployments())
      assert.is_true(app:json(fleet.on("files", "deploy", "--accept")).changed)
      f:append "Paid"
      f:ok("files", "run", "--until-idle")
      assert.equal(40, f:number "SELECT sum(n) FROM totals")
    end)

    it("returns when every host runs the release #wide", function()
      f:start("one", fleet.writing "a")
      f:start("two", fleet.writing "a")
      f:write("files", fleet.writing "b")
      local report = app:json(fleet.on("files", "deploy"))
      assert.equal(0, app:count("MOONTIDE_WORKERS WHERE deployment_no <> " .. report.deployment))
      assert.same({ "runs", "runs" }, { report.hosts[1].state, report.hosts[2].state })
      f:append "Paid"
      f:await_seen("b", 20)
    end)

    it("names a host that has stopped responding, and does not await its lease #wide", function()
      f:configure "10m"
      f:start("one", fleet.writing "a")
      await.frozen(f.hosts.one, app.db)
      f:write("files", fleet.writing "b")
      local result = app:expect(0, fleet.on("files", "deploy"))
      assert.matches("warning: the host on .* sends no heartbeats", result.err)
      assert.matches("no host runs it yet", result.out, 1, true)
    end)
  end)

  describe("moontide rollback", function()
    it("needs no files, and goes further back each time", function()
      local a, b = deploy("a", "b", "c")
      assert.equal(b, app:json "rollback".release)
      assert.equal(a, app:json "rollback".release)
      assert.matches("no release is earlier", app:fails(3, "rollback"), 1, true)
      f:append "Paid"
      f:ok("files", "run", "--until-idle")
      assert.equal(20, f:seen "a")
    end)

    it("does not return to a release that an earlier rollback has undone", function()
      local a, b = deploy("a", "b", "c")
      app:ok "rollback"
      deploy "d"
      assert.equal(b, app:json "rollback".release)
      assert.equal(a, app:json "rollback".release)
    end)

    it("takes a deployment's number or the beginning of a digest", function()
      local a, _, c = deploy("a", "b", "c")
      assert.equal(a, app:json("rollback", "1").release)
      assert.equal(c, app:json("rollback", c:sub(1, 8)).release)
      assert.equal(5, f:deployments())
    end)

    it("says how to name a release", function()
      deploy "a"
      for _, name in ipairs { "7", "-abcdefg", "--Abcdef", "" } do
        assert.matches(("there is no release '%s'; give"):format(name), app:fails(1, "rollback", name), 1, true)
      end
      assert.matches("did you mean --accept", app:fails(64, "rollback", "--acept"), 1, true)
    end)

    it("is refused without the release's text", function()
      deploy("a", "b")
      app.db:execute "UPDATE MOONTIDE_RELEASES SET bundle = NULL WHERE deployment_no = 1"
      assert.matches("no longer stored", app:fails(3, "rollback"), 1, true)
      assert.matches("no longer stored", app:fails(1, "releases", "diff"), 1, true)
      assert.matches("not stored", app:ok "releases", 1, true)
    end)
  end)

  describe("moontide releases", function()
    it("lists the deployments in pages, newest first", function()
      local a, b = deploy("a", "b")
      app:ok "rollback"
      local page = app:json("releases", "--limit", "2")
      local listed = {}
      for i, r in ipairs(page.releases) do listed[i] = { r.deployment, r.release, r.origin, r.current } end
      assert.same({ { 3, a, "rollback", true }, { 2, b, "deploy", false } }, listed)
      assert.equal(app.db:value "SELECT min(host_name) FROM MOONTIDE_RELEASES", page.releases[1].machine)
      page = app:json("releases", "--before", tostring(page.next))
      assert.same({ 1, 1 }, { #page.releases, page.releases[1].deployment })
      assert.matches("\n +3  " .. a:sub(1, 8):gsub("%p", "%%%0") .. "  current  %d+%-.- rollback ", app:ok "releases")
    end)

    it("shows a release's files, and the text of one", function()
      deploy "a"
      local text = app:read "files/handlers/c.lua"
      deploy "b"
      assert.matches("handlers/c.lua +" .. #text .. "\nseen.sql", app:ok("releases", "show", "1"))
      assert.equal(text, app:ok("releases", "show", "1", "handlers/c.lua"))
      assert.matches("has no file 'moontide.conf.lua'", app:fails(1, "releases", "show", "1", "moontide.conf.lua"),
        1, true)
    end)

    it("shows the difference from the release before", function()
      local KEPT = 'return require("moontide").event_type "kept" {}\n'
      f:write("files", fleet.writing "a")
      app:write("files/handlers/old.lua", (KEPT:gsub("kept", "old")))
      app:write("files/handlers/kept.lua", "-- 1\n-- 2\n-- 3\n-- 4\n-- 5\n" .. KEPT)
      f:ok("files", "deploy")
      assert(os.remove(app:file "files/handlers/old.lua"))
      app:write("files/handlers/kept.lua", "-- 1\n-- 2\n-- 3\n-- 4\n-- five\n" .. KEPT)
      f:ok("files", "deploy")
      assert.equal([[
--- a/handlers/kept.lua
+++ b/handlers/kept.lua
@@ -2,5 +2,5 @@
 -- 2
 -- 3
 -- 4
--- 5
+-- five
 return require("moontide").event_type "kept" {}
--- a/handlers/old.lua
+++ /dev/null
@@ -1,1 +0,0 @@
-return require("moontide").event_type "old" {}
]], app:ok("releases", "diff"))
      assert.equal("added", app:json("releases", "diff", "1", "seen.sql").files[1].change)
    end)
  end)
end)
