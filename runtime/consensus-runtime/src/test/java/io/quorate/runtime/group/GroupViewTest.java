package io.quorate.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.Generation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupViewTest {

    private static GroupView view(long decided, long version, long versionsBefore) {
        Membership members = new Membership(version, Member.voters("a:1"));
        Generation generation = new Generation(1, "raft", Map.of(), members, 5, 4, versionsBefore, 0, "raft");
        return new GroupView(NodeId.of(1), Optional.empty(), 1, decided, members, List.of(), Optional.of(generation));
    }

    @Test
    void aMembershipIsDecidedWithItsPositionInTheEnginesOwnNumbering() {
        assertThat(view(9, 110, 100).isMembershipDecided()).isFalse();
        assertThat(view(10, 110, 100).isMembershipDecided()).isTrue();
    }
}
