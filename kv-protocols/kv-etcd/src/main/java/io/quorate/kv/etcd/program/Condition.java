package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * A comparison in a transaction. It holds if it is true for every key of the span.
 *
 * @param number the operand, unless the target is the value
 * @param value the operand if the target is the value
 */
public record Condition(KeySpan span, Target target, Relation relation, long number, Bytes value) {

    /** How a key's field must relate to the operand. */
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    boolean holdsFor(Entry entry) {
        int order = target.compare(entry, new Entry(value, number, number, number, number, value));
        return switch (relation) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
        };
    }

    /**
     * Whether the condition holds for a span without keys. A missing key has 0 in all numeric fields, and fails every
     * comparison of values.
     */
    boolean holdsWithoutKeys() {
        return target != Target.VALUE && holdsFor(new Entry(Bytes.EMPTY, 0, 0, 0, 0, Bytes.EMPTY));
    }

    void write(Encoder out) {
        span.write(out);
        out.choice(target).choice(relation).number(number).bytes(value);
    }

    static Condition read(Decoder in) {
        return new Condition(
                KeySpan.read(in), in.oneOf(Target.values()), in.oneOf(Relation.values()), in.number(), in.bytes());
    }
}
