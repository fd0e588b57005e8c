package io.quorate.cli.user;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.UserTable;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Parameters;

/** A command about one policy. */
abstract class PolicyCommand extends UsersCommand {

    @Parameters(paramLabel = "POLICY", description = "The policy's name.")
    String name = "";

    final int changePolicy(Function<Optional<Policy>, List<Grant>> grants) {
        if (name.equals(Rights.ROOT_POLICY)) {
            throw new UsageException("the policy root stands for the role admin, and has all rights");
        }
        UserTable table = change(editor -> editor.put(Policy.newBuilder()
                .setName(name)
                .addAllGrants(grants.apply(editor.policy(name)))
                .build()));
        Policy policy = new UserEditor(table).policy(name).orElseThrow();
        report(UserText.json(policy), UserText.text(policy));
        return ExitCode.DONE;
    }

    final UsageException missing() {
        return new UsageException("there is no policy " + quote(name) + "; see 'quorate user list'");
    }
}
