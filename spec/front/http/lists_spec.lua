-- The operator lists: cursors, and searches by text and time.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local troubled = require "spec.support.troubled"

local LISTS = {
  { path = "/v1/dead-letters", member = "messages", query = "" },
  { path = "/v1/deadlines", member = "deadlines", query = "" },
  { path = "/v1/outbox", member = "messages", query = "&count=true", deletion = "&status=pending" },
  { path = "/v1/inbox", member = "dead_letters", query = "&count=true" },
  { path = "/v1/jobs", member = "jobs", query = "&count=true" },
}

dialect.each(function(database)
  describe("an operator list", function()
    local app, api

    lazy_setup(function() app, api = troubled.serve(database) end)
    lazy_teardown(function()
      api:stop()
      app:close()
    end)

    for _, list in ipairs(LISTS) do
      it("is paged, searched and changed by the same filters: " .. list.path, function()
        local function get(query) return api:get(list.path .. "?" .. query .. list.query).json end
        local function ids(page, into)
          for _, row in ipairs(page[list.member]) do into[#into + 1] = row.id end
          return into
        end
        process.wait_until(function() return get("limit=1").total == 5 end, 30, "five rows")
        local all, paged, page = ids(get "limit=5", {}), {}, get "limit=2"
        local first = page.cursor
        while type(page.cursor) == "string" do
          ids(page, paged)
          page = get("limit=2&cursor=" .. page.cursor)
          assert.equal(5, page.total)
        end
        assert.same(all, ids(page, paged))
        assert.is_not.string(get("limit=5").cursor)

        for query, total in pairs { ["text=Key-3"] = 1, ["text=key-3"] = 0, ["text=%25"] = 0, ["text=ey-"] = 5,
          ["since=1h"] = 5, ["until=1h"] = 0, ["since=2999-01-01T00:00:00Z"] = 0,
          ["until=2999-01-01T00:00:00Z"] = 5, ["until=1960-01-01T00:00:00Z"] = 0 } do
          assert.same({ total, total }, { get(query).total, #get(query)[list.member] }, query)
        end
        for _, query in ipairs { "text=", "since=soon", "cursor=x", "cursor=" .. first:sub(1, -5) } do
          assert.equal(400, get(query).status, query)
        end

        local function delete(filter)
          assert.equal(200, api:post(list.path .. "/delete?" .. filter .. (list.deletion or "")).code)
        end
        delete "until=1h"
        assert.equal(5, get("limit=1").total)
        -- Workers handle the keys in any order, so the deleted row may be anywhere in the list.
        local deleted, after_cursor = ids(get "text=Key-3", {})[1], {}
        for i = 3, 5 do
          if all[i] ~= deleted then after_cursor[#after_cursor + 1] = all[i] end
        end
        delete "text=Key-3"
        assert.same({ 4, 0 }, { get("limit=1").total, get("text=Key-3").total })
        assert.same(after_cursor, ids(get("cursor=" .. first), {}))
      end)
    end

    for _, list in ipairs(LISTS) do
      it("is changed only in the rows that a dry run has named: " .. list.path, function()
        local path = list.path .. "/delete?" .. (list.deletion or ""):sub(2)
        local function delete(body) return api:post(path, body).json end
        local ids = delete({ all = true, dry_run = true, ids_only = true }).ids
        assert.is_true(#ids >= 4) -- an earlier case may have deleted the fifth row
        assert.equal(200, api:post(path, '{"ids": []}').code)
        delete { ids = { ids[2], ids[4], "unknown" } }
        assert.same({ ids[1], ids[3], ids[5] }, delete({ all = true, dry_run = true, ids_only = true }).ids)
      end)
    end

    it("finds events by text that their JSON has escaped", function()
      assert.equal(200, api:post("/v1/events", [[{"aggregate_type": "patient", "aggregate_id": "1", "type": "Seen",
        "payload": {"name":"Ren\u00e9e \"R\" a\/b"}}]]).code)
      local function found(text) return #api:get("/v1/events/search?text=" .. http.escape(text)).json.events end
      process.wait_until(function() return found "Seen" == 1 end, 30, "the event")
      assert.same({ 1, 1, 1, 0 }, { found "Renée", found '"R" a/b', found "u00e9", found "Renee" })
    end)

    it("pages from staged to delayed outbox messages", function()
      for i = 1, 3 do assert.equal(200, api:post("/v1/emit", { type = "Later", payload = 4 - i }).code) end
      process.wait_until(function() return api:get("/v1/outbox?type=Reminder&count=true").json.total == 6 end, 30)
      local seen, cursor = {}, ""
      while cursor do
        local page = api:get("/v1/outbox?type=Reminder&payloads=true&limit=1" .. cursor).json
        seen[#seen + 1] = page.messages[1].status .. page.messages[1].payload.days
        cursor = page.more and "&cursor=" .. page.cursor
      end
      assert.equal("scheduled1 scheduled2 scheduled3", table.concat(seen, " ", 4))
      assert.equal(0, api:post("/v1/outbox/delete?status=scheduled&text=other").json.changed)
    end)
  end)
end)
