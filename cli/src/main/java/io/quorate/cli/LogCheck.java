package io.quorate.cli;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.runtime.node.StoppedNode;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.namespace.NamespaceTrial;
import io.quorate.server.node.NodeTrial;
import io.quorate.server.node.RecoveryAdvice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the logs in a stopped node's folder.
 *
 * @param records how many of the newest records of each replica to keep
 * @param isTrial whether to check also that each replica would start
 */
record LogCheck(Path directory, int records, boolean isTrial) {
    /** Stands for all further namespaces, if the log that they share cannot be used. */
    static final String SHARED = "*";

    private static final String CURE =
            "the node tries to repair this when it starts, and 'quorate namespace describe' then says what else helps";

    /** The node's first log, or the log that the directory itself holds. */
    LogFinding ofFirst(StorageProvider provider) throws IOException {
        Path within = directory.resolve(NodeConfig.CONSENSUS_FOLDER);
        Path log = Files.isDirectory(within) ? within : directory;
        LogListing listing;
        try {
            listing = read(provider, log);
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt)) {
                throw e;
            }
            return ofNode(e);
        }
        try {
            if (listing.report().engine().equals(SharedStorage.OWNER)) {
                try (StoppedNode node = StoppedNode.in(log).orElseThrow()) {
                    node.groups().forEach(node::requireNoGaps);
                }
            } else if (isTrial) {
                NodeTrial.run(directory, provider, log, listing.report());
            }
            return new LogFinding.Sound(listing);
        } catch (RuntimeException e) {
            return ofNode(e);
        }
    }

    private LogFinding ofNode(RuntimeException failure) {
        return LogFinding.of(
                failure, "the node does not start", damage -> RecoveryAdvice.withoutConfig(directory, damage));
    }

    /**
     * After a change of engine, reads the log a second time, to decode each log group with the engine that wrote it.
     */
    private LogListing read(StorageProvider provider, Path log) {
        LogContents contents = new LogContents(records);
        StorageReport report = provider.inspect(log, contents);
        Map<Integer, String> engines = NodeTrial.engines(provider, log, report);
        if (engines.containsValue(report.engine())) {
            return new LogListing(report, contents);
        }
        contents.restartWith(engines);
        return LogListing.of(provider.inspect(log, contents), engines, contents);
    }

    /** The further namespaces that are wanted, by name. */
    Map<String, LogFinding> ofNamespaces(Predicate<String> isWanted) throws IOException {
        try {
            Optional<NamespaceTrial> opened = NamespaceTrial.open(directory);
            if (opened.isEmpty()) {
                return Map.of();
            }
            try (NamespaceTrial trial = opened.get()) {
                return check(
                        trial,
                        trial.replicas().stream()
                                .filter(each -> isWanted.test(each.name()))
                                .toList());
            }
        } catch (RuntimeException e) {
            return Map.of(SHARED, LogFinding.of(e, "their log cannot be used", damage -> CURE));
        }
    }

    private record Pending(NamespaceTrial.Replica replica, Map<Integer, String> engines, LogContents contents) {}

    private Map<String, LogFinding> check(NamespaceTrial trial, List<NamespaceTrial.Replica> replicas)
            throws IOException {
        Map<String, LogFinding> findings = new TreeMap<>();
        List<Pending> pending = new ArrayList<>();
        for (NamespaceTrial.Replica replica : replicas) {
            try {
                Map<Integer, String> engines = trial.engines(replica);
                if (isTrial) {
                    trial.run(replica);
                }
                pending.add(new Pending(replica, engines, new LogContents(records)));
            } catch (RuntimeException e) {
                findings.put(replica.name(), LogFinding.of(e, "its replica does not start", damage -> CURE));
            }
        }
        StorageReport report = readShared(trial.logFolder(), pending);
        pending.forEach(each -> findings.putIfAbsent(
                each.replica().name(), new LogFinding.Sound(LogListing.of(report, each.engines(), each.contents()))));
        return findings;
    }

    /** Gives each replica its records, in one pass. */
    private static StorageReport readShared(Path log, List<Pending> replicas) {
        Map<Integer, LogContents> byGroup = new HashMap<>();
        for (Pending each : replicas) {
            each.contents().restartWith(each.engines());
            each.engines().keySet().forEach(group -> byGroup.put(group, each.contents()));
        }
        return Providers.storages().named("wal").inspect(log, new ByGroup(byGroup));
    }

    private record ByGroup(Map<Integer, LogContents> contents) implements StorageReport.RecordVisitor {
        @Override
        public void onEngine(String name) {}

        @Override
        public void onRecord(int group, long lsn, String file, long offset, Bytes record) {
            Optional.ofNullable(contents.get(group))
                    .ifPresent(owner -> owner.onRecord(group, lsn, file, offset, record));
        }
    }
}
