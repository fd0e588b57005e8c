package io.quorate.server.backup;

import io.quorate.admin.status.BackupReport;
import io.quorate.admin.status.StatusNotes;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.clock.Clocks;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.group.Consensus;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.StatusPart;
import java.time.Instant;
import java.util.Optional;

/** Starts the scheduled backups once the engine runs, and reports them in the status. */
public final class BackupService implements NodeService, StatusPart {
    private final NodeBackups backups;
    private final Consensus consensus;
    private final Optional<HistoryGate> gate;
    private final LatestDigests digests;
    private final Clocks clocks;

    public BackupService(
            NodeBackups backups,
            Consensus consensus,
            Optional<HistoryGate> gate,
            LatestDigests digests,
            Clocks clocks) {
        this.backups = backups;
        this.consensus = consensus;
        this.gate = gate;
        this.digests = digests;
        this.clocks = clocks;
    }

    @Override
    public void start() {
        backups.start(consensus, gate, digests, clocks);
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        FurtherBackups further = backups.further();
        further.concernAt(consensus.engine().status().node().value())
                .ifPresent(concern -> StatusNotes.concern(status, concern));
        backups.backup().ifPresent(backup -> {
            backup.concerns().forEach(concern -> StatusNotes.concern(status, concern));
            BackupReport.addTo(status, further.worstWith(backup.status()), Instant.now());
            status.getBackupBuilder().setFurtherAgeMillis(further.age().toMillis());
        });
    }
}
