package io.quorate.kv.resp.acl;

import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.resp.program.PermitFormat;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Permit;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's {@link Rights}, prepared for the requests of this protocol. Immutable. */
public final class Privileges {

    public static final Privileges NONE = new Privileges(Rights.ofUnknown("no request has come"));

    /** The commands that a script can call. */
    private static final Set<String> OF_SCRIPTS = Stream.concat(
                    RespProgram.firstVersions().keySet().stream()
                            .filter(name -> !name.matches("(client|config|eval|fcall|function|info|script).*")),
                    Stream.of("echo", "ping", "select", "time"))
            .collect(Collectors.toUnmodifiableSet());

    /** A larger permit is worth cutting down for each unit. */
    private static final int SMALL_PERMIT_BYTES = 512;

    private final Rights rights;
    private final boolean mayRead;
    private final boolean mayWrite;

    /** Null if all are. */
    private final @Nullable Set<String> allowedCommands;

    private final @Nullable Permit permit;

    /** The encoded permits for units without and with a script; null if none is needed. */
    private final @Nullable Bytes ofCommands;

    private final @Nullable Bytes ofScripts;

    public Privileges(Rights rights) {
        this.rights = rights;
        this.mayRead = rights.mayReadSome(Space.REDIS) || rights.mayReadSome(Space.CHANNELS);
        this.mayWrite = rights.mayWriteSome(Space.REDIS) || rights.mayWriteSome(Space.CHANNELS);
        this.allowedCommands = rights.redisLimits().map(Privileges::allowedBy).orElse(null);
        Permit keys = permitOf(Set.of());
        Set<String> forbidden = allowedCommands == null
                ? Set.of()
                : OF_SCRIPTS.stream().filter(name -> !mayRun(name)).collect(Collectors.toSet());
        this.permit = isUnrestricted(keys) ? null : keys;
        // The front end alone keeps a user without any right from the data, so that its INFO also
        // works in earlier versions of the program.
        this.ofCommands = permit != null && mayUseData() ? PermitFormat.encode(permit) : null;
        this.ofScripts = forbidden.isEmpty() ? ofCommands : PermitFormat.encode(permitOf(forbidden));
    }

    private static Set<String> allowedBy(RedisLimits limits) {
        CommandRules rules = new CommandRules(limits.getCommandsList());
        return Categories.ALL_COMMANDS.stream().filter(rules::allows).collect(Collectors.toSet());
    }

    static int databasesOf(RedisLimits limits) {
        return limits.getAllDatabases()
                ? Permit.ALL_DATABASES
                : limits.getDatabasesList().stream()
                        .filter(index -> index >= 0 && index < Databases.COUNT)
                        .reduce(0, (bits, index) -> bits | 1 << index);
    }

    private Permit permitOf(Set<String> forbidden) {
        return new Permit(
                rights.readable(Space.REDIS),
                rights.writable(Space.REDIS),
                rights.readable(Space.CHANNELS),
                rights.writable(Space.CHANNELS),
                rights.redisLimits().map(Privileges::databasesOf).orElse(Permit.ALL_DATABASES),
                rights.mayDestroy(),
                forbidden);
    }

    /** Whether the user reads everything, and writes either everything or nothing. */
    private boolean isUnrestricted(Permit all) {
        return all.hasAllDatabases()
                && all.readable().isAll()
                && all.subscribable().isAll()
                && (!mayWrite || (all.writable().isAll() && all.publishable().isAll() && all.mayDestroy()));
    }

    public Rights rights() {
        return rights;
    }

    /** Whether both allow the same, even if they come from different revisions of the users. */
    public boolean isSameAs(Privileges other) {
        return rights.role().equals(other.rights.role())
                && mayWrite == other.mayWrite
                && Objects.equals(permit, other.permit)
                && Objects.equals(allowedCommands, other.allowedCommands);
    }

    public boolean isAdmin() {
        return rights.has(Role.ADMIN);
    }

    /** Whether the user has any right to any key or channel. */
    public boolean mayUseData() {
        return mayRead || mayWrite;
    }

    /** Whether the user may write any key or channel. */
    public boolean mayWrite() {
        return mayWrite;
    }

    /** Whether the user may read every key of every database. */
    public boolean mayReadAll() {
        return permit == null || (permit.readable().isAll() && permit.hasAllDatabases());
    }

    /** Whether the user may write every key of every database. */
    public boolean mayWriteAll() {
        return mayWrite && (permit == null || (permit.writable().isAll() && permit.hasAllDatabases()));
    }

    /** Whether the user's rules allow a command. It may still need a role, or keys. */
    public boolean mayRun(String command) {
        return allowedCommands == null || allowedCommands.contains(command);
    }

    /** Null if the user may read everything, and also write everything if it {@link #mayWrite}. */
    public @Nullable Permit permit() {
        return permit;
    }

    public boolean mayRead(Bytes key) {
        return permit == null || permit.readable().contains(key);
    }

    public boolean hasAllDatabases() {
        return permit == null || permit.hasAllDatabases();
    }

    public boolean mayReceive(Bytes channel, Bytes payload) {
        return permit == null || permit.mayReceive(channel, payload);
    }

    /** Adds the permit that the program must keep, if there is one. */
    public Unit restrict(Unit unit) {
        if (ofScripts == null) {
            return unit;
        }
        Bytes encoded = unit.hasScript() ? ofScripts : permitOfCommands(unit);
        return encoded == null ? unit : unit.restrictedTo(encoded);
    }

    private @Nullable Bytes permitOfCommands(Unit unit) {
        if (permit == null || ofCommands == null || ofCommands.size() <= SMALL_PERMIT_BYTES) {
            return ofCommands;
        }
        return PermitExcerpt.of(permit, unit).map(PermitFormat::encode).orElse(ofCommands);
    }
}
