package io.quorate.config.reader;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the members of a cluster, and checks each member and the membership as a whole. */
public final class MemberTables {

    private static final String PREFIX = ReplicaKeys.MEMBERS + ".";

    private final Reading reading;
    private final Function<String, Optional<String>> addressProblem;
    private final BiFunction<String, String, List<String>> portProblems;
    private final List<Entry> members = new ArrayList<>();
    private final Set<NodeId> ids = new HashSet<>();
    private final Set<String> addresses = new HashSet<>();
    private boolean complete = true;

    /**
     * A member without mistakes.
     *
     * @param table its values, by key
     * @param origin its place
     */
    public record Entry(NodeId id, boolean votes, Map<String, ConfigValue> table, String origin) {

        /** The value of one of its keys; empty if that is not given. */
        public String text(String key) {
            ConfigValue value = table.get(key);
            return value == null ? "" : value.text().strip();
        }

        public Member member() {
            return new Member(
                    id, text("address"), text("client_address"), votes ? Member.Role.VOTER : Member.Role.LEARNER);
        }
    }

    /**
     * Creates a reader.
     *
     * @param addressProblem returns the mistake in a member's transport address, if there is one
     * @param portProblems given the key and the value of another address of a member, returns its mistakes
     */
    public MemberTables(
            Reading reading,
            Function<String, Optional<String>> addressProblem,
            BiFunction<String, String, List<String>> portProblems) {
        this.reading = reading;
        this.addressProblem = addressProblem;
        this.portProblems = portProblems;
    }

    /** The members that have no mistakes. */
    public List<Entry> entries() {
        return List.copyOf(members);
    }

    /** Whether no member has a mistake. */
    public boolean isComplete() {
        return complete;
    }

    /** The initial membership; empty if a member has a mistake, or none votes. */
    Optional<Membership> membership() {
        if (!complete || members.stream().noneMatch(Entry::votes)) {
            return Optional.empty();
        }
        return Optional.of(
                Membership.initial(members.stream().map(Entry::member).toList()));
    }

    /** Reads one of {@link ConfigSources#members}. */
    public void read(Map<String, ConfigValue> given) {
        int before = reading.mistakeCount();
        Map<String, ConfigValue> table = new LinkedHashMap<>(given);
        ConfigValue head = table.remove(ConfigSources.TABLE);
        String origin = head == null ? "" : head.origin();
        NodeId id = id(table.get("id"), origin);
        checkAddress(required(table, "address", origin));
        table.forEach(this::checkKey);
        boolean votes = votes(table.get("role"));
        if (reading.mistakeCount() > before || id == null) {
            complete = false;
        } else {
            members.add(new Entry(id, votes, table, origin));
        }
    }

    /**
     * Reads the members in a list of addresses. Either all have the form {@code ID=address}, or they are voters that
     * get IDs from 1 in order.
     */
    public void readList(String key, String role) {
        List<String> entries = reading.list(key);
        String origin = reading.origin(key);
        boolean needsIds = !role.equals("voter") || entries.stream().anyMatch(entry -> entry.contains("="));
        complete &= reading.areValid(key);
        for (int i = 0; i < entries.size(); i++) {
            String[] parts = (needsIds ? entries.get(i) : (i + 1) + "=" + entries.get(i)).split("=", 2);
            if (parts.length < 2) {
                reading.mistake(key, "'%1$s' needs its ID, as in 4=%1$s".formatted(parts[0]));
                complete = false;
            } else {
                Map<String, ConfigValue> table = new LinkedHashMap<>();
                table.put(ConfigSources.TABLE, new ConfigValue("", origin, false));
                table.put("id", new ConfigValue(parts[0], origin, false));
                table.put("address", new ConfigValue(parts[1], origin, false));
                table.put("role", new ConfigValue(role, origin, false));
                read(table);
            }
        }
    }

    private void checkKey(String name, ConfigValue value) {
        Set<String> known = reading.schema().memberSettings().keySet();
        if (!known.contains(name)) {
            mistake(value.origin(), name, reading.schema().unknown(name, known));
        } else if (name.endsWith("_address") && !value.text().isBlank()) {
            portProblems.apply(name, value.text().strip()).forEach(what -> mistake(value.origin(), name, what));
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
            if (!addresses.add(value.text().strip())) {
                mistake(value.origin(), "address", "'" + value.text() + "' occurs twice");
            }
        }
    }

    private boolean votes(@Nullable ConfigValue role) {
        if (role != null && !List.of("voter", "learner").contains(role.text())) {
            mistake(role.origin(), "role", "must be one of voter, learner, not '" + role.text() + "'");
        }
        return role == null || role.text().equals("voter");
    }

    private void mistake(String origin, String name, String problem) {
        reading.mistake(new ConfigError(origin, PREFIX + name, problem));
    }

    public long voters() {
        return members.stream().filter(Entry::votes).count();
    }

    /** Checks the number of voters, unless there is no member, or one could not be read. */
    public void checkVoters() {
        if (!complete || members.isEmpty()) {
            return;
        }
        long voters = voters();
        if (voters == 0) {
            reading.mistake(new ConfigError(members.getFirst().origin(), ReplicaKeys.MEMBERS, "has no voter"));
        } else if (voters == 1) {
            reading.warn("one voter is for trying things out: nothing survives its loss");
        } else if (voters == 2) {
            // Only a warning: a cluster temporarily has two voters while it grows, shrinks, or
            // replaces a node.
            reading.warn("there are two voters: the loss of either stops both");
        } else if (voters % 2 == 0) {
            reading.warn(voters + " voters survive the loss of no more nodes than " + (voters - 1) + " would");
        }
    }
}
