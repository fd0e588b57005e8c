package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TypedStateMachineTest {

    private static final class Sum extends TypedStateMachine<Long, Long> {
        long value;
        Runnable duringExecute = () -> {};

        Sum(Codec<Long> commands) {
            super(commands, Codec.LONG);
        }

        @Override
        protected Long execute(Long amount) {
            value = Math.addExact(value, amount);
            duringExecute.run();
            return value;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(value);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            value = in.readLong();
        }
    }

    private final Sum sum = new Sum(Codec.LONG);

    private long add(long amount) {
        Decision decision = new Decision(sum.lastApplied() + 1, 1, sum.encodeCommand(amount));
        return sum.decodeResult(sum.apply(List.of(decision)).get(0));
    }

    @Test
    void aSnapshotKeepsTheStateOfItsPosition() throws IOException {
        add(5);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = sum.prepareSnapshot()) {
            add(7);
            snapshot.writeTo(out);
            sum.restore(snapshot.position(), new ByteArrayInputStream(out.toByteArray()));
        }
        assertThat(sum.lastApplied()).isEqualTo(1);
        assertThat(add(1)).isEqualTo(6);
    }

    @Test
    void anExceptionIsTheResultOfItsCommand() {
        add(1);
        assertThatThrownBy(() -> add(Long.MAX_VALUE))
                .isInstanceOfSatisfying(
                        CommandFailedException.class,
                        e -> assertThat(e.type()).isEqualTo("java.lang.ArithmeticException"));
        assertThat(add(1)).isEqualTo(2);
    }

    @Test
    void aLocalFailureStopsTheStateMachine() {
        sum.duringExecute = () -> {
            throw new UncheckedIOException(new IOException("disk"));
        };
        assertThatThrownBy(() -> add(1)).isInstanceOf(UncheckedIOException.class);

        assertThat(sum.runQuery(() -> sum.value, Runnable::run).toCompletableFuture())
                .isCompletedExceptionally();
        assertThatThrownBy(sum::prepareSnapshot).hasMessageContaining("incomplete");
    }

    @Test
    void aQueryDoesNotSeeATimerUntilItsBatchHasEnded() {
        sum.commandUndo().expect(true);
        sum.applyGroupTimer("any");

        CompletableFuture<Long> read =
                sum.runQuery(() -> sum.value, Runnable::run).toCompletableFuture();
        assertThat(read).isNotDone();
        sum.commandUndo().expect(false);
        assertThat(read).isCompletedWithValue(0L);
    }

    @Test
    void aCommandThatCannotBeDecodedIsRefusedOrStopsTheReplica() {
        Sum lopsided = new Sum(
                Codec.of(value -> new byte[1], bytes -> ByteBuffer.wrap(bytes).getLong()));
        assertThat(lopsided.problemOf(lopsided.encodeCommand(1L))).isInstanceOf(ConsensusError.Invalid.class);
        assertThatThrownBy(() -> sum.apply(List.of(new Decision(1, 1, Bytes.utf8("x")))))
                .hasMessageContaining("cannot decode");
    }

    @Test
    void anAppliedCommandIsNeverReportedAsRejected() {
        Codec<String> fragile = Codec.of(text -> new byte[Integer.parseInt(text)], bytes -> "");
        TypedStateMachine<String, String> echo = new TypedStateMachine<>(Codec.STRING, fragile) {
            @Override
            protected String execute(String command) {
                return command.isEmpty() ? null : command;
            }

            @Override
            protected void save(DataOutputStream out) {}

            @Override
            protected void load(DataInputStream in) {}
        };
        List<Bytes> results = echo.apply(List.of(new Decision(1, 1, Bytes.EMPTY), new Decision(2, 1, Bytes.utf8("x"))));

        assertThat(echo.decodeResult(results.get(0))).isNull();
        assertThatThrownBy(() -> echo.decodeResult(results.get(1))).hasMessageContaining("was applied");
    }

    @Test
    void aSnapshotThatProvesDamagedAtItsEndChangesNothing() throws IOException {
        add(5);
        InputStream failing = InputStream.nullInputStream();
        failing.close();
        InputStream damaged = new SequenceInputStream(new ByteArrayInputStream(new byte[8]), failing);

        assertThatThrownBy(() -> sum.restore(9, damaged)).isInstanceOf(IOException.class);

        assertThat(add(1)).isEqualTo(6);
    }

    @Test
    void saveFailsEvenIfItSwallowsAFailedWrite() throws IOException {
        OutputStream failing = OutputStream.nullOutputStream();
        failing.close();
        BackgroundSave.View careless = out -> new PrintStream(out).write(new byte[1 << 16]);

        assertThatThrownBy(() -> SaveStream.save(careless, failing)).isInstanceOf(IOException.class);
    }

    @Test
    void loadMustReadAllThatSaveWrote() {
        assertThatThrownBy(() -> sum.restore(1, new ByteArrayInputStream(new byte[9])))
                .hasMessageContaining("1 bytes unread");
    }

    @Test
    void aQueryDuringAChangeRunsAfterItWithoutBlocking() {
        List<CompletableFuture<Long>> reads = new ArrayList<>();
        sum.duringExecute = () -> {
            reads.add(sum.runQuery(() -> sum.value, Runnable::run).toCompletableFuture());
            assertThat(reads.get(0)).isNotDone();
            sum.value++;
        };
        add(1);
        assertThat(reads.get(0)).isCompletedWithValue(2L);
    }
}
