package io.quorate.server.writable;

import io.quorate.kv.protocol.WriteObstacle;

/**
 * What has stopped one dry run.
 *
 * @param isCertain false if a change of the leader, or a node that is starting, can look the same
 */
record Finding(WriteObstacle obstacle, boolean isCertain) {}
