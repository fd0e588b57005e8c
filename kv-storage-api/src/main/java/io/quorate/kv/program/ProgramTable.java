package io.quorate.kv.program;

/** The private keys of a program. No history is kept for them, so they are cheap to write. A key may be empty. */
public interface ProgramTable extends Keyspace {

    /** The number of keys. It includes expired keys that are not deleted yet. */
    long size();

    /** How many of these keys have a deadline. */
    long sizeWithDeadline();

    /** Removes all keys, in a time that does not depend on their number. */
    void clear();
}
