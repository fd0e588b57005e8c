package io.quorate.server.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.ProgramUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberProgramsTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final List<NodeId> BOTH = List.of(SELF, PEER);
    private static final ProgramId FIRST = new ProgramId("p", 1);
    private static final ProgramId SECOND = new ProgramId("p", 2);

    private final Map<String, ProgramUse> used = new HashMap<>();
    private final MemberPrograms members = new MemberPrograms(() -> used);
    private final List<Bytes> sent = new ArrayList<>();
    private final ProgramExchange exchange =
            new ProgramExchange((to, kind, payload) -> sent.add(payload), list(FIRST), members);

    @BeforeEach
    void tellOwnPrograms() {
        members.told(SELF, list(FIRST, SECOND));
    }

    private static ProgramList list(ProgramId... programs) {
        return new ProgramList(
                Stream.of(programs).collect(Collectors.toMap(id -> id, id -> "p.jar")));
    }

    @Test
    void theNewestVersionOfAllMembersRunsAndNeverAnOlderOneThanBefore() {
        members.told(PEER, list(FIRST, SECOND));
        assertThat(members.common("p", BOTH)).contains(SECOND);
        members.told(PEER, list(FIRST));
        assertThat(members.common("p", BOTH)).contains(FIRST);

        used.put("p", new ProgramUse(SECOND, BOTH));

        assertThat(members.common("p", BOTH)).isEmpty();
        assertThat(members.problem("p", BOTH))
                .isEqualTo(
                        "node 2 lacks program 'p' (version 2): restart it with p.jar in QUORATE_PLUGINS");
    }

    @Test
    void aSilentMemberCountsOnlyIfTheStateNamesIt() {
        used.put("p", new ProgramUse(FIRST, List.of(SELF)));
        assertThat(members.common("p", BOTH)).isEmpty();
        assertThat(members.allHave(TimeToLive.ID, List.of(PEER))).isFalse();
        assertThat(members.problem("p", BOTH)).startsWith("node 2 has not told");

        used.put("p", new ProgramUse(FIRST, BOTH));

        assertThat(members.common("p", BOTH)).contains(FIRST);
        assertThat(members.allHave(TimeToLive.ID, List.of(PEER))).isTrue();
    }

    @Test
    void aMemberThatComesBackWithAnOldBuildLosesItsProgramsAndAPausedOneDoesNot() {
        ask(1, 0);
        exchange.onEnvelope(
                Channel.MESSAGES,
                new Envelope(new ClusterId("c"), 8, 0, PEER, SELF, 1, sent.get(0)));
        IntStream.range(0, 20).forEach(round -> ask(1, round));
        assertThat(sent).hasSize(1);

        assertThat(members.common("p", BOTH)).contains(FIRST);
        IntStream.range(0, 20).forEach(round -> ask(2, 20));
        assertThat(members.common("p", BOTH)).isEmpty();
        used.put("p", new ProgramUse(FIRST, BOTH));
        assertThat(members.common("p", BOTH)).contains(FIRST);

        IntStream.rangeClosed(1, ProgramExchange.IGNORED_MAX).forEach(round -> ask(2, 20 + round));
        assertThat(members.common("p", BOTH)).isEmpty();
        assertThat(members.problem("p", BOTH)).contains("upgrade it");
    }

    private void ask(int connects, int received) {
        exchange.ask(
                List.of(
                        new PeerLink(
                                PEER,
                                "",
                                true,
                                0,
                                0,
                                0,
                                0,
                                0,
                                received,
                                0,
                                0,
                                0,
                                connects,
                                0,
                                Optional.empty())));
    }
}
