package io.quorate.kv.resp.acl;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;

/** An ACL rule is malformed, or cannot be expressed. The message never contains a password. */
public final class InvalidRule extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidRule(String reason) {
        super(reason, null, false, false);
    }

    static InvalidRule syntax() {
        return new InvalidRule("Syntax error");
    }

    /** A rule as an error may quote it. What may be a password is hidden. */
    public static String shown(Bytes rule) {
        String text = Text.of(rule.slice(0, Math.min(rule.size(), 128)));
        if (text.matches("(?is)[-+~&%(].*|db=.*|(reset|all)(keys|channels)?")) {
            return text.startsWith("(") ? "(..." : text;
        }
        return text.matches("(?s)[<>#!].*") ? text.charAt(0) + "..." : "...";
    }
}
