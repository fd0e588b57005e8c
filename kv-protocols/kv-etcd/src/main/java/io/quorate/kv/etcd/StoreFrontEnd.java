package io.quorate.kv.etcd;

import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreCounts;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** The part of a front end that reports on the store of one namespace. */
abstract class StoreFrontEnd implements KvFrontEnd {

    private static final WriteObstacle IMPORTING = new WriteObstacle(
            WriteObstacle.Kind.REFUSED,
            "etcd's API refuses all requests, since an import has not finished",
            "wait for it; if it was interrupted, run 'quorate migrate' again");

    final EtcdStore store;
    final StoreSettings settings;

    StoreFrontEnd(KvNode node, EtcdStore store, StoreSettings settings) {
        this.store = store;
        this.settings = settings;
        EtcdServices.describeKeys(node, store);
    }

    @Override
    public OptionalLong requestBytesMax() {
        return OptionalLong.of(settings.requestBytesMax());
    }

    @Override
    public Optional<String> program() {
        return Optional.of(EtcdProgram.NAME);
    }

    @Override
    public Optional<WriteObstacle> obstacle() {
        return store.counts().isImporting() ? Optional.of(IMPORTING) : Optional.empty();
    }

    @Override
    public List<FrontEndGauge> gauges() {
        return List.of(
                gauge("revision", "The newest revision.", StoreCounts::revision),
                gauge("revision.compacted", "The oldest revision that can be read.", StoreCounts::compactedRevision),
                gauge("keys", "The keys at the newest revision.", StoreCounts::keys),
                gauge("bytes", "The bytes of keys and values, with their history.", StoreCounts::bytes),
                gauge("leases", "The leases.", StoreCounts::leases),
                gauge("watch.streams", "The streams of watches at this node.", StoreCounts::watchStreams),
                gauge("watches", "The watches at this node.", StoreCounts::watches),
                gauge("watches.slow", "The watches that read older events from the store.", StoreCounts::slowWatches),
                gauge(
                        "migrating",
                        "1 while a migration is unfinished, so that clients are refused.",
                        counts -> counts.isImporting() ? 1 : 0));
    }

    private FrontEndGauge gauge(String name, String description, ToLongFunction<StoreCounts> value) {
        return new FrontEndGauge("etcd." + name, description, () -> value.applyAsLong(store.counts()));
    }
}
