-- Counts a login attempt in each counter, unless one is at its limit. Rejected attempts do not extend the wait.
-- KEYS: the counters, the client's own first, then the mark of the account's last reset
-- ARGV: 1 window in ms, then the limit of each counter
local counters = { unpack(KEYS, 1, #KEYS - 1) }
-- A counter and the mark both live for one window, so the one that expires first is the older.
if redis.call('PTTL', KEYS[1]) < redis.call('PTTL', KEYS[#KEYS]) then
  redis.call('DEL', KEYS[1])
end
-- The second counter is per account. Attackers can fill it, so it blocks only an IP address that has tried this account twice.
local fresh = tonumber(redis.call('GET', KEYS[1]) or '0') < 2
for i, key in ipairs(counters) do
  if tonumber(redis.call('GET', key) or '0') >= tonumber(ARGV[i + 1]) and not (i == 2 and fresh) then
    return 0
  end
end
for i, key in ipairs(counters) do
  if redis.call('INCR', key) == 1 then
    redis.call('PEXPIRE', key, ARGV[1])
  end
end
return 1
