package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.data.TouchedKeys;
import io.quorate.kv.resp.program.tracking.KeyReport;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.tracking.Tracker;
import io.quorate.kv.resp.tracking.TrackingOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The subcommands of CLIENT for client-side caching. */
final class TrackingCommands {

    /** The bits of a client's identity in the cluster that its id at the node takes. */
    private static final int ID_BITS = 40;

    private TrackingCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                new ClientCommand.Control("client|tracking", -3, ClientCommand.KNOWN, TrackingCommands::tracking),
                new ClientCommand.Control("client|caching", 3, ClientCommand.KNOWN, TrackingCommands::caching),
                LocalCommand.local("client|getredir", 2, (client, request, reply) -> reply.integer(redirect(client))),
                LocalCommand.local("client|trackinginfo", 2, TrackingCommands::info));
    }

    private static Job tracking(Client client, Request request) {
        client.transaction().requireClosed();
        if (request.word(2).equals("off")) {
            TrackingOptions.parse(request, Optional.empty());
            client.tracker().end();
            return Job.answered(Reply.OK);
        }
        TrackingOptions options =
                TrackingOptions.parse(request, client.tracker().options());
        if (!request.word(2).equals("on")) {
            throw RespError.syntax();
        }
        if (!isPermitted(client.privileges(), options)) {
            Denial denial = Denial.ofCommand("client|tracking");
            client.audit().onDenial(denial, "");
            throw denial.error();
        }
        if (isBroken(client, options)) {
            throw new RespError("ERR The client ID you want redirect to does not exist");
        }
        return begin(client, options).holding(request.bytes());
    }

    /** A broadcast names the keys of all databases. */
    static boolean isPermitted(Privileges user, TrackingOptions options) {
        return user.mayUseData() && (options.mode() != TrackingOptions.Mode.BCAST || user.hasAllDatabases());
    }

    /** The connection that a client redirects to. A restricted user finds only its own. */
    static Optional<Client> target(Client client, long id) {
        return client.server()
                .client(id)
                .filter(target ->
                        ClientListCommands.isOfSameUser(client, target) || (readsAll(client) && readsAll(target)));
    }

    private static boolean readsAll(Client client) {
        return client.identity().current().permit() == null;
    }

    /** Tracking begins at the moment of a read, which also finds out whether the program has it. */
    private static Job begin(Client client, TrackingOptions options) {
        long identity = ((long) client.server().node().status().getNode() << ID_BITS) + client.id();
        return Job.of(
                        Access.READ,
                        Tracker.recorded(new Unit(false, List.of(), List.of()), TouchedKeys.ANYBODY),
                        result -> {
                            if (client.channel().isOpen()) {
                                client.tracker()
                                        .begin(
                                                options,
                                                KeyReport.decode(
                                                                result.replies().get(1))
                                                        .moment(),
                                                identity);
                            }
                            return Reply.OK;
                        })
                .asBarrier();
    }

    private static Job caching(Client client, Request request) {
        client.transaction().requireClosed();
        TrackingOptions.Mode mode = client.tracker()
                .options()
                .map(TrackingOptions::mode)
                .orElseThrow(
                        () -> new RespError(
                                "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled"));
        TrackingOptions.Mode needed = switch (request.word(2)) {
            case "yes" -> TrackingOptions.Mode.OPTIN;
            case "no" -> TrackingOptions.Mode.OPTOUT;
            default -> throw RespError.syntax();
        };
        if (mode != needed) {
            throw new RespError("ERR CLIENT CACHING "
                    + request.word(2).toUpperCase(Locale.ROOT)
                    + " is only valid when tracking is enabled in "
                    + needed
                    + " mode.");
        }
        client.tracker().setCachingCommand(true);
        return Job.answered(Reply.OK);
    }

    /** The id that a client redirects to: 0 for none, and -1 while tracking is off. */
    static long redirect(Client client) {
        return client.trackingOptions().map(TrackingOptions::redirect).orElse(-1L);
    }

    private static boolean isBroken(Client client, TrackingOptions options) {
        return options.redirect() != TrackingOptions.NO_REDIRECT
                && target(client, options.redirect()).isEmpty();
    }

    /** The letters of tracking among the flags of CLIENT LIST. */
    static String letters(Client client) {
        return client.trackingOptions()
                .map(options -> "t"
                        + (isBroken(client, options) ? "R" : "")
                        + (options.mode() == TrackingOptions.Mode.BCAST ? "B" : ""))
                .orElse("");
    }

    private static void info(Client client, Request request, Reply reply) {
        Optional<TrackingOptions> options = client.trackingOptions();
        List<String> flags = options.map(chosen -> flags(client, chosen)).orElse(List.of("off"));
        reply.map(3).bulk("flags").set(flags.size());
        flags.forEach(reply::bulk);
        reply.bulk("redirect").integer(redirect(client));
        Set<Bytes> prefixes = options.<Set<Bytes>>map(TrackingOptions::prefixes).orElse(Set.of());
        reply.bulk("prefixes").array(prefixes.size());
        prefixes.forEach(reply::bulk);
    }

    private static List<String> flags(Client client, TrackingOptions options) {
        List<String> flags = new ArrayList<>(List.of("on"));
        if (options.mode() != TrackingOptions.Mode.DEFAULT) {
            flags.add(options.mode().name().toLowerCase(Locale.ROOT));
        }
        if (client.tracker().hasCachingCommand()) {
            flags.add(options.mode() == TrackingOptions.Mode.OPTIN ? "caching-yes" : "caching-no");
        }
        if (options.isNoLoop()) {
            flags.add("noloop");
        }
        if (isBroken(client, options)) {
            flags.add("broken_redirect");
        }
        return flags;
    }
}
