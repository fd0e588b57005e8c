package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.PartialNode;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.state.HeldPrograms;
import io.quorate.kv.v1.StatusReply;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** All methods of the API on a {@link VirtualNode}, for {@link FakeUsers}. */
final class ServedNode implements PartialNode, AccessControl.Source, RequestMeter.Source {

    static final String DENIED = "etcdserver: permission denied";

    final VirtualNode node;
    final FakeUsers users = new FakeUsers();
    final RequestMeter meter = new RequestMeter("etcd", RequestMeter.Host.NONE);
    final EtcdServices services;

    /** Runs when an export has pinned its state. */
    Runnable afterPin = () -> {};

    /** The tenants {@code a} and {@code b} own the keys {@code a/} and {@code b/}. */
    ServedNode() {
        this(new VirtualNode(), Path.of("unused"), 0);
    }

    ServedNode(VirtualNode node, Path spoolFolder, long spoolBytes) {
        this.node = node;
        this.services = new EtcdServices(
                this, node.store, new ReplySpool(() -> spoolFolder, spoolBytes, node, () -> {}), "3.5.24", false);
        EtcdServices.describeKeys(this, node.store);
        users.put("root", "admin");
        users.put("a", "", FakeUsers.grant("a/", true, true));
        users.put("b", "", FakeUsers.grant("b/", true, true));
    }

    /** Starts a call with a request in protobuf's text format, and runs what is due. */
    Exchange call(String user, String name, String request) {
        EtcdMethod method = services.methods().stream()
                .filter(each -> each.meter().name().equals(name))
                .findFirst()
                .orElseThrow();
        return new Exchange(user, method).send(request);
    }

    /** A call, which keeps its replies. */
    final class Exchange implements Call {

        final List<Message> replies = new ArrayList<>();
        final CallListener listener;
        String error = "";
        boolean hasEnded;
        boolean isReady = true;
        private final String user;
        private final EtcdMethod method;

        private Exchange(String user, EtcdMethod method) {
            this.user = user;
            this.method = method;
            this.listener = method.open(this);
            node.settle();
        }

        Exchange send(String text) {
            Message.Builder request = method.request().newBuilderForType();
            try {
                TextFormat.merge(text, request);
            } catch (TextFormat.ParseException e) {
                throw new AssertionError(text, e);
            }
            if (!hasEnded) {
                listener.onRequest(request.build());
            }
            node.pass(Duration.ofMillis(20));
            return this;
        }

        /** The error, or else all replies as one line. */
        String text() {
            return error.isEmpty() ? replies.toString().replaceAll("\\s+", " ") : error;
        }

        @Override
        public KvCaller caller() {
            return KvCaller.ofPeer(null, null).withToken(Optional.of(KvToken.of(user)));
        }

        @Override
        public boolean requiresLeader() {
            return false;
        }

        @Override
        public boolean hasGivenUp() {
            return hasEnded;
        }

        @Override
        public void request(int count) {}

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public boolean send(Message reply) {
            return replies.add(reply);
        }

        @Override
        public boolean sendSpooled(Message reply, SpooledReply spooled) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void complete() {
            hasEnded = true;
        }

        @Override
        public void fail(EtcdException failure) {
            hasEnded = true;
            error = failure.getMessage();
        }
    }

    /** Exports at once, with a part for each write. */
    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        OutputStream parts = new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                sink.send(ByteString.copyFrom(bytes, offset, length));
            }
        };
        long nowMillis = ProgramDriver.START_MILLIS + node.nanoTime() / 1_000_000;
        try (HeldPrograms state =
                node.driver.store().programs().pin(limits(), nowMillis).orElseThrow()) {
            afterPin.run();
            export.write(state, parts);
            sink.end();
        } catch (KvFailure e) {
            sink.fail(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return KvStream.NOTHING;
    }

    @Override
    public AccessControl accessControl() {
        return users;
    }

    @Override
    public RequestMeter requestMeter() {
        return meter;
    }

    @Override
    public KvService service() {
        return node;
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvLimits limits() {
        return node.limits();
    }

    @Override
    public StatusReply status() {
        return node.status();
    }

    @Override
    public ServingState servingState() {
        return node.servingState;
    }

    @Override
    public LongAdder calls() {
        return node.calls();
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return node.queryLocally(call, pool);
    }
}
