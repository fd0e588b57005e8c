package io.quorate.server.admin;

import com.google.protobuf.ByteString;
import io.quorate.admin.service.BackupSender;
import io.quorate.admin.service.Transfers;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.OperationProgress;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupTaker;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.KvGroup;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import java.util.List;
import java.util.function.Supplier;

/** Sends backups of this node's state, in a cluster or standalone. */
public final class Backups {

    private final BackupTaker taker;
    private final StateSender sender;
    private final KvGroup group;
    private final VersionedStore store;
    private final Transfers.Limit limit = BackupSender.newLimit();

    public Backups(
            NodeConfig config,
            Supplier<List<String>> historyIds,
            Consensus consensus,
            VersionedStore store,
            KvGroup group,
            StateSender sender) {
        this.group = group;
        this.store = store;
        this.sender = sender;
        this.taker = BackupTaker.ofServer(
                BackupOrigin.ofServer(config.cluster(), config.self()),
                historyIds,
                config.dataDirectory(),
                consensus.engine(),
                consensus.generations(),
                () -> group.database().readVersion(ReadMode.LINEARIZABLE).thenApply(version -> store.appliedPosition()),
                store::appliedPosition,
                store::view);
    }

    /** The backups that are being taken or sent. Never blocks. */
    public List<OperationProgress> progress() {
        return taker.progress();
    }

    void addTo(MethodTable table) {
        table.onStream(
                KvMethod.BACKUP,
                (request, sink) -> sender.begin(limit, sink, table.failures(), new BackupSender(taker, request)));
    }

    /** See {@link io.quorate.kv.protocol.KvNode#export}. */
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        Failures failures = new Failures(member -> "");
        try {
            return sender.begin(limit, sink, failures, new ExportSender(group, store, export));
        } catch (ConsensusException refused) {
            sink.fail(failures.of(refused));
            return KvStream.NOTHING;
        }
    }

    /** The calls of operators at a standalone node, which has nothing else to administer. */
    public KvService ofStandalone() {
        MethodTable table = new MethodTable(new Failures(Member::clientAddress));
        for (KvMethod<?, ?> method : KvMethod.administration()) {
            table.onCall(method, request -> {
                throw KvFailure.answer(
                        KvErrorCode.UNIMPLEMENTED,
                        "the server at this address takes no calls of operators but backups",
                        false);
            });
        }
        addTo(table);
        return table;
    }
}
