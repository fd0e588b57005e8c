package io.quorate.runtime.generation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.MemoryStorageProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot travels from a node that has it to one that missed a change. */
class StateTransferTest {

    private static final NodeId LENDER = NodeId.of(1);
    private static final NodeId TAKER = NodeId.of(2);
    private static final int PIECE_BYTES = 7;
    private static final long SECOND = 1_000_000_000L;

    @TempDir Path directory;

    private final List<ControlMessage.Fetch> asked = new ArrayList<>();
    private final StateLender lender = new StateLender(PIECE_BYTES);
    private Storage storage;
    private SnapshotStore from;
    private SnapshotStore to;

    @BeforeEach
    void open() {
        MemoryStorageProvider provider = new MemoryStorageProvider();
        storage =
                provider.open(
                        new StorageContext(
                                new ClusterId("transfer"),
                                LENDER,
                                "any",
                                directory,
                                Settings.defaults(provider)));
        from = storage.snapshots(1);
        to = storage.snapshots(2);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void arrivesPieceByPieceThoughSomePiecesAreLostAndOthersCameTwice() throws IOException {
        SnapshotInfo snapshot = take(10, "a state of more than one piece");
        StateFetch fetch = fetch(snapshot);
        long now = 0;
        for (int i = 0; !fetch.isComplete(); i++) {
            now += SECOND;
            fetch.ask(now, (node, message) -> asked.add((ControlMessage.Fetch) message));
            ControlMessage.Chunk piece = lender.piece(TAKER, last(), from, now);
            boolean isLost = i % 3 == 1;
            if (!isLost) {
                assertThat(fetch.take(LENDER, piece, now)).isTrue();
                assertThat(fetch.take(LENDER, piece, now)).isFalse();
            }
        }
        fetch.publish();
        assertThat(read(to)).isEqualTo("a state of more than one piece");
        assertThat(to.current()).contains(snapshot);
    }

    @Test
    void goesOnThoughANewerSnapshotHasTakenItsPlace() throws IOException {
        StateFetch fetch = fetch(take(10, "the older state"));
        ControlMessage.Chunk first = next(fetch, SECOND);
        take(20, "the newer state");
        assertThat(fetch.take(LENDER, first, SECOND)).isTrue();
        assertThat(fetch.take(LENDER, next(fetch, 2 * SECOND), 2 * SECOND)).isTrue();
        assertThat(fetch.take(LENDER, next(fetch, 3 * SECOND), 3 * SECOND)).isTrue();
        fetch.publish();
        assertThat(read(to)).isEqualTo("the older state");
    }

    @Test
    void endsWhenTheLenderNoLongerHasIt() throws IOException {
        StateFetch fetch = fetch(take(10, "the older state"));
        take(20, "the newer state");
        assertThat(fetch.isOver(LENDER, next(fetch, SECOND))).isTrue();
    }

    private ControlMessage.Chunk next(StateFetch fetch, long now) {
        fetch.ask(now, (node, message) -> asked.add((ControlMessage.Fetch) message));
        return lender.piece(TAKER, last(), from, now);
    }

    private ControlMessage.Fetch last() {
        return asked.get(asked.size() - 1);
    }

    private StateFetch fetch(SnapshotInfo snapshot) throws IOException {
        Membership members = Membership.initial(List.of(Member.voter(LENDER, "one")));
        return new StateFetch(LENDER, Generation.first("any", members), snapshot, to, 0);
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
