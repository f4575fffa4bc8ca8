-- ctx:http against the testing kit's mocks.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

dialect.each(function(database)
  local rig
  local function start(declarations)
    rig = jobs.rig(database, 'typed "Said", ' .. declarations,
      { http = { allow = { "mail.test:443", "*.api.test" } }, log = { level = "info" } })
    rig.host:mock_http("https://", function(request) return { json = request.json, headers = { ETag = "e" } } end)
  end

  after_each(function() rig:close() end)

  for kind, options in pairs {
    deferred = "{}",
    topic = '{ type = "Log", source = "event-capture", start = "beginning", concurrency = 2 }',
  } do
    local event_type = kind == "topic" and "Log" or "Said"

    it("sends each call of a " .. kind .. " listener once, and keeps its effects once", function()
      start([[listen("a", ]] .. options .. [[, function(_, ctx, n)
        ctx.log.info("before " .. n)
        local good, first = pcall(ctx.http, ctx, { url = "https://mail.test", json = { n, ctx:now(), math.random() } })
        if not good then ctx:http { url = "https://mail.test/fallback" } end
        ctx:emit("Seen", { first.json[1], first.headers.etag, ctx.delivery_id })
        ctx:http { url = "https://x.api.test/", query = { q = "a b&", n = n }, bearer = "token" }
        assert(ctx:try(function() ctx:http { method = "PUT", url = "https://mail.test", form = { n = n } } end))
      end)]])
      rig.say("a1 b1 a2 c1", event_type)
      rig:run()
      local by_key = {}
      for _, request in ipairs(rig.host:requests()) do by_key[request.headers["idempotency-key"]] = request end
      assert.same({ "a1 b1 a2 c1", 12, 4 }, { rig.noted(), #rig.host:requests(), #rig.host:emitted "Seen" })
      for _, seen in ipairs(rig.host:emitted "Seen") do
        local n, etag, id = unpack(seen.payload)
        assert.same({ "e", "POST", n }, { etag, by_key[id].method, by_key[id].json[1] })
        assert.equal("https://x.api.test/?n=" .. n .. "&q=a%20b%26", by_key[id .. "-2"].url)
        assert.same({ "Bearer token", "n=" .. n },
          { by_key[id .. "-2"].headers.authorization, by_key[id .. "-3"].body })
      end
      assert.equal(4, select(2, rig:log():gsub("before %a%d", "")))
    end)

    it("repeats a failed call of a " .. kind .. " listener with the same key", function()
      start([[listen("a", ]] .. options .. [[, function(_, ctx) ctx:http { url = "https://mail.test/s3cret" } end)]])
      rig.host:mock_http("https://", { status = 503, times = 1 })
      rig.host:mock_http("https://", { error = "refused", times = 1 })
      rig.say("a", event_type)
      for _ = 1, 2 do
        rig:run()
        assert.equal("", rig.noted())
        rig.host:advance_to_retry()
      end
      rig:run()
      local requests = rig.host:requests()
      assert.same({ "a", 3, requests[1] }, { rig.noted(), #requests, requests[3] })
      assert.matches("GET to mail.test:443 failed: refused", rig:log())
      assert.not_matches("s3cret", rig:log())
    end)
  end

  it("keeps the keys of a renamed topic listener, and gives its former name other keys", function()
    local function listener(name)
      return ([[listen(%q, { type = "Log", source = "event-capture", start = "beginning" }, function(_, ctx)
        ctx:http { url = "https://mail.test/%s", json = {} }
      end)]]):format(name, name)
    end
    start(listener "old")
    rig.host:mock_http("https://", { status = 503, times = 1 })
    rig.say("a", "Log")
    rig:run()
    rig:query "UPDATE CONSUMERS SET consumer_name = 'new'"
    rig.declare('typed "Said", ' .. listener "new", { accept = true })
    rig:run()
    rig.host:advance_to_retry()
    rig:run()
    rig.declare('typed "Said", ' .. listener "new" .. "," .. listener "old")
    rig:run()
    local urls, keys = {}, {}
    for i, request in ipairs(rig.host:requests()) do
      urls[i], keys[i] = request.url:match "%a+$", request.headers["idempotency-key"]
    end
    assert.same({ "old", "new", "old" }, urls)
    assert.equal(keys[1], keys[2])
    assert.not_equal(keys[1], keys[3])
  end)

  it("encodes path segments and scalars, and passes the trace on", function()
    start [[listen("a", {}, function(_, ctx, n)
      ctx:http { url = "https://mail.test/v1/?a=b#top", path = { n, 9007199254740993LL }, headers = { n = 2 },
        query = { id = 2 ^ 53, on = false }, form = { x = 0.5 } }
    end)]]
    local trace = "00-" .. ("a"):rep(32) .. "-" .. ("b"):rep(16) .. "-01"
    rig.host:emit("Said", { n = "../é ?" }, { metadata = { traceparent = trace } })
    rig.host:run()
    local request = rig.host:requests()[1]
    assert.equal("https://mail.test/v1/..%2F%C3%A9%20%3F/9007199254740993?a=b&id=9007199254740992&on=false",
      request.url)
    assert.same({ "x=0.5", "2", trace }, { request.body, request.headers.n, request.headers.traceparent })
  end)

  it("delays a job by the longer of its backoff and Retry-After, up to a day", function()
    start [[listen("a", {}, function(_, ctx, n) ctx:http { url = "https://mail.test", path = { n } } end)]]
    for n, value in pairs { a = "1", b = "soon", c = "7199.5", d = "Fri, 31 Dec 2100 00:00:00 GMT",
      e = ("9"):rep(30) } do
      rig.host:mock_http("https://mail.test/" .. n, { status = 429, headers = { ["Retry-After"] = value }, times = 1 })
    end
    rig.say "a b c d e"
    rig:run()
    for _, step in ipairs { { "50m", "" }, { "20m", "a b" }, { "1h", "a b c" }, { "22h", "a b c d e" } } do
      rig.host:advance(step[1])
      rig:run()
      assert.equal(step[2], rig.noted())
    end
  end)

  it("fails an attempt whose request changes while it waits", function()
    start [[listen("emitted", { delivery = "sync" }), moontide.listener "a" { delivery = "deferred", on = {
      Said = function(event, ctx)
        pcall(ctx.http, ctx, { url = "https://mail.test", json = #ctx:query "SELECT 1 FROM ledger" })
        note("a", event, ctx)
      end } }]]
    rig.say "a"
    rig:run()
    rig.say "b c"
    rig:run()
    assert.same({ "a b", "c pending 1", 3 }, { rig.noted "a", rig.jobs(), #rig.host:requests() })
    assert.matches("^http: .*changed while the handler waited", rig.host:jobs()[1].last_error)
  end)

  it("says why a response has no json", function()
    start [[listen("a", {}, function(_, ctx, n)
      local response = ctx:http { url = "https://mail.test", path = { n }, json = {} }
      if n == "c" then return ctx:emit("Seen", { response.json_error }) end
      local json = response.json
      ctx:emit("Seen", { json.id })
    end)]]
    rig.host:mock_http("https://", { body = "<html>" })
    rig.host:mock_http("https://mail.test/a", { body = '{"id":1,"text":"\\ud83d"}' })
    rig.say "a b c"
    rig:run()
    local failed = rig.host:jobs()
    assert.matches("not usable JSON: body.text: half of a surrogate pair", failed[1].last_error)
    assert.matches("not usable JSON: body: .* at byte 0", failed[2].last_error)
    assert.matches("at byte 0", rig.host:emitted("Seen")[1].payload[1])
  end)

  it("sends nothing to other hosts, or with a malformed request", function()
    start [[listen("a", { delivery = "sync" }, function(_, ctx, n) ctx:http(moontide.json.decode(n)) end)]]
    for request, message in pairs {
      ['{"url":"http://mail.test"}'] = "mail.test:80 is not allowed",
      ['{"url":"https://mail.test@other.test"}'] = "other.test:443 is not allowed",
      ['{"url":"https://xapi.test"}'] = "not allowed",
      ['{"url":"ftp://mail.test:443"}'] = "valid http",
      ['{"url":"https://mail.test","headers":{"a":"b\\nc: d"}}'] = "line break",
      ['{"url":"https://mail.test","method":"GET /"}'] = "method must be",
      ['{"url":"https://mail.test","body":"","json":1}'] = "only one of",
      ['{"url":"https://mail.test","timeout":0}'] = "timeout must be",
      ['{"url":"https://mail.test","path":["a",".."]}'] = "path%[2%] must not be",
      ['{"url":"https://mail.test","path":[""]}'] = "path%[1%] must not be",
      ['{"url":"https://mail.test","path":{"a":1}}'] = "path%[1%] must not be",
      ['{"url":"https://mail.test","query":{"a":null}}'] = "string, number or boolean",
    } do
      assert.error_matches(function() rig.host:emit("Said", { n = request }) end, message)
    end
    assert.same({}, rig.host:requests())
    rig.host:mock_http("https://", { status = 404 })
    rig.say '{"url":"https://MAIL.test","check":false}'
    assert.equal(1, rig.count "ledger")
  end)
end)
