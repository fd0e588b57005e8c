package io.quorate.kv.protocol.access;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.KeyRanges;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Creates and describes grants. */
public final class Grants {

    /** Longer keys are cut in texts. */
    private static final int SHOWN_BYTES_MAX = 200;

    private Grants() {}

    /** A grant without permissions, for the keys from {@code begin} up to {@code end}. */
    public static Grant.Builder ofRange(Space space, Bytes begin, Optional<Bytes> end) {
        Grant.Builder grant = Grant.newBuilder().setSpace(space).setBegin(ByteString.copyFrom(begin.asByteBuffer()));
        end.ifPresent(bound -> grant.setEnd(ByteString.copyFrom(bound.asByteBuffer())));
        return grant;
    }

    public static Grant.Builder ofPrefix(Space space, Bytes prefix) {
        return ofRange(space, prefix, RangeQuery.afterPrefix(prefix));
    }

    public static Grant.Builder ofKey(Space space, Bytes key) {
        return ofRange(space, key, Optional.of(KeyRange.after(key)));
    }

    public static Bytes begin(Grant grant) {
        return bytes(grant.getBegin());
    }

    public static Optional<Bytes> end(Grant grant) {
        return grant.hasEnd() ? Optional.of(bytes(grant.getEnd())) : Optional.empty();
    }

    static KeyRanges keysOf(Grant grant) {
        return KeyRanges.of(begin(grant), end(grant));
    }

    /** Whether a grant is for the keys that start with its {@link #begin}. */
    public static boolean isPrefix(Grant grant) {
        return end(grant).equals(RangeQuery.afterPrefix(begin(grant)));
    }

    /** Whether a grant is for its {@link #begin} alone. */
    public static boolean isKey(Grant grant) {
        return end(grant).equals(Optional.of(KeyRange.after(begin(grant))));
    }

    /** Whether two grants differ at most in their permissions. */
    public static boolean haveSameKeys(Grant one, Grant other) {
        return one.toBuilder()
                .setRead(other.getRead())
                .setWrite(other.getWrite())
                .build()
                .equals(other);
    }

    /** A grant in words, such as {@code read and write redis: prefix 'shop:'}. */
    public static String describe(Grant grant) {
        String permissions = grant.getRead() ? (grant.getWrite() ? "read and write" : "read") : "write";
        String family = grant.getColumnFamily();
        return permissions
                + " "
                + word(grant.getSpace())
                + (family.isEmpty() ? "" : " in " + quote(Bytes.utf8(family)))
                + ": "
                + describe(begin(grant), end(grant));
    }

    /** A user's role, policies, grants and limits in words. */
    public static List<String> describeRights(StoredUser user) {
        List<String> parts = new ArrayList<>();
        if (!user.getRole().isEmpty()) {
            parts.add("role " + user.getRole());
        }
        user.getPoliciesList().forEach(policy -> parts.add("policy " + policy));
        if (user.getConfined()) {
            parts.add("confined to this namespace");
        }
        user.getGrantsList().forEach(grant -> parts.add(describe(grant)));
        if (user.getMayDestroy()) {
            parts.add("may destroy");
        }
        if (user.hasRedisLimits()) {
            RedisLimits limits = user.getRedisLimits();
            parts.add("redis commands " + String.join(" ", limits.getCommandsList()));
            if (!limits.getAllDatabases()) {
                parts.add("redis databases " + limits.getDatabasesList());
            }
        }
        return parts;
    }

    /** A range of keys in words. */
    public static String describe(Bytes begin, Optional<Bytes> end) {
        if (end.equals(RangeQuery.afterPrefix(begin))) {
            return begin.isEmpty() ? "all" : "prefix " + quote(begin);
        }
        if (end.equals(Optional.of(KeyRange.after(begin)))) {
            return quote(begin);
        }
        return "from " + quote(begin)
                + end.map(bound -> " up to " + quote(bound)).orElse("");
    }

    public static String word(Space space) {
        return space.name().toLowerCase(Locale.ROOT);
    }

    /** A key as one short line of text in quotes. */
    public static String quote(Bytes key) {
        return "'" + text(key) + "'";
    }

    /** A key as one short line. What is not printable UTF-8 is written as {@code \\xNN}. */
    public static String text(Bytes key) {
        Bytes shown = key.slice(0, Math.min(key.size(), SHOWN_BYTES_MAX));
        String decoded = shown.toUtf8();
        String rest = shown.size() < key.size() ? "…" : "";
        if (decoded.codePoints().allMatch(Grants::isPrintable)) {
            return decoded + rest;
        }
        StringBuilder escaped = new StringBuilder();
        for (byte each : shown.toByteArray()) {
            escaped.append(
                    each > 0 && isPrintable(each)
                            ? Character.toString(each)
                            : "\\x" + HexFormat.of().toHexDigits(each));
        }
        return escaped + rest;
    }

    static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
            default -> codePoint != 0xFFFD;
        };
    }

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }
}
