package io.quorate.admin.json;

import io.quorate.api.Bytes;
import io.quorate.kv.health.Concern;
import io.quorate.kv.v1.BackupProgress;
import io.quorate.kv.v1.FailedCommandStatus;
import io.quorate.kv.v1.FeedReach;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.NodeStep;
import io.quorate.kv.v1.ProgramStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.TransportChangeProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The status of a node, as {@code quorate status --json} and the node's page {@code /status} show it. */
public final class StatusJson {

    private StatusJson() {}

    /**
     * The status of a node.
     *
     * @param endpoint the address from which the status was requested, {@code host:port}
     */
    public static Json of(String endpoint, StatusReply reply) {
        List<Json> members = new ArrayList<>();
        reply.getMembersList().forEach(member -> members.add(member(member)));
        List<Json> links = new ArrayList<>();
        reply.getLinksList().forEach(link -> links.add(link(link)));
        Json object = new Json()
                .put("endpoint", endpoint)
                .put("node", reply.getNode())
                .put("cluster", reply.getCluster())
                .put("mode", reply.getMode())
                .put("engine", reply.getEngine())
                .put("generation", reply.getGeneration())
                .put("engineChange", reply.getEngineChange())
                .put("firstEngine", reply.getFirstEngine())
                .put("configuredEngine", reply.getConfiguredEngine())
                .put("transport", reply.getTransport())
                .put("transportTls", reply.hasTransportTls() ? reply.getTransportTls() : null)
                .put("storage", reply.getStorage())
                .put("store", reply.getStore())
                .put("health", reply.getHealth())
                .put("role", reply.getRole())
                .put("leading", reply.getLeading())
                .put("leader", reply.getLeader())
                .put("epoch", reply.getEpoch())
                .put("epochOffset", reply.getEpochOffset())
                .put("decided", reply.getDecided())
                .put("applied", reply.getApplied())
                .put("snapshotPosition", reply.getSnapshotPosition())
                .put("diskSize", reply.getDiskSize())
                .put("diskFree", reply.getDiskFree())
                .put("diskFull", reply.getDiskFull())
                .put("quorum", reply.getQuorum())
                .put("uptimeMillis", orNull(reply.hasUptimeMillis(), reply.getUptimeMillis()))
                .put("dataBytes", orNull(reply.hasDataBytes(), reply.getDataBytes()))
                .put("memoryBytes", orNull(reply.hasMemoryBytes(), reply.getMemoryBytes()))
                .put("keys", orNull(reply.hasKeys(), reply.getKeys()))
                .put("protocolKeys", protocolKeys(reply))
                .put("page", reply.getPage())
                .put("explanation", reply.getExplanation())
                .put("version", reply.getVersion())
                .put("members", members)
                .put("links", links)
                .put(
                        "frontEnds",
                        reply.getFrontEndsList().stream()
                                .map(StatusJson::frontEnd)
                                .toList())
                .put(
                        "programs",
                        reply.getProgramsList().stream()
                                .map(StatusJson::program)
                                .toList())
                .put("history", reply.getHistory())
                .put("backup", reply.hasBackup() ? backup(reply.getBackup()) : null)
                .put("programProblem", reply.getProgramProblem())
                .put("concerns", concerns(Concern.allOf(reply)))
                .put("counters", counters(reply));
        if (reply.getApplicationVersionInUse() > 0) {
            object.put("applicationVersionInUse", reply.getApplicationVersionInUse());
        }
        if (reply.hasTransportChange()) {
            object.put("transportChange", transportChange(reply.getTransportChange()));
        }
        if (reply.hasFailedCommands()) {
            object.put("failedCommands", failedCommands(reply.getFailedCommands()));
        }
        if (reply.hasFeed()) {
            object.put("feed", feed(reply.getFeed()));
        }
        if (reply.hasGroup()) {
            object.put("group", reply.getGroup());
        }
        if (!reply.getNamespaceName().isEmpty()) {
            object.put("namespace", reply.getNamespaceName())
                    .put("namespaceBytes", reply.getNamespaceBytes())
                    .put("quotaBytes", reply.getQuotaBytes());
        }
        if (!reply.getDigest().isEmpty()) {
            object.put("digest", Bytes.copyOf(reply.getDigest().toByteArray()).toHex())
                    .put("digestPosition", reply.getDigestPosition());
        }
        return object;
    }

    /** The progress of scheduled backups. */
    public static Json backup(BackupProgress backup) {
        return new Json()
                .put("settingsId", backup.getSettingsId())
                .put("position", backup.getPosition())
                .put("ageMillis", backup.getAgeMillis())
                .put("snapshotAgeMillis", orNull(backup.hasSnapshotAgeMillis(), backup.getSnapshotAgeMillis()))
                .put("spoolBytes", backup.getSpoolBytes())
                .put("problem", backup.getProblem().isEmpty() ? null : backup.getProblem())
                .put("oldKeyMillis", orNull(backup.hasOldKeyMillis(), backup.getOldKeyMillis()));
    }

    private static Json feed(FeedReach feed) {
        return new Json()
                .put("oldest", feed.getOldest())
                .put("ageMillis", orNull(feed.hasAgeMillis(), feed.getAgeMillis()))
                .put("diskBytes", feed.getDiskBytes())
                .put("fetching", feed.getFetching())
                .put("failures", feed.getFailures())
                .put("problem", feed.getProblem().isEmpty() ? null : feed.getProblem())
                .put(
                        "readers",
                        feed.getReadersList().stream()
                                .map(reader ->
                                        new Json().put("name", reader.getName()).put("lag", reader.getLag()))
                                .toList());
    }

    private static Json failedCommands(FailedCommandStatus failed) {
        return new Json()
                .put("waitingPosition", failed.getWaitingPosition())
                .put("cause", failed.getCause())
                .put("awaited", failed.getAwaitedList())
                .put("rejectedPosition", failed.getRejectedPosition());
    }

    private static Json transportChange(TransportChangeProgress change) {
        List<Json> nodes = new ArrayList<>();
        for (NodeStep each : change.getNodesList()) {
            nodes.add(new Json().put("node", each.getNode()).put("step", orNull(each.hasStep(), each.getStep())));
        }
        return new Json()
                .put("target", change.getTarget())
                .put("nodes", nodes)
                .put("safeStep", orNull(change.getSafeStep() > 0, change.getSafeStep()));
    }

    static List<Json> concerns(List<Concern> concerns) {
        return concerns.stream().map(StatusJson::concern).toList();
    }

    private static Json concern(Concern concern) {
        return new Json()
                .put("kind", concern.kind())
                .put("problem", concern.problem())
                .put("remedy", concern.remedy())
                .put("command", concern.command());
    }

    private static Json frontEnd(FrontEndStatus frontEnd) {
        return new Json()
                .put("protocol", frontEnd.getProtocol())
                .put("address", frontEnd.getAddress())
                .put("tls", frontEnd.getTls())
                .put("connections", orNull(frontEnd.hasConnections(), frontEnd.getConnections()))
                .put("calls", frontEnd.getCalls());
    }

    private static Json program(ProgramStatus program) {
        return new Json()
                .put("name", program.getName())
                .put("version", program.getVersion())
                .put("jar", program.getJar());
    }

    private static Json counters(StatusReply reply) {
        Json counters = new Json();
        new TreeMap<>(reply.getCountersMap()).forEach(counters::put);
        return counters;
    }

    /** The average number of envelopes per batch sent over a link; 0 if no batch was sent. */
    public static double inABatch(LinkStatus link) {
        return link.getBatches() == 0 ? 0 : (double) link.getSent() / link.getBatches();
    }

    private static Json member(MemberStatus member) {
        Json object = new Json()
                .put("node", member.getNode())
                .put("address", member.getAddress())
                .put("clientAddress", member.getClientAddress())
                .put("votes", member.getVotes())
                .put("matched", orNull(member.hasMatched(), member.getMatched()))
                .put("sinceContactMillis", orNull(member.hasSinceContactMillis(), member.getSinceContactMillis()));
        return member.getApplicationVersion() > 0
                ? object.put("applicationVersion", member.getApplicationVersion())
                : object;
    }

    private static @Nullable Long orNull(boolean known, long value) {
        return known ? value : null;
    }

    private static Json link(LinkStatus link) {
        return new Json()
                .put("node", link.getNode())
                .put("address", link.getAddress())
                .put("connected", link.getConnected())
                .put("problem", link.getProblem().isEmpty() ? null : link.getProblem())
                .put("roundTripNanos", link.getRoundTripNanos())
                .put("sent", link.getSent())
                .put("sentBytes", link.getSentBytes())
                .put("batches", link.getBatches())
                .put("envelopesPerBatch", inABatch(link))
                .put("encodedBytes", link.getEncodedBytes())
                .put("wireBytes", link.getWireBytes())
                .put("received", link.getReceived())
                .put("receivedBytes", link.getReceivedBytes())
                .put("dropped", link.getDropped())
                .put("queued", link.getQueued())
                .put("connects", link.getConnects())
                .put("lostMillis", orNull(link.hasLostMillis(), link.getLostMillis()));
    }

    private static Json protocolKeys(StatusReply reply) {
        Json keys = new Json();
        new TreeMap<>(reply.getProtocolKeysMap()).forEach(keys::put);
        return keys;
    }
}
