-- Stores the digest of the first body sent with a signature. Returns 1 for that body and 0 for any other.
-- KEYS: 1 the call. ARGV: 1 digest of the body, 2 TTL in ms
if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) or redis.call('GET', KEYS[1]) == ARGV[1] then
  return 1
end
return 0
