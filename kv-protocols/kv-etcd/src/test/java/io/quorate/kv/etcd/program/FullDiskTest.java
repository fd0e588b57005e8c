package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.SpaceEffect;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a leader with full disks finds when it tries a request. */
class FullDiskTest {

    private static final Bytes KEY = Bytes.utf8("k");
    private static final Request.Put PUT = new Request.Put(KEY, KEY, 0, false, false, false);
    private static final Request.Delete DELETE = new Request.Delete(KeySpan.of(KEY), false);

    private final EtcdProgram program = new EtcdProgram();
    private final KvStoreProvider memory = new MemoryKvStoreProvider();
    private final VersionedStore store = new VersionedStore(
            memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory))),
            KeptWindow.DEFAULT,
            Programs.of(program));

    private KvCommand command(Bytes... arguments) {
        ProgramId id = new ProgramId(program.name(), program.version());
        KvCommand.Run run = new KvCommand.Run(id, List.of(arguments), KvLimits.DEFAULT, List.of());
        return new KvCommand(LimitedCall.of(run), Optional.empty(), 1_000 + store.version());
    }

    private void apply(KvCommand command) {
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    private SpaceEffect effect(Request request) {
        return store.tryOut(command(EtcdProgram.WRITE, request.encode())).effect();
    }

    @Test
    void aDeletionIsJudgedWholeAndARenewalFreesNothing() {
        apply(command(EtcdProgram.WRITE, new Request.Grant(7, 60).encode()));
        for (int i = 0; i < 6_000; i++) {
            Bytes key = Bytes.utf8((i < 1_000 ? "a" : "b") + i + "k".repeat(2_000));
            apply(command(EtcdProgram.WRITE, new Request.Put(key, KEY, 0, false, false, false).encode()));
        }
        Request few = new Request.Delete(new KeySpan(Bytes.utf8("a"), Bytes.utf8("b")), false);

        assertThat(store.tryOut(command(EtcdProgram.WRITE, few.encode())).grownBytes())
                .isGreaterThan(4_000_000);
        assertThat(effect(new Request.Delete(KeySpan.ALL, false))).isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(new Request.Renew(7))).isEqualTo(SpaceEffect.NONE);
    }

    @Test
    void onlyPutsAndNewLeasesAddData() {
        apply(command(EtcdProgram.WRITE, PUT.encode()));
        apply(command(EtcdProgram.WRITE, new Request.Grant(7, 60).encode()));

        assertThat(effect(PUT)).isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(new Request.Grant(8, 60))).isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(new Request.Txn(List.of(), List.of(DELETE), List.of(PUT))))
                .isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(DELETE)).isEqualTo(SpaceEffect.FREES);
        assertThat(effect(new Request.Revoke(7))).isEqualTo(SpaceEffect.FREES);
        assertThat(effect(new Request.Compact(2))).isEqualTo(SpaceEffect.FREES);
        assertThat(effect(new Request.Delete(KeySpan.of(Bytes.utf8("missing")), false)))
                .isEqualTo(SpaceEffect.NONE);
    }
}
