package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.local;
import static io.quorate.kv.resp.subscriber.SubscriptionKind.CHANNEL;
import static io.quorate.kv.resp.subscriber.SubscriptionKind.PATTERN;
import static io.quorate.kv.resp.subscriber.SubscriptionKind.SHARD_CHANNEL;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.subscriber.Subscriber;
import io.quorate.kv.resp.subscriber.SubscriptionKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pub/sub. Messages go through the log; subscriptions and their counts belong to this node. */
final class PubSubCommands {

    private static final List<String> FLAGS = List.of("pubsub");

    /**
     * A request for the store's current version. Messages up to that version were published before
     * the subscription.
     */
    private static final Request VERSION = new Request(List.of(Text.bytes("subscribe")));

    private static final Bytes ANY = Text.bytes("*");

    private interface Change {
        Job apply(Client client, SubscriptionKind kind, Request request);
    }

    /** A command that changes subscriptions. It has several replies, so MULTI cannot queue it. */
    private record SubscriptionCommand(SubscriptionKind kind, String verb, int arity, Change change)
            implements ClientCommand {

        @Override
        public String name() {
            return kind.word(verb);
        }

        @Override
        public Optional<KvRole> role() {
            return READER;
        }

        @Override
        public List<String> flags() {
            return FLAGS;
        }

        @Override
        public Job start(Client client, Request request) {
            client.transaction().requireClosed();
            return change.apply(client, kind, request);
        }
    }

    private record Publish(String name, SubscriptionKind kind) implements ClientCommand.Queueable {

        @Override
        public int arity() {
            return 3;
        }

        @Override
        public Optional<KvRole> role() {
            return WRITER;
        }

        @Override
        public List<String> flags() {
            return FLAGS;
        }

        /**
         * Counts the receivers before publishing, since a receiver may unsubscribe before the reply
         * is built.
         */
        @Override
        public Plan plan(Client client, Request request) {
            int receivers = client.server().channels().receivers(kind, request.get(1));
            return new Plan(
                    Optional.of(Access.WRITE),
                    Databases.TYPED_VERSION,
                    false,
                    none -> new Reply(false).integer(receivers).bytes());
        }
    }

    private PubSubCommands() {}

    static List<ClientCommand> all() {
        List<ClientCommand> all = new ArrayList<>();
        for (SubscriptionKind kind : SubscriptionKind.values()) {
            all.add(new SubscriptionCommand(kind, "subscribe", -2, PubSubCommands::subscribe));
            all.add(new SubscriptionCommand(kind, "unsubscribe", -1, PubSubCommands::unsubscribe));
        }
        all.add(new Publish("publish", CHANNEL));
        all.add(new Publish("spublish", SHARD_CHANNEL));
        all.add(local("pubsub|channels", -2, names(CHANNEL)));
        all.add(local("pubsub|shardchannels", -2, names(SHARD_CHANNEL)));
        all.add(local("pubsub|numsub", -2, counts(CHANNEL)));
        all.add(local("pubsub|shardnumsub", -2, counts(SHARD_CHANNEL)));
        all.add(
                local(
                        "pubsub|numpat",
                        2,
                        (client, request, reply) ->
                                reply.integer(client.server().channels().names(PATTERN).size())));
        return all;
    }

    /**
     * Subscribes to channels or patterns. A connection's first subscription gets the store's
     * current version with a linearizable read. The connection receives only messages after that
     * version, so a lagging node cannot deliver messages from before the subscription. Further
     * subscriptions take effect at once, since client libraries send them without waiting for the
     * confirmation.
     */
    private static Job subscribe(Client client, SubscriptionKind kind, Request request) {
        if (client.subscriber().hasBegun()) {
            return Job.answered(add(client, kind, request));
        }
        return Job.of(
                        Access.READ,
                        client.unitOf(VERSION).needing(Databases.TYPED_VERSION),
                        result -> {
                            client.subscriber().beginAfter(result.replies().get(0).getLong(0));
                            return add(client, kind, request);
                        })
                .holding(request.bytes())
                .asBarrier();
    }

    private static Bytes add(Client client, SubscriptionKind kind, Request request) {
        Reply reply = client.newReply();
        for (Bytes name : request.from(1)) {
            client.subscriber().add(kind, name);
            confirm(client.subscriber(), kind, "subscribe", name, reply);
        }
        client.leaderNotices().check(client);
        return reply.bytes();
    }

    private static Job unsubscribe(Client client, SubscriptionKind kind, Request request) {
        Subscriber subscriber = client.subscriber();
        List<Bytes> names = request.size() > 1 ? request.from(1) : subscriber.names(kind);
        Reply reply = client.newReply();
        if (names.isEmpty()) {
            confirm(subscriber, kind, "unsubscribe", null, reply);
        }
        for (Bytes name : names) {
            subscriber.remove(kind, name);
            confirm(subscriber, kind, "unsubscribe", name, reply);
        }
        return Job.answered(reply.bytes());
    }

    private static void confirm(
            Subscriber subscriber,
            SubscriptionKind kind,
            String verb,
            @Nullable Bytes name,
            Reply reply) {
        int count =
                kind == SHARD_CHANNEL
                        ? subscriber.count(kind)
                        : subscriber.count(CHANNEL) + subscriber.count(PATTERN);
        reply.push(3).bulk(kind.word(verb)).bulk(name).integer(count);
    }

    private static LocalCommand.Handler names(SubscriptionKind kind) {
        return (client, request, reply) -> {
            if (request.size() > 3) {
                throw new RespError(
                        "ERR unknown subcommand or wrong number of arguments for '"
                                + request.excerpt(1)
                                + "'. Try PUBSUB HELP.");
            }
            List<Bytes> names =
                    client.server()
                            .channels()
                            .namesMatching(kind, request.size() == 3 ? request.get(2) : ANY);
            reply.array(names.size());
            names.forEach(reply::bulk);
        };
    }

    private static LocalCommand.Handler counts(SubscriptionKind kind) {
        return (client, request, reply) -> {
            reply.array(2 * (request.size() - 2));
            for (Bytes name : request.from(2)) {
                reply.bulk(name).integer(client.server().channels().subscribers(kind, name));
            }
        };
    }
}
