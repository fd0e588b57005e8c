package io.quorate.cli.user;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate user revoke}. */
@Command(
        name = "revoke",
        description = {
            "Takes rights from a user, also on its open connections and watches.",
            "It changes nothing if the user would keep them through its role, a policy or a shorter prefix."
        },
        footer = {"  quorate user revoke shop --write redis:shop:", "  quorate user revoke db1 --policy patroni"})
final class UserRevokeCommand extends UserCommand {

    @Mixin
    private GrantOptions grants = new GrantOptions();

    @Option(names = "--role", paramLabel = "ROLE", description = "Its role.")
    private @Nullable Role role;

    @Option(names = "--policy", paramLabel = "POLICY", description = "The rights of this policy.")
    private List<String> policies = new ArrayList<>();

    @Option(names = "--may-destroy", description = "The right to flush or drop.")
    private boolean mayDestroy;

    @Override
    public Integer call() {
        if (role == null && policies.isEmpty() && !mayDestroy) {
            grants.requireSome();
        }
        return changeUser(this::apply);
    }

    private void apply(UserEditor editor, StoredUser.Builder user) {
        if (role != null) {
            require(user.getRole().equals(role.word()), "does not have the role " + role.word());
            user.clearRole()
                    .setConfined(user.getConfined() && user.getPoliciesList().contains(Rights.ROOT_POLICY));
        }
        List<String> kept = new ArrayList<>(user.getPoliciesList());
        policies.forEach(policy -> require(kept.remove(policy), "does not have the policy " + quote(policy)));
        user.clearPolicies().addAllPolicies(kept);
        user.setMayDestroy(user.getMayDestroy() && !mayDestroy);
        requireNotByRole(Rights.of(user.build(), List.of()));
        for (String policy : kept) {
            editor.policy(policy).ifPresent(found -> grants.requireNoneIn(found.getGrantsList(), "policy " + policy));
        }
        List<Grant> rest = grants.removedFrom(user.getGrantsList());
        user.clearGrants().addAllGrants(rest);
    }

    private void requireNotByRole(Rights rights) {
        boolean keeps = (mayDestroy && rights.mayDestroy())
                || grants.named().stream().anyMatch(grant -> rights.has(grant.getRead() ? Role.READ : Role.WRITE));
        require(
                !keeps,
                "would keep that right through the role "
                        + rights.role().orElseThrow().word()
                        + "; revoke it too");
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new UsageException("user " + name + " " + problem);
        }
    }
}
