-- Tags: #wide
local await = require "spec.support.await"
local broker = require "spec.support.broker"
local process = require "spec.support.process"
local sender = require "spec.driver.net.sender"
local webhook = require "spec.support.webhook_sink"

-- doc("a1") is a message of the key "a".
local CLIENT = [[
import bson, json, pymongo, sys, uuid
from datetime import datetime
outbox = pymongo.MongoClient(sys.argv[1], uuidRepresentation="standard").app[sys.argv[2] ]
def doc(n, **fields):
    return {"outbox_route": "order", "event_id": n, "event_type": "Said", "ordering_key": n[0], "name": n,
            "payload": {"n": n}, "status": "pending", "created_at": datetime.utcnow(), **fields}
print(json.dumps(eval(sys.argv[3]), default=str))
]]

describe("a MongoDB outbox #conda", function()
  local server, out, app, sink, collection

  local function mongo(expression) return broker.python(app, { "-c", CLIENT, server.url, collection, expression }) end
  local function insert(documents) mongo("outbox.insert_many([" .. documents .. "])") end

  local function states()
    return mongo [[{d["name"]: f"{d['status']} {d.get('attempts', 0)}" for d in outbox.find()}]]
  end

  local function declare(options)
    out:declare(sink.url, "", ('moontide.outbox "shop" { collection = %q, %s }'):format(collection, options))
  end

  lazy_setup(function() server = broker.start "mongodb" end)
  lazy_teardown(function() server:stop() end)
  before_each(function()
    out, collection = sender.new(server:config()), server:new_name()
    app = out.app
    sink = webhook(app)
    declare 'to = "out"'
  end)
  after_each(function() app:close() end)

  it("sends doubles with the digits that the application wrote", function()
    insert [[doc("a1", payload={"n": "a1",
      "x": [19.99, -0.1, 1e300, 5.0, 0.1 + 0.2, 2**60, '"0.10000000000000000555']})]]
    out:run()
    assert.equal('{"n":"a1","x":[19.99,-0.1,1e+300,5.0,0.30000000000000004,1152921504606846976,'
      .. '"\\"0.10000000000000000555"]}', (sink:requests()[1].body:gsub(" ", "")))
  end)

  it("sends its route in stamp order, and never lowers the clock mark", function()
    declare(('to = { order = "out" }, checkpoint = "%s.marks"'):format(collection))
    insert [[doc("a3", hlc=2**53 + 1), doc("a2", hlc=2**53, _id="text"), doc("a1", _id={"x": 1}, attempts=None),
      doc("b1", outbox_route="other"), doc("c1", available_at=datetime(2999, 1, 1)), doc("c2")]]
    out:run(75) -- c1 is not due
    insert 'doc("d1", hlc=5)'
    out:run(75)
    assert.same({ a = "a1 a2 a3", d = "d1" }, sink:accepted())
    assert.equal("9007199254740993", sink:requests()[3].headers["ce-hlc"])
    assert.equal("9007199254740993", mongo 'str(outbox.marks.find_one("moontide")["hlc"])')
    assert.equal(4, mongo [[outbox.count_documents(
      {"status": "published", "attempts": 1, "claim_token": None, "published_at": {"$type": "date"}})]])
  end)

  it("sends binary payloads with the declared content type, and documents as JSON", function()
    out:declare("stdout:", "", ('moontide.outbox "shop" { collection = %q, to = "out", content_type = "a/avro" }')
      :format(collection))
    insert [[doc("a1", payload=bytes([0, 255, 10])), doc("a2")]]
    assert.matches('"a/avro","data_base64":"AP8K".*"application/json","data":{', out:run().out)
  end)

  it("converts BSON values", function()
    insert [[doc("a1", event_id=uuid.UUID(int=255), occurred_at=datetime(2024, 5, 6), payload='{"n":  "a1"}'),
      doc("a2", event_id=bson.ObjectId("ab" * 12), payload={"big": 2**53 + 1, "text": "é"})]]
    out:run()
    local first, second = unpack(sink:requests())
    assert.same({ "00000000-0000-0000-0000-0000000000ff", "2024-05-06T00:00:00.000000Z", '{"n":  "a1"}' },
      { first.headers["ce-id"], first.headers["ce-time"], first.body })
    assert.same({ ("ab"):rep(12), '{"big":9007199254740993,"text":"é"}' },
      { second.headers["ce-id"], (second.body:gsub(" ", "")) })
  end)

  it("parks rejected and malformed documents, and holds only their keys", function()
    insert 'doc("a1"), doc("a2"), doc("b1", event_type=None), doc("c1", payload="{"), doc("d1")'
    sink:answer { ["*"] = 503 }
    out:run(75)
    sink:answer { a1 = 400 }
    out:run()
    assert.same({ a1 = "parked 2", a2 = "pending 0", b1 = "parked 1", c1 = "parked 1", d1 = "published 1" },
      states())
    assert.matches("outbox 'shop' has 3 parked", app:moontide("status").out)
    sink:answer {}
    mongo 'outbox.update_many({"last_error": "HTTP 400"}, {"$set": {"status": "pending", "attempts": 0}})'
    out:run()
    assert.same({ a = "a1 a2", d = "d1" }, sink:accepted())
  end)

  it("takes an expired claim, and ignores an answer for a claim that it lost", function()
    insert 'doc("a1", status="processing", attempts=1, claim_token="old", claim_expires_at=datetime(2020, 1, 1))'
    sink:answer { a1 = "hang" }
    app:start("run", "--workers", "0")
    sink:wait(1)
    mongo 'outbox.update_one({}, {"$set": {"claim_token": "other", "claim_expires_at": datetime(2999, 1, 1)}})'
    insert 'doc("b1")'
    sink:answer {}
    process.wait_until(function() return sink:accepted().b end, 60, "the next batch")
    assert.equal("processing 2", states().a1)
  end)

  it("uses TLS and a password", function()
    local url = server.tls_url .. "&tlsCAFile=" .. server.tls_ca
    insert 'doc("a1")'
    for wrong, reason in pairs { [url:gsub("secret", "hunter2")] = "Authentication", [server.tls_url] = "TLS" } do
      app:configure(server:config(wrong))
      local err = out:run(69).err
      assert.matches(reason, err)
      assert.not_matches("hunter2", err)
    end
    app:configure(server:config(url))
    out:run()
    assert.same({ a = "a1" }, sink:accepted())
  end)

  it("is checked without connecting", function()
    app:configure(server:config "mongodb://db.invalid")
    assert.matches("DATABASE", app:fails(78, "check"))
    declare 'to = "out", layout = "status"'
    assert.matches("layout", app:fails(78, "check"))
  end)

  it("continues after the server crashes during a send #slow", function()
    app:shorten_leases()
    insert 'doc("a1"), doc("a2")'
    sink:answer { a1 = "hang" }
    local host = app:start "run"
    sink:wait(1)
    server:kill()
    sink:answer {}
    await.problem(host, "MongoDB")
    server:start()
    process.wait_until(function() return (sink:accepted().a or ""):find "a2" end, 60, "the second message")
    local requests = sink:requests()
    assert.same({ "a1", "a2" }, { requests[1].n, requests[#requests].n })
    process.wait_until(function() return states().a1:find "published" end, 60, "the acknowledgement")
  end)
end)
