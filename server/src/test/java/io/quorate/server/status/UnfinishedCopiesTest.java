package io.quorate.server.status;

import static io.quorate.kv.KvStore.DEFAULT_COLUMN_FAMILY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.Transaction;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.kv.FakeKvStore;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnfinishedCopiesTest {

    private static final int KEPT_VERSIONS = 5_000;
    private static final Bytes RECORD = Bytes.utf8(UnfinishedCopy.KEY_PREFIX + "etcd");

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final VersionedStore store =
            new VersionedStore(counted(new FakeKvStore()), new KeptWindow(KEPT_VERSIONS, 1 << 20));
    private final UnfinishedCopies copies = new UnfinishedCopies(store, scheduler, new Readers(Runnable::run));

    private int reads;
    private boolean readsFail;

    @BeforeEach
    void start() {
        writeOtherKeys(1);
        copies.start();
        assertThat(reported()).isZero();
    }

    @Test
    void writesOfOtherKeysCauseNoRead() {
        writeOtherKeys(3_000);
        int before = reads;

        assertThat(reported()).isZero();
        assertThat(reads).isEqualTo(before);
    }

    @Test
    void aRecordComesAndGoes() {
        write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, RECORD, Bytes.utf8("a copy")));
        assertThat(reported()).isOne();

        write(new KvOperation.Delete(DEFAULT_COLUMN_FAMILY, RECORD));
        assertThat(reported()).isZero();
    }

    @Test
    void aRecordWhoseWriteHasLeftTheHistoryIsFound() {
        write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, RECORD, Bytes.utf8("a copy")));
        writeOtherKeys(KEPT_VERSIONS + 100);

        assertThat(reported()).isOne();
    }

    @Test
    void aRecordGoesWithAClearedRange() {
        write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, RECORD, Bytes.utf8("a copy")));
        assertThat(reported()).isOne();

        apply(new KvCommand.Commit(
                Transaction.blind(new Mutation.DeleteRange(DEFAULT_COLUMN_FAMILY, Bytes.utf8("p"), Optional.empty()))));
        assertThat(reported()).isZero();
    }

    @Test
    void aRecordComesWithASnapshot() throws IOException {
        write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, RECORD, Bytes.utf8("a copy")));
        long position = store.appliedPosition();
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = store.snapshot()) {
            snapshot.writeTo(saved);
        }
        write(new KvOperation.Delete(DEFAULT_COLUMN_FAMILY, RECORD));
        assertThat(reported()).isZero();

        store.restore(position, new ByteArrayInputStream(saved.toByteArray()));
        assertThat(reported()).isOne();
    }

    @Test
    void aFailedReadIsRepeatedAfterTheNextStatus() {
        write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, RECORD, Bytes.utf8("a copy")));
        readsFail = true;
        assertThat(reported()).isZero();

        readsFail = false;
        assertThat(reported()).isOne();
    }

    private int reported() {
        scheduler.advance(1_000);
        StatusReply.Builder status = StatusReply.newBuilder();
        copies.addTo(status);
        return status.getConcernsCount();
    }

    private void writeOtherKeys(int count) {
        for (int i = 0; i < count; i++) {
            write(new KvOperation.Put(DEFAULT_COLUMN_FAMILY, Bytes.utf8("k" + i % 9), RECORD));
        }
    }

    private void write(KvOperation operation) {
        apply(new KvCommand.Write(operation));
    }

    private void apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), 0);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    private KvStore counted(KvStore plain) {
        return Reflection.newProxy(KvStore.class, (proxy, method, arguments) -> {
            if (method.getName().equals("read")) {
                reads++;
                if (readsFail) {
                    throw new IllegalStateException("the store is being restored");
                }
            }
            return method.invoke(plain, arguments);
        });
    }
}
