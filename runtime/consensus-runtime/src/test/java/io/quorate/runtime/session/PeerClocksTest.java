package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.support.Fields;
import io.quorate.support.session.ClockReadings;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Replicas in virtual time, of which the first has a wrong clock. */
class PeerClocksTest {
    private static final long HOUR = 3_600_000;
    private static final long YEAR = 365 * 24 * HOUR;
    private static final long[] SPANS = {0, 1, 3_000, 40_000, HOUR, 12 * YEAR};
    private static final Transport NO_LINKS = (Transport) Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (proxy, method, arguments) -> List.of());

    private long trueMillis = 1_800_000_000_000L;
    private long errorMillis;
    private long groupMillis;
    private Membership members;

    private final class Replica {
        final NodeId id;
        final long bootMillis = trueMillis;
        final PeerClocks clocks;

        /** What was added to the timeout of this boot's session; empty until that is open. */
        OptionalLong sessionExtension = OptionalLong.empty();

        Replica(int id) {
            this.id = NodeId.of(id);
            EngineContext context = new EngineContext(
                    new ClusterId("test"), 0, 0, this.id, members, NO_LINKS, null, null, null, null, 1);
            this.clocks = new PeerClocks(
                    context,
                    null,
                    new ClockReadings(this::wallMillis, this::nanoTime),
                    new Announcements(this.id, 0, () -> 0, this::nanoTime),
                    () -> groupMillis,
                    false,
                    () -> false,
                    () -> false);
        }

        long wallMillis() {
            return trueMillis + (id.value() == 1 ? errorMillis : 0);
        }

        long nanoTime() {
            return TimeUnit.MILLISECONDS.toNanos(trueMillis - bootMillis);
        }

        void hear(Replica peer) {
            Bytes reading = Fields.write(out -> {
                out.writeLong(peer.wallMillis());
                out.writeShort(0);
                new Announcements(peer.id, 0, () -> Long.MAX_VALUE, () -> 0).writeOwn(out);
            });
            clocks.onReading(peer.id, reading, false);
        }

        OptionalLong timestamp(boolean leads) {
            EngineStatus status = new EngineStatus(
                    id,
                    "",
                    EngineStatus.Health.RUNNING,
                    "",
                    leads,
                    Optional.empty(),
                    1,
                    0,
                    0,
                    0,
                    members,
                    List.of(),
                    Optional.empty());
            return clocks.timestamp(status, nanoTime());
        }
    }

    private Replica[] begin(int size) {
        groupMillis = 0;
        members = Membership.initial(IntStream.rangeClosed(1, size)
                .mapToObj(id -> Member.voter(NodeId.of(id), "n" + id))
                .toList());
        return IntStream.rangeClosed(1, size).mapToObj(Replica::new).toArray(Replica[]::new);
    }

    /**
     * The group's time never passes the true time. So a deadline lasts if it was counted from the true time or a later
     * one.
     */
    @Test
    void noKeyOrSessionEndsBeforeItsDurationHasPassed() {
        int submitted = 0;
        for (long seed = 1; seed <= 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            trueMillis = 1_800_000_000_000L;
            Replica[] replicas = begin(new int[] {2, 3, 3, 5}[random.nextInt(4)]);
            for (int step = 0; step < 40; step++) {
                int one = random.nextInt(replicas.length);
                int other = (one + 1 + random.nextInt(replicas.length - 1)) % replicas.length;
                switch (random.nextInt(8)) {
                    case 0 -> errorMillis = SPANS[random.nextInt(6)] * random.nextInt(-1, 2);
                    case 1 -> trueMillis += SPANS[random.nextInt(5)];
                    case 2 -> replicas[one] = new Replica(one + 1);
                    case 3, 4 -> replicas[one].hear(replicas[other]);
                    default -> submitted += submit(replicas[one], random, "seed " + seed) ? 1 : 0;
                }
            }
        }
        assertThat(submitted).isGreaterThan(10_000);
    }

    private boolean submit(Replica replica, SplittableRandom random, String world) {
        OptionalLong timestamp = replica.timestamp(false);
        if (timestamp.isEmpty()) {
            return false;
        }
        long stamp = timestamp.getAsLong();
        long extension = replica.clocks.possibleJumpMillis(members, stamp);
        if (replica.sessionExtension.isEmpty()) {
            replica.sessionExtension = OptionalLong.of(extension);
        }
        assertThat(stamp).as(world + ": the group's time").isLessThanOrEqualTo(trueMillis);
        assertThat(stamp + extension).as(world + ": a key").isGreaterThanOrEqualTo(trueMillis);
        assertThat(stamp + replica.sessionExtension.getAsLong())
                .as(world + ": a session")
                .isGreaterThanOrEqualTo(trueMillis);
        groupMillis = random.nextBoolean() ? Math.max(groupMillis, stamp) : groupMillis;
        return true;
    }

    @Test
    void clockThatIsOutvotedExtendsNoKey() {
        Replica[] replicas = begin(5);
        errorMillis = YEAR;
        replicas[1].hear(replicas[0]);
        replicas[1].hear(replicas[2]);

        assertThat(replicas[1].clocks.possibleJumpMillis(members, trueMillis)).isZero();
    }

    @Test
    void nodeBesideAGroupOfOneDoesNotTakeItselfForTheOnlyMember() {
        Replica[] replicas = begin(2);
        members = Membership.initial(List.of(Member.voter(NodeId.of(2), "n2")));

        errorMillis = YEAR;
        assertThat(replicas[0].timestamp(false)).isEmpty();
        assertThat(replicas[1].timestamp(true)).hasValue(trueMillis);

        errorMillis = -YEAR;
        replicas[0].hear(replicas[1]);
        assertThat(replicas[0].clocks.possibleJumpMillis(members, trueMillis - YEAR))
                .isEqualTo(YEAR);
    }

    @Test
    void leaderThatIsCutOffDoesNotTrustItsClockAtOnce() {
        Replica leader = begin(3)[0];
        assertThat(leader.timestamp(true)).isEmpty();
        trueMillis += 3_000;
        assertThat(leader.timestamp(true)).hasValue(trueMillis);
    }

    @Test
    void truncatedReadingIsIgnored() {
        Replica[] replicas = begin(2);
        replicas[0].clocks.onReading(replicas[1].id, Fields.write(out -> out.writeLong(trueMillis)), false);
        assertThat(replicas[0].timestamp(false)).isEmpty();
    }
}
