package io.quorate.server.top;

import io.quorate.kv.protocol.meter.RecentLoad;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.protocol.meter.Tally;
import io.quorate.kv.v1.TopLoad;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopSlowRequest;
import io.quorate.kv.v1.TopSubject;
import io.quorate.server.meter.Subjects;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Builds the reply to {@code quorate top} of one node, and merges those of several. */
final class TopReplies {

    /** The length of the lists for a client. */
    private static final int LINES_MAX = 20;

    /** Peers send more, since the top of the sum need not be at the top of each. */
    private static final int PEER_LINES_MAX = 100;

    private TopReplies() {}

    /** The requests of one node. Without keys, it has no key, user or client. */
    static TopReply ofNode(int node, List<RequestMeter> meters, boolean withKeys) {
        TopReply.Builder reply = TopReply.newBuilder().addNodes(node).setWithKeys(withKeys);
        for (RequestMeter meter : meters) {
            addLoad(reply, meter.protocol(), meter.recentLoad());
            for (SlowRequest request : meter.slowLog().entries()) {
                if (request.isCulprit()) {
                    reply.addCulprits(slow(node, request, withKeys));
                } else {
                    reply.addSlow(slow(node, request, withKeys));
                }
            }
        }
        return cut(reply, PEER_LINES_MAX);
    }

    private static void addLoad(TopReply.Builder reply, String protocol, RecentLoad.Report load) {
        reply.setSpanMillis(Math.max(reply.getSpanMillis(), TimeUnit.NANOSECONDS.toMillis(load.nanos())));
        reply.setSampled(reply.getSampled() || load.isSampled());
        load.commands()
                .forEach((command, tally) -> reply.addCommands(load(Subjects.ofCommand(protocol, command), tally)));
        if (reply.getWithKeys()) {
            load.clients()
                    .forEach((client, tally) -> reply.addClients(load(Subjects.ofClient(protocol, client), tally)));
            load.keys().forEach((key, tally) -> reply.addKeys(load(Subjects.ofKey(protocol, key), tally)));
        }
    }

    private static TopLoad load(TopSubject subject, Tally tally) {
        return TopLoad.newBuilder()
                .setSubject(subject)
                .setRequests(tally.requests())
                .setErrors(tally.errors())
                .setMicros(tally.nanos() / 1_000)
                .setBytes(tally.bytes())
                .build();
    }

    private static TopSlowRequest slow(int node, SlowRequest request, boolean withKeys) {
        boolean hasClient = request.requester().isPresent();
        return TopSlowRequest.newBuilder()
                .setSubject(withKeys ? Subjects.of(request) : Subjects.ofCommand(request.protocol(), request.command()))
                .setNode(hasClient ? node : 0)
                .setAtMillis(request.endMillis())
                .setMicros(request.nanos() / 1_000)
                .setHeldMicros(request.applyNanos() / 1_000)
                .setPosition(request.position())
                .setOutcome(hasClient ? request.outcome().word() : "")
                .build();
    }

    static TopReply merge(List<TopReply> replies) {
        TopReply.Builder all = TopReply.newBuilder();
        replies.forEach(all::mergeFrom);
        all.setSpanMillis(
                replies.stream().mapToLong(TopReply::getSpanMillis).max().orElse(0));
        return cut(all, LINES_MAX);
    }

    private static TopReply cut(TopReply.Builder reply, int linesMax) {
        TopReply all = reply.build();
        return reply.clearNodes()
                .addAllNodes(all.getNodesList().stream().sorted().toList())
                .clearCommands()
                .addAllCommands(busiest(all.getCommandsList(), linesMax))
                .clearClients()
                .addAllClients(busiest(all.getClientsList(), linesMax))
                .clearKeys()
                .addAllKeys(busiest(all.getKeysList(), linesMax))
                .clearCulprits()
                .addAllCulprits(newest(onceEach(all.getCulpritsList()), linesMax))
                .clearSlow()
                .addAllSlow(newest(slowestOfEachBurst(all.getSlowList()), linesMax))
                .build();
    }

    private static List<TopLoad> busiest(List<TopLoad> loads, int linesMax) {
        Map<TopSubject, TopLoad> sums = new HashMap<>();
        loads.forEach(load -> sums.merge(load.getSubject(), load, TopReplies::sum));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(TopLoad::getRequests)
                        .thenComparingLong(TopLoad::getMicros)
                        .reversed())
                .limit(linesMax)
                .toList();
    }

    private static TopLoad sum(TopLoad one, TopLoad other) {
        return one.toBuilder()
                .setRequests(one.getRequests() + other.getRequests())
                .setErrors(one.getErrors() + other.getErrors())
                .setMicros(one.getMicros() + other.getMicros())
                .setBytes(one.getBytes() + other.getBytes())
                .build();
    }

    /** Every node reports a culprit; the one that has its client knows most. */
    private static Collection<TopSlowRequest> onceEach(List<TopSlowRequest> culprits) {
        Map<Long, TopSlowRequest> byPosition = new HashMap<>();
        culprits.forEach(culprit ->
                byPosition.merge(culprit.getPosition(), culprit, (one, other) -> one.getNode() != 0 ? one : other));
        return byPosition.values();
    }

    /** Keeps one slow pipeline from filling the list. */
    private static Collection<TopSlowRequest> slowestOfEachBurst(List<TopSlowRequest> requests) {
        record Burst(int node, TopSubject withoutKey, long second) {}
        Map<Burst, TopSlowRequest> slowest = new HashMap<>();
        for (TopSlowRequest request : requests) {
            slowest.merge(
                    new Burst(
                            request.getNode(),
                            request.getSubject().toBuilder().clearKey().build(),
                            request.getAtMillis() / 1_000),
                    request,
                    (one, other) -> one.getMicros() >= other.getMicros() ? one : other);
        }
        return slowest.values();
    }

    private static List<TopSlowRequest> newest(Collection<TopSlowRequest> requests, int linesMax) {
        return requests.stream()
                .sorted(Comparator.comparingLong(TopSlowRequest::getAtMillis).reversed())
                .limit(linesMax)
                .toList();
    }
}
