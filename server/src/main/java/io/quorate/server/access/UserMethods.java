package io.quorate.server.access;

import com.google.protobuf.Message;
import io.quorate.admin.v1.LoginReply;
import io.quorate.admin.v1.LoginRequest;
import io.quorate.admin.v1.SetUsersReply;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Serves the calls of Quorate's own protocol that read and change users, to one caller. */
record UserMethods(AccessControl access, Optional<String> namespace, KvCaller caller, Requester who) {

    CompletionStage<? extends Message> call(Message request) {
        if (request instanceof LoginRequest login) {
            return access.logIn(who, caller, login.getUser(), DataRules.bytes(login.getPassword()))
                    .thenApply(this::reply);
        }
        if (request instanceof UserTable table) {
            return access.changeUsers(who, editor -> replace(editor, table))
                    .thenApply(stored -> SetUsersReply.newBuilder()
                            .setRevision(stored.getRevision())
                            .build());
        }
        return access.readUsers()
                .thenApply(table ->
                        table.toBuilder().setNamespace(namespace.orElse("")).build());
    }

    private LoginReply reply(KvToken token) {
        if (namespace.isEmpty() && access.users().getRevision() == 0 && !access.hasUsersFile()) {
            throw KvFailure.answer(KvErrorCode.UNAUTHENTICATED, "this cluster has no users, and needs no login", false);
        }
        return LoginReply.newBuilder().setToken(token.secret()).build();
    }

    private static void replace(UserEditor editor, UserTable table) {
        if (editor.original().getRevision() != table.getRevision()) {
            throw KvFailure.answer(
                    KvErrorCode.CONFLICT,
                    "the users have changed since revision " + table.getRevision() + "; read them again",
                    false);
        }
        editor.replaceWith(table);
    }
}
