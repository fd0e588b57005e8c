package io.quorate.kv.etcd.relay;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens and accepts the tunnels of a node, one for each call. Thread-safe; no method blocks. */
public final class CallRelay {

    private final EtcdServices declared;
    private final Map<String, Message> replyTypes = new ConcurrentHashMap<>();
    private volatile @Nullable Supplier<Executor> eventLoops;

    /**
     * Creates the relay of a front end.
     *
     * @param declared has the methods, which are the same in all namespaces
     */
    public CallRelay(EtcdServices declared) {
        this.declared = declared;
    }

    /** Sets what chooses the thread of each call, before the first one. */
    public void runOn(Supplier<Executor> threads) {
        eventLoops = threads;
    }

    private Executor eventLoop() {
        Executor loop = Objects.requireNonNull(eventLoops).get();
        return task -> {
            try {
                loop.execute(task);
            } catch (RejectedExecutionException stopped) {
                // The front end has stopped, and has closed its connections.
            }
        };
    }

    /**
     * A namespace of which this node has no replica, with the memory and the spool of its clients.
     *
     * @param onRevision gets the revision of each reply, before the client does
     */
    public Destination to(
            NamespaceRouter router, String namespace, BufferLimit buffers, ReplySpace spool, LongConsumer onRevision) {
        return new Destination() {
            @Override
            public CallListener open(EtcdMethod method, Call call) {
                Message replyType = replyTypes.computeIfAbsent(method.name(), name -> replyTypeOf(method));
                return new RelayedCall(
                                tunnel(call.caller()), eventLoop(), buffers, spool, method, replyType, onRevision, call)
                        .open();
            }

            @Override
            public CompletionStage<Page> page(String uri, KvCaller caller) {
                return new RelayedPage(tunnel(caller), eventLoop(), buffers, uri).get();
            }

            private Tunnel tunnel(KvCaller caller) {
                return router.relay(namespace, EtcdServices.PROTOCOL, caller);
            }
        };
    }

    /** Serves the call in a tunnel from a replica. */
    public void accept(Tunnel tunnel, KvCaller caller, Destination replica, BufferLimit buffers) {
        new AcceptedCall(tunnel, eventLoop(), buffers, caller, replica, declared::method).start();
    }

    /** The default instance of a method's reply, whose class is beside that of its request. */
    static Message replyTypeOf(EtcdMethod method) {
        String service = method.service().substring(method.service().lastIndexOf('.') + 1);
        Descriptor type = method.request()
                .getDescriptorForType()
                .getFile()
                .findServiceByName(service)
                .findMethodByName(method.meter().name())
                .getOutputType();
        String name = method.request().getClass().getPackageName() + "." + type.getName();
        try {
            return (Message) Class.forName(name).getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the reply of " + method.name() + " has no class", e);
        }
    }
}
