package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.v3.LeaderResponse;

/**
 * The leader of an election at one revision.
 *
 * @param name the election's name
 */
public record Observation(ByteString name, long revision, LeaderResponse response) {}
