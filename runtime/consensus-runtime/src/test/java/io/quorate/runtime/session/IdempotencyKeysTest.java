package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SubmitLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class IdempotencyKeysTest {

    private static final int KEYS_MAX = 400;

    private final IdempotencyKeys keys = new IdempotencyKeys(new SessionRows(false), outcome -> true);

    /** Replicas of all releases must keep and refuse the same keys. */
    @Test
    void keysAreKeptRefusedAndRemovedAsByAPlainTable() {
        Map<Bytes, UsedKey> model = new HashMap<>();
        Random random = new Random(1);
        long now = 0;
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(400) == 0 ? random.nextInt(8) : 0;
            long time = now;
            keys.expire(time);
            model.values().stream()
                    .filter(key -> key.deadlineMillis() < time)
                    .sorted(Comparator.comparingLong(UsedKey::deadlineMillis).thenComparing(UsedKey::name))
                    .limit(16)
                    .toList()
                    .forEach(key -> model.remove(key.name()));

            Bytes name = Bytes.utf8("é".repeat(random.nextInt(2)) + random.nextInt(300));
            Bytes result = Bytes.utf8("result " + i);
            int lifetime = 1 + random.nextInt(3);
            model.computeIfPresent(name, (same, key) -> key.deadlineMillis() < time ? null : key);
            if (model.size() < KEYS_MAX) {
                model.putIfAbsent(name, new UsedKey(name, time + lifetime, 0, result));
            }
            SessionCommand.Key key = new SessionCommand.Key(lifetime, KEYS_MAX, name);

            assertThat(keys.executeOnce(key, Bytes.EMPTY, time, () -> result))
                    .isEqualTo(
                            model.containsKey(name)
                                    ? model.get(name).outcome()
                                    : Outcome.of(Outcome.Kind.TOO_MANY_KEYS).encode());
            assertThat(keys.copy()).hasSize(model.size());
        }
    }

    @Test
    void theDefaultLimitFitsTheSmallestHeapAndTheResults() {
        keys.load(new UsedKey(Bytes.wrap(new byte[36]), 1, 0, Bytes.wrap(new byte[6])).pack());
        assertThat(keys.countMax(SubmitLimits.DEFAULT, 500_000_000, true)).isEqualTo(5_000_000);
        assertThat(keys.countMax(SubmitLimits.DEFAULT, Long.MAX_VALUE, true)).isEqualTo(20_000_000);

        keys.load(new UsedKey(Bytes.utf8("k"), 1, 0, Bytes.wrap(new byte[341])).pack());
        assertThat(keys.countMax(SubmitLimits.DEFAULT, 500_000_000, true)).isEqualTo(2_000_000);
    }

    @Test
    void busyUserDoesNotLowerTheLimitWhileAMemberIsUnheard() {
        keys.executeOnce(new SessionCommand.Key(1, 3_000_001, Bytes.utf8("k")), Bytes.EMPTY, 0, () -> Bytes.EMPTY);
        KeyShares shares = new KeyShares(Duration.ofHours(1), () -> 0);
        for (int i = 0; i < 50_000; i++) {
            shares.limitOf("busy", 3_000_001);
        }
        SessionCommand.Key busy =
                new SessionCommand.Key(1, shares.limitOf("busy", 3_000_001), CallerIds.key("busy", "k"));
        assertThat(busy.keysMax()).isLessThan(shares.limitOf("other", 3_000_001));

        keys.executeOnce(busy.asSent(0, 3_000_001), Bytes.EMPTY, 0, () -> Bytes.EMPTY);

        assertThat(keys.countMax(SubmitLimits.DEFAULT, Long.MAX_VALUE, false)).isEqualTo(3_000_001);
    }

    @Test
    void whileAMemberIsUnheardTheDefaultLimitStaysAsItWas() {
        assertThat(keys.countMax(SubmitLimits.DEFAULT, Long.MAX_VALUE, false)).isEqualTo(1_000_000);

        SessionCommand.Key key = new SessionCommand.Key(1, 3_000_000, Bytes.utf8("k"));
        keys.executeOnce(key, Bytes.EMPTY, 1, () -> Bytes.EMPTY);
        assertThat(keys.countMax(SubmitLimits.DEFAULT, Long.MAX_VALUE, false)).isEqualTo(3_000_000);
        assertThat(keys.countMax(SubmitLimits.DEFAULT, 0, false)).isZero();
    }

    @Test
    void aNewMemberIsUnheardUntilItAnswers() {
        Announcements heard = new Announcements(NodeId.of(1), 0, () -> 0, () -> 0);
        Member self = Member.voter(NodeId.of(1), "n1");
        assertThat(heard.hasHeardAll()).isFalse();
        heard.expect(Membership.initial(List.of(self)));
        assertThat(heard.hasHeardAll()).isTrue();

        heard.expect(Membership.initial(List.of(self, Member.voter(NodeId.of(2), "n2"))));
        assertThat(heard.hasHeardAll()).isFalse();
        heard.read(NodeId.of(2), ByteBuffer.allocate(Announcements.BYTES_MIN));
        assertThat(heard.hasHeardAll()).isTrue();
    }

    @Test
    void theGroupsOfAProcessShareOnePartOfItsHeap() {
        long alone = keys.heap().spareBytes();
        IdempotencyKeys others = new IdempotencyKeys(new SessionRows(false), outcome -> true);

        others.load(new UsedKey(Bytes.utf8("k"), 1, 0, Bytes.wrap(new byte[1 << 20])).pack());
        assertThat(others.heap().spareBytes()).isEqualTo(alone);
        assertThat(keys.heap().spareBytes()).isEqualTo(alone - (1 << 20));

        others.expire(2);
        assertThat(keys.heap().spareBytes()).isEqualTo(alone);
    }

    @Test
    void keysOnDiskAlsoCountAsTheRowsThatAStartLoads() {
        long alone = keys.heap().spareBytes();
        IdempotencyKeys onDisk = new IdempotencyKeys(new SessionRows(true), outcome -> true);
        assertThat(onDisk.heap().spareBytes()).isEqualTo(alone / 3);

        onDisk.load(new UsedKey(Bytes.utf8("k"), 1, 0, Bytes.wrap(new byte[1 << 20])).pack());
        assertThat(keys.heap().spareBytes()).isEqualTo(alone - (3 << 20));
        onDisk.clear();
    }

    @Test
    void aKeyWithoutRoomLosesItsLargeResultButItsCommandRunsOnce() {
        Bytes large = Bytes.wrap(new byte[Math.toIntExact(Runtime.getRuntime().maxMemory() / 64)]);
        SessionCommand.Key key = new SessionCommand.Key(1, KEYS_MAX, Bytes.utf8("k"));
        KeyHeap ofOthers = new KeyHeap(false);
        ofOthers.set(Runtime.getRuntime().maxMemory());
        try {
            assertThat(keys.executeOnce(key, Bytes.EMPTY, 0, () -> large).size())
                    .isEqualTo(large.size());

            Bytes repeated = keys.executeOnce(key, Bytes.EMPTY, 0, () -> Bytes.utf8("again"));

            assertThat(repeated.size()).isEqualTo(KeptResults.ABSENT.size());
        } finally {
            ofOthers.detach();
            keys.clear();
        }
    }

    @Test
    void noLimitExceedsTheHeap() {
        keys.load(new UsedKey(Bytes.wrap(new byte[36]), 1, 0, Bytes.wrap(new byte[1_906])).pack());
        SubmitLimits chosen = SubmitLimits.DEFAULT.withKeys(Duration.ofHours(1), 3_000_000);

        assertThat(keys.countMax(SubmitLimits.DEFAULT, 32_000_000, true)).isEqualTo(16_000);
        assertThat(keys.countMax(chosen, 32_000_000, true)).isEqualTo(32_000);
        assertThat(keys.countMax(chosen, Long.MAX_VALUE, true)).isEqualTo(3_000_000);
    }

    @Test
    void aGroupThatIsFullSaysSoAndLeavesRoomForAnother() {
        KeyHeap busy = new KeyHeap(false);
        AtomicInteger reports = new AtomicInteger();
        busy.whenExceeded(reports::incrementAndGet);

        busy.set(2 * busy.spareBytes());
        long left = keys.heap().spareBytes();
        busy.set(0);

        assertThat(reports).hasValue(1);
        assertThat(left).isEqualTo(Runtime.getRuntime().maxMemory() / 1_024);
    }
}
