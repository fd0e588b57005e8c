package io.quorate.server.kv;

import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Change;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;

/** Sends the pages of a watch to its client. */
final class WatchReplies implements Watch.Client {

    private final KvSink<WatchReply> sink;
    private final Failures failures;

    private WatchReplies(KvSink<WatchReply> sink, Failures failures) {
        this.sink = sink;
        this.failures = failures;
    }

    static KvStream begin(Watches watches, Failures failures, WatchRequest request, KvSink<WatchReply> sink) {
        ChangeQuery query = new ChangeQuery(
                request.getColumnFamily(), CommandConversion.bytes(request.getPrefix()), request.getFromVersion());

        Watch watch = watches.create(query, new WatchReplies(sink, failures));
        watches.begin(watch);
        return watch;
    }

    @Override
    public boolean hasRoom() {
        return sink.hasRoom();
    }

    @Override
    public void send(ChangePage page) {
        WatchReply.Builder reply = WatchReply.newBuilder().setThroughVersion(page.throughVersion());
        for (KvChange change : page.changes()) {
            Change.Builder message =
                    Change.newBuilder().setVersion(change.version()).setKey(DatabaseService.proto(change.key()));
            change.value().map(DatabaseService::proto).ifPresent(message::setValue);
            reply.addChanges(message);
        }
        sink.send(reply.build());
    }

    @Override
    public void end(Throwable failure) {
        sink.fail(failures.of(failure));
    }
}
