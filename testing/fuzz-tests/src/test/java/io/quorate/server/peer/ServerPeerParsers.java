package io.quorate.server.peer;

import static io.quorate.fuzz.Samples.CLUSTER;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.fuzz.DirectTransport;
import io.quorate.fuzz.EmptyService;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.runtime.support.Fields;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.tunnel.Tunnels;
import io.quorate.server.tunnel.v1.Batch;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages between servers. Their listeners drop what they cannot read, and never throw. */
public final class ServerPeerParsers {

    private static final NodeConfig CONFIG = NodeConfigs.of(
            new ConfigReader()
                    .read(null, Map.of(), List.of("deployment.mode=standalone", "cluster.name=" + CLUSTER.name())),
            SELF);
    private static final Features FEATURES = Features.of(Programs.of(), true);
    private static final Scheduler SCHEDULER = new DirectScheduler();

    private ServerPeerParsers() {}

    /** A batch of a session of tunnels, whose acceptor has the boot 1. */
    public static Parser relayedBatches() {
        Batch.Builder batch =
                Batch.newBuilder().setAcceptorBoot(1).setSession(1).setNumber(1);
        batch.addFramesBuilder().setOpen(ByteString.EMPTY);
        batch.addFramesBuilder().setPiece(ByteString.copyFromUtf8("a"));
        batch.addFramesBuilder().setLastPiece(ByteString.copyFromUtf8("b"));
        batch.addFramesBuilder().setCredit(7);
        batch.addFramesBuilder().setClose(true);
        return Parser.of(
                        () -> List.of(Bytes.wrap(batch.build().toByteArray())),
                        payload -> Parser.unrefused(() -> {
                            Tunnels tunnels = new Tunnels(
                                    new LoneNetwork(), (destination, tunnel) -> Optional.of("refused"), SCHEDULER);
                            tunnels.receive(SELF, true, payload);
                            tunnels.receive(SELF, false, payload);
                            tunnels.close();
                            return tunnels;
                        }))
                .withDamagedMax(1_000);
    }

    /** The body of a call: the boot that it is for, the calls that have ended, and the request. */
    public static Parser forwardedCalls() {
        return Parser.of(
                        () -> Stream.of(KvMethod.WRITE, KvMethod.GET, KvMethod.WATCH)
                                .flatMap(method -> Stream.of(
                                        forwarded(method.name(), method.request()),
                                        forwarded("Batch", method.request())))
                                .toList(),
                        body -> Parser.unrefused(() -> {
                            DirectTransport transport = new DirectTransport();
                            PeerForwarding forwarding =
                                    new PeerForwarding(CONFIG, 0, transport, directory(transport), SCHEDULER);
                            forwarding.serve(new PeerForwarding.Services(
                                    new EmptyService(), new EmptyService(), new EmptyService()));
                            forwarding.start();
                            transport.receive(ReservedGroups.FORWARDED_CALLS, 0, Fields.write(out -> {
                                out.writeLong(1);
                                out.writeLong(1);
                                Fields.bytes(out, body);
                            }));
                            return transport;
                        }))
                .withDamagedMax(1_000);
    }

    private static Bytes forwarded(String name, Message type) {
        return Fields.write(out -> {
            out.writeLong(directory(new DirectTransport()).ownBoot());
            out.writeLong(0);
            Parts.prefixed(name.length(), Bytes.utf8(name)).writeTo(out);
            Samples.messagesLike(type).get(0).writeTo(out);
        });
    }

    public static Parser nodeInfos() {
        return Parser.of(
                        () -> List.of(Bytes.wrap(Samples.messagesLike(NodeInfo.getDefaultInstance())
                                .get(0)
                                .toByteArray())),
                        input -> {
                            PeerDirectory directory = directory(new DirectTransport());
                            directory.record(PEER, 1, NodeInfo.parseFrom(input.toByteArray()));
                            return directory;
                        })
                .refusingWith(InvalidProtocolBufferException.class)
                .orWith(KvException.class);
    }

    private static PeerDirectory directory(Transport transport) {
        return new PeerDirectory(SELF, FEATURES, transport, SCHEDULER);
    }

    /** Runs the tasks that are due at once. Its time stands still. */
    private static final class LoneNetwork implements Tunnels.Network {
        @Override
        public long boot() {
            return 1;
        }

        @Override
        public Optional<Long> bootOf(NodeId node) {
            return Optional.empty();
        }

        @Override
        public boolean isConnected(NodeId node) {
            return true;
        }

        @Override
        public void send(NodeId to, boolean isFromOpener, Bytes payload) {}
    }

    private static final class DirectScheduler implements Scheduler {

        @Override
        public void after(long delayMillis, Runnable task) {
            if (delayMillis == 0) {
                task.run();
            }
        }

        @Override
        public void blocking(Runnable task) {
            task.run();
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    }
}
