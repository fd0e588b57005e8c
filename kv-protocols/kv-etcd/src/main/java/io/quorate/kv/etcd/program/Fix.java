package io.quorate.kv.etcd.program;

/**
 * A named change of what the program stores, answers or is charged. All versions share their code, so the code asks
 * whether its version has a fix, and keeps the former behaviour otherwise. A fix begins with a version, and so only
 * once every member has it.
 */
enum Fix {
    /** A transaction's deletion may take several steps, like one on its own, if only puts follow it. */
    STEPS_IN_TRANSACTIONS(2),

    /**
     * The first part of a read ends before a very large value, which would make the reply too large to be stored or
     * forwarded.
     */
    LARGE_VALUES_READ_LATER(2),
    /**
     * A transaction that deletes a key and then keeps its value is refused as malformed, instead of failing with an
     * exception. No front end sends one.
     */
    DELETED_VALUE_REFUSED(2),
    /** A {@link Request.Restricted} runs, instead of being refused as malformed. */
    RESTRICTED_REQUESTS(2),
    /** A revocation says how many keys it has deleted. */
    REVOCATIONS_COUNT_KEYS(2),

    /** A {@link Request.Defragment} runs, instead of being refused as malformed. */
    DEFRAGMENTATION(3);

    private final int firstVersion;

    Fix(int firstVersion) {
        this.firstVersion = firstVersion;
    }

    boolean isIn(int version) {
        return version >= firstVersion;
    }
}
