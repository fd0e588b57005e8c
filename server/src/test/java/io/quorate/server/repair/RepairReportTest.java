package io.quorate.server.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairReportTest {

    @Test
    void nodeThatStartsAtItsSecondAttemptShowsAllRepairs() {
        RepairReport report = new RepairReport(NodeId.of(1));
        report.repaired("manifest");
        report.subscribe(eventOfFailedStart -> {});
        report.repaired("snapshot");

        List<String> events = new ArrayList<>();
        report.subscribe(events::add);
        report.repaired("segment");

        assertThat(events).containsExactly("manifest", "snapshot", "segment");
    }
}
