package io.quorate.kv.etcd.store;

/** The {@link ReplySpool}, as the clients of one namespace may use it. */
@FunctionalInterface
public interface ReplySpace {
    /** Begins a reply, which the caller must close. */
    SpooledReply openReply();
}
