package io.quorate.testkit.people;

import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a node is started with.
 *
 * @param members its list, which includes the node
 * @param settings those of the engine
 * @param isEdited whether the operator has made a mistake in it, so that the node may refuse it
 */
record Config(
        List<Member> members,
        FoundingCheck.Rule rule,
        Map<String, String> settings,
        EngineLimits limits,
        boolean isEdited) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final EngineLimits LIMITS = new EngineLimits(4_000, 64, 1 << 20, 64, TIMEOUT);

    /** Short timeouts and logs, so that much happens in little time. */
    private static final Map<String, String> USUAL = Map.of(
            "heartbeat_interval", "100ms",
            "election_timeout", "400ms",
            "election_timeout_min", "500ms",
            "election_timeout_max", "800ms",
            "snapshot_entries", "40",
            "snapshot_slots", "40",
            "kept_entries", "5",
            "kept_slots", "5");

    /** The values that an operator tries, of the settings that an engine has. */
    private static final Map<String, List<String>> EDITS = new TreeMap<>(Map.of(
            "heartbeat_interval", List.of("30ms", "60ms"),
            "election_timeout", List.of("2s"),
            "election_timeout_max", List.of("2s"),
            "batch_bytes_max", List.of("1", "64MiB"),
            "window", List.of("1"),
            "inflight_messages_max", List.of("1"),
            "snapshot_entries", List.of("3"),
            "snapshot_slots", List.of("3"),
            "priority", List.of("0", "50")));

    private static final String QUORUM = "quorum";

    /** The right config for a node, which is a learner unless it is among the members. */
    static Config right(Software software, FoundingCheck.Rule rule, NodeId self, List<Member> members) {
        return new Config(including(self, members), rule, usualSettings(software, software.provider()), LIMITS, false);
    }

    static Map<String, String> usualSettings(Software software, Provider engine) {
        Map<String, String> settings = new TreeMap<>(USUAL);
        settings.keySet().removeIf(key -> !has(engine, key));
        if (!software.takesSnapshots()) {
            settings.keySet().removeIf(key -> key.startsWith("snapshot_"));
        }
        return settings;
    }

    private static boolean has(Provider engine, String key) {
        return engine.settings().stream().anyMatch(setting -> setting.key().equals(key));
    }

    private static List<Member> including(NodeId self, List<Member> members) {
        return members.stream().anyMatch(member -> member.id().equals(self))
                ? members
                : Lists.with(members, self, Member.Role.LEARNER);
    }

    Config withList(NodeId self, List<Member> others) {
        return new Config(including(self, others), rule, settings, limits, true);
    }

    /** This config with other limits, and one other setting. */
    Config withOtherSettings(Provider engine, SimRandom random) {
        List<String> keys =
                EDITS.keySet().stream().filter(key -> has(engine, key)).toList();
        String key = Lists.any(keys, random);
        int commandBytes = Long.BYTES << random.below(16);
        EngineLimits others = new EngineLimits(commandBytes, 1 + random.below(4), commandBytes, 2, TIMEOUT);
        return with(key, Lists.any(Objects.requireNonNull(EDITS.get(key)), random), others);
    }

    /** This config with quorums that need not meet a majority, if the engine has any. */
    Config withOtherQuorums(Provider engine, NodeId self, SimRandom random) {
        List<NodeId> voters = Membership.initial(members).voters();
        String weights = voters.stream()
                .map(voter -> voter + "=" + (voter.equals(self) ? voters.size() : 1))
                .collect(Collectors.joining(",", "weighted:", ""));
        List<String> quorums = List.of(weights, "simple:1," + voters.size(), "simple:" + voters.size() + ",2");
        return has(engine, QUORUM) ? with(QUORUM, Lists.any(quorums, random), limits) : this;
    }

    boolean hasOtherQuorums() {
        return settings.containsKey(QUORUM);
    }

    private Config with(String key, String value, EngineLimits others) {
        Map<String, String> edited = new TreeMap<>(settings);
        edited.put(key, value);
        return new Config(members, rule, edited, others, true);
    }
}
