package io.quorate.kv.etcd;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.ReplySpool;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.fake.RecordingCall;
import io.quorate.kv.fake.StubEtcdStore;
import io.quorate.kv.fake.StubNode;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

class ServedNamespaceRaceTest {

    private final Node node = new Node();
    private final ReplySpool spool = ReplySpool.in(() -> null, 1 << 20);
    private final FrontEndContext context = new FrontEndContext(
            "127.0.0.1:0",
            Optional.empty(),
            FrontEndContext.ClientCertificates.OPTIONAL,
            1 << 20,
            null,
            false,
            Optional.of(node),
            ClientBudget.of(FrontEndLimits.DEFAULT));
    private final EtcdServices ofDefault = new EtcdServices(node, new Store(), () -> SpooledReply.NONE, "3.5.0", false);

    @RaceTest(
            @Planted(
                    in = ServedNamespace.class,
                    right = "if (!calls.add(ours)) {",
                    wrong = "boolean isLate = calls.isClosed(); calls.add(ours); if (isLate) {"))
    void aKillEndsTheCallThatMeetsIt() {
        EtcdMethod put = ofDefault.method("etcdserverpb.KV/Put").orElseThrow();
        explore(20, () -> {
            ServedNamespace namespace = namespaceOf(new Store());
            RecordingCall call = new RecordingCall();
            concurrently(() -> namespace.open(put, call), namespace::kill);
            check(call.hasFailed, "the call has failed");
        });
    }

    @RaceTest(
            @Planted(
                    in = ServedNamespace.class,
                    right = "if (isStoreOpen.getAndSet(false)) {",
                    wrong = "if (isStoreOpen.get()) { isStoreOpen.set(false);"))
    void theReplicaAndThePortCloseTheStoreOnce() {
        explore(30, () -> {
            Store store = new Store();
            ServedNamespace namespace = namespaceOf(store);
            concurrently(namespace::kill, namespace::kill);
            check(store.closes.get() == 1, "the store is closed once");
        });
    }

    private ServedNamespace namespaceOf(Store store) {
        Namespaces namespaces = new Namespaces(ofDefault, context.budget(), spool, node);
        return new ServedNamespace("a", context, store, StoreSettings.DEFAULT, namespaces, "");
    }

    private static final class Node extends StubNode {
        @Override
        public LongAdder calls() {
            return new LongAdder();
        }

        @Override
        public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
            return Optional.empty();
        }
    }

    private static final class Store extends StubEtcdStore {
        final AtomicInteger closes = new AtomicInteger();

        @Override
        public void close() {
            closes.incrementAndGet();
        }
    }
}
