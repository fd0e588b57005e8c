package io.quorate.kv.etcd.service;

import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.access.Rights;
import java.util.Optional;

/** What a known user needs for a request. Each method has one. */
@FunctionalInterface
interface Rule<Q> {

    /** Empty if the request is allowed. */
    Optional<Lack> lack(Rights rights, Q request);

    static <Q> Rule<Q> role(Role needed) {
        return (rights, request) -> Lack.ofMethodUnless(rights.has(needed));
    }

    /** Spares the users of a role the look at their keys. */
    static <Q> Rule<Q> roleOr(Role sufficient, Rule<Q> other) {
        return (rights, request) -> rights.has(sufficient) ? Optional.empty() : other.lack(rights, request);
    }
}
