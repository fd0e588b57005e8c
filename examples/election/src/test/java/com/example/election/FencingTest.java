package com.example.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three instances in one process, over real connections and on real disks. */
@Timeout(120)
class FencingTest {

    private record Leader(NodeId id, long token) {}

    @TempDir Path folder;

    private final Map<NodeId, Election> elections = new TreeMap<>();
    private final BlockingQueue<Leader> leaders = new LinkedBlockingQueue<>();

    @AfterEach
    void closeAll() {
        elections.values().forEach(Election::close);
    }

    @Test
    void aFormerLeaderCannotOverwriteItsSuccessor() throws Exception {
        List<Member> members = Member.voters(freeAddress(), freeAddress(), freeAddress());
        for (Member member : members) {
            NodeId self = member.id();
            Election election =
                    Election.builder(self, members, folder.resolve("node-" + self))
                            .replica(replica -> replica.cluster("reports").transport("thrift"))
                            .onElected(token -> leaders.add(new Leader(self, token)))
                            .start();
            elections.put(self, election);
        }
        FencedReport report = new FencedReport();
        Leader first = leaders.take();
        elections.get(first.id()).close();
        Leader second = leaders.take();

        assertTrue(report.write(second.token(), "new"));
        assertFalse(report.write(first.token(), "late"));
        assertEquals("new", report.text());
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "localhost:" + socket.getLocalPort();
        }
    }
}
