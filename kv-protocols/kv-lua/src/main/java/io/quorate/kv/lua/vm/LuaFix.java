package io.quorate.kv.lua.vm;

/**
 * A correction of a result of the interpreter. Replicas of different releases must compute the same, so the host
 * decides for each run which fixes apply.
 */
public enum LuaFix {
    /** {@code cjson.encode} writes a table with a key of 2<sup>31</sup> or more as an object. */
    JSON_LARGE_KEYS,

    /** {@code ^}, {@code math.pow}, {@code math.exp} and {@code math.log} round to nearest. */
    ROUNDED_POWERS
}
