package io.quorate.cli.user;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.protocol.access.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name keys to grant or revoke. */
final class GrantOptions {

    private static final String LABEL = "SPACE:PREFIX";

    @Option(
            names = "--read",
            paramLabel = LABEL,
            description =
                    "Reading the keys with this prefix; all, if it is empty. SPACE is keys, keys/FAMILY, redis, channels, etcd or programs.")
    private List<String> read = new ArrayList<>();

    @Option(names = "--write", paramLabel = LABEL, description = "Writing them, without reading.")
    private List<String> write = new ArrayList<>();

    @Option(names = "--read-write", paramLabel = LABEL, description = "Both.")
    private List<String> both = new ArrayList<>();

    /**
     * The grants that the options name.
     *
     * @throws UsageException if one is malformed
     */
    List<Grant> named() {
        List<Grant> grants = new ArrayList<>();
        read.forEach(text -> grants.add(parse(text).setRead(true).build()));
        write.forEach(text -> grants.add(parse(text).setWrite(true).build()));
        both.forEach(text -> grants.add(parse(text).setRead(true).setWrite(true).build()));
        return grants;
    }

    void requireSome() {
        if (named().isEmpty()) {
            throw new UsageException("name keys with --read, --write or --read-write, such as redis:shop:");
        }
    }

    private static Grant.Builder parse(String text) {
        int colon = text.indexOf(':');
        String[] place = text.substring(0, Math.max(0, colon)).split("/", 2);
        Optional<Space> space = Stream.of(Space.KEYS, Space.REDIS, Space.CHANNELS, Space.ETCD, Space.PROGRAMS)
                .filter(each -> Grants.word(each).equalsIgnoreCase(place[0]))
                .findFirst();
        boolean hasFamily = place.length == 2;
        if (space.isEmpty() || (hasFamily && (space.get() != Space.KEYS || place[1].isEmpty()))) {
            throw new UsageException(UsersCommand.quote(text)
                    + " does not begin with keys:, keys/FAMILY:, redis:, channels:, etcd: or programs:");
        }
        // People who know Redis's patterns end a prefix with a star.
        String prefix = text.substring(colon + 1, text.length() - (text.endsWith("*") ? 1 : 0));
        if (prefix.contains("*")) {
            throw new UsageException(UsersCommand.quote(text)
                    + " is a pattern, and rights are for prefixes: leave out all from the first *");
        }
        return Grants.ofPrefix(space.get(), Bytes.wrap(ByteText.bytes(prefix)))
                .setColumnFamily(hasFamily ? place[1] : "");
    }

    List<Grant> addedTo(List<Grant> present) {
        List<Grant> grants = new ArrayList<>(present);
        for (Grant added : named()) {
            Grant.Builder merged = added.toBuilder();
            for (Grant old : present(grants, added)) {
                merged.setRead(merged.getRead() || old.getRead()).setWrite(merged.getWrite() || old.getWrite());
                grants.remove(old);
            }
            grants.add(merged.build());
        }
        return grants;
    }

    private static List<Grant> present(List<Grant> grants, Grant like) {
        return grants.stream().filter(old -> Grants.haveSameKeys(old, like)).toList();
    }

    /**
     * The grants without the named permissions.
     *
     * @throws UsageException if a grant for more keys would keep one, or none had any
     */
    List<Grant> removedFrom(List<Grant> present) {
        List<Grant> grants = present;
        for (Grant removed : named()) {
            List<Grant> rest = grants.stream()
                    .map(old -> contains(removed, old) ? without(old, removed) : old)
                    .filter(old -> old.getRead() || old.getWrite())
                    .toList();
            requireGone(removed, rest, "");
            if (rest.equals(grants)) {
                throw new UsageException(
                        "no grant allows to " + Grants.describe(removed) + "; see 'quorate user list'");
            }
            grants = rest;
        }
        return grants;
    }

    /** Throws if one of these grants allows any of what the options name. */
    void requireNoneIn(List<Grant> grants, String owner) {
        named().forEach(removed -> requireGone(removed, grants, " of " + owner));
    }

    private static void requireGone(Grant removed, List<Grant> grants, String owner) {
        for (Grant kept : grants) {
            if (overlap(removed, kept) && !without(kept, removed).equals(kept)) {
                throw new UsageException(
                        "the grant%s to %s would still allow that; revoke it too, and grant narrower prefixes"
                                .formatted(owner, Grants.describe(kept)));
            }
        }
    }

    private static Grant without(Grant grant, Grant removed) {
        return grant.toBuilder()
                .setRead(grant.getRead() && !removed.getRead())
                .setWrite(grant.getWrite() && !removed.getWrite())
                .build();
    }

    private static boolean contains(Grant outer, Grant inner) {
        return hasFamilyOf(outer, inner) && keys(outer).covers(Grants.begin(inner), Grants.end(inner));
    }

    private static boolean overlap(Grant one, Grant other) {
        return (hasFamilyOf(one, other) || hasFamilyOf(other, one))
                && (keys(one).contains(Grants.begin(other)) || keys(other).contains(Grants.begin(one)));
    }

    private static boolean hasFamilyOf(Grant outer, Grant inner) {
        return outer.getSpace() == inner.getSpace()
                && (outer.getColumnFamily().isEmpty() || outer.getColumnFamily().equals(inner.getColumnFamily()));
    }

    private static KeyRanges keys(Grant grant) {
        return KeyRanges.of(Grants.begin(grant), Grants.end(grant));
    }
}
