package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.cli.local.Folders;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose folder is outdated or damaged keeps it, until {@code replace} is run. */
@Tag("slow")
class RejoinTest {

    private static final NodeId THREE = NodeId.of(3);

    @TempDir
    private Path folder;

    private volatile boolean hasAskedForChunk;

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "PLAIN, paxos"})
    void anOlderCopyIsReplacedWithItsDatabase(DiskLetters kind, String engine) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, false, kind::open)) {
            group.start(1, 2, 3);
            group.submit(3, "a");
            group.stop(3);
            Path copy = copyOf(group.log(3));
            group.start(3);
            group.submit(3, "b");
            group.stop(3);
            Path database = copyOf(group.database(3));
            putBack(copy, group.log(3));
            Folders.remove(group.database(3));

            group.start(3);
            await(() -> group.replica(3).failure().isPresent());
            group.stop(3);
            putBack(database, group.database(3));
            List<String> files = namesIn(group.log(3));
            assertFails(() -> group.start(3), ConsensusError.Amnesia.class);
            assertThat(namesIn(group.log(3))).containsAll(files);

            CompletionStage<Membership> replaced =
                    beginToReplace(group.replica(1).admin());
            group.start(3);

            assertThat(join(replaced).voters()).contains(THREE);
            group.submit(3, "c");
            assertThat(group.texts()).containsOnly("abc");
        }
    }

    @Test
    void anOlderCopyThatWasNotNoticedRejoinsAtItsSecondStart() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", same -> same)) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            join(group.replica(3).admin().snapshot());
            group.stop(3);
            Path copy = copyOf(group.folder(3));
            group.start(3);
            join(group.at(3).submit("b"));
            group.stop(3);
            putBack(copy, group.folder(3));
            CompletionStage<Membership> replaced =
                    beginToReplace(group.replica(1).admin());

            group.start(3);
            await(() -> group.replica(3).failure().isPresent());
            group.stop(3);
            group.start(3);

            assertThat(join(replaced).voters()).contains(THREE);
            assertThat(group.commandsAt(3)).containsExactly("a", "b");
        }
    }

    /** The folder names neither the history nor the first engine, and the replica a later one. */
    @Test
    void aFolderBeyondRepairIsReplaced() throws Exception {
        String[] engine = {"raft"};
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "thrift", builder -> builder.engine(engine[0]))) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            join(group.replica(1).admin().changeEngine("paxos", Map.of()));
            join(group.at(3).submit("b"));
            group.stop(3);
            engine[0] = "paxos";
            List<String> files = namesIn(group.folder(3));
            damageAll(group.folder(3));
            Path foreign = Files.createFile(group.folder(3).resolve("application.db"));

            assertFails(() -> group.start(3), ConsensusError.Corrupt.class);
            assertThat(namesIn(group.folder(3))).containsAll(files);

            CompletionStage<Membership> replaced =
                    beginToReplace(group.replica(1).admin());
            group.start(3);

            assertThat(join(replaced).voters()).contains(THREE);
            assertThat(group.commandsAt(3)).containsExactly("a", "b");
            assertThat(namesIn(group.folder(3).resolve("set-aside-1")))
                    .anyMatch(name -> name.equalsIgnoreCase("manifest"))
                    .anyMatch(name -> name.startsWith("note-"));
            assertThat(foreign).exists();
        }
    }

    @Test
    void aLeaderThatIsNotListedIsAsked() throws Exception {
        Set<NodeId> asked = ConcurrentHashMap.newKeySet();
        try (ReplicaGroup group = filteredGroup(envelope -> {
            asked.add(envelope.to());
            return true;
        })) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.stop(3);
            join(group.at(1).submit("b"));
            int leader = group.leader();
            join(group.at(3 - leader).submit("c"));
            damageAll(group.folder(3));
            List<Member> listed = new ArrayList<>(group.members());
            listed.remove(leader - 1);

            assertFails(() -> group.startListing(3, listed), ConsensusError.Corrupt.class);

            assertThat(asked).contains(NodeId.of(leader));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyFromWithinARejoinDoesNotResumeIt(boolean isPromoted) throws Exception {
        AtomicBoolean holdsChunks = new AtomicBoolean(true);
        try (ReplicaGroup group = filteredGroup(envelope -> !(holdsChunks.get() && isChunkCall(envelope)))) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.stop(3);
            Folders.remove(group.folder(3));
            GroupAdmin admin = group.replica(1).admin();
            join(admin.demote(THREE));
            interruptOnceAsked(() -> group.start(3));
            Path copy = copyOf(group.folder(3));
            holdsChunks.set(false);
            group.start(3);
            if (isPromoted) {
                join(admin.promote(THREE));
            }
            join(group.at(3).submit("b"));
            group.stop(3);
            putBack(copy, group.folder(3));
            if (isPromoted) {
                join(admin.demote(THREE));
            }

            group.start(3);

            assertThat(group.commandsAt(3)).containsExactly("a", "b");
            assertThat(group.replica(3).failure()).isEmpty();
        }
    }

    @Test
    void aUsedStateMachineRejoinsAfterACrashThatHasLeftNoStorage() throws Exception {
        AtomicBoolean holdsChunks = new AtomicBoolean(true);
        try (ReplicaGroup group = filteredGroup(envelope -> !(holdsChunks.get() && isChunkCall(envelope)))) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            ReplicaGroup.Journal used = group.journal(3);
            group.stop(3);
            damageAll(group.folder(3));
            CompletionStage<Membership> replaced =
                    beginToReplace(group.replica(1).admin());
            interruptOnceAsked(() -> group.start(3, used));
            for (Path file : WalStorageProvider.filesIn(group.folder(3))) {
                Files.delete(file);
            }
            holdsChunks.set(false);

            group.start(3, used);

            assertThat(join(replaced).voters()).contains(THREE);
            assertThat(group.commandsAt(3)).containsExactly("a");
            assertThat(group.folder(3).resolve("rejoining")).doesNotExist();
        }
    }

    private boolean isChunkCall(Envelope envelope) {
        boolean isCall =
                envelope.from().equals(THREE) && envelope.payload().toUtf8().contains("chunk");
        if (isCall) {
            hasAskedForChunk = true;
        }
        return isCall;
    }

    private void interruptOnceAsked(Runnable start) {
        interruptWhen(() -> hasAskedForChunk, start);
    }

    private static void interruptWhen(BooleanSupplier isTime, Runnable start) {
        FutureTask<Void> task = new FutureTask<>(start, null);
        Thread starter = new Thread(task);
        starter.start();
        await(isTime);
        starter.interrupt();
        assertThatThrownBy(task::get).hasMessageContaining(new ConsensusError.Closed().message());
    }

    /** A group that sends only those envelopes of a rejoin that pass. */
    private ReplicaGroup filteredGroup(Predicate<Envelope> passes) throws IOException {
        Predicate<Envelope> all = envelope -> envelope.group() != ReservedGroups.REJOIN || passes.test(envelope);
        return new ReplicaGroup(
                folder,
                "raft",
                "inmemory",
                builder -> builder.transportFactory((provider, context) -> filtered(provider.create(context), all)));
    }

    private static void damageAll(Path directory) throws IOException {
        for (String name : namesIn(directory)) {
            Files.writeString(directory.resolve(name), "?".repeat(4096));
        }
    }

    @Test
    void aStateWhoseRejoinIsUnfinishedDoesNotRun() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", same -> same)) {
            StorageProvider wal = Providers.storages().named("wal");
            StorageContext third = new StorageContext(
                    new ClusterId("quorate"),
                    THREE,
                    "raft",
                    group.folder(3),
                    Settings.of(wal, ReplicaGroup.SMALL_SEGMENTS));
            try (Storage storage = wal.open(third);
                    SnapshotStore.Draft state = storage.snapshots(0).create(7, Bytes.EMPTY)) {
                HistoryStore.reserveFor(UUID.randomUUID().toString(), storage);
                state.publish();
            }

            assertThatThrownBy(() -> group.start(3)).hasMessageContaining("interrupted while it rejoined");
        }
    }

    @Test
    void anInterruptedStartLeavesItsDownloadToTheNext() throws Exception {
        int stateBytes = 200 * 30_000;
        AtomicLong sent = new AtomicLong();
        AtomicLong sentMax = new AtomicLong(stateBytes / 2);
        Predicate<Envelope> passes = envelope ->
                sent.get() < sentMax.get() && sent.addAndGet(envelope.payload().size()) > 0;
        try (ReplicaGroup group = filteredGroup(passes)) {
            group.start(1, 2, 3);
            Stream.generate(() -> group.at(1).submit("x".repeat(30_000)))
                    .limit(200)
                    .toList()
                    .forEach(NodeCluster::join);
            group.stop(3);
            Folders.remove(group.folder(3));
            CompletionStage<Membership> replaced =
                    beginToReplace(group.replica(1).admin());

            interruptWhen(
                    () -> sent.get() >= sentMax.get() && receivedBytes(group.folder(3)) > stateBytes / 3,
                    () -> group.start(3));

            sent.set(0);
            sentMax.set(Long.MAX_VALUE);
            group.start(3);

            join(replaced);
            assertThat(group.commandsAt(3)).hasSize(200);
            assertThat(sent.get()).isLessThan(stateBytes * 3L / 4);
        }
    }

    private static long receivedBytes(Path directory) {
        return directory.resolve("reception-0").toFile().length();
    }

    private static Transport filtered(Transport transport, Predicate<Envelope> passes) {
        return (Transport) Proxy.newProxyInstance(
                Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class},
                (proxy, method, arguments) -> method.getName().equals("send") && !passes.test((Envelope) arguments[1])
                        ? false
                        : method.invoke(transport, arguments));
    }

    private static CompletionStage<Membership> beginToReplace(GroupAdmin admin) {
        CompletionStage<Membership> replaced = admin.replace(THREE);
        await(() -> join(admin.members()).learners().contains(THREE));
        return replaced;
    }

    private static void assertFails(ThrowingCallable start, Class<? extends ConsensusError> error) {
        assertThatThrownBy(start)
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isInstanceOf(error));
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private Path copyOf(Path directory) throws IOException {
        Path copy = Files.createTempDirectory(folder, "copy");
        for (String name : namesIn(directory)) {
            Files.copy(directory.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    private static void putBack(Path copy, Path directory) throws IOException {
        Folders.remove(directory);
        Files.move(copy, directory);
    }
}
