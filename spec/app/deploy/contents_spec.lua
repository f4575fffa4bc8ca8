-- What a release holds besides its files, and what it demands of a host. The folder "host" has no scripts.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local releases = require "spec.support.releases"

dialect.each(function(database)
  describe("a release", function()
    local r

    before_each(function() r = releases.new(database) end)
    after_each(function() r:close() end)

    it("runs without a scripts folder, with its SQL files, late modules and `app` values", function()
      r:configure("new", 'app = { fees = { 0.1, 2 }, label = "new" }')
      r:probe("new", 'm.config.fees[1] .. #m.config.fees .. require "lib.late" .. tostring(m.config.old)')
      r.app:write("new/handlers/lib/late.lua", 'return require("moontide").config.label')
      r:deploy "new"
      r:configure("host", 'scripts = "elsewhere", app = { fees = { 7, 8, 9 }, label = "host", old = 1 }')
      assert.equal("0.12newnil", r:seen "host")
    end)

    it("stores the largest allowed text, and refuses a larger one", function()
      r:configure("new", "")
      r:probe("new", '#require "lib.a" + #require "lib.b"')
      local function write(name, size)
        r.app:write(("new/lib/%s.lua"):format(name), ("return [[%s]]"):format(("\\"):rep(size)))
      end
      write("a", 3660000)
      write("b", 3660000)
      r:deploy "new"
      r:configure("host", "")
      assert.equal("7320000", r:seen "host")
      write("b", 3700000)
      assert.matches("a release holds at most 7 MiB", r:expect(78, "new", "deploy").err)
    end)
  end)
end)

describe("a release", function()
  local r

  before_each(function() r = releases.new(dialect.sqlite()) end)
  after_each(function() r:close() end)

  ---@param text string
  ---@return boolean
  local function is_stored(text)
    return r.app:count(("MOONTIDE_RELEASES WHERE instr(bundle, CAST('%s' AS BLOB))"):format(text)) > 0
  end

  it("has the same digest in any folder and environment", function()
    r:configure("a", 'app = { one = 1, two = { x = true, y = "2" }, url = env "URL" or "none" }')
    r:probe("a", "1")
    local digest = r:deploy("a", { URL = "first" })
    r:configure("b", ('scripts = %q, app = { url = env "URL" or "none", two = { y = "2", x = true }, one = 1 }')
      :format(r.app:file "b/code"))
    r:probe("b", "1")
    assert.equal(0, r.app:shell("mv b/handlers b/code").code)
    assert.equal(digest, r:deploy "b")
  end)

  it("has another digest with another `strict` or spelled value", function()
    local digests = {}
    r:probe("a", "1")
    for _, fields in ipairs { "", "strict = true", "app = { n = 1 }", "app = { n = '1' }", "app = { n = env 'N' }" } do
      r:configure("a", fields)
      r:expect(0, "a", "deploy --accept")
      assert.is_nil(digests[r:current()], fields)
      digests[r:current()] = true
    end
  end)

  it("holds the tables files of all dialects", function()
    r:configure("a", "")
    r.app:write("a/s.sql", "CREATE TABLE s (n INTEGER);")
    r.app:write("a/p.sql", "CREATE TABLE p (n BIGSERIAL);")
    r.app:write("a/handlers/a.lua", [[return require("moontide").listener "a" { start = "now",
      tables = { sqlite = "s.sql", postgres = "p.sql", mysql = "absent.sql" }, on = { E = function() end } }]])
    r:deploy "a"
    assert.is_true(is_stored "BIGSERIAL")
  end)

  it("decides `strict` for every host", function()
    r:configure("new", "strict = true")
    r.app:write("new/handlers/a.lua", [[local m = require "moontide"
      return m.aggregate "counter" { apply = { Added = function() end },
        commands = { Add = function(_, c) return m.event("Added", { n = c.n }) end } }]])
    r:deploy "new"
    r:configure("host", "strict = false")
    local id = "01900000-0000-7000-8000-000000000001"
    r:expect(0, "host", 'command counter c1 Add {"n":1} --id ' .. id)
    assert.matches(id, r:expect(3, "host", 'command counter c1 Add {"n":2} --id ' .. id).err, 1, true)
  end)

  for expression, expected in pairs {
    ['env "X"'] = "42",
    ['env "X" or 5'] = "42",
    ['env("UNSET", 5)'] = "5",
    ['env "UNSET"'] = "nil",
    ['env "X" + 1'] = "43",
    ['("n%d"):format(env "X")'] = "n42",
    ['env "X" == "42"'] = "true",
    ['env "Y" and "set" or "unset"'] = "unset",
    ['({ ["42"] = "found" })[env "X"] or "default"'] = "found",
    ['(env "X"):match "^4" .. "!"'] = "4!",
    ['file "value"'] = "of the host",
    ["derived"] = "42/v1",
  } do
    it(("leaves %s to each host"):format(expression), function()
      local fields, prelude = ("app = { value = %s }"):format(expression), 'local derived = env "X" .. "/v1"'
      r:configure("new", fields, prelude)
      r:probe("new", "m.config.value")
      r.app:write("new/value", "47110815")
      r:deploy("new", { X = "47110815", Y = "47110815" })
      assert.is_false(is_stored "47110815")
      r:configure("host", fields, prelude)
      r.app:write("host/value", "of the host")
      assert.equal(expected, r:seen("host", { X = "42" }))
    end)
  end

  it("mixes its values with the host's own, also in a configuration with statements", function()
    local prelude = 'local app = { rate = %d, service = { url = env "URL", tries = %d } } \z
      if env "STAGE" == "test" then app.mode = "dry" end'
    r:configure("new", "app = app", prelude:format(2, 2))
    r:probe("new", "m.config.rate .. m.config.service.url .. m.config.service.tries .. m.config.mode")
    r:deploy "new"
    r:configure("host", "app = app", prelude:format(1, 1))
    assert.equal("2here2dry", r:seen("host", { URL = "here", STAGE = "test" }))
  end)

  it("holds no secret, even if the configuration spells it out", function()
    r:configure("new", 'secrets = { crm = shared }, app = { api_token = "hush-1", keys = { live = "hush-2" }, \z
      copy = shared, url = "https://me:hush-4@crm.example/", max_tokens = 9, label = "public" }',
      'local shared = "hush-3-long"')
    r:probe("new", "m.config.api_token")
    assert.equal("hush-1", r:seen "new")
    assert.is_true(is_stored "public")
    assert.is_true(is_stored '["max_tokens"] = 9')
    assert.is_false(is_stored "hush")
  end)

  describe("cannot run on a host", function()
    it("whose configuration lacks one of its own values", function()
      r:configure("new", 'app = { crm = { url = env "URL" } }')
      r:probe("new", "m.config.crm.url")
      r:deploy "new"
      r:configure("host", "")
      assert.matches("app.crm.url is each host's own value", r:reason "host")
      r:configure("host", 'app = { crm = { url = "fixed" } }')
      assert.equal("fixed", r:seen "host")
    end)

    it("where a key function reads another value", function()
      local fields = 'app = { salt = env "SALT", other = env "OTHER" }'
      r:configure("new", fields)
      r:probe("new", "e.key", { options = "key = function(e) return m.config.salt .. e.aggregate_id end," })
      r:deploy("new", { SALT = "47110815", OTHER = "a" })
      assert.is_false(is_stored "47110815")
      r:configure("host", fields)
      assert.matches("the key of 'probe' reads a value that differs", r:reason("host", { SALT = "other" }))
      assert.matches("e1$", r:seen("host", { SALT = "47110815", OTHER = "b" }))
    end)

    local KEY = 'deploy = { key = "0123456789abcdef" }, '

    it("without a grant that it uses", function()
      r:configure("new", KEY .. 'grants = { "os", "io" }')
      r:probe("new", "type(os.time)")
      r:deploy "new"
      r:configure("host", KEY)
      assert.matches('use "os"; add it to `grants`', r:reason "host")
      r:configure("host", KEY .. 'grants = { "os" }')
      assert.equal("function", r:seen "host")
    end)

    it("without a module that a handler requires", function()
      local installed = { LUA_PATH = r.app:file "installed/?.lua" }
      r.app:write("installed/rates.lua", "return 19")
      r:configure("new", KEY .. 'modules = { "rates", "unused" }')
      r:probe("new", 'require "rates"')
      r:deploy("new", installed)
      r:configure("host", KEY)
      assert.matches('add modules = { "rates" }', r:reason("host", installed))
      r:configure("host", KEY .. 'modules = { "rates" }')
      assert.matches("install the missing module", r:reason "host")
      assert.equal("19", r:seen("host", installed))
    end)

    it("without a secret of an inbox", function()
      r:configure("new", 'secrets = { hook = "whsec_MDEyMzQ1Njc4OWFiY2RlZg==" }')
      r.app:write("new/handlers/a.lua", 'return require("moontide").inbox "hooks" { from = "http", secret = "hook" }')
      r:deploy "new"
      r:configure("host", "")
      assert.matches('cannot run release .* inbox "hooks"', r:reason "host")
    end)

    it("without a database of a source", function()
      r.app:exec("sqlite3", "erp.db", "CREATE TABLE orders (id INTEGER PRIMARY KEY, who TEXT, what TEXT, body TEXT)")
      r:configure("new", ("databases = { erp = %q }"):format("sqlite:" .. r.app:file "erp.db"))
      r.app:write("new/handlers/a.lua", [[return require("moontide").source "orders" {
        database = "erp", table = "orders",
        columns = { position = "id", key = "who", type = "what", payload = "body" } }]])
      r:deploy "new"
      r:configure("host", "")
      assert.matches("cannot run release .*databases.erp is not set", r:reason "host")
    end)
  end)

  it("takes the edited `app` values and `strict` with a reload #wide", function()
    local function write(fields) r:configure("a", fields .. ', reload = { watch = false }') end
    local options = { cwd = r.app:file "a", env = { OWN = "mine" } }
    write 'app = { rate = 1, own = env "OWN" }'
    r:probe("a", "m.config.rate .. m.config.own")
    local host = await.running(r.app, "run", options)
    local first = r:current()
    write 'app = { rate = 2, own = env "OWN" }'
    r:expect(0, "a", "reload")
    await.value(host, r.app.db, r:append "a", "2mine")
    assert.matches("settings changed", r.app.db:value "SELECT changes FROM MOONTIDE_RELEASES WHERE deployment_no = 2")
    write 'app = { rate = env "OWN", own = env "OWN" }'
    assert.matches("app.rate is each host's own value.*restart", r:expect(78, "a", "reload").err)
    write 'strict = true, app = { rate = 1, own = env "OWN" }'
    r:expect(0, "a", "reload --accept")
    assert.not_equal(first, r:current())
    assert.equal(r:current(), r:deploy "a")
  end)

  for _, fields in ipairs { "", "app = { n = 1 }" } do
    it(("serves a subcommand if a testing host has deployed it with {%s}"):format(fields), function()
      r:configure("a", fields)
      r:probe("a", "1")
      local host = require("moontide.testing").host { app = r.app:file "a", database = r.app.db.url }
      finally(function() host:close() end)
      r:append "a"
      assert.equal(1, r.app:count())
    end)
  end

  it("needs a valid name of its application", function()
    r:probe("a", "1")
    for _, name in ipairs { "", "two words", "å", ("n"):rep(65) } do
      r:configure("a", ("application = %q"):format(name))
      assert.matches("application must be a name of up to 64", r:expect(78, "a", "check").err)
    end
    r:configure("a", 'application = "Shop_2.eu-west"')
    r:deploy "a"
  end)
end)
