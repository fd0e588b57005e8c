package io.quorate.server.admin;

import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.ReplySink;
import io.quorate.admin.service.Transfers;
import io.quorate.admin.service.Transfers.Limit;
import io.quorate.admin.service.Transfers.Transfer;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.server.kv.Failures;
import io.quorate.server.lifecycle.NodeService;

/** Sends this node's state over a client port, as for a backup. */
public final class StateSender implements NodeService {

    private final Transfers transfers = new Transfers();

    /** As {@link Transfers#begin}, for the sink of a client protocol. */
    public <A> KvStream begin(Limit limit, KvSink<A> sink, Failures failures, Transfer<A> transfer) {
        return streamOf(transfers.begin(limit, new ClientSink<>(sink, failures), transfer));
    }

    private static KvStream streamOf(OutgoingStream<?> stream) {
        return new KvStream() {
            @Override
            public void wake() {
                stream.wake();
            }

            @Override
            public void cancel() {
                stream.cancel();
            }
        };
    }

    private record ClientSink<A>(KvSink<A> sink, Failures failures) implements ReplySink<A> {
        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            sink.send(reply);
        }

        @Override
        public void end() {
            sink.end();
        }

        @Override
        public void fail(Throwable failure) {
            sink.fail(failures.of(failure));
        }
    }

    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    /** Aborts the running transfers. */
    @Override
    public void stop() {
        transfers.close();
    }
}
