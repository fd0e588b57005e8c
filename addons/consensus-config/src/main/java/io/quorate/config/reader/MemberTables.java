package io.quorate.server.config;

import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the members of a cluster, and checks each member and the membership as a whole. */
final class MemberTables {

    private static final String PREFIX = ConfigSchema.MEMBERS + ".";

    private final ConfigSchema schema;
    private final List<Mistake> mistakes;
    private final List<Config.MemberConfig> members = new ArrayList<>();
    private final TreeSet<NodeId> ids = new TreeSet<>();
    private final TreeSet<String> addresses = new TreeSet<>();
    private final TreeSet<String> clientAddresses = new TreeSet<>();
    private final TreeSet<String> httpAddresses = new TreeSet<>();
    private final Function<String, Optional<String>> addressProblem;
    private boolean complete = true;

    /**
     * Creates a reader.
     *
     * @param schema defines the keys that a member may have
     * @param mistakes the list that gets the mistakes
     * @param addressProblem returns the mistake in a member's transport address, if there is one
     */
    MemberTables(ConfigSchema schema, List<Mistake> mistakes, Function<String, Optional<String>> addressProblem) {
        this.schema = schema;
        this.mistakes = mistakes;
        this.addressProblem = addressProblem;
    }

    /** The members that have no mistakes. */
    List<Config.MemberConfig> members() {
        return members;
    }

    /** The initial membership; empty if a member has a mistake, or none votes. */
    Optional<Membership> membership() {
        if (!complete || members.stream().noneMatch(Config.MemberConfig::votes)) {
            return Optional.empty();
        }
        return Optional.of(Membership.initial(
                members.stream().map(Config.MemberConfig::member).toList()));
    }

    /**
     * Reads one member.
     *
     * @param given the member's values by key; the empty key carries the location of its table
     * @param listening the checks for the addresses at which nodes listen, by key
     */
    void read(Map<String, ConfigValue> given, Map<String, ListenCheck> listening) {
        int before = mistakes.size();
        Map<String, ConfigValue> table = new LinkedHashMap<>(given);
        ConfigValue head = table.remove("");
        String origin = head == null ? "" : head.origin();
        table.forEach(this::checkKey);
        NodeId id = id(table.get("id"), origin);
        ConfigValue address = required(table, "address", origin);
        ConfigValue clientAddress = table.get("client_address");
        checkAddress(address);
        checkServed("client_address", clientAddress, clientAddresses, listening);
        Map<String, String> furtherAddresses = new LinkedHashMap<>();
        for (KvFrontEndProvider protocol : schema.protocols) {
            String key = ClientProtocols.addressKey(protocol.name());
            ConfigValue served = table.get(key);
            checkServed(key, served, clientAddresses, listening);
            furtherAddresses.put(protocol.name(), textOf(served));
        }
        ConfigValue httpAddress = table.get("http_address");
        checkServed("http_address", httpAddress, httpAddresses, listening);
        boolean votes = votes(table.get("role"));
        if (mistakes.size() > before || id == null || address == null) {
            complete = false;
            return;
        }
        members.add(new Config.MemberConfig(
                id,
                address.text().strip(),
                textOf(clientAddress),
                furtherAddresses,
                textOf(httpAddress),
                textOf(table.get("zone")),
                votes,
                origin));
    }

    private static String textOf(@Nullable ConfigValue value) {
        return value == null ? "" : value.text().strip();
    }

    private void checkKey(String name, ConfigValue value) {
        Set<String> known = schema.memberSettings().keySet();
        if (!known.contains(name)) {
            mistake(value.origin(), name, ConfigSchema.unknown(name, known));
        }
    }

    private @Nullable NodeId id(@Nullable ConfigValue value, String origin) {
        if (value == null) {
            mistake(origin, "id", "is missing");
            return null;
        }
        try {
            NodeId id = NodeId.parse(value.text());
            if (!ids.add(id)) {
                mistake(value.origin(), "id", id + " occurs twice");
            }
            return id;
        } catch (IllegalArgumentException e) {
            mistake(value.origin(), "id", "is wrong: " + e.getMessage());
            return null;
        }
    }

    private @Nullable ConfigValue required(Map<String, ConfigValue> table, String name, String origin) {
        ConfigValue value = table.get(name);
        if (value == null || value.text().isBlank()) {
            mistake(value == null ? origin : value.origin(), name, "is missing");
            return null;
        }
        return value;
    }

    private void checkAddress(@Nullable ConfigValue value) {
        if (value != null) {
            addressProblem.apply(value.text().strip()).ifPresent(what -> mistake(value.origin(), "address", what));
            unique(addresses, "address", value);
        }
    }

    private void checkServed(
            String name, @Nullable ConfigValue value, TreeSet<String> seen, Map<String, ListenCheck> listening) {
        if (value == null || value.text().isBlank()) {
            return;
        }
        listening
                .getOrDefault(name, ListenCheck.ANYWHERE)
                .problem(value.text().strip())
                .ifPresent(what -> mistake(value.origin(), name, what));
        unique(seen, name, value);
    }

    private void unique(TreeSet<String> seen, String name, ConfigValue value) {
        if (!seen.add(value.text().strip())) {
            mistake(value.origin(), name, "'" + value.text() + "' occurs twice");
        }
    }

    private boolean votes(@Nullable ConfigValue role) {
        if (role != null && !List.of("voter", "learner").contains(role.text())) {
            mistake(role.origin(), "role", "must be one of voter, learner, not '" + role.text() + "'");
        }
        return role == null || role.text().equals("voter");
    }

    private void mistake(String origin, String name, String problem) {
        mistakes.add(new Mistake(origin, PREFIX + name, problem));
    }

    /**
     * Checks the number of voters, unless one of the members could not be read.
     *
     * @param hasData whether a node of this config has files, which means that the cluster already exists
     */
    void checkVoters(String modeOrigin, BooleanSupplier hasData, List<String> warnings) {
        if (!complete) {
            return;
        }
        long voters = members.stream().filter(Config.MemberConfig::votes).count();
        if (voters == 0) {
            checkAbsent(modeOrigin);
        } else if (voters == 2 && (members.size() > 2 || hasData.getAsBoolean())) {
            // Only a warning: a cluster temporarily has two voters while it grows, shrinks, or
            // replaces a node.
            warnings.add("there are two voters: the loss of either stops both");
        } else if (voters == 2) {
            mistakes.add(new Mistake(
                    members.get(members.size() - 1).origin(),
                    ConfigSchema.MEMBERS,
                    "has two voters: the loss of either stops both; take one or three"));
        } else if (voters % 2 == 0) {
            warnings.add(voters + " voters survive the loss of no more nodes than " + (voters - 1) + " would");
        } else if (voters == 1) {
            warnings.add("one voter is for trying things out: nothing survives its loss");
        }
    }

    private void checkAbsent(String modeOrigin) {
        if (!members.isEmpty()) {
            mistakes.add(new Mistake(members.get(0).origin(), ConfigSchema.MEMBERS, "has no voter"));
        } else if (mistakes.isEmpty()) {
            // Missing members are reported only if there is no other mistake.
            mistakes.add(new Mistake(
                    modeOrigin,
                    ConfigSchema.MEMBERS,
                    "is missing: a replicated node needs a [[cluster.members]] table for"
                            + " each node, or deployment.mode = \"standalone\""));
        }
    }
}
