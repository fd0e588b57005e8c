package io.quorate.server.placement;

import io.quorate.admin.v1.NodeRoom;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.status.OpenPorts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports this node's room for replicas. Thread-safe. */
@Singleton
@Replicated
final class OwnRoom implements NodeInfoPart {

    /** Replicas leave a twentieth of a disk free, up to this. */
    private static final long RESERVE_BYTES_MAX = 10L << 30;

    private static final int DISK_PER_RESERVE = 20;

    private final NodeConfig config;
    private final DiskMonitor disk;
    private final OpenPorts ports;
    private final ReplicaReports reports;
    private final NodeRoom fixed;

    OwnRoom(NodeConfig config, DiskMonitor disk, OpenPorts ports, ReplicaReports reports) {
        this.reports = reports;
        this.config = config;
        this.disk = disk;
        this.ports = ports;
        this.fixed = NodeRoom.newBuilder()
                .setZone(config.zone())
                .setHeapBytes(Runtime.getRuntime().maxMemory())
                .setRecordsChosenReplicas(true)
                .setAllowsDowngrade(config.allowsDowngrade())
                .addAllEngines(new TreeSet<>(config.engines().keySet()))
                .build();
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        StatusReply.Builder status = StatusReply.newBuilder();
        disk.addTo(status);
        NodeRoom.Builder room =
                fixed.toBuilder().setDiskFull(status.getDiskFull()).addAllPorts(usedPorts());
        if (status.getDiskSize() > 0) {
            long reserve = Math.min(RESERVE_BYTES_MAX, status.getDiskSize() / DISK_PER_RESERVE);
            room.setDiskBytes(Math.max(0, status.getDiskFree() - reserve));
        }
        info.setRoom(room.setLog(reports.ownLog()));
    }

    private List<Integer> usedPorts() {
        return Stream.of(
                        config.members().stream()
                                .filter(member -> member.id().equals(config.self()))
                                .map(Member::address),
                        ports.protocols().stream().flatMap(protocol -> ports.clientAddress(protocol).stream()),
                        ports.httpAddress().stream())
                .flatMap(addresses -> addresses)
                .flatMap(address -> HostPort.findLenient(address).stream())
                .map(HostPort::port)
                .toList();
    }
}
