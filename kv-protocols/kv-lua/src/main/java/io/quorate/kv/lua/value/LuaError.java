package io.quorate.kv.lua.value;

/** An error that a script can catch with {@code pcall}. */
public final class LuaError extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The level of an error whose message is not prefixed with a source position. */
    public static final int NO_LEVEL = -1;

    private final transient Object value;
    private final int level;

    /**
     * @param level the function whose source position is prefixed to the message: 0 for the running function, 1 for its
     *     caller
     */
    public LuaError(Object value, int level) {
        super(value instanceof String text ? text : Values.typeName(value), null, false, false);
        this.value = value;
        this.level = level;
    }

    /** An error with exactly this value. */
    public static LuaError of(Object value) {
        return new LuaError(value, NO_LEVEL);
    }

    /** An error of an operator, at the position of the running function. */
    public static LuaError inOperator(String message) {
        return new LuaError(message, 0);
    }

    /** An error of a library function, at the position of its caller. */
    public static LuaError inLibrary(String message) {
        return new LuaError(message, 1);
    }

    public Object value() {
        return value;
    }

    public int level() {
        return level;
    }
}
