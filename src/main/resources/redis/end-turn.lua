-- Ends a turn. Always caches a given reply. Stores the state only if the caller still holds the lease.
-- KEYS: 1 cached reply, 2 lock, 3 state
-- ARGV: 1 lock value, 2 state or '' for none, 3 state TTL in s, 4 reply or '' for none, 5 reply TTL in s,
--       6 change feed channel, 7 event to publish or '' for none
if ARGV[7] ~= '' then
  redis.call('PUBLISH', ARGV[6], ARGV[7])
end
local answered = ARGV[4] ~= ''
if answered then
  redis.call('SET', KEYS[1], ARGV[4], 'EX', ARGV[5])
end
if redis.call('GET', KEYS[2]) ~= ARGV[1] then
  return 0
end
if answered and ARGV[2] == '' then
  redis.call('DEL', KEYS[2], KEYS[3])
  return 1
end
if answered then
  redis.call('SET', KEYS[3], ARGV[2], 'EX', ARGV[3])
end
redis.call('DEL', KEYS[2])
return 1
