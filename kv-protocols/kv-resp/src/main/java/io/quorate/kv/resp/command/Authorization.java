package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether a user may run a request. The program checks what its scripts do. */
final class Authorization {

    private Authorization() {}

    static RespError noAuth() {
        return new RespError("NOAUTH Authentication required.");
    }

    static RespError wrongPassword() {
        return new RespError("WRONGPASS invalid username-password pair or user is disabled.");
    }

    /** Throws if a client may not run a request, and records that in the audit log. */
    static void require(Client client, Privileges user, ClientCommand command, int database, Request request) {
        if (command.role().isEmpty()) {
            return;
        }
        if (!user.rights().isKnown()) {
            throw noAuth();
        }
        Denial denial = denial(user, command, database, request);
        if (denial != null) {
            client.audit(user).onDenial(denial, "");
            throw errorOf(denial, user, command);
        }
    }

    /** Throws unless a client has a role. */
    static void require(Client client, Role role, String command) {
        Optional<KvFailure> refusal = client.privileges().rights().lacking(role, command);
        if (refusal.isPresent()) {
            client.audit().onDenial(Denial.ofCommand(command), "");
            throw errorOf(refusal.get());
        }
    }

    /** Why a known user may not run a request; null if it may. */
    static @Nullable Denial denial(Privileges user, ClientCommand command, int database, Request request) {
        if (command.role().isEmpty()) {
            return null;
        }
        if (!user.mayRun(command.name())) {
            return Denial.ofCommand(command.name());
        }
        Permit permit = user.permit();
        Denial denial = permit == null ? null : permit.check(command.name(), command.access(), database, request);
        return denial != null || hasRole(user, command) ? denial : Denial.ofCommand(command.name());
    }

    /** A grant stands in for the roles {@code read} and {@code write}. */
    private static boolean hasRole(Privileges user, ClientCommand command) {
        return switch (command.role().orElseThrow()) {
            case MONITOR -> true;
            case READ -> user.mayUseData();
            case WRITE -> user.mayWrite();
            case NODE, ADMIN -> user.isAdmin();
        };
    }

    private static RespError errorOf(Denial denial, Privileges user, ClientCommand command) {
        if (denial.reason() != Denial.Reason.COMMAND || !user.mayRun(command.name()) || hasRole(user, command)) {
            return denial.error();
        }
        return errorOf(user.rights()
                .lacking(command.role().orElseThrow(), command.name())
                .orElseThrow());
    }

    private static RespError errorOf(KvFailure refusal) {
        return refusal.detail().getCode().equals(KvErrorCode.UNAUTHENTICATED)
                ? noAuth()
                : new RespError("NOPERM " + Text.of(Bytes.utf8(refusal.detail().getMessage())));
    }
}
