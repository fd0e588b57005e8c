package io.quorate.server.tunnel;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import java.util.List;
import java.util.Optional;

class TunnelsRaceTest {

    private static final NodeId OPENER = NodeId.of(1);
    private static final NodeId ACCEPTOR = NodeId.of(2);
    private static final Tunnels.Route ROUTE =
            new Tunnels.Route(1, ByteString.copyFromUtf8("orders"), () -> List.of(ACCEPTOR), () -> false);

    @RaceTest(
            @Planted(
                    in = Tunnels.class,
                    right = "lock.run(() -> { isClosed = true;",
                    wrong = "isClosed = true; lock.run(() -> {"))
    void tunnelThatStartsDuringTheCloseFailsOnce() {
        explore(40, () -> {
            Tunnels tunnels = opener(new Wire());
            RecordingListener recorder = new RecordingListener();
            concurrently(() -> tunnels.open(ROUTE).start(recorder), tunnels::close);
            check(recorder.calls.equals(List.of("failed")), "the tunnel fails once, without a tick");
        });
    }

    @RaceTest(
            @Planted(
                    in = Tunnels.class,
                    right = "Burst.run(() -> lock.run(() -> receive(id, batch)));",
                    wrong =
                            "if (lock.test(() -> isNew(id))) { lock.run(() -> acceptSession(id)); } Burst.run(() -> lock.run(() -> receive(id, batch)));"))
    void duplicatedBatchesOpenOneTunnelAndDeliverOnce() {
        explore(40, () -> {
            Wire wire = new Wire();
            Tunnel tunnel = opener(wire).open(ROUTE);
            tunnel.start(new RecordingListener());
            tunnel.send(Bytes.utf8("a"));
            RecordingListener recorder = new RecordingListener();
            Tunnels tunnels = new Tunnels(
                    new Wire(),
                    (destination, accepted) -> {
                        accepted.start(recorder);
                        return Optional.empty();
                    },
                    new ManualLoop());
            List<Bytes> batches = wire.sent.items();
            Action transport = () -> batches.forEach(batch -> tunnels.receive(OPENER, true, batch));
            concurrently(transport, transport);
            check(recorder.calls.equals(List.of("a")), "the message arrives once");
        });
    }

    private static Tunnels opener(Wire wire) {
        return new Tunnels(wire, (destination, tunnel) -> Optional.of("it only opens"), new ManualLoop());
    }

    /** Keeps what is sent. All nodes have the same boot. */
    private static final class Wire implements Tunnels.Network {
        final Transcript<Bytes> sent = new Transcript<>();

        @Override
        public long boot() {
            return 1;
        }

        @Override
        public Optional<Long> bootOf(NodeId node) {
            return Optional.of(boot());
        }

        @Override
        public boolean isConnected(NodeId node) {
            return true;
        }

        @Override
        public void send(NodeId to, boolean isFromOpener, Bytes payload) {
            sent.add(payload);
        }
    }
}
