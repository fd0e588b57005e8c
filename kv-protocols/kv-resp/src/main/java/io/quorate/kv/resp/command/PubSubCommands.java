package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.local;
import static io.quorate.kv.resp.program.pubsub.SubscriptionKind.CHANNEL;
import static io.quorate.kv.resp.program.pubsub.SubscriptionKind.PATTERN;
import static io.quorate.kv.resp.program.pubsub.SubscriptionKind.SHARD_CHANNEL;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.pubsub.CountCommands;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.subscriber.Channels;
import io.quorate.kv.resp.subscriber.Subscriber;
import io.quorate.kv.resp.subscriber.SubscriberCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pub/sub. Messages and the numbers of subscribers go through the log. While this node's numbers cannot be stored, or
 * the program is too old to know any, the node counts its own subscribers.
 */
final class PubSubCommands {

    private static final List<String> FLAGS = List.of("pubsub");

    /**
     * A request for the store's current version. Messages up to that version were published before the subscription.
     */
    private static final Request VERSION = new Request(List.of(Text.bytes("subscribe")));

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
        public Optional<Role> role() {
            return KNOWN;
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
        public Optional<Role> role() {
            return WRITER;
        }

        @Override
        public List<String> flags() {
            return FLAGS;
        }

        @Override
        public Access access() {
            return Access.WRITE;
        }

        /** Counts before publishing, since a receiver may unsubscribe before the reply is built. */
        @Override
        public Plan plan(Client client, Request request) {
            Channels channels = client.server().channels();
            SubscriberCounts counts = channels.counts();
            boolean isStored = !counts.isBehind()
                    && counts.whenStored(kind, request.get(1)).isDone();
            long own = isStored ? 0 : channels.receivers(kind, request.get(1));
            return new Plan(
                    Optional.of(Access.WRITE),
                    Databases.TYPED_VERSION,
                    false,
                    stored -> counts.isBehind()
                            ? new Reply(false)
                                    .integer(Math.max(own, Replies.integer(stored)))
                                    .bytes()
                            : stored);
        }
    }

    /** A subcommand of PUBSUB, with its answer for the subscribers of this node alone. */
    private record Introspection(LocalCommand ofNode, Access access) implements ClientCommand.Queueable {

        @Override
        public String name() {
            return ofNode.name();
        }

        @Override
        public int arity() {
            return ofNode.arity();
        }

        @Override
        public Optional<Role> role() {
            return READER;
        }

        /** It names no version, so that an earlier one runs the rest of a transaction. */
        @Override
        public Plan plan(Client client, Request request) {
            return new Plan(
                    Optional.of(access),
                    1,
                    true,
                    stored -> Replies.isError(stored)
                                    || client.server().channels().counts().isBehind()
                            ? ofNode.plan(client, request).finish().apply(stored)
                            : stored);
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
        all.add(new Introspection(local("pubsub|channels", -2, names(CHANNEL)), Access.SEARCH));
        all.add(new Introspection(local("pubsub|shardchannels", -2, names(SHARD_CHANNEL)), Access.SEARCH));
        all.add(new Introspection(local("pubsub|numsub", -2, counts(CHANNEL)), Access.READ));
        all.add(new Introspection(local("pubsub|shardnumsub", -2, counts(SHARD_CHANNEL)), Access.READ));
        all.add(new Introspection(local("pubsub|numpat", 2, PubSubCommands::patterns), Access.SEARCH));
        return all;
    }

    /**
     * Subscribes to channels or patterns. A connection's first subscription gets the store's current version with a
     * linearizable read. The connection receives only messages after that version, so a lagging node cannot deliver
     * messages from before the subscription. Further subscriptions take effect at once, since client libraries send
     * them without waiting for the confirmation.
     */
    private static Job subscribe(Client client, SubscriptionKind kind, Request request) {
        if (client.subscriber().hasBegun()) {
            return Job.polling(add(client, kind, request)).holding(request.bytes());
        }
        AtomicReference<Supplier<@Nullable Bytes>> confirmation = new AtomicReference<>();
        Job version = Job.of(Access.READ, client.unitOf(VERSION).needing(Databases.TYPED_VERSION), result -> {
                    client.subscriber().beginAfter(result.replies().get(0).getLong(0));
                    confirmation.set(add(client, kind, request));
                    return Bytes.EMPTY;
                })
                .ifRefused(error -> {
                    confirmation.set(() -> Reply.of(error));
                    return Bytes.EMPTY;
                });
        return Job.polling(() -> Objects.requireNonNull(confirmation.get()).get())
                .after(version)
                .holding(request.bytes())
                .asBarrier();
    }

    private static Supplier<@Nullable Bytes> add(Client client, SubscriptionKind kind, Request request) {
        Reply reply = client.newReply();
        for (Bytes name : request.from(1)) {
            client.subscriber().add(kind, name);
            confirm(client.subscriber(), kind, "subscribe", name, reply);
        }
        client.leaderNotices().check(client);
        return onceCounted(client, reply);
    }

    /** Holds a confirmation back, and later messages with it, until every node counts the change. */
    private static Supplier<@Nullable Bytes> onceCounted(Client client, Reply confirmation) {
        CompletableFuture<?> stored = client.server().channels().counts().whenStored();
        client.subscriber().beginConfirmation();
        client.advanceAfter(stored);
        return () -> stored.isDone() ? client.subscriber().endConfirmation(confirmation) : null;
    }

    /**
     * Completes once a command would count the subscriptions that have begun or ended at this node, such as those of a
     * connection that has just closed.
     */
    static CompletableFuture<?> whenCountedFor(Request request, SubscriberCounts counts) {
        return switch (request.word(0)) {
            case "publish" -> counts.whenStored(CHANNEL, request.get(1));
            case "spublish" -> counts.whenStored(SHARD_CHANNEL, request.get(1));
            case "pubsub" -> counts.whenStored();
            default -> CompletableFuture.completedFuture(true);
        };
    }

    /** Whether a user may still have all subscriptions of a connection. */
    static boolean mayKeep(Privileges user, Subscriber subscriber) {
        Permit permit = user.permit();
        return permit == null
                || Stream.of(SubscriptionKind.values())
                        .allMatch(kind -> subscriber.names(kind).stream()
                                .allMatch(name -> permit.check(
                                                kind.word("subscribe"), null, Permit.ANY_DATABASE, Request.of("", name))
                                        == null));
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
        return Job.polling(onceCounted(client, reply)).holding(reply.size());
    }

    private static void confirm(
            Subscriber subscriber, SubscriptionKind kind, String verb, @Nullable Bytes name, Reply reply) {
        int count =
                kind == SHARD_CHANNEL ? subscriber.count(kind) : subscriber.count(CHANNEL) + subscriber.count(PATTERN);
        reply.push(3).bulk(kind.word(verb)).bulk(name).integer(count);
    }

    private static LocalCommand.Handler names(SubscriptionKind kind) {
        return (client, request, reply) -> {
            List<Bytes> names =
                    client.server().channels().namesMatching(kind, CountCommands.patternOf(request)).stream()
                            .filter(name -> maySee(client, name))
                            .toList();
            reply.array(names.size());
            names.forEach(reply::bulk);
        };
    }

    private static LocalCommand.Handler counts(SubscriptionKind kind) {
        return (client, request, reply) -> {
            reply.array(2 * (request.size() - 2));
            for (Bytes name : request.from(2)) {
                reply.bulk(name)
                        .integer(
                                maySee(client, name)
                                        ? client.server().channels().subscribers(kind, name)
                                        : 0);
            }
        };
    }

    private static void patterns(Client client, Request request, Reply reply) {
        Permit permit = client.privileges().permit();
        reply.integer(client.server().channels().names(PATTERN).stream()
                .filter(name -> permit == null || permit.coversPattern(name))
                .count());
    }

    private static boolean maySee(Client client, Bytes channel) {
        Permit permit = client.privileges().permit();
        return permit == null || permit.maySee(channel);
    }
}
