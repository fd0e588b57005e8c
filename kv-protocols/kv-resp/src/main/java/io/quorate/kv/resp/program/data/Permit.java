package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a restricted user may touch. It travels with each of the user's units, so that the program can check the keys
 * that only it knows, such as those of a script.
 *
 * @param databases has a bit for each database, the lowest for database 0
 * @param mayDestroy whether the user may flush or swap what it may write as a whole
 * @param forbidden the commands that the user's scripts may not call
 */
public record Permit(
        KeyRanges readable,
        KeyRanges writable,
        KeyRanges subscribable,
        KeyRanges publishable,
        int databases,
        boolean mayDestroy,
        Set<String> forbidden) {

    public static final int ALL_DATABASES = (1 << Databases.COUNT) - 1;

    /** Stands for a database that is not known yet, and is checked later. */
    public static final int ANY_DATABASE = -1;

    private static final Bytes KEY_SPACE = Text.bytes("__keyspace@");
    private static final Bytes KEY_EVENT = Text.bytes("__keyevent@");
    private static final Bytes AFTER_DATABASE = Text.bytes("__:");

    /**
     * Checks the keys, channels and databases that a request names.
     *
     * @param access null unless the program runs the command
     * @return null if the request is permitted
     */
    public @Nullable Denial check(String command, @Nullable Access access, int database, Request request) {
        return new PermitCheck(this, command, database, request).run(access);
    }

    public boolean hasDatabase(long database) {
        return database >= 0 && database < Databases.COUNT && (databases >> database & 1) == 1;
    }

    public boolean hasAllDatabases() {
        return databases == ALL_DATABASES;
    }

    /** Whether a message may be delivered. A key-space event needs the right to read its key. */
    public boolean mayReceive(Bytes channel, Bytes payload) {
        return subscribable.contains(channel) && isAboutOwnKey(readable, channel, payload);
    }

    /** Whether a message may be sent. Nobody may invent events for the keys of others. */
    boolean mayPublish(Bytes channel, Bytes payload) {
        return publishable.contains(channel) && isAboutOwnKey(writable, channel, payload);
    }

    /** Whether PUBSUB may reveal the subscribers of a channel, whose name may contain a key. */
    public boolean maySee(Bytes channel) {
        return channel.startsWith(KEY_SPACE) ? mayReceive(channel, Bytes.EMPTY) : subscribable.contains(channel);
    }

    /** Whether the user may subscribe to every channel that a pattern can match. */
    public boolean coversPattern(Bytes pattern) {
        Glob.Start start = Glob.startOf(pattern);
        return start.rest().isEmpty()
                ? subscribable.contains(start.literal())
                : subscribable.coversPrefix(start.literal());
    }

    /** True for a message that is no key-space event. */
    private boolean isAboutOwnKey(KeyRanges keys, Bytes channel, Bytes payload) {
        boolean namesKey = channel.startsWith(KEY_SPACE);
        if (!namesKey && !channel.startsWith(KEY_EVENT)) {
            return true;
        }
        Bytes rest = channel.slice(KEY_SPACE.size(), channel.size());
        int digits = rest.size() > 1 && rest.get(1) != '_' ? 2 : 1;
        int keyAt = digits + AFTER_DATABASE.size();
        if (rest.size() < keyAt || !rest.slice(digits, keyAt).equals(AFTER_DATABASE)) {
            return true;
        }
        return hasDatabase(Text.integer(rest.slice(0, digits)).orElse(-1))
                && keys.contains(namesKey ? rest.slice(keyAt, rest.size()) : payload);
    }

    /**
     * Ends the whole unit if a command reaches a key that {@link #check} has not foreseen, so that a mistake there
     * cannot reveal or change the key.
     */
    void guard(int database, Bytes key, boolean changes) {
        if (!hasDatabase(database) || !((!changes && readable.contains(key)) || writable.contains(key))) {
            throw new KvException(new KvError.Invalid(
                    "the command has reached a key that this user may not access, and has changed nothing"));
        }
    }
}
