package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WorkLimitTest {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final String REFUSAL = "the call needs too much work at once";

    private final ProgramRig rig = new ProgramRig(MemoryStores.open());

    private static Function<ProgramContext, String> repeat(int times, Consumer<ProgramContext> step) {
        return context -> {
            for (int i = 0; i < times; i++) {
                step.accept(context);
            }
            return "done";
        };
    }

    private static void fill(ProgramContext context, long deadline) {
        for (int i = 0; i < 1_000; i++) {
            context.table("t").put(Layout.number(i), A, deadline);
        }
    }

    private static void scan(ProgramContext context) {
        context.table("t").scan(Bytes.EMPTY, item -> true);
    }

    @Test
    void expiredKeysThatAScanPassesOverAreChargedButNotInAnOldLog() {
        rig.change(context -> fill(context, rig.now + 1));
        rig.now++;

        assertThat(rig.callLimited(repeat(1_100, WorkLimitTest::scan))).startsWith(REFUSAL);
        assertThat(rig.call(repeat(1_100, WorkLimitTest::scan))).isEqualTo("done");
    }

    @Test
    void keysThatTheCallHasDeletedAreCharged() {
        rig.change(context -> fill(context, Long.MAX_VALUE));

        String reply = rig.callLimited(context -> {
            ProgramTable table = context.table("t");
            table.scan(Bytes.EMPTY, item -> {
                table.delete(item.key());
                return true;
            });
            return repeat(1_100, WorkLimitTest::scan).apply(context);
        });

        assertThat(reply).startsWith(REFUSAL);
        assertThat(rig.query(0, context -> context.table("t").size())).isEqualTo("1000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "size", "family", "tables", "own"})
    void aLoopWithoutAnEndIsStopped(String kind) {
        Consumer<ProgramContext> step = switch (kind) {
            case "get" -> context -> context.table("t").get(A);
            case "size" -> context -> context.table("t").size();
            case "family" -> context -> context.columnFamily(MAIN).scan(A, item -> true);
            case "tables" ->
                context -> context.table("t" + context.work().steps()).put(A, A);
            default -> context -> context.work().charge(1_000);
        };

        assertThat(rig.callLimited(repeat(2_000_000, step))).startsWith(REFUSAL);
    }

    @Test
    void aWriteThatTheLimitHasInterruptedFailsTheCallEvenIfTheProgramCatchesIt() {
        String reply = rig.callLimited(context -> {
            context.work().allow(1_000);
            Throwable caught = catchThrowable(() -> context.table("t").put(A, A));
            context.work().allow(Work.CALL_STEPS_MAX);
            return caught;
        });

        assertThat(reply).startsWith(REFUSAL);
        assertThat(rig.query(0, context -> context.table("t").get(A).isPresent()))
                .isEqualTo("false");
    }

    @Test
    void aProgramCanDiscardItsChangesAndGoOnWhileExpiredKeysStayGone() {
        Bytes c = Bytes.utf8("c");
        rig.putFor(MAIN, A, 1);
        rig.putFor(MAIN, B, 1);
        rig.now++;

        String reply = rig.callLimited(context -> {
            context.columnFamily(MAIN).scan(A, item -> true);
            context.columnFamily(MAIN).put(c, c);
            context.discardChanges();
            context.columnFamily(MAIN).put(B, c);
            return "done";
        });

        assertThat(reply).isEqualTo("done");
        assertThat(rig.versions.get(MAIN, A)).isEmpty();
        assertThat(rig.versions.get(MAIN, B)).contains(c);
        assertThat(rig.versions.get(MAIN, c)).isEmpty();
    }

    @Test
    void theChargesStayAsTheyAreInEveryKindOfStore() {
        for (KvStore store : List.of(MemoryStores.open(), MemoryStores.deferring(MemoryStores.open()))) {
            ProgramRig each = new ProgramRig(store);
            each.apply(ProgramRig.command(VersionedStore.UPGRADE, List.of()));
            each.change(context -> fill(context, each.now + 5));
            each.change(context -> context.table("t").put(B, Bytes.wrap(new byte[4_000])));
            each.putFor(MAIN, A, 5);
            each.putFor(MAIN, B, 500);
            each.now += 5;
            List<Consumer<ProgramContext>> steps = List.of(
                    context -> context.table("t").get(B),
                    WorkLimitTest::scan,
                    WorkLimitTest::scan,
                    context -> context.table("t").put(A, A, each.now + 1),
                    context -> context.table("t").delete(B),
                    context -> context.table("t").clear(),
                    context -> context.columnFamily(MAIN).scan(A, item -> true),
                    context -> context.columnFamily(MAIN).put(B, A));

            String charged = each.callLimited(context -> {
                List<Long> charges = new ArrayList<>();
                for (Consumer<ProgramContext> step : steps) {
                    long before = context.work().steps();
                    step.accept(context);
                    charges.add(context.work().steps() - before);
                }
                return charges;
            });

            assertThat(charged)
                    .as("other charges need a new version of the limited call")
                    .isEqualTo("[1548, 528228, 528228, 1502, 1846, 8388608, 7629, 1659]");
        }
    }

    @Test
    void aLimitedCallKeepsItsFormatAndIsNeverSkipped() {
        ProgramId missing = new ProgramId("p", 2);
        KvCommand.Run limited = LimitedCall.of(ProgramRig.command(missing, List.of(A)));

        assertThat(limited.program()).isEqualTo(new ProgramId("limited-call", 1));
        assertThat(limited.arguments()).extracting(Bytes::toHex).containsExactly("000000020400000070", "61");
        assertThatThrownBy(() -> rig.apply(limited)).isInstanceOf(ProgramMissingException.class);
        assertThat(rig.versions.programs().awaited()).contains(missing);
        assertThat(Stream.of(
                        List.<Bytes>of(), List.of(A), List.of(Layout.number(-1).concat(A))))
                .allSatisfy(malformed -> assertThat(rig.apply(ProgramRig.command(LimitedCall.ID, malformed)))
                        .isInstanceOf(KvOutcome.Rejected.class));
    }
}
