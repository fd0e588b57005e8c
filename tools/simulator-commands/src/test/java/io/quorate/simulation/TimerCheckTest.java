package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.GroupContext;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check that applications use runs state machines with time, and lets their timers fire. */
@Tag("slow")
class TimerCheckTest {

    private static final Duration HOLD = Duration.ofDays(30);

    private record Hold(String seat) {}

    private static class Holds extends TypedStateMachine<Hold, Long> {
        final Map<String, Long> sinceBySeat = new TreeMap<>();

        Holds() {
            super(
                    Codec.of(
                            hold -> Bytes.utf8(hold.seat).toByteArray(),
                            bytes -> new Hold(Bytes.wrap(bytes).toUtf8())),
                    Codec.LONG);
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        protected int versionRequiredBy(Hold hold) {
            return 1;
        }

        @Override
        protected Long execute(Hold hold) {
            if (sinceBySeat.putIfAbsent(hold.seat, groupContext().now().toEpochMilli()) == null) {
                groupContext().setTimer(hold.seat, due());
            }
            return groupContext().position();
        }

        Instant due() {
            return groupContext().now().plus(HOLD);
        }

        @Override
        protected void onGroupTimer(String seat) {
            sinceBySeat.remove(seat);
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeInt(sinceBySeat.size());
            for (Map.Entry<String, Long> entry : sinceBySeat.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeLong(entry.getValue());
            }
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            assertThat(groupContext().snapshotVersion()).isEqualTo(2);
            sinceBySeat.clear();
            for (int left = in.readInt(); left > 0; left--) {
                sinceBySeat.put(in.readUTF(), in.readLong());
            }
        }
    }

    private static void check(Supplier<Holds> machines) {
        StateMachineCheck.of(machines, random -> new Hold("seat-" + random.nextInt(40)))
                .check(12, 2);
    }

    @Test
    void aCorrectStateMachinePassesAndItsLongTimersFire() {
        AtomicInteger fired = new AtomicInteger();
        class Counting extends Holds {
            @Override
            protected void onGroupTimer(String seat) {
                fired.incrementAndGet();
                super.onGroupTimer(seat);
            }
        }
        check(Counting::new);
        assertThat(fired).hasPositiveValue();
    }

    @Test
    void aTimerThatReadsTheClockIsFound() {
        class Doubting extends Holds {
            @Override
            protected void onGroupTimer(String seat) {
                if (System.currentTimeMillis() >= sinceBySeat.get(seat) + HOLD.toMillis()) {
                    super.onGroupTimer(seat);
                }
            }
        }
        assertThatThrownBy(() -> check(Doubting::new))
                .hasMessageContaining("after the timer 'seat-")
                .hasMessageContaining("Doubting.onGroupTimer");
    }

    @Test
    void aTimerThatIsSetByTheClockIsFoundBeforeItFires() {
        class ByClock extends Holds {
            @Override
            Instant due() {
                return Instant.now().plus(HOLD);
            }
        }
        assertThatThrownBy(() -> check(ByClock::new))
                .hasMessageContaining("after the command Hold[seat=seat-")
                .hasMessageContaining("the timers are ['seat-");
    }

    /** Each command sets a timer, which then acts as a command. */
    private static final class DurableEcho implements DurableStateMachine, VersionedStateMachine {
        private final SubmitWorlds.DurableChain chain = new SubmitWorlds.DurableChain();
        private final AtomicInteger fired;
        private GroupContext context;

        DurableEcho(AtomicInteger fired) {
            this.fired = fired;
        }

        @Override
        public int stateMachineVersion() {
            return 1;
        }

        @Override
        public void attachGroupContext(GroupContext attached) {
            context = attached;
        }

        @Override
        public Bytes execute(Decision decision) {
            context.setTimer("echo-" + decision.position() % 8, Duration.ofMillis(200));
            return chain.execute(decision);
        }

        @Override
        public void applyGroupTimer(String name) {
            fired.incrementAndGet();
            chain.execute(new Decision(context.position(), 1, Codec.LONG.encode(7L)));
        }

        @Override
        public void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
            chain.commit(position, sessionRows);
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return chain.sessionRows();
        }

        @Override
        public long lastApplied() {
            return chain.lastApplied();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return chain.prepareSnapshot();
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            chain.restore(position, in);
        }

        /** The snapshot of a chain begins with its hash. */
        Bytes hash() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (StateSnapshot snapshot = chain.prepareSnapshot()) {
                snapshot.writeTo(out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Bytes.wrap(out.toByteArray()).slice(0, Long.BYTES);
        }

        @Override
        public void close() {}
    }

    @Test
    void aDurableStateMachineWithTimersPasses() {
        AtomicInteger fired = new AtomicInteger();
        StateMachineCheck.ofBytes(() -> new DurableEcho(fired), random -> Codec.LONG.encode(random.nextLong()))
                .comparing(DurableEcho::hash)
                .check(1, 2);
        assertThat(fired).hasPositiveValue();
    }
}
