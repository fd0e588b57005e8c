package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Users and policies as text and as JSON, without their secrets. */
final class UserText {

    private UserText() {}

    static String text(StoredUser user) {
        List<String> rights = Grants.describeRights(user);
        return block(
                "user " + user.getName() + " (" + String.join(", ", logins(user)) + ")",
                rights.isEmpty() ? List.of("status and metrics only") : rights);
    }

    static String text(Policy policy) {
        return block(
                "policy " + policy.getName(),
                policy.getGrantsList().stream().map(Grants::describe).toList());
    }

    private static String block(String title, List<String> lines) {
        return title
                + lines.stream()
                        .map(line -> System.lineSeparator() + "  " + line)
                        .collect(Collectors.joining());
    }

    /** The ways in which a user can log in. */
    private static List<String> logins(StoredUser user) {
        List<String> ways = new ArrayList<>();
        if (user.getDisabled()) {
            ways.add("disabled");
        }
        if (user.getAnyPassword()) {
            ways.add("any password");
        }
        counted(user.getSecrets().getPasswordsCount(), "password").ifPresent(ways::add);
        counted(user.getSecrets().getTokensCount(), "token").ifPresent(ways::add);
        if (user.getByCertificate()) {
            ways.add("certificate");
        }
        return ways.isEmpty() ? List.of("cannot log in") : ways;
    }

    private static Optional<String> counted(int count, String thing) {
        return count == 0 ? Optional.empty() : Optional.of(count + " " + thing + (count == 1 ? "" : "s"));
    }

    static Json json(StoredUser user) {
        return new Json()
                .put("name", user.getName())
                .put("enabled", !user.getDisabled())
                .put("role", user.getRole().isEmpty() ? null : user.getRole())
                .put("confined", user.getConfined())
                .put("policies", user.getPoliciesList())
                .put("grants", user.getGrantsList().stream().map(UserText::json).toList())
                .put("may_destroy", user.getMayDestroy())
                .put("redis_limits", user.hasRedisLimits() ? json(user.getRedisLimits()) : null)
                .put("passwords", user.getSecrets().getPasswordsCount())
                .put("tokens", user.getSecrets().getTokensCount())
                .put("any_password", user.getAnyPassword())
                .put("certificate", user.getByCertificate());
    }

    static Json json(Policy policy) {
        return new Json()
                .put("name", policy.getName())
                .put(
                        "grants",
                        policy.getGrantsList().stream().map(UserText::json).toList());
    }

    private static Json json(RedisLimits limits) {
        return new Json()
                .put("commands", limits.getCommandsList())
                .put("databases", limits.getAllDatabases() ? null : limits.getDatabasesList());
    }

    private static Json json(Grant grant) {
        return new Json()
                .put("space", Grants.word(grant.getSpace()))
                .put("column_family", grant.getColumnFamily().isEmpty() ? null : grant.getColumnFamily())
                .put("prefix", Grants.isPrefix(grant) ? Grants.text(Grants.begin(grant)) : null)
                .put("begin_hex", Grants.begin(grant).toHex())
                .put("end_hex", Grants.end(grant).map(Bytes::toHex).orElse(null))
                .put("read", grant.getRead())
                .put("write", grant.getWrite());
    }
}
