package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.tracking.Tracker;
import io.quorate.kv.resp.tracking.TrackingOptions;
import java.util.ArrayList;
import java.util.List;

/** Encodes the invalidations of one client, for its own connection or the one that it has named. */
record Invalidations(Client client) implements Tracker.Recipient {

    private static final String CHANNEL = "__redis__:invalidate";

    @Override
    public Bytes route(List<List<Bytes>> due) {
        TrackingOptions options = client.tracker().options().orElseThrow();
        List<List<Bytes>> messages = options.mode() == TrackingOptions.Mode.BCAST ? readable(due) : due;
        if (messages.isEmpty()) {
            return Bytes.EMPTY;
        }
        long redirect = options.redirect();
        if (redirect == TrackingOptions.NO_REDIRECT) {
            return client.isResp3() ? encode(messages, true) : Bytes.EMPTY;
        }
        Client target = TrackingCommands.target(client, redirect).orElse(null);
        if (target == null) {
            return client.isResp3()
                    ? client.newReply()
                            .push(2)
                            .bulk("tracking-redir-broken")
                            .integer(redirect)
                            .bytes()
                    : Bytes.EMPTY;
        }
        target.channel().eventLoop().execute(() -> {
            // A connection that quits may be in the middle of an RDB file.
            if (!target.isQuitting() && (target.isResp3() || target.isSubscribed())) {
                target.subscriber().send(encode(messages, target.isResp3()));
            }
        });
        return Bytes.EMPTY;
    }

    /** Only a broadcast names keys that the client has not read itself. */
    private List<List<Bytes>> readable(List<List<Bytes>> messages) {
        Privileges user = client.identity().current();
        if (user.permit() == null) {
            return messages;
        }
        List<List<Bytes>> kept = new ArrayList<>();
        for (List<Bytes> keys : messages) {
            List<Bytes> own = keys.stream()
                    .filter(key -> user.hasAllDatabases() && user.mayRead(key))
                    .toList();
            if (keys.isEmpty() || !own.isEmpty()) {
                kept.add(own);
            }
        }
        return kept;
    }

    @Override
    public void send(Bytes pushes) {
        client.subscriber().send(pushes);
    }

    private static Bytes encode(List<List<Bytes>> messages, boolean resp3) {
        Reply out = new Reply(resp3);
        for (List<Bytes> keys : messages) {
            if (resp3) {
                out.push(2).bulk("invalidate");
            } else {
                out.push(3).bulk("message").bulk(CHANNEL);
            }
            if (keys.isEmpty()) {
                out.nil();
            } else {
                out.array(keys.size());
                keys.forEach(out::bulk);
            }
        }
        return out.bytes();
    }
}
