package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailuresTest {

    private static final Member LEADER = new Member(NodeId.of(3), "db3:7001", "db3:50051", Member.Role.VOTER);

    @Test
    void onlyAViolatedInvariantHasThatReason() {
        assertThat(reasonOf("failed with io.quorate.kv.program.Invariant$Violation"))
                .isEqualTo("INVARIANT_VIOLATED");
        assertThat(reasonOf("failed with java.lang.IllegalStateException")).isEmpty();
    }

    private static String reasonOf(String stored) {
        return new Failures(Member::clientAddress)
                .of(new KvException(new KvError.Invalid(stored)))
                .detail()
                .getReason();
    }

    @Test
    void clientsGetTheAddressForClients() {
        ConsensusError error = new ConsensusError.NotLeader(Optional.of(LEADER));
        ErrorDetail detail =
                new Failures(Member::clientAddress).of(error.asException()).detail();
        assertThat(detail.getLeaderClientAddress()).isEqualTo("db3:50051");
        assertThat(detail.getMessage()).contains("node 3 at db3:50051").doesNotContain("7001");
    }
}
