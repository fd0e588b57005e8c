package io.quorate.server.group;

import io.quorate.api.Transport;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.LocalDisk;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;

/** A {@link KvGroup}'s view of its node. */
public record SharedParts(
        NodeConfig config,
        Transport transport,
        PeerDirectory peers,
        LocalDisk disk,
        Readers readers,
        Scheduler scheduler) {}
