package io.quorate.kv.resp.acl;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.Text;

/** Converts between grants and the patterns of ACL rules. */
final class Patterns {

    private Patterns() {}

    /**
     * The keys of a pattern, without permissions.
     *
     * @throws InvalidRule unless it is one name, or a prefix with a final star
     */
    static Grant.Builder parse(Space space, Bytes pattern) {
        if (!isOneWord(pattern)) {
            throw InvalidRule.syntax();
        }
        Glob.Start start = Glob.startOf(pattern);
        if (!Text.of(start.rest()).chars().allMatch(letter -> letter == '*')) {
            throw new InvalidRule("A pattern must be one name, or a prefix with a final *");
        }
        return start.rest().isEmpty() ? Grants.ofKey(space, start.literal()) : Grants.ofPrefix(space, start.literal());
    }

    private static boolean isOneWord(Bytes text) {
        return Text.of(text).chars().allMatch(letter -> letter > ' ');
    }

    /** A grant as a rule. One that no rule expresses gets a form that ACL SETUSER refuses. */
    static String describe(Grant grant) {
        String permission = grant.getRead() ? (grant.getWrite() ? "" : "%R") : "%W";
        String start = permission + (grant.getSpace() == Space.CHANNELS ? "&" : "~");
        Bytes begin = Grants.begin(grant);
        if (isOneWord(begin) && (Grants.isPrefix(grant) || Grants.isKey(grant))) {
            return start + Text.of(begin).replaceAll("[*?\\[\\\\]", "\\\\$0") + (Grants.isPrefix(grant) ? "*" : "");
        }
        return start
                + "["
                + bound(begin)
                + ".."
                + Grants.end(grant).map(Patterns::bound).orElse("")
                + ")";
    }

    private static String bound(Bytes key) {
        return Text.of(Bytes.utf8(Grants.text(key))).replace(" ", "\\x20");
    }
}
