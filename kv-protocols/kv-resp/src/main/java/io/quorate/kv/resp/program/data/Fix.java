package io.quorate.kv.resp.program.data;

import io.quorate.kv.lua.vm.LuaFix;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A named change of what an existing command stores, answers or is charged. All versions of the program share their
 * code, so the code asks {@link Databases#has} and keeps the former behaviour otherwise. A fix begins with a version,
 * and so only once every member has it.
 *
 * <p>A new fix belongs to a version that is not released yet.
 */
public enum Fix {
    /** See {@link LuaFix#JSON_LARGE_KEYS}. */
    JSON_LARGE_KEYS(4, LuaFix.JSON_LARGE_KEYS),

    /** See {@link LuaFix#ROUNDED_POWERS}. */
    ROUNDED_POWERS(4, LuaFix.ROUNDED_POWERS),

    /** The {@link UnitLimits} follow the nodes' settings, and requests and replies may be large. */
    CALL_LIMITS(4),

    /** A long string is stored as {@link Extents}, so that a part of it does not cost the whole. */
    LONG_STRINGS(4),

    /** A key that a call has in its cache is charged less, and that cache is bounded. */
    CACHED_KEYS(4),

    /** PUBLISH and PUBSUB count the subscribers of all nodes, also in a script. */
    SUBSCRIBER_COUNTS(4),

    /** A command that fills a key also serves the clients that are blocked on it. */
    HANDOVER(4),
    /** RESTORE counts the groups, consumers and pending entries of a stream towards its limits. */
    RESTORED_GROUPS(4),

    /** A unit may carry a {@link Permit}, which its commands and scripts must keep. */
    RIGHTS(4),

    /** The program tells the front ends of flushes, large deletions and expired keys. */
    REPORTS(4),

    /**
     * What a push has handed to a blocked client waits for a node that was taken for gone. Only a plain pop is ever put
     * back, and not into a key that was deleted or has expired.
     */
    LASTING_HANDOVER(5),

    /** An inner page whose counts alone have changed is not stored: its parent notes the change. */
    DEFERRED_COUNTS(5);

    private static final List<Fix> ALL = List.of(values());

    private final int firstVersion;
    private final @Nullable LuaFix ofLua;

    Fix(int firstVersion) {
        this(firstVersion, null);
    }

    Fix(int firstVersion, @Nullable LuaFix ofLua) {
        this.firstVersion = firstVersion;
        this.ofLua = ofLua;
    }

    public int firstVersion() {
        return firstVersion;
    }

    /** The fixes of the interpreter that a version of the program has. */
    public static Set<LuaFix> ofLua(int version) {
        Set<LuaFix> fixes = EnumSet.noneOf(LuaFix.class);
        for (Fix fix : ALL) {
            if (fix.ofLua != null && version >= fix.firstVersion) {
                fixes.add(fix.ofLua);
            }
        }
        return fixes;
    }
}
