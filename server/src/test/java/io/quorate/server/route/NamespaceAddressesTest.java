package io.quorate.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamespaceAddressesTest {
    @Test
    void onlyNodesThatShareAMachineShiftTheirPorts() {
        List<Member> members =
                List.of(member(2, "db1:7"), member(3, "db2:7"), member(5, "db2:8"), member(7, "localhost:7"));

        assertThat(members)
                .extracting(each -> NamespaceAddresses.offset(each.id(), members))
                .containsExactly(0, 2, 4, 6);
    }

    private static Member member(int id, String address) {
        return new Member(NodeId.of(id), address, "", Member.Role.VOTER);
    }
}
