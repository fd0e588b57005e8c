package io.quorate.kv.resp.migrate;

import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.resp.acl.AclUser;
import io.quorate.kv.resp.acl.InvalidRule;
import io.quorate.kv.resp.program.wire.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Translates the ACL users of the server that is copied. No user gets more than it had there. */
final class SourceAcl {

    /** What a server that has never been given users says of its only one. */
    private static final String UNCHANGED_DEFAULT =
            "user default on nopass (sanitize-payload )?~\\* (&\\* )?(alldbs )?\\+@all";

    private final List<SourceUsers.User> users = new ArrayList<>();
    private final List<String> left = new ArrayList<>();
    private final List<String> advice = new ArrayList<>();
    private boolean lacksUsers;

    private SourceAcl() {}

    static SourceUsers read(SourceLink link) throws IOException {
        SourceReply list = link.ask(source -> source.call("ACL", "LIST"));
        if (list.isError() && list.text().startsWith("NOPERM")) {
            return leavingAll("--from-user may not run ACL LIST");
        }
        List<String> lines = list.elements().stream()
                .map(SourceReply::text)
                .filter(line -> !line.matches(UNCHANGED_DEFAULT))
                .toList();
        return link.first().isQuorate() && !lines.isEmpty()
                ? leavingAll("a Quorate cluster does not give out its passwords; restore a backup of it instead")
                : of(lines);
    }

    private static SourceUsers leavingAll(String reason) {
        return new SourceUsers(List.of(), List.of(), List.of("all users: " + reason), List.of(), true);
    }

    /** Translates lines of ACL LIST. */
    static SourceUsers of(List<String> lines) {
        SourceAcl acl = new SourceAcl();
        lines.forEach(acl::add);
        return new SourceUsers(acl.users, List.of(), acl.left, acl.advice, acl.lacksUsers);
    }

    private void add(String line) {
        List<Bytes> words = rulesOf(line);
        if (words.size() < 2) {
            left.add("a line of ACL LIST that names no user");
            lacksUsers = true;
            return;
        }
        String who = "user " + Grants.quote(words.get(1));
        AclUser user = AclUser.create(words.get(1).toUtf8());
        List<Bytes> hashes = new ArrayList<>();
        for (Bytes rule : words.subList(2, words.size())) {
            try {
                if (rule.get(0) == '#') {
                    hashes.add(AclUser.parseHash(rule.slice(1, rule.size())));
                } else {
                    user.apply(rule);
                }
            } catch (InvalidRule e) {
                String shown = Grants.quote(Text.bytes(InvalidRule.shown(rule)));
                if (!canBeLeftOut(rule)) {
                    left.add(who + ", because of its rule " + shown + ": " + e.getMessage());
                    lacksUsers |= !words.get(1).toUtf8().equals(AccessControl.DEFAULT_USER);
                    return;
                }
                left.add("the rule " + shown + " of " + who + ": " + e.getMessage());
            }
        }
        StoredUser stored = user.toStored();
        users.add(new SourceUsers.User(stored, hashes));
        if (user.privileges().isAdmin() && !stored.getName().equals(AccessControl.DEFAULT_USER)) {
            advice.add(who + " may do everything in the source, which here is the role admin in all protocols");
        }
    }

    /** Such a rule only allows something, or forbids a command that does not exist here. */
    private static boolean canBeLeftOut(Bytes rule) {
        return "~%&+-(".indexOf(rule.get(0)) >= 0;
    }

    /** Splits a line at spaces. The start of the first selector stands for all of them. */
    private static List<Bytes> rulesOf(String line) {
        List<Bytes> rules = new ArrayList<>();
        List<String> words =
                Stream.of(line.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
        for (String word : words) {
            rules.add(Text.bytes(word));
            // Selectors come last, and none of their rules may count for the user itself.
            if (rules.size() > 2 && word.startsWith("(")) {
                break;
            }
        }
        return rules;
    }
}
