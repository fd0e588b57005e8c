package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The check that applications use passes a correct state machine, and names the fault of others. */
@Tag("slow")
class StateMachineCheckTest {

    private record Visit(int count, List<String> from) {}

    private static class Visits extends TypedStateMachine<String, Long> {
        final Map<String, Visit> byPage = new HashMap<>();
        long total;
        transient long executedHere;

        Visits() {
            super(Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(String page) {
            executedHere++;
            total++;
            Visit before = byPage.remove(page);
            if (before == null || before.count < 3) {
                byPage.put(page, new Visit(before == null ? 1 : before.count + 1, List.of(page)));
            }
            return 0L;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(total);
            out.writeInt(byPage.size());
            for (Map.Entry<String, Visit> entry : byPage.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeInt(entry.getValue().count);
            }
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            byPage.clear();
            total = in.readLong();
            for (int left = in.readInt(); left > 0; left--) {
                String page = in.readUTF();
                byPage.put(page, new Visit(in.readInt(), List.of(page)));
            }
        }
    }

    private static void check(Supplier<Visits> machines) {
        StateMachineCheck.of(machines, random -> "page-" + random.nextInt(40)).check(1, 2);
    }

    @Test
    void aCorrectStateMachinePasses() {
        check(Visits::new);
    }

    @Test
    void aFailureThatAGroupRejectsOnlyAfterAskingAllMembersIsFound() {
        class Overflowing extends Visits {
            @Override
            protected Long execute(String page) {
                throw new StackOverflowError("too deep");
            }
        }
        class Unreadable extends Visits {
            @Override
            protected Long execute(String page) {
                throw new UncheckedIOException(new IOException("malformed"));
            }
        }
        assertThatThrownBy(() -> check(Overflowing::new)).hasMessageContaining("StackOverflowError: too deep");
        assertThatThrownBy(() -> check(Unreadable::new)).hasMessageContaining("IOException: malformed");
    }

    @Test
    void aClockInTheStateIsFound() {
        class WithClock extends Visits {
            @Override
            protected Long execute(String page) {
                total = System.nanoTime();
                return super.execute(page);
            }
        }
        assertThatThrownBy(() -> check(WithClock::new))
                .hasMessageContaining("not deterministic")
                .hasMessageContaining("field 'total'");
    }

    static Stream<Named<LongSupplier>> clocks() {
        Clock injected = Clock.systemUTC();
        return Stream.of(
                named("currentTimeMillis", () -> System.currentTimeMillis()),
                named("a method reference", () -> ((LongSupplier) System::nanoTime).getAsLong() / 1_000_000),
                named("Instant", () -> Instant.now().toEpochMilli()),
                named("LocalDate", () -> LocalDate.now(ZoneOffset.UTC).toEpochDay() * 86_400_000),
                named("Date", StateMachineCheckTest::millisOfDate),
                named("Calendar", () -> Calendar.getInstance().getTimeInMillis()),
                named("a clock from outside", injected::millis));
    }

    // Applications still use it.
    @SuppressWarnings("JavaUtilDate")
    private static long millisOfDate() {
        return new Date().getTime();
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void anExpiryThatIsComparedWithAClockIsFound(LongSupplier clock) {
        long deadline = clock.getAsLong() + Duration.ofDays(400).toMillis();
        class Expiring extends Visits {
            @Override
            protected Long execute(String page) {
                return clock.getAsLong() > deadline ? -1 : super.execute(page);
            }
        }
        assertThatThrownBy(() -> check(Expiring::new))
                .hasMessageContaining("not deterministic: after the command page-")
                .hasMessageMatching(".*the result is (-1 instead of 0|0 instead of -1);.*")
                .hasMessageContaining("read a clock at " + getClass().getName());
        assertThat(clock.getAsLong()).as("the test's own clock").isLessThan(deadline);
    }

    private static final class LongExpired extends Visits {
        @Override
        protected Long execute(String page) {
            if (System.currentTimeMillis() < 1_000_000_000) {
                throw new IllegalStateException("too early");
            }
            return super.execute(page);
        }
    }

    @Test
    void aDeadlineInTheFarPastIsFoundUnlessReplicasShareTheClock() {
        assertThatThrownBy(() -> check(LongExpired::new))
                .hasMessageContaining("the exception java.lang.IllegalStateException")
                .hasMessageContaining("too early");
        StateMachineCheck.of(LongExpired::new, random -> "page").withOneClock().check(1, 1);
    }

    @Test
    void aLoadThatDropsExpiredEntriesIsFound() {
        Instant deadline = Instant.now().plus(Duration.ofDays(1));
        class Tidying extends Visits {
            @Override
            protected void load(DataInputStream in) throws IOException {
                super.load(in);
                byPage.values().removeIf(visit -> Instant.now().isAfter(deadline));
            }
        }
        assertThatThrownBy(() -> check(Tidying::new)).hasMessageContaining("field 'byPage'");
    }

    static Stream<Collection<Long>> unordered() {
        return Stream.of(
                Set.of(1L, 2L), Set.of(1L, 2L, 3L), Map.of(1L, "a", 2L, "b").keySet());
    }

    @ParameterizedTest
    @MethodSource("unordered")
    void theOrderOfAnImmutableCollectionIsFound(Collection<Long> seats) {
        class TakingTheFirst extends Visits {
            @Override
            protected Long execute(String page) {
                return seats.iterator().next();
            }
        }
        assertThatThrownBy(() -> check(TakingTheFirst::new)).hasMessageContaining("the result is");
    }

    @Test
    void clocksAndSetsThatDecideNothingPass() {
        class Timed extends Visits {
            final transient LongAdder busyNanos = new LongAdder();

            @Override
            protected Long execute(String page) {
                long start = System.nanoTime();
                total += Set.of(1, 2, 3, 4, 5).stream()
                        .mapToInt(number -> number)
                        .sum();
                total += Map.of(1, 10, 2, 20).values().stream()
                        .mapToInt(number -> number)
                        .sum();
                busyNanos.add(System.nanoTime() - start);
                return super.execute(page);
            }
        }
        check(Timed::new);
    }

    @Test
    void aCanonicalFormThatDependsOnTheReplicaIsFound() {
        class Canonical extends Visits implements CanonicalState {
            @Override
            public void writeCanonical(DataOutputStream out) throws IOException {
                out.writeLong(total);
            }
        }
        class Local extends Canonical {
            @Override
            public void writeCanonical(DataOutputStream out) throws IOException {
                out.writeUTF(Set.of("a", "b").toString());
            }
        }
        check(Canonical::new);
        assertThatThrownBy(() -> check(Local::new)).hasMessageContaining("writeCanonical");
    }

    @Test
    void aResultThatDependsOnTheReplicaIsFound() {
        class LocalResult extends Visits {
            @Override
            protected Long execute(String page) {
                return super.execute(page) + executedHere;
            }
        }
        assertThatThrownBy(() -> check(LocalResult::new))
                .hasMessageContaining("not deterministic")
                .hasMessageContaining("the result");
    }

    @Test
    void aFieldThatTheSnapshotForgetsIsFoundThoughNoResultShowsIt() {
        class Forgetful extends Visits {
            String lastPage = "";

            @Override
            protected Long execute(String page) {
                lastPage = lastPage.equals(page) ? "" : page;
                return super.execute(page);
            }
        }
        assertThatThrownBy(() -> check(Forgetful::new))
                .hasMessageContaining("does not restore")
                .hasMessageContaining("field 'lastPage'");
    }

    @Test
    void aFieldThatLoadLeavesUnreadIsFoundButATrailerIsNoFault() {
        class Zipped extends Visits {
            @Override
            protected void save(DataOutputStream out) throws IOException {
                try (ZipOutputStream zip = new ZipOutputStream(out)) {
                    zip.putNextEntry(new ZipEntry("visits"));
                    super.save(new DataOutputStream(zip));
                }
            }

            @Override
            protected void load(DataInputStream in) throws IOException {
                ZipInputStream zip = new ZipInputStream(in);
                zip.getNextEntry();
                super.load(new DataInputStream(zip));
            }
        }
        class HalfLoaded extends Visits {
            long lengths;

            @Override
            protected Long execute(String page) {
                lengths += page.length();
                return super.execute(page);
            }

            @Override
            protected void save(DataOutputStream out) throws IOException {
                super.save(out);
                out.writeLong(lengths);
            }
        }
        check(Zipped::new);
        assertThatThrownBy(() -> check(HalfLoaded::new)).hasMessageContaining("8 bytes unread");
    }

    @Test
    void aLoadThatKeepsOldEntriesIsFound() {
        class Merging extends Visits {
            @Override
            protected void load(DataInputStream in) throws IOException {
                Map<String, Visit> old = new HashMap<>(byPage);
                super.load(in);
                old.forEach(byPage::putIfAbsent);
            }
        }
        assertThatThrownBy(() -> check(Merging::new))
                .hasMessageContaining("does not restore")
                .hasMessageContaining("field 'byPage'");
    }
}
