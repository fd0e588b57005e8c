package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.v3.KeyValue;

/**
 * The whole result of a read.
 *
 * @param count the number of keys in the range, before filter and limit
 * @param hasMore whether the limit has cut off entries
 */
record Listing(ReplyItems<KeyValue> keyValues, long count, boolean hasMore) {}
