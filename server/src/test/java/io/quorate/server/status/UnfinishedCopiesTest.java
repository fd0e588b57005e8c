package io.quorate.server.status;

import static io.quorate.kv.KvStore.DEFAULT_COLUMN_FAMILY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.kv.FakeKvStore;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnfinishedCopiesTest {

    private static final int KEPT_VERSIONS = 5_000;
    private static final Bytes RECORD = Bytes.utf8(UnfinishedCopy.KEY_PREFIX + "etcd");

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final VersionedStore store =
            new VersionedStore(counted(new FakeKvStore()), new KeptWindow(KEPT_VERSIONS, 1 << 20));
    private final UnfinishedCopies copies =
            new UnfinishedCopies(store, scheduler, new Readers(Runnable::run));

    private int scans;

    @BeforeEach
    void start() {
        writeOtherKeys(1);
        copies.start();
        assertThat(reported()).isZero();
    }

    @Test
    void writesOfOtherKeysCauseNoScan() {
        writeOtherKeys(3_000);
        int before = scans;

        assertThat(reported()).isZero();
        assertThat(scans).isEqualTo(before);
    }

    @Test
    void aRecordBehindSeveralPagesOfOtherWritesComesAndGoes() {
        writeOtherKeys(4_500);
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
        KvCommand command = new KvCommand(new KvCommand.Write(operation), Optional.empty(), 0);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    // The argument of read has this type.
    @SuppressWarnings("unchecked")
    private KvStore counted(KvStore plain) {
        return (KvStore)
                Proxy.newProxyInstance(
                        KvStore.class.getClassLoader(),
                        new Class<?>[] {KvStore.class},
                        (proxy, method, arguments) ->
                                method.getName().equals("read")
                                        ? plain.read(
                                                ((Function<KvView, ?>) arguments[0])
                                                        .compose(this::countedView))
                                        : method.invoke(plain, arguments));
    }

    private KvView countedView(KvView plain) {
        return (KvView)
                Proxy.newProxyInstance(
                        KvView.class.getClassLoader(),
                        new Class<?>[] {KvView.class},
                        (proxy, method, arguments) -> {
                            scans += method.getName().equals("cursor") ? 1 : 0;
                            return method.invoke(plain, arguments);
                        });
    }
}
