package io.quorate.cli.user;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.access.Rights;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate user grant}. */
@Command(
        name = "grant",
        description = "Adds to a user's rights.",
        footer = {
            "  quorate user grant shop --read keys/default:prices/",
            "  quorate user grant db1 --policy patroni",
            "  quorate user grant cache --read-write redis: --may-destroy"
        })
final class UserGrantCommand extends UserCommand {

    @Mixin
    private GrantOptions grants = new GrantOptions();

    @Option(names = "--role", paramLabel = "ROLE", description = "Replaces its role: ${COMPLETION-CANDIDATES}.")
    private @Nullable Role role;

    @Option(names = "--policy", paramLabel = "POLICY", description = "The rights of this policy.")
    private List<String> policies = new ArrayList<>();

    @Option(names = "--may-destroy", description = "It may flush or drop what it may write.")
    private boolean mayDestroy;

    @Option(
            names = "--all-redis-commands",
            description = "Lifts the limits on commands and databases that Redis's ACL SETUSER has set.")
    private boolean liftsRedisLimits;

    @Override
    public Integer call() {
        if (role == null && policies.isEmpty() && !mayDestroy && !liftsRedisLimits) {
            grants.requireSome();
        }
        return changeUser((editor, user) -> apply(user));
    }

    private void apply(StoredUser.Builder user) {
        List<Grant> all = grants.addedTo(user.getGrantsList());
        user.clearGrants().addAllGrants(all);
        for (String policy : policies) {
            if (!user.getPoliciesList().contains(policy)) {
                user.addPolicies(policy);
            }
        }
        if (role != null) {
            user.setRole(role.word());
            // With the policy root, it stays an admin whatever its role is.
            if (role == Role.ADMIN || !user.getPoliciesList().contains(Rights.ROOT_POLICY)) {
                user.clearConfined();
            }
        }
        if (liftsRedisLimits) {
            user.clearRedisLimits();
        }
        user.setMayDestroy(user.getMayDestroy() || mayDestroy);
    }
}
