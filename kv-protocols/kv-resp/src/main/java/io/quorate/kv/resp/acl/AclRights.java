package io.quorate.kv.resp.acl;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A user's rights as Redis's ACL rules see and change them: keys, channels, commands and databases. The role
 * {@code admin} stands for having all keys, channels and databases, and ACL SETUSER. It is confined to its namespace
 * unless the user has all commands too.
 *
 * <p>Invariant: the rules that describe a user give it no more than it has, so a rule widens only what it names.
 */
public final class AclRights {

    private static final String SET_USER = "acl|setuser";
    private static final List<String> FLUSHES = List.of("flushall", "flushdb", "swapdb");

    private final StoredUser original;
    private final boolean wasAdmin;

    /** The grants for keys and channels that rules can take away. */
    private final List<Grant> own = new ArrayList<>();

    /** Those of policies, and of roles other than {@code admin}. */
    private final List<Grant> inherited = new ArrayList<>();

    private CommandRules commands;
    private int databases;

    AclRights(StoredUser user, List<Grant> ofPolicies) {
        this.original = user;
        this.wasAdmin = user.getRole().equals(Role.ADMIN.word());
        Rights rights = Rights.of(user, ofPolicies);
        ofPolicies.stream().filter(AclRights::isOfRedis).forEach(inherited::add);
        if (rights.has(Role.READ)) {
            boolean isOwn = wasAdmin && !user.getPoliciesList().contains(Rights.ROOT_POLICY);
            for (Space space : List.of(Space.REDIS, Space.CHANNELS)) {
                Grant.Builder all = Grants.ofPrefix(space, Bytes.EMPTY).setRead(true);
                (isOwn ? own : inherited)
                        .add(all.setWrite(rights.has(Role.WRITE)).build());
            }
        }
        if (!wasAdmin) {
            user.getGrantsList().stream().filter(AclRights::isOfRedis).forEach(own::add);
        }
        this.commands = rights.redisLimits()
                .map(limits -> new CommandRules(limits.getCommandsList()))
                .orElse(CommandRules.ALL);
        this.databases = rights.redisLimits().map(Privileges::databasesOf).orElse(Permit.ALL_DATABASES);
        if (!rights.has(Role.ADMIN) && (!user.hasRedisLimits() || makesAdmin())) {
            commands = commands.then("-" + SET_USER);
        }
        if (!rights.mayDestroy() && (!user.hasRedisLimits() || makesDestroyer())) {
            FLUSHES.forEach(flush -> commands = commands.then("-" + flush));
        }
    }

    private static boolean isOfRedis(Grant grant) {
        return grant.getSpace() == Space.REDIS || grant.getSpace() == Space.CHANNELS;
    }

    /** Applies a rule that is not about logging in. */
    void apply(Bytes rule) {
        String word = Text.lowerCase(rule);
        switch (word) {
            case "allkeys" -> apply(Text.bytes("~*"));
            case "allchannels" -> apply(Text.bytes("&*"));
            case "resetkeys" -> reset(Space.REDIS);
            case "resetchannels" -> reset(Space.CHANNELS);
            case "allcommands" -> commands = CommandRules.ALL;
            case "nocommands" -> commands = CommandRules.NONE;
            case "alldbs" -> databases = Permit.ALL_DATABASES;
            case "resetdbs" -> databases = 0;
            default -> applyWithArgument(word, rule);
        }
    }

    private void applyWithArgument(String word, Bytes rule) {
        int tilde = word.indexOf('~');
        if (word.startsWith("~") || word.matches("(?s)%(r|w|rw|wr)~.*")) {
            String letters = tilde == 0 ? "rw" : word.substring(1, tilde);
            Grant.Builder keys = Patterns.parse(Space.REDIS, rule.slice(tilde + 1, rule.size()));
            add(keys.setRead(letters.contains("r")).setWrite(letters.contains("w")));
        } else if (word.startsWith("&")) {
            add(Patterns.parse(Space.CHANNELS, rule.slice(1, rule.size()))
                    .setRead(true)
                    .setWrite(true));
        } else if (word.startsWith("+") || word.startsWith("-")) {
            addCommandRule(word);
        } else if (word.startsWith("db=")) {
            databases = parseDatabases(word.substring("db=".length()));
        } else {
            throw word.startsWith("(")
                    ? new InvalidRule("Selectors are not supported; use one user for each")
                    : InvalidRule.syntax();
        }
    }

    private void addCommandRule(String rule) {
        if (!CommandRules.isKnown(rule)) {
            throw new InvalidRule("Unknown command or category name in ACL"
                    + (rule.contains("|") ? "; only a subcommand may follow the |" : ""));
        }
        commands = commands.then(rule);
    }

    private static int parseDatabases(String list) {
        int bits = 0;
        for (String number : list.split(",", -1)) {
            long index = Text.integer(Text.bytes(number)).orElse(-1);
            if (index < 0 || index >= Databases.COUNT) {
                throw new InvalidRule("A database is a number from 0 to " + (Databases.COUNT - 1));
            }
            bits |= 1 << index;
        }
        return bits;
    }

    private void add(Grant.Builder grant) {
        Space space = grant.getSpace();
        boolean isAll = grant.getBegin().isEmpty() && !grant.hasEnd();
        if (hasAll(space) && !(isAll && grant.getRead() && grant.getWrite())) {
            throw new InvalidRule(
                    "Adding a pattern after the * pattern is not valid and does not have any effect. Try '%s' to start with an empty list of patterns"
                            .formatted(space == Space.REDIS ? "resetkeys" : "resetchannels"));
        }
        Grant keys = grant.build();
        for (Grant same : List.copyOf(own)) {
            if (Grants.haveSameKeys(same, keys)) {
                grant.setRead(grant.getRead() || same.getRead()).setWrite(grant.getWrite() || same.getWrite());
                own.remove(same);
            }
        }
        own.removeIf(each -> isAll && grant.getRead() && grant.getWrite() && each.getSpace() == space);
        own.add(grant.build());
    }

    private void reset(Space space) {
        if (inherited.stream().anyMatch(grant -> grant.getSpace() == space)) {
            throw new InvalidRule(
                    "A role or policy of the user would keep these rights; remove it with 'quorate user' first");
        }
        own.removeIf(grant -> grant.getSpace() == space);
    }

    private Rights granted() {
        return Rights.of(StoredUser.newBuilder().addAllGrants(own).build(), inherited);
    }

    private boolean hasAll(Space space) {
        // Each added pattern asks this, and uniting all grants takes long.
        if (Stream.concat(own.stream(), inherited.stream())
                .noneMatch(
                        grant -> grant.getSpace() == space && grant.getBegin().isEmpty())) {
            return false;
        }
        Rights granted = granted();
        return granted.readable(space).isAll() && granted.writable(space).isAll();
    }

    private boolean makesAdmin() {
        return hasAll(Space.REDIS)
                && hasAll(Space.CHANNELS)
                && databases == Permit.ALL_DATABASES
                && commands.allows(SET_USER);
    }

    private boolean makesDestroyer() {
        return granted().writable(Space.REDIS).isAll() && FLUSHES.stream().anyMatch(commands::allows);
    }

    /** An operator that has limits already was given its role in another way, and stays one. */
    private boolean makesOperator() {
        return commands.allowsAll()
                || (wasAdmin
                        && !original.getConfined()
                        && original.hasRedisLimits()
                        && !new CommandRules(original.getRedisLimits().getCommandsList()).allowsAll());
    }

    /**
     * Stores these rights in a user, beside those that it has in other protocols.
     *
     * @param isLastOperator whether nobody could undo it if the user were confined
     */
    void writeTo(StoredUser.Builder user, boolean isLastOperator) {
        boolean isRoot = original.getPoliciesList().contains(Rights.ROOT_POLICY);
        boolean isAdmin = makesAdmin() && !isRoot;
        List<Grant> others = original.getGrantsList().stream()
                .filter(grant -> !isOfRedis(grant))
                .toList();
        user.setRole(isAdmin ? Role.ADMIN.word() : wasAdmin ? "" : original.getRole());
        if ((isAdmin || wasAdmin) && !isRoot) {
            user.setConfined(isAdmin && !isLastOperator && !makesOperator());
        }
        user.clearGrants().addAllGrants(others).addAllGrants(isAdmin ? List.of() : own);
        // The right to destroy holds in all protocols, so Redis's rules decide it only alone.
        if (others.isEmpty() && original.getPoliciesCount() == 0) {
            user.setMayDestroy(!isAdmin && makesDestroyer());
        }
        if (makesAdmin() && commands.equals(CommandRules.ALL)) {
            user.clearRedisLimits();
            return;
        }
        RedisLimits.Builder limits = RedisLimits.newBuilder().addAllCommands(commands.rules());
        boolean hasAll = databases == Permit.ALL_DATABASES;
        user.setRedisLimits(limits.setAllDatabases(hasAll).addAllDatabases(hasAll ? List.of() : indexes()));
    }

    private List<Integer> indexes() {
        return IntStream.range(0, Databases.COUNT)
                .filter(index -> (databases >> index & 1) == 1)
                .boxed()
                .toList();
    }

    public String keys() {
        return patterns(Space.REDIS);
    }

    public String channels() {
        return patterns(Space.CHANNELS);
    }

    private String patterns(Space space) {
        return Stream.concat(own.stream(), inherited.stream())
                .filter(grant -> grant.getSpace() == space)
                .map(Patterns::describe)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    public String commands() {
        return commands.text();
    }

    /** The rule for its databases; empty if it has all. */
    public String databases() {
        if (databases == 0 || databases == Permit.ALL_DATABASES) {
            return databases == 0 ? "resetdbs" : "";
        }
        return indexes().stream().map(String::valueOf).collect(Collectors.joining(",", "db=", ""));
    }
}
