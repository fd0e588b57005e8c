package io.quorate.kv.etcd.program;

/** The field by which entries are sorted or compared. */
public enum Target {
    KEY,
    VERSION,
    CREATE_REVISION,
    MOD_REVISION,
    VALUE,
    LEASE;

    int compare(Entry one, Entry other) {
        return switch (this) {
            case KEY -> one.key().compareTo(other.key());
            case VERSION -> Long.compare(one.version(), other.version());
            case CREATE_REVISION -> Long.compare(one.createRevision(), other.createRevision());
            case MOD_REVISION -> Long.compare(one.modRevision(), other.modRevision());
            case VALUE -> one.value().compareTo(other.value());
            case LEASE -> Long.compare(one.lease(), other.lease());
        };
    }
}
