package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * The same commands lead to the same stored state in every version of this code: replicas of different versions compare
 * their digests.
 *
 * <p>Sessions store the outcomes of their commands, and these contain the texts of errors. So the texts that applying a
 * command can give must never change.
 */
class StoredStateTest {

    private static final String DIGEST = "adc1ab69004fc6c702f795d4400b02c181e0d4f4b7654fbd75958b5b1b7bb6bc";

    private static final int SESSIONS_MAX = 10_000;

    private static final Bytes KEY = Bytes.utf8("k");

    private final List<KvCommand.Action> actions = new ArrayList<>();

    private void write(KvOperation operation) {
        actions.add(new KvCommand.Write(operation));
    }

    private void commit(Mutation... mutations) {
        actions.add(new KvCommand.Commit(Transaction.blind(mutations)));
    }

    private void read(long version) {
        List<KeyRange> reads = List.of(KeyRange.all("default"));
        actions.add(new KvCommand.Commit(new Transaction(OptionalLong.of(version), reads, List.of(), List.of())));
    }

    @Test
    void sameCommandsLeadToTheSameState() {
        write(new KvOperation.CreateColumnFamily("a"));
        write(new KvOperation.CreateColumnFamily("a"));
        write(new KvOperation.CreateColumnFamily("no name"));
        write(new KvOperation.CreateColumnFamily("~hidden"));
        write(new KvOperation.DropColumnFamily("default"));
        write(new KvOperation.DropColumnFamily("b"));
        write(new KvOperation.Put("default", KEY, Bytes.utf8("1")));
        write(new KvOperation.Put("default", Bytes.EMPTY, Bytes.EMPTY));
        write(new KvOperation.Delete("a", KEY));
        read(10_000);
        read(1_000_000);
        actions.add(new KvCommand.OpenSession(1));
        actions.add(new KvCommand.OpenSession(5_000));
        actions.add(new KvCommand.OpenSession(6_000));
        actions.add(new KvCommand.EndSession(7));
        for (int i = 0; i < 17; i++) {
            commit(new Mutation.Put("a", Bytes.utf8("large" + i), Bytes.wrap(new byte[1 << 20])));
        }
        commit(new Mutation.DeleteRange("a", Bytes.EMPTY, Optional.empty()));
        write(new KvOperation.DropColumnFamily("a"));
        Mutation[] many = new Mutation[10_001];
        for (int i = 0; i < many.length; i++) {
            many[i] = new Mutation.PutStampedKey("default", Bytes.utf8("0123456789"), KEY);
        }
        commit(many);
        commit(new Mutation.DeleteRange("default", Bytes.EMPTY, Optional.empty()));
        commit(new Mutation.PutStampedValue("default", KEY, Bytes.utf8("0123456789")));
        commit(new Mutation.DeleteRange("default", KEY, Optional.of(Bytes.utf8("l"))));

        assertThat(digestOf(actions)).isEqualTo(DIGEST);
    }

    /** Applies each action as a command of the same session, with room for one more session. */
    private static String digestOf(List<KvCommand.Action> actions) {
        VersionedStore store = new VersionedStore(MemoryStores.open(), new KeptWindow(20, 1L << 40));
        KvCommand open = new KvCommand(new KvCommand.OpenSession(60_000), Optional.empty(), 0);
        List<PositionedCommand> opens = new ArrayList<>();
        for (int i = 1; i < SESSIONS_MAX; i++) {
            opens.add(new PositionedCommand(i, open));
        }
        store.apply(opens);
        for (int i = 1; i <= actions.size(); i++) {
            KvCommand command = new KvCommand(actions.get(i - 1), Optional.of(new SessionCall(1, i, 0)), i);
            store.apply(List.of(new PositionedCommand(SESSIONS_MAX + i, command)));
        }
        return store.digest().hash().toHex();
    }
}
