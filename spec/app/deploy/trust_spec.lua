-- Which stored releases a host runs. The folder "host" has no scripts.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local releases = require "spec.support.releases"

local KEY, OTHER_KEY = { MOONTIDE_DEPLOY_KEY = "0123456789abcdef" }, { MOONTIDE_DEPLOY_KEY = "fedcba9876543210" }

dialect.each(function(database)
  describe("the tables of releases and workers", function()
    it("cannot be written by a handler", function()
      local r = releases.new(database)
      finally(function() r:close() end)
      r:configure("a", "")
      for _, sql in ipairs { "UPDATE MOONTIDE_RELEASES SET bundle = NULL", "DELETE FROM MOONTIDE_WORKERS" } do
        r:probe("a", ("select(2, ctx:try(function() ctx:execute %q end)):sub(1, 150)"):format(sql))
        assert.matches("on a host table", r:seen "a")
      end
      assert.equal(2, r.app:count "MOONTIDE_RELEASES WHERE bundle IS NOT NULL")
    end)
  end)
end)

describe("a stored release", function()
  local r

  before_each(function()
    r = releases.new(dialect.sqlite())
    r:configure("new", "")
    r:configure("host", "")
    r:probe("new", '"good"')
  end)
  after_each(function() r:close() end)

  ---@param from string
  ---@param to string of the same length
  local function alter(from, to)
    local hex = r.app.db:value "SELECT hex(bundle) FROM MOONTIDE_RELEASES ORDER BY deployment_no DESC LIMIT 1"
    local function encode(text) return (text:gsub(".", function(c) return ("%02X"):format(c:byte()) end)) end
    local altered, count = hex:gsub(encode(from), encode(to))
    assert.equal(1, count)
    r.app.db:execute(("UPDATE MOONTIDE_RELEASES SET bundle = x'%s' WHERE bundle IS NOT NULL"):format(altered))
  end

  it("runs no code if its text was altered, and a host with its files does not need it", function()
    r:probe("new", '"good"', { prelude = '--print "it has run"' })
    r:deploy "new"
    alter("--print", "  print")
    local reason = r:reason "host"
    assert.matches("does not match its digest", reason)
    assert.not_matches("it has run", reason)
    assert.equal("good", r:seen("new", KEY))
  end)

  it("is never bytecode", function()
    r.app:write("new/handlers/probe.lua", string.dump(function() return {} end))
    r:expect(78, "new", "deploy")
    r.app:write("new/handlers/probe.lua", "#!\n" .. string.dump(function() return {} end))
    r:expect(78, "new", "deploy")
  end)

  it("needs the signature of deploy.key, which `deploy` adds and replaces", function()
    local digest = r:deploy "new"
    assert.matches("not signed, although deploy.key is set; run `moontide deploy`", r:reason("host", KEY))
    assert.equal(digest, r:deploy("new", KEY))
    assert.equal("good", r:seen("host", KEY))
    assert.matches("signed with another deploy.key", r:reason("host", OTHER_KEY))
    r:deploy("new", OTHER_KEY)
    r:deploy("new", OTHER_KEY)
    assert.equal(3, r.app:count "MOONTIDE_RELEASES")
    assert.equal("good", r:seen("host", OTHER_KEY))
    assert.equal("good", r:seen "host")
  end)

  it("keeps its signature when a process without the key deploys it again", function()
    r:expect(0, "new", "run --until-idle", KEY)
    r:deploy "new"
    assert.equal(2, r.app:count "MOONTIDE_RELEASES")
    assert.equal("good", r:seen("host", KEY))
  end)

  it("is signed for one application", function()
    r:deploy("new", KEY)
    r.app.db:execute "UPDATE MOONTIDE_RELEASES SET application = 'other'"
    r:configure("host", 'application = "other"')
    assert.matches("signed with another deploy.key", r:reason("host", KEY))
  end)

  it("is not signed by a rollback, unless it was signed before", function()
    r:deploy "new"
    r:probe("new", '"second"')
    r:deploy("new", KEY)
    assert.matches("not signed", r:expect(3, "host", "rollback", KEY).err)
  end)

  it("is refused while a live host could not verify it, but the running one is signed again #wide", function()
    r:deploy("new", KEY)
    local host = await.running(r.app, "run", { cwd = r.app:file "host", env = KEY })
    r:deploy("new", OTHER_KEY)
    await.value(host, r.app.db, r:append "host", "good")
    r:probe("new", '"second"')
    assert.matches("signed with another deploy.key", r:expect(3, "new", "deploy", OTHER_KEY).err)
    r:deploy("new", KEY)
    await.value(host, r.app.db, r:append "host", "second")
  end)

  it("needs no signature on a live host that has its files #wide", function()
    r:deploy "new"
    r:configure("other", "")
    r:probe("other", '"other"')
    r:deploy("other", KEY)
    local host = await.running(r.app, "run", { cwd = r.app:file "new", env = KEY })
    await.value(host, r.app.db, r:append "host", "other")
    r:deploy "new"
    await.value(host, r.app.db, r:append "host", "good")
  end)

  it("needs no signature in the HTTP server of a host with its files #wide", function()
    r:deploy "new"
    local socket = r.app:file "http.sock"
    await.running(r.app, "run", "--listen", "unix:" .. socket, { cwd = r.app:file "new", env = KEY })
    assert.matches("probe.lua", r.app:exec("curl", "-s", "--noproxy", "*", "--unix-socket", socket,
      "http://localhost/v1/declarations").out)
  end)

  it("runs with grants or modules only if it is signed, or the host has had its files", function()
    r:deploy "new"
    for _, fields in ipairs { 'grants = { "os" }', 'modules = { "pl" }' } do
      r:configure("host", fields)
      assert.matches("with `grants` or `modules`, a stored release runs only if it is signed", r:reason "host")
      r:configure("new", fields)
      assert.equal("good", r:seen "new")
    end
    r:deploy("new", KEY)
    assert.equal("good", r:seen("host", KEY))
  end)

  it("is compared without grants and modules if it is not trusted", function()
    local env, mark = { LUA_PATH = r.app:file "installed/?.lua" }, r.app:file "mark"
    r.app:write("installed/rates.lua", "return { of = function(n) return n * 2 end }")
    r:configure("new", 'grants = { "io" }, modules = { "rates" }')
    r:probe("new", "rate", { prelude = ('local rate = require("rates").of(2) + 1 io.open(%q, "w"):close() \z
      for _ in io.lines(%q) do end'):format(mark, mark) })
    assert.equal("5", r:seen("new", env))
    assert(os.remove(mark))
    r:probe("new", '"second"')
    assert.equal("second", r:seen("new", env))
    assert.is_nil(r.app:read "mark")
  end)

  it("is compared without the host's own values if it lacks the signature", function()
    local env = { TOKEN = "hush" }
    r:configure("new", 'app = { token = env "TOKEN" }')
    r:probe("new", "1", { prelude = 'print("the token is " .. m.config.token:upper())' })
    assert.matches("the token is HUSH", r:expect(0, "new", "deploy", env).err)
    r:probe("new", "2")
    env.MOONTIDE_DEPLOY_KEY = KEY.MOONTIDE_DEPLOY_KEY
    assert.not_matches("HUSH", r:expect(0, "new", "deploy", env).err)
  end)

  it("does not reveal deploy.key, which must not be short", function()
    assert.not_matches(KEY.MOONTIDE_DEPLOY_KEY, r:expect(0, "new", "check --json", KEY).out)
    local refusal = r:expect(78, "new", "check", { MOONTIDE_DEPLOY_KEY = "hush" }).err
    assert.matches("deploy.key must be a string of at least 16", refusal)
    assert.not_matches("hush", refusal)
  end)
end)
