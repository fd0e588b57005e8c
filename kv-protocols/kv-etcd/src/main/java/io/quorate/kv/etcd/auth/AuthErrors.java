package io.quorate.kv.etcd.auth;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;

/** The errors of etcd's Auth service. Clients compare their texts. */
final class AuthErrors {

    private AuthErrors() {}

    static EtcdException precondition(String text) {
        return EtcdException.ofServer(Code.FAILED_PRECONDITION, text);
    }

    static EtcdException invalid(String text) {
        return EtcdException.ofServer(Code.INVALID_ARGUMENT, text);
    }

    static EtcdException invalidManagement() {
        return invalid("invalid auth management");
    }
}
