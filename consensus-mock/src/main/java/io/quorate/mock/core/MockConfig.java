package io.quorate.mock.core;

import java.time.Duration;

/**
 * The settings of a {@link MockCore}.
 *
 * @param immediate whether the first voter always leads and commits without a majority
 * @param heartbeat the interval between heartbeats
 * @param electionMin the shortest election timeout
 * @param electionMax the longest election timeout
 * @param batchBytesMax the size limit for the entries of one message; a single entry may exceed it
 */
public record MockConfig(
        boolean immediate, Duration heartbeat, Duration electionMin, Duration electionMax, long batchBytesMax) {}
