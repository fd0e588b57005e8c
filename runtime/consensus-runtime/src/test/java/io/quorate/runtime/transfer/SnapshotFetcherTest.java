package io.quorate.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.storage.MemoryStorageProvider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot travels from a {@link SnapshotSource} to a {@link SnapshotFetcher}. */
class SnapshotFetcherTest {

    private static final NodeId SERVER = NodeId.of(1);
    private static final NodeId CLIENT = NodeId.of(2);
    private static final int CHUNK_BYTES = 7;
    private static final TransferBudget BUDGET = TransferBudget.of(0, 1 << 20);
    private static final long SECOND = 1_000_000_000L;

    private record Request(long position, long offset) implements ChunkRequest {}

    private record Chunk(long position, long offset, Bytes bytes) implements SnapshotChunk {}

    @TempDir
    Path directory;

    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private long now = -5 * SECOND;
    private final SnapshotSource source = source(CHUNK_BYTES);

    private Storage storage;
    private SnapshotStore from;
    private SnapshotStore to;

    @BeforeEach
    void open() {
        MemoryStorageProvider provider = new MemoryStorageProvider();
        storage = provider.open(
                new StorageContext(new ClusterId("transfer"), SERVER, "any", directory, Settings.defaults(provider)));
        from = storage.snapshots(1);
        to = storage.snapshots(2);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void arrivesThoughSomeChunksAreLostAndOthersAreDuplicated() throws IOException {
        SnapshotInfo snapshot = take(10, "a state of more than one chunk");
        SnapshotFetcher fetcher = fetcher(snapshot);
        for (int served = 0; !fetcher.poll(now); now += SECOND) {
            while (!requests.isEmpty()) {
                Chunk chunk = serve();
                if (served++ % 3 != 1) {
                    fetcher.onChunk(SERVER, chunk);
                    long stored = to.receive(snapshot).size();
                    fetcher.onChunk(SERVER, chunk);
                    assertThat(to.receive(snapshot).size()).isEqualTo(stored);
                }
            }
        }
        assertThat(read(to)).isEqualTo("a state of more than one chunk");
        assertThat(to.current()).contains(snapshot);
    }

    /** A peer of 0.6.0 that has fallen back to plain ranges may ask again after each chunk. */
    @Test
    void aPlainRangeThatIsBeingSentIsNotQueuedAgain() throws IOException {
        ArrayDeque<Runnable> lane = new ArrayDeque<>();
        ChunkReader.Setup setup =
                new ChunkReader.Setup(2, 6, BUDGET.sent(), () -> now, (delay, task) -> lane.add(task));
        ChunkReader reader = new ChunkReader(CLIENT, from, take(10, "abcdefghijkl"), setup);
        StringBuilder sent = new StringBuilder();
        while (sent.length() < 12) {
            reader.onRequest(new ChunkRange(sent.length(), 0), (offset, bytes) -> sent.append(bytes.toUtf8()));
            lane.remove().run();
        }

        assertThat(sent).hasToString("abcdefghijkl");
    }

    @Test
    void chunksThatOvertakeEachOtherAreNotRequestedAgain() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "a state of more than one chunk"));
        step(fetcher);
        fetcher.poll(now);
        while (!requests.isEmpty()) {
            requests.addFirst(requests.removeLast());
            fetcher.onChunk(SERVER, serve());
        }

        assertThat(fetcher.poll(now)).isTrue();
        assertThat(read(to)).isEqualTo("a state of more than one chunk");
    }

    @Test
    void continuesThoughANewerSnapshotHasReplacedIt() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "the older state"));
        step(fetcher);
        take(20, "the newer state");
        step(fetcher);
        step(fetcher);

        assertThat(fetcher.poll(now)).isTrue();
        assertThat(read(to)).isEqualTo("the older state");
    }

    @Test
    void aPeerKeepsAStreamForEachLogUntilItHasReadAll() throws IOException {
        take(10, "the older state");
        read(1, from, new Request(10, 0));
        read(2, from, new Request(10, 14));
        read(3, from, new Request(10, 0));
        take(20, "the newer state");

        assertThat(read(1, from, new Request(10, 7)).toUtf8()).isEqualTo("er stat");
        assertThat(read(2, from, new Request(10, 14)).toUtf8()).isEmpty();
    }

    @Test
    void failsWhenTheSourceNoLongerHasIt() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "the older state"));
        take(20, "the newer state");
        assertThatThrownBy(() -> step(fetcher)).hasMessageContaining("no longer has it");
    }

    @Test
    void theSourceDropsAReplacedSnapshotThatNobodyReads() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "the older state"));
        step(fetcher);
        take(20, "the newer state");

        source.closeIdle(now + 30 * SECOND);
        step(fetcher);
        source.closeIdle(now + 31 * SECOND);

        assertThatThrownBy(() -> step(fetcher)).hasMessageContaining("no longer has it");
    }

    @Test
    void aLateChunkIsRequestedAgainOnlyIfAProbeOvertakesIt() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "two of 7 bytes"));
        Request chunk = new Request(10, new ChunkRange(7, 7).encode());
        Request probe = new Request(10, new ChunkRange(14, 1).encode());
        step(fetcher);

        fetcher.poll(now);
        fetcher.poll(now + TransferTimer.RETRY_NANOS);
        assertThat(requests).containsExactly(chunk);

        fetcher.poll(now + SECOND);
        fetcher.poll(now + 2 * SECOND);
        assertThat(requests).containsExactly(chunk, probe, probe);

        requests.remove();
        fetcher.onChunk(SERVER, serve());
        fetcher.poll(now + 4 * SECOND);
        assertThat(requests).containsExactly(probe, chunk);
    }

    @Test
    void theTimeoutCountsFromTheLastProgressAndNotFromRetries() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "a state of more than three chunks"));
        for (int i = 0; i < 3; i++) {
            now += TransferTimer.TIMEOUT_NANOS;
            step(fetcher);
        }
        fetcher.poll(now);
        fetcher.poll(now + TransferTimer.TIMEOUT_NANOS);

        assertThatThrownBy(() -> fetcher.poll(now + TransferTimer.TIMEOUT_NANOS + 1))
                .hasMessageContaining("does not respond");
    }

    @Test
    void theTimeThatTheOwnDiskTakesDoesNotCountAgainstThePeer() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "a state of more than three chunks"));
        fetcher.poll(now);
        fetcher.onChunk(SERVER, serve());

        assertThat(fetcher.poll(now + 2 * TransferTimer.TIMEOUT_NANOS)).isFalse();
    }

    @Test
    void anAbortedTransferResumesWhereItStopped() throws IOException {
        SnapshotInfo snapshot = take(10, "two chunks");
        SnapshotFetcher aborted = fetcher(snapshot);
        step(aborted);
        aborted.close();
        source.close();

        SnapshotFetcher resumed = fetcher(snapshot);
        step(resumed);

        assertThat(resumed.poll(now)).isTrue();
        assertThat(read(to)).isEqualTo("two chunks");
    }

    @Test
    void chunksOfOtherPeersAndSnapshotsAndOversizedOnesAreIgnored() throws IOException {
        SnapshotInfo snapshot = take(10, "ab");
        SnapshotFetcher fetcher = fetcher(snapshot);

        fetcher.poll(now);
        fetcher.onChunk(NodeId.of(3), new Chunk(10, 0, Bytes.utf8("x")));
        fetcher.onChunk(SERVER, new Chunk(11, 0, Bytes.utf8("x")));
        fetcher.onChunk(SERVER, new Chunk(10, 0, Bytes.utf8("xyz")));

        assertThat(to.receive(snapshot).size()).isZero();
    }

    @Test
    void aSnapshotWithWrongBytesIsNotPublished() throws IOException {
        SnapshotFetcher fetcher = fetcher(take(10, "ab"));
        fetcher.poll(now);
        fetcher.onChunk(SERVER, new Chunk(10, 0, Bytes.utf8("xy")));

        assertThatThrownBy(() -> fetcher.poll(now)).isInstanceOf(IOException.class);
        assertThat(to.current()).isEmpty();
    }

    @Test
    void theSourceServesNothingOutsideTheSnapshotOrFromAnotherLog() throws IOException {
        take(10, "a state of two chunks");

        assertThat(read(1, from, new Request(10, -1))).isEqualTo(Bytes.EMPTY);
        assertThat(read(1, from, new Request(10, 99))).isEqualTo(Bytes.EMPTY);
        assertThat(read(1, from, new Request(10, 0)).toUtf8()).isEqualTo("a state");
        assertThat(read(2, to, new Request(10, 0))).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void aDamagedOrTooOldSnapshotIsNotOffered() throws IOException {
        SnapshotInfo snapshot = take(10, "a state");

        assertThat(SnapshotSource.offer(from, 10)).contains(snapshot);
        assertThat(SnapshotSource.offer(from, 11)).isEmpty();
        assertThat(SnapshotSource.offer(overriding(SnapshotStore.class, from, "isDamaged", true), 10))
                .isEmpty();
    }

    @Test
    void aStoreThatMiscountsOrLosesTheSnapshotBreaksAnInvariant() throws IOException {
        SnapshotInfo snapshot = take(10, "ab");
        SnapshotStore intact = to;
        SnapshotStore.Draft draft = intact.receive(snapshot);

        to = overriding(SnapshotStore.class, intact, "current", Optional.empty());
        SnapshotFetcher lost = fetcher(snapshot);
        step(lost);
        assertBreaks("was fetched, but", () -> lost.poll(now));

        to = overriding(
                SnapshotStore.class, intact, "receive", overriding(SnapshotStore.Draft.class, draft, "size", 3L));
        assertBreaks("resumes after byte 3", () -> fetcher(snapshot));

        to = overriding(
                SnapshotStore.class, intact, "receive", overriding(SnapshotStore.Draft.class, draft, "size", 0L));
        assertBreaks("ends at byte 2", () -> step(fetcher(snapshot)));
        assertBreaks("chunks of 0 bytes", () -> source(0));
    }

    private static void assertBreaks(String rule, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(InvariantViolation.class).hasMessageContaining(rule);
    }

    /** A view of {@code real} in which one method returns a fixed result. */
    private static <T> T overriding(Class<T> type, T real, String name, Object result) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals(name) ? result : method.invoke(real, arguments)));
    }

    private void step(SnapshotFetcher fetcher) throws IOException {
        assertThat(fetcher.poll(now)).isFalse();
        fetcher.onChunk(SERVER, serve());
    }

    private Chunk serve() {
        Request request = requests.remove();
        return new Chunk(request.position(), request.offset(), read(1, from, request));
    }

    private SnapshotSource source(int chunkBytes) {
        return new SnapshotSource(chunkBytes, BUDGET, () -> now, (delay, task) -> fail("there is no rate"));
    }

    private Bytes read(int log, SnapshotStore store, Request request) {
        ArrayDeque<Bytes> answers = new ArrayDeque<>();
        source.serve(CLIENT, log, store, request, (offset, bytes) -> answers.add(bytes));
        return answers.remove();
    }

    private SnapshotFetcher fetcher(SnapshotInfo snapshot) throws IOException {
        return new SnapshotFetcher(
                SERVER,
                snapshot,
                to,
                new TransferTimer(now),
                BUDGET,
                (position, offset) -> requests.add(new Request(position, offset)));
    }

    private SnapshotInfo take(long position, String state) throws IOException {
        try (SnapshotStore.Draft draft = from.create(position, Bytes.utf8("header"))) {
            Bytes.utf8(state).writeTo(draft.out());
            return draft.publish();
        }
    }

    private static String read(SnapshotStore store) throws IOException {
        try (InputStream in = store.open(store.current().orElseThrow())) {
            return Bytes.wrap(in.readAllBytes()).toUtf8();
        }
    }
}
