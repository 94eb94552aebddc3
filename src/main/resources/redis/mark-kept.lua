-- Records that a message is kept for later, so that its sender's next messages wait for it.
-- KEYS: 1 kept messages of one resident
-- ARGV: 1 message key, 2 its arrival in ms, 3 how long it counts in ms
redis.call('ZADD', KEYS[1], 'NX', ARGV[2], ARGV[1])
return redis.call('PEXPIRE', KEYS[1], ARGV[3])
