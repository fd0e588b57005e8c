package io.quorate.kv.protocol;

/** Authorizes calls. A front end consults it for every call, before the call has any effect. */
@FunctionalInterface
public interface KvAdmission {

    /**
     * Returns the service for one call: the node's real service if {@code caller} may call {@code
     * method}, and otherwise one that refuses the call. Never blocks.
     */
    KvService servedTo(KvCaller caller, KvMethod<?, ?> method);
}
