package io.quorate.kv.etcd.snapshot;

import java.io.IOException;

/** A file is no whole snapshot of etcd. The message continues a sentence about the file. */
public final class BadSnapshotException extends IOException {

    private static final long serialVersionUID = 1L;

    BadSnapshotException(String message) {
        super(message);
    }

    static BadSnapshotException damaged(String sign) {
        return new BadSnapshotException("is damaged: " + sign + "; save it again");
    }

    static BadSnapshotException cut(String sign) {
        return new BadSnapshotException("is incomplete: " + sign + "; save it again");
    }

    static BadSnapshotException foreign(String sign) {
        return new BadSnapshotException("is no snapshot of etcd: "
                + sign
                + "; name a file of 'etcdctl snapshot save', or member/snap/db of a stopped etcd");
    }
}
