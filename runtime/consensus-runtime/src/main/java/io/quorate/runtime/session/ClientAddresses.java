package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Polls;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The addresses of the members' client ports, which travel in their {@link Announcements}. Thread-safe. Internal.
 *
 * @hidden
 */
public final class ClientAddresses {

    /** How long an announcement counts as the present one. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** When a new port is announced again, since its replica's links may not be up at once. */
    private static final List<Long> REPEAT_SECONDS = List.of(1L, 5L);

    private final ConsensusEngine engine;
    private final PeerClocks clocks;
    private final Polls polls;
    private final Lanes lanes;

    ClientAddresses(ConsensusEngine engine, PeerClocks clocks, Polls polls, Lanes lanes) {
        this.engine = engine;
        this.clocks = clocks;
        this.polls = polls;
        this.lanes = lanes;
    }

    /** Tells the members that this replica has a client port. The supplier must not block. */
    public void advertise(Supplier<String> address) {
        clocks.announcements().setClientAddress(address);
        lanes.loop(this::ask);
        for (long seconds : REPEAT_SECONDS) {
            lanes.loopAfter(TimeUnit.SECONDS.toNanos(seconds), () -> {
                if (!clocks.announcements().hasHeardAll()) {
                    ask();
                }
            });
        }
    }

    private void ask() {
        clocks.ask(engine.status().membership(), lanes.nanoTime());
    }

    /** The address of each member, or an empty text. Those that are up get a moment to answer. */
    public CompletionStage<Map<NodeId, String>> ofMembers() {
        return polls.until(waited -> {
            Membership members = engine.status().membership();
            if (waited < WAIT_NANOS
                    && clocks.connected().stream().anyMatch(peer -> members.contains(peer) && !isFresh(peer))) {
                ask();
                return Optional.empty();
            }
            Map<NodeId, String> found = new LinkedHashMap<>();
            for (Member member : members.members()) {
                found.put(member.id(), clocks.announcements().clientAddressOf(member.id()));
            }
            return Optional.of(Collections.unmodifiableMap(found));
        });
    }

    private boolean isFresh(NodeId peer) {
        return clocks.announcements().wasHeard(peer, FRESH_NANOS);
    }
}
